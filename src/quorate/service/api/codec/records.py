"""The schemas of objects with named fields, to which another release may have added fields."""

from __future__ import annotations

import abc
from datetime import date, time
from typing import Any

from quorate.service.api.codec.record_classes import (
    Declaration,
    Values,
    declarations,
    is_frozen,
    record_builder,
    require_only_fields,
)
from quorate.service.api.codec.schema import (
    TAG_KEYS,
    TYPE_KEY,
    Context,
    Mismatch,
    Schema,
    deeper,
    to_json,
)

_MISSING = "has neither a stored value nor a default"


class Fields(Schema):
    """A JSON object with one key for each field.

    Attributes:
        fields: The schema of each field, sorted by name. The compiler fills it in later, because a
            field may refer to its own class.
        required: The fields that the JSON must contain.
    """

    shapes = frozenset({dict})
    required: frozenset[str]

    def __init__(self, name: str) -> None:
        self.expected = name
        self.fields: dict[str, Schema] = {}

    @abc.abstractmethod
    def dump(
        self, value: Any, context: Context | None, depth: int, tag: Values | None = None
    ) -> Any:
        """Return the plain data of a value, which begins with the keys of its union's `tag`."""

    @abc.abstractmethod
    def load(
        self, data: Any, context: Context | None, depth: int, tag: Values | None = None
    ) -> Any:
        """Return the value of plain data. `tag` is what `dump` will get for that value."""

    def resembles(self, other: Fields) -> bool:
        """Return whether the JSON of this class could fit some release of the class `other`."""
        return not self.fields or not self.fields.keys().isdisjoint(other.fields)

    def _names_other_class(self, data: Values) -> bool:
        return TYPE_KEY not in self.fields and data.get(TYPE_KEY, self.expected) != self.expected

    def _check_data(self, data: Any, tag: Values | None) -> None:
        """Raise Mismatch unless plain data is an object that may stand for this class."""
        if type(data) is not dict:
            raise self.wrong_data(data)
        # Another release may have widened `Deposit` to `Deposit | Withdrawal`. Although both have
        # the same fields, this release must not take a withdrawal for a deposit. If there is a tag,
        # a union has already chosen this class.
        if not tag and self._names_other_class(data):
            raise Mismatch(f"must be {self.expected}, got {data[TYPE_KEY]!s:.40}")

    def _remember(self, data: Values, instance: Any, context: Context, tag: Values | None) -> None:
        """Note a decoded instance, and the stored keys that `dump` would not write again."""
        context.loaded.append((data, instance))
        if data.keys() <= self.fields.keys():
            return
        unknown = {name: item for name, item in data.items() if name not in self.fields}
        for key, item in (tag or {}).items():
            if unknown.get(key) == item:
                del unknown[key]
        if unknown:
            context.unknown[id(instance)] = unknown, data

    def _restore_unknown(
        self, data: Values, instance: Any, context: Context, tag: Values | None
    ) -> None:
        """Note an encoded instance, and add the unknown fields that it was decoded with."""
        context.dumped.append((data, instance))
        if found := context.unknown.get(id(instance)):
            unknown, stored = found
            # A record of a renamed class keeps its stored `$type`, which only a union can resolve.
            # If a command moves that record to a place without a union, the old name would make
            # `_check_data` reject it, and this release could not load what it has just stored.
            if not tag and self._names_other_class(unknown):
                unknown = {name: item for name, item in unknown.items() if name not in TAG_KEYS}
            add_unknown(data, instance, unknown, stored)


def add_unknown(data: Values, instance: Any, unknown: Values, stored: Values) -> None:
    """Add unknown fields, which come from the object `stored`, to the plain data of an instance."""
    # An unchanged value must keep its bytes. A record's keys are always sorted. A TypedDict keeps
    # the stored order, unless the command has added, removed or reordered its keys.
    merged = data | unknown
    if type(instance) is not dict:
        order = sorted(merged)
    elif [*data] == [name for name in stored if name in data] and merged.keys() == stored.keys():
        order = [*stored]
    else:
        order = [*merged]
    data.clear()
    data.update((name, merged[name]) for name in order)


class RecordSchema(Fields):
    """An instance of one of the user's classes. With `is_named`, its JSON always has `$type`."""

    def __init__(self, kind: type, *, is_named: bool) -> None:
        super().__init__(kind.__name__)
        self._is_named = is_named
        self.classes = frozenset({kind})
        self._kind: Any = kind
        self._declarations = list(declarations(kind))
        self.required = frozenset(
            field.name for field in self._declarations if field.make_default is None
        )
        self._build = record_builder(kind)
        self._is_mutable = not is_frozen(kind)
        self._varies: dict[str, bool] = {}

    def dump(
        self, value: Any, context: Context | None, depth: int, tag: Values | None = None
    ) -> Any:
        if type(value) is not self._kind:
            raise self.wrong_value(value)
        if context and self._is_mutable:
            context.require_unshared(value)
        require_only_fields(value, self.fields)
        depth = deeper(depth)
        data = {TYPE_KEY: self.expected} if self._is_named else dict(tag or ())
        try:
            for name, schema in self.fields.items():
                item = getattr(value, name)
                data[name] = (
                    item if type(item) in schema.plain else schema.dump(item, context, depth)
                )
        except Mismatch as error:
            raise error.within(f".{name}") from None
        except AttributeError:
            raise Mismatch("has no value; assign one").within(f".{name}") from None
        if context and context.unknown:
            self._restore_unknown(data, value, context, tag)
        return data

    def load(
        self, data: Any, context: Context | None, depth: int, tag: Values | None = None
    ) -> Any:
        self._check_data(data, tag)
        if self._is_named and data.get(TYPE_KEY) != self.expected:
            raise Mismatch(f"must be {self.expected}, got {data.get(TYPE_KEY, 'an object')!s:.40}")
        depth = deeper(depth)
        values = {}
        try:
            for name, schema in self.fields.items():
                if name in data:
                    item = data[name]
                    values[name] = (
                        item if type(item) in schema.plain else schema.load(item, context, depth)
                    )
        except Mismatch as error:
            raise error.within(f".{name}") from None
        if len(values) < len(self.fields):
            self._add_defaults(values, data, context)
        instance = self._build(values)
        if context:
            self._remember(data, instance, context, tag)
        return instance

    def _add_defaults(self, values: Values, data: Values, context: Context | None) -> None:
        unknown = [name for name in data if name not in self.fields and name not in TAG_KEYS]
        for field in self._declarations:
            if field.name in values:
                continue
            if field.make_default is None:
                raise Mismatch(_MISSING).within(f".{field.name}")
            values[field.name] = field.make_default(values)
            if context:
                if field.has_factory and self._has_varying_default(field, values):
                    context.has_varying_default = True
                for name in unknown:
                    if (
                        rename := (self.expected, name, field.name)
                    ) not in context.probable_renames:
                        context.probable_renames.append(rename)

    def _has_varying_default(self, field: Declaration, values: Values) -> bool:
        if field.name not in self._varies:
            assert field.make_default is not None
            first, second = values[field.name], field.make_default(values)
            dump = self.fields[field.name].dump
            # Two readings of a clock in a row are often equal, as with `date.today` or
            # `int(time.time())`. A constant time or number would not need a factory.
            may_be_clock = isinstance(first, date | time) or (
                type(first) in (int, float) and first != 0
            )
            try:
                differs = to_json(dump(first, None, 0)) != to_json(dump(second, None, 0))
            except Mismatch:
                differs = first != second
            self._varies[field.name] = may_be_clock or differs
        return self._varies[field.name]


class TypedDictionary(Fields):
    """A TypedDict. Like any dict, it keeps the order of its keys."""

    classes = frozenset({dict})

    def __init__(self, name: str, required: frozenset[str]) -> None:
        super().__init__(name)
        self.required = required

    def resembles(self, other: Fields) -> bool:
        return not self.required or super().resembles(other)  # the JSON may have no fields

    def dump(
        self, value: Any, context: Context | None, depth: int, tag: Values | None = None
    ) -> Any:
        if type(value) is not dict:
            raise self.wrong_value(value)
        if context:
            context.require_unshared(value)
        if missing := self.required - value.keys():
            raise Mismatch("is missing; add it, or declare it as NotRequired").within(
                f"[{min(missing)!r}]"
            )
        depth = deeper(depth)
        data = dict(tag or ())
        for name, item in value.items():
            try:
                if type(name) is not str or name not in self.fields:
                    raise Mismatch(f"is not a key of {self.expected}; declare it there")
                data[name] = self.fields[name].dump(item, context, depth)
            except Mismatch as error:
                raise error.within(f"[{name!r:.40}]") from None
        if context and context.unknown:
            self._restore_unknown(data, value, context, tag)
        return data

    def load(
        self, data: Any, context: Context | None, depth: int, tag: Values | None = None
    ) -> Any:
        self._check_data(data, tag)
        if missing := self.required - data.keys():
            raise Mismatch(_MISSING).within(f"[{min(missing)!r}]")
        depth = deeper(depth)
        value = {}
        for name, item in data.items():
            try:
                if name in self.fields:
                    value[name] = self.fields[name].load(item, context, depth)
            except Mismatch as error:
                raise error.within(f"[{name!r}]") from None
        if context:
            self._remember(data, value, context, tag)
        return value
