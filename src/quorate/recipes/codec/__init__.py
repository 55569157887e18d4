"""Encodes a program's values as JSON, so that each value is either preserved exactly or rejected.

Read `codecs` first.

msgspec reads and writes the JSON. Its typed conversion is not enough here: it accepts a tuple for
a list and a subclass for its base, drops attributes that are not fields, loses the `maxlen` of a
deque and the name of a time zone, and runs the class's validators on stored data. So an annotation
is compiled to a tree of converters, which check a value and convert it to and from plain data.

- `codecs`: the entry points for one value, and for one key of a mapping.
- `compiler`, `hints`, `record_classes`, `factories`: what an annotation or a user's class means.
- `converter`, `leaves`, `containers`, `records`, `unions`: the JSON of each kind of type.
- `change_detection`: whether a decoded value must be encoded again.
- `schema`, `description`: the schema that is stored with data, and that of this release.
- `compatibility`, `json_forms`: whether and how a release reads the data of other releases.
- `plain_data`, `migrated_data`: what data means without its classes, and after a migration.
- `argument_digest`, `argument_classes`, `protobuf_maps`: what an idempotency key compares.
- `schema_check`: whether edited data fits its schema.
- `schema_changes`: the public decorator with which a class declares renames and migrations.

Import this package only where it is needed, because most programs never use it.
"""

from quorate.recipes.codec.codecs import NO_KEY, Codec, KeyCodec
from quorate.recipes.codec.compiler import Compiler, unannotated
from quorate.recipes.codec.converter import Context, Resolution
from quorate.recipes.codec.record_classes import (
    check_attributes,
    check_class_attributes,
    field_annotations,
    is_record,
    record_builder,
)

__all__ = [
    "NO_KEY",
    "Codec",
    "Compiler",
    "Context",
    "KeyCodec",
    "Resolution",
    "check_attributes",
    "check_class_attributes",
    "field_annotations",
    "is_record",
    "record_builder",
    "unannotated",
]
