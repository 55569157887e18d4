"""The URL of a store in a PostgreSQL database.

    postgresql://USER:PASSWORD@host1,host2:5432/DATABASE?sslmode=verify-full&store=NAME

The syntax and the parameters are libpq's, and libpq takes whatever is missing from its environment
variables and files. Quorate adds the parameters `store` and `failover_grace`.

This module parses the URL itself, because libpq quotes a malformed URL, with its password.
"""

from __future__ import annotations

import os
import re
from urllib.parse import unquote

import msgspec

from quorate.errors import UsageError

SCHEME = re.compile(r"postgres(ql)?(\+\w+)?://")
"""libpq's two schemes. SQLAlchemy adds the name of a driver, which is ignored."""
DEFAULT_PORT = "5432"
DEFAULT_STORE = "default"
GRACE_MIN_S = 0.5
GRACE_MAX_S = 86_400

_HOST = r"(?:\[[0-9a-fA-F:.]+\]|[\w.%-]*)(?::\d{1,5})?"
# The login ends at the last @ after which the rest is well-formed, so a password may contain @.
_PARTS = re.compile(
    rf"(?:(?P<login>[^?]*)@)?(?P<hosts>{_HOST}(?:,{_HOST})*)"
    r"(?:/(?P<database>[^?@]*))?(?:\?(?P<options>\w+=[^&]*(?:&\w+=[^&]*)*)?)?"
)
_STORE = re.compile(r"[\w.-]{1,63}", re.ASCII)
_MALFORMED = (
    "invalid PostgreSQL URL; expected postgresql://USER:PASSWORD@HOST:PORT/DATABASE?NAME=VALUE, "
    "with special characters percent-encoded"
)


class PostgresUrl(msgspec.Struct, frozen=True):
    """A parsed URL. Its `str` and its `repr` have only the addresses, the database and the store.

    Attributes:
        parameters: libpq's keywords and their values, including the password.
        store: The name of the store. A database can hold any number of stores.
        failover_grace_s: The grace period of the store, if this URL creates it. None for the
            default.
    """

    parameters: tuple[tuple[str, str], ...]
    store: str = DEFAULT_STORE
    failover_grace_s: float | None = None

    def __post_init__(self) -> None:
        # The name is written into SQL statements, so this check also prevents an injection.
        if not _STORE.fullmatch(self.store):
            raise UsageError(
                "store must be 1 to 63 letters, digits or characters from '_.-', "
                f"got {self.store!r}"
            )
        grace_s = self.failover_grace_s
        if grace_s is not None and not GRACE_MIN_S <= grace_s <= GRACE_MAX_S:
            raise UsageError(
                f"failover_grace must be between {GRACE_MIN_S} and {GRACE_MAX_S} seconds, "
                f"got {grace_s:g}"
            )

    @classmethod
    def parse(cls, text: str) -> PostgresUrl:
        """Parse a URL. Raises UsageError, whose message never quotes the URL and its password."""
        scheme = SCHEME.match(text)
        parts = scheme and _PARTS.fullmatch(text, scheme.end())
        if not parts:
            raise UsageError(_MALFORMED)
        user, _, password = (parts["login"] or "").partition(":")
        hosts, ports = zip(*map(_split_port, parts["hosts"].split(",")), strict=True)
        found = {
            "host": ",".join(hosts),
            "port": ",".join(ports) if any(ports) else "",
            "dbname": parts["database"] or "",
            "user": user,
            "password": password,
        }
        found = {name: value for name, value in found.items() if value}
        for option in filter(None, (parts["options"] or "").split("&")):
            name, _, found[name] = option.partition("=")
        found = {name: unquote(value) for name, value in found.items()}
        # After a ? in place of a &, or the reverse, the password would be part of another value,
        # which error messages quote.
        if any("password=" in value for name, value in found.items() if "password" not in name):
            raise UsageError(_MALFORMED)
        store = found.pop("store", DEFAULT_STORE)
        grace = found.pop("failover_grace", None)
        return cls(tuple(found.items()), store, None if grace is None else _seconds(grace))

    @property
    def endpoints(self) -> tuple[str, ...]:
        """The addresses of the servers as host:port, as far as the URL or $PGHOST names them."""
        found = dict(self.parameters)
        hosts = found.get("host") or found.get("hostaddr") or os.environ.get("PGHOST", "")
        ports = (found.get("port") or os.environ.get("PGPORT", "")).split(",")
        return tuple(
            endpoint(host, ports[min(index, len(ports) - 1)])
            for index, host in enumerate(hosts.split(","))
        )

    def __str__(self) -> str:
        database = dict(self.parameters).get("dbname", "")
        store = "" if self.store == DEFAULT_STORE else f"?store={self.store}"
        hosts = ",".join(self.endpoints).replace("/", "%2F")
        return f"postgresql://{hosts}/{database}{store}"

    def __rich_repr__(self) -> list[str]:  # type: ignore[override]
        return [str(self)]

    def __repr__(self) -> str:
        return f"PostgresUrl({str(self)!r})"


def endpoint(host: str, port: str) -> str:
    """Format the address of a server, with the defaults for an empty host or port."""
    host = f"[{host}]" if ":" in host else host
    return f"{host or 'localhost'}:{port or DEFAULT_PORT}"


def _split_port(address: str) -> tuple[str, str]:
    host, colon, port = address.rpartition(":")
    if not colon or address.endswith("]"):
        return address.strip("[]"), ""
    return host.strip("[]"), port


def _seconds(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        raise UsageError(f"failover_grace must be a number of seconds, got {text!r}") from None
