"""The schema of a union, and of `Any`, which is the union of the built-in types.

A value has the same JSON as under its own annotation, unless another member's JSON has the same
shape. Then a `str`, a `list` or a `dict` stays as it is, a record gets the key `$type`, and any
other value is wrapped in a tag, such as `{"$tuple": [1, 2]}`.
"""

from __future__ import annotations

from contextlib import suppress
from functools import cached_property
from typing import Any

from quorate.errors import InvalidType
from quorate.service.api.codec.containers import Mapping
from quorate.service.api.codec.leaves import Choice
from quorate.service.api.codec.records import Fields
from quorate.service.api.codec.schema import (
    EXCLUDED_KEY,
    TAG_KEYS,
    TYPE_KEY,
    Context,
    Mismatch,
    Schema,
)


class Union(Schema):
    """One of several schemas, which is chosen by the class of a value or the shape of its JSON."""

    def __init__(self) -> None:
        self.expected = ""
        self.classes: set[type] = set()
        self.shapes: set[type] = set()
        self.plain: set[type] = set()
        self._members: list[Schema] = []
        self._by_class: dict[type, Schema] = {}
        self._by_shape: dict[type, list[Schema]] = {}
        self._untagged: dict[type, Schema] = {}
        self._tags: dict[Schema, str] = {}
        self._by_tag: dict[str, Schema] = {}
        self._tagged_records: dict[str, Fields] = {}

    def define(self, members: list[Schema], where: str) -> None:
        """Set the members. This is a separate step, because a member may contain the union."""
        self._members = members
        self.expected = " | ".join(member.expected for member in members)
        for member in members:
            self.plain |= member.plain
            for kind in member.classes:
                if kind in self._by_class and kind not in self.plain:
                    raise InvalidType(
                        f"{where} must have only one {kind.__name__} in its union, because a "
                        "value does not tell which is meant; merge them, or use dataclasses"
                    )
                self._by_class[kind] = member
        self.classes |= self._by_class.keys()
        for member in dict.fromkeys(self._by_class.values()):
            for shape in member.shapes:
                self._by_shape.setdefault(shape, []).append(member)
        self.shapes |= self._by_shape.keys()
        self._assign_tags(where)

    def _assign_tags(self, where: str) -> None:
        for shape, rivals in self._by_shape.items():
            # Among rivals, only the member of JSON's own class, such as `list`, needs no tag.
            if owner := rivals[0] if len(rivals) == 1 else self._by_class.get(shape):
                self._untagged[shape] = owner
        # In `int | float`, both members store an int as it is, so they need not be told apart.
        if all(len(self._by_shape[shape]) == 1 for shape in self._by_shape.keys() - {int, bool}):
            return
        # Tags are JSON objects too. So the only object that may go without a tag is a mapping,
        # which escapes its keys. Otherwise the dict {"$tuple": []} would come back as a tuple.
        self.shapes.add(dict)
        if isinstance(mapping := self._untagged.pop(dict, None), Mapping):
            mapping.escape_keys()
            self._untagged[dict] = mapping
        for member in dict.fromkeys(self._by_class.values()):
            name = member.class_name if isinstance(member, Choice) else member.expected
            if isinstance(member, Fields):
                is_unique = self._tagged_records.setdefault(name, member) is member
            elif all(self._untagged.get(shape) is member for shape in member.shapes - member.plain):
                continue
            else:
                self._tags[member] = f"${name}"
                is_unique = self._by_tag.setdefault(f"${name}", member) is member
            if not is_unique:
                raise InvalidType(f"{where} must have only one class named {name}; rename one")

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) in self.plain:
            return value
        member = self._by_class.get(type(value))
        if member is None:
            raise self.wrong_value(value)
        if self._tagged_records and isinstance(member, Fields):
            return member.dump(value, context, depth, self._record_tags[member])
        data = member.dump(value, context, depth)
        if self._untagged.get(type(data)) is not member:
            return {self._tags[member]: data}
        return data

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        shape = type(data)
        if shape in self.plain:
            return data
        if shape is dict:
            if len(data) == 1 and (member := self._by_tag.get(tag := next(iter(data)))):
                return member.load(data[tag], context, depth)
            if self._tagged_records and (TYPE_KEY in data or dict not in self._untagged):
                record = self._record_for(data)
                return record.load(data, context, depth, self._record_tags[record])
        if member := self._untagged.get(shape):
            return member.load(data, context, depth)
        if shape is str:  # The annotation was widened, for example from UUID to UUID | date.
            values = []
            for member in self._by_shape.get(str, ()):
                with suppress(Mismatch):
                    values.append(member.load(data, context, depth))
            if len(values) == 1:
                return values[0]
        raise self.wrong_data(data)

    def is_canonical(self) -> bool:
        # Values of different classes can be equal: 1 and True, or a str and a member of a StrEnum.
        return all(member.is_canonical() for member in self._members) and all(
            sum(issubclass(kind, base) for kind in self.classes) <= 1 for base in (int, str, bytes)
        )

    @cached_property
    def _record_tags(self) -> dict[Fields, dict[str, Any]]:
        """The keys that identify each record. Its fields are not yet known during `define`."""
        # A release adds Withdraw(amount) to a union with Deposit(amount). An older release does not
        # know the new name, and would take the withdrawal for a deposit whose class was renamed.
        # Only the writer knows that both classes exist. It lists each class that has any of the
        # record's fields, because that class may have had exactly those fields in the past.
        tags: dict[Fields, dict[str, Any]] = {}
        for name, record in self._tagged_records.items():
            similar = sorted(
                other.expected
                for other in self._tagged_records.values()
                if other is not record and record.resembles(other)
            )
            tags[record] = ({EXCLUDED_KEY: similar} if similar else {}) | {TYPE_KEY: name}
        return tags

    def _record_for(self, data: dict[str, Any]) -> Fields:
        """Return the class that the data names, or else the only one whose fields fit."""
        name = data.get(TYPE_KEY)
        if name in self._tagged_records:
            return self._tagged_records[name]
        stored = data.keys() - TAG_KEYS
        excluded = data.get(EXCLUDED_KEY, ())
        # An unknown name may belong to a renamed class, or to one that a newer release has added.
        # If unknown fields were allowed, a class without required fields would fit any new class.
        distances = {
            record: (len(stored - record.fields.keys()), len(record.fields.keys() - stored))
            for record in self._tagged_records.values()
            if record.expected not in excluded
            and record.required <= stored
            and (name is None or stored <= record.fields.keys())
        }
        best = [record for record in distances if distances[record] == min(distances.values())]
        if len(best) != 1:
            got = "an object" if name is None else f"{name!s:.40}"
            why = f"whose fields fit {'several' if best else 'none'} of these classes"
            if excluded and not best:
                why = "which is another class"
            raise Mismatch(f"must be {self.expected}, got {got}, {why}")
        return best[0]


class Anything(Union):
    """The schema of `Any`. It admits no class of the user, because decoding could not find it."""

    def wrong_value(self, value: object) -> Mismatch:
        name = type(value).__name__
        return Mismatch(
            f"must be of a built-in type that Any admits, got {name}; convert it, or, if {name} "
            "is a dataclass or an enum, name it in an annotation"
        )

    def wrong_data(self, data: object) -> Mismatch:
        return Mismatch(f"must be of a built-in type, got {data!r:.40}")

    def is_canonical(self) -> bool:
        return False
