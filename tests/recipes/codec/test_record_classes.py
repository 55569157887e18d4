"""Each kind of record class gives the codec its fields, its defaults and its annotations."""

import functools
from dataclasses import InitVar, dataclass
from typing import Any, TypedDict

import attrs
import msgspec
import pydantic
import pytest

from quorate.errors import BadMessage, InvalidType
from quorate.recipes.codec import Codec, check_attributes, field_annotations
from quorate.recipes.codec.record_classes import derived_attributes
from support.recipes.boards import Task


def round_trip(value: Any, annotation: Any = None) -> Any:
    codec = Codec(annotation or type(value), "value")
    return codec.decode(codec.encode(value))


@attrs.define
class AttrsUser:
    name: str
    age: int = 7
    roles: list[str] = attrs.Factory(list)
    login: str = attrs.Factory(lambda user: user.name.lower(), takes_self=True)


class ModelUser(pydantic.BaseModel):
    name: str
    age: int = 7
    roles: list[str] = pydantic.Field(default_factory=list)
    login: str = pydantic.Field(default_factory=lambda user: user["name"].lower())


@pytest.mark.parametrize("kind", [AttrsUser, ModelUser])
def test_a_missing_field_gets_the_default_of_its_class(kind: Any) -> None:
    codec = Codec(kind, "user")
    assert codec.decode(b'{"name":"Ada"}') == kind(name="Ada", age=7, roles=[], login="ada")
    with pytest.raises(BadMessage, match=r"user\.name has neither a stored value nor a default"):
        codec.decode(b"{}")


@dataclass(slots=True)
class Empty:
    pass


@dataclass
class ImageUrl:
    """Is not one of pydantic's URLs, although its name ends like theirs."""

    host: str
    check: InitVar[bool] = False


@pydantic.dataclasses.dataclass
class Validated:
    size: int


@pytest.mark.parametrize(
    "value", [Empty(), ImageUrl("a"), Validated(1), pydantic.RootModel[int](1)], ids=repr
)
def test_a_record_comes_back_equal_and_with_the_same_attributes(value: Any) -> None:
    decoded = round_trip(value)
    assert decoded == value
    assert getattr(decoded, "__dict__", None) == getattr(value, "__dict__", None)


@attrs.frozen(cache_hash=True, slots=False)
class AttrsKey:
    number: int


class StructKey(msgspec.Struct, frozen=True, cache_hash=True, weakref=True):
    number: int


@pytest.mark.parametrize("kind", [AttrsKey, StructKey])
def test_a_record_may_cache_its_hash(kind: Any) -> None:
    assert round_trip({kind(1)}, set[kind]) == {kind(1)}


def test_the_cached_property_of_a_dataclass_is_not_stored() -> None:
    @dataclass
    class Square:
        side: int

        @functools.cached_property
        def area(self) -> int:
            return self.side**2

    square = Square(3)
    assert square.area == 9
    assert Codec(Square, "square").encode(square) == b'{"side":3}'


def test_a_slot_that_is_not_a_field_must_be_empty() -> None:
    class Cached:
        __slots__ = ("cache",)

    @dataclass(slots=True)
    class Report(Cached):
        title: str

    report = Report("a")
    check_attributes(report, ["title"], "report")
    report.cache = 1
    with pytest.raises(InvalidType, match=r"report\.cache is not a field"):
        check_attributes(report, ["title"], "report")


class Session(pydantic.BaseModel):
    user: str = "ada"
    _seen: list[str] = pydantic.PrivateAttr(default_factory=list)
    _token: str


def test_a_model_comes_back_with_its_private_defaults_and_all_fields_set() -> None:
    session = round_trip(Session())
    assert session.__pydantic_private__ == {"_seen": []}
    assert session.model_fields_set == {"user"}
    session._token = "secret"
    with pytest.raises(InvalidType, match="_token is not a field"):
        round_trip(session)


class Early(pydantic.BaseModel):
    late: Late


class Late(pydantic.BaseModel):
    pass


def test_a_model_may_refer_to_a_later_class() -> None:
    assert field_annotations(Early) == {"late": Late}


def test_a_class_in_a_function_may_refer_to_itself() -> None:
    @dataclass
    class Chain:
        rest: Chain | None

    assert round_trip(Chain(Chain(None))) == Chain(Chain(None))


@dataclass
class Box[T]:
    item: T


@dataclass
class Shelf[T](Box[object]):
    item: T
    spare: Box


class Entry[T](TypedDict):
    item: T


class Batch[T](Entry[list[T]]):
    label: T


def test_a_type_variable_belongs_to_the_class_that_declares_the_field() -> None:
    assert field_annotations(Shelf[int]) == {"item": int, "spare": Box}
    batch = {"item": [1], "label": 2}
    assert round_trip(batch, Batch[int]) == batch


def test_an_inherited_cached_property_is_a_derived_attribute() -> None:
    assert derived_attributes(type("Subtask", (Task,), {})) == ["summary"]
