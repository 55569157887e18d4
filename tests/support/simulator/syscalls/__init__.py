"""Replacements for system calls. Each acts on the simulated host that makes the call.

Read `patches` first.
"""

import contextlib
import os
import random
import sys
import warnings
from collections.abc import Iterator

from quorate.recipes.keys.core import TEST_STORE_VARIABLE
from support.simulator.run_state import Simulation
from support.simulator.syscalls.clocks import clock_patches
from support.simulator.syscalls.entropy import entropy_patches
from support.simulator.syscalls.files import file_patches, open_patches, unsimulated_write_patches
from support.simulator.syscalls.futures import future_patches
from support.simulator.syscalls.imports import import_patch
from support.simulator.syscalls.logs import LogCapture
from support.simulator.syscalls.network import network_patches
from support.simulator.syscalls.signals import process_patches, spawn_patches
from support.simulator.syscalls.sqlite import sqlite_patches
from support.simulator.syscalls.threads import thread_patches, wait_patches

_SOURCES = (
    clock_patches,
    entropy_patches,
    file_patches,
    future_patches,
    network_patches,
    open_patches,
    process_patches,
    spawn_patches,
    sqlite_patches,
    thread_patches,
    unsimulated_write_patches,
    wait_patches,
)


@contextlib.contextmanager
def installed(simulation: Simulation) -> Iterator[None]:
    """Replace system calls with their simulated versions during a `with` block.

    Only programs on simulated hosts get the simulated behaviour; other callers still reach the real
    functions.
    """
    state = random.getstate()
    random.seed(f"{simulation.queue.seed} programs")
    asyncgen_hooks = sys.get_asyncgen_hooks()
    environment = _Environment()
    os.environ["QUORATE_INSECURE"] = "true"  # nobody can eavesdrop on a simulated network
    os.environ.pop(TEST_STORE_VARIABLE, None)  # simulated hosts cannot reach a real store
    logs = LogCapture(simulation)
    patches = [patch for source in _SOURCES for patch in source(simulation)]
    patches.append(import_patch(simulation, [environment.importing, logs.importing]))
    replaced = [(holder, name, getattr(holder, name)) for holder, name, _ in patches]

    try:
        for holder, name, call in patches:
            setattr(holder, name, call)
        logs.start()
        with warnings.catch_warnings():
            # A process that ends or is killed leaves connections open.
            warnings.simplefilter("ignore", ResourceWarning)
            yield
    finally:
        for holder, name, real in reversed(replaced):
            setattr(holder, name, real)
        logs.restore()
        environment.restore()
        sys.set_asyncgen_hooks(*asyncgen_hooks)  # each event loop sets its own
        random.setstate(state)


class _Environment:
    """The environment variables as they were before the run."""

    def __init__(self) -> None:
        self._variables = dict(os.environ)

    @contextlib.contextmanager
    def importing(self) -> Iterator[None]:
        """Wrap an import, so that `restore` keeps the environment variables that it sets."""
        before = dict(os.environ)
        yield
        self._variables.update(os.environ.items() - before.items())

    def restore(self) -> None:
        """Undo the changes that programs have made to the environment."""
        os.environ.clear()
        os.environ.update(self._variables)
