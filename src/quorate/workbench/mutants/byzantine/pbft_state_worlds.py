"""Worlds in which the checker tests state transfer to a PBFT replica whose host keeps the state.

Only r4 runs the protocol. The others send given messages, at any time and in any order. The
messages of r2 and r3 are true, but the primary r1 may lie.
"""

import msgspec

from quorate.kernel import Context, Map, Message, NodeId, Output, Signed, World, always, sometimes
from quorate.protocols.byzantine.pbft import resend_limit
from quorate.protocols.byzantine.pbft.checkpoint_votes import CheckpointVotes, checkpoint_id
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    PrePrepare,
    Read,
    Restored,
    State,
    StateNeeded,
    Status,
    group_of,
)
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.protocols.byzantine.pbft.state import Operation, Snapshot, Vote, batch_digest

GROUP = msgspec.structs.replace(group_of(4, True, 1, 1, 1, False), served=True)
TRUE_STATES = {2: b"second", 4: b"fourth"}
RESPONSES_MAX = resend_limit.PERIOD_BYTES // resend_limit.RESPONSE_BYTES


class Arrived(Message, frozen=True):
    """The host has all pieces of a state."""

    request_id: int
    store: bytes


class Applied(Output, frozen=True):
    """The replica's host was asked to execute batch `seq`, and had the state `store` then."""

    seq: int
    store: bytes


class ReadServed(Output, frozen=True):
    """The replica's host was asked for a read after batch `seq`, and had the state `store` then."""

    seq: int
    store: bytes


class Truncated(Output, frozen=True):
    """The replica has truncated its log at a checkpoint that `holders` correct replicas have."""

    holders: int


class Left(Output, frozen=True):
    """The replica would start a view change."""

    restoring: bool


class Answered(Output, frozen=True):
    """The replica has responded to this many statuses within one period."""

    count: int


class Hosted(Replica):
    """A replica together with its host, which may take arbitrarily long to restore a state."""

    store: bytes = b""
    installed: int = 0  # the id of the request that `store` was restored for
    responses: int = 0

    def restore(self, ctx: Context, snapshot: Snapshot) -> None:
        Replica.restore(self, ctx, snapshot)
        if self.host.restoring:
            ctx.send(self.me, Arrived(self.host.request_id, snapshot.service))

    def on_arrived(self, ctx: Context, src: NodeId, m: Arrived) -> None:
        if m.request_id < self.installed:
            return ctx.ignore("the host has a later state")
        self.store = m.store
        self.installed = m.request_id
        ctx.send(self.me, Restored(m.request_id))

    def execute_batch(self, ctx: Context, chosen: bytes) -> None:
        ctx.output(Applied(self.state.seq + 1, self.store))
        Replica.execute_batch(self, ctx, chosen)

    def serve_read(self, ctx: Context, client: NodeId, read: Read) -> None:
        ctx.output(ReadServed(self.state.seq, self.store))

    def stabilize(self, ctx: Context) -> None:
        former = self.stable_seq
        Replica.stabilize(self, ctx)
        if self.stable_seq > former:
            others = self.holders(checkpoint_id(self.checkpoints[self.stable_seq])) & {"r2", "r3"}
            ctx.output(Truncated(len(others) + (self.store == TRUE_STATES.get(self.stable_seq))))

    def start_view_change(self, ctx: Context, view: int) -> None:
        ctx.output(Left(self.host.restoring))

    def resend_view_change(self, ctx: Context, to: NodeId, status: Status) -> None:
        self.responses += 1
        ctx.output(Answered(self.responses))


true_states = always(
    "only true states are restored",
    lambda state: all(
        TRUE_STATES[needed.seq] == needed.digest for _, needed in state.outputs(StateNeeded)
    ),
)
right_order = always(
    "each batch finds the state before it",
    lambda state: all(
        TRUE_STATES[applied.seq - 1] == applied.store for _, applied in state.outputs(Applied)
    ),
)
fresh_reads = always(
    "each read finds the state of the last batch",
    lambda state: all(
        TRUE_STATES.get(read.seq, b"") == read.store for _, read in state.outputs(ReadServed)
    ),
)
late_read = sometimes(
    "a restored state is read",
    lambda state: any(read.seq for _, read in state.outputs(ReadServed)),
)
safe_truncation = always(
    "f + 1 correct replicas have each stable checkpoint",
    lambda state: all(
        truncated.holders > GROUP.strong.faults for _, truncated in state.outputs(Truncated)
    ),
)
some_truncation = sometimes("the window moves", lambda state: bool(state.outputs(Truncated)))
no_blame = always(
    "a replica keeps its view while it restores",
    lambda state: not any(left.restoring for _, left in state.outputs(Left)),
)
caught_up = sometimes("a restored replica goes on", lambda state: bool(state.outputs(Applied)))
few_responses = always(
    "resending is bounded",
    lambda state: all(answered.count <= RESPONSES_MAX for _, answered in state.outputs(Answered)),
)
some_response = sometimes("a status is answered", lambda state: bool(state.outputs(Answered)))


def false_checkpoint() -> World:
    """Build a world in which r4 has an empty disk, and r1 offers it a false checkpoint.

    All three other replicas also announce the true checkpoint 2.
    """
    true = State(Snapshot(2, service=TRUE_STATES[2]))
    false = State(Snapshot(2, service=b"false"))
    claim = Checkpoint(*true.checkpoint_id)
    return World(
        processes=tuple(Hosted(name, GROUP) for name in GROUP.nodes),
        properties=(true_states, safe_truncation, some_truncation),
        byzantine={
            "r1": _to_r4(Checkpoint(*false.checkpoint_id), false, claim),
            "r2": _to_r4(claim, true),
            "r3": _to_r4(claim),
        },
        bounds=("view 0 alone", "one checkpoint"),
    )


def superseded_checkpoint() -> World:
    """Build a world in which a newer checkpoint may arrive while r4 restores an older one.

    r4 knows of checkpoints 2 and 4, and has the votes of the others for batch 5. The two states and
    the batch arrive in any order.
    """
    states = [State(Snapshot(seq, service=store)) for seq, store in TRUE_STATES.items()]
    batch = (Signed("r1", Operation("r1", 1, b"a")),)
    name = batch_digest(batch)
    others = GROUP.nodes[:3]
    votes = Map.fromkeys([(5, node) for node in others], Vote(0, name))
    claims = CheckpointVotes(Map.fromkeys(others, tuple(state.checkpoint_id for state in states)))
    returned = Hosted("r4", GROUP, checkpoint_votes=claims, prepares=votes, commits=votes)

    return World(
        processes=(*(Hosted(node, GROUP) for node in others), returned),
        properties=(right_order, no_blame, caught_up),
        byzantine={"r1": _to_r4(PrePrepare(0, 5, name, batch)), "r2": _to_r4(*states), "r3": ()},
        bounds=("view 0 alone", "two checkpoints"),
    )


def early_read() -> World:
    """Build a world in which a read may reach r4 before it has restored checkpoint 2."""
    group = msgspec.structs.replace(GROUP, reads=True)
    state = State(Snapshot(2, service=TRUE_STATES[2]))
    claims = CheckpointVotes(Map.fromkeys(group.nodes[:3], (state.checkpoint_id,)))
    return World(
        processes=tuple(Hosted(name, group, checkpoint_votes=claims) for name in group.nodes),
        properties=(fresh_reads, late_read),
        byzantine={"r1": _to_r4(Read(1)), "r2": _to_r4(state), "r3": ()},
        bounds=("view 0 alone", "one checkpoint"),
    )


def status_flood() -> World:
    """Build a world in which r1 sends r4 any number of status messages within one period."""
    return World(
        processes=tuple(Hosted(name, GROUP) for name in GROUP.nodes),
        properties=(few_responses, some_response),
        byzantine={"r1": _to_r4(Status(0, False, 0, 0, ())), "r2": (), "r3": ()},
        bounds=("one period",),
    )


def _to_r4(*messages: Message) -> tuple[tuple[NodeId, Message], ...]:
    return tuple(("r4", message) for message in messages)
