"""Entries of the log are read as they were written, or not at all."""

import msgspec
import pytest

from quorate.errors import StorageError
from quorate.store.api.framing import encode_body
from quorate.store.api.messages import OpenSession, Write
from quorate.store.state.log_entry import Entry, EntryKind, Stamp, decode_entry, encode_entry


def test_an_entry_is_made_of_the_bytes_that_clients_sent() -> None:
    write = Write(1, 1, 1, 0, [OpenSession()])
    value = encode_entry(EntryKind.WRITES, 5, 1000, Stamp(7, 8, 9), 2, [encode_body(write)])
    assert decode_entry(value) == Entry(
        origin=5, number=2, now_ms=1000, batches=[write], stamp=Stamp(7, 8, 9)
    )


@pytest.mark.parametrize("fields", [[1, 2, []], [1, 0, 0, [], max(EntryKind) + 1]])
def test_an_entry_of_another_version_is_neither_skipped_nor_called_damaged(
    fields: list[object],
) -> None:
    """A replica that went on without it would differ from the others from then on."""
    with pytest.raises(StorageError) as caught:
        decode_entry(msgspec.msgpack.encode(fields))
    assert type(caught.value) is StorageError  # not DataLost, which advises replacing the member
