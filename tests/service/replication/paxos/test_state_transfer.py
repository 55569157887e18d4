"""A replica fetches a snapshot from another one, in virtual time."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import logging
import re
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, Unavailable
from quorate._util import progress
from quorate.service.replication import log_compaction
from quorate.service.replication.operator_events import OperatorEvents
from quorate.service.replication.paxos.state_transfer import StateTransfer
from quorate.service.replication.snapshots import (
    FetchRecord,
)
from quorate.service.store import cursor
from quorate.service.store.state_machine import StateMachine
from quorate.service.transports.native.admin import status
from quorate.testing import World, run_seed
from support.service.members import add
from support.service.replication.stores import saved, store_at
from support.service.simulated import ENDPOINTS, start_replicas
from support.service.store.machines import encoded


def on_a_host(program: Callable[[], Any]) -> Any:
    async def scenario(world: World) -> Any:
        return await world.host("n1").run(program)

    run = run_seed(scenario, 0)
    if run.error is not None:
        raise run.error
    return run.result


def test_a_state_is_fetched_through_a_bad_link(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """All answers arrive late and twice, and for a while none arrives. Only lost answers are
    requested again."""
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 3)
    source = saved(tmp_path / "a", 3)
    here = saved(tmp_path / "b")
    store = StateMachine()
    asked: list[tuple[int, bool]] = []

    async def fetch() -> None:
        loop = asyncio.get_running_loop()
        began = loop.time()
        restored = asyncio.Event()

        def tell(peer: str, request: FetchRecord) -> None:
            lost = 15 < loop.time() - began < 28
            asked.append((request.offset, lost))
            for late_s in () if lost else (1.9, 2.1):
                loop.call_later(late_s, transfer.on_message, peer, source.serve(request))

        node: Any = SimpleNamespace(tell=tell, submit=lambda *_: restored.set())
        transfer = StateTransfer("n1", node, store, here, store.install, OperatorEvents())
        transfer.fetch("n2", 3)
        await restored.wait()

    on_a_host(fetch)
    assert encoded(store) == encoded(store_at(3))
    answered = [offset for offset, lost in asked if not lost]
    assert len(asked) > len(answered) == len(set(answered)) > 10


def test_a_state_that_does_not_fit_on_disk_is_not_fetched_again_at_once() -> None:
    async def fetch() -> float:
        loop = asyncio.get_running_loop()
        began = loop.time()
        restored = asyncio.Event()
        node: Any = SimpleNamespace(submit=lambda *_: restored.set())
        snapshots = mock.Mock(fetch=mock.AsyncMock(side_effect=OSError(errno.ENOSPC, "no room")))
        StateTransfer("n1", node, StateMachine(), snapshots, mock.Mock(), OperatorEvents()).fetch(
            "n2", 5
        )
        await restored.wait()
        return loop.time() - began

    assert on_a_host(fetch) >= 1


def test_a_new_member_reports_how_much_of_the_snapshot_it_has_copied(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 1)
    monkeypatch.setattr(log_compaction, "LOG_BYTES_MIN", 1 << 10)
    monkeypatch.setattr(progress, "LINE_INTERVAL_S", 0)
    caplog.set_level(logging.INFO, "quorate")

    async def scenario(world: World) -> None:
        start_replicas(world)
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            for number in range(60):
                await client.put(str(number), bytes(100))
        adding = asyncio.create_task(add(world, "n4"))
        seen = []
        while not adding.done():
            with contextlib.suppress(Unavailable):
                seen.append((await status("n4:7001")).catching_up)
        assert (await status("n4:7001")).catching_up is None
        transfers = [each for each in seen if each]
        size = transfers[-1].total_bytes  # it starts again if the source saves a later snapshot
        shares = [each.copied_bytes / size for each in transfers if each.total_bytes == size]
        assert shares == sorted(shares)
        assert 0 < shares[0] < 0.5 < shares[-1] <= 1
        logged = "\n".join(event.what for event in world.events)
        assert re.search(r"copying a snapshot from n\d: 100%", logged)

    run = run_seed(scenario, 0)
    assert run.error is None
