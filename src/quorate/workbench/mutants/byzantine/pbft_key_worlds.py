"""Worlds in which the checker tests how a PBFT replica handles missed views and replaced keys.

Only one replica runs the protocol. The others send given messages, at any time and in any order.
"""

from msgspec.structs import replace

from quorate.kernel import (
    Authenticated,
    Context,
    GlobalState,
    Message,
    NodeId,
    Output,
    Signed,
    Stable,
    World,
    always,
    sometimes,
)
from quorate.properties.replication import Committed, Learned
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Commit,
    Decision,
    NewView,
    Prepare,
    PrePrepare,
    Rekeyed,
    Request,
    State,
    StateNeeded,
    ViewChange,
    ViewChangeAck,
    ViewChangeBody,
    ViewStart,
    ViewStarted,
    group_of,
)
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.protocols.byzantine.pbft.state import Operation, Snapshot, Vote, batch_digest, digest

GROUP = replace(group_of(4, True, 2, 2, 2, False), served=True)
TRUE_BATCH = (Signed("r1", Operation("r1", 1, b"a")),)
TRUE = batch_digest(TRUE_BATCH)


class Voted(Output, frozen=True):
    """The replica votes for a digest at the first sequence number."""

    digest: bytes
    has_left: bool  # whether the replica had already left the view of this vote


class Left(Output, frozen=True):
    """The replica would start a view change."""


class Voter(Replica):
    """A replica that reports its votes, and has no view-change timer."""

    left_for: Stable[int] = 0

    def start_timer(self, ctx: Context) -> None:
        pass

    def vote(self, ctx: Context, seq: int, digest: bytes) -> None:
        if seq == 1:
            ctx.output(Voted(digest, self.view < self.left_for))
        Replica.vote(self, ctx, seq, digest)


class ViewChanger(Voter):
    """A replica that may start a view change at any time, until it reaches the last view."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("view", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.view < self.group.views_max:
            self.left_for = self.view + 1
            self.start_view_change(ctx, self.left_for)
            ctx.set_timer("view", (1, 1))


class KeyTheftVictim(Voter):
    """A replica that receives messages from an attacker who has stolen one key at a time.

    The attacker acts as r1 until the key of r1 is replaced, and as r2 from then on.
    """

    stolen: NodeId = "r1"

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.ask_for_decisions(ctx, 0)
        ctx.send(self.me, Rekeyed("r1"))

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        Replica.on_rekeyed(self, ctx, src, m)
        self.stolen = "r2"

    def start_view_change(self, ctx: Context, view: int) -> None:
        ctx.output(Left())

    def on_view_change(self, ctx: Context, src: NodeId, m: ViewChange) -> None:
        if src == self.stolen:
            Replica.on_view_change(self, ctx, src, m)

    def on_view_change_ack(self, ctx: Context, src: NodeId, m: ViewChangeAck) -> None:
        if src == self.stolen:
            Replica.on_view_change_ack(self, ctx, src, m)

    def on_new_view(self, ctx: Context, src: NodeId, m: NewView) -> None:
        if src == self.stolen:
            Replica.on_new_view(self, ctx, src, m)

    def on_view_started(self, ctx: Context, src: NodeId, m: ViewStarted) -> None:
        if src == self.stolen:
            Replica.on_view_started(self, ctx, src, m)

    def on_checkpoint(self, ctx: Context, src: NodeId, m: Checkpoint) -> None:
        if src == self.stolen:
            Replica.on_checkpoint(self, ctx, src, m)

    def on_decision(self, ctx: Context, src: NodeId, m: Decision) -> None:
        if src == self.stolen:
            Replica.on_decision(self, ctx, src, m)

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if src == self.stolen:
            Replica.on_pre_prepare(self, ctx, src, m)

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if src == self.stolen:
            Replica.on_prepare(self, ctx, src, m)

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        if src == self.stolen:
            Replica.on_commit(self, ctx, src, m)


def _votes_truly(state: GlobalState) -> bool:
    return all(voted.digest == TRUE for _, voted in state.outputs(Voted))


def _is_undeceived(state: GlobalState) -> bool:
    believed = any(state.outputs(kind) for kind in (StateNeeded, Learned, Committed, Left))
    return _votes_truly(state) and not believed


no_contradiction = always("no vote contradicts a committed batch", _votes_truly)
no_return = always(
    "no vote in a view that was left",
    lambda state: not any(voted.has_left for _, voted in state.outputs(Voted)),
)
no_deception = always("lies under an old key do not count", _is_undeceived)
some_vote = sometimes("the replica votes", lambda state: bool(state.outputs(Voted)))


def missed_view() -> World:
    """Build a world in which r4 has missed the start of view 1.

    A batch was committed without r4. r1 and r3 truthfully report that view 1 starts with that
    batch. The primary r2 may report a different start, and proposes another batch for the same
    sequence number.
    """
    other = (Signed("r2", Operation("r2", 1, b"b")),)
    name = batch_digest(other)
    truth = _to("r4", ViewStarted(1, ViewStart(digests=(TRUE,))))
    starts = (ViewStarted(1, ViewStart(digests=digests)) for digests in ((), (name,), (TRUE,)))
    return World(
        processes=tuple(ViewChanger(node, GROUP) for node in GROUP.nodes),
        properties=(no_contradiction, no_return, some_vote),
        byzantine={
            "r1": truth,
            "r2": _to("r4", *starts, PrePrepare(1, 1, name, other)),
            "r3": truth,
        },
        crashes=1,
        crashable=frozenset({"r4"}),
        bounds=("views 0 to 2", "one sequence number"),
    )


def primary_without_disk() -> World:
    """Build a world in which r2 has lost its disk after committing a batch as primary of view 1.

    r1 and r3 tell r2 that view 1 has started, and r4 sends r2 a new request.
    """
    truth = _to("r2", ViewStarted(1, ViewStart()))
    request = Request(Signed("r4", Operation("r4", 1, b"b")))
    return World(
        processes=tuple(Voter(node, GROUP) for node in GROUP.nodes),
        properties=(no_contradiction,),
        byzantine={"r1": truth, "r3": truth, "r4": _to("r2", request)},
        bounds=("views 0 and 1", "one sequence number"),
    )


def stolen_keys() -> World:
    """Build a world in which an attacker has the key of r1 and, after its replacement, that of r2.

    With each key, the attacker sends r4 a false view, checkpoint and decision. The attacker also
    votes for a forged batch, and for a genuine batch that no other correct replica has seen.
    """
    forged = (Authenticated("r1", Operation("r1", 1, b"b"), ()),)
    false = batch_digest(forged)
    state = State(Snapshot(4, service=b"false"))
    shared = (
        ViewStarted(1, ViewStart(digests=(false,))),
        Checkpoint(*state.checkpoint_id),
        Decision(1, forged),
        Commit(0, 1, TRUE),
    )
    proposals = PrePrepare(0, 1, false, forged), PrePrepare(0, 1, TRUE, TRUE_BATCH)

    return World(
        processes=tuple(KeyTheftVictim(node, GROUP) for node in GROUP.nodes),
        properties=(no_deception, some_vote),
        byzantine={
            "r1": _to("r4", *shared, *proposals),
            "r2": _to("r4", *shared, state, Prepare(0, 1, false), Prepare(0, 1, TRUE)),
            "r3": (),
        },
        bounds=("one new key", "one sequence number"),
    )


def forged_new_view() -> World:
    """Build a world in which an attacker forges a new view with two successively stolen keys.

    The attacker requests a view change with each key. It also starts a view from forged view-change
    messages with one key, and acknowledges those messages with the other.
    """
    group = replace(GROUP, signed=False, views_max=4)
    said: dict[NodeId, list[Message]] = {"r1": [], "r2": [], "r3": []}
    for view, witness in ((4, "r2"), (1, "r1")):
        primary = group.primary(view)
        votes = ((1, Vote(0, b"false")),)
        body = ViewChangeBody(view, 0, ((0, digest(Snapshot())),), votes, votes)
        own = ViewChange(Signed(primary, body))
        victims = witness, "r3"
        forged = (ViewChange(Authenticated(node, body, ())) for node in victims)
        said[primary] += [own, NewView(view, (own, *forged), ViewStart(digests=(b"false",)))]
        said[witness] += [ViewChangeAck(view, node, digest(body)) for node in victims]

    return World(
        processes=tuple(KeyTheftVictim(node, group) for node in group.nodes),
        properties=(no_deception,),
        byzantine={node: _to("r4", *messages) for node, messages in said.items()},
        bounds=("one new key", "one sequence number"),
    )


def _to(node: NodeId, *messages: Message) -> tuple[tuple[NodeId, Message], ...]:
    return tuple((node, message) for message in messages)
