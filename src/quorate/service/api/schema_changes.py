"""The decorator with which a class declares how it differs from its earlier releases."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple, TypeVar

from quorate.errors import InvalidValue
from quorate.service.api.values import as_list, as_str, require_callable

Class = TypeVar("Class", bound=type)

Migration = Callable[[dict[str, Any]], None]
"""A function that changes the plain data of all fields of a replicated object."""

_ATTRIBUTE = "__quorate_schema_changes__"


class SchemaChanges(NamedTuple):
    """The arguments of `schema_changes`, after those of the base class."""

    migrations: tuple[Migration, ...] = ()
    removed_fields: frozenset[str] = frozenset()
    former_names: tuple[str, ...] = ()


def schema_changes(
    *,
    migrations: Iterable[Migration] = (),
    removed_fields: Iterable[str] = (),
    former_names: Iterable[str] = (),
) -> Callable[[Class], Class]:
    """Declare how the class of a replicated object, or a record in it, has changed.

    Compatible changes, such as a new field with a default, need no declaration. A subclass inherits
    the declarations of its base, and its own are added to them. This API is provisional.

    Args:
        migrations: Functions that convert the stored data, oldest first. Each gets a dict with the
            JSON data of all fields, changes it, and returns None. An object records the names of
            the functions, so only ever append to this list. A nested record cannot have migrations.
        removed_fields: Fields that the class no longer has, and whose data may be dropped.
        former_names: Earlier names of the object's class. They are needed only if the fields have
            changed too, so that the class looks unrelated. A nested record cannot have them.

    Returns:
        A decorator that returns the same class.

    Raises:
        InvalidType: If a migration is not callable, or a name is not a string.
        InvalidValue: If a migration has no name (for example, a lambda), or two migrations have the
            same name.

    Example:
        >>> import dataclasses, quorate
        >>> def convert_to_cents(data):
        ...     data["cents"] = 100 * data.pop("euros")
        >>> @quorate.schema_changes(migrations=[convert_to_cents], removed_fields=["note"])
        ... @dataclasses.dataclass
        ... class Wallet:
        ...     cents: int = 0
        >>> Wallet()
        Wallet(cents=0)
    """
    steps = as_list(migrations, "migrations")
    removed = _names(removed_fields, "removed_fields")
    former = _names(former_names, "former_names")

    def declare(cls: Class) -> Class:
        inherited = changes_of(cls)
        changes = SchemaChanges(
            migrations=(*inherited.migrations, *steps),
            removed_fields=inherited.removed_fields.union(removed),
            former_names=(*inherited.former_names, *former),
        )
        _require_distinct_names(changes.migrations)
        setattr(cls, _ATTRIBUTE, changes)
        return cls

    return declare


def changes_of(cls: type) -> SchemaChanges:
    """Return what a class and its bases have declared."""
    return getattr(cls, _ATTRIBUTE, SchemaChanges())


def _names(names: Iterable[str], argument: str) -> list[str]:
    return [as_str(name, f"each of {argument}") for name in as_list(names, argument)]


def _require_distinct_names(migrations: Iterable[Migration]) -> None:
    names = set()
    for migration in migrations:
        require_callable(migration, "each migration")
        name = getattr(migration, "__name__", "")
        if not name.isidentifier():
            raise InvalidValue(
                f"each migration must have a name, which the object records, got "
                f"{migration!r:.60}; define it with def"
            )
        if name in names:
            raise InvalidValue(f"each migration must have its own name, got {name} twice")
        names.add(name)
