"""Runs the functions that convert an object's stored data for a new release."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import Any

import msgspec

from quorate._util.comparison import first_difference
from quorate._util.decoding import DECODE_ERRORS
from quorate.errors import BadMessage, InvalidType, InvalidValue
from quorate.service.api.codec import Context, Resolution
from quorate.service.api.codec.plain_data import RecordOrigins, expanded, require_same_types
from quorate.service.recipes.replicated.definition import ObjectDefinition
from quorate.service.recipes.replicated.schema_resolver import ResolvedSchema
from quorate.service.recipes.replicated.stored_schema import SCHEMA_FIELD, decode_schema
from quorate.service.recipes.replicated.workspace import Workspace


def migrate(
    name: str, definition: ObjectDefinition, target: ResolvedSchema, workspace: Workspace
) -> None:
    """Run the migrations that are due. If one raises, the workspace stays as it was.

    Args:
        name: The name of the object.
        definition: The class.
        target: The schema of a new object of that class, which replaces the stored one.
        workspace: The data.
    """
    stored = decode_schema(workspace.json(SCHEMA_FIELD) or b"")
    old_fields = {field: workspace.json(field) or b"" for field in workspace.names()}
    try:
        data = {field: expanded(stored.types, field, json) for field, json in old_fields.items()}
    except DECODE_ERRORS as error:
        raise BadMessage(f"object {name!r} has a field that is not JSON: {error}") from None
    new_types = decode_schema(target.json).types
    # Only a union needs tags. Each pass over the data makes the other writers wait longer.
    has_unions = stored.types.has_unions() or new_types.has_unions()
    origins = RecordOrigins(stored.types, data) if has_unions else None
    for migration in definition.changes.migrations[len(stored.migrations) :]:
        _run(name, migration, data)
    if origins is not None:
        for field, value in data.items():
            with contextlib.suppress(RecursionError):  # encoding the value reports a cycle
                origins.add_tags(new_types, field, value)
    try:
        new_fields = _canonical_fields(definition, target.resolution, data)
        if has_unions:
            for field, json in old_fields.items():
                require_same_types(field, stored.types, json, new_types, data.get(field))
    except BadMessage as error:
        raise InvalidValue(
            f"the migrations of object {name!r} were not committed, because after them {error}; "
            "convert or delete that value in a migration"
        ) from None
    for field in old_fields:
        workspace.set_field(field, None)
    for field, json in new_fields.items():
        workspace.set_field(field, json)
    workspace.set_field(SCHEMA_FIELD, target.json)


def _run(name: str, migration: Callable[..., object], data: dict[str, Any]) -> None:
    try:
        result = migration(data)
    except Exception as error:
        error.add_note(
            f"The migration {migration.__name__} of object {name!r} was not committed. Note that "
            "an object has only the fields of those releases that have called it."
        )
        raise
    # A result may be the new state, or an accident, as in `return data.pop("sessions")`. Storing
    # the second would erase the object, and ignoring the first would skip the migration.
    if result is not None and result is not data:
        raise InvalidType(
            f"the migration {migration.__name__} must change its argument and return None, got "
            f"{type(result).__name__}"
        )


def _canonical_fields(
    definition: ObjectDefinition, resolution: Resolution, data: dict[str, Any]
) -> dict[str, bytes]:
    """Return the JSON that a command would store for the same values. Raises BadMessage."""
    # A migration locks the old release out. If it could commit data that the new release cannot
    # load, a mistake in it would leave the object unusable for both. Data that can be loaded is
    # encoded again, because a lookup would miss a key in another spelling, such as a UUID in
    # uppercase.
    classes = {
        converter: resolved._replace(unknown=resolved.removed)
        for converter, resolved in resolution.classes.items()
    }
    context = Context(Resolution(classes, {}, makes_defaults=True))
    fields = definition.defaults()
    for name, value in data.items():
        if name in definition.fields:
            codec = definition.fields[name].codec
            fields[name] = codec.encode(codec.decode(_plain_json(name, value), context))
        elif name not in definition.changes.removed_fields:
            raise BadMessage(f"{name!r:.60} is not a field of {definition.name}")
    for name in sorted(definition.fields.keys() - fields.keys()):
        raise BadMessage(f"{definition.fields[name].label} has neither a value nor a default")
    return fields


def _plain_json(name: str, value: Any) -> bytes:
    advice = "a migration must leave only dicts with str keys, lists, str, numbers, bool and None"
    try:
        json = msgspec.json.encode(value)
        difference = first_difference(value, msgspec.json.decode(json))
    except (TypeError, ValueError, RecursionError) as error:
        raise InvalidType(f"{advice}, but {name} cannot be encoded: {error}") from None
    if difference is not None:
        raise InvalidType(f"{advice}, but {name}{difference.path} is {difference.one!r:.60}")
    return json
