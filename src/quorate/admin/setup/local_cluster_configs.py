"""Creates the configuration files of a new cluster on this machine."""

import contextlib
import importlib.util
import logging
import secrets
import socket
from collections.abc import Container
from pathlib import Path
from typing import NamedTuple

from quorate._util.files import explain_os_errors, make_directory
from quorate.admin.setup.cluster_init import with_etcd, with_http, with_keys
from quorate.errors import UsageError
from quorate.server.replica import initial_state
from quorate.store.api.folder_layout import data_directories, lock_directory, missing_data
from quorate.store.config.addresses import DEFAULT_PORT, address, client_address
from quorate.store.config.files import (
    CONNECTION_FILE,
    ETCD_PORT_OFFSET,
    PEER_PORT_OFFSET,
    Config,
    Members,
    Protocol,
    Replica,
    load_config,
    read_config,
    save_config,
)
from quorate.store.etcd import require_extra

log = logging.getLogger(__name__)

HOST = "127.0.0.1"
NAME_PREFIX = "local-"
"""The prefix of the name of each cluster that this module creates."""
FREE_PORTS = range(10_000, 32_000)
"""Below the ephemeral ports, which the system assigns to outgoing connections."""


class _Settings(NamedTuple):
    """The options of `quorate up`. A false value means that the option was not given."""

    nodes: int
    protocol: Protocol | None
    signed: bool
    port: int | None
    secure: bool
    etcd: bool
    insecure: bool


def prepare(
    directory: Path,
    nodes: int,
    port: int | None,
    protocol: Protocol | None,
    signed: bool,
    *,
    secure: bool = False,
    etcd: bool = False,
    http: bool = False,
    token: bool = False,
    insecure: bool = False,
) -> list[Path]:
    """Return the files of the replicas in a directory, and create them if there are none.

    The arguments are those of `LocalCluster`. With `http`, new replicas serve metrics and probes.
    With `token`, a new cluster requires root's token even without TLS, unless it is `insecure`.
    A cluster with other settings is replaced only if it has never run.

    Raises:
        UsageError: If the directory cannot be written, or its cluster has run with other settings.
    """
    if etcd:
        require_extra()
    with explain_os_errors(f"cannot write to {directory}"):
        make_directory(directory)
        # If the lock stays taken, another process runs the cluster, so the files exist.
        lock = lock_directory(directory)
    wanted = _Settings(nodes, protocol, signed, port, secure, etcd, insecure)
    with lock:
        files = sorted(path for path in directory.glob("n*.toml") if path.stem[1:].isdecimal())
        if files:
            return _reuse(directory, files, wanted, http, token)
        return _create(directory, wanted, http, token)


def _reuse(
    directory: Path, files: list[Path], wanted: _Settings, http: bool, token: bool
) -> list[Path]:
    valid = [file for file in files if _is_valid(file)]
    config = load_config((valid or files)[0], environ={})
    sizes = (len(files), len(config.replicas))  # a file may be missing or outdated
    _, first_port = client_address(next(iter(config.clients().values())))
    found = _Settings(
        nodes=wanted.nodes if wanted.nodes in sizes else max(sizes),
        protocol=config.protocol,
        signed=config.signed,
        port=first_port,
        secure=config.tls is not None,
        etcd=config.etcd is not None,
        insecure=config.auth is None,
    )
    conflicts = [
        (name, actual)
        for name, asked, actual in zip(_Settings._fields, wanted, found, strict=True)
        if asked and asked != actual
    ]
    if not conflicts:
        return valid
    if conflicts == [("etcd", False)] and config.protocol != "pbft":  # it changes no data
        for file in valid:
            with explain_os_errors(f"cannot write {file}"):
                save_config(with_etcd(read_config(file)), file)
        return valid
    if not _has_never_run(files, config):
        name, actual = conflicts[0]
        setting = f"with --{name} {actual}" if actual else f"without --{name}"
        raise UsageError(
            f"{directory} contains a cluster {setting}; start it {setting}, or choose another --dir"
        )
    for file in (*files, directory / CONNECTION_FILE):
        file.unlink(missing_ok=True)
    keeps_protocol = wanted.protocol in (None, found.protocol)  # or the default size changes
    merged = _Settings(
        nodes=wanted.nodes or (found.nodes if keeps_protocol else 0),
        protocol=wanted.protocol or found.protocol,
        signed=wanted.signed or found.signed,
        port=wanted.port,
        secure=wanted.secure or (found.secure and not wanted.insecure),
        etcd=wanted.etcd or found.etcd,
        insecure=wanted.insecure,
    )
    return _create(directory, merged, http, token)


def _create(directory: Path, settings: _Settings, http: bool, token: bool) -> list[Path]:
    if data_directories(directory) or missing_data(directory):
        raise UsageError(
            f"{directory} is in use as a folder; choose another directory. To move its data to a "
            "cluster, use `quorate backup FILE --retire`, and then `quorate restore`"
        )
    if settings.signed and settings.protocol != "pbft":
        raise UsageError("--signed requires --protocol pbft")
    cluster = with_keys(_new_members(settings))
    token = token and not settings.insecure
    if token and importlib.util.find_spec("cryptography") is None:
        raise UsageError(
            "a new cluster requires a token, which needs cryptography: pip install "
            "'quorate[server]'. Or pass --insecure to let every user of this machine read and "
            "change the cluster's data"
        )
    replicas = cluster.members.replicas
    initial_state(cluster.configs[0])  # raises if the configuration is invalid
    if settings.etcd:
        cluster.configs = list(map(with_etcd, cluster.configs))
    if http and settings.port == 0:
        taken = {
            address(at)[1] for replica in replicas.values() for at in (replica.peer, replica.client)
        }
        taken |= {port + ETCD_PORT_OFFSET for port in taken}
        cluster.configs = list(
            map(with_http, cluster.configs, _free_ports(len(replicas), taken), strict=False)
        )
    elif http:
        cluster.configs = list(map(with_http, cluster.configs))
    files = [directory / f"{node}.toml" for node in replicas]
    with explain_os_errors(f"cannot write to {directory}"):
        try:
            cluster.save(directory, secure=settings.secure, token=token)
        except OSError:
            for file in files:  # a partial set of files would be taken for a complete cluster
                file.unlink(missing_ok=True)
            raise
    return files


def _has_never_run(files: list[Path], config: Config) -> bool:
    """Return whether the files were created here but never used, say, because a port was taken."""
    remains = (file.with_suffix(suffix) for file in files for suffix in ("", ".used", ".log"))
    return config.cluster.startswith(NAME_PREFIX) and not any(path.exists() for path in remains)


def _is_valid(file: Path) -> bool:
    """Return whether a replica can start from a file. If not, only warn: a quorum may remain."""
    try:
        load_config(file, environ={})
    except UsageError as error:
        log.warning("%s; this replica will not be started", error)
        return False
    return True


def _new_members(settings: _Settings) -> Members:
    """Return the public configuration of a new cluster, as yet without keys."""
    is_pbft = settings.protocol == "pbft"
    count = settings.nodes or (4 if is_pbft else 3)
    nodes = [f"n{number}" for number in range(1, count + 1)]
    replicas = {
        node: Replica(f"{HOST}:{peer}", f"{HOST}:{client}")
        for node, (peer, client) in zip(nodes, _choose_ports(count, settings.port), strict=True)
    }
    return Members(
        cluster=NAME_PREFIX + secrets.token_hex(4),
        protocol=settings.protocol or "multi_paxos",
        signed=settings.signed,
        replicas=replicas,
    )


def _choose_ports(count: int, first: int | None) -> list[tuple[int, int]]:
    """Return the peer port and the client port of each replica."""
    if first == 0:
        ports = _free_ports(2 * count)
        return list(zip(ports[:count], ports[count:], strict=True))
    first = first or DEFAULT_PORT
    return [(port + PEER_PORT_OFFSET, port) for port in range(first, first + count)]


def _free_ports(count: int, taken: Container[int] = ()) -> list[int]:
    """Return free ports. The port for etcd's API that goes with each is free, too."""
    with contextlib.ExitStack() as probes:  # they stay bound, so that the ports differ
        ports: list[int] = []
        while len(ports) < count:
            port = secrets.choice(FREE_PORTS)
            if port in taken:
                continue
            probe = probes.enter_context(socket.socket())
            with contextlib.suppress(OSError):
                probe.bind((HOST, port))
                probes.enter_context(socket.socket()).bind((HOST, port + ETCD_PORT_OFFSET))
                ports.append(port)
        return ports
