"""A clock for the scheduler, on which work takes the time that a test says."""

import time
from typing import Self
from unittest import mock

from quorate._util import scheduling


class BusyClock:
    """Replaces the scheduler's clocks within a `with` block.

    On a simulated host, code takes no time. This clock adds the work that is reported to `work`.

    Attributes:
        busy_s: The sum of that work.
    """

    def __init__(self) -> None:
        self.busy_s = 0.0
        self._patch = mock.patch.object(scheduling, "time", self)

    def __enter__(self) -> Self:
        self._patch.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._patch.stop()

    def work(self, seconds: float) -> None:
        self.busy_s += seconds

    def monotonic(self) -> float:
        return time.monotonic() + self.busy_s

    def thread_time(self) -> float:
        return self.busy_s
