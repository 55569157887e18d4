"""Writes the files of a new cluster: configurations, certificates and the connection string."""

from __future__ import annotations

import re
import secrets
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from msgspec.structs import replace

from quorate._util.files import check_links, write_file
from quorate.errors import UsageError
from quorate.service.api.tokens import hash_token, new_token
from quorate.service.config import (
    ALL_INTERFACES,
    CLUSTER_FILE,
    CONNECTION_FILE,
    HTTP_PORT_OFFSET,
    KEY_BYTES,
    PEER_PORT_OFFSET,
    Auth,
    Config,
    Etcd,
    Listen,
    Members,
    Replica,
    Tls,
    address,
    client_address,
    is_loopback,
    save_config,
)
from quorate.service.connection_string import ConnectionString, Credentials

if TYPE_CHECKING:
    from quorate.service.admin.certificates import Authority

NAME = re.compile(r"\w[\w.-]{0,62}", re.ASCII)
"""The name of a replica or a cluster, which is also that of files."""
RESERVED_NAMES = "ca", "cluster", CONNECTION_FILE


def init_cluster(
    directory: Path,
    hosts: Sequence[str],
    *,
    name: str = "",
    insecure: bool = False,
    etcd: bool = False,
) -> ConnectionString:
    """Write the files of a new, empty cluster, and return root's connection string.

    Raises:
        UsageError: If a host or the name is invalid, or the directory is in use or not writable.
    """
    members = Members(
        cluster=checked_name(name or f"quorate-{secrets.token_hex(4)}"),
        insecure=insecure,
        replicas=replicas_on(hosts),
    )
    secret = secrets.token_hex(KEY_BYTES)
    configs = [with_http(members.of(node, secret)) for node in members.replicas]
    if etcd:
        configs = [replace(config, etcd=Etcd()) for config in configs]
    try:
        check_links(directory)
        directory.mkdir(parents=True, exist_ok=True, mode=0o700)
        if any(path.name != "lost+found" for path in directory.iterdir()):
            raise UsageError(
                f"{directory} is not empty: name a new directory with --dir. To turn a folder "
                "that programs have used into a cluster, use `quorate grow`"
            )
        return save_cluster(directory, members, configs, secure=not insecure)
    except OSError as error:
        raise UsageError(f"cannot write to {directory}: {error.strerror}") from error


def save_cluster(
    directory: Path, members: Members, configs: Sequence[Config], *, secure: bool
) -> ConnectionString:
    """Write all files of a cluster, and return root's connection string. Raises OSError.

    If it is `secure`, the cluster gets a new CA and a first token.
    """
    endpoints = tuple(members.clients().values())
    connection = ConnectionString(
        endpoints, members.cluster, Credentials(insecure=members.insecure)
    )
    if secure:
        from quorate.service.admin.certificates import Authority  # needs the extra "server"

        authority = Authority.create(members.cluster)
        credentials = Credentials(token=new_token(), ca=(authority.fingerprint,))
        connection = replace(connection, credentials=credentials)
        auth = Auth(hash_token(credentials.token))
        configs = [replace(with_certificate(it, authority, directory), auth=auth) for it in configs]
        authority.save(directory)
        write_file(directory / CONNECTION_FILE, f"{connection.reveal()}\n".encode())
    for config in configs:
        save_config(config, directory / f"{config.node}.toml")
    # This file comes last: once it exists, no new process serves the directory as a folder.
    save_config(members, directory / CLUSTER_FILE)
    return connection


def with_certificate(config: Config, authority: Authority, directory: Path) -> Config:
    """Write a replica's certificate, and return its configuration for TLS. Raises OSError."""
    file = f"{config.node}.pem"
    hosts = hosts_of(config)
    write_file(directory / file, authority.issue_replica(config.node, hosts))
    # A host's name may stand for an address that it does not have, as behind NAT, or for loopback.
    listen = config.listen
    if not all(map(is_loopback, hosts)):
        listen = Listen(ALL_INTERFACES, ALL_INTERFACES, listen.http and ALL_INTERFACES)
    return replace(config, tls=Tls(file), listen=listen)


def with_http(config: Config, port: int | None = None) -> Config:
    """Return a configuration that serves metrics and probes on the host for clients."""
    host, _, client_port = config.replicas[config.node].client.rpartition(":")
    http = f"{host}:{port or int(client_port) + HTTP_PORT_OFFSET}"
    address(http)  # raises UsageError if the port is too high
    return replace(config, listen=replace(config.listen, http=http))


def hosts_of(config: Config) -> list[str]:
    """Return the hosts by which others know a replica."""
    replica = config.replicas[config.node]
    return [address(replica.peer)[0], address(replica.client)[0]]


def is_local(replicas: Mapping[str, Replica]) -> bool:
    """Return whether all replicas are on loopback."""
    return all(is_loopback(address(replica.peer)[0]) for replica in replicas.values())


def replicas_on(hosts: Sequence[str]) -> dict[str, Replica]:
    """Return one replica for each [NAME=]HOST[:PORT]. Raises UsageError."""
    replicas = {}
    for number, text in enumerate(hosts, 1):
        name, _, endpoint = text.rpartition("=")
        host, port = client_address(endpoint)
        host = f"[{host}]" if ":" in host else host
        replica = Replica(f"{host}:{port + PEER_PORT_OFFSET}", f"{host}:{port}")
        replicas[checked_name(name or f"n{number}")] = replica
    used = [address(at) for replica in replicas.values() for at in (replica.peer, replica.client)]
    if len(replicas) < len(hosts):
        raise UsageError("each replica needs a name of its own")
    if len(set(used)) < len(used):
        raise UsageError("replicas on one host need different ports: host1:7001 host1:7002")
    return replicas


def checked_name(name: str) -> str:
    """Return a name that files can have, or raise UsageError."""
    if not NAME.fullmatch(name) or name in RESERVED_NAMES:
        raise UsageError(
            f"{name!r} cannot be used as a name: use up to 63 letters, digits, dots and hyphens, "
            f"and none of {', '.join(RESERVED_NAMES)}"
        )
    return name
