"""The process that serves a folder: `python -m quorate.server.folder_daemon FOLDER`.

The process is the only replica of a cluster, and listens on the local socket FOLDER/socket. A
client that finds no server starts one, and several clients may do so at once. The process that
acquires the lock on FOLDER/lock serves the folder. The others exit as soon as it accepts clients.

A server that hangs keeps its lock, so another process kills it. The lock is never broken or
bypassed: a server that was merely suspended could resume and append to the log while its successor
does the same, and overwrite acknowledged writes. The kernel releases the lock only when its holder
has exited. `folder_health` tells a hung server from a slow one. The lock works only within one
kernel, and `folder_marker` keeps other kernels out.

A client that finds a server of an older release starts a process with the argument `replace`. That
process asks the server to stop, and takes over. Clients reconnect as after a crash, and keep their
locks. Without this, a folder that is always in use could never be upgraded.

With the argument `embedded`, the server is a replica of a larger cluster instead; see
`embedded_replica`. The lock, the health checks and the supervisor are the same.

The server is the child of a supervisor, which has imported all modules in advance so that it can
replace the child quickly. A system without `fork` has no supervisor, and only clients replace it.
"""

import contextlib
import os
import select
import sys
import time
from pathlib import Path
lazy import asyncio  # most of these processes find the folder served, and exit
lazy import logging
lazy import secrets

lazy from msgspec.structs import replace

from quorate._platform import file_locks, local_sockets, processes
from quorate._platform.files import protect_entries
from quorate._util.files import chown_advice, open_file
from quorate.server.folder_health import HANG_TIMEOUT_S, start_health_thread, wait_for_response
from quorate.server.folder_marker import ServedElsewhere, marked, remove_abandoned_markers
from quorate.store.api.folder_layout import (
    DATA_PREFIX,
    EMBEDDED,
    LOCK_FILE,
    LOG_FILE,
    REPLACE,
    SOCKET,
    data_directories,
    missing_data,
)
lazy from quorate._platform import shell
lazy from quorate._util import clock
lazy from quorate._util.escaping import stderr_handler
lazy from quorate._util.tasks import first_of
lazy from quorate.errors import DataLost, QuorateError, UsageError
lazy from quorate.runtime.event_loop import run
lazy from quorate.server.embedded_replica import EmbeddedReplica
lazy from quorate.server.replica import Server
lazy from quorate.store.api import framing, messages
lazy from quorate.store.api.store_format import RELEASE
lazy from quorate.store.config.embedded import NODE_VARIABLE
lazy from quorate.store.config.files import CLUSTER_FILE, Config, Replica
lazy from quorate.store.config.location import resolve

STDOUT, STDERR = 1, 2
KILL_TIMEOUT_S = 5.0
"""How long a hung server may keep the lock before the attempt to replace it counts as failed."""
IDLE_TIMEOUT_S = 10.0
"""How long a server keeps running after the last client has disconnected."""
HEALTH_INTERVAL_S = 0.25
"""How often the parent checks its server."""
UPTIME_MIN_S = 1.0
"""A server that is killed sooner after its start is replaced only when a client needs it."""
POLL_INTERVAL_S = 0.02
POLLS_MAX = 250
"""How many times a process checks whether the lock's holder accepts clients. It counts polls
instead of reading a clock, because the polling process may itself have been suspended."""


def acquire_folder(folder: Path, lock: int) -> bool:
    """Lock the folder, and kill a holder that hangs.

    Returns:
        False if another process serves the folder, or soon will.

    Raises:
        TimeoutError: If the holder hangs and cannot be killed.
    """
    for _ in range(POLLS_MAX):
        if file_locks.try_lock_for_process(lock):
            return True
        holder = file_locks.holder(lock)
        for hung_s in wait_for_response(folder, holder):
            if file_locks.try_lock_for_process(lock):
                return True
            if holder != file_locks.holder(lock):
                break
            if hung_s >= KILL_TIMEOUT_S - HANG_TIMEOUT_S:
                raise _cannot_kill(holder)
            if hung_s >= 0 and holder > 0:
                with contextlib.suppress(ProcessLookupError):  # its supervisor was faster
                    processes.kill(holder)
        else:
            if _accepts_clients(folder):
                return False
        time.sleep(POLL_INTERVAL_S)
    return False


def _cannot_kill(holder: int) -> TimeoutError:
    who = f"process {holder}" if holder > 0 else "in another container or on another host"
    return TimeoutError(f"the folder server ({who}) is not responding and cannot be killed")


def _accepts_clients(folder: Path) -> bool:
    """Return whether the server responds to clients."""
    try:
        local_sockets.ping(folder / SOCKET, HANG_TIMEOUT_S)
    except OSError:
        return False
    return True


async def ask_to_make_way(folder: Path) -> None:
    """Ask the server to stop if it has an older release, and wait until it has done so."""
    reader = asyncio.StreamReader()
    with contextlib.suppress(OSError):  # `acquire_folder` deals with a server that is gone or hangs
        async with asyncio.timeout(KILL_TIMEOUT_S):
            protocol = asyncio.StreamReaderProtocol(reader)
            with contextlib.closing(await local_sockets.connect(protocol, folder / SOCKET)) as link:
                link.write(framing.encode(messages.Hello(release=RELEASE)))
                await reader.read()


def folder_config(folder: Path) -> Config:
    """Return the configuration of the replica that serves a folder.

    Raises:
        UsageError: If the folder's data directory is missing, or there are several.
    """
    # Starting with an empty store would hide the loss, and hand out locks that are still held.
    if (missing := missing_data(folder)) is not None:
        raise UsageError(
            f"the data directory {missing.name} is missing from {folder}, perhaps after an "
            "incomplete copy: put it back, or move the folder away and then run `quorate restore` "
            "or start with an empty store"
        )
    found = [path.name for path in data_directories(folder)]
    if len(found) > 1:
        raise UsageError(
            f"{folder} contains several stores, perhaps because one folder was copied over "
            f"another: keep one of {', '.join(sorted(found))}, and move the others away"
        )
    name = found[0] if found else DATA_PREFIX + secrets.token_hex(4)
    shown = os.fsencode(folder).decode(errors="replace")  # the name may not be valid text
    return Config(
        node="n1",
        cluster=name,
        directory=str(folder / name),
        secret=secrets.token_hex(16),  # unused: there are no other replicas
        replicas={"n1": Replica("127.0.0.1:7101", shown)},
    )


async def serve(folder: Path, lock: int) -> None:
    """Serve until there have been no clients for a while, the folder or its socket is gone, or a
    newer release takes over."""
    ended = asyncio.Event()
    replaced = asyncio.Event()
    # The folder may have been renamed since this process or its parent started.
    path = folder.absolute()
    config = folder_config(path)
    # The directory is relative, so that the folder can be renamed.
    config = replace(config, directory=str(folder / Path(config.directory).name))
    server = Server(config, lambda _: ended.set(), make_way=replaced.set)
    server.replicator.memory_limit.tune_allocator()
    await server.start()
    _redirect_output(folder)
    used_at = time.monotonic()
    while time.monotonic() < used_at + IDLE_TIMEOUT_S and not replaced.is_set():
        if not os.fstat(lock).st_nlink or not os.path.exists(folder / SOCKET):
            break
        # If this folder was moved away and another has taken its place, the connected clients would
        # go on here while new ones use the other, and both stores would grant the same locks.
        with contextlib.suppress(OSError):
            if not path.samefile(folder):
                break
        await first_of(ended.wait(), replaced.wait(), asyncio.sleep(1))
        if ended.is_set():
            return
        # Without a boot id, the next server could not tell how much of a lease has passed.
        if server.connections or (server.replicator.machine.leases and clock.boot_id() is None):
            used_at = time.monotonic()
    await server.stop()


def _redirect_output(folder: Path, descriptors: tuple[int, ...] = (STDOUT, STDERR)) -> None:
    """Redirect output to the log file. The client that started this process waits for EOF."""
    log = open_file(folder / LOG_FILE, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
    for descriptor in descriptors:
        os.dup2(log, descriptor)
    os.close(log)


def _run_server(folder: Path, lock: int) -> None:
    """Serve the folder, unless another process does or the folder belongs to a cluster."""
    if not acquire_folder(folder, lock) or (folder / CLUSTER_FILE).exists():
        return
    logging.basicConfig(
        handlers=[stderr_handler("%(asctime)s %(levelname)s %(name)s: %(message)s")]
    )
    try:
        with marked(folder, lock):
            start_health_thread(folder)
            run(serve(folder, lock))
    except ServedElsewhere as error:
        sys.exit(f"cannot use the folder {folder.absolute()}: {error.strerror}")
    except DataLost as error:
        folder = folder.absolute()
        data = shell.quote(folder_config(folder).directory)
        sys.exit(
            f"{error.problem}. There is no other copy: restore a backup with `quorate restore`, "
            f"salvage the readable data with `quorate backup FILE --survivor {data}`, or move "
            f"{folder} away and start with an empty store"
        )
    except (QuorateError, OSError) as error:
        sys.exit(str(error))


def _run_embedded(folder: Path, lock: int) -> None:
    """Run the embedded replica that the environment describes, unless another process does."""
    if not acquire_folder(folder, lock):
        return
    try:
        _redirect_output(folder, (STDERR,))  # the client would take a log message for an error
        with marked(folder, lock):
            start_health_thread(folder)
            replica = EmbeddedReplica(resolve(None), os.environ[NODE_VARIABLE], folder)
            replica.run(on_settled=lambda: _redirect_output(folder))
    except Exception as error:
        print(str(error) or repr(error), flush=True)  # for the client; the log gets the traceback
        raise


def _displace_older_server(folder: Path) -> None:
    # Load the server first. No lease can be renewed until this process serves the folder, and a
    # release that cannot even be imported must not stop the one that works.
    import quorate.server.replica  # noqa: F401

    asyncio.run(ask_to_make_way(folder))


def enter_folder(path: Path) -> tuple[Path, int]:
    """Prepare this process to serve a folder. Returns the path to use, and the open lock file."""
    # A socket gets its mode from the umask, and whoever can connect to it can use the whole store.
    # The folder itself may be an existing directory that everybody can enter.
    os.umask(0o077)
    folder = processes.enter_directory(path)
    protect_entries(folder, open_file)
    return folder, open_file(folder / LOCK_FILE, os.O_RDWR | os.O_CREAT, 0o600)


def main(path: Path, *, replaces: bool = False, is_embedded: bool = False) -> None:
    """Serve a folder in a child process, and replace the child if it is killed."""
    try:
        folder, lock = enter_folder(path)
        remove_abandoned_markers(folder, lock)
        if replaces:
            _displace_older_server(folder)
        if not acquire_folder(folder, lock):
            return
        file_locks.unlock_for_process(lock)
    except OSError as error:
        reason = chown_advice(error, path) or error.strerror or error
        sys.exit(f"cannot use the folder {path}: {reason}")

    # Load the modules once, so that each child starts at once.
    if is_embedded:
        import quorate.server.embedded_replica
        import quorate.server.tls
    else:
        import quorate.server.replica  # noqa: F401
    run_server = _run_embedded if is_embedded else _run_server

    if not processes.CAN_FORK:
        return run_server(folder, lock)
    while True:
        started_at = time.monotonic()
        ended, held_by_child = os.pipe()  # readable once the child has ended
        server = os.fork()
        if not server:
            os.close(ended)
            run_server(folder, lock)
            return
        os.close(held_by_child)
        _redirect_output(folder)
        status = supervise(server, folder, lock, ended)
        os.close(ended)
        if not os.WIFSIGNALED(status) or time.monotonic() < started_at + UPTIME_MIN_S:
            return


def supervise(server: int, folder: Path, lock: int, ended: int) -> int:
    """Wait until the child ends, kill it if it hangs, and return its status."""
    while not select.select([ended], [], [], HEALTH_INTERVAL_S)[0]:
        for hung_s in wait_for_response(folder, server):
            if file_locks.holder(lock) != server:  # it has ended, or waits for the lock itself
                break
            if hung_s >= 0:
                processes.kill(server)
    return os.waitpid(server, 0)[1]


if __name__ == "__main__":
    processes.detach()  # so that the caller has no child that keeps running
    main(Path(sys.argv[1]), replaces=REPLACE in sys.argv[2:], is_embedded=EMBEDDED in sys.argv[2:])
