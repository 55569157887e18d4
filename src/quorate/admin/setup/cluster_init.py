"""Writes the files of a new cluster: configurations, certificates and the connection string."""

import os
import re
import secrets
from collections.abc import Mapping, Sequence
from pathlib import Path

import msgspec
from msgspec.structs import replace

from quorate._platform.files import state_directory
from quorate._util.files import explain_os_errors, make_directory, write_file
from quorate._util.redaction import Redacted
from quorate.errors import UsageError
from quorate.store.api.auth_tokens import hash_token, new_token
from quorate.store.api.errors import Unsupported
from quorate.store.api.pbft.signatures import public_key
from quorate.store.api.pbft.signed_config import new_private_key, signed_by
from quorate.store.config.addresses import address, client_address, is_loopback
from quorate.store.config.cluster_secret import ClusterSecret
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import (
    ALL_INTERFACES,
    CLUSTER_FILE,
    CONNECTION_FILE,
    HTTP_PORT_OFFSET,
    KEY_BYTES,
    OPERATOR_KEY_FILE,
    Auth,
    Config,
    Etcd,
    Listen,
    Members,
    Protocol,
    Replica,
    Tls,
    save_config,
)
lazy from quorate.store.api.pbft.credentials import replica_group
lazy from quorate.store.config.certificates import Authority, record_issued

NAME = re.compile(r"\w[\w.-]{0,62}", re.ASCII)
"""The valid names of a replica or a cluster. They are also used as file names."""
RESERVED_NAMES = "ca", "cluster", CONNECTION_FILE


class NewCluster(Redacted, msgspec.Struct):
    """A cluster whose files have not been written yet.

    Attributes:
        members: The public configuration.
        configs: The configuration of each replica.
        operator_key: With PBFT, the private key that signs `members`.
    """

    members: Members
    configs: list[Config]
    operator_key: str = ""

    def save(
        self, directory: Path, *, secure: bool, token: bool = False, pins: tuple[str, ...] = ()
    ) -> ConnectionString:
        """Write all files, and return root's connection string. Raises OSError.

        If it is `secure`, the cluster gets a new CA and a first token. With only `token`, it gets
        no CA, which suits a cluster on the loopback interface, or one that has the CAs in `pins`.
        """
        configs = self.configs
        if self.operator_key:
            write_file(directory / OPERATOR_KEY_FILE, f"{self.operator_key}\n".encode())
        if secure:
            ca = Authority.create(self.members.cluster)
            pins = (ca.fingerprint,)
            configs = [with_certificate(config, ca, directory) for config in configs]
            ca.save(directory)
        connection = ConnectionString.of(self.members)
        if secure or token:
            credentials = replace(connection.credentials, token=new_token(), ca=pins)
            connection = replace(connection, credentials=credentials)
            auth = Auth(hash_token(credentials.token))
            configs = [replace(config, auth=auth) for config in configs]
            save_connection(connection, directory)
        for config in configs:
            save_config(config, directory / f"{config.node}.toml")
        # Write cluster.toml last. Once it exists, clients no longer serve the directory as a
        # folder, so a crash before the replicas' files were written would leave it unusable.
        save_config(self.members, directory / CLUSTER_FILE)
        return connection


def with_keys(members: Members) -> NewCluster:
    """Give a new cluster its secrets. Raises UsageError if it has too few replicas for PBFT."""
    if members.protocol != "pbft":
        secret = secrets.token_hex(KEY_BYTES)
        return NewCluster(members, [members.of(node, secret) for node in members.replicas])
    replica_group(members)  # raises if there are too few
    secret_of = {node: new_private_key() for node in members.replicas}
    replicas = {
        node: replace(replica, key=public_key(secret_of[node]))
        for node, replica in members.replicas.items()
    }
    operator_key = new_private_key()
    signed = signed_by(operator_key, replace(members, replicas=replicas))
    return NewCluster(signed, [signed.of(*pair) for pair in secret_of.items()], operator_key)


def init_cluster(
    directory: Path,
    hosts: Sequence[str],
    *,
    name: str = "",
    insecure: bool = False,
    etcd: bool = False,
    protocol: Protocol = "multi_paxos",
) -> ConnectionString:
    """Write the files of a new cluster, and return root's connection string.

    Raises:
        UsageError: If a host or the name is invalid, or the directory is in use or not writable.
    """
    members = Members(
        cluster=_cluster_name(name),
        protocol=protocol,
        signed=protocol == "pbft",  # with MACs, any client can depose the primary
        insecure=insecure,
        replicas=replicas_on(hosts),
    )
    cluster = with_keys(members)
    cluster.configs = list(map(with_http, cluster.configs))
    if etcd:
        cluster.configs = list(map(with_etcd, cluster.configs))
    with explain_os_errors(f"cannot write to {directory}"):
        make_directory(directory)
        if any(path.name != "lost+found" for path in directory.iterdir()):
            raise UsageError(
                f"{directory} is not empty; choose a new directory with --dir. To move a folder's "
                "data to a cluster, use `quorate backup FILE --retire`, and then `quorate restore`"
            )
        return cluster.save(directory, secure=not insecure)


def init_embedded(
    hosts: Sequence[str],
    *,
    directory: Path | None = None,
    name: str = "",
    insecure: bool = False,
    protocol: Protocol = "multi_paxos",
) -> ConnectionString:
    """Return the connection string of a new embedded cluster. Raises UsageError."""
    if protocol == "pbft":
        raise UsageError(
            "an embedded cluster cannot use pbft, because its secret gives every host full "
            "control; leave out --embedded to create a Byzantine cluster"
        )
    if insecure:
        raise UsageError("an embedded cluster always uses TLS; leave out --insecure")
    if invalid := [host for host in hosts if "=" in host or not client_address(host)[1]]:
        raise UsageError(f"with --embedded, each host must be HOST[:PORT], got {invalid[0]}")

    endpoints = tuple(replica.client for replica in replicas_on(hosts).values())
    # Each machine would take a loopback address for its own, and run that replica.
    if len({is_loopback(address(endpoint)[0]) for endpoint in endpoints}) > 1:
        raise UsageError(
            f"either all hosts or none must be loopback addresses, got {' '.join(hosts)}; use "
            "the names by which the machines reach each other"
        )

    name = _cluster_name(name)
    secret = ClusterSecret.generate(name)
    path = Path(os.path.expanduser(directory or state_directory("quorate")))
    return ConnectionString.embedded(endpoints, name, secret, path.as_posix())


def _cluster_name(given: str) -> str:
    return checked_name(given or f"quorate-{secrets.token_hex(4)}")


def save_connection(connection: ConnectionString, directory: Path) -> None:
    """Write root's connection string into the directory of a cluster. Raises OSError."""
    write_file(directory / CONNECTION_FILE, f"{connection.reveal()}\n".encode())


def save_certificate(config: Config, authority: Authority, directory: Path) -> Path:
    """Issue a replica's certificate, and return the file that has it. Raises OSError."""
    file = directory / f"{config.node}.pem"
    is_byzantine = config.protocol == "pbft"
    pem = authority.issue_replica(config.node, hosts_of(config), byzantine=is_byzantine)
    record_issued(directory, pem)
    write_file(file, pem)
    return file


def with_certificate(config: Config, authority: Authority, directory: Path) -> Config:
    """Write a replica's certificate, and return its configuration for TLS. Raises OSError."""
    file = save_certificate(config, authority, directory)
    # Bind all interfaces. A host name may resolve to an address that the host does not have, as
    # behind NAT, or to loopback.
    listen = config.listen
    if not all(map(is_loopback, hosts_of(config))):
        listen = Listen(ALL_INTERFACES, ALL_INTERFACES, listen.http and ALL_INTERFACES)
    # A new member's configuration is a copy of another member's, and must keep its revocations.
    # Otherwise n4, added after a certificate was stolen or a CA was rotated, would accept them.
    revoked = () if config.tls is None else config.tls.revoked
    return replace(config, tls=Tls(file.name, revoked=revoked), listen=listen)


def with_http(config: Config, port: int | None = None) -> Config:
    """Return a configuration that serves metrics and probes on the host for clients."""
    host, _, client_port = config.replicas[config.node].client.rpartition(":")
    http = f"{host}:{port or int(client_port) + HTTP_PORT_OFFSET}"
    address(http)  # raises UsageError if the port is too high
    return replace(config, listen=replace(config.listen, http=http))


def with_etcd(config: Config) -> Config:
    """Return a configuration that serves etcd's API. Raises Unsupported for PBFT."""
    if config.protocol == "pbft":
        raise Unsupported(
            "etcd's API is not supported with pbft, because etcd clients trust a single replica"
        )
    return replace(config, etcd=Etcd())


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
        replicas[checked_name(name or f"n{number}")] = Replica.at(endpoint)
    used = [address(at) for replica in replicas.values() for at in (replica.peer, replica.client)]
    if len(replicas) < len(hosts):
        raise UsageError(f"replica names must be unique, got {' '.join(hosts)}")
    if len(set(used)) < len(used):
        raise UsageError(
            "replicas on one host must use different ports, such as host1:7001 and host1:7002"
        )
    return replicas


def checked_name(name: str) -> str:
    """Return the name if it is valid for a replica or a cluster, or raise UsageError."""
    if not NAME.fullmatch(name) or name in RESERVED_NAMES:
        raise UsageError(
            "name must have 1 to 63 letters, digits, underscores, dots or hyphens, must not start "
            f"with a dot or hyphen, and must not be one of {', '.join(RESERVED_NAMES)}; "
            f"got {name!r}"
        )
    return name
