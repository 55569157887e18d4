"""Sessions make each command count once, and make room for new ones."""

from typing import Any
from unittest import mock

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate import Code, Item, Overloaded, RangeResult, RequestFailed, WriteResult
from quorate.store.api.messages import (
    CloseSession,
    Command,
    Get,
    Grant,
    NoOp,
    OpenSession,
    Put,
    Release,
    Result,
    Write,
)
from quorate.store.state import sessions
from quorate.store.state import sessions as sessions_module
from quorate.store.state.log_entry import EntryKind
from quorate.store.state.rules import (
    CLOSED_MS,
    GUARANTEED_COMMANDS,
    IDLE_MS,
    RESULT_BYTES,
    SESSION_BYTES,
)
from quorate.store.state.sessions import Sessions
from quorate.store.state.state_machine import StateMachine
from support.store.results import DONE, applied, changed
from support.store.state.machines import ME, advance, opened, write


@given(st.data())
def test_a_command_counts_once_whatever_is_resent_in_whatever_order(
    data: st.DataObject,
) -> None:
    """Some commands are given up in between. The first to arrive under a number counts."""
    store = opened()
    first_result: dict[int, Result] = {}
    for _ in range(data.draw(st.integers(0, 8))):
        first = data.draw(st.integers(2, 9))
        given_up = data.draw(st.lists(st.booleans(), min_size=1, max_size=4))
        commands = [NoOp() if gone else Put(b"key", b"") for gone in given_up]
        before = store.revision
        results = write(store, first, *commands)
        for number, (gone, result) in enumerate(zip(given_up, results, strict=True), first):
            if number not in first_result:
                before += not gone
                first_result[number] = Code.ABANDONED if gone else changed(before)
            assert result == first_result[number]
        assert store.revision == before


def test_commands_below_the_floor_have_no_effect() -> None:
    store = opened()
    assert write(store, 2, Put(b"a", b""), Put(b"b", b"")) == applied(1, 2)
    assert write(store, 5, Put(b"c", b""), floor=3) == applied(3)
    assert write(store, 2, Put(b"a", b""), Put(b"b", b""), Put(b"d", b"")) == [
        Code.ABANDONED,
        changed(2),
        changed(4),
    ]
    [(_, session)] = store.sessions.snapshot()
    assert session.results == {3: changed(2), 4: changed(4), 5: changed(3)}


def test_only_its_first_command_opens_a_session() -> None:
    store = StateMachine()
    assert write(store, 2, Put(b"a", b"")) == Code.SESSION_EXPIRED
    assert write(store, 1, Put(b"a", b"")) == Code.SESSION_EXPIRED
    assert write(store, 2, OpenSession()) == Code.SESSION_EXPIRED
    assert write(store, 1, OpenSession(), Put(b"a", b"")) == applied(0, 1)


def test_a_session_is_for_its_owner_only() -> None:
    store = StateMachine()
    assert write(store, 1, OpenSession(), owner="alice") == applied(0)
    assert write(store, 2, Put(b"a", b""), owner="bob") == Code.SESSION_EXPIRED
    assert write(store, 2, Put(b"a", b""), owner="alice") == applied(1)


def test_a_late_command_does_not_reopen_a_closed_session() -> None:
    """A paused leader may find the command in a socket, and lead again."""
    store = opened()
    late = (OpenSession(), Put(b"a", b"old"))
    write(store, 1, *late)
    write(store, 3, CloseSession(), floor=3)
    write(store, 1, OpenSession(), Put(b"a", b"new"), session=ME + 1)
    write(store, 1, *late)
    assert store.read(Get(b"a")) == (b"new", 1, 2, 2, 0)


def test_the_session_unused_for_longest_is_removed_when_there_are_too_many(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 2)
    store = StateMachine()
    for session in (1, 2):
        write(store, 1, OpenSession(), session=session)
    write(store, 2, Put(b"a", b""), session=1)  # now session 2 has been unused for longest
    store.now_ms += sessions.IDLE_MS
    write(store, 1, OpenSession(), session=3)
    assert write(store, 2, Put(b"a", b""), session=2) == Code.SESSION_EXPIRED
    assert write(store, 3, Put(b"a", b""), session=1) == applied(2)


def test_no_recently_used_session_is_removed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 2)
    store = StateMachine()
    advance(store, 1)
    found = [write(store, 1, OpenSession(), session=session) for session in range(21)]
    assert found == [[DONE]] * 20 + [Code.OVERLOADED]
    assert write(store, 2, Put(b"a", b""), session=0) == applied(1)


def test_short_lived_clients_do_not_keep_others_out(monkeypatch: pytest.MonkeyPatch) -> None:
    """A website that used a client for each request filled the sessions, at 200 a second."""
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 2)
    store = opened()
    advance(store, 1)
    for session in range(100, 119):
        write(store, 1, OpenSession(), session=session)
        write(store, 2, CloseSession(), session=session, floor=2)
    advance(store, 60_000, kind=EntryKind.PURGE_SESSIONS)
    assert (
        write(store, 1, OpenSession(), session=1) == Code.OVERLOADED
    )  # late commands may still arrive
    advance(store, 60_001)
    assert write(store, 1, OpenSession(), session=1) == Code.OVERLOADED  # only a purge drops them
    advance(store, 60_001, kind=EntryKind.PURGE_SESSIONS)
    assert write(store, 1, OpenSession(), session=1) == applied(0)
    assert write(store, 2, Put(b"a", b"")) == applied(1)  # the oldest session is still open


def test_only_a_release_that_the_store_cannot_reject_or_defer_is_certain() -> None:
    store = opened()
    write(store, 2, Grant(100), Grant(100), Put(b"a", b"", 1), Put(b"b", b"", 2), Put(b"c", b"", 2))
    store.write(Write(ME + 1, 1, 1, 0, [OpenSession()]), owner="another")
    last = 7 + sessions.GUARANTEED_COMMANDS - 1
    assert store.is_certain_release(Write(ME, last, 7, 0, [Release(1)]))
    for uncertain in (
        Write(ME, last + 1, 7, 0, [Release(1)]),
        Write(ME, 7, 7, 0, [Release(1), Put(b"a", b"")]),
        Write(ME, 7, 7, 0, [Release(2)]),
        Write(ME + 1, 2, 2, 0, [Release(1)]),
        Write(ME + 2, 2, 2, 0, [Release(1)]),
    ):
        assert not store.is_certain_release(uncertain)


# A retried command gets its first result, and the table of sessions stays bounded.


PLAIN = WriteResult(True)
DETAILED = WriteResult(True, previous=(Item(b"key", b"value", 1, 1, 1),))
TRUNCATED = WriteResult(True, truncated=True)
ANONYMOUS = mock.Mock(user="", has_room_for_sessions=lambda: True)


def send(
    sessions: Sessions,
    first: int,
    result: Result = PLAIN,
    *,
    session: int = 1,
    floor: int = 1,
    now_ms: int = 0,
    command: Command | None = None,
    owner: str = "",
    quota: Any = ANONYMOUS,
) -> Any:
    """The response to one command, which would have `result` if it were executed now."""
    commands = [command or (OpenSession() if first == 1 else NoOp())]
    batch = Write(session, first, floor, 0, commands)
    (response,) = sessions.execute_once(batch, owner, now_ms, lambda _: result, quota)
    sessions.check_invariants(now_ms)
    return response


def test_a_command_that_was_put_off_is_executed_when_it_is_retried() -> None:
    sessions = Sessions()
    assert send(sessions, 1, Code.OVERLOADED) is Code.OVERLOADED
    assert send(sessions, 1) == PLAIN


def test_only_the_details_of_the_oldest_results_are_dropped_when_they_take_too_much_memory() -> (
    None
):
    sessions = Sessions()
    sessions.track_changes()
    limit = 2 * len(msgspec.msgpack.encode(DETAILED))
    with mock.patch.object(sessions_module, "DETAILS_BYTES_MAX", limit):
        for number in 1, 2:
            send(sessions, number, DETAILED)
        assert sessions.take_changed_details() == {(1, n): (1, n, DETAILED) for n in (1, 2)}
        send(sessions, 3, DETAILED)
    assert [send(sessions, number) for number in (1, 2, 3)] == [TRUNCATED, DETAILED, DETAILED]
    assert sessions.take_changed_details() == {(1, 1): None, (1, 3): (1, 3, DETAILED)}


@pytest.mark.parametrize("floor", [2, 2**40])
def test_raising_the_floor_drops_exactly_the_results_below_it(floor: int) -> None:
    sessions = Sessions()
    send(sessions, 1, DETAILED)
    send(sessions, floor, DETAILED)
    sessions.track_changes()
    assert send(sessions, floor, floor=floor) == DETAILED
    assert sessions.take_changed_details() == {(1, 1): None}
    assert send(sessions, 1) is Code.ABANDONED


def test_a_session_with_too_many_results_takes_only_the_command_at_its_floor() -> None:
    sessions = Sessions()
    with mock.patch.object(sessions_module, "RESULTS_MAX", 2):
        for number in 1, 2:
            send(sessions, number)
        with pytest.raises(Overloaded):
            send(sessions, 3)
        assert send(sessions, 1) == PLAIN


def test_a_session_is_idle_from_its_last_write_and_its_removal_is_tracked() -> None:
    sessions = Sessions()
    sessions.track_changes()
    with mock.patch.object(sessions_module, "SESSIONS_MAX", 1):
        send(sessions, 1)
        send(sessions, 2, now_ms=IDLE_MS)
        send(sessions, 1, session=2, now_ms=IDLE_MS)
        send(sessions, 3, now_ms=IDLE_MS)
        assert list(sessions.take_changed_sessions().values()) == sessions.snapshot()
        assert len(sessions) == 2
        send(sessions, 1, session=3, now_ms=2 * IDLE_MS)
    assert sessions.take_changed_sessions() == {2: None, 3: sessions.snapshot()[-1]}


def test_the_removal_of_a_closed_session_is_tracked() -> None:
    sessions = Sessions()
    send(sessions, 1)
    send(sessions, 2, command=CloseSession())
    sessions.track_changes()
    sessions.purge_closed(CLOSED_MS)
    assert sessions.take_changed_sessions() == {1: None}


def test_a_retry_gets_the_error_code_of_the_first_attempt() -> None:
    sessions = Sessions()
    send(sessions, 1, Code.QUOTA_EXCEEDED)
    assert send(sessions, 1) is Code.QUOTA_EXCEEDED


def test_only_results_that_are_remembered_are_charged_and_refunded() -> None:
    sessions = Sessions()
    send(sessions, 1)
    send(sessions, 2, Code.OVERLOADED)
    send(sessions, 3)
    send(sessions, 4, floor=3)
    assert sessions.memory_bytes == SESSION_BYTES + 2 * RESULT_BYTES
    sessions.evict_idle(IDLE_MS)
    assert (sessions.memory_bytes, dict(sessions.memory_by_owner)) == (0, {})


def test_each_item_and_nested_result_is_charged() -> None:
    nested = WriteResult(True, results=(RangeResult(DETAILED.previous * 3), DETAILED))
    sessions = Sessions()
    send(sessions, 1, nested)
    size = len(msgspec.msgpack.encode(nested))
    assert sessions.memory_bytes == SESSION_BYTES + (1 + 2 + 3 + 1) * RESULT_BYTES + size


def test_the_quota_applies_only_once_the_reserve_is_exceeded() -> None:
    sessions = Sessions()
    send(sessions, 1)
    full = mock.Mock(user="alice", has_room_for_sessions=lambda: False)
    number = 1 + GUARANTEED_COMMANDS
    with mock.patch.object(sessions_module, "SESSION_RESERVE_BYTES", sessions.memory_bytes):
        assert send(sessions, number, quota=full) == PLAIN
        assert send(sessions, number + 1, quota=full) is Code.OVERLOADED
        assert send(sessions, number + 1) == PLAIN
    with pytest.raises(RequestFailed) as caught:
        send(sessions, 1, session=2, quota=full)
    assert caught.value.code is Code.QUOTA_EXCEEDED


def test_only_a_named_user_within_its_reserve_may_overflow_a_full_table() -> None:
    sessions = Sessions()
    alice = mock.Mock(user="alice")
    reserve = SESSION_BYTES + RESULT_BYTES
    with mock.patch.multiple(
        sessions_module, SESSIONS_MAX=1, OVERFLOW_FACTOR=1, SESSION_RESERVE_BYTES=reserve
    ):
        send(sessions, 1)
        with pytest.raises(Overloaded):
            send(sessions, 1, session=2)
        for session in 2, 3:
            send(sessions, 1, session=session, owner="alice", quota=alice)
        with pytest.raises(Overloaded):
            send(sessions, 1, session=4, owner="alice", quota=alice)


def test_details_whose_session_was_lost_with_a_damaged_snapshot_are_dropped() -> None:
    assert Sessions([], [(1, 1, DETAILED)]).snapshot_details() == []


def test_a_session_that_makes_room_is_evicted_with_its_details() -> None:
    sessions = Sessions()
    with mock.patch.object(sessions_module, "SESSIONS_MAX", 1):
        send(sessions, 1, DETAILED)
        send(sessions, 1, session=2, now_ms=IDLE_MS)
    assert sessions.snapshot_details() == []
    assert sessions.memory_bytes == SESSION_BYTES + RESULT_BYTES


def test_an_idle_session_is_evicted_with_its_details() -> None:
    sessions = Sessions()
    send(sessions, 1, DETAILED)
    sessions.evict_idle(IDLE_MS)
    assert (len(sessions), sessions.snapshot_details()) == (0, [])
    assert sessions.has_evicted


def test_releasing_an_owner_leaves_the_sessions_of_others_usable() -> None:
    sessions = Sessions()
    send(sessions, 1, owner="alice")
    send(sessions, 1, DETAILED, session=2, owner="bob")
    sessions.release("alice", 0)
    assert send(sessions, 1, session=2, owner="bob") == DETAILED
    with pytest.raises(RequestFailed):
        send(sessions, 1, owner="alice")
