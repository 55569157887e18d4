"""A monotonic clock that keeps running while the machine is suspended."""

from __future__ import annotations

import asyncio
import time

_CLOCK = getattr(time, "CLOCK_BOOTTIME", getattr(time, "CLOCK_MONOTONIC", None))


def now() -> float:
    """Return the time in seconds on the boot clock.

    Leases expire while their holder's machine is suspended. The clock of an event loop stops then,
    so it cannot tell whether a lease is still valid.
    """
    return time.monotonic() if _CLOCK is None else time.clock_gettime(_CLOCK)


def use_boot_clock(loop: asyncio.AbstractEventLoop) -> None:
    """Make `now` the clock of an event loop, so that it runs even if a test freezes `time`."""
    loop.time = now  # type: ignore[method-assign]
