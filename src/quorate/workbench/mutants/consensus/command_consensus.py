"""Mutants of command consensus."""

from functools import partial

from quorate.kernel import Context, NodeId, World
from quorate.properties.consensus import Commanded, Decided, Failed
from quorate.protocols.consensus import command_consensus
from quorate.protocols.consensus.command_consensus import DEFAULT, Commander, Lieutenant, Order
from quorate.workbench import mutants


def small_or_main(generals: int = 3, faults: int = 1, large: bool = False) -> World:
    """Build the protocol's small world, or its main world if `large` is set."""
    return (command_consensus.world if large else command_consensus.small)(generals, faults)


mutant = partial(mutants.mutant, world=small_or_main, at_large={"large": True})


@mutant(breaks="agreement")
class CommanderDecidesBeforeSending(Commander):
    """The commander decides before it has sent its order."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not recovered:
            ctx.output(Decided(self.order))
        Commander.on_start(self, ctx, recovered)


@mutant(breaks="termination of all")
class CommanderHidesItsCrash(Commander):
    """A commander that restarts does not announce that it failed."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            return ctx.output(Failed())
        Commander.on_start(self, ctx, recovered)


@mutant(breaks="obedience")
class CommanderDecidesAnotherValue(Commander):
    """The commander decides a value other than its order."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            return Commander.on_start(self, ctx, recovered)
        ctx.output(Commanded(self.order))
        ctx.broadcast(self.lieutenants, Order(self.order))
        ctx.output(Decided(DEFAULT))


@mutant(breaks="agreement of correct nodes")
class LieutenantSkipsConsensus(Lieutenant):
    """A lieutenant decides the order without exchanging it with the others."""

    def propose(self, ctx: Context, value: str) -> None:
        if self.is_waiting:
            self.is_waiting = False
            ctx.output(Decided(value))


@mutant(breaks="obedience")
class LieutenantIgnoresOrder(Lieutenant):
    """A lieutenant proposes a value other than its order."""

    def on_order(self, ctx: Context, src: NodeId, m: Order) -> None:
        self.propose(ctx, DEFAULT)
