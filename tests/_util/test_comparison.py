"""Values are the same only if no program can tell them apart."""

import math
from collections import OrderedDict, defaultdict, deque
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import UTC, datetime
from decimal import Decimal
from fractions import Fraction
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

import pytest

from quorate._util.comparison import first_difference
from quorate.kernel import Ballot, Map


@dataclass(slots=True)
class Vote:
    note: Any = field(compare=False)


class Single(NamedTuple):
    x: int


NOON = datetime(2026, 1, 1, 12, tzinfo=UTC)


@pytest.mark.parametrize(
    ("one", "other", "path"),
    [
        (1, True, ""),
        (0.0, -0.0, ""),
        (Decimal("1.5"), Decimal("1.50"), ""),
        ([0, (1,)], [0, Single(1)], "[1]"),
        ([1], [1, 2], ""),
        ({"a": 1, "b": 1}, {"b": 1, "a": 1}, "['a']"),
        (OrderedDict(a=[1]), OrderedDict(a=[1.0]), "['a'][0]"),
        ({1}, {True}, ""),
        (frozenset({1}), frozenset({2}), ""),
        (deque([1], 2), deque([1]), ""),
        (defaultdict(int), defaultdict(float), ""),
        (defaultdict(int), defaultdict(None), ""),
        (NOON, NOON.replace(tzinfo=ZoneInfo("Europe/London")), ""),
        (NOON, NOON.replace(fold=1), ""),
        (Vote([math.nan, "valid"]), Vote([math.nan, "forged"]), ".note[1]"),
        (Map({1: Ballot(1)}), Map({1: Ballot(True)}), "[1].round"),
        (Map({1: 1}), Map({2: 1}), ""),
        (Fraction(1, 2), Fraction(1, 3), ""),
    ],
)
def test_a_difference_is_found_with_its_path(one: Any, other: Any, path: str) -> None:
    difference = first_difference(one, other)
    assert difference is not None
    assert difference.path == path
    assert first_difference(one, deepcopy(one)) is None


def test_neither_a_nan_nor_the_order_of_a_map_is_a_difference() -> None:
    assert first_difference([float("nan")], [float("nan")]) is None
    assert first_difference(Map({1: 1, 2: 2}), Map({2: 2, 1: 1})) is None


def test_an_int_may_become_an_equal_float_only_where_that_is_allowed() -> None:
    assert first_difference([1], [1.0], allows_float=True) is None
    for one, other in (1.0, 1), (True, 1.0), (2**53 + 1, 2.0**53):
        assert first_difference(one, other, allows_float=True)


def test_a_tree_of_defaultdicts_is_the_same_as_its_copy() -> None:
    def tree() -> defaultdict[str, Any]:
        return defaultdict(tree)

    assert first_difference(tree(), tree()) is None
