"""Exponential backoff between attempts."""

from __future__ import annotations

import asyncio
import random


class Backoff:
    """Pauses that grow by `factor` from `first_s` to `max_s`.

    With `jitter`, each is shortened by up to half, so that processes do not retry in step.
    """

    def __init__(
        self, first_s: float, max_s: float, *, factor: float = 2.0, jitter: bool = True
    ) -> None:
        self._first_s = first_s
        self._max_s = max_s
        self._factor = factor
        self._jitter = jitter
        self._next_s = first_s

    def reset(self) -> None:
        """Start again with the shortest pause."""
        self._next_s = self._first_s

    async def wait(self) -> None:
        """Sleep until the next attempt."""
        pause_s = self._next_s
        self._next_s = min(self._factor * pause_s, self._max_s)
        if self._jitter:
            pause_s *= random.uniform(0.5, 1)
        await asyncio.sleep(pause_s)
