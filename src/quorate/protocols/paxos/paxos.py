"""Paxos: consensus on a single value, although nodes crash and messages are lost.

The learners learn one of the values proposed, and all the same one. Proposers compete by ballots; a
value accepted by a majority is chosen and never changes.

Source: Lamport, Paxos Made Simple, SIGACT News 32(4) 2001, sections 2.2 and 2.3.

Differences: acceptances are sent to the proposer, which informs the learners.
"""

import enum

import msgspec

from quorate.kernel import (
    Actor,
    Ballot,
    Context,
    Flexible,
    GlobalState,
    Majority,
    Message,
    Network,
    NodeId,
    Process,
    QuorumSystem,
    Stable,
    Threshold,
    World,
    always,
)
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.consensus import (
    Decided,
    Proposed,
    agreement,
    decision,
    termination,
    validity,
)
from quorate.protocols import Protocol

RETRY_MS = (150, 300)


class Vote(msgspec.Struct, frozen=True, order=True, cache_hash=True, gc=False):
    """A value accepted at a ballot."""

    ballot: Ballot
    value: str


class Prepare(Message, frozen=True):
    """Proposer → acceptors: asks for a promise not to accept lower ballots (phase 1a)."""

    ballot: Ballot


class Promise(Message, frozen=True):
    """Acceptor → proposer: promises, and reports its last vote (phase 1b)."""

    ballot: Ballot
    vote: Vote | None


class Accept(Message, frozen=True):
    """Proposer → acceptors: asks them to accept a value (phase 2a)."""

    ballot: Ballot
    value: str


class Accepted(Message, frozen=True):
    """Acceptor → proposer: has accepted the value (phase 2b)."""

    ballot: Ballot


class Nack(Message, frozen=True):
    """Acceptor → proposer: refuses, since it promised a higher ballot."""

    ballot: Ballot
    promised: Ballot


class Success(Message, frozen=True):
    """Proposer → learners: the chosen value."""

    value: str


class Acceptor(Actor):
    """Promises and accepts, and remembers the highest ballot promised and its last vote."""

    promised: Stable[Ballot] = Ballot()  # otherwise it could break its promise
    vote: Stable[Vote | None] = None  # otherwise a later round could miss a chosen value

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if m.ballot == self.promised:
            return ctx.ignore("already promised")
        if m.ballot < self.promised:
            return ctx.send(src, Nack(m.ballot, self.promised))
        self.promised = m.ballot
        ctx.send(src, Promise(m.ballot, self.vote))

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        # "unless it has already responded to a prepare request having a number greater than n"
        if m.ballot < self.promised:
            return ctx.send(src, Nack(m.ballot, self.promised))
        self.promised = m.ballot
        self.vote = Vote(m.ballot, m.value)
        ctx.send(src, Accepted(m.ballot))


class Phase(enum.Enum):
    """The phase of a proposer's round."""

    IDLE = "idle"
    PREPARING = "preparing"
    ACCEPTING = "accepting"
    DONE = "done"


class Proposer(Actor):
    """Runs rounds until one succeeds. Competing proposers are safe, but may prevent each other's
    progress."""

    quorums: Flexible
    learners: tuple[NodeId, ...]
    value: str
    rounds_max: int
    round: Stable[int] = 0  # otherwise a restarted proposer could use one ballot for two values
    phase: Phase = Phase.IDLE
    promises: frozenset[tuple[NodeId, Vote | None]] = frozenset()
    proposal: str = ""  # the value in its Accept; it is chosen only once a quorum has voted for it
    accepted: frozenset[NodeId] = frozenset()
    refused: int = 0  # the highest round that a Nack has reported
    retry_ms: tuple[int, int] = RETRY_MS

    @property
    def ballot(self) -> Ballot:
        return Ballot(self.round, self.me)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Proposed(self.value))
        self.prepare(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.phase is Phase.DONE:
            self.tell(ctx)
        else:
            self.prepare(ctx)

    def prepare(self, ctx: Context) -> None:
        """Start phase 1 in a round above any that this proposer has used or seen in a `Nack`."""
        round = max(self.round, self.refused) + 1
        if self.rounds_max and round > self.rounds_max:
            return ctx.ignore("no rounds left")
        self.round = round
        self.phase = Phase.PREPARING
        self.promises = frozenset()
        self.accepted = frozenset()
        ctx.broadcast(self.quorums.phase1.nodes, Prepare(self.ballot))
        if round != self.rounds_max:
            ctx.set_timer("retry", self.retry_ms)

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        if m.ballot != self.ballot or self.phase is not Phase.PREPARING:
            return ctx.ignore("not the current round")
        self.promises |= {(src, m.vote)}
        if not self.quorums.phase1.won(frozenset(node for node, _ in self.promises)):
            return
        # "the value of the highest-numbered proposal among the responses,
        # or is any value if the responses reported no proposals"
        votes = [vote for _, vote in self.promises if vote is not None]
        self.proposal = max(votes).value if votes else self.value
        self.phase = Phase.ACCEPTING
        self.promises = frozenset()
        ctx.broadcast(self.quorums.phase2.nodes, Accept(self.ballot, self.proposal))

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        if m.ballot != self.ballot or self.phase is not Phase.ACCEPTING:
            return ctx.ignore("not the current round")
        self.accepted |= {src}
        if self.quorums.phase2.won(self.accepted):
            self.phase = Phase.DONE
            self.accepted = frozenset()
            ctx.output(Decided(self.proposal))
            self.tell(ctx)

    def tell(self, ctx: Context) -> None:
        """Send the chosen value to the learners, repeatedly, since messages may be lost."""
        ctx.broadcast(self.learners, Success(self.proposal))
        ctx.set_timer("retry", self.retry_ms)

    def on_nack(self, ctx: Context, src: NodeId, m: Nack) -> None:
        if m.ballot != self.ballot or self.phase is Phase.DONE:
            return ctx.ignore("not the current round")
        self.refused = max(self.refused, m.promised.round)


class Latecomer(Proposer):
    """A proposer that starts at any time, to test that a chosen value does not change."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("begin", RETRY_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "begin":
            return Proposer.on_start(self, ctx, recovered=False)
        Proposer.on_timer(self, ctx, timer)


class Learner(Actor):
    """Learns the chosen value."""

    decided: str | None = None

    def on_success(self, ctx: Context, src: NodeId, m: Success) -> None:
        if self.decided is not None:
            return ctx.ignore("already decided")
        self.decided = m.value
        ctx.output(Decided(m.value))


PROPERTIES = (agreement, validity, decision, termination)


def world(
    proposers: int = 2,
    acceptors: int = 3,
    rounds: int = 0,
    crashes: int = 0,
    learners: int = 1,
    thrifty: bool = False,
    retry_ms: int = RETRY_MS[0],
) -> World:
    """Proposers p1…, acceptors a1… and learners l1…, each on a node of its own.

    `rounds` is the highest round, and 0 means no limit. With `thrifty`, each proposer asks only one
    majority of the acceptors. The timeout of a round is between `retry_ms` and twice that.
    """
    require_at_least(1, proposers=proposers, acceptors=acceptors)
    acceptor_names = tuple(f"a{i}" for i in range(1, acceptors + 1))
    learner_names = tuple(f"l{i}" for i in range(1, learners + 1))
    proposer_roles = []
    for i in range(proposers):
        asked: QuorumSystem = Majority(acceptor_names)
        if thrifty:
            first = i % acceptors
            rotated = acceptor_names[first:] + acceptor_names[:first]
            majority = acceptors // 2 + 1
            asked = Threshold(rotated[:majority], majority)
        quorums = Flexible(asked, asked)
        retry = (retry_ms, 2 * retry_ms)
        proposer_roles.append(
            Proposer(f"p{i + 1}", quorums, learner_names, f"v{i + 1}", rounds, retry_ms=retry)
        )
    interchangeable = () if thrifty else (acceptor_names, learner_names)
    return World(
        processes=(*proposer_roles, *map(Acceptor, acceptor_names), *map(Learner, learner_names)),
        properties=PROPERTIES,
        crashes=crashes,
        crashable=frozenset(acceptor_names) | {proposer.me for proposer in proposer_roles},
        bounds=(f"no proposer starts a round after round {rounds}",) if rounds else (),
        symmetry=tuple(tuple((name,) for name in names) for names in interchangeable),
        bounded=_ran_out if rounds else None,
        rounds=frozenset({"round", "refused"}),
    )


def _ran_out(state: GlobalState) -> bool:
    """Return whether a proposer has reached its last round without a decision."""
    leads = state.roles(Proposer)
    return any(p.round == p.rounds_max and p.phase is not Phase.DONE for p in leads)


def duel(proposers: int = 2, acceptors: int = 3) -> World:
    """Proposers that may prevent each other's progress forever, over reliable links; each asks one
    majority."""
    rivals = world(proposers, acceptors, thrifty=True)
    return msgspec.structs.replace(rivals, network=Network.MULTISET)


def small(
    proposers: int = 2,
    acceptors: int = 3,
    rounds: int = 1,
    crashes: int = 0,
    learners: int = 1,
    thrifty: bool = False,
) -> World:
    """Few rounds, so that the checker can explore all states."""
    return world(proposers, acceptors, rounds, crashes, learners, thrifty)


def colocated(nodes: int = 3, proposers: int = 2, rounds: int = 0, crashes: int = 0) -> World:
    """Nodes n1…, each with an acceptor and a learner; the first `proposers` also have a
    proposer."""
    apart = world(proposers, nodes, rounds, crashes, nodes)
    processes = []
    for i in range(1, nodes + 1):
        names = (f"p{i}", f"a{i}", f"l{i}")
        processes.append(Process(f"n{i}", tuple(a for a in apart.processes if a.me in names)))
    return World(
        processes=tuple(processes),
        properties=PROPERTIES,
        crashes=crashes,
        bounds=apart.bounds,
        bounded=apart.bounded,
        rounds=apart.rounds,
    )


def flexible(
    proposers: int = 2, acceptors: int = 3, phase1: int = 3, phase2: int = 1, rounds: int = 1
) -> World:
    """Flexible quorums: `phase1` promises and `phase2` acceptances (Howard, Malkhi and Spiegelman
    2016).

    Safe if each quorum of phase 1 intersects each of phase 2: phase1 + phase2 > acceptors.
    """
    base = small(proposers, acceptors, rounds)
    for process in base.processes:
        if isinstance(process, Proposer):
            names = process.quorums.phase1.nodes
            process.quorums = Flexible(Threshold(names, phase1), Threshold(names, phase2))
    return base


def _chosen_permanently(state: GlobalState) -> bool:
    """Return whether all decisions and later ballots keep a value that a majority voted for."""
    acceptors = list(state.roles(Acceptor))
    votes = [acceptor.vote for acceptor in acceptors if acceptor.vote is not None]
    for vote in votes:
        if 2 * votes.count(vote) > len(acceptors):
            later = {other.value for other in votes if other.ballot > vote.ballot}
            later |= {output.value for _, output in state.outputs(Decided)}
            for lead in state.roles(Proposer):
                if lead.phase is Phase.ACCEPTING and lead.ballot > vote.ballot:
                    later.add(lead.proposal)
            if later - {vote.value}:
                return False
    return True


dynamic_uniformity = always("dynamic uniformity", _chosen_permanently, reads_actors=True)
"""A value accepted by a majority is kept by all later rounds and decisions, whatever crashes."""


def uniform(proposers: int = 2, acceptors: int = 3, rounds: int = 1, crashes: int = 1) -> World:
    """The small world with the property of dynamic uniformity."""
    base = small(proposers, acceptors, rounds, crashes, learners=0)
    return msgspec.structs.replace(base, properties=(dynamic_uniformity, *PROPERTIES[:-1]))


def late(acceptors: int = 3) -> World:
    """Proposer p1 with one round, and p2, which starts its only round at any later time or
    never."""
    base = small(2, acceptors, learners=0)
    first, second = base.processes[:2]
    comer = Latecomer(**msgspec.structs.asdict(second))
    return msgspec.structs.replace(
        base,
        processes=(first, comer, *base.processes[2:]),
        bounds=("p1 and p2 lead one round each",),
        bounded=lambda state: any(comer.round for comer in state.roles(Latecomer)),
    )


def cost(acceptors: int, learners: int) -> Cost:
    """until all learners know"""
    return Cost(
        messages=4 * acceptors + learners, delays=5, forced_writes=2 * acceptors + 1, write_delays=3
    )


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links; n = 2f + 1 acceptors",
    quorum=(
        "a majority of acceptors, or flexible quorums: each of phase 1 intersects each of phase 2"
    ),
    roles=(Proposer, Acceptor, Learner, Latecomer),
    properties=PROPERTIES,
    worlds={
        "main": world,
        "small": small,
        "colocated": colocated,
        "duel": duel,
        "flexible": flexible,
        "uniform": uniform,
        "late": late,
    },
    simulated=("main", "colocated"),
    cost=cost,
    failure_free={"proposers": 1},
)
