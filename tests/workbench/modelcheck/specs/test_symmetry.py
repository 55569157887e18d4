"""Symmetry of specifications: exact counts of orbits, at a cost that follows those counts."""

from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.workbench import check_spec
from quorate.workbench.modelcheck.specs import symmetry
from quorate.workbench.spec import Map, Spec, action, always, sometimes


def names(count: int) -> tuple[str, ...]:
    return tuple(f"n{number}" for number in range(count))


def graphs(nodes: tuple[str, ...]) -> Spec:
    class Graphs(Spec):
        symmetric = (nodes,)
        edges: frozenset[Any] = frozenset()

        @action(a=nodes, b=nodes)
        def link(self, a: str, b: str) -> Any:
            return self.replace(edges=self.edges | {frozenset({a, b})}) if a < b else None

    return Graphs()


def successors(nodes: tuple[str, ...]) -> Spec:
    class Successors(Spec):
        symmetric = (nodes,)
        after: Map[str, str] = Map(zip(nodes, nodes, strict=True))

        @action(a=nodes, b=nodes)
        def swap(self, a: str, b: str) -> Any:
            return self.replace(after=self.after.update({a: self.after[b], b: self.after[a]}))

    return Successors()


def test_orbits_are_exact_where_many_nodes_have_equal_signatures() -> None:
    # Published: graphs on 5 unlabelled nodes (OEIS A000088), and partitions of 5 (A000041).
    assert check_spec(graphs(names(5)), symmetry=True).distinct == 34
    assert check_spec(successors(names(5)), symmetry=True).distinct == 7


def test_the_work_does_not_grow_with_the_number_of_permutations(monkeypatch: Any) -> None:
    nodes = names(7)

    class Lamps(Spec):
        symmetric = (nodes,)
        lit: frozenset[str] = frozenset()

        @action(node=nodes)
        def light(self, node: str) -> Any:
            return self.replace(lit=self.lit | {node})

    calls = []
    image = symmetry._Permutation.image
    monkeypatch.setattr(symmetry._Permutation, "image", lambda *a: calls.append(0) or image(*a))
    assert check_spec(Lamps(), symmetry=True).distinct == 8
    assert 0 < len(calls) < 5_040 / 10


class Crown(Spec):
    """The initial state is not symmetric, so its representative may be unreachable."""

    symmetric = (("a", "b"),)
    king: str = ""
    years: int = 0

    @action
    def reign(self) -> Any:
        return self.replace(years=min(self.years + 1, 2))


@pytest.mark.parametrize("king", ["a", "b"])
def test_a_counterexample_begins_in_an_initial_state(king: str) -> None:
    kind = type("Mortal", (Crown,), {"young": always(lambda self: self.years < 2)})
    violation = check_spec(kind(king=king), symmetry=True).violation
    assert violation is not None
    assert [vars(step.state)["king"] for step in violation.steps] == [king] * 3


@pytest.mark.parametrize("king", ["a", "b"])
@pytest.mark.parametrize(
    "claim",
    [
        lambda king: always(lambda s: s.king == king),
        lambda king: sometimes(lambda s: s.king != king),
    ],
    ids=["violation", "witness"],
)
def test_an_unreachable_representative_decides_nothing(king: str, claim: Any) -> None:
    kind = type("Claim", (Crown,), {"p": claim(king)})
    with pytest.raises(UsageError, match=r"'p'.*`symmetric`"):
        check_spec(kind(king=king), symmetry=True)


@pytest.mark.parametrize("groups", [(("a", "b"), ("b", "c")), (names(12),), ((1, 2),), ("ab",)])
def test_invalid_groups_are_rejected(groups: Any) -> None:
    with pytest.raises(UsageError, match="symmetric"):
        check_spec(type("Invalid", (Crown,), {"symmetric": groups})(), symmetry=True)
