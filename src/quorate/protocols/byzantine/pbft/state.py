"""The state of a replicated service: operations, their results, and digests."""

import functools
import hashlib

import msgspec

from quorate.kernel import Authenticated, Message, NodeId, Signed
from quorate.properties.replication import Performed

BATCH_MAX = 64
BATCH_BYTES_SOFT = 1 << 20
"""A batch ends with the request that takes it beyond this size."""
LATEST_BYTES_MAX = 4 << 20
"""The maximum total size of the results that are kept for clients' retries."""
EACH_BYTES_MIN = 16 << 10
"""The minimum size counted for a result, which limits the number of remembered clients."""
NULL = b""
"""The digest of the null request, which fills a sequence number without effect."""
READ_ONLY = b""
"""The read-only operation of the built-in service, which returns the counter."""


def digest(value: object) -> bytes:
    """Return a collision-resistant digest of a message or a batch, the same in every process."""
    return hashlib.blake2b(msgspec.msgpack.encode(value), digest_size=32).digest()


class Vote(msgspec.Struct, frozen=True, order=True, cache_hash=True, gc=False):
    """A vote for a digest in a view; the sequence number is known from the context."""

    view: int
    digest: bytes


class Operation(Message, frozen=True, order=True):
    """An operation of a client, whose timestamps increase."""

    client: NodeId
    timestamp: int
    op: bytes

    @property
    def place(self) -> int:
        """The timestamp. A correct client signs at most one operation for each timestamp."""
        return self.timestamp


Sealed = Signed[Operation] | Authenticated[Operation]
Batch = tuple[Sealed, ...]


class Stamp(msgspec.Struct, frozen=True, array_like=True, cache_hash=True, gc=False):
    """The time that a primary proposes for a batch.

    Attributes:
        time_ms: The primary's clock.
        margin_ms: How long after its deadline a lease expires. The margin follows from the
            configuration, but is agreed on with the time, so that a log has the same effects when
            it is replayed after the configuration has changed.
        settings: The host's settings that affect execution, included for the same reason.
        extension_ms: How much longer the leases last that the batch grants or renews. The stamp
            may be older by as much. It is 0 unless the cluster is slow; see `clock`.
    """

    time_ms: int
    margin_ms: int
    settings: str = ""
    extension_ms: int = 0


def batch_digest(batch: Batch, stamp: Stamp | None = None) -> bytes:
    """Return the digest of a batch and its stamp, which does not depend on signatures or MACs."""
    if not batch:
        return NULL
    operations = tuple(sealed.content for sealed in batch)
    return digest(operations if stamp is None else (stamp, operations))


def batch_of(waiting: list[Sealed]) -> Batch:
    """Form a batch from as many of the first waiting requests as fit into a message."""
    batch = []
    size = 0
    for sealed in waiting[:BATCH_MAX]:
        batch.append(sealed)
        size += len(sealed.content.op)
        if size > BATCH_BYTES_SOFT:
            break
    return tuple(batch)


class Snapshot(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The state after batches 1 to `seq`.

    The built-in service has a counter and a digest of the history; the host's service is
    represented by the digest `service`. `latest` has the last result of each client, so that
    operations are executed once. If the results do not all fit, the least recently active clients
    are forgotten, so a service with many clients must detect duplicates itself.
    """

    seq: int = 0
    count: int = 0
    history: bytes = b""
    latest: tuple[Performed, ...] = ()
    service: bytes = b""

    def last_result(self, client: NodeId) -> Performed:
        """Return the last result of a client, or an empty one with timestamp 0 if none is kept."""
        known = (done for done in self.latest if done.client == client)
        return next(known, Performed(client, 0, b"", b""))

    def fresh(self, batch: Batch) -> tuple[Operation, ...]:
        """Return the operations of a batch that have not been executed, in order."""
        latest = {done.client: done.timestamp for done in self.latest}
        new = []
        for operation in (sealed.content for sealed in batch):
            if operation.client not in latest or operation.timestamp > latest[operation.client]:
                latest[operation.client] = operation.timestamp
                new.append(operation)
        return tuple(new)

    def after(
        self, operations: tuple[Operation, ...], results: tuple[bytes, ...], service: bytes
    ) -> tuple[Snapshot, tuple[Performed, ...]]:
        """Return the next snapshot, and the results of the operations.

        `results` are those of the host's service, or empty for the built-in counter.
        """
        count = self.count
        history = self.history
        new = []
        latest = {done.client: done for done in self.latest}
        for number, operation in enumerate(operations):
            if operation.op != READ_ONLY:
                count += 1
            history = digest((history, operation))
            if results:  # the host stores its operations; copies here would slow down each step
                done = Performed(operation.client, operation.timestamp, b"", results[number])
            else:
                done = Performed(
                    operation.client, operation.timestamp, operation.op, str(count).encode()
                )
            latest.pop(operation.client, None)
            latest[operation.client] = done
            new.append(done)
        return Snapshot(self.seq + 1, count, history, _recent(latest), service), tuple(new)


@functools.lru_cache(maxsize=16)
def own_digest(snapshot: Snapshot) -> bytes:
    """Return the digest of one of a replica's own checkpoints.

    The digest is cached, because a checkpoint may have megabytes of results, and is compared with
    every vote that a faulty replica sends.
    """
    return digest(snapshot)


def _recent(latest: dict[NodeId, Performed]) -> tuple[Performed, ...]:
    """Return the most recent results that fit into `LATEST_BYTES_MAX`.

    Each result counts as at least `EACH_BYTES_MIN` bytes.
    """
    room = LATEST_BYTES_MAX
    kept = []
    for done in reversed(latest.values()):
        room -= max(len(done.result), EACH_BYTES_MIN)
        if room < 0:
            break
        kept.append(done)
    return tuple(reversed(kept))
