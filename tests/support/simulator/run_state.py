"""The state of one simulated run: its event queue, network, hosts and random faults."""

import asyncio
import contextlib
import random
import sys
import threading
import warnings
from collections.abc import Coroutine, Iterator
from pathlib import Path
from typing import Any

from support.simulator.disk import HostDisk
from support.simulator.event_queue import EventQueue, SimulationError
from support.simulator.faults import Nemesis
from support.simulator.file_system import FileSystem, close_file
from support.simulator.host import Host
from support.simulator.host_os import Machine
from support.simulator.network import Link, Network
from support.simulator.process import Process

__tracebackhide__ = True  # pytest shows the user's code only
CLOSINGS_MAX = 100

SCENARIO = "scenario"  # the host on which the test itself runs


class Simulation:
    """One run with one seed. If `only` is given, only random faults with those numbers happen."""

    def __init__(self, seed: int, directory: Path, only: frozenset[int] | None = None) -> None:
        self.queue = EventQueue(seed)
        self.network = Network(self.queue)
        self.nemesis = Nemesis(self.queue, self.host, self.link, only)
        self.directory = directory
        self.written_inodes: set[int] = set()  # the hosts' files that Python code has written
        self._hosts: dict[str, Host] = {}
        self._processes: dict[str, Process] = {}
        self._thread = threading.get_ident()
        self.host(SCENARIO)

    def host(self, name: str) -> Host:
        """Return the host with this name, creating it on first use."""
        if name not in self._hosts:
            machine = Machine(self.queue, name, len(self._hosts) + 1)
            draw = random.Random(f"{self.queue.seed} {name}")  # for its clocks and its disk
            files = FileSystem(machine, self.directory / name, draw)
            process = Process(machine, self.network, files, draw)
            self._processes[name] = process
            self._hosts[name] = Host(process, HostDisk(machine, files, draw), self.network)
            self.network.add(machine)
        return self._hosts[name]

    def link(self, one: str, other: str) -> Link:
        """Return the link between two hosts, which are created if they do not exist yet."""
        return self.network.link(self.host(one).name, self.host(other).name)

    def caller(self) -> Process | None:
        """Return the simulated process that is running, or None for code outside the simulation."""
        process: Process | None = self.queue.current
        return process if threading.get_ident() == self._thread else None

    def run[T](self, scenario: Coroutine[Any, Any, T], limit_s: float) -> T:
        """Run a scenario to its end. Raises its error, or SimulationError."""
        queue = self.queue
        task = self._processes[SCENARIO].run_scenario(scenario)
        if not queue.run_until(task.done, limit_s):
            at = [f" {frame.f_code.co_filename}:{frame.f_lineno}" for frame in task.get_stack()]
            text = f"the scenario timed out after {queue.now:.1f} s; it is waiting at"
            raise SimulationError("".join([text, *at]))
        result = task.result()

        # A misspelt name creates a new host, whose faults would test nothing.
        victims = {fault.host for fault in self.nemesis.faults if fault.at_s < queue.now}
        idle = sorted(name for name in victims - {SCENARIO} if not self._is_used(name))
        if idle:
            names = ", ".join(idle)
            raise SimulationError(
                f"random faults were injected into hosts that ran no program: {names}"
            )
        return result

    def bypasses(self) -> Iterator[str]:
        """Yield the ways in which programs have bypassed the simulation."""
        yield from self.queue.bypasses
        for name, process in self._processes.items():
            files = process.files
            if files.had_fault and (paths := files.unsimulated(self.written_inodes)):
                yield (
                    f"the disk faults of {name} did not affect {', '.join(paths)}; they affect "
                    "only files written with open() or os.write under host.directory"
                )

    def _is_used(self, name: str) -> bool:
        return name in self._processes and self._processes[name].used

    def close(self) -> None:
        """End every process, and free its resources."""
        processes = self._processes.values()
        for process in processes:
            process.end()

        # Closing a coroutine runs its `finally` blocks, which must not reach real files.
        self.queue.current = self._processes[SCENARIO]
        hook = sys.unraisablehook
        sys.unraisablehook = lambda _: None
        try:
            with warnings.catch_warnings():
                # Those blocks may also create coroutines, which will never run.
                warnings.filterwarnings("ignore", "coroutine .* was never awaited")
                for loop in [loop for process in processes for loop in process.ended_loops]:
                    _close_tasks(loop)
                    loop.discard()
        finally:
            self.queue.clear()
            self.queue.current = None
            sys.unraisablehook = hook

        for fd in self.queue.leftover_files:
            with contextlib.suppress(OSError):  # a file object has closed it
                close_file(fd)


def _close_tasks(loop: asyncio.AbstractEventLoop) -> None:
    """Close the tasks of a loop, and then the tasks that their `finally` blocks have created."""
    # Without a running loop, `asyncio.create_task` would raise. A program that keeps that error
    # keeps the new coroutine too, and Python would warn in a later test that it was never awaited.
    asyncio._set_running_loop(loop)
    try:
        for _ in range(2):
            for task in asyncio.all_tasks(loop):
                task._log_destroy_pending = False  # type: ignore[attr-defined]
                _close(task.get_coro())
    finally:
        asyncio._set_running_loop(None)


def _close(coroutine: Any) -> None:
    """Close a coroutine, even if it awaits something in several `finally` blocks."""
    for _ in range(CLOSINGS_MAX):
        with contextlib.suppress(BaseException):
            coroutine.close()
            return
