"""Mutants of interactive consistency, and of the consensus protocol that is built on it."""

from functools import partial

from quorate.kernel import Context, Map, NodeId, Output, World
from quorate.properties.consensus import Collected, Decided
from quorate.protocols.consensus import interactive_consistency
from quorate.protocols.consensus.interactive_consistency import Collector, Selector
from quorate.workbench import mutants
from quorate.workbench.mutants.consensus import command_consensus


def small_or_main(crashes: int = 1, large: bool = False) -> World:
    """Build the protocol's small world, or its main world with three nodes if `large` is set."""
    if large:
        return interactive_consistency.world(3, 1)
    return interactive_consistency.small(crashes=crashes)


mutant = partial(mutants.mutant, world=small_or_main, at_large={"large": True})
selecting = partial(
    mutants.mutant,
    world=interactive_consistency.consensus,
    at_large={"suspect_ms": interactive_consistency.SUSPECT_MS},
)


@mutant(breaks="agreement of correct nodes")
class LieutenantSkipsConsensus(command_consensus.LieutenantSkipsConsensus):
    """A node accepts the value of another without comparing it with what the others received."""


@mutant(breaks="agreement")
class DecidesIncompleteVector(Collector):
    """A vector is decided before its last entry."""

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        Collector.on_instance_output(self, ctx, role, output)
        if isinstance(output, Decided) and len(self.decided) == len(self.entries) - 1:
            ctx.output(Collected(tuple(self.decided.sorted())))


@mutant(breaks="truth")
class SwapsVectorEntries(Collector):
    """A value is entered for the wrong node."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        roles = sorted(self.entries)
        self.entries = Map(
            (role, self.entries[other])
            for role, other in zip(roles, roles[1:] + roles[:1], strict=True)
        )
        Collector.on_start(self, ctx, recovered)


@mutant(breaks="completeness")
class OmitsOwnValue(Collector):
    """A node omits its own value."""

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if isinstance(output, Decided) and output.value == self.initial_value:
            output = Decided(interactive_consistency.DEFAULT)
        Collector.on_instance_output(self, ctx, role, output)


@mutant(breaks="decision is reachable")
class NeverCollectsDecisions(Collector):
    """The decisions of the instances are not collected."""

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        pass


@selecting(breaks="unanimity")
class DecidesMinimumNotMajority(Selector):
    """The least value of the vector is decided, not the most frequent one."""

    def select(self, values: list[str]) -> str:
        return min(values)


@selecting(breaks="validity")
class DecidesUnproposedValue(Selector):
    """The decision is a combination of all values."""

    def select(self, values: list[str]) -> str:
        return "".join(values)
