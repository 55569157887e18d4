"""Mutants of atomic broadcast by consensus."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.consensus.chandra_toueg import Node
from quorate.protocols.groups.abcast_by_consensus import (
    Entry,
    Estimate,
    InSlot,
    Instance,
    Orderer,
    Propose,
    decode_batch,
)
from quorate.workbench import mutants

mutant = partial(mutants.mutant, at_large={"nodes": 3, "messages": 3, "rounds": 0})


@mutant(breaks="uniform total order", nodes=3, messages=2, senders=1)
class DeliversBatchesOutOfOrder(Orderer):
    """The batch of an instance is delivered before those of earlier instances."""

    done: frozenset[Entry] = frozenset()

    def on_in_slot(self, ctx: Context, src: NodeId, m: InSlot) -> None:
        Orderer.on_in_slot(self, ctx, src, m)
        self.deliver_batch(ctx, decode_batch(self.instance(m.slot).decided or ""))

    def deliver_batch(self, ctx: Context, batch: list[Entry]) -> None:
        Orderer.deliver_batch(self, ctx, [entry for entry in batch if entry not in self.done])
        self.done |= {*batch}


@mutant(breaks="uniform total order", messages=2)
class DeliversItsOwnFirst(Orderer):
    """Each node delivers its own messages of a batch first."""

    def deliver_batch(self, ctx: Context, batch: list[Entry]) -> None:
        Orderer.deliver_batch(self, ctx, sorted(batch, key=lambda entry: entry[0] != self.me))


@mutant(breaks="no duplication")
class ProposesDeliveredMessages(Orderer):
    """A node proposes messages again that it has delivered."""

    def deliver_batch(self, ctx: Context, batch: list[Entry]) -> None:
        told = self.told
        Orderer.deliver_batch(self, ctx, batch)
        self.told = told


@mutant(breaks="delivery", found_by="seeds", nodes=3, senders=1, rounds=0)
class ParticipatesWithoutProposal(Instance):
    """A node takes part in an instance before it has a value to propose."""

    def on_estimate(self, ctx: Context, src: NodeId, m: Estimate) -> None:
        Node.on_estimate(self, ctx, src, m)

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        Node.on_propose(self, ctx, src, m)


@mutant(breaks="uniform total order")
class SkipsUnseenDecidedMessages(Orderer):
    """A node does not deliver decided messages that it had not received before."""

    def deliver_batch(self, ctx: Context, batch: list[Entry]) -> None:
        Orderer.deliver_batch(self, ctx, [entry for entry in batch if entry in self.told])
