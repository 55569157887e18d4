"""A temporary instance of the user's class, and the changes that one function makes to it."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from copy import deepcopy
from typing import Any

from quorate.errors import BadMessage, InvalidType, InvalidValue, UsageError
from quorate.service.api.codec import NO_KEY, Codec, Context, Resolution, check_attributes
from quorate.service.api.errors import IncompatibleVersion
from quorate.service.recipes.replicated.definition import FieldDefinition, ObjectDefinition
from quorate.service.recipes.replicated.lazy_mapping import LazyMapping, Source
from quorate.service.recipes.replicated.workspace import Workspace

IMMUTABLE_TYPES = frozenset({type(None), bool, int, float, str, bytes})

_MISSING = object()


class TemporaryInstance:
    """An instance that is built from stored fields, used by one function, and then discarded.

    Raises IncompatibleVersion if the stored data does not fit the class.

    Args:
        definition: The class.
        resolution: What the stored data means.
        source: The stored fields.
        default: Returns the JSON for a field that is not stored.
        decoded: The values of fields that need not be decoded again.
        detects_changes: Whether `changed_field` will be called.

    Attributes:
        state: The instance.
        values: The values that the fields had at first.
        stored: The JSON of each field that was read whole; None for a field that is not stored.
    """

    __slots__ = (
        "_context",
        "_definition",
        "_encodings",
        "_mappings",
        "_read_items",
        "state",
        "stored",
        "values",
    )

    def __init__(
        self,
        definition: ObjectDefinition,
        resolution: Resolution,
        source: Source,
        default: Callable[[str], bytes],
        decoded: dict[str, Any] | None = None,
        detects_changes: bool = False,
    ) -> None:
        self._context = Context(resolution)
        self.stored: dict[str, bytes | None] = {}
        self._definition = definition
        self._mappings: dict[str, LazyMapping] = {}
        self._encodings: dict[tuple[Codec, Any], tuple[Any, bytes | None]] | None = (
            {} if detects_changes else None
        )
        self._read_items: set[tuple[Codec, Any]] = set()
        self.values: dict[str, Any] = {}
        values = self.values
        for name, field in definition.fields.items():
            if field.is_lazy and source.is_table(name):
                values[name] = self._mappings[name] = LazyMapping(field, source, self._decode)
            elif decoded and name in decoded:
                values[name] = self._remember(field.codec, decoded[name], NO_KEY)
            else:
                json = self.stored[name] = source.json(name)
                values[name] = self._decode(field.codec, json or default(name), NO_KEY)
        self.state = definition.build(values.copy())

    def _decode(self, codec: Codec, json: bytes, key: Any) -> Any:
        try:
            value = codec.decode(json, self._context, key)
        except BadMessage as error:
            raise does_not_fit(self._definition, error) from None
        self._read_items.add((codec, key))
        return self._remember(codec, value, key)

    def _remember(self, codec: Codec, value: Any, key: Any) -> Any:
        if self._encodings is not None:
            self._encodings[codec, key] = value, _encoding(codec, value)
        return value

    def run(
        self, function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]
    ) -> Any:
        """Apply a function to the instance. Its result and its exception outlive the instance."""
        try:
            result = function(self.state, *args, **kwargs)
        except Exception as error:
            with contextlib.suppress(Exception):
                error.args, error.__dict__ = deepcopy((error.args, error.__dict__))
            raise
        if type(result) in IMMUTABLE_TYPES or self._is_item(result):
            return result
        # The result may contain a lazy mapping, or a part of a value that later reads share.
        return copied(result, f"the result of {name_of(function)}")

    def _is_item(self, value: object) -> bool:
        """Check whether a value is the item that was used last, which needs no copy."""
        return any(
            mapping.used and next(reversed(mapping.used.values()))[1] is value
            for mapping in self._mappings.values()
        )

    def close(self) -> None:
        """End the use of the stored fields."""
        for mapping in self._mappings.values():
            mapping.close()

    def changed_field(self) -> str | None:
        """Return the name of a field that the function has changed, if there is one."""
        assert self._encodings is not None
        for name, field in self._definition.fields.items():
            value = self.values[name]
            if getattr(self.state, name, _MISSING) is not value:
                return name
            if name not in self._mappings:
                if self._has_changed(field.codec, value, NO_KEY):
                    return name
                continue
            assert field.items is not None
            mapping, codec = self._mappings[name], field.items.values
            if mapping.deleted or mapping.is_cleared:
                return name
            if any(self._has_changed(codec, item, key) for key, item in mapping.used.values()):
                return name
        return None

    def _has_changed(self, codec: Codec, value: Any, key: Any) -> bool:
        assert self._encodings is not None
        loaded, encoding = self._encodings.get((codec, key), (_MISSING, None))
        # Looking up a missing key changes a defaultdict, and a read function may well do that.
        return value is not loaded or not (
            codec.has_defaultdict or _encoding(codec, value) == encoding
        )

    def save(self, workspace: Workspace) -> None:
        """Write the changes to the workspace. Raises UsageError, and then writes nothing."""
        definition = self._definition
        check_attributes(self.state, definition.fields, definition.name)
        places: list[tuple[str, str | None]] = []
        values: list[tuple[Codec, Any, bytes | None, Any]] = []
        deleted: list[tuple[str, str]] = []
        for name, field in definition.fields.items():
            value = getattr(self.state, name, _MISSING)
            mapping = self._mappings.get(name)
            if mapping is None or value is not mapping or mapping.is_cleared:
                places.append((name, None))
                values.append(self._whole_field(field, value, workspace))
                continue
            assert field.items is not None
            deleted += ((name, text) for text in sorted(mapping.deleted))
            for text in (
                *(text for text in mapping.used if text not in mapping.added),
                *mapping.added,
            ):
                key, item = mapping.used[text]
                places.append((name, text))
                values.append((field.items.values, item, mapping.stored(text), key))
        context = self._context
        if context.resolution.has_unknown_fields:
            self._decode_overwritten(workspace)
        encoded = [codec.encode(value, context, key) for codec, value, _, key in values]
        if (loss := context.first_loss(context.partial.values())) is not None:
            raise would_lose(*loss)
        for name, text in deleted:
            workspace.set_item(name, text, None)
        for (name, key), (_, _, previous, _), json in zip(places, values, encoded, strict=True):
            if json == previous:
                continue
            if key is None:
                workspace.set_field(name, json)
            else:
                workspace.set_item(name, key, json)

    def _decode_overwritten(self, workspace: Workspace) -> None:
        """Note the unknown fields of the items that the command has replaced without reading."""
        for name, mapping in self._mappings.items():
            codecs, value = self._definition.fields[name].items, getattr(self.state, name)
            assert codecs is not None
            keys = [key for key, _ in mapping.used.values()]
            for key in value if isinstance(value, dict) else keys:
                json = workspace.item(name, codecs.keys.encode(key))
                if json is not None and (codecs.values, key) not in self._read_items:
                    self._decode(codecs.values, json, key)

    def _whole_field(
        self, field: FieldDefinition, value: Any, workspace: Workspace
    ) -> tuple[Codec, Any, bytes | None, Any]:
        if value is _MISSING:
            raise InvalidValue(f"{field.label} was deleted; assign a value to it")
        previous = self.stored.get(field.name)
        if field.name in self._mappings and not self._mappings[field.name].is_cleared:
            previous = workspace.json(field.name)
        return field.codec, value.copy() if type(value) is LazyMapping else value, previous, NO_KEY


def _encoding(codec: Codec, value: Any) -> bytes | None:
    try:
        return codec.encode(value)
    except UsageError:
        return None


def name_of(function: Callable[..., Any]) -> str:
    """Return the name of a function, for messages."""
    return getattr(function, "__qualname__", type(function).__name__)


def copied(value: Any, subject: str) -> Any:
    """Return a deep copy. Raises InvalidType and InvalidValue."""
    try:
        return deepcopy(value)
    except RecursionError:
        raise InvalidValue(f"{subject} is nested too deeply to be copied") from None
    except IncompatibleVersion:
        raise
    except Exception as error:
        raise InvalidType(
            f"{subject} cannot be copied, because it is or contains a generator, a view or a "
            f"resource; use plain data such as a list ({error})"
        ) from error


def does_not_fit(definition: ObjectDefinition, error: BadMessage) -> IncompatibleVersion:
    """Return the error for stored data that the class cannot represent."""
    return IncompatibleVersion(
        f"the stored data does not fit {definition.name} in this process, because {error}",
        "if a newer release has written it, upgrade this process; if you have changed the "
        "field, add a migration; otherwise correct the value with `quorate objects export` and "
        "`quorate objects import`",
    )


def would_lose(class_name: str, field: str) -> IncompatibleVersion:
    """Return the error for a call that replaces a record with a field of another release."""
    return IncompatibleVersion(
        f"the call replaces a {class_name} by a new instance, and would lose the stored value of "
        f"{class_name}.{field}, which this process does not know",
        "upgrade this process, or change the record in place; if you have removed the field, "
        f"decorate {class_name} with @quorate.schema_changes(removed_fields=[{field!r}])",
    )
