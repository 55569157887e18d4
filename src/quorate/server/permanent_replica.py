"""A replica of an embedded cluster that `quorate serve` runs in the foreground."""

import contextlib
from pathlib import Path

from quorate._platform import file_locks, local_sockets
from quorate._util.files import explain_os_errors, make_directory
from quorate.errors import UsageError
from quorate.server import folder_daemon
from quorate.server.embedded_replica import EmbeddedReplica
from quorate.server.folder_health import start_health_thread
from quorate.server.folder_marker import marked, remove_abandoned_markers
from quorate.store.api.attachment import Attach, encode_line
from quorate.store.api.folder_layout import SOCKET, lock_directory
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.embedded import NODE_VARIABLE, own_nodes, prepare_folder
from quorate.store.config.files import LogFormat


def run_permanent(connection: ConnectionString, log_format: LogFormat | None) -> None:
    """Run this machine's replica until SIGTERM or SIGINT, in place of one that a program started.

    Raises:
        QuorateError: If this machine does not have exactly one replica, or the replica fails.
    """
    node, *others = own_nodes(connection)
    if others:
        raise UsageError(
            f"this machine has several replicas; set {NODE_VARIABLE} to one of "
            f"{', '.join([node, *others])}"
        )

    path = prepare_folder(connection, node)
    with contextlib.ExitStack() as marker:
        with explain_os_errors(f"cannot use the folder {path}"):
            make_directory(path)
            folder, lock = folder_daemon.enter_folder(path)
            remove_abandoned_markers(folder, lock)
            with lock_directory(folder):  # keeps the programs from starting their replica again
                _ask_to_end(folder, connection)
                if not folder_daemon.acquire_folder(folder, lock):
                    raise UsageError(
                        f"process {file_locks.holder(lock)} already runs the replica {node}; stop "
                        "that process first"
                    )
            marker.enter_context(marked(folder, lock))
            start_health_thread(folder)
            replica = EmbeddedReplica(connection, node, folder, is_permanent=True)
        replica.run(log_format=log_format)


def _ask_to_end(folder: Path, connection: ConnectionString) -> None:
    """Ask a running replica to end. Returns when it has done so, or has sent a status instead."""
    with (
        contextlib.suppress(OSError),  # `acquire_folder` deals with one that is gone or hangs
        local_sockets.connect_blocking(folder / SOCKET, folder_daemon.KILL_TIMEOUT_S) as link,
    ):
        link.recv(1)
        link.sendall(encode_line(Attach.of(connection, takes_over=True)))
        link.recv(1)
