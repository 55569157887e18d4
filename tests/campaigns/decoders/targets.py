"""The decoders, each with valid inputs and with the errors that it documents."""

import contextlib
import enum
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any, Literal, NamedTuple, TypedDict, cast
from uuid import UUID
from zoneinfo import ZoneInfo

import attrs
import msgspec
import pydantic
from msgspec import Raw, msgpack

from quorate import IncompatibleVersion
from quorate.admin.objects import object_export, object_import
from quorate.admin.objects.object_export import MachineExport, ObjectExport, encode_export
from quorate.errors import BadMessage, InvalidType, InvalidValue, KeyReused, UsageError
from quorate.recipes.codec import Codec, KeyCodec
from quorate.recipes.codec.argument_digest import Digest
from quorate.recipes.codec.schema import Schema
from quorate.recipes.objects.calls import idempotency
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit import transactions as records
from quorate.recipes.objects.commit.deltas import Delta, apply_delta, delta_between
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance.control import ObjectContents
from quorate.recipes.objects.offline.journal import JournaledCall
from quorate.recipes.objects.offline.tentative import TentativeLog
from quorate.recipes.objects.schema import outcomes
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.objects.schema.stored_schema import (
    SCHEMA_FIELD,
    StoredSchema,
    decode_schema,
)
from quorate.recipes.state_machines import log
from quorate.store.api.items import Item
from support.recipes.releases import SharedObject, change_nothing, migrated, shop


class Target(NamedTuple):
    """A function that decodes bytes and uses the result, its valid inputs, and its errors."""

    decode: Callable[[bytes], object]
    inputs: list[bytes]
    errors: tuple[type[Exception], ...] = (BadMessage,)


class Color(enum.Enum):
    RED = "red"
    BLUE = 2


class Access(enum.Flag):
    READ = 1
    WRITE = 2


class Point(NamedTuple):
    x: int
    y: float = 0.0


class Movie(TypedDict, total=False):
    title: str
    year: int


@dataclass
class Node:
    value: int
    children: list[Node] = field(default_factory=list)


@dataclass(frozen=True)
class Box[T]:
    content: T


@attrs.define
class Account:
    owner: str
    balance: Decimal = Decimal(0)


class Order(pydantic.BaseModel):
    id: UUID
    lines: dict[str, int] = {}


class Event(msgspec.Struct):
    at: datetime
    point: Point | None = None


BERLIN = datetime(2026, 10, 25, 2, 30, fold=1, tzinfo=ZoneInfo("Europe/Berlin"))
KEYS: list[tuple[Any, Any]] = [
    *((type(value), value) for value in (7, 0.5, True, "a", b"ab", Decimal("1.50"), UUID(int=5))),
    *((type(value), value) for value in (date(2026, 1, 2), time(3, 4, tzinfo=UTC), BERLIN)),
    *((type(value), value) for value in (timedelta(1, 2, 3), Color.BLUE, Access(3), Point(1))),
    (tuple[int, str], (1, "a")),
    (frozenset[Decimal], frozenset({Decimal(1), Decimal(2)})),
    (Literal["a", 1], 1),
    (int | str | None, "1"),
    (Box[int], Box(1)),
    (Any, (1, BERLIN, Decimal(2))),
]
VALUES: list[tuple[Any, Any]] = [
    *KEYS,
    *((dict[kind, int], {key: 1}) for kind, key in KEYS),
    (float, float("inf")),
    (set[tuple[int, ...]], {(1, 2), ()}),
    (deque[int], deque([1, 2], maxlen=3)),
    (Counter[str], Counter("aab")),
    (OrderedDict[int, str], OrderedDict({1: "a"})),
    (defaultdict[str, list[int]], defaultdict(list, a=[1])),
    (Mapping[str, Sequence[int]], {"a": (1, 2), "b": [3]}),
    (Movie, {"title": "a", "year": 1}),
    (Node, Node(1, [Node(2, [Node(3)])])),
    (Order, Order(id=UUID(int=1), lines={"a": 1})),
    (list[Account | Event | bytes | None], [Account("a"), Event(BERLIN, Point(1)), b"a", None]),
    (Any, {"a": [1, 0.5, None], 2: {b"b", UUID(int=1)}, (3,): (BERLIN, timedelta(1), time(1))}),
    (Any, [deque([1], 2), Counter("a"), frozenset({Decimal(1)})]),
]

LONG = b'"' + bytes(range(65, 91)) * 20 + b'"'
_DELTA = delta_between(LONG, LONG[:300] + b"new" + LONG[300:])
_CREATION = records.ObjectTransaction(
    1, {}, {"text": records.SetValue(LONG), "table": records.UpdateTable({"a": LONG, "b": b"2"})}
)
_CHANGE = records.ObjectTransaction(
    2,
    {"text": records.FieldRead(1), "table": records.FieldRead(None, 2, {"b": b"2"})},
    {
        "text": records.SetValue(_DELTA),
        "table": records.UpdateTable({"a": _DELTA}, ["b"]),
        "old": records.DeleteField(),
    },
)
_ENCODED = msgpack.encode(_CHANGE)
_FIRST_PART = records.Request(8, records.TransactionPart(2, 0, False, _ENCODED[:9]), {"x": {"y"}})
REQUESTS = [
    msgpack.encode(request)
    for request in (
        records.Request(7, _CHANGE, None, 100, True, [9]),
        records.Request(8, records.TransactionPart(2, 1, True, _ENCODED[9:])),
        records.Request(7, records.TransactionPart(2, 0, True, _ENCODED)),
        records.Request(9, None, {"table": {"a"}, "text": None}),
    )
]
POSITION = log.LogPosition(log.Segment(0, "a" * 16), 0, 0, 0, bytes(8))
MANIFEST = log.Manifest("b" * 16, log.ObjectKind.OBJECT, "Bank", POSITION)
OBJECT_LOG = log.MachineLog(cast("Any", SimpleNamespace(timeout_s=lambda _: 1.0)), "bank", None)


def _document() -> Document:
    document = Document()
    for request in records.Request(7, _CREATION), _FIRST_PART:
        document.apply(msgpack.encode(request))
    return document


def _apply(data: bytes) -> None:
    document = _document()
    document.apply(data)
    Document().restore(b"".join(document.snapshot()))


def _restore(data: bytes) -> None:
    document = Document()
    document.restore(data)
    for request in REQUESTS:
        document.apply(request)
        b"".join(document.snapshot())


def _restore_frames(data: bytes) -> None:
    """Restore a snapshot whose frames have the right lengths, whatever their content."""
    frames = log.decode(data, list[Raw])
    _restore(b"".join(len(frame).to_bytes(4) + bytes(frame) for frame in frames))


def _read_entry(data: bytes) -> None:
    stored = log.StoredEntry(0, "c" * 16, data)
    entry = log.decode_entry(stored, POSITION)
    datetime.fromtimestamp(entry.timestamp, UTC)
    msgpack.encode(POSITION.after(stored, entry))
    document = _document()
    for command in entry.commands:
        document.apply(command)


def _read_manifest(data: bytes) -> None:
    manifest = log.decode(data, log.Manifest)
    puts = OBJECT_LOG.first_puts(manifest, _document().snapshot())
    items = [Item(put.key, put.value, 1, 1, 1) for put in puts]
    ObjectContents.from_items(OBJECT_LOG, items)


def _read_result(data: bytes) -> None:
    first = idempotency.decode_record("key", data)
    command = cast("Any", SimpleNamespace(name="add"))
    result = idempotency._first_result("key", command, Digest((1,)), first)
    outcomes.decode_result(Codec(Any, "the result"), result)


_TENTATIVE: Any = SimpleNamespace(
    _journal=SimpleNamespace(id="a", directory="calls"),
    _runner=SimpleNamespace(definition=SimpleNamespace(commands={})),
)


def _read_progress(data: bytes) -> None:
    _TENTATIVE._document = SimpleNamespace(item=lambda *_: data)
    TentativeLog._progress(_TENTATIVE)


def _read_arguments(data: bytes) -> None:
    call = JournaledCall(1, "add", data, msgpack.encode(outcomes.StoredOutcome(b"1")))
    TentativeLog._describe(_TENTATIVE, call, is_committed=True)


def _read_outcome(data: bytes) -> None:
    outcome = log.decode(data, outcomes.StoredOutcome)
    try:
        outcomes.unwrap(lambda: Codec(Any, "the result"), outcome)
    except Exception as error:
        # The outcome of a call may be any exception, but only the one that was stored.
        names = {(kind.__module__, kind.__qualname__) for kind in type(error).__mro__}
        if outcome.error_class not in names:
            raise


def _read_export(path: Path, data: bytes) -> None:
    path.write_bytes(data)
    export = object_export.read_export(path)
    if isinstance(export, ObjectExport):
        items = object_import._first_items(OBJECT_LOG, export, export.object_id)
        try:
            ObjectContents.from_items(OBJECT_LOG, items)
        except BadMessage as error:
            raise AssertionError("an accepted file has created a damaged object") from error


def _exports() -> list[bytes]:
    state = {"table": Raw(b'{"a":[1,2.5],"b":"c"}'), "count": Raw(b"1")}
    schema = StoredSchema(["Bank"], ["to_cents"], Schema({"table": ["Any"], "count": ["int"]}))
    internal = {"$keys/00000001": Raw(b'{"key":["add",1]}')}
    manifest = msgspec.structs.replace(MANIFEST, kind=log.ObjectKind.STATE_MACHINE)
    puts = OBJECT_LOG.first_puts(manifest, [b"state"])
    keys = {put.key.removeprefix(OBJECT_LOG.prefix).decode(): put.value for put in puts}
    keys["log/entries/0000000000/c"] = msgpack.encode(log.MachineEntry(1.5, 0, [b"command"]))
    return [
        encode_export(ObjectExport(1, "bank", "Bank", "1", "b" * 16, "1", state, schema, internal)),
        encode_export(MachineExport(1, "bank", "Bank", keys)),
    ]


def _schema_target(annotation: Any, value: Any) -> Target:
    """Return a target that calls and migrates an object whose schema is the input."""
    kind = shop(annotation, value)
    document = SharedObject(kind).document
    runners = [Runner("shop", definition_of(it)) for it in (kind, migrated(kind, change_nothing))]

    def use(data: bytes) -> None:
        decode_schema(data)
        for runner in runners:
            workspace = Workspace(document)
            workspace.set_field(SCHEMA_FIELD, data)
            with contextlib.suppress(IncompatibleVersion, InvalidType, InvalidValue):
                runner.call(workspace, id, (), {})

    return Target(use, [document.json(SCHEMA_FIELD) or b""])


def _decode_value(codec: Codec, data: bytes) -> None:
    value = codec.decode(data)
    with contextlib.suppress(InvalidType, InvalidValue):
        codec.encode(value)


def _decode_key(codec: KeyCodec, data: bytes) -> None:
    codec.decode(data.decode(errors="replace"))


def all_targets(directory: Path) -> dict[str, list[Target]]:
    """Return the targets by the name of their decoder. `directory` is for temporary files."""
    values = [
        (Codec(kind, "value", names_classes=names_classes), value)
        for kind, value in VALUES
        for names_classes in (False, True)
    ]
    keys = [(KeyCodec(kind, "value"), key) for kind, key in KEYS]
    frames = [frame[4:] for frame in _document().snapshot()]
    errors = KeyError("a"), OSError(2, "b"), ExceptionGroup("c", [KeyError()])
    stored = [outcomes.StoredOutcome(b"[1]"), *map(outcomes.outcome_of_error, errors)]
    entry = log.MachineEntry(1.5, 0, REQUESTS[:1], True, True)
    delta_type: Any = tuple[Delta]
    return {
        "values": [Target(partial(_decode_value, it), [it.encode(value)]) for it, value in values],
        "keys": [Target(partial(_decode_key, it), [it.encode(key).encode()]) for it, key in keys],
        "schemas": [_schema_target(kind, value) for kind, value in VALUES],
        "log entries": [Target(_read_entry, [msgpack.encode(entry)])],
        "manifests": [Target(_read_manifest, [msgpack.encode(MANIFEST)])],
        "transactions": [Target(_apply, REQUESTS)],
        "snapshots": [
            Target(_restore, [b"".join(_document().snapshot())]),
            Target(_restore_frames, [msgpack.encode([*map(Raw, frames)])]),
        ],
        "deltas": [
            Target(
                lambda data: apply_delta(LONG, *log.decode(data, delta_type)),
                [msgpack.encode([_DELTA])],
            )
        ],
        "idempotency records": [
            Target(_read_result, [b'["add",{"a":[1]}]'], (BadMessage, InvalidType, KeyReused))
        ],
        "directory records": [Target(_read_progress, [b'[3,"abc"]'])],
        "journals": [
            Target(_read_arguments, [b'{"amount":[1,"a"]}']),
            Target(
                _read_outcome,
                [*map(msgpack.encode, stored)],
                (BadMessage, InvalidType, RuntimeError),
            ),
        ],
        "export files": [
            Target(partial(_read_export, directory / "export.json"), _exports(), (UsageError,))
        ],
    }
