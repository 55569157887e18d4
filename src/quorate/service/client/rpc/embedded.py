"""A local folder instead of a cluster: how clients reach the process that serves it.

If no process serves the folder, or it hangs, a client starts `python -m
quorate.service.server.embedded FOLDER`. This prints nothing and serves the folder, unless another
process does.
"""

from __future__ import annotations

import asyncio
import contextlib
import errno
import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from quorate._util.threads import THREADS
from quorate.service.api.paths import SOCKET, lock_directory

NAME_BYTES_MAX = 96
"""The longest path of a folder. With SOCKET, the address of a Unix socket has at most 103 bytes on
macOS."""
OPEN = "/proc/self/fd"
"""The directory in which Linux lists the open files of this process."""
TRIES = 3
"""How often a client tries to connect: a killed process may be replaced within moments."""
RETRY_S = 0.02
LOOK_S = 3.0
"""The interval at which a client that has started a process checks whether it serves the folder."""


async def served(folder: str, hangs: bool = False) -> None:
    """Return when a process serves the folder. Raises OSError that says why none does.

    `hangs`: a process seems to serve it, but does not answer.
    """
    for _ in range(0 if hangs else TRIES):
        try:
            return connected(folder).close()
        except OSError as error:
            if error.errno == errno.EAFNOSUPPORT:  # Windows, and simulated hosts
                raise OSError(
                    "a folder needs Unix sockets, which this system does not have"
                ) from error
        await asyncio.sleep(RETRY_S)
    if problem := await asyncio.get_running_loop().run_in_executor(THREADS, _serve, folder):
        raise OSError(problem)


def connected(folder: str) -> socket.socket:
    """A connection to the process that serves the folder. Raises OSError if there is none."""
    if not hasattr(socket, "AF_UNIX"):
        raise OSError(errno.EAFNOSUPPORT, os.strerror(errno.EAFNOSUPPORT))
    there = socket.socket(socket.AF_UNIX)
    there.setblocking(False)
    try:
        if len(os.fsencode(folder)) < NAME_BYTES_MAX:
            there.connect(f"{folder}/{SOCKET}")
        else:
            with _short(folder) as name:
                there.connect(f"{name}/{SOCKET}")
    except BaseException:
        there.close()
        raise
    return there


@contextlib.contextmanager
def _short(folder: str) -> Iterator[str]:
    """A short path for a folder, valid within the `with` block."""
    if not os.path.isdir(OPEN):  # as on macOS
        import tempfile

        with tempfile.TemporaryDirectory() as place:
            os.symlink(folder, f"{place}/to")
            yield f"{place}/to"
        return
    directory = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        yield f"{OPEN}/{directory}"
    finally:
        os.close(directory)


def _serve(folder: str) -> str:
    """Start a process for the folder, unless another client has just done so. Returns an error
    message, or an empty text."""
    try:
        with contextlib.suppress(FileExistsError):
            os.mkdir(folder, 0o700)
            Path(folder, ".gitignore").write_text("*\n")
        lock = lock_directory(folder)
    except OSError as error:
        return f"cannot use the folder {folder}: {error.strerror}"
    with lock:
        # A client that held the lock has started the process, unless that client hangs.
        return "" if lock.contended and lock.acquired else _start(folder)


def _start(folder: str) -> str:
    """Start a process that serves the folder, unless one does. Returns an error message, or an
    empty text."""
    own = os.path.dirname(os.__file__)  # first, so that the program cannot hide Python's modules
    paths = [path for path in sys.path if path and isinstance(path, str)]  # as imports do
    paths = [own, os.path.join(own, "lib-dynload"), *paths]
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(paths)}
    environment.pop("PYTHONOPTIMIZE", None)  # replicas rely on assertions
    command = [_python(), "-P", "-m", "quorate.service.server.embedded", folder]
    try:
        started = subprocess.Popen(
            command, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, encoding="utf-8", errors="replace",
        )  # fmt: skip
    except OSError as error:
        return f"cannot start a process that serves {folder}: {error}"
    with started:
        while True:
            try:
                return started.communicate(timeout=LOOK_S)[0].strip().rpartition("\n")[2]
            except subprocess.TimeoutExpired:  # a fork of this process may keep the pipe open
                with contextlib.suppress(OSError), connected(folder) as there:
                    there.settimeout(LOOK_S)
                    if there.recv(1):  # a process that hangs greets nobody
                        return ""


def _python() -> str:
    """The path of the Python interpreter, even if an application server embeds it."""
    if "python" in Path(sys.executable or "").name:
        return sys.executable
    return f"{sys.exec_prefix}/bin/python3"
