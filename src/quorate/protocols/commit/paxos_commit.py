"""Paxos Commit: atomic commit that does not block when a coordinator fails.

All participants commit the transaction, or all abort it. Each participant's vote is decided by an
instance of Paxos of its own, so that any leader can find out and complete the outcome.

Source: Gray and Lamport, Consensus on Transaction Commit, TODS 31(1) 2006, sections 4 and 5.

Differences: one ballot covers all instances; acceptors do not answer lower ballots.
"""

from string import ascii_lowercase
from typing import Literal

import msgspec

from quorate.kernel import (
    Actor,
    Ballot,
    Context,
    Majority,
    Map,
    Message,
    NodeId,
    Stable,
    World,
    placed,
)
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.commit import Began, Decided, Outcome
from quorate.protocols import Protocol
from quorate.protocols.commit import gray_lamport_commit
from quorate.protocols.commit.gray_lamport_commit import NOTIFICATIONS, Inquire, Prepare

LEAD_MS = (50, 400)

# A set of participants: see Dynamic Paxos Commit.
Value = Literal["prepared", "aborted"] | tuple[NodeId, ...]
Values = tuple[tuple[NodeId, Value], ...]


class Vote(Message, frozen=True):
    """Participant → acceptors: prepared or aborted, at ballot 0 of its instance (phase 2a)."""

    value: Value


class Accepted(Message, frozen=True):
    """Acceptor → leader, participants: the values it has accepted in all instances (phase 2b)."""

    ballot: Ballot
    values: Values


class Lead(Message, frozen=True):
    """Leader → acceptors: asks for a promise not to accept lower ballots, in all instances (phase
    1a)."""

    ballot: Ballot


class Promise(Message, frozen=True):
    """Acceptor → leader: promises, and reports its votes (phase 1b)."""

    ballot: Ballot
    voted: Ballot
    votes: Values


class Accept(Message, frozen=True):
    """Leader → acceptors: asks them to accept a value in each instance (phase 2a)."""

    ballot: Ballot
    values: Values


class Transaction(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The participants, acceptors and leaders of a transaction, and its instances of Paxos."""

    participants: tuple[NodeId, ...]
    acceptors: Majority
    leaders: tuple[NodeId, ...]

    @property
    def instances(self) -> tuple[NodeId, ...]:
        return self.participants

    @property
    def asked(self) -> tuple[NodeId, ...]:
        """The f + 1 acceptors that suffice in a failure-free run."""
        return self.acceptors.nodes[: len(self.acceptors.nodes) // 2 + 1]

    def verdict(self, votes: Values) -> Outcome | None:
        """The outcome that these votes imply, or None: one aborted instance aborts all."""
        if "aborted" in dict(votes).values():
            return Outcome.ABORTED
        return Outcome.COMMITTED if len(votes) == len(self.instances) else None

    def concerned(self, votes: Values) -> tuple[NodeId, ...]:
        """The participants to inform of the outcome."""
        return self.participants

    def outcome(self, accepted: frozenset[tuple[NodeId, Values]]) -> Outcome | None:
        """The outcome implied by the votes of a quorum at one ballot, or None."""
        for votes in sorted({votes for _, votes in accepted}):
            if self.acceptors.won(frozenset(who for who, its in accepted if its == votes)):
                return self.verdict(votes)
        return None


class Participant(gray_lamport_commit.Participant, kw_only=True):
    """A resource manager (RM): the acceptors vote on whether it is prepared."""

    tx: Transaction
    accepted: frozenset[tuple[NodeId, Values]] = frozenset()

    def vote(self, ctx: Context, value: Value = "prepared") -> None:
        ctx.broadcast(self.tx.asked, Vote(value))
        if self.begins and self.prepared and self.coordinator:
            ctx.send(self.coordinator, Inquire())  # the leader then asks the others to prepare

    def abort(self, ctx: Context) -> None:
        # It never proposed "prepared", so that only "aborted" can be chosen in its instance.
        self.end(ctx, Outcome.ABORTED)
        self.vote(ctx, "aborted")

    def inquire(self, ctx: Context) -> None:
        ctx.broadcast(self.tx.leaders, Inquire())
        self.wait(ctx)

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        self.accepted |= {(src, m.values)}
        outcome = self.tx.outcome(self.accepted)
        if outcome is not None:
            self.end(ctx, outcome)


class Acceptor(Actor):
    """Votes in the instances of all participants together, once for each ballot."""

    tx: Transaction
    learners: tuple[NodeId, ...]
    promised: Stable[Ballot] = Ballot()  # otherwise it could break its promise
    ballot: Stable[Ballot] = Ballot()  # otherwise a new leader could prefer older votes
    votes: Stable[Values] = ()  # otherwise a new leader could miss a chosen value
    wanted: Values = ()

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        if self.promised != Ballot() or src in dict(self.wanted):
            return ctx.ignore("has left ballot 0, or knows this vote")
        self.wanted = tuple(sorted((*self.wanted, (src, m.value))))
        if self.tx.verdict(self.wanted) is not None:
            self.votes = self.wanted  # one forced write for all instances
            ctx.broadcast(self.learners, Accepted(Ballot(), self.votes))

    def on_lead(self, ctx: Context, src: NodeId, m: Lead) -> None:
        if m.ballot <= self.promised:
            return ctx.ignore("promised this or a higher ballot")
        self.promised = m.ballot
        ctx.send(src, Promise(m.ballot, self.ballot, self.votes))

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        if m.ballot < self.promised:
            return ctx.ignore("promised a higher ballot")
        self.promised = m.ballot
        self.ballot = m.ballot
        self.votes = m.values
        ctx.send(src, Accepted(m.ballot, m.values))


class Leader(Actor):
    """A transaction manager (TM): learns the outcome, and completes open instances at a higher
    ballot."""

    tx: Transaction
    rounds_max: int = 0
    round: Stable[int] = 0  # otherwise a restart could use one ballot for two sets of values
    inquiries: int = 0
    asking: bool = False
    promises: Map[NodeId, Promise] = Map()
    accepted: frozenset[tuple[NodeId, Values]] = frozenset()
    outcome: Outcome | None = None

    @property
    def ballot(self) -> Ballot:
        return Ballot(self.round, self.me) if self.round else Ballot()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Began(frozenset(self.tx.participants)))

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is not None:
            return ctx.send(src, NOTIFICATIONS[self.outcome])
        if self.inquiries == 2:
            return ctx.ignore("about to lead")  # otherwise many inquiries could delay it forever
        self.inquiries += 1
        if self.inquiries == 2:  # a participant has waited for long
            return ctx.set_timer("lead", LEAD_MS)
        ctx.broadcast(frozenset(self.tx.participants) - {src}, Prepare())

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.rounds_max and self.round >= self.rounds_max:
            return ctx.ignore("no rounds left")
        self.round += 1
        self.inquiries = 0
        self.asking = True
        self.promises = Map()
        self.accepted = frozenset()
        ctx.broadcast(self.tx.acceptors.nodes, Lead(self.ballot))

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        if m.ballot != self.ballot or not self.asking:
            return ctx.ignore("not the current ballot")
        self.promises = self.promises.put(src, m)
        if self.tx.acceptors.won(frozenset(self.promises.keys())):
            self.asking = False
            ctx.broadcast(self.tx.acceptors.nodes, Accept(m.ballot, self.values()))

    def values(self) -> Values:
        return tuple((instance, self.suitable(instance)) for instance in self.tx.instances)

    def suitable(self, instance: NodeId, free: Value = "aborted") -> Value:
        """The value with the highest ballot in the promises, or `free` if there is none."""
        reports = [(m.voted, dict(m.votes).get(instance)) for _, m in self.promises.sorted()]
        votes = [(ballot, value) for ballot, value in reports if value is not None]
        return max(votes)[1] if votes else free

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        if m.ballot != self.ballot or self.outcome is not None:
            return ctx.ignore("not the current ballot")
        self.accepted |= {(src, m.values)}
        self.outcome = self.tx.outcome(self.accepted)
        if self.outcome is not None:
            self.accepted = frozenset()
            ctx.cancel_timer("lead")
            ctx.output(Decided(self.outcome))
            ctx.broadcast(self.tx.concerned(m.values), NOTIFICATIONS[self.outcome])


PROPERTIES = gray_lamport_commit.PROPERTIES


def world(
    participants: int = 3,
    faults: int = 1,
    leaders: int = 2,
    rounds: int = 0,
    faster: bool = False,
    colocated: bool = False,
    apart: bool = False,
    spontaneous: bool = False,
) -> World:
    """Participants rm1…, acceptors a1…, leaders l1…, of which l1 leads ballot 0.

    a1 and l1 share a node, and so on; `colocated`: with rm1, rm2…; `apart`: each role has its own
    node. `faster`: acceptors send their votes to the participants. `rounds`: the maximum; 0:
    unlimited. `spontaneous`: all participants prepare without a request, not only rm1.
    """
    require_at_least(1, participants=participants, leaders=leaders)
    require_at_least(1, leaders=leaders)
    rms = tuple(f"rm{i}" for i in range(1, participants + 1))
    acceptors = tuple(f"a{i}" for i in range(1, 2 * faults + 2))
    leads = tuple(f"l{i}" for i in range(1, leaders + 1))
    tx = Transaction(rms, Majority(acceptors), leads)
    begins, told = (rms, "") if spontaneous else (rms[:1], leads[0])
    roles: list[Actor] = [Participant(rm, told, rm in begins, True, tx=tx) for rm in rms]
    roles += [Acceptor(name, tx, rms if faster else leads[:1]) for name in acceptors]
    roles += [Leader(name, tx, rounds) for name in leads]
    return world_of_roles(roles, rounds, colocated, apart)


def world_of_roles(roles: list[Actor], rounds: int, colocated: bool, apart: bool) -> World:
    """A world with these roles on their nodes, by the number in their names; a role without a
    number is on the first node."""

    def node_of(role: NodeId) -> NodeId:
        alone = apart or (role.startswith("rm") and not colocated)
        return role if alone else "n" + (role.lstrip(ascii_lowercase) or "1")

    return World(
        processes=placed(roles, node_of),
        properties=PROPERTIES,
        bounds=(f"each leader leads ballots 1 to {rounds}",) if rounds else (),
    )


def small(faults: int = 1, rounds: int = 1, faster: bool = False) -> World:
    """Two participants and one leader with few ballots, so that the checker can explore all
    states."""
    return world(2, faults, 1, rounds, faster, apart=True)


def cost(participants: int, faults: int, faster: bool, colocated: bool) -> Cost:
    """until all participants have ended"""
    return Cost(
        messages=3 * participants
        - 1
        + participants * faults * (1 + faster)
        + faults * (1 - faster)
        - colocated * (2 + faults * (1 + faster)),
        delays=5 - (faster or not faults) - colocated,
        forced_writes=participants + faults + 1,
        write_delays=3,
        spontaneous_write_delays=2,
        exceptions=cost_exceptions(participants, faults, faster) if colocated else {},
    )


def cost_exceptions(participants: int, faults: int, faster: bool) -> dict[str, int]:
    """Exceptions to the cost formula if there are fewer participants than acceptors that vote: some
    acceptors share no node with one. With two of each, the second also waits for fewer messages."""
    alone = max(0, faults + 1 - participants)
    sooner = (participants, faults, faster) == (2, 1, False)
    return {"messages": alone * (1 + faster), "delays": -sooner}


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links; 2f + 1 acceptors",
    quorum="all participants to commit; a majority of acceptors for each instance",
    roles=(Participant, Acceptor, Leader),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
)
