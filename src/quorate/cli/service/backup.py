"""Backups: `quorate backup`, `verify-backup`, `restore` and `raise-tokens`."""

import asyncio
import contextlib
import os
import secrets
import sys
import time
from pathlib import Path
from typing import Annotated

from quorate._util import terminal
from quorate._util.files import explain_os_errors
from quorate._util.parameters import Argument, Json, Option
from quorate._util.progress_display import progress_on_stderr
from quorate._util.sizes import format_count
from quorate.admin.backups.backup import save_store
from quorate.admin.backups.force_new_cluster import salvage
from quorate.admin.backups.restore import (
    ClusterRestore,
    lock_wait_s,
    restore,
    restore_embedded,
    restore_new_cluster,
)
from quorate.admin.setup.cluster_init import init_embedded
from quorate.admin.store_admin import admin_of
from quorate.cli.conflicts import reject_together
from quorate.cli.service.databases import read_url
from quorate.cli.service.failures import exit_on_service_error
from quorate.cli.service.init import Insecure, print_embedded, print_next_steps, print_replicas
from quorate.cli.service.options import (
    Endpoints,
    ProtocolName,
    Timeout,
    protocol_named,
    require_store,
)
from quorate.cli.units import time_option
from quorate.errors import UsageError
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.messages import RaiseTokens
from quorate.store.config.addresses import URL, redact
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.default_folder import check_default_folder, default_folder
from quorate.store.config.files import CLUSTER_FILE, Protocol
from quorate.store.config.location import split_endpoints
from quorate.store.state.backup_file import BackupInfo, read_backup, source_of
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.folder import Folder
from quorate.store.transports.postgres.target import PostgresDatabase

DATED_NAME = "quorate-%Y%m%dT%H%M%SZ.backup"
DATED_PATTERN = "quorate-????????T??????Z.backup"
ONLY_THE_STORE = """\
Only the store is restored. If your programs keep related data in a database,
first restore that to the same moment, or correct the store from it.
Otherwise, they can repeat work, such as selling a paid seat again."""
BackupFile = Annotated[Path, Argument(metavar="FILE", help="The backup file.")]


def backup_command(
    file: Annotated[
        Path,
        Argument(
            metavar="FILE",
            help="The backup file to create. If you pass a directory, the file is created there, "
            "with the time in its name.",
        ),
    ],
    endpoints: Endpoints = "",
    survivor: Annotated[
        list[Path] | None,
        Option(
            metavar="DIRECTORY",
            help="Read the data directory of a stopped replica instead of a running store. Use "
            "this if a majority of the disks is permanently lost. Can be repeated.",
        ),
    ] = None,
    retire: Annotated[
        bool,
        Option(
            "--retire",
            help="Close the store permanently before the backup, so that you can move its data. "
            "Programs that still use the store get an error. The command fails if a lock is "
            "held.",
        ),
    ] = False,
    partial: Annotated[
        bool,
        Option(
            "--partial",
            help="If the log of a store in PostgreSQL is damaged, save the store as it was before "
            "the first entry that cannot be decoded. All later writes are left out.",
        ),
    ] = False,
    keep: Annotated[
        int | None,
        Option(
            min=1,
            metavar="COUNT",
            help="When backing up to a directory, keep only this many backups. After a successful "
            "backup, the command deletes the older files that it has named there, if they are "
            "backups of the same store.",
            show_default="all",
        ),
    ] = None,
    timeout: Timeout = 60.0,
    json: Json = False,
) -> None:
    """Save a consistent snapshot of a store to a checksummed file.

    The store keeps serving requests during the backup. The file is created atomically, and is
    readable only by its owner. Use `quorate restore` to create a folder, a store in PostgreSQL or a
    cluster from it.
    """
    if file.is_dir():
        file /= time.strftime(DATED_NAME, time.gmtime())
    elif keep is not None:
        raise UsageError(f"--keep requires an existing directory, got {file}")

    if file.exists():
        raise UsageError(f"{file} already exists; choose another file name")
    if not file.parent.is_dir():
        raise UsageError(f"no such directory: {file.parent}")
    if not os.access(file.parent, os.W_OK):  # find out before the store is retired
        raise UsageError(f"cannot write the backup to {file.parent}: permission denied")
    reject_together("--retire", "--survivor", "it needs a running store")
    reject_together("--partial", "--survivor --retire")

    if survivor:
        info = _salvage(survivor, file)
    else:
        admin = admin_of(require_store(endpoints))
        with exit_on_service_error(endpoints), progress_on_stderr() as on_progress:
            if retire:
                asyncio.run(admin.retire(timeout))
            if partial:
                info = asyncio.run(admin.partial_backup(file))
            else:
                info = asyncio.run(admin.backup(file, timeout, on_progress=on_progress))

    _print(f"{file} has", info, json)
    if keep is not None:
        _delete_older(file, keep)
    if retire and not json:
        print("The store is retired. Create its successor with `quorate restore`.")


def _delete_older(latest: Path, keep: int) -> None:
    """Delete the oldest backups of the same store beside `latest`, so that at most `keep` remain.

    `latest` is always kept, even if a wrong clock has given it an older name than the others.
    """
    others = sorted(set(latest.parent.glob(DATED_PATTERN)) - {latest}, reverse=True)
    # Staging is restored from a backup of production, and its hourly job writes to the same
    # directory. The stores share their name and lineage, so only the id keeps staging from deleting
    # production's backups. A copy made by `pg_dump` has even the same id at first, but another URL.
    source = source_of(latest)
    own = [file for file in others if source is not None and source_of(file) == source]
    if skipped := len(others) - len(own):
        print(
            f"--keep ignores {skipped:,} of the backups in {latest.parent}: those that are of "
            "another store, predate a restore or a failover of PostgreSQL, or cannot be read",
            file=sys.stderr,
        )
    with explain_os_errors(f"cannot delete old backups in {latest.parent}"):
        for file in own[keep - 1 :]:
            file.unlink()


def verify_command(file: BackupFile, json: Json = False) -> int:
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
        str | None,
        Argument(
            metavar="FOLDER|URL",
            help="The directory of `quorate init`, a new folder, or the URL of a PostgreSQL "
            "database. Use env:VARIABLE to read the URL from the environment, which keeps the "
            "password out of the process list. Default: the folder or database that $QUORATE "
            "names, or else the project's .quorate.",
        ),
    ] = None,
    hosts: Annotated[
        list[str] | None,
        Argument(
            metavar="HOST…",
            help="Create a new cluster with one replica per host, as `quorate init` does.",
        ),
    ] = None,
    protocol: Annotated[
        ProtocolName, Option(help="The new cluster's protocol. pbft requires at least 4 hosts.")
    ] = "multi_paxos",
    insecure: Insecure = False,
    embedded: Annotated[
        bool,
        Option(
            "--embedded",
            help="Create an embedded cluster, and print its connection string. List the hosts "
            "without a folder, and run the command on one of them.",
        ),
    ] = False,
    directory: Annotated[
        Path | None,
        Option(
            "--dir",
            help="With --embedded, the absolute path below which each host keeps its data.",
            show_default="~/.local/state/quorate",
        ),
    ] = None,
    wait: Annotated[
        float | None,
        time_option(
            "For the same cluster: the longest TTL of the programs' locks. The command waits that "
            "long, so that no lock gets two holders.",
            show_default="60s, or the longest in the backup",
        ),
    ] = None,
    without: Annotated[
        list[str] | None,
        Option(
            metavar="NODE",
            help="When restoring the same cluster, remove a replica whose host is gone. Can be "
            "repeated.",
        ),
    ] = None,
) -> None:
    """Restore a backup: to the same cluster, a new cluster, a new folder or PostgreSQL.

    If you pass the directory that `quorate init` created, the command restores the same cluster.
    The cluster keeps its name, certificates, users and settings, and running programs continue with
    their connection strings. Stop the replicas first, and copy their new files to them afterwards.

    Otherwise, the command creates a new store. It never overwrites an existing store. Stop the old
    store first, or make the backup with --retire, because the new store does not know which locks
    the old store grants.

    Locks and group memberships are not restored. Neither are your own tables, even if they are in
    the store's database. If they refer to data in the store, restore them to the same moment before
    your programs use the restored store.
    """
    protocol = protocol_named(protocol)
    if directory is not None and not embedded:
        raise UsageError("--dir requires --embedded; otherwise, pass the folder as an argument")
    if destination is None:
        if embedded:
            raise UsageError("--embedded requires the hosts; list them after the backup file")
        destination = _default_destination()
    folder = Path(destination)
    if not hosts and not embedded and (folder / CLUSTER_FILE).exists():
        if insecure or protocol != "multi_paxos":
            raise UsageError(
                f"--protocol and --insecure are for a new cluster, but {folder} has its settings"
            )
        return _restore_same_cluster(file, folder, without or [], wait)
    if without or wait is not None:
        raise UsageError(
            "--wait and --without require the directory of `quorate init`, and no hosts; got "
            f"{redact(destination)}"
        )

    if embedded:
        terminal.keep_stdout_private()
        hosts = split_endpoints(" ".join([destination, *(hosts or [])]))
        connection = init_embedded(hosts, directory=directory, insecure=insecure, protocol=protocol)
        return _restore_embedded(file, connection)
    if URL.match(destination) or destination.startswith("env:"):  # a typo must not become a folder
        if hosts or protocol != "multi_paxos":
            raise UsageError("hosts and --protocol are for a cluster; pass a folder, not a URL")
        return _restore_to_url(file, read_url(destination))
    if hosts or protocol != "multi_paxos":
        return _restore_new_cluster(file, folder, hosts or [], protocol, insecure)

    with progress_on_stderr() as on_progress:
        info = asyncio.run(restore(file, folder, on_progress=on_progress))
    _print_restored(folder, info)


def _default_destination() -> str:
    """Return the argument for the store that programs use here, or raise UsageError."""
    # After a restore to any other place, the programs would find no store, and create an empty one.
    if "QUORATE" not in os.environ:
        check_default_folder()
        return default_folder()
    target = find_target(None)
    if isinstance(target, PostgresDatabase):
        return "env:QUORATE"
    if isinstance(target, Folder):
        target.check_client()
        return target.path
    raise UsageError(
        f"QUORATE names the cluster {target.name}, so pass a destination: `quorate restore FILE "
        "DIRECTORY` with the directory of `quorate init`, or see `quorate restore --help`"
    )


def _restore_same_cluster(
    file: Path, directory: Path, without: list[str], wait_s: float | None
) -> None:
    cluster = ClusterRestore(directory, without)
    with progress_on_stderr() as on_progress:
        info, store = read_backup(file, on_progress=on_progress)
    cluster.check_backup(file, info)
    with exit_on_service_error(str(directory)):
        asyncio.run(cluster.check_is_stopped())

    # A program renews a lock of 60 s just before all replicas fail, and may rely on it for a
    # minute without hearing from anybody. The restored cluster does not know that lock, so it must
    # not be able to start, and grant the lock to another program, until that minute has passed.
    if wait_s := lock_wait_s(info, store) if wait_s is None else wait_s:
        terminal.warn(f"Waiting {wait_s:g} s for the programs' locks to expire; see --wait.")
        time.sleep(wait_s)
        with exit_on_service_error(str(directory)):
            asyncio.run(cluster.check_is_stopped())

    cluster.write(store)
    _print(f"{directory} has", info)
    print(_where_the_data_is(cluster.restore_file))
    print_replicas(directory)
    print("Programs keep their connection strings.")
    print("Make sure that no old replica still runs where this machine cannot reach it.")
    if not info.retired:
        print(ONLY_THE_STORE)


def _restore_new_cluster(
    file: Path, folder: Path, hosts: list[str], protocol: Protocol, insecure: bool
) -> None:
    endpoints = split_endpoints(" ".join(hosts)) if hosts else []
    with progress_on_stderr() as on_progress:
        restoring = restore_new_cluster(
            file, folder, endpoints, protocol=protocol, insecure=insecure, on_progress=on_progress
        )
        info, connection = asyncio.run(restoring)
    _print_restored(folder, info)
    print(_where_the_data_is(ClusterRestore(folder).restore_file))
    print_next_steps(folder, connection, reveal=False)


def _restore_embedded(file: Path, connection: ConnectionString) -> None:
    with progress_on_stderr() as on_progress:
        info, folder = asyncio.run(restore_embedded(file, connection, on_progress=on_progress))
    with contextlib.redirect_stdout(sys.stderr):
        _print_restored(folder, info)
    print_embedded(connection, "The first start needs all hosts. After that, a majority is enough.")


def _where_the_data_is(file: Path) -> str:
    return (
        f"The data is in {file}. Put it next to the data directory of {file.stem}.\n"
        "Once the cluster runs, delete each copy of that file."
    )


def _restore_to_url(file: Path, url: str) -> None:
    target = find_target(url)
    with exit_on_service_error(url), progress_on_stderr() as on_progress:
        info = asyncio.run(admin_of(target).restore(file, on_progress=on_progress))
    _print_restored(target.name, info)


def _print_restored(name: object, info: BackupInfo) -> None:
    _print(f"{name} has", info)
    if not info.retired:
        print("The original was not retired: if both are used, a lock can have two holders.")
        print(ONLY_THE_STORE)


def raise_tokens_command(
    token: Annotated[
        int, Argument(metavar="TOKEN", min=0, help="The highest token that a fence has seen.")
    ],
    endpoints: Endpoints = "",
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
    keys = format_count(info.keys, "key")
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
