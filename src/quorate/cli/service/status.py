"""`quorate status`: one row for each replica."""

from __future__ import annotations

import asyncio

from quorate._util import terminal
from quorate.cli.service.failures import UNAVAILABLE
from quorate.cli.service.options import Endpoints, require_store
from quorate.service.admin.store_admin import admin_of
from quorate.service.config import DEFAULT_FOLDER


def status_command(endpoints: Endpoints = DEFAULT_FOLDER, json: terminal.Json = False) -> int:
    """Show the status of each replica, or of the folder or the database.

    Exits with 3 if the store is unavailable or retired.
    """
    status = asyncio.run(admin_of(require_store(endpoints)).status())
    if json:
        terminal.print_json(status.details)
    else:
        terminal.table(status.headings, status.rows)
    for warning in status.warnings:
        terminal.warn(f"quorate: {warning}")
    return 0 if status.is_available else UNAVAILABLE
