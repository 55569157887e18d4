"""Random walks and replays judge a run as the checker and a brute force do."""

from collections import Counter
from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.workbench import check_spec, simulate_spec
from quorate.workbench.modelcheck.specs import SpecVerdict
from quorate.workbench.modelcheck.specs.replay import replay_spec
from quorate.workbench.modelcheck.specs.trace import RecordedStep, SpecTrace, exact_state
from quorate.workbench.spec import Map, Spec, action, always, sometimes
from workbench.modelcheck.specs.test_brute_force import Model


def trace_of(verdict: SpecVerdict) -> SpecTrace:
    return SpecTrace(
        specification="",
        violated=verdict.name,
        loop=verdict.loop,
        stutters=verdict.stutters,
        steps=tuple(RecordedStep(step.action, exact_state(step.state)) for step in verdict.steps),
    )


@pytest.mark.nightly
def test_a_walk_reports_only_real_violations_and_finds_each_kind() -> None:
    found: Counter[str] = Counter()
    for seed in range(150):
        model = Model(seed)
        spec = model.spec()
        for walk in range(4):
            for verdict in simulate_spec(spec, [walk], steps_max=12).verdicts:
                if verdict.verdict == "violated":
                    assert model.refutes(verdict), (seed, walk, verdict)
                    found[verdict.name] += 1
                    found["a loop"] += verdict.loop is not None
                elif verdict.verdict == "holds":
                    assert (verdict.name, model.expected()["sometimes"]) == ("sometimes", "holds")
    safety = {"always", "step", "refines", "at rest", "no deadlock"}
    liveness = {"eventually", "eventually always", "always eventually", "leads to", "a loop"}
    assert set(+found) == safety | liveness


@pytest.mark.nightly
def test_every_counterexample_of_the_checker_replays_to_the_same_violation() -> None:
    for seed in range(60):
        spec = Model(seed).spec()
        for verdict in check_spec(spec, keep_going=True).verdicts:
            if verdict.steps:
                replay = replay_spec(spec, trace_of(verdict))
                assert replay.violation is not None, (seed, verdict, replay.difference)
                assert replay.violation.name == verdict.name, seed


class Drunkard(Spec):
    at: int = 0

    @action(by=(-1, 1))
    def stagger(self, by: int) -> Any:
        return self.replace(at=self.at + by)

    @always
    def stays_dry(self) -> bool:
        return self.at < 5

    @sometimes
    def gets_home(self) -> bool:
        return self.at == -2


def test_a_seed_gives_one_walk_and_its_detours_are_left_out() -> None:
    walks = simulate_spec(Drunkard())
    assert walks.violation is not None
    assert len(walks.violation.steps) == 6 < len(walks.last)
    again = simulate_spec(Drunkard(), [walks.seed], shrink=False)
    assert again.violation is not None
    assert again.violation.steps == walks.last


def test_walks_never_say_that_an_invariant_holds() -> None:
    walks = simulate_spec(Drunkard(), range(20), steps_max=4)
    assert (walks.walks, walks.steps) == (20, 80)
    assert [each.verdict for each in walks.verdicts] == ["unknown", "holds"]


def test_a_walk_does_not_depend_on_the_order_in_which_results_come() -> None:
    class Dice(Spec):
        faces: tuple[int, ...] = (1, 2, 3)
        total: int = 0

        @action
        def roll(self) -> Any:
            return (self.replace(total=self.total + face) for face in self.faces)

    def totals(*faces: int) -> list[str]:
        run = simulate_spec(Dice(faces=faces), [7]).last
        return [exact_state(step.state)["total"] for step in run]

    assert totals(1, 2, 3) == totals(3, 1, 2)


def test_an_exception_is_a_violation_with_its_steps() -> None:
    class Falls(Drunkard):
        @action
        def look(self) -> Any:
            assert self.at > -2

    violation = simulate_spec(Falls(), steps_max=4).violation
    assert violation is not None
    assert (violation.name, len(violation.steps)) == ("no step fails", 3)
    assert "in look" in violation.reason


def test_a_mutable_value_and_no_seeds_are_rejected() -> None:
    with pytest.raises(UsageError, match="frozenset"):
        simulate_spec(Drunkard(at=[]))  # type: ignore[arg-type]
    with pytest.raises(UsageError, match="seeds"):
        simulate_spec(Drunkard(), ())


def test_recorded_values_have_one_order_and_keep_their_types() -> None:
    value: Any = Map({"k": (frozenset({"b", "a", 1, "1"}), frozenset())})
    assert exact_state(Drunkard(at=value)) == {"at": "{'k': ({'1', 'a', 'b', 1}, frozenset())}"}
