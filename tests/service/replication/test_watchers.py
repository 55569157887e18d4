"""Watches on the leading replica: each change is reported once, however slowly clients read."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Any
from unittest import mock

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.service.api import messages
from quorate.service.client.rpc import watch as watching
from quorate.service.client.rpc.watch import Watch
from quorate.service.replication import answer_queue
from quorate.service.replication.watchers import Watchers
from quorate.service.store import history
from quorate.service.store.state_machine import StateMachine
from service.store.machines import store_of


class Client:
    """Reads only when told to."""

    def __init__(self) -> None:
        self.congested = False
        self.unread: list[messages.Changes] = []
        self.watch = Watch(1, b"", b"", 0)

    def send(self, message: Any) -> None:
        self.unread.append(message)
        self.congested = len(self.unread) > 1

    def read(self) -> None:
        while self.unread:
            self.watch.take(self.unread.pop(0))
        self.congested = False


@given(st.lists(st.sampled_from(["write", "write much", "read", "look"]), max_size=40))
def test_a_client_that_does_not_read_takes_no_memory_and_misses_nothing(steps: list[str]) -> None:
    async def body() -> None:
        machine = StateMachine()
        watchers = Watchers(machine)
        client = Client()
        watchers.add(client, client.watch.request())
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession()]))
        number = 1
        for step in [*steps, "write", "read", "look", "read"]:
            if step.startswith("write"):
                puts = [messages.Put(b"%d" % number, b"x" * (300 if "much" in step else 1))] * 3
                machine.write(messages.Write(1, number + 1, 1, 0, [*puts]))
                number += 3
                watchers.notify()
            elif step == "read":
                client.read()
            else:
                watchers._catch_up()
            assert len(client.unread) <= 3
        changes = [change.revision for change in client.watch.changes if change.items is None]
        assert changes == list(range(1, machine.revision + 1))
        watchers.abort("")

    with mock.patch.object(
        answer_queue, "TIME_SLICE_S", 60
    ):  # one turn for all steps, however slow
        asyncio.run(body())


def test_after_more_changes_than_are_remembered_the_whole_range_is_sent(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Otherwise, a client would wait forever for a lock whose release was among them."""
    monkeypatch.setattr(history, "HISTORY_MAX", 5)

    async def body() -> None:
        machine = StateMachine()
        watchers = Watchers(machine)
        client = Client()
        watchers.add(client, client.watch.request())
        client.read()
        puts = [messages.Put(b"%d" % number, b"") for number in range(9)]
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), *puts]))
        watchers.notify()
        watchers._catch_up()
        client.read()
        watchers.abort("")
        (change,) = client.watch.changes
        assert [item.key for item in change.items or ()] == [put.key for put in puts]

    asyncio.run(body())


def test_a_client_that_is_behind_is_not_told_that_it_knows_more(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Otherwise, it would go on from there at another replica, and miss what it has yet to read."""
    monkeypatch.setattr(history, "HISTORY_MAX", 5)

    async def body() -> None:
        machine = StateMachine()
        watchers = Watchers(machine)
        client = Client()
        watchers.add(client, client.watch.request())
        client.read()
        client.congested = True
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), messages.Put(b"a", b"")]))
        watchers.notify()
        puts = [messages.Put(b"%d" % number, b"") for number in range(9)]
        machine.write(messages.Write(1, 3, 1, 0, [*puts]))
        watchers.notify()
        assert [message.revision for message in client.unread] == [0]
        watchers.abort("")

    asyncio.run(body())


def test_a_client_knows_that_there_are_changes_which_it_will_be_told_later() -> None:
    """The answer to a read may come first, and does not show that a mirror is current."""

    async def body() -> None:
        machine = StateMachine()
        watchers = Watchers(machine)
        client = Client()
        watchers.add(client, client.watch.request())
        client.read()
        assert not client.watch.is_catching_up
        client.congested = True
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), messages.Put(b"k", b"")]))
        watchers.notify()
        client.read()
        assert client.watch.is_catching_up
        watchers._catch_up()
        client.read()
        assert not client.watch.is_catching_up
        assert [change.key for change in client.watch.changes] == [b"k"]
        watchers.abort("")

    asyncio.run(body())


def test_changes_are_sent_in_pieces_that_a_client_accepts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "PAGE_BYTES", 1000)
    machine = store_of(100)
    client = Client()
    assert read_all(machine, client) < 3000
    assert [change.revision for change in client.watch.changes] == list(range(1, 101))


def test_a_large_store_is_sent_as_fast_as_a_client_reads(monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise, the leader would do nothing else, and be replaced. The client gets a consistent
    snapshot, although the store changes meanwhile."""
    monkeypatch.setattr(messages, "PAGE_BYTES", 1000)
    machine = store_of(2000)
    client = Client()
    machine.keyspace.history.compacted = machine.revision

    def change() -> None:
        puts = [messages.Put(b"%d" % number, b"new") for number in (1, 1500, 5000)]
        machine.write(messages.Write(1, 3000, 1, 0, [*puts]))

    assert read_all(machine, client, change) < 3000
    first, *others = client.watch.changes
    assert {(item.key, item.mod_revision) for item in first.items or ()} == {
        (b"%d" % number, number + 1) for number in range(2000)
    }
    assert [change.revision for change in others] == [2001, 2002, 2003]
    assert not machine.keyspace._cursors


def test_a_disconnecting_client_costs_no_more_than_its_own_watches() -> None:
    """Thousands may disconnect at once, which must not block the leader."""

    class Crowd(dict[Any, Any]):
        def __iter__(self) -> Any:
            raise AssertionError("went through the watches of all clients")

    async def body() -> None:
        machine = StateMachine()
        watchers = Watchers(machine)
        clients = [Client(), Client()]
        watchers._watches = Crowd()
        for client in clients:
            for id in (1, 2, 3):
                watchers.add(client, messages.Watch(id, b"", b"", 0))
        watchers.remove(clients[0], 2)
        assert len(watchers._watches) == 5
        for client in clients:
            watchers.forget(client)
        assert len(watchers._watches) == 0

    asyncio.run(body())


def read_all(
    machine: StateMachine, client: Client, change: Callable[[], None] | None = None
) -> int:
    """Watch everything from the beginning, and call `change` after the first answers. Returns the
    most bytes that waited for the client at any time."""

    async def body() -> int:
        watchers = Watchers(machine)
        most = 0
        watchers.add(client, client.watch.request())
        if change is not None:
            change()
            watchers.notify()
        while client.unread:
            most = max(most, sum(len(messages.encode(message)) for message in client.unread))
            client.read()
            await asyncio.sleep(0)  # give the event loop another turn
            watchers._catch_up()
        watchers.abort("")
        return most

    return asyncio.run(body())


def test_a_client_that_reads_too_slowly_gets_each_item_once(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """This holds even if more changes were on their way when the client started again."""
    monkeypatch.setattr(watching, "WAITING_MAX", 5)
    monkeypatch.setattr(messages, "PAGE_BYTES", 1)

    async def body() -> None:
        machine = StateMachine()
        watchers = Watchers(machine)
        client = Client()
        puts = [messages.Put(b"%02d" % number, b"") for number in range(20)]
        machine.write(messages.Write(1, 1, 1, 0, [messages.OpenSession(), *puts]))
        requests = [client.watch.request()]
        while requests or watchers._lagging:
            for request in requests:
                watchers.add(client, request)
            client.congested = False
            watchers._catch_up()
            requests = [client.watch.request() for news in client.unread if client.watch.take(news)]
            client.unread.clear()
        (change,) = client.watch.changes
        assert [item.key for item in change.items or ()] == [put.key for put in puts]
        watchers.abort("")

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
    monkeypatch.setattr(answer_queue, "TIME_SLICE_S", 0)

    async def body() -> None:
        machine = store_of(10)
        watchers = Watchers(machine)
        clients = [Client() for _ in range(20)]
        for client in clients:
            watchers.add(client, client.watch.request())
        watchers.notify()
        heard, most = 0, 0
        while heard < len(clients):
            now = sum(len(client.unread) for client in clients)
            heard, most = now, max(most, now - heard)
            await asyncio.sleep(0)
        assert most == 1
        for client in clients:
            client.read()
            assert [change.revision for change in client.watch.changes] == list(range(1, 11))
        watchers.abort("")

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
        machine = store_of(100)
        watchers = Watchers(machine)
        clients = [Client() for _ in range(100)]
        for number, client in enumerate(clients):
            start = b"%02d" % number
            watchers.add(client, messages.Watch(1, start, start + b"\0", machine.revision))
            client.unread.clear()
        watchers._lagging.clear()
        news = [Change((b"%02d" % n, None, 200 - n)) for n in (*range(99, 0, -1), 7)]
        machine.keyspace.revision = 200
        with mock.patch.object(machine.keyspace, "changes", return_value=news):
            watchers.notify()
        heard = [len(message.events) for client in clients for message in client.unread]
        assert heard == [1] * 6 + [2] + [1] * 92
        assert looked < 1000
        watchers.abort("")

    asyncio.run(body())
