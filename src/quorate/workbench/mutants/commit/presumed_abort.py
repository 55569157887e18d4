"""Mutants of presumed abort."""

from quorate.kernel import Context, NodeId
from quorate.properties.commit import Outcome
from quorate.protocols.commit.presumed_abort import OTHER, Coordinator, Participant
from quorate.workbench.mutants import mutant


@mutant(breaks="AC1 agreement")
class DoesNotLogCommit(Coordinator):
    """The coordinator does not record commits durably."""

    owing: frozenset[NodeId] = frozenset()


@mutant(breaks="AC1 agreement")
class ForgetsBeforeAllAcks(Coordinator):
    """The coordinator forgets a commit before all participants have acknowledged it."""

    def settle(self, ctx: Context) -> None:
        self.acks = self.owing
        Coordinator.settle(self, ctx)


@mutant(breaks="AC3 unanimity")
class PresumesCommit(Coordinator):
    """The coordinator responds with commit for transactions without a record."""

    def forget(self, ctx: Context) -> None:
        Coordinator.forget(self, ctx)
        self.outcome = OTHER[self.presumed]


@mutant(breaks="the coordinator forgets", readers=1)
class WaitsForReadOnlyAcks(Coordinator):
    """The coordinator waits for acknowledgements of read-only participants."""

    def settle(self, ctx: Context) -> None:
        if self.participants <= self.acks:
            Coordinator.settle(self, ctx)


@mutant(breaks="AC2 stability")
class AcknowledgesBeforeLogging(Participant):
    """A participant acknowledges a commit before it is durable."""

    ended: bool = False


@mutant(breaks="AC2 stability")
class ObeysStaleReplies(Participant):
    """A committed participant obeys a late reply to an earlier inquiry."""

    def hear(self, ctx: Context, src: NodeId, outcome: Outcome) -> None:
        self.outcome = None
        Participant.hear(self, ctx, src, outcome)
