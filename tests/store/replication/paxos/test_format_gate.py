"""A leader raises the format only if all members can apply it."""

import asyncio
from pathlib import Path
from unittest import mock

import pytest

from quorate import IncompatibleVersion, Overloaded
from quorate.store.api import messages as m
from quorate.store.api import store_format
from quorate.store.api.store_format import FORMAT
from quorate.store.replication.paxos import format_gate
from support.store.fakes import FakeClient, first_write, paxos_leader
from support.store.newer_formats import NEWER, REPLICAS


@pytest.mark.parametrize(
    ("announced", "obstacle"),
    [({"n1": 2, "n2": 2}, "n3"), ({"n1": 2, "n2": 1, "n3": 2}, "n2")],
    ids=["down", "older"],
)
def test_a_leader_admits_a_format_only_on_recent_responses_of_all_members(
    announced: dict[str, int], obstacle: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    clock = mock.Mock(return_value=0.0)
    monkeypatch.setattr(format_gate, "time", mock.Mock(monotonic=clock))
    run = mock.AsyncMock(side_effect=[dict.fromkeys(REPLICAS[:3], 2), announced])

    async def admit(gate: format_gate.FormatGate) -> None:
        for _ in range(2):
            with pytest.raises(Overloaded):
                gate.admit(2)
        await asyncio.sleep(0)
        gate.admit(2)

    async def main() -> None:
        gate = format_gate.FormatGate(mock.Mock(run=run), lambda: REPLICAS[:3])
        await admit(gate)
        clock.return_value = 2 * format_gate.VALID_S
        with pytest.raises(IncompatibleVersion, match=obstacle):
            await admit(gate)

    asyncio.run(main())


def test_a_leader_asks_the_members_only_for_a_higher_format(tmp_path: Path) -> None:
    async def main() -> None:
        leader, _ = paxos_leader(tmp_path)
        leader.write(FakeClient(), first_write(m.RaiseFormat(1)), b"")
        with pytest.raises(Overloaded):
            leader.write(FakeClient(), first_write(m.RaiseFormat(NEWER)), b"")
        assert leader.pending_writes == 1
        await leader.stop()

    asyncio.run(main())


def test_a_leader_proposes_no_kind_of_entry_that_the_format_lacks(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(store_format, "ADDED_IN", {"EntryKind.MEMORY_LIMITS": NEWER})
    leader, node = paxos_leader(tmp_path)
    for format, proposals in (FORMAT, 0), (NEWER, 1):
        leader.machine.format = format
        leader._proposals.propose_memory_limits({"n1": 1})
        assert len(node.submitted) == proposals


def test_a_leader_that_does_not_know_the_members_yet_admits_no_format(tmp_path: Path) -> None:
    async def main() -> None:
        leader, _ = paxos_leader(tmp_path)
        assert not leader.members()
        for _ in range(3):
            with pytest.raises(Overloaded):
                leader.write(FakeClient(), first_write(m.RaiseFormat(NEWER)), b"")
            await asyncio.sleep(0)
        await leader.stop()

    asyncio.run(main())


def test_a_stopped_leader_no_longer_asks_the_members() -> None:
    async def main() -> None:
        silent = mock.Mock(run=lambda _: asyncio.Event().wait())
        gate = format_gate.FormatGate(silent, lambda: REPLICAS)
        with pytest.raises(Overloaded):
            gate.admit(NEWER)
        await gate.stop()
        assert asyncio.all_tasks() == {asyncio.current_task()}

    asyncio.run(main())
