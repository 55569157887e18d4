"""The larger an outbox is, the less often its relay counts the messages."""

import time
from unittest import mock

from quorate.sql.connection import run_blocking
from quorate.sql.outbox.backlog import ROWS_PER_DELIVERY, ROWS_PER_S, BacklogCounter
from quorate.sql.status import OutboxStatus

LARGE = OutboxStatus("orders", backlog=100 * ROWS_PER_S)


def counts_at(second: float, counter: BacklogCounter) -> bool:
    table = mock.AsyncMock(**{"status.return_value": LARGE})
    with mock.patch.object(time, "monotonic", return_value=second):
        run_blocking(counter.refresh(table, has_news=True))
    return bool(table.status.called)


def test_deliveries_bring_only_the_next_count_forward() -> None:
    counter = BacklogCounter()
    assert counts_at(0, counter)
    counter.note_delivered(LARGE.backlog // ROWS_PER_DELIVERY // 2)
    counted = [second for second in (49, 51, 150, 152) if counts_at(second, counter)]
    assert counted == [51, 152]


def test_a_dead_message_shows_without_a_count() -> None:
    counter = BacklogCounter()
    counter.note_dead()  # a relay recovers the reservations of its predecessor before it counts
    assert counts_at(0, counter)
    counter.note_dead()
    assert (counts_at(1, counter), counter.status.dead) == (False, 1)
    counter.invalidate()
    assert (counts_at(2, counter), counter.status.dead) == (True, 0)
