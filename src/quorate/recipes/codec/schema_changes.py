"""The decorator with which a class declares how it differs from its earlier releases."""

import enum
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any, NamedTuple

from quorate.errors import InvalidType, InvalidValue
from quorate.store.api.values import as_list, as_str, require_callable

Migration = Callable[[dict[str, Any]], None]
"""A function that changes the plain data of all fields of a replicated object."""

_ATTRIBUTE = "__quorate_schema_changes__"


class SchemaChanges(NamedTuple):
    """The arguments of `schema_changes`, after those of the base class."""

    migrations: tuple[Migration, ...] = ()
    removed_fields: frozenset[str] = frozenset()
    former_names: tuple[str, ...] = ()
    renamed_fields: Mapping[str, str] = {}
    removed_members: frozenset[str] = frozenset()
    converts: Mapping[Migration, list[str]] = {}


NO_CHANGES = SchemaChanges()


def schema_changes[Class: type](
    *,
    migrations: Iterable[Migration] = (),
    converts: Mapping[Migration, Iterable[str]] | None = None,
    renamed_fields: Mapping[str, str] | None = None,
    removed_fields: Iterable[str] = (),
    removed_members: Iterable[str] = (),
    former_names: Iterable[str] = (),
) -> Callable[[Class], Class]:
    """Declare how the class of a replicated object, or a record in it, has changed.

    Compatible changes, such as a new field with a default, need no declaration. A subclass inherits
    the declarations of its base, and its own are added to them. This API is provisional.

    Args:
        migrations: Functions that convert the stored data, oldest first. Each gets a dict with the
            JSON data of all fields, changes it, and returns None. An object records the names of
            the functions, so only ever append to this list. A nested record cannot have migrations.
        converts: For a migration, the fields whose values get a new type although their JSON may
            stay the same, as from `str` to `UUID`. Write "owner" for a field of the object, and
            "User.id" for a field of a record.
        renamed_fields: The current name of each renamed field, by its first name. The field is
            still stored under its first name, which migrations and exports show.
        removed_fields: Fields that the class no longer has, and whose data may be dropped.
        removed_members: Members of enums ("Plan.GOLD"), values of a `Literal` ("gold") and members
            of unions ("Voucher") that the object no longer uses. Declare them on its own class.
        former_names: Earlier names of the object's class. Opening an object needs them only if the
            fields have changed too, so that the class looks unrelated. `quorate objects check` and
            `remove-fields` also find objects by them. A nested record cannot have them.

    Returns:
        A decorator that returns the same class.

    Raises:
        InvalidType: If a migration is not callable, or a name is not a string.
        InvalidValue: If a migration has no name (for example, a lambda), or two migrations have the
            same name, or a key of `converts` is not in `migrations`.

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
    members = _names(removed_members, "removed_members")
    renamed = _as_dict(renamed_fields, "renamed_fields")
    _names([*renamed, *renamed.values()], "renamed_fields")

    converted = {}
    for step, fields in _as_dict(converts, "converts").items():
        if step not in steps:
            raise InvalidValue(f"each key of converts must be in migrations, got {step!r:.60}")
        converted[step] = _names(fields, "the fields in converts")

    def declare(cls: Class) -> Class:
        if isinstance(cls, enum.EnumType):
            raise InvalidType(
                f"schema_changes must decorate a class with fields, got the enum {cls.__name__}; "
                f"declare removed_members=['{cls.__name__}.NAME'] on the class of the object"
            )
        inherited = changes_of(cls)
        changes = SchemaChanges(
            migrations=(*inherited.migrations, *steps),
            removed_fields=inherited.removed_fields.union(removed),
            former_names=(*inherited.former_names, *former),
            renamed_fields={**inherited.renamed_fields, **renamed},
            removed_members=inherited.removed_members.union(members),
            converts={**inherited.converts, **converted},
        )
        _require_distinct_names(changes.migrations)
        setattr(cls, _ATTRIBUTE, changes)
        return cls

    return declare


def changes_of(cls: type) -> SchemaChanges:
    """Return what a class and its bases have declared."""
    return getattr(cls, _ATTRIBUTE, NO_CHANGES)


def stored_names(cls: type, fields: Collection[str]) -> dict[str, str]:
    """Return the name under which each field of a class is stored. Raises InvalidType."""
    changes = changes_of(cls)
    names = {name: name for name in fields}
    for stored, current in changes.renamed_fields.items():
        if names.get(current) != current:
            raise InvalidType(
                f"renamed_fields of {cls.__name__} must map the first name of a field to its "
                f"current name, once for each field, got {stored!r}: {current!r}"
            )
        names[current] = stored
    taken = [*names.values(), *changes.removed_fields]
    for stored, current in changes.renamed_fields.items():
        if taken.count(stored) > 1 or stored.startswith("$"):
            raise InvalidType(
                f"{cls.__name__}.{current} is stored as {stored!r}, so that name must not belong "
                "to another field, be in removed_fields, or begin with $"
            )
    return names


def _as_dict(mapping: object, argument: str) -> dict[Any, Any]:
    if mapping is not None and not isinstance(mapping, Mapping):
        raise InvalidType(f"{argument} must be a dict, got {type(mapping).__name__}")
    return dict(mapping or {})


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
