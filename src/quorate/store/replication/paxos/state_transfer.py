"""Copies a snapshot to a replica that needs entries which the others have already truncated."""

import asyncio
import logging
import time
from collections import deque
from collections.abc import Callable
from functools import partial

from quorate._util.progress import progress_lines
from quorate._util.tasks import TaskSet, wait_for_event
from quorate._util.transfer_window import Departure, TransferWindow
from quorate.errors import QuorateError, StorageError
from quorate.kernel import Message, NodeId
from quorate.protocols.paxos import reconfigurable_paxos
from quorate.runtime import Node
from quorate.store.api.status_report import EventKind, SnapshotTransfer
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.paxos.snapshot_source import STREAM_SPAN, SnapshotSource
from quorate.store.replication.snapshots import KEEP_FETCHED_S, FetchRecord, Record, SnapshotStore
from quorate.store.state.state_machine import StateMachine

log = logging.getLogger(__name__)

RETRY_S = 2.0
"""How long to wait for a record before resending the request."""
SILENCE_S_MIN = 6.0
SILENCE_S_MAX = KEEP_FETCHED_S
"""The bounds of the timeout after which a replica stops fetching from a silent source.

Within these bounds, the timeout equals the duration of the transfer so far. A long transfer is
worth a longer wait, because a transfer from another source would have to start from scratch.
"""


class _Download:
    """Gets the records of a snapshot from one source in order, and requests later ones ahead."""

    def __init__(self, tell: Callable[[FetchRecord], None]) -> None:
        self._tell = tell
        self._began = time.monotonic()
        self._window = TransferWindow()
        self._requested = deque[tuple[int, Departure]]()  # the end of each range in flight
        self._awaited = FetchRecord(0, 0)
        self._lost_until = 0  # the end of what had been requested when a record was last overdue
        # Records do not arrive in order, because a small message overtakes large ones.
        self._arrived: dict[int, Record] = {}  # by offset
        self._has_arrived = asyncio.Event()

    def on_record(self, record: Record) -> None:
        """Keep a record until it is due, unless it is a copy of an earlier response."""
        awaited = self._awaited
        is_ahead = record.slot == awaited.slot and record.offset > awaited.offset
        if is_ahead or record.responds_to(awaited):
            self._arrived[record.offset] = record
            self._has_arrived.set()

    async def get(self, request: FetchRecord) -> Record | None:
        """Send a request until the source responds. Returns None on timeout."""
        self._awaited = request
        # A connection that breaks loses a whole window. If each of its records had to become
        # overdue by itself, the transfer would stall for up to a minute.
        if request.offset < self._lost_until and request.offset not in self._arrived:
            self._tell(request)
        self._request_window(request)
        asked = time.monotonic()
        timeout_s = min(max(asked - self._began, SILENCE_S_MIN), SILENCE_S_MAX)
        retry_at = asked + RETRY_S
        while (record := self._take(request.offset)) is None:
            self._has_arrived.clear()
            if not await wait_for_event(self._has_arrived, retry_at - time.monotonic()):
                if time.monotonic() - asked >= timeout_s:
                    return None
                # Without `until`, the source repeats a record that it has sent.
                self._tell(request if request.offset else FetchRecord(0, 0, 1))
                self._lost_until = max(until for until, _ in self._requested)
                retry_at = time.monotonic() + RETRY_S
        return record

    def _request_window(self, request: FetchRecord) -> None:
        until = request.offset + self._window.size_bytes
        while self._requested and self._requested[0][0] <= request.offset:
            self._requested.popleft()
        self._requested.append((until, self._window.depart()))
        self._tell(FetchRecord(request.slot, request.offset, until))

    def _take(self, offset: int) -> Record | None:
        """Return the record at an offset, or the first of another snapshot, if it has arrived."""
        record = self._arrived.pop(0, None) or self._arrived.pop(offset, None)
        if record is not None:
            self._window.arrive(self._requested[0][1], len(record.body))
            if not record.offset:
                self._arrived.clear()
                self._requested.clear()
                self._lost_until = 0
            # The caller writes the record before it asks for the next, and more may arrive by then.
            self._awaited = FetchRecord(record.slot, record.next)
        return record


class StateTransfer:
    """Fetches snapshots from other replicas, and serves this replica's store to them.

    Args:
        me: The name of this replica.
        node: This replica's node.
        machine: This replica's store.
        snapshots: This replica's snapshot files.
        install: Called with a fetched state that is newer than the store.
        events: Records each transfer.

    Attributes:
        progress: The progress of the current transfer, or None if there is none.
    """

    def __init__(
        self,
        me: NodeId,
        node: Node,
        machine: StateMachine,
        snapshots: SnapshotStore,
        install: Callable[[StateMachine], None],
        events: OperatorEvents,
    ) -> None:
        self._me = me
        self._node = node
        self._machine = machine
        self._snapshots = snapshots
        self._install = install
        self._events = events
        self._tasks = TaskSet()
        self._downloads: dict[NodeId, _Download] = {}
        self._source = SnapshotSource(node, machine, snapshots)
        self.progress: SnapshotTransfer | None = None

    async def stop(self) -> None:
        """Abandon all transfers."""
        await self._source.stop()
        await self._tasks.cancel()

    def fetch(self, source: NodeId, slot: int) -> None:
        """Start fetching a snapshot of `slot` or later from another replica."""
        self._events.record(EventKind.SNAPSHOT, f"fetching a snapshot from {source} to catch up")
        self._tasks.spawn(self._fetch(source, slot))

    async def _fetch(self, source: NodeId, slot: int) -> None:
        download = self._downloads[source] = _Download(partial(self._node.tell, source))
        log_progress = progress_lines(log.info)  # as events, these would crowd out all others

        async def ask(request: FetchRecord) -> Record | None:
            record = await download.get(request)
            if record is not None and record.slot >= slot:
                total = record.size_bytes  # may be an estimate
                copied = min(record.next % STREAM_SPAN, total) if record.body else total
                self.progress = SnapshotTransfer(source, copied, total)
                log_progress(f"copying a snapshot from {source}", copied, total)
            return record

        # The protocol truncates its log up to the slot that is reported here, so a snapshot on disk
        # must have that slot. The store's own slot would not do: after a crash, the store may be
        # ahead of the protocol, with writes that only the log has. If a failed fetch truncated
        # those, the next start would find a gap between the snapshot and the log, and would exit.
        done = reconfigurable_paxos.SnapshotRestored(0, b"")
        try:
            fetched = await self._snapshots.fetch(ask, slot)
            if fetched is None:
                return
            # The store may have advanced through the log during the transfer. Installing an older
            # snapshot would undo entries that the protocol will not deliver a second time.
            if fetched.slot > self._machine.slot:
                self._install(fetched)
                text = f"installed a snapshot of slot {self._machine.slot} from {source}"
                self._events.record(EventKind.SNAPSHOT, text)
            done = reconfigurable_paxos.SnapshotRestored(fetched.slot, fetched.members)
        except StorageError as error:
            self._node.fail(error)
        except (OSError, QuorateError) as error:
            text = f"cannot save the snapshot from {source}: {error}"
            self._events.record(EventKind.DISK, text, logging.ERROR)
            await asyncio.sleep(RETRY_S)  # an immediate retry would fail in the same way
        finally:
            self.progress = None
            self._downloads.pop(source, None)
            # The protocol waits for this even after a failure, and then asks again.
            self._node.submit(self._me, done)

    def on_message(self, peer: NodeId, message: Message) -> None:
        """Handle a FetchRecord or a Record from another replica."""
        if isinstance(message, FetchRecord):
            self._source.serve(peer, message)
        elif isinstance(message, Record) and peer in self._downloads:
            self._downloads[peer].on_record(message)
