"""What is derived from a schema agrees with the JSON that the converters write."""

import enum
import functools
import itertools
import json
import operator
from collections import OrderedDict, deque
from datetime import date
from pathlib import Path
from typing import Any, Literal

import pytest

from quorate.recipes.codec import Codec
from quorate.recipes.codec.description import Description
from quorate.recipes.codec.json_forms import is_covered, name_of, tags_of
from quorate.recipes.codec.schema import Type
from support.recipes.releases import record

Fee = record("Fee", cents=int)
EXAMPLES = {
    int: 1,
    str: "a",
    date: date.min,
    list[int]: [1],
    deque[int]: deque([1], 3),
    dict[str, int]: {"a": 1},
    OrderedDict[str, int]: OrderedDict(a=1),
    Fee: Fee(1),
}


def type_of(annotation: Any) -> Type:
    return Description("Shop", {"value": Codec(annotation, "value")}).schema.fields["value"]


@pytest.mark.parametrize("annotation", EXAMPLES)
def test_a_schema_tells_whether_a_member_of_a_union_has_a_tag(annotation: Any) -> None:
    value, name = EXAMPLES[annotation], name_of(*type_of(annotation))
    alone = Codec(annotation, "value").encode(value)
    for others in itertools.combinations(EXAMPLES, 2):
        union = functools.reduce(operator.or_, others, annotation)
        has_tag = Codec(union, "value").encode(value) != alone
        members = type_of(union)
        (member,) = (each for each in members if name_of(each) == name)
        assert (type(json.loads(alone)) in tags_of(member, members)) is has_tag, union


@pytest.mark.parametrize(
    ("narrow", "wide", "expected"),
    [
        (dict[str, int], Any, True),
        (dict[str, date], Any, False),
        (Any, Any, False),
        (Literal["a"], str, True),
        (enum.Enum("str", "A"), str, False),
        (Literal[enum.Enum("Path", "NORTH").NORTH], Path, False),
    ],
)
def test_only_a_wider_type_with_the_same_values_covers_a_member(
    narrow: Any, wide: Any, expected: bool
) -> None:
    assert is_covered(*type_of(narrow), type_of(wide)) is expected
