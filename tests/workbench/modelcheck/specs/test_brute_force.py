"""Verdicts on generated specifications, compared with a brute force that shares no code with them.

A generated model is an explicit graph. The brute force applies the definitions: it tries every set
of states as the one that a run visits forever, and needs no components.
"""

import random
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations, pairwise, product
from typing import Any

import pytest

from quorate.workbench import check_spec
from quorate.workbench import spec as language
from quorate.workbench.modelcheck.specs import SpecVerdict
from quorate.workbench.spec import Map, Spec, action, leads_to, refines

Edge = tuple[int, int]
Condition = tuple[bool, set[Edge]]
"""Whether a fairness condition is strong, and the steps that satisfy it."""
LIVENESS = ("eventually", "eventually_always", "always_eventually")


@dataclass
class Graph:
    """States 0 to size - 1. Each action has its fairness, and its edges for arguments 0 and 1."""

    size: int
    initials: set[int]
    actions: list[tuple[bool | str, bool, list[set[Edge]]]]

    @property
    def edges(self) -> set[Edge]:
        return {edge for _, _, both in self.actions for some in both for edge in some}

    @property
    def conditions(self) -> list[Condition]:
        return [
            (fair == "strong", {(a, b) for a, b in some if a != b})
            for fair, as_a_whole, both in self.actions
            for some in ([both[0] | both[1]] if as_a_whole else both)
            if fair
        ]


def subset(draw: random.Random, items: Any, share: float) -> set[Any]:
    return {item for item in items if draw.random() < share}


def draw_graph(draw: random.Random, size: int, initials: set[int], edges: list[Edge]) -> Graph:
    count = draw.randint(1, 4)
    share = draw.uniform(0.25, 0.9) / count
    actions = [
        (
            draw.choice((False, "weak", "weak", "strong", "strong")),
            draw.random() < 0.5,
            [subset(draw, edges, share), subset(draw, edges, share)],
        )
        for _ in range(count)
    ]
    return Graph(size, initials, actions)


def encoded(state: int) -> dict[str, Any]:
    """A state as variables of each kind that the checker treats differently."""
    return {
        "low": state % 2,
        "middle": frozenset({"set"} if state & 2 else ()),
        "high": Map({"bit": state // 4}),
    }


def decoded(state: Any) -> int:
    return int(state.low + 2 * ("set" in state.middle) + 4 * state.high["bit"])


def spec_of(graph: Graph, **members: Any) -> Any:
    for number, (fair, as_a_whole, both) in enumerate(graph.actions):

        def move(self: Any, k: int, both: list[set[Edge]] = both) -> Iterator[Any]:
            here = decoded(self)
            return (self.replace(**encoded(b)) for a, b in sorted(both[k]) if a == here)

        fair_per = () if fair and as_a_whole else None
        members[f"move{number}"] = action(k=(0, 1), fair=fair, fair_per=fair_per)(move)
    members["initial"] = lambda self: [self.replace(**encoded(s)) for s in sorted(graph.initials)]
    members["__annotations__"] = dict.fromkeys(encoded(0), Any)
    return type("Generated", (Spec,), members | encoded(0))


def closure(starts: set[int], edges: set[Edge]) -> set[int]:
    found = set(starts)
    while more := {b for a, b in edges if a in found} - found:
        found |= more
    return found


def among(states: set[int], edges: set[Edge]) -> set[Edge]:
    return {(a, b) for a, b in edges if a in states and b in states}


def is_fair(states: set[int], steps: set[Edge], conditions: list[Condition]) -> bool:
    """Whether a run is fair that visits exactly these states and steps again and again."""
    for strong, edges in conditions:
        enabled = [any(a == state for a, _ in edges) for state in states]
        if (any if strong else all)(enabled) and not edges & steps:
            return False
    return True


class Model:
    """A generated specification with one property of each kind, and the right verdicts."""

    def __init__(self, seed: int) -> None:
        draw = random.Random(seed)
        size = draw.randint(2, 7)
        states = range(size)
        possible = [(a, b) for a, b in product(states, states) if draw.random() < 2.5 / size]
        self.graph = draw_graph(draw, size, {0} | subset(draw, states, 0.15), possible)
        if draw.random() < 0.6:
            # Strong fairness matters only on cycles that runs cannot simply stop in.
            ring = draw.randint(2, max(2, size - 1))
            onward = {(s, (s + 1) % ring) for s in range(ring)}
            exits = subset(draw, product(range(ring), range(ring, size)), 0.4)
            self.graph.actions[1:] = [("weak", True, [onward, set()])]
            self.graph.actions.append(
                ("strong", draw.random() < 0.5, [exits, subset(draw, possible, 0.1)])
            )
        self.inside = {0} | subset(draw, states, draw.choice((1, 1, 0.75)))
        self.invariant = subset(draw, states, 0.85)
        self.source = subset(draw, states, 0.4)
        self.goal = subset(draw, states, 0.55)
        self.allowed = subset(draw, product(states, states), 0.9)
        self.image = [draw.randrange(3) for _ in states]
        images = sorted({(self.image[a], self.image[b]) for a, b in self.graph.edges})
        self.abstract = draw_graph(draw, 3, {self.image[0], *subset(draw, range(3), 0.8)}, images)
        self.abstract.actions.append((False, False, [subset(draw, images, 0.9), set()]))
        self.has_liveness = draw.random() < 0.8
        self.has_at_rest = draw.random() < 0.3

        inner = among(self.inside, self.graph.edges)
        self.explored = closure(self.graph.initials & self.inside, inner)
        self.steps = {(a, b) for a, b in self.graph.edges if a in self.explored and a != b}
        self.judged = self.graph.initials | self.explored | {b for _, b in self.steps}
        self.inner = among(self.explored, self.steps)

    def spec(self) -> Any:
        def is_in(states: set[int]) -> Any:
            return lambda state: decoded(state) in states

        abstract = spec_of(self.abstract)
        members = {
            "always": language.always(is_in(self.invariant)),
            "sometimes": language.sometimes(is_in(self.source)),
            "step": language.every_step(lambda a, b: (decoded(a), decoded(b)) in self.allowed),
            "refines": refines(abstract())(lambda s: abstract(**encoded(self.image[decoded(s)]))),
        }
        if self.has_liveness:
            members |= {kind: getattr(language, kind)(is_in(self.goal)) for kind in LIVENESS}
            members["leads_to"] = leads_to(is_in(self.source), is_in(self.goal))
        if self.has_at_rest:
            members["at_rest"] = language.at_rest(is_in(self.invariant))
        return spec_of(self.graph, within=is_in(self.inside), **members)()

    def deadlocks(self) -> set[int]:
        stuck = self.explored - {a for a, _ in self.graph.edges}
        if self.has_at_rest:
            return set()
        return stuck - self.goal if self.has_liveness else stuck

    def wrong_steps(self) -> set[Edge]:
        allowed = self.abstract.edges | {(image, image) for image in range(3)}
        return {(a, b) for a, b in self.steps if (self.image[a], self.image[b]) not in allowed}

    def wrong_initials(self) -> set[int]:
        return {s for s in self.graph.initials if self.image[s] not in self.abstract.initials}

    def fair_ends(self, steps: set[Edge], conditions: list[Condition]) -> Iterator[set[int]]:
        """Each set of states that a fair run can visit forever, if it takes only these steps."""
        for count in range(1, len(self.explored) + 1):
            for states in map(set, combinations(self.explored, count)):
                inner = among(states, steps)
                connected = all(closure({state}, inner) == states for state in states)
                if connected and is_fair(states, inner, conditions):
                    yield states

    def violated_by_runs(self, conditions: list[Condition]) -> set[str]:
        found = set()
        failing = self.explored - self.goal
        avoiding = among(failing, self.inner)
        for states in self.fair_ends(self.inner, conditions):
            checks = {
                "eventually": states <= closure(self.graph.initials & failing, avoiding),
                "leads to": states <= closure(self.source & failing, avoiding),
                "always eventually": states <= failing,
                "eventually always": bool(states & failing),
            }
            found |= {name for name, is_violated in checks.items() if is_violated}
        for condition in self.abstract.conditions:
            others = {e for e in self.inner if tuple(self.image[s] for s in e) not in condition[1]}
            for states in self.fair_ends(others, conditions):
                if not is_fair({self.image[s] for s in states}, set(), [condition]):
                    found.add("refines")
        return found

    def expected(self) -> dict[str, str]:
        conditions = self.graph.conditions
        violated = self.violated_by_runs(conditions)
        unknown = self.violated_by_runs([(s, among(self.inside, e)) for s, e in conditions])
        if self.wrong_steps() or self.wrong_initials():
            violated.add("refines")
        if self.judged - self.invariant:
            violated.add("always")
        if self.steps - self.allowed:
            violated.add("step")
        if self.explored - {a for a, _ in self.steps} - self.invariant:
            violated.add("at rest")
        if not self.judged & self.source:
            (violated if self.judged == self.explored else unknown).add("sometimes")
        names = ["always", "sometimes", "step", "refines"]
        if self.has_liveness:
            names += [kind.replace("_", " ") for kind in (*LIVENESS, "leads_to")]
        if self.has_at_rest:
            names.append("at rest")
        found = dict.fromkeys(names, "holds")
        found |= dict.fromkeys(unknown & {*names}, "unknown")
        found |= dict.fromkeys(violated & {*names}, "violated")
        return found | ({"no deadlock": "violated"} if self.deadlocks() else {})

    def refutes(self, verdict: SpecVerdict) -> bool:
        """Whether a counterexample is a run of the model that violates its property."""
        run = [decoded(step.state) for step in verdict.steps]
        if run[0] not in self.graph.initials or not {*pairwise(run)} <= self.steps:
            return False
        last = tuple(run[-2:])
        if verdict.loop is None and not verdict.stutters:
            return {
                "always": run[-1] not in self.invariant,
                "at rest": run[-1] not in self.invariant | {a for a, _ in self.steps},
                "step": len(last) == 2 and last not in self.allowed,
                "refines": last in self.wrong_steps() or run[-1] in self.wrong_initials(),
                "no deadlock": run[-1] in self.deadlocks(),
            }[verdict.name]
        lap = run[-1:] if verdict.loop is None else run[verdict.loop - 1 :]
        if lap[0] != lap[-1] or not is_fair({*lap}, {*pairwise(lap)}, self.graph.conditions):
            return False
        images = [self.image[state] for state in lap]
        return {
            "eventually": not self.goal & {*run},
            "leads to": any(
                state in self.source and not self.goal & {*run[at:], *lap}
                for at, state in enumerate(run)
            ),
            "always eventually": not self.goal & {*lap},
            "eventually always": not {*lap} <= self.goal,
            "refines": not is_fair({*images}, {*pairwise(images)}, self.abstract.conditions),
        }[verdict.name]


@pytest.mark.parametrize(
    "seeds", [range(80), pytest.param(range(80, 3_000), marks=pytest.mark.nightly)], ids=str
)
def test_verdicts_and_counterexamples_agree_with_brute_force(seeds: range) -> None:
    seen: Counter[tuple[str, str]] = Counter()
    for seed in seeds:
        model = Model(seed)
        result = check_spec(model.spec(), keep_going=True)
        expected = model.expected()
        assert {v.name: v.verdict for v in result.verdicts} == expected, seed
        assert result.distinct == len(model.explored), seed
        for verdict in result.verdicts:
            if verdict.verdict == "violated" and verdict.name != "sometimes":
                assert model.refutes(verdict), (seed, verdict)
        seen.update(expected.items())
        weak = [(False, edges) for _, edges in model.graph.conditions]
        if model.violated_by_runs(weak) != model.violated_by_runs(model.graph.conditions):
            seen["strong fairness", "matters"] += 1
    # The models are varied enough to mean something.
    for name in {name for name, _ in seen} - {"no deadlock", "strong fairness"}:
        assert min(seen[name, "holds"], seen[name, "violated"]) > 0, name
    assert seen["no deadlock", "violated"] > 0
    assert seen["strong fairness", "matters"] > len(seeds) // 20
