"""Exponential backoff between attempts."""

import asyncio
import random

EXPONENT_MAX = 1000
"""A higher power of two would overflow a float."""


class Backoff:
    """Retry delays that grow by `factor` from `first_s` to `max_s`.

    Each delay is multiplied by a random number in the range `jitter`, so that processes do not
    retry in lockstep. The number comes from the `random` module, which a simulated host seeds.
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

    def delay_s(self, retries: int) -> float:
        """Return the delay after this many retries, for a caller that counts them itself."""
        delay_s = min(self._first_s * self._factor ** min(retries, EXPONENT_MAX), self._max_s)
        return delay_s * random.uniform(*self._jitter) if self._jitter else delay_s

    def next_delay_s(self) -> float:
        """Count a failed attempt, and return the delay before the next one."""
        self._retries += 1
        return self.delay_s(self._retries - 1)

    async def wait(self) -> None:
        """Count a failed attempt, and sleep until the next one."""
        await asyncio.sleep(self.next_delay_s())

    def reset(self) -> None:
        """Start again with the shortest delay."""
        self._retries = 0
