"""Raft as in figure 2 of Ongaro and Ousterhout's paper, and five mistakes in it."""

from quorate.properties.log import Decided
from quorate.workbench import Actor, Context, Map, Message, NodeId, Stable
from quorate.workbench.labs.replicated_store import LAB, ClientRequest, ClientResponse

ELECTION_MS = (300, 600)


class Entry(Message, frozen=True):
    term: int
    request: ClientRequest


class RequestVote(Message, frozen=True):
    term: int
    last_term: int
    length: int


class Vote(Message, frozen=True):
    term: int


class Append(Message, frozen=True):
    term: int
    after: int
    after_term: int
    entries: tuple[Entry, ...]
    committed: int


class Appended(Message, frozen=True):
    term: int
    is_success: bool
    length: int


class Replica(Actor):
    replicas: tuple[NodeId, ...]
    term: Stable[int] = 0
    voted_for: Stable[NodeId | None] = None
    log: Stable[tuple[Entry, ...]] = ()
    is_leader: bool = False
    votes: frozenset[NodeId] = frozenset()
    send_after: Map[NodeId, int] = Map()
    matched: Map[NodeId, int] = Map()
    committed: int = 0
    values: Map[str, str] = Map()
    responses: Map[NodeId, ClientResponse] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("election", ELECTION_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "heartbeat":
            return self.replicate(ctx)
        self.term, self.voted_for, self.votes = self.term + 1, self.me, frozenset({self.me})
        length = len(self.log)
        ctx.broadcast(self.peers(), RequestVote(self.term, self.term_at(length), length))
        ctx.set_timer("election", ELECTION_MS)

    def on_request_vote(self, ctx: Context, src: NodeId, m: RequestVote) -> None:
        self.observe(ctx, m.term)
        if m.term == self.term and self.voted_for in (None, src) and self.is_up_to_date(m):
            self.voted_for = src
            ctx.set_timer("election", ELECTION_MS)
            ctx.send(src, Vote(m.term))

    def is_up_to_date(self, m: RequestVote) -> bool:
        return (m.last_term, m.length) >= (self.term_at(len(self.log)), len(self.log))

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        if m.term != self.term or not self.votes:
            return
        self.votes |= {src}
        if 2 * len(self.votes) > len(self.replicas):
            self.is_leader, self.votes, self.matched = True, frozenset(), Map()
            self.send_after = Map(dict.fromkeys(self.peers(), len(self.log)))
            ctx.cancel_timer("election")
            self.replicate(ctx)

    def on_request(self, ctx: Context, src: NodeId, m: ClientRequest) -> None:
        if self.is_leader:
            self.log += (Entry(self.term, m),)
            self.replicate(ctx)

    def replicate(self, ctx: Context) -> None:
        for peer, after in self.send_after.items():
            entries = self.log[after:]
            ctx.send(peer, Append(self.term, after, self.term_at(after), entries, self.committed))
        ctx.set_timer("heartbeat", 100)

    def on_append(self, ctx: Context, src: NodeId, m: Append) -> None:
        self.observe(ctx, m.term)
        if m.term == self.term:
            self.votes = frozenset()
            ctx.set_timer("election", ELECTION_MS)
        if m.term < self.term or m.after > len(self.log) or self.term_at(m.after) != m.after_term:
            return ctx.send(src, Appended(self.term, False, self.committed))
        self.store(m)
        self.commit(ctx, min(m.committed, m.after + len(m.entries)))
        ctx.send(src, Appended(self.term, True, m.after + len(m.entries)))

    def store(self, m: Append) -> None:
        if self.log[m.after : m.after + len(m.entries)] != m.entries:
            self.log = self.log[: m.after] + m.entries

    def on_appended(self, ctx: Context, src: NodeId, m: Appended) -> None:
        self.observe(ctx, m.term)
        if m.term != self.term or not self.is_leader:
            return
        self.send_after = self.send_after.put(src, min(m.length, len(self.log)))
        if m.is_success:
            self.matched = self.matched.put(src, max(m.length, self.matched.get(src, 0)))
            copies = 1 + sum(length >= m.length for length in self.matched.values())
            if 2 * copies > len(self.replicas) and self.may_commit(m.length):
                self.commit(ctx, m.length)

    def may_commit(self, length: int) -> bool:
        return self.term_at(length) == self.term

    def commit(self, ctx: Context, length: int) -> None:
        for entry in self.log[self.committed : length]:
            self.committed += 1
            request = entry.request
            ctx.output(Decided(self.committed, repr(request).encode()))
            latest = self.responses.get(request.client, ClientResponse(0, ""))
            if self.is_new(request.number, latest.number):
                value = self.values.get(request.key, "")
                if request.operation == "append":
                    self.values = self.values.put(request.key, value + request.text)
                latest = ClientResponse(request.number, value)
                self.responses = self.responses.put(request.client, latest)
            if self.is_leader:
                ctx.send(request.client, latest)

    def is_new(self, number: int, latest: int) -> bool:
        return number > latest

    def observe(self, ctx: Context, term: int) -> None:
        if term > self.term:
            if self.is_leader:
                ctx.cancel_timer("heartbeat")
                ctx.set_timer("election", ELECTION_MS)
            self.term, self.voted_for = term, None
            self.is_leader, self.votes = False, frozenset()

    def term_at(self, length: int) -> int:
        return self.log[length - 1].term if length else 0

    def peers(self) -> list[NodeId]:
        return [replica for replica in self.replicas if replica != self.me]


class ReadsLocally(Replica):
    """A leader that has committed its whole log responds to reads without asking anyone."""

    def on_request(self, ctx: Context, src: NodeId, m: ClientRequest) -> None:
        if self.is_leader and m.operation == "read" and self.committed == len(self.log):
            ctx.send(m.client, ClientResponse(m.number, self.values.get(m.key, "")))
        else:
            super().on_request(ctx, src, m)


class VotesForTheLongerLog(Replica):
    """Logs are compared by their lengths, without the terms of their last entries."""

    def is_up_to_date(self, m: RequestVote) -> bool:
        return m.length >= len(self.log)


class AlwaysTruncates(Replica):
    """A delayed `Append` removes the later entries, which the follower has acknowledged."""

    def store(self, m: Append) -> None:
        self.log = self.log[: m.after] + m.entries


class CommitsEarlierTerms(Replica):
    """An entry of an earlier term is committed by counting its copies, as in figure 8."""

    def may_commit(self, length: int) -> bool:
        return True


class DetectsOnlyTheLatestDuplicate(Replica):
    """A delayed copy of a client's earlier request is applied again."""

    def is_new(self, number: int, latest: int) -> bool:
        return number != latest


WORLDS = LAB.solution(replica=Replica)
