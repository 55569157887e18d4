"""Fetches a Merkle tree with a known digest from replicas, some of which may be faulty.

The fetcher descends from the root, and only into nodes that it does not have. Each piece is checked
against the digest in its parent, so no source needs to be trusted.

Each request goes to the source on which the fetcher has spent the least time so far. An invalid or
missing response counts as a very slow response. This spreads the load, and a source that is slow on
purpose cannot take up more of the fetcher's time than any other source.
Several requests are in flight as long as the responses show that the links have room for them.
"""

import asyncio
import secrets
import time
from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import NamedTuple

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.transfer_window import Departure, TransferWindow
from quorate.errors import UsageError
from quorate.kernel import NodeId
from quorate.store.api.pbft.state_chunk_messages import PATHS_MAX, REQUESTS_MAX, FetchPieces, Pieces
from quorate.store.api.status_report import SnapshotTransfer
from quorate.store.replication.pbft import merkle
from quorate.store.replication.pbft.merkle import InnerNode, Node
from quorate.store.replication.pbft.state_tree import read_record

TIMEOUT_S = 1.0
TIMEOUT_S_MAX = 30.0
"""The timeout for a response. It doubles whenever all sources have failed."""
PENALTY_S = 5.0
"""The time that a source is charged for an invalid or missing response."""
REQUEST_S = 0.001
"""The time that a source is charged for each request, in addition to the time that it took."""
LEAD_S = 0.25
"""While the source with the least time is busy, another one is asked only up to this much more."""
RETRY_S = 0.2


class Abandoned(Exception):
    """Too many sources have failed, and the tree is no longer wanted."""


class _Wanted(NamedTuple):
    """A node to fetch, and the node at the same path in the local tree."""

    path: bytes
    digest: bytes
    present: Node | None
    parent: _Branch | None


@dataclass(slots=True)
class _Branch:
    """A branch that has arrived, and how many of its children are still incomplete."""

    node: _Wanted
    digests: list[bytes]
    incomplete: int


class _Request(NamedTuple):
    """A request in flight."""

    wanted: list[_Wanted]
    departure: Departure
    response: asyncio.Future[Pieces]


class _Source:
    """A replica that is asked for pieces."""

    def __init__(self) -> None:
        self.cost_s = 0.0
        self.requests: dict[int, _Request] = {}  # by id
        self.requests_max = 1  # until it says that it lets more wait
        self.paths_max = PATHS_MAX
        self.awaited_since = 0.0  # its next response
        self.window = TransferWindow()

    @property
    def has_room(self) -> bool:
        """Whether it may be sent a further request."""
        return len(self.requests) < min(self.window.parts, self.requests_max)

    def end_wait(self) -> None:
        """Charge the time since its latest response, or since it was idle."""
        now = time.monotonic()
        self.cost_s += REQUEST_S + now - self.awaited_since
        self.awaited_since = now

    def adapt(self, request: _Request, response: Pieces) -> None:
        """Adapt the number and the size of its requests to a valid response."""
        count = len(response.pieces)
        self.window.arrive(request.departure, sum(map(len, response.pieces)))
        self.requests_max = min(max(response.requests_max, 1), REQUESTS_MAX)
        # A response has room for only a few large records. If one request named them all, there
        # would be nothing left to request beside it.
        is_cut = count < len(request.wanted)
        self.paths_max = count if is_cut else min(max(self.paths_max, 2 * count), PATHS_MAX)


class Fetcher:
    """Fetches one tree after another. The pieces of an abandoned tree are used for the next.

    Args:
        sources: The replicas to ask.
        faults: How many of them may be faulty.
        tell: Sends a message to one of them.
        on_piece: Called with the progress after each response.
        on_invalid: Called with a source that has sent a piece with the wrong digest.

    Attributes:
        fetched_bytes: The total size of the valid pieces that have arrived.
    """

    def __init__(
        self,
        sources: Collection[NodeId],
        faults: int,
        tell: Callable[[NodeId, FetchPieces], None],
        on_piece: Callable[[SnapshotTransfer], None],
        on_invalid: Callable[[NodeId], None],
    ) -> None:
        self.fetched_bytes = 0
        self._faults = faults
        self._tell = tell
        self._on_piece = on_piece
        self._on_invalid = on_invalid
        self._sources = {name: _Source() for name in sorted(sources)}
        self._failing: set[NodeId] = set()  # the sources whose last request for this tree failed
        self._late: set[NodeId] = set()  # the sources that have exceeded the present timeout
        self._timeout_s = TIMEOUT_S
        self._known: dict[bytes, Node] = {}  # complete nodes, by digest
        # The last is requested first, so that few branches wait for their children at any time.
        self._wanted: list[_Wanted] = []
        self._root = b""
        self._is_obsolete: Callable[[], bool] = lambda: False
        self._done_bytes = 0
        self._total_bytes = 0

    def on_pieces(self, source: NodeId, response: Pieces) -> None:
        """Handle a response. An unexpected one is dropped."""
        request = (
            self._sources[source].requests.get(response.id) if source in self._sources else None
        )
        if request is not None and not request.response.done():
            request.response.set_result(response)

    async def fetch(
        self, root: bytes, present: InnerNode, is_obsolete: Callable[[], bool]
    ) -> InnerNode:
        """Fetch the tree with the digest `root`, reusing the nodes of the local tree `present`.

        Raises:
            Abandoned: If a correct source has failed to supply it, and `is_obsolete()` is true.
        """
        self._root = root
        self._is_obsolete = is_obsolete
        self._failing.clear()
        self._done_bytes = 0
        self._known[present.digest] = present
        self._wanted = []
        self._want([_Wanted(b"", root, present, None)])
        try:
            while root not in self._known:
                self._send_requests()
                await self._receive()
        finally:
            for source in self._sources.values():
                source.requests.clear()
        tree = self._known[root]
        assert isinstance(tree, InnerNode)
        self._known = {}  # the caller has them in the tree
        return tree

    def _want(self, nodes: list[_Wanted]) -> None:
        """Queue those of some nodes that are not known yet."""
        for node in reversed(nodes):
            if (known := self._known.get(node.digest)) is None:
                self._wanted.append(node)
            else:
                self._done_bytes += known.size_bytes
                self._complete(node, known)

    def _add(self, node: _Wanted, piece: bytes) -> None:
        """Add a verified piece to the tree, and queue its children."""
        if piece[0] != merkle.BRANCH_TAG:
            return self._complete(node, _read_certified(piece, node.digest))
        size, digests = merkle.read_branch(piece)
        if not node.path:  # the root
            self._total_bytes = size
        if not digests:
            return self._complete(node, merkle.EMPTY)
        present = () if node.present is None else node.present.children
        # A record shifts within its bucket, and moves down in a split, so it is found by digest.
        self._known.update((child.digest, child) for child in present)
        branch = _Branch(node, digests, len(digests))
        children = [
            _Wanted(
                b"%b%c" % (node.path, index),
                digest,
                present[index] if index < len(present) else None,
                branch,
            )
            for index, digest in enumerate(digests)
        ]
        self._want(children)

    def _complete(self, wanted: _Wanted, node: Node) -> None:
        """Keep a node that has all its descendants, and build its parent if that was the last."""
        known, parent = self._known, wanted.parent
        known[wanted.digest] = node
        if parent is not None:
            parent.incomplete -= 1
            if not parent.incomplete:
                self._complete(parent.node, InnerNode.of([known[it] for it in parent.digests]))

    def _send_requests(self) -> None:
        # All sources may share one narrow link, on which concurrent responses would time out. So
        # one request is in flight, and beyond that only what each window has beyond its first.
        sources = self._sources.values()
        room = 1 + sum(source.window.parts - 1 - len(source.requests) for source in sources)
        while room > 0 and self._wanted and (name := self.choose_source()) is not None:
            room -= 1
            source = self._sources[name]
            wanted = self._wanted[-source.paths_max :][::-1]
            del self._wanted[-len(wanted) :]
            if not source.requests:
                source.awaited_since = time.monotonic()
            id, response = secrets.randbits(63), asyncio.get_running_loop().create_future()
            source.requests[id] = _Request(wanted, source.window.depart(), response)
            self._tell(name, FetchPieces(id, self._root, tuple(node.path for node in wanted)))

    def choose_source(self) -> NodeId | None:
        """Return the replica to ask next, or None to wait for a response."""
        # A faulty source always has room. Without the bound, it would get a request whenever the
        # correct ones are busy, and could hold back a part of the tree each time.
        bound_s = min(source.cost_s for source in self._sources.values()) + LEAD_S
        costs_s = {
            name: source.cost_s
            for name, source in self._sources.items()
            if source.has_room and source.cost_s <= bound_s
        }
        return min(costs_s, key=costs_s.__getitem__, default=None)

    async def _receive(self) -> None:
        """Handle the next response, or the timeout of the source that has been awaited longest."""
        busy = {name: source for name, source in self._sources.items() if source.requests}
        oldest = min(busy, key=lambda name: busy[name].awaited_since)
        responses = {
            request.response: (name, id)
            for name, source in busy.items()
            for id, request in source.requests.items()
        }
        left_s = busy[oldest].awaited_since + self._timeout_s - time.monotonic()
        await asyncio.wait(responses, timeout=left_s, return_when=asyncio.FIRST_COMPLETED)
        # The source that has been awaited longest goes first. Otherwise it could be charged for the
        # time in which the responses of the others are handled.
        arrived = [place for response, place in responses.items() if response.done()]
        if not arrived:
            self._late.add(oldest)
            return await self._note_failure(oldest)
        name, id = min(arrived, key=lambda place: busy[place[0]].awaited_since)
        source, request = busy[name], busy[name].requests[id]
        response = request.response.result()
        pieces = response.pieces
        if not (pieces and self.are_valid(pieces, [node.digest for node in request.wanted])):
            if pieces:
                self._on_invalid(name)
            return await self._note_failure(name)
        del source.requests[id]
        source.end_wait()
        source.adapt(request, response)
        self._failing.discard(name)
        self._wanted += reversed(request.wanted[len(pieces) :])
        for node, piece in zip(request.wanted, pieces, strict=False):
            self._add(node, piece)
        size = sum(map(len, pieces))
        self.fetched_bytes += size
        self._done_bytes += size
        total = max(self._total_bytes, self._done_bytes)
        self._on_piece(SnapshotTransfer(name, self._done_bytes, total))

    def are_valid(self, pieces: tuple[bytes, ...], digests: list[bytes]) -> bool:
        """Return whether each piece hashes to the digest at the same index of `digests`.

        There may be fewer pieces than digests.
        """
        # The root's digest is confirmed by f + 1 replicas, and each verified piece supplies the
        # digests of its children. Without this check, one faulty source could plant any key or
        # user in a replica that catches up, or in a backup.
        if len(pieces) > len(digests):
            return False
        return list(map(merkle.digest_of, pieces)) == digests[: len(pieces)]

    async def _note_failure(self, name: NodeId) -> None:
        """Charge a source for an invalid or missing response, and take back all its requests."""
        source = self._sources[name]
        source.end_wait()
        source.cost_s += PENALTY_S * self._timeout_s / TIMEOUT_S
        for request in source.requests.values():
            self._wanted += reversed(request.wanted)
        source.requests.clear()
        source.window = TransferWindow()
        self._failing.add(name)
        # Abandon a tree only once a correct source has failed to supply it. Otherwise a faulty one
        # could restart the transfer with each new checkpoint.
        if len(self._failing) > self._faults and self._is_obsolete():
            # On a narrow link to a busy cluster, each tree is obsolete before all sources have
            # failed. If the timeout stayed too short for the link, no tree would ever arrive.
            if len(self._late) > self._faults:
                self._double_timeout()
            raise Abandoned
        if len(self._failing) == len(self._sources):
            self._failing.clear()
            self._double_timeout()
            await asyncio.sleep(RETRY_S)

    def _double_timeout(self) -> None:
        self._late.clear()
        self._timeout_s = min(2 * self._timeout_s, TIMEOUT_S_MAX)


def _read_certified(piece: bytes, digest: bytes) -> merkle.Leaf:
    """Decode the record in a piece whose digest has been verified. Raises UsageError."""
    try:
        return read_record(piece, digest)
    except DECODE_ERRORS as error:
        raise UsageError(
            f"cannot decode a checkpoint that a newer version of Quorate wrote ({error}); no data "
            "is lost: install that version here"
        ) from error
