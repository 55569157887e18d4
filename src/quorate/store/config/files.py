"""The configuration files of a cluster.

Each replica has a TOML file:

node = "n1"
secret = "…"                       # at least 16 characters, the same on every replica
directory = "data/n1"              # relative to the file
cluster = "orders"                 # unique: clients tell clusters apart by their names
protocol = "multi_paxos"           # the protocol that orders commands
insecure = true                    # allows addresses other than loopback without [tls]

[tls]                              # see `Tls`
cert = "n1.pem"

[listen]                           # see `Listen`
client = "*"
http = "*"

[etcd]                             # serves etcd's API, too; see `Etcd`
port = 2379

[timing]                           # see `Timing`, and likewise `Limits` and `Log`
election_timeout = 1.0

[auth]                             # clients must authenticate
root_token_hash = "…"              # of the first token of the user root; the same on every replica

[replicas.n1]
peer = "127.0.0.1:7101"            # for the other replicas
client = "127.0.0.1:7001"          # for clients

With protocol = "pbft", no single replica has to be trusted. Each then has a `secret` of its own, a
private key of 64 hexadecimal digits, and its public key is the `key` under [replicas.…]. Clients
connect to `peer`. With `signed = true`, messages have signatures instead of MACs. The
`operator` has signed the fields of `Members`; see `api.pbft.signed_config`.

The `cluster.toml` of a cluster has only the fields of `Members`, and so no secret.

To add a setting, add a field with a default to `Config` or to one of its tables. It is then read,
written, and taken from the environment (see `environment`). Its type states its range, and a rule
that involves several settings goes into `validate`.
"""

import hashlib
import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Any, Literal
lazy import tomllib

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.files import explain_os_errors, read_file, write_file
from quorate._util.input_limits import check_toml_depth
from quorate._util.redaction import Redacted
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.store.config import environment
from quorate.store.config.addresses import Address, address, client_address
from quorate.store.config.token_format import HASH_PATTERN

PEER_PORT_OFFSET = 100
"""The default offset from a replica's client port to its peer port."""
HTTP_PORT_OFFSET = 200
"""The default offset from the client port to the port for metrics and probes."""
ETCD_PORT_OFFSET = 300
"""The default offset from the client port to the port for etcd's API."""
CLUSTER_FILE = "cluster.toml"
CONNECTION_FILE = "connection"
"""The file beside CLUSTER_FILE that has root's connection string."""
OPERATOR_KEY_FILE = "operator.key"
"""The file beside CLUSTER_FILE with the key that signs it. No replica may have this file."""
RESTORE_SUFFIX = ".restore"
"""Ends the name of the file with which a restored cluster's first replica begins."""
GENERATION_SEPARATOR = "#"
ALL_INTERFACES = "*"
SECRET_MIN = 16
INTEGER_MAX = 2**63 - 1
"""The largest integer of TOML. Python reads larger ones, which no message could carry."""
KEY_BYTES = 32
KEY_ID_DIGITS = 32
KEY_ID_PATTERN = rf"^[0-9a-f]{{{KEY_ID_DIGITS}}}\Z"
HEARTBEATS_PER_ELECTION_MIN = 5
"""A leader counts as late after half an election timeout. One lost heartbeat must not cause
that."""

Protocol = Literal["multi_paxos", "pbft"]
LogFormat = Literal["text", "json"]


class Replica(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """One replica's addresses, as host:port, and its public key if it has one."""

    peer: str
    client: str
    key: str = ""

    @classmethod
    def at(cls, endpoint: str) -> Replica:
        """Return the addresses for HOST[:PORT], with the default peer port. Raises UsageError."""
        host, port = client_address(endpoint)
        host = f"[{host}]" if ":" in host else host
        return cls(f"{host}:{port + PEER_PORT_OFFSET}", f"{host}:{port}")


class Auth(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [auth], which turns authentication on."""

    root_token_hash: Annotated[str, msgspec.Meta(pattern=HASH_PATTERN)]


class Tls(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [tls], which encrypts all links. It names PEM files, relative to the TOML file.

    Attributes:
        cert: The replica's certificate, followed by those of its CAs.
        key: Its private key, unless that is in `cert`.
        ca: The CAs that are trusted, unless they are in `cert`.
        revoked: The IDs of the certificates that are rejected; see `trust.key_id`. A CA among them
            is not trusted, although it is in the files.
    """

    cert: str
    key: str = ""
    ca: str = ""
    revoked: tuple[Annotated[str, msgspec.Meta(pattern=KEY_ID_PATTERN)], ...] = ()


class Etcd(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [etcd], which turns etcd's API on. It should be the same on every replica.

    A member's address for that API is derived from its client address, so each replica knows it
    for all members, including those that are added later.

    Attributes:
        port: The port of every member. With 0, it is ETCD_PORT_OFFSET above the member's client
            port, so that members can share a host.
    """

    port: Annotated[int, msgspec.Meta(ge=0, le=65_535)] = 0

    def endpoint(self, client: str) -> str:
        """Return the host:port for etcd's API on the member with this client address."""
        host, _, port = client.rpartition(":")
        return f"{host}:{self.port or int(port) + ETCD_PORT_OFFSET}"


class Listen(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [listen]: the addresses to bind, if they differ from the advertised ones.

    Each is a host, which keeps the port, or host:port. The host * means all interfaces.

    Attributes:
        peer: For the other replicas.
        client: For clients.
        http: For /metrics, /livez and /readyz, which are not served if this is empty. The default
            port is HTTP_PORT_OFFSET above the client port.
        etcd: For etcd's API, if [etcd] enables it. The default host is that of `client`.
    """

    peer: str = ""
    client: str = ""
    http: str = ""
    etcd: str = ""


class Timing(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [timing] of Multi-Paxos, in seconds. It should be the same on every replica.

    Attributes:
        heartbeat_interval: The time between two heartbeats of the leader.
        election_timeout: The minimum time without a heartbeat before a follower starts an election.
    """

    heartbeat_interval: Annotated[float, msgspec.Meta(ge=0.005, le=10)] = 0.05
    election_timeout: Annotated[float, msgspec.Meta(le=60)] = 0.3

    def __post_init__(self) -> None:
        least = round(HEARTBEATS_PER_ELECTION_MIN * self.heartbeat_interval, 3)
        if self.election_timeout < least:
            raise ValueError(
                f"election_timeout must be at least {HEARTBEATS_PER_ELECTION_MIN} times "
                f"heartbeat_interval ({least:g} seconds), got {self.election_timeout:g}"
            )


class Clocks(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [clocks] of PBFT, in seconds. It must be the same on every replica.

    Attributes:
        max_skew: The maximum difference between the wall clocks of two correct replicas.
        max_delay: The message delay that is always allowed for. Timeouts adapt to longer ones.
    """

    max_skew: Annotated[float, msgspec.Meta(ge=0.001, le=60)] = 0.25
    max_delay: Annotated[float, msgspec.Meta(ge=0.1, le=60)] = 0.5


class Limits(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [limits]: the resources that all clients together may use on this replica.

    Attributes:
        connections: The maximum number of connections. The open-file limit may allow fewer.
        buffered_bytes: The memory for incomplete requests and unread responses.
        queued_write_bytes: The memory for writes that wait to be proposed.
        memory_bytes: The memory that the replica may use in all. With 0, that is the memory of the
            machine, or the limit of the container.
    """

    connections: Annotated[int, msgspec.Meta(ge=8, le=INTEGER_MAX)] = 65_536
    buffered_bytes: Annotated[int, msgspec.Meta(ge=16 << 20, le=INTEGER_MAX)] = 256 << 20
    queued_write_bytes: Annotated[int, msgspec.Meta(ge=1 << 20, le=INTEGER_MAX)] = 64 << 20
    memory_bytes: Annotated[int, msgspec.Meta(ge=0, le=INTEGER_MAX)] = 0

    def within(self, memory_bytes: int) -> Limits:
        """Return these limits, with buffers that leave most of that memory to the store."""
        return msgspec.structs.replace(
            self,
            buffered_bytes=min(self.buffered_bytes, max(memory_bytes // 16, 16 << 20)),
            queued_write_bytes=min(self.queued_write_bytes, max(memory_bytes // 64, 1 << 20)),
        )


class Log(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The table [log]: how the replica writes to stderr."""

    format: LogFormat = "text"
    level: Literal["debug", "info", "warning", "error"] = "info"


class Members(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """The public configuration of a cluster."""

    cluster: str
    protocol: Protocol = "multi_paxos"
    signed: bool = False
    insecure: bool = False
    clocks: Clocks = Clocks()
    operator: str = ""
    epoch: Annotated[int, msgspec.Meta(ge=0, le=INTEGER_MAX)] = 0
    signature: str = ""
    generation: Annotated[int, msgspec.Meta(ge=0, le=INTEGER_MAX)] = 0
    replicas: dict[str, Replica]

    @property
    def instance(self) -> str:
        """The name of the cluster, qualified by its generation if it was restored from a backup."""
        suffix = f"{GENERATION_SEPARATOR}{self.generation}" if self.generation else ""
        return self.cluster + suffix

    def clients(self) -> dict[str, str]:
        """Return the client address of each replica."""
        return {node: replica.client for node, replica in sorted(self.replicas.items())}

    @property
    def faults_max(self) -> int:
        """How many Byzantine replicas are tolerated: f of 3f + 1 with PBFT, and otherwise 0."""
        return (len(self.replicas) - 1) // 3 if self.protocol == "pbft" else 0

    def public(self) -> Members:
        """Return only the public fields, even if this is a replica's `Config`."""
        return Members(**{name: getattr(self, name) for name in Members.__struct_fields__})

    def of(self, node: str, secret: str) -> Config:
        """Return the configuration of one replica, whose data is stored next to its file."""
        public = msgspec.structs.asdict(self.public())
        return Config(node=node, secret=secret, directory=node, **public)

    def keys(self) -> dict[str, bytes]:
        """Return the public key of each replica."""
        return {node: bytes.fromhex(replica.key) for node, replica in self.replicas.items()}

    def validate(self) -> None:
        """Raise UsageError for a mistake that the types of the fields do not rule out."""
        for node, replica in self.replicas.items():
            address(replica.peer)
            address(replica.client)
            if self.protocol == "pbft":
                _check_key(f"the key of {node}", replica.key)


class Config(Redacted, Members, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """One replica and the cluster it belongs to."""

    node: str
    secret: str
    directory: str
    accepted_secrets: tuple[str, ...] = ()
    first_state: str = ""
    first_id: int = 0
    listen: Listen = Listen()
    tls: Tls | None = None
    auth: Auth | None = None
    etcd: Etcd | None = None
    timing: Timing = Timing()
    limits: Limits = Limits()
    log: Log = Log()

    def validate(self) -> None:
        super().validate()
        if self.node not in self.replicas:
            names = ", ".join(sorted(self.replicas))
            raise UsageError(f"node must be one of the replicas ({names}), got {self.node!r}")
        if not re.fullmatch("([0-9a-f]{64})?", self.first_state):
            raise UsageError("first_state must be the digest that `quorate restore` wrote")
        if bool(self.first_state) != (self.first_id > 0):
            raise UsageError(
                "first_state and first_id must both be as `quorate restore` wrote them"
            )
        if self.protocol == "pbft":
            _check_key("secret", self.secret)
            if self.auth is not None and not self.operator:
                raise UsageError(
                    "[auth] with pbft requires `operator`; create the cluster with `quorate init`"
                )
            if self.accepted_secrets:
                raise UsageError("accepted_secrets is not supported with pbft; remove it")
            if self.timing != Timing():
                raise UsageError("[timing] is not supported with pbft; remove that table")
            if self.etcd is not None:
                raise UsageError("[etcd] is not supported with pbft; remove that table")
        elif self.clocks != Clocks():
            raise UsageError("[clocks] is supported only with pbft; remove that table")
        elif (length := min(map(len, self.secrets()))) < SECRET_MIN:
            raise UsageError(f"secret must have at least {SECRET_MIN} characters, got {length}")
        if self.listen.etcd and self.etcd is None:
            raise UsageError("`etcd` in [listen] requires the table [etcd]; add that table")

    def secrets(self) -> tuple[str, ...]:
        """Return the secret that this replica uses, followed by the others that it accepts."""
        return self.secret, *self.accepted_secrets

    def secret_ids(self) -> list[str]:
        """Return a hash of each of `secrets`, to compare them; none under PBFT."""
        shared = () if self.protocol == "pbft" else self.secrets()
        return [
            hashlib.blake2b(secret.encode(), digest_size=16, person=b"quorate secret").hexdigest()
            for secret in shared
        ]

    def peer_listener(self) -> Address:
        """Return the address to bind for other replicas. The host "" means all interfaces."""
        return _listener(self.listen.peer, address(self.replicas[self.node].peer))

    def client_listener(self) -> Address:
        """Return the address to bind for clients."""
        return _listener(self.listen.client, client_address(self.replicas[self.node].client))

    def http_listener(self) -> Address | None:
        """Return the address to bind for metrics and probes; None if they are not served."""
        if not self.listen.http:
            return None
        host, port = self.client_listener()
        return _listener(self.listen.http, (host, port + HTTP_PORT_OFFSET))

    def etcd_listener(self) -> Address | None:
        """Return the address to bind for etcd's API; None if it is not served."""
        if self.etcd is None:
            return None
        _, port = address(self.etcd.endpoint(self.replicas[self.node].client))
        return _listener(self.listen.etcd, (self.client_listener()[0], port))

    def etcd_url(self, client: str) -> str:
        """Return the URL of etcd's API on the member with this client address."""
        scheme = "http" if self.tls is None else "https"
        return f"{scheme}://{(self.etcd or Etcd()).endpoint(client)}"

    def etcd_urls(self) -> list[str]:
        """Return the URL of etcd's API on each configured replica; empty if it is not served."""
        return [] if self.etcd is None else [*map(self.etcd_url, self.clients().values())]


def _listener(setting: str, advertised: Address) -> Address:
    if not setting:
        return advertised
    has_port = re.fullmatch(r"(\[.*\]|[^:]*):\d+", setting)
    host, port = address(setting if has_port else f"{setting}:{advertised[1]}")
    return "" if host == ALL_INTERFACES else host, port


def load_config(path: Path | None, environ: Mapping[str, str] | None = None) -> Config:
    """Load a replica's configuration as its server does, with paths that are valid here.

    Args:
        path: The TOML file. With None, all settings come from `environ`.
        environ: The variables that override the file; by default, those of this process.

    Raises:
        UsageError: If the file cannot be read, or a setting is invalid.
    """
    # The environment applies unless the caller opts out. A container's image sets
    # QUORATE_DIRECTORY, and a command that read only the file would repair the wrong directory.
    config = read_config(path, os.environ if environ is None else environ)

    def beside(name: str) -> str:
        return name and str((path.parent if path else Path()) / os.path.expanduser(name))

    if (tls := config.tls) is not None:
        tls = Tls(beside(tls.cert), beside(tls.key), beside(tls.ca), tls.revoked)
    return msgspec.structs.replace(config, directory=beside(config.directory or "."), tls=tls)


def read_config(path: Path | None, environ: Mapping[str, str] | None = None) -> Config:
    """Read a file as it is written, so that it can be saved again. Only `environ` overrides it."""
    return _read(path, Config, environ)


def load_members(path: Path) -> Members:
    """Load the public configuration from `cluster.toml` or a replica's file. Raises UsageError."""
    return _read(path, Members)


def _read[ConfigT: Members](
    path: Path | None, cls: type[ConfigT], environ: Mapping[str, str] | None = None
) -> ConfigT:
    with explain_os_errors(f"cannot read {path}"):
        content = read_file(path) if path else b""
    try:
        text = content.decode("utf-8-sig")
        check_toml_depth(text)
        fields = tomllib.loads(text)
        if environ:
            environment.override(fields, cls, environ, str(path.parent) if path else "")
        if cls is Members:  # also accept a replica's own file
            fields = {
                name: setting
                for name, setting in fields.items()
                if name not in Config.__annotations__
            }
        config = msgspec.convert(fields, prepared(cls))
        config.validate()
    # tomllib raises a plain ValueError for an integer with thousands of digits.
    except (ValueError, *DECODE_ERRORS, UsageError) as error:
        raise UsageError(f"{path or 'the environment'}: {error}") from error
    return config


def _check_key(what: str, text: str) -> None:
    try:
        is_valid = len(bytes.fromhex(text)) == KEY_BYTES
    except ValueError:
        is_valid = False
    if not is_valid:
        raise UsageError(f"{what} must be {2 * KEY_BYTES} hexadecimal digits")


def save_config(members: Members, path: Path) -> None:
    """Write a configuration as `write_file` does. Only its owner can read it. Raises OSError."""
    fields = without_defaults(members) | {"protocol": members.protocol}
    fields["replicas"] = dict(sorted(fields.pop("replicas").items()))  # last, being the longest
    write_file(path, msgspec.toml.encode(fields))


def without_defaults(value: Any) -> Any:
    """Convert a configuration to nested dicts, omitting the fields that have their default."""
    if isinstance(value, dict):
        return {name: without_defaults(member) for name, member in value.items()}
    if not isinstance(value, msgspec.Struct):
        return value
    return {
        field.encode_name: without_defaults(setting)
        for field in msgspec.structs.fields(value)
        if (setting := getattr(value, field.name)) != field.default and setting is not None
    }
