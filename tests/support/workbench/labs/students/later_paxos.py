"""Four mistakes in `persistent_paxos` that were written after the last tuning of the search."""

from quorate.workbench import Context, NodeId
from quorate.workbench.labs.paxos import LAB
from support.workbench.labs.students.persistent_paxos import Acceptor, Prepare, Promise, Proposer


class RecoversItsPromiseFromItsVote(Acceptor):
    """A restarted acceptor that has voted takes the ballot of that vote as its promise."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.value:
            self.promised = self.voted


class ReportsItsLastPromise(Acceptor):
    """A vote is reported with the ballot of the previous promise, and not with its own."""

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        reported = self.promised if self.value else self.voted
        if self.admits(ctx, src, m.ballot):
            ctx.send(src, Promise(m.ballot, reported, self.value))


class KeepsALonePromise(Proposer):
    """A ballot that has not reached phase 2 passes its promises on to the next."""

    def begin_ballot(self) -> None:
        promises, proposal = self.promises, self.proposal
        super().begin_ballot()
        if not proposal:
            self.promises = promises


class PrefersItsOwnValue(Proposer):
    """If any acceptor reports the proposer's own value, that value wins."""

    def propose(self, ctx: Context, last: Promise) -> None:
        if all(promise.value != self.value for promise in self.promises.values()):
            return super().propose(ctx, last)
        self.proposal = self.value
        self.transmit(ctx)


WORLDS = LAB.solution(proposer=Proposer, acceptor=Acceptor)
