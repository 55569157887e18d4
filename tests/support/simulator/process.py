"""The process of a simulated host: it runs the event loop and threads, and can crash or pause."""

import asyncio
import concurrent.futures
import errno
import random
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any

from support.simulator.clocks import HostClocks
from support.simulator.file_system import FileSystem
from support.simulator.host_os import Machine, error_of
from support.simulator.loop import Loop
from support.simulator.network import Network
from support.simulator.sockets import Socket
from support.simulator.thread_pools import Pools

ITERATION_S = 0.000_05  # the virtual duration of one iteration of the event loop
THREAD_S = 0.000_05  # how long a thread of a pool takes to start a call
NEVER = float("inf")


class Process:
    """The process of one host, across its restarts.

    `loop` is the event loop of the current incarnation, or None while the host is down.
    """

    def __init__(
        self, machine: Machine, network: Network, files: FileSystem, draw: random.Random
    ) -> None:
        self.machine = machine
        self.name = machine.name
        self.queue = machine.queue
        self.sockets: dict[int, Socket] = machine.sockets
        self.files = files
        self.clocks = HostClocks(machine, draw, self.wake)
        self.monotonic = self.clocks.monotonic
        self.wall = self.clocks.wall
        self.entropy = random.Random(f"{self.queue.seed} {self.name} entropy")
        self.loop: Loop | None = None
        self.ended_loops: list[Loop] = []
        self.pid = 1_000
        self.paused = False
        self.iteration_s = 0.0  # the CPU time that each iteration takes beyond ITERATION_S
        self._cpu_s = 0.0  # the virtual time that the event loop has spent in earlier iterations
        self._iteration_began = 0.0
        self.used = False  # whether a program has ever run here
        self.in_thread = False
        self.restart_s: float | None = None  # the delay before a process that exited is restarted
        self.signal_handlers: dict[int, tuple[Callable[..., object], tuple[Any, ...]]] = {}
        self.on_start: Callable[[], None] = lambda: None
        self._network = network
        self._wake_at = NEVER
        self._restart_at = NEVER
        self._threads: list[Callable[[], None]] = []  # waiting until the host resumes
        self._pools = Pools(machine)
        machine.touch = self._touch

    # Starting, stopping and signals.

    def start(self) -> None:
        """Start a new incarnation, unless one is running."""
        if self.loop is not None:
            return
        if not self.machine.powered:
            self.machine.powered = True
            self._network.reconnect(self.machine)

        self.paused = False
        self.machine.now = max(self.machine.now, self.queue.now)
        self.pid += 1
        self.loop = Loop(self, self._network)
        self.machine.running = True
        self.queue.note(self.name, "starts")
        self.on_start()

    def crash(self) -> None:
        """End the process at once, as SIGKILL does. The kernel closes its files and connections."""
        self._restart_at = NEVER
        if self.loop is not None:
            self.queue.note(self.name, "crashes")
            self.end()

    def lose_power(self) -> None:
        """Lose power. Other hosts are not told, and data not yet synced to disk may be lost."""
        self.queue.note(self.name, "loses power")
        self.machine.powered = False
        self.machine.power_losses += 1
        self._restart_at = NEVER
        for sock in list(self.sockets.values()):
            sock.vanish()
        self.end()
        self.files.lose_power()

    def pause(self) -> None:
        """Stop the process, as SIGSTOP does. The kernel still accepts connections and data."""
        self.paused = True

    def resume(self) -> None:
        """Continue a paused process."""
        self.paused = False
        threads = self._threads
        self._threads = []
        for thread in threads:
            self.queue.at(self.queue.now, thread)
        self.wake()

    def send_signal(self, pid: int, number: int) -> None:
        """Like os.kill. There is no other process on this host."""
        if pid != self.pid or self.loop is None:
            raise error_of(errno.ESRCH)
        if number:
            self.deliver_signal(number)
        if self.loop is None:
            raise SystemExit  # the signal killed the caller

    def deliver_signal(self, number: int) -> None:
        """Call the handler of a signal. Without a handler, the signal kills the process."""
        handler = self.signal_handlers.get(number)
        if handler is None or self.loop is None:
            return self.crash()
        callback, args = handler
        if callable(callback):  # SIG_IGN is not
            self.loop.call_soon_threadsafe(callback, *args)

    def run_scenario[T](self, scenario: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        """Start the test's own coroutine as a task. An error in the coroutine fails the test."""
        self.loop = Loop(self, self._network)
        self.machine.running = True
        task = self.loop.create_task(scenario)
        # One more iteration, so that the simulation notices the end.
        task.add_done_callback(lambda _: self.queue.at(self.machine.now, self.wake))
        self.wake()
        return task

    def exit(self, exited: SystemExit) -> None:
        """Handle the exit of a running process, and schedule its restart if `restart_s` is set."""
        if self.loop is None:
            return
        self.queue.note(self.name, f"exits: {exited}")
        self.end()
        if self.restart_s is not None:
            self._restart_at = self.machine.now + self.restart_s
            self.queue.at(self._restart_at, self._restart, self._restart_at)

    def _exit_normally(self, exited: SystemExit) -> None:
        self.files.flush()
        self.exit(exited)

    def _restart(self, when: float) -> None:
        if when == self._restart_at:  # otherwise the host has crashed or lost power since the exit
            self.start()

    def end(self) -> None:
        """End the process: the kernel closes its files and connections."""
        loop = self.loop
        self.loop = None
        if loop is None:
            return

        self.machine.running = False
        self.ended_loops.append(loop)
        for sock in list(self.sockets.values()):
            sock.close()
        self.files.release()
        self.signal_handlers.clear()

        self._threads = []
        self._pools = Pools(self.machine)
        self._wake_at = NEVER
        loop._thread_id = None

    def thread_time(self) -> float:
        """Like time.thread_time. The event loop counts as busy throughout each iteration."""
        now = self.machine.now
        return now if self.in_thread else self._cpu_s + now - self._iteration_began

    def wake(self) -> None:
        """Run the process's event loop at once."""
        self._wake_by(max(self.queue.now, self.machine.now))

    def _wake_by(self, when: float) -> None:
        if when < self._wake_at:
            self._wake_at = when
            self.queue.at(when, self._run_loop, when)

    def _run_loop(self, when: float) -> None:
        """Run the event loop at the virtual time `when`, unless that wake-up was rescheduled."""
        if when != self._wake_at:
            return

        self._wake_at = NEVER
        queue = self.queue
        machine = self.machine
        while (loop := self.loop) is not None and not self.paused:
            if machine.now > when:
                return self._wake_by(machine.now)
            machine.now = self._iteration_began = when
            queue.current = self
            due = NEVER
            queue.trail = hash((queue.trail, when))
            try:
                due = loop.run_once()
            except SystemExit as exited:
                loop.leave(partial(self._exit_normally, exited))
                due = 0.0
            finally:
                queue.current = None

            machine.now += ITERATION_S + self.iteration_s
            self._cpu_s += machine.now - when
            if due == NEVER or self.loop is not loop:
                return
            when = max(self.clocks.virtual_time(due), machine.now) if due else machine.now
            if self._wake_at < NEVER or not queue.skip_to(when):
                return self._wake_by(when)

    def call_in_thread(
        self,
        pool: Any,
        future: asyncio.Future[Any],
        func: Callable[..., Any],
        args: tuple[Any, ...],
    ) -> None:
        """Call a function in a thread of a pool, in parallel with the event loop."""
        loop = self.loop
        queue = self.queue

        def thread() -> None:
            if self.loop is not loop or loop is None or future.cancelled():
                return
            if self.paused:
                return self._threads.append(thread)
            if (free := self._pools.free_from(pool, queue.now)) > queue.now:
                return queue.at(free, thread)

            loop_now = self.machine.now
            self.machine.now = queue.now
            queue.current = self
            self.in_thread = True
            loop.call_soon_threadsafe(self._pools.call(pool, future, func, *args))
            queue.current = None
            self.in_thread = False
            self.machine.now = loop_now

        queue.at(self.machine.now + THREAD_S, thread)

    def submit(
        self, pool: Any, func: Callable[..., Any], /, *args: Any, **options: Any
    ) -> concurrent.futures.Future[Any]:
        """Simulate `ThreadPoolExecutor.submit`.

        If the event loop submits the call, it continues at once. If a thread submits the call, that
        thread continues only when the call has ended.
        """
        future: concurrent.futures.Future[Any] = concurrent.futures.Future()
        began = self.machine.now
        loop = self.loop
        was_in_thread = self.in_thread

        self.in_thread = True
        self.machine.now = self._pools.free_from(pool, began)
        finish = self._pools.call(pool, future, func, *args, **options)
        if was_in_thread or loop is None or self.machine.now == began:
            finish()
        else:
            loop.call_soon_threadsafe(finish)
            self.machine.now = began
        self.in_thread = was_in_thread
        return future

    def call_from_thread(self, loop: Loop, callback: Callable[[], object]) -> None:
        """Schedule `callback` on the event loop, at the virtual time of the calling thread."""

        def deliver() -> None:
            if self.loop is loop:
                callback()
                self.wake()

        self.queue.at(self.machine.now, deliver)

    def report(self, loop: Loop, error: BaseException | None, message: str) -> None:
        """Handle an error that no program caught: it ends the run, unless it is harmless."""
        if isinstance(error, MemoryError) or getattr(error, "errno", 0) == errno.EMFILE:
            # asyncio closes the connection, or accepts connections again a second later.
            self.queue.note(self.name, message)
        elif self.loop is loop:  # otherwise its process was killed
            self.queue.fail(self.name, error, message)

    def _touch(self, fd: int) -> None:
        if self.loop is not None and fd in self.sockets:
            self.loop.selector.changed[fd] = None
            self.wake()
