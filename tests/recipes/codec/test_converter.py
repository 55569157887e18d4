"""Unknown fields stay with their own instance, and no object is stored in two places."""

from collections.abc import MutableMapping
from copy import deepcopy
from dataclasses import dataclass, replace
from typing import Any, NamedTuple, NotRequired, TypedDict

import attrs
import pydantic
import pytest

from quorate import IncompatibleVersion, schema_changes
from quorate.errors import BadMessage, InvalidType, InvalidValue
from quorate.recipes.codec import Codec, Context, Resolution
from quorate.recipes.codec.compatibility import SchemaMerge
from quorate.recipes.codec.converter import DEPTH_MAX
from quorate.recipes.codec.description import Description
from support.recipes.releases import SharedObject, record, shop


@dataclass(frozen=True)
class Line:
    name: str
    count: int = 0


@dataclass
class Order:
    lines: list[Line]


class Options(TypedDict):
    size: int
    unit: NotRequired[str]


MarkedLine = record("Line", frozen=True, name=str, count=(int, 0), mark=(str, "-"))
MarkedOrder = record("Order", lines=list[MarkedLine], note=(float, 0))


class MarkedOptions(Options):
    colour: NotRequired[str | None]


def marked(name: str) -> Any:
    """Return a line of a newer release, whose unknown field tells which line it was."""
    return MarkedLine(name, mark=name)


OLD, NEW = shop(list[Line], []), shop(list[MarkedLine], [*map(marked, "abc")])


@pytest.mark.parametrize(
    ("command", "marks"),
    [
        (lambda a, b, c: [c, a, b], "cab"),
        (lambda a, b, c: [b], "b"),
        (lambda a, b, c: [a, a], "aa"),
        (lambda a, b, c: [Line("d"), a, b, c], "-abc"),
        (lambda a, b, c: [a, b, replace(b, name="d"), c], "ab-c"),
    ],
)
def test_unknown_fields_stay_with_their_record_in_a_list(command: Any, marks: str) -> None:
    shared = SharedObject(NEW)
    shared.update(OLD, lambda lines: command(*lines))
    assert "".join(line.mark for line in shared.read(NEW)) == marks


@pytest.mark.parametrize(
    "command",
    [
        lambda a, b, c: [b, c, Line("d")],
        lambda a, b, c: [a, Line("d"), c],
        lambda a, b, c: [a, b, replace(c, count=1)],
        lambda a, b, c: deepcopy([c, b, a]),
    ],
)
def test_a_call_that_would_lose_an_unknown_value_is_rejected(command: Any) -> None:
    shared = SharedObject(NEW)
    before = shared.contents()
    with pytest.raises(IncompatibleVersion, match=r"Line\.mark.*removed_fields=\['mark'\]"):
        shared.update(OLD, lambda lines: command(*lines))
    assert shared.contents() == before


def test_a_record_whose_unknown_field_has_its_default_can_be_replaced() -> None:
    shared = SharedObject(shop(list[MarkedLine], [MarkedLine("a"), marked("b")]))
    shared.update(OLD, lambda lines: [Line("c"), lines[1]])
    assert shared.read(NEW) == [MarkedLine("c"), marked("b")]


def test_a_field_that_is_declared_as_removed_is_dropped_only_with_its_record() -> None:
    line = schema_changes(removed_fields=["mark"])(record("Line", name=str, count=(int, 0)))
    shared = SharedObject(NEW)
    shared.update(shop(list[line], []), lambda lines: [line("d"), lines[1]])
    assert shared.read(NEW) == [MarkedLine("d"), marked("b")]


@pytest.mark.parametrize(
    ("old", "new", "value"),
    [
        (dict[str, Order], dict[str, MarkedOrder], {"z": MarkedOrder([marked("a")], 1.0)}),
        (Options, MarkedOptions, {"size": 1, "colour": "red"}),
        (frozenset[Line], frozenset[MarkedLine], frozenset(map(marked, "ab"))),
        (Line | Order, MarkedLine | MarkedOrder, marked("a")),
    ],
)
def test_an_unchanged_value_keeps_its_bytes(old: Any, new: Any, value: Any) -> None:
    shared = SharedObject(shop(list[new], [value]))
    before = shared.document.json("value")
    shared.call(shop(list[old], []))
    assert shared.document.json("value") == before


def test_a_typed_dict_keeps_its_unknown_keys_only_if_it_is_changed_in_place() -> None:
    old, new = shop(Options, {"size": 0}), shop(MarkedOptions, {"size": 1, "colour": None})
    shared = SharedObject(new)
    shared.call(old, lambda it: it.value.update(size=2))
    with pytest.raises(IncompatibleVersion, match=r"Options\.colour"):
        shared.update(old, lambda options: options | {"size": 3})
    assert shared.read(new) == {"size": 2, "colour": None}


def test_a_record_that_leaves_a_union_keeps_its_unknown_fields_and_loses_its_tag() -> None:
    old = shop(tuple[list[Line | Order], list[Line]], ([], []))
    new = shop(tuple[list[MarkedLine | MarkedOrder], list[MarkedLine]], ([marked("a")], []))
    shared = SharedObject(new)
    shared.update(old, lambda lists: lists[::-1])
    assert shared.document.json("value") == b'[[],[{"count":0,"mark":"a","name":"a"}]]'


@pytest.mark.parametrize("mapping", [dict, MutableMapping])
def test_unknown_fields_move_to_another_key_with_their_record(mapping: Any) -> None:
    old, new = shop(mapping[str, Line], {}), shop(mapping[str, MarkedLine], {"a": marked("a")})
    shared = SharedObject(new)
    shared.call(old, lambda it: it.value.update(a=Line("c"), b=it.value["a"]))
    with pytest.raises(IncompatibleVersion, match=r"Line\.mark"):
        shared.call(old, lambda it: it.value.update(b=Line("d")))
    assert shared.read(new) == {"a": MarkedLine("c"), "b": marked("a")}


def test_a_new_record_in_a_single_field_does_not_inherit_an_unknown_value() -> None:
    shared = SharedObject(shop(MarkedLine | None, marked("a")))
    with pytest.raises(IncompatibleVersion, match=r"Line\.mark"):
        shared.update(shop(Line | None, None), lambda _: Line("b"))


def test_a_record_cannot_move_to_a_place_that_has_no_room_for_its_unknown_value() -> None:
    class Sizes(Options):
        pass

    new = shop(tuple[MarkedOptions | None, Sizes | None], ({"size": 1, "colour": "red"}, None))
    old = shop(tuple[Options | None, Sizes | None], (None, None))
    with pytest.raises(IncompatibleVersion, match=r"Options\.colour"):
        SharedObject(new).update(old, lambda pair: pair[::-1])


def test_a_record_can_be_replaced_by_one_of_another_class() -> None:
    new = shop(MarkedLine | MarkedOrder, marked("a"))
    shared = SharedObject(new)
    shared.update(shop(Line | Order, Line("")), lambda _: Order([]))
    assert shared.read(new) == MarkedOrder([])


@attrs.define
class Cart:
    pass


class Settings(pydantic.BaseModel):
    pass


class Limits(pydantic.BaseModel, frozen=True):
    pass


class Point(NamedTuple):
    x: int


@pytest.mark.parametrize(
    ("annotation", "part"),
    [
        (list, []),
        (dict, {}),
        (set, set()),
        (Order, Order([])),
        (Options, {"size": 1}),
        (Cart, Cart()),
        (Settings, Settings()),
    ],
)
def test_a_mutable_object_must_not_be_stored_twice(annotation: Any, part: Any) -> None:
    codec, context = Codec(annotation, "items"), Context(Resolution({}, {}))
    codec.encode(part, context, "a")
    with pytest.raises(InvalidType, match=r"items\['b'\] is a \w+ that is also stored elsewhere"):
        codec.encode(part, context, "b")


@attrs.frozen
class Label:
    pass


@pytest.mark.parametrize("part", [Line("a"), (1,), frozenset({1}), Point(1), Label(), Limits()])
def test_an_immutable_object_may_be_stored_twice(part: Any) -> None:
    codec, parts = Codec(list[type(part)], "parts"), [part] * 2
    assert codec.encode(parts, Context(Resolution({}, {}))) == codec.encode(parts)


def test_an_error_names_the_key() -> None:
    with pytest.raises(BadMessage, match=r"line\[7\]\.name"):
        Codec(Line, "line").decode(b"{}", key=7)


def test_an_item_is_rejected_if_its_container_would_be_nested_too_deeply() -> None:
    codec, json = Codec(Any, "items"), b"[" * DEPTH_MAX + b"]" * DEPTH_MAX
    deepest = codec.decode(json)
    assert codec.encode(deepest) == json
    with pytest.raises(InvalidValue, match=str(DEPTH_MAX)):
        codec.encode(deepest, key="a")


def test_a_context_keeps_no_record_whose_class_has_all_fields() -> None:
    codec = Codec(Line | Order, "value")
    description = Description("Shop", {"value": codec})
    context = Context(SchemaMerge(description.schema, description).resolution)
    assert codec.decode(codec.encode(Line("a")), context) == Line("a")
    assert not context.partial
