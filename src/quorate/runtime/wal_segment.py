"""The format of one file of the write-ahead log, and its recovery after a crash.

    magic 8 | length 4 | digest 16 | header, msgpack: format, cluster, node, number, salt
    length 4 | check 4 | digest 16 | body | mark 1        one record for each sync
    zeros                                        allocated ahead

Integers are big-endian. `check` is a CRC-32 of the segment's salt and the record's offset and
length. `digest` is a BLAKE2b hash, keyed by the salt, of offset, length and body. So data from
another offset, an earlier segment or another cluster is never mistaken for a record of this one.

Each record is synced before the next is written, so a crash can tear only the last record, and
nothing that depended on that record has left the node. A record counts as torn, and is truncated,
if no record follows *and* part of it was never written: it extends beyond the end of the file, or
its end mark is zero, or its part of a 512-byte sector is zero.

Any other damage is in data that was durable, and is an error. Suppose that a bit flips in the last
record, which holds a vote that the leader has counted. Treating the bad checksum as a torn write
would silently withdraw that vote (Alagappan et al., Protocol-Aware Recovery, FAST 2018, section 3).
One case cannot be detected: later damage to a synced last record whose body contains a whole sector
of zeros.
"""

import hashlib
import re
import struct
import zlib
from collections.abc import Iterator
from mmap import mmap

import msgspec

from quorate._platform.files import UnmappedFile, read_at
from quorate._util.decoding import DECODE_ERRORS
from quorate._util.type_preparation import prepared
from quorate.errors import StorageError, UsageError
from quorate.kernel import NodeId

FORMAT = 1
MAGIC = b"QRTEWAL\n"
SECTOR_BYTES = 512
BODY_BYTES_MAX = (1 << 32) - 1

Data = mmap | UnmappedFile | bytes
"""The content of a segment: a file, or bytes in the simulator."""

_PREFIX = struct.Struct(">8sI16s")  # magic, length of the header, digest of the header
_FIELDS = struct.Struct(">II")  # length of the body, check
_EXTENT = struct.Struct(">QI")  # offset of the record, length of its body
_NOT_ZERO = re.compile(rb"[^\0]")
_ZEROS = bytes(1 << 16)

_HEADER_BYTES_MAX = 1 << 16
_DIGEST_BYTES = 16
_MARK = 0xA5  # not zero: if a write is incomplete, there are still zeros here

BODY_AT = _FIELDS.size + _DIGEST_BYTES


class SegmentHeader(msgspec.Struct, frozen=True):
    """The owner of a segment. `salt` is random for each segment."""

    format: int
    cluster: str
    node: NodeId
    number: int
    salt: bytes


def pack_header(header: SegmentHeader) -> bytes:
    """The first bytes of a segment."""
    text = msgspec.msgpack.encode(header)
    return _PREFIX.pack(MAGIC, len(text), _digest(b"", 0, text)) + text


def read_header(data: Data) -> tuple[SegmentHeader, int]:
    """The header of a segment, and the offset of its first record.

    Raises StorageError if it is damaged, UsageError if a newer version wrote it.
    """
    if len(data) < _PREFIX.size or data[: len(MAGIC)] != MAGIC:
        raise StorageError("offset 0: not a Quorate log file")
    _, length, digest = _PREFIX.unpack(data[: _PREFIX.size])
    start = _PREFIX.size + length
    text = data[_PREFIX.size : start]
    if len(text) < length or _digest(b"", 0, text) != digest:
        raise StorageError("offset 0: the header is corrupt")
    try:
        header = msgspec.msgpack.decode(text, type=prepared(SegmentHeader))
    except DECODE_ERRORS as error:
        raise UsageError(
            f"the log was written by another version of Quorate ({error}); run that version"
        ) from error
    if header.format > FORMAT:
        raise UsageError(
            f"the log has format {header.format}, but this version of Quorate supports only up to "
            f"{FORMAT}; no data is lost: run the newer version that wrote the log"
        )
    return header, start


def seal(salt: bytes, offset: int, record: bytearray) -> None:
    """Complete a record, which has BODY_AT bytes to be filled in, followed by the body."""
    length = len(record) - BODY_AT
    if length > BODY_BYTES_MAX:
        raise StorageError(f"log record is too large: {length} bytes (limit {BODY_BYTES_MAX})")
    with memoryview(record) as view:
        digest = _digest(salt, offset, view[BODY_AT:])
    _FIELDS.pack_into(record, 0, length, _check(salt, offset, length))
    record[_FIELDS.size : BODY_AT] = digest
    record.append(_MARK)


def records(data: Data, salt: bytes, start: int) -> Iterator[tuple[bytes, int]]:
    """Yield the body and the end of each record from `start` up to the first incomplete one."""
    offset = start
    while (body := _body_at(data, salt, offset)) is not None:
        offset = _end(offset, len(body))
        yield body, offset


def scan(fd: int) -> Iterator[int]:
    """Yield the offset of a file's first record, and then the end of each intact one.

    Unlike a mapping, this reads little at a time, and a bad sector raises OSError. Raises
    StorageError if the header is damaged.
    """
    header, offset = read_header(read_at(fd, _HEADER_BYTES_MAX, 0))
    while True:
        yield offset
        head = read_at(fd, BODY_AT, offset)
        if len(head) < BODY_AT:
            return
        length, check = _FIELDS.unpack_from(head)
        if check != _check(header.salt, offset, length):
            return
        body = read_at(fd, length, offset + BODY_AT)
        if head[_FIELDS.size :] != _digest(header.salt, offset, body):
            return
        offset = _end(offset, length)


def is_torn(data: mmap | bytes, salt: bytes, offset: int) -> bool:
    """Whether there is a torn record at `offset`, where no complete one is; False at a clean end.

    Raises StorageError if data that was durable is damaged.
    """
    size = len(data)
    if _is_zero(data, offset, size):
        return False
    length = _length(data, salt, offset)
    if length is not None:
        end = _end(offset, length)
        written = offset + _FIELDS.size  # the first fields are valid
        torn = end > size or (
            _is_zero(data, end, size) and (data[end - 1] == 0 or _zero_sector(data, written, end))
        )
    else:
        # It is torn if its first fields were never written, perhaps with everything after them.
        torn = _is_zero(data, offset + _FIELDS.size, size) or (
            _lost_sector(data, salt, offset) and not _has_record_after(data, salt, offset)
        )
    if torn:
        return True
    raise StorageError(f"offset {offset}: a durable record is corrupt")


def _check(salt: bytes, offset: int, length: int) -> int:
    return zlib.crc32(_EXTENT.pack(offset, length), zlib.crc32(salt))


def _digest(salt: bytes, offset: int, body: bytes | memoryview) -> bytes:
    digest = hashlib.blake2b(_EXTENT.pack(offset, len(body)), digest_size=_DIGEST_BYTES, key=salt)
    digest.update(body)
    return digest.digest()


def _end(offset: int, length: int) -> int:
    return offset + BODY_AT + length + 1


def _length(data: Data, salt: bytes, offset: int) -> int | None:
    """The length of the body of the record at `offset`, if its first fields are valid."""
    if offset + _FIELDS.size > len(data):
        return None
    length, check = _FIELDS.unpack(data[offset : offset + _FIELDS.size])
    return int(length) if check == _check(salt, offset, length) else None


def _body_at(data: Data, salt: bytes, offset: int) -> bytes | None:
    length = _length(data, salt, offset)
    if length is None:
        return None
    body_at = offset + BODY_AT
    body = data[body_at : body_at + length]
    digest = data[offset + _FIELDS.size : body_at]
    return body if len(body) == length and digest == _digest(salt, offset, body) else None


def _has_record_after(data: mmap | bytes, salt: bytes, after: int) -> bool:
    """Whether a complete record starts anywhere after `after`."""
    offset = after + 1
    while (found := _NOT_ZERO.search(data, offset)) is not None:
        offset = max(offset, found.start() - _FIELDS.size + 1)
        if _body_at(data, salt, offset) is not None:
            return True
        offset += 1
    return False


def _is_zero(data: mmap | bytes, start: int, end: int) -> bool:
    size = len(_ZEROS)  # comparing is 100 times faster than searching
    return all(
        data[at : min(at + size, end)] == _ZEROS[: end - at] for at in range(start, end, size)
    )


def _lost_sector(data: mmap | bytes, salt: bytes, offset: int) -> bool:
    """Whether a sector with part of the first fields or of the digest may never have been written.

    If a sector ends within the length field, its part is zero anyway for a short record. Then it
    counts as lost only if another length fits the `check` that was written.
    """
    lead = min(SECTOR_BYTES - offset % SECTOR_BYTES, 4)
    if lead == 4:
        return _zero_sector(data, offset, offset + BODY_AT)
    if _is_zero(data, offset, offset + lead):
        length, check = _FIELDS.unpack_from(data, offset)
        step = 1 << 8 * (4 - lead)
        for longer in range(length % step, len(data) - offset, step):
            if check == _check(salt, offset, longer):
                return True
    return _zero_sector(data, offset + lead, offset + BODY_AT)


def _zero_sector(data: mmap | bytes, start: int, end: int) -> bool:
    """Whether one of the sectors between `start` and `end` contains only zeros, from `start` or the
    sector's beginning to the sector's end."""
    first = start - start % SECTOR_BYTES
    return any(
        _is_zero(data, max(start, sector), min(sector + SECTOR_BYTES, len(data)))
        for sector in range(first, end, SECTOR_BYTES)
    )
