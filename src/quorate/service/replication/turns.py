"""Limits how long a replica answers clients before it listens to others again."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable

TURN_S = 0.02
"""How long answers may take up the event loop; less than the time between two heartbeats."""

AGAIN_S = 0.005
"""The pause before trying again to send to clients that had stopped reading."""


class Turn:
    """The time for answers in one turn of the event loop. Further answers wait for the next."""

    def __init__(self) -> None:
        self._until: float | None = None

    @property
    def is_over(self) -> bool:
        """Whether the time for answers is used up. Always False when first asked in a turn."""
        if self._until is None:
            self._until = time.monotonic() + TURN_S
            asyncio.get_running_loop().call_soon(self._end)
            return False
        return time.monotonic() >= self._until

    def go_on(self, work: Callable[[], None]) -> asyncio.TimerHandle:
        """Call `work` in the next turn if this one is over; otherwise a little later, when clients
        may have read more."""
        pause_s = 0 if self.is_over else AGAIN_S
        return asyncio.get_running_loop().call_later(pause_s, work)

    def _end(self) -> None:
        self._until = None
