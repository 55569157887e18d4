"""Watches on the leading replica: whole revisions, each once, however slowly clients read."""

import asyncio
import functools
import weakref
from collections import deque
from collections.abc import Callable, Coroutine, Iterator
from itertools import count
from typing import Any
from unittest import mock

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import Change, Code, Compacted
from quorate.store.api import framing, limits, messages
from quorate.store.api.messages import NO_REVISION, Delete, Progress, Put, QueueWatch, Txn, Watch
from quorate.store.replication import read_responder, watchers
from quorate.store.replication.client_memory import ClientMemory, memory_of
from quorate.store.replication.read_responder import RETRY_S
from quorate.store.replication.watchers import CONSECUTIVE_PAGES_MAX, PROGRESS_S, Watchers
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports import watch as client_watch
from quorate.store.transports.watch import WatchBuffer, WatchSpec, WatchTable
from support.store.fakes import FakeClient
from support.store.state.machines import opened, write
from support.system.profiling import CallCounter
from support.timers import count_timers
from support.virtual_time import in_virtual_time


def in_loop[**P](test: Callable[P, Coroutine[Any, Any, None]]) -> Callable[P, None]:
    @functools.wraps(test)
    def run(*args: P.args, **kwargs: P.kwargs) -> None:
        asyncio.run(test(*args, **kwargs))

    return run


@pytest.fixture(scope="class")
def no_time_limits() -> Iterator[None]:
    """The tests say when it is time to catch up, however slow the machine is."""
    with (
        mock.patch.object(read_responder, "TIME_SLICE_S", 600),
        mock.patch.object(watchers, "PROGRESS_S", 600),
    ):
        yield


class Leader:
    """A store and its watches."""

    def __init__(self, history: int = 1_000) -> None:
        self.machine = opened()
        self.machine.store_id = 7
        self.machine.keyspace.history.changes_max = history
        self.watchers = Watchers(self.machine)
        self._number = 2

    def apply(self, *commands: messages.Command) -> None:
        """Apply these commands as one entry of the log."""
        write(self.machine, self._number, *commands, floor=self._number)
        self._number += len(commands)
        self.watchers.notify()


class Client:
    """A client that reads only when told to, and whose connection holds `room` messages."""

    unsent_bytes = 0

    def __init__(self, leader: Leader, room: int = 2) -> None:
        self.unread: deque[Any] = deque()
        self.table = WatchTable(count(1), self._request)
        self._watchers = leader.watchers
        self._room = room
        self.congested = False

    def _request(self, message: messages.Watch | messages.Unwatch) -> None:
        if isinstance(message, messages.Watch):
            self._watchers.add(self, message)
        else:
            self._watchers.remove(self, message.id)

    def watch(
        self, start: bytes = b"", end: bytes = b"", since: int = 0, **options: Any
    ) -> WatchBuffer:
        return self.table.begin(WatchSpec(start, end, since, **options))

    def send(self, message: Any) -> None:
        self.unread.append(message)
        self.congested = len(self.unread) >= self._room

    def read_one(self) -> None:
        message = self.unread.popleft()
        self.congested = len(self.unread) >= self._room
        match message:
            case messages.Changes():
                self.table.on_changes(message)
            case messages.Progress():
                self.table.on_progress(message)
            case _:
                self.table.on_error(message)

    def read(self) -> None:
        while self.unread:
            self.read_one()

    def catch_up(self) -> None:
        """Read until the leader has nothing more to send."""
        self.read()
        while self in self._watchers._lagging:
            # The event loop does not run here. A time slice that had ended would stay so for ever.
            self._watchers._slice._reset()
            self._watchers._catch_up()
            self.read()

    def reconnect(self) -> None:
        """Lose the connection, and all that was on its way."""
        self._watchers.forget(self)
        self.unread.clear()
        self.congested = False
        self.table.on_connected()


def puts(number: int, prefix: bytes = b"") -> list[Put]:
    return [Put(b"%s%05d" % (prefix, each), b"") for each in range(number)]


def keys(change: Change) -> list[bytes]:
    return [event.key for event in change.events]


STEPS = ["small", "large", "elsewhere", "read one", "read", "catch up", "progress", "reconnect"]


@pytest.mark.usefixtures("no_time_limits")
@given(st.lists(st.sampled_from(STEPS), max_size=50))
@in_loop
async def test_whole_revisions_arrive_once_whatever_the_connection_does(steps: list[str]) -> None:
    leader = Leader()
    client = Client(leader, room=3)
    watch = client.watch(b"a", b"b", resync=False)
    expected = []
    with mock.patch.object(limits, "PAGE_MAX", 2):
        for step in steps:
            if step in ("small", "large"):
                operations = puts(1 if step == "small" else 11, b"a")
                leader.apply(Txn([], [*operations, Put(b"c", b"")]))
                expected.append((leader.machine.revision, [put.key for put in operations]))
            elif step == "elsewhere":
                leader.apply(Put(b"c", b""))
            elif step == "read one" and client.unread:
                client.read_one()
            elif step == "read":
                client.read()
            elif step == "catch up":
                leader.watchers._catch_up()
            elif step == "progress":
                leader.watchers._report_progress()
            elif step == "reconnect":
                client.reconnect()
            assert len(client.unread) <= 5, "nothing piles up for a client that does not read"
            arrived = [(change.revision, keys(change)) for change in watch.changes]
            assert arrived == [each for each in expected if each[0] <= watch.position.revision]
        client.catch_up()
    assert [(change.revision, keys(change)) for change in watch.changes] == expected


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_progress_that_overtakes_a_backlog_does_not_apply_to_it() -> None:
    leader = Leader()
    client = Client(leader, room=100)
    watch = client.watch()
    with mock.patch.object(limits, "PAGE_MAX", 2):
        leader.apply(Txn([], [*puts(3)]))
        leader.apply(Put(b"late", b""))
        leader.watchers._report_progress()
        leader.watchers._catch_up()
    while not watch.changes:
        client.read_one()
    client.reconnect()
    client.catch_up()
    assert [change.revision for change in watch.changes] == [1, 2]


@pytest.mark.usefixtures("no_time_limits")
@pytest.mark.parametrize("congested", [False, True])
@in_loop
async def test_an_entry_that_outgrows_the_history_reaches_current_watches(congested: bool) -> None:
    leader = Leader(history=5)
    client = Client(leader)
    busy = client.watch(b"0", b"1", resync=False)
    quiet = client.watch(b"q", b"r", resync=False)
    client.catch_up()
    client.congested = congested
    leader.apply(Txn([], [*puts(20)]), *puts(9), messages.Compact(10))
    client.congested = False
    client.catch_up()
    assert [len(change.events) for change in busy.changes] == [20, *[1] * 9]
    leader.apply(Put(b"q", b""))
    client.catch_up()
    assert [keys(change) for change in quiet.changes] == [[b"q"]]


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_a_quiet_watch_resumes_after_a_burst_has_replaced_the_history() -> None:
    leader = Leader(history=50)
    client = Client(leader, room=1_000)
    watch = client.watch(b"q", b"r", resync=False)
    for put in puts(500):
        leader.apply(put)
    assert len(client.unread) < 50
    client.read()
    leader.apply(Put(b"q", b""), Delete(b"q"))
    client.reconnect()
    client.catch_up()
    assert [change.revision for change in watch.changes] == [501, 502]


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_a_leader_that_steps_down_reports_progress_first() -> None:
    leader = Leader()
    leader.apply(*puts(10))
    client = Client(leader)
    watch = client.watch(b"q", b"r", since=10)
    leader.apply(Put(b"other", b""))
    client.read()
    assert watch.position.revision == 10
    leader.watchers.abort("")
    client.read_one()
    assert watch.position.revision == 11


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_a_watch_that_falls_behind_the_history_says_so_or_resynchronizes() -> None:
    leader = Leader(history=5)
    client = Client(leader)
    strict = client.watch(resync=False)
    lenient = client.watch(resync=True)
    client.catch_up()
    client.congested = True
    for put in puts(20):
        leader.apply(put)
    client.catch_up()
    with pytest.raises(Compacted, match="revision 1 "):
        await strict.next()
    snapshot = lenient.changes[-1]
    assert (snapshot.is_snapshot, snapshot.revision, len(snapshot.events)) == (True, 20, 20)


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_a_client_knows_that_there_are_changes_which_it_will_be_told_later() -> None:
    """The answer to a read may come first, and does not show that a mirror is current."""
    leader = Leader()
    client = Client(leader)
    watch = client.watch()
    client.read()
    states = [watch.is_catching_up]
    client.congested = True
    leader.apply(Put(b"k", b""))
    for step in (client.read, client.catch_up):
        step()
        states.append(watch.is_catching_up)
    assert states == [False, True, False]
    assert [keys(change) for change in watch.changes] == [[b"k"]]


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_previous_items_come_on_request_and_count_towards_a_page() -> None:
    leader = Leader()
    value = bytes(limits.VALUE_BYTES_MAX)
    for put in puts(20):
        leader.apply(Put(put.key, value))
    client = Client(leader, room=100)
    plain = client.watch(since=20)
    detailed = client.watch(since=20, previous=True)
    leader.apply(Delete(b"", b""))
    for _ in range(2):
        leader.watchers._catch_up()
    assert max(len(framing.encode(page)) for page in client.unread) < limits.FRAME_BYTES_MAX
    client.catch_up()
    assert [event.previous for event in (await plain.next()).events] == [None] * 20
    events = (await detailed.next()).events
    assert [event.previous and event.previous.value for event in events] == [value] * 20


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_a_large_store_is_sent_as_fast_as_a_client_reads() -> None:
    """Otherwise, the leader would do nothing else, and be replaced. The client gets a consistent
    snapshot, although the store changes meanwhile."""
    leader = Leader()
    leader.apply(*puts(2_000))
    client = Client(leader)
    with mock.patch.object(limits, "PAGE_BYTES", 1_000):
        watch = client.watch(since=messages.NO_REVISION)
        leader.apply(*(Put(key, b"new") for key in (b"00001", b"01500", b"05000")))
        leader.watchers._catch_up()
        assert sum(len(page.events) for page in client.unread) < 500
        client.catch_up()
    snapshot, *others = watch.changes
    assert [item and item.mod_revision for _, item, _ in snapshot.events] == list(range(1, 2_001))
    assert [change.revision for change in others] == [2_001, 2_002, 2_003]
    assert not leader.machine.keyspace._cursors


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_a_program_that_reads_slowly_takes_bounded_memory_and_misses_nothing() -> None:
    """This holds even if more changes were on their way when the watch was suspended."""
    leader = Leader()
    client = Client(leader, room=100)
    watch = client.watch(resync=False)
    with mock.patch.object(client_watch, "UNREAD_BYTES_MAX", 10_000):
        for put in puts(30):
            leader.apply(Put(put.key, bytes(3_000)))
        while not watch.resume:
            client.read_one()
        assert len(watch.changes) == 3
        revisions = [(await watch.next()).revision for _ in range(3)]
        while len(revisions) < 30:
            client.catch_up()
            revisions.append((await watch.next()).revision)
    assert revisions == list(range(1, 31))
    assert not watch.changes


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_a_crowd_of_new_watches_does_not_block_the_leader() -> None:
    leader = Leader()
    leader.apply(*puts(10))
    clients = [Client(leader) for _ in range(20)]
    with mock.patch.object(read_responder, "TIME_SLICE_S", 0):
        watches = [client.watch() for client in clients]
        heard = 0
        while heard < len(clients):
            before = heard
            heard = sum(len(client.unread) for client in clients)
            assert heard - before <= 1
            await asyncio.sleep(0)
    for client, watch in zip(clients, watches, strict=True):
        client.read()
        assert [change.revision for change in watch.changes] == list(range(1, 11))


def watch_idly(client: Client, number: int, since: int = 0) -> None:
    """Begin watches of keys, prefixes and nested ranges, on both sides of the keys `m…`."""
    for each in range(number):
        start = b"%s%05d" % (b"az"[each % 2 : each % 2 + 1], each)
        end = (start + b"\0", start + b"0", start[:1] + b"~")[each % 3]
        client.watch(start, end, since)
    client.catch_up()


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_the_work_for_a_write_does_not_grow_with_idle_watches() -> None:
    calls = []
    for idle in (1, 50_000):
        leader = Leader(history=100)
        client = Client(leader, room=1_000_000)
        watch_idly(client, idle)
        with CallCounter() as counter:
            for put in puts(300, b"m"):
                leader.apply(put)
                client.read()
        calls.append(counter.count)
    assert calls[1] <= calls[0] * 1.01


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_watches_that_resume_together_do_not_each_scan_the_history() -> None:
    leader = Leader(history=5_000)
    leader.apply(*puts(2_000, b"m"))
    history = leader.machine.keyspace.history
    client = Client(leader, room=1_000)
    with mock.patch.object(history, "after", side_effect=history.after) as scanned:
        watch_idly(client, 100)
        leader.apply(Put(b"a00000", b""))
        watch = client.watch(b"a", b"b")
        client.catch_up()
    assert scanned.call_count == 1
    assert [change.revision for change in watch.changes] == [2_001]


@pytest.mark.usefixtures("no_time_limits")
@in_loop
async def test_a_disconnecting_client_costs_no_more_than_its_own_watches() -> None:
    """Thousands may disconnect at once, which must not block the leader."""
    calls = []
    for crowd in (2, 200):
        leader = Leader()
        clients = [Client(leader) for _ in range(crowd)]
        for client in clients:
            client.watch()
        with CallCounter() as counter:
            leader.watchers.forget(clients[0])
        calls.append(counter.count)
    assert calls[0] == calls[1]


# What a replica sends to watches and keeps for them, message by message and in virtual time.


STORE_ID = 7


@pytest.fixture
def one_change_in_each_page(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "PAGE_MAX", 1)


class CongestedClient(FakeClient):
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


class PopulatedLeader:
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

    def watch(self, request: Watch, room: int = 1_000) -> CongestedClient:
        self.watchers.add(client := CongestedClient(room), request)
        return client


def all_keys(since: int, id: int = 1, store_id: int = 0) -> Watch:
    return Watch(id, b"", b"", since, store_id)


@pytest.mark.usefixtures("one_change_in_each_page")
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
    leader = PopulatedLeader(b"a")
    client = leader.watch(all_keys(since, store_id=store_id))
    assert client.errors() == [Code.COMPACTED] * is_rejected
    assert leader.watchers.count == (not is_rejected)


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_watch_replaces_the_one_with_the_same_id() -> None:
    leader = PopulatedLeader()
    client = leader.watch(all_keys(0))
    leader.watchers.add(client, all_keys(0))
    leader.put(b"a")
    assert client.keys() == [b"a"]


@pytest.mark.usefixtures("one_change_in_each_page")
@pytest.mark.parametrize("room", [0, 1, 1_000], ids=["new", "lagging", "in sync"])
@in_virtual_time
async def test_nothing_is_kept_or_sent_for_a_cancelled_watch(room: int) -> None:
    leader = PopulatedLeader(b"a", b"b", b"c")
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


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_watch_misses_no_change_that_was_made_while_there_were_no_watches() -> None:
    leader = PopulatedLeader(b"a")
    leader.watchers.forget(leader.watch(all_keys(0)))
    leader.put(b"b")
    assert leader.watch(all_keys(0)).keys() == [b"a", b"b"]


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_watches_that_resume_from_different_revisions_get_their_own_changes() -> None:
    leader = PopulatedLeader(b"a", b"b", b"c")
    clients = [leader.watch(all_keys(since)) for since in (2, 0, 1)]
    assert [b"".join(client.keys()) for client in clients] == [b"c", b"abc", b"bc"]


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_watch_may_begin_with_a_snapshot_of_an_earlier_revision() -> None:
    leader = PopulatedLeader(b"a", b"b", b"c")
    leader.watchers.add(client := CongestedClient(), all_keys(2), snapshot=True)
    await client.read()
    pages = [(page.revision, page.is_snapshot) for page in client.received if page.events]
    assert (client.keys(), pages) == ([b"a", b"b", b"c"], [(2, True), (2, True), (3, False)])


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_an_abort_redirects_each_watch_and_ends_it() -> None:
    leader = PopulatedLeader()
    clients = [leader.watch(all_keys(0), room) for room in (0, 9)]
    leader.watchers.abort("n2:2")
    assert [(each.errors(), each.received[-1].leader) for each in clients] == [
        ([Code.NOT_LEADER], "n2:2")
    ] * 2
    assert leader.watchers.count == 0
    later = leader.watch(all_keys(0), room=0)
    await later.read()
    assert len(later.received) == 1


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_old_and_new_watches_end_when_the_store_is_retired() -> None:
    leader = PopulatedLeader()
    old = leader.watch(all_keys(0))
    with mock.patch.object(StateMachine, "is_retired", True):
        leader.watchers.notify()
        assert old.errors() == [Code.STORE_RETIRED]
        assert leader.watch(all_keys(0)).errors() == [Code.STORE_RETIRED]
    assert leader.watchers.count == 0


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_progress_is_reported_once_after_changes_to_clients_that_read() -> None:
    leader = PopulatedLeader(*[b"a"] * 10)
    idle, congested = (leader.watch(Watch(1, b"x", b"y", 10), room) for room in (9, 1))
    for changes, revisions in ((0, []), (2, [12]), (1, [12, 13])):
        for _ in range(changes):
            leader.put(b"a")
            await asyncio.sleep(PROGRESS_S / 4)
        leader.apply()
        await asyncio.sleep(2 * PROGRESS_S)
        assert idle.received[1:] == [Progress(revision, STORE_ID) for revision in revisions]
    assert len(congested.received) == 1


@pytest.mark.usefixtures("one_change_in_each_page")
@pytest.mark.parametrize(
    ("room", "reads", "compacted", "is_cancelled"),
    [(1, False, 3, True), (1, False, 2, False), (1, True, 3, False)],
)
@in_virtual_time
async def test_a_backlog_is_cancelled_only_if_it_is_unread_and_cannot_be_continued(
    room: int, reads: bool, compacted: int, is_cancelled: bool
) -> None:
    leader = PopulatedLeader(b"a", b"b")
    client = leader.watch(all_keys(0), room)
    client.room = int(reads)
    leader.apply(Put(b"c", b""), Put(b"d", b""), messages.Compact(compacted))
    assert client.errors() == [Code.COMPACTED] * is_cancelled


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_new_watch_is_not_cancelled_while_it_waits_for_its_snapshot() -> None:
    leader = PopulatedLeader(b"a")
    client = leader.watch(all_keys(NO_REVISION), room=0)
    leader.apply(Put(b"a", b""), messages.Compact(2))
    await client.read()
    assert (client.errors(), client.keys()) == ([], [b"a"])


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_backlog_is_charged_until_it_is_sent_and_delays_others_beyond_the_quota() -> None:
    leader = PopulatedLeader(b"a", b"b", b"c")
    client = leader.watch(all_keys(0), room=1)
    client.room = 1
    with mock.patch.object(leader.memory, "has_room", return_value=False):
        leader.watchers.add(client, all_keys(0, id=2))
        assert [page.id for page in client.received] == [1]
        await client.read()
    assert [page.id for page in client.received] == [1, 1, 1, 2, 2, 2]
    assert leader.memory.by_user == {"": 2 * memory_of(all_keys(0))}
    assert leader.watchers._catch_up_timer is None


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_the_backlogs_of_a_client_take_turns() -> None:
    leader = PopulatedLeader(b"a", b"b", b"c")
    client = leader.watch(all_keys(0), room=0)
    leader.watchers.add(client, all_keys(0, id=2))
    for _ in range(4):
        await client.read(room=1)
    assert [page.id for page in client.received] == [1, 2, 1, 2]


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_the_backlogs_of_different_clients_take_turns(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    leader = PopulatedLeader(b"a", b"b", b"c")
    first, second = (leader.watch(all_keys(0, id), room=0) for id in (1, 2))
    first.received = second.received
    first.room = second.room = 9
    monkeypatch.setattr(read_responder, "TIME_SLICE_S", 0)
    await first.read()
    assert [page.id for page in first.received] == [1, 2] * 3


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_the_rest_of_a_large_change_follows_unasked() -> None:
    leader = PopulatedLeader()
    client = leader.watch(all_keys(0))
    keys = [b"%02d" % number for number in range(2 * CONSECUTIVE_PAGES_MAX)]
    leader.apply(Txn([], [Put(key, b"") for key in keys]))
    await client.read()
    assert client.keys() == keys


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_waiter_is_woken_only_by_the_keys_directly_ahead() -> None:
    leader = PopulatedLeader(b"q1", b"q2", b"q3")
    leader.watchers.on_queue_checked = checked = mock.Mock()
    client = leader.watch(QueueWatch(1, b"q1", b"q3\0", 3))
    for key in (b"q2", b"q1"):
        assert client.keys() == []
        leader.apply(Delete(key))
    assert client.keys() == [b"q3"]
    assert [call.args[2] for call in checked.call_args_list] == [b"q2", b"q1", None]
    assert leader.watch(QueueWatch(1, b"q3", b"q3\0", 3)).keys() == [b"q3"]


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_wait_costs_nothing_until_it_ends_with_the_waiters_own_key() -> None:
    leader = PopulatedLeader(b"q1", b"q2")
    leader.watchers.on_queue_checked = checked = mock.Mock()
    client = leader.watch(QueueWatch(1, b"q1", b"q2\0", 2))
    leader.put(b"z")
    await client.read()
    assert (checked.call_count, leader.watchers.count) == (1, 1)
    leader.apply(Delete(b"q2"))
    assert (client.keys(), leader.watchers.count) == ([], 0)


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_watch_from_a_compacted_revision_gets_none_of_the_remaining_changes() -> None:
    leader = PopulatedLeader(b"a", b"b", b"c")
    leader.apply(messages.Compact(3))
    client = leader.watch(all_keys(0))
    await client.read()
    assert (client.errors(), client.keys(), leader.watchers.count) == ([Code.COMPACTED], [], 0)


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_client_is_told_if_its_watch_still_lags_after_the_last_page() -> None:
    """Otherwise the client would take the next Progress to mean that it has missed nothing."""
    leader = PopulatedLeader(b"a", b"b")
    client = leader.watch(all_keys(0), room=1)
    leader.put(b"c")
    await client.read(room=1)
    *_, last_page, notice = (it for it in client.received if isinstance(it, messages.Changes))
    assert (last_page.more, notice.more, notice.events) == (False, True, [])
    assert leader.memory.by_user == {"": memory_of(all_keys(0))}


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_new_watch_does_not_hide_changes_from_the_others() -> None:
    leader = PopulatedLeader()
    client = leader.watch(all_keys(0))
    write(leader.store, 100, Put(b"a", b""), floor=100)
    leader.watch(all_keys(0))
    leader.watchers.notify()
    assert client.keys() == [b"a"]


@pytest.mark.usefixtures("one_change_in_each_page")
@in_virtual_time
async def test_a_cancelled_watch_closes_its_cursor_without_being_collected() -> None:
    leader = PopulatedLeader(b"a", b"b", b"c")
    client = leader.watch(all_keys(NO_REVISION), room=1)
    watch = leader.watchers._watches[client][1]  # this reference prevents the collection
    assert leader.store.keyspace._cursors
    leader.watchers.remove(client, watch.request.id)
    assert not leader.store.keyspace._cursors


@in_virtual_time
async def test_the_index_of_recent_changes_is_dropped_while_a_watch_continues() -> None:
    leader = PopulatedLeader(b"a")
    leader.watch(all_keys(0))
    index = weakref.ref(leader.watchers._recent)
    leader.put(b"b")
    await asyncio.sleep(2 * PROGRESS_S)
    assert index() is None


@in_virtual_time
async def test_lagging_watches_share_one_timer_until_they_have_caught_up() -> None:
    leader = PopulatedLeader(b"a")
    clients = [leader.watch(all_keys(0), room=0) for _ in range(3)]
    assert count_timers(leader.watchers) == 1
    for client in clients:
        await client.read()
    assert count_timers(leader.watchers) == 0


@in_virtual_time
async def test_consecutive_changes_share_one_progress_timer() -> None:
    leader = PopulatedLeader(b"a", b"b", b"c", b"d")
    leader.watch(all_keys(4))
    leader.put(b"e")
    leader.put(b"f")
    assert count_timers(leader.watchers) == 1


@in_virtual_time
async def test_a_watch_that_resumes_after_another_gets_the_changes_in_between() -> None:
    leader = PopulatedLeader(b"b")
    leader.watch(all_keys(0))
    leader.put(b"a")
    assert leader.watch(all_keys(0)).keys() == [b"b", b"a"]


class PacingClient(CongestedClient):
    """A client with a paced watch of all keys. It records the held pages separately."""

    def __init__(self, leader: PopulatedLeader) -> None:
        super().__init__()
        self.held: list[messages.Changes] = []
        leader.watchers.add(self, all_keys(0))
        self.received.clear()
        leader.watchers.pace(self, messages.Pace(1, is_paced=True))

    def hold(self, page: messages.Changes) -> None:
        self.held.append(page)


@in_virtual_time
async def test_changes_are_held_until_the_pacing_of_their_watch_ends() -> None:
    client = PacingClient(leader := PopulatedLeader())
    leader.watchers.pace(client, messages.Pace(404, is_paced=False))
    leader.put(b"a")
    assert (len(client.held), client.received) == (1, [])

    leader.watchers.pace(client, messages.Pace(1, is_paced=False))
    assert client.received == [Progress(1, STORE_ID)]  # a connection sends the held pages first
    leader.put(b"b")
    assert (len(client.held), client.keys()) == (1, [b"b"])


@in_virtual_time
async def test_changes_are_not_held_back_from_their_writer() -> None:
    leader = PopulatedLeader()
    writer, other = PacingClient(leader), PacingClient(leader)
    write(leader.store, 2, Put(b"a", b""))
    leader.watchers.notify({writer})
    assert (writer.keys(), other.keys()) == ([b"a"], [])


@in_virtual_time
async def test_the_notice_that_a_paced_watch_lags_is_not_held() -> None:
    client = PacingClient(leader := PopulatedLeader())
    client.room = 0
    leader.put(b"a")
    assert [page.more for page in client.received] == [True]
    await client.read()
    assert (client.held, client.keys()) == ([], [b"a"])
