"""`eventually` in the checker: endless fair runs, and what fairness requires of them."""

import itertools
from typing import Any

import msgspec
import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Ballot,
    Context,
    Map,
    Message,
    Network,
    NodeId,
    Output,
    Property,
    World,
    at_rest,
    eventually,
)
from quorate.protocols import build_world
from quorate.workbench.modelcheck import Verdict, check
from quorate.workbench.modelcheck.liveness.scc import Components
from quorate.workbench.modelcheck.liveness.state_graph import NOT_FAIR, StateGraph
from quorate.workbench.sim import Faults, replay, simulate
from quorate.workbench.sim.shrinker import shrink_in

# Graphs, compared with every set of states that a run could visit forever.


class Drawn(StateGraph):
    """A graph of random transitions (source, label, target)."""

    def __init__(self, count: int, classes: int, steps: list[tuple[int, int, int]]) -> None:
        self.all, self._classes = sorted(steps), {}
        for label in range(classes):
            self.label_of((label,))
        self.first = np.array([sum(s < at for s, _, _ in steps) for at in range(count + 1)])
        _, self.label, self.target = np.array(self.all, np.int32).reshape(-1, 3).T

        pairs = [(source, label) for source, label, _ in steps]
        twice = {label for source, label in pairs if pairs.count((source, label)) > 1}
        self.is_single = np.array([*(label not in twice for label in range(classes)), False])
        self.losable = np.zeros(classes + 1, bool)
        self.waiting = np.empty(0, np.int64), np.empty(0, np.int32)

    def path(self, at: int) -> tuple[Any, list[int]]:
        return [], []


CLASSES = 3


@st.composite
def drawn_graphs(draw: st.DrawFn) -> Drawn:
    count = draw(st.integers(1, 5))
    states = st.integers(0, count - 1)
    step = st.tuples(states, st.integers(NOT_FAIR, CLASSES - 1), states)
    return Drawn(count, CLASSES, draw(st.lists(step, max_size=9, unique=True)))


def may_stay(graph: Drawn, states: frozenset[int]) -> bool:
    """Whether a fair run can visit exactly these states forever."""
    inside = [step for step in graph.all if step[0] in states and step[2] in states]
    reach = {(at, at) for at in states} | {(source, target) for source, _, target in inside}
    for middle, first, last in itertools.product(states, repeat=3):
        if (first, middle) in reach and (middle, last) in reach:
            reach.add((first, last))
    # Three rounds are enough for chains of up to eight steps.
    for _ in range(2):
        reach |= {(a, d) for a, b in reach for c, d in reach if b == c}
    if len(reach) < len(states) ** 2:
        return False
    for label in range(CLASSES):
        able = {source for source, name, _ in graph.all if name == label}
        if states <= able and not any(name == label for _, name, _ in inside):
            return False
    return True


@settings(max_examples=400)
@given(drawn_graphs())
def test_a_component_is_fair_if_and_only_if_a_fair_run_stays_in_it(graph: Drawn) -> None:
    components = Components(graph)
    for number in range(components.count):
        members = [at for at in range(len(graph)) if components.component_of[at] == number]
        subsets = (
            frozenset(chosen)
            for size in range(1, len(members) + 1)
            for chosen in itertools.combinations(members, size)
        )
        assert components.fair[number] == any(may_stay(graph, states) for states in subsets)


@pytest.mark.nightly
@settings(max_examples=400)
@given(drawn_graphs())
def test_a_cycle_returns_and_takes_every_step_that_is_always_enabled(graph: Drawn) -> None:
    components = Components(graph)
    for start in range(len(graph)):
        if not components.fair[components.component_of[start]]:
            continue
        lasso = components.lasso(start)
        assert lasso is not None
        taken = [graph.all[step] for step in lasso.cycle]
        visited = [start, *(target for _, _, target in taken)]
        assert visited[-1] == start
        assert all(source == before for (source, _, _), before in zip(taken, visited, strict=False))
        able = [{name for source, name, _ in graph.all if source == at} for at in visited]
        owed = set.intersection(*able) - {NOT_FAIR}
        assert owed <= {name for _, name, _ in taken}


# Worlds.


class Done(Output, frozen=True):
    pass


class Ping(Message, frozen=True):
    pass


DONE = eventually("done", lambda state: any(state.outputs(Done)))


def verdict_of(world: World, **how: Any) -> Verdict:
    [verdict] = [v for v in check(world, **how).verdicts if v.kind == "eventually"]
    if verdict.trace is not None:
        again = replay(world, verdict.trace)
        assert (again.violated, again.difference) == (verdict.name, None)
    return verdict


def alone(actor: Actor, prop: Property = DONE) -> World:
    return World(processes=(actor,), properties=(prop,))


class Spinner(Actor):
    """Spins forever, and is done when another timer runs out; with `blinks`, only while `on`."""

    blinks: bool = False
    stubborn: bool = False
    on: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("spin", (1, 1))
        if not self.blinks and not self.stubborn:
            ctx.set_timer("finish", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "finish":
            return ctx.output(Done())
        ctx.set_timer("spin", (1, 1))
        if self.stubborn:
            return
        self.on = not self.on
        if self.blinks:
            (ctx.set_timer("finish", (1, 1)) if self.on else ctx.cancel_timer("finish"))


def test_a_step_that_is_always_enabled_happens() -> None:
    assert verdict_of(alone(Spinner("a"))).verdict == "holds"


def test_a_step_that_is_only_sometimes_enabled_may_never_happen() -> None:
    verdict = verdict_of(alone(Spinner("a", blinks=True)))
    assert (verdict.verdict, verdict.reason) == ("violated", "")
    assert verdict.trace is not None
    assert verdict.trace.header.loop == 1
    assert [record.line.partition(" |")[0] for record in verdict.trace.records] == [
        "a start",
        "a timeout spin",
        "a timeout spin",
    ]


def test_a_step_that_changes_nothing_does_not_count() -> None:
    verdict = verdict_of(alone(Spinner("a", stubborn=True)))
    assert verdict.trace is not None
    assert (verdict.trace.header.loop, len(verdict.trace.records)) == (None, 1)


@pytest.mark.parametrize("on", [True, False])
def test_a_property_that_keeps_changing_does_not_hold_eventually(on: bool) -> None:
    prop = eventually("on", lambda state: next(state.roles(Spinner)).on is on, reads_actors=True)
    verdict = verdict_of(alone(Spinner("a"), prop))
    assert verdict.verdict == "violated"
    assert verdict.trace is not None
    assert verdict.trace.header.loop is not None


class Sender(Actor):
    """Sends one ping, and is done when it comes back."""

    to: NodeId

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.to, Ping())

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        ctx.output(Done())


class Echo(Actor):
    deaf: bool = False

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        if not self.deaf:
            ctx.send(src, Ping())


@pytest.mark.parametrize("network", Network)
def test_messages_arrive_and_a_run_ends_when_no_step_is_left(network: Network) -> None:
    def world(deaf: bool) -> World:
        processes = (Sender("a", "b"), Echo("b", deaf))
        return World(processes=processes, properties=(DONE,), delivers=True)

    assert verdict_of(world(False), network=network).verdict == "holds"
    verdict = verdict_of(world(True), network=network)
    assert verdict.verdict == "violated"
    assert verdict.trace is not None
    assert verdict.trace.header.loop is None


def test_a_message_that_is_sent_once_may_be_lost() -> None:
    once = World(processes=(Sender("a", "b"), Echo("b")), properties=(DONE,))
    verdict = verdict_of(once)
    assert (verdict.verdict, verdict.reason) == (
        "violated",
        "assuming that a message that keeps being resent eventually arrives",
    )
    runs = [simulate(once, seed=seed, faults=Faults.swarm(seed)) for seed in range(20)]
    assert any(run.violated == DONE.name for run in runs)
    delivering = msgspec.structs.replace(once, delivers=True)
    assert verdict_of(delivering).verdict == "holds"


class Nagger(Sender):
    """Sends its ping again and again."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.on_start(ctx, False)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.to, Ping())
        ctx.set_timer("again", (1, 1))


def test_repeating_a_message_is_a_loop_of_one_step() -> None:
    verdict = verdict_of(World(processes=(Nagger("a", "b"), Echo("b", True)), properties=(DONE,)))
    assert verdict.trace is not None
    assert (verdict.trace.header.loop, len(verdict.trace.records)) == (2, 3)


def test_crashed_nodes_return_even_if_others_may_stop() -> None:
    free = at_rest("free", lambda state: True)
    world = World(processes=(Sender("a", "b"), Echo("b")), properties=(DONE, free), crashes=1)
    assert verdict_of(msgspec.structs.replace(world, delivers=True)).verdict == "holds"


class Twins(Actor):
    """Has two timers with the same effect. Only they run out, again and again."""

    armed: frozenset[str] = frozenset()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("a", (1, 1))
        ctx.set_timer("b", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.armed ^= {"x"}
        ctx.set_timer("a", (1, 1))
        ctx.set_timer("b", (1, 1))


def test_two_timers_with_the_same_effect_both_expire() -> None:
    verdict = verdict_of(alone(Twins("t")))
    assert verdict.trace is not None
    lap = verdict.trace.records[verdict.trace.header.loop :]
    assert {record.event.timer for record in lap} == {"a", "b"}  # type: ignore[union-attr]


class Patient(Actor):
    """Asks up to `asks_max` times, or endlessly if it is 0. Never gets an answer."""

    asks_max: int
    asks: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("ask", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.asks += 1
        if not self.asks_max or self.asks < self.asks_max:
            ctx.set_timer("ask", (1, 1))


def ran_out(state: Any) -> bool:
    return any(p.asks == p.asks_max for p in state.roles(Patient))


def test_a_run_that_ends_at_a_bound_is_no_violation() -> None:
    world = World(processes=(Patient("p", 3),), properties=(DONE,), bounds=("3 asks",))
    verdict = verdict_of(world)
    assert (verdict.verdict, verdict.reason) == (
        "unknown",
        "it fails only where a bound holds: 3 asks",
    )
    told = msgspec.structs.replace(world, bounded=ran_out)
    assert verdict_of(told).verdict == "unknown"
    assert check(told).exit_code == 0


def test_a_run_that_ends_elsewhere_is_a_violation() -> None:
    world = World(
        processes=(Patient("p", 3), Sender("a", "b"), Echo("b", deaf=True)),
        properties=(DONE,),
        bounds=("3 asks",),
        bounded=lambda state: False,
    )
    assert verdict_of(world).verdict == "violated"


def test_a_verdict_within_bounds_says_so() -> None:
    processes = (Sender("a", "b"), Echo("b"))
    world = World(processes=processes, properties=(DONE,), bounds=("one ping",), delivers=True)
    assert verdict_of(world).reason == "within the bounds: one ping"


@pytest.mark.parametrize("engine", ["numpy", "plain"])
def test_a_run_may_have_no_steps(engine: str) -> None:
    there = eventually("a is there", lambda state: "a" in state.actors, reads_actors=True)
    assert check(World(processes=(Actor("a"),), properties=(there,)), engine=engine).exit_code == 0


def test_with_too_large_a_graph_the_verdict_is_unknown() -> None:
    assert check(alone(Spinner("a")), graph_max=1).exit_code == 2
    verdict = verdict_of(alone(Spinner("a")), graph_max=1)
    assert (verdict.verdict, verdict.reason) == ("unknown", "this needs the graph of over 1 states")


# Ballots that grow without limit.


class Call(Message, frozen=True):
    ballot: Ballot


class Climber(Actor):
    """Answers each ballot with a higher one, up to `top`."""

    other: NodeId
    top: int
    first: bool
    round: int = 0
    heard: Map[Ballot, NodeId] = Map()  # of the latest ballot

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.first:
            self.round = 1
            ctx.send(self.other, Call(Ballot(1, self.me)))

    def on_call(self, ctx: Context, src: NodeId, m: Call) -> None:
        self.round, self.heard = m.ballot.round + 1, Map({m.ballot: src})
        if self.round > self.top:
            ctx.output(Done())
        ctx.send(src, Call(Ballot(self.round, self.me)))


def climbing(top: int, *rounds: str) -> World:
    return World(
        processes=(Climber("a", "b", top, True), Climber("b", "a", top, False)),
        properties=(DONE,),
        network=Network.MULTISET,
        rounds=frozenset(rounds),
    )


def test_a_loop_is_found_although_ballots_grow() -> None:
    verdict = verdict_of(climbing(10**9, "round"), states_max=100)
    assert verdict.verdict == "violated"
    assert verdict.trace is not None
    assert verdict.trace.header.loop is not None


def test_ballots_that_do_not_grow_leave_a_clear_verdict() -> None:
    calm = eventually("calm", lambda state: not any(state.outputs(Done)))
    world = msgspec.structs.replace(climbing(9, "round"), properties=(calm,))
    silent = msgspec.structs.replace(world, processes=(Climber("a", "b", 9, False),))
    assert verdict_of(silent).verdict == "holds"


def test_a_protocol_that_depends_on_absolute_rounds_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"World\.rounds.*1000000"):
        check(climbing(1_000, "round"), states_max=100)


@pytest.mark.nightly
def test_proposers_of_paxos_can_duel_forever() -> None:
    world = build_world("paxos", "duel")
    verdict = next(v for v in check(world, states_max=1_000).verdicts if v.kind == "eventually")
    assert verdict.verdict == "violated"
    assert verdict.trace is not None
    again = replay(world, verdict.trace)
    assert (again.violated, again.difference) == ("termination", None)
    with pytest.raises(UsageError, match="quorate replay"):
        shrink_in(lambda _: world, verdict.trace)
    alone = replay(msgspec.structs.replace(world, rounds=frozenset()), verdict.trace)
    assert alone.difference == "the end: it is not as it was before record 11"


class Gossip(Actor):
    """Keeps choosing a node to send to, and outputs when it has heard from another."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", 10)
        if self.me == "a":
            ctx.send("b", Greeting())

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.choose("peer", ("x", "y"))
        ctx.set_timer("tick", 10)

    def on_greeting(self, ctx: Context, src: NodeId, m: Greeting) -> None:
        ctx.output(Greeted())


class Greeting(Message, frozen=True):
    pass


class Greeted(Output, frozen=True):
    pass


def test_a_node_that_keeps_making_choices_still_receives_messages() -> None:
    """Messages wait for each choice, but must arrive eventually."""
    greeted = eventually("greeted", lambda state: bool(state.outputs(Greeted)))
    nodes = (Gossip("a"), Gossip("b"))
    world = World(processes=nodes, properties=(greeted,), network=Network.FIFO)
    assert verdict_of(world).verdict == "holds"
