"""An object belongs to one class, and records its migrations by name."""

from typing import (
    Any,
)

import pytest

from quorate import IncompatibleVersion, InvalidType, schema_changes
from quorate.recipes.objects.calls import schema_resolver
from quorate.recipes.objects.schema.stored_schema import decode_schema
from support.recipes.documents import commit, prepare
from support.recipes.releases import (
    SharedObject,
    migrated,
    record,
    shop,
)

Shop = shop(int, 10)


def to_cents(data: dict[str, Any]) -> None:
    data["value"] *= 100


def add_bonus(data: dict[str, Any]) -> None:
    data["value"] += 1


def with_fields(class_name: str, names: str) -> Any:
    return record(class_name, **dict.fromkeys(names, (int, 0)))


@pytest.mark.parametrize("migrations", [[add_bonus, to_cents], [add_bonus], []])
def test_a_recorded_migration_cannot_be_moved_replaced_or_removed(migrations: list[Any]) -> None:
    shared = SharedObject(Shop, migrated(Shop, to_cents))
    with pytest.raises(IncompatibleVersion, match="to_cents"):
        shared.call(migrated(Shop, *migrations))
    assert shared.read(migrated(Shop, to_cents, add_bonus)) == 1001


@pytest.mark.parametrize(
    ("name", "fields", "declarations"),
    [
        ("Shop", "c", {"removed_fields": ["a", "b"]}),
        ("Store", "ab", {}),
        ("Store", "a", {}),
        ("Store", "abc", {}),
        ("Store", "ac", {"removed_fields": ["b"]}),
        ("Store", "c", {"former_names": ["Shop"], "removed_fields": ["a", "b"]}),
    ],
)
def test_a_class_is_recognized_by_its_name_or_its_fields(
    name: str, fields: str, declarations: Any
) -> None:
    new = schema_changes(**declarations)(with_fields(name, fields))
    shared = SharedObject(with_fields("Shop", "ab"), new, with_fields("Shop", "ab"))
    assert set(decode_schema(shared.document.json("$schema")).class_names) == {"Shop", name}


def test_an_old_release_can_open_an_object_that_a_renamed_class_has_created() -> None:
    shared = SharedObject(
        schema_changes(former_names=["Shop"], removed_fields=["value"])(with_fields("Store", "a"))
    )
    assert shared.read(Shop) == 10


@pytest.mark.parametrize("fields", ["", "c", "ac"])
@pytest.mark.parametrize("migrations", [[], [to_cents]])
def test_another_class_can_neither_use_nor_migrate_an_object(fields: str, migrations: Any) -> None:
    shared = SharedObject(with_fields("Shop", "ab"))
    with pytest.raises(InvalidType, match=r"Game.*former_names=\['Shop'\]"):
        shared.call(migrated(with_fields("Game", fields), *migrations))


def test_two_releases_that_extend_the_schema_at_once_do_not_overwrite_each_other() -> None:
    shared = SharedObject(with_fields("Shop", "a"))
    one, other = (
        with_fields("Shop", "ab"),
        migrated(with_fields("Shop", "ac"), removed_fields=["b"]),
    )
    transactions = [prepare(shared.document, id, kind=kind) for kind in (one, other)]
    assert [commit(shared.document, it) for it in transactions] == [True, False]
    shared.call(other)
    assert [*decode_schema(shared.document.json("$schema")).types.fields] == ["a", "b", "c"]


def test_an_unchanged_schema_is_neither_compared_nor_written(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    shared = SharedObject(Shop)
    assert prepare(shared.document, id, kind=Shop).writes == {}
    monkeypatch.delattr(schema_resolver, "decode_schema")
    shared.update(Shop, lambda value: value + 1)
    assert shared.read(Shop) == 11


def test_neither_a_read_nor_a_failed_call_extends_the_schema() -> None:
    shared, new = SharedObject(Shop), shop(int | None, None)
    before = shared.contents()
    assert shared.read(new) == 10
    with pytest.raises(ZeroDivisionError):
        shared.update(new, lambda value: value // 0)
    assert shared.contents() == before


def test_the_names_of_a_class_stay_in_their_order() -> None:
    last = schema_changes(former_names=["Store"])(with_fields("Market", "a"))
    shared = SharedObject(with_fields("Shop", "a"), with_fields("Store", "a"), last)
    assert decode_schema(shared.document.json("$schema")).class_names == ["Shop", "Store", "Market"]
