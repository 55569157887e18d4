"""Backups: `quorate backup`, `verify-backup`, `restore` and `raise-tokens`."""

from __future__ import annotations

import asyncio
import os
import secrets
import time
from pathlib import Path
from typing import Annotated

import typer
from msgspec.structs import replace

from quorate._util import terminal
from quorate._util.progress import progress_on_stderr
from quorate.cli.service.databases import read_url
from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.grow import grow_command
from quorate.cli.service.init import COPY_FILES, Insecure, print_next_steps
from quorate.cli.service.options import Endpoints, Timeout, require_store
from quorate.errors import UsageError
from quorate.service.addresses import URL
from quorate.service.admin.backup import save_store
from quorate.service.admin.backup_file import BackupInfo, read_backup
from quorate.service.admin.cluster_init import replicas_on
from quorate.service.admin.force_new_cluster import salvage
from quorate.service.admin.restore import restore, restore_pbft
from quorate.service.api.messages import RaiseTokens
from quorate.service.client.core import ClientCore
from quorate.service.config import DEFAULT_FOLDER, Protocol
from quorate.service.location import split_endpoints
from quorate.service.targets.kinds import find_target

BackupFile = Annotated[Path, typer.Argument(metavar="FILE", help="The backup file.")]


def backup_command(
    file: Annotated[Path, typer.Argument(metavar="FILE", help="The backup file to create.")],
    endpoints: Endpoints = DEFAULT_FOLDER,
    survivor: Annotated[
        list[Path] | None,
        typer.Option(
            metavar="DIRECTORY",
            help="Read the data directory of a stopped replica instead of a running store. Use "
            "this if a majority of the disks is permanently lost. Can be repeated.",
        ),
    ] = None,
    retire: Annotated[
        bool,
        typer.Option(
            "--retire",
            help="First close the store for good, because its data is moving. Programs that still "
            "use it get an error. Fails if a lock is held.",
        ),
    ] = False,
    timeout: Timeout = 60.0,
    json: terminal.Json = False,
) -> None:
    """Save a consistent snapshot of a store to a checksummed file.

    The store keeps serving requests during the backup. The file is created atomically, and is
    readable only by its owner. Use `quorate restore` to create a folder, a store in PostgreSQL or a
    cluster from it.
    """
    if file.exists():
        raise UsageError(f"{file} already exists; choose another file name")
    if not file.parent.is_dir():
        raise UsageError(f"no such directory: {file.parent}")
    if not os.access(file.parent, os.W_OK):  # find out before the store is retired
        raise UsageError(f"cannot write the backup to {file.parent}: permission denied")
    if survivor and retire:
        raise UsageError("--retire needs a running store, so it cannot be combined with --survivor")
    if survivor:
        info = _salvage(survivor, file)
    else:
        target = require_store(endpoints)
        with exit_on_service_error(endpoints), progress_on_stderr() as on_progress:
            if retire:
                asyncio.run(target.retire(timeout))
            info = asyncio.run(target.backup(file, timeout, on_progress=on_progress))
    _print(f"{file} has", replace(info, retired=retire), json)
    if retire and not json:
        print("The store is retired. Create its successor with `quorate restore`.")


def verify_command(file: BackupFile, json: terminal.Json = False) -> int:
    """Verify a backup's checksum and load it as a restore would. Exits with 1 if it is corrupt."""
    try:
        with progress_on_stderr() as on_progress:
            info, _ = read_backup(file, on_progress=on_progress)
    except UsageError as error:
        terminal.warn(f"quorate: {error}")
        return 1
    _print(f"{file} is intact, and has", info, json)
    return 0


def restore_command(
    file: BackupFile,
    destination: Annotated[
        str,
        typer.Argument(
            metavar="FOLDER|URL",
            help="The new folder, or the URL of a PostgreSQL database. Use env:VARIABLE to read "
            "the URL from the environment, which keeps the password out of the process list.",
        ),
    ] = DEFAULT_FOLDER,
    hosts: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="HOST…",
            help="Create a cluster with one replica per host. List this machine first.",
            show_default=False,
        ),
    ] = None,
    protocol: Annotated[
        Protocol, typer.Option(help="The new cluster's protocol. pbft requires at least 4 hosts.")
    ] = "multi_paxos",
    insecure: Insecure = False,
) -> None:
    """Restore a backup to a new folder, to PostgreSQL or, with hosts, to a new cluster.

    An existing store is never overwritten. Locks and group memberships are not restored. Stop the
    old store first, or make the backup with --retire: the new store does not know which locks the
    old one grants.
    """
    if URL.match(destination) or destination.startswith("env:"):  # a typo must not become a folder
        if hosts or protocol != "multi_paxos":
            raise UsageError("hosts and --protocol are for a cluster; pass a folder, not a URL")
        return _restore_to_url(file, read_url(destination))
    folder = Path(destination)
    endpoints = split_endpoints(" ".join(hosts)) if hosts else []
    if protocol == "pbft":
        return _restore_pbft(file, folder, endpoints, insecure)
    replicas_on(endpoints)  # validates the hosts before anything is created
    with progress_on_stderr() as on_progress:
        info = asyncio.run(restore(file, folder, on_progress=on_progress))
    _print_restored(folder, info)
    if hosts:
        grow_command(folder, hosts, insecure)


def _restore_to_url(file: Path, url: str) -> None:
    target = find_target(url)
    with exit_on_service_error(url), progress_on_stderr() as on_progress:
        info = asyncio.run(target.restore(file, on_progress=on_progress))
    _print_restored(target.name, info)


def _print_restored(name: object, info: BackupInfo) -> None:
    _print(f"{name} has", info)
    if not info.retired:
        print("The original was not retired: if both are used, a lock can have two holders.")


def _restore_pbft(file: Path, folder: Path, hosts: list[str], insecure: bool) -> None:
    with progress_on_stderr() as on_progress:
        restoring = restore_pbft(file, folder, hosts, insecure=insecure, on_progress=on_progress)
        info, connection = asyncio.run(restoring)
    _print_restored(folder, info)
    first = next(iter(replicas_on(hosts)))
    data = f"{first} has the data: copy the directory {folder / first} along with its files."
    print_next_steps(folder, connection, f"{data}\n{COPY_FILES}")


def raise_tokens_command(
    token: Annotated[
        int, typer.Argument(metavar="TOKEN", min=0, help="The highest token that a fence has seen.")
    ],
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: Timeout = 5.0,
) -> None:
    """Make all future fencing tokens higher than TOKEN, by a margin of one billion.

    Use this if fences reject every new lock holder after a restore. Current holders keep their
    tokens until they reacquire their locks. Tokens never decrease, so the command is safe to retry.
    """

    async def write() -> None:
        async with ClientCore(endpoints, timeout) as store:
            await store.write(RaiseTokens(token))

    require_store(endpoints)
    with exit_on_service_error(endpoints):
        asyncio.run(write())
    print(f"new fencing tokens will be higher than {token}")


def _print(subject: str, info: BackupInfo, json: bool = False) -> None:
    if json:
        terminal.print_json(info)
        return
    keys = "1 key" if info.keys == 1 else f"{info.keys:,} keys"
    made = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(info.created))
    print(f"{subject} {keys}, as of revision {info.revision} ({info.cluster}, {made})")


def _salvage(directories: list[Path], file: Path) -> BackupInfo:
    """Back up the surviving data directories, and warn about data that may be missing."""
    found = salvage(directories, file.with_name(f".{file.name}.{secrets.token_hex(4)}.logs"))
    terminal.warn(
        "Recent writes that reached only the lost replicas are missing. Writes that were never "
        "acknowledged may be included."
    )
    for problem in found.damage:
        terminal.warn(f"{problem}. The backup contains everything that could be read.")
    if found.missing:
        terminal.warn(
            f"{found.missing:,} entries are also missing from the middle of the log, so some later "
            "changes are lost. Another replica's disk may have them."
        )
    return save_store(found.store, found.cluster, file)
