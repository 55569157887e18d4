"""The store for which the calls of a directory are made."""

from pathlib import Path

import msgspec

from quorate._util.decoding import decode_json
from quorate._util.files import explain_os_errors, read_file, write_file
from quorate._util.sizes import format_count
from quorate.errors import BadMessage, StorageError, UsageError

DESTINATION_FILE = "calls.destination"


class Destination:
    """Keeps pending calls from any other store than their own, such as a copy for staging.

    A file lists the id of the store at each address that the directory has reached. Its last entry
    is the destination. Without that file, the next store that is reached becomes the destination.

    Args:
        directory: The directory, which this process has locked.
        address: The address of this process's client.
    """

    def __init__(self, directory: Path, address: str) -> None:
        self._file = directory / DESTINATION_FILE
        self._address = address
        self._ids: dict[str, int] = {}
        try:
            if self._file.exists():
                self._ids = decode_json(read_file(self._file), dict[str, int])
        except BadMessage as error:
            raise StorageError(
                f"{self._file} is damaged ({error}); delete it, and connect to the right store"
            ) from None

    def assume(self, store_id: int) -> None:
        """Make a store at an unknown address the destination."""
        self._record("", store_id)

    def aim_at_client(self) -> None:
        """Make the store at the client's address the destination, if it was ever reached."""
        # A laptop has visited staging, and is now offline with the address of production.
        if self._address in self._ids:
            self._record(self._address, self._ids[self._address])

    def arrive(self, store_id: int, pending_calls: int) -> None:
        """Make the store that the client has reached the destination.

        Raises UsageError if pending calls were made for another store.
        """
        # A staging store that was restored from production has the same object, so the calls would
        # be committed there, and never reach production. A restore or a failover changes the id of
        # a store, and a new host its address. If both differ, only the user knows which it is.
        if pending_calls and self._ids:
            address, own_id = [*self._ids.items()][-1]
            has_own_id = own_id != 0 and own_id in (store_id, self._ids.get(self._address))
            if address != self._address and not has_own_id:
                raise UsageError(
                    f"{self._file.parent} keeps {format_count(pending_calls, 'pending call')} for "
                    f"{f'the store at {address}' if address else 'the store that it last used'}, "
                    f"but {self._address} is another store; connect to the right store, or, if "
                    f"that store was restored or moved to here, delete {self._file}"
                )
        self._record(self._address, store_id)

    def _record(self, address: str, store_id: int) -> None:
        if [*self._ids.items()][-1:] != [(address, store_id)]:
            ids = {other: id for other, id in self._ids.items() if other != address}
            ids[address] = store_id
            with explain_os_errors(f"cannot use the directory {self._file.parent}"):
                write_file(self._file, msgspec.json.encode(ids))
            self._ids = ids
