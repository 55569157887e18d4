"""A monotonic clock that keeps running while the machine is suspended."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path

_CLOCK = getattr(time, "CLOCK_BOOTTIME", getattr(time, "CLOCK_MONOTONIC", None))


def now() -> float:
    """Return the time in seconds on the boot clock.

    Leases expire while their holder's machine is suspended. The clock of an event loop stops then,
    so it cannot tell whether a lease is still valid.
    """
    return time.monotonic() if _CLOCK is None else time.clock_gettime(_CLOCK)


def boot_id() -> str | None:
    """Identify the boot clock: processes with the same id can compare their readings of `now`.

    Returns None if the system does not tell, as only Linux does.
    """
    try:
        boot = Path("/proc/sys/kernel/random/boot_id").read_text()
        offsets = Path("/proc/self/timens_offsets")  # a container may have a shifted clock
        return boot + offsets.read_text() if offsets.exists() else boot
    except OSError:
        return None


def use_boot_clock(loop: asyncio.AbstractEventLoop) -> None:
    """Make `now` the clock of an event loop, so that it runs even if a test freezes `time`."""
    loop.time = now  # type: ignore[method-assign]
