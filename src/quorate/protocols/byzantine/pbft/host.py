"""A replica's requests to its host, which executes the batches and keeps the service's state.

The host does one thing at a time: it executes a batch, or restores a checkpoint. The replica may
request a restore at any time, and then ignores the response to its previous request.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.protocols.byzantine.pbft.state import Operation

LAG_PERIODS = 2
"""The status periods for which a replica tries to catch up from the log before it fetches a
checkpoint."""
RESTORING_PERIODS = 6
"""The status periods for which a host continues to restore a checkpoint after a later one is
known."""


class Host(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """What a replica knows about its host, the program that executes the ordered batches.

    A replica that runs the built-in counter executes batches itself, so `is_ready` is always true.

    Attributes:
        request_id: The number of the latest request to the host.
        running: The operations that the host is executing.
        restoring: Whether the host is restoring the checkpoint that is the replica's state.
        lagged: The status periods in which the replica lacked a checkpoint and executed nothing.
    """

    request_id: int = 0
    running: tuple[Operation, ...] | None = None
    restoring: bool = False
    lagged: int = 0

    def execute(self, operations: tuple[Operation, ...]) -> Self:
        """Note that the host is asked to execute a batch."""
        return replace(self, request_id=self.request_id + 1, running=operations)

    def restore(self) -> Self:
        """Note that the host is asked to restore a checkpoint, and to drop what it is doing."""
        return type(self)(self.request_id + 1, restoring=True)

    def done(self) -> Self:
        """Note that the host is idle, and that its state matches the replica's sequence number."""
        return type(self)(self.request_id)

    def executed(self) -> Self:
        """Note that a batch is executed."""
        return replace(self, running=None, lagged=0)

    def after_period(self, is_behind: bool) -> Self:
        """Count another status period of lag if the replica is behind and no batch is running.

        Otherwise, reset the count. `is_behind` says whether the replica lacks a checkpoint that
        other replicas have reached.
        """
        return replace(self, lagged=self.lagged + 1 if is_behind and self.running is None else 0)

    def is_current(self, request_id: int) -> bool:
        """Return whether a response belongs to the latest request."""
        # The replica requests checkpoint 256, and then 512. If the late response for 256 were
        # taken for that of 512, the host would execute batch 513 on the state after batch 256.
        return request_id == self.request_id

    def is_ready(self) -> bool:
        """Return whether the host can execute the next batch."""
        # During a restore, the replica's sequence number is already that of the checkpoint while
        # the host still has its old state. The next batch would be executed on that old state.
        return self.running is None and not self.restoring

    def is_stuck(self) -> bool:
        """Return whether the replica has lagged for so long that it should fetch a checkpoint.

        The limit is longer if the host is already restoring a checkpoint.
        """
        return self.lagged >= (RESTORING_PERIODS if self.restoring else LAG_PERIODS)
