"""Mutants of presumed commit."""

from quorate.kernel import Context, NodeId
from quorate.properties.commit import Outcome
from quorate.protocols.commit.presumed_commit import Coordinator, Participant
from quorate.workbench.mutants import mutant


@mutant(breaks="AC3 unanimity")
class SkipsCollectingRecord(Coordinator):
    """The coordinator does not record the participants before it asks them to prepare."""

    owing: frozenset[NodeId] = frozenset()


@mutant(breaks="AC2 stability")
class KeepsCollectingRecord(Coordinator):
    """A commit does not delete the coordinator's record of the participants."""

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        owing = self.owing
        Coordinator.decide(self, ctx, outcome)
        self.owing = owing


@mutant(breaks="AC1 agreement")
class ForgetsBeforeAllAcks(Coordinator):
    """The coordinator forgets an abort before all participants have acknowledged it."""

    def settle(self, ctx: Context) -> None:
        self.acks = self.owing
        Coordinator.settle(self, ctx)


@mutant(breaks="AC2 stability")
class AcknowledgesBeforeLogging(Participant):
    """A participant acknowledges an abort before it is durable."""

    ended: bool = False


@mutant(breaks="AC2 stability")
class ObeysStaleReplies(Participant):
    """An aborted participant obeys a late reply to an earlier inquiry."""

    def hear(self, ctx: Context, src: NodeId, outcome: Outcome) -> None:
        self.outcome = None
        Participant.hear(self, ctx, src, outcome)
