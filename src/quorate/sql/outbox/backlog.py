"""Keeps the status of an outbox up to date, at a cost that follows the relay's work.

A count reads every message. Counting 200,000 each second would load the database most just when the
relay is behind. So the larger an outbox is, the less often it is counted.
"""

import math
import time

import msgspec

from quorate.sql.outbox.table import MessageTable
from quorate.sql.status import OutboxStatus

STATUS_INTERVAL_S = 1.0
INTERVAL_MAX_S = 120.0
"""Well below the age at which a message is reported as late."""
ROWS_PER_S = 1000
ROWS_PER_DELIVERY = 10
"""Each second and each delivery allow the next count to read so many more rows."""


class BacklogCounter:
    """Decides when a relay counts its messages.

    Attributes:
        status: The latest count, or None before the first.
        counted_at: The Unix time of that count.
    """

    def __init__(self) -> None:
        self.status: OutboxStatus | None = None
        self.counted_at = 0.0
        self._counted_s = -math.inf
        self._delivered = 0  # since the latest count

    def note_delivered(self, count: int) -> None:
        """Bring the next count forward, because messages have left the outbox."""
        self._delivered += count

    def note_dead(self) -> None:
        """Show one more dead message, without waiting for the next count."""
        if self.status is not None:
            self.status = msgspec.structs.replace(self.status, dead=self.status.dead + 1)

    def invalidate(self) -> None:
        """Let the next `refresh` count."""
        self._counted_s = -math.inf

    async def refresh(self, table: MessageTable, *, has_news: bool) -> OutboxStatus:
        """Count if that is due, and return the status. `has_news`: messages were reserved."""
        # Count again before delivering if the last count was 0. Otherwise a handler that hangs
        # could leave a published status that says nothing is waiting.
        if self.status is not None and (self.status.backlog or not has_news):
            rows = self.status.backlog + self.status.dead - ROWS_PER_DELIVERY * self._delivered
            interval_s = min(max(rows / ROWS_PER_S, STATUS_INTERVAL_S), INTERVAL_MAX_S)
            if time.monotonic() < self._counted_s + interval_s:
                return self.status
        self.status = await table.status()
        self.counted_at = time.time()
        self._counted_s = time.monotonic()
        self._delivered = 0
        return self.status
