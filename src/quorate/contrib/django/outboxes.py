"""Prepares and checks the databases of a project's outboxes."""

from typing import Any

from django.core import checks
from django.db import connections, router

from quorate.sql.outbox.inbox import create_inbox
from quorate.sql.outbox.outbox import create_outbox, relayed_aliases


def check_sqlite(**_: Any) -> list[Any]:
    """Warn of each SQLite database in which a relay can make the application's writes fail."""
    return [
        checks.Warning(
            f"An outbox relay writes to the SQLite database {alias!r}, so a transaction that "
            'reads and then writes can fail with "database is locked".',
            hint=f'Add "OPTIONS": {{"transaction_mode": "IMMEDIATE"}} to DATABASES[{alias!r}]. '
            "This needs Django 5.1 or newer.",
            id="quorate.W001",
        )
        for alias in connections
        if alias in relayed_aliases.values() and _defers_locking(connections[alias])
    ]


def _defers_locking(connection: Any) -> bool:
    mode = connection.settings_dict["OPTIONS"].get("transaction_mode") or "DEFERRED"
    return bool(connection.vendor == "sqlite" and mode.upper() == "DEFERRED")


def create_unmigrated_tables(using: str, **_: Any) -> None:
    """Create the tables if tests have turned migrations off.

    Django would otherwise create them from the models, which have only their keys.
    """
    from django.db.migrations.loader import MigrationLoader

    module, _is_explicit = MigrationLoader.migrations_module("quorate")
    if module is None and router.allow_migrate(using, "quorate"):
        create_outbox(connections[using])
        create_inbox(connections[using])
