"""The programs of a simulated host, which run again after each restart until they end."""

import asyncio
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any

import msgspec

from support.simulator.loop import Loop, Ordered
from support.simulator.process import Process
from support.simulator.thread_pools import settle

type Program[T] = Callable[..., Coroutine[Any, Any, T]]


class _Result[T](Ordered[T]):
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
    ended: _Result[Any]
    task: asyncio.Task[Any] | None = None


class Programs:
    """The unfinished programs of one host. The host's process exits when the last program ends."""

    def __init__(self, process: Process) -> None:
        self._process = process
        self._jobs: dict[_Job, None] = {}  # ordered, so that runs are deterministic
        process.on_start = self._launch_all

    def run[T](self, program: Program[T], args: tuple[Any, ...]) -> asyncio.Future[T]:
        """Add a program, and start the process if it is down. Returns a future of its result."""
        job = _Job(program, args, _Result(loop=asyncio.get_running_loop()))
        job.ended.on_cancel = partial(self._cancel, job)
        self._jobs[job] = None
        self._process.used = True
        if self._process.loop is None:
            self._process.start()
        else:
            self._launch(job)
        return job.ended

    def _launch_all(self) -> None:
        for job in list(self._jobs):
            self._launch(job)

    def _launch(self, job: _Job) -> None:
        assert self._process.loop is not None
        self._process.loop.call_soon_threadsafe(self._begin, job)

    def _begin(self, job: _Job) -> None:
        assert self._process.loop is not None
        if job in self._jobs:
            job.task = self._process.loop.create_task(self._main(job, self._process.loop))
            job.task.add_done_callback(partial(self._done, job))

    async def _main(self, job: _Job, loop: Loop) -> Any:
        try:
            return await job.program(*job.args)
        finally:
            others = (other.task for other in self._jobs if other is not job)
            if (
                self._process.loop is loop
                and not loop.leaving
                and all(task and task.done() for task in others)
            ):
                await loop.wind_up()  # the process ends with its last program

    def _cancel(self, job: _Job) -> None:
        if (
            self._process.loop is not None
            and job.task is not None
            and job.task.get_loop() is self._process.loop
        ):
            self._process.loop.call_soon_threadsafe(job.task.cancel)
        else:
            self._jobs.pop(job, None)

    def _done(self, job: _Job, task: asyncio.Task[Any]) -> None:
        if self._process.loop is not None and self._process.loop.leaving:
            return  # the program runs again after the next restart
        self._jobs.pop(job, None)
        error = None if task.cancelled() else task.exception()
        if error is not None and not job.ended.awaited:
            self._process.queue.fail(self._process.name, error, "a program raised an exception")

        schedule = job.ended.get_loop().call_soon_threadsafe
        if task.cancelled():
            schedule(job.ended.cancel)
        else:
            schedule(settle, job.ended, None if error else task.result(), error)

        if not self._jobs:
            self._process.files.flush()
            self._process.end()
