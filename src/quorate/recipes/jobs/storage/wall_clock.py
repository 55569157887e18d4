"""The time of day for scheduled jobs, checked against the clocks of the replicas."""

import asyncio
import math
import time
from statistics import median_low

from quorate.recipes.keys.core import ClientCore

SLEEP_MAX_S = 30.0
"""The longest sleep of a waiting process: then it checks whether its clock was set."""
TOLERANCE_S = 1.0
"""Clocks that differ by less count as equal."""
RESPONSE_TIMEOUT_S = 0.5
AGREEMENT_TTL_S = 3600.0
"""How long a comparison is reused if all clocks agreed. A clock that is not synchronized drifts by
up to about 100 ppm, which is 0.4 s in that time."""
DISAGREEMENT_TTL_S = 60.0
"""How long a comparison is reused if a clock was wrong. NTP may be slewing that clock, so a
correction is soon stale."""


class WallClock:
    """This host's clock, corrected if it disagrees with most replicas."""

    def __init__(self, core: ClientCore) -> None:
        self._core = core
        self._ahead_s = 0.0
        self._monotonic_offset_s = 0.0  # changes only when the host's clock is set
        self._expires_at = -math.inf  # of the last comparison, on the monotonic clock
        self._comparison: asyncio.Task[None] | None = None

    def now(self) -> float:
        """Seconds since 1970."""
        if self._was_set():
            self._ahead_s = 0.0
            self._expires_at = -math.inf  # the correction is lost, even if the clock is set back
        return time.time() - self._ahead_s

    async def synchronize(self, *, force: bool = False) -> None:
        """Compare this host's clock with those of the replicas.

        A comparison opens a connection to every replica, because any single one may have the wrong
        time or, under PBFT, lie about it. So concurrent calls share one comparison. Its result is
        reused until it expires, this host's clock is set, or a caller passes `force`.
        """
        if not force and time.monotonic() < self._expires_at and not self._was_set():
            return
        loop = asyncio.get_running_loop()
        comparison = self._comparison
        if comparison is None or comparison.done() or comparison.get_loop() is not loop:
            comparison = self._comparison = loop.create_task(self._compare())
        await asyncio.shield(comparison)

    async def sleep_until(self, moment: float) -> None:
        """Return at `moment`, or earlier if this host's clock was set."""
        while (remaining_s := moment - self.now()) > 0:
            await asyncio.sleep(min(remaining_s, SLEEP_MAX_S))
            if self._was_set():
                return await self.synchronize()

    def _was_set(self) -> bool:
        """Whether this host's clock was set since the last comparison."""
        return abs(time.time() - time.monotonic() - self._monotonic_offset_s) > TOLERANCE_S

    async def _compare(self) -> None:
        readings = await self._core.target.clocks(RESPONSE_TIMEOUT_S)
        if not readings:
            return  # keep the result of the last comparison
        here = time.time()
        ahead_s = here - median_low([here, *readings])
        self._ahead_s = ahead_s if abs(ahead_s) > TOLERANCE_S else 0.0
        self._monotonic_offset_s = here - time.monotonic()
        agree = all(abs(here - reading) <= TOLERANCE_S for reading in readings)
        self._expires_at = time.monotonic() + (AGREEMENT_TTL_S if agree else DISAGREEMENT_TTL_S)
