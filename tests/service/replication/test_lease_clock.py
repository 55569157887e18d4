"""A leader writes the time into the log when a lease is due to end."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Any

import uvloop

from quorate.kernel import Ballot
from quorate.properties.log import Decided
from quorate.protocols import multi_paxos
from quorate.service.api import messages
from service.fakes import (
    decided,
    paxos_leader,
)


def test_a_short_lease_ends_in_time_beside_a_long_one(tmp_path: Path) -> None:
    async def body() -> None:
        leader, _ = paxos_leader(tmp_path)
        leader.on_output("n1", decided(1, messages.Grant(600_000)))
        leader.on_output("n1", decided(2, messages.Grant(2_000)))
        assert leader._lease_clock._timer_at < asyncio.get_running_loop().time() + 3

    asyncio.run(body())


class LateLoop(uvloop.Loop):
    """The clock passes each deadline just before its timer is set, as when a millisecond turns."""

    def call_at(self, when: float, callback: Any, *args: Any, context: Any = None) -> Any:
        return super().call_at(self.time(), callback, *args, context=context)


def test_a_lease_that_is_due_at_once_does_not_crash_a_leader_on_uvloop(tmp_path: Path) -> None:
    """For a deadline that has passed, uvloop returns a plain Handle, which has no `when`."""

    async def body() -> None:
        leader, node = paxos_leader(tmp_path)
        leader.on_output("n1", multi_paxos.Leading(Ballot(1, "n1")))
        leader.on_output("n1", decided(1, messages.Grant(1)))
        leader.on_output("n1", Decided(2, b""))
        while not node.submitted:
            await asyncio.sleep(0.001)
        [tick] = node.entries()
        assert tick.now_ms >= leader.machine.leases.next_expiry_ms

    with asyncio.Runner(loop_factory=LateLoop) as runner:
        runner.run(body())
