"""`World.within` keeps a search finite, and the verdicts say what it left out."""

from typing import Any

import pytest

from quorate.kernel import (
    Actor,
    Context,
    GlobalState,
    Property,
    World,
    always,
    at_rest,
    eventually,
    sometimes,
)
from quorate.workbench import check
from quorate.workbench.modelcheck.verdict import BOUNDED


class Counter(Actor):
    term: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", 100)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.term += 1
        ctx.set_timer("tick", 100)


def highest(state: GlobalState) -> int:
    return max(counter.term for counter in state.roles(Counter))


def counters(*properties: Property, within: Any = lambda state: highest(state) <= 2) -> World:
    processes = (Counter("a"), Counter("b"))
    symmetry = ((("a",), ("b",)),)
    return World(processes=processes, properties=properties, within=within, symmetry=symmetry)


@pytest.mark.parametrize("engine", ["numpy", "plain"])
@pytest.mark.parametrize(
    ("options", "distinct", "cut"),
    [({}, 15, 6), ({"reduce": True}, 15, 6), ({"symmetry": True}, 9, 3)],
)
def test_states_just_beyond_the_bound_are_judged_but_not_explored(
    engine: str, options: dict[str, bool], distinct: int, cut: int
) -> None:
    world = counters(
        always("below 3", lambda state: highest(state) < 3),
        always("below 4", lambda state: highest(state) < 4),
        sometimes("reaches 4", lambda state: highest(state) == 4),
        at_rest("never rests", lambda state: highest(state) < 0),
    )
    result = check(world, engine=engine, keep_going=True, **options)
    assert (result.distinct, result.cut, result.stop_reason) == (distinct, cut, None)
    assert [each.verdict for each in result.verdicts] == ["violated", "holds", "unknown", "holds"]
    assert all(BOUNDED in each.reason for each in result.verdicts[1:])


def test_the_scope_names_the_bound_only_if_it_cut_the_search() -> None:
    assert any("`within`" in sentence for sentence in check(counters()).scope)
    idle = World(processes=(Actor("a"),), properties=(), within=lambda state: True)
    assert not any("`within`" in sentence for sentence in check(idle).scope)


@pytest.mark.parametrize("engine", ["numpy", "plain"])
def test_a_run_that_the_bound_ends_neither_violates_nor_proves_liveness(engine: str) -> None:
    world = counters(
        eventually("reaches 9", lambda state: highest(state) >= 9),
        eventually("reaches 1", lambda state: highest(state) >= 1),
    )
    far, near = check(world, engine=engine).verdicts
    assert (far.verdict, far.bounded) == ("unknown", True)
    assert (near.verdict, near.reason) == ("holds", BOUNDED)


def test_with_symmetry_a_bound_on_one_node_hides_no_violation() -> None:
    prop = always("b stays low", lambda state: state.actors["b"].term < 3)
    for name in "ab":
        world = counters(prop, within=lambda state, name=name: state.actors[name].term < 1)
        found = check(world, symmetry=True, depth_max=6).violation
        assert found is not None


def test_without_a_bound_the_unknown_verdict_names_the_growing_field() -> None:
    world = counters(always("true", lambda state: highest(state) >= 0), within=None)
    (verdict,) = check(world, states_max=500).verdicts
    assert verdict.verdict == "unknown"
    assert "Counter.term" in verdict.reason
