"""Turns an alias in Django's `DATABASES` into the URL of a store in PostgreSQL."""

from urllib.parse import quote, urlencode

from django.db import connections

from quorate.errors import InvalidValue

PYTHON_OPTIONS = {
    "assume_role",
    "autocommit",
    "context",
    "cursor_factory",
    "isolation_level",
    "pool",
    "prepare_threshold",
    "row_factory",
    "server_side_binding",
}
"""The keys of `OPTIONS` that are meant for Django or psycopg. All others are libpq's."""


def url_of_alias(alias: object, schema: str | None = None) -> str:
    """Return a URL with the address, the credentials and the libpq options of a database.

    Quorate connects to this URL by itself. On a connection of Django, a lock would be invisible
    to others until the application committed, and a rollback would undo it without notice.

    Raises:
        InvalidValue: If there is no such alias, or its database is not PostgreSQL.
    """
    if not isinstance(alias, str) or alias not in connections:
        # The value is not quoted, because it may be a URL with a password.
        raise InvalidValue(
            f"DATABASE must be an alias in DATABASES ({', '.join(map(repr, connections))}); "
            "a URL belongs in ENDPOINTS"
        )
    database = connections.settings[alias]
    if connections.create_connection(alias).vendor != "postgresql":
        raise InvalidValue(
            f"DATABASE must be the alias of a PostgreSQL database, but {alias!r} uses "
            f"{database['ENGINE']}; on one machine, set ENDPOINTS to a folder instead"
        )
    options = database["OPTIONS"]
    parameters = {name: value for name, value in options.items() if name not in PYTHON_OPTIONS}
    for name in ("HOST", "PORT", "USER", "PASSWORD"):
        if database[name]:
            parameters[name.lower()] = database[name]
    parameters["assume_role"] = options.get("assume_role") or None
    parameters["schema"] = schema
    given = {name: value for name, value in parameters.items() if value is not None}
    query = urlencode(given, quote_via=quote)
    return f"postgresql:///{quote(database['NAME'] or '', safe='')}{'?' if query else ''}{query}"
