"""Backups: `quorate backup`, `verify-backup`, `restore` and `raise-tokens`."""

from __future__ import annotations

import asyncio
import secrets
import time
from pathlib import Path
from typing import Annotated

import typer

from quorate._util import terminal
from quorate._util.progress import progress_on_stderr
from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.grow import grow_command
from quorate.cli.service.init import COPY_FILES, Insecure, print_next_steps
from quorate.cli.service.options import Endpoints, Timeout, require_store
from quorate.errors import UsageError
from quorate.service.admin.backup import save_store
from quorate.service.admin.backup_file import BackupInfo, read_backup
from quorate.service.admin.cluster_init import replicas_on
from quorate.service.admin.force_new_cluster import salvage
from quorate.service.admin.restore import restore, restore_pbft
from quorate.service.api.messages import RaiseTokens
from quorate.service.client.core import ClientCore
from quorate.service.config import DEFAULT_FOLDER, Protocol
from quorate.service.location import split_endpoints

BackupFile = Annotated[Path, typer.Argument(metavar="FILE", help="The backup.")]


def backup_command(
    file: Annotated[Path, typer.Argument(metavar="FILE", help="The new file.")],
    endpoints: Endpoints = DEFAULT_FOLDER,
    survivor: Annotated[
        list[Path] | None,
        typer.Option(
            metavar="DIRECTORY",
            help="Save the data on this disk instead, from a replica that is not running. Use it "
            "if most disks are lost for good. Repeatable.",
        ),
    ] = None,
    timeout: Timeout = 60.0,
    json: terminal.Json = False,
) -> None:
    """Save a store, as it is at one revision, in a file with a checksum.

    The store keeps serving meanwhile. The file appears only when it is complete, and only you can
    read it. `quorate restore` makes a folder or a cluster from it.
    """
    if file.exists():
        raise UsageError(f"{file} exists already: name a new file")
    if not file.parent.is_dir():
        raise UsageError(f"there is no directory {file.parent}")
    if survivor:
        info = _salvage(survivor, file)
    else:
        target = require_store(endpoints)
        with exit_on_service_error(endpoints), progress_on_stderr() as on_progress:
            info = asyncio.run(target.backup(file, timeout, on_progress=on_progress))
    _print(f"{file} has", info, json)


def verify_command(file: BackupFile, json: terminal.Json = False) -> int:
    """Check a backup's checksum, and load it as a restore would. Exit code 1 if that fails."""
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
    folder: Annotated[Path, typer.Argument(metavar="FOLDER", help="The new folder.")] = Path(
        DEFAULT_FOLDER
    ),
    hosts: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="HOST…",
            help="Make a cluster with a replica on each host, this machine first.",
            show_default=False,
        ),
    ] = None,
    protocol: Annotated[
        Protocol, typer.Option(help="That of the new cluster. pbft needs four hosts or more.")
    ] = "multi_paxos",
    insecure: Insecure = False,
) -> None:
    """Make a new folder from a backup; with hosts, a new cluster, as `quorate grow` does.

    Locks and members of groups are not restored. Stop the former cluster first: the new one does
    not know who holds its locks.
    """
    endpoints = split_endpoints(" ".join(hosts)) if hosts else []
    if protocol == "pbft":
        return _restore_pbft(file, folder, endpoints, insecure)
    replicas_on(endpoints)  # fails before anything is made
    with progress_on_stderr() as on_progress:
        info = asyncio.run(restore(file, folder, on_progress=on_progress))
    _print(f"{folder} has", info)
    if hosts:
        grow_command(folder, hosts, insecure)


def _restore_pbft(file: Path, folder: Path, hosts: list[str], insecure: bool) -> None:
    with progress_on_stderr() as on_progress:
        restoring = restore_pbft(file, folder, hosts, insecure=insecure, on_progress=on_progress)
        info, connection = asyncio.run(restoring)
    _print(f"{folder} has", info)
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
    """Make all later fencing tokens higher than TOKEN, by a margin of a billion.

    Use this if fences refuse every new holder after a restore. Present holders keep their tokens
    until they acquire their locks again. Tokens never fall, so it is safe to repeat this.
    """

    async def write() -> None:
        async with ClientCore(endpoints, timeout) as store:
            await store.write(RaiseTokens(token))

    require_store(endpoints)
    with exit_on_service_error(endpoints):
        asyncio.run(write())
    print(f"from now on, tokens are higher than {token}")


def _print(subject: str, info: BackupInfo, json: bool = False) -> None:
    if json:
        terminal.print_json(info)
        return
    keys = "1 key" if info.keys == 1 else f"{info.keys:,} keys"
    made = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(info.created))
    print(f"{subject} {keys}, as of revision {info.revision} ({info.cluster}, {made})")


def _salvage(directories: list[Path], file: Path) -> BackupInfo:
    """Save the data on the last disks, and warn of what it may lack."""
    found = salvage(directories, file.with_name(f".{file.name}.{secrets.token_hex(4)}.logs"))
    terminal.warn(
        "Later writes that only the lost replicas had are missing. Writes that were never "
        "acknowledged may be included."
    )
    for problem in found.damage:
        terminal.warn(f"{problem}. The backup has everything that could be read.")
    if found.missing:
        terminal.warn(
            f"{found.missing:,} entries within the log are also missing, and with them some later "
            "changes: another disk may have them."
        )
    return save_store(found.store, found.cluster, file)
