"""A value comes back exactly as it was, or is rejected."""

import copy
import dataclasses
import enum
import functools
import json
import math
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Mapping, MutableMapping, Sequence
from dataclasses import dataclass, field, make_dataclass
from datetime import UTC, date, datetime, time, timedelta, timezone, tzinfo
from decimal import Decimal
from pathlib import Path
from typing import Annotated, Any, Generic, Literal, NamedTuple, NewType, TypedDict, TypeVar
from uuid import UUID
from zoneinfo import ZoneInfo

import attrs
import msgspec
import pydantic
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate._util.comparison import first_difference
from quorate.errors import BadMessage, InvalidType, InvalidValue
from quorate.service.api.codec import (
    Codec,
    KeyCodec,
    check_attributes,
    field_annotations,
    record_builder,
)
from quorate.service.api.codec.schema import DEPTH_MAX

T = TypeVar("T")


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


@dataclass
class Box(Generic[T]):
    item: T


@dataclass
class Crate(Box[list[T]]):
    label: T


@attrs.frozen(cache_hash=True)
class Tag:
    _number: int = attrs.field(converter=lambda number: number + 1)

    @functools.cached_property
    def text(self) -> str:
        return str(self._number)


class Account(pydantic.BaseModel, extra="allow"):
    name: str = pydantic.Field("ada", min_length=3, alias="Name")
    site: pydantic.HttpUrl | None = None
    opened: pydantic.AwareDatetime | None = None
    limits: dict[str, int] = {}
    _visits: int = 0


class Page(pydantic.BaseModel, Generic[T]):
    items: list[T]


def changed(instance: Any, **attributes: Any) -> Any:
    for name, value in attributes.items():
        setattr(instance, name, value)
    return instance


VALUES = [
    (Box[Point], Box[Point](Point(1))),
    (Crate[Decimal], Crate([Decimal(1)], Decimal(2))),
    (set[Tag], {Tag(1)}),
    (Account, Account(site="https://example.org", opened="2026-01-01T00:00:00+02:00")),
    (Account, changed(Account(), name="")),
    (Page[Point], Page[Point](items=[Point(1)])),
    (pydantic.RootModel[list[int]], pydantic.RootModel[list[int]]([1])),
    (Annotated[int, msgspec.Meta(ge=0), []], -1),
    (Path, Path("a/b")),
    (list[float], [math.inf, math.nan, -0.0, True]),
    (list[float | str], [math.inf, "inf"]),
    (list[Literal[Colour.RED, "RED", b"a"] | None], [Colour.RED, "RED", b"a", None]),
    (list[Tree | dict[str, str]], [{"$type": "Tree"}, Tree()]),
    (list[Tree | deque[int]], [deque([1], 2), deque([1]), Tree()]),
    (list[Options | Tree], [{}, Tree()]),
    (dict[int | str, int], {1: 1, "1": 2, "$1": 3}),
    (dict[float, int], {1.5: 1, math.inf: 2}),
    (defaultdict[str, defaultdict[int, Tree]], defaultdict(lambda: defaultdict(Tree))),
    (Any, [{"$tuple": [1]}, {"$$": 1}, {"$type": "Tree"}]),
    (datetime, datetime(2020, 1, 1, tzinfo=timezone(timedelta(seconds=61), "CET"))),
    (Access, Access(0)),
    (int, -(1 << 80)),
    (float, 3),
    (int | None, None),
    (Literal["a", 1], "a"),
    (NewType("Name", str), "ada"),
    (dict[Point, Colour], {Point(2): Colour.RED, Point(1, 1): Colour.RED}),
    (Access, Access.READ | Access.WRITE),
    (tuple[int, bytes], (1, b"\xff")),
    (tuple[int, ...], tuple(range(3))),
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


@pytest.mark.parametrize(("annotation", "value"), VALUES)
def test_a_value_comes_back_with_its_types_and_its_order(annotation: Any, value: Any) -> None:
    codec = Codec(annotation, "value")
    assert first_difference(value, codec.decode(codec.encode(value))) is None


ZONES = st.sampled_from([None, UTC, ZoneInfo("Europe/Berlin"), timezone(timedelta(hours=-3))])
LEAVES = st.one_of(
    st.none(),
    st.booleans(),
    st.integers(),
    st.floats(allow_nan=False),
    st.text("$a1"),
    st.sampled_from(["$tuple", "$type", "inf"]),
    st.binary(),
    st.decimals(allow_nan=False),
    st.uuids(),
    st.dates(),
    st.timedeltas(),
    st.times(timezones=ZONES),
    st.datetimes(datetime(1800, 1, 1), datetime(2200, 1, 1), timezones=ZONES),
)
KEYS = LEAVES | st.tuples(LEAVES, LEAVES) | st.frozensets(LEAVES, max_size=2)


def containers(items: st.SearchStrategy[Any]) -> st.SearchStrategy[Any]:
    lists, dicts = st.lists(items, max_size=3), st.dictionaries(KEYS, items, max_size=3)
    limited = st.builds(deque, lists, st.sampled_from([None, 0, 5]))
    return lists | lists.map(tuple) | limited | dicts | dicts.map(OrderedDict)


@given(st.recursive(KEYS, containers, max_leaves=5))
def test_any_built_in_value_comes_back_the_same(value: Any) -> None:
    codec = Codec(Any, "value")
    assert first_difference(value, codec.decode(codec.encode(value))) is None


@pytest.mark.parametrize(
    ("annotation", "value", "text"),
    [
        (Tree | None, Tree(1), '{"children":[],"weight":1}'),
        (Point | Tree, Point(1), '{"$type":"Point","x":1,"y":0}'),
        (MutableMapping[int, Colour], {2: Colour.RED, 1: Colour.RED}, '{"2":"RED","1":"RED"}'),
        (dict[str, int] | None, {"$a": 1}, '{"$a":1}'),
        (set[int], {8, 0, 10}, "[0,8,10]"),
        (Decimal | None, Decimal("1.50"), '"1.50"'),
        (Any, [1, (2, 3)], '[1,{"$tuple":[2,3]}]'),
        (datetime, datetime(2020, 1, 1, tzinfo=UTC), '"2020-01-01T00:00:00Z"'),
    ],
)
def test_the_json_is_natural(annotation: Any, value: Any, text: str) -> None:
    assert Codec(annotation, "value").encode(value).decode() == text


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
        (defaultdict[str, Point], None, "without arguments"),
        (defaultdict[str, int], defaultdict(lambda: 1), "factory that returns 0"),
        (defaultdict[str, int], defaultdict(None), "no factory"),
        (dict[int, int], {True: 1}, "key"),
        (Box[int], Box("a"), r"value\.item must be int"),
        (Account, Account(other=1), r"value\.other is not a field"),
        (Account, changed(Account(), _visits=1), "_visits"),
        (pydantic.SecretStr, None, "SecretStr"),
        (TypedDict("Pair", {"left": int}), {}, "'left'.* missing"),
        (make_dataclass("Bag", [], bases=(list,)), None, "built-in class"),
        (Tree | make_dataclass("Tree", []), None, "one class named Tree"),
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
    for value in (cycle, "\ud800", -(10**4299)):
        with pytest.raises(InvalidValue):
            Codec(Any, "value").encode(value)


def test_the_deepest_value_that_can_be_stored_can_be_loaded() -> None:
    codec = Codec(Any, "value")
    value = json.loads("[" * DEPTH_MAX + "]" * DEPTH_MAX)
    assert codec.decode(codec.encode(value * 2)) == value * 2
    with pytest.raises(InvalidValue, match=str(DEPTH_MAX)):
        codec.encode([value])
    with pytest.raises(BadMessage, match=str(DEPTH_MAX)):
        codec.decode(json.dumps([value]).encode())


@dataclass(slots=True)
class Link:
    rest: "Link | None"


def test_the_deepest_record_can_be_copied() -> None:
    codec = Codec(Link, "link")
    data = b'{"rest":' * DEPTH_MAX + b"null" + b"}" * DEPTH_MAX
    assert codec.encode(copy.deepcopy(codec.decode(data))) == data


def test_a_cached_property_is_not_stored() -> None:
    codec, tag = Codec(Tag, "tag"), Tag(1)
    assert tag.text == "2"
    assert codec.encode(tag) == b'{"_number":2}'
    assert hash(codec.decode(codec.encode(tag))) == hash(tag)


def test_a_struct_that_would_change_when_it_is_loaded_is_rejected() -> None:
    class Price(msgspec.Struct):
        cents: int

        def __post_init__(self) -> None:
            self.cents *= 100

    with pytest.raises(InvalidType, match="__post_init__"):
        Codec(Price, "price")


def test_equal_sets_have_the_same_bytes() -> None:
    one, other = set((0, 8)), set((8, 0))  # noqa: C405 (the order of insertion matters)
    assert list(one) != list(other)
    assert Codec(set[int], "").encode(one) == Codec(set[int], "").encode(other)


def test_unknown_fields_are_ignored_and_missing_ones_get_fresh_defaults() -> None:
    assert Codec(Point, "point").decode(b'{"x":1,"z":2}') == Point(1)
    codec = Codec(Account, "account")
    codec.decode(b"{}").limits["tea"] = 1
    assert codec.decode(b"{}") == Account()


def test_a_union_finds_a_renamed_class_and_reads_data_from_before_it_was_widened() -> None:
    codec = Codec(Point | Tree | UUID | date, "value")
    assert codec.decode(b'{"$type":"Spot","x":1,"y":2}') == Point(1, 2)
    assert codec.decode(b'{"x":1,"z":2}') == Point(1)
    assert codec.decode(b'"2026-01-01"') == date(2026, 1, 1)
    with pytest.raises(BadMessage, match=r"Circle.*none"):
        codec.decode(b'{"$type":"Circle","radius":1}')
    with pytest.raises(BadMessage, match="several"):
        Codec(Tree | Oak, "value").decode(b"{}")


@pytest.mark.parametrize(
    ("old_fields", "new_fields", "added_fields"),
    [(["cents"],) * 3, (["cents"], ["cents", "account"], ["cents"]), ([],) * 3],
)
def test_a_new_member_of_a_union_is_not_taken_for_an_old_one(
    old_fields: list[str], new_fields: list[str], added_fields: list[str]
) -> None:
    def record(name: str, fields: list[str]) -> Any:
        return dataclasses.make_dataclass(name, [(it, int) for it in fields])

    close, withdraw = record("Close", ["day"]), record("Withdraw", added_fields)
    deposit, debit = record("Deposit", new_fields), record("Debit", added_fields)
    values = [5] * len(added_fields)
    data = Codec(deposit | withdraw | close, "event").encode(withdraw(*values))
    with pytest.raises(BadMessage, match="got Withdraw, which is another class"):
        Codec(record("Deposit", old_fields) | close, "event").decode(data)
    assert Codec(deposit | debit | close, "event").decode(data) == debit(*values)


@pytest.mark.parametrize(
    ("annotation", "key", "is_canonical"),
    [
        (str, "$a", True),
        (int, 7, True),
        (Colour, Colour.RED, True),
        (tuple[date, bytes], (date.min, b"a"), True),
        (int | None, 1, True),
        (Point, Point(1), False),
        (int | bool, True, False),
        (str | Colour, "red", False),
        (float, 1.5, False),
        (tuple[Decimal, ...], (Decimal(1),), False),
        (Any, (1, "a"), False),
    ],
)
def test_a_key_has_the_same_string_as_in_a_mapping(
    annotation: Any, key: Any, is_canonical: bool
) -> None:
    codec = KeyCodec(annotation, "items")
    (text,) = json.loads(Codec(dict[annotation, int], "items").encode({key: 0}))
    assert (codec.encode(key), codec.is_canonical) == (text, is_canonical)
    assert first_difference(key, codec.decode(text)) is None


def test_a_codec_describes_its_annotation() -> None:
    assert Codec(Annotated[MutableMapping[str, Tree], 1], "").mapping == (str, Tree)
    assert Codec(dict[str, int] | None, "").mapping is None
    assert Codec(Box[defaultdict[str, int]], "").has_defaultdict
    assert not Codec(Any, "").has_defaultdict
    assert field_annotations(Crate[int]) == {"item": list[int], "label": int}


@pytest.mark.parametrize("kind", [Box[int], Tag, Account, Parcel, Point, Doubled])
def test_a_builder_neither_copies_nor_validates(kind: Any) -> None:
    values = {name: object() for name in field_annotations(kind)}
    instance = record_builder(kind)(values)
    assert all(getattr(instance, name) is value for name, value in values.items())
    check_attributes(instance, values, "root")


def test_a_new_field_of_a_struct_needs_a_default_or_a_factory() -> None:
    old = msgspec.defstruct("Parcel", [])
    data = Codec(old, "parcel").encode(old())
    assert Codec(Parcel, "parcel").decode(data) == Parcel([])
    with pytest.raises(BadMessage, match="owner"):
        Codec(msgspec.defstruct("Parcel", [("owner", str)]), "parcel").decode(data)


@pytest.mark.parametrize(
    ("annotation", "data", "message"),
    [
        (Tree, b"", "cannot be decoded"),
        (Tree, b'"\xff"', "cannot be decoded"),
        (Tree, b'{"children":[{"weight":"a"}]}', r"value\.children\[0\]\.weight must be float"),
        (Tree, b'{"$type":"Oak"}', "got Oak"),
        (set[Point], b'[{"x":1,"z":1},{"x":1,"z":2}]', "two members"),
        (dict[int, int], b'{"1":1," 1":2}', "two keys"),
        (deque[int], b'{"items":[1,2],"maxlen":1}', "deque"),
        (datetime, b'"2020-01-01T00:00:00[../zone]"', "datetime"),
        (Literal["a"], b'"b"', "'a'"),
        (Any, b'{"$set":[[]]}', "unhashable"),
    ],
)
def test_other_data_is_a_bad_message(annotation: Any, data: bytes, message: str) -> None:
    with pytest.raises(BadMessage, match=message):
        Codec(annotation, "value").decode(data)
