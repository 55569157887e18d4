"""The normal case of PBFT (Castro and Liskov 1999, section 4.2), and five mistakes in it."""

import hashlib

from quorate.properties.ordering import Accepted, Executed, Prepared
from quorate.workbench import Actor, Context, Map, Message, NodeId, Signed
from quorate.workbench.labs.pbft import LAB

F = 1


class Operation(Message, frozen=True):
    name: str


class Request(Message, frozen=True):
    operation: Signed[Operation]


class PrePrepare(Message, frozen=True):
    seq: int
    digest: str
    operation: Signed[Operation]


class Prepare(Message, frozen=True):
    seq: int
    digest: str
    replica: NodeId


class Commit(Message, frozen=True):
    seq: int
    digest: str
    replica: NodeId


class Reply(Message, frozen=True):
    result: int


def digest_of(operation: Signed[Operation]) -> str:
    return hashlib.sha256(f"{operation.signer} {operation.content.name}".encode()).hexdigest()[:8]


class Replica(Actor):
    replicas: tuple[NodeId, ...]
    clients: tuple[NodeId, ...]
    proposals: Map[int, PrePrepare] = Map()
    prepares: frozenset[Prepare] = frozenset()
    commits: frozenset[Commit] = frozenset()
    prepared: frozenset[int] = frozenset()
    last_seq: int = 0
    executed: frozenset[str] = frozenset()

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        is_new = all(proposal.operation != m.operation for proposal in self.proposals.values())
        if self.me == self.replicas[0] and m.operation.signer in self.clients and is_new:
            proposal = PrePrepare(len(self.proposals) + 1, digest_of(m.operation), m.operation)
            self.proposals = self.proposals.put(proposal.seq, proposal)
            ctx.broadcast(self.peers(), proposal)

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if src == self.replicas[0] and m.seq not in self.proposals and self.is_valid(m):
            self.proposals = self.proposals.put(m.seq, m)
            ctx.broadcast(self.peers(), Prepare(m.seq, m.digest, self.me))
            self.on_prepare(ctx, self.me, Prepare(m.seq, m.digest, self.me))

    def is_valid(self, m: PrePrepare) -> bool:
        return m.operation.signer in self.clients and m.digest == digest_of(m.operation)

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if src == m.replica and src in self.preparers():
            self.prepares |= {m}
            self.advance(ctx, m.seq)

    def preparers(self) -> tuple[NodeId, ...]:
        return self.replicas[1:]

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        if src == m.replica and src in self.replicas:
            self.commits |= {m}
            self.advance(ctx, m.seq)

    def advance(self, ctx: Context, seq: int) -> None:
        proposal = self.proposals.get(seq)
        if proposal and seq not in self.prepared and self.count(self.prepares, seq) >= 2 * F:
            self.prepared |= {seq}
            self.commits |= {Commit(seq, proposal.digest, self.me)}
            ctx.output(Prepared(seq, proposal.operation.content.name))
            ctx.broadcast(self.peers(), Commit(seq, proposal.digest, self.me))
        while (due := self.last_seq + 1) in self.prepared and self.count(self.commits, due) > 2 * F:
            self.last_seq = due
            operation = self.proposals[due].operation
            if self.is_unexecuted(operation.content.name):
                self.executed |= {operation.content.name}
                ctx.output(Executed(due, operation.content.name))
                ctx.send(operation.signer, Reply(len(self.executed)))

    def is_unexecuted(self, name: str) -> bool:
        return name not in self.executed

    def count(self, votes: frozenset[Prepare] | frozenset[Commit], seq: int) -> int:
        return sum(vote.seq == seq and vote.digest == self.proposals[seq].digest for vote in votes)

    def peers(self) -> list[NodeId]:
        return [replica for replica in self.replicas if replica != self.me]


class Client(Actor):
    replicas: tuple[NodeId, ...]
    operation: str
    results: Map[NodeId, int] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.replicas[0], Request(ctx.sign(Operation(self.operation))))

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        if src in self.replicas and src not in self.results:
            self.results = self.results.put(src, m.result)
            if self.support(m.result) == F + 1:
                ctx.output(Accepted(m.result))

    def support(self, result: int) -> int:
        return list(self.results.values()).count(result)


class TrustsTheDigest(Replica):
    """A backup does not check that the digest belongs to the operation."""

    def is_valid(self, m: PrePrepare) -> bool:
        return m.operation.signer in self.clients


class AcceptsAnySigner(Replica):
    """A backup does not check that a client has signed the operation."""

    def is_valid(self, m: PrePrepare) -> bool:
        return m.digest == digest_of(m.operation)


class CountsThePrimaryTwice(Replica):
    """A prepare of the primary counts in addition to its pre-prepare."""

    def preparers(self) -> tuple[NodeId, ...]:
        return self.replicas


class LeavesDuplicatesToThePrimary(Replica):
    """An operation with two sequence numbers is executed twice."""

    def is_unexecuted(self, name: str) -> bool:
        return True


class CountsUnequalReplies(Client):
    """The second reply is accepted, whatever the first one said."""

    def support(self, result: int) -> int:
        return len(self.results)


WORLDS = LAB.solution(replica=Replica, client=Client)
