"""The process that serves a folder: `python -m quorate.service.server.embedded FOLDER`.

It is the only replica of a cluster, and listens at the Unix socket FOLDER/socket. A client that
finds no such process starts one, and several clients may do so at the same time. The process that
gets the kernel's lock on FOLDER/lock serves the folder; the others end as soon as it serves.

A process that hangs keeps its lock, so another one kills it. The kernel frees the lock only when
the process has ended. So two processes never write at the same time, and all acknowledged writes
are on disk. A thread answers at the socket `alive`, however busy the event loop is.

The server is the child of a process that has loaded all modules in advance, and only watches and
replaces its child.
"""

from __future__ import annotations

import errno
import fcntl
import os
import select
import signal
import socket
import struct
import sys
import threading
import time
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:  # not loaded if another process already serves the folder
    from quorate.service.config import Config

PATIENCE_S, GIVE_UP_S = 2.0, 5.0
"""How long a process may be silent before it is killed, and before killing it counts as failed. No
thread answers while the process sorts the keys that it has loaded: 0.8 s for 5 million keys."""
IDLE_S = 10.0
"""How long a server waits for a new client after the last one has gone."""
WATCH_S = 0.25
"""How often the parent checks its server."""
LIFE_S = 1.0
"""A server that is killed sooner after its start is replaced only when a client needs it."""
TICKS, TICK_S = 250, 0.02
"""How many times a process checks on another, and the pause between two checks. It does not use a
clock, because it may itself have been paused."""
DATA = "folder-"
"""The prefix of the data directory's name, which is also the name of the cluster."""
CLUSTER = "cluster.toml"
"""The file that marks a folder that has become a cluster (growing.py)."""


def take(lock: int) -> bool:
    """Lock the folder, which is the working directory. Returns False if another process serves it,
    or soon will. Raises TimeoutError if another process hangs and cannot be killed."""
    silent_s, process = 0.0, 0
    for _ in range(TICKS):
        if _locked(lock):
            return True
        former, process = process, holder(lock)
        if process != former:
            silent_s = 0.0
        try:
            _reach("alive")
            silent_s = 0.0
        except OSError as error:  # a new process does not listen yet
            silent_s += PATIENCE_S if isinstance(error, TimeoutError) else TICK_S
        if silent_s >= GIVE_UP_S:
            who = f"process {process}" if process > 0 else "it is in another container or machine"
            raise TimeoutError(f"a process does not answer, and cannot be killed from here: {who}")
        if silent_s >= PATIENCE_S and process > 0 and process == holder(lock):
            os.kill(process, signal.SIGKILL)
        if not silent_s and _greets():
            return False
        time.sleep(TICK_S)
    return False


def _locked(lock: int) -> bool:
    """Try to get the lock, and return whether that succeeded."""
    try:
        fcntl.lockf(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError as error:
        if error.errno not in (errno.EACCES, errno.EAGAIN):
            raise
        return False
    return True


def holder(lock: int) -> int:
    """The id of the process that has the lock; 0 or less if there is none, or it is not visible."""
    linux = sys.platform == "linux"
    layout, at = ("hhqqi", 4) if linux else ("qqihh", 2)
    asked = (fcntl.F_WRLCK, 0, 0, 0, 0) if linux else (0, 0, 0, fcntl.F_WRLCK, 0)
    answer = fcntl.fcntl(lock, fcntl.F_GETLK, struct.pack(layout, *asked))
    return int(struct.unpack(layout, answer)[at])


def _reach(name: str) -> None:
    """Connect to a process and wait until it answers or closes. Raises OSError."""
    with socket.socket(socket.AF_UNIX) as there:
        there.settimeout(PATIENCE_S)
        there.connect(name)
        there.recv(1)


def _greets() -> bool:
    """Whether the server answers clients."""
    try:
        _reach("socket")
    except OSError:
        return False
    return True


def answer_for_life() -> None:
    """Start a thread that shows other processes that this one is running."""
    Path("alive").unlink(missing_ok=True)
    there = socket.socket(socket.AF_UNIX)
    there.bind("alive")
    there.listen()

    def answer() -> None:
        while True:
            there.accept()[0].close()

    threading.Thread(target=answer, daemon=True).start()


def configuration(folder: Path) -> Config:
    """The replica that serves a folder. Raises UsageError if it holds more than one store."""
    import secrets

    from quorate.errors import UsageError
    from quorate.service.config import Config, Replica

    found = [path.name for path in folder.glob(DATA + 8 * "[0-9a-f]") if path.is_dir()]
    if len(found) > 1:
        raise UsageError(
            f"{folder} holds several stores, as after a copy was written over another one: keep "
            f"one of {', '.join(sorted(found))}, and move the others away"
        )
    name = found[0] if found else DATA + secrets.token_hex(4)
    place = os.fsencode(folder).decode(errors="replace")  # to be shown; it may not be valid text
    return Config(
        node="n1",
        cluster=name,
        directory=name,  # relative, so that the folder can be renamed
        secret=secrets.token_hex(16),  # unused: there are no other replicas
        replicas={"n1": Replica("127.0.0.1:7101", place)},
    )


async def serve(folder: Path, lock: int) -> None:
    """Serve until there have been no clients for a while, or the folder or its socket is gone."""
    import asyncio

    from quorate.service.api.paths import SOCKET
    from quorate.service.server.replica import Server

    ended: asyncio.Future[BaseException | None] = asyncio.get_running_loop().create_future()
    # The folder may have been renamed since this process or its parent started.
    server = Server(configuration(Path.cwd()), ended.set_result)
    await server.start()
    _let_go()
    used = time.monotonic()
    while time.monotonic() - used < IDLE_S and os.fstat(lock).st_nlink and os.path.exists(SOCKET):
        await asyncio.wait((ended,), timeout=1)
        if ended.done():
            return
        if server.connections:
            used = time.monotonic()
    await server.stop()


def _let_go() -> None:
    """Redirect the output to the log: the client that started this process waits for its end."""
    log = os.open("log", os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
    os.dup2(log, 1)
    os.dup2(log, 2)
    os.close(log)


def enter(folder: Path) -> int:
    """Change to the folder and to its owner. Returns the file to be locked."""
    os.chdir(folder)  # the paths of sockets must be short
    owner = os.stat(".")
    if os.geteuid() == 0 != owner.st_uid:  # the owner must be able to use the files later
        os.setgroups([])
        os.setgid(owner.st_gid)
        os.setuid(owner.st_uid)
    return os.open("lock", os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)


def take_over(folder: Path, lock: int) -> None:
    """Serve the folder, unless another process does, or it has grown into a cluster."""
    import logging
    import shlex

    from quorate.errors import DataLost, QuorateError
    from quorate.runtime.event_loop import run

    if not take(lock) or Path(CLUSTER).exists():
        return
    logging.basicConfig(format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    try:
        answer_for_life()
        run(serve(folder, lock))
    except DataLost as error:
        data = shlex.quote(str(folder / configuration(Path.cwd()).directory))
        sys.exit(
            f"{error.problem}. There is no other copy: use one that `quorate backup` made, or save "
            f"what can be read by `quorate backup NEW --survivor {data}`, or move {folder} away, "
            "and begin with an empty store"
        )
    except (QuorateError, OSError) as error:
        sys.exit(str(error))


def main(folder: Path) -> None:
    """Serve the folder in a child process, and replace the child if it is killed."""
    try:
        lock = enter(folder)
        if not take(lock):
            return
        fcntl.lockf(lock, fcntl.LOCK_UN)
    except OSError as error:
        sys.exit(f"cannot use the folder {folder}: {error.strerror or error}")
    import quorate.service.server.replica  # noqa: F401  (loaded once, so that children start at once)

    while True:
        began = time.monotonic()
        ended, held = os.pipe()  # readable once the child has ended
        server = os.fork()
        if not server:
            os.close(ended)
            return take_over(folder, lock)
        os.close(held)
        _let_go()
        status = _watch(server, lock, ended)
        os.close(ended)
        if not os.WIFSIGNALED(status) or time.monotonic() < began + LIFE_S:
            return


def _watch(server: int, lock: int, ended: int) -> int:
    """Wait until the child ends, kill it if it hangs, and return its status."""
    while not select.select([ended], [], [], WATCH_S)[0]:
        try:
            _reach("alive")
        except TimeoutError:
            if holder(lock) == server:  # otherwise the child deals with the process that hangs
                os.kill(server, signal.SIGKILL)
        except OSError:  # it has only just started
            pass
    return os.waitpid(server, 0)[1]


if __name__ == "__main__":
    if os.fork():
        os._exit(0)  # so that the caller has no child that keeps running
    os.setsid()
    main(Path(sys.argv[1]))
