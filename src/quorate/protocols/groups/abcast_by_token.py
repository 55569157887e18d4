"""ABCAST by token: the sequencer is whoever holds the token, which moves to the member that sends.

All members of a group deliver the same messages in the same order. A member that holds the token
multicasts without waiting for anybody.

Source: Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 9(3)
1991, section 5.3.

Differences: the token moves with each message of another member, not only once its holder has no
more to send.
"""

from quorate.kernel import Context, NodeId
from quorate.kernel.cost import Cost
from quorate.protocols import Protocol
from quorate.protocols.groups import views
from quorate.protocols.groups.abcast_by_sequencer import PROPERTIES, Member, Next
from quorate.protocols.groups.views import Ack, Data, Payload, Settled, worlds


class Passer(Member):
    """Sequences messages while it holds the token, and passes the token to the member that sends.

    `given`: it has passed the token, but that multicast has not been delivered here yet; until then
    it is still the `sequencer`, and orders nothing more.
    """

    given: bool = False

    def may_choose(self) -> bool:
        return super().may_choose() and not self.given

    def choose(self, ctx: Context, sender: NodeId) -> None:
        self.given = True
        super().choose(ctx, sender)

    def sequenced(self, sender: NodeId) -> None:
        self.sequencer = sender
        self.given = False

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Payload | Next) -> None:
        """Deliver a payload; a member that receives the token orders the messages that are
        waiting."""
        super().handle_multicast(ctx, src, payload)
        others = (sender for sender, _ in self.waiting if sender != self.me)
        if self.may_choose() and (sender := next(others, None)):
            self.choose(ctx, sender)

    def installed(self, ctx: Context, view: views.View) -> None:
        self.given = False
        super().installed(ctx, view)


def cost(nodes: int, uniform: bool) -> Cost:
    """for a message of the member that has the token, until all have delivered it"""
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
    model="that of `views`, on which it is built",
    quorum="all members of the view if uniform, else none",
    roles=(Passer,),
    properties=PROPERTIES,
    worlds=worlds(Passer, PROPERTIES),
    simulated=("main", "equal"),
    cost=cost,
    failure_free={"messages": 1, "speakers": 1, "crashing": 0, "beats": False, "views": 1},
)
