"""The limit on the work for one entry of the log, during which a replica answers nobody.

Work is counted, not timed, so that all replicas stop at the same command. Its unit is the time to
change one key, a few microseconds.
"""

from __future__ import annotations

from quorate.service.api.messages import KEYS_MAX

ENTRY_WORK = KEYS_MAX
CHANGES_PER_UNIT = 16
"""How many changes of the history can be scanned in one unit of work."""
BYTES_PER_UNIT = 16 << 10
"""How many bytes of values can be compared in one unit of work."""
RESULT_BYTES_PER_UNIT = 100
"""How many bytes of items in a result count as one unit. This also keeps the results of a batch
within one frame."""


class WorkLimit:
    """The work that is left. A command that begins before it is spent runs to its end."""

    def __init__(self) -> None:
        self._left = ENTRY_WORK

    @property
    def is_spent(self) -> bool:
        """Whether further work must wait for another entry."""
        return self._left <= 0

    def charge(self, work: int) -> None:
        """Count work that was done."""
        self._left -= work
