"""Sends the store to a replica that has fallen behind the log.

The source sends its store as it is in memory, and not its latest snapshot file. That file may lack
a third of the data, which the other replica would then have to replay from the log. It may also be
older than the leader's log, so that the other replica would need a second snapshot.
"""

import asyncio
import secrets
import time
from collections import deque

from quorate._util.tasks import TaskSet
from quorate._util.transfer_window import WINDOW_BYTES_MAX, WINDOW_PARTS_MAX
from quorate.kernel import NodeId
from quorate.runtime import Node
from quorate.store.replication.backup_streams import snapshot_parts
from quorate.store.replication.snapshots import (
    KEEP_FETCHED_S,
    NO_RECORD,
    FetchRecord,
    Record,
    SnapshotStore,
    snapshot_bytes,
)
from quorate.store.state.state_machine import StateMachine

STREAM_SPAN = 1 << 40
"""The offsets of a stream count from a random multiple of this number, which no file reaches.

Two streams, or a stream and a file, may cut the state of one slot into different records. If their
offsets could be equal, a replica could join the records of both, and would lack the keys between.
"""
CHECK_S = 1.0
"""The interval at which a stream is checked for whether it is still of use."""


class _Stream:
    """The store at one slot, as records for one peer.

    Attributes:
        slot: The slot of the store.
        base: The offset from which the records after the first are counted.
        unconfirmed: The records that were sent, and that the peer may still lack.
        requested_at: When the peer last sent a request.
    """

    def __init__(self, machine: StateMachine) -> None:
        self.slot = machine.slot
        self.base = STREAM_SPAN * (1 + secrets.randbits(22))
        self.requested_at = time.monotonic()
        self._size_bytes = snapshot_bytes(machine)
        self._parts = snapshot_parts(machine)
        header = next(self._parts).body
        self._end = self.base + len(header)
        self.unconfirmed = deque([Record(self.slot, 0, header, self._end, self._size_bytes)])

    def respond(self, request: FetchRecord) -> list[Record]:
        """Return the records to send: the next ones, or a lost one if there is no `until`."""
        self.requested_at = time.monotonic()
        while self.unconfirmed and self.unconfirmed[0].offset < request.offset:
            self.unconfirmed.popleft()
        if self.unconfirmed and not (request.offset and request.until):
            return [self.unconfirmed[0]]
        until = min(max(request.until, request.offset + 1), request.offset + WINDOW_BYTES_MAX)
        records: list[Record] = []
        while self._end < until and len(records) < WINDOW_PARTS_MAX:
            if (part := next(self._parts, None)) is None:
                break
            offset, self._end = self._end, self._end + len(part.body)
            records.append(Record(self.slot, offset, part.body, self._end, self._size_bytes))
        self.unconfirmed += records
        return records

    def close(self) -> None:
        """Let the store stop keeping old items for this stream."""
        self._parts.close()


class SnapshotSource:
    """Responds to the other replicas' requests for records. Each peer has at most one stream."""

    def __init__(self, node: Node, machine: StateMachine, snapshots: SnapshotStore) -> None:
        self._node = node
        self._machine = machine
        self._snapshots = snapshots
        self._streams: dict[NodeId, _Stream] = {}
        self._tasks = TaskSet()

    async def stop(self) -> None:
        """Close all streams."""
        await self._tasks.cancel()

    def serve(self, peer: NodeId, request: FetchRecord) -> None:
        """Send a peer the records that it has requested."""
        for record in self._respond(peer, request):
            self._node.tell(peer, record)

    def _respond(self, peer: NodeId, request: FetchRecord) -> list[Record]:
        is_first = not request.offset and request.until
        if request.offset < STREAM_SPAN and not is_first:  # as a replica of 0.4.0 asks
            return [self._snapshots.serve(request)]
        self._snapshots.note_fetch()
        stream = self._streams.get(peer)
        if not is_first:
            is_open = stream is not None and 0 < request.offset - stream.base < STREAM_SPAN
            return stream.respond(request) if stream and is_open else [NO_RECORD]
        # The first request may be a repetition, while the response to its original is on the way.
        if stream is None or not stream.unconfirmed or stream.unconfirmed[0].offset:
            if stream is not None:
                stream.close()
            stream = self._streams[peer] = _Stream(self._machine)
            self._tasks.spawn(self._keep(peer, stream))
        return stream.respond(request)

    async def _keep(self, peer: NodeId, stream: _Stream) -> None:
        """Close a stream once it is replaced, unused, or older than the log."""
        # The store keeps each item that changes before the stream has reached it. The log is
        # truncated after a limited number of changes, so its start also limits that memory.
        try:
            while self._streams.get(peer) is stream:
                await asyncio.sleep(CHECK_S)
                latest = self._snapshots.latest
                is_outdated = latest is not None and latest.slot > stream.slot
                if is_outdated or time.monotonic() > stream.requested_at + KEEP_FETCHED_S:
                    break
        finally:
            stream.close()
            if self._streams.get(peer) is stream:
                del self._streams[peer]
