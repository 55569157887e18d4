"""Interprets plain data by its schema alone, for migrations and for tools.

The release that migrates no longer has the old classes, so it cannot decode the old data. A part
that does not fit its schema is skipped, so that a migration can repair it.
"""

import functools
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Any

from quorate._util.decoding import DECODE_ERRORS
from quorate.recipes.codec.converter import TYPE_KEY, from_json
from quorate.recipes.codec.json_forms import family_of, name_of, shapes_of, untagged_members
from quorate.recipes.codec.schema import (
    ANY,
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
    parts_of,
)

_SHAPES = str, list, dict
_ENCODED_KEY = "the JSON of a key"


@dataclass(slots=True)
class Part:
    """A string, an array or an object in plain data. Other JSON has only one possible meaning.

    Attributes:
        path: The way to the part, without indices and keys. Its own parts continue this path.
        field: The innermost field that contains the part, such as "users" or "User.role".
        type: The type of the place.
        data: The plain data.
        family: What the data would be decoded as, or "" for a record and for unfitting data.
        record: The class of the data, by which its own parts are found.
        is_key: Whether the data is the key of a JSON object.
    """

    path: str
    field: str
    type: Type
    data: Any
    family: str = ""
    record: Class | None = None
    is_key: bool = False


class PartFinder:
    """Finds the parts of data that has one schema.

    In the fields `only_records_in`, it finds only records and the containers around them.
    """

    def __init__(self, schema: Schema, only_records_in: Collection[str] = ()) -> None:
        self._schema = schema
        self._untagged = functools.cache(lambda *members: untagged_members(list(members)))
        self._skipped: set[int] = set()  # the `id` of each type whose data is not searched
        for name, members in schema.all_fields():
            if name in only_records_in:
                self._skip_unless_it_has_records(members)

    def _skip_unless_it_has_records(self, members: Type) -> bool:
        """Mark a type and the types within it, and return whether the whole type is skipped."""
        inner = [part for member in members for part in parts_of(member)]
        are_skipped = list(map(self._skip_unless_it_has_records, inner))
        if all(are_skipped) and not any(isinstance(it, ClassRef | Recursion) for it in members):
            self._skipped.add(id(members))
        return id(members) in self._skipped

    def parts(self, fields: dict[str, Any]) -> Iterator[Part]:
        """Yield each part of an object before the parts within it. The caller may change it."""
        for name, members in list(self._schema.fields.items()):
            if type(fields.get(name)) in _SHAPES and id(members) not in self._skipped:
                yield from self._parts(Part(name, name, members, fields[name]), [])

    def parts_of_defaults(self) -> Iterator[Part]:
        """Yield the parts of the defaults that the schema has recorded."""
        for described in self._schema.classes.values():
            for name, field in described.fields.items():
                if type(field.default) in _SHAPES:
                    yield from self._parts(Part(name, name, field.type, field.default), [])

    def _parts(self, part: Part, enclosing: list[Type]) -> Iterator[Part]:
        """Complete and yield a part, and then its own. `enclosing` has the innermost type first."""
        types = [part.type, *enclosing]
        if part.type and isinstance(part.type[0], Recursion):
            types = types[part.type[0].levels :]
            part.type = types[0]
        if part.is_key and (json := _json_in_key(part)) is not None:
            yield from self._parts_of_key(part, json, types[1:])
            return

        member, content = None, part.data
        part.record = self._class_of(part)
        if part.record is None:
            member, part.family, content = self._member_of(part)
        yield part

        if part.record is not None:
            for name, field in part.record.fields.items():
                if (
                    type(item := part.data.get(name)) in _SHAPES
                    and id(field.type) not in self._skipped
                ):
                    label = f"{part.record.names[-1]}.{name}"
                    yield from self._parts(Part(f"{part.path}.{name}", label, field.type, item), [])
        elif type(content) is not str:
            for step, item_type, item, is_key in _items_of(member, part.type, content):
                if type(item) in _SHAPES and id(item_type) not in self._skipped:
                    inner = Part(part.path + step, part.field, item_type, item, is_key=is_key)
                    yield from self._parts(inner, types)

    def _parts_of_key(self, key: Part, json: str, enclosing: list[Type]) -> Iterator[Part]:
        try:
            data = from_json(json)
        except DECODE_ERRORS:
            return
        key.family = _ENCODED_KEY
        yield key
        if type(data) in _SHAPES:
            yield from self._parts(Part(key.path, key.field, key.type, data), enclosing)

    def _class_of(self, part: Part) -> Class | None:
        if type(part.data) is not dict:
            return None
        for reference in classes_in(part.type):
            described = self._schema.classes[reference.id]
            has_tag = TYPE_KEY in part.data and TYPE_KEY not in described.fields
            if part.data.get(TYPE_KEY) in described.names or (
                reference.is_untagged and not has_tag
            ):
                return described
        return None

    def _member_of(self, part: Part) -> tuple[Member | None, str, Any]:
        """Return the member that a part belongs to, its family, and the data without its tag."""
        if type(part.data) is dict and len(part.data) == 1:
            ((tag, content),) = part.data.items()
            for member in part.type:
                if tag == f"${name_of(member)}" or (member == ANY and _is_tag(tag)):
                    return member, tag, content
        shape = type(part.data)
        if (untagged := self._untagged(*part.type).get(shape)) is None:
            return None, "", part.data
        return untagged, shape.__name__ if untagged == ANY else family_of(untagged), part.data


def _is_tag(key: object) -> bool:
    if type(key) is not str or key in ("$true", "$false", "$null"):
        return False
    return key.startswith("$") and key[1:].isidentifier()


def _json_in_key(key: Part) -> str | None:
    """Return the JSON that a key consists of, unless it is a string. See `containers.Keys`."""
    text: str = key.data
    if key.type == ["float"] or not any(str in shapes_of(member) for member in key.type):
        return text
    return text[1:] if text.startswith("$") and not text.startswith("$$") else None


def _items_of(
    member: Member | None, members: Type, data: Any
) -> Iterator[tuple[str, Type, Any, bool]]:
    """Yield each key and item of a container: its step, its type, its data, and if it is a key."""
    if member == ANY:  # each item in `Any` has the same type again
        member = (
            Pairs("dict", members, members) if type(data) is dict else Elements("list", members)
        )
    match member, data:
        case Elements() as container, list(items) | {"items": list(items)}:
            yield from (("[*]", container.items, item, False) for item in items)
        case Tuple() as fixed, list(items):
            for index, (item_type, item) in enumerate(zip(fixed.items, items, strict=False)):
                yield f"[{index}]", item_type, item, False
        case Pairs() as mapping, dict(pairs):
            for key, item in pairs.items():
                yield ".keys()[*]", mapping.keys, key, True
                yield "[*]", mapping.values, item, False
