"""The URL of an etcd cluster.

    etcd://USER:PASSWORD@host1,host2:2379?ca=FILE&cert=FILE&key=FILE

Every part except the hosts is optional.
"""

import os
import re
from urllib.parse import parse_qsl, unquote

import msgspec

from quorate._util.redaction import Redacted
from quorate.errors import UsageError
from quorate.store.config.addresses import address, needs_tls
from quorate.store.config.location import StoreUrl

SCHEME = "etcd://"
DEFAULT_PORT = 2379
FILE_OPTIONS = "ca", "cert", "key"
FLAGS = "tls", "insecure"

_PARTS = re.compile(rf"{SCHEME}(?:(?P<login>.*)@)?(?P<hosts>[^@/?]+)/?(?:\?(?P<options>[^@]*))?")
_HOST = re.compile(r"(\[[0-9a-fA-F:.]+\]|[\w.-]+)(?P<port>:\d+)?")
_MALFORMED = (
    f"invalid etcd URL; expected {SCHEME}host1,host2:2379, or "
    f"{SCHEME}USER:PASSWORD@host1,host2?ca=FILE&cert=FILE&key=FILE"
)


class EtcdUrl(StoreUrl, Redacted, msgspec.Struct, frozen=True):
    """A parsed URL. Its `str` has only the addresses, and its `repr` hides the password.

    Attributes:
        endpoints: The addresses of etcd's members, as host:port.
        user: The name of an etcd user.
        password: That user's password.
        ca: A PEM file with the trusted CAs.
        cert: A PEM file with a client certificate.
        key: The file with the certificate's private key, unless that is in `cert`.
        tls: Whether to use TLS even without these files. The system's CAs are then trusted.
        insecure: Whether the password may be sent to other hosts without TLS.
    """

    endpoints: tuple[str, ...]
    user: str = ""
    password: str = ""
    ca: str = ""
    cert: str = ""
    key: str = ""
    tls: bool = False
    insecure: bool = False

    @classmethod
    def parse(cls, text: str) -> EtcdUrl:
        """Parse a URL. Raises UsageError, whose message never quotes the URL and its password."""
        parts = _PARTS.fullmatch(text)
        if parts is None:
            raise UsageError(_MALFORMED)
        endpoints = tuple(_endpoint(host.strip()) for host in parts["hosts"].split(","))
        user, _, password = (parts["login"] or "").partition(":")
        url = cls(endpoints, unquote(user), unquote(password))
        for name, value in parse_qsl(parts["options"] or "", keep_blank_values=True):
            url = msgspec.structs.replace(url, **{name: _option(name, value)})
        url._validate()
        return url

    @property
    def uses_tls(self) -> bool:
        """Whether connections are encrypted."""
        return bool(self.tls or self.ca or self.cert)

    def _validate(self) -> None:
        if bool(self.user) != bool(self.password):
            raise UsageError(
                f"an etcd URL must have both user and password, as in {SCHEME}USER:PASSWORD@host1"
            )
        if self.key and not self.cert:
            raise UsageError("key=FILE in an etcd URL requires cert=FILE")
        is_exposed = any(needs_tls(address(at)[0], insecure=self.insecure) for at in self.endpoints)
        if self.password and is_exposed and not self.uses_tls:
            raise UsageError(
                "the etcd password would be sent in plaintext; append ?ca=FILE or "
                "?tls to the URL, or ?insecure to allow that"
            )

    def __str__(self) -> str:
        return SCHEME + ",".join(self.endpoints)


def _endpoint(host: str) -> str:
    parts = _HOST.fullmatch(host)
    if parts is None:
        raise UsageError(_MALFORMED)
    return host if parts["port"] else f"{host}:{DEFAULT_PORT}"


def _option(name: str, value: str) -> str | bool:
    if name in FILE_OPTIONS and value and "\0" not in value:
        return os.path.abspath(os.path.expanduser(value))
    if name in FLAGS and value in ("", "1", "true"):
        return True
    raise UsageError(
        "invalid option in the etcd URL; the options are ca=FILE, cert=FILE, key=FILE, tls and "
        "insecure"
    )
