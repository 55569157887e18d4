"""Specifications: the engine against an independent search, and the output for users."""

from collections.abc import Iterable, Iterator
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from quorate.cli import run
from quorate.cli.workbench.check_spec import spec_in
from quorate.errors import UsageError
from quorate.kernel import VoteStatus
from quorate.protocols import configured
from quorate.workbench.modelcheck.specs import memo
from quorate.workbench.modelcheck.specs import successors as successors_of_many
from quorate.workbench.modelcheck.specs.checker import check_spec
from quorate.workbench.spec import (
    Action,
    Map,
    Spec,
    action,
    always,
    at_rest,
    declared,
    eventually,
    leads_to,
    sometimes,
)
from workbench.modelcheck.specs.test_gallery import GALLERY, MODELS

STATES_MAX = 1_300


def successors(state: Spec) -> Iterator[Spec]:
    """The next states of a state object, one after the other."""
    for each in declared(type(state), Action):
        for given in each.choices(state):
            found = each.function(state, **given)
            yield from () if found is None else (found,) if isinstance(found, Spec) else found


def naive(spec: Spec) -> tuple[int, int, int]:
    """Distinct states, states generated and depth."""
    level = dict.fromkeys(spec.initial())
    seen, generated, depth = set(level), sum(1 for _ in spec.initial()), 0
    while level:
        depth += 1
        after = [each for state in level for each in successors(state)]
        generated += len(after)
        level = {state: None for state in after if state.within() and state not in seen}
        seen |= level.keys()
    return len(seen), generated, depth


@pytest.mark.nightly
@pytest.mark.parametrize(
    "model", [m for m in MODELS if m.distinct <= STATES_MAX], ids=lambda model: model.source
)
def test_a_naive_search_of_real_values_counts_the_same(
    model: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    file, name = model.name.split(":")
    spec: Any = spec_in(f"{GALLERY / file}.py:{name}")
    state: Any = configured(spec, model.settings)
    result = check_spec(state, keep_going=True)
    assert (result.distinct, result.generated, result.depth) == naive(state)
    monkeypatch.setattr(memo, "FEW", 0)  # as with many states
    monkeypatch.setattr(successors_of_many, "JOINT_ROWS_MIN", 0)
    other = check_spec(state, keep_going=True)
    assert (other.distinct, other.generated, other.depth) == naive(state)
    assert [(v.name, v.verdict) for v in other.verdicts] == [
        (v.name, v.verdict) for v in result.verdicts
    ]


class Lock(Spec):
    """Two workers and a lock. One of them may forget to take it."""

    hasty: bool = False
    at: Map[str, str] = Map.fromkeys(("a", "b"), "idle")
    locked: frozenset[str] = frozenset()
    log: tuple[str, ...] = ("", "")

    @action(w=("a", "b"), fair=True)
    def enter(self, w: str) -> Any:
        if self.at[w] == "idle" and (not self.locked or (self.hasty and w == "b")):
            at = self.at.put(w, "inside")
            return self.replace(at=at, locked=self.locked | {w}, log=(w, self.log[1]))

    @action(w=("a", "b"))
    def leave(self, w: str) -> Any:
        if self.at[w] == "inside":
            return self.replace(at=self.at.put(w, "idle"), locked=self.locked - {w})

    @always
    def one_is_inside(self) -> bool:
        return len(self.locked) <= 1

    @sometimes
    def b_was_there(self) -> bool:
        return self.log[0] == "b"

    @eventually
    def somebody_is_inside(self) -> bool:
        return bool(self.locked)

    a_gets_in = leads_to(lambda self: self.at["a"] == "idle", lambda self: "a" in self.locked)


def verdicts(spec: Spec, **how: Any) -> dict[str, str]:
    return {v.name: v.verdict for v in check_spec(spec, keep_going=True, **how).verdicts}


def test_verdicts_on_states_and_runs() -> None:
    assert verdicts(Lock()) == {
        "one is inside": "holds",
        "b was there": "holds",
        "somebody is inside": "holds",
        "a gets in": "violated",  # b might never leave
    }
    assert verdicts(Lock(hasty=True))["one is inside"] == "violated"


def test_a_run_without_end_comes_with_the_steps_that_repeat() -> None:
    class Selfish(Lock):
        @action(w=("a", "b"), fair=True)
        def leave(self, w: str) -> Any:
            if self.at[w] == "inside":
                return self.replace(at=self.at.put(w, "idle"), locked=self.locked - {w})

    (verdict,) = [v for v in check_spec(Selfish()).verdicts if v.name == "a gets in"]
    assert (
        verdict.verdict == "violated"
    )  # weak fairness does not help a worker that must wait now and then
    assert verdict.loop is not None
    assert verdict.steps[-1].state == verdict.steps[verdict.loop - 1].state
    assert all("a" not in step.state.locked for step in verdict.steps[verdict.loop - 1 :])


def test_at_rest_is_judged_unless_a_limit_ends_the_search() -> None:
    class Count(Spec):
        n: int = 0

        @action
        def up(self) -> Any:
            return self.replace(n=min(self.n + 1, 5))

        @at_rest
        def is_four(self) -> bool:
            return self.n == 4

    assert verdicts(Count()) == {"is four": "violated"}
    result = check_spec(Count(), states_max=3)
    assert result.exit_code == 2
    assert "3 states" in result.verdicts[0].reason


def test_next_states_may_come_from_a_plain_function() -> None:
    def after(position: tuple[int, int]) -> Iterator[tuple[str, tuple[int, int]]]:
        x, y = position
        if x < 3:
            yield "right", (x + 1, y)
        if y < 3:
            yield "up", (x, y + 1)

    class Walk(Spec):
        position: tuple[int, int] = (0, 0)

        def next(self) -> Iterable[tuple[str, Any]]:
            return ((name, self.replace(position=new)) for name, new in after(self.position))

        @always
        def below(self) -> bool:
            return self.position != (2, 1)

    result = check_spec(Walk(), keep_going=True)
    assert (result.distinct, result.generated, result.depth) == (16, 25, 7)
    assert sorted(step.action for step in result.verdicts[0].steps) == ["", "right", "right", "up"]


def test_arguments_may_come_from_a_constant_set() -> None:
    class Fixed(Spec):
        nodes: frozenset[str] = frozenset("ab")
        done: frozenset[str] = frozenset()

        @action(node=lambda self: self.nodes)
        def finish(self, node: str) -> Any:
            return self.replace(done=self.done | {node})

    class Joined(Fixed):
        @action
        def join(self) -> Any:
            return self.replace(nodes=self.nodes | {"c"})

    assert check_spec(Fixed()).distinct == 4
    with pytest.raises(UsageError, match="'nodes'"):
        check_spec(Joined())


def test_a_state_may_have_cached_properties() -> None:
    class Made(Spec):
        changed: int = 0  # the names do not clash with others
        reading: int = 2

        @cached_property
        def total(self) -> int:
            return self.changed + self.reading

        def initial(self) -> Any:
            return self.replace(reading=self.total - 1)

        @action
        def up(self) -> Any:
            new = type(self)(changed=self.changed + 1, reading=self.reading)
            return new if new.total < 4 and new != self else None

    assert check_spec(Made()).distinct == 3


def test_an_argument_may_be_an_enum() -> None:
    class Light(Spec):
        shows: VoteStatus = VoteStatus.WON

        @action(new=VoteStatus)
        def turn(self, new: VoteStatus) -> Any:
            return self.replace(shows=new)

    assert check_spec(Light()).distinct == len(VoteStatus)


def test_any_text_is_a_value() -> None:
    class Told(Spec):
        said: Map[str, str] = Map({"a": ""})

        @action
        def say(self) -> Any:
            return self.replace(said=self.said.put("a", "(absent)"))

        @always
        def there(self) -> bool:
            return "a" in self.said

    assert check_spec(Told()).exit_code == 0


def test_errors_name_what_was_wrong() -> None:
    class Bad(Spec):
        n: int = 0

        @action(k=lambda self: range(self.n + 1))
        def up(self, k: int) -> Any:
            return self.replace(n=min(self.n + 1, 3))

    with pytest.raises(UsageError, match="'n'"):
        check_spec(Bad())
    with pytest.raises(UsageError, match=r"'m'.* n$"):
        Bad(m=1)
    with pytest.raises(UsageError, match="'m'"):
        check_spec(type("Worse", (Bad,), {"up": action(lambda self: self.replace(m=1))})())
    with pytest.raises(UsageError, match=r"^next "):
        check_spec(type("Odd", (Bad,), {"up": 0, "next": lambda self: [(("up", 1), self)]})())
    with pytest.raises(UsageError, match=r"\.next .*Spec"):
        type("Hiding", (Spec,), {"next": action(lambda self: self)})


class Bag(Spec):
    """A property that reads a member in one initial state, and only counts them in the other."""

    asks: bool = False
    members: frozenset[str] = frozenset()

    def initial(self) -> Any:
        return self, self.replace(asks=True)

    @action
    def put(self) -> Any:
        return self.replace(members=self.members | {"a"})

    @always
    def nothing_is_in_it(self) -> bool:
        return (self.asks and "a" in self.members) or not len(self.members)


def test_a_property_is_judged_again_when_a_set_may_have_grown() -> None:
    assert check_spec(Bag()).exit_code == 1


class Ping(NamedTuple):
    src: str


class Pong(NamedTuple):
    src: str


@pytest.mark.parametrize("first", [Ping("a"), frozenset({Ping("a")})])
def test_different_records_that_compare_equal_are_rejected(first: Any) -> None:
    class Talk(Spec):
        said: Any = first

        @action
        def answer(self) -> Any:
            many = isinstance(self.said, frozenset)
            return self.replace(said=self.said | {Pong("a")} if many else Pong("a"))

    with pytest.raises(UsageError, match="dataclasses"):
        check_spec(Talk())


class Spelt(Spec):
    """A set of names that grows forever, and some likely mistakes."""

    names: frozenset[str] = frozenset()

    @action
    def more(self) -> Any:
        return self.replace(names=self.names | {f"x{len(self.names)}"})

    @action
    def never(self) -> Any:
        return None

    @always
    def anything(self) -> bool:
        return True


def test_growing_and_unused_variables_are_named(
    capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    short = type("Short", (Spelt,), {"within": lambda self: len(self.names) < 3})
    assert [said.split()[0] for said in check_spec(short()).warnings] == ["never", "'anything'"]
    nothing = type("Nothing", (Spec,), {})
    no_action = type("Still", (Spec,), {"__annotations__": {"n": int}, "n": 0})
    for bad, problem in ((nothing, "n: int = 0"), (no_action, "@action")):
        with pytest.raises(UsageError, match=problem):
            check_spec(bad())
    file = tmp_path / "typo.py"
    text = "class Typo(Spec):\n    n: int = 0\n\n    @action\n    def up(self):\n        "
    file.write_text(f"from quorate.workbench.spec import *\n{text}return self.m\n")
    assert run(["check", str(file)]) == 1
    assert "line 7, in up" in " ".join(capsys.readouterr().out.split())
    file = tmp_path / "grows.py"
    file.write_text(f"from {__name__} import Spelt\n\nclass Grows(Spelt): pass\n")
    assert run(["check", str(file)]) == 2
    assert "Grows.names keeps growing" in capsys.readouterr().out


def test_symmetry_counts_orbits_and_rejects_what_is_not_symmetric() -> None:
    voting: Any = spec_in(f"{GALLERY / 'consensus.py'}:Voting")
    result = check_spec(voting(ballots=2), symmetry=True)
    # Published: tlaplus/Examples, Paxos/MCVoting.
    assert (result.distinct, result.depth) == (77, 11)
    assert result.exit_code == 0

    class Odd(voting):  # type: ignore[misc]
        @action
        def prefer(self) -> Any:
            return self.replace(below=self.below.put("a1", 1))

    with pytest.raises(UsageError, match="`symmetric`"):
        check_spec(Odd(ballots=2), symmetry=True)


def test_the_command_shows_actions_and_changes(
    capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    assert run(["check", str(GALLERY / "die_hard.py")]) == 1
    shown = capsys.readouterr().out
    assert "in as few as 6 steps" in shown
    assert "   1  fill_big | big 0→5" in shown
    assert run(["check", str(GALLERY / "channel.py")]) == 254
    assert "channel.py:Channel" in capsys.readouterr().err
    assert run(["check", f"{GALLERY / 'channel.py'}:Queue", "--set", "most=1", "--json"]) == 0
    assert '"distinct"' in capsys.readouterr().out
    assert run(["check", str(GALLERY / "die_hard.py"), "--crashes", "1"]) == 254
