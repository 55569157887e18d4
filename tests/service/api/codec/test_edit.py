"""An edit keeps the fields of other releases, and rejects an object in two places."""

import json
from collections.abc import Callable
from copy import deepcopy
from dataclasses import dataclass, field, make_dataclass, replace
from datetime import date
from typing import Any, NamedTuple, NotRequired, TypedDict
from uuid import UUID, uuid4

import attrs
import msgspec
import pydantic
import pytest

from quorate.errors import BadMessage, InvalidType
from quorate.service.api.codec import NO_KEY, Codec, Edit, inheritance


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


LINE, LINES = Codec(Line, "line"), Codec(list[Line], "lines")


def stored(name: str) -> dict[str, Any]:
    """Return a line of a newer release, whose unknown field tells which line it was."""
    return {"count": ord(name), "mark": name, "name": name}


def as_json(plain: Any) -> bytes:
    return json.dumps(plain, separators=(",", ":")).encode()


def edited(codec: Codec, plain: Any, command: Callable[[Any], Any]) -> Any:
    edit, data = Edit(), as_json(plain)
    return json.loads(edit.encode([(codec, command(edit.decode(codec, data)), data, NO_KEY)])[0])


def renamed(line: Line) -> Line:
    return replace(line, name="new")


@pytest.mark.parametrize(
    ("command", "marks"),
    [
        (lambda a, b, c: [c, a, b], "cab"),
        (lambda a, b, c: [b, c, Line("d")], "bc-"),
        (lambda a, b, c: [Line("d"), a, c], "-ac"),
        (lambda a, b, c: [a, Line("d"), c], "abc"),
        (lambda a, b, c: [b, renamed(c)], "bc"),
        (lambda a, b, c: [renamed(a), renamed(b), renamed(c)], "abc"),
        (lambda a, b, c: [renamed(b), renamed(c)], "bc"),
        (lambda a, b, c: [a, b, Line("d"), renamed(c)], "ab-c"),
        (lambda a, b, c: deepcopy([c, b, a]), "cba"),
        (lambda a, b, c: [*map(renamed, (c, a, b))], "cab"),
        (lambda a, b, c: [replace(a, count=b.count), replace(b, count=a.count), c], "abc"),
        (lambda a, b, c: [Line("x"), replace(b, count=a.count), c], "abc"),
    ],
)
def test_unknown_fields_stay_with_their_record_in_a_list(command: Any, marks: str) -> None:
    result = edited(LINES, [*map(stored, "abc")], lambda lines: command(*lines))
    assert "".join(line.get("mark", "-") for line in result) == marks


@pytest.mark.parametrize(
    ("annotation", "plain"),
    [
        (dict[str, Order], {"z": {"lines": [stored("a")], "note": [1.0]}, "a": {"lines": []}}),
        (Options, {"colour": "red", "size": 1, "a": None}),
        (frozenset[Line], [stored("a"), stored("b")]),
        (Line | Order, {"$type": "Renamed", "count": 1, "name": "a"}),
        (Line | Order, {"$not": ["Refund"], "$type": "Line", "count": 1, "name": "a"}),
        (Line, {"$type": "Line", "count": 1, "name": "a"}),
    ],
)
def test_an_unchanged_value_keeps_its_bytes(annotation: Any, plain: Any) -> None:
    assert as_json(edited(Codec(annotation, "value"), plain, lambda value: value)) == as_json(plain)


@pytest.mark.parametrize(("limit", "marks"), [(6, "bc"), (5, "ab")])
def test_the_items_of_a_large_gap_are_paired_by_position(
    monkeypatch: pytest.MonkeyPatch, limit: int, marks: str
) -> None:
    monkeypatch.setattr(inheritance, "_COMPARISONS_MAX", limit)
    result = edited(LINES, [*map(stored, "abc")], lambda lines: [*map(renamed, lines[1:])])
    assert "".join(line["mark"] for line in result) == marks


def test_a_surviving_record_keeps_its_place_although_it_has_changed() -> None:
    def command(orders: list[Order]) -> list[Order]:
        orders[1].lines.append(Line("a"))
        return [orders[1], Order([Line("b")])]

    plain = [{"lines": [], "note": 1}, {"lines": [], "note": 2}, {"lines": [], "note": 3}]
    assert [it["note"] for it in edited(Codec(list[Order], "orders"), plain, command)] == [2, 3]


def test_copies_are_recognised_despite_the_unknown_fields_of_their_parts() -> None:
    plain = [{"lines": [stored(name)], "note": name} for name in "ab"]
    result = edited(Codec(list[Order], "orders"), plain, lambda orders: deepcopy(orders[::-1]))
    assert result == plain[::-1]


def test_a_replaced_tuple_is_paired_with_the_most_similar_one() -> None:
    codec = Codec(list[tuple[int, Line] | int], "ranks")
    plain = [0, [1, stored("a")], [2, stored("b")]]
    result = edited(codec, plain, lambda ranks: [(2, renamed(ranks[2][1])), 9])
    assert result == [[2, stored("b") | {"name": "new"}], 9]


def test_a_record_may_take_the_place_of_other_kinds_of_values() -> None:
    codec = Codec(list[Line | int], "lines")
    result = edited(codec, [0, stored("a"), stored("b")], lambda lines: [9, renamed(lines[2])])
    assert result == [9, stored("b") | {"name": "new"}]


@pytest.mark.parametrize(
    ("old", "new"), [(None, [Line("b")]), ([], None), (None, {"a": 1}), ({}, None), ({}, {"a": 1})]
)
def test_another_value_may_change_its_shape_beside_unknown_fields(old: Any, new: Any) -> None:
    codec = Codec(tuple[Line, list[Line] | dict[str, int] | None], "value")
    result = edited(codec, [stored("a"), old], lambda value: (value[0], new))
    assert result == [stored("a"), json.loads(msgspec.json.encode(new))]


@pytest.mark.parametrize(
    ("command", "keys"),
    [
        (lambda options: options | {"size": 2}, ["colour", "size", "unit"]),
        (lambda options: {"unit": "m", "size": 1}, ["unit", "size", "colour"]),
        (lambda options: {"size": 1}, ["size", "colour"]),
    ],
)
def test_a_typed_dict_keeps_its_unknown_keys_and_its_order(command: Any, keys: list[str]) -> None:
    plain = {"colour": "red", "size": 1, "unit": "m"}
    assert [*edited(Codec(Options, "options"), plain, command)] == keys


def test_unknown_fields_are_sorted_among_the_fields_of_a_record() -> None:
    assert [*edited(LINE, {"mark": 1, "name": "a"}, renamed)] == ["count", "mark", "name"]


@pytest.mark.parametrize("name", ["Line", "Renamed"])
def test_a_record_that_leaves_a_union_loses_its_tag(name: str) -> None:
    edit = Edit()
    line = edit.decode(Codec(Line | Order, "event"), as_json({"$type": name, "name": "a"}))
    (data,) = edit.encode([(LINE, line, None, NO_KEY)])
    assert data == LINE.encode(Line("a"))


def test_a_record_that_leaves_a_union_keeps_its_unknown_fields() -> None:
    edit = Edit()
    line = edit.decode(Codec(Line | Order, "event"), as_json({"$type": "Line"} | stored("a")))
    assert edit.encode([(LINE, line, None, NO_KEY)]) == [as_json(stored("a"))]


@pytest.mark.parametrize(
    ("annotation", "plain", "new", "name"),
    [
        (Line | Order, {"$type": "Renamed", "name": "a"}, Line("b"), "Line"),
        (Line, {"$type": "Line", "name": "a"}, Line("b"), "Line"),
        (Options, {"$type": "Options", "size": 1}, {"size": 2}, "Options"),
    ],
)
def test_a_new_record_is_stored_under_the_name_of_its_class(
    annotation: Any, plain: Any, new: Any, name: str
) -> None:
    assert edited(Codec(annotation, "value"), plain, lambda _: new)["$type"] == name


def test_records_inherit_inside_both_surviving_and_replaced_records() -> None:
    def in_place(order: Order) -> Order:
        order.lines[0] = renamed(order.lines[0])
        return order

    for command in (in_place, lambda order: Order([renamed(order.lines[0])])):
        result = edited(Codec(Order, "order"), {"lines": [stored("a")], "note": 1}, command)
        assert result == {"lines": [stored("a") | {"name": "new"}], "note": 1}


def test_a_replaced_member_of_a_set_inherits_wherever_it_is_sorted() -> None:
    def command(lines: set[Line]) -> set[Line]:
        return {replace(line, count=0) if line.name == "b" else line for line in lines}

    result = edited(Codec(set[Line], "lines"), [stored("a"), stored("b")], command)
    assert result == [stored("b") | {"count": 0}, stored("a")]


def test_the_members_of_a_set_are_paired_by_similarity_and_not_by_position() -> None:
    new = {Line("a", 97), Line("b", 992), Line("c", 991)}
    result = edited(Codec(set[Line], "lines"), [*map(stored, "abc")], lambda _: new)
    assert [(line["name"], line["mark"]) for line in result] == [("a", "a"), ("c", "c"), ("b", "b")]


def test_unknown_fields_move_to_another_value_with_their_record() -> None:
    edit, a, b = Edit(), as_json(stored("a")), as_json(stored("b"))
    moved = edit.decode(LINE, a, "a")
    assert edit.encode([(LINE, Line("c"), a, "a"), (LINE, moved, b, "b")]) == [
        LINE.encode(Line("c")),
        a,
    ]


def test_a_record_in_a_new_place_inherits_nothing() -> None:
    edit, a = Edit(), as_json(stored("a"))
    values = [(LINE, edit.decode(LINE, a, "a"), a, "a"), (LINE, Line("b"), None, "b")]
    assert edit.encode(values) == [a, LINE.encode(Line("b"))]


def test_a_decoded_record_inherits_nothing() -> None:
    edit, plain = Edit(), LINE.encode(Line("a"))
    assert edit.encode([(LINE, edit.decode(LINE, plain), as_json(stored("b")), "b")]) == [plain]


def test_a_value_that_was_not_read_passes_on_its_unknown_fields() -> None:
    (data,) = Edit().encode([(LINE, Line("new"), as_json(stored("a")), "a")])
    assert json.loads(data) == {"count": 0, "mark": "a", "name": "new"}
    assert Edit().encode([(LINE, Line("a"), b"7", "a")]) == [LINE.encode(Line("a"))]


def test_a_record_of_another_class_inherits_nothing() -> None:
    result = edited(Codec(Line | Order, "value"), stored("a"), lambda _: Order([]))
    assert result == {"$type": "Order", "lines": []}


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
    codec = Codec(annotation, "items")
    with pytest.raises(InvalidType, match=r"items\['b'\] is a \w+ that is also stored elsewhere"):
        Edit().encode([(codec, part, None, "a"), (codec, part, None, "b")])


@attrs.frozen
class Label:
    pass


@pytest.mark.parametrize("part", [Line("a"), (1,), frozenset({1}), Point(1), Label(), Limits()])
def test_an_immutable_object_may_be_stored_twice(part: Any) -> None:
    codec, parts = Codec(list[type(part)], "parts"), [part] * 2
    assert Edit().encode([(codec, parts, None, NO_KEY)]) == [codec.encode(parts)]


@pytest.mark.parametrize(
    ("annotation", "factory", "varies"),
    [
        (UUID, uuid4, True),
        (date, date.today, True),
        (list[str], lambda: ["a"], False),
        (int, int, False),
        (int, lambda: 1_800_000_000, True),  # like two readings of a clock in one second
    ],
)
def test_a_default_that_varies_is_reported(annotation: Any, factory: Any, varies: bool) -> None:
    codec = Codec(make_dataclass("Card", [("id", annotation, field(default_factory=factory))]), "")
    edit = Edit()
    edit.decode(codec, codec.encode(codec.decode(b"{}")))
    assert not edit.has_varying_default
    edit.decode(codec, b"{}")
    assert edit.has_varying_default == varies


@pytest.mark.parametrize(("factory", "varies"), [(uuid4, True), (list, False)])
def test_a_default_of_the_wrong_type_can_be_read(factory: Any, varies: bool) -> None:
    edit = Edit()
    kind = make_dataclass("Card", [("id", str, field(default_factory=factory))])
    edit.decode(Codec(kind, "card"), b"{}")
    assert edit.has_varying_default == varies


def test_a_constant_default_never_varies() -> None:
    edit = Edit()
    edit.decode(Codec(make_dataclass("Card", [("limit", int, 5)]), "card"), b"{}")
    assert not edit.has_varying_default


def test_an_unknown_field_beside_a_missing_one_is_a_probable_rename() -> None:
    edit = Edit()
    edit.decode(LINES, as_json([stored("a"), {"name": "b"}, *[{"name": "c", "amount": 1}] * 2]))
    edit.decode(LINE, as_json({"$type": "Line", "name": "d"}))
    assert edit.probable_renames == [("Line", "amount", "count")]


def test_an_error_names_the_key() -> None:
    with pytest.raises(BadMessage, match=r"line\[7\]\.name"):
        Edit().decode(LINE, b"{}", 7)
