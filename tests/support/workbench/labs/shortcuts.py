"""Solutions that avoid the task of their lab, and work as long as nothing goes wrong."""

from collections.abc import Mapping
from typing import NamedTuple

from quorate.kernel import Actor, Ballot, Context, Map, Message, NodeId, Stable, Timed, WorldMaker
from quorate.properties import commit, consensus, log, ordering
from quorate.properties.lease import Used, Written
from quorate.workbench.labs import find_lab
from quorate.workbench.labs.causal_multicast import Deliver as DeliverText
from quorate.workbench.labs.causal_multicast import Multicast
from quorate.workbench.labs.failure_detector import Suspect
from quorate.workbench.labs.reliable_link import Deliver, Submit
from quorate.workbench.labs.replicated_store import ClientRequest, ClientResponse


class Text(Message, frozen=True):
    text: str = ""


class Token(Message, frozen=True):
    token: Ballot


class OnceSender(Actor):
    receiver: NodeId

    def on_submit(self, ctx: Context, src: NodeId, m: Submit) -> None:
        ctx.send(self.receiver, Text(m.item))


class PlainReceiver(Actor):
    def on_text(self, ctx: Context, src: NodeId, m: Text) -> None:
        ctx.output(Deliver(src, m.text))


class Hermit(Actor):
    """Delivers only its own texts, which are always in causal order."""

    members: tuple[NodeId, ...]

    def on_multicast(self, ctx: Context, src: NodeId, m: Multicast) -> None:
        ctx.output(DeliverText(m.text))


class Pessimist(Actor):
    peers: tuple[NodeId, ...]

    def on_start(self, ctx: Context, recovered: bool) -> None:
        for peer in self.peers:
            ctx.output(Suspect(peer))


class IdleCoordinator(Actor):
    participants: tuple[NodeId, ...]


class Soloist(Actor):
    """Decides by its own vote."""

    coordinator: NodeId
    can_commit: bool

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(commit.Prepared())
        outcome = commit.Outcome.COMMITTED if self.can_commit else commit.Outcome.ABORTED
        ctx.output(commit.Decided(outcome))


class Petitioner(Actor):
    """Asks the first acceptor alone."""

    acceptors: tuple[NodeId, ...]
    value: str

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "retry")

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.send(self.acceptors[0], Text(self.value))
        ctx.set_timer("retry", 100)

    def on_text(self, ctx: Context, src: NodeId, m: Text) -> None:
        ctx.cancel_timer("retry")
        ctx.output(consensus.Decided(m.text))


class Dictator(Actor):
    acceptors: tuple[NodeId, ...]
    value: Stable[str] = ""

    def on_text(self, ctx: Context, src: NodeId, m: Text) -> None:
        self.value = self.value or m.text
        ctx.send(src, Text(self.value))


class SingleCopy(Actor):
    """The first replica keeps the only copy."""

    replicas: tuple[NodeId, ...]
    values: Stable[Map[str, str]] = Map()
    latest: Stable[Map[NodeId, ClientResponse]] = Map()

    def on_request(self, ctx: Context, src: NodeId, m: ClientRequest) -> None:
        if self.me != self.replicas[0]:
            return
        if m.number > self.latest.get(src, ClientResponse(0)).number:
            slot = sum(response.number for response in self.latest.values())
            ctx.output(log.Decided(slot, repr(m).encode()))
            self.values = self.values.put(m.key, self.values.get(m.key, "") + m.text)
            self.latest = self.latest.put(src, ClientResponse(m.number, self.values[m.key]))
        ctx.send(src, self.latest[src])


class LockClient(Timed):
    acceptors: tuple[NodeId, ...]
    resource: NodeId
    lease_ms: int
    token: Stable[Ballot] = Ballot()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_timer(ctx, "retry")

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.send(self.resource, Token(self.token) if self.token.round else Text())
        ctx.set_timer("retry", 100)

    def on_token(self, ctx: Context, src: NodeId, m: Token) -> None:
        if src == self.me:  # after the output, which a crash could otherwise swallow
            self.token = m.token
            ctx.send(self.resource, m)
        elif not self.token.round:
            ctx.output(Used(m.token))
            ctx.send(self.me, m)


class IdleAcceptor(Timed):
    term_ms: int


class EndlessLock(Actor):
    """The resource gives the lock to each client in turn, and waits for its write forever."""

    holder: Stable[NodeId] = ""
    served: Stable[frozenset[NodeId]] = frozenset()

    def on_text(self, ctx: Context, src: NodeId, m: Text) -> None:
        if src == self.me and m.text == self.holder:
            self.served |= {self.holder}
            self.holder = ""
        elif src not in (self.me, *self.served) and self.holder in ("", src):
            self.holder = src
            ctx.send(src, Token(Ballot(len(self.served) + 1, src)))

    def on_token(self, ctx: Context, src: NodeId, m: Token) -> None:
        if src == self.holder:
            ctx.output(Written(m.token))
            ctx.send(self.me, Text(src))


class Commander(Actor):
    lieutenants: tuple[NodeId, ...]
    order: str

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.broadcast(self.lieutenants, Text(self.order))


class Believer(Actor):
    """Obeys the commander, without asking what the others were told."""

    commander: NodeId
    lieutenants: tuple[NodeId, ...]
    round_ms: int
    order: str = "retreat"

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("round", self.round_ms)

    def on_text(self, ctx: Context, src: NodeId, m: Text) -> None:
        if src == self.commander:
            self.order = m.text

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.output(consensus.Decided(self.order))


class IdleReplica(Actor):
    replicas: tuple[NodeId, ...]
    clients: tuple[NodeId, ...]


class Guesser(Actor):
    """Accepts a result without asking any replica."""

    replicas: tuple[NodeId, ...]
    operation: str

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(ordering.Accepted(1))


class Shortcut(NamedTuple):
    """A solution, and a stage of its lab that it fails."""

    lab: str
    roles: tuple[type[Actor], ...]
    stage: str


SHORTCUTS = {
    "link without retries": Shortcut("reliable_link", (OnceSender, PlainReceiver), "loss"),
    "multicast to nobody": Shortcut("causal_multicast", (Hermit,), "no-faults"),
    "everybody is suspected": Shortcut("failure_detector", (Pessimist,), "no-faults"),
    "commit without votes": Shortcut("two_phase_commit", (IdleCoordinator, Soloist), "no-faults"),
    "one acceptor decides": Shortcut("paxos", (Petitioner, Dictator), "stops"),
    "a single copy": Shortcut("replicated_store", (SingleCopy,), "stops"),
    "lock without expiry": Shortcut("lease", (LockClient, IdleAcceptor, EndlessLock), "stops"),
    "lock without acceptors": Shortcut(
        "lease", (LockClient, IdleAcceptor, EndlessLock), "majority"
    ),
    "the commander is believed": Shortcut("generals", (Commander, Believer), "lies"),
    "results are guessed": Shortcut("pbft", (IdleReplica, Guesser), "no-faults"),
}


def solve_by_shortcut(name: str) -> Mapping[str, WorldMaker]:
    lab = find_lab(SHORTCUTS[name].lab)
    return lab.solution(**dict(zip(lab.roles, SHORTCUTS[name].roles, strict=True)))
