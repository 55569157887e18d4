"""Turn a folder into a cluster, and keep its data."""

from __future__ import annotations

import asyncio
import os
import secrets
import signal
import time
from collections.abc import Sequence
from pathlib import Path

import msgspec

from quorate.errors import UsageError
from quorate.service.api.messages import MemberAction, Reconfigure, Refused
from quorate.service.client.rpc.admin import ask, status
from quorate.service.config import (
    CLUSTER_FILE,
    KEY_BYTES,
    Members,
    Replica,
    address,
    client_address,
    save_config,
)
from quorate.service.server.embedded import configuration, holder

PEERS = 100
"""The distance from a replica's port for clients to its port for other replicas."""
CHANGE_S = 30.0


async def grow(folder: Path, hosts: Sequence[str]) -> Members:
    """Turn a folder into a cluster. Replica n1 keeps the folder's data, and the others copy it.

    The folder may be new. Afterwards it holds the configuration files of all replicas. The replicas
    may start in any order: n1 admits the others, and none of them votes before that. After a crash,
    call this again. Raises UsageError and Unavailable.
    """
    folder = folder.absolute()
    if (folder / CLUSTER_FILE).exists():
        raise UsageError(
            f"{folder} is a cluster already: see {folder / CLUSTER_FILE}. If its hosts are "
            "wrong and no replica has run yet, move the TOML files away and run this again"
        )
    there = {path.name for path in folder.iterdir()} if folder.exists() else set()
    if "lock" not in there and there - {"lost+found"}:  # a new disk has it
        raise UsageError(
            f"{folder} is not a folder that clients have used: name such a folder, or a new one"
        )
    replicas = _replicas(hosts)
    while not (report := await status(str(folder), CHANGE_S)).members:  # it has just started
        await asyncio.sleep(0.05)
    wanted = {("n1", report.endpoints["n1"])}
    wanted |= {(name, replica.client) for name, replica in replicas.items() if name != "n1"}
    seated = {*report.endpoints.items()}
    changes = [
        Reconfigure(MemberAction.REMOVE, name) for name, _ in seated - wanted
    ]  # from an earlier call
    changes += [
        Reconfigure(MemberAction.ADD, name, replicas[name].peer, replicas[name].client)
        for name, _ in sorted(wanted - seated)
    ]
    for change in changes:
        answer = await ask(str(folder), change, CHANGE_S)
        if isinstance(answer, Refused):
            raise UsageError(f"{change.action} {change.node}: {answer.message}")
    members = Members(cluster=configuration(folder).cluster, replicas=replicas)
    try:
        _write(members, folder, bootstrap=report.revision == 0)
    except OSError as error:
        raise UsageError(
            f"cannot write to {folder}: {error.strerror}; when this is fixed, run this again"
        ) from error
    with (folder / "lock").open("r+") as lock:
        while (process := holder(lock.fileno())) > 0:
            os.kill(process, signal.SIGKILL)
            time.sleep(0.01)
    return members


def _replicas(hosts: Sequence[str]) -> dict[str, Replica]:
    replicas = {
        f"n{number}": Replica(f"{host}:{port + PEERS}", f"{host}:{port}")
        for number, (host, port) in enumerate(map(client_address, hosts), 1)
    }
    taken = [
        address(each) for replica in replicas.values() for each in (replica.peer, replica.client)
    ]
    if len(set(taken)) < len(taken):
        raise UsageError("replicas on one host need different ports: host1:7001 host1:7002")
    return replicas


def _write(members: Members, folder: Path, bootstrap: bool) -> None:
    """Write the files of all replicas, then that of the cluster. After that, no new process serves
    the folder."""
    secret = secrets.token_hex(KEY_BYTES)
    for name in members.replicas:
        config = msgspec.structs.replace(members.of(name, secret), bootstrap=bootstrap)
        if name == "n1":
            config = msgspec.structs.replace(config, directory=members.cluster)
        save_config(config, folder / f"{name}.toml")
    save_config(members, folder / CLUSTER_FILE)
