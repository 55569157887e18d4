"""Virtual time: the queue of everything that is due in a simulation, and the log of its events."""

import heapq
import itertools
import random
import re
import zlib
from collections.abc import Callable
from typing import Any, NamedTuple

from quorate.errors import QuorateError

__tracebackhide__ = True  # pytest shows the user's code only


class SimulationError(QuorateError):
    """A program on a simulated host failed."""


class BypassWarning(UserWarning):
    """A run passed, but a program did something that the simulation does not control."""


class WorldEvent(NamedTuple):
    """Something that happened to a host, or that one of its programs logged.

    Attributes:
        at_s: The virtual time, in seconds.
        host: The name of the host.
        what: A line of text.
    """

    at_s: float
    host: str
    what: str

    def __str__(self) -> str:
        return f"{self.at_s:10.4f} s  {self.host:8} {self.what}"


class EventQueue:
    """The virtual clock, and the calls scheduled on it. `seed` determines all random choices."""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.now = 0.0
        self.draw = random.Random(f"{seed} network")
        self.events: list[WorldEvent] = []
        self.bypasses: dict[str, None] = {}  # used as an ordered set
        self.current: Any = None  # the process whose program is running
        self.leftover_files: set[int] = set()  # the descriptors to close when the run ends
        self.error: SimulationError | None = None
        self._entries: list[tuple[float, int, Callable[..., object], tuple[Any, ...]]] = []
        self._order = itertools.count()
        self.trail = 0  # a checksum of the times at which event loops ran
        self._data_sum = 0  # a checksum of all data sent
        self.limit_s = 0.0

    def note(self, host: str, what: str) -> None:
        """Record an event of a host at the current time."""
        self.events.append(WorldEvent(self.now, host, what))

    def note_bypass(self, host: str, what: str) -> None:
        """Record, once, that a program bypassed the simulation."""
        if what not in self.bypasses:
            self.bypasses[what] = None
            self.note(host, f"bypasses the simulation: {what}")

    def digest(self) -> str:
        """Return a checksum of the run's steps, which shows whether two runs were the same."""
        text = f"{self.now!r} {self.trail} {self._data_sum} {next(self._order)} {len(self.events)}"
        return f"{zlib.crc32(text.encode()):08x}"

    def at(self, when: float, call: Callable[..., object], *args: Any) -> None:
        """Schedule `call(*args)` for the virtual time `when`."""
        heapq.heappush(self._entries, (when, next(self._order), call, args))

    def clear(self) -> None:
        """Discard all scheduled calls."""
        self._entries.clear()

    def skip_to(self, when: float) -> bool:
        """Advance the time to `when`, and return whether that was possible.

        The time stays as it is if another call is due by then, if `when` is beyond the time limit,
        or if the run has failed.
        """
        if when > self.limit_s or self.error is not None:
            return False
        if self._entries and self._entries[0][0] <= when:
            return False
        self.now = when
        return True

    def add_to_digest(self, data: bytes) -> None:
        """Add sent data to the digest. The order in which data is added does not matter."""
        # A replica without a store names its directory to its peers and clients, and the
        # temporary directory of a run has a random name that does not depend on the seed.
        self._data_sum += zlib.crc32(re.sub(rb"/quorate-\w{8}/", b"/", data))

    def fail(self, host: str, error: BaseException | None, message: str) -> None:
        """End the run because a program failed."""
        if self.error is None:
            what = "" if error is None else f": {type(error).__name__}: {error}"
            self.error = SimulationError(f"{host} at {self.now:.4f} s: {message}{what}")
            self.error.__cause__ = error

    def run_until(self, is_done: Callable[[], bool], limit_s: float) -> bool:
        """Run the scheduled calls in order until `is_done()` is true.

        Returns False if no call is left before that, or if the time exceeds `limit_s`. Raises
        SimulationError if a program fails.
        """
        entries = self._entries
        pop = heapq.heappop
        self.limit_s = limit_s

        while not is_done():
            if not entries or self.now > limit_s:
                return False
            when, _, call, args = pop(entries)
            if when > self.now:
                self.now = when
            call(*args)
            if self.error is not None:
                raise self.error
        return True
