"""Restores a backup: to a new folder, to a new cluster, or to the cluster that it came from."""

import contextlib
import os
import shutil
import time
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path

from msgspec.structs import replace

from quorate._platform.files import make_private_directory
from quorate._util.files import (
    check_links,
    explain_os_errors,
    temporary_beside,
    write_file,
)
from quorate._util.progress import OnProgress, no_progress
from quorate.admin.backups.backup import save_store
from quorate.admin.setup.cluster_init import init_cluster
from quorate.errors import StorageError, UsageError
from quorate.runtime.disk import Disk
from quorate.server.data_directory import write_data_directory
from quorate.server.embedded_replica import replica_config
from quorate.server.folder_daemon import folder_config
from quorate.store.api.auth_tokens import token_id
from quorate.store.api.errors import Unavailable
from quorate.store.api.folder_layout import LOCK_FILE
from quorate.store.api.key_layout import LEASED_PREFIXES
from quorate.store.api.messages import RevokeToken
from quorate.store.api.pbft import size_limits
from quorate.store.api.values import prefix_end
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.embedded import own_nodes, prepare_folder
from quorate.store.config.files import (
    CLUSTER_FILE,
    RESTORE_SUFFIX,
    Config,
    Protocol,
    load_members,
    read_config,
    save_config,
)
from quorate.store.config.location import resolve
from quorate.store.state.backup_file import BackupInfo, read_backup
from quorate.store.state.cursor import LEASE, VALUE
from quorate.store.state.log_entry import new_origin
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in
lazy from quorate.admin.credentials.pbft_rekey import OperatorFiles
lazy from quorate.store.api.pbft.credentials import replica_group

LOCK_WAIT_MIN_S = 60.0
"""The TTL that is assumed for locks that were acquired after the backup was taken."""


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
        await write_data_directory(store, folder_config(staging), on_progress=on_progress)
    return info


async def restore_new_cluster(
    file: Path,
    folder: Path,
    hosts: Sequence[str],
    *,
    protocol: Protocol = "multi_paxos",
    insecure: bool = False,
    on_progress: OnProgress = no_progress,
) -> tuple[BackupInfo, ConnectionString]:
    """Create the files of a cluster with new credentials, which begins with the store of a backup.

    Returns:
        The description of the backup, and root's connection string.

    Raises:
        UsageError: If the backup or the hosts are unusable, or the folder exists or cannot be
            written. The folder appears only when it is complete.
    """
    _check_is_new(folder)
    with _staged(folder) as staging:
        init_cluster(staging, hosts, insecure=insecure, protocol=protocol)
        cluster = ClusterRestore(staging)
        info, store = read_backup(file, on_progress=on_progress)
        cluster.write(store)
        return info, resolve(staging)


async def restore_embedded(
    file: Path, connection: ConnectionString, *, on_progress: OnProgress = no_progress
) -> tuple[BackupInfo, Path]:
    """Give this machine's replica of a new embedded cluster the store of a backup.

    Returns:
        The description of the backup, and the replica's folder.

    Raises:
        UsageError: If the backup is unusable, this machine is none of the hosts, or the folder
            cannot be written.
    """
    node = own_nodes(connection)[0]
    folder = prepare_folder(connection, node)
    info, store = read_backup(file, on_progress=on_progress)

    with _staged(folder) as staging:
        config = replica_config(connection, node, staging)
        _revoke_former_root(store, config)
        await write_data_directory(store, config, on_progress=on_progress)
    return info, folder


class ClusterRestore:
    """Begins a new generation of a cluster, in the directory that `quorate init` has written.

    Args:
        directory: The directory. Only `write` changes it.
        without: The replicas to remove from the cluster.

    Attributes:
        members: The configuration of the cluster, without those replicas.

    Raises:
        UsageError: If a file is missing or invalid, or `without` names the wrong replicas.
    """

    def __init__(self, directory: Path, without: Collection[str] = ()) -> None:
        self._directory = directory
        self._former = former = load_members(directory / CLUSTER_FILE)
        replicas = {
            node: replica for node, replica in former.replicas.items() if node not in without
        }
        if not replicas or not former.replicas.keys() >= set(without):
            raise UsageError(
                f"--without must name some but not all of {', '.join(former.replicas)}, "
                f"got {', '.join(without)}"
            )
        self.members = replace(former, replicas=replicas)
        if missing := [node for node in replicas if not (directory / f"{node}.toml").exists()]:
            node = missing[0]
            raise UsageError(
                f"{directory / CLUSTER_FILE} lists {node}, but {directory / node}.toml is missing. "
                f"If {node} is no longer a member, pass --without {node}; otherwise copy that file "
                "from its host"
            )
        self._configs = [read_config(directory / f"{node}.toml") for node in replicas]
        for node, config in zip(replicas, self._configs, strict=True):
            if (config.cluster, config.node) != (former.cluster, node):
                raise UsageError(
                    f"{directory / node}.toml must be the file of {node} in {former.cluster}, got "
                    f"that of {config.node} in {config.cluster}"
                )
        self._operator = None
        if former.protocol == "pbft":
            replica_group(self.members)  # raises if there are too few
            self._operator = OperatorFiles(directory)
        if not os.access(directory, os.W_OK):
            raise UsageError(f"cannot write to {directory}: permission denied")

    @property
    def restore_file(self) -> Path:
        """The file that has the data for the first replica."""
        return self._directory / (min(self.members.replicas) + RESTORE_SUFFIX)

    def check_backup(self, file: Path, info: BackupInfo) -> None:
        """Raise UsageError unless a backup is of this cluster."""
        if info.cluster != self.members.cluster:
            raise UsageError(
                f"{file} must be a backup of {self.members.cluster}, got one of {info.cluster}; to "
                "create a new cluster from it, pass a new folder and the hosts"
            )

    async def check_is_stopped(self) -> None:
        """Raise UsageError if so many replicas respond that they could still grant locks."""
        try:
            statuses = await find_target(resolve(self._directory)).replicas()
        except Unavailable:  # under PBFT, no replica has sent the signed config
            return
        # A replica that rejects root's token is running, too.
        running = {status.endpoint for status in statuses if status.report or status.rejection}
        leads = self._operator is None and any(report.leads for report in reports_in(statuses))
        if leads or 2 * len(running) > len(self._former.replicas):
            raise UsageError(
                f"replicas are still running at {', '.join(sorted(running))}; "
                "stop them first, or restore to a new folder. Nothing was changed"
            )

    def write(self, store: StateMachine) -> None:
        """Write the store and the replicas' settings. Raises UsageError; then call it again."""
        if self._operator is not None:
            _check_fits_pbft(store)
        # A counter would repeat if two copies of the directory were restored one after the other,
        # and the replicas of the first restore could then join those of the second.
        generation = max(int(time.time()), self._former.generation + 1)
        members = replace(self.members, generation=generation)
        store.detach_from_original(new_origin())
        store.slot = 0
        store.members = b""
        _revoke_former_root(store, self._configs[0])
        if self._operator is not None:
            store.set_clock(int(1000 * time.time()))  # PBFT's agreed clock follows wall-clock time
        save_store(store, members.instance, self.restore_file)
        if self._operator is not None:
            self._operator.begin_generation(members, store)
            return
        with explain_os_errors(f"cannot write to {self._directory}"):
            for config in self._configs:
                new = replace(config, generation=generation, replicas=members.replicas)
                save_config(new, self._directory / f"{config.node}.toml")
            save_config(members, self._directory / CLUSTER_FILE)


def lock_wait_s(info: BackupInfo, store: StateMachine) -> float:
    """Return how long programs may rely on their locks after the backed-up store has stopped."""
    if info.retired:  # no lock was held then, and none has been granted since
        return 0.0
    held = (
        item
        for prefix in LEASED_PREFIXES
        for _, item in store.keyspace.items(prefix, prefix_end(prefix))
    )
    return max([LOCK_WAIT_MIN_S, *(store.leases[item[LEASE]].ttl_ms / 1000 for item in held)])


def _revoke_former_root(store: StateMachine, config: Config) -> None:
    # The token in the settings replaces a former token of root only on first use, and until then
    # anyone with the former connection string would be root.
    known = store.users.root_hashes
    if known and config.auth is not None and config.auth.root_token_hash not in known:
        store.users.apply(RevokeToken(token_id(known[-1])))


def _check_fits_pbft(store: StateMachine) -> None:
    for key, item in store.keyspace.items():
        if len(item[VALUE]) > size_limits.VALUE_BYTES_MAX:
            raise UsageError(
                f"values in a Byzantine cluster must be at most {size_limits.VALUE_BYTES_MAX} "
                f"bytes long, but the key {key[:80]!r} has {len(item[VALUE])}; shorten or delete "
                "it, and make a new backup"
            )


def _check_is_new(folder: Path) -> None:
    if folder.exists():
        raise UsageError(
            f"the folder {folder} already exists; choose a new one, or stop the programs that use "
            "it and move it away"
        )


@contextlib.contextmanager
def _staged(folder: Path) -> Iterator[Path]:
    """Yield an empty directory, which becomes `folder` if the block succeeds."""
    staging = temporary_beside(folder)
    try:
        check_links(folder)
        make_private_directory(staging)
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
