"""Mutants of reliable broadcast, with one traitor."""

from quorate.kernel import Context, Message, NodeId, QuorumSystem, Threshold
from quorate.protocols.byzantine.reliable_broadcast import Echo, Initial, Node, Ready
from quorate.workbench.mutants import mutant


def to_both(value: str) -> tuple[tuple[NodeId, Message], ...]:
    """Return every kind of message about `value`, addressed to p2 and to p3."""
    return tuple((to, kind(value)) for to in ("p2", "p3") for kind in (Initial, Echo, Ready))


@mutant(breaks="consistency", byzantine={"p4": (("p2", Ready("b")),)})
class DeliversOnOneReady(Node):
    """A node delivers after a single Ready."""

    @property
    def most_correct(self) -> QuorumSystem:
        return Threshold(self.quorum.nodes, 1)


@mutant(breaks="integrity", byzantine={"p4": (("p2", Ready("b")), ("p3", Ready("b")))})
class BelievesOneReady(Node):
    """A node becomes ready after f Ready messages, which may all come from traitors."""

    @property
    def some_correct(self) -> QuorumSystem:
        return Threshold(self.quorum.nodes, self.quorum.faults)


@mutant(breaks="integrity", byzantine={"p4": to_both("b")})
class EchoesAnyone(Node):
    """A node echoes Initial messages of nodes other than the sender."""

    def on_initial(self, ctx: Context, src: NodeId, m: Initial) -> None:
        sender = self.sender
        self.sender = src
        Node.on_initial(self, ctx, src, m)
        self.sender = sender


@mutant(breaks="totality", byzantine={"p1": to_both("a")})
class DoesNotAmplifyReady(Node):
    """A node becomes ready only by echoes, not by the Ready messages of others."""

    @property
    def some_correct(self) -> QuorumSystem:
        return Threshold(self.quorum.nodes, len(self.quorum.nodes))


@mutant(
    breaks="totality",
    byzantine={
        "p1": (("p2", Initial("a")), ("p3", Initial("a")), ("p2", Echo("a")), ("p2", Ready("a")))
    },
)
class DeliversWithoutReadyQuorum(Node):
    """A node delivers after f + 1 Ready messages, which others may never receive."""

    @property
    def most_correct(self) -> QuorumSystem:
        return Threshold(self.quorum.nodes, self.quorum.faults + 1)
