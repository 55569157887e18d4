"""A monotonic clock that keeps running while the machine is suspended, and the time of day."""

import asyncio
import time
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

_CLOCK = getattr(time, "CLOCK_BOOTTIME", getattr(time, "CLOCK_MONOTONIC", None))


def now() -> float:
    """Return the time in seconds on the boot clock.

    An event loop's clock stops while the machine is suspended, but leases keep expiring on the
    server. Suppose that a laptop renews a lock for 10 s and then sleeps for a minute, during which
    another client acquires the lock. By the loop's clock, the laptop would wake up with almost 10 s
    left, and both would act as the holder.
    """
    return time.monotonic() if _CLOCK is None else time.clock_gettime(_CLOCK)


def utc_now() -> datetime:
    """Return the date and time in UTC, according to `time.time`.

    The tests' simulated hosts replace `time.time`. `datetime.now` reads the real clock in C, so
    with that function, two runs of the same seed would differ.
    """
    return datetime.fromtimestamp(time.time(), UTC)


class Instant(NamedTuple):
    """A moment on two clocks, whose difference tells a machine that slept from code that hung.

    Sleep counts as time awake on Windows, and so does the pause of a virtual machine anywhere.

    Attributes:
        boot: The reading of `now`.
        monotonic: The reading of `time.monotonic`, which stops while the machine is asleep.
    """

    boot: float
    monotonic: float

    @classmethod
    def now(cls) -> Instant:
        """Read both clocks."""
        return cls(now(), time.monotonic())

    def awake_s(self) -> float:
        """For how long the machine has been awake since this moment."""
        # A test that freezes `time` makes `time.monotonic` jump by decades.
        return min(time.monotonic() - self.monotonic, now() - self.boot)

    def asleep_s(self) -> float:
        """For how long the machine has been asleep since this moment."""
        return now() - self.boot - self.awake_s()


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
