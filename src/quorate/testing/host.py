"""A simulated host: a process that can be killed, a kernel, a disk and clocks."""

from __future__ import annotations

import asyncio
import concurrent.futures
import errno
import random
import signal
from collections.abc import Callable, Coroutine
from functools import partial
from pathlib import Path
from typing import Any, TypeVar

import msgspec

from quorate.testing.disk import Disk
from quorate.testing.kernel import Calendar, Machine, error_of
from quorate.testing.links import Network
from quorate.testing.loop import Loop, Ordered
from quorate.testing.pools import Pools, settle
from quorate.testing.sockets import Socket

T = TypeVar("T")
Program = Callable[..., Coroutine[Any, Any, T]]

TURN_S = 0.000_05  # how long one turn of the event loop takes
THREAD_S = 0.000_05  # how long a thread of a pool takes to start a call
BOOT_S = 1_700_000_000.0
NEVER = float("inf")


class Clocks:
    """The clocks of a host. Timers follow the monotonic one."""

    def __init__(self, host: Host, draw: random.Random) -> None:
        self._host = host
        self._rate, self._since = 1.0, 0.0
        self._monotonic = draw.uniform(10, 100_000)  # hosts were not booted at the same time
        self._wall = BOOT_S + draw.uniform(-0.1, 0.1) - self._monotonic

    def monotonic(self) -> float:
        """Seconds since an arbitrary start; never goes back."""
        return self._monotonic + (self._host.now - self._since) * self._rate

    def wall(self) -> float:
        """The time of day."""
        return self._wall + self.monotonic()

    def at(self, monotonic: float) -> float:
        """The virtual time at which the monotonic clock shows `monotonic`."""
        return self._since + (monotonic - self._monotonic) / self._rate

    def drift(self, rate: float) -> None:
        """Run at `rate` seconds per second from now on."""
        self._host.now = max(self._host.now, self._host.calendar.now)  # it may have slept
        self._monotonic, self._since = self.monotonic(), self._host.now
        self._rate = rate
        self._host.wake()

    def jump(self, seconds: float) -> None:
        """Move the time of day forward, or back if negative; the monotonic clock does not jump."""
        self._wall += seconds


class _Ended(Ordered[T]):
    """The result of a program. Cancelling this future cancels the program."""

    awaited = False
    on_cancel: Callable[[], None]

    def add_done_callback(self, *args: Any, **options: Any) -> None:
        self.awaited = True
        super().add_done_callback(*args, **options)

    def cancel(self, msg: Any = None) -> bool:
        cancelled = super().cancel(msg)
        if cancelled:
            self.on_cancel()
        return cancelled


class _Job(msgspec.Struct, eq=False):
    """A program that a host runs, again after each restart, until it ends."""

    program: Program[Any]
    args: tuple[Any, ...]
    ended: _Ended[Any]
    task: asyncio.Task[Any] | None = None


class Host(Machine):
    """A simulated host. Get one by `world.host(name)`."""

    sockets: dict[int, Socket]

    def __init__(
        self, calendar: Calendar, network: Network, name: str, number: int, directory: Path
    ) -> None:
        super().__init__(calendar, name, number)
        self._network = network
        self.paused = False
        self.pid = 1_000  # of the current process
        self.restart_s: float | None = None  # how soon a service manager restarts what exited
        self.signal_handlers: dict[int, tuple[Callable[..., object], tuple[Any, ...]]] = {}
        draw = random.Random(f"{calendar.seed} {name}")
        self.entropy = random.Random(f"{calendar.seed} {name} entropy")
        self.clocks = Clocks(self, draw)
        self.disk = Disk(self, directory, draw)
        self.monotonic, self.wall = self.clocks.monotonic, self.clocks.wall
        self.ended_loops: list[Loop] = []
        self._loop: Loop | None = None
        self._jobs: dict[_Job, None] = {}
        self._wake_at = self._restart_at = NEVER
        self._threads: list[Callable[[], None]] = []  # waiting until the host resumes
        self._pools = Pools(self)
        self.in_thread = False

    @property
    def directory(self) -> Path:
        """Where the host's files are."""
        return self.disk.directory

    @property
    def running(self) -> bool:
        return self._loop is not None

    # For tests.

    def run(self, program: Program[T], *args: Any) -> asyncio.Future[T]:
        """Run a coroutine function on this host, and again after each restart, until it ends.

        Returns a future with its result. If the program raises an error, the test fails, unless the
        test awaits the future.
        """
        job = _Job(program, args, _Ended(loop=asyncio.get_running_loop()))
        job.ended.on_cancel = partial(self._cancel, job)
        self._jobs[job], self.used = None, True
        if self._loop is None:
            self.start()
        else:
            self._launch(job)
        return job.ended

    def start(self) -> None:
        """Start a new process, which runs the programs that the last process had not finished."""
        if self._loop is not None:
            return
        if not self.powered:
            self.powered = True
            self._network.reconnect(self)
        self.paused, self.now = False, max(self.now, self.calendar.now)
        self.pid += 1
        self._loop = Loop(self, self._network)
        self.calendar.note(self.name, "starts")
        for job in list(self._jobs):
            self._launch(job)

    def kill(self) -> None:
        """End the process at once, as SIGKILL does. The kernel closes its files and connections."""
        self._restart_at = NEVER
        if self._loop is not None:
            self.calendar.note(self.name, "is killed")
            self.end()

    def lose_power(self) -> None:
        """Lose power. Other hosts are not told, and data not yet synced to disk may be lost."""
        self.calendar.note(self.name, "loses power")
        self.powered, self._restart_at = False, NEVER
        for sock in list(self.sockets.values()):
            sock.vanish()
        self.end()
        self.disk.lose_power()

    def pause(self) -> None:
        """Stop the process, as SIGSTOP does. The kernel still accepts connections and data."""
        self.paused = True

    def resume(self) -> None:
        """Continue a paused process."""
        self.paused = False
        threads, self._threads = self._threads, []
        for thread in threads:
            self.calendar.at(self.calendar.now, thread)
        self.wake()

    def isolate(self) -> None:
        """Cut the links to all other hosts."""
        self._network.isolate(self.name)

    def rejoin(self) -> None:
        """Heal the links to all other hosts."""
        self._network.heal(self.name)

    def terminate(self) -> None:
        """Send SIGTERM, which kills a process that has no handler for it."""
        self._signal(signal.SIGTERM)

    def send_signal(self, pid: int, number: int) -> None:
        """Like os.kill. There is no other process on this host."""
        if pid != self.pid or self._loop is None:
            raise error_of(errno.ESRCH)
        if number:
            self._signal(number)
        if self._loop is None:
            raise SystemExit  # the signal killed the caller

    def _signal(self, number: int) -> None:
        handler = self.signal_handlers.get(number)
        if handler is None or self._loop is None:
            return self.kill()
        callback, args = handler
        if callable(callback):  # SIG_IGN is not
            self._loop.call_soon_threadsafe(callback, *args)

    # The process.

    def run_scenario(self, scenario: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        """Run the coroutine of the test itself. Its errors are the test's."""
        self._loop = Loop(self, self._network)
        task = self._loop.create_task(scenario)
        task.add_done_callback(lambda _: self.calendar.at(self.now, self.wake))  # notice the end
        self.wake()
        return task

    def _launch(self, job: _Job) -> None:
        assert self._loop is not None
        self._loop.call_soon_threadsafe(self._begin, job)

    def _begin(self, job: _Job) -> None:
        assert self._loop is not None
        if job in self._jobs:
            job.task = self._loop.create_task(self._main(job, self._loop))
            job.task.add_done_callback(partial(self._done, job))

    async def _main(self, job: _Job, loop: Loop) -> Any:
        try:
            return await job.program(*job.args)
        finally:
            others = (other.task for other in self._jobs if other is not job)
            if (
                self._loop is loop
                and not loop.leaving
                and all(task and task.done() for task in others)
            ):
                await loop.wind_up()  # the process ends with its last program

    def _cancel(self, job: _Job) -> None:
        if self._loop is not None and job.task is not None and job.task.get_loop() is self._loop:
            self._loop.call_soon_threadsafe(job.task.cancel)
        else:
            self._jobs.pop(job, None)

    def _done(self, job: _Job, task: asyncio.Task[Any]) -> None:
        if self._loop is not None and self._loop.leaving:
            return  # the next process runs it again
        self._jobs.pop(job, None)
        error = None if task.cancelled() else task.exception()
        if error is not None and not job.ended.awaited:
            self.calendar.fail(self.name, error, "a program ended with an error")
        tell = job.ended.get_loop().call_soon_threadsafe
        if task.cancelled():
            tell(job.ended.cancel)
        else:
            tell(settle, job.ended, None if error else task.result(), error)
        if not self._jobs:
            self.end()

    def exit(self, exited: SystemExit) -> None:
        """End the process because it exits, unless it has ended already."""
        if self._loop is None:
            return
        self.calendar.note(self.name, f"exits: {exited}")
        self.end()
        if self.restart_s is not None:
            self._restart_at = self.now + self.restart_s
            self.calendar.at(self._restart_at, self._restart, self._restart_at)

    def _restart(self, when: float) -> None:
        if when == self._restart_at:  # otherwise it was killed or lost power since
            self.start()

    def end(self) -> None:
        """End the process: the kernel closes its files and connections."""
        loop, self._loop = self._loop, None
        if loop is None:
            return
        self.ended_loops.append(loop)
        for sock in list(self.sockets.values()):
            sock.close()
        self.disk.release()
        self.signal_handlers.clear()
        self._threads, self._pools, self._wake_at = [], Pools(self), NEVER
        loop._thread_id = None

    def wake(self) -> None:
        """Run the process's event loop at once."""
        self._wake_by(max(self.calendar.now, self.now))

    def _wake_by(self, when: float) -> None:
        if when < self._wake_at:
            self._wake_at = when
            self.calendar.at(when, self._turn, when)

    def _turn(self, when: float) -> None:
        """Run the process's event loop, unless this turn was rescheduled."""
        if when != self._wake_at:
            return
        self._wake_at, calendar = NEVER, self.calendar
        while (loop := self._loop) is not None and not self.paused:
            if self.now > when:
                return self._wake_by(self.now)
            self.now = when
            calendar.current, due = self, NEVER
            calendar.trail = hash((calendar.trail, when))
            try:
                due = loop.turn()
            except SystemExit as exited:
                loop.leave(partial(self.exit, exited))
                due = 0.0
            finally:
                calendar.current = None
            self.now += TURN_S
            if due == NEVER or self._loop is not loop:
                return
            when = max(self.clocks.at(due), self.now) if due else self.now
            if self._wake_at < NEVER or not calendar.skip_to(when):
                return self._wake_by(when)

    def call_in_thread(
        self,
        pool: Any,
        future: asyncio.Future[Any],
        func: Callable[..., Any],
        args: tuple[Any, ...],
    ) -> None:
        """Call a function in a thread of a pool, in parallel with the event loop."""
        loop, calendar = self._loop, self.calendar

        def thread() -> None:
            if self._loop is not loop or loop is None or future.cancelled():
                return
            if self.paused:
                return self._threads.append(thread)
            if (free := self._pools.free_from(pool, calendar.now)) > calendar.now:
                return calendar.at(free, thread)
            loop_now, self.now = self.now, calendar.now
            calendar.current, self.in_thread = self, True
            loop.call_soon_threadsafe(self._pools.call(pool, future, func, *args))
            calendar.current, self.in_thread = None, False
            self.now = loop_now

        calendar.at(self.now + THREAD_S, thread)

    def submit(
        self, pool: Any, func: Callable[..., Any], /, *args: Any, **options: Any
    ) -> concurrent.futures.Future[Any]:
        """Like ThreadPoolExecutor.submit. The event loop continues at once; a thread that submits a
        call continues when the call has ended."""
        future: concurrent.futures.Future[Any] = concurrent.futures.Future()
        began, loop, within, self.in_thread = self.now, self._loop, self.in_thread, True
        self.now = self._pools.free_from(pool, began)
        finish = self._pools.call(pool, future, func, *args, **options)
        if within or loop is None or self.now == began:
            finish()
        else:
            loop.call_soon_threadsafe(finish)
            self.now = began
        self.in_thread = within
        return future

    def call_from_thread(self, loop: Loop, callback: Callable[[], object]) -> None:
        """Let the event loop call a function at the time that the running thread has reached."""

        def deliver() -> None:
            if self._loop is loop:
                callback()
                self.wake()

        self.calendar.at(self.now, deliver)

    def report(self, loop: Loop, error: BaseException | None, message: str) -> None:
        """Handle an error that no program caught: it ends the run, unless it is harmless."""
        harmless = MemoryError, asyncio.CancelledError  # Python 3.11 reports cancelled handlers
        if isinstance(error, harmless) or getattr(error, "errno", 0) == errno.EMFILE:
            # asyncio closes the connection, or accepts connections again a second later.
            self.calendar.note(self.name, message)
        elif self._loop is loop:  # otherwise its process was killed
            self.calendar.fail(self.name, error, message)

    def touch(self, fd: int) -> None:
        if self._loop is not None and fd in self.sockets:
            self._loop.selector.changed[fd] = None
            self.wake()
