"""Measures and verifies the stored keys of an object, without running its machine."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import msgspec

from quorate._util.escaping import shortened
from quorate.errors import BadMessage
from quorate.recipes.state_machines.log import (
    ENTRY_OVERHEAD_BYTES,
    VALUE_BYTES,
    LogContents,
    LogPosition,
    MachineEntry,
    MachineKeys,
    MachineLog,
    Manifest,
    decode_entry,
)
from quorate.store.api.items import Item

CHECKED_LOG_BYTES_MAX = 8 << 20
"""The number of log bytes after which a summary stops checking entries. The limit keeps summaries
cheap enough for a replica to compute them for its metrics."""
CLASS_CHARACTERS_SHOWN = 100
MESSAGE_CHARACTERS_SHOWN = 1000


class ObjectSummary(msgspec.Struct, frozen=True):
    """An object or a state machine, and the space that it takes in the store.

    Attributes:
        name: The name of the object.
        kind: An `ObjectKind`, or "" if the manifest is damaged.
        class_name: The name of the user's class, or "" if the manifest is damaged.
        size_bytes: The sum of the next three sizes.
        snapshot_bytes: The size of the latest snapshot.
        log_bytes: The size of the log.
        unfinished_bytes: The size of a snapshot that is being written, or whose writer has died.
        damage: Why the object cannot be loaded, or "" if no damage was found.
        unverified: Why a verification was aborted, or "" if none was.
        idempotency_bytes: How much of the state consists of idempotency keys and their results;
            None if the log was not replayed.
    """

    name: str
    kind: str
    class_name: str
    size_bytes: int
    snapshot_bytes: int
    log_bytes: int
    unfinished_bytes: int
    damage: str = ""
    unverified: str = ""
    idempotency_bytes: int | None = None

    def shortened(self) -> ObjectSummary:
        """Return a copy in which `class_name` and `damage` are cut to a limited length.

        A process that writes to the object could otherwise make these texts megabytes long.
        """
        return msgspec.structs.replace(
            self,
            class_name=shortened(self.class_name, CLASS_CHARACTERS_SHOWN),
            damage=shortened(self.damage, MESSAGE_CHARACTERS_SHOWN),
        )


class StoredObject(NamedTuple):
    """The latest snapshot of an object or a state machine, and all commands after it."""

    manifest: Manifest
    snapshot: bytes
    log: LogContents
    position: LogPosition

    def commands(self) -> Iterator[bytes]:
        """Yield the commands after the snapshot, one at a time.

        A list of many tiny commands would take 15 times as much memory as the log itself.
        """
        for entry, _ in _entries(self.log, self.manifest):
            yield from entry.commands

    @classmethod
    def from_items(cls, keys: MachineKeys, items: Sequence[Item]) -> StoredObject | None:
        """Assemble all keys of an object. Returns None if it does not exist. Raises BadMessage."""
        contents = _parse_log(keys, items)
        if contents.head is None:
            return None
        manifest, snapshot = keys.parse_snapshot(items)
        if manifest != contents.manifest:
            raise BadMessage("its manifest was changed or deleted")
        position = manifest.position
        for _, after in _entries(contents, manifest):
            position = after
        return cls(manifest, snapshot, contents, position)


def summary_of(
    keys: MachineKeys, items: Sequence[Item], omitted_entries: int = 0
) -> ObjectSummary | None:
    """Describe an object, or return None if it does not exist. The snapshot is not hashed.

    Args:
        keys: The keys of the object.
        items: Its items, at one revision.
        omitted_entries: How many entries of the log are not among the items. They are taken to be
            as large as the others, and the entries are then not verified.
    """
    manifest, damage = None, ""
    try:
        contents = _parse_log(keys, items)
        if (manifest := contents.live_manifest()) is None:
            return None
        keys.check_snapshot_size(manifest, items)
        if not omitted_entries:
            _check_entries(contents, manifest)
    except BadMessage as error:
        damage = str(error)
    folder = keys.parts_folder(manifest.position) if manifest else keys.snapshots
    parts = [item for item in items if keys.is_snapshot_part(item.key)]
    snapshot_bytes = sum(len(part.value) for part in parts if part.key.startswith(folder))
    unfinished_bytes = sum(len(part.value) for part in parts) - snapshot_bytes
    log_bytes = _log_bytes(keys, items, omitted_entries)
    return _summary(keys, manifest, snapshot_bytes, log_bytes, unfinished_bytes, damage)


async def read_summary(log: MachineLog) -> ObjectSummary | None:
    """Describe an object like `summary_of`, but download the snapshot only if it seems damaged."""
    items = await log.read_items(log.watched)
    try:
        contents = _parse_log(log, items)
        if (manifest := contents.live_manifest()) is None:
            return None
        _check_entries(contents, manifest)
        surplus = await log.count_surplus_parts(manifest)
        if surplus >= 0:  # an unfinished snapshot has only parts of the full size
            log_bytes = _log_bytes(log, items, 0)
            return _summary(log, manifest, manifest.size, log_bytes, surplus * VALUE_BYTES, "")
    except BadMessage:
        pass
    # The two requests above may also disagree because a smaller snapshot was stored between them.
    # Only a reading of all keys at one revision can show that the object is damaged.
    return summary_of(log, await log.read_items(log.prefix))


def _summary(
    keys: MachineKeys,
    manifest: Manifest | None,
    snapshot_bytes: int,
    log_bytes: int,
    unfinished_bytes: int,
    damage: str,
) -> ObjectSummary:
    kind, class_name = (manifest.kind, manifest.class_name) if manifest else ("", "")
    sizes = snapshot_bytes, log_bytes, unfinished_bytes
    return ObjectSummary(keys.name, kind, class_name, sum(sizes), *sizes, damage).shortened()


def _parse_log(keys: MachineKeys, items: Sequence[Item]) -> LogContents:
    return keys.parse(item for item in items if item.key.startswith(keys.watched))


def _log_bytes(keys: MachineKeys, items: Sequence[Item], omitted_entries: int) -> int:
    sizes = [
        len(item.value) + ENTRY_OVERHEAD_BYTES
        for item in items
        if item.key.startswith(keys.entries)
    ]
    return sum(sizes) * (len(sizes) + omitted_entries) // max(len(sizes), 1)


def _entries(
    contents: LogContents, manifest: Manifest
) -> Iterator[tuple[MachineEntry, LogPosition]]:
    """Yield each entry after the snapshot, and the position after it. Raises BadMessage."""
    position = manifest.position
    for stored in contents.entries_after(position):
        entry = decode_entry(stored, position)
        position = position.after(stored, entry)
        yield entry, position


def _check_entries(contents: LogContents, manifest: Manifest) -> None:
    for _, position in _entries(contents, manifest):
        if position.size - manifest.position.size > CHECKED_LOG_BYTES_MAX:
            return
