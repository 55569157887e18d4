"""Consensus by atomic broadcast: all nodes decide the value that is delivered first.

The converse of `abcast_by_consensus`: the two problems are equivalent.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, section 7.
"""

from quorate.kernel import (
    Actor,
    Context,
    Message,
    NodeId,
    Output,
    Process,
    Weighted,
    World,
    instance,
)
from quorate.kernel.cost import Cost
from quorate.properties.consensus import (
    Decided,
    Proposed,
    agreement,
    decision,
    termination,
    validity,
)
from quorate.properties.delivery import Delivered, Entered
from quorate.protocols import Protocol
from quorate.protocols.groups import views
from quorate.protocols.groups.abcast_by_sequencer import Member
from quorate.protocols.groups.views import Ack, Data, Group, Settled, crash_tolerant_votes
from quorate.protocols.groups.views.messages import MODEL_TIMEOUT_MS


class Invoke(Message, frozen=True):
    """Node → its orderer, within the node: a value to multicast."""

    value: str


class Orderer(Member):
    """A member of ABCAST by sequencer, which multicasts the value of its node."""

    def on_wish(self, ctx: Context, src: NodeId, m: Invoke) -> None:
        self.say(ctx, m.value)

    def state_after_total_failure(self) -> views.Log:
        """Stop, because an empty history would let the nodes decide a second value."""
        return views.Member.state_after_total_failure(self)


class Node(Actor):
    """Has its value multicast, and decides the first value delivered."""

    initial_value: str
    decided: str = ""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.initial_value:
            ctx.output(Proposed(self.initial_value))

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        """Decide the first message, delivered here or before this node joined. If there is none
        when a view starts, the node's own value may be lost, and is sent again."""
        match output:
            case Entered(history=(first, *_)) | Delivered(number=1, message=first):
                self.decide(ctx, first)
            case Entered() if self.initial_value:
                ctx.send(role, Invoke(self.initial_value))

    def decide(self, ctx: Context, value: str) -> None:
        if not self.decided:
            self.decided = value
            ctx.output(Decided(value))


PROPERTIES = (agreement, validity, decision, termination)


def world(
    nodes: int = 3,
    proposers: int = 0,
    crashing: int = 1,
    crashes: int = 0,
    uniform: bool = True,
    beats: bool = True,
    views: int = 0,
) -> World:
    """Nodes n1…, of which the first `proposers` propose a value; 0: all. The first `crashing` may
    crash."""
    votes = crash_tolerant_votes(nodes, crashing)
    members = tuple(instance(name, "abcast") for name in votes.nodes)
    quorum = Weighted(members, votes.weights, votes.threshold)
    group = Group(
        quorum,
        nodes,
        uniform,
        beats=beats,
        views=views,
        rounds=0 if beats else 1,
        timeout_ms=MODEL_TIMEOUT_MS,
    )
    processes = []
    for at, (name, member) in enumerate(zip(votes.nodes, members, strict=True), 1):
        initial_value = f"v{at}" if at <= (proposers or nodes) else ""
        processes.append(
            Process(name, (Node(name, initial_value), Orderer(member, group, keep=None)))
        )
    return World(
        processes=tuple(processes),
        properties=PROPERTIES if beats or views == 1 else PROPERTIES[:-1],
        crashable=frozenset(votes.nodes[:crashing]),
        crashes=crashes,
        synchronous=not beats and views == 1,
    )


def small(
    nodes: int = 2,
    proposers: int = 0,
    crashing: int = 1,
    crashes: int = 1,
    uniform: bool = True,
    views: int = 2,
) -> World:
    """Without heartbeats, so that the checker can explore all states."""
    return world(nodes, proposers, crashing, crashes, uniform, False, views)


def cost(nodes: int) -> Cost:
    """until all have decided, if one proposes"""
    return Cost(
        messages=3 * (nodes - 1),
        delays=3,
        forced_writes=0,
        write_delays=0,
        counted=(Data, Ack, Settled),
        exceptions={"delays": -1} if nodes == 2 else {},
    )


PROTOCOL = Protocol(
    __name__,
    model="that of the atomic broadcast it runs, which must be uniform: here, that of `views`",
    quorum="that of the atomic broadcast it runs: here, all members of the view",
    roles=(Node, Orderer),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"proposers": 1, "crashing": 0, "beats": False, "views": 1},
)
