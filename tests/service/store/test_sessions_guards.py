"""A retried command gets its first result, and the table of sessions stays bounded."""

from __future__ import annotations

from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate import Code, Item, Overloaded, RangeResult, RequestFailed, WriteResult
from quorate.service.api.messages import CloseSession, Command, NoOp, OpenSession, Result, Write
from quorate.service.store import sessions as sessions_module
from quorate.service.store.sessions import (
    CLOSED_MS,
    GUARANTEED_COMMANDS,
    IDLE_MS,
    RESULT_BYTES,
    SESSION_BYTES,
    Sessions,
)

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
