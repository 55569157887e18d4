"""Where tables do not pay, the checker does without them, and no result changes."""

from collections import Counter
from typing import Any

import pytest

from quorate.cli.workbench.check_spec import spec_in
from quorate.errors import UsageError
from quorate.protocols import configured
from quorate.workbench import check_spec
from quorate.workbench.modelcheck.specs import SpecResult, budget, successors, variables
from quorate.workbench.spec import Map, Spec, action, always, every_step
from workbench.modelcheck.specs.test_checker import Lock
from workbench.modelcheck.specs.test_gallery import GALLERY, MODELS


@pytest.fixture(params=["no tables", "tables now and then", "whole variables"])
def fallback(request: pytest.FixtureRequest) -> dict[tuple[Any, str], float]:
    """Constants that make even a small search fall back."""
    choices: dict[str, dict[tuple[Any, str], float]] = {
        "no tables": {(budget, "LEARNING_COST"): 1e18},
        "tables now and then": {
            (budget, "OWN_ALLOWANCE"): 30,
            (budget, "SHARED_ALLOWANCE"): 0,
            (successors, "JOINT_ROWS_MIN"): 0,
        },
        "whole variables": {(variables, "ENTRIES_MAX"): 2},
    }
    return choices[request.param]


def check_with(constants: dict[tuple[Any, str], float], spec: Spec, **how: Any) -> SpecResult:
    with pytest.MonkeyPatch.context() as patch:
        for (module, name), value in constants.items():
            patch.setattr(module, name, value)
        return check_spec(spec, keep_going=True, **how)


def findings(result: SpecResult) -> tuple[Any, ...]:
    """All that must not depend on how the search was done. Only a finite run is a shortest one."""
    verdicts = [
        (each.name, each.verdict, each.reason, each.loop is None and len(each.steps))
        for each in result.verdicts
    ]
    return result.distinct, result.generated, result.depth, result.scope, result.warnings, verdicts


def from_gallery(name: str, **settings: Any) -> Any:
    spec: Any = spec_in(f"{GALLERY}/{name.replace(':', '.py:')}")
    return configured(spec, settings)


class Changeable(Spec):
    """Values that change their kind, lose entries, and are equal without being the same."""

    held: Any = frozenset({1, 2, 3})
    flags: Map[str, Any] = Map({"a": (0, 1), "b": None})

    @action
    def take_the_least(self) -> Any:
        if isinstance(self.held, frozenset) and self.held:
            return self.replace(held=self.held - {min(self.held)})

    @action(new=(None, Map({1: "x"}), frozenset({3, 4})))
    def become(self, new: Any) -> Any:
        return self.replace(held=new)

    @action(flag=((0, 1), (0, True)))
    def hoist(self, flag: Any) -> Any:
        return self.replace(flags=self.flags.put("a", flag).drop(["b"]))

    @every_step
    def never_forgets(self, after: Any) -> bool:
        return self.held != Map({1: "x"}) or after.held is not None


@pytest.mark.nightly
def test_results_are_the_same_without_tables(fallback: Any) -> None:
    small = [from_gallery(m.name, **m.settings) for m in MODELS if m.distinct <= 140]
    for spec in (Lock(), Lock(hasty=True), Changeable(), from_gallery("die_hard:DieHard"), *small):
        assert findings(check_with(fallback, spec)) == findings(check_with({}, spec)), spec


def test_symmetry_is_the_same_without_tables(fallback: Any) -> None:
    result = check_with(fallback, from_gallery("consensus:Voting", ballots=2), symmetry=True)
    assert (result.distinct, result.depth, result.exit_code) == (77, 11, 0)


def test_an_exception_comes_with_its_steps_without_tables(fallback: Any) -> None:
    class Division(Spec):
        n: int = 0

        @action(by=(1, 2))
        def add(self, by: int) -> Any:
            return self.replace(n=self.n + by + 0 // (4 - self.n))

    violation = check_with(fallback, Division()).violation
    assert violation is not None
    assert [step.state.n for step in violation.steps] == [0, 2, 4]  # type: ignore[attr-defined]


def test_a_wrong_name_is_rejected_without_tables() -> None:
    class Typo(Spec):
        n: int = 0

        @action
        def up(self) -> Any:
            return self.replace(n=1) if self.n == 0 else self.replace(m=1)

    with pytest.raises(UsageError, match="'m'"):
        check_with({(budget, "LEARNING_COST"): 1e18}, Typo())


def test_the_first_member_of_a_set_is_the_same_without_tables() -> None:
    class Queue(Spec):
        waiting: frozenset[int] = frozenset()
        first: int = 0

        @action(n=(3, 2, 1))
        def come(self, n: int) -> Any:
            return self.replace(waiting=self.waiting | {n})

        @action
        def choose(self) -> Any:
            return self.replace(first=next(iter(self.waiting))) if len(self.waiting) == 3 else None

        @always
        def nobody_is_chosen(self) -> bool:
            return not self.first

    plain = check_with({(budget, "LEARNING_COST"): 1e18}, Queue())
    assert plain.verdicts[0].steps[-1].state == check_spec(Queue()).verdicts[0].steps[-1].state


def count_calls(name: str) -> tuple[Counter[str], int]:
    """How often the invariant of a Paxos is called with and without tracking; and the states."""
    calls: Counter[str] = Counter()
    paxos: Any = type(from_gallery(f"{name}:Paxos"))

    class Counted(paxos):  # type: ignore[misc]
        @always
        def one_value_is_chosen(self) -> Any:
            calls["tracked" if "_read_set" in vars(self) else "plain"] += 1
            return paxos.one_value_is_chosen.holds(self)

    return calls, check_spec(Counted()).distinct


def test_a_loop_over_all_messages_is_called_once_for_each_state_and_seldom_tracked() -> None:
    calls, states = count_calls("paxos_natural")
    assert calls["tracked"] < states / 10
    assert calls["plain"] <= states


def test_a_function_that_reads_little_keeps_its_table() -> None:
    calls, states = count_calls("paxos")
    assert calls.total() < states / 4


def test_a_set_with_many_possible_members_gets_no_column_for_each(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    class Wander(Spec):
        at: frozenset[tuple[int, int]] = frozenset({(0, 0)})

        @action(step=((0, 1), (1, 0)))
        def move(self, step: tuple[int, int]) -> Any:
            ((x, y),) = self.at
            return self.replace(at=frozenset({((x + step[0]) % 40, (y + step[1]) % 40)}))

    widths = []
    lay_out = successors.Successors.lay_out

    def measured(self: successors.Successors) -> Any:
        widths.append(len(self.actions.variables.columns))
        return lay_out(self)

    monkeypatch.setattr(successors.Successors, "lay_out", measured)
    assert check_spec(Wander(), depth_max=100).distinct == 1_600
    assert max(widths) <= variables.ENTRIES_MAX + 1
