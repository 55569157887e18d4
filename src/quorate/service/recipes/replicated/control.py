"""Inspects and repairs replicated objects. This needs no class, and runs no command."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import msgspec

from quorate.errors import BadMessage, UsageError
from quorate.service.api.errors import PermissionDenied
from quorate.service.api.messages import OBJECTS_PREFIX, Range
from quorate.service.api.values import prefix_end
from quorate.service.recipes.codec import describe, describe_all, tokens_in
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.lease import name_in
from quorate.service.recipes.prefix_snapshot import snapshot
from quorate.service.recipes.replicated.log import (
    Call,
    Manifest,
    ObjectEntry,
    ObjectLog,
    call_id,
    decode,
)


class ObjectSummary(msgspec.Struct, frozen=True):
    """An object as of its latest snapshot, which covers `calls` calls."""

    name: str
    class_name: str
    calls: int
    state_bytes: int
    versions: dict[str, str]


class LoggedCall(msgspec.Struct, frozen=True):
    """A call that no snapshot covers yet. `is_confirmed` if some copy is known to have passed
    it."""

    id: str
    time: datetime
    command: str
    version: str
    arguments: list[Any]
    is_confirmed: bool
    is_skipped: bool
    segment: int


async def list_objects(core: ClientCore) -> list[ObjectSummary]:
    """The objects that the client's user may read, sorted by name."""
    try:
        names = await _names(core, OBJECTS_PREFIX)
    except PermissionDenied:
        prefixes = await core.readable_below(OBJECTS_PREFIX, None)
        names = [name for prefix in prefixes for name in await _names(core, prefix)]
    summaries = []
    for name in sorted(set(names)):
        try:
            if manifest := await ObjectLog(core, name, None).read_manifest():
                summaries.append(_summary(name, manifest))
        except (BadMessage, UsageError):  # one user's damaged object must not hide all others
            summaries.append(ObjectSummary(name, "(damaged)", 0, 0, {}))
    return summaries


async def _names(core: ClientCore, prefix: bytes) -> list[str]:
    """Read only the first key of each object: the others may have gigabytes."""
    names = []
    start, end = prefix, prefix_end(prefix)
    while start < end and (items := (await core.page(Range(start, end, limit=1))).items):
        names.append(name_in(items[0].key))
        quoted, slash, _ = items[0].key.removeprefix(OBJECTS_PREFIX).partition(b"/")
        start = prefix_end(OBJECTS_PREFIX + quoted + slash) if slash else items[0].key + b"\0"
    return names


async def inspect_object(log: ObjectLog) -> tuple[ObjectSummary, list[LoggedCall]]:
    """The latest snapshot, and all calls after it. Raises UsageError without the object."""
    change = await snapshot(log.core, log.watched, log.timeout)
    contents = log.parse(item for _, item, _ in change.events if item)
    manifest = contents.manifest
    if manifest is None:
        raise _not_found(log)
    entries = [
        (stored, decode(stored.value, ObjectEntry))
        for stored in contents.entries
        if stored.segment >= manifest.segment.number
    ]
    confirmed = max((entry.applied for _, entry in entries), default=0) - manifest.calls
    calls: list[LoggedCall] = []
    for stored, entry in entries:
        for index, encoded in enumerate(entry.calls):
            call = decode(encoded, Call)
            logged = LoggedCall(
                id=call_id(stored.id, index),
                time=datetime.fromtimestamp(entry.timestamp, UTC),
                command=call.command,
                version=call.version,
                arguments=describe_all(call.arguments),
                is_confirmed=len(calls) < confirmed,
                is_skipped=call_id(stored.id, index) in contents.skipped,
                segment=stored.segment,
            )
            calls.append(logged)
    return _summary(log.name, manifest), calls


async def snapshot_state(log: ObjectLog) -> Any:
    """The state in the latest snapshot, as plain data. Raises UsageError without the object."""
    while manifest := await log.read_manifest():
        if (state := await log.read_snapshot(manifest)) is not None:
            return describe(tokens_in(state[: manifest.state_size]), manifest.defaults)
    raise _not_found(log)


async def skip_call(log: ObjectLog, id: str, *, force: bool) -> None:
    """Make all copies leave out a call. Raises UsageError."""
    _, calls = await inspect_object(log)
    call = next((call for call in calls if call.id == id), None)
    if call is not None and call.is_confirmed and not (force or call.is_skipped):
        raise UsageError(
            f"a process has applied call {id}, so its caller may rely on it; to undo it "
            "nevertheless, add --force"
        )
    if call is None or not await log.skip(call.segment, id):
        raise UsageError(f"the log of {log} has no call {id!r}; `quorate objects show` lists them")


async def delete_object(log: ObjectLog) -> None:
    """Delete an object. Raises UsageError if there is none."""
    if not await log.delete():
        raise _not_found(log)


def _summary(name: str, manifest: Manifest) -> ObjectSummary:
    return ObjectSummary(
        name, manifest.class_name, manifest.calls, manifest.size, manifest.versions
    )


def _not_found(log: ObjectLog) -> UsageError:
    return UsageError(f"{log} does not exist; `quorate objects` lists those that do")
