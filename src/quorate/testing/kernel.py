"""The basis of a simulated world: virtual time, and the kernel of each host."""

from __future__ import annotations

import errno
import heapq
import itertools
import os
import random
import zlib
from collections import Counter
from collections.abc import Callable
from typing import Any, NamedTuple

from quorate.errors import QuorateError

__tracebackhide__ = True  # see runs.py
FILES_MAX = 1024
SMALL_BYTES = 64 << 10  # the largest buffer that a process short of memory still gets


class SimulationError(QuorateError):
    """A program on a simulated host failed."""


class Event(NamedTuple):
    """Something that happened to a host."""

    at_s: float
    host: str
    what: str

    def __str__(self) -> str:
        return f"{self.at_s:10.4f} s  {self.host:8} {self.what}"


def error_of(code: int) -> OSError:
    """The exception that the system raises for an error number."""
    return OSError(code, os.strerror(code))


class Calendar:
    """Virtual time, and the events due in it. `seed` decides everything that is random."""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.now = 0.0
        self.draw = random.Random(f"{seed} network")
        self.events: list[Event] = []
        self.struck: Counter[str] = Counter()
        self.current: Any = None  # the host whose program is running
        self.leftover_files: set[int] = set()  # of processes that ended
        self.error: SimulationError | None = None
        self._entries: list[tuple[float, int, Callable[..., object], tuple[Any, ...]]] = []
        self._order = itertools.count()
        self.trail = self._sum = 0  # checksums of every turn of a process, and of all data sent
        self.limit_s = 0.0

    def note(self, host: str, what: str) -> None:
        """Add to `events`."""
        self.events.append(Event(self.now, host, what))

    def digest(self) -> str:
        """A checksum of the run's steps, to tell whether two runs were the same."""
        text = f"{self.now!r} {self.trail} {self._sum} {next(self._order)} {len(self.events)}"
        return f"{zlib.crc32(text.encode()):08x}"

    def at(self, when: float, act: Callable[..., object], *args: Any) -> None:
        """Call `act` at the time `when`."""
        heapq.heappush(self._entries, (when, next(self._order), act, args))

    def skip_to(self, when: float) -> bool:
        """Move the time forward to `when`, unless something else is due before."""
        if when > self.limit_s or self.error is not None:
            return False
        if self._entries and self._entries[0][0] <= when:
            return False
        self.now = when
        return True

    def witness(self, data: bytes) -> None:
        """Include sent data in the digest. Its order does not matter."""
        self._sum += zlib.crc32(data)

    def fail(self, host: str, error: BaseException | None, message: str) -> None:
        """End the run because a program failed."""
        if self.error is None:
            what = "" if error is None else f": {type(error).__name__}: {error}"
            self.error = SimulationError(f"{host} at {self.now:.4f} s: {message}{what}")
            self.error.__cause__ = error

    def run_until(self, over: Callable[[], bool], limit_s: float) -> bool:
        """Run what is due until `over()` is true. Returns False if that never happens, or not
        within `limit_s`. Raises SimulationError."""
        entries, pop, self.limit_s = self._entries, heapq.heappop, limit_s
        while not over():
            if not entries or self.now > limit_s:
                return False
            when, _, act, args = pop(entries)
            if when > self.now:
                self.now = when
            act(*args)
            if self.error is not None:
                raise self.error
        return True


class Machine:
    """A host as its own programs and other hosts see it. `now` is the time that its process has
    reached, which is ahead of the calendar while the process is busy."""

    def __init__(self, calendar: Calendar, name: str, number: int) -> None:
        self.calendar, self.name = calendar, name
        self.address = f"10.0.{number >> 8}.{number & 255}"
        self.now = calendar.now
        self.powered, self.used = True, False  # whether a program has ever run here
        self.files_max = FILES_MAX
        self.memory_short = False
        self.sockets: dict[int, Any] = {}
        self.listening: dict[int, Any] = {}
        self.open_files: dict[int, Any] = {}
        self._ports = itertools.cycle(range(32_768, 61_000))
        self._fds = itertools.count(1_000_000)

    @property
    def running(self) -> bool:
        """Whether there is a process, paused or not."""
        raise NotImplementedError

    def touch(self, fd: int) -> None:
        """Tell the process's loop that a socket may have become ready."""
        raise NotImplementedError

    def spend(self, seconds: float) -> None:
        """Block the running thread."""
        self.now += seconds

    def next_port(self) -> int:
        """A free port for a socket that did not choose one."""
        return next(port for port in self._ports if port not in self.listening)

    @property
    def files_open(self) -> int:
        """How many files and sockets the process has open."""
        return len(self.sockets) + len(self.open_files)

    def refuse_too_many_files(self) -> None:
        """Raise OSError if the process has reached its limit of open files and sockets."""
        if self.files_open >= self.files_max:
            raise error_of(errno.EMFILE)

    def refuse_without_memory(self, size: int) -> None:
        """Raise MemoryError for a large buffer if the process is short of memory."""
        if self.memory_short and size > SMALL_BYTES:
            raise MemoryError(f"cannot allocate {size} bytes")

    def open_socket(self, sock: Any) -> int:
        """The number of a new socket."""
        self.refuse_too_many_files()
        fd = next(self._fds)
        self.sockets[fd] = sock
        return fd

    def close_socket(self, fd: int) -> None:
        """Forget a socket."""
        self.sockets.pop(fd, None)
