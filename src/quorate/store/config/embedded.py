"""The replicas of an embedded cluster: their names, their machines and their folders."""

from __future__ import annotations

import contextlib
import os
import re
import socket
from pathlib import Path

from quorate._platform.files import state_directory
from quorate.errors import UsageError
from quorate.store.config.addresses import DEFAULT_PORT, client_address, is_loopback
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Replica

NODE_VARIABLE = "QUORATE_NODE"
NO_NODE = "none"
"""The value of NODE_VARIABLE with which a program starts no replica."""
DIRECTORY_VARIABLE = "QUORATE_DIRECTORY"
SETTING_PREFIXES = "QUORATE_LISTEN_", "QUORATE_TIMING_", "QUORATE_LIMITS_", "QUORATE_LOG_"
"""The variables of those settings that the connection string does not determine."""
LOOKUP_ERRORS = OSError, UnicodeError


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


def replica_folder(cluster: str, node: str) -> Path:
    """Return the folder with a replica's data, sockets and log. Raises UsageError."""
    root = os.path.expanduser(os.environ.get(DIRECTORY_VARIABLE) or state_directory("quorate"))
    # Many deployments put each release into a new directory. With a relative path, all replicas
    # would then start without their data, and a counter would begin again at 1.
    if not os.path.isabs(root):
        raise UsageError(
            f"the directory for a replica's data must be an absolute path, got {root}; set "
            f"{DIRECTORY_VARIABLE} to a path such as /var/lib/quorate"
        )
    return Path(root, cluster, node)


def setting_variables() -> dict[str, str]:
    """Return the environment variables that adjust an embedded replica."""
    return {name: text for name, text in os.environ.items() if name.startswith(SETTING_PREFIXES)}
