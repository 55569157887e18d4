"""Mutants of the quorum register."""

from functools import partial

from quorate.kernel import Context, NodeId, Threshold, Weighted
from quorate.protocols.replication import quorum_register
from quorate.protocols.replication.quorum_register import (
    UNWRITTEN,
    Client,
    Latest,
    Phase,
    Replica,
    Store,
    Stored,
    Version,
)
from quorate.workbench import mutants

LARGE = {"writers": 2, "readers": 2, "writes": 3, "reads": 4}

mutant = partial(mutants.mutant, at_large=LARGE | {"replicas": 3})


@mutant(breaks="atomic")
class QuorumsDoNotIntersect(Client):
    """Read and write quorums need not intersect: of three replicas, a query needs only one."""

    def __post_init__(self) -> None:
        self.reading = Threshold(self.reading.nodes, 1)


@mutant(
    breaks="atomic",
    world=quorum_register.weighted,
    writers=1,
    readers=1,
    writes=1,
    reads=1,
    at_large=LARGE,
)
class WeightedQuorumsDoNotIntersect(Client):
    """The votes for a query and for a store add up to no more than there are."""

    def __post_init__(self) -> None:
        self.reading = Weighted(self.reading.nodes, (2, 1, 1), 1)


@mutant(breaks="atomic", reads=2)
class ReadsSkipWriteBack(Client):
    """A read returns a value without storing it at a quorum."""

    def begin(self, ctx: Context, phase: Phase) -> None:
        if phase is Phase.STORE and not self.writes:
            return self.end(ctx)
        Client.begin(self, ctx, phase)


@mutant(breaks="atomic", writes=2, replicas=2)
class DoesNotIncrementVersion(Client):
    """The version of a write does not exceed those that it found."""

    def begin(self, ctx: Context, phase: Phase) -> None:
        if phase is Phase.STORE and self.writes:
            self.version = (1, self.me)
        Client.begin(self, ctx, phase)


@mutant(
    breaks="atomic",
    found_by="seeds",
    writers=2,
    reads=2,
    replicas=2,
    at_large={"writers": 2, "readers": 1, "writes": 1, "reads": 2, "replicas": 3},
)
class VersionOmitsWriter(Client):
    """Versions do not include the writer, so that two writers may use the same one."""

    def begin(self, ctx: Context, phase: Phase) -> None:
        if self.writes:
            self.version = (self.version[0], "")
        Client.begin(self, ctx, phase)


@mutant(
    breaks="atomic",
    replicas=2,
    reading=2,
    writing=1,
    at_large={"reads": 2, "replicas": 3, "reading": 0, "writing": 0},
)
class IgnoresVersionsOfReplies(Client):
    """A query returns the last reply, not the one with the latest version."""

    def on_latest(self, ctx: Context, src: NodeId, m: Latest) -> None:
        self.version = UNWRITTEN
        Client.on_latest(self, ctx, src, m)


@mutant(breaks="atomic", writes=2, replicas=2, at_large={"writes": 3, "reads": 4, "replicas": 3})
class CountsStaleAcks(Client):
    """Replies to earlier stores count."""

    def on_stored(self, ctx: Context, src: NodeId, m: Stored) -> None:
        Client.on_stored(self, ctx, src, Stored(self.number))


@mutant(breaks="atomic")
class CountsDuplicateAcks(Client):
    """Duplicate replies of one replica count as several."""

    def on_stored(self, ctx: Context, src: NodeId, m: Stored) -> None:
        Client.on_stored(self, ctx, f"s{len(self.heard) + 1}", m)


@mutant(breaks="atomic", reads=2, replicas=2)
class OverwritesNewerVersion(Replica):
    """A replica replaces its value by one with an earlier version."""

    def on_store(self, ctx: Context, src: NodeId, m: Store) -> None:
        self.version = UNWRITTEN
        Replica.on_store(self, ctx, src, m)


@mutant(breaks="atomic", crashes=1)
class ForgetsValue(Replica):
    """A replica's value does not survive a crash."""

    version: Version = UNWRITTEN
    value: str | None = None
