"""Replacements for system calls, which answer for the simulated host that makes the call."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import fcntl
import logging
import os
import platform
import random
import shutil
import signal
import socket
import sys
import threading
import time
import uuid
import warnings
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any, NamedTuple

from quorate.errors import UsageError
from quorate.testing.machine import error_of
from quorate.testing.process import Process
from quorate.testing.simulation import Simulation
from quorate.testing.sockets import Socket
from quorate.testing.syscalls.clocks import clock_patches
from quorate.testing.syscalls.entropy import entropy_patches
from quorate.testing.syscalls.files import file_patches, sqlite_patches
from quorate.testing.syscalls.logs import EventHandler, logger_settings
from quorate.testing.syscalls.network import network_patches
from quorate.testing.syscalls.patches import Patch, patches_for_copies
from quorate.testing.syscalls.signals import process_patches
from quorate.testing.syscalls.threads import thread_patches, wait_patches

_SOURCES = (
    clock_patches,
    entropy_patches,
    file_patches,
    network_patches,
    process_patches,
    sqlite_patches,
    thread_patches,
    wait_patches,
)


@contextlib.contextmanager
def installed(simulation: Simulation) -> Iterator[None]:
    """Replace system calls: simulated for the running host, real while no host runs."""
    state = random.getstate()
    random.seed(f"{simulation.queue.seed} programs")
    hooks = sys.get_asyncgen_hooks()
    environment = dict(os.environ)
    loggers = logger_settings()
    calls = [patch for source in _SOURCES for patch in source(simulation)]
    calls += patches_for_copies(calls)
    replaced = [(module, name, getattr(module, name)) for module, name, _ in calls]
    try:
        for module, name, call in calls:
            setattr(module, name, call)
        logging.root.handlers = [EventHandler(simulation)]
        with warnings.catch_warnings():
            # A process that ends or is killed leaves connections open.
            warnings.simplefilter("ignore", ResourceWarning)
            yield
    finally:
        # Modules first patches_for_copies by programs hold the simulated calls.
        for module, name, real in [*replaced, *patches_for_copies(replaced)]:
            setattr(module, name, real)
        new = {"level": logging.NOTSET, "disabled": False, "propagate": True}
        for logger in logger_settings():
            vars(logger).update(loggers.get(logger) or {**new, "handlers": []})
        logging.root.manager._clear_cache()  # type: ignore[attr-defined]
        os.environ.clear()
        os.environ.update(environment)
        sys.set_asyncgen_hooks(*hooks)  # each event loop sets its own
        random.setstate(state)
