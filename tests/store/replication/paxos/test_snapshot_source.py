"""One replica sends its store to another, over a link with a round trip of 30 ms."""

import asyncio
import itertools
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorate._util.transfer_window import WINDOW_BYTES_MAX, WINDOW_PARTS_MAX
from quorate.kernel import Message
from quorate.store.api.messages import OpenSession, Put
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.paxos.snapshot_source import CHECK_S
from quorate.store.replication.paxos.state_transfer import RETRY_S, StateTransfer
from quorate.store.replication.snapshots import KEEP_FETCHED_S, FetchRecord, Record, SnapshotStore
from quorate.store.state import cursor
from quorate.store.state.state_machine import StateMachine
from support.simulator import World, simulate
from support.store.replication.stores import change, store_at
from support.store.state.machines import encoded, write

DELAY_S = 0.015


class Replica:
    """The part of a replica that sends and fetches snapshots."""

    def __init__(self, directory: Path, store: StateMachine, tell: Callable[..., None]) -> None:
        directory.mkdir()
        self.store = store
        self.snapshots = SnapshotStore(directory)
        self.has_ended = asyncio.Event()
        self._node: Any = SimpleNamespace(tell=tell, submit=lambda *_: self.has_ended.set())
        self.start()

    def start(self) -> None:
        parts = self.store, self.snapshots, self.store.install, OperatorEvents()
        self.transfer = StateTransfer("me", self._node, *parts)


def on_a_host(test: Callable[[Path], Any]) -> None:
    async def scenario(world: World) -> None:
        await world.host("n1").run(test, world.host("n1").directory)

    simulate(scenario, seeds=1)


@pytest.mark.parametrize("fault", ["lost", "twice", "late", "restart", "write", "newer snapshot"])
def test_a_transfer_survives_a_fault_at_each_message(
    fault: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The store has ten chunks of keys. A late record is overtaken, but requests keep their order.

    The result must be the source's state at one slot. A fetch may fail, and is then repeated.
    """
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 4)

    async def fetch(directory: Path, struck: int) -> int:
        loop, numbers = asyncio.get_running_loop(), itertools.count()
        states, tasks = {3: encoded(store_at(3))}, []

        async def restart() -> None:
            stopped = source.transfer
            source.start()
            await stopped.stop()

        async def save_twice() -> None:
            for _ in range(2):
                await source.snapshots.save(source.store, lambda: True)
                await asyncio.sleep(CHECK_S)

        def tell(_: str, message: Message) -> None:
            is_record, delays_s = type(message) is Record, [DELAY_S]
            if next(numbers) == struck:
                late_s = 4 * DELAY_S if is_record else DELAY_S
                by_fault = {"lost": [], "twice": [DELAY_S, late_s], "late": [late_s]}
                delays_s = by_fault.get(fault, delays_s)
                if fault in ("write", "newer snapshot"):
                    change(source.store)
                    states[4] = encoded(source.store)
                if fault == "newer snapshot":
                    delays_s = []  # the transfer stalls until the source has closed its stream
                    tasks.append(asyncio.create_task(save_twice()))
                if fault == "restart":
                    tasks.append(asyncio.create_task(restart()))
            receiver = target if is_record else source
            for delay_s in delays_s:
                loop.call_later(delay_s, lambda: receiver.transfer.on_message("peer", message))

        source = Replica(directory / f"source {struck}", store_at(3), tell)
        target = Replica(directory / f"target {struck}", StateMachine(), tell)
        async with asyncio.timeout(10):
            while not target.store.slot:
                target.has_ended.clear()
                target.transfer.fetch("peer", 3)
                await target.has_ended.wait()
                await asyncio.sleep(0.1)
        await asyncio.gather(*tasks)
        await source.transfer.stop()
        assert encoded(target.store) == states[target.store.slot]
        assert encoded(target.snapshots.load()) == states[target.store.slot]
        return next(numbers)

    async def test(directory: Path) -> None:
        messages = await fetch(directory, -1)
        assert messages > 20
        for struck in range(messages):
            await fetch(directory, struck)

    on_a_host(test)


def test_a_lost_window_costs_one_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    """A broken connection loses ten consecutive records of about forty."""
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 1)

    async def test(directory: Path) -> None:
        loop, numbers = asyncio.get_running_loop(), itertools.count()

        def tell(_: str, message: Message) -> None:
            is_record = type(message) is Record
            if not (is_record and 25 <= next(numbers) < 35):
                receiver = target if is_record else source
                loop.call_later(DELAY_S, receiver.transfer.on_message, "peer", message)

        source = Replica(directory / "source", store_at(3), tell)
        target = Replica(directory / "target", StateMachine(), tell)
        target.transfer.fetch("peer", 3)
        async with asyncio.timeout(2 * RETRY_S):
            await target.has_ended.wait()
        assert encoded(target.store) == encoded(source.store)
        await source.transfer.stop()

    on_a_host(test)


def source_in(directory: Path, store: StateMachine) -> tuple[Replica, Callable[..., list[Record]]]:
    """Return a source, and a function that returns its responses to a request."""
    sent: list[Record] = []
    source = Replica(directory / "source", store, lambda _, record: sent.append(record))

    def ask(*request: int) -> list[Record]:
        sent.clear()
        source.transfer.on_message("peer", FetchRecord(*request))
        return [*sent]

    return source, ask


@pytest.mark.parametrize("value_bytes", [1, 200_000])
def test_a_request_gets_at_most_the_largest_window(
    value_bytes: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 1)

    async def test(directory: Path) -> None:
        store, value = StateMachine(), bytes(value_bytes)
        write(store, 1, OpenSession(), *(Put(b"%d" % it, value) for it in range(50)), session=1)
        _, ask = source_in(directory, store)
        [first] = ask(0, 0, 1)
        *records, _ = ask(first.slot, first.next, 1 << 63)
        assert 10 < len(records) < WINDOW_PARTS_MAX
        assert sum(len(record.body) for record in records) < WINDOW_BYTES_MAX

    on_a_host(test)


@pytest.mark.parametrize("is_outdated", [False, True])
def test_the_store_keeps_nothing_for_a_stream_that_is_unused_or_outdated(is_outdated: bool) -> None:
    async def test(directory: Path) -> None:
        source, ask = source_in(directory, store_at(3))
        [first] = ask(0, 0, 1)
        change(source.store)
        if is_outdated:
            await source.snapshots.save(source.store)
        else:
            await asyncio.sleep(KEEP_FETCHED_S - CHECK_S)
        assert source.store.keyspace.has_cursors
        await asyncio.sleep(3 * CHECK_S)
        assert not source.store.keyspace.has_cursors
        assert [record.slot for record in ask(first.slot, first.next, first.next + 1)] == [0]

    on_a_host(test)


def test_the_records_of_two_streams_of_one_slot_are_never_joined() -> None:
    async def test(directory: Path) -> None:
        _, ask = source_in(directory, store_at(3))
        [first] = ask(0, 0, 1)
        assert ask(0, 0, 1) == [first]  # a repeated request begins no new stream
        [second] = ask(first.slot, first.next, first.next + 1)
        assert ask(0, 0, 1) != [first]
        assert [record.slot for record in ask(first.slot, second.next, second.next + 1)] == [0]

    on_a_host(test)


def test_a_replica_that_names_no_window_gets_the_file_record_by_record() -> None:
    async def test(directory: Path) -> None:
        source, ask = source_in(directory, store_at(3))
        await source.snapshots.save(source.store)
        change(source.store)
        records = ask(0, 0)
        while records[-1].body:
            [record] = ask(3, records[-1].next)
            records.append(record)
        assert [record.body for record in records] == [*encoded(store_at(3)), b""]

    on_a_host(test)
