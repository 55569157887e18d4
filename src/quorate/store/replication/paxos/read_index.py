"""Linearizable reads without an entry in the log.

A leader cannot simply respond from its own store, because it may have been deposed without knowing.
Suppose that n1 is cut off, n2 is elected, and a client writes x = 2 through n2. A read of x at n1
would return the overwritten value 1.

So the leader first asks a quorum to confirm its leadership, and obtains the read index: a slot that
covers every write acknowledged before the leader asked. Once the store has applied that slot, the
read can be served. One confirmation serves all reads that arrived before it was requested.

A busy client collects the quorum's confirmation itself, and bypasses this module.

Source: Ongaro, Consensus (thesis) 2014, section 6.4.

See docs/design/clients-and-failover.md#a-busy-client-confirms-its-own-reads.
"""

import time
from collections.abc import Callable

from quorate._util.histogram import Histogram
from quorate.kernel import Message
from quorate.protocols.paxos import multi_paxos
from quorate.store.api.messages import ErrorResponse, Query, Watch
from quorate.store.replication.paxos.batching import Batcher
from quorate.store.replication.requester import Requester, not_leader

Read = Query | Watch
_ByClient = dict[Requester, dict[tuple[type, int], Read]]
"""The reads of each client, by type and id. Grouping by client makes removing one fast, which
matters when thousands disconnect at once."""


def read_key(read: Read) -> tuple[type, int]:
    """Return the key that identifies a read among the reads of the same client.

    The ids of all kinds of watches belong to one namespace, and the ids of queries to another.
    """
    return Query if isinstance(read, Query) else Watch, read.id


class PendingReads:
    """Holds reads back until the store is known to be current, one round at a time.

    Args:
        submit: Sends a message to the protocol's actor.
        latency: Records the durations of the rounds.

    Attributes:
        batcher: Times the rounds. Its counts are of clients, not of reads.
    """

    def __init__(self, submit: Callable[[Message], None], latency: Histogram) -> None:
        self.batcher = Batcher(latency)
        self._submit = submit
        self._queued: _ByClient = {}
        self._in_flight: _ByClient = {}
        self._tag = 0  # of the latest round
        self._index: int | None = None  # the read index of that round, once confirmed

    @property
    def in_flight(self) -> bool:
        """Whether clients are waiting for the current round to finish."""
        return bool(self._in_flight)

    @property
    def ready(self) -> bool:
        """Whether there are reads for a new round, and no earlier ones in flight."""
        return bool(self._queued) and not self._in_flight

    def __bool__(self) -> bool:
        """Return whether any client is waiting for a read."""
        return bool(self._queued or self._in_flight)

    def __contains__(self, requester: Requester) -> bool:
        """Return whether this client is waiting for a read."""
        return requester in self._queued or requester in self._in_flight

    def add(self, requester: Requester, read: Read) -> None:
        """Queue a read for the next round.

        A read must never join the round in flight. The quorum may have confirmed that round
        already, and a new leader may have acknowledged a write before this read was sent.
        """
        self._queued.setdefault(requester, {})[read_key(read)] = read

    def cancel_watch(self, requester: Requester, id: int) -> None:
        """Drop a watch that has not started yet."""
        for reads in (self._queued, self._in_flight):
            reads.get(requester, {}).pop((Watch, id), None)

    def forget(self, requester: Requester) -> None:
        """Drop all reads of a client."""
        self._queued.pop(requester, None)
        self._in_flight.pop(requester, None)

    def delay_s(self, now: float) -> float:
        """Return how long to wait for more reads before `request_index`."""
        return self.batcher.delay_s(now, len(self._queued))

    def request_index(self, now: float) -> None:
        """Start a round for all queued reads."""
        self.batcher.begin(now)
        self._tag += 1
        self._in_flight = self._queued
        self._queued = {}
        self._index = None
        self._submit(multi_paxos.ReadIndex(self._tag))

    def confirm(self, tag: int, slot: int) -> None:
        """Accept the read index for the round with this tag."""
        # Ignore the confirmation of an earlier round. Suppose that a quorum confirms round 1, but
        # the responses are delayed and the round's only client disconnects. A new leader
        # acknowledges a write, and then a read starts round 2 here. Taking the old confirmation for
        # round 2 would serve that read without the write.
        if tag == self._tag:
            self._index = slot

    def release(self, applied_slot: int, serve: Callable[[Requester, Read], None]) -> bool:
        """Finish the round and pass its reads to `serve`, if the store has reached the read index.

        Returns whether the round has finished.
        """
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
        """Reject all reads, and redirect their clients to the address `leader`.

        The round itself continues, because its completion shows that a stalled leader has
        recovered.
        """
        for requester, read in _flatten(self._queued) + _flatten(self._in_flight):
            requester.send(ErrorResponse.of(read, not_leader(), leader))
        self._queued = {}
        self._in_flight = {}


def _flatten(reads: _ByClient) -> list[tuple[Requester, Read]]:
    return [(requester, read) for requester, own in reads.items() for read in own.values()]
