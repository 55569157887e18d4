"""The clocks of a simulated host, which can drift and jump."""

import random
from collections.abc import Callable

from support.simulator.host_os import Machine

BOOT_S = 1_700_000_000.0


class HostClocks:
    """The clocks of a host. Created by its host, as `Host.clocks`.

    Timers follow the monotonic clock.
    """

    def __init__(self, machine: Machine, draw: random.Random, wake: Callable[[], None]) -> None:
        self._machine = machine
        self._wake = wake
        self._rate = 1.0
        self._since = 0.0
        self._monotonic = draw.uniform(10, 100_000)  # hosts were not booted at the same time
        self._wall = BOOT_S + draw.uniform(-0.1, 0.1) - self._monotonic

    def monotonic(self) -> float:
        """Read the clock that `time.monotonic` shows to programs on this host.

        Returns:
            Seconds since an arbitrary start. The value never decreases.
        """
        return self._monotonic + (self._machine.now - self._since) * self._rate

    def wall(self) -> float:
        """Read the clock that `time.time` shows to programs on this host.

        Returns:
            Seconds since the epoch.
        """
        return self._wall + self.monotonic()

    def virtual_time(self, monotonic: float) -> float:
        """Convert a reading of the monotonic clock to the time of the world.

        Args:
            monotonic: The reading, in seconds.

        Returns:
            The value of `World.now` at which the clock shows that reading, assuming that the clock
            keeps its current rate.
        """
        return self._since + (monotonic - self._monotonic) / self._rate

    def drift(self, rate: float) -> None:
        """Make both clocks run fast or slow from now on.

        Args:
            rate: How many seconds the clocks advance in each second of virtual time. A rate of 1
                ends the drift.
        """
        # The time of an idle host lags behind the time of the simulation.
        self._machine.now = max(self._machine.now, self._machine.queue.now)
        self._monotonic = self.monotonic()
        self._since = self._machine.now
        self._rate = rate
        self._wake()  # the host's timers are now due at other virtual times

    def jump(self, seconds: float) -> None:
        """Move the time of day. The monotonic clock does not jump.

        Args:
            seconds: How far to move the clock forward. A negative number moves it back.
        """
        self._wall += seconds
