"""The notice by which a replica of a PBFT cluster tells a client about its load."""

from quorate.kernel import Message


class ReplicaBusy(Message, frozen=True):
    """Replica → client: requests have recently had to wait for this replica's processor."""
