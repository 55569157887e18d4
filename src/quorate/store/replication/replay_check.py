"""Compares the state that a replica gets by replaying its log with the state that it had before.

The log holds commands, and not their results. A version that computes another result, for example
because it estimates memory differently, would silently drop writes that were acknowledged. So a
replica overwrites one small record after each entry, before it responds.

See docs/design/store.md#a-replica-with-a-wrong-state-stops-itself.
"""

import os
import struct
from pathlib import Path
from zlib import crc32

from quorate._platform import files
from quorate._util.files import open_file, read_file, write_file
from quorate.errors import DataLost, StorageError
from quorate.kernel import NodeId

DIGEST_FILE = "digest"
"""Holds the latest slot that the replica has applied, with the store's id and digest."""

_RECORD = struct.Struct(">QQQ")
_CHECKSUM_BYTES = 4


class ReplayCheck:
    """The record of one replica.

    Attributes:
        awaited_slot: The slot of the record, until the replay has reached that slot; then 0.
    """

    def __init__(self, me: NodeId, directory: Path) -> None:
        self.awaited_slot = 0
        self._path = directory / DIGEST_FILE
        self._me = me
        self._store_id = 0
        self._digest = 0
        self._is_recording = False
        self._fd = -1

    def load(self) -> None:
        """Read the record. A record that is missing or damaged proves nothing, and is ignored."""
        self._is_recording = True
        try:
            content = read_file(self._path)
        except OSError:
            return
        record, checksum = content[: _RECORD.size], content[_RECORD.size :]
        if checksum == crc32(record).to_bytes(_CHECKSUM_BYTES):
            self.awaited_slot, self._store_id, self._digest = _RECORD.unpack(record)

    def applied(self, slot: int, store_id: int, digest: int) -> None:
        """Check or record the state after a slot. Raises DataLost if a replay differs."""
        # The record stays until the replay has passed it. Otherwise a faulty version would replace
        # the record with its own result, and its second start would succeed.
        if slot < self.awaited_slot:
            return
        if slot == self.awaited_slot and store_id == self._store_id and digest != self._digest:
            raise DataLost(
                f"replaying the log in {self._path.parent} does not give the state that this "
                f"replica had at slot {slot}. Its data is unchanged: if you have changed the "
                "version of Quorate, start the previous version again, and report this as a bug",
                self._me,
            )
        self.awaited_slot = 0
        if not self._is_recording:
            return
        record = _RECORD.pack(slot, store_id, digest)
        try:
            if self._fd < 0:
                self._fd = open_file(self._path, os.O_RDWR | os.O_CREAT)
            files.write_at(self._fd, record + crc32(record).to_bytes(_CHECKSUM_BYTES), 0)
        except OSError:
            pass  # an older record is still true, and a full disk must not prevent deletes

    def discard(self) -> None:
        """Durably drop a record that the log does not reach. Raises StorageError."""
        self.awaited_slot = 0
        try:
            write_file(self._path, b"")
        except OSError as error:
            raise StorageError(f"cannot write {self._path}: {error.strerror}") from error

    def close(self) -> None:
        """Stop recording."""
        self._is_recording = False
        if self._fd >= 0:
            os.close(self._fd)
            self._fd = -1
