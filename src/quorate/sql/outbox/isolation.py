"""Finds the message that kills a relay, by delivering the suspects one at a time.

A killed relay leaves its reservations behind. Counting a failure for each of them would be wrong:
if message 1 exhausts the memory while 2 to 32 are in flight, all would be retried together, die
together, and be dead together. So those messages only become suspects. A suspect is delivered while
nothing else is, and is blamed if the relay then stops again.

A handler may hang, so no delivery is waited for longer than the relay's `ttl`. A message that kills
its process only after that time is no longer alone by then. The limit therefore doubles with each
crash. After `CRASHES_MAX` in a row, the message is dead, whether it was alone or not.
"""

import itertools
import time
from collections.abc import Sequence
from typing import NamedTuple

from quorate.sql.outbox.table import MessageRow, Reservation

CRASHES_MAX = 5


class _Outstanding(NamedTuple):
    reserved_s: float
    crashes: int


def is_to_blame(entry: MessageRow) -> bool:
    """Return whether a reservation that a former relay has left counts as a failed delivery."""
    return entry.due == Reservation.ALONE or entry.crashes + 1 >= CRASHES_MAX


class Isolation:
    """Tracks the reservations of one relay, and decides which messages it may reserve next.

    Attributes:
        alone: The id of the message that is reserved as `Reservation.ALONE`, if any.
    """

    def __init__(self, ttl_s: float) -> None:
        self._ttl_s = ttl_s
        self._outstanding: dict[str, _Outstanding] = {}
        self.alone: str | None = None

    @property
    def is_idle(self) -> bool:
        """Whether the result of every reserved message has been recorded."""
        return not self._outstanding

    def admissible(self, due: Sequence[MessageRow]) -> Sequence[MessageRow]:
        """Return the first of the due messages, as far as they may be delivered now."""
        if not due:
            return due
        now = time.monotonic()
        for reserved_s, crashes in self._outstanding.values():
            most = min(max(crashes, due[0].crashes), CRASHES_MAX - 1)
            if most and now < reserved_s + self._ttl_s * 2 ** (most - 1):
                return []
        if due[0].crashes:
            return due[:1]
        return list(itertools.takewhile(lambda entry: not entry.crashes, due))

    def add(self, entries: Sequence[MessageRow]) -> Reservation:
        """Note that admissible messages are being reserved, and return how."""
        is_alone = self.is_idle and entries[0].crashes > 0
        self.alone = entries[0].message.id if is_alone else None
        for entry in entries:
            self._outstanding[entry.message.id] = _Outstanding(time.monotonic(), entry.crashes)
        return Reservation.ALONE if is_alone else Reservation.SHARED

    def remove(self, id: str) -> None:
        """Note that a message is no longer reserved."""
        self._outstanding.pop(id, None)
        if self.alone == id:
            self.alone = None

    def retain(self, ids: set[str]) -> None:
        """Note that no messages but these are reserved."""
        for id in self._outstanding.keys() - ids:
            self.remove(id)
