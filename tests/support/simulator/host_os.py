"""The operating system of a simulated host: its address, descriptor tables and limits."""

import errno
import itertools
import os
from collections.abc import Callable
from typing import Any

from support.simulator.event_queue import EventQueue

FILES_MAX = 1024
SMALL_BYTES = 64 << 10  # the largest buffer that a process short of memory still gets


def error_of(code: int) -> OSError:
    """Return the exception that the system raises for an error number."""
    return OSError(code, os.strerror(code))


class Machine:
    """The state of a host that its own programs and other hosts can observe.

    `now` is the virtual time that the host's process has reached. It is ahead of the time of the
    event queue while the process is busy.
    """

    def __init__(self, queue: EventQueue, name: str, number: int) -> None:
        self.queue = queue
        self.name = name
        self.address = f"10.0.{number >> 8}.{number & 255}"
        self.now = queue.now
        self.powered = True
        self.power_losses = 0
        self.running = False  # whether there is a process, paused or not
        # Tells the process that a socket may have become ready.
        self.touch: Callable[[int], None] = lambda fd: None
        self.files_max = FILES_MAX
        self.out_of_memory = False
        self.sockets: dict[int, Any] = {}
        self.listening: dict[int, Any] = {}
        self.open_files: dict[int, Any] = {}
        self._ports = itertools.cycle(range(32_768, 61_000))
        self._fds = itertools.count(1_000_000)

    def spend(self, seconds: float) -> None:
        """Block the running thread for `seconds` of virtual time."""
        self.now += seconds

    def next_port(self) -> int:
        """Return a free port for a socket that did not choose one."""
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
        if self.out_of_memory and size > SMALL_BYTES:
            raise MemoryError(f"cannot allocate {size} bytes")

    def open_socket(self, sock: Any) -> int:
        """Register a new socket, and return its descriptor."""
        self.refuse_too_many_files()
        fd = next(self._fds)
        self.sockets[fd] = sock
        return fd

    def close_socket(self, fd: int) -> None:
        """Release the descriptor of a socket."""
        self.sockets.pop(fd, None)
