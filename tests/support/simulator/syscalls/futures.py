"""Replacements for the parts of asyncio whose order depends on addresses in memory."""

import asyncio
from collections.abc import Iterator
from typing import Any

from support.simulator.loop import Future, Task
from support.simulator.process import Process
from support.simulator.run_state import Simulation
from support.simulator.syscalls.patches import Patch, dispatch, stand_in

_RealGathering: Any = asyncio.tasks._GatheringFuture  # type: ignore[attr-defined]


class _Gathering(_RealGathering, Future[Any]):  # type: ignore[misc]
    """The result of `asyncio.gather`, with the same hash in every run."""


def future_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that give sets of futures the same order in every run."""
    real = asyncio.as_completed

    def as_completed(_: Process, fs: Any, **options: Any) -> Any:
        if not (asyncio.isfuture(fs) or asyncio.iscoroutine(fs)):  # asyncio rejects those
            # Otherwise asyncio starts the coroutines in the order of a set.
            fs = [asyncio.ensure_future(awaitable) for awaitable in dict.fromkeys(fs)]
        return real(fs, **options)

    def ordered(plain: type, cls: type) -> Any:
        return stand_in(simulation, plain, lambda _, *args, **options: cls(*args, **options))

    yield asyncio, "as_completed", dispatch(simulation, real, as_completed)
    yield asyncio, "Future", ordered(asyncio.Future, Future)
    yield asyncio, "Task", ordered(asyncio.Task, Task)
    yield asyncio.tasks, "_GatheringFuture", ordered(_RealGathering, _Gathering)
