"""Saves the arguments of a tentative call, so that no later release can change their meaning.

The arguments are one JSON object. Most of them are *plain*: they can be restored from their JSON
alone, like a string or a list of numbers. Any other argument is saved with its schema.
"""

import functools
from collections.abc import Mapping
from typing import Any

import msgspec
from msgspec import Raw

from quorate._util.comparison import first_difference
from quorate._util.decoding import decode_json
from quorate.errors import BadMessage
from quorate.recipes.codec import Codec, Compiler, Context
from quorate.recipes.codec.compatibility import SchemaMerge
from quorate.recipes.codec.description import Description
from quorate.recipes.codec.schema import Schema

SCHEMAS_KEY = "$schemas"


class ArgumentCodec:
    """The encoding of one parameter. Raises InvalidType if its annotation is not supported."""

    def __init__(self, command: str, name: str, annotation: Any) -> None:
        self._command = command
        self._name = name
        self._label = f"{command} argument {name}"
        converter = Compiler(keeps_fields_set=True).converter(annotation, self._label)
        self._codec = Codec(converter, self._label)

    @functools.cached_property
    def _description(self) -> Description:
        return Description(self._command, {self._name: self._codec})

    def encode(self, value: object) -> tuple[bytes, Schema | None]:
        """Encode a value, and return its JSON and its schema.

        The schema is None if the JSON alone is enough to restore the value. Raises UsageError if
        the value cannot be encoded.
        """
        json = self._codec.encode(value)
        if first_difference(decode_json(json, Any), value) is None:
            return json, None
        return json, self._description.schema

    def decode(self, json: bytes, schema: Schema | None) -> Any:
        """Decode an argument, which another release of the program may have encoded.

        Raises BadMessage if this release would give the argument a different meaning.
        """
        if schema is None:
            return self._decode_plain(json)
        schema.check()
        merge = SchemaMerge(schema, self._description)
        if merge.conflicts:
            raise BadMessage("; ".join(conflict.problem for conflict in merge.conflicts))
        context = Context(merge.resolution)
        value = self._codec.decode(json, context)
        # After `Order.count` was renamed, an order for five would otherwise be committed with the
        # default of the new field.
        if (unknown := context.first_unknown_value(context.partial.values())) is not None:
            raise BadMessage(
                f"{self._label} has a value for {'.'.join(unknown)}, which is neither a field nor "
                "in removed_fields"
            )
        return value

    def parse(self, json: bytes) -> Any:
        """Decode JSON that a person has written. Raises BadMessage, also for an unknown field."""
        return self.decode(json, self._description.schema)

    def _decode_plain(self, json: bytes) -> Any:
        value = self._codec.decode(json)
        if (difference := first_difference(decode_json(json, Any), value)) is not None:
            raise BadMessage(
                f"{self._label}{difference.path} was saved as {difference.one!r:.40}, but would "
                f"become {difference.other!r:.40}"
            )
        return value


def encode(codecs: Mapping[str, ArgumentCodec], arguments: Mapping[str, object]) -> bytes:
    """Return the JSON of all arguments of a call. Raises UsageError."""
    saved: dict[str, Any] = {}
    for name, value in arguments.items():
        json, schema = codecs[name].encode(value)
        saved[name] = Raw(json)
        if schema is not None:
            saved.setdefault(SCHEMAS_KEY, {})[name] = schema
    return msgspec.json.encode(saved)


def decode(codecs: Mapping[str, ArgumentCodec], encoded: bytes) -> dict[str, Any]:
    """Return the arguments by their names. Raises BadMessage if they no longer fit."""
    saved = decode_json(encoded, dict[str, Raw])
    schemas = decode_json(bytes(saved.pop(SCHEMAS_KEY, b"{}")), dict[str, Schema])
    if removed := saved.keys() - codecs.keys():
        raise BadMessage(f"the parameter {min(removed)!r} no longer exists")
    return {
        name: codecs[name].decode(bytes(json), schemas.get(name)) for name, json in saved.items()
    }


def for_display(encoded: bytes) -> dict[str, Any]:
    """Return the plain data of the arguments, even if they no longer fit. Raises BadMessage."""
    arguments: dict[str, Any] = decode_json(encoded, dict[str, Any])
    arguments.pop(SCHEMAS_KEY, None)
    return arguments
