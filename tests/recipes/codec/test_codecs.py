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
from typing import (
    Annotated,
    Any,
    Final,
    Literal,
    NamedTuple,
    NewType,
    TypedDict,
    TypeVar,
)
from uuid import UUID, uuid4
from zoneinfo import ZoneInfo

import attrs
import msgspec
import pydantic
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate._util.comparison import first_difference
from quorate.errors import BadMessage, InvalidType, InvalidValue
from quorate.recipes.codec import (
    Codec,
    KeyCodec,
    check_attributes,
    field_annotations,
    record_builder,
)
from quorate.recipes.codec.converter import DEPTH_MAX, Unrepresentable
from quorate.recipes.codec.leaves import CheckedText
from support.interrupts import interrupt_everywhere
from support.recipes.releases import recursive

T = TypeVar("T")
NIL = UUID(int=0)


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


class Mode(enum.IntFlag):
    READ = 1


class Point(NamedTuple):
    x: int
    y: int = 0


class Options(TypedDict, total=False):
    at: Point


class Pair(TypedDict):
    left: int


class Parcel(msgspec.Struct):
    sizes: list[int] = []


@dataclass
class Tree:
    weight: float = 0
    children: list[Tree] = field(default_factory=list)


@dataclass
class Oak(Tree):
    pass


@dataclass(frozen=True, slots=True)
class Doubled:
    number: int

    def __post_init__(self) -> None:
        object.__setattr__(self, "number", 2 * self.number)


@dataclass
class Box[T]:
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


class Page[T](pydantic.BaseModel):
    items: list[T]


@dataclass
class Folder:
    folders: defaultdict[str, Folder] = field(default_factory=lambda: defaultdict(Folder))


@dataclass
class Card:
    id: UUID = field(default_factory=uuid4)


type Price = float
type Twice[T] = tuple[T, T]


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
    (object, (1, "a")),
    (tuple, (1, "a")),
    (list[None], [None]),
    (int, True),
    (Counter[str], Counter(a=0.5)),
    (Twice[Point], (Point(1), Point(2))),
    (NewType("Id", UUID) | UUID, UUID(int=1)),
    (list[float | int], [1, 1.0]),
    (list[UUID | Literal[UUID(int=1)]], [UUID(int=2)]),
    (dict[Literal[Colour.RED] | str, int], {Colour.RED: 1, "$a": 2}),
    (defaultdict[str, Price], defaultdict(float)),
    (defaultdict[str, Options], defaultdict(dict)),
    (Folder, Folder()),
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
        (dict[str, int] | None, {"$a": 1}, '{"$$a":1}'),
        (set[int], {8, 0, 10}, "[0,8,10]"),
        (Decimal | None, Decimal("1.50"), '"1.50"'),
        (Any, [1, (2, 3)], '[1,{"$tuple":[2,3]}]'),
        (datetime, datetime(2020, 1, 1, tzinfo=UTC), '"2020-01-01T00:00:00Z"'),
        (tuple[dict[Price, int], dict[Price, None]], ({1: 1}, {2: None}), '[{"1":1},{"2":null}]'),
        (Any | Colour, OrderedDict({"a": 1, 2: 2}), '{"$OrderedDict":{"a":1,"$2":2}}'),
        (list[int | float], [1, math.inf], '[1,"inf"]'),
        (list[float | str], [1.5, math.inf, "a"], '[1.5,{"$float":"inf"},"a"]'),
        (list[list[int] | tuple[int, ...]], [[1], (1,)], '[[1],{"$tuple":[1]}]'),
        (Literal[Colour.RED] | str, Colour.RED, '{"$Colour":"RED"}'),
        (list[Any | Colour], [{"a": 1, 2: 2}, Colour.RED], '[{"a":1,"$2":2},{"$Colour":"RED"}]'),
        (dict[UUID | str, int], {NIL: 1, "$": 2}, rf'{{"${{\"$UUID\":\"{NIL}\"}}":1,"$$":2}}'),
        (Options | Tree, {}, '{"$type":"Options"}'),
        (Pair | Tree, {"left": 1}, '{"$type":"Pair","left":1}'),
    ],
)
def test_the_json_is_natural(annotation: Any, value: Any, text: str) -> None:
    assert Codec(annotation, "value").encode(value).decode() == text


@pytest.mark.parametrize(
    ("annotation", "value", "message"),
    [
        (int, 1.0, "int, got float; convert the value"),
        (str, Colour.RED, "got Colour; it would come back as str"),
        (tuple[int, int], Point(1), "or name Point in the annotation"),
        (Literal[1], True, "True"),
        (Literal[1], [], r"\[\]"),
        (list[int], (1,), "tuple"),
        (tuple[int, int], (1,), "2 items"),
        (dict[str, int], defaultdict(int), "annotate it as defaultdict"),
        (dict[str, int], {1: 1}, "key"),
        (Options, {"other": 1}, "'other'"),
        (dict[str, Tree], {"a": Tree(1, [Oak()])}, r"value\['a'\].children\[0\] .* Oak"),
        (Any, Tree(), "Tree"),
        (list[datetime], [datetime(2020, 1, 1, tzinfo=Seasonal())], r"value\[0\] .* ZoneInfo"),
        (datetime, datetime(2020, 1, 1, tzinfo=Unnamed("Europe/Berlin")), "time zone"),
        (list[int] | list[str], [], "one list"),
        (defaultdict[str, Point], None, "without arguments"),
        (defaultdict[str, int], defaultdict(lambda: 1), "returns 0.* one that returns 1"),
        (defaultdict[str, int], defaultdict(None), "no factory"),
        (dict[int, int], {True: 1}, "key"),
        (Box[int], Box("a"), r"value\.item must be int"),
        (Account, Account(other=1), r"value\.other is not a field"),
        (Account, changed(Account(), _visits=1), "_visits"),
        (pydantic.SecretStr, None, "SecretStr"),
        (Pair, {}, "'left'.* missing"),
        (make_dataclass("Bag", [], bases=(list,)), None, "built-in class"),
        (Tree | make_dataclass("Tree", []), None, "one class named Tree"),
        (TypeVar("Item"), None, "Item"),
        (make_dataclass("Late", [("x", "Missing")]), None, "Missing"),
        (Final, None, "can be stored"),
        (type("Registry", (dict,), {}), None, "can be stored, got Registry"),
        (Any, 1j, "built-in type that Any admits, got complex"),
        (float, "inf", "float, got str"),
        (date, datetime(2020, 1, 1), "date, got datetime"),
        (Literal[1], 2, "1, got 2"),
        (int | None, "a", r"int \| None, got str"),
        (tuple[int, int], [1, 2], "tuple, got list"),
        (tuple[int, int], (1, "a"), r"value\[1\] must be int"),
        (Pair, OrderedDict(left=1), "Pair, got OrderedDict"),
        (TypedDict("Paint", {"red": int}), {Colour.RED: 1}, "not a key of Paint"),
        (defaultdict[str, Any], None, "without arguments.* got Any;"),
        (defaultdict[str, int | None], None, r"without arguments.* got int \| None;"),
        (defaultdict[str, date], None, "without arguments.* got date;"),
        (defaultdict[str, tuple[int, int]], None, "without arguments.* got tuple;"),
        (Colour | enum.Enum("Colour", "BLUE"), None, "one class named Colour"),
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


def test_a_cycle_is_rejected() -> None:
    cycle: list[Any] = []
    cycle.append(cycle)
    with pytest.raises(InvalidValue, match="contains itself"):
        Codec(Any, "value").encode(cycle)


class Status(enum.Enum):
    """Turns each unknown code into a new instance that has the name of a member."""

    OTHER = 0

    @classmethod
    def _missing_(cls, value: object) -> Status:
        member = object.__new__(cls)
        member._name_, member._value_ = "OTHER", value
        return member


@pytest.mark.parametrize(
    ("annotation", "value", "message"),
    [
        pytest.param(int, -(10**4000), "value must have at most 4000 digits", id="digits"),
        (Any, {"a": [None, 1, "b", "\ud800"]}, r"value\['a'\]\[3\] cannot be encoded as UTF-8"),
        (Any, {"\ud800": 1}, "cannot be encoded as UTF-8"),
        (Mode, Mode(3), "must have a name"),
        (Status, Status(7), "must have a name"),
    ],
)
def test_what_json_cannot_hold_is_rejected(annotation: Any, value: Any, message: str) -> None:
    with pytest.raises(InvalidValue, match=message):
        Codec(annotation, "value").encode(value)


def test_the_longest_int_and_a_longer_string_of_digits_come_back() -> None:
    codec, value = Codec(Any, "value"), [1 - 10**4000, "1" * 5000]
    assert codec.decode(codec.encode(value)) == value


def test_a_value_that_its_own_text_does_not_restore_is_rejected() -> None:
    class Rounded(float):
        def __str__(self) -> str:
            return f"{self:.1f}"

    assert CheckedText(Rounded, "Rounded").dump(Rounded(0.5), None, 0) == "0.5"
    with pytest.raises(Unrepresentable, match="would not come back"):
        CheckedText(Rounded, "Rounded").dump(Rounded(0.25), None, 0)


def test_an_ordered_dict_keeps_its_changed_order() -> None:
    recent = OrderedDict(a=1, b=2)
    recent.move_to_end("a")
    assert Codec(OrderedDict[str, int], "recent").encode(recent) == b'{"b":2,"a":1}'


def test_a_defaultdict_may_create_records_that_differ_each_time() -> None:
    codec = Codec(defaultdict[str, Card], "cards")
    assert codec.decode(codec.encode(defaultdict(Card))).default_factory is Card


def test_an_alias_may_refer_to_itself() -> None:
    codec = Codec(recursive(lambda alias: int | tuple[alias, ...]), "value")
    assert codec.decode(codec.encode((1, (2, ())))) == (1, (2, ()))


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
    rest: Link | None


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


def test_a_union_chooses_a_class_by_the_stored_name() -> None:
    assert Codec(Tree | Oak, "value").decode(b'{"$type":"Oak"}') == Oak()


def test_a_narrowed_union_reads_the_member_that_remains() -> None:
    data = Codec(Point | Tree, "value").encode(Tree())
    assert Codec(Tree | None, "value").decode(data) == Tree()


def test_a_typed_dict_may_have_a_key_named_type() -> None:
    codec = Codec(TypedDict("Event", {"$type": str}), "event")
    assert codec.decode(codec.encode({"$type": "click"})) == {"$type": "click"}


def test_a_record_with_a_name_is_decoded_only_by_a_class_of_that_name() -> None:
    codec = Codec(Point, "message", names_classes=True)
    assert codec.encode(Point(1)) == b'{"$type":"Point","x":1,"y":0}'
    assert codec.decode(codec.encode(Point(1))) == Point(1)
    with pytest.raises(BadMessage, match="Point"):
        codec.decode(b'{"x":1}')
    with pytest.raises(BadMessage, match="Spot"):
        Codec(Point | Tree, "message", names_classes=True).decode(b'{"$type":"Spot","x":1}')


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
    deposit = record("Deposit", new_fields)
    values = [5] * len(added_fields)
    data = Codec(deposit | withdraw | close, "event").encode(withdraw(*values))
    with pytest.raises(BadMessage, match="got Withdraw"):
        Codec(record("Deposit", old_fields) | close, "event").decode(data)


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
        (frozenset[int], frozenset({1}), True),
        (Decimal | None, None, False),
    ],
)
def test_a_key_has_the_same_string_as_in_a_mapping(
    annotation: Any, key: Any, is_canonical: bool
) -> None:
    codec = KeyCodec(annotation, "items")
    (text,) = json.loads(Codec(dict[annotation, int], "items").encode({key: 0}))
    assert (codec.encode(key), codec.is_canonical) == (text, is_canonical)
    assert first_difference(key, codec.decode(text)) is None


def test_a_key_that_does_not_fit_is_rejected() -> None:
    with pytest.raises(InvalidType, match="a key of items must be int, got str"):
        KeyCodec(int, "items").encode("1")
    with pytest.raises(InvalidValue, match="a key of items cannot be encoded"):
        KeyCodec(str, "items").encode("\ud800")
    with pytest.raises(BadMessage, match="a key of items must be int, got 'a'"):
        KeyCodec(int, "items").decode("a")


def test_a_codec_describes_its_annotation() -> None:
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
        (int, b'"1"', "must be int, got '1'"),
        (time, b'"12:00:00[name=CET]"', "must be time"),
        (datetime, b"1", "must be datetime, got 1"),
        (tuple[str, str], b'"ab"', "must be tuple, got 'ab'"),
        (dict[str, int], b"[]", "must be dict, got an array"),
        (Tree, b"[]", "must be Tree, got an array"),
        (Pair, b"{}", r"value\['left'\] has neither"),
        (Pair, b'{"left":"a"}', r"value\['left'\] must be int"),
        (Pair, b'{"$type":"Half","left":1}', "must be Pair, got Half"),
        (int | None, b"[]", r"must be int \| None, got an array"),
        (date | datetime, b'"2026-01-01"', r"must be date \| datetime"),
        (Point | Tree, b'{"$type":"Circle","radius":1}', "got Circle"),
        (Point | Tree, b'{"x":1}', r"without the key .\$type"),
        (Point | Tree, b'{"$type":"Spot","x":1,"y":2}', "got Spot"),
        (UUID | date, b'"2026-01-01"', "2026-01-01"),
        (dict[str, int] | list[int] | set[int], b'{"$list":[1]}', "has a key"),
    ],
)
def test_other_data_is_a_bad_message(annotation: Any, data: bytes, message: str) -> None:
    with pytest.raises(BadMessage, match=message):
        Codec(annotation, "value").decode(data)


def test_the_tag_of_a_path_does_not_depend_on_the_operating_system() -> None:
    assert Codec(Path | str, "value").encode(Path("a")) == b'{"$Path":"a"}'


def test_a_dollar_sign_is_doubled_even_if_all_keys_are_strings() -> None:
    keys = KeyCodec(str, "prices")
    assert [keys.encode(key) for key in ("$é", "$a", "a$")] == ["$$é", "$$a", "a$"]
    with pytest.raises(BadMessage, match=r"stored as \$\$"):
        keys.decode("$7")


def test_an_interrupt_is_not_taken_for_an_invalid_value() -> None:
    codec = Codec(list[int], "numbers")
    for _ in interrupt_everywhere(lambda: codec.decode(codec.encode([1]))):
        assert codec.decode(b"[1]") == [1]


def test_json_follows_a_dollar_sign_only_in_a_key_that_may_be_a_string() -> None:
    codec, value = Codec(dict[Decimal | str, int], "prices"), {Decimal(1): 1, "1": 2}
    assert codec.decode(codec.encode(value)) == value
    with pytest.raises(BadMessage, match="int"):
        Codec(dict[int, int], "prices").decode(b'{"$1":1}')


@pytest.mark.parametrize(
    ("base", "value", "can_be_named"),
    [
        (float, type("float64", (float,), {})(1), False),
        (str, Colour.RED, True),
        (Tree, Oak(), True),
        (dict[str, int], OrderedDict(a=1), True),
    ],
)
def test_a_subclass_is_recommended_as_an_annotation_only_if_it_can_be_stored(
    base: Any, value: object, can_be_named: bool
) -> None:
    """The first value stands for a float of numpy, which is rejected in an annotation too."""
    with pytest.raises(InvalidType, match="so convert it") as raised:
        Codec(base, "value").encode(value)
    assert ("in the annotation" in str(raised.value)) == can_be_named


@pytest.mark.parametrize("is_in_union", [False, True])
def test_two_imports_of_one_class_are_told_apart_by_their_modules(is_in_union):
    """A script that is also imported as a module defines each of its classes twice."""
    imported, run = (
        dataclasses.make_dataclass("Link", [("url", str)], module=it) for it in ("shop", "__main__")
    )
    codec = Codec(Point | imported if is_in_union else imported, "value")
    with pytest.raises(InvalidType, match=r"shop\.Link.*__main__\.Link"):
        codec.encode(run("/"))
    assert codec.decode(codec.encode(imported("/"))) == imported("/")
