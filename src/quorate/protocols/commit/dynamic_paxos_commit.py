"""Dynamic Paxos Commit: Paxos Commit whose set of participants is decided as well.

Participants join a transaction while it runs. The registrar has one more instance of Paxos, which
decides who joined.

Source: Gray and Lamport, Consensus on Transaction Commit, TODS 31(1) 2006, section 6.

Differences: the registrar starts the commit when the first participant is prepared; one ballot
covers all instances; a participant that cannot tell whether it joined before a crash aborts.
"""

from quorate.kernel import Actor, Context, Majority, Message, NodeId, Stable, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.commit import Began, Outcome
from quorate.protocols import Protocol
from quorate.protocols.commit import gray_lamport_commit, paxos_commit
from quorate.protocols.commit.gray_lamport_commit import INQUIRE_MS, Abort, Commit, Inquire, Prepare
from quorate.protocols.commit.paxos_commit import Accepted, Acceptor, Values, Vote

WORKS_MS = (20, 50)


class Join(Message, frozen=True):
    """Participant → registrar: asks to join the transaction."""


class Joined(Message, frozen=True):
    """Registrar → participant: it has joined."""


class Closed(Message, frozen=True):
    """Registrar → participant: too late to join."""


class Transaction(paxos_commit.Transaction, frozen=True, cache_hash=True, gc=False):
    """The descriptor of a transaction, known in advance: not its participants.

    The registrar's instance decides the set of participants; the empty set aborts.
    """

    registrar: NodeId

    def concerned(self, votes: Values) -> tuple[NodeId, ...]:
        """The participants decided by the registrar's instance."""
        members = dict(votes).get(self.registrar, ())
        assert isinstance(members, tuple)
        return members

    def verdict(self, votes: Values) -> Outcome | None:
        known = dict(votes)
        if self.registrar not in known:
            return None
        wanted = [known.get(participant) for participant in self.concerned(votes)]
        if not wanted or "aborted" in wanted:
            return Outcome.ABORTED
        return None if None in wanted else Outcome.COMMITTED


class Registrar(Actor):
    """Registers participants until one is prepared, then proposes the set of them."""

    tx: Transaction
    joined: frozenset[NodeId] = frozenset()
    members: Stable[tuple[NodeId, ...] | None] = None  # otherwise it could propose another set

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:  # the participants that had joined are forgotten, so that the set is empty
            self.close(ctx, self.members or ())

    def on_join(self, ctx: Context, src: NodeId, m: Join) -> None:
        if self.members is None:
            self.joined |= {src}
            ctx.output(Began(frozenset({src})))
        if src in self.joined or src in (self.members or ()):
            return ctx.send(src, Joined())
        ctx.send(src, Closed() if self.members else Abort())

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.members is not None:
            return ctx.ignore("already closed")
        self.close(ctx, tuple(sorted(self.joined)))
        ctx.broadcast(self.joined - {src}, Prepare())

    def close(self, ctx: Context, members: tuple[NodeId, ...]) -> None:
        self.members = members
        ctx.output(Began(frozenset(members)))
        ctx.broadcast(self.tx.asked, Vote(members))


class Participant(paxos_commit.Participant):
    """A participant of Paxos Commit that joins first."""

    lost: bool = False  # its work may have been lost in a crash
    joined: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.prepared:
            return paxos_commit.Participant.on_start(self, ctx, recovered)
        self.lost = recovered
        self.join(ctx)

    def join(self, ctx: Context) -> None:
        ctx.send(self.coordinator, Join())
        ctx.set_timer("join", INQUIRE_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "join":
            return self.join(ctx)
        paxos_commit.Participant.on_timer(self, ctx, timer)

    def on_joined(self, ctx: Context, src: NodeId, m: Joined) -> None:
        if self.joined or self.prepared or self.outcome is not None:
            return ctx.ignore("knows that it has joined")
        self.joined = True
        ctx.cancel_timer("join")
        # Works, or aborts if its work is lost.
        paxos_commit.Participant.on_start(self, ctx, self.lost)
        if self.begins and self.outcome is None:
            ctx.set_timer("prepare", WORKS_MS)  # leaves others time to join

    def on_closed(self, ctx: Context, src: NodeId, m: Closed) -> None:
        ctx.cancel_timer("join")

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if not (self.joined or self.prepared):
            return ctx.ignore("does not know that it has joined")
        paxos_commit.Participant.on_prepare(self, ctx, src, m)

    def end(self, ctx: Context, outcome: Outcome) -> None:
        ctx.cancel_timer("join")
        paxos_commit.Participant.end(self, ctx, outcome)


class Leader(paxos_commit.Leader):
    """A leader of Paxos Commit that completes the registrar's instance before the others."""

    tx: Transaction

    def on_start(self, ctx: Context, recovered: bool) -> None:
        pass  # the participants are not known yet

    def values(self) -> Values:
        registered = (self.tx.registrar, self.suitable(self.tx.registrar, free=()))
        members = self.tx.concerned((registered,))
        return (registered, *((member, self.suitable(member)) for member in members))


PROPERTIES = gray_lamport_commit.PROPERTIES


def world(
    participants: int = 3,
    faults: int = 1,
    leaders: int = 2,
    rounds: int = 0,
    colocated: bool = False,
    apart: bool = False,
) -> World:
    """Participants rm1…, which join at registrar reg; acceptors a1…, leaders l1…, as in Paxos
    Commit. rm1 is the first to finish its work.

    reg, a1 and l1 share a node, so do a2 and l2, and so on; `colocated`: with rm1, rm2…; `apart`:
    each role has its own node. `rounds`: the maximum; 0: unlimited.
    """
    require_at_least(1, participants=participants, leaders=leaders)
    rms = tuple(f"rm{i}" for i in range(1, participants + 1))
    leads = tuple(f"l{i}" for i in range(1, leaders + 1))
    tx = Transaction((), Majority(tuple(f"a{i}" for i in range(1, 2 * faults + 2))), leads, "reg")

    roles: list[Actor] = [Participant(rm, "reg", rm == "rm1", True, tx=tx) for rm in rms]
    roles += [Registrar("reg", tx)]
    roles += [Acceptor(name, tx, leads[:1]) for name in tx.acceptors.nodes]
    roles += [Leader(name, tx, rounds) for name in leads]
    return paxos_commit.world_of_roles(roles, rounds, colocated, apart)


def small(participants: int = 2, faults: int = 0, leaders: int = 1, rounds: int = 1) -> World:
    """Few roles and ballots, so that the checker can explore all states."""
    return world(participants, faults, leaders, rounds, apart=True)


def cost(participants: int, faults: int, colocated: bool) -> Cost:
    """once one is prepared, until all participants have ended"""
    return Cost(
        messages=(3 + faults) * participants - 1 + 2 * faults - colocated * (2 + 2 * faults),
        delays=5 - (not faults) - colocated,
        forced_writes=participants + faults + 2,
        write_delays=4 - colocated,
        counted=(Prepare, Vote, Accepted, Commit, Inquire),
        exceptions=_cost_exceptions(participants, faults) if colocated else {},
    )


def _cost_exceptions(participants: int, faults: int) -> dict[str, int]:
    """The exceptions of Paxos Commit; the registrar also votes, so that twice as many messages
    differ."""
    found = paxos_commit.cost_exceptions(participants, faults, faster=False)
    return {**found, "messages": 2 * found["messages"]}


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links; 2f + 1 acceptors",
    quorum="all that joined, to commit; a majority of acceptors for each instance",
    roles=(Registrar, Participant, Acceptor, Leader),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
)
