"""Checks JSON against a stored schema, for a tool that does not have the user's classes.

The schema is turned back into converters, with stand-ins for the classes. So the check applies the
same rules and limits as a program that loads the data.
"""

import enum
from typing import Any

from quorate.errors import BadMessage, InvalidType
from quorate.recipes.codec import containers, leaves, schema
from quorate.recipes.codec.codecs import Codec
from quorate.recipes.codec.compiler import ARRAYS, define_anything
from quorate.recipes.codec.converter import (
    TYPE_KEY,
    Context,
    Converter,
    Mismatch,
    Resolution,
    deeper,
    from_json,
    to_json,
)
from quorate.recipes.codec.records import Fields
from quorate.recipes.codec.unions import Anything, Union

_LEAVES = {
    leaf.stored_name: leaf for leaf in (*leaves.BUILT_IN.values(), *leaves.DECLARED.values())
}
_ARRAY_CLASSES = {cls.__name__: cls for cls in ARRAYS}
_EXAMPLES = {
    "Decimal": "1.50",
    "UUID": "0b0e3a5c-6f1d-4c59-9d55-0f6b7f3a9c21",
    "bytes": "aGVsbG8=",
    "date": "2026-03-31",
    "datetime": "2026-03-31T09:30:00Z",
    "time": "09:30:00",
    "timedelta": "PT90S",
}


def check_fields(stored: schema.Schema, fields: dict[str, bytes]) -> None:
    """Raise BadMessage unless the JSON of each field fits its type, and the limits of values."""
    builder = _Builder(stored)
    for name, json in fields.items():
        try:
            converter = builder.converter(stored.fields[name], [])
        except (InvalidType, LookupError, TypeError, ValueError) as error:
            raise BadMessage(f"the schema of {name} must not be edited: {error}") from None
        Codec(converter, name).check(json, Context(builder.resolution))


class _Builder:
    """Builds the converters for the types of one schema. This is the inverse of `Description`."""

    def __init__(self, stored: schema.Schema) -> None:
        self.resolution = Resolution({}, {})
        self._schema = stored
        self._records: dict[str, _Record] = {}

    def converter(self, members: schema.Type, enclosing: list[Union]) -> Converter:
        if members and isinstance(members[0], schema.Recursion):
            return enclosing[members[0].levels - 1]
        union = Anything() if schema.ANY in members else Union()
        converters = []
        for member in members:
            if member != schema.ANY:
                converters.append(self._member(member, [union, *enclosing]))
            if isinstance(member, schema.ClassRef) and member.is_untagged:
                self.resolution.untagged[union] = self._records[member.id]
        if isinstance(union, Anything):
            declared: list[Converter] = [it for it in converters if isinstance(it, Fields | _Enum)]
            return define_anything(union, declared)
        union.define(converters, "its type")
        return converters[0] if len(converters) == 1 else union

    def _member(self, member: schema.Member, enclosing: list[Union]) -> Converter:
        parts = [self.converter(part, enclosing) for part in schema.parts_of(member)]
        match member:
            case schema.Elements():
                cls = _ARRAY_CLASSES[member.name]
                return ARRAYS[cls](cls, *parts)
            case schema.Tuple():
                return containers.FixedTuple(parts)
            case schema.Pairs():
                return _Mapping(dict if member.name == "dict" else _stand_in(member.name), *parts)
            case schema.Choices(kind=schema.ChoiceKind.LITERAL):
                values = [from_json(json.encode()) for json in member.values]
                leaf = _LEAVES.get(member.name) or _Enum(enum.Enum, member.name, values)
                return leaves.Choice(leaf, [leaf.load(value, None, 0) for value in values])
            case schema.Choices():
                base = enum.Flag if member.kind is schema.ChoiceKind.FLAG else enum.Enum
                return _Enum(base, member.name, [*member.values, *member.aliases])
            case schema.ClassRef():
                return self._record(member.id)
            case str() if member in _EXAMPLES:
                return _ExplainedText(_LEAVES[member])
            case str() if member in _LEAVES:
                return _LEAVES[member]
        return leaves.Text(_stand_in(str(member)), str, str)  # a class of a library, such as a URL

    def _record(self, class_id: str) -> _Record:
        if class_id not in self._records:
            described = self._schema.classes[class_id]
            record = self._records[class_id] = _Record(described)
            for name, field in described.fields.items():
                record.fields[name] = self.converter(field.type, [])
        return self._records[class_id]


def _stand_in(name: str) -> type:
    return type(name, (dict,), {})


class _ExplainedText(leaves.Text):
    """A value that is stored as a string, and whose error shows the form of that string."""

    def __init__(self, leaf: Converter) -> None:
        (cls,) = leaf.classes
        super().__init__(
            cls,
            lambda value: leaf.dump(value, None, 0),
            lambda text: self._load(leaf, text),
            is_canonical=leaf.is_canonical(),
        )

    def _load(self, leaf: Converter, text: str) -> Any:
        try:
            return leaf.load(text, None, 0)
        except Mismatch:
            raise self.wrong_data(text) from None

    def wrong_data(self, data: object) -> Mismatch:
        return Mismatch(f'{super().wrong_data(data)}; write it like "{_EXAMPLES[self.expected]}"')


class _Enum(leaves.Enumeration):
    def __init__(self, base: Any, name: str, members: list[str]) -> None:
        super().__init__(base(name, list(dict.fromkeys(members))))

    def wrong_data(self, data: object) -> Mismatch:
        return Mismatch(f"{super().wrong_data(data)}; use one of {', '.join(self.members):.200}")


class _Mapping(containers.Mapping):
    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        mapping = super().load(data, context, depth)
        # A program looks an item up by the text of its key, and would miss a UUID in uppercase.
        leaf = self.keys.converter
        if isinstance(leaf, _ExplainedText | leaves.Scalar) and leaf.is_canonical():
            for text, key in zip(data, mapping, strict=True):
                if (usual := self.keys.dump(key, None, depth)) != text:
                    raise Mismatch(f"must have the key {text!r:.60} written as {usual!r:.60}")
        return mapping


class _Record(Fields):
    """A class with the fields that any release has given it. Its values are their JSON."""

    def __init__(self, described: schema.Class) -> None:
        cls = _stand_in(described.names[-1])
        super().__init__(cls)
        self.classes = frozenset({cls})
        self._described = described

    def is_named(self, name: object, context: Context | None) -> bool:
        return name in self._described.names

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        return from_json(value)

    def load(self, data: Any, context: Context | None, depth: int) -> bytes:
        self._check_data(data, context)
        depth, described = deeper(depth), self._described
        for name, item in data.items():
            try:
                if name in self.fields:
                    self.fields[name].load(item, context, depth)
                elif name != TYPE_KEY and name not in described.removed:
                    raise Mismatch(f"is not a field of {self.expected}")
            except Mismatch as error:
                raise error.within(f".{name:.40}") from None
        for name, field in described.fields.items():
            if field.is_required and name not in data and name not in described.removed:
                raise Mismatch("is missing, and has no default").within(f".{name}")
        return to_json(data)
