"""Mutants of atomic broadcast by consensus."""

from __future__ import annotations

from functools import partial

from quorate.kernel import Context, NodeId, Output
from quorate.properties.consensus import Decided
from quorate.protocols.consensus.chandra_toueg import Node
from quorate.protocols.groups.abcast_by_consensus import Estimate, Instance, Orderer, Propose
from quorate.workbench import mutants

mutant = partial(mutants.mutant, at_large={"nodes": 3, "messages": 3, "rounds": 0})


class DeliversOnce(Orderer):
    """Delivers no message twice, whatever its mutants hand to it."""

    def deliver(self, ctx: Context, message: str) -> None:
        if message not in self.log:
            Orderer.deliver(self, ctx, message)


@mutant(breaks="uniform total order", nodes=3, messages=2, senders=1)
class DeliversAsDecided(DeliversOnce):
    """The batch of an instance is delivered before those of earlier instances."""

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if isinstance(output, Decided):
            for message in sorted(output.value.split()):
                self.deliver(ctx, message)
        Orderer.on_instance_output(self, ctx, role, output)


@mutant(breaks="uniform total order", messages=2)
class DeliversItsOwnFirst(DeliversOnce):
    """Each node delivers its own messages of a batch first."""

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if isinstance(output, Decided) and role == self.slots[self.slot]:
            for message in output.value.split():
                if message in self.messages:
                    self.deliver(ctx, message)
        Orderer.on_instance_output(self, ctx, role, output)


@mutant(breaks="no duplication")
class ProposesAgain(Orderer):
    """A node proposes messages again that it has delivered."""

    def deliver(self, ctx: Context, message: str) -> None:
        told = self.told
        Orderer.deliver(self, ctx, message)
        self.told = told


@mutant(breaks="delivery", found_by="seeds", nodes=3, senders=1, rounds=0)
class BeginsWithNothing(Instance):
    """A node takes part in an instance before it has a value to propose."""

    def on_estimate(self, ctx: Context, src: NodeId, m: Estimate) -> None:
        Node.on_estimate(self, ctx, src, m)

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        Node.on_propose(self, ctx, src, m)


@mutant(breaks="uniform total order")
class DropsTheBatch(Orderer):
    """A node does not deliver decided messages that it had not received before."""

    def deliver(self, ctx: Context, message: str) -> None:
        if message in self.told:
            Orderer.deliver(self, ctx, message)
