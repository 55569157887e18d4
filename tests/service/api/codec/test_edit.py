"""An edit keeps the fields of other releases, and rejects an object in two places."""

import json
from collections.abc import Callable
from copy import deepcopy
from dataclasses import dataclass, field, make_dataclass, replace
from datetime import date
from typing import Any, TypedDict
from uuid import UUID, uuid4

import pytest

from quorate.errors import BadMessage, InvalidType
from quorate.service.api.codec import NO_KEY, Codec, Edit


@dataclass(frozen=True)
class Line:
    name: str
    count: int = 0


@dataclass
class Order:
    lines: list[Line]


class Options(TypedDict):
    size: int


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


def test_unknown_fields_move_to_another_value_with_their_record() -> None:
    edit, a, b = Edit(), as_json(stored("a")), as_json(stored("b"))
    moved = edit.decode(LINE, a, "a")
    assert edit.encode([(LINE, Line("c"), a, "a"), (LINE, moved, b, "b")]) == [
        LINE.encode(Line("c")),
        a,
    ]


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


@pytest.mark.parametrize("part", [[], {}, set(), Order([])], ids=repr)
def test_a_mutable_object_must_not_be_stored_twice(part: Any) -> None:
    codec = Codec(type(part), "items")
    with pytest.raises(InvalidType, match=r"items\['b'\] is a \w+ that is also stored elsewhere"):
        Edit().encode([(codec, part, None, "a"), (codec, part, None, "b")])


def test_an_immutable_object_may_be_stored_twice() -> None:
    lines = [Line("a")] * 2
    assert Edit().encode([(LINES, lines, None, NO_KEY)]) == [LINES.encode(lines)]


@pytest.mark.parametrize(
    ("annotation", "factory", "varies"),
    [(UUID, uuid4, True), (date, date.today, True), (list[str], lambda: ["a"], False)],
)
def test_a_default_that_varies_is_reported(annotation: Any, factory: Any, varies: bool) -> None:
    codec = Codec(make_dataclass("Card", [("id", annotation, field(default_factory=factory))]), "")
    edit = Edit()
    edit.decode(codec, codec.encode(codec.decode(b"{}")))
    assert not edit.has_varying_default
    edit.decode(codec, b"{}")
    assert edit.has_varying_default == varies


def test_an_unknown_field_beside_a_missing_one_is_a_probable_rename() -> None:
    edit = Edit()
    edit.decode(LINES, as_json([stored("a"), {"name": "b"}, *[{"name": "c", "amount": 1}] * 2]))
    assert edit.probable_renames == [("Line", "amount", "count")]


def test_an_error_names_the_key() -> None:
    with pytest.raises(BadMessage, match=r"line\[7\]\.name"):
        Edit().decode(LINE, b"{}", 7)
