"""The write log of a replica: committed writes, then tentative ones, and the state they produce.

Committed writes are in the order of the primary; tentative ones are ordered by their stamps, the
time of acceptance and then the replica. A write that arrives late is inserted at its place, and the
database is recomputed from the log.

If a replica holds a write that some replica accepted, it also holds all writes that the same
replica accepted earlier. This is the prefix property. Because of it, a version vector and the
number of committed writes are enough to describe what a replica holds.
"""

from collections.abc import Iterable, Sequence
from typing import Self

import msgspec

from quorate.kernel import Map, Message, NodeId
from quorate.properties.convergence import Dot

Vector = tuple[tuple[NodeId, int], ...]
"""A version vector, as sorted pairs of a replica and a time.

Each pair stands for all writes that the replica accepted up to and including that time.
"""

Request = tuple[NodeId, int]
"""A session's name and an operation's number. Writes with the same pair take effect only once."""


class Change(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """Sets `key` to `value`, provided that the key `query` has the value `expected`.

    Without a `query`, the change is unconditional. If `expected` is None, `query` must be absent.
    """

    key: str
    value: str
    query: str | None = None
    expected: str | None = None


class Write(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """A write, with its dependency check and its merge procedure.

    Attributes:
        dot: The stamp, which is the time of acceptance and the replica that accepted the write.
        request: The session and the number of its operation.
        changes: The intended update, followed by the alternatives that form the merge procedure.
            Only the first change whose check succeeds is applied.
        reads: How many operations of the session immediately before this one were reads.
    """

    dot: Dot
    request: Request
    changes: tuple[Change, ...]
    reads: int = 0


class Span(msgspec.Struct, frozen=True, order=True, cache_hash=True, gc=False):
    """Consecutive operations of a session that have taken effect, and the stamp of the last."""

    first: int
    last: int
    dot: Dot


def merged(spans: Iterable[Span]) -> tuple[Span, ...]:
    """Join adjacent spans. The result is usually a single span."""
    # The latest number alone is not enough. Without monotonic writes, write 2 may be ordered before
    # write 1, which would then be dropped as a duplicate, although it was acknowledged.
    result: list[Span] = []
    for span in sorted(spans):
        if result and result[-1].last + 1 == span.first:
            span = Span(result.pop().first, span.last, span.dot)
        result.append(span)
    return tuple(result)


class Base(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The state after the first `count` committed writes, which the log omits."""

    count: int = 0
    vector: Vector = ()
    items: Map[str, str] = Map()
    done: Map[NodeId, tuple[Span, ...]] = Map()

    def span_of(self, request: Request) -> Span | None:
        """Return the span that includes an operation, or None if the operation was not applied."""
        return _span_of(self.done, request)


def _span_of(done: Map[NodeId, tuple[Span, ...]], request: Request) -> Span | None:
    session, number = request
    return next(
        (span for span in done.get(session) or () if span.first <= number <= span.last), None
    )


class Have(Message, frozen=True):
    """Replica → replicas: its version vector, and how many writes are committed (anti-entropy)."""

    vector: Vector
    committed: int


class Update(Message, frozen=True):
    """Replica → replica: writes and commitments that the receiver lacks."""

    base: Base | None
    after: int
    committed: tuple[Write | Dot, ...]
    tentative: tuple[Write, ...]


def joined(*vectors: Iterable[tuple[NodeId, int]]) -> Vector:
    """Return the union of version vectors: the writes that any of them covers."""
    latest: dict[NodeId, int] = {}
    for vector in vectors:
        for node, time in vector:
            latest[node] = max(time, latest.get(node, 0))
    return tuple(sorted(latest.items()))


def covers(vector: Vector, needs: Vector) -> bool:
    """Return whether `vector` includes all writes of `needs`."""
    return joined(vector, needs) == vector


def holds(vector: Vector, dot: Dot) -> bool:
    """Return whether `vector` includes a write."""
    time, node = dot
    return dict(vector).get(node, 0) >= time


class Log(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """A write log: `base`, then `writes`, of which the first `committed` are committed."""

    base: Base = Base()
    writes: tuple[Write, ...] = ()
    committed: int = 0

    @staticmethod
    def replay(base: Base, writes: Sequence[Write]) -> Base:
        """Return the state after applying `writes`, in this order, to `base`."""
        items = base.items
        done = base.done
        for write in writes:
            if _span_of(done, write.request):
                continue  # the same operation, accepted by another replica as well
            session, number = write.request
            span = Span(number - write.reads, number, write.dot)
            done = done.put(session, merged((*(done.get(session) or ()), span)))
            for change in write.changes:
                if change.query is None or items.get(change.query) == change.expected:
                    items = items.put(change.key, change.value)
                    break
        return Base(
            count=base.count + len(writes),
            vector=joined(base.vector, ((node, time) for time, node in (w.dot for w in writes))),
            items=items,
            done=done,
        )

    @property
    def csn(self) -> int:
        """The commit sequence number: the number of committed writes, omitted ones included."""
        return self.base.count + self.committed

    @property
    def outcome(self) -> Base:
        """The state after all writes, tentative ones included."""
        return self.replay(self.base, self.writes)

    @property
    def vector(self) -> Vector:
        """The version vector of the log."""
        return joined(self.base.vector, ((write.dot[1], write.dot[0]) for write in self.writes))

    def accept(self, write: Write) -> Self:
        """Return this log with a new write, which is stamped later than all others."""
        return msgspec.structs.replace(self, writes=(*self.writes, write))

    def commit(self) -> Self:
        """Return this log with all tentative writes committed. Only the primary does this."""
        return msgspec.structs.replace(self, committed=len(self.writes))

    def omit(self, keep: int) -> Self:
        """Return this log with all but the last `keep` committed writes moved into the base."""
        gone = max(self.committed - keep, 0)
        if not gone:
            return self
        base = self.replay(self.base, self.writes[:gone])
        return self._with(base, self.writes[gone:], self.committed - gone)

    def missing(self, have: Have, most: int) -> Update | None:
        """Return an update for the sender of `have`, or None if the sender lacks nothing.

        The update has at most `most` writes and commitments, in an order that preserves the prefix
        property. If the sender lacks writes that this log omits, the update includes the base. A
        committed write that the sender already holds is sent as its stamp alone.
        """
        base = self.base if self.base.count > have.committed else None
        after = base.count if base else have.committed
        vector = joined(have.vector, base.vector) if base else have.vector
        committed = self.writes[after - self.base.count : self.committed][:most]
        tentative = [w for w in self.writes[self.committed :] if not holds(vector, w.dot)]
        tentative = tentative[: most - len(committed)]
        if not (base or committed or tentative):
            return None
        short = tuple(w.dot if holds(vector, w.dot) else w for w in committed)
        return Update(base, after, short, tuple(tentative))

    def learn(self, update: Update) -> Self:
        """Return this log with the writes and commitments of an update added."""
        log = self
        if update.base is not None and update.base.count > log.csn:
            vector = update.base.vector
            left = (w for w in log.writes[log.committed :] if not holds(vector, w.dot))
            log = self._with(update.base, tuple(left), 0)
        assert update.after <= log.csn, "an update leaves no gap in the committed writes"
        vector = log.vector
        committed = list(log.writes[: log.committed])
        tentative = {write.dot: write for write in log.writes[log.committed :]}
        tentative |= {w.dot: w for w in update.tentative if not holds(vector, w.dot)}
        for item in update.committed[log.csn - update.after :]:
            if isinstance(item, Write):
                tentative.setdefault(item.dot, item)
            committed.append(tentative.pop(item.dot if isinstance(item, Write) else item))
        inorder = sorted(tentative.values(), key=lambda write: write.dot)
        return self._with(log.base, (*committed, *inorder), len(committed))

    def _with(self, base: Base, writes: tuple[Write, ...], committed: int) -> Self:
        return msgspec.structs.replace(self, base=base, writes=writes, committed=committed)
