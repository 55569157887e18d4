"""The messages by which replicas and backups fetch the state of a PBFT cluster, piece by piece."""

from __future__ import annotations

from quorate.kernel import Message

PATHS_MAX = 512
"""The most pieces that one request asks for."""


class FetchPieces(Message, frozen=True):
    """Asks for the pieces at some paths in the tree whose digest is `root`."""

    id: int
    root: bytes
    paths: tuple[bytes, ...]


class Pieces(Message, frozen=True):
    """The first of the pieces that were asked for; none if the tree or the budget is gone."""

    id: int
    pieces: tuple[bytes, ...]
