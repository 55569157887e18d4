"""What a replica has asked of its host, which executes the batches and keeps the service's state.

The host does one thing at a time: it executes a batch, or restores a checkpoint. A checkpoint may
be asked for at any time, and then the host's answer to the earlier request no longer counts.
"""

from __future__ import annotations

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.protocols.pbft.state import Operation

LAG_PERIODS = 2
"""For how many statuses a host's replica waits for the log before it fetches a checkpoint."""
RESTORING_PERIODS = 6
"""For how many statuses a host may go on restoring a checkpoint although there is a later one."""


class Host(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The host, as its replica sees it. With the built-in service it is always ready.

    Attributes:
        turn: Numbers the requests to the host, so that a late answer is recognized.
        running: The operations that it is executing.
        restoring: Whether it has yet to get the replica's state.
        lagged: The statuses sent while the replica lacked a checkpoint and executed nothing.
    """

    turn: int = 0
    running: tuple[Operation, ...] | None = None
    restoring: bool = False
    lagged: int = 0

    def execute(self, operations: tuple[Operation, ...]) -> Self:
        """Note that the host is asked to execute a batch."""
        return replace(self, turn=self.turn + 1, running=operations)

    def restore(self) -> Self:
        """Note that the host is asked to restore a checkpoint, and to drop what it is doing."""
        return type(self)(self.turn + 1, restoring=True)

    def done(self) -> Self:
        """Note that the host has the replica's state, and nothing to do."""
        return type(self)(self.turn)

    def executed(self) -> Self:
        """Note that a batch is executed."""
        return replace(self, running=None, lagged=0)

    def after_period(self, is_behind: bool) -> Self:
        """Note whether the replica lacks a checkpoint as it sends a status."""
        return replace(self, lagged=self.lagged + 1 if is_behind and self.running is None else 0)

    def is_current(self, turn: int) -> bool:
        """Return whether an answer is to the latest request."""
        return turn == self.turn

    def is_ready(self) -> bool:
        """Return whether the host has the state, and has answered the last batch."""
        return self.running is None and not self.restoring

    def is_stuck(self) -> bool:
        """Return whether the log, or the current transfer, has had enough time to catch up."""
        return self.lagged >= (RESTORING_PERIODS if self.restoring else LAG_PERIODS)
