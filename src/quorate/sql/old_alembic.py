"""Recognizes an Alembic that cannot load `quorate.contrib.alembic`, and so drops our tables."""

import re
import sys
lazy from importlib import metadata

from quorate.errors import UsageError
from quorate.sql.drivers import Dialect

FIRST_WITH_PLUGINS = 1, 18
VERSION_TABLES = "%alembic_version%"
"""Alembic's own table. Projects that share a database often add a word to its name."""
FIND_TABLES = {
    Dialect.POSTGRESQL: "SELECT 1 FROM pg_class WHERE relname LIKE '{}'",  # in any schema
    Dialect.MYSQL: "SHOW TABLES LIKE '{}'",
    Dialect.SQLITE: "SELECT 1 FROM sqlite_master WHERE name LIKE '{}'",
}


def installed_version() -> str | None:
    """Return the version of the installed Alembic if that is too old, and otherwise None."""
    try:
        version = metadata.version("alembic")
    except metadata.PackageNotFoundError:
        return None
    release = tuple(map(int, re.findall(r"\d+", version)[:2]))
    return version if release < FIRST_WITH_PLUGINS else None


def is_migrating() -> bool:
    """Return whether Alembic is running a migration, whatever the name of its own table is."""
    try:
        sys.modules["alembic.op"].get_context()
    except KeyError, NameError, AttributeError:  # the last two are from `op` outside a migration
        return False
    return True


def rejection(version: str, table: str) -> UsageError:
    """Return the error for a table that this version of Alembic would drop."""
    return UsageError(
        f"Alembic must be version 1.18 or later, got {version}, whose next generated migration "
        f"would drop the table {table} with its rows; run `pip install --upgrade alembic`"
    )
