"""The field in which an object stores its schema and the names of its migrations."""

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.type_preparation import prepared
from quorate.errors import BadMessage
from quorate.recipes.codec.schema import Schema

SCHEMA_FIELD = "$schema"
"""The name of the field that holds the schema. Every object that has any data has this field."""


class StoredSchema(msgspec.Struct, forbid_unknown_fields=True):
    """What the data of an object means.

    Attributes:
        class_names: The names that the object's class has had.
        migrations: The names of the migrations that the data has been through, in order.
        types: The types of the fields.
    """

    class_names: list[str]
    migrations: list[str]
    types: Schema

    def encode(self) -> bytes:
        """Return the JSON that is stored in SCHEMA_FIELD."""
        # The document would split a JSON object into items, and join them again for each call.
        return msgspec.json.encode([self])


_decode = msgspec.json.Decoder(prepared(tuple[StoredSchema])).decode


def decode_schema(json: bytes) -> StoredSchema:
    """Decode and check the JSON that is stored in SCHEMA_FIELD. Raises BadMessage."""
    try:
        (stored,) = _decode(json)
        stored.types.check()
    except (BadMessage, *DECODE_ERRORS) as error:
        raise BadMessage(f"its schema is invalid: {error}") from None
    return stored
