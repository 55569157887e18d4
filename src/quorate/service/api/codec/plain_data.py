"""Interprets plain data by its schema alone, before and after a migration.

The release that migrates no longer has the old classes, so it cannot decode the old data. A part
that does not fit its schema is skipped, so that a migration can repair it.
"""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from typing import Any, NamedTuple

from msgspec import UNSET

from quorate.errors import BadMessage
from quorate.service.api.codec.converter import TYPE_KEY, from_json, to_json
from quorate.service.api.codec.schema import (
    ANY,
    NONE,
    Choices,
    Class,
    ClassRef,
    Elements,
    Member,
    Pairs,
    Recursion,
    Schema,
    Tuple,
    Type,
    classes_in,
    is_union,
)


class _Part(NamedTuple):
    """A string, an array or an object in plain data, with its type, and its class if it has one."""

    path: str
    type: Type
    data: Any
    record: Class | None = None

    @property
    def stands_for_itself(self) -> bool:
        """Whether the data would be decoded as a `str`, a `list` or a `dict`."""
        return ANY in self.type or type(self.data).__name__ in map(_name_of, self.type)


def expanded(schema: Schema, name: str, json: bytes) -> Any:
    """Return a field's plain data with all stored defaults, and `$type` on each record of a union.

    The result keeps its meaning when a migration replaces the schema.
    """
    data = from_json(json)
    for part in _parts_of_field(schema, name, data):
        if part.record is None:
            continue
        if TYPE_KEY in part.data or len(classes_in(part.type)) > 1:
            part.data[TYPE_KEY] = part.record.names[-1]
        for key, field in part.record.fields.items():
            if key not in part.data and field.default is not UNSET:
                part.data[key] = deepcopy(field.default)
    return data


class RecordOrigins:
    """Remembers the stored class of each record in the expanded data of all fields.

    A release may turn `Deposit` into `Deposit | Withdrawal`, and also have an unrelated migration.
    Stored deposits then need a `$type`, which the author of that migration has no reason to add.
    """

    def __init__(self, schema: Schema, fields: dict[str, Any]) -> None:
        # The table keeps the data alive, so that no `id` in it can be reused.
        self._records = {
            id(part.data): (part.data, part.record.names)
            for name, data in fields.items()
            for part in _parts_of_field(schema, name, data)
            if part.record is not None
        }

    def add_tags(self, new: Schema, name: str, data: Any) -> None:
        """Name the class of each remembered record that the new schema would not recognize."""
        for part in _parts_of_field(new, name, data):
            if part.record or part.stands_for_itself or id(part.data) not in self._records:
                continue
            _, names = self._records[id(part.data)]
            if TYPE_KEY in part.data and part.data[TYPE_KEY] not in names:
                continue  # the migration has chosen another class
            declared = {new.classes[reference.id].names[-1] for reference in classes_in(part.type)}
            if len(matches := declared.intersection(names)) == 1:
                part.data[TYPE_KEY] = matches.pop()


def require_same_types(name: str, old: Schema, old_json: bytes, new: Schema, data: Any) -> None:
    """Raise BadMessage if a wider union gives another type to a value that was not migrated."""
    # A release widens `Decimal` to `Decimal | str`, and its migration does nothing about that.
    # The new annotation still admits a Decimal, but would read each stored one as a string.
    suspects = {
        (part.path, to_json(part.data)): part
        for part in _parts_of_field(new, name, data)
        if is_union(part.type) and part.stands_for_itself and not _has_tag(part.data)
    }
    if not suspects:
        return
    for part in _parts_of_field(old, name, expanded(old, name, old_json)):
        if part.stands_for_itself:
            continue
        suspect = suspects.get((part.path, to_json(part.data)))
        if suspect is not None and all(_admits(suspect.type, member) for member in part.type):
            raise BadMessage(
                f"{part.path} still has {part.data!r:.40}, which was stored as "
                f"{old.format(part.type)}, and needs a tag in {new.format(suspect.type)}, or else "
                f"becomes a {type(part.data).__name__}"
            )


def _has_tag(data: Any) -> bool:
    return type(data) is dict and any(key.startswith("$") for key in data)


def _admits(members: Type, member: Member) -> bool:
    if member == NONE or (ANY in members and not isinstance(member, Choices | ClassRef)):
        return True
    return _name_of(member) in map(_name_of, members)


def _name_of(member: Member) -> str:
    match member:
        case str():
            return member
        case Elements() | Pairs() | Choices():
            return member.name
        case Tuple():
            return "tuple"
    return ""


def _parts_of_field(schema: Schema, name: str, data: Any) -> Iterator[_Part]:
    return _parts(schema, name, [schema.fields.get(name, [])], data)


def _parts(schema: Schema, path: str, types: list[Type], data: Any) -> Iterator[_Part]:
    """Yield `data`, and then each string, array and object within it, with their types.

    `types[0]` is the type of `data`. The other entries are the enclosing types, innermost first, to
    which a `Recursion` refers.
    """
    if type(data) not in (str, list, dict) or not types[0]:
        return
    if isinstance(types[0][0], Recursion):
        types = types[types[0][0].levels :]
    members = types[0]
    yield _Part(path, members, data, _class_of(schema, members, data))
    record = _class_of(schema, members, data)  # the caller may have added a tag
    if record is not None:
        for name, field in record.fields.items():
            yield from _parts(schema, f"{path}.{name}", [field.type], data.get(name))
    elif type(data) is not str:
        for step, item_type, item in _items_of(members, data):
            yield from _parts(schema, path + step, [item_type, *types], item)


def _class_of(schema: Schema, members: Type, data: Any) -> Class | None:
    if type(data) is not dict:
        return None
    for reference in classes_in(members):
        described = schema.classes[reference.id]
        if data.get(TYPE_KEY) in described.names or (
            TYPE_KEY not in data and reference.is_untagged
        ):
            return described
    return None


def _items_of(members: Type, data: Any) -> Iterator[tuple[str, Type, Any]]:
    """Yield the step of the path, the type and the data of each key and item of a container."""
    if ANY in members:  # each item in `Any` has the same type again
        items = data.values() if type(data) is dict else data
        yield from (("[*]", members, item) for item in items)
        return
    match _container_of(members, data):
        case Elements() as container, list(items) | {"items": list(items)}:
            yield from (("[*]", container.items, item) for item in items)
        case Tuple() as fixed, list(items):
            for index, (item_type, item) in enumerate(zip(fixed.items, items, strict=False)):
                yield f"[{index}]", item_type, item
        case Pairs() as mapping, dict(pairs):
            for key, item in pairs.items():
                yield ".keys()[*]", mapping.keys, key
                yield "[*]", mapping.values, item


def _container_of(members: Type, data: Any) -> tuple[Member | None, Any]:
    """Return the member of a union that `data` belongs to, and the data without its tag."""
    containers = {
        _name_of(member): member
        for member in members
        if isinstance(member, Elements | Tuple | Pairs)
    }
    if type(data) is dict and len(data) == 1:
        ((tag, content),) = data.items()
        for name, member in containers.items():
            if tag == f"${name}" and _can_have_tag(member, members):
                return member, content
    # As in `unions`, JSON's own class needs no tag, and nor does the only member of its shape.
    if (own := containers.get(type(data).__name__)) is not None:
        return own, data
    for name, member in containers.items():
        if name == "deque" or isinstance(member, Pairs) == (type(data) is dict):
            return member, data
    return None, data


def _can_have_tag(container: Member, members: Type) -> bool:
    """Check whether another member of a union may have JSON of the same shape as a container.

    Only then does the union use tags. Otherwise, "$set" is an ordinary key of a mapping.
    """
    names = list(map(_name_of, members))
    rivals = (Pairs, ClassRef) if isinstance(container, Pairs) else (Elements, Tuple)
    return "deque" in names or sum(isinstance(member, rivals) for member in members) > 1
