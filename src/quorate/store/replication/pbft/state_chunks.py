"""Serves checkpoints in chunks: to replicas that have fallen behind, and to clients for backups.

Each response is a chunk of *pieces*, the encoded nodes of a Merkle tree (see `merkle`).

The server handles one request of each peer at a time, and waits after each response. Only a few
further requests are kept until then. Each peer also has a budget of bytes, which suffices to copy
the store twice and to follow its changes. Beyond that the budget refills only slowly, so a faulty
replica cannot have the store sent again and again.
"""

import asyncio
import time
from collections import deque
from collections.abc import Callable, Collection

from quorate.kernel import Message, NodeId
from quorate.store.api.pbft.state_chunk_messages import PATHS_MAX, REQUESTS_MAX, FetchPieces, Pieces
from quorate.store.replication.pbft.archive import Archive
from quorate.store.replication.pbft.merkle import DEPTH_MAX, DIGEST_BYTES, InnerNode, node_at

RESPONSE_BYTES = 256 << 10
"""The size of a response beyond which no further piece is added."""
BYTES_PER_S = 64 << 20
DELAY_FACTOR = 3
DELAY_S_MAX = 0.25
"""The maximum delay after a response.

The delay is the sum of two terms: the size of the response divided by BYTES_PER_S, and DELAY_FACTOR
times the time that it took to build the response.
"""
REQUEST_BYTES = 4 << 10
"""The bytes that each request takes from a peer's budget, besides the size of the response."""
BUDGET_STORES = 2
BUDGET_BYTES_MIN = 16 << 20
"""A full budget is BUDGET_STORES times the size of the store, plus BUDGET_BYTES_MIN."""
REFILL_S = 600.0
"""How long an empty budget takes to fill while the store does not change."""
PATH_BYTES = 2 << 10
"""A generous average for the size of the branches above one changed record."""
PINNED_S = 60.0
"""How long a checkpoint is kept for a peer after its last request."""
BACKUPS_MAX = 4
"""The maximum number of concurrent backups. A further one aborts the oldest."""


class _Reader:
    """A peer that fetches pieces."""

    def __init__(self, pinned: InnerNode | None = None) -> None:
        self.pinned = pinned  # the tree that it reads, which the archive may have dropped
        self.spent_bytes = 0.0
        self.requested_s = time.monotonic()
        self.waiting = deque[FetchPieces](maxlen=REQUESTS_MAX)
        self.delay: asyncio.TimerHandle | None = None


class PieceServer:
    """Serves the requests for pieces.

    Args:
        replicas: The peers that may read any checkpoint.
        archive: The checkpoints.
        tell: Sends a message to a peer.

    Attributes:
        sent_bytes: The size of all pieces that were sent.
    """

    def __init__(
        self,
        replicas: Collection[NodeId],
        archive: Archive,
        tell: Callable[[NodeId, Message], None],
    ) -> None:
        self.sent_bytes = 0
        self._archive = archive
        self._tell = tell
        self._replicas = {replica: _Reader() for replica in replicas}
        self._clients: dict[NodeId, _Reader] = {}

    def stop(self) -> None:
        """Drop the requests that are waiting for a delay to end."""
        for reader in (*self._replicas.values(), *self._clients.values()):
            if reader.delay is not None:
                reader.delay.cancel()

    def offer(self, client: NodeId, tree: InnerNode) -> None:
        """Let a client read one tree, for a backup."""
        self._clients.pop(client, None)
        self._clients[client] = _Reader(tree)
        if len(self._clients) > BACKUPS_MAX:
            del self._clients[next(iter(self._clients))]

    def note_checkpoint(self, records: int, size_bytes: int) -> None:
        """Refill each replica's budget by enough to fetch the changes of a new checkpoint.

        Also drop the trees that were kept for peers which have stopped sending requests.
        """
        expired_s = time.monotonic() - PINNED_S
        for reader in self._replicas.values():
            reader.spent_bytes = max(reader.spent_bytes - size_bytes - records * PATH_BYTES, 0)
            if reader.requested_s < expired_s:
                reader.pinned = None
        self._clients = {
            name: reader
            for name, reader in self._clients.items()
            if reader.requested_s >= expired_s
        }

    def on_request(self, peer: NodeId, request: FetchPieces) -> None:
        """Respond now or in turn, unless too many later requests arrive before then."""
        reader = self._replicas.get(peer) or self._clients.get(peer)
        if reader is None:
            return self._tell(peer, Pieces(request.id, ()))
        # A faulty peer could otherwise make each waiting request as large as a frame.
        paths = request.paths[:PATHS_MAX]
        if len(request.root) > DIGEST_BYTES or max(map(len, paths), default=0) > DEPTH_MAX:
            paths = ()
        reader.waiting.append(FetchPieces(request.id, request.root[:DIGEST_BYTES], paths))
        if reader.delay is None:
            self._respond(peer, reader)

    def _respond(self, peer: NodeId, reader: _Reader) -> None:
        reader.delay = None
        if not reader.waiting:
            return
        request = reader.waiting.popleft()
        began = time.monotonic()
        if peer in self._replicas:
            reader.pinned = self._archive.find(request.root) or reader.pinned
        tree = reader.pinned
        budget = BUDGET_STORES * (tree or self._archive.latest).size_bytes + BUDGET_BYTES_MIN
        refilled = budget * (began - reader.requested_s) / REFILL_S
        reader.spent_bytes = max(reader.spent_bytes - refilled, 0)
        reader.requested_s = began
        pieces: tuple[bytes, ...] = ()
        if tree and tree.digest == request.root and self.may_send(reader.spent_bytes, budget):
            pieces = self.read(tree, request.paths)
            reader.spent_bytes += REQUEST_BYTES
        self._tell(peer, Pieces(request.id, pieces, REQUESTS_MAX))
        size = sum(map(len, pieces))
        reader.spent_bytes += size
        self.sent_bytes += size
        delay_s = (REQUEST_BYTES + size) / BYTES_PER_S + DELAY_FACTOR * (time.monotonic() - began)
        loop = asyncio.get_running_loop()
        reader.delay = loop.call_later(min(delay_s, DELAY_S_MAX), self._respond, peer, reader)

    def may_send(self, spent_bytes: float, budget_bytes: int) -> bool:
        """Return whether a peer has some of its budget left, and so may be sent more pieces."""
        return spent_bytes < budget_bytes

    def read(self, tree: InnerNode, paths: tuple[bytes, ...]) -> tuple[bytes, ...]:
        """Return the pieces at the requested paths in order, until the response is full."""
        pieces = []
        size = 0
        for path in paths:
            node = node_at(tree, path)
            if node is None or size > RESPONSE_BYTES:
                break
            pieces.append(node.piece())
            size += len(pieces[-1])
        return tuple(pieces)
