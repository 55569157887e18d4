"""The messages of PBFT, and the configuration of its replicas."""

from __future__ import annotations

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    Authenticated,
    Byzantine,
    Context,
    Message,
    NodeId,
    Output,
    Signed,
    Threshold,
)
from quorate.kernel.signatures import C
from quorate.protocols.pbft.clock import Clock
from quorate.protocols.pbft.state import (
    NULL,
    READ_ONLY,
    Batch,
    Operation,
    Sealed,
    Snapshot,
    Stamp,
    Vote,
    digest,
)


class Group(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The replicas and their common configuration."""

    strong: Byzantine  # 2f + 1 of 3f + 1: any two such quorums share a correct replica
    weak: Threshold  # f + 1: includes a correct replica
    signed: bool  # signatures in place of MACs
    interval: int  # sequence numbers between two checkpoints
    window: int  # the most sequence numbers above the stable checkpoint
    views_max: int  # bounds the state space for the checker; 0: unlimited
    resends: bool  # False bounds it, too
    served: bool = False  # the host executes the requests, not the built-in counter
    tentative: bool = False  # replicas reply before a request is committed
    reads: bool = False  # read-only operations are not ordered
    forwards: bool = False  # replicas that were left out get decisions; `reads` need that
    timeout_ms: int = 500  # of a primary that makes no progress, at first
    paced: bool = False  # a primary that is slow is replaced
    clock: Clock | None = None  # batches have an agreed time; this needs a `TimedReplica`
    signs_appeals: bool = False  # despite MACs, the requests that backups time are signed

    @property
    def nodes(self) -> tuple[NodeId, ...]:
        return self.strong.nodes

    def primary(self, view: int) -> NodeId:
        """The primary of a view: the replicas take turns."""
        return self.nodes[view % len(self.nodes)]

    def seal(self, ctx: Context, content: C) -> Signed[C] | Authenticated[C]:
        """Sign content, or authenticate it to every replica."""
        return ctx.sign(content) if self.signed else ctx.authenticate(content, self.nodes)

    def seal_appeal(self, ctx: Context, operation: Operation) -> Sealed:
        """Seal a request for the backups, which replace the primary unless it orders the request.

        A MAC does not tell a backup that the primary can verify the request, too.
        """
        return ctx.sign(operation) if self.signs_appeals else self.seal(ctx, operation)


def group_of(
    nodes: int, signed: bool, interval: int, window: int, views: int, resends: bool
) -> Group:
    """Replicas r1… with the built-in counter."""
    names = tuple(f"r{i}" for i in range(1, nodes + 1))
    strong, weak = quorums(names)
    if not 0 < interval <= window:
        raise UsageError(f"a window of {window} has no room for a checkpoint every {interval}")
    return Group(strong, weak, signed, interval, window, views, resends)


def quorums(names: tuple[NodeId, ...]) -> tuple[Byzantine, Threshold]:
    """The strong and the weak quorums of n replicas, f = ⌊(n - 1)/3⌋ of them Byzantine."""
    faults = (len(names) - 1) // 3
    if faults < 1:
        raise UsageError(f"{len(names)} replicas tolerate no traitor: take 4 or more")
    return Byzantine(names, faults), Threshold(names, faults + 1)


class ViewChangeBody(Message, frozen=True):
    """The content of a view change: checkpoints, prepared and pre-prepared votes (C, P, Q)."""

    view: int
    stable: int
    checkpoints: tuple[tuple[int, bytes], ...]
    prepared: tuple[tuple[int, Vote], ...]
    pre_prepared: tuple[tuple[int, Vote], ...]

    @property
    def place(self) -> int:
        """The key under which a correct replica signs one view change only."""
        return self.view


class ViewStart(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The start of a view: a checkpoint at `seq`, and the requests after it."""

    seq: int = 0
    checkpoint: bytes = digest(Snapshot())
    digests: tuple[bytes, ...] = ()

    @property
    def last(self) -> int:
        """The sequence number of the last of these requests."""
        return self.seq + len(self.digests)


class Ordered(Output, frozen=True):
    """The next operations for the host to execute; `due`: it then takes a checkpoint."""

    turn: int
    seq: int
    operations: tuple[Operation, ...]
    due: bool
    stamp: Stamp | None = None


class StateNeeded(Output, frozen=True):
    """The host has to restore its checkpoint with this digest, from its disk or from others."""

    turn: int
    seq: int
    digest: bytes


class Invoke(Message, frozen=True):
    """Host → client: an operation to request.

    One that is `read_only` need not be ordered. For `needs_version`, see `reading`.
    """

    timestamp: int
    op: bytes
    read_only: bool = False
    needs_version: bool = False


class ReadAccepted(Output, frozen=True):
    """The result of the host's read-only operation, if that did not have to be ordered."""

    result: bytes
    version: int


class Queried(Output, frozen=True):
    """A read-only operation for the host to answer from its present state."""

    client: NodeId
    read: Read


class Executed(Message, frozen=True):
    """Host → replica: the results of the operations it was given to execute, and the digest of its
    checkpoint if one was due. That checkpoint is durable."""

    turn: int
    results: tuple[bytes, ...]
    digest: bytes = NULL


class Restored(Message, frozen=True):
    """Host → replica: it has the state that was needed, and that state is durable."""

    turn: int


class Tick(Message, frozen=True):
    """Host → replica: the agreed time has to advance, even if no client has a request."""


class Rekeyed(Message, frozen=True):
    """Host → replica: another replica has a new key. Its old one may have been an attacker's."""

    node: NodeId


class Request(Message, frozen=True):
    """Client → replica: an operation to execute once."""

    sealed: Sealed


class Read(Message, frozen=True):
    """Client → replicas: a read-only operation."""

    timestamp: int
    op: bytes = READ_ONLY


class ReadReply(Message, frozen=True):
    """Replica → client: the result of a read at this version; None if it has to be ordered."""

    timestamp: int
    result: bytes | None
    version: int = 0


class Answered(Message, frozen=True):
    """Host → replica: the reply to a read that it was given."""

    client: NodeId
    reply: ReadReply


class PrePrepare(Message, frozen=True, omit_defaults=True):
    """Primary → backups: assigns a sequence number to a batch of requests in this view."""

    view: int
    seq: int
    digest: bytes
    batch: Batch
    stamp: Stamp | None = None


class Prepare(Message, frozen=True):
    """Backup → replicas: has accepted this pre-prepare, and no other with its number."""

    view: int
    seq: int
    digest: bytes


class Commit(Message, frozen=True):
    """Replica → replicas: a quorum has prepared the batch, so that it survives view changes."""

    view: int
    seq: int
    digest: bytes


class Reply(Message, frozen=True):
    """Replica → client: the result of its operation."""

    view: int
    timestamp: int
    result: bytes
    tentative: bool = False


class Checkpoint(Message, frozen=True):
    """Replica → replicas: the digest of its state after this sequence number."""

    seq: int
    digest: bytes


class ViewChange(Message, frozen=True):
    """Replica → replicas: leaves for a new view, with its checkpoints and votes."""

    sealed: Signed[ViewChangeBody] | Authenticated[ViewChangeBody]


class ViewChangeAck(Message, frozen=True):
    """Replica → new primary: vouches for the author of a view change."""

    view: int
    origin: NodeId
    digest: bytes


class NewView(Message, frozen=True):
    """New primary → backups: the view changes that start the view, and their consequences."""

    view: int
    votes: tuple[ViewChange, ...]
    view_start: ViewStart


class ViewStarted(Message, frozen=True):
    """Replica → replica that is behind: it has verified that this view begins in this way."""

    view: int
    view_start: ViewStart


class Status(Message, frozen=True):
    """Replica → replicas: how far it has got, so that others resend what it misses."""

    view: int
    waits: bool
    stable: int
    executed: int
    missing: tuple[bytes, ...]


class MissingBatch(Message, frozen=True, omit_defaults=True):
    """Replica → replica: a batch of requests that it misses."""

    batch: Batch
    stamp: Stamp | None = None


class FetchDecisions(Message, frozen=True):
    """Replica → replicas: asks for the next committed batches, now or as soon as there are any."""

    executed: int


class Decision(Message, frozen=True):
    """Replica → replica: a batch that is committed at this sequence number."""

    seq: int
    batch: Batch
    stamp: Stamp | None = None


class Fetch(Message, frozen=True):
    """Replica → replicas: asks for the state after this sequence number."""

    seq: int


class State(Message, frozen=True):
    """Replica → replica: a state it asked for. A host's part of it is fetched by the host."""

    snapshot: Snapshot

    @property
    def claim(self) -> tuple[int, bytes]:
        """The checkpoint that f + 1 replicas must vouch for."""
        return self.snapshot.seq, digest(self.snapshot)
