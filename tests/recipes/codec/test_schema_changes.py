"""A mistake in the declarations of a class is an error."""

import functools
from dataclasses import dataclass
from typing import (
    Any,
)

import attrs
import pytest

from quorate import InvalidType, InvalidValue, schema_changes
from quorate.recipes.codec.schema_changes import SchemaChanges, changes_of
from quorate.recipes.objects.schema.definition import definition_of
from support.recipes.releases import (
    change_nothing,
    record,
    shop,
)


@pytest.mark.parametrize(
    ("arguments", "error", "match"),
    [
        ({"migrations": change_nothing}, InvalidType, "migrations"),
        ({"migrations": ["to_cents"]}, InvalidType, "str"),
        ({"migrations": [lambda data: data.pop("sessions")]}, InvalidValue, "lambda"),
        ({"migrations": [functools.partial(change_nothing)]}, InvalidValue, "partial"),
        ({"migrations": [change_nothing] * 2}, InvalidValue, "change_nothing"),
        ({"removed_fields": "note"}, InvalidType, "removed_fields"),
        ({"renamed_fields": ["a"]}, InvalidType, "renamed_fields"),
        ({"converts": {change_nothing: ["a"]}}, InvalidValue, "converts"),
        ({"renamed_fields": {1: "a"}}, InvalidType, "renamed_fields"),
        ({"migrations": [dict.clear], "converts": {dict.clear: "a"}}, InvalidType, "converts"),
        ({"former_names": [int]}, InvalidType, "former_names"),
    ],
)
def test_a_wrong_argument_is_rejected(arguments: Any, error: type[Exception], match: str) -> None:
    with pytest.raises(error, match=match):
        schema_changes(**arguments)(record("Shop"))


def test_a_subclass_adds_to_the_declarations_of_its_base() -> None:
    @schema_changes(migrations=[change_nothing], removed_fields=["a"], former_names=["A"])
    class Base:
        pass

    @schema_changes(migrations=[dict.clear], removed_fields=["b"], former_names=["B"])
    class Derived(Base):
        pass

    assert changes_of(Base) == SchemaChanges((change_nothing,), {"a"}, ("A",))
    assert changes_of(Derived) == SchemaChanges(
        (change_nothing, dict.clear), {"a", "b"}, ("A", "B")
    )


@pytest.mark.parametrize("decorate", [dataclass(slots=True), attrs.define])
def test_the_declarations_survive_a_decorator_that_replaces_the_class(decorate: Any) -> None:
    kind = decorate(schema_changes(removed_fields=["a"])(type("Shop", (), {})))
    assert changes_of(kind).removed_fields == {"a"}


@pytest.mark.parametrize(
    "arguments",
    [
        {"migrations": [change_nothing]},
        {"former_names": ["Row"]},
        {"removed_fields": ["cents"]},
        {"removed_members": ["Plan.GOLD"]},
        {"renamed_fields": {"cents": "price"}},
        {"renamed_fields": {"a": "cents", "b": "cents"}},
        {"renamed_fields": {"tax": "cents"}},
        {"renamed_fields": {"a": "cents"}, "removed_fields": ["a"]},
    ],
)
def test_a_declaration_that_would_have_no_effect_is_rejected(arguments: Any) -> None:
    line = schema_changes(**arguments)(record("Line", cents=int, tax=int))
    with pytest.raises(InvalidType, match="Line"):
        definition_of(shop(list[line], []))
