"""A solution of the lab `paxos`: an acceptor responds to every request with its whole state.

Source: Chockler and Malkhi, Active Disk Paxos with Infinitely Many Processes, PODC 2002.
"""

from quorate.properties.consensus import Decided
from quorate.workbench import Actor, Ballot, Context, Map, Message, NodeId, Stable
from quorate.workbench.labs.paxos import LAB


class Read(Message, frozen=True):
    ballot: Ballot


class Write(Message, frozen=True):
    ballot: Ballot
    value: str


class State(Message, frozen=True):
    promised: Ballot
    written: Ballot
    value: str


class Proposer(Actor):
    acceptors: tuple[NodeId, ...]
    value: str
    round: Stable[int] = 0
    states: Map[NodeId, State] = Map()
    writing: str = ""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "retry")

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.round += 1
        self.states = Map()
        self.writing = ""
        ctx.broadcast(self.acceptors, Read(Ballot(self.round, self.me)))
        ctx.set_timer("retry", (100, 300))

    def on_state(self, ctx: Context, src: NodeId, m: State) -> None:
        ballot = Ballot(self.round, self.me)
        if m.promised != ballot:
            return
        if self.writing and m.written != ballot:
            return
        self.states = self.states.put(src, m)
        if len(self.states) > len(self.acceptors) // 2:
            self.advance(ctx, ballot)

    def advance(self, ctx: Context, ballot: Ballot) -> None:
        if self.writing:
            ctx.cancel_timer("retry")
            return ctx.output(Decided(self.writing))
        self.writing = max(self.states.values(), key=lambda each: each.written).value or self.value
        self.states = Map()
        ctx.broadcast(self.acceptors, Write(ballot, self.writing))


class Acceptor(Actor):
    acceptors: tuple[NodeId, ...]
    promised: Stable[Ballot] = Ballot()
    written: Stable[Ballot] = Ballot()
    value: Stable[str] = ""

    def on_read(self, ctx: Context, src: NodeId, m: Read) -> None:
        if m.ballot > self.promised:
            self.promised = m.ballot
        ctx.send(src, State(self.promised, self.written, self.value))

    def on_write(self, ctx: Context, src: NodeId, m: Write) -> None:
        if m.ballot >= self.promised:
            self.promised = m.ballot
            self.written = m.ballot
            self.value = m.value
        ctx.send(src, State(self.promised, self.written, self.value))


WORLDS = LAB.solution(proposer=Proposer, acceptor=Acceptor)
