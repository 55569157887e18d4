"""The algorithm of "Paxos Made Simple", and five mistakes in it."""

from quorate.properties.consensus import Decided
from quorate.workbench import Actor, Ballot, Context, Map, Message, NodeId, Stable
from quorate.workbench.labs.paxos import LAB


class Prepare(Message, frozen=True):
    ballot: Ballot


class Promise(Message, frozen=True):
    ballot: Ballot
    vote: tuple[Ballot, str] | None


class Accept(Message, frozen=True):
    ballot: Ballot
    value: str


class Accepted(Message, frozen=True):
    ballot: Ballot


class Proposer(Actor):
    acceptors: tuple[NodeId, ...]
    value: str
    ballot: Stable[Ballot] = Ballot()
    promises: Map[NodeId, Promise] = Map()
    proposal: str | None = None
    accepted_by: frozenset[NodeId] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "retry")

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.ballot = Ballot(self.ballot.round + 1, self.me)
        self.promises, self.proposal, self.accepted_by = Map(), None, frozenset()
        ctx.broadcast(self.acceptors, Prepare(self.ballot))
        ctx.set_timer("retry", (100, 300))

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        if m.ballot != self.ballot or self.proposal is not None:
            return
        self.promises = self.promises.put(src, m)
        if 2 * len(self.promises) > len(self.acceptors):
            votes = [promise.vote for promise in self.promises.values() if promise.vote]
            self.proposal = self.adopt(votes) if votes else self.value
            ctx.broadcast(self.acceptors, Accept(self.ballot, self.proposal))

    def adopt(self, votes: list[tuple[Ballot, str]]) -> str:
        return max(votes)[1]

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        if m.ballot != self.ballot or self.proposal is None:
            return
        self.accepted_by |= {src}
        if 2 * len(self.accepted_by) > len(self.acceptors):
            ctx.cancel_timer("retry")
            ctx.output(Decided(self.proposal))


class Acceptor(Actor):
    acceptors: tuple[NodeId, ...]
    promised: Stable[Ballot] = Ballot()
    vote: Stable[tuple[Ballot, str] | None] = None

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if m.ballot >= self.promised:
            self.promised = m.ballot
            ctx.send(src, Promise(m.ballot, self.vote))

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        if m.ballot >= self.promised:
            self.promised, self.vote = m.ballot, (m.ballot, m.value)
            ctx.send(src, Accepted(m.ballot))


class GivesUp(Proposer):
    """A proposer stops after 50 ballots."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.ballot.round < 50:
            super().on_timer(ctx, timer)


class ComparesRoundsOnly(Proposer):
    """Reported votes are compared by their rounds, without the names that break ties."""

    def adopt(self, votes: list[tuple[Ballot, str]]) -> str:
        return max(votes, key=lambda vote: vote[0].round)[1]


class KeepsOldAcceptances(Proposer):
    """A new ballot starts with the acceptances of the previous one."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        accepted_by = self.accepted_by
        super().on_timer(ctx, timer)
        self.accepted_by = accepted_by


class ProposesAgain(Proposer):
    """A promise that arrives after the majority starts phase 2 again, perhaps with a new value."""

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        if m.ballot == self.ballot:
            self.proposal = None
        super().on_promise(ctx, src, m)


class AcceptsWithoutPromising(Acceptor):
    """Accepting a ballot does not raise the promise, so an older ballot can replace the vote."""

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        promised = self.promised
        super().on_accept(ctx, src, m)
        self.promised = promised


WORLDS = LAB.solution(proposer=Proposer, acceptor=Acceptor)
