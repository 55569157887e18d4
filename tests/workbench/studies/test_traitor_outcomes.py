"""The computed outcomes that traitors can cause equal those of real lieutenants for each lie."""

import random
from collections.abc import Callable, Iterable
from itertools import permutations, product

import pytest

from quorate.kernel import Map, NodeId
from quorate.protocols.byzantine.byzantine_generals import ATTACK, RETREAT, Lieutenant, Path, names
from quorate.workbench.studies.lecture.traitor_outcomes import Orders, outcomes, withstands

Lie = tuple[Path, NodeId]
"""The path and the receiver of a lie."""


def paths_of(generals: int, faults: int) -> list[Path]:
    commander, *rest = names(generals, faults)
    return [(commander, *p) for length in range(faults + 1) for p in permutations(rest, length)]


def obeyed(
    generals: int, faults: int, traitors: frozenset[NodeId], lies: Callable[[Lie], str]
) -> Orders:
    """What real lieutenants decide for one behaviour of the traitors."""
    commander, *rest = names(generals, faults)
    told: dict[tuple[Path, NodeId], str] = {}
    for path in paths_of(generals, faults):
        for to in set(rest).difference(path):
            speaker = path[-1]
            known = ATTACK if len(path) == 1 else told[path[:-1], speaker]
            told[path, to] = lies((path, to)) if speaker in traitors else known
    return tuple(
        (
            me,
            Lieutenant(
                me,
                commander,
                frozenset(rest),
                faults,
                told=Map({path: order for (path, to), order in told.items() if to == me}),
            ).verdict(),
        )
        for me in rest
        if me not in traitors
    )


def all_lies(generals: int, traitors: frozenset[NodeId], faults: int) -> Iterable[dict[Lie, str]]:
    rest = names(generals, faults)[1:]
    free = [
        (path, to)
        for path in paths_of(generals, faults)
        if path[-1] in traitors
        for to in rest
        if to not in path and to not in traitors
    ]
    for told in product((ATTACK, RETREAT), repeat=len(free)):
        yield dict(zip(free, told, strict=True))


@pytest.mark.parametrize("traitors", [{"p1"}, {"p3"}, {"p1", "p2"}, {"p2", "p3"}])
@pytest.mark.parametrize("generals", [4, 5])
def test_all_lies_of_a_few_nodes_lead_to_these_outcomes(generals: int, traitors: set[str]) -> None:
    liars = frozenset(traitors)
    found = {
        obeyed(generals, 1, liars, lambda lie, lies=lies: lies.get(lie, RETREAT))  # type: ignore[misc]
        for lies in all_lies(generals, liars, 1)
    }
    assert found == outcomes(generals, 1, liars, ATTACK)


@pytest.mark.parametrize("traitors", [{"p1", "p2"}, {"p2", "p3"}])
@pytest.mark.parametrize("generals", [6, 7])
def test_random_lies_of_more_nodes_lead_to_one_of_these_outcomes(
    generals: int, traitors: set[str]
) -> None:
    draw = random.Random(0)
    liars = frozenset(traitors)
    possible = outcomes(generals, 2, liars, ATTACK)
    for _ in range(30):
        assert obeyed(generals, 2, liars, lambda _: draw.choice((ATTACK, RETREAT))) in possible


def test_traitors_are_tolerated_with_more_than_three_times_as_many_nodes() -> None:
    assert [withstands(n, 1) for n in range(3, 6)] == [False, True, True]
    assert [withstands(n, 2) for n in range(5, 8)] == [False, False, True]
