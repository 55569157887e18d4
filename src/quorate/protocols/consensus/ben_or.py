"""Ben-Or: randomized consensus, without clocks, leaders or failure detectors.

The nodes decide one of two values. In each round they report their values, propose the one that a
majority reported, and flip a coin if no proposal arrived.

Source: Ben-Or, Another Advantage of Free Choice, PODC 1983, protocol A with crash faults; Aguilera
and Toueg, The Correctness Proof of Ben-Or's Randomized Consensus Algorithm, Distributed Computing
25 2012.

Differences: nodes repeat messages that others missed, and recover from crashes; a node that has
decided sends the decision instead of taking part in further rounds.
"""

import enum

from quorate.kernel import Actor, Context, Message, NodeId, Stable, World
from quorate.kernel.cost import Cost
from quorate.properties.consensus import (
    Decided,
    Proposed,
    agreement,
    decision,
    termination,
    validity,
)
from quorate.protocols import Protocol

COIN = ("0", "1")
REPEAT_MS = (40, 80)


class Report(Message, frozen=True):
    """Node → nodes: its value in this round (first phase)."""

    round: int
    value: str


class Proposal(Message, frozen=True):
    """Node → nodes: the value that a majority reported, or none (second phase)."""

    round: int
    value: str | None


class Repeat(Message, frozen=True):
    """Node → nodes: asks for the messages of this round again."""

    round: int


class Decision(Message, frozen=True):
    """Node → nodes: the decided value."""

    value: str


class Phase(enum.Enum):
    """The messages that a node waits for."""

    REPORTS = "reports"
    PROPOSALS = "proposals"
    COIN = "coin"
    NOTHING = "nothing"


class Node(Actor):
    """Reports a value, proposes the majority's, and flips a coin when there is none."""

    nodes: tuple[NodeId, ...]
    faults: int
    initial_value: str
    rounds_max: int = 0
    said: Stable[tuple[Report | Proposal, ...]] = ()  # otherwise it could contradict itself
    decided: Stable[str | None] = None  # otherwise it would have to learn the decision again
    phase: Phase = Phase.NOTHING
    heard: frozenset[tuple[NodeId, str | None]] = frozenset()

    @property
    def round(self) -> int:
        return self.said[-1].round

    @property
    def others(self) -> tuple[NodeId, ...]:
        return tuple(node for node in self.nodes if node != self.me)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Proposed(self.initial_value))
        if self.decided is not None:
            return self.decide(ctx, self.decided)
        if self.said:  # messages that arrived before the crash are lost
            last = self.said[-1]
            self.phase = Phase.REPORTS if isinstance(last, Report) else Phase.PROPOSALS
            self.heard = frozenset({(self.me, last.value)})
            ctx.broadcast(self.others, Repeat(self.round))
        else:
            self.say(ctx, Report(1, self.initial_value), Phase.REPORTS)
        ctx.set_timer("repeat", REPEAT_MS)

    def say(self, ctx: Context, statement: Report | Proposal, phase: Phase) -> None:
        """Send one message for each phase of each round, the same to all nodes."""
        self.said = (*self.said, statement)
        self.phase = phase
        self.heard = frozenset({(self.me, statement.value)})
        ctx.broadcast(self.others, statement)

    def on_report(self, ctx: Context, src: NodeId, m: Report) -> None:
        if self.phase is not Phase.REPORTS or m.round != self.round:
            return ctx.ignore("not the current stage")
        self.heard |= {(src, m.value)}
        if len(self.heard) < len(self.nodes) - self.faults:
            return
        values = [value for _, value in self.heard]
        most = next((v for v in COIN if 2 * values.count(v) > len(self.nodes)), None)
        self.say(ctx, Proposal(m.round, most), Phase.PROPOSALS)

    def on_proposal(self, ctx: Context, src: NodeId, m: Proposal) -> None:
        if self.phase is not Phase.PROPOSALS or m.round != self.round:
            return ctx.ignore("not the current stage")
        self.heard |= {(src, m.value)}
        if len(self.heard) < len(self.nodes) - self.faults:
            return
        # At most one value is proposed in a round, since a majority reported it.
        backed = sorted(value for _, value in self.heard if value is not None)
        if len(backed) > self.faults:
            self.decide(ctx, backed[0])
        elif backed:
            self.next_round(ctx, backed[0])
        else:
            self.phase = Phase.COIN
            ctx.choose("coin", COIN)

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        if self.phase is Phase.COIN:
            self.next_round(ctx, str(value))

    def next_round(self, ctx: Context, value: str) -> None:
        if self.rounds_max and self.round >= self.rounds_max:
            self.phase = Phase.NOTHING
            self.heard = frozenset()
            return ctx.ignore("no rounds left")
        self.say(ctx, Report(self.round + 1, value), Phase.REPORTS)

    def decide(self, ctx: Context, value: str) -> None:
        self.decided = value
        self.phase = Phase.NOTHING
        self.heard = frozenset()
        ctx.output(Decided(value))
        ctx.cancel_timer("repeat")
        ctx.broadcast(self.others, Decision(value))

    # Retransmission.

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.broadcast(self.others, self.said[-1])
        ctx.broadcast(self.others, Repeat(self.round))
        ctx.set_timer("repeat", REPEAT_MS)

    def on_repeat(self, ctx: Context, src: NodeId, m: Repeat) -> None:
        if self.decided is not None:
            return ctx.send(src, Decision(self.decided))
        for statement in self.said:
            if statement.round == m.round:
                ctx.send(src, statement)

    def on_decision(self, ctx: Context, src: NodeId, m: Decision) -> None:
        if self.decided is not None:
            return ctx.ignore("already decided")
        self.decide(ctx, m.value)


PROPERTIES = (agreement, validity, decision, termination)


def world(nodes: int = 3, ones: int = 1, faults: int = 0, rounds: int = 0) -> World:
    """Nodes n1…, of which the first `ones` propose 1 and the others 0.

    `faults`: the crashes to tolerate; 0: the maximum. `rounds`: the maximum; 0: unlimited.
    """
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    tolerated = faults or (nodes - 1) // 2
    return World(
        processes=tuple(
            Node(name, names, tolerated, COIN[i < ones], rounds) for i, name in enumerate(names)
        ),
        properties=PROPERTIES,
        bounds=(f"each node stops after round {rounds}",) if rounds else (),
    )


def small(nodes: int = 3, ones: int = 1, faults: int = 0, rounds: int = 1) -> World:
    """Few rounds, so that the checker can explore all states."""
    return world(nodes, ones, faults, rounds)


def cost(nodes: int) -> Cost:
    """until all have decided, if all propose one value"""
    return Cost(
        messages=2 * nodes * (nodes - 1),
        delays=2,
        forced_writes=2 * nodes,
        write_delays=2,
        counted=(Report, Proposal),
    )


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links; n ≥ 2f + 1",
    quorum="n - f nodes end a phase; a majority backs a proposal, f + 1 proposals decide",
    roles=(Node,),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"ones": 0},
)
