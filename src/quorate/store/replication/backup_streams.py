"""Snapshots of the store that clients read part by part, to make backups."""

from collections import deque
from collections.abc import Generator
from itertools import islice

from quorate._util.transfer_window import WINDOW_PARTS_MAX
from quorate.store.api.errors import Overloaded
from quorate.store.api.messages import SnapshotPart
from quorate.store.replication.requester import Requester
from quorate.store.state.state_machine import StateMachine, encode


def snapshot_parts(machine: StateMachine) -> Generator[SnapshotPart]:
    """Yield a snapshot in parts, followed by an empty part.

    The snapshot is taken when the first part is requested, and the store may keep changing
    afterwards.
    """
    revision = machine.revision
    keys = len(machine.keyspace)
    with machine.snapshot() as (header, chunks):
        # A request after the last part would begin another snapshot, so a client may request only
        # as many parts ahead as are certain to come. A chunk that waits here is not yet encoded,
        # and shares its values with the store. Their number grows as fast as a window can.
        ahead = deque(islice(chunks, 2))
        yield SnapshotPart(encode(header), revision, keys, 0, len(ahead))
        keys_sent = 0
        while ahead:
            chunk = ahead.popleft()
            ahead += islice(chunks, min(2, WINDOW_PARTS_MAX - len(ahead)))
            keys_sent += len(chunk.items)
            yield SnapshotPart(encode(chunk), revision, keys, keys_sent, len(ahead))
    yield SnapshotPart(b"", revision, keys, keys)


class BackupStreams:
    """The snapshot that each client is reading. Clients request each part separately, so they set
    the pace, and other requests are served in between."""

    def __init__(self, machine: StateMachine) -> None:
        self._machine = machine
        self._streams: dict[Requester, Generator[SnapshotPart]] = {}

    def send_next(self, requester: Requester) -> bool:
        """Send a client the next part of its snapshot, or the first part of a new one.

        Returns:
            Whether a new snapshot has begun.

        Raises:
            Overloaded: If the client requests a part without reading the earlier ones.
        """
        if requester.congested:
            raise Overloaded("cannot send more of the snapshot until earlier parts are read")
        is_new = requester not in self._streams
        if is_new:
            self._streams[requester] = snapshot_parts(self._machine)
        part = next(self._streams[requester])
        if not part.body:
            self.forget(requester)
        requester.send(part)
        return is_new

    def forget(self, requester: Requester) -> None:
        """Close a client's snapshot, so that the store stops keeping old items for that client."""
        if (stream := self._streams.pop(requester, None)) is not None:
            stream.close()
