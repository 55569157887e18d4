"""Mutants of Bayou."""

from collections.abc import Sequence
from functools import partial
from typing import Self

import msgspec

from quorate.kernel import Context, Map, NodeId
from quorate.protocols.replication import bayou
from quorate.protocols.replication.bayou import (
    Base,
    Log,
    Put,
    Replica,
    Session,
    Update,
    Write,
)
from quorate.workbench import mutants

REGISTER = {"tasks": "wrwr wrwr wrwr", "replicas": 3, "near": 0, "keep": 2, "batch": 4}
ROOMS = {"sessions": 2, "replicas": 2, "hours": 3, "near": 0}

mutant = partial(mutants.mutant, properties=bayou.PROPERTIES, at_large=REGISTER)
rooms = partial(mutants.mutant, world=bayou.rooms, replicas=2, hours=2, near=1, at_large=ROOMS)


@mutant(breaks="durability", tasks="w", crashes=1)
class ForgetsLog(Replica):
    """A replica's log does not survive a crash."""

    base: Base = Base()
    items: Map[str, str] = Map()
    writes: Map[int, Write] = Map()
    committed: int = 0


@mutant(breaks="one commit order", tasks="w w")
class EveryoneCommits(Replica):
    """Replicas other than the primary commit writes."""

    def grown(self, ctx: Context) -> None:
        self.store(self.log.commit())
        Replica.grown(self, ctx)

    def require_own_past(self, other: NodeId, has: bayou.Have) -> None:
        """The primary accepts the commitments of others."""


@mutant(breaks="writes follow reads", found_by="seeds", tasks="r ww rw", replicas=3)
class ClockIgnoresReceivedWrites(Replica):
    """The timestamp of a new write ignores those of writes that the replica already has."""

    def clock(self) -> int:
        return dict(self.now.vector).get(self.me, 0)


@mutant(breaks="strong convergence", tasks="r w w", replicas=3)
class OrdersWritesByArrival(Log, frozen=True):
    """Tentative writes are kept in order of arrival, not of their timestamps."""

    def learn(self, update: Update) -> Self:
        learned = Log.learn(self, update)
        place = {write.dot: at for at, write in enumerate(self.writes)}
        tentative = learned.writes[learned.committed :]
        arrived = sorted(tentative, key=lambda w: (place.get(w.dot, len(place)), w.dot))
        committed = learned.writes[: learned.committed]
        return msgspec.structs.replace(learned, writes=(*committed, *arrived))


@mutant(breaks="prefix property", tasks="r ww")
class SendsLatestWritesFirst(Log, frozen=True):
    """The latest of the writes that another replica lacks are sent first."""

    def missing(self, have: bayou.Have, most: int) -> Update | None:
        update = Log.missing(self, have, len(self.writes) + 1)
        if update is None or update.committed or not update.tentative:
            return Log.missing(self, have, most)
        return msgspec.structs.replace(update, tentative=update.tentative[-most:])


@mutant(
    breaks="prefix property",
    found_by="seeds",
    tasks="w ww",
    replicas=3,
    at_large=REGISTER | {"tasks": "wwww wwww wwww", "batch": 1},
)
class SendsTentativeBeforeCommitted(Log, frozen=True):
    """Tentative writes are sent before committed ones that precede them."""

    def missing(self, have: bayou.Have, most: int) -> Update | None:
        update = Log.missing(self, have, most)
        everything = Log.missing(self, have, len(self.writes) + 1)
        if update is None or everything is None:
            return update
        return msgspec.structs.replace(update, tentative=everything.tentative)


@mutant(
    breaks="eventual consistency",
    tasks="w",
    keep=0,
    at_large=REGISTER | {"tasks": "w", "replicas": 2, "keep": 0},
)
class SkipsFullDatabaseTransfer(Log, frozen=True):
    """A truncated log is sent without the state that replaces its beginning."""

    def missing(self, have: bayou.Have, most: int) -> Update | None:
        update = Log.missing(self, have, most)
        if update is None or update.base is None:
            return update
        return msgspec.structs.replace(update, base=None, after=have.committed)


@mutant(breaks="durability", tasks="ww", keep=0)
class AcceptsOutdatedDatabase(Log, frozen=True):
    """A replica replaces its log by a received state that has fewer committed writes."""

    def learn(self, update: Update) -> Self:
        behind = self
        if update.base is not None:
            behind = msgspec.structs.replace(self, base=Base(), committed=0)
        return Log.learn(behind, update)


@mutant(breaks="one commit order", tasks="r w", keep=0)
class KeepsWritesAlreadyInDatabase(Log, frozen=True):
    """Tentative writes stay in the log although a received state already includes them."""

    def learn(self, update: Update) -> Self:
        learned = Log.learn(self, update)
        if update.base is None or learned.base.count != update.base.count:
            return learned
        held = {write.dot for write in learned.writes}
        covered = [w for w in self.writes[self.committed :] if w.dot not in held]
        return msgspec.structs.replace(learned, writes=(*learned.writes, *covered))


@mutant(breaks="durability", tasks="w w", keep=0)
class DropsTentativeWrites(Log, frozen=True):
    """Tentative writes are lost with a log that a received state replaces."""

    def learn(self, update: Update) -> Self:
        if update.base is not None and update.base.count > self.csn:
            return Log.learn(msgspec.structs.replace(self, writes=(), committed=0), update)
        return Log.learn(self, update)


@mutant(breaks="one commit order", tasks="r w")
class MakesCommittedWriteTentative(Log, frozen=True):
    """A committed write that arrives again becomes tentative."""

    def learn(self, update: Update) -> Self:
        learned = Log.learn(self, update)
        here = {write.dot for write in learned.writes[learned.committed :]}
        again = [write for write in update.tentative if write.dot not in here]
        return msgspec.structs.replace(learned, writes=(*learned.writes, *again))


@rooms(breaks="every booking has one place", sessions=1, near=2)
class ExecutesDuplicates(Log, frozen=True):
    """An operation that two replicas have accepted is executed twice."""

    @staticmethod
    def replay(base: Base, writes: Sequence[Write]) -> Base:
        for write in writes:
            others = base.done.drop([write.request[0]])
            base = Log.replay(msgspec.structs.replace(base, done=others), (write,))
        return base


@rooms(breaks="every booking has one place")
class IgnoresDependencyChecks(Replica):
    """Dependency checks are ignored."""

    def append(self, write: Write) -> None:
        first = msgspec.structs.replace(write.changes[0], query=None)
        Replica.append(self, msgspec.structs.replace(write, changes=(first,)))


@mutant(breaks="read your writes", tasks="wr", near=2)
class ServesReadsWhileBehindSession(Replica):
    """A replica serves reads although it lacks writes of the session."""

    def on_get(self, ctx: Context, src: NodeId, m: bayou.Get) -> None:
        Replica.on_get(self, ctx, src, msgspec.structs.replace(m, needs=()))


@mutant(breaks="monotonic writes", tasks="ww", near=2)
class AcceptsWritesWhileBehindSession(Replica):
    """A replica accepts writes although it lacks earlier writes of the session."""

    def on_put(self, ctx: Context, src: NodeId, m: Put) -> None:
        Replica.on_put(self, ctx, src, msgspec.structs.replace(m, needs=()))


@mutant(
    breaks="read your writes",
    tasks="wr",
    near=2,
    ryw=False,
    at_large=REGISTER | {"tasks": "wrwr wrwr"},
)
class ReadsIgnoreWriteSet:
    """Reads do not require the replica to have what the session wrote."""


@mutant(
    breaks="monotonic reads",
    tasks="w rr",
    near=2,
    mr=False,
    at_large=REGISTER | {"tasks": "www rrrr rrrr"},
)
class ReadsIgnoreReadSet:
    """Reads do not require the replica to have what the session read."""


@mutant(
    breaks="writes follow reads",
    tasks="w rw",
    near=2,
    wfr=False,
    at_large=REGISTER | {"tasks": "wrwr wrwr"},
)
class WritesIgnoreReadSet:
    """Writes do not require the replica to have what the session read."""


@mutant(
    breaks="monotonic writes",
    tasks="ww",
    near=2,
    mw=False,
    at_large=REGISTER | {"tasks": "wwww wwww"},
)
class WritesIgnoreWriteSet:
    """Writes do not require the replica to have what the session wrote."""


@mutant(breaks="read your writes", tasks="wr", near=2)
class ForgetsWriteSet(Session):
    """A session does not record its writes."""

    def on_accepted(self, ctx: Context, src: NodeId, m: bayou.Accepted) -> None:
        Session.on_accepted(self, ctx, src, m)
        self.written = ()


@mutant(breaks="monotonic reads", tasks="w rr", near=2)
class ForgetsReadSet(Session):
    """A session does not record its reads."""

    def on_got(self, ctx: Context, src: NodeId, m: bayou.Got) -> None:
        Session.on_got(self, ctx, src, m)
        self.read = ()


@mutant(breaks="monotonic writes", tasks="ww", near=2)
class AcceptsStaleReplies(Session):
    """A reply to an earlier operation completes the current one."""

    def is_open(self, number: int) -> bool:
        return self.open


@mutant(breaks="a written value is read", at_large=REGISTER | {"tasks": "wr", "replicas": 2})
class ReadsEmptyDatabase(Replica):
    """A replica serves reads from an empty database."""

    def on_get(self, ctx: Context, src: NodeId, m: bayou.Get) -> None:
        Replica.on_get(self, ctx, src, msgspec.structs.replace(m, key=""))


@mutant(
    breaks="a tentative write is reordered",
    tasks="w w",
    near=2,
    at_large=REGISTER | {"tasks": "w w", "replicas": 2},
)
class OnlyPrimaryAccepts(Replica):
    """Replicas other than the primary reject writes."""

    def on_put(self, ctx: Context, src: NodeId, m: Put) -> None:
        if not self.primary:
            return ctx.send(src, bayou.Refused(m.number))
        Replica.on_put(self, ctx, src, m)


@mutant(breaks="every operation ends", at_large=REGISTER | {"tasks": "wr", "replicas": 2})
class RequiresEqualVersionVector(Replica):
    """A replica rejects reads of a session unless it has exactly the writes that the session
    requires."""

    def on_get(self, ctx: Context, src: NodeId, m: bayou.Get) -> None:
        if self.log.vector != m.needs:
            return ctx.send(src, bayou.Refused(m.number))
        Replica.on_get(self, ctx, src, m)


@mutant(breaks="eventual consistency")
class SkipsAntiEntropy(Replica):
    """Replicas do not ask each other for missing writes."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.ignore("they will ask")
