"""Replacements for the file functions of `os`, and for `open()`."""

import builtins
import errno
import io
import mmap
import os
import shutil
from collections.abc import Iterator
from functools import partial
from typing import Any, NamedTuple

from quorate._platform import confined_tree
from quorate._platform import files as platform_files
from quorate._util import files as safe_files
from support.simulator.file_objects import file_object, flags_of
from support.simulator.file_system import File
from support.simulator.host_os import error_of
from support.simulator.process import Process
from support.simulator.run_state import Simulation
from support.simulator.syscalls.patches import Patch, dispatch, stand_in

_PATHS = ("unlink", "remove", "rename", "replace", "mkdir")
_DESCRIPTORS = ("close", "write", "pwrite", "ftruncate", "posix_fallocate", "fsync", "fdatasync")
_ON_DISK = {"remove": "unlink", "replace": "rename", "fdatasync": "fsync"}
_UNSIMULATED = {"writev": 0, "pwritev": 0, "sendfile": 0, "copy_file_range": 1}
"""The functions whose writes bypass the simulated disk, with the index of their descriptor."""
_FAST_COPIES = ("_USE_CP_SENDFILE", "_USE_CP_COPY_FILE_RANGE", "_HAS_FCOPYFILE")


class _Usage(NamedTuple):
    total: int
    used: int
    free: int


def _absolute(path: Any, options: dict[str, Any]) -> str:
    """Return the absolute path that a call names, or "" if it is relative to a descriptor."""
    text = os.fsdecode(path)
    if text.startswith(os.sep):
        return text
    relative = any(name.endswith("dir_fd") and fd is not None for name, fd in options.items())
    return "" if relative or not text else os.path.abspath(text)


def _note_real_write(simulation: Simulation, path: str, fd: int) -> None:
    """Record that a file was opened for writing without going through a simulated disk."""
    if path.startswith(str(simulation.directory)):  # the test prepares the files of a host
        simulation.written_inodes.add(os.fstat(fd).st_ino)
    if process := simulation.caller():
        process.files.bypassed.add(path)


def file_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that send operations on the calling host's files to its file system."""

    def by_path(real: Any, name: str) -> Any:
        def call(path: Any, *args: Any, **options: Any) -> Any:
            process = simulation.caller()
            if process is None or not process.files.has(text := _absolute(path, options)):
                return real(path, *args, **options)
            return getattr(process.files, name)(text, *args, **options)

        return call

    real_open = os.open

    def open_descriptor(path: Any, flags: int, *args: Any, **options: Any) -> int:
        process = simulation.caller()
        text = _absolute(path, options)
        if process is not None and process.files.has(text):
            fd = process.files.open(text, flags, *args, **options)
            if flags & (os.O_CREAT | os.O_ACCMODE):
                simulation.written_inodes.add(os.fstat(fd).st_ino)
            return fd
        fd = real_open(path, flags, *args, **options)
        if flags & (os.O_CREAT | os.O_ACCMODE):
            _note_real_write(simulation, text, fd)
        return fd

    def truncate(process: Process, path: Any, length: int) -> None:
        if isinstance(path, int):
            return os.ftruncate(path, length)
        with open(path, "r+b", buffering=0) as file:
            file.truncate(length)

    def by_descriptor(real: Any, name: str) -> Any:
        def call(fd: int, *args: Any) -> Any:
            process = simulation.caller()
            its_own = process is not None and fd in process.files.open_files
            if not its_own and fd in simulation.queue.leftover_files:
                raise error_of(errno.EBADF)  # code of a killed process is calling
            if process is None or not (its_own or name == "fsync"):  # every fsync takes time
                return real(fd, *args)
            return getattr(process.files, name)(fd, *args)

        return call

    # Disable the code that protects against other users, which hosts do not have. It uses paths
    # relative to a descriptor, and those would bypass the simulated disk.
    yield safe_files, "is_root", lambda: False
    yield confined_tree, "USES_DESCRIPTORS", False
    yield platform_files, "USES_DESCRIPTORS", False
    yield os, "open", open_descriptor
    yield os, "truncate", dispatch(simulation, os.truncate, truncate)
    for name in _PATHS:
        yield os, name, by_path(getattr(os, name), _ON_DISK.get(name, name))
    for name in _DESCRIPTORS:
        if hasattr(os, name):  # macOS has neither fdatasync nor posix_fallocate
            yield os, name, by_descriptor(getattr(os, name), _ON_DISK.get(name, name))

    import fcntl  # not at the top: Windows can import the simulator, although it cannot run it

    yield (
        fcntl,
        "flock",
        dispatch(simulation, fcntl.flock, lambda process, *args: process.files.flock(*args)),
    )
    if full_sync := getattr(fcntl, "F_FULLFSYNC", None):
        # On macOS, replicas sync their logs with this call. If the simulated disk did not see it,
        # a power loss would discard acknowledged writes.
        real_fcntl = fcntl.fcntl

        def control(process: Process, fd: int, command: int, *args: Any) -> Any:
            if command != full_sync:
                return real_fcntl(fd, command, *args)
            process.files.fsync(fd)
            return 0

        yield fcntl, "fcntl", dispatch(simulation, real_fcntl, control)
    usage = dispatch(simulation, shutil.disk_usage, lambda process, path: process.files.usage())
    yield shutil, "disk_usage", lambda path: _Usage(*usage(path))


def open_patches(simulation: Simulation) -> Iterator[Patch]:
    """Make `open()`, and with it `pathlib` and `shutil`, write through the host's file system."""
    real: Any = io.open

    def open_file(
        file: Any,
        mode: str = "r",
        buffering: int = -1,
        encoding: str | None = None,
        errors: str | None = None,
        newline: str | None = None,
        closefd: bool = True,
        opener: Any = None,
    ) -> Any:
        text = {"encoding": encoding, "errors": errors, "newline": newline}
        if set(mode).isdisjoint("wax+"):
            return real(file, mode, buffering, closefd=closefd, opener=opener, **text)

        process = simulation.caller()
        path = "" if isinstance(file, int) else _absolute(file, {})
        if process is None or (path and not (closefd and process.files.has(path))):
            opened = real(file, mode, buffering, closefd=closefd, opener=opener, **text)
            _note_real_write(simulation, path, opened.fileno())
            return opened

        real(os.devnull, mode.replace("x", "w"), buffering, **text).close()  # checks the arguments
        name = file if isinstance(file, int) else os.fspath(file)
        if isinstance(name, int):
            fd = name
        else:
            fd = opener(name, flags_of(mode)) if opener else os.open(name, flags_of(mode), 0o666)
        if not isinstance(process.files.open_files.get(fd), File):  # a pipe, or a nameless file
            return real(fd, mode, buffering, closefd=closefd, **text)
        return file_object(process.files, fd, name, mode, buffering, closefd, **text)

    call = staticmethod(open_file)  # like the real one, it does not become a method in a class
    yield builtins, "open", call
    yield io, "open", call
    yield from ((shutil, name, False) for name in _FAST_COPIES if hasattr(shutil, name))


def unsimulated_write_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that record which files are changed by calls that are not simulated."""

    def note(process: Process, fd: int) -> None:
        if isinstance(file := process.files.open_files.get(fd), File):
            process.files.bypassed.add(file.path)

    def write(real: Any, index: int, process: Process, *args: Any, **options: Any) -> Any:
        note(process, args[index])
        return real(*args, **options)

    real_map = mmap.mmap

    def map_file(process: Process, fileno: int, *args: Any, **options: Any) -> mmap.mmap:
        mapped = real_map(fileno, *args, **options)
        with memoryview(mapped) as view:
            if not view.readonly:
                note(process, fileno)
        return mapped

    for name, index in _UNSIMULATED.items():
        if real := getattr(os, name, None):
            yield os, name, dispatch(simulation, real, partial(write, real, index))
    yield mmap, "mmap", stand_in(simulation, real_map, map_file)
