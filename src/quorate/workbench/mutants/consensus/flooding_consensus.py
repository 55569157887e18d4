"""Mutants of flooding consensus."""

from functools import partial

from quorate.kernel import Context, Network, NodeId, World
from quorate.protocols.consensus import flooding_consensus
from quorate.protocols.consensus.flooding_consensus import Node, Patient, Values
from quorate.workbench import mutants


def small_or_main(faults: int = 1, large: bool = False) -> World:
    """Build the protocol's small world, or its main world with three nodes if `large` is set."""
    if large:
        return flooding_consensus.world(3, faults)
    return flooding_consensus.small(faults=faults)


mutant = partial(mutants.mutant, world=small_or_main, at_large={"large": True})
patient = partial(mutants.mutant, world=flooding_consensus.patient, network=Network.FIFO)


@mutant(breaks="agreement of correct nodes")
class RunsOneRoundLess(Node):
    """There are only as many rounds as nodes may fail."""

    @property
    def is_done(self) -> bool:
        return self.round >= self.rounds

    def begin(self, ctx: Context, round: int) -> None:
        if round == self.rounds:
            return self.decide(ctx)
        Node.begin(self, ctx, round)


@mutant(breaks="agreement of correct nodes")
class DoesNotRelay(Node):
    """Nodes send only their own value in each round."""

    def begin(self, ctx: Context, round: int) -> None:
        known = self.known
        self.known = frozenset({self.initial_value or ""})
        Node.begin(self, ctx, round)
        self.known |= known


@mutant(breaks="agreement of correct nodes", network=Network.MULTISET)
class AcceptsValuesFromFailedNodes(Node):
    """A node accepts messages from nodes that it takes to have failed."""

    def on_values(self, ctx: Context, src: NodeId, m: Values) -> None:
        failed = self.failed
        self.failed = self.failed - {src}
        Node.on_values(self, ctx, src, m)
        self.failed |= failed


@mutant(breaks="termination of all")
class DropsFutureRounds(Node):
    """A node drops messages of rounds that it has not begun."""

    def on_values(self, ctx: Context, src: NodeId, m: Values) -> None:
        if m.round > self.round:
            return ctx.ignore("not yet")
        Node.on_values(self, ctx, src, m)


@mutant(breaks="termination of all")
class HidesItsCrash(Node):
    """A restarted node does not announce that it failed."""

    def rejoin(self, ctx: Context) -> None:
        self.leave()


@mutant(breaks="termination of all")
class ParticipatesAfterCrash(Node):
    """A restarted node takes part as if it had not failed."""

    def rejoin(self, ctx: Context) -> None:
        self.on_start(ctx, recovered=False)


@mutant(breaks="termination of all")
class WaitsForFailedNodes(Node):
    """Nodes wait for messages of failed nodes."""

    def missing(self) -> frozenset[NodeId]:
        return Node.missing(self) | self.failed


@mutant(breaks="decision is reachable")
class WaitsForItself(Node):
    """A node waits for a message from itself, which it never sends."""

    def missing(self) -> frozenset[NodeId]:
        return Node.missing(self) | {self.me}


@mutant(breaks="validity")
class DecidesUnproposedValue(Node):
    """A node decides a value that nobody proposed."""

    def decide(self, ctx: Context) -> None:
        self.known = frozenset({"v0"})
        Node.decide(self, ctx)


@patient(breaks="agreement")
class TreatsTimeoutAsCrash(Patient):
    """A node that must wait for all others continues after a timeout."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.suspect(ctx, self.missing())


@patient(breaks="termination of all")
class SkipsCatchUpAfterRestart(Patient):
    """A restarted node does not ask for the messages that it missed."""

    def rejoin(self, ctx: Context) -> None:
        self.on_start(ctx, recovered=False)

    def set_timer(self, ctx: Context) -> None:
        pass
