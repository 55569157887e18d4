"""The stored schema depends only on the user's classes, and not on Python or on a library."""

import collections
import datetime
import enum
import functools
import json
import os
import uuid
from collections import Counter, deque
from collections.abc import MutableMapping, Sequence
from dataclasses import dataclass
from datetime import date, time
from decimal import Decimal
from pathlib import Path
from typing import (
    Any,
    Literal,
    NamedTuple,
    NotRequired,
    TypedDict,
)
from uuid import UUID, uuid4

import attrs
import msgspec
import pydantic
import pytest

from quorate.errors import BadMessage
from quorate.recipes.codec import Codec
from quorate.recipes.codec.record_classes import Declaration
from quorate.recipes.codec.records import constant_json
from quorate.recipes.objects.schema.stored_schema import decode_schema
from support.interrupts import TimeLimit, raise_time_limit
from support.recipes.releases import (
    SharedObject,
    change_nothing,
    migrated,
    record,
    recursive,
    shop,
)


def types_of(annotation: Any) -> Any:
    """Return the plain data of the schema of an object that has a list of this type."""
    (stored,) = json.loads(SharedObject(shop(list[annotation], [])).document.json("$schema"))
    return stored["types"]


def items(name: str, *members: Any) -> dict[str, Any]:
    return {"type": "items", "name": name, "items": [*members]}


def mapping(name: str, values: str) -> dict[str, Any]:
    return {"type": "mapping", "name": name, "keys": ["str"], "values": [values]}


def choices(name: str, kind: str, *values: str) -> dict[str, Any]:
    return {"type": "choices", "name": name, "kind": kind, "values": [*values]}


class Page[T](pydantic.BaseModel):
    item: T


@pytest.mark.parametrize(
    ("annotation", "members"),
    [
        (str | int | Decimal | None, ["Decimal", "int", "str", "None"]),
        (bytes | UUID | date | float | time, ["UUID", "bytes", "date", "float", "time"]),
        (object, ["Any"]),
        (Path, ["Path"]),
        (pydantic.HttpUrl, ["Url"]),
        (pydantic.AwareDatetime, ["datetime"]),
        (pydantic.PositiveInt, ["int"]),
        (Sequence[bool], [items("list", "bool"), items("tuple", "bool")]),
        (deque, [items("deque", "Any")]),
        (tuple[int, str], [{"type": "tuple", "items": [["int"], ["str"]]}]),
        (MutableMapping[str, int], [mapping("dict", "int")]),
        (Counter[str], [mapping("Counter", "float")]),
        (
            Literal["b", "a", 1],
            [choices("int", "literal", "1"), choices("str", "literal", '"a"', '"b"')],
        ),
        (enum.Enum("Size", "S M"), [choices("Size", "enum", "M", "S")]),
        (
            enum.Flag("Mode", {"W": 1, "R": 2, "ALL": 3}),
            [choices("Mode", "flag", "R", "W") | {"aliases": ["ALL"]}],
        ),
        (
            recursive(lambda it: int | set[it]),
            ["int", items("set", {"type": "recursion", "levels": 1})],
        ),
        (record("B") | record("A"), [{"type": "class", "id": "A"}, {"type": "class", "id": "B"}]),
        (
            Page[list[int] | None],
            [{"type": "class", "id": "Page[NoneType | list[int]]", "is_untagged": True}],
        ),
    ],
)
def test_the_schema_of_a_type_is_fixed(annotation: Any, members: list[Any]) -> None:
    assert types_of(annotation)["fields"] == {"value": [items("list", *members)]}


class Line(NamedTuple):
    name: str
    count: int = 1


@pytest.mark.parametrize(
    "kind",
    [
        Line,
        record("Line", name=str, count=(int, 1)),
        attrs.make_class(
            "Line", {"name": attrs.field(type=str), "count": attrs.field(type=int, default=1)}
        ),
        msgspec.defstruct("Line", [("name", str), ("count", int, 1)]),
        pydantic.create_model("Line", name=(str, ...), count=(int, 1)),
    ],
)
def test_all_kinds_of_records_have_the_same_fixed_schema(kind: Any) -> None:
    shared = SharedObject(migrated(shop(kind | None, None), change_nothing))
    assert shared.document.json("$schema") == (
        b'[{"class_names":["Shop"],"migrations":["change_nothing"],"types":{'
        b'"fields":{"value":[{"type":"class","id":"Line","is_untagged":true},"None"]},'
        b'"classes":{"Line":{"names":["Line"],"fields":{'
        b'"count":{"type":["int"],"default":1},"name":{"type":["str"]}}}}}}]'
    )


def test_two_classes_may_have_one_name() -> None:
    row = TypedDict("Row", {"a": NotRequired[int]})  # noqa: UP013 (the name differs)
    optional = {"a": {"type": ["int"], "is_optional": True}}
    assert types_of(tuple[record("Row"), row])["classes"] == {
        "Row": {"names": ["Row"], "fields": {}},
        "Row'": {"names": ["Row"], "fields": optional, "is_typed_dict": True},
    }


Plan = enum.Enum("Plan", "FREE")
Audit = record("Audit", created=(date, date.today))
PlainModel = pydantic.create_model("PlainModel", id=(str, ""))


class ValidatedId(PlainModel):
    @pydantic.model_validator(mode="after")
    def assign_id(self) -> Any:
        self.id = self.id or uuid4().hex
        return self


@dataclass(init=False)
class ConstructedId:
    id: str

    def __init__(self) -> None:
        self.id = uuid4().hex


@dataclass
class AssignedId:
    id: str = ""

    def __post_init__(self) -> None:
        self.id = uuid4().hex


@dataclass
class PlainId:
    id: str = ""


def default_size() -> int:
    return 1


@pytest.mark.parametrize(
    ("annotation", "default", "is_constant"),
    [
        (int, int, True),
        (list[str], lambda: ["a"], True),
        (date, date.min, True),
        (int, 1_800_000_000, True),
        (int | None, None, True),
        (int | None, lambda: None, True),
        (Line, lambda: Line("a"), True),
        (UUID, uuid4, False),
        (date, date.today, False),
        (Audit, Audit, False),
        (PlainModel, PlainModel, True),
        (ValidatedId, ValidatedId, False),
        (ConstructedId, ConstructedId, False),
        (AssignedId, AssignedId, False),
        (PlainId, PlainId, True),
        (int, default_size, False),
        (list[UUID], lambda: [uuid4()], False),
        (tuple[UUID, ...], lambda: tuple(uuid4() for _ in "ab"), False),
        (UUID, lambda make=uuid4: make(), False),
        (str, lambda: str(object()), False),
        (str, lambda: {"a", "b"}.pop(), False),
        (list[date], lambda: [date.today()], False),
        (str, lambda: date.today().isoformat(), False),
        (time, lambda: time(12), True),
        (int, lambda: 5 << 30, True),
        (deque[int], lambda: deque(maxlen=10), True),
        (deque[int], functools.partial(deque, maxlen=10), True),
        (list[Plan], lambda: [Plan.FREE], True),
        (deque[int], lambda: collections.deque(maxlen=10), True),
        (uuid.SafeUUID, lambda: uuid.SafeUUID.safe, True),
        (date, lambda: datetime.date.today(), False),
        (int, lambda: os.getpid() + 1, False),
        (str, lambda: os.path.sep, False),
        (int, os.getpid, False),
        (int, functools.partial(os.getpid), False),
        (int, lambda: date.today().year, False),
        (str, None, False),
        (str, lambda: {}["request"], False),
    ],
)
def test_only_a_constant_default_is_stored(
    annotation: Any, default: Any, is_constant: bool
) -> None:
    card = types_of(record("Card", id=(annotation, default)))["classes"]["Card"]
    assert ("default" in card["fields"]["id"]) is is_constant


@attrs.define
class AttrsUser:
    name: str
    login: str = attrs.Factory(lambda user: getattr(user, "name", ""), takes_self=True)


@attrs.define
class PrintedUser:
    name: str
    login: str = attrs.Factory(str, takes_self=True)

    def __str__(self) -> str:
        return getattr(self, "name", "")


class ModelUser(pydantic.BaseModel):
    name: str
    login: str = pydantic.Field(default_factory=lambda user: user.get("name", ""))


@pytest.mark.parametrize("kind", [AttrsUser, PrintedUser, ModelUser])
def test_a_default_that_depends_on_other_fields_is_not_stored(kind: type) -> None:
    assert types_of(kind)["classes"][kind.__name__]["fields"]["login"] == {"type": ["str"]}


@pytest.mark.parametrize(
    ("members", "names", "match"),
    [
        (["int"], [], "'A' has no name"),
        ([items("list", {"type": "class", "id": "B"})], ["A"], "'B'"),
        ([items("list", {"type": "recursion", "levels": 0})], ["A"], "recursive"),
        ([items("list", {"type": "recursion", "levels": 2})], ["A"], "recursive"),
        ([items("list") | {"limit": 1}], ["A"], "limit"),
    ],
)
def test_an_invalid_schema_is_rejected(members: list[Any], names: list[str], match: str) -> None:
    types = {"fields": {}, "classes": {"A": {"names": names, "fields": {"a": {"type": members}}}}}
    with pytest.raises(BadMessage, match=match):
        decode_schema(json.dumps([{"class_names": [], "migrations": [], "types": types}]).encode())


def test_an_interrupt_is_not_taken_for_a_default_that_cannot_be_stored() -> None:
    with pytest.raises(TimeLimit):
        constant_json(Declaration("id", raise_time_limit), Codec(int, "id").converter)
