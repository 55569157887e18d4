"""What a replica sends to watches and keeps for them, message by message and in virtual time."""

from __future__ import annotations

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate import Code
from quorate.service.api import messages
from quorate.service.api.messages import NO_REVISION, Delete, Progress, Put, QueueWatch, Txn, Watch
from quorate.service.replication import read_responder
from quorate.service.replication.client_memory import ClientMemory, memory_of
from quorate.service.replication.read_responder import RETRY_S
from quorate.service.replication.watchers import CONSECUTIVE_PAGES_MAX, PROGRESS_S, Watchers
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import FakeClient
from support.service.store.machines import opened, write
from support.virtual_time import in_virtual_time

STORE_ID = 7


@pytest.fixture(autouse=True)
def one_change_in_each_page(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "PAGE_MAX", 1)


class Client(FakeClient):
    """A client that is congested once it has received `room` more messages."""

    def __init__(self, room: int = 1_000) -> None:
        super().__init__()
        self.room = room

    @property
    def congested(self) -> bool:  # type: ignore[override]
        return self.room <= 0

    def send(self, message: Any) -> None:
        super().send(message)
        self.room -= 1

    async def read(self, room: int = 1_000) -> None:
        self.room = room
        await asyncio.sleep(10 * RETRY_S)

    def keys(self) -> list[bytes]:
        pages = [page for page in self.received if isinstance(page, messages.Changes)]
        return [event[0] for page in pages for event in page.events]

    def errors(self) -> list[Code]:
        return [each.code for each in self.received if isinstance(each, messages.ErrorResponse)]


class Leader:
    """A store with these keys, each written in a revision of its own, and its watches."""

    def __init__(self, *keys: bytes) -> None:
        self.store = opened()
        self.store.store_id = STORE_ID
        self.memory = ClientMemory(self.store)
        self.watchers = Watchers(self.store, self.memory)
        self._number = 2
        self.put(*keys)

    def apply(self, *commands: messages.Command) -> None:
        if commands:
            write(self.store, self._number, *commands, floor=self._number)
        self._number += len(commands)
        self.watchers.notify()

    def put(self, *keys: bytes) -> None:
        self.apply(*(Put(key, b"") for key in keys))

    def watch(self, request: Watch, room: int = 1_000) -> Client:
        self.watchers.add(client := Client(room), request)
        return client


def all_keys(since: int, id: int = 1, store_id: int = 0) -> Watch:
    return Watch(id, b"", b"", since, store_id)


@pytest.mark.parametrize(
    ("since", "store_id", "is_rejected"),
    [
        (1, 0, False),
        (1, STORE_ID, False),
        (2, STORE_ID, True),
        (1, 6, True),
        (NO_REVISION, 6, False),
    ],
)
@in_virtual_time
async def test_a_watch_resumes_only_from_a_revision_of_this_store(
    since: int, store_id: int, is_rejected: bool
) -> None:
    leader = Leader(b"a")
    client = leader.watch(all_keys(since, store_id=store_id))
    assert client.errors() == [Code.COMPACTED] * is_rejected
    assert leader.watchers.count == (not is_rejected)


@in_virtual_time
async def test_a_watch_replaces_the_one_with_the_same_id() -> None:
    leader = Leader()
    client = leader.watch(all_keys(0))
    leader.watchers.add(client, all_keys(0))
    leader.put(b"a")
    assert client.keys() == [b"a"]


@pytest.mark.parametrize("room", [0, 1, 1_000], ids=["new", "lagging", "in sync"])
@in_virtual_time
async def test_nothing_is_kept_or_sent_for_a_cancelled_watch(room: int) -> None:
    leader = Leader(b"a", b"b", b"c")
    client = leader.watch(all_keys(NO_REVISION), room)
    other = leader.watch(all_keys(3))
    for _ in range(2):
        leader.watchers.remove(client, 1)
    assert leader.memory.by_user == {"": memory_of(all_keys(3))}
    assert not leader.store.keyspace.has_cursors
    client.received.clear()
    leader.put(b"d")
    await client.read()
    await asyncio.sleep(PROGRESS_S)
    assert (client.received, other.keys()) == ([], [b"d"])
    leader.watchers.forget(other)
    leader.put(b"e")
    assert leader.store.keyspace.history.take_recorded() == []


@in_virtual_time
async def test_a_watch_misses_no_change_that_was_made_while_there_were_no_watches() -> None:
    leader = Leader(b"a")
    leader.watchers.forget(leader.watch(all_keys(0)))
    leader.put(b"b")
    assert leader.watch(all_keys(0)).keys() == [b"a", b"b"]


@in_virtual_time
async def test_watches_that_resume_from_different_revisions_get_their_own_changes() -> None:
    leader = Leader(b"a", b"b", b"c")
    clients = [leader.watch(all_keys(since)) for since in (2, 0, 1)]
    assert [b"".join(client.keys()) for client in clients] == [b"c", b"abc", b"bc"]


@in_virtual_time
async def test_a_watch_may_begin_with_a_snapshot_of_an_earlier_revision() -> None:
    leader = Leader(b"a", b"b", b"c")
    leader.watchers.add(client := Client(), all_keys(2), snapshot=True)
    await client.read()
    pages = [(page.revision, page.is_snapshot) for page in client.received if page.events]
    assert (client.keys(), pages) == ([b"a", b"b", b"c"], [(2, True), (2, True), (3, False)])


@in_virtual_time
async def test_an_abort_redirects_each_watch_and_ends_it() -> None:
    leader = Leader()
    clients = [leader.watch(all_keys(0), room) for room in (0, 9)]
    leader.watchers.abort("n2:2")
    assert [(each.errors(), each.received[-1].leader) for each in clients] == [
        ([Code.NOT_LEADER], "n2:2")
    ] * 2
    assert leader.watchers.count == 0
    later = leader.watch(all_keys(0), room=0)
    await later.read()
    assert len(later.received) == 1


@in_virtual_time
async def test_old_and_new_watches_end_when_the_store_is_retired() -> None:
    leader = Leader()
    old = leader.watch(all_keys(0))
    with mock.patch.object(StateMachine, "is_retired", True):
        leader.watchers.notify()
        assert old.errors() == [Code.STORE_RETIRED]
        assert leader.watch(all_keys(0)).errors() == [Code.STORE_RETIRED]
    assert leader.watchers.count == 0


@in_virtual_time
async def test_progress_is_reported_once_after_changes_to_clients_that_read() -> None:
    leader = Leader(*[b"a"] * 10)
    idle, congested = (leader.watch(Watch(1, b"x", b"y", 10), room) for room in (9, 1))
    for changes, revisions in ((0, []), (2, [12]), (1, [12, 13])):
        for _ in range(changes):
            leader.put(b"a")
            await asyncio.sleep(PROGRESS_S / 4)
        leader.apply()
        await asyncio.sleep(2 * PROGRESS_S)
        assert idle.received[1:] == [Progress(revision, STORE_ID) for revision in revisions]
    assert len(congested.received) == 1


@pytest.mark.parametrize(
    ("room", "reads", "compacted", "is_cancelled"),
    [(1, False, 3, True), (1, False, 2, False), (1, True, 3, False)],
)
@in_virtual_time
async def test_a_backlog_is_cancelled_only_if_it_is_unread_and_cannot_be_continued(
    room: int, reads: bool, compacted: int, is_cancelled: bool
) -> None:
    leader = Leader(b"a", b"b")
    client = leader.watch(all_keys(0), room)
    client.room = int(reads)
    leader.apply(Put(b"c", b""), Put(b"d", b""), messages.Compact(compacted))
    assert client.errors() == [Code.COMPACTED] * is_cancelled


@in_virtual_time
async def test_a_new_watch_is_not_cancelled_while_it_waits_for_its_snapshot() -> None:
    leader = Leader(b"a")
    client = leader.watch(all_keys(NO_REVISION), room=0)
    leader.apply(Put(b"a", b""), messages.Compact(2))
    await client.read()
    assert (client.errors(), client.keys()) == ([], [b"a"])


@in_virtual_time
async def test_a_backlog_is_charged_until_it_is_sent_and_delays_others_beyond_the_quota() -> None:
    leader = Leader(b"a", b"b", b"c")
    client = leader.watch(all_keys(0), room=1)
    client.room = 1
    with mock.patch.object(leader.memory, "has_room", return_value=False):
        leader.watchers.add(client, all_keys(0, id=2))
        assert [page.id for page in client.received] == [1]
        await client.read()
    assert [page.id for page in client.received] == [1, 1, 1, 2, 2, 2]
    assert leader.memory.by_user == {"": 2 * memory_of(all_keys(0))}
    assert leader.watchers._catch_up_timer is None


@in_virtual_time
async def test_the_backlogs_of_a_client_take_turns() -> None:
    leader = Leader(b"a", b"b", b"c")
    client = leader.watch(all_keys(0), room=0)
    leader.watchers.add(client, all_keys(0, id=2))
    for _ in range(4):
        await client.read(room=1)
    assert [page.id for page in client.received] == [1, 2, 1, 2]


@in_virtual_time
async def test_the_backlogs_of_different_clients_take_turns(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    leader = Leader(b"a", b"b", b"c")
    first, second = (leader.watch(all_keys(0, id), room=0) for id in (1, 2))
    first.received = second.received
    first.room = second.room = 9
    monkeypatch.setattr(read_responder, "TIME_SLICE_S", 0)
    await first.read()
    assert [page.id for page in first.received] == [1, 2] * 3


@in_virtual_time
async def test_the_rest_of_a_large_change_follows_unasked() -> None:
    leader = Leader()
    client = leader.watch(all_keys(0))
    keys = [b"%02d" % number for number in range(2 * CONSECUTIVE_PAGES_MAX)]
    leader.apply(Txn([], [Put(key, b"") for key in keys]))
    await client.read()
    assert client.keys() == keys


@in_virtual_time
async def test_a_waiter_is_woken_only_by_the_keys_directly_ahead() -> None:
    leader = Leader(b"q1", b"q2", b"q3")
    leader.watchers.on_queue_checked = checked = mock.Mock()
    client = leader.watch(QueueWatch(1, b"q1", b"q3\0", 3))
    for key in (b"q2", b"q1"):
        assert client.keys() == []
        leader.apply(Delete(key))
    assert client.keys() == [b"q3"]
    assert [call.args[2] for call in checked.call_args_list] == [b"q2", b"q1", None]
    assert leader.watch(QueueWatch(1, b"q3", b"q3\0", 3)).keys() == [b"q3"]


@in_virtual_time
async def test_a_wait_costs_nothing_until_it_ends_with_the_waiters_own_key() -> None:
    leader = Leader(b"q1", b"q2")
    leader.watchers.on_queue_checked = checked = mock.Mock()
    client = leader.watch(QueueWatch(1, b"q1", b"q2\0", 2))
    leader.put(b"z")
    await client.read()
    assert (checked.call_count, leader.watchers.count) == (1, 1)
    leader.apply(Delete(b"q2"))
    assert (client.keys(), leader.watchers.count) == ([], 0)


@in_virtual_time
async def test_a_watch_from_a_compacted_revision_gets_none_of_the_remaining_changes() -> None:
    leader = Leader(b"a", b"b", b"c")
    leader.apply(messages.Compact(3))
    client = leader.watch(all_keys(0))
    await client.read()
    assert (client.errors(), client.keys(), leader.watchers.count) == ([Code.COMPACTED], [], 0)


@in_virtual_time
async def test_a_client_is_told_if_its_watch_still_lags_after_the_last_page() -> None:
    """Otherwise the client would take the next Progress to mean that it has missed nothing."""
    leader = Leader(b"a", b"b")
    client = leader.watch(all_keys(0), room=1)
    leader.put(b"c")
    await client.read(room=1)
    *_, last_page, notice = (it for it in client.received if isinstance(it, messages.Changes))
    assert (last_page.more, notice.more, notice.events) == (False, True, [])
    assert leader.memory.by_user == {"": memory_of(all_keys(0))}


@in_virtual_time
async def test_a_new_watch_does_not_hide_changes_from_the_others() -> None:
    leader = Leader()
    client = leader.watch(all_keys(0))
    write(leader.store, 100, Put(b"a", b""), floor=100)
    leader.watch(all_keys(0))
    leader.watchers.notify()
    assert client.keys() == [b"a"]
