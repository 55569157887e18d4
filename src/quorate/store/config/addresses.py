"""Parses the addresses of replicas, distinguishes them from paths, and redacts secrets."""

import ipaddress
import os
import re

from quorate.errors import UsageError
from quorate.store.config.token_format import TOKEN_PREFIX

DEFAULT_PORT = 7001
HOST = re.compile(
    r"(?!\d+$)[^\s:/,;=]+|\[?(?=.*:.*:)[\da-f:.]*(::|[\da-f])(%[^\s:/,;\]]+)?\]?", re.IGNORECASE
)
"""A host name or IP address. A bare number is a port; an IPv6 address has at least two colons."""
ADDRESS_AND_SLASH = re.compile(r"[^/]*(://|:\d+/)")
"""Text that is meant as an address although it contains a slash, such as a URL."""
URL = re.compile(r"[a-z][\w+]+:/+", re.IGNORECASE)
"""The start of a URL, even with only one slash. A single letter would be a drive on Windows."""
Address = tuple[str, int]
"""Host and port; or the path of a folder that is used instead of a cluster, and 0."""


def address(text: str) -> Address:
    """Parse "host:port". Raises UsageError."""
    host, _, port = text.strip().rpartition(":")
    if host.startswith(TOKEN_PREFIX):  # as a host name, the token would appear in errors and logs
        raise UsageError(
            "expected an address, got a token; write quorate://TOKEN@host1:7001,host2:7001"
        )
    if (
        not HOST.fullmatch(host)
        or not re.fullmatch("[0-9]{1,5}", port)
        or not 0 < int(port) < 65536
    ):
        raise UsageError(f"address must be host:port, such as 127.0.0.1:7001, got {redact(text)!r}")
    return host.strip("[]"), int(port)


def client_address(endpoint: str) -> Address:
    """Parse a replica's client address: host:port, a host, or a folder."""
    if is_path(endpoint):
        return os.path.abspath(endpoint), 0
    return address(endpoint if ":" in endpoint else f"{endpoint}:{DEFAULT_PORT}")


def is_path(text: str) -> bool:
    """Whether text names a file or a folder, and not a replica. Raises UsageError if neither."""
    if url := URL.match(text):  # the rest is not quoted, because it may contain a password
        raise UsageError(
            "a store must be a folder, host:port, or a URL that starts with postgresql://, "
            f"quorate:// or etcd://, got a URL that starts with {url[0]}"
        )
    if ADDRESS_AND_SLASH.match(text):
        address(text)  # raises UsageError, because no address has a slash
    return "/" in text or os.sep in text or text.startswith(".") or text.endswith(".toml")


def is_loopback(host: str) -> bool:
    """Whether a host name or IP address always means this machine."""
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def needs_tls(host: str, *, insecure: bool) -> bool:
    """Whether a connection to or from a host requires TLS. $QUORATE_INSECURE also waives that."""
    is_allowed = insecure or os.environ.get("QUORATE_INSECURE", "").lower() in ("1", "true")
    return not (is_allowed or is_loopback(host))


def redact(text: str) -> str:
    """Return the text with tokens and passwords replaced by ***."""
    text = re.sub(r"(?<=etcd://).*(?=@)", "***", text)  # a password may have any character
    text = re.sub(r"(postgres[\w+]*:/+).*(?=@)", r"\1***", text)
    text = re.sub(r"(?<=password=)[^&\s]+", "***", text)
    return re.sub(rf"(?<=://)[^@/\s]+(?=@)|\b{TOKEN_PREFIX}\w+", "***", text)
