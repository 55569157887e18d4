"""The URL of a store in a PostgreSQL database.

    postgresql://USER:PASSWORD@host1,host2:5432/DATABASE?sslmode=verify-full&store=NAME

The syntax and the parameters are libpq's, and libpq takes whatever is missing from its environment
variables and files. Quorate adds the parameters `store`, `schema`, `failover_grace` and
`assume_role`, and accepts the spellings of SQLAlchemy and asyncpg.

This module parses the URL itself, because libpq quotes a malformed URL, with its password.
"""

import os
import re
from urllib.parse import unquote, urlencode

import msgspec

from quorate.errors import UsageError
from quorate.store.config.location import StoreUrl, UrlObject, UrlSource, url_text
from quorate.store.transports.target import StoreAccess

SCHEME = re.compile(r"postgres(ql)?(\+\w+)?://")
"""libpq's two schemes. SQLAlchemy adds the name of a driver, which is ignored."""
DEFAULT_PORT = "5432"
DEFAULT_STORE = "default"
DEFAULT_SCHEMA = "quorate"
GRACE_MIN_S = 0.5
GRACE_MAX_S = 86_400

_HOST = r"(?:\[[0-9a-fA-F:.]+\]|[\w.%-]*)(?::\d{1,5})?"
# The login ends at the last @ after which the rest is well-formed, so a password may contain @.
_PARTS = re.compile(
    rf"(?:(?P<login>[^?]*)@)?(?P<hosts>{_HOST}(?:,{_HOST})*)"
    r"(?:/(?P<database>[^?@]*))?(?:\?(?P<options>\w+=[^&]*(?:&\w+=[^&]*)*)?)?"
)
_HOST_AND_PORT = re.compile(r"(\[.*\]|[^:]*):(\d{1,5})")
_NAME = re.compile(r"[\w.-]{1,63}", re.ASCII)
_MALFORMED = (
    "invalid PostgreSQL URL; expected postgresql://USER:PASSWORD@HOST:PORT/DATABASE?NAME=VALUE, "
    "with special characters percent-encoded"
)
_RENAMED = {"ssl": "sslmode", "timeout": "connect_timeout", "database": "dbname"}
"""The parameters of asyncpg for which libpq has another name."""
_SSL_MODES = {"true": "require", "1": "require", "false": "disable", "0": "disable"}
OF_DRIVERS = {
    "async_fallback",
    "command_timeout",
    "max_cacheable_statement_size",
    "max_cached_statement_lifetime",
    "prepare_threshold",
    "prepared_statement_cache_size",
    "statement_cache_size",
}
"""The parameters that only configure the application's driver. They are ignored."""


class PostgresUrl(StoreUrl, msgspec.Struct, frozen=True):
    """A parsed URL. Its `str` and its `repr` have no user, password or option of libpq.

    Attributes:
        parameters: libpq's keywords and their values, including the password unless there is a
            `source`. So the URLs from one source are equal, and share a connection.
        store: The name of the store. A database can hold any number of stores.
        failover_grace_s: The grace period of the store, if this URL creates it. None for the
            default.
        schema: The schema that has the tables.
        source: Supplies the URL for each new connection, if it can change.
        access: What reads may write. Only commands restrict this.
        role: The role that each connection assumes after its login, or "".
    """

    parameters: tuple[tuple[str, str], ...]
    store: str = DEFAULT_STORE
    failover_grace_s: float | None = None
    schema: str = DEFAULT_SCHEMA
    source: UrlSource | None = None
    access: StoreAccess = StoreAccess.FULL
    role: str = ""

    def __post_init__(self) -> None:
        check_name("store", self.store)
        check_name("schema", self.schema)
        grace_s = self.failover_grace_s
        if grace_s is not None and not GRACE_MIN_S <= grace_s <= GRACE_MAX_S:
            raise UsageError(
                f"failover_grace must be between {GRACE_MIN_S} and {GRACE_MAX_S} seconds, "
                f"got {grace_s:g}"
            )

    @classmethod
    def from_source(cls, source: UrlSource) -> PostgresUrl:
        """Parse the URL that a callable returns now. Raises UsageError, or what that raises."""
        return cls.parse(_url_from(source), source)

    @classmethod
    def parse(cls, text: str, source: UrlSource | None = None) -> PostgresUrl:
        """Parse a URL. Raises UsageError, whose message never quotes the URL and its password."""
        scheme = SCHEME.match(text)
        parts = scheme and _PARTS.fullmatch(text, scheme.end())
        if not scheme or not parts:
            raise UsageError(_MALFORMED)
        user, _, password = (parts["login"] or "").partition(":")
        query = parts["options"] or ""
        query = query.replace("+", " ") if scheme[2] else query  # as SQLAlchemy writes a space
        options = [parameter.partition("=")[::2] for parameter in query.split("&") if parameter]
        # SQLAlchemy names several servers as ?host=db1:5432&host=db2:5432.
        listed = ",".join(unquote(value) for name, value in options if name == "host")
        addresses = listed or unquote(parts["hosts"])
        hosts, ports = zip(*map(_split_port, addresses.split(",")), strict=True)
        if listed and not any(ports):
            ports = tuple(_split_port(host)[1] for host in parts["hosts"].split(","))
        found = {
            "port": ",".join(ports) if any(ports) else "",
            "dbname": parts["database"] or "",
            "user": user,
            "password": password,
        }
        found = {name: value for name, value in found.items() if value}
        for name, value in options:
            if name != "host" and name not in OF_DRIVERS:
                mode = _SSL_MODES.get(value.lower(), value) if name == "ssl" else value
                found[_RENAMED.get(name, name)] = mode
        found = {name: unquote(value) for name, value in found.items()}
        if host := ",".join(hosts):
            found = {"host": host} | found
        # After a ? in place of a &, or the reverse, the password would be part of another value,
        # which error messages quote.
        if any("password=" in value for name, value in found.items() if "password" not in name):
            raise UsageError(_MALFORMED)
        store = found.pop("store", DEFAULT_STORE)
        schema = found.pop("schema", DEFAULT_SCHEMA)
        grace = found.pop("failover_grace", None)
        grace_s = None if grace is None else _seconds(grace)
        if source is not None:
            found.pop("password", None)
        role = found.pop("assume_role", "")
        return cls(tuple(found.items()), store, grace_s, schema, source, role=role)

    def refreshed(self) -> PostgresUrl:
        """Return the URL that the source supplies now, with its password. This may block.

        Raises:
            UsageError: If that is malformed, or names another store or schema.
        """
        assert self.source is not None
        current = PostgresUrl.parse(_url_from(self.source))
        if (current.store, current.schema) != (self.store, self.schema):
            raise UsageError(f"the URL now names {current}; restart this program to use that store")
        return current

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
        names = ("schema", self.schema, DEFAULT_SCHEMA), ("store", self.store, DEFAULT_STORE)
        query = urlencode({name: value for name, value, default in names if value != default})
        hosts = ",".join(self.endpoints).replace("/", "%2F")
        return f"postgresql://{hosts}/{database}{'?' if query else ''}{query}"

    def __rich_repr__(self) -> list[str]:  # type: ignore[override]
        return [str(self)]

    def __repr__(self) -> str:
        return f"PostgresUrl({str(self)!r})"


def check_name(kind: str, name: str) -> None:
    """Raise UsageError unless this is a valid name of a store or a schema."""
    # The name is written into SQL statements, so this check also prevents an injection.
    if not _NAME.fullmatch(name):
        raise UsageError(
            f"{kind} must be 1 to 63 letters, digits or characters from '_.-', got {name!r}"
        )


def endpoint(host: str, port: str) -> str:
    """Format the address of a server, with the defaults for an empty host or port."""
    host = f"[{host}]" if ":" in host else host
    return f"{host or 'localhost'}:{port or DEFAULT_PORT}"


def _split_port(address: str) -> tuple[str, str]:
    """Split host:port. Anything else is a host, such as the directory of a socket or ::1."""
    found = _HOST_AND_PORT.fullmatch(address)
    host, port = found.groups() if found else (address, "")
    return host.strip("[]"), port


def _seconds(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        raise UsageError(f"failover_grace must be a number of seconds, got {text!r}") from None


def _url_from(source: UrlSource) -> str:
    url = source()
    text = url_text(url) if isinstance(url, UrlObject) else url
    if not isinstance(text, str) or not SCHEME.match(text):
        found = "another string" if isinstance(text, str) else type(text).__name__
        raise UsageError(f"a callable must return a postgresql:// URL, got {found}")
    return text
