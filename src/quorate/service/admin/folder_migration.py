"""Turns a folder into a cluster, and keeps its data."""

from __future__ import annotations

import asyncio
import importlib
from collections.abc import Sequence
from pathlib import Path

from msgspec.structs import replace

from quorate._util.files import explain_os_errors
from quorate.errors import UsageError
from quorate.service.admin.cluster_init import is_local, replicas_on, with_http, with_keys
from quorate.service.api.folder_layout import LOCK_FILE
from quorate.service.api.messages import ErrorResponse, MemberAction, Reconfigure
from quorate.service.client.rpc.admin import send_request, status
from quorate.service.config import CLUSTER_FILE, Members, Replica
from quorate.service.connection_string import ConnectionString
from quorate.service.server.folder_daemon import folder_config, kill_server

TIMEOUT_S = 30.0


async def grow(folder: Path, hosts: Sequence[str], *, insecure: bool = False) -> ConnectionString:
    """Turn a folder, which may be new, into a cluster with one replica on each host.

    Replica n1 keeps the folder's data, and the others copy it. Afterwards the folder holds the
    configuration files of all replicas. They may start in any order: n1 admits the others, and none
    of them votes before that. After a crash, call this again.

    Unless it is `insecure` or on loopback, the cluster gets TLS and authentication. Returns root's
    connection string.

    Raises:
        UsageError: If the folder or the hosts are not suitable.
        Unavailable: If the folder's server does not respond.
    """
    folder = folder.absolute()
    _check_folder(folder)
    replicas = replicas_on(hosts)
    if next(iter(replicas)) != "n1":
        raise UsageError(
            "the first replica must be named n1, because it keeps the folder's data; "
            f"got {next(iter(replicas))!r}"
        )
    secure = not (insecure or is_local(replicas))
    if secure:  # if the extra "server" is missing, fail before anything is changed
        importlib.import_module("cryptography")
    while not (report := await status(str(folder), TIMEOUT_S)).members:  # it has just started
        await asyncio.sleep(0.05)
    for change in _changes(report.endpoints, replicas):
        response = await send_request(str(folder), change, TIMEOUT_S)
        if isinstance(response, ErrorResponse):
            raise UsageError(f"{change.action} {change.node}: {response.message}")
    members = Members(cluster=folder_config(folder).cluster, insecure=insecure, replicas=replicas)
    cluster = with_keys(members)
    first, *others = (
        replace(with_http(config), bootstrap=report.revision == 0) for config in cluster.configs
    )
    cluster.configs = [replace(first, directory=members.cluster), *others]
    with explain_os_errors(f"cannot write to {folder}", "fix this, and run the command again"):
        connection = cluster.save(folder, secure=secure)
    kill_server(folder)
    return connection


def _check_folder(folder: Path) -> None:
    if (folder / CLUSTER_FILE).exists():
        raise UsageError(
            f"{folder} is already a cluster; see {folder / CLUSTER_FILE}. If its hosts are wrong "
            "and no replica has run yet, remove the TOML files from the folder and retry"
        )
    if folder.is_file():
        raise UsageError(
            f"{folder} must be a directory, got a file; to restore a backup, use `quorate restore`"
        )
    folder_config(folder)  # raises UsageError if it has lost its data
    names = {path.name for path in folder.iterdir()} if folder.exists() else set()
    if LOCK_FILE not in names and names - {"lost+found"}:  # a new disk has that
        raise UsageError(
            f"{folder} contains files but no store; pass a folder that clients have used, or a "
            "new one"
        )


def _changes(endpoints: dict[str, str], replicas: dict[str, Replica]) -> list[Reconfigure]:
    """Return the changes that turn the present members into `replicas`. Replica n1 stays."""
    present = {(node, at) for node, at in endpoints.items() if node != "n1"}  # of an earlier call
    wanted = {(node, replica.client) for node, replica in replicas.items() if node != "n1"}
    removals = [Reconfigure(MemberAction.REMOVE, node) for node, _ in present - wanted]
    additions = [
        Reconfigure(MemberAction.ADD, node, replicas[node].peer, client)
        for node, client in sorted(wanted - present)
    ]
    return removals + additions
