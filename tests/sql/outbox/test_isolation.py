"""Which messages a relay may reserve while some are suspects, and which are blamed."""

import time
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

from quorate.sql.outbox.isolation import CRASHES_MAX, Isolation, is_to_blame
from quorate.sql.outbox.table import MessageRow, Reservation

TTL_S = 10


def row(id: str, crashes: int = 0, due: int = 0) -> MessageRow:
    return MessageRow(mock.Mock(id=id), due, crashes, number=1)


@pytest.fixture
def clock() -> Iterator[Any]:
    with mock.patch.object(time, "monotonic", return_value=0) as clock:
        yield clock


def test_a_crash_is_blamed_on_a_message_that_was_alone_or_has_seen_too_many() -> None:
    assert is_to_blame(row("a", 1, Reservation.ALONE))
    assert is_to_blame(row("a", CRASHES_MAX - 1, Reservation.SHARED))
    assert not is_to_blame(row("a", CRASHES_MAX - 2, Reservation.SHARED))


def test_a_batch_is_one_suspect_or_ends_before_the_first() -> None:
    a, b, suspect, c = row("a"), row("b"), row("suspect", 1), row("c")
    isolation = Isolation(TTL_S)
    assert isolation.admissible([a, b, suspect, c]) == [a, b]
    assert isolation.admissible([suspect, c]) == [suspect]
    assert isolation.add([a, b]) is Reservation.SHARED
    assert (isolation.alone, isolation.admissible([c]), isolation.admissible([])) == (None, [c], [])


@pytest.mark.parametrize(
    ("reserved", "due", "wait_s"), [(1, 0, TTL_S), (0, 1, TTL_S), (3, 0, 4 * TTL_S)]
)
def test_a_suspect_shares_the_relay_only_after_a_time_that_doubles_with_its_crashes(
    clock: Any, reserved: int, due: int, wait_s: float
) -> None:
    isolation, second = Isolation(TTL_S), row("second", due)
    isolation.add([row("first", reserved)])
    clock.return_value = wait_s - 1
    assert isolation.admissible([second]) == []
    clock.return_value = wait_s + 1
    assert isolation.admissible([second]) == [second]
    assert (isolation.add([second]), isolation.alone) == (Reservation.SHARED, None)


def test_a_suspect_is_alone_until_its_result_is_recorded() -> None:
    isolation = Isolation(TTL_S)
    assert isolation.add([row("suspect", 1)]) is Reservation.ALONE
    isolation.remove("other")
    assert (isolation.alone, isolation.is_idle) == ("suspect", False)
    isolation.remove("suspect")
    assert (isolation.alone, isolation.is_idle) == (None, True)
