"""A solution of the PBFT lab that differs from the catalogue's protocol wherever it can.

Nothing is signed: clients send their requests to all replicas. The primary votes like a backup,
each sender has one vote in each phase, and a replica needs no pre-prepare to follow a quorum. A
request may get two sequence numbers, and is then skipped at the second.
"""

from quorate.properties.ordering import Accepted, Executed, Prepared
from quorate.workbench import Actor, Context, Map, Message, NodeId
from quorate.workbench.labs.pbft import LAB

QUORUM = 3
FAULTS = 1


class Request(Message, frozen=True):
    operation: str


class Proposal(Message, frozen=True):
    seq: int
    client: NodeId
    operation: str


class Echo(Message, frozen=True):
    proposal: Proposal


class Ready(Message, frozen=True):
    proposal: Proposal


class Reply(Message, frozen=True):
    result: int


class Replica(Actor):
    replicas: tuple[NodeId, ...]
    clients: tuple[NodeId, ...]
    requests: Map[NodeId, str] = Map()
    proposals: Map[int, Proposal] = Map()
    echoes: Map[tuple[int, NodeId], Proposal] = Map()
    readies: Map[tuple[int, NodeId], Proposal] = Map()
    next_seq: int = 1
    served: tuple[NodeId, ...] = ()

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        if src not in self.clients or src in self.requests:
            return
        self.requests = self.requests.put(src, m.operation)
        if self.me == self.replicas[0]:
            proposal = Proposal(len(self.requests), src, m.operation)
            self.proposals = self.proposals.put(proposal.seq, proposal)
            ctx.broadcast(self.others(), proposal)
        self.echo(ctx)

    def on_proposal(self, ctx: Context, src: NodeId, m: Proposal) -> None:
        if src == self.replicas[0] and m.seq not in self.proposals:
            self.proposals = self.proposals.put(m.seq, m)
            self.echo(ctx)

    def echo(self, ctx: Context) -> None:
        for seq, proposal in self.proposals.items():
            is_requested = self.requests.get(proposal.client) == proposal.operation
            if is_requested and (seq, self.me) not in self.echoes:
                ctx.broadcast(self.others(), Echo(proposal))
                self.on_echo(ctx, self.me, Echo(proposal))

    def on_echo(self, ctx: Context, src: NodeId, m: Echo) -> None:
        seq = m.proposal.seq
        if src not in self.replicas or (seq, src) in self.echoes:
            return
        self.echoes = self.echoes.put((seq, src), m.proposal)
        if [*self.echoes.values()].count(m.proposal) == QUORUM:
            ctx.output(Prepared(seq, m.proposal.operation))
            ctx.broadcast(self.others(), Ready(m.proposal))
            self.on_ready(ctx, self.me, Ready(m.proposal))

    def on_ready(self, ctx: Context, src: NodeId, m: Ready) -> None:
        if src not in self.replicas or (m.proposal.seq, src) in self.readies:
            return
        self.readies = self.readies.put((m.proposal.seq, src), m.proposal)
        votes = [*self.readies.values()]
        for proposal in votes:  # in the order of sequence numbers
            if proposal.seq == self.next_seq and votes.count(proposal) >= QUORUM:
                self.next_seq += 1
                self.execute(ctx, proposal)

    def execute(self, ctx: Context, proposal: Proposal) -> None:
        if proposal.client not in self.served:
            self.served += (proposal.client,)
            ctx.output(Executed(proposal.seq, proposal.operation))
            ctx.send(proposal.client, Reply(len(self.served)))

    def others(self) -> list[NodeId]:
        return [name for name in self.replicas if name != self.me]


class Client(Actor):
    replicas: tuple[NodeId, ...]
    operation: str
    replies: frozenset[tuple[NodeId, int]] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.broadcast(self.replicas, Request(self.operation))

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        self.replies |= {(src, m.result)}
        if sum((name, m.result) in self.replies for name in self.replicas) > FAULTS:
            ctx.output(Accepted(m.result))


WORLDS = LAB.solution(replica=Replica, client=Client)
