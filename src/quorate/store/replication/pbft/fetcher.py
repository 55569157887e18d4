"""Fetches a Merkle tree with a known digest from replicas, some of which may be faulty.

The fetcher descends from the root, and only into nodes that it does not have. Each piece is checked
against the digest in its parent, so no source needs to be trusted.

Each request goes to the source on which the fetcher has spent the least time so far. An invalid or
missing response counts as a very slow response. This spreads the load, and a source that is slow on
purpose cannot take up more of the fetcher's time than any other source.
"""

import asyncio
import secrets
import time
from collections.abc import Callable, Collection
from typing import NamedTuple

from quorate._util.decoding import DECODE_ERRORS
from quorate.errors import UsageError
from quorate.kernel import NodeId
from quorate.store.api.pbft.state_chunk_messages import PATHS_MAX, FetchPieces, Pieces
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
RETRY_S = 0.2


class Abandoned(Exception):
    """Too many sources have failed, and the tree is no longer wanted."""


class _Wanted(NamedTuple):
    """A node to fetch, and the node at the same path in the local tree."""

    path: bytes
    digest: bytes
    present: Node | None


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
        self._cost_s = dict.fromkeys(sorted(sources), 0.0)
        self._failing: set[NodeId] = set()  # the sources whose last request for this tree failed
        self._timeout_s = TIMEOUT_S
        self._known: dict[bytes, Node] = {}  # complete nodes, by digest
        self._awaited: dict[tuple[NodeId, int], asyncio.Future[Pieces]] = {}
        self._root = b""
        self._is_obsolete: Callable[[], bool] = lambda: False
        self._done_bytes = 0
        self._total_bytes = 0

    def on_pieces(self, source: NodeId, response: Pieces) -> None:
        """Handle a response. An unexpected one is dropped."""
        awaited = self._awaited.get((source, response.id))
        if awaited is not None and not awaited.done():
            awaited.set_result(response)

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
        await self._complete([_Wanted(b"", root, present)])
        tree = self._known[root]
        assert isinstance(tree, InnerNode)
        self._known = {}  # the caller has them in the tree
        return tree

    async def _complete(self, wanted: list[_Wanted]) -> None:
        """Fetch the wanted nodes and all their descendants.

        The order is depth first, so that few nodes are waiting for their children at any time.
        """
        known = self._known
        self._done_bytes += sum(
            known[reference.digest].size_bytes for reference in wanted if reference.digest in known
        )
        missing = [reference for reference in wanted if reference.digest not in known]
        while missing:
            pieces = await self._request(missing[:PATHS_MAX])
            branches = {}
            children: list[_Wanted] = []
            for node, piece in zip(missing, pieces, strict=False):
                if piece[0] == merkle.BRANCH_TAG:
                    size, digests = merkle.read_branch(piece)
                    if not node.path:  # the root
                        self._total_bytes = size
                    branches[node.digest] = digests
                    children += self._children(node, digests)
                else:
                    known[node.digest] = _read_certified(piece, node.digest)
            del missing[: len(pieces)]
            await self._complete(children)
            for digest, digests in branches.items():
                known[digest] = InnerNode.of([known[child] for child in digests])

    def _children(self, parent: _Wanted, digests: list[bytes]) -> list[_Wanted]:
        present = () if parent.present is None else parent.present.children
        # A record shifts within its bucket, and moves down in a split, so it is found by digest.
        self._known.update((node.digest, node) for node in present)
        return [
            _Wanted(
                b"%b%c" % (parent.path, index),
                digest,
                present[index] if index < len(present) else None,
            )
            for index, digest in enumerate(digests)
        ]

    async def _request(self, wanted: list[_Wanted]) -> tuple[bytes, ...]:
        """Fetch and verify the pieces of the first nodes in `wanted`. Return at least one piece."""
        while True:
            source = self.choose_source()
            began = time.monotonic()
            pieces = await self._ask(source, tuple(reference.path for reference in wanted))
            self._cost_s[source] += REQUEST_S + time.monotonic() - began
            if pieces and self.are_valid(pieces, [reference.digest for reference in wanted]):
                self._failing.discard(source)
                size = sum(map(len, pieces))
                self.fetched_bytes += size
                self._done_bytes += size
                total = max(self._total_bytes, self._done_bytes)
                self._on_piece(SnapshotTransfer(source, self._done_bytes, total))
                return pieces
            if pieces:
                self._on_invalid(source)
            await self._note_failure(source)

    def choose_source(self) -> NodeId:
        """Return the replica to ask next."""
        return min(self._cost_s, key=self._cost_s.__getitem__)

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

    async def _ask(self, source: NodeId, paths: tuple[bytes, ...]) -> tuple[bytes, ...]:
        request = FetchPieces(secrets.randbits(63), self._root, paths)
        response: asyncio.Future[Pieces] = asyncio.get_running_loop().create_future()
        self._awaited = {(source, request.id): response}
        self._tell(source, request)
        try:
            async with asyncio.timeout(self._timeout_s):
                return (await response).pieces
        except TimeoutError:
            return ()

    async def _note_failure(self, source: NodeId) -> None:
        self._cost_s[source] += PENALTY_S * self._timeout_s / TIMEOUT_S
        self._failing.add(source)
        # Abandon a tree only once a correct source has failed to supply it. Otherwise a faulty one
        # could restart the transfer with each new checkpoint.
        if len(self._failing) > self._faults and self._is_obsolete():
            raise Abandoned
        if len(self._failing) == len(self._cost_s):
            self._failing.clear()
            self._timeout_s = min(2 * self._timeout_s, TIMEOUT_S_MAX)
            await asyncio.sleep(RETRY_S)


def _read_certified(piece: bytes, digest: bytes) -> merkle.Leaf:
    """Decode the record in a piece whose digest has been verified. Raises UsageError."""
    try:
        return read_record(piece, digest)
    except DECODE_ERRORS as error:
        raise UsageError(
            f"cannot decode a checkpoint that a newer version of Quorate wrote ({error}); no data "
            "is lost: install that version here"
        ) from error
