"""The messages by which replicas and backups fetch the state of a PBFT cluster, piece by piece."""

from quorate.kernel import Message

PATHS_MAX = 512
"""The maximum number of pieces in one request. A piece is an encoded node of the Merkle tree."""
REQUESTS_MAX = 8
"""The maximum number of one peer's requests that wait at a replica."""


class FetchPieces(Message, frozen=True):
    """Asks for the pieces at some paths in the tree whose digest is `root`."""

    id: int
    root: bytes
    paths: tuple[bytes, ...]


class Pieces(Message, frozen=True):
    """A prefix of the requested pieces; empty if the tree is gone or the peer's budget is spent.

    The sender lets `requests_max` requests of the receiver wait. A further one replaces the oldest.
    """

    id: int
    pieces: tuple[bytes, ...]
    requests_max: int = 1
