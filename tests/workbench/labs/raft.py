"""A solution of the lab `replicated_store` that shares nothing with the catalogue: Raft."""

from quorate.properties.log import Decided
from quorate.workbench import Actor, Context, Map, Message, NodeId, Stable
from quorate.workbench.labs.replicated_store import LAB, ClientRequest, ClientResponse

Entry = tuple[int, ClientRequest | None]


class RequestVote(Message, frozen=True):
    term: int
    last: tuple[int, int]


class Vote(Message, frozen=True):
    term: int


class Append(Message, frozen=True):
    term: int
    previous: tuple[int, int]
    entries: tuple[Entry, ...]
    commit: int


class Appended(Message, frozen=True):
    term: int
    success: bool
    index: int


class Replica(Actor):
    replicas: tuple[NodeId, ...]
    term: Stable[int] = 0
    voted_for: Stable[NodeId] = ""
    log: Stable[tuple[Entry, ...]] = ()
    role: str = "follower"
    votes: frozenset[NodeId] = frozenset()
    sent: Map[NodeId, int] = Map()
    matched: Map[NodeId, int] = Map()
    commit: int = 0
    values: Map[str, str] = Map()
    latest: Map[NodeId, ClientResponse] = Map()

    def others(self) -> tuple[NodeId, ...]:
        return tuple(node for node in self.replicas if node != self.me)

    def position(self, index: int) -> tuple[int, int]:
        return (self.log[index - 1][0] if index else 0), index

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", (300, 600))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.role == "leader":
            return self.replicate(ctx)
        self.term += 1
        self.role = "candidate"
        self.voted_for = self.me
        self.votes = frozenset({self.me})
        ctx.broadcast(self.others(), RequestVote(self.term, self.position(len(self.log))))
        ctx.set_timer("tick", (300, 600))

    def is_current(self, term: int) -> bool:
        if term > self.term:
            self.term = term
            self.role = "follower"
            self.voted_for = ""
        return term == self.term

    def on_request_vote(self, ctx: Context, src: NodeId, m: RequestVote) -> None:
        may_vote = self.is_current(m.term) and self.voted_for in ("", src)
        if may_vote and m.last >= self.position(len(self.log)):
            self.voted_for = src
            ctx.send(src, Vote(self.term))
            ctx.set_timer("tick", (300, 600))

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        if self.is_current(m.term) and self.role == "candidate":
            self.votes |= {src}
            if 2 * len(self.votes) > len(self.replicas):
                self.role = "leader"
                self.sent = Map.fromkeys(self.others(), len(self.log))
                self.matched = Map.fromkeys(self.others(), 0)
                self.log += ((self.term, None),)
                self.replicate(ctx)

    def replicate(self, ctx: Context) -> None:
        for node in self.others():
            index = self.sent[node]
            ctx.send(node, Append(self.term, self.position(index), self.log[index:], self.commit))
        ctx.set_timer("tick", 100)

    def on_request(self, ctx: Context, src: NodeId, m: ClientRequest) -> None:
        if self.role == "leader":
            self.log += ((self.term, m),)
            self.replicate(ctx)

    def on_append(self, ctx: Context, src: NodeId, m: Append) -> None:
        if not self.is_current(m.term):
            return ctx.send(src, Appended(self.term, False, 0))
        self.role = "follower"
        ctx.set_timer("tick", (300, 600))
        index = m.previous[1]
        if index > len(self.log) or self.position(index) != m.previous:
            return ctx.send(src, Appended(self.term, False, self.commit))
        end = index + len(m.entries)
        if self.log[index:end] != m.entries:
            self.log = self.log[:index] + m.entries
        ctx.send(src, Appended(self.term, True, end))
        self.apply(ctx, min(m.commit, end))

    def on_appended(self, ctx: Context, src: NodeId, m: Appended) -> None:
        if not self.is_current(m.term) or self.role != "leader":
            return
        self.sent = self.sent.put(src, m.index)
        if m.success:
            self.matched = self.matched.put(src, max(m.index, self.matched[src]))
            index = max(self.matched.values())  # with the leader, this is a majority of three
            if self.position(index)[0] == self.term:
                self.apply(ctx, index)

    def apply(self, ctx: Context, commit: int) -> None:
        while self.commit < commit:
            self.commit += 1
            m = self.log[self.commit - 1][1]
            ctx.output(Decided(self.commit, repr(m).encode()))
            if m is None:
                continue
            if m.client not in self.latest or m.number > self.latest[m.client].number:
                self.values = self.values.put(m.key, self.values.get(m.key, "") + m.text)
                response = ClientResponse(m.number, self.values[m.key])
                self.latest = self.latest.put(m.client, response)
            if self.role == "leader":
                ctx.send(m.client, self.latest[m.client])


WORLDS = LAB.solution(replica=Replica)
