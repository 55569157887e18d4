"""The disk of a simulated node: the bytes that a crash leaves of its log, and their recovery.

A log is written when its node crashes, in the runtime's format (runtime/wal_segment.py): one record
for each forced write. Faults then damage its bytes, and the runtime's own recovery reads them.
Recovery may cut off a torn record, because nobody had been told of it. It must notice any other
damage, because a node that recovers to a wrong state misleads others without knowing it. Source:
Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage, FAST 2018, section 2.
"""

import random
from collections.abc import Iterator
from itertools import pairwise

from quorate.errors import StorageError, UsageError
from quorate.kernel import Actor, Effect
from quorate.kernel.node_state import forces
from quorate.runtime import wal_segment
from quorate.runtime.state_codec import Image, encode_image, encode_step
from quorate.workbench.sim.faults import Faults

AHEAD_BYTES = 4_096  # zeros allocated beyond the last record
_ARRAY_32 = 0xDD  # a body is a msgpack array of steps


class SimDisk:
    """One node's disk: the image that its log starts from, and every write since."""

    def __init__(self, initial: Actor, faults: Faults, draw: random.Random) -> None:
        self._initial = initial
        self._faults = faults
        self._draw = draw
        self._image: Actor | None = None
        self._steps: list[tuple[bool, bytes]] = []

    def note(self, effects: tuple[Effect, ...]) -> None:
        """Record a step of the node if it changed durable state."""
        written = bytearray()
        if encode_step(self._initial.me, effects, written):
            self._steps.append((forces(effects), bytes(written)))

    def recover(self, undone: int, unforced: int, may_be_lost: bool) -> Actor:
        """Return the actor that the node recovers from its log after a crash.

        The crash undid the last `undone` forced writes. `unforced` is the number of unforced writes
        that survived after the last remaining forced write.

        Raises StorageError if the log cannot be trusted. This never happens if `may_be_lost` is
        false, because the log then suffers no bit rot and no misdirected write.
        """
        ends = [index + 1 for index, (forced, _) in enumerate(self._steps) if forced]
        cut = ends[-undone] - 1 if undone else len(self._steps)
        last = max((end for end in ends if end <= cut), default=0)
        kept = self._steps[: last + unforced]
        rest = self._steps[last + unforced : cut + 1]

        log = _Log(self._initial, self._draw, self._image)
        for steps in _grouped_into_records(kept):
            log.append(steps)

        if undone and self._draw.random() < self._faults.torn:
            log.tear([body for _, body in rest])
        if may_be_lost and self._draw.random() < self._faults.misdirected:
            log.misdirect()
        if may_be_lost and self._draw.random() < self._faults.bit_rot:
            log.rot()

        actor = log.read(self._faults.checksums)
        self._image = actor
        self._steps = []
        return actor


def _grouped_into_records(steps: list[tuple[bool, bytes]]) -> Iterator[list[bytes]]:
    """Group steps into log records, and yield the steps of each record.

    A record ends with a forced step, whose fsync also covers the unforced steps before it.
    """
    record: list[bytes] = []
    for forced, body in steps:
        record.append(body)
        if forced:
            yield record
            record = []
    if record:
        yield record


class _Log:
    """One segment of a write-ahead log, held in memory so that faults can damage its bytes."""

    def __init__(self, initial: Actor, draw: random.Random, image: Actor | None) -> None:
        self._initial = initial
        self._draw = draw
        self._salt = draw.randbytes(16)
        header = wal_segment.SegmentHeader(
            wal_segment.FORMAT, "simulated", initial.me, 1, self._salt
        )
        self._data = bytearray(wal_segment.pack_header(header))
        self._starts: list[int] = []
        self._torn = b""
        if image is not None:
            self._add(bytearray(wal_segment.BODY_AT) + encode_image(image))

    def append(self, steps: list[bytes]) -> None:
        self._add(self._record(steps))

    def tear(self, steps: list[bytes]) -> None:
        """Write part of one more record: either up to some byte, or only some of its sectors."""
        record = self._record(steps)
        wal_segment.seal(self._salt, len(self._data), record)
        whole = bytes(record)
        if self._draw.random() < 0.5:
            stop = self._draw.randrange(len(record))
            record[stop:] = bytes(len(record) - stop)
        else:
            at = len(self._data)
            size = wal_segment.SECTOR_BYTES
            first = at - at % size
            end = at + len(record)
            lost = self._draw.choice(range(first, end, size))
            for sector in range(first, end, size):
                if sector == lost or self._draw.random() < 0.5:
                    start = max(sector - at, 0)
                    stop = min(sector + size, end) - at
                    record[start:stop] = bytes(stop - start)

        # If only zeros or the end mark are missing, the record is still complete.
        self._torn = b"" if record[:-1] == whole[:-1] else bytes(record)

    def misdirect(self) -> None:
        """Write a record in the place of an earlier one, and leave its own place empty."""
        if len(self._starts) > 1:
            earlier, own = sorted(self._draw.sample(range(len(self._starts)), 2))
            start = self._starts[own]
            stop = (*self._starts, len(self._data))[own + 1]
            record = self._data[start:stop]
            there = self._starts[earlier]
            self._data[start:stop] = bytes(stop - start)
            self._data[there : there + len(record)] = record

    def rot(self) -> None:
        """Flip one bit of the log."""
        self._data[self._draw.randrange(len(self._data))] ^= 1 << self._draw.randrange(8)

    def read(self, checksums: bool) -> Actor:
        """Recover the state from the log. Raises StorageError if that is impossible."""
        data = bytes(self._data + self._torn + bytes(AHEAD_BYTES))
        image = Image(self._initial)
        if not checksums:
            try:
                for body in self._unchecked_bodies(data):
                    image.apply(body)
            except UsageError as error:  # without checksums, damage shows up here
                raise StorageError(str(error)) from error
            return image.restore()

        header, end = wal_segment.read_header(data)
        for body, after in wal_segment.records(data, header.salt, end):
            image.apply(body)
            end = after
        wal_segment.is_torn(data, header.salt, end)
        return image.restore()

    def _unchecked_bodies(self, data: bytes) -> Iterator[bytes]:
        """Yield the body of each record without verifying its checksum."""
        for start, stop in pairwise((*self._starts, len(self._data))):
            yield data[start + wal_segment.BODY_AT : stop - 1]

    def _record(self, steps: list[bytes]) -> bytearray:
        count = bytes((_ARRAY_32,)) + len(steps).to_bytes(4, "big")
        return bytearray(wal_segment.BODY_AT) + count + b"".join(steps)

    def _add(self, record: bytearray) -> None:
        wal_segment.seal(self._salt, len(self._data), record)
        self._starts.append(len(self._data))
        self._data += record
