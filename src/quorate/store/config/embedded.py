"""The replicas of an embedded cluster: their names, their machines and their folders."""

import contextlib
import os
import re
import socket
import stat
from pathlib import Path

from quorate._platform.processes import user_id, user_name
from quorate._util.files import explain_os_errors, make_directory
from quorate.errors import UsageError
from quorate.store.config.addresses import DEFAULT_PORT, client_address, is_loopback
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Replica

NODE_VARIABLE = "QUORATE_NODE"
NO_NODE = "none"
"""The value of NODE_VARIABLE with which a program starts no replica."""
DATA_DIRECTORY = "data"
CERTIFICATE_FILE = "replica.pem"
SETTING_PREFIXES = "QUORATE_LISTEN_", "QUORATE_TIMING_", "QUORATE_LIMITS_", "QUORATE_LOG_"
"""The variables of those settings that the connection string does not determine."""
LOOKUP_ERRORS = OSError, UnicodeError
_OTHER_DIRECTORY = "choose another path with `quorate init --embedded --dir PATH`"


def node_name(endpoint: str) -> str:
    """Return the name of the replica at HOST[:PORT], which does not depend on the other hosts."""
    host, port = client_address(endpoint)
    name = re.sub(r"[^\w.-]", "_", host).rstrip(".")
    return name if port == DEFAULT_PORT else f"{name}-{port}"


def replicas_of(connection: ConnectionString) -> dict[str, Replica]:
    """Return the replicas that a connection string lists, by name."""
    return {node_name(endpoint): Replica.at(endpoint) for endpoint in connection.endpoints}


def chosen_nodes(connection: ConnectionString) -> list[str] | None:
    """Return the replicas that $QUORATE_NODE selects; None if it is unset. Raises UsageError."""
    chosen = os.environ.get(NODE_VARIABLE, "").strip()
    if not chosen:
        return None
    if chosen == NO_NODE:
        return []
    with contextlib.suppress(UsageError):
        if (node := node_name(chosen)) in replicas_of(connection):
            return [node]
    raise UsageError(
        f"{NODE_VARIABLE} must be {NO_NODE} or one of {', '.join(connection.endpoints)}, "
        f"got {chosen!r}"
    )


def is_this_machine(endpoint: str) -> bool:
    """Return whether an endpoint's host resolves to this machine. Raises one of LOOKUP_ERRORS."""
    found = socket.getaddrinfo(*client_address(endpoint), type=socket.SOCK_DGRAM)
    for family, kind, _, _, address in found:
        if is_loopback(str(address[0])):  # Debian resolves a machine's own name to 127.0.1.1
            return True
        # Connecting a UDP socket sends nothing, but selects the local address. Trying to bind the
        # address would not do: a load balancer is often allowed to bind any address.
        with contextlib.suppress(OSError), socket.socket(family, kind) as probe:
            probe.connect(address)
            if probe.getsockname()[0] == address[0]:
                return True
    return False


def own_nodes(connection: ConnectionString) -> list[str]:
    """Return the replicas of this machine. Raises UsageError if there is none."""
    nodes = chosen_nodes(connection)
    if nodes is None:
        nodes = []
        for node, replica in replicas_of(connection).items():
            with contextlib.suppress(*LOOKUP_ERRORS):
                if is_this_machine(replica.client):
                    nodes.append(node)
    if not nodes:
        raise UsageError(
            f"this machine is none of {', '.join(connection.endpoints)}; run the command on one "
            f"of those hosts, or set {NODE_VARIABLE} to this machine's entry"
        )
    return nodes


def replica_folder(connection: ConnectionString, node: str) -> Path:
    """Return the folder with a replica's data, sockets and log. Raises UsageError."""
    folder = Path(connection.directory, connection.cluster, node)
    if not folder.is_absolute():  # the string was made for another operating system
        raise UsageError(f"{connection.directory} is not an absolute path here; {_OTHER_DIRECTORY}")
    return folder


def ownership_problem(connection: ConnectionString, node: str) -> str | None:
    """Return why this process's user must leave a replica to another user, or None if it need not.

    A folder that does not exist yet belongs to the owner of its nearest parent that does.
    """
    if (me := user_id(effective=True)) is None:
        return None
    folder = replica_folder(connection, node)
    is_hidden = False
    for nearest in (folder, *folder.parents):
        try:
            found = nearest.stat()
            break
        except OSError as error:
            is_hidden |= isinstance(error, PermissionError)

    is_missing = not is_hidden and not nearest.is_relative_to(connection.directory)
    if is_missing and found.st_uid == 0:
        # Root owns /var/lib and /var/tmp whoever runs the service. If `sudo manage.py check` ran
        # first on a new host and created the directory there, the service's programs could never
        # start the replica, and the host would have none once that command had ended.
        is_shared = found.st_mode & (stat.S_IWOTH | (stat.S_IWGRP if found.st_gid else 0))
        if me == 0 and (is_shared or "SUDO_UID" in os.environ):
            return f"{connection.directory} does not exist; {_directory_advice(connection)}"
    elif found.st_uid != me:
        return (
            f"only programs of the user {user_name(found.st_uid)}, who owns {nearest}, may start "
            f"the replica; run one as that user, or {_directory_advice(connection)}"
        )
    return None


def prepare_folder(connection: ConnectionString, node: str) -> Path:
    """Create the parents of a replica's folder, and return the folder's path.

    Raises:
        UsageError: If the folder belongs to another user, or its parents cannot be created.
    """
    if problem := ownership_problem(connection, node):
        raise UsageError(problem)
    folder = replica_folder(connection, node)
    with explain_os_errors(f"cannot create {folder}", _directory_advice(connection)):
        make_directory(folder.parent)
    return folder


def _directory_advice(connection: ConnectionString) -> str:
    return (
        f"make {connection.directory} a directory that belongs to the service's user, with all "
        f"its contents (`chown -R`). For a new cluster, you can also {_OTHER_DIRECTORY}"
    )


def setting_variables() -> dict[str, str]:
    """Return the environment variables that adjust an embedded replica."""
    return {name: text for name, text in os.environ.items() if name.startswith(SETTING_PREFIXES)}
