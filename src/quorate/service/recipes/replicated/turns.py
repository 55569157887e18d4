"""The place of one process in the queue of an object's writers."""

from __future__ import annotations

from quorate.service.recipes.replicated.document import Document
from quorate.service.recipes.replicated.transactions import (
    WHOLE_OBJECT,
    FieldRead,
    Footprint,
    ObjectTransaction,
    Request,
    TransactionPart,
    first_overlap,
    new_stamp,
    read_footprint,
)
from quorate.service.recipes.state_machine.waiters import Waiters

TIMEOUT_MIN_S = 0.2
TIMEOUT_LATENCIES = 4
"""Others wait for this writer for TIMEOUT_MIN_S, plus this many times its recent latency."""
DOUBLINGS_MAX = 5
NEAR_S = 0.05
"""A writer with a higher latency never takes a place in advance, which would hold up the others."""
EXACT_CLAIMS = 2
"""After this many conflicts during its own turn, a writer claims whole fields."""
CLAIM_KEYS_MAX = 1000


class Turns:
    """Decides when this process may try to commit, and what it claims if it must wait.

    Attributes:
        latency_s: The recent time for running a batch and appending its entry.
    """

    def __init__(self, document: Document, waiters: Waiters, timeout_s: float) -> None:
        self.latency_s = 0.0
        self._document = document
        self._waiters = waiters
        self._wait_max_s = timeout_s / 2
        self._writer = new_stamp()
        self._written: Footprint = {}
        self._expired: list[int] = []
        self._had_place = False
        self._lost_places = 0
        self._conflicts = 0

    @property
    def has_place(self) -> bool:
        """Whether this writer is in the queue."""
        return self._writer in self._document.queue

    async def wait(self) -> None:
        """Wait until each earlier writer that conflicts has finished, or has run out of time."""
        while self.has_place and (other := self._first_ahead()) is not None:
            place = self._document.queue[other]

            def has_moved(other: int = other, place: object = place) -> bool:
                return self._document.queue.get(other) is not place

            # A wait beyond the timeout of the calls would end with them, and start again with the
            # next call, so that a dead writer would never lose its place.
            wait_s = min(place.timeout_ms / 1000, self._wait_max_s)
            if not await self._waiters.wait(has_moved, self._waiters.clock() + wait_s):
                self._expired.append(other)

    def _first_ahead(self) -> int | None:
        ahead = self._document.ahead_of(self._writer, self._written)
        return next((other for other in ahead if other not in self._expired), None)

    def contested_field(self, written: Footprint) -> str | None:
        """Note what this writer would change. Returns a field for which it must wait, if any."""
        self._written = written
        other = self._first_ahead()
        return None if other is None else first_overlap(self._document.queue[other].claim, written)

    def should_queue_again(self) -> bool:
        """Check whether a writer that expects more calls should take its next place at once.

        That saves a separate entry for each call while several writers take turns.
        """
        return self.latency_s < NEAR_S and any(
            first_overlap(place.claim, self._written) is not None
            for other, place in self._document.queue.items()
            if other != self._writer and other not in self._expired
        )

    def request(
        self,
        transaction: ObjectTransaction | TransactionPart | None,
        reads: dict[str, FieldRead] | None,
        queues_again: bool = False,
    ) -> Request:
        """Return a request of this writer. Without `reads`, the writer gives up its place."""
        if self._had_place and not self.has_place:  # the others have stopped waiting for it
            self._lost_places += 1
        self._had_place = False
        claim = None
        if reads is not None and (
            not isinstance(transaction, ObjectTransaction) or self._conflicts >= EXACT_CLAIMS
        ):
            claim = self._claim(reads)
        timeout_s = TIMEOUT_MIN_S + TIMEOUT_LATENCIES * self.latency_s
        timeout_ms = int(1000 * timeout_s) << min(self._lost_places, DOUBLINGS_MAX)
        expired, self._expired = self._expired, []
        return Request(
            self._writer, transaction, claim, min(timeout_ms, 1 << 31), queues_again, expired
        )

    def _claim(self, reads: dict[str, FieldRead]) -> Footprint:
        # A command that uses other items in each run, for example random ones, is not protected by
        # a claim of the items that it used last time.
        if WHOLE_OBJECT in reads:
            return {WHOLE_OBJECT: None}
        is_exact = self._conflicts < EXACT_CLAIMS
        return {
            name: keys if is_exact and len(keys or ()) <= CLAIM_KEYS_MAX else None
            for name, keys in read_footprint(reads).items()
        }

    def note_response(self, elapsed_s: float) -> None:
        """Record how long a request has taken, including the commands that led to it."""
        self.latency_s = max(elapsed_s, self.latency_s / 2)
        self._had_place = self.has_place

    def note_outcome(self, *, is_committed: bool) -> None:
        """Record whether a transaction has committed."""
        if is_committed:
            self._conflicts = self._lost_places = 0
        else:
            self._conflicts += 1
