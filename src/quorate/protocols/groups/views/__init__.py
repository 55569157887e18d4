"""View-synchronous multicast: group membership by agreed views, with the same messages in each
view.

Members agree on the sequence of views. Members that move together from one view to the next have
delivered the same multicasts in the old view. This property is called virtual synchrony.

Source: Birman and Joseph, Exploiting Virtual Synchrony in Distributed Systems, SOSP 1987; Ricciardi
and Birman, Using Process Groups to Implement Failure Detection in Asynchronous Environments, PODC
1991; the agreement: Lamport, Paxos Made Simple, 2001.

Differences: the flush and the next view are one value, agreed on by Paxos; members that were
removed by mistake join again, as do those of one side when a partition heals. As in the papers,
messages are only in memory: after a restart of all nodes, the group waits for every node, and
begins with an empty history. A new member gets only the latest `keep` messages.
"""

from quorate.kernel import Context, NodeId, Property, World
from quorate.kernel.cost import Cost
from quorate.properties.delivery import (
    agreement,
    delivered,
    delivery,
    fifo_order,
    no_creation,
    no_duplication,
    uniform_agreement,
)
from quorate.properties.views import View, rising, self_inclusion, succeeded, view_agreement
from quorate.protocols import Protocol
from quorate.protocols.groups.views.member import Member
from quorate.protocols.groups.views.messages import (
    MODEL_TIMEOUT_MS,
    Ack,
    Agree,
    Alive,
    Change,
    Data,
    Group,
    Held,
    Install,
    Join,
    Pledge,
    Propose,
    Report,
    Settled,
    Stateless,
    Vote,
    Wedge,
    Welcome,
)
from quorate.protocols.groups.views.ordered_base import (
    Log,
    Payload,
    Say,
    Speaker,
    crash_tolerant_votes,
    multicast_world,
    worlds,
)

__all__ = [
    "Ack", "Agree", "Alive", "Change", "Data", "Group", "Held", "Install", "Join", "Log", "Member",
    "Payload", "Pledge", "Propose", "Report", "Say", "Settled", "Speaker", "Stateless", "Talker",
    "View", "Vote", "Wedge", "Welcome", "crash_tolerant_votes", "multicast_world", "worlds",
]  # fmt: skip


class Talker(Speaker[Payload]):
    """A member that delivers the messages of each sender in their order (FBCAST)."""

    def say(self, ctx: Context, message: str) -> None:
        self.multicast(ctx, Payload(message))

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Payload) -> None:
        self.deliver(ctx, src, payload.message)


PROPERTIES: tuple[Property, ...] = (
    view_agreement,
    self_inclusion,
    rising,
    no_duplication,
    no_creation,
    fifo_order,
    agreement,
    uniform_agreement,
    succeeded,
    delivered,
    delivery,
)


def world(
    nodes: int = 3,
    messages: int = 5,
    speakers: int = 0,
    crashing: int = 1,
    uniform: bool = True,
    direct: bool = False,
    beats: bool = True,
    primary: bool = True,
    views: int = 0,
) -> World:
    """Build members n1…, of which the first `speakers` multicast `messages` messages each.

    If `speakers` is 0, all members multicast. The first `crashing` members may crash permanently.
    `Group` describes `uniform`, `direct`, `beats`, `primary` and `views`.
    """
    quorum = crash_tolerant_votes(nodes, crashing)
    group = Group(quorum, nodes, uniform, direct, beats, views, 0, primary, MODEL_TIMEOUT_MS)
    return multicast_world(Talker, PROPERTIES, group, messages, speakers, crashing)


def small(
    nodes: int = 3,
    members: int = 2,
    messages: int = 1,
    speakers: int = 1,
    uniform: bool = True,
    primary: bool = True,
    views: int = 2,
    rounds: int = 1,
    crashing: int = 1,
    crashes: int = 1,
    leavers: int = 0,
) -> World:
    """Without heartbeats, so that the checker can explore all states. The first `members` of the
    nodes form the first view, and the others join."""
    quorum = crash_tolerant_votes(nodes, crashing)
    group = Group(quorum, members, uniform, False, False, views, rounds, primary, MODEL_TIMEOUT_MS)
    return multicast_world(
        Talker, PROPERTIES, group, messages, speakers, crashing, crashes, leavers
    )


def cost(nodes: int, uniform: bool) -> Cost:
    """for a multicast, until all members know that it is stable, if uniform"""
    return Cost(
        messages=(3 if uniform else 1) * (nodes - 1),
        delays=3 if uniform else 1,
        forced_writes=0,
        write_delays=0,
        counted=(Data, Ack, Settled),
        exceptions={"delays": -1} if uniform and nodes == 2 else {},
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "asynchronous; fair-loss links; a node that crashes loses its state, and joins as a new "
        "member by state transfer"
    ),
    quorum=(
        "members with a majority of the view's votes, to change it (unless both sides of a "
        "partition may go on); all members, for a uniform multicast"
    ),
    roles=(Talker,),
    properties=PROPERTIES,
    worlds={**worlds(Talker, PROPERTIES), "main": world, "small": small},
    simulated=("main", "equal"),
    cost=cost,
    failure_free={"messages": 1, "speakers": 1, "crashing": 0, "beats": False, "views": 1},
)
