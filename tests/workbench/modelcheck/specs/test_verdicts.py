"""A verdict says what was checked: nothing that the user wrote is ignored, and limits are named."""

import re
from pathlib import Path
from typing import Any

import pytest

from quorate import workbench
from quorate.cli import run
from quorate.errors import UsageError
from quorate.workbench import check_spec
from quorate.workbench.modelcheck.specs import SpecVerdict
from quorate.workbench.spec import (
    Spec,
    action,
    always,
    always_eventually,
    at_rest,
    eventually,
    every_step,
    leads_to,
    refines,
    sometimes,
)

HEAD = """\
from quorate.workbench.spec import *

class Count(Spec):
    n: int = 0

    @action
    def up(self):
        return self.replace(n=(self.n + 1) % 4)

"""


class Count(Spec):
    """Counts to three, and stops."""

    n: int = 0

    @action(fair=True)
    def up(self) -> Any:
        return self.replace(n=self.n + 1) if self.n < 3 else None


def count(**members: Any) -> Any:
    return type("More", (Count,), {"allows_deadlock": True, **members})()


def verdicts(spec: Spec, **options: Any) -> dict[str, str]:
    return {v.name: v.verdict for v in check_spec(spec, keep_going=True, **options).verdicts}


def violation(spec: Spec, **options: Any) -> SpecVerdict:
    found = check_spec(spec, **options).violation
    assert found is not None
    return found


def numbers(verdict: Any) -> list[int]:
    return [step.state.n for step in verdict.steps]


@pytest.fixture
def check_file(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> Any:
    def check(text: str, *options: str) -> tuple[int, str]:
        (tmp_path / "model.py").write_text(text)
        code = run(["check", str(tmp_path / "model.py"), *options])
        return code, " ".join("".join(capsys.readouterr()).split())

    return check


@pytest.mark.parametrize(
    "name",
    ["state", "self", "values", "name", "variables", "_", *(n for n in vars(Spec) if n[0] != "_")],
)
def test_a_variable_may_have_any_name(name: str) -> None:
    def up(state: Any) -> Any:
        changes = {name: (getattr(state, name) + 1) % 3}
        return Spec.replace(state, **changes) if name == "replace" else state.replace(**changes)

    members = {name: 0, "up": action(fair=True)(up), "__annotations__": {name: int}}
    parent = type("Parent", (Spec,), members)
    child = type("Child", (parent,), {name: 1, "p": eventually(lambda s: getattr(s, name) == 3)})
    result = check_spec(child())
    assert result.distinct == 3
    assert [getattr(step.state, name) for step in result.verdicts[0].steps] == [1, 2, 0, 1]
    assert result.to_json()["properties"][0]["steps"][0]["state"] == {name: "1"}


def test_properties_in_collections_and_with_arguments_each_get_a_verdict() -> None:
    spec = count(
        listed=[always(lambda self, k=k: self.n != k) for k in (9, 2)],
        named={"low": (sometimes(lambda self: self.n == 1),)},
        reaches=eventually(k=(3, 4))(lambda self, k: self.n == k),
        follows=leads_to(lambda s, k: s.n == k, lambda s, k: s.n > k, k=lambda self: (2, 3)),
    )
    assert verdicts(spec) == {
        "listed[0]": "holds",
        "listed[1]": "violated",
        "named[low][0]": "holds",
        "reaches(3)": "holds",
        "reaches(4)": "violated",
        "follows(2)": "holds",
        "follows(3)": "violated",
    }


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("@always\ndef small(self): return self.n < 2", "small .*Count"),
        ("ALL = [always(lambda self: self.n < 2)]", r"ALL\[0\] .*Count"),
        ("@action\ndef down(self): return self", "down .*Count"),
        ("    always(lambda self: self.n < 2)", "line 10"),
        (
            "    for k in (2, 9): p = always(lambda self, k=k: self.n < k)",
            "Count .*<lambda>.*line 10",
        ),
        ("    @action\n    def up(self): return self", "Count .*up.*line 6"),
        ("    p = staticmethod(always(lambda self: self.n < 2))", "Count .*<lambda>.*line 10"),
        ("    p = (always(lambda self: self.n < k) for k in (2, 9))", r"Count\.p .*iterator"),
        ("    p = [always(lambda self: self.n < k) for k in (2, 9)]", r"'p\[0\]'.*'p\[1\]'"),
        ("    p = always(eventually(lambda self: self.n < 2))", "function.*Property"),
        ("    p = always(k=())(lambda self, k: self.n < k)", "argument.*'p'"),
        ("    p = always(k=lambda self: [self.n])(lambda self, k: self.n <= k)", "'n'"),
        ("    p = every_step(lambda self: self.n < 2)", "too many positional arguments"),
        ("    p = refines(Spec)", r"@refines\(Abstract\(\)\)"),
        ("    up: int", r"Count\.up "),
        ("    allows_deadlock = 'no'", "allows_deadlock.*'no'"),
        ("    strongly_fair = True", "strongly_fair.*True"),
        ("    a = action(fair='very')(lambda self: self)", "fair.*'very'"),
        ("    a = action(fair_per=())(lambda self: self)", "fair_per.*fair=True"),
        ("    a = action(fair=True, fair_per=('k',))(lambda self: self)", r"fair_per.*\('k',\)"),
    ],
)
def test_a_declaration_that_would_be_ignored_is_rejected(
    check_file: Any, text: str, message: str
) -> None:
    code, said = check_file(HEAD + text)
    assert code == 254
    assert re.search(message, said)


def test_a_property_for_actors_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"quorate\.workbench\.spec"):
        count(p=workbench.always("p", lambda state: False))


def test_an_option_for_actors_is_rejected_even_if_it_is_zero(check_file: Any) -> None:
    assert check_file(HEAD, "--crashes", "0")[0] == 254


def test_a_property_may_be_made_outside_the_class_that_uses_it(check_file: Any) -> None:
    text = "small = always(lambda self: self.n < 2)\nCount.p = small"
    assert "p is violated" in check_file(HEAD + text)[1]


class Job(Spec):
    """A job that may crash whenever it could finish."""

    at: str = "working"

    def next(self) -> Any:
        if self.at == "working":
            yield "crash", self.replace(at="crashed")
            yield "finish", self.replace(at="done")
        elif self.at == "crashed":
            yield "recover", self.replace(at="working")

    finishes = eventually(lambda self: self.at == "done")


def test_a_step_that_is_enabled_now_and_then_needs_strong_fairness() -> None:
    weak = type("Weak", (Job,), {"fair": ("recover", "finish")})
    strong = type("Strong", (Job,), {"fair": ("recover",), "strongly_fair": ("finish",)})
    assert violation(weak()).loop is not None
    result = check_spec(strong())
    assert result.exit_code == 0
    assert result.scope == (
        "Runs assume weak fairness of recover and strong fairness of finish.",
        "No action is enabled in 1 state. That is not reported as a deadlock, because the goal of "
        "every liveness property holds there.",
    )


def test_a_state_just_beyond_the_bound_is_judged_and_the_bound_is_named() -> None:
    spec = count(
        within=lambda self: self.n < 2,
        small=always(lambda self: self.n < 2),
        not_three=always(lambda self: self.n < 3),
        three=sometimes(lambda self: self.n == 3),
    )
    result = check_spec(spec, keep_going=True)
    small, not_three, three = result.verdicts
    assert numbers(small) == [0, 1, 2]
    assert (not_three.verdict, not_three.reason) == ("holds", "up to the bound")
    assert three.verdict == "unknown"
    assert (result.distinct, result.cut) == (2, 1)
    assert "`within` cut the search in 1 place" in result.scope[0]
    assert check_spec(count(within=lambda self: self.n < 9)).cut == 0


def test_a_deadlock_is_a_violation_unless_it_is_expected() -> None:
    found = violation(Count())
    assert (found.name, numbers(found)) == ("no deadlock", [0, 1, 2, 3])
    for members in (
        {"allows_deadlock": True},
        {"ends": at_rest(lambda self: self.n == 3)},
        {"ends": eventually(lambda self: self.n == 3)},
    ):
        result = check_spec(type("Ending", (Count,), members)())
        assert result.exit_code == 0
        assert "not reported as a deadlock" in result.scope[-1]
    passing = type("Passing", (Count,), {"passes": eventually(lambda self: self.n == 2)})
    assert verdicts(passing()) == {"passes": "holds", "no deadlock": "violated"}


def fails_at_two(self: Any, *_: Any) -> Any:
    return 1 // (self.n - 2) < 9


@pytest.mark.parametrize(
    "members",
    [
        {"audit": action(lambda self: self if fails_at_two(self) else None)},
        {"next": lambda self: [("stay", self)] if fails_at_two(self) else []},
        {"within": fails_at_two},
        {"p": always(fails_at_two)},
        {"p": always(fails_at_two), "within": lambda self: self.n < 2},
        {"p": every_step(fails_at_two)},
        {"p": always_eventually(fails_at_two)},
        {"p": refines(Count())(lambda self: Count(n=self.n * fails_at_two(self)))},
    ],
)
def test_an_exception_comes_with_the_steps_that_lead_to_it(members: dict[str, Any]) -> None:
    result = check_spec(count(**members))
    failure, *others = result.verdicts
    assert (failure.name, numbers(failure)) == ("no step fails", [0, 1, 2])
    assert "ZeroDivisionError" in failure.reason
    assert failure.reason.endswith("in fails_at_two")
    assert all(verdict.verdict == "unknown" for verdict in others)


def test_a_broken_refinement_shows_the_abstract_states(check_file: Any) -> None:
    text = "    p = refines(lambda self: Count())(lambda self: Count(n=2 * self.n))"
    code, said = check_file(HEAD + text)
    assert code == 1
    assert "Count does not allow the last step" in said
    assert "1 up | n 0→1 as Count: n 0→2" in said


class Pair(Spec):
    """One of two nodes wins."""

    symmetric = (("a", "b"),)
    winner: str = ""

    @action(node=("a", "b"))
    def win(self, node: str) -> Any:
        return None if self.winner else self.replace(winner=node)


def test_symmetry_hides_nothing_about_steps_or_states_at_rest() -> None:
    stepping = type("Stepping", (Pair,), {"p": every_step(lambda self, after: after.winner == "a")})
    assert verdicts(stepping(), symmetry=True)["p"] == "unknown"
    # One state at rest represents both, so a property that holds in it must be refused.
    winner = vars(violation(Pair(), symmetry=True).steps[-1].state)["winner"]
    resting = type("Resting", (Pair,), {"p": at_rest(lambda self: self.winner == winner)})
    with pytest.raises(UsageError, match="`symmetric`"):
        check_spec(resting(), symmetry=True)


WORLD = """\
from quorate.workbench import *

class Light(Actor):
    on: bool = False

    def on_start(self, ctx, recovered):
        ctx.set_timer("switch", 100)

    def on_timer(self, ctx, timer):
        self.on = True

dark = always("dark", lambda state: 1 // (1 - state.actors["light"].on) == 1)

def world():
    return World(processes=(Light("light"),), properties=PROPERTIES)
"""


def test_a_property_that_a_world_leaves_out_is_named(check_file: Any) -> None:
    assert "'dark' is not checked" in check_file(WORLD + "PROPERTIES = ()")[1]


def test_an_exception_in_a_property_of_a_world_comes_with_its_steps(check_file: Any) -> None:
    code, said = check_file(WORLD + "PROPERTIES = (dark,)")
    assert code == 254
    assert "ZeroDivisionError" in said
    assert "light timeout switch" in said


def test_a_network_that_is_not_understood_is_rejected() -> None:
    world = workbench.World(processes=(workbench.Actor("a"),), properties=())
    with pytest.raises(UsageError, match=r"network.*Network\.FIFO"):
        workbench.check(world, network="fifo")  # type: ignore[arg-type]
