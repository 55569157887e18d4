"""The checker, its reductions and the simulator against a naive search, on generated models.

The naive search merges nothing that could differ. Each actor carries the list of events that it
has handled, and a specification is unfolded into the tree of its runs. So the reference does not
rely on equal states behaving equally, which is what the checker assumes.
"""

import random
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Context,
    Map,
    Message,
    Network,
    NodeId,
    Output,
    Stable,
    World,
    always,
)
from quorate.workbench import check, check_spec, simulate_spec
from quorate.workbench import spec as language
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.walk import Allowance
from quorate.workbench.sim.walk_schedulers import take_walk
from quorate.workbench.spec import Spec, action
from support.workbench.modelcheck.naive import Naive

Observation = tuple[Any, ...]
Rule = tuple[tuple[str, str], ...]
"""What a node does for one kind of event: operations, each with an argument."""
EVENTS = ("start", "timer", "ping", "pong")
COLLIDING = {"a": 0, "b": 8, "c": 16}  # a set of these iterates in the order of insertion
ONES = {"a": 1, "b": True, "c": 1.0}
SEEDS = pytest.mark.parametrize(
    "seeds", [range(40), pytest.param(range(40, 1_000), marks=pytest.mark.nightly)], ids=str
)


class Note(Message, frozen=True):
    kind: str


class Said(Output, frozen=True):
    what: str | int


class Scripted(Actor):
    """Follows a rule for each kind of event, until its budget of steps is spent."""

    rules: Map[str, Rule]
    budget: Stable[int]
    heard: Map[NodeId, str] = Map()
    marks: frozenset[int] = frozenset()
    one: float = 0
    last: str = ""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.follow(ctx, "start", self.me)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.follow(ctx, "timer", self.me)

    def on_note(self, ctx: Context, src: NodeId, m: Note) -> None:
        self.follow(ctx, m.kind, src)

    def follow(self, ctx: Context, event: str, src: NodeId) -> None:
        if not self.budget:
            return
        self.budget -= 1
        for operation, argument in self.rules[event]:
            match operation:
                case "send":
                    to, kind = argument.split()
                    if (receiver := src if to == "sender" else to) != self.me:
                        ctx.send(receiver, Note(kind))
                case "arm":
                    ctx.set_timer("timer", (1, 3_000))
                case "remember":
                    self.heard = self.heard.put(src, event)
                    self.last = event
                case "mark":
                    self.marks |= {COLLIDING[src]}
                case "store one":
                    self.one = ONES[src]
                case "say":
                    ctx.output(Said(self.reading(argument)))

    def reading(self, name: str) -> str | int:
        return {
            "size": len(self.heard),
            "last": self.last,
            "keys": "".join(self.heard),
            "least mark": min(self.marks, default=-1),
            "first mark": next(iter(self.marks), -1),
            "type": type(self.one).__name__,
        }[name]


class WithHistory(Scripted):
    """Equals another one only if both have handled the same events in the same order."""

    history: Stable[tuple[tuple[str, NodeId], ...]] = ()

    def follow(self, ctx: Context, event: str, src: NodeId) -> None:
        if self.budget:
            self.history += ((event, src),)
        super().follow(ctx, event, src)


def draw_world(seed: int) -> World:
    """Two clients, a and b, and a server, c. In half of the worlds, the clients are symmetric."""
    draw = random.Random(seed)
    is_symmetric = draw.random() < 0.5
    readings = ["size", "last"]
    writes = ["remember"]
    if not is_symmetric:
        read, write = draw.choice(
            [("keys", "remember")] * 3
            + [("least mark", "mark"), ("first mark", "mark"), ("type", "store one")]
        )
        readings += [read] * 6
        writes = [write]

    def rule(*chances: tuple[float, str, list[str]]) -> Rule:
        return tuple(
            (operation, draw.choice(arguments))
            for chance, operation, arguments in chances
            if draw.random() < chance
        )

    def client() -> Map[str, Rule]:
        send = ("send", ["c ping", "c pong"] + ([] if is_symmetric else ["a ping"]))
        rules = Map({event: rule((0.3, *send), (0.5, "say", ["last"])) for event in EVENTS})
        return rules.put("start", rule((1, *send), (0.3, *send)))

    def on_message() -> Rule:
        reply = (0.25, "send", ["sender ping", "sender pong"])
        return rule((0.9, writes[0], [""]), (0.7, "arm", [""]), reply, (0.15, "say", readings))

    server = {"start": (), "timer": rule((1, "say", readings))}
    server |= {"ping": on_message(), "pong": on_message()}
    first = client()
    network = draw.choice((Network.SET, Network.MULTISET, Network.FIFO))
    return World(
        processes=(
            Scripted("a", first, 2),
            Scripted("b", first if is_symmetric else client(), 2),
            Scripted("c", Map(server), 4),
        ),
        properties=(),
        network=network,
        crashes=int(network is Network.SET and draw.random() < 0.3),  # as far as `Naive` goes
        crashable=frozenset({"c"}),
        symmetry=((("a",), ("b",)),) if is_symmetric else (),
    )


def observed(world: World, run: Callable[[World], object]) -> set[Observation]:
    """The outputs of all nodes, in each state in which `run` evaluates properties."""
    seen: set[Observation] = set()

    def record(state: Any) -> bool:
        if type(state.actors) is not dict:  # as in the made-up states of the search for warnings
            seen.add(tuple(sorted(state.emitted, key=lambda each: each[0])))
        return True

    run(msgspec.structs.replace(world, properties=(always("recorded", record),)))
    return seen


def compare_protocols(seeds: range) -> Counter[str]:
    """Raise AssertionError at the first disagreement. Returns how often each case came up."""
    cases: Counter[str] = Counter()
    for seed in seeds:
        world = draw_world(seed)
        processes = [WithHistory(**msgspec.structs.asdict(each)) for each in world.processes]
        naive = Naive(msgspec.structs.replace(world, processes=processes), world.network)
        expected = {
            tuple(output for node in state.nodes for output in node.outputs)
            for state in naive.levels()
        }
        for run_seed in range(4):
            faults = Faults.swarm(run_seed, world, True, topology="full")
            faults = msgspec.structs.replace(faults, link_buffer=0, unsafe_ms=5_000)
            simulated = observed(world, lambda w: simulate(w, seed=run_seed, faults=faults))  # noqa: B023
            walked = observed(world, lambda w: take_walk(w, run_seed, Allowance(w.crashes)))  # noqa: B023
            assert simulated | walked <= expected, (seed, run_seed)
        options: list[dict[str, Any]] = [{}, {"engine": "plain"}, {"reduce": True}]
        options += [{"symmetry": True}] if world.symmetry else []
        try:
            for each in options:
                assert observed(world, lambda w: check(w, **each)) == expected, (seed, each)  # noqa: B023
                cases.update(each.keys())
        except UsageError:
            uses = {step for rule in world.processes[2].rules.values() for step in rule}
            assert uses & {("say", "first mark"), ("store one", "")}, seed
            cases["rejected"] += 1
    return cases


@SEEDS
def test_every_executor_agrees_with_a_naive_search_of_a_protocol(seeds: range) -> None:
    cases = compare_protocols(seeds)
    assert min(cases["symmetry"], cases["reduce"]) > len(seeds) // 4
    assert 0 < cases["rejected"] < len(seeds) // 4


def test_the_comparison_finds_maps_that_iterate_in_the_order_of_insertion(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(Map, "__iter__", lambda self: iter(self._entries))
    with pytest.raises(AssertionError):
        compare_protocols(range(40))


CHANGES: dict[str, Callable[[Any, str], dict[str, Any]]] = {
    "put": lambda state, node: {"heard": state.heard.put(node, 0)},
    "drop": lambda state, node: {"heard": state.heard.drop([node])},
    "mark": lambda state, node: {"marks": state.marks | {COLLIDING[node]}},
    "nest": lambda state, node: {"nested": (state.nested[0] | {COLLIDING[node]},)},
    "one": lambda state, node: {"one": ONES[node]},
    "first key": lambda state, node: {"said": next(iter(state.heard), "")},
    "first mark": lambda state, node: {"said": next(iter(state.marks), -1)},
    "first with": lambda state, node: {"said": next(iter(state.marks | {COLLIDING[node]}))},
    "first nested": lambda state, node: {"said": next(iter(state.nested[0]), -1)},
    "type": lambda state, node: {"said": type(state.one).__name__},
}
DEPTH = 3


def draw_spec(seed: int, record: Callable[[Any], bool]) -> tuple[Any, list[Any]]:
    """A specification whose actions give their states in various styles, and its changes."""
    draw = random.Random(seed)
    write, read = draw.choice(
        [
            ("put", "first key"),
            ("mark", "first mark"),
            ("mark", "first with"),
            ("nest", "first nested"),
            ("one", "type"),
        ]
    )
    changes = [(write, node) for node in draw.sample(sorted(COLLIDING), 2)]
    changes += [(read, "b"), (draw.choice(sorted(CHANGES)), draw.choice("abc"))]
    draw.shuffle(changes)

    def give(some: list[tuple[str, str]]) -> Any:
        def as_list(self: Any) -> list[Any]:
            return [after(self, *change) for change in some if self.depth < DEPTH]

        def yielding(self: Any) -> Iterator[Any]:
            yield from as_list(self)

        def yielding_and_returning(self: Any) -> Any:
            states = as_list(self)
            yield from states[1:]
            return states[0] if states else None

        return action(draw.choice((as_list, yielding, yielding_and_returning)))

    variables = {"heard": Map(), "marks": frozenset(), "nested": (frozenset(),)}
    variables |= {"one": 0, "said": "", "depth": 0}
    members = {
        "first": give(changes[:2]),
        "second": give(changes[2:]),
        "recorded": language.always(record),
        "allows_deadlock": True,
        "__annotations__": dict.fromkeys(variables, Any),
    }
    return type("Generated", (Spec,), variables | members)(), changes


def after(state: Any, change: str, node: str) -> Any:
    return state.replace(depth=state.depth + 1, **CHANGES[change](state, node))


def observation(state: Any) -> Observation:
    collections = (state.heard, state.marks, state.nested[0])
    return state.depth, state.said, repr(state.one), *(tuple(each) for each in collections)


def compare_specifications(seeds: range) -> None:
    """Raise AssertionError at the first disagreement."""
    seen: set[Observation] = set()
    for seed in seeds:
        spec, changes = draw_spec(seed, lambda state: not seen.add(observation(state)))
        tree = [spec]
        for state in tree:
            tree += [after(state, *change) for change in changes if state.depth < DEPTH]
        expected = set(map(observation, tree))
        seen.clear()
        check_spec(spec)
        assert seen == expected, seed
        seen.clear()
        simulate_spec(spec, range(5))
        assert seen <= expected, seed


@SEEDS
def test_the_checker_and_walks_agree_with_a_naive_search_of_a_specification(seeds: range) -> None:
    compare_specifications(seeds)


def test_the_comparison_finds_a_lost_return_value(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(language, "_yielded_and_returned", lambda generator: generator)
    with pytest.raises(AssertionError):
        compare_specifications(range(40))
