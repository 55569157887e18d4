"""The file that says to which store the data directory of a PBFT replica belongs."""

from pathlib import Path

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.files import read_file, write_file
from quorate._util.type_preparation import prepared
from quorate.errors import StorageError
from quorate.store.api.pbft.labels import Stage, StoreHistory

RECORD_FILE = "store"


class StoreRecord(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The durable part of a replica's label. `storage` is `Node.storage` when it was written."""

    stage: Stage = Stage.BLANK
    history: StoreHistory = StoreHistory()
    storage: str = ""

    def write(self, directory: Path) -> None:
        """Replace the file durably. Raises StorageError."""
        try:
            write_file(directory / RECORD_FILE, msgspec.json.encode(self))
        except OSError as error:
            raise StorageError(f"cannot write {directory / RECORD_FILE}: {error}") from error


def read_record(directory: Path, *, has_voted: bool) -> StoreRecord:
    """Read the file, which must exist if the log has votes. Raises StorageError."""
    file = directory / RECORD_FILE
    if not (has_voted or file.exists()):
        return StoreRecord()
    try:
        return msgspec.json.decode(read_file(file), type=prepared(StoreRecord))
    except (OSError, *DECODE_ERRORS) as error:
        raise StorageError(
            f"cannot read {file}: {error}; run `quorate member replace` on this host"
        ) from error
