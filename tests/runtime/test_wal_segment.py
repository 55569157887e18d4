"""The layout of a segment: torn and damaged records are told apart wherever they lie."""

import pytest

from quorate.errors import StorageError
from quorate.runtime import wal_segment
from quorate.runtime.wal_segment import BODY_AT, SECTOR_BYTES

SALT = b"salt" * 4


def log(start: int, body: bytes) -> tuple[bytes, int]:
    """Two records, the second of which starts at offset `start`, and the offset where it ends."""
    data = bytearray()
    for content in (bytes(start - BODY_AT - 1), body):
        record = bytearray(BODY_AT) + content
        wal_segment.seal(SALT, len(data), record)
        data += record
    return bytes(data), len(data)


@pytest.mark.parametrize("start", range(SECTOR_BYTES - 12, SECTOR_BYTES + 2))
def test_a_damaged_last_record_is_rejected_wherever_it_starts(start: int) -> None:
    """A short record's length begins with zeros. At the end of a sector, they would look like a
    record that was never written."""
    data, end = log(start, b"promised")
    for offset in range(start, end - 1):
        rotten = bytearray(data + bytes(SECTOR_BYTES))
        rotten[offset] ^= 0x80 if rotten[offset] != 0x80 else 0x40  # zeros may mean 'never written'
        whole = [after for _, after in wal_segment.records(bytes(rotten), SALT, 0)]
        assert whole == [start]
        with pytest.raises(StorageError, match="corrupt"):
            wal_segment.is_torn(bytes(rotten), SALT, start)


@pytest.mark.parametrize("start", range(SECTOR_BYTES - 12, SECTOR_BYTES + 2))
def test_a_last_record_without_one_of_its_sectors_is_torn_wherever_it_starts(start: int) -> None:
    data, end = log(start, b"promised" * 100)
    for sector in range(start - start % SECTOR_BYTES, end, SECTOR_BYTES):
        lost = range(max(sector, start), min(sector + SECTOR_BYTES, end))
        torn = bytearray(data + bytes(SECTOR_BYTES))
        torn[lost.start : lost.stop] = bytes(len(lost))
        if torn[start:end] != data[start:end]:  # unless the lost sector contained only zeros
            assert wal_segment.is_torn(bytes(torn), SALT, start)
