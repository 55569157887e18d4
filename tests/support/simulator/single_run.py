"""One run of a scenario, with one seed."""

import asyncio
import contextlib
import os
import shutil
import sys
import tempfile
import threading
import warnings
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import msgspec

from quorate._platform.requirements import require_unix
from quorate.errors import UsageError
from quorate.workbench.garbage_collection import gc_disabled
from support.simulator import syscalls
from support.simulator.event_queue import BypassWarning, WorldEvent
from support.simulator.faults import Fault
from support.simulator.programs import Program
from support.simulator.run_state import Simulation
from support.simulator.watchdog import watched
from support.simulator.world import World

__tracebackhide__ = True  # pytest shows the user's code only
LIMIT_S = 3600.0
_MEMORY = Path("/dev/shm")
_LOCK = threading.RLock()  # system calls are replaced for all threads at once


class SeedRun[T](msgspec.Struct, frozen=True):
    """One run of a scenario: what it returned or raised, and what happened.

    Attributes:
        seed: The seed.
        result: What the scenario returned, or None if it failed.
        error: What the scenario raised, or the SimulationError of a program. None if it passed.
        seconds: The virtual time at the end of the run.
        digest: A checksum of the run's steps. Equal runs have equal digests.
        faults: The random faults that were drawn.
        counts: How many random faults of each kind happened.
        events: What happened to hosts, and what programs logged.
    """

    seed: int
    result: T | None
    error: BaseException | None
    seconds: float
    digest: str
    faults: list[Fault]
    counts: Counter[str]
    events: list[WorldEvent]


def run_seed[T](
    scenario: Program[T],
    seed: int,
    only: frozenset[int] | None = None,
    limit_s: float = LIMIT_S,
) -> SeedRun[T]:
    """Run a scenario with one seed. A failure is returned, not raised.

    If the run passes but a program bypassed the simulation, a `BypassWarning` is issued.

    Args:
        scenario: A coroutine function that takes a `World`.
        seed: Determines every random choice.
        only: The numbers of the random faults to inject, or None for all.
        limit_s: Virtual seconds after which an unfinished scenario fails.

    Returns:
        The run, with its result or its error.

    Raises:
        UsageError: If called within another simulation.

    Example:
        >>> import asyncio
        >>> from support.simulator import World, run_seed
        >>> async def scenario(world: World) -> str:
        ...     await asyncio.sleep(600)
        ...     return "awake"
        >>> run = run_seed(scenario, seed=7)
        >>> run.result, round(run.seconds)
        ('awake', 600)
    """
    require_unix("a simulation of hosts", "skip such tests, or run them in WSL")
    if _LOCK._is_owned():  # type: ignore[attr-defined]
        raise UsageError("simulations cannot be nested")

    with _LOCK, _outside_event_loop():
        where = _MEMORY if os.access(_MEMORY, os.W_OK) else None
        # A host's files are recognized by their paths, and on macOS this path has a link in it.
        directory = Path(tempfile.mkdtemp(prefix="quorate-", dir=where)).resolve()
        simulation = Simulation(seed, directory, only)
        world = World(simulation)
        result = None
        error = None

        try:
            with (
                gc_disabled(),  # the collector would run at different times in different runs
                contextlib.chdir("."),  # undoes a program's change of directory
                syscalls.installed(simulation),
                contextlib.closing(simulation),
            ):
                try:
                    with watched(simulation.queue):
                        result = simulation.run(scenario(world), limit_s)
                except _failures() as raised:
                    if type(raised).__name__ == "XFailed":  # pytest.xfail, which is no failure
                        raise
                    error = raised
                bypasses = list(simulation.bypasses())
                run = SeedRun(
                    seed, result, error, world.now, simulation.queue.digest(), world.faults,
                    world.counts, list(world.events),
                )  # fmt: skip
        finally:
            shutil.rmtree(directory, ignore_errors=True)

    if error is None:  # a warning that is turned into an error must not hide a failure
        for what in bypasses:
            warnings.warn(f"a program bypassed the simulation: {what}", BypassWarning, 2)
    return run


@contextlib.contextmanager
def _outside_event_loop() -> Iterator[None]:
    """Hide the running event loop, if there is one, from asyncio during a `with` block.

    This lets a coroutine start a simulation, which runs event loops of its own.
    """
    loop = asyncio._get_running_loop()
    task = None if loop is None else asyncio.current_task(loop)
    if loop is not None and task is not None:
        asyncio.tasks._leave_task(loop, task)
    asyncio._set_running_loop(None)
    try:
        yield
    finally:
        asyncio._set_running_loop(loop)
        if loop is not None and task is not None:
            asyncio.tasks._enter_task(loop, task)


def _failures() -> tuple[type[BaseException], ...]:
    """Return the exceptions that fail a scenario. pytest's do not derive from Exception."""
    pytest = sys.modules.get("pytest")
    of_pytest = () if pytest is None else (pytest.fail.Exception,)
    return Exception, asyncio.CancelledError, *of_pytest
