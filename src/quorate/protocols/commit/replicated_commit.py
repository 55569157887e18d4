"""Replicated two-phase commit: the coordinator's decision is chosen by Paxos.

Participants do not block when the coordinator fails: any leader can learn or complete its decision.
Spanner commits this way across its groups.

Source: Gray and Lamport, Consensus on Transaction Commit, TODS 31(1) 2006; Corbett et al., Spanner:
Google's Globally-Distributed Database, OSDI 2012, section 4.2.1.

Differences: one transaction, and so a log with one record; a coordinator that restarts leaves the
decision to a leader.
"""

from quorate.kernel import Actor, Context, Majority, NodeId, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.commit import Outcome
from quorate.protocols import Protocol
from quorate.protocols.commit import gray_lamport_commit, paxos_commit
from quorate.protocols.commit.gray_lamport_commit import AT_ONCE, Inquire
from quorate.protocols.commit.paxos_commit import Acceptor, Leader, Vote


class Transaction(paxos_commit.Transaction, frozen=True, cache_hash=True, gc=False):
    """A transaction with a single instance of Paxos, whose value is the coordinator's decision.

    The value "prepared" stands for commit.
    """

    coordinator: NodeId

    @property
    def instances(self) -> tuple[NodeId, ...]:
        return (self.coordinator,)


class Coordinator(gray_lamport_commit.Coordinator, kw_only=True):
    """A coordinator of two-phase commit that proposes its decision to the acceptors."""

    tx: Transaction
    outcome: Outcome | None = None  # the decision it proposes; a leader learns whether it is chosen
    is_restarted: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.is_restarted = recovered
        if not recovered:
            gray_lamport_commit.Coordinator.on_start(self, ctx, recovered)

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        # Before its crash, the coordinator may have proposed to abort. If late copies of the
        # participants' votes now made it propose to commit, ballot 0 would have two values, and two
        # leaders could learn different outcomes.
        if self.is_restarted:
            return ctx.ignore("may have decided before")
        gray_lamport_commit.Coordinator.decide(self, ctx, outcome)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer != "vote":
            return gray_lamport_commit.Coordinator.on_timer(self, ctx, timer)
        self.vote(ctx, self.tx.asked[:1])

    def tell(self, ctx: Context, outcome: Outcome) -> None:
        self.vote(ctx, self.tx.asked[1:])
        # A step of its own for the acceptor on this node: its write is concurrent with the others'.
        ctx.set_timer("vote", AT_ONCE)

    def vote(self, ctx: Context, acceptors: tuple[NodeId, ...]) -> None:
        commits = self.outcome is Outcome.COMMITTED
        ctx.broadcast(acceptors, Vote("prepared" if commits else "aborted"))


class Participant(gray_lamport_commit.Participant, kw_only=True):
    """A participant of two-phase commit that asks the leaders for the outcome."""

    leaders: tuple[NodeId, ...]

    def inquire(self, ctx: Context) -> None:
        ctx.broadcast(self.leaders, Inquire())
        self.wait(ctx)


PROPERTIES = gray_lamport_commit.PROPERTIES


def world(
    participants: int = 3,
    faults: int = 1,
    leaders: int = 2,
    rounds: int = 0,
    spontaneous: bool = False,
    colocated: bool = False,
    apart: bool = False,
) -> World:
    """Participants rm1…, coordinator tm, acceptors a1…, leaders l1…, of which l1 leads ballot 0.

    tm, a1 and l1 share a node, so do a2 and l2, and so on; `colocated`: with rm1, rm2…; `apart`:
    each role has its own node. `rounds`: the maximum; 0: unlimited. `spontaneous`: all participants
    prepare without a request.
    """
    require_at_least(1, participants=participants, leaders=leaders)
    rms = tuple(f"rm{i}" for i in range(1, participants + 1))
    leads = tuple(f"l{i}" for i in range(1, leaders + 1))
    tx = Transaction(rms, Majority(tuple(f"a{i}" for i in range(1, 2 * faults + 2))), leads, "tm")
    asked = frozenset() if spontaneous else frozenset(rms[1:])

    roles: list[Actor] = [Participant(rm, "tm", rm not in asked, True, leaders=leads) for rm in rms]
    roles += [Coordinator("tm", frozenset(rms), asked, tx=tx)]
    roles += [Acceptor(name, tx, leads[:1]) for name in tx.acceptors.nodes]
    roles += [Leader(name, tx, rounds) for name in leads]
    return paxos_commit.world_of_roles(roles, rounds, colocated, apart)


def small(participants: int = 2, faults: int = 1, leaders: int = 1, rounds: int = 1) -> World:
    """Few roles and ballots, so that the checker can explore all states."""
    return world(participants, faults, leaders, rounds, apart=True)


def cost(participants: int, faults: int, colocated: bool) -> Cost:
    """until all participants have ended"""
    return Cost(
        messages=3 * participants - 1 + 2 * faults - 2 * colocated,
        delays=(6 if faults else 4) - colocated,
        forced_writes=participants + faults + 1,
        write_delays=3,
        spontaneous_write_delays=2,
    )


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links; 2f + 1 acceptors",
    quorum="all participants to commit; a majority of acceptors for the decision",
    roles=(Coordinator, Participant, Acceptor, Leader),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
)
