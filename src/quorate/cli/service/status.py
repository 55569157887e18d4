"""`quorate status`, with one row for each replica, and `raise-format`."""

import asyncio
from typing import Annotated

from quorate._util import terminal
from quorate._util.parameters import Argument, Json
from quorate.admin.store_admin import admin_of
from quorate.cli.service.failures import UNAVAILABLE, exit_on_service_error
from quorate.cli.service.options import Endpoints, Timeout, require_store
from quorate.store.api.messages import RaiseFormat, validate


def status_command(endpoints: Endpoints = "", json: Json = False) -> int:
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


def raise_format_command(
    format: Annotated[int, Argument(min=1, help="The new format, as `quorate status` shows it.")],
    endpoints: Endpoints = "",
    timeout: Timeout = 5.0,
) -> None:
    """Enable the features of a newer version. Afterwards, you cannot downgrade.

    The command fails unless every replica is running and supports FORMAT. On PostgreSQL, all
    programs must have been upgraded. A format never decreases, so the command is safe to retry.
    """
    validate(RaiseFormat(format))
    admin = admin_of(require_store(endpoints))
    with exit_on_service_error(endpoints):
        is_raised = asyncio.run(admin.raise_format(format, timeout))
    print(f"the store has format {format} " + ("now" if is_raised else "or a newer one already"))
