"""A method or a field may have the name of a type that the annotations of its class use.

Python evaluates annotations in the scope of the finished class, where `list` would be the method.
"""

import dataclasses
import datetime
import typing
from datetime import date

import attrs
import msgspec
import pytest

import quorate
from quorate._util.introspection import annotations_of
from quorate.testing import temporary_store

DAY = date(2027, 1, 8)
KINDS = {
    "dataclass": (dataclasses.dataclass, object),
    "slots": (dataclasses.dataclass(slots=True), object),
    "attrs": (attrs.define, object),
    "struct": (lambda cls: cls, msgspec.Struct),
}


class Status:
    """Has the same name as a nested class."""


@pytest.fixture(scope="module")
def client():
    with temporary_store(), quorate.Client() as client:
        yield client


def order_class(kind):
    decorate, base = KINDS[kind]

    @decorate
    class Order(base):
        items: list[str]
        days: list[date]  # evaluates without an error, but to a list of a property
        time: datetime.time | None
        body: bytes
        bytes: int = 0
        datetime: str = ""

        def list(self): ...

        @property
        def date(self): ...

    return Order


@pytest.mark.parametrize("kind", KINDS)
def test_an_object_stores_a_record_whose_members_have_the_names_of_types(client, kind):
    Order = order_class(kind)

    @dataclasses.dataclass
    class Shop:
        orders: dict[str, Order] = dataclasses.field(default_factory=dict)

        @quorate.command
        def set(self, names: set[str], order: Order) -> list[str]:
            self.orders |= dict.fromkeys(names, order)
            return sorted(names)

        def dict(self):
            return {**self.orders}

        def list(self): ...

    order = Order(["tea"], [DAY], datetime.time(8), b"\xff")
    with client.replicated(kind, Shop) as shop:
        assert shop.call(Shop.set, {"a"}, order) == ["a"]
        assert shop.read(Shop.dict) == {"a": order}


@pytest.mark.parametrize("kind", KINDS)
def test_a_key_stores_such_a_record_inside_another(client, kind):
    """msgspec decodes the values of keys, and evaluates their annotations itself."""
    Order = order_class(kind)

    @dataclasses.dataclass
    class Orders:
        all: list[Order]

    order = Order(["tea"], [DAY], None, b"\xff")
    for count in 1, 2:
        result = client.update(kind, lambda old: Orders([*old.all, order]), Orders([]))
        assert result == Orders([order] * count)


def test_a_nested_class_and_a_constant_still_count():
    """Only a member that is not a type gives way, and only to a type."""

    class Ticket:
        class Status: ...

        DAY = "monday"
        status: Status
        day: typing.Literal[DAY]
        items: list[str]

        def list(self): ...

    expected = {"status": Ticket.Status, "day": typing.Literal["monday"], "items": list[str]}
    assert annotations_of(Ticket) == expected
