"""The converters of objects with named fields, to which another release may have added fields."""

from typing import Any

from msgspec import UNSET

from quorate._util.interrupts import reraise_interrupt
from quorate.recipes.codec.converter import (
    TYPE_KEY,
    Context,
    Converter,
    Mismatch,
    PartialRecord,
    deeper,
    from_json,
    to_json,
)
from quorate.recipes.codec.factories import has_constant_default
from quorate.recipes.codec.hints import stable_name
from quorate.recipes.codec.record_classes import (
    Declaration,
    Values,
    declarations,
    is_frozen,
    record_builder,
    require_only_fields,
)
from quorate.recipes.codec.schema_changes import changes_of, stored_names

UNSET_KEY = "$unset"

_MISSING = "has neither a stored value nor a default"


class Fields(Converter):
    """A JSON object with one key for each field.

    Attributes:
        fields: The converter of each field, sorted by its stored name.
        attributes: The name that each of these fields has in the class.
        required: The attributes without a default.
        removed: The fields that the class declares as removed.
    """

    shapes = frozenset({dict})
    required: frozenset[str]

    def __init__(self, cls: type) -> None:
        self.expected = stable_name(cls)
        self.fields: dict[str, Converter] = {}
        self.removed = changes_of(cls).removed_fields
        self.attributes: dict[str, str] = {}
        self._stored_names: dict[str, str] = {}
        self._entries: list[tuple[str, str, Converter]] = []
        self._cls: Any = cls

    def define(self, converters: dict[str, Converter]) -> None:
        """Set the converter of each attribute. A field may refer to its own class."""
        self._stored_names = stored_names(self._cls, converters)
        for attribute, name in sorted(self._stored_names.items(), key=lambda pair: pair[1]):
            self.fields[name] = converters[attribute]
            self.attributes[name] = attribute
            self._entries.append((name, attribute, converters[attribute]))

    def constant_default(self, name: str) -> Any:
        """Return the plain data of a field's default, or UNSET unless all records get the same."""
        return UNSET

    def is_named(self, name: object, context: Context | None) -> bool:
        """Check whether a stored `$type` stands for this class."""
        if context is None:
            return name == self.stored_name
        return name in context.resolution.classes[self].names

    def _check_data(self, data: Any, context: Context | None) -> None:
        """Raise Mismatch unless plain data is an object that may stand for this class."""
        if type(data) is not dict:
            raise self.wrong_data(data)
        # Another release may have widened `Deposit` to `Deposit | Withdrawal`. Although both have
        # the same fields, this release must not take a withdrawal for a deposit.
        has_tag = TYPE_KEY in data and TYPE_KEY not in self.fields
        if has_tag and not self.is_named(data[TYPE_KEY], context):
            raise Mismatch(f"must be {self.expected}, got {data[TYPE_KEY]!s:.40}")

    def _keep_unknown(self, data: Values, instance: Any, context: Context) -> None:
        """Remember the stored fields for which a decoded instance has no place."""
        admitted = context.resolution.classes[self].unknown
        unknown = {name: item for name, item in data.items() if name not in self.fields}
        unknown.pop(TYPE_KEY, None)
        for name in unknown:
            if name not in admitted:
                raise Mismatch(f"is not a field of {self.expected}").within(f".{name:.40}")
        if admitted:
            context.partial[id(instance)] = PartialRecord(instance, self, unknown)


class RecordConverter(Fields):
    """An instance of one of the user's classes. With `is_named`, its JSON always has `$type`."""

    def __init__(self, cls: type, *, is_named: bool) -> None:
        super().__init__(cls)
        self._has_tag = is_named
        self.classes = frozenset({cls})
        self._declarations = {field.name: field for field in declarations(cls)}
        self.required = frozenset(
            name for name, field in self._declarations.items() if field.make_default is None
        )
        self._build = record_builder(cls)
        self._is_mutable = not is_frozen(cls)

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) is not self._cls:
            raise self.wrong_value(value)
        if context and self._is_mutable:
            context.require_unshared(value)
        require_only_fields(value, self._stored_names)
        depth = deeper(depth)
        data = {TYPE_KEY: self.stored_name} if self._has_tag else {}
        try:
            for key, name, converter in self._entries:
                item = getattr(value, name)
                if type(item) not in converter.plain:
                    item = converter.dump(item, context, depth)
                data[key] = item
        except Mismatch as error:
            raise error.within(f".{name}") from None
        except AttributeError:
            raise Mismatch("has no value; assign one").within(f".{name}") from None
        if context and context.partial and (unknown := context.unknown_fields(value, self)):
            return dict(sorted((data | unknown).items()))
        return data

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        if type(data) is not dict or TYPE_KEY in data:
            self._check_data(data, context)
        elif self._has_tag:
            raise self.wrong_data(data)
        depth = deeper(depth)
        values = {}
        try:
            for key, name, converter in self._entries:
                if key in data:
                    item = data[key]
                    if type(item) not in converter.plain:
                        item = converter.load(item, context, depth)
                    values[name] = item
            has_other_keys = len(values) < len(data)
            if len(values) < len(self.fields):
                for name in self._declarations:
                    if name not in values:
                        values[name] = self._missing_value(name, values, context, depth)
        except Mismatch as error:
            raise error.within(f".{name}") from None
        instance = self._build(values)
        if context and (has_other_keys or context.resolution.classes[self].unknown):
            self._keep_unknown(data, instance, context)
        return instance

    def _missing_value(self, name: str, values: Values, context: Context | None, depth: int) -> Any:
        key, notify = self._stored_names[name], context and context.resolution.on_new_default
        if context and not notify:
            defaults = context.resolution.classes[self].defaults
            if key in defaults:
                return self.fields[key].load(defaults[key], context, depth)
        elif make_default := self._declarations[name].make_default:
            if notify and self._declarations[name].factory is not None:
                dump = self.fields[key].dump
                notify((self, name), lambda: to_json(dump(make_default(values), None, depth)))
            return make_default(values)
        raise Mismatch(_MISSING)

    def constant_default(self, name: str) -> Any:
        json = constant_json(self._declarations[self.attributes[name]], self.fields[name])
        return UNSET if json is None else from_json(json)


def constant_json(field: Declaration, converter: Converter) -> bytes | None:
    """Return the JSON of a field's default, or None unless all instances get the same."""
    if field.make_default is None or not has_constant_default(field):
        return None
    try:
        return to_json(converter.dump(field.make_default({}), None, 0))
    except Exception as error:  # the default has another type, or its class rejects it
        reraise_interrupt(error)
        return None


class FieldsSetConverter(RecordConverter):
    """A pydantic model that keeps `model_fields_set`. The JSON lists the other fields."""

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        # A command applies a patch with `exclude_unset`. If all fields came back as set, their
        # defaults would overwrite the values that the patch was meant to leave alone.
        data = super().dump(value, context, depth)
        if unset := self._stored_names.keys() - value.model_fields_set:
            data[UNSET_KEY] = sorted(self._stored_names[name] for name in unset)
        return data

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        self._check_data(data, context)
        stored = dict(data)
        unset = stored.pop(UNSET_KEY, ())
        instance = super().load(stored, context, depth)
        instance.model_fields_set.intersection_update(
            map(self.attributes.get, stored.keys() - unset)
        )
        return instance


class TypedDictionary(Fields):
    """A TypedDict. Like any dict, it keeps the order of its keys."""

    classes = frozenset({dict})

    def __init__(self, cls: type, required: frozenset[str]) -> None:
        super().__init__(cls)
        self.required = required

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) is not dict:
            raise self.wrong_value(value)
        if context:
            context.require_unshared(value)
        if missing := self.required - value.keys():
            raise Mismatch("is missing; add it, or declare it as NotRequired").within(
                f"[{min(missing)!r}]"
            )
        depth = deeper(depth)
        data = {}
        for name, item in value.items():
            try:
                if type(name) is not str or name not in self._stored_names:
                    raise Mismatch(f"is not a key of {self.expected}; declare it there")
                key = self._stored_names[name]
                data[key] = self.fields[key].dump(item, context, depth)
            except Mismatch as error:
                raise error.within(f"[{name!r:.40}]") from None
        if context and context.partial:
            data |= context.unknown_fields(value, self)
        return data

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        self._check_data(data, context)
        if missing := self.required.difference(map(self.attributes.get, data)):
            raise Mismatch(_MISSING).within(f"[{min(missing)!r}]")
        depth = deeper(depth)
        value = {}
        for name, item in data.items():
            try:
                if name in self.fields:
                    value[self.attributes[name]] = self.fields[name].load(item, context, depth)
            except Mismatch as error:
                raise error.within(f"[{name!r}]") from None
        if context:
            self._keep_unknown(data, value, context)
        return value
