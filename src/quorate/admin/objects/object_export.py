"""The JSON file of `quorate objects export`, and how it is made from a store or from a backup."""

import json
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote_to_bytes

import msgspec
from msgspec import Raw

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.files import explain_os_errors, read_file
from quorate._util.input_limits import EXPORT_BYTES_MAX, EXPORT_DEPTH_MAX, check_json_depth
from quorate._util.progress import OnProgress, no_progress
from quorate._util.type_preparation import prepared
from quorate.errors import BadMessage, UsageError
from quorate.recipes.codec.schema import Schema
from quorate.recipes.codec.schema_check import check_fields
from quorate.recipes.objects.calls.idempotency import INDEX_FIELD
from quorate.recipes.objects.commit.transactions import INTERNAL_PREFIX
from quorate.recipes.objects.maintenance.control import contents_of
from quorate.recipes.objects.schema.stored_schema import SCHEMA_FIELD, StoredSchema
from quorate.recipes.state_machines.inspection import StoredObject
from quorate.recipes.state_machines.log import MachineKeys, MachineLog, ObjectKind
from quorate.store.api.items import Item
from quorate.store.api.values import prefix_end, qualified_name
from quorate.store.state.backup_file import read_backup

FORMAT = 1


class _Export(msgspec.Struct, tag_field="kind", forbid_unknown_fields=True):
    """The fields that the exports of objects and of state machines have in common.

    Attributes:
        format: The version of the file format.
        name: The name of the exported object, including its namespace.
        class_name: The name of the user's class.
    """

    format: int
    name: str
    class_name: str


class ObjectExport(_Export, tag=ObjectKind.OBJECT.value):
    """The state of a replicated object. Its ids are strings, because some tools round numbers.

    Attributes:
        store_id: The store from which the state comes.
        object_id: The id to which the directories of tentative calls are bound.
        version: The version of the latest transaction.
        state: The fields of the user. They are never decoded, so numbers keep their text.
        schema: What the state means, and its migrations; None before the first call.
        internal: Quorate's other fields: idempotency keys, and the progress of directories.
    """

    store_id: str
    object_id: str
    version: str
    state: dict[str, Raw]
    schema: StoredSchema | None
    internal: dict[str, Raw]

    def check(self) -> None:
        """Raise BadMessage if an edit has made the export invalid."""
        types = Schema({}) if self.schema is None else self.schema.types
        types.check()
        # A program would read a field that the schema lacks with whatever type it declares.
        for name in self.state:
            if name not in types.fields or not name.isidentifier():
                raise BadMessage(
                    f'the keys of "state" must be fields of "schema", got {name!r:.60}'
                )
        # One value that does not fit would stop every program that uses the object.
        check_fields(types, _compact(self.state))
        for name, value in self.internal.items():
            is_internal = name.startswith(INTERNAL_PREFIX) and name != SCHEMA_FIELD
            opening_bracket = b"[" if name == INDEX_FIELD else b"{"
            if not (is_internal and bytes(value).startswith(opening_bracket)):
                raise BadMessage(f'"internal" must not be edited, got the field {name!r:.60}')

    def user_fields(self) -> dict[str, bytes]:
        """Return the JSON of the user's fields and of their schema."""
        schema = {} if self.schema is None else {SCHEMA_FIELD: self.schema.encode()}
        return schema | _compact(self.state)

    def all_fields(self) -> dict[str, bytes]:
        """Return the JSON of all fields of the object."""
        return self.user_fields() | _compact(self.internal)


class MachineExport(_Export, tag=ObjectKind.STATE_MACHINE.value):
    """The keys of a state machine, whose state only its program can decode.

    Attributes:
        keys: The values in Base64, by the rest of their keys, in the order of their creation.
    """

    keys: dict[str, bytes]

    def check(self) -> None:
        """Raise BadMessage unless the keys are those of an intact state machine."""
        self.stored()

    def stored(self) -> StoredObject:
        """Return the snapshot and the later commands. Raises BadMessage."""
        keys = MachineKeys("")
        stored = StoredObject.from_items(keys, self.items(keys))
        if stored is None or stored.manifest.kind is not ObjectKind.STATE_MACHINE:
            raise BadMessage('"keys" must be the unchanged keys of a state machine')
        return stored

    def items(self, keys: MachineKeys) -> list[Item]:
        """Return the items of a state machine with these keys."""
        return [
            Item(keys.prefix + unquote_to_bytes(rest), value, order, order, 1)
            for order, (rest, value) in enumerate(self.keys.items(), 1)
        ]


Export = ObjectExport | MachineExport


def version_text(version: int) -> str:
    """Return a document's version as it is written in an export."""
    return f"{version:016x}"


async def export_object(log: MachineLog) -> Export:
    """Export the current state of an object. Raises UsageError if there is none."""
    store_id, _ = await log.read_head()
    name = qualified_name(log.core.namespace, log.name)
    return _export(log, await log.read_items(log.prefix), name, store_id)


def export_from_backup(backup: Path, name: str, on_progress: OnProgress = no_progress) -> Export:
    """Export an object from a backup. `name` includes the namespace. Raises UsageError."""
    keys = MachineKeys(name)
    _, store = read_backup(backup, on_progress=on_progress)
    if store.keyspace.get(keys.head_key) is None:
        raise UsageError(f"the backup {backup} has no {keys}; check the name and the namespace")
    stored = store.keyspace.items(keys.prefix, prefix_end(keys.prefix))
    return _export(keys, [Item(key, *item) for key, item in stored], name, store.store_id)


def _export(keys: MachineKeys, items: Sequence[Item], name: str, store_id: int) -> Export:
    contents = contents_of(keys, items)
    manifest = contents.stored.manifest
    if manifest.kind is ObjectKind.STATE_MACHINE:
        ordered = sorted(items, key=lambda item: item.create_revision)
        values = {quote(item.key.removeprefix(keys.prefix)): item.value for item in ordered}
        return MachineExport(FORMAT, name, manifest.class_name, values)
    state = contents.state
    internal = {field: value for field, value in contents.fields.items() if field not in state}
    internal.pop(SCHEMA_FIELD, None)
    class_name = contents.class_names[-1]
    identity = str(store_id), manifest.object_id, version_text(contents.version)
    return ObjectExport(FORMAT, name, class_name, *identity, state, contents.schema, internal)


def encode_export(export: Export) -> bytes:
    """Return the content of an export's file."""
    return msgspec.json.format(msgspec.json.encode(export)) + b"\n"


def read_export(path: Path) -> Export:
    """Read and check a file that may have been edited. Raises UsageError."""
    with explain_os_errors(f"cannot read {path}"):
        data = read_file(path, EXPORT_BYTES_MAX)
    try:
        # Without a byte order mark, UTF-16 is valid UTF-8 with a zero beside each ASCII character.
        text = data.replace(b"\0", b"\xff").decode("utf-8-sig")
        check_json_depth(text, EXPORT_DEPTH_MAX)
        # Unlike msgspec, this parser names the line of a mistake, and shows repeated keys.
        outline = json.loads(text, object_pairs_hook=_outline, parse_int=str, parse_float=str)
        if not isinstance(outline, dict) or outline.get("format") is None:
            raise BadMessage("it is not a file of `quorate objects export`")
        if outline["format"] != str(FORMAT):
            raise BadMessage(f'"format" must be {FORMAT}, got {outline["format"]!s:.20}')
        export: Export = msgspec.json.decode(text, type=prepared(Export))
        export.check()
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise UsageError(
            f"cannot import {path}: line {line} is not UTF-8; save the file as UTF-8. Nothing was "
            "changed"
        ) from None
    except (BadMessage, ValueError, *DECODE_ERRORS) as error:
        raise UsageError(f"cannot import {path}: {error}. Nothing was changed") from None
    return export


def _outline(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Keep only the key "format".

    Reject a repeated key, because one of its values would be lost.
    """
    values = dict(pairs)
    if len(values) < len(pairs):
        ((repeated, _),) = Counter(key for key, _ in pairs).most_common(1)
        raise BadMessage(f"the key {repeated!r:.60} occurs twice in one JSON object")
    return {"format": values.get("format")}


def _compact(fields: dict[str, Raw]) -> dict[str, bytes]:
    return {name: msgspec.json.format(bytes(value), indent=-1) for name, value in fields.items()}
