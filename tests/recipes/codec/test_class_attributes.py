"""A mutable attribute of a class is not stored, so it must be declared as a constant."""

import abc
import itertools
import logging
import queue
import re
from collections import Counter, deque
from dataclasses import dataclass, field
from http import HTTPStatus
from pathlib import Path
from types import SimpleNamespace
from typing import (
    Any,
    ClassVar,
    Final,
    NamedTuple,
)
from uuid import UUID

import attrs
import msgspec
import pydantic
import pytest

from quorate import InvalidType
from quorate.recipes.objects.schema.definition import definition_of
from support.recipes.releases import (
    SharedObject,
    record,
    shop,
)


@dataclass
class Data[T](abc.ABC):  # noqa: B024
    seats: list[T] = field(default_factory=list)


@attrs.define
class Attrs[T]:
    seats: list[T] = attrs.Factory(list)


class Struct[T](msgspec.Struct):
    seats: list[T] = []


class Model[T](pydantic.BaseModel, extra="forbid"):
    seats: list[T] = []
    _seen: list[int] = []


class Named(NamedTuple):
    seats: tuple[int, ...] = ()


@pydantic.dataclasses.dataclass
class Validated:
    seats: int = 0


@dataclass(frozen=True)
class Limits:
    seats: int = 100


each_kind = pytest.mark.parametrize("base", [Data, Attrs, Struct, Model, Named, Validated])


def hall(*bases: type) -> Any:
    return type(bases[0])("Hall", bases, {"__module__": __name__})


def mixin(value: Any, **annotations: Any) -> type:
    return type("Mixin", (), {"__slots__": (), "owners": value, "__annotations__": annotations})


@each_kind
def test_a_mutable_attribute_is_rejected_also_in_a_nested_record(base: type) -> None:
    kind = hall(base)
    kind.owners = {}
    with pytest.raises(InvalidType, match=r"Hall\.owners.*dict"):
        definition_of(shop(dict[str, record("Site", hall=kind | None)], {}))


@each_kind
def test_a_mutable_attribute_of_a_mixin_is_rejected(base: type) -> None:
    with pytest.raises(InvalidType, match=r"Hall\.owners"):
        definition_of(shop(list[hall(base, mixin({}))], []))


@pytest.mark.parametrize(
    "value", [[], set(), deque(), bytearray(), Counter(), itertools.count(), Data(), Model()]
)
def test_an_annotation_that_makes_no_field_is_not_enough(value: Any) -> None:
    with pytest.raises(InvalidType, match=rf"Hall\.owners.*{type(value).__name__}"):
        definition_of(hall(Data, mixin(value, owners=Any)))


@each_kind
@pytest.mark.parametrize("annotation", [ClassVar, ClassVar[dict], "ClassVar[dict]"])
def test_a_class_variable_and_the_attributes_of_libraries_are_accepted(
    base: type, annotation: Any
) -> None:
    kind = hall(base, mixin({}, owners=annotation))
    release = shop(kind, kind())
    assert SharedObject(release).read(release) == kind()


@pytest.mark.parametrize(
    "base",
    [
        *map(mixin, [1, (1,), frozenset(), Named(), Data, re.compile("a"), logging.getLogger()]),
        *map(mixin, [None, object(), Path(), UUID(int=1), HTTPStatus.OK, list[int], len, re]),
        mixin(Limits()),
        mixin({}, owners=Final[dict]),
        type("Defaults", (), {"seats": []}),
    ],
)
def test_a_constant_is_accepted(base: type) -> None:
    assert [*definition_of(hall(Data, base)).fields] == ["seats"]


class SeatMap:
    __slots__ = ("owners",)


@dataclass(frozen=True)
class FrozenSeatMap:
    owners: dict[str, str]


@pytest.mark.parametrize(
    "helper",
    [SeatMap(), (SeatMap(),), FrozenSeatMap({}), SimpleNamespace(), queue.Queue(), Validated()],
)
def test_a_mutable_helper_must_be_a_class_variable(helper: object) -> None:
    with pytest.raises(InvalidType, match=r"Hall\.owners"):
        definition_of(hall(Data, mixin(helper)))
    assert [*definition_of(hall(Data, mixin(helper, owners=ClassVar))).fields] == ["seats"]
