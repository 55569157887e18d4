"""Mutants of logical clocks."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.properties.causality import Step
from quorate.protocols.links.logical_clocks import Node, Word
from quorate.workbench import mutants

mutant = partial(mutants.mutant, at_large={"nodes": 3, "sends": -1, "acts": -1})


@mutant(breaks="clock condition")
class TicksOnlyOnReceipt(Node):
    """Only the receipt of a message advances a clock."""

    def happen(self, ctx: Context, cause: Step | None) -> None:
        self.time -= cause is None
        Node.happen(self, ctx, cause)


@mutant(breaks="clock condition")
class IgnoresTimestamps(Node):
    """The timestamp of a received message does not advance the clock."""

    def on_word(self, ctx: Context, src: NodeId, m: Word) -> None:
        Node.on_word(self, ctx, src, Word(m.number, 0, m.vector))


@mutant(breaks="clock condition")
class SetsClockBack(Node):
    """An earlier timestamp sets the clock back."""

    def on_word(self, ctx: Context, src: NodeId, m: Word) -> None:
        self.time = m.time
        Node.on_word(self, ctx, src, m)


@mutant(breaks="exact vectors")
class IgnoresVectors(Node):
    """A vector counts only the steps of its own node."""

    def on_word(self, ctx: Context, src: NodeId, m: Word) -> None:
        Node.on_word(self, ctx, src, Word(m.number, m.time, self.vector))


@mutant(breaks="exact vectors", nodes=3)
class MergesOnlySenderEntry(Node):
    """A node takes over only the sender's own entry of a received vector."""

    def on_word(self, ctx: Context, src: NodeId, m: Word) -> None:
        entries = zip(self.nodes, m.vector, self.vector, strict=True)
        vector = tuple(theirs if node == src else mine for node, theirs, mine in entries)
        Node.on_word(self, ctx, src, Word(m.number, m.time, vector))


@mutant(breaks="exact vectors")
class DoesNotCountArrivals(Node):
    """The receipt of a message is not counted as a step."""

    def happen(self, ctx: Context, cause: Step | None) -> None:
        if cause is not None:
            entries = zip(self.nodes, self.vector, strict=True)
            self.vector = tuple(count - (node == self.me) for node, count in entries)
        Node.happen(self, ctx, cause)


@mutant(breaks="exact vectors")
class IncrementsAllEntries(Node):
    """A step increments the entries of all nodes."""

    def happen(self, ctx: Context, cause: Step | None) -> None:
        entries = zip(self.nodes, self.vector, strict=True)
        self.vector = tuple(count + (node != self.me) for node, count in entries)
        Node.happen(self, ctx, cause)


@mutant(breaks="all have heard of one step")
class SendsNoMessages(Node):
    """Nodes send no messages."""

    def pause(self, ctx: Context) -> None:
        self.acts = self.acts + self.sends
        self.sends = 0
        Node.pause(self, ctx)
