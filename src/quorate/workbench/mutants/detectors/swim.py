"""Mutants of SWIM."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.detectors import swim
from quorate.protocols.detectors.swim import News, Node, Status
from quorate.workbench import mutants

mutant = partial(mutants.mutant, world=swim.world, nodes=3, found_by="seeds")


@mutant(breaks="eventual strong accuracy")
class NeverRefutes(Node):
    """A node does not refute suspicions of itself."""

    def refute(self, news: News) -> None:
        pass


@mutant(breaks="eventual strong accuracy")
class StopsProbingFaultyNodes(Node):
    """A node that was declared faulty is not probed again."""

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        if self.known[str(value)].status is Status.FAULTY:
            self.left = tuple(node for node in self.left if node != value)
            return
        Node.on_choice(self, ctx, key, value)


@mutants.mutant(
    breaks="only started incarnations are trusted", found_by="seeds", world=swim.small, periods=20
)
class CountsRefutationsAsRestarts(Node):
    """A refutation is reported as a restart."""

    def refute(self, news: News) -> None:
        before = self.refuted
        Node.refute(self, news)
        self.incarnation += self.refuted - before


@mutant(breaks="strong completeness")
class NeverConfirmsFailure(Node):
    """A suspicion that is not refuted never ends in a failure report."""

    def take(self, ctx: Context, node: NodeId, status: Status) -> None:
        if status is not Status.FAULTY:
            Node.take(self, ctx, node, status)


@mutant(breaks="eventual strong accuracy")
class DoesNotNotifySuspect(Node):
    """Probes do not tell a node that it is suspected."""

    def news(self, to: NodeId) -> tuple[News, ...]:
        return tuple(update for update in Node.news(self, to) if update.node != to)
