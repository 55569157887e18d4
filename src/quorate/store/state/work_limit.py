"""Limits the work for one log entry, because a replica cannot respond while it applies the entry.

Work is counted, not timed. With a time limit, a fast replica would execute a command that a slow
one rejects, and their states would diverge. One unit is the work of changing one key, which takes a
few microseconds.
"""

from quorate.store.state.rules import ENTRY_WORK


class WorkLimit:
    """Counts how much more work may be done for one log entry.

    A command that starts before the limit is reached runs to completion.
    """

    def __init__(self) -> None:
        self._left = ENTRY_WORK

    @property
    def is_spent(self) -> bool:
        """Whether further work must wait for another entry."""
        return self._left <= 0

    def charge(self, work: int) -> None:
        """Count work that was done."""
        self._left -= work
