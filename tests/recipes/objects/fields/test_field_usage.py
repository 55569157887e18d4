"""A field counts as unused only if a read function certainly cannot reach it."""

import functools
from dataclasses import asdict, dataclass
from operator import attrgetter
from typing import Any

import pytest

from quorate.recipes.objects.fields.field_usage import fields_used

FIELDS = {"a", "b", "c"}


@dataclass
class Base:
    LIMIT = 9
    a: int = 0
    b: int = 0
    c: int = 0

    def first(self, depth: int = 0) -> int:
        return self.first(depth - 1) if depth else self.a

    @property
    def second(self) -> int:
        return self.b

    def itself(self) -> Any:
        return self


class Derived(Base):
    def inherited(self) -> int:
        return super().first()

    def aliased(self) -> int:
        other = self
        return other.a

    def after_a_store(self, number: int) -> int:
        return (local := number) + self.a + local


@pytest.mark.parametrize(
    ("function", "used"),
    [
        (lambda it: 1, ""),
        (lambda it, other: (other.c, it.a, other, it.b), "ab"),
        (lambda it: it.first() + it.second, "ab"),
        (lambda it: [it.a for _ in range(it.b)], "ab"),
        (lambda it: sorted([], key=lambda _: any(it.c for _ in "x")), "c"),
        (Derived.after_a_store, "a"),
        (lambda it, other: (it, other.a), "abc"),
        (lambda it: it.a >= it.LIMIT, "a"),
        (lambda it: it.undeclared, "abc"),
        (lambda it: it, "abc"),
        (lambda it: asdict(it), "abc"),
        (lambda it: it.itself().a, "abc"),
        (lambda it: it.__dict__["a"], "abc"),
        (lambda it: (lambda: it)().a, "abc"),
        (lambda it: f"{it}", "abc"),
        (lambda it: locals(), "abc"),
        (lambda *all_of_them: all_of_them[0].a, "abc"),
        (lambda: 1, "abc"),
        (lambda it, other: other.it.a, "abc"),
        (Derived.inherited, "abc"),
        (Derived.aliased, "abc"),
        (attrgetter("a"), "abc"),
        (functools.partial(lambda other, it: it.a, 1), "abc"),
    ],
)
def test_the_fields_that_a_function_can_reach(function: Any, used: str) -> None:
    assert FIELDS.intersection(fields_used(function, Derived, FIELDS)) == set(used)


def test_a_class_that_intercepts_attributes_may_use_all_fields() -> None:
    class Intercepting(Base):
        def __getattribute__(self, name: str) -> Any:
            return super().__getattribute__("c")

    assert fields_used(Base.first, Intercepting, FIELDS) == FIELDS


def test_a_field_without_a_class_attribute_does_not_load_the_other_fields() -> None:
    assert fields_used(lambda state: state.first, object, ["first", "second"]) == {"first"}
