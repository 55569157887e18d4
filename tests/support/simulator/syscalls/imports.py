"""Imports during a run, which happen outside the simulation.

Only the first run executes a module's top-level code. If that code drew the host's random numbers,
or if its effects were undone with those of the programs, that run would differ from all later ones.
"""

import asyncio
import contextlib
import importlib._bootstrap
import random
from collections.abc import Callable, Iterator, Sequence
from importlib.machinery import ModuleSpec
from typing import Any

from support.simulator.run_state import Simulation
from support.simulator.syscalls.patches import Patch

ImportHook = Callable[[], contextlib.AbstractContextManager[None]]
"""A context that is entered for each import by a program."""


def import_patch(simulation: Simulation, hooks: Sequence[ImportHook]) -> Patch:
    """Return a patch that loads modules as if they had been imported before the run."""
    real = importlib._bootstrap._load_unlocked  # type: ignore[attr-defined]

    def load(spec: ModuleSpec) -> Any:
        if simulation.caller() is None:
            return real(spec)
        with _outside(simulation, spec.name), contextlib.ExitStack() as stack:
            for hook in hooks:
                stack.enter_context(hook())
            return real(spec)

    return importlib._bootstrap, "_load_unlocked", load


@contextlib.contextmanager
def _outside(simulation: Simulation, module: str) -> Iterator[None]:
    process = simulation.queue.current
    loop = asyncio._get_running_loop()
    state = random.getstate()
    simulation.queue.current = None
    asyncio._set_running_loop(None)
    random.seed(module)  # the module gets the same numbers, whichever run imports it first
    try:
        yield
    finally:
        random.setstate(state)
        asyncio._set_running_loop(loop)
        simulation.queue.current = process
