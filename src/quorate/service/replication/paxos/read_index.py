"""Linearizable reads without an entry in the log.

The leader asks a quorum to confirm that it still leads, and gets the slot that was decided by then:
the read index. Once the store has reached that slot, it has every acknowledged write. One
confirmation serves all reads that arrived before it was asked for. Source: Ongaro, Consensus
(thesis) 2014, section 6.4.
"""

from __future__ import annotations

import time
from collections.abc import Callable

from quorate._util.histogram import Histogram
from quorate.kernel import Message
from quorate.protocols import multi_paxos
from quorate.service.api.messages import ErrorResponse, Query, Watch
from quorate.service.replication.paxos.batching import Batcher
from quorate.service.replication.replicator import Requester, not_leader

Read = Query | Watch
_ByClient = dict[Requester, dict[tuple[type, int], Read]]
"""The reads of each client, by type and id. Removing a client is fast: thousands may leave at the
same moment."""


class PendingReads:
    """Holds reads back until the store is known to be current, one round at a time.

    Args:
        submit: Sends a message to the protocol's replica.
        latency: Gets the durations of the rounds.

    Attributes:
        batcher: Times the rounds. It counts clients, not reads.
    """

    def __init__(self, submit: Callable[[Message], None], latency: Histogram) -> None:
        self.batcher = Batcher(latency)
        self._submit = submit
        self._queued: _ByClient = {}
        self._in_flight: _ByClient = {}
        self._tag = 0  # of the latest round
        self._index: int | None = None  # its read index, once confirmed

    @property
    def in_flight(self) -> bool:
        """Whether clients wait for a round to end."""
        return bool(self._in_flight)

    @property
    def ready(self) -> bool:
        """Whether there are reads for a new round, and no earlier ones in flight."""
        return bool(self._queued) and not self._in_flight

    def add(self, requester: Requester, read: Read) -> None:
        """Queue a read for the next round."""
        self._queued.setdefault(requester, {})[type(read), read.id] = read

    def cancel_watch(self, requester: Requester, id: int) -> None:
        """Drop a watch that has not begun yet."""
        for reads in (self._queued, self._in_flight):
            reads.get(requester, {}).pop((Watch, id), None)

    def forget(self, requester: Requester) -> None:
        """Drop all reads of a client."""
        self._queued.pop(requester, None)
        self._in_flight.pop(requester, None)

    def delay_s(self, now: float) -> float:
        """How long to wait for more reads before `request_index`."""
        return self.batcher.delay_s(now, len(self._queued))

    def request_index(self, now: float) -> None:
        """Begin a round with all queued reads."""
        self.batcher.begin(now)
        self._tag += 1
        self._in_flight = self._queued
        self._queued = {}
        self._index = None
        self._submit(multi_paxos.ReadIndex(self._tag))

    def confirm(self, tag: int, slot: int) -> None:
        """Take the read index of a round. That of an earlier round is too old for this one."""
        if tag == self._tag:
            self._index = slot

    def release(self, applied_slot: int, serve: Callable[[Requester, Read], None]) -> bool:
        """End the round if the store has reached its read index, and pass its reads to `serve`.
        Returns whether it has ended."""
        if self._index is None or self._index > applied_slot:
            return False
        released = self._in_flight
        self._in_flight = {}
        self._index = None
        for requester, read in _flatten(released):
            serve(requester, read)
        self.batcher.end(time.monotonic(), len(released), len(self._queued))
        return True

    def abort(self, leader: str) -> None:
        """Refuse all reads, and refer their clients to the address `leader`. The round itself goes
        on: its end shows that a stalled leader works again."""
        for requester, read in _flatten(self._queued) + _flatten(self._in_flight):
            requester.send(ErrorResponse.of(read, not_leader(), leader))
        self._queued = {}
        self._in_flight = {}


def _flatten(reads: _ByClient) -> list[tuple[Requester, Read]]:
    return [(requester, read) for requester, own in reads.items() for read in own.values()]
