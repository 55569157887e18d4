"""Copies a snapshot to a replica that needs entries which the others have already truncated."""

import asyncio
import logging
import time
from collections.abc import Callable

from quorate._util.progress import progress_lines
from quorate._util.tasks import TaskSet
from quorate.errors import QuorateError, StorageError
from quorate.kernel import Message, NodeId
from quorate.protocols.paxos import reconfigurable_paxos
from quorate.runtime import Node
from quorate.store.api.status_report import EventKind, SnapshotTransfer
from quorate.store.replication.operator_events import OperatorEvents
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


class StateTransfer:
    """Fetches snapshots from other replicas, and serves this replica's snapshot to them.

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
        self._awaited: dict[NodeId, tuple[FetchRecord, asyncio.Future[Record]]] = {}
        self.progress: SnapshotTransfer | None = None

    async def stop(self) -> None:
        """Abandon a transfer."""
        await self._tasks.cancel()

    def fetch(self, source: NodeId, slot: int) -> None:
        """Start fetching a snapshot of `slot` or later from another replica."""
        self._events.record(EventKind.SNAPSHOT, f"fetching a snapshot from {source} to catch up")
        self._tasks.spawn(self._fetch(source, slot, time.monotonic()))

    async def _fetch(self, source: NodeId, slot: int, began: float) -> None:
        log_progress = progress_lines(log.info)  # as events, these would crowd out all others

        async def ask(request: FetchRecord) -> Record | None:
            record = await self._request(source, began, request)
            if record is not None and record.slot >= slot:
                self.progress = SnapshotTransfer(source, record.next, record.size_bytes)
                log_progress(f"copying a snapshot from {source}", record.next, record.size_bytes)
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
            # The protocol waits for this even after a failure, and then asks again.
            self._node.submit(self._me, done)

    async def _request(self, source: NodeId, began: float, request: FetchRecord) -> Record | None:
        """Send a request until the source responds. Returns None on timeout."""
        asked = time.monotonic()
        timeout_s = min(max(asked - began, SILENCE_S_MIN), SILENCE_S_MAX)
        while time.monotonic() - asked < timeout_s:
            response: asyncio.Future[Record] = asyncio.get_running_loop().create_future()
            self._awaited[source] = request, response
            self._node.tell(source, request)
            try:
                async with asyncio.timeout(RETRY_S):
                    return await response
            except TimeoutError:
                continue
        return None

    def on_message(self, peer: NodeId, message: Message) -> None:
        """Handle a FetchRecord or a Record from another replica."""
        if isinstance(message, FetchRecord):
            self._node.tell(peer, self._snapshots.serve(message))
        elif isinstance(message, Record) and peer in self._awaited:
            request, response = self._awaited[peer]
            if message.responds_to(request) and not response.done():
                response.set_result(message)
