"""Watches on the leading replica: each change is reported once, however slowly clients read."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable
from typing import Any
from unittest import mock

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.service.api import messages
from quorate.service.client.rpc import watch as watching
from quorate.service.client.rpc.watch import Watch
from quorate.service.replication import turns
from quorate.service.replication.watchers import Watchers
from quorate.service.store import cursor, state_machine
from quorate.service.store.state_machine import StateMachine


class Client:
    """Reads only when told to."""

    def __init__(self) -> None:
        self.full, self.unread = False, list[messages.Changes]()
        self.watch = Watch(1, b"", b"", 0)

    def send(self, message: Any) -> None:
        self.unread.append(message)
        self.full = len(self.unread) > 1

    def read(self) -> None:
        while self.unread:
            self.watch.take(self.unread.pop(0))
        self.full = False


@given(st.lists(st.sampled_from(["write", "write much", "read", "look"]), max_size=40))
def test_a_client_that_does_not_read_takes_no_memory_and_misses_nothing(steps: list[str]) -> None:
    async def body() -> None:
        machine, told, client = StateMachine(), Watchers(), Client()
        told.add(client, client.watch.request(), machine)
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession()]))
        number = 1
        for step in [*steps, "write", "read", "look", "read"]:
            if step.startswith("write"):
                puts = [messages.Put(b"%d" % number, b"x" * (300 if "much" in step else 1))] * 3
                machine.write(messages.Write(1, number + 1, 1, 0, [*puts]))
                number += 3
                told.tell(machine)
            elif step == "read":
                client.read()
            else:
                told._catch_up(machine)
            assert len(client.unread) <= 3
        changes = [change.revision for change in client.watch.changes if change.items is None]
        assert changes == list(range(1, machine.revision + 1))
        told.end("")

    with mock.patch.object(turns, "TURN_S", 60):  # one turn for all steps, however slow
        asyncio.run(body())


def test_after_more_changes_than_are_remembered_the_whole_range_is_sent(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Otherwise, a client would wait forever for a lock whose release was among them."""
    monkeypatch.setattr(state_machine, "HISTORY_MAX", 5)

    async def body() -> None:
        machine, told, client = StateMachine(), Watchers(), Client()
        told.add(client, client.watch.request(), machine)
        client.read()
        puts = [messages.Put(b"%d" % number, b"") for number in range(9)]
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), *puts]))
        told.tell(machine)
        told._catch_up(machine)
        client.read()
        told.end("")
        (change,) = client.watch.changes
        assert [item.key for item in change.items or ()] == [put.key for put in puts]

    asyncio.run(body())


def test_a_client_that_is_behind_is_not_told_that_it_knows_more(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Otherwise, it would go on from there at another replica, and miss what it has yet to read."""
    monkeypatch.setattr(state_machine, "HISTORY_MAX", 5)

    async def body() -> None:
        machine, told, client = StateMachine(), Watchers(), Client()
        told.add(client, client.watch.request(), machine)
        client.read()
        client.full = True
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), messages.Put(b"a", b"")]))
        told.tell(machine)
        puts = [messages.Put(b"%d" % number, b"") for number in range(9)]
        machine.write(messages.Write(1, 3, 1, 0, [*puts]))
        told.tell(machine)
        assert [message.revision for message in client.unread] == [0]
        told.end("")

    asyncio.run(body())


def test_a_client_knows_that_there_are_changes_which_it_will_be_told_later() -> None:
    """The answer to a read may come first, and does not show that a mirror is current."""

    async def body() -> None:
        machine, told, client = StateMachine(), Watchers(), Client()
        told.add(client, client.watch.request(), machine)
        client.read()
        assert not client.watch.is_catching_up
        client.full = True
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), messages.Put(b"k", b"")]))
        told.tell(machine)
        client.read()
        assert client.watch.is_catching_up
        told._catch_up(machine)
        client.read()
        assert not client.watch.is_catching_up
        assert [change.key for change in client.watch.changes] == [b"k"]
        told.end("")

    asyncio.run(body())


def test_changes_are_sent_in_pieces_that_a_client_accepts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "PAGE_BYTES", 1000)
    machine, client = store_of(100), Client()
    assert read_all(machine, client) < 3000
    assert [change.revision for change in client.watch.changes] == list(range(1, 101))


def test_a_large_store_is_sent_as_fast_as_a_client_reads(monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise, the leader would do nothing else, and be replaced. The client gets a consistent
    snapshot, although the store changes meanwhile."""
    monkeypatch.setattr(messages, "PAGE_BYTES", 1000)
    machine, client = store_of(2000), Client()
    machine.forgotten = machine.revision

    def change() -> None:
        puts = [messages.Put(b"%d" % number, b"new") for number in (1, 1500, 5000)]
        machine.write(messages.Write(1, 3000, 1, 0, [*puts]))

    assert read_all(machine, client, change) < 3000
    first, *others = client.watch.changes
    assert {(item.key, item.mod_revision) for item in first.items or ()} == {
        (b"%d" % number, number + 1) for number in range(2000)
    }
    assert [change.revision for change in others] == [2001, 2002, 2003]
    assert not machine.copies


def test_a_range_is_copied_as_it_was(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cursor, "PIECE_ITEMS", 3)
    machine = store_of(30)
    was = list(machine.items(b"1", b"2"))
    with machine.copied(b"1", b"2") as pieces:
        found = next(pieces)
        writes = [messages.Put(key, b"new") for key in (b"0", b"10", b"18", b"1x", b"20")]
        machine.write(
            messages.Write(1, 100, 1, 0, [*writes, messages.Delete(b"15"), messages.Delete(b"19")])
        )
        found += [item for piece in pieces for item in piece]
    assert found == was


def test_items_removed_meanwhile_are_also_copied_in_pieces(monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise, the rest of a store that is emptied would be one piece, too long for a message."""
    monkeypatch.setattr(cursor, "PIECE_BYTES", 1000)
    machine = store_of(300)
    was = list(machine.items(b"", b""))
    with machine.copied() as pieces:
        found = [next(pieces)]
        removals = [messages.Delete(key) for key, _ in was]
        machine.write(messages.Write(1, 1000, 1, 0, removals))
        found += pieces
    assert [item for piece in found for item in piece] == was
    assert max(map(len, found)) < 12


def test_resuming_a_watch_costs_no_more_than_the_new_changes() -> None:
    """Thousands may be resumed at once after an election, which must not block the leader."""
    machine = store_of(9)
    unread: Any = [None] * 7
    machine.history = deque([*unread, *list(machine.history)[7:]])
    (change,) = machine.changes(b"", b"", machine.revision - 1) or ()
    assert change[0] == b"8"


def test_a_disconnecting_client_costs_no_more_than_its_own_watches() -> None:
    """Thousands may disconnect at once, which must not block the leader."""

    class Crowd(dict[Any, Any]):
        def __iter__(self) -> Any:
            raise AssertionError("went through the watches of all clients")

    async def body() -> None:
        machine, told, clients = StateMachine(), Watchers(), [Client(), Client()]
        told._watches = Crowd()
        for client in clients:
            for id in (1, 2, 3):
                told.add(client, messages.Watch(id, b"", b"", 0), machine)
        told.remove(clients[0], 2)
        assert len(told._watches) == 5
        for client in clients:
            told.remove(client, None)
        assert len(told._watches) == 0

    asyncio.run(body())


def store_of(count: int) -> StateMachine:
    machine = StateMachine()
    puts = [messages.Put(b"%d" % number, b"x" * 100) for number in range(count)]
    machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), *puts]))
    return machine


def read_all(
    machine: StateMachine, client: Client, change: Callable[[], None] | None = None
) -> int:
    """Watch everything from the beginning, and call `change` after the first answers. Returns the
    most bytes that waited for the client at any time."""

    async def body() -> int:
        told, most = Watchers(), 0
        told.add(client, client.watch.request(), machine)
        if change is not None:
            change()
            told.tell(machine)
        while client.unread:
            most = max(most, sum(len(messages.encode(message)) for message in client.unread))
            client.read()
            await asyncio.sleep(0)  # give the event loop another turn
            told._catch_up(machine)
        told.end("")
        return most

    return asyncio.run(body())


def test_a_client_that_reads_too_slowly_gets_each_item_once(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """This holds even if more changes were on their way when the client started again."""
    monkeypatch.setattr(watching, "WAITING_MAX", 5)
    monkeypatch.setattr(messages, "PAGE_BYTES", 1)

    async def body() -> None:
        machine, told, client = StateMachine(), Watchers(), Client()
        puts = [messages.Put(b"%02d" % number, b"") for number in range(20)]
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), *puts]))
        requests = [client.watch.request()]
        while requests or told._behind:
            for request in requests:
                told.add(client, request, machine)
            client.full = False
            told._catch_up(machine)
            requests = [client.watch.request() for news in client.unread if client.watch.take(news)]
            client.unread.clear()
        (change,) = client.watch.changes
        assert [item.key for item in change.items or ()] == [put.key for put in puts]
        told.end("")

    asyncio.run(body())


def test_large_values_do_not_fill_the_memory_of_a_slow_reader() -> None:
    async def body() -> None:
        watch, value = Watch(1, b"", b"", 0), bytes(messages.VALUE_BYTES_MAX)

        def changes(number: int) -> bool:
            events = [(b"key", (value, 1, number, number), number)]
            return watch.take(messages.Changes(1, number, False, events))

        for number in range(1, 500):
            assert not changes(number)
            assert (await watch.next()).revision == number
        assert any(changes(number) for number in range(500, 1000))

    asyncio.run(body())


def test_a_crowd_of_new_watches_does_not_block_the_leader(monkeypatch: pytest.MonkeyPatch) -> None:
    """Thousands may wait for one lock, and each gets the whole queue. The leader must do other work
    in between."""
    monkeypatch.setattr(turns, "TURN_S", 0)

    async def body() -> None:
        machine, told, clients = store_of(10), Watchers(), [Client() for _ in range(20)]
        for client in clients:
            told.add(client, client.watch.request(), machine)
        told.tell(machine)
        heard, most = 0, 0
        while heard < len(clients):
            now = sum(len(client.unread) for client in clients)
            heard, most = now, max(most, now - heard)
            await asyncio.sleep(0)
        assert most == 1
        for client in clients:
            client.read()
            assert [change.revision for change in client.watch.changes] == list(range(1, 11))
        told.end("")

    asyncio.run(body())


def test_many_changes_at_once_are_not_compared_with_each_watch() -> None:
    """Thousands may wait for locks while thousands of keys change. The leader must not block."""
    looked = 0

    class Change(tuple[Any, ...]):
        def __getitem__(self, at: Any) -> Any:
            nonlocal looked
            looked += 1
            return super().__getitem__(at)

    async def body() -> None:
        machine, told, clients = store_of(100), Watchers(), [Client() for _ in range(100)]
        for number, client in enumerate(clients):
            start = b"%02d" % number
            told.add(client, messages.Watch(1, start, start + b"\0", machine.revision), machine)
            client.unread.clear()
        told._behind.clear()
        news = [Change((b"%02d" % n, None, 200 - n)) for n in (*range(99, 0, -1), 7)]
        machine.revision = 200
        with mock.patch.object(machine, "changes", return_value=news):
            told.tell(machine)
        heard = [len(message.events) for client in clients for message in client.unread]
        assert heard == [1] * 6 + [2] + [1] * 92
        assert looked < 1000
        told.end("")

    asyncio.run(body())
