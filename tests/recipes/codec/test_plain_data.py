"""The values that a migration leaves alone keep their meaning, although the schema is replaced."""

import enum
import functools
import json
from collections import Counter, OrderedDict, deque
from collections.abc import MutableMapping
from copy import deepcopy
from datetime import date
from decimal import Decimal
from typing import Any, TypedDict

import pytest

from quorate import IncompatibleVersion, InvalidValue
from quorate.recipes.codec import Codec
from quorate.recipes.codec.description import Description
from quorate.recipes.codec.plain_data import PartFinder
from quorate.recipes.codec.schema import Schema
from support.recipes.releases import (
    SharedObject,
    change_nothing,
    migrated,
    record,
    recursive,
    shop,
)

Fee, Refund, Charge = (record(it, cents=int) for it in ("Fee", "Refund", "Charge"))
Euros, Dollars = (record("Fee", cents=int, currency=(str, it)) for it in ("EUR", "USD"))
Colour = enum.Enum("Colour", "RED")
Grade = enum.Enum("Grade", "Ä")
Event = functools.cache(lambda day: TypedDict("Event", {"$type": str, "day": day}))


def table(annotation: Any, *values: Any) -> Any:
    """Return a class whose items are not rewritten by a call that does not use them."""
    return shop(MutableMapping[int, annotation], dict(enumerate(values)))


def after(shared: SharedObject, annotation: Any, migration: Any = change_nothing) -> list[Any]:
    return [*shared.read(migrated(table(annotation), migration)).values()]


Box = functools.cache(lambda kind: record("Box", content=kind))
PLACES = {
    "alone": (lambda kind: kind, lambda it: it),
    "optional": (lambda kind: list[kind | None], lambda it: [None, it]),
    "tuple": (lambda kind: tuple[int, kind], lambda it: (1, it)),
    "tagged tuple": (lambda kind: list[int] | tuple[kind, ...], lambda it: (it,)),
    "list beside a tag": (lambda kind: deque[int] | list[kind], lambda it: [it]),
    "limited deque": (lambda kind: deque[kind], lambda it: deque([it], 3)),
    "key like a tag": (lambda kind: dict[str, kind], lambda it: {"$dict": it}),
    "dict in a union": (lambda kind: dict[str, kind] | int, lambda it: {"$a": it}),
    "key like a tag in a union": (lambda kind: dict[str, kind] | int, lambda it: {"$dict": it}),
    "key like the tag of a set": (lambda kind: dict[str, kind] | set[int], lambda it: {"$set": it}),
    "beside a mapping": (lambda kind: Counter[str] | tuple[kind], lambda it: (it,)),
    "beside a scalar": (lambda kind: int | tuple[kind], lambda it: (it,)),
    "second tag": (lambda kind: set[int] | tuple[kind], lambda it: (it,)),
    "tagged deque": (lambda kind: deque[kind] | dict[str, int], lambda it: deque([it], 3)),
    "tagged mapping": (
        lambda kind: dict[str, int] | OrderedDict[str, kind],
        lambda it: OrderedDict(a=it),
    ),
    "escaped key": (lambda kind: dict[str, kind] | list[int] | set[int], lambda it: {"$list": it}),
    "ordered dict": (lambda kind: OrderedDict[str, kind], lambda it: OrderedDict(a=it)),
    "any": (lambda kind: Any | kind, lambda it: {"a": [(it,)]}),
    "alias": (lambda kind: recursive(lambda it: kind | list[it]), lambda it: [[it]]),
}


@pytest.mark.parametrize("place", PLACES)
def test_old_records_keep_their_default_and_their_class(place: str) -> None:
    annotate, wrap = PLACES[place]
    shared = SharedObject(table(annotate(Fee), wrap(Fee(1))), table(annotate(Euros)))
    assert after(shared, annotate(Dollars | Refund)) == [wrap(Dollars(1, "EUR"))]


def test_the_parts_of_a_record_that_joins_a_union_can_join_one_too() -> None:
    shared = SharedObject(table(Box(Fee), Box(Fee)(Fee(1))))
    wider = Box(Fee | Refund)
    assert after(shared, wider | Charge) == [wider(Fee(1))]


def test_a_migration_sees_the_stored_defaults_and_the_classes_in_a_union() -> None:
    def annotate(data: dict[str, Any]) -> None:
        assert data["value"]["1"] == {"$type": "Fee", "cents": 2, "notes": []}
        data["value"]["0"]["notes"].append("a")

    noted = record("Fee", cents=int, notes=(list[str], list))
    shared = SharedObject(table(Fee, Fee(1), Fee(2)), table(noted | Refund))
    assert after(shared, noted | Refund, annotate) == [noted(1, ["a"]), noted(2)]


def test_a_record_keeps_its_class_under_each_name_that_the_class_has_had() -> None:
    shared = SharedObject(table(Charge, Charge(1)), table(Fee), table(Charge | Refund))
    assert after(shared, Charge | Refund) == [Charge(1)]


def test_a_migration_can_choose_the_class_of_a_record() -> None:
    def split(data: dict[str, Any]) -> None:
        assert data["value"]["1"] == {"cents": 2, "currency": "USD"}
        data["value"]["1"] = {"$type": "Refund", "cents": 2}

    shared = SharedObject(table(Euros, Euros(1), Euros(2, "USD")))
    assert after(shared, Euros | Refund, split) == [Euros(1), Refund(2)]


def add_untagged(data: dict[str, Any]) -> None:
    data["value"]["1"] = {"cents": 1}


def misspell(data: dict[str, Any]) -> None:
    data["value"]["0"]["$type"] = "Refnud"


@pytest.mark.parametrize(
    ("annotation", "migration"),
    [(Fee | Refund, add_untagged), (Fee | Refund, misspell), (Charge | Refund, change_nothing)],
)
def test_the_class_of_a_record_is_never_guessed(annotation: Any, migration: Any) -> None:
    with pytest.raises(InvalidValue, match=r"\| Refund, got"):
        after(SharedObject(table(Fee, Fee(1))), annotation, migration)


@pytest.mark.parametrize(
    ("old", "new", "value"),
    [
        (Decimal | None, Decimal | str, Decimal(1)),
        (Decimal, Any, Decimal(1)),
        (Colour, Colour | str, Colour.RED),
        (tuple[int], tuple[int] | list[int], (1,)),
        (tuple[Fee], tuple[Fee] | list[Fee], (Fee(1),)),
        (Fee, dict[str, int], Fee(1)),
        (dict[str, int], Fee, {"cents": 1}),
        (Fee, TypedDict("Fee", {"cents": int}), Fee(1)),
        (Event(date), Event(str), {"$type": "sale", "day": date.min}),
        (Colour, str, Colour.RED),
        (str, bytes, "abcd"),
        (list[int], set[int], [1]),
        (dict[tuple[date], int], dict[tuple[str], int], {(date.min,): 1}),
        (tuple[Fee, Refund], tuple[Refund, Fee], (Fee(1), Refund(1))),
        (dict[int, int], dict[int | str, int], {1: 1}),
        (Box(date), Box(date | str), Box(date)(date.min)),
    ],
)
def test_a_new_type_must_not_change_a_value_that_was_left_alone(
    old: Any, new: Any, value: Any
) -> None:
    shared = SharedObject(table(old, value))
    before = shared.contents()
    with pytest.raises(InvalidValue, match=r"still has.* tag.*converts="):
        after(shared, new)
    assert shared.contents() == before


@pytest.mark.parametrize(
    ("old", "new", "value", "result"),
    [
        (str, Decimal | str, "1", "1"),
        (Decimal, Decimal | int, Decimal(1), Decimal(1)),
        (Fee, Fee | dict[str, int], Fee(1), Fee(1)),
        (Decimal, Decimal | Fee, Decimal(1), Decimal(1)),
        (Event(int), Event(int), {"$type": "sale", "day": 1}, {"$type": "sale", "day": 1}),
        (Counter[str], dict[str, int], Counter("a"), {"a": 1}),
        (Decimal | str, Any, Decimal(1), Decimal(1)),
        (dict[int | str, int], dict[int | str, int], {1: 1, "1": 2}, {1: 1, "1": 2}),
    ],
)
def test_other_values_are_read_with_the_new_annotation(
    old: Any, new: Any, value: Any, result: Any
) -> None:
    assert after(SharedObject(table(old, value)), new) == [result]


def test_a_migration_can_add_the_tags_that_a_wider_union_needs() -> None:
    def add_tags(data: dict[str, Any]) -> None:
        data["value"] = {"0": {"$Decimal": data["value"]["0"]}, "1": "free"}

    shared = SharedObject(table(Decimal, Decimal(1)))
    assert after(shared, Decimal | str, add_tags) == [Decimal(1), "free"]


@pytest.mark.parametrize(
    "damage", [b"7", b'"a"', b"[[]]", b"{}", b'{"$type":"Other"}', b'{"cents":1,"cnets":2}']
)
def test_a_value_that_does_not_fit_the_schema_is_rejected_until_it_is_migrated(
    damage: bytes,
) -> None:
    def repair(data: dict[str, Any]) -> None:
        data["value"]["0"] = {"cents": 2}

    shared = SharedObject(table(Fee, Fee(1)))
    shared.document.table("value")["0"] = damage
    with pytest.raises(IncompatibleVersion, match=r"value\[0\]"):
        shared.read(table(Fee))
    assert after(shared, Fee, repair) == [Fee(2)]


def test_an_optional_key_that_is_absent_stays_absent() -> None:
    class Options(TypedDict, total=False):
        unit: str

    assert after(SharedObject(table(Options, {})), Options) == [{}]


def test_a_stored_tag_follows_a_class_that_was_renamed_in_another_field() -> None:
    def release(cls: Any) -> Any:
        return record("Shop", other=(list[cls], list), value=(Any | cls, lambda: cls(1)))

    def check_tag(data: dict[str, Any]) -> None:
        assert data["value"]["$type"] == "Fee"

    shared = SharedObject(release(Charge), record("Shop", other=(list[Fee], list)))
    assert shared.read(migrated(release(Fee), check_tag)) == Fee(1)


def move(data: dict[str, Any]) -> None:
    data["moved"] = data.pop("value")


@pytest.mark.parametrize(
    ("old", "new", "value", "result"),
    [(Colour, str, Colour.RED, "RED"), (dict[int, int], dict[str, int], {1: 1}, {"1": 1})],
)
@pytest.mark.parametrize("name", ["value", "moved"])
def test_a_moved_value_gets_a_new_type_only_by_a_declaration(
    old: Any, new: Any, value: Any, result: Any, name: str
) -> None:
    shared, release = SharedObject(shop(old, value)), record("Shop", moved=(new, new))
    with pytest.raises(InvalidValue, match="moved still has"):
        shared.call(migrated(release, move))
    declared = migrated(release, move, converts={move: [name]})
    assert shared.read(declared, lambda it: it.moved) == result


def test_a_declared_conversion_does_not_extend_to_later_migrations() -> None:
    def release(annotation: Any, value: Any) -> Any:
        return migrated(
            shop(annotation, value), change_nothing, converts={change_nothing: ["value"]}
        )

    shared = SharedObject(release(Colour, Colour.RED))
    with pytest.raises(InvalidValue, match="still has 'RED'"):
        shared.call(migrated(release(str, ""), copy_all))


def copy_all(data: dict[str, Any]) -> None:
    data.update(deepcopy(data))


@pytest.mark.parametrize(
    ("old", "new", "value"), [(Fee, Fee | dict, Fee(1)), (tuple[int], tuple[int] | list, (1,))]
)
def test_a_copied_container_needs_its_tag(old: Any, new: Any, value: Any) -> None:
    with pytest.raises(InvalidValue, match="still has"):
        after(SharedObject(table(old, value)), new, copy_all)


def test_a_field_that_a_migration_has_written_must_be_declared_as_removed() -> None:
    first, second = shop(int, 1), migrated(record("Shop", moved=(int, 0)), move)
    third = migrated(record("Shop"), move)
    for shared in SharedObject(first, second), SharedObject(first):
        with pytest.raises((IncompatibleVersion, InvalidValue), match=r"moved.*removed_fields"):
            shared.call(third)
        shared.call(migrated(third, removed_fields=["moved"]))


@pytest.mark.parametrize("other", [int, Fee])
def test_the_records_in_an_unknown_field_survive_a_migration(other: Any) -> None:
    old = record("Shop", value=(Box(Fee), lambda: Box(Fee)(Fee(1))), other=(list[other], list))
    shared = SharedObject(old)
    shared.update(old, lambda _: Box(Fee)(Fee(2)))
    shared.call(migrated(record("Shop", other=(list[other], list)), copy_all))
    assert shared.read(migrated(old, copy_all)) == Box(Fee)(Fee(2))


Node, TextFee = record("Node", parent="Node | None"), record("Fee", cents=str)


@pytest.mark.parametrize(
    ("value", "kept", "other"),
    [
        (Node(Node(None)), Node, record("Node")),
        (Node(Node(None)), Node, Node),
        (Fee(1), Fee, TextFee),
        (Box(Fee)(Fee(1)), Box(Fee), Box(TextFee)),
        (Fee(1), Charge, Fee),
    ],
)
def test_an_unknown_field_shares_only_an_unchanged_class_with_the_new_schema(
    value: Any, kept: Any, other: Any
) -> None:
    first = record("Shop", value=(type(value), lambda: value), other=(list[int], list))
    shared = SharedObject(first, record("Shop", value=kept, other=list[int]))
    shared.call(migrated(record("Shop", other=list[other]), change_nothing))
    last = migrated(record("Shop", value=kept, other=list[other]), change_nothing)
    assert shared.read(last) == kept(**vars(value))


def test_a_copied_string_is_not_taken_for_a_converted_one() -> None:
    def parse_again(data: dict[str, Any]) -> None:
        data.update(json.loads(json.dumps(data)))

    with pytest.raises(InvalidValue, match="still has 'RED'"):
        after(SharedObject(table(Colour, Colour.RED)), str, parse_again)


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (tuple[dict[Colour, int], dict[str, int]], ({Colour.RED: 1}, {"RED": 1})),
        (tuple[Grade, str], (Grade["Ä"], "Ä")),
    ],
)
def test_a_string_that_the_decoder_shares_is_not_taken_for_a_moved_one(
    annotation: Any, value: Any
) -> None:
    assert after(SharedObject(table(annotation, value)), annotation | None) == [value]


@pytest.mark.parametrize(
    ("old", "value", "built", "new", "result"),
    [
        (set[int], {1}, [1], list[int], [1]),
        (list[int], [1], [1], set[int] | int, {1}),
        (Decimal | str, Decimal(1), {"cents": 100}, dict[str, int] | str, {"cents": 100}),
    ],
)
def test_a_container_that_a_migration_has_built_counts_as_converted(
    old: Any, value: Any, built: Any, new: Any, result: Any
) -> None:
    def convert(data: dict[str, Any]) -> None:
        data["value"]["0"] = built

    assert after(SharedObject(table(old, value)), new, convert) == [result]


def test_a_migration_can_change_the_tag_of_a_record_in_place() -> None:
    def refund(data: dict[str, Any]) -> None:
        data["value"]["0"]["$type"] = "Refund"

    assert after(SharedObject(table(Fee, Fee(1))), Fee | Refund, refund) == [Refund(1)]


def test_a_value_that_fits_only_one_of_the_types_is_left_to_the_decoder() -> None:
    with pytest.raises(InvalidValue, match="must be int"):
        after(SharedObject(table(str, "one")), int)
    shared = SharedObject(table(int, 1))
    shared.document.table("value")["0"] = b'"one"'
    assert after(shared, str) == ["one"]


def test_a_copied_record_of_a_union_keeps_its_unknown_fields() -> None:
    values = [Euros(1, "USD"), Refund(2)]
    shared = SharedObject(table(Euros | Refund, *values))
    assert after(shared, Fee | Refund, copy_all) == [Fee(1), Refund(2)]
    assert after(shared, Euros | Refund, copy_all) == values


def test_records_may_get_one_default_object_in_a_migration() -> None:
    notes = ["new"]
    noted = record("Fee", cents=int, notes=(list[str], lambda: notes))
    shared = SharedObject(table(Fee, Fee(1), Fee(2)))
    assert after(shared, noted) == [noted(1), noted(2)]


# The history of the fields.


def test_the_name_of_a_field_that_a_migration_has_deleted_is_free() -> None:
    shared = SharedObject(shop(int, 1), migrated(record("Shop", moved=int), move))
    assert shared.read(migrated(record("Shop", moved=int, value=(str, "new")), move)) == "new"


@pytest.mark.parametrize("history", [["a", "b"], ["a", "ab", "b"]])
def test_an_unrelated_migration_does_not_hide_a_rename(history: list[str]) -> None:
    *earlier, last = (record("Item", **dict.fromkeys(names, (int, 0))) for names in history)
    shared = SharedObject(*(table(item, item(1)) for item in earlier))
    with pytest.raises(IncompatibleVersion, match=r"Item\.a .*Item\.b"):
        after(shared, last)


def test_a_migration_after_a_rollback_remembers_which_field_was_replaced() -> None:
    old, new = shop(int, 1), migrated(record("Shop", other=(int, 0)), removed_fields=["value"])
    assert SharedObject(new, old).read(migrated(old, change_nothing)) == 1


def test_a_skipped_release_can_lack_a_field_of_a_class_without_records() -> None:
    skipped, last = (
        migrated(record("Shop", value=list[fee], note=(str, "")), change_nothing)
        for fee in (Fee, Euros)
    )
    assert SharedObject(shop(list[Fee], []), last).read(skipped) == []


# The search for parts.

KEY = "the JSON of a key"


def families(annotation: Any, data: Any, *only_records_in: str) -> list[str]:
    """Return what each part of a value would be decoded as. A record has the name of its class."""
    schema = Description("Shop", {"value": Codec(annotation, "value")}).schema
    parts = PartFinder(schema, only_records_in).parts({"value": data})
    return [part.family or (part.record.names[0] if part.record else "") for part in parts]


@pytest.mark.parametrize(
    ("annotation", "data", "expected"),
    [
        (list[date | int], [1, "2000-01-01"], ["list", "date"]),
        (Fee, {"$type": "Refund", "cents": 1}, [""]),
        (Any | Fee, {"$type": "Fee", "cents": 1}, ["Fee"]),
        (Any, {"$tuple": ["a"]}, ["$tuple", "str"]),
        (Any, {"tuple": 1}, ["dict", "str"]),
        (Any, {"$$tuple": 1}, ["dict", "str"]),
        (Any, {"$true": 1}, ["dict", KEY]),
        (Any, {1: 1}, ["dict"]),
        (dict[float, int], {"0.5": 1}, ["dict", KEY]),
        (dict[int, int], {"one": 1}, ["dict"]),
    ],
)
def test_the_schema_tells_what_each_part_means(
    annotation: Any, data: Any, expected: list[str]
) -> None:
    assert families(annotation, data) == expected


def test_a_search_for_records_skips_all_other_data() -> None:
    assert families(list[str], ["a"], "value") == []
    boxes = {"a": {"content": "b"}}
    assert families(dict[str, Box(str)], boxes, "value", "Box.content") == ["dict", "Box"]


def test_nothing_fits_a_stored_type_without_members() -> None:
    (part,) = PartFinder(Schema({"value": []})).parts({"value": ["a"]})
    assert part.family == ""
