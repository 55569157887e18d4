"""Opens the coordinator's own connections.

They never come from the application's pool, which the transactions that wait for recovery may have
used up.
"""

from __future__ import annotations

import importlib
from collections.abc import Callable
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

from quorate.errors import UsageError
from quorate.service.sql.two_phase import requirements
from quorate.service.sql.two_phase.errors import DatabaseUnsuitable

Source = Any
"""A URL, an engine of SQLAlchemy, or a function that returns a new blocking connection."""
NETWORK_TIMEOUT_S = 10


def connector(source: Source) -> Callable[[], Any]:
    """A function that opens a blocking connection. Raises DatabaseUnsuitable for SQLite."""
    if isinstance(source, str):
        return _url_connector(source)
    if hasattr(source, "sync_engine"):  # its connections belong to the application's event loop
        return _url_connector(source.url.render_as_string(hide_password=False))
    if hasattr(source, "raw_connection"):
        if source.name == "sqlite":
            raise DatabaseUnsuitable(str(requirements.SQLITE))
        return lambda: _connect_like(source)
    if callable(source):
        return lambda: source()
    raise UsageError(
        "a database is a URL, an engine of SQLAlchemy, or a function that returns a new "
        f"connection; not {type(source).__name__}"
    )


def _connect_like(engine: Any) -> Any:
    """A copy of the pool connects with the engine's `connect_args` and event listeners."""
    pooled = engine.pool.recreate().connect()
    pooled.detach()
    return pooled.dbapi_connection


def _url_connector(url: str) -> Callable[[], Any]:
    scheme, _, rest = url.partition("://")
    kind = scheme.partition("+")[0]
    if kind in ("postgresql", "postgres"):
        psycopg = _driver("psycopg")
        return lambda: psycopg.connect(
            f"postgresql://{rest}",
            connect_timeout=NETWORK_TIMEOUT_S,
            keepalives_idle=NETWORK_TIMEOUT_S,
            tcp_user_timeout=NETWORK_TIMEOUT_S * 1000,
            prepare_threshold=None,  # for PgBouncer
        )
    if kind in ("mariadb", "mysql"):
        pymysql = _driver("pymysql")
        return lambda: pymysql.connect(**_pymysql_options(url))
    if kind == "sqlite":
        raise DatabaseUnsuitable(str(requirements.SQLITE))
    raise UsageError("the URL of a database begins with postgresql:// or mariadb://")


def _pymysql_options(url: str) -> dict[str, Any]:
    parts = urlsplit(url)
    options: dict[str, Any] = {
        "host": parts.hostname,
        "port": parts.port or 3306,
        "user": unquote(parts.username or ""),
        "password": unquote(parts.password or ""),
        "database": unquote(parts.path.removeprefix("/")) or None,
        "connect_timeout": NETWORK_TIMEOUT_S,
        "read_timeout": NETWORK_TIMEOUT_S,
    }
    for name, text in parse_qsl(parts.query):
        truth = {"true": True, "false": False}.get(text.lower(), text)
        options[name] = int(text) if text.isdigit() else truth
    return options


def _driver(name: str) -> Any:
    try:
        return importlib.import_module(name)
    except ImportError:
        raise UsageError(f"connecting to this database needs {name}: pip install {name}") from None
