"""Failure detectors measured and classified, on inputs with known answers."""

import pytest

from quorate.cli.workbench.bench_detectors import measure
from quorate.kernel import GlobalState
from quorate.properties.detection import (
    Began,
    Suspected,
    Trusted,
    completeness,
    eventual_accuracy,
    eventual_weak_accuracy,
    strong_accuracy,
    weak_accuracy,
    weak_completeness,
)
from quorate.protocols.detectors.failure_detector import Watch
from quorate.protocols.detectors.heartbeat import Node, world
from quorate.workbench.studies.detectors.classes import (
    ACCURACY,
    CLASSIFIED,
    COMPLETENESS,
    MODELS,
    classify,
    strongest,
)
from quorate.workbench.studies.detectors.quality import (
    DETECTORS,
    Suspicion,
    first_ask,
    suspicions,
)


def test_a_suspicion_lasts_until_the_node_is_trusted_again_or_to_the_end() -> None:
    told = [
        (5, "n1", Began(1)),
        (10, "n1", Suspected("n2", 1)),
        (12, "n3", Suspected("n2", 1)),
        (15, "n1", Trusted("n2", 1)),
        (16, "n1", Trusted("n3", 1)),
        (20, "n1", Suspected("n2", 1)),
    ]
    assert list(suspicions(told)) == [
        Suspicion("n1", "n2", 10, 15),
        Suspicion("n3", "n2", 12, None),
        Suspicion("n1", "n2", 20, None),
    ]


@pytest.mark.nightly
def test_every_detector_is_measured_and_within_its_limits() -> None:
    """The whole study runs with two seeds. A bound on the detection time holds for any seed."""
    found = measure(seeds=2)
    limited = [row for row in found.rows if row.bound is not None and row.unit == "ms"]
    assert len(limited) == sum(each.bound_ms is not None for each in DETECTORS)
    assert all(0 < row.measured <= (row.bound or 0) for row in limited)
    assert {row.detector for row in found.rows} >= {each.name for each in DETECTORS}
    cells = {(cell.detector, cell.model) for cell in found.classes}
    assert cells == {(each.name, model.name) for each in CLASSIFIED for model in MODELS}


def test_swim_probes_a_failed_node_as_soon_as_its_paper_predicts() -> None:
    """The figure is a mean over 2,000 periods, so chance moves it by a few percent."""
    row = first_ask(4)
    assert row.measured == pytest.approx(row.bound, rel=0.1)


def test_a_growing_timeout_reaches_the_class_that_each_model_allows() -> None:
    """The timeout is right from the start, in the end, never, or only for n1. One seed shows it."""
    detector = next(each for each in CLASSIFIED if each.name == "heartbeat, growing")
    cells = [classify(detector, model, seeds=1) for model in MODELS]
    assert [strongest(set(cell.broken)) for cell in cells] == ["P", "◇P", "none", "S"]


ALL = {each.name for each in (*COMPLETENESS.values(), *ACCURACY.values())}


@pytest.mark.parametrize(
    ("lost", "reaches"),
    [
        (set(), "P"),
        ({"strong accuracy"}, "S and ◇P"),
        ({"strong accuracy", "weak accuracy"}, "◇P"),
        ({"strong accuracy", "eventual strong accuracy"}, "S"),
        ({"strong accuracy", "weak accuracy", "eventual strong accuracy"}, "◇S"),
        ({"strong completeness"}, "Q"),
        ({"strong completeness", "strong accuracy", "weak accuracy"}, "◇Q"),
        (ALL, "none"),
    ],
    ids=lambda each: ",".join(sorted(each)) if isinstance(each, set) else each,
)
def test_the_class_follows_from_the_remaining_properties(lost: set[str], reaches: str) -> None:
    assert strongest(lost) == reaches


# Weak kinds of completeness and accuracy, in a world of three nodes, the last of which has stopped.

TRUSTS, SUSPECTS, HAD_SUSPECTED = (
    Watch(incarnation=1, answered=99),
    Watch(incarnation=1, suspected=True),
    Watch(incarnation=1, answered=1),
)


def state_of(n1: tuple[Watch, Watch], n2: tuple[Watch, Watch], *wronged: str) -> GlobalState:
    actors: dict[str, Node] = {p.me: p for p in world().processes[:2]}  # type: ignore[misc]
    for name, (other, last) in (("n1", n1), ("n2", n2)):
        before = actors[name].watches
        other_name = "n2" if name == "n1" else "n1"
        actors[name].watches = before.put(other_name, other).put("n3", last)
    began = tuple((name, Began(1)) for name in ("n1", "n2", "n3"))
    return GlobalState(actors, (*began, *(("n1", Suspected(node, 1)) for node in wronged)))


def test_completeness_is_weak_if_some_notice_and_strong_if_all_do() -> None:
    nobody, one, both = (
        state_of((TRUSTS, a), (TRUSTS, b))
        for a, b in ((TRUSTS, TRUSTS), (TRUSTS, SUSPECTS), (SUSPECTS, SUSPECTS))
    )
    for prop, expected in (
        (completeness, (False, False, True)),
        (weak_completeness, (False, True, True)),
    ):
        assert tuple(map(prop.holds, (nobody, one, both))) == expected


def test_accuracy_is_weak_if_one_node_is_never_wrongly_suspected() -> None:
    worlds = [
        state_of((TRUSTS, SUSPECTS), (TRUSTS, SUSPECTS), *wronged)
        for wronged in (("n3",), ("n2", "n3"), ("n1", "n2"))
    ]
    assert [strong_accuracy.holds(each) for each in worlds] == [True, False, False]
    assert [weak_accuracy.holds(each) for each in worlds] == [True, True, False]


def test_eventual_accuracy_is_weak_if_one_node_is_finally_trusted_by_all() -> None:
    worlds = [
        state_of((one, SUSPECTS), (other, SUSPECTS))
        for one, other in (
            (TRUSTS, TRUSTS),
            (TRUSTS, HAD_SUSPECTED),
            (SUSPECTS, HAD_SUSPECTED),
        )
    ]
    assert [eventual_accuracy.holds(each) for each in worlds] == [True, False, False]
    assert [eventual_weak_accuracy.holds(each) for each in worlds] == [True, True, False]
