"""Exponential backoff between attempts."""

from __future__ import annotations

import asyncio
import random

EXPONENT_MAX = 1000
"""A higher power of two would overflow a float."""


class Backoff:
    """Pauses that grow by `factor` from `first_s` to `max_s`.

    Each is multiplied by a random number in the range `jitter`, so that processes do not retry in
    step. It comes from the module `random`, which a simulated host seeds.
    """

    def __init__(
        self,
        first_s: float,
        max_s: float,
        *,
        factor: float = 2.0,
        jitter: tuple[float, float] | None = (0.5, 1.0),
    ) -> None:
        self._first_s = first_s
        self._max_s = max_s
        self._factor = factor
        self._jitter = jitter
        self._retries = 0

    def pause_s(self, retries: int) -> float:
        """The pause after so many earlier ones, for a caller that keeps the count itself."""
        pause_s = min(self._first_s * self._factor ** min(retries, EXPONENT_MAX), self._max_s)
        return pause_s * random.uniform(*self._jitter) if self._jitter else pause_s

    def next_pause_s(self) -> float:
        """Count a failed attempt, and return the pause that follows it."""
        self._retries += 1
        return self.pause_s(self._retries - 1)

    async def wait(self) -> None:
        """Count a failed attempt, and sleep until the next one."""
        await asyncio.sleep(self.next_pause_s())

    def reset(self) -> None:
        """Start again with the shortest pause."""
        self._retries = 0
