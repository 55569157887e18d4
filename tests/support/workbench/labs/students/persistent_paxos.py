"""Paxos that retransmits within a ballot and records the decision, and five mistakes in it.

A proposer changes its ballot only after a rejection or a restart. Acceptors that have been told the
decision respond with it.
"""

from quorate.properties.consensus import Decided
from quorate.workbench import Actor, Ballot, Context, Map, Message, NodeId, Stable
from quorate.workbench.labs.paxos import LAB


class Prepare(Message, frozen=True):
    ballot: Ballot


class Promise(Message, frozen=True):
    ballot: Ballot
    voted: Ballot
    value: str


class Accept(Message, frozen=True):
    ballot: Ballot
    value: str


class Accepted(Message, frozen=True):
    ballot: Ballot


class Rejected(Message, frozen=True):
    promised: Ballot


class Chosen(Message, frozen=True):
    value: str


class Proposer(Actor):
    acceptors: tuple[NodeId, ...]
    value: str
    ballot: Stable[Ballot] = Ballot()
    highest: Ballot = Ballot()
    promises: Map[NodeId, Promise] = Map()
    proposal: str = ""
    accepted_by: frozenset[NodeId] = frozenset()
    is_done: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.begin_ballot()
        self.transmit(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.highest > self.ballot:
            self.begin_ballot()
        self.transmit(ctx)

    def begin_ballot(self) -> None:
        self.ballot = Ballot(max(self.ballot, self.highest).round + 1, self.me)
        self.promises, self.proposal, self.accepted_by = Map(), "", frozenset()

    def transmit(self, ctx: Context) -> None:
        request = Accept(self.ballot, self.proposal) if self.proposal else Prepare(self.ballot)
        responded = self.accepted_by if self.proposal else self.promises
        ctx.broadcast([node for node in self.acceptors if node not in responded], request)
        ctx.set_timer("resend", (50, 250))

    def on_rejected(self, ctx: Context, src: NodeId, m: Rejected) -> None:
        self.highest = max(self.highest, m.promised)

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        if self.is_done or self.proposal or not self.is_current(m):
            return
        self.promises = self.promises.put(src, m)
        if 2 * len(self.promises) > len(self.acceptors):
            self.propose(ctx, m)

    def is_current(self, m: Promise) -> bool:
        return m.ballot == self.ballot

    def propose(self, ctx: Context, last: Promise) -> None:
        newest = max(self.promises.values(), key=lambda promise: promise.voted)
        self.proposal = newest.value or self.value
        self.transmit(ctx)

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        if self.is_done or not self.proposal or m.ballot != self.ballot:
            return
        self.accepted_by |= {src}
        if 2 * len(self.accepted_by) > len(self.acceptors):
            self.announce(ctx, self.proposal)

    def announce(self, ctx: Context, value: str) -> None:
        ctx.broadcast(self.acceptors, Chosen(value))
        self.on_chosen(ctx, self.me, Chosen(value))

    def on_chosen(self, ctx: Context, src: NodeId, m: Chosen) -> None:
        self.is_done = True
        ctx.cancel_timer("resend")
        ctx.output(Decided(m.value))


class Acceptor(Actor):
    acceptors: tuple[NodeId, ...]
    promised: Stable[Ballot] = Ballot()
    voted: Stable[Ballot] = Ballot()
    value: Stable[str] = ""
    chosen: str = ""

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.admits(ctx, src, m.ballot):
            ctx.send(src, Promise(m.ballot, self.voted, self.value))

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        if self.admits(ctx, src, m.ballot):
            self.vote(m)
            ctx.send(src, Accepted(m.ballot))

    def vote(self, m: Accept) -> None:
        self.voted, self.value = m.ballot, m.value

    def admits(self, ctx: Context, src: NodeId, ballot: Ballot) -> bool:
        if self.chosen or ballot < self.promised:
            ctx.send(src, Chosen(self.chosen) if self.chosen else Rejected(self.promised))
            return False
        self.promised = ballot
        return True

    def on_chosen(self, ctx: Context, src: NodeId, m: Chosen) -> None:
        self.chosen = m.value


class ResumesItsBallot(Proposer):
    """A restarted proposer goes on with its stored ballot, but has forgotten its proposal."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not recovered:
            self.begin_ballot()
        self.transmit(ctx)


class AdoptsTheLastReport(Proposer):
    """The vote in the promise that completes the majority wins, whatever its ballot."""

    def propose(self, ctx: Context, last: Promise) -> None:
        if not last.value:
            return super().propose(ctx, last)
        self.proposal = last.value
        self.transmit(ctx)


class DecidesOnEqualReports(Proposer):
    """A value that a majority reports counts as chosen, even if its ballots differ."""

    def propose(self, ctx: Context, last: Promise) -> None:
        if last.value and all(each.value == last.value for each in self.promises.values()):
            return self.announce(ctx, last.value)
        super().propose(ctx, last)


class CountsOldPromises(Proposer):
    """A delayed promise for an earlier ballot counts for the current one."""

    def is_current(self, m: Promise) -> bool:
        return True


class KeepsTheFirstBallotOfAValue(Acceptor):
    """A vote for the value that is already stored does not update the stored ballot."""

    def vote(self, m: Accept) -> None:
        if m.value != self.value:
            super().vote(m)


WORLDS = LAB.solution(proposer=Proposer, acceptor=Acceptor)
