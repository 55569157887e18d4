"""`quorate backup`: copies a store, or what is left of it, into a new folder."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Annotated

import typer

from quorate._util.terminal import warn
from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.options import Endpoints, TimeoutS, require_store
from quorate.errors import UsageError
from quorate.service.admin.backup import KeyValues, read_store, staging_folder, write_store
from quorate.service.config import DEFAULT_FOLDER


def backup_command(
    folder: Annotated[Path, typer.Argument(metavar="FOLDER", help="The new folder.")],
    endpoints: Endpoints = DEFAULT_FOLDER,
    survivor: Annotated[
        list[Path] | None,
        typer.Option(
            metavar="DIRECTORY",
            help="Copy the data on this disk instead, from a replica that is not running. Use it "
            "only if most disks are lost for good. Repeatable.",
        ),
    ] = None,
    timeout: TimeoutS = 60.0,
) -> None:
    """Copy a snapshot of a store into a new folder.

    Programs can use the folder, and `quorate grow` turns it into a cluster. Locks and members of
    groups are not copied.
    """
    if folder.exists():
        raise UsageError(f"{folder} exists already: name a new folder")
    if not folder.parent.is_dir():
        raise UsageError(f"there is no directory {folder.parent}")
    with exit_on_service_error(endpoints), staging_folder(folder) as staging:
        if survivor:
            items, revision = _salvage(survivor, staging)
        else:
            require_store(endpoints)
            items, revision = asyncio.run(read_store(endpoints, timeout))
        count = write_store(items, staging, timeout)
    print(f"{folder} has {count:,} keys, as of revision {revision}")


def _salvage(directories: list[Path], scratch: Path) -> tuple[KeyValues, int]:
    """Return the data on the last disks and its revision, and warn of what it may lack."""
    from quorate.service.admin.salvage import salvage

    store, missing, damage = salvage(directories, scratch)
    warn(
        "Later writes that only the lost replicas had are missing. Writes that were never "
        "acknowledged may be included."
    )
    for problem in damage:
        warn(f"{problem}. The copy has everything that could be read.")
    if missing:
        warn(
            f"{missing:,} entries within the log are also missing, and with them some later "
            "changes: another disk may have them."
        )
    return [(key, item[0]) for key, item in store.keyspace.items()], store.revision
