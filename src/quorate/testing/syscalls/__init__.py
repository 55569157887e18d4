"""Replacements for system calls. Each acts on the simulated host that makes the call.

Read `patches` first.
"""

from __future__ import annotations

import contextlib
import os
import random
import sys
import warnings
from collections.abc import Iterable, Iterator
from typing import Any

from quorate.recipes.keys.core import TEST_STORE_VARIABLE
from quorate.testing.loaded_modules import LoadedModules
from quorate.testing.run_state import Simulation
from quorate.testing.syscalls.clocks import clock_patches
from quorate.testing.syscalls.copies import patches_for_copies
from quorate.testing.syscalls.dates import date_patches
from quorate.testing.syscalls.entropy import entropy_patches
from quorate.testing.syscalls.files import file_patches, open_patches, unsimulated_write_patches
from quorate.testing.syscalls.futures import future_patches
from quorate.testing.syscalls.imports import ImportHook, import_patch
from quorate.testing.syscalls.libraries import library_patches
from quorate.testing.syscalls.logs import LogCapture
from quorate.testing.syscalls.network import network_patches
from quorate.testing.syscalls.patches import Patch
from quorate.testing.syscalls.signals import process_patches, spawn_patches
from quorate.testing.syscalls.sqlite import sqlite_patches
from quorate.testing.syscalls.threads import thread_patches, wait_patches

_SOURCES = (
    clock_patches,
    date_patches,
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
def installed(simulation: Simulation, *hooks: ImportHook) -> Iterator[None]:
    """Replace system calls with their simulated versions during a `with` block.

    Only programs on simulated hosts get the simulated behaviour; other callers still reach the real
    functions. Each of `hooks` provides a context manager that wraps every import by such a program.
    """
    state = random.getstate()
    random.seed(f"{simulation.queue.seed} programs")
    asyncgen_hooks = sys.get_asyncgen_hooks()
    environment = _Environment()
    os.environ["QUORATE_INSECURE"] = "true"  # nobody can eavesdrop on a simulated network
    os.environ.pop(TEST_STORE_VARIABLE, None)  # simulated hosts cannot reach a real store
    logs = LogCapture(simulation)
    replacements = _Replacements(simulation)
    hooks += (environment.importing, logs.importing, replacements.importing)

    try:
        replacements.apply(
            [
                *(patch for source in _SOURCES for patch in source(simulation)),
                *library_patches(simulation, sys.modules),
                import_patch(simulation, hooks),
            ]
        )
        logs.start()
        with warnings.catch_warnings():
            # A process that ends or is killed leaves connections open.
            warnings.simplefilter("ignore", ResourceWarning)
            yield
    finally:
        replacements.undo()
        logs.restore()
        environment.restore()
        sys.set_asyncgen_hooks(*asyncgen_hooks)  # each event loop sets its own
        random.setstate(state)


class _Replacements:
    """The patches that are in place, with what they have replaced."""

    def __init__(self, simulation: Simulation) -> None:
        self._simulation = simulation
        self._programs = list(LoadedModules.current().programs.values())
        self._replaced: list[tuple[Any, str, Any]] = []

    def apply(self, patches: Iterable[Patch]) -> None:
        """Apply patches, including to copies such as the one that `from time import time` makes."""
        calls = list(patches)
        calls += patches_for_copies(calls, self._programs) if calls else ()
        self._replaced += [(holder, name, getattr(holder, name)) for holder, name, _ in calls]
        for holder, name, call in calls:
            setattr(holder, name, call)

    @contextlib.contextmanager
    def importing(self) -> Iterator[None]:
        """Patch the libraries that an import brings in."""
        before = set(sys.modules)
        yield
        self.apply(library_patches(self._simulation, sys.modules.keys() - before))

    def undo(self) -> None:
        """Put the real functions back, also in modules that were imported during the run."""
        copies = patches_for_copies(self._replaced, self._programs)
        for holder, name, real in [*copies, *reversed(self._replaced)]:
            setattr(holder, name, real)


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
