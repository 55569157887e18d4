"""Specifications that hold for the wrong reason are refused, or cause a warning."""

import itertools
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import pytest

from quorate.errors import UsageError
from quorate.workbench.modelcheck.specs.checker import check_spec
from quorate.workbench.modelcheck.specs.result import SpecResult
from quorate.workbench.spec import Map, Spec, action, always, at_rest, eventually, leads_to


class Count(Spec):
    """Counts to three, again and again."""

    n: int = 0

    @action(fair=True)
    def up(self) -> Any:
        return self.replace(n=(self.n + 1) % 4)

    def small(self) -> bool:
        return self.n < 2


def with_(base: type[Spec] = Count, **more: Any) -> Any:
    """A specification with additional members."""
    return type("More", (base,), more)()


def verdict_of(found: SpecResult, name: str) -> tuple[str, str]:
    (verdict,) = [each for each in found.verdicts if each.name == name]
    return verdict.verdict, verdict.reason


def generator(self: Any) -> Iterator[bool]:
    yield self.n < 2


@pytest.mark.parametrize("kind", [always, at_rest, eventually])
@pytest.mark.parametrize(
    "holds", [lambda self: self.small, lambda self: (n < 2 for n in (self.n,)), generator]
)
def test_a_property_that_is_always_true_is_rejected(kind: Any, holds: Callable[[Any], Any]) -> None:
    spec = with_(up=action(lambda self: self.replace(n=min(self.n + 1, 3))), p=kind(holds))
    with pytest.raises(UsageError, match="bool"):
        check_spec(spec)


def test_vacuous_properties_of_runs_are_reported() -> None:
    found = check_spec(
        with_(
            blind=eventually(lambda self: True),
            idle=leads_to(lambda self: self.n == 9, lambda self: self.n == 1),
            resting=at_rest(lambda self: False),
        )
    )
    assert found.exit_code == 0
    assert verdict_of(found, "idle") == ("holds", "no state asks for it")
    assert verdict_of(found, "resting") == ("holds", "no state is at rest")
    assert "'blind'" in [warning.split()[0] for warning in found.warnings]


@pytest.mark.parametrize(
    ("prop", "is_vacuous"),
    [
        (leads_to(lambda self: True, lambda self: self.n > 0), False),
        (leads_to(lambda self: self.n > 9, lambda self: False), False),
        (always(lambda self, k: k == 0 or self.n < 9, k=(0, 1)), False),
        (leads_to(lambda self: self.n > 0, lambda self: True), True),
        (leads_to(lambda self: False, lambda self: False), True),
        (always(lambda self, k: k < 9, k=(0, 1)), True),
    ],
)
def test_a_property_is_called_vacuous_only_as_a_whole(prop: Any, is_vacuous: bool) -> None:
    warnings = check_spec(with_(p=prop)).warnings
    assert any(warning.startswith("'p") for warning in warnings) == is_vacuous


@pytest.mark.parametrize(("fair", "is_reported"), [("reset(0)", False), ("reset", True)])
def test_a_fair_step_is_known_by_its_whole_name(fair: str, is_reported: bool) -> None:
    spec = with_(fair=(fair,), next=lambda self: [("reset(0)", self.replace(n=0))])
    assert any(repr(fair) in warning for warning in check_spec(spec).warnings) == is_reported


def test_unknown_names_are_reported() -> None:
    class Typo(Count):
        fair = ("stpe", "up")

        def next(self) -> Any:
            return [("step", self.replace(n=0))]

        def down(self) -> Any:
            return self.replace(n=0)

    misspelled, not_fair, no_properties, unused = check_spec(Typo()).warnings
    assert misspelled.startswith("'stpe' ")
    assert misspelled.endswith(" step?")
    assert " up @action(fair=True)" in not_fair
    assert no_properties.startswith("Typo ")
    assert unused.startswith("down ")


def test_a_specification_that_depends_on_more_than_the_state_is_rejected() -> None:
    numbers = itertools.count()
    spec = with_(up=action(lambda self: self.replace(n=next(numbers) % 1_000)))
    with pytest.raises(UsageError, match="deterministic"):
        check_spec(spec, states_max=20)


def test_a_run_does_not_end_at_a_limit() -> None:
    def up(self: Any) -> Any:
        return self.replace(n=self.n + 1)

    limited = {"within": lambda self: self.n < 4, "up": action(fair=True)(up)}
    late = eventually(lambda self: self.n == 9)
    found = check_spec(with_(late=late, soon=eventually(lambda self: self.n == 3), **limited))
    assert verdict_of(found, "soon")[0] == "holds"
    assert verdict_of(found, "late") == ("unknown", "it fails only where `within` ends a run")
    assert found.exit_code == 2
    assert check_spec(with_(late=late, **limited | {"up": action(up)})).exit_code == 1


class Message(NamedTuple):
    sender: str
    seen: frozenset[str]


class Talk(Spec):
    """Nodes tell each other which nodes they have heard of."""

    allows_deadlock = True
    symmetric = (("a", "b", "c"),)
    seen: frozenset[str] = frozenset()
    said: frozenset[Message] = frozenset()

    @action(node=("a", "b", "c"))
    def speak(self, node: str) -> Any:
        if not {node}.issubset(self.seen):
            return self.replace(
                seen=self.seen.union({node}), said=self.said | {Message(node, self.seen)}
            )

    @always
    def sets_are_sets(self) -> bool:
        return isinstance(self.seen, frozenset) and "Seen" not in repr(self.said)


def test_variables_keep_their_declared_types() -> None:
    assert check_spec(Talk()).exit_code == 0
    assert check_spec(Talk(), symmetry=True).distinct < check_spec(Talk()).distinct


def test_a_derived_specification_may_change_a_constant() -> None:
    assert (with_(n=2).n, with_(n=2).replace().n, Count().n) == (2, 2, 0)


def test_symmetry_hides_no_property_of_a_single_node() -> None:
    def ends(node: str) -> str:
        first = always(lambda self: self.seen != frozenset({node}))
        try:
            return str(check_spec(with_(Talk, first=first), symmetry=True).exit_code)
        except UsageError as error:
            return str(error).split()[0]

    # One node represents the others, and is found to be first.
    assert sorted(map(ends, "abc")) == ["'first'"] * 2 + ["1"]


def test_states_may_be_created_in_any_way_and_true_is_not_1() -> None:
    class Flag(Spec):
        value: Any = (0, Map({"a": 1}))

        def initial(self) -> Any:
            return self.replace(value=(1,))

        @action
        def set(self) -> Any:
            return Flag(value=(True,))

        @always
        def is_a_number(self) -> bool:
            return self.value[0] is not True

    assert check_spec(Flag()).exit_code == 1


def test_an_incomplete_declaration_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"\.n .*`n: "):
        type("Bad", (Spec,), {"__annotations__": {"n": int}})
    with pytest.raises(UsageError, match=r"\(.*,\)"):
        action(node="ann")(lambda self, node: None)
    for given in ({}, {"other": (1,)}):
        with pytest.raises(UsageError, match=r"missing.*argument|unexpected keyword"):
            action(**given)(lambda self, node: None)
    with pytest.raises(UsageError, match="frozenset"):
        check_spec(with_(up=action(lambda self: self.replace(n=[]))))


def test_a_state_that_an_action_changes_in_place_is_rejected() -> None:
    def up(self: Any) -> Any:
        self.n += 1
        return self

    def initial(self: Any) -> Any:
        for self.n in range(3):
            yield self  # the same list three times

    for more in ({"up": action(up)}, {"initial": initial}):
        with pytest.raises(UsageError, match=r"self\.replace\(n=…\)"):
            check_spec(with_(**more))


def test_a_map_may_be_compared_with_a_variable_from_either_side() -> None:
    class Copies(Spec):
        now: Map[str, int] = Map({"a": 0})
        copies: Map[str, Map[str, int]] = Map({"b": Map()})

        @action
        def copy(self) -> Any:
            if self.copies["b"] != self.now:
                return self.replace(copies=self.copies.put("b", self.now))

    assert check_spec(Copies()).distinct == 2


def test_a_forgotten_return_is_reported() -> None:
    """Otherwise, `always` would be violated in the first state, whatever it checks."""

    def small(self: Any) -> None:
        self.small()

    def lower(self: Any) -> None:
        self.replace(n=0)

    with pytest.raises(UsageError, match=r"'p'.*return"):
        check_spec(with_(p=always(small)))
    (said,) = check_spec(with_(lower=action(lower), p=always(lambda self: self.n < 9))).warnings
    assert said == "lower is never taken: it never returns a state"
