"""Raft as it is deployed, and six mistakes in it.

It has a pre-vote, an empty entry for each term, small batches, snapshots, and reads by ReadIndex.
Among three replicas, one response makes a majority.
Source: Ongaro, Consensus: Bridging Theory and Practice, 2014, chapters 5, 6 and 9.
"""

from quorate.properties.log import Decided
from quorate.workbench import Actor, Context, Map, Message, NodeId, Stable
from quorate.workbench.labs.replicated_store import LAB, ClientRequest, ClientResponse

Log = tuple[tuple[int, ClientRequest | None], ...]
BATCH = 4
SNAPSHOT_AFTER = 4
ELECTION_MS = (300, 600)


class Snapshot(Message, frozen=True):
    index: int = 0
    term: int = 0
    values: Map[str, str] = Map()
    numbers: Map[NodeId, int] = Map()


class RequestVote(Message, frozen=True):
    term: int
    last: tuple[int, int]
    is_pre_vote: bool


class Vote(Message, frozen=True):
    term: int
    is_pre_vote: bool


class Stale(Message, frozen=True):
    term: int


class Append(Message, frozen=True):
    term: int
    after: int
    after_term: int
    entries: Log
    committed: int
    read: int


class Install(Message, frozen=True):
    term: int
    snapshot: Snapshot


class Appended(Message, frozen=True):
    term: int
    is_success: bool
    index: int
    read: int


class Replica(Actor):
    replicas: tuple[NodeId, ...]
    term: Stable[int] = 0
    voted_for: Stable[NodeId] = ""
    log: Stable[Log] = ()
    snapshot: Stable[Snapshot] = Snapshot()
    role: str = "follower"
    committed: int = 0
    send_after: Map[NodeId, int] = Map()
    values: Map[str, str] = Map()
    numbers: Map[NodeId, int] = Map()
    last_read: int = 0
    confirmed_read: int = 0
    reads: Map[NodeId, tuple[int, ClientRequest]] = Map()

    def peers(self) -> list[NodeId]:
        return [replica for replica in self.replicas if replica != self.me]

    def end(self) -> int:
        return self.snapshot.index + len(self.log)

    def term_at(self, index: int) -> int:
        offset = index - self.snapshot.index
        return self.log[offset - 1][0] if offset else self.snapshot.term

    def last(self) -> tuple[int, int]:
        return self.term_at(self.end()), self.end()

    def has(self, index: int, term: int) -> bool:
        return index <= self.end() and self.term_at(index) == term

    def load(self, snapshot: Snapshot) -> None:
        self.snapshot, self.committed = snapshot, snapshot.index
        self.values, self.numbers = snapshot.values, snapshot.numbers

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.load(self.snapshot)
        ctx.set_timer("tick", ELECTION_MS)

    def observe(self, ctx: Context, term: int) -> None:
        if term > self.term:
            if self.role == "leader":
                ctx.set_timer("tick", ELECTION_MS)
            self.term, self.voted_for, self.role, self.reads = term, "", "follower", Map()

    def on_stale(self, ctx: Context, src: NodeId, m: Stale) -> None:
        self.observe(ctx, m.term)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.role == "leader":
            return self.replicate(ctx)
        self.role = "pre-candidate"
        ctx.broadcast(self.peers(), RequestVote(self.term + 1, self.last(), True))
        ctx.set_timer("tick", ELECTION_MS)

    def on_request_vote(self, ctx: Context, src: NodeId, m: RequestVote) -> None:
        if m.term < self.term + m.is_pre_vote:
            return ctx.send(src, Stale(self.term))
        if m.is_pre_vote:
            if self.is_up_to_date(m):
                ctx.send(src, Vote(m.term, True))
            return
        self.observe(ctx, m.term)
        if self.voted_for in ("", src) and self.is_up_to_date(m):
            self.voted_for = src
            ctx.send(src, Vote(m.term, False))
            ctx.set_timer("tick", ELECTION_MS)

    def is_up_to_date(self, m: RequestVote) -> bool:
        return m.last >= self.last()

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        if self.role == "pre-candidate" and m.is_pre_vote and m.term == self.term + 1:
            self.term, self.voted_for, self.role = m.term, self.me, "candidate"
            ctx.broadcast(self.peers(), RequestVote(self.term, self.last(), False))
        elif self.role == "candidate" and not m.is_pre_vote and m.term == self.term:
            self.role, self.send_after = "leader", Map.fromkeys(self.peers(), self.end())
            self.log += ((self.term, None),)
            self.replicate(ctx)

    def replicate(self, ctx: Context) -> None:
        for peer in self.peers():
            self.send_batch(ctx, peer)
        ctx.set_timer("tick", 80)

    def send_batch(self, ctx: Context, peer: NodeId) -> None:
        after = self.send_after[peer]
        offset = after - self.snapshot.index
        if offset < 0:
            return ctx.send(peer, Install(self.term, self.snapshot))
        batch, after_term = self.log[offset : offset + BATCH], self.term_at(after)
        ctx.send(peer, Append(self.term, after, after_term, batch, self.committed, self.last_read))

    def on_request(self, ctx: Context, src: NodeId, m: ClientRequest) -> None:
        if self.role != "leader":
            return
        if m.operation == "read":
            self.last_read += 1
            self.reads = self.reads.put(m.client, (self.last_read, m))
        else:
            self.log += ((self.term, m),)
        self.replicate(ctx)

    def follows(self, ctx: Context, src: NodeId, term: int) -> bool:
        self.observe(ctx, term)
        if term < self.term:
            ctx.send(src, Stale(self.term))
            return False
        self.role = "follower"
        ctx.set_timer("tick", ELECTION_MS)
        return True

    def on_install(self, ctx: Context, src: NodeId, m: Install) -> None:
        if not self.follows(ctx, src, m.term):
            return
        index = m.snapshot.index
        if index > self.committed:
            fits = self.has(index, m.snapshot.term)
            self.log = self.log[index - self.snapshot.index :] if fits else ()
            self.load(m.snapshot)
        ctx.send(src, Appended(self.term, True, index, 0))

    def on_append(self, ctx: Context, src: NodeId, m: Append) -> None:
        if not self.follows(ctx, src, m.term):
            return
        if m.after < self.snapshot.index:
            return ctx.send(src, Appended(self.term, True, self.snapshot.index, m.read))
        if not self.has(m.after, m.after_term):
            return ctx.send(src, Appended(self.term, False, self.committed, m.read))
        for index, entry in enumerate(m.entries, m.after + 1):
            if not self.has(index, entry[0]):
                self.log = (*self.log[: index - self.snapshot.index - 1], entry)
        matched = m.after + len(m.entries)
        self.commit(ctx, min(m.committed, matched))
        ctx.send(src, Appended(self.term, True, matched, m.read))

    def on_appended(self, ctx: Context, src: NodeId, m: Appended) -> None:
        if self.role != "leader" or m.term != self.term:
            return
        index, before = min(m.index, self.end()), self.send_after[src]
        self.send_after = self.send_after.put(src, max(before, index) if m.is_success else index)
        if m.is_success and index > self.committed and self.may_commit(index):
            self.commit(ctx, index)
        if before != self.send_after[src] < self.end():
            self.send_batch(ctx, src)
        self.confirmed_read = max(self.confirmed_read, m.read)
        for number, request in self.reads.values():
            if self.may_read(number):
                value = self.values.get(request.key, "")
                ctx.send(request.client, ClientResponse(request.number, value))
                self.reads = self.reads.drop([request.client])

    def may_commit(self, index: int) -> bool:
        return self.term_at(index) == self.term

    def may_read(self, number: int) -> bool:
        return number <= self.confirmed_read and self.term_at(self.committed) == self.term

    def commit(self, ctx: Context, index: int) -> None:
        while self.committed < index:
            _, request = self.log[self.committed - self.snapshot.index]
            self.committed += 1
            ctx.output(Decided(self.committed, repr(request).encode()))
            if request is not None:
                self.apply(ctx, request)
        if (applied := self.committed - self.snapshot.index) >= SNAPSHOT_AFTER:
            term = self.term_at(self.committed)
            self.log = self.log[applied:]
            self.snapshot = Snapshot(self.committed, term, self.values, self.numbers)

    def apply(self, ctx: Context, m: ClientRequest) -> None:
        if m.number > self.numbers.get(m.client, 0):
            self.values = self.values.put(m.key, self.values.get(m.key, "") + m.text)
            self.numbers = self.numbers.put(m.client, m.number)
        if self.role == "leader":
            ctx.send(m.client, ClientResponse(m.number))


class CommitsEarlierTerms(Replica):
    """A full batch of an earlier term is committed by counting its copies, as in figure 8."""

    def may_commit(self, index: int) -> bool:
        return True


class DiscardsItsLogAtASnapshot(Replica):
    """A snapshot also replaces the later entries, which the follower has acknowledged."""

    def on_install(self, ctx: Context, src: NodeId, m: Install) -> None:
        before = self.snapshot
        super().on_install(ctx, src, m)
        if self.snapshot != before:
            self.log = ()


class CountsAPreVote(Replica):
    """A candidate counts a delayed pre-vote as a vote."""

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        super().on_vote(ctx, src, Vote(m.term, m.is_pre_vote and self.role != "candidate"))


class CountsOldAcknowledgements(Replica):
    """A leader counts an acknowledgement from one of its earlier terms."""

    def on_appended(self, ctx: Context, src: NodeId, m: Appended) -> None:
        super().on_appended(ctx, src, Appended(self.term, m.is_success, m.index, m.read))


class ComparesLogsOnlyInThePreVote(Replica):
    """The real vote does not compare the logs again, although they may have grown."""

    def is_up_to_date(self, m: RequestVote) -> bool:
        return not m.is_pre_vote or super().is_up_to_date(m)


class ReadsAfterAnyAcknowledgement(Replica):
    """An acknowledgement that was sent before a read began confirms that read."""

    def may_read(self, number: int) -> bool:
        return super().may_read(0)


WORLDS = LAB.solution(replica=Replica)
