"""Takes, serves and restores the checkpoints of the store, as the protocol requests.

The protocol knows a checkpoint of the store only by its digest. This module makes each checkpoint
durable before the protocol learns that digest. The protocol's log holds the batches that follow the
checkpoint.
"""

import logging
import time
from collections.abc import Callable
from pathlib import Path

from quorate._util.progress import progress_lines
from quorate._util.tasks import TaskSet
from quorate.errors import UsageError
from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Executed, Ordered, Restored, StateNeeded
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.runtime import Node
from quorate.store.api.pbft.credentials import SnapshotPart
from quorate.store.api.pbft.state_chunk_messages import FetchPieces, Pieces
from quorate.store.api.status_report import EventKind, SnapshotTransfer
from quorate.store.config.files import Config
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.pbft import state_tree
from quorate.store.replication.pbft.archive import Archive
from quorate.store.replication.pbft.fetcher import Abandoned, Fetcher
from quorate.store.replication.pbft.merkle import InnerNode
from quorate.store.replication.pbft.state_chunks import PieceServer
from quorate.store.state.state_machine import StateMachine

log = logging.getLogger(__name__)

LOG_BYTES_MIN = 16 << 20
"""The protocol's log is not compacted below this size."""
BACKLOG_RECORDS_MAX = 4_096
BACKLOG_BYTES_MAX = 4 << 20
"""Once the unhashed changes exceed either limit, they are hashed without waiting for the next
checkpoint. This limits how long hashing blocks the event loop."""


class Checkpoints:
    """The checkpoints of one replica's store.

    Args:
        config: The configuration of the replica.
        node: Its node.
        machine: Its store, which is empty.
        events: The log for transfers, invalid pieces and corrupt files.
        on_installed: Called after the state of the store was replaced by that of a checkpoint.

    Attributes:
        server: Serves the checkpoints to others.
        progress: The progress of the current transfer, or None if there is none.
        fetched_bytes: The size of all pieces that finished transfers have fetched.
    """

    def __init__(
        self,
        config: Config,
        node: Node,
        machine: StateMachine,
        events: OperatorEvents,
        on_installed: Callable[[], None],
    ) -> None:
        self._me = config.node
        self._others = sorted(config.replicas.keys() - {config.node})
        self._node = node
        self._machine = machine
        self._events = events
        self._on_installed = on_installed
        self._state = state_tree.StateTree(machine)
        self._archive = Archive(Path(config.directory), events)
        self._tasks = TaskSet()
        self._needed: StateNeeded | None = None
        self._fetcher: Fetcher | None = None
        self._backlog_bytes = 0
        self._compacted_at = 0  # the stable checkpoint when the log was last compacted
        self._log_progress = progress_lines(log.info)
        self.server = PieceServer(self._others, self._archive, lambda *sent: node.tell(*sent))
        self.progress: SnapshotTransfer | None = None
        self.fetched_bytes = 0

    def load(self) -> None:
        """Read what is on disk. The store stays empty until the protocol names its checkpoint."""
        self._archive.load()

    async def stop(self) -> None:
        """Cancel the current transfer and any writing of files."""
        self.server.stop()
        await self._tasks.cancel()
        await self._archive.stop()

    def on_message(self, peer: NodeId, message: FetchPieces | Pieces) -> None:
        """Handle a request for pieces, or a response."""
        if type(message) is FetchPieces:
            self.server.on_request(peer, message)
        elif type(message) is Pieces and self._fetcher is not None:
            self._fetcher.on_pieces(peer, message)

    @property
    def _replica(self) -> Replica:
        return self._node.actor  # type: ignore[return-value]

    # Taking checkpoints.

    def finish_batch(self, batch: Ordered, results: tuple[bytes, ...]) -> None:
        """Give the protocol the results of a batch, with a checkpoint if one is due."""
        self._compact_log()
        self._backlog_bytes += sum(len(operation.op) for operation in batch.operations)
        if batch.due:
            self._tasks.spawn(self._take(self._refresh(), batch.request_id, results))
            return
        if self._backlog_bytes > BACKLOG_BYTES_MAX or self._state.backlog > BACKLOG_RECORDS_MAX:
            self._refresh()
        self._node.submit(self._me, Executed(batch.request_id, results))

    def offer_backup(self, client: NodeId) -> SnapshotPart:
        """Let a client fetch the current store. The body of the response is the store's digest."""
        tree = self._refresh()
        self.server.offer(client, tree)
        return SnapshotPart(tree.digest, self._machine.revision, state_tree.key_count(tree))

    def _refresh(self) -> InnerNode:
        self._backlog_bytes = 0
        return self._state.refresh()

    async def _take(self, tree: InnerNode, request_id: int, results: tuple[bytes, ...]) -> None:
        # The protocol has synced every earlier checkpoint, so it will never ask for an older one.
        self._archive.compact(self._replica.checkpoints[self._replica.stable_seq].service)
        # The digest goes to the protocol only once the data is on disk. The protocol announces it,
        # and all replicas then truncate their logs. If they lost power with the checkpoint still
        # in memory, neither the log nor the checkpoint would have the acknowledged writes.
        self.server.note_checkpoint(*await self.make_durable(tree))
        self._node.submit(self._me, Executed(request_id, results, tree.digest))

    async def make_durable(self, tree: InnerNode) -> tuple[int, int]:
        """Write a checkpoint. Returns the number and the size of the records that it changed."""
        return await self._archive.add(tree)

    def _compact_log(self) -> None:
        """Rewrite the protocol's log just after it was truncated, when there is least to write."""
        if self._node.log_bytes > LOG_BYTES_MIN and self._compacted_at < self._replica.stable_seq:
            self._compacted_at = self._replica.stable_seq
            self._node.compact()

    # Restoring one.

    @property
    def is_restoring(self) -> bool:
        """Whether the store still has an older state than the protocol, or none."""
        return self._needed is not None

    def restore(self, needed: StateNeeded) -> None:
        """Restore a checkpoint. This supersedes any earlier request that has not finished."""
        self._compact_log()
        was_restoring = self.is_restoring
        self._needed = needed
        if was_restoring:
            return  # the running transfer will continue with this checkpoint
        if (tree := self._archive.find(needed.digest)) is not None:
            self._install(tree, needed)
        else:
            self._tasks.spawn(self._transfer())

    async def _transfer(self) -> None:
        """Fetch the requested checkpoint from other replicas, and install it.

        If a later checkpoint has been requested in the meantime, also fetch the difference between
        the two checkpoints. Each such round takes less time than the round before.
        """
        self._events.record(EventKind.SNAPSHOT, "fetching a checkpoint to catch up")
        began = time.monotonic()
        faults = self._replica.group.strong.faults
        fetcher = Fetcher(self._others, faults, self._node.tell, self._on_piece, self._on_invalid)
        self._fetcher = fetcher
        tree = self._refresh() if self._machine.slot else self._archive.latest
        while (needed := self._needed) is not None:
            try:
                tree = await fetcher.fetch(needed.digest, tree, lambda: self._needed is not needed)
            except Abandoned:
                continue
            except UsageError as error:  # in a background task, raising would not stop the node
                return self._node.fail(error)
            # The protocol may request a later checkpoint during either await. Installing this one
            # would then clear that request, and the replica would wait for its host forever.
            if self._needed is needed:
                await self.make_durable(tree)
            if self._needed is needed:
                break
        assert needed is not None
        self._fetcher = None
        self.progress = None
        self.fetched_bytes += fetcher.fetched_bytes
        self._events.record(
            EventKind.SNAPSHOT,
            f"installed the checkpoint of slot {needed.seq}, after fetching "
            f"{fetcher.fetched_bytes} bytes in {time.monotonic() - began:.2f} s",
        )
        self._install(tree, needed)

    def _on_piece(self, progress: SnapshotTransfer) -> None:
        self.progress = progress
        self._log_progress("fetching a checkpoint", progress.copied_bytes, progress.total_bytes)

    def _on_invalid(self, source: NodeId) -> None:
        text = f"{source} sent checkpoint data that does not match its digest, and may be faulty"
        self._events.warn(EventKind.SNAPSHOT, text)

    def _install(self, tree: InnerNode, needed: StateNeeded) -> None:
        self._needed = None
        self._state.install(tree)
        self._on_installed()
        self._node.submit(self._me, Restored(needed.request_id))
