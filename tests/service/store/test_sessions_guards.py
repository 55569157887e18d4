"""A retried command gets its first result, and the table of sessions stays bounded."""

from __future__ import annotations

from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate import Code, Item, Overloaded, WriteResult
from quorate.service.api.messages import CloseSession, Command, NoOp, OpenSession, Result, Write
from quorate.service.store import sessions as sessions_module
from quorate.service.store.sessions import CLOSED_MS, IDLE_MS, Sessions

PLAIN = WriteResult(True)
DETAILED = WriteResult(True, previous=(Item(b"key", b"value", 1, 1, 1),))
TRUNCATED = WriteResult(True, truncated=True)


def send(
    sessions: Sessions,
    first: int,
    result: Result = PLAIN,
    *,
    session: int = 1,
    floor: int = 1,
    now_ms: int = 0,
    command: Command | None = None,
) -> Any:
    """The response to one command, which would have `result` if it were executed now."""
    commands = [command or (OpenSession() if first == 1 else NoOp())]
    batch = Write(session, first, floor, 0, commands)
    (response,) = sessions.execute_once(batch, "", now_ms, lambda _: result)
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
