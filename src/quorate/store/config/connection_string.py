"""The connection string: all that a client needs to reach a cluster, to trust it, and to log in.

    quorate://TOKEN@host1:7001,host2:7001/CLUSTER?ca=sha256:FINGERPRINT

Every part except the hosts is optional. The string for a Byzantine cluster also has
`operator=EPOCH:KEY`. The string for a cluster whose replicas are started by programs has a secret,
from which the token and the CA are derived; see `cluster_secret`:

    quorate+embedded://SECRET@host1:7001,host2:7001,host3:7001/CLUSTER?dir=/var/lib/quorate
"""

import functools
import os
import re
from pathlib import PureWindowsPath
from typing import Any
from urllib.parse import parse_qsl, quote, unquote

import msgspec

from quorate._util.redaction import Redacted
from quorate.errors import UsageError
from quorate.store.config.addresses import client_address, redact
from quorate.store.config.cluster_secret import ClusterSecret
from quorate.store.config.files import Members

SCHEME = "quorate://"
EMBEDDED_SCHEME = "quorate+embedded://"
FILE_OPTIONS = "ca_file", "cert", "key"
NO_CLIENT_CERTIFICATES = (
    "client certificates are not supported by a Byzantine cluster, because a replica cannot prove "
    "to the others that it has seen one; use a token instead"
)

_PARTS = re.compile(
    rf"(?:{SCHEME}(?:(?P<token>[^@/?]*)@)?)?(?P<hosts>[^@/?]+)(?:/(?P<cluster>[^@/?]*))?"
    r"(?:\?(?P<options>.*))?"
)
_FINGERPRINT = re.compile(r"sha256:[0-9a-f]{64}")
_OPERATOR = re.compile(r"([0-9]{1,18}):([0-9a-f]{64})")


class Credentials(Redacted, msgspec.Struct, frozen=True, kw_only=True):
    """How a client and a cluster authenticate each other.

    Attributes:
        token: Identifies the user. It is sent only after the replica has been verified.
        ca: The fingerprints of the trusted CAs from `quorate init`.
        ca_file: Instead of `ca`: a PEM file with the trusted CAs.
        cert: A PEM file with a client certificate, which identifies the user.
        key: The file with the certificate's private key, unless that is in `cert`.
        insecure: Whether other hosts may be reached without TLS.
        operator: For a Byzantine cluster, the public key that signs its configuration. The token is
            then never sent.
        epoch: The oldest version of that configuration that is accepted.
        is_derived: Whether `token` and `ca` come from the secret of an embedded cluster.
    """

    token: str = ""
    ca: tuple[str, ...] = ()
    ca_file: str = ""
    cert: str = ""
    key: str = ""
    insecure: bool = False
    operator: str = ""
    epoch: int = 0
    is_derived: bool = False

    @property
    def uses_tls(self) -> bool:
        """Whether connections are encrypted."""
        return bool(self.ca or self.ca_file)


NO_CREDENTIALS = Credentials()


class ConnectionString(msgspec.Struct, frozen=True):
    """A parsed connection string. Its `str` and `repr` hide the token; `reveal` does not.

    Attributes:
        endpoints: The addresses of replicas, or the path of a folder.
        cluster: The name of the cluster; "" accepts any.
        credentials: The token and the options.
        secret: The secret of an embedded cluster, with which a client can start a replica.
        directory: The absolute path below which such a replica keeps its data, on each host.
    """

    endpoints: tuple[str, ...]
    cluster: str = ""
    credentials: Credentials = NO_CREDENTIALS
    secret: ClusterSecret | None = None
    directory: str = ""

    @classmethod
    def embedded(
        cls, endpoints: tuple[str, ...], cluster: str, secret: ClusterSecret, directory: str
    ) -> ConnectionString:
        """Build the string of an embedded cluster.

        Raises:
            UsageError: If the directory is not an absolute path, or `cryptography` is missing.
        """
        # Many deployments put each release into a new directory. With a relative path, all replicas
        # would then start without their data. The hosts may have another system than this machine.
        is_absolute = directory.startswith("/") or PureWindowsPath(directory).is_absolute()
        if not is_absolute or "\0" in directory:
            raise UsageError(
                "the directory of embedded replicas must be an absolute path, such as "
                f"/var/lib/quorate, got {redact(directory)!r}"
            )
        credentials = Credentials(
            token=secret.root_token(), ca=(secret.authority().fingerprint,), is_derived=True
        )
        return cls(endpoints, cluster, credentials, secret, directory)

    @classmethod
    def of(cls, members: Members) -> ConnectionString:
        """Build the string for a cluster from its public configuration. It has no token."""
        credentials = Credentials(
            insecure=members.insecure, operator=members.operator, epoch=members.epoch
        )
        return cls(tuple(members.clients().values()), members.cluster, credentials)

    @classmethod
    def parse(cls, text: str) -> ConnectionString:
        """Parse a connection string. Raises UsageError, whose message never contains the token."""
        if text.startswith(EMBEDDED_SCHEME):
            return _parse_embedded(text)
        parts = _PARTS.fullmatch(text)
        if parts is None:
            raise UsageError(
                f"invalid connection string; expected {SCHEME}TOKEN@host1:7001,host2:7001/"
                "CLUSTER?ca=sha256:FINGERPRINT, as printed by `quorate init`"
            )
        endpoints = _endpoints(parts["hosts"])
        credentials = _credentials(unquote(parts["token"] or ""), parts["options"] or "")
        return cls(endpoints, unquote(parts["cluster"] or ""), credentials)

    def reveal(self) -> str:
        """Return the whole string, including the token or the secret."""
        if self.secret is not None:
            hosts = ",".join(self.endpoints)
            query = f"?dir={quote(self.directory, safe='/:')}"
            return f"{EMBEDDED_SCHEME}{self.secret.reveal()}@{hosts}/{self.cluster}{query}"

        credentials = self.credentials
        options = [f"ca={authority}" for authority in credentials.ca]
        files = {name: getattr(credentials, name) for name in FILE_OPTIONS}
        options += [f"{name}={quote(file)}" for name, file in files.items() if file]
        if credentials.operator:
            options.append(f"operator={credentials.epoch}:{credentials.operator}")
        if credentials.insecure:
            options.append("insecure")
        token = f"{quote(credentials.token, safe='')}@" if credentials.token else ""
        cluster = f"/{quote(self.cluster, safe='')}" if self.cluster else ""
        query = f"?{'&'.join(options)}" if options else ""
        return f"{SCHEME}{token}{','.join(self.endpoints)}{cluster}{query}"

    def __str__(self) -> str:
        return redact(self.reveal())

    def __repr__(self) -> str:
        return f"ConnectionString({str(self)!r})"


def _endpoints(hosts: str) -> tuple[str, ...]:
    endpoints = tuple(host.strip() for host in hosts.split(","))
    for endpoint in endpoints:
        client_address(endpoint)  # raises UsageError
    return endpoints


@functools.lru_cache(maxsize=4)  # a client reads its file again for each connection
def _parse_embedded(text: str) -> ConnectionString:
    parts = _PARTS.fullmatch(SCHEME + text.removeprefix(EMBEDDED_SCHEME))
    if parts is None or not parts["token"] or not parts["cluster"]:
        raise UsageError(
            f"invalid connection string; expected {EMBEDDED_SCHEME}SECRET@host1:7001,host2:7001,"
            "host3:7001/CLUSTER?dir=PATH, as printed by `quorate init --embedded`"
        )
    options = parts["options"] or ""
    if not options.startswith("dir=") or "&" in options:
        raise UsageError(
            "the string of an embedded cluster must end with ?dir=PATH and have no other option, "
            f"got {redact(options)!r}; copy the whole string that `quorate init` has printed"
        )

    secret = ClusterSecret.parse(parts["token"], parts["cluster"])
    return ConnectionString.embedded(
        _endpoints(parts["hosts"]), parts["cluster"], secret, unquote(options.removeprefix("dir="))
    )


def _credentials(token: str, query: str) -> Credentials:
    pins = []
    files: dict[str, Any] = {}
    insecure = False
    operator = ""
    epoch = 0
    for name, value in parse_qsl(query, keep_blank_values=True):
        if name == "ca" and _FINGERPRINT.fullmatch(value):
            pins.append(value)
        elif name in FILE_OPTIONS and value and "\0" not in value:
            files[name] = os.path.abspath(os.path.expanduser(value))
        elif name == "operator" and (match := _OPERATOR.fullmatch(value)):
            epoch, operator = int(match[1]), match[2]
        elif name == "insecure" and value in ("", "1", "true"):
            insecure = True
        else:
            raise UsageError(
                f"invalid option {redact(name)!r} in the connection string; the options are "
                "ca=sha256:… with 64 hexadecimal digits, ca_file=FILE, cert=FILE, key=FILE, "
                "operator=EPOCH:KEY and insecure"
            )
    credentials = Credentials(
        token=token, ca=tuple(pins), insecure=insecure, operator=operator, epoch=epoch, **files
    )
    if bool(pins) + bool(credentials.ca_file) + insecure > 1:
        raise UsageError("a connection string must have at most one of ca, ca_file and insecure")
    if (credentials.cert or credentials.key) and not (credentials.cert and credentials.uses_tls):
        raise UsageError("a client certificate requires cert=FILE, and also ca or ca_file")
    return credentials
