"""The configuration files of a cluster, and the ways to name its replicas.

Each replica has a TOML file:

node = "n1"
secret = "…"                       # at least 16 characters, the same on every replica
directory = "data/n1"              # relative to the file
cluster = "orders"                 # unique: clients tell clusters apart by their names
protocol = "multi_paxos"           # the protocol that orders commands
bootstrap = false                  # the cluster exists: an empty replica must not create it anew

[auth]                             # clients must prove who they are
root_token_hash = "…"              # of the first token of the user root; the same on every replica

[replicas.n1]
peer = "127.0.0.1:7101"            # for the other replicas
client = "127.0.0.1:7001"          # for clients

With protocol = "pbft", no single replica has to be trusted. Each then has a `secret` of its own, a
private key of 64 hexadecimal digits, and its public key is the `key` under [replicas.…]. Clients
connect to `peer`. With `signed = true`, messages have signatures instead of MACs.

Without its first three lines, the file contains no secret. It is all that clients need to know, and
all that they have to trust.
"""

from __future__ import annotations

import contextlib
import os
import re
import tomllib
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Annotated, Literal, TypeVar

import msgspec

from quorate.errors import UsageError
from quorate.service.api.tokens import HASH_PATTERN

DEFAULT_PORT = 7001
PEER_PORT_OFFSET = 100
"""The usual distance from a replica's port for clients to its port for the other replicas."""
DEFAULT_FOLDER = "./.quorate"
CLUSTER_FILE = "cluster.toml"
SECRET_MIN = 16
KEY_BYTES = 32

HOST = re.compile(
    r"(?!\d+$)[^\s:/,;]+|\[?(?=.*:.*:)[\da-f:.]*(::|[\da-f])(%[^\s:/,;\]]+)?\]?", re.IGNORECASE
)
"""A host name or IP address. A bare number is a port; an IPv6 address has at least two colons."""
STRAY_CHARACTERS = " \t\r\n,;'\""
"""Characters that environment files and some shells leave around an argument."""
ADDRESS_AND_SLASH = re.compile(r"[^/]*(://|:\d+/)")
"""Text that is meant as an address, although it has a slash, as a path does."""
Address = tuple[str, int]
"""Host and port; or the path of a folder that is used instead of a cluster, and 0."""
Where = str | os.PathLike[str] | Sequence[str] | None
"""How a caller names a store; see `locate`."""
Protocol = Literal["multi_paxos", "pbft"]


class Replica(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """Where one replica listens, as host:port, and its public key if it has one."""

    peer: str
    client: str
    key: str = ""


class Auth(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [auth], which turns authentication on."""

    root_token_hash: Annotated[str, msgspec.Meta(pattern=HASH_PATTERN)]


class Members(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """The public configuration of a cluster."""

    cluster: str
    protocol: Protocol = "multi_paxos"
    signed: bool = False
    replicas: dict[str, Replica]

    def clients(self) -> dict[str, str]:
        """The address of each replica for clients."""
        return {node: replica.client for node, replica in sorted(self.replicas.items())}

    def of(self, node: str, secret: str) -> Config:
        """The configuration of one replica, which keeps its data next to the file."""
        public = {name: getattr(self, name) for name in Members.__struct_fields__}
        return Config(node=node, secret=secret, directory=node, **public)

    def keys(self) -> dict[str, bytes]:
        """The public key of each replica."""
        return {node: bytes.fromhex(replica.key) for node, replica in self.replicas.items()}


class Config(Members, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """One replica and the cluster it belongs to."""

    node: str
    secret: str
    directory: str
    bootstrap: bool = True
    auth: Auth | None = None


ConfigT = TypeVar("ConfigT", bound=Members)


def address(text: str) -> Address:
    """Host and port of "host:port". Raises UsageError."""
    host, _, port = text.strip().rpartition(":")
    if not HOST.fullmatch(host) or not port.isdigit() or not 0 < int(port) < 65536:
        raise UsageError(f"{text!r} is not an address; write host:port, as in 127.0.0.1:7001")
    return host.strip("[]"), int(port)


def split_endpoints(text: str) -> list[str]:
    """The addresses in a list that is separated by commas, spaces or quotes."""
    return re.split(r"""[\s,;'"]+""", text.strip(STRAY_CHARACTERS))


def locate(where: Where) -> str | list[str]:
    """Where a client connects: endpoints, or the path of a folder or of a `cluster.toml`.

    None stands for $QUORATE, or for the folder ./.quorate if that is not set.
    """
    if where is None:
        where = os.environ.get("QUORATE", DEFAULT_FOLDER)
        if not where.strip(STRAY_CHARACTERS):  # in a folder of its own, each host gets every lock
            raise UsageError(
                "QUORATE is set but empty: set it to the addresses of the replicas or to a "
                f"folder, or unset it to use the folder {DEFAULT_FOLDER}"
            )
    if isinstance(where, os.PathLike):
        where = os.path.join(".", os.path.expanduser(where))
    if not isinstance(where, str):
        endpoints = list(where) if isinstance(where, Iterable) else [where]
        if any(not isinstance(each, str) for each in endpoints):
            raise TypeError(f"name a folder, or replicas as in host1:7001, not {where!r}")
        return endpoints
    where = where.strip(STRAY_CHARACTERS)
    if _is_path(where):  # nothing has expanded ~ after --endpoints= or in an environment file
        return os.path.abspath(os.path.expanduser(where))
    return split_endpoints(where)


def _is_path(text: str) -> bool:
    if ADDRESS_AND_SLASH.match(text):
        address(text)  # raises UsageError, because no address has a slash
    return "/" in text or text.startswith(".") or text.endswith(".toml")


def find_cluster(path: Where) -> Members | None:
    """The cluster that a `cluster.toml` describes, given its path or its directory; None if there
    is no such file, or `path` is a list of endpoints."""
    if not isinstance(path, str):
        return None
    if path.endswith(".toml"):
        return load_members(Path(path))
    file = os.path.join(path, CLUSTER_FILE)
    if not os.path.exists(file):  # or this user has no access to it
        return None
    return load_members(Path(file))


def named_cluster(where: Where) -> str:
    """The cluster that `where` names, in a `cluster.toml` or as in orders@host1; "" if none."""
    found = locate(where)
    if isinstance(found, list):
        names = (endpoint.rpartition("@")[0] for endpoint in found if not _is_path(endpoint))
        return next(filter(None, names), "")
    with contextlib.suppress(UsageError):  # the file is gone, but the cluster may still run
        if members := find_cluster(found):
            return members.cluster
    return ""


def resolve_endpoints(where: Where) -> list[str]:
    """The addresses of the replicas; for a folder, its path. Raises UsageError."""
    found = locate(where)
    if cluster := find_cluster(found):
        return list(cluster.clients().values())
    if isinstance(found, str):
        return [found]
    endpoints = (endpoint for endpoint in found if endpoint.strip())
    return [each if _is_path(each) else each.rpartition("@")[2] for each in endpoints]


def client_address(endpoint: str) -> Address:
    """The address of a replica for clients, from host:port, a host, or a folder."""
    if _is_path(endpoint):
        return os.path.abspath(endpoint), 0
    return address(endpoint if ":" in endpoint else f"{endpoint}:{DEFAULT_PORT}")


def load_config(path: Path) -> Config:
    """The configuration in a file. Raises UsageError that says what is wrong, and where."""
    config = _read(path, Config)
    if config.node not in config.replicas:
        raise UsageError(f"{path}: node {config.node!r} is not among the replicas")
    if config.protocol == "pbft" and config.auth is not None:  # its clients bypass the handler
        raise UsageError(f"{path}: pbft has no users yet: remove the table [auth]")
    if config.protocol == "pbft":
        _check_key(path, "the secret", config.secret)
    elif len(config.secret) < SECRET_MIN:
        raise UsageError(f"{path}: the secret has fewer than {SECRET_MIN} characters")
    directory = path.parent / os.path.expanduser(config.directory)
    return msgspec.structs.replace(config, directory=str(directory))


def load_members(path: Path) -> Members:
    """The public configuration in a `cluster.toml` or a replica's file. Raises UsageError."""
    return _read(path, Members)


def _read(path: Path, kind: type[ConfigT]) -> ConfigT:
    try:
        fields = tomllib.loads(path.read_text(encoding="utf-8-sig"))
        if kind is Members:  # a replica's own file will do, too
            fields = {name: it for name, it in fields.items() if name not in Config.__annotations__}
        config = msgspec.convert(fields, kind)
        for replica in config.replicas.values():
            address(replica.peer)  # raises UsageError if it is invalid
            address(replica.client)
    except OSError as error:
        raise UsageError(f"cannot read {path}: {error.strerror}") from error
    except (
        tomllib.TOMLDecodeError, UnicodeDecodeError, msgspec.ValidationError, UsageError
    ) as error:  # fmt: skip
        raise UsageError(f"{path}: {error}") from error
    for node, replica in config.replicas.items():
        if config.protocol == "pbft":
            _check_key(path, f"the key of {node}", replica.key)
    return config


def _check_key(path: Path, what: str, text: str) -> None:
    try:
        is_valid = len(bytes.fromhex(text)) == KEY_BYTES
    except ValueError:
        is_valid = False
    if not is_valid:
        raise UsageError(f"{path}: {what} is not {2 * KEY_BYTES} hexadecimal digits")


def save_config(members: Members, path: Path) -> None:
    """Write a configuration atomically. Only its owner can read it: it may contain a secret.

    The owner is that of the former file, or of the directory, even if root writes it.
    """
    lines = [
        f"{name} = {msgspec.json.encode(value).decode()}"
        for name, value in msgspec.structs.asdict(members).items()
        if name not in ("replicas", "auth")
        and (name, value) not in (("signed", False), ("bootstrap", True))
    ]
    if isinstance(members, Config) and members.auth is not None:
        lines += ["", "[auth]", f'root_token_hash = "{members.auth.root_token_hash}"']
    for node, replica in sorted(members.replicas.items()):
        is_bare = re.fullmatch(r"[\w-]+", node, re.ASCII)
        lines += ["", f"[replicas.{node if is_bare else msgspec.json.encode(node).decode()}]"]
        lines += [f'{name} = "{text}"' for name, text in msgspec.to_builtins(replica).items()]
    new = path.with_suffix(".new")  # so that the file at `path` is always complete
    new.touch(mode=0o600)
    with new.open("w", encoding="utf-8") as file:
        file.write("\n".join(lines) + "\n")
        file.flush()
        os.fsync(file.fileno())  # otherwise, a power failure may leave an empty file
    owner = (path if path.exists() else path.parent).stat()
    with contextlib.suppress(PermissionError):
        os.chown(new, owner.st_uid, owner.st_gid)
    new.replace(path)
