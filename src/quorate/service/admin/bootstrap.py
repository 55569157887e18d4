"""Creates the configuration files of a cluster on this machine."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import logging
import secrets
import shlex
import socket
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from quorate.errors import UsageError
from quorate.kernel import NodeId
from quorate.service.api.errors import RequestFailed
from quorate.service.api.paths import data_directories, lock_directory
from quorate.service.client.rpc.admin import status
from quorate.service.config import (
    CLUSTER_FILE,
    DEFAULT_PORT,
    KEY_BYTES,
    Config,
    Members,
    Protocol,
    Replica,
    address,
    client_address,
    load_config,
    save_config,
)
from quorate.service.server.replica import initial_state

log = logging.getLogger(__name__)
HOST, LOCAL = "127.0.0.1", "local-"
PORTS = range(10_000, 32_000)


def prepare(
    directory: Path, nodes: int, port: int | None, protocol: Protocol | None, signed: bool
) -> list[Path]:
    """Return the configuration files of a local cluster, and create them if there are none.

    Clients use the ports `port`, `port` + 1, …; replicas use those 100 above. With port 0, all are
    any free ports. With 0 nodes, the cluster has the smallest size that tolerates the failure of
    one replica. Raises UsageError if the directory holds a cluster that has already run with
    another size, protocol or port.
    """
    try:
        directory.mkdir(parents=True, exist_ok=True, mode=0o700)
        lock = lock_directory(directory)  # or the files exist: another process runs the cluster
    except OSError as error:
        raise UsageError(f"cannot write to {directory}: {error.strerror}") from error
    with lock:
        return _prepare(directory, nodes, port, protocol, signed)


def _prepare(
    directory: Path, nodes: int, port: int | None, protocol: Protocol | None, signed: bool
) -> list[Path]:
    files = sorted(path for path in directory.glob("n*.toml") if path.stem[1:].isdecimal())
    if files:
        present = [path for path in files if _is_whole(path)]
        there = load_config((present or files)[0])
        sizes = len(files), len(there.replicas)  # a file may be missing or outdated
        size = nodes if nodes in sizes else max(sizes)
        for asked, name, found in (
            (nodes, "nodes", size),
            (protocol, "protocol", there.protocol),
            (signed, "signed", there.signed),
            (port, "port", client_address(next(iter(there.clients().values())))[1]),
        ):
            if asked and asked != found:
                if _never_ran(files, there):
                    break
                raise UsageError(
                    f"{directory} holds a cluster with --{name} {found}; start it with that, or "
                    "name another --dir"
                )
        else:
            return present
        if protocol in (None, there.protocol):  # otherwise the default size may differ
            nodes = nodes or size
        protocol, signed = protocol or there.protocol, signed or there.signed
        for file in files:
            file.unlink()
    if data_directories(directory):
        raise UsageError(
            f"programs use {directory} without a cluster: `quorate grow "
            f"{shlex.quote(str(directory))}` turns it into a cluster, and keeps its data"
        )
    if signed and protocol != "pbft":
        raise UsageError("only the messages of pbft can be signed: add --protocol pbft")
    members, private = _plan(
        nodes, DEFAULT_PORT if port is None else port, protocol or "multi_paxos", signed
    )
    initial_state(members.of("n1", private["n1"]))  # raises an error if the cluster is impossible
    paths = [directory / f"{name}.toml" for name in private]
    try:
        save_config(members, directory / CLUSTER_FILE)
        for path, (name, secret) in zip(paths, private.items(), strict=True):
            save_config(members.of(name, secret), path)
    except OSError as error:
        for path in paths:  # some alone would look like a whole cluster
            path.unlink(missing_ok=True)
        raise UsageError(f"cannot write to {directory}: {error.strerror}") from error
    return paths


def _never_ran(files: list[Path], config: Config) -> bool:
    """Whether the files were created here, but no replica ever ran, for example because another
    cluster used their ports."""
    traces = (file.with_suffix(end) for file in files for end in ("", ".used", ".log"))
    return config.cluster.startswith(LOCAL) and not any(trace.exists() for trace in traces)


def _is_whole(file: Path) -> bool:
    """Whether a replica can start from this file. Otherwise logs a warning: others may suffice."""
    try:
        load_config(file)
    except UsageError as error:
        log.warning("%s; its replica is not started", error)
        return False
    return True


def _plan(
    nodes: int, port: int, protocol: Protocol, signed: bool
) -> tuple[Members, dict[NodeId, str]]:
    """A new cluster, and the secret of each replica, which may be the same for all."""
    keyed = protocol == "pbft"
    names = [f"n{i}" for i in range(1, (nodes or (4 if keyed else 3)) + 1)]
    private = {name: secrets.token_bytes(KEY_BYTES) for name in names}
    count = len(names)
    ports = [port + i for i in (*range(100, 100 + count), *range(count))] if port else []
    ports = ports or _free_ports(2 * count)
    replicas = {
        name: Replica(
            f"{HOST}:{ports[i]}", f"{HOST}:{ports[count + i]}", _public(private[name], keyed)
        )
        for i, name in enumerate(names)
    }
    members = Members(
        cluster=f"{LOCAL}{secrets.token_hex(4)}",
        protocol=protocol,
        signed=signed,
        replicas=replicas,
    )
    return members, {name: private[name if keyed else names[0]].hex() for name in names}


def _public(private: bytes, keyed: bool) -> str:
    if not keyed:
        return ""
    from quorate.runtime.keys import public_of  # it needs another package

    return public_of(private).hex()


def _free_ports(count: int) -> list[int]:
    """Different free ports. They are below those that the system uses for outgoing connections."""
    with contextlib.ExitStack() as stack:
        free: list[int] = []
        while len(free) < count:
            port, probe = PORTS.start + secrets.randbelow(len(PORTS)), socket.socket()
            stack.enter_context(probe)
            with contextlib.suppress(OSError):
                probe.bind((HOST, port))
                free.append(port)
        return free


def runs_apart(config: Config) -> bool:
    """Whether a replica is already running. Raises UsageError if another program uses its ports."""
    replica = config.replicas[config.node]
    for text in (replica.peer, replica.client):
        host, port = address(text)
        with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind((host, port))
                continue
            except OSError as error:
                problem = error
        if problem.errno != errno.EADDRINUSE:
            raise UsageError(
                f"{config.node} cannot listen on {text} here: {problem.strerror}"
            ) from problem
        with contextlib.suppress(RequestFailed), ThreadPoolExecutor(1) as thread:
            # In a thread, because the caller's thread may have an event loop.
            report = thread.submit(asyncio.run, status(replica.client, 1.0)).result()
            if (report.cluster, report.node) == (config.cluster, config.node):
                return True
        raise UsageError(
            f"port {port} is in use by another program: stop that, or make a new cluster with "
            "another --dir and --port"
        ) from problem
    return False
