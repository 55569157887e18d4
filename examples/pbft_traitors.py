"""PBFT with traitors that may say anything, during a view change: every schedule.

    quorate check examples/pbft_traitors.py --set traitors=r2

There are four replicas, views 0 and 1, one sequence number, and a client that sends two different
requests with the same timestamp. A traitor may send anything that it can sign, at any time, to any
node: pre-prepares, votes in both views, and any past when it leaves view 0. As primary of view 1,
r2 also begins that view in every way that the view changes it has received allow. With one traitor
nothing breaks; with two, replicas disagree.
"""

from collections.abc import Iterator
from itertools import combinations, product

import msgspec

from quorate.errors import UsageError
from quorate.properties.replication import (
    Committed,
    Proof,
    exactly_once,
    one_order,
    prepared_first,
    replica_agreement,
)
from quorate.protocols.byzantine.pbft import Client, Replica
from quorate.protocols.byzantine.pbft.messages import (
    Commit,
    Group,
    NewView,
    Prepare,
    PrePrepare,
    Request,
    ViewChange,
    ViewChangeBody,
    ViewStart,
    group_of,
)
from quorate.protocols.byzantine.pbft.new_view import choose
from quorate.protocols.byzantine.pbft.state import Operation, Snapshot, Vote, batch_digest, digest
from quorate.protocols.byzantine.pbft.view_changes import ViewChanges
from quorate.workbench import (
    Actor,
    Context,
    Effect,
    Event,
    Map,
    Message,
    NodeId,
    Signed,
    World,
    sometimes,
)

GENESIS = (0, digest(Snapshot()))
BATCHES = tuple((Signed("c1", Operation("c1", 1, op)),) for op in (b"a", b"b"))
committed_later = sometimes(
    "a request is committed in view 1",
    lambda state: any(f.view for _, f in state.outputs(Committed)),
)
Universe = tuple[tuple[NodeId, Message], ...]


class Sparing(Replica):
    """A replica that forgets votes that no longer matter, or that can arrive again when they do.

    In this model, messages may arrive at any time and repeatedly. So this changes only the number
    of states."""

    def step(self, event: Event) -> tuple[Sparing, tuple[Effect, ...]]:
        new, effects = super().step(event)
        accepted = None if new.leaving else new.accepted(1)
        vote = Vote(new.view, accepted or b"")
        prepared = accepted is not None and new.prepared.get(1) == vote
        for name, is_open in (
            ("prepares", accepted is not None and not prepared),
            ("commits", prepared and new.state.seq == 0),
        ):
            votes = getattr(new, name)
            if votes:
                kept = [
                    (key, voters) for key, voters in votes.items() if is_open and voters == vote
                ]
                setattr(new, name, Map(kept))
        if new.view == 1 and not (new.leaving and new.group.primary(1) == new.me):
            new.view_changes = ViewChanges()
        if new.leaving is None:
            new.new_view = None
        return new, effects

    def accuse(self, ctx: Context, one: Proof, other: Proof) -> None:
        """Do nothing: evidence against traitors has no effect in this model."""

    def start_timer(self, ctx: Context) -> None:
        if self.view == 0:  # view 1 is the last one
            super().start_timer(ctx)


class Usurper(Actor):
    """A traitor that is the primary of view 1, and begins it in every way that others accept."""

    group: Group
    universe: Universe
    pasts: tuple[ViewChangeBody, ...]
    heard: Map[NodeId, ViewChange] = Map()
    begun: frozenset[ViewStart] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        for to, m in self.universe:
            ctx.send(to, m)

    def on_view_change(self, ctx: Context, src: NodeId, m: ViewChange) -> None:
        self.heard = self.heard.put(src, m)
        for votes in self.quorums():
            view_start = choose(self.group, {v.sealed.author: v.sealed.content for v in votes})
            if view_start is not None and view_start not in self.begun:
                self.begun |= {view_start}
                others = tuple(node for node in self.group.nodes if node != self.me)
                ctx.broadcast(others, NewView(1, votes, view_start))

    def quorums(self) -> Iterator[tuple[ViewChange, ...]]:
        theirs = [m for _, m in self.heard.sorted()]
        for past, count in product(self.pasts, (2, 3)):
            mine = ViewChange(Signed(self.me, past))
            for some in combinations(theirs, count):
                yield (mine, *some)
        if len(theirs) == 3:
            yield tuple(theirs)


def pasts() -> tuple[ViewChangeBody, ...]:
    """Everything that a traitor may claim about its past when it leaves for view 1."""
    a, b = (((1, Vote(0, batch_digest(batch))),) for batch in BATCHES)
    pairs = product(((), a, b), ((), a, b, tuple(sorted(a + b))))
    return tuple(ViewChangeBody(1, 0, (GENESIS,), prepared, known) for prepared, known in pairs)


def universe(group: Group, me: NodeId) -> Universe:
    """Everything that a traitor may say in the two views. Only the next primary needs to hear the
    different claims about its past; for the others, it is enough that it left view 0."""
    told: list[tuple[NodeId, Message]] = []
    for to in group.nodes:
        for view, batch in product((0, 1), BATCHES):
            name = batch_digest(batch)
            if group.primary(view) == me:
                told.append((to, PrePrepare(view, 1, name, batch)))
            told += [(to, Prepare(view, 1, name)), (to, Commit(view, 1, name))]
        some = pasts() if to == group.primary(1) else pasts()[:1]
        told += [(to, ViewChange(Signed(me, past))) for past in some]
    return tuple((to, m) for to, m in told if to != me)


def world(traitors: str = "r1") -> World:
    """`traitors`: names of replicas, separated by commas."""
    group = msgspec.structs.replace(group_of(4, True, 2, 2, 1, False), window=1)
    names = traitors.split(",")
    if not {*names} <= {*group.nodes}:
        raise UsageError(f"traitors must be among {', '.join(group.nodes)}, not {traitors!r}")
    lies = {name: universe(group, name) for name in names}
    processes: list[Actor] = [Sparing(name, group) for name in group.nodes]
    if "r2" in lies:
        processes[1] = Usurper("r2", group, lies.pop("r2"), pasts())
    wishes = tuple((group.primary(0), Request(batch[0])) for batch in BATCHES)
    return World(
        processes=(*processes, Client("c1", group, 1)),
        properties=(replica_agreement, exactly_once, one_order, prepared_first, committed_later),
        byzantine={**lies, "c1": wishes},
        bounds=("views 0 and 1", "one sequence number", "two requests"),
    )
