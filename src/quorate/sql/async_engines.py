"""Expresses the settings of an asynchronous SQLAlchemy engine as a URL, or rejects the engine.

Recovery must go on while the application's event loop is busy or has ended, so it cannot use the
engine's own connections. It connects with a blocking driver instead, to which only plain values
can be passed on.
"""

import inspect
import os
import ssl
from collections.abc import Mapping
from typing import Any

from quorate.errors import InvalidValue
from quorate.store.transports.postgres.url import OF_DRIVERS

_IRRELEVANT_ARGUMENTS = OF_DRIVERS | {
    "auth_plugin",  # PyMySQL uses the one that the server asks for
    "autocommit",
    "connection_class",
    "context",
    "conv",
    "cursor_factory",
    "cursorclass",
    "echo",
    "loop",
    "prepared_statement_name_func",
    "record_class",
    "row_factory",
}
"""The `connect_args` that change neither the server, nor the login, nor the session."""
_IRRELEVANT_SETTINGS = {
    "application_name",
    "client_encoding",
    "datestyle",
    "extra_float_digits",
    "idle_in_transaction_session_timeout",
    "idle_session_timeout",
    "intervalstyle",
    "jit",
    "lock_timeout",
    "plan_cache_mode",
    "standard_conforming_strings",
    "statement_timeout",
    "tcp_keepalives_count",
    "tcp_keepalives_idle",
    "tcp_keepalives_interval",
    "timezone",
    "transaction_timeout",
    "work_mem",
}
"""The `server_settings` of asyncpg that recovery leaves out, because a pooler may reject them."""


def url_of_async_engine(engine: Any) -> str:
    """Return the engine's URL with its `connect_args`. Raises InvalidValue if there is none."""
    blocking = engine.sync_engine
    if blocking.dialect.dispatch.do_connect:
        raise _unusable("a listener for do_connect")
    # SQLAlchemy keeps the arguments only in the closure of the function that connects.
    creator = blocking.pool._creator
    is_standard = getattr(creator, "__module__", "") == "sqlalchemy.engine.create"
    arguments = inspect.getclosurevars(creator).nonlocals.get("cparams") if is_standard else None
    if arguments is None:
        raise _unusable("a function that creates its connections")
    _, of_url = blocking.dialect.create_connect_args(engine.url)
    query: dict[str, str] = {}
    for name, value in arguments.items():
        if name in _IRRELEVANT_ARGUMENTS or value is None or value == of_url.get(name):
            continue
        if name == "server_settings":
            query |= _as_options(value)
        elif (name, value) == ("ssl", True) and blocking.name == "postgresql":
            query |= _verified_by_system()
        elif isinstance(value, str | int | float | os.PathLike):
            query[name] = str(value)
        else:  # such as an SSLContext
            raise _unusable(f"connect_args[{name!r}]")
    url: str = engine.url.update_query_dict(query).render_as_string(hide_password=False)
    return url


def _verified_by_system() -> dict[str, str]:
    """Translate asyncpg's `ssl=True`, which verifies the server with the CAs that Python trusts."""
    # In a URL, `ssl=true` verifies nothing. And `sslrootcert=system` would mean the CAs of libpq's
    # own copy of OpenSSL, which psycopg's wheels do not find.
    if (file := ssl.get_default_verify_paths().cafile) is None:  # as on Windows
        raise _unusable("connect_args['ssl']")
    return {"ssl": "verify-full", "sslrootcert": file}


def _as_options(settings: Mapping[str, str]) -> dict[str, str]:
    """Translate asyncpg's `server_settings` to libpq's parameter `options`."""
    words = [
        "-c " + f"{name}={value}".replace("\\", "\\\\").replace(" ", "\\ ")
        for name, value in settings.items()
        if name.lower() not in _IRRELEVANT_SETTINGS
    ]
    return {"options": " ".join(words)} if words else {}


def _unusable(setting: str) -> InvalidValue:
    return InvalidValue(
        f"this asynchronous engine has {setting}, which the blocking connection of recovery cannot "
        "reuse; in place of the engine, pass a URL with the same settings (such as "
        "?sslmode=verify-full&sslrootcert=FILE), a blocking engine, or a function that returns a "
        "psycopg or PyMySQL connection. Transactions can still enlist the asynchronous engine's "
        "connections"
    )
