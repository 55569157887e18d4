"""Creates a new store from a backup."""

from __future__ import annotations

import contextlib
import secrets
import shutil
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

from msgspec.structs import replace

from quorate._util.files import check_links, temporary_beside, write_file
from quorate._util.progress import OnProgress, no_progress
from quorate.errors import StorageError, UsageError
from quorate.protocols.multi_paxos import Snapshot
from quorate.protocols.reconfigurable_paxos import Member, Members, Replica, value_of
from quorate.runtime.disk import Disk
from quorate.runtime.wal import Wal
from quorate.service.admin.backup_file import BackupInfo, read_backup
from quorate.service.admin.cluster_init import init_cluster, replicas_on
from quorate.service.api.auth_tokens import token_id
from quorate.service.api.folder_layout import LOCK_FILE
from quorate.service.api.messages import RevokeToken
from quorate.service.config import Config, load_config
from quorate.service.connection_string import ConnectionString
from quorate.service.replication.snapshots import SnapshotStore
from quorate.service.server.folder_daemon import folder_config
from quorate.service.server.replica import initial_state
from quorate.service.store.log_entry import new_origin
from quorate.service.store.state_machine import StateMachine


async def restore(file: Path, folder: Path, *, on_progress: OnProgress = no_progress) -> BackupInfo:
    """Create a folder with the store of a backup. The folder appears only when it is complete.

    Raises:
        UsageError: If the backup is unusable, or the folder exists or cannot be written.
    """
    _check_is_new(folder)
    info, store = read_backup(file, on_progress=on_progress)
    with _staged(folder) as staging:
        write_file(staging / ".gitignore", b"*\n")
        write_file(staging / LOCK_FILE, b"")
        config = folder_config(staging)
        config = replace(config, directory=str(staging / config.directory))
        await write_data_directory(store, config, on_progress=on_progress)
    return info


async def restore_pbft(
    file: Path,
    folder: Path,
    hosts: Sequence[str],
    *,
    insecure: bool = False,
    on_progress: OnProgress = no_progress,
) -> tuple[BackupInfo, ConnectionString]:
    """Create the files of a PBFT cluster that begins with the store of a backup.

    Only the first replica gets the data. Every replica gets its digest, so the others can fetch
    the data without trusting the first.

    Returns:
        The description of the backup, and root's connection string.

    Raises:
        UsageError: If the backup is unusable, there are too few hosts, or the folder exists or
            cannot be written.
    """
    from quorate.protocols.pbft.messages import quorums  # only PBFT needs these
    from quorate.service.replication.pbft.state_tree import tree_of

    _check_is_new(folder)
    names = tuple(replicas_on(hosts))
    quorums(names)  # raises if they are too few
    info, store = read_backup(file, on_progress=on_progress)
    store.detach_from_original(new_origin())
    store.set_clock(int(1000 * time.time()))  # PBFT's agreed clock follows wall-clock time
    store.slot = 0
    store.members = b""
    # Revoke the old cluster's root token now. The new token replaces it only on first use, and
    # until then anyone with the old connection string would be root in the new cluster.
    if store.users.root_hashes:
        store.users.apply(RevokeToken(token_id(store.users.root_hashes[-1])))
    with store.snapshot() as snapshot:
        digest = tree_of(*snapshot).digest.hex()
    with _staged(folder) as staging:
        connection = init_cluster(
            staging, hosts, insecure=insecure, protocol="pbft", first_state=digest
        )
        directory = Path(load_config(staging / f"{names[0]}.toml").directory)
        directory.mkdir(mode=0o700)
        await SnapshotStore(directory).save(store, urgent=lambda: True, on_progress=on_progress)
    return info, connection


def _check_is_new(folder: Path) -> None:
    if folder.exists():
        raise UsageError(
            f"{folder} already exists; choose a new folder, or stop the programs that use this one "
            "and move it away"
        )


@contextlib.contextmanager
def _staged(folder: Path) -> Iterator[Path]:
    """Yield an empty directory, which becomes `folder` if the block succeeds."""
    staging = temporary_beside(folder)
    try:
        check_links(folder)
        staging.mkdir(mode=0o700)
        yield staging
        Disk().sync_directory(staging)
        staging.rename(folder)
        Disk().sync_directory(folder.parent)
    except (OSError, StorageError) as error:
        cause = error if isinstance(error, OSError) else error.__cause__
        why = cause.strerror if isinstance(cause, OSError) else error
        raise UsageError(f"cannot create {folder}: {why}") from error
    finally:
        shutil.rmtree(staging, ignore_errors=True)


async def write_data_directory(
    store: StateMachine, config: Config, *, on_progress: OnProgress = no_progress
) -> None:
    """Write the files of a replica that is the only member of a new cluster, and has this store.

    Raises:
        OSError: If the snapshot cannot be written.
        StorageError: If the log cannot be written.
    """
    replica = initial_state(config)
    assert isinstance(replica, Replica)
    disk = secrets.token_hex(8)
    store.detach_from_original(new_origin())
    store.members = value_of(Members(1, (Member(config.node, disk, address=replica.address),)))
    # Start at slot 1. At slot 0, a joining member would see nothing to fetch, replay only the new
    # log, and end up without the restored keys.
    store.slot = 1
    restored = replace(
        replica,
        snapshot=Snapshot(store.slot, store.members),
        decided=store.slot,
        disk=disk,
        incarnation=disk,
        # This makes the replica treat its files as a copy, and renew the store id when it first
        # leads. Suppose that folders A and B are restored in that order, but B is used first. If
        # the ids dated from the restores, the fencing tokens would fall when programs moved to A.
        storage="restored",
    )
    directory = Path(config.directory)
    with contextlib.closing(Wal(directory, cluster=config.cluster, initial=replica)) as wal:
        for work in wal.rewrite(restored):
            work()
        if wal.full:  # then the rewrite was skipped
            raise StorageError("the disk is full")
        await SnapshotStore(directory).save(store, urgent=lambda: True, on_progress=on_progress)
