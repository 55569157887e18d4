"""A simulated host, as tests see it: it runs programs, and suffers faults."""

import asyncio
import errno
import signal
from collections.abc import Callable, Collection, Coroutine
from pathlib import Path
from typing import Any

from support.simulator.clocks import HostClocks
from support.simulator.disk import HostDisk
from support.simulator.file_system import OPERATIONS, Trap
from support.simulator.host_os import error_of
from support.simulator.network import Network
from support.simulator.process import Process
from support.simulator.programs import Programs


class Host:
    """A simulated computer with one process, a disk and clocks. Created by `World.host`.

    Attributes:
        name: The hostname, by which other hosts connect to this one.
        address: The IPv4 address.
        directory: The directory of the simulated disk. Empty at the start of each run.
        disk: The disk, with methods that inject disk faults.
        clocks: The clocks, with methods that inject clock faults.

    Example:
        >>> import asyncio
        >>> from support.simulator import World, run_seed
        >>> async def scenario(world: World) -> list[int]:
        ...     starts = []
        ...     async def program() -> None:
        ...         starts.append(round(world.now))
        ...         await asyncio.sleep(60)
        ...     host = world.host("worker")
        ...     done = host.run(program)
        ...     await asyncio.sleep(10)
        ...     host.crash()
        ...     host.restart()
        ...     await done
        ...     return starts
        >>> run_seed(scenario, 0).result
        [0, 10]
    """

    def __init__(self, process: Process, disk: HostDisk, network: Network) -> None:
        self.name: str = process.name
        self.address: str = process.machine.address
        self.directory: Path = process.files.directory
        self.disk = disk
        self.clocks: HostClocks = process.clocks
        self._machine = process.machine
        self._process = process
        self._programs = Programs(process)
        self._network = network

    def run[*Arguments, T](
        self, program: Callable[[*Arguments], Coroutine[Any, Any, T]], *args: *Arguments
    ) -> asyncio.Future[T]:
        """Run a program on this host, and again after each restart, until it ends.

        Args:
            program: A coroutine function.
            *args: Its arguments.

        Returns:
            A future of the program's result. Cancelling the future cancels the program. An error in
            the program fails the test, unless the test awaits the future.
        """
        return self._programs.run(program, args)

    def crash(self) -> None:
        """Kill the process, as SIGKILL does. Its files and connections are closed."""
        self._process.crash()

    def crash_at(self, operations: Collection[str], spared: int = 0) -> None:
        """Kill the process just before one of its next file operations.

        Args:
            operations: The operations that count, such as "rename" and "sync directory".
            spared: How many of those are carried out first.
        """
        process, files = self._process, self._process.files

        def stay_dead(_: str) -> None:
            # The interrupted call unwinds, and its `finally` blocks must not change any file.
            files.trap = Trap(OPERATIONS, 0, stay_dead)
            raise SystemExit

        def finish() -> None:
            files.trap = None
            process.crash()

        def kill(operation: str) -> None:
            process.queue.note(self.name, f"is killed before a file operation: {operation}")
            process.pause()
            process.queue.at(process.queue.now, finish)
            stay_dead(operation)

        files.trap = Trap(operations, spared, kill)

    def fail_at(self, operations: Collection[str], spared: int = 0) -> None:
        """Make one of the next file operations fail with an I/O error.

        If that is the sync of a file, its unsynced writes stay readable until a power loss, but no
        later sync makes them durable.

        Args:
            operations: The operations that count, such as "write" and "sync".
            spared: How many of those succeed first.
        """

        def fail(operation: str) -> None:
            self._process.queue.note(self.name, f"a file operation fails: {operation}")
            raise error_of(errno.EIO)

        self._process.files.trap = Trap(operations, spared, fail)

    def spare_file_operations(self) -> None:
        """Withdraw the fault of `crash_at` or `fail_at`, if it has not struck yet."""
        self._process.files.trap = None

    def restart(self) -> None:
        """Start a new process if the host is down. Unfinished programs restart from scratch."""
        self._process.start()

    def lose_power(self) -> None:
        """Cut the power until `restart`. Peers are not notified, and unsynced data may be lost."""
        self._process.lose_power()

    def terminate(self) -> None:
        """Send SIGTERM, which ends a process that has no handler for it."""
        self._process.deliver_signal(signal.SIGTERM)

    def pause(self) -> None:
        """Pause the process, as SIGSTOP does. The host still accepts connections and data."""
        self._process.pause()

    def resume(self) -> None:
        """Resume a paused process."""
        self._process.resume()

    def starve(self, iteration_s: float) -> None:
        """Let each iteration of the event loop take this much more CPU time. 0 ends the fault."""
        self._process.iteration_s = iteration_s

    def isolate(self) -> None:
        """Partition this host from all others, including those created later."""
        self._network.isolate(self.name)

    def heal(self) -> None:
        """Heal the links to all other hosts."""
        self._network.heal(self.name)

    @property
    def running(self) -> bool:
        """Whether there is a process, paused or not."""
        return self._machine.running

    @property
    def paused(self) -> bool:
        """Whether the process is paused."""
        return self._process.paused

    @property
    def powered(self) -> bool:
        """Whether the host has power."""
        return self._machine.powered

    @property
    def restart_s(self) -> float | None:
        """Seconds after which a process that exits is restarted. None, the default, means never."""
        return self._process.restart_s

    @restart_s.setter
    def restart_s(self, seconds: float | None) -> None:
        self._process.restart_s = seconds

    @property
    def files_open(self) -> int:
        """How many files and sockets the process has open."""
        return self._machine.files_open

    @property
    def files_max(self) -> int:
        """The limit on open files and sockets. Lower it to exhaust the file descriptors."""
        return self._machine.files_max

    @files_max.setter
    def files_max(self, count: int) -> None:
        self._machine.files_max = count

    @property
    def out_of_memory(self) -> bool:
        """Whether receiving into a large buffer raises MemoryError. Set it to inject this fault."""
        return self._machine.out_of_memory

    @out_of_memory.setter
    def out_of_memory(self, short: bool) -> None:
        self._machine.out_of_memory = short
