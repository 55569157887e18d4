"""Replacements for the file functions of `os`, and for `sqlite3.connect`."""

from __future__ import annotations

import contextlib
import errno
import fcntl
import os
import shutil
from collections.abc import Iterator
from typing import Any, NamedTuple

from quorate.testing.machine import error_of
from quorate.testing.process import Process
from quorate.testing.simulation import Simulation
from quorate.testing.syscalls.patches import Patch, dispatch

_PATHS = ("open", "unlink", "remove", "rename", "replace", "mkdir")
_DESCRIPTORS = ("close", "write", "pwrite", "ftruncate", "posix_fallocate", "fsync", "fdatasync")
_ON_DISK = {"remove": "unlink", "replace": "rename", "fdatasync": "fsync"}


class _Usage(NamedTuple):
    total: int
    used: int
    free: int


def file_patches(simulation: Simulation) -> Iterator[Patch]:
    """Send calls on the files of the calling host to its file system."""

    def by_path(real: Any, name: str) -> Any:
        def call(path: Any, *args: Any, **options: Any) -> Any:
            process = simulation.caller()
            if process is None or not process.files.has(path):
                return real(path, *args, **options)
            return getattr(process.files, name)(path, *args, **options)

        return call

    def by_descriptor(real: Any, name: str) -> Any:
        def call(fd: int, *args: Any) -> Any:
            process = simulation.caller()
            its_own = process is not None and fd in process.files.open_files
            if not its_own and fd in simulation.queue.leftover_files:
                raise error_of(errno.EBADF)  # code of a killed process is calling
            if process is None or not (
                its_own or name == "fsync"
            ):  # files of open() need fsync, too
                return real(fd, *args)
            return getattr(process.files, name)(fd, *args)

        return call

    for name in _PATHS:
        yield os, name, by_path(getattr(os, name), _ON_DISK.get(name, name))
    for name in _DESCRIPTORS:
        yield os, name, by_descriptor(getattr(os, name), _ON_DISK.get(name, name))

    yield (
        fcntl,
        "flock",
        dispatch(simulation, fcntl.flock, lambda process, *args: process.files.flock(*args)),
    )
    usage = dispatch(simulation, shutil.disk_usage, lambda process, path: process.files.usage())
    yield shutil, "disk_usage", lambda path: _Usage(*usage(path))


def sqlite_patches(simulation: Simulation) -> Iterator[Patch]:
    """Track connections to SQLite, so that a killed process leaves no lock behind."""
    try:
        import sqlite3
    except ImportError:  # some builds of Python lack it
        return

    class Connection(sqlite3.Connection):
        """A connection that supports weak references; the base class does not."""

    real = sqlite3.connect

    def connect(process: Process, *args: Any, **options: Any) -> sqlite3.Connection:
        if len(args) < 6:  # the sixth is the factory
            options.setdefault("factory", Connection)
        database: sqlite3.Connection = real(*args, **options)
        with contextlib.suppress(TypeError):  # the program's class has no weak references
            process.files.databases.add(database)
        return database

    for module in (sqlite3, sqlite3.dbapi2):
        yield module, "connect", dispatch(simulation, real, connect)
