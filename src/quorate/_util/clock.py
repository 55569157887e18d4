"""A monotonic clock that keeps running while the machine is suspended."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path

_CLOCK = getattr(time, "CLOCK_BOOTTIME", getattr(time, "CLOCK_MONOTONIC", None))


def now() -> float:
    """Return the time in seconds on the boot clock.

    An event loop's clock stops while the machine is suspended, but leases keep expiring on the
    server. Suppose that a laptop renews a lock for 10 s and then sleeps for a minute, during which
    another client acquires the lock. By the loop's clock, the laptop would wake up with almost 10 s
    left, and both would act as the holder.
    """
    return time.monotonic() if _CLOCK is None else time.clock_gettime(_CLOCK)


def boot_id() -> str | None:
    """Identify the boot clock: processes with the same id can compare their readings of `now`.

    Returns None on systems other than Linux, which do not provide such an id.
    """
    if _CLOCK is None:  # on Windows, any user could create the file below
        return None
    try:
        boot = Path("/proc/sys/kernel/random/boot_id").read_text()
        offsets = Path("/proc/self/timens_offsets")  # a container may have a shifted clock
        return boot + offsets.read_text() if offsets.exists() else boot
    except OSError:
        return None


def use_boot_clock(loop: asyncio.AbstractEventLoop) -> None:
    """Make `now` the clock of an event loop, so that it runs even if a test freezes `time`."""
    loop.time = now  # type: ignore[method-assign]
