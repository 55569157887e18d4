"""A value comes back exactly as it was, or is rejected."""

import enum
import json
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, make_dataclass
from datetime import UTC, date, datetime, time, timedelta, tzinfo
from decimal import Decimal
from typing import Any, Literal, NamedTuple, NewType, TypedDict, TypeVar
from uuid import UUID
from zoneinfo import ZoneInfo

import msgspec
import pytest

from quorate.errors import BadMessage, InvalidType, InvalidValue
from quorate.service.recipes.codec import DEPTH_MAX, FRAME_TOKENS, Codec, describe, tokens_in


class Seasonal(tzinfo):
    """Like the zones of dateutil and pytz, this has no offset without a date."""

    def utcoffset(self, moment: datetime | None) -> timedelta | None:
        return moment and timedelta(hours=2 if 4 <= moment.month <= 10 else 1)


class Unnamed(ZoneInfo):
    """Like the result of `ZoneInfo.from_file`, this has no name by which to load it again."""

    key = None


class Colour(enum.StrEnum):
    RED = "red"


class Access(enum.Flag):
    READ = 1
    WRITE = 2


class Point(NamedTuple):
    x: int
    y: int = 0


class Options(TypedDict, total=False):
    at: Point


class Parcel(msgspec.Struct):
    sizes: list[int] = []


@dataclass
class Tree:
    weight: float = 0
    children: "list[Tree]" = field(default_factory=list)


@dataclass
class Oak(Tree):
    pass


@dataclass(frozen=True, slots=True)
class Doubled:
    number: int

    def __post_init__(self) -> None:
        object.__setattr__(self, "number", 2 * self.number)


VALUES = [
    (int, -(1 << 80)),
    (float, 3),
    (int | None, None),
    (Literal["a", 1], "a"),
    (NewType("Name", str), "ada"),
    (dict[Point, Colour], {Point(2): Colour.RED, Point(1, 1): Colour.RED}),
    (Access, Access.READ | Access.WRITE),
    (tuple[int, bytes], (1, b"\xff")),
    (tuple[int, ...], tuple(range(FRAME_TOKENS + 1))),
    (Sequence[Mapping[str, int]], ({"a": 1},)),
    (deque[int], deque([1], maxlen=3)),
    (Counter[str], Counter("aab")),
    (Options, {"at": Point(1)}),
    (list[Parcel | Tree], [Parcel([1]), Tree(0.0, [Tree()])]),
    (Doubled, Doubled(1)),
    (Any, [Decimal("1.50"), UUID(int=7), date.min, time(1), timedelta(-1, 0, 1), OrderedDict()]),
    (Any, {(1, True): frozenset({datetime(2020, 1, 1, tzinfo=UTC)})}),
    (datetime, datetime(2020, 10, 25, 2, 30, fold=1, tzinfo=ZoneInfo("Europe/Berlin"))),
]


@pytest.mark.parametrize("is_state", [False, True])
def test_a_value_comes_back_with_its_types_and_its_order(is_state: bool) -> None:
    for annotation, value in VALUES:
        codec, defaults = Codec(annotation, "value"), {} if is_state else None
        data = codec.encode(value, defaults)
        assert repr(codec.decode(data, defaults)) == repr(value)
        assert json.dumps(describe(tokens_in(data), defaults or {}))


@pytest.mark.parametrize(
    ("annotation", "value", "message"),
    [
        (int, 1.0, "int, got float"),
        (str, Colour.RED, "Colour"),
        (Literal[1], True, "True"),
        (Literal[1], [], r"\[\]"),
        (list[int], (1,), "tuple"),
        (tuple[int, int], (1,), "2 items"),
        (dict[str, int], defaultdict(int), "defaultdict"),
        (dict[str, int], {1: 1}, "key"),
        (Options, {"other": 1}, "'other'"),
        (dict[str, Tree], {"a": Tree(1, [Oak()])}, r"value\['a'\].children\[0\] .* Oak"),
        (Any, Tree(), "Tree"),
        (list[datetime], [datetime(2020, 1, 1, tzinfo=Seasonal())], r"value\[0\] .* ZoneInfo"),
        (datetime, datetime(2020, 1, 1, tzinfo=Unnamed("Europe/Berlin")), "time zone"),
        (list[int] | list[str], [], "one list"),
        (defaultdict[str, int], None, "defaultdict"),
        (TypeVar("Item"), None, "Item"),
        (make_dataclass("Late", [("x", "Missing")]), None, "Missing"),
    ],
)
def test_what_would_come_back_changed_is_rejected(
    annotation: Any, value: Any, message: str
) -> None:
    with pytest.raises(InvalidType, match=message):
        Codec(annotation, "value").encode(value)


def test_an_instance_must_have_exactly_its_fields() -> None:
    tree = Tree()
    del tree.children
    with pytest.raises(InvalidType, match="children"):
        Codec(Tree, "tree").encode(tree)
    tree.cache = {}
    with pytest.raises(InvalidType, match="cache"):
        Codec(Tree, "tree").encode(tree)


def test_cycles_and_invalid_text_are_rejected() -> None:
    cycle: list[Any] = []
    cycle.append(cycle)
    for value in (cycle, "\ud800"):
        with pytest.raises(InvalidValue):
            Codec(Any, "value").encode(value)


def test_the_deepest_value_that_can_be_stored_can_be_loaded() -> None:
    codec = Codec(Any, "value")
    value = json.loads("[" * DEPTH_MAX + "]" * DEPTH_MAX)
    assert codec.decode(codec.encode(value * 2)) == value * 2
    with pytest.raises(InvalidValue, match=str(DEPTH_MAX)):
        codec.encode([value])


def test_a_struct_that_would_change_when_it_is_loaded_is_rejected() -> None:
    class Price(msgspec.Struct):
        cents: int

        def __post_init__(self) -> None:
            self.cents *= 100

    with pytest.raises(InvalidType, match="__post_init__"):
        Codec(Price, "price")


def test_only_a_state_must_not_share_mutable_parts() -> None:
    counter = make_dataclass("Count", [("number", int)])
    for part in ([], {}, counter(1)):
        codec = Codec(list[type(part)], "state")
        assert codec.decode(codec.encode([part, part])) == [part, part]
        with pytest.raises(InvalidType, match=r"state\[1\]"):
            codec.encode([part, part], {})
    assert Codec(list[Doubled | tuple[int]], "state").encode([Doubled(1), (1,)] * 2, {})


def test_equal_sets_have_the_same_bytes() -> None:
    one, other = set((0, 8)), set((8, 0))  # noqa: C405 (the order of insertion matters)
    assert list(one) != list(other)
    assert Codec(set[int], "").encode(one) == Codec(set[int], "").encode(other)


def test_fields_can_be_added_and_defaults_changed() -> None:
    old = make_dataclass("Card", [("limit", int, 10)])
    new = make_dataclass("Card", [("limit", int, 20), ("note", str, "")])
    defaults: dict[str, Any] = {}
    data = Codec(old, "card").encode(old(), defaults)
    assert Codec(new, "card").decode(data, defaults) == new(10)
    assert Codec(new, "card").encode(new(10), defaults) == data
    assert describe(tokens_in(data), defaults) == {"limit": 10, "note": ""}
    with pytest.raises(BadMessage, match=r"card\.note has"):
        Codec(old, "card").decode(Codec(new, "card").encode(new(note="a"), defaults), defaults)
    with pytest.raises(BadMessage, match="owner"):
        Codec(make_dataclass("Card", [("owner", str)]), "card").decode(data, defaults)


def test_a_new_field_of_a_struct_needs_a_default_or_a_factory() -> None:
    old = msgspec.defstruct("Parcel", [])
    data = Codec(old, "parcel").encode(old())
    assert Codec(Parcel, "parcel").decode(data) == Parcel([])
    with pytest.raises(BadMessage, match="owner"):
        Codec(msgspec.defstruct("Parcel", [("owner", str)]), "parcel").decode(data)


def test_a_value_is_described_without_its_classes() -> None:
    defaults: dict[str, Any] = {}
    data = Codec(dict[str, Point | Parcel], "").encode({"a": Point(1), "b": Parcel([2])}, defaults)
    assert describe(tokens_in(data), defaults) == {"a": {"x": 1, "y": 0}, "b": {"sizes": [2]}}
    with pytest.raises(BadMessage):
        describe(iter([["list", 2], 1]), {})


def test_other_data_is_a_bad_message() -> None:
    for data in (b"", b"\x90", Codec(Any, "").encode("a"), Codec(Oak, "").encode(Oak())):
        with pytest.raises(BadMessage):
            Codec(Tree, "tree").decode(data)
