"""The table that gives each kind of store its procedures, such as status, backup and restore.

These procedures use clients, and clients use targets, so they cannot be methods of a target. Each
method imports its procedure itself: `quorate status` must start quickly, and must work without the
libraries of the other kinds.
"""

import asyncio
import time
from pathlib import Path
from typing import Any

from quorate._util.progress import OnProgress, no_progress
from quorate.admin import status
from quorate.admin.backups.retirement import retire
from quorate.admin.status import StatusTable
from quorate.store.api.errors import (
    IncompatibleVersion,
    OutcomeUnknown,
    RequestFailed,
    StoreRetired,
    Unavailable,
    Unsupported,
)
from quorate.store.api.messages import RaiseFormat
from quorate.store.api.store_format import check_members
from quorate.store.transports.etcd.target import EtcdCluster
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.native.embedded import EmbeddedCluster
from quorate.store.transports.native.folder import Folder
from quorate.store.transports.native.paxos import PaxosCluster
from quorate.store.transports.native.target import NativeTarget
from quorate.store.transports.pbft.target import PbftCluster
from quorate.store.transports.postgres.target import PostgresDatabase
from quorate.store.transports.target import StoreTarget
lazy from quorate.admin.backups.backup import back_up_from_leader, save_store
lazy from quorate.admin.backups.pbft_backup import back_up_pbft
lazy from quorate.admin.doctor import postgres
lazy from quorate.admin.doctor.collect import examine_pbft, examine_replicas
lazy from quorate.admin.doctor.findings import Examination
lazy from quorate.server.folder_daemon import folder_config
lazy from quorate.store.state.backup_file import BackupInfo, read_backup
lazy from quorate.store.transports.postgres.admin import (
    exclude_older_programs,
    install_store,
    load_store,
    try_write,
)

RETRY_S = 0.5


class StoreAdmin[T: StoreTarget]:
    """What an operator can do with one store. A method raises Unsupported unless a kind has it.

    Attributes:
        target: The store.
    """

    def __init__(self, target: T) -> None:
        self.target = target

    async def status(self) -> StatusTable:
        """Query the status of each server."""
        raise self.target.unsupported("`quorate status`")

    async def check_retired(self) -> StoreRetired | None:
        """Return the error with which the store rejects reads, if a read shows that it is retired.

        A kind whose `status` and `examine` see the store's state directly need not implement this.
        """
        return None

    async def examine(self, *, verifies: bool = True) -> Examination:
        """Return the problems of the store. With `verifies`, replicas first verify their files."""
        raise self.target.unsupported("`quorate doctor`")

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        """Save the store at one revision, which includes every write acknowledged before the call.

        Args:
            file: Where to write the backup. The file appears only when it is complete.
            timeout_s: How long to keep starting new attempts. An attempt that makes progress may
                take longer.
            on_progress: Called with the amount saved. Each attempt starts again at 0.

        Raises:
            RequestFailed: If no attempt received a complete snapshot.
            UsageError: If a folder has lost its data, or the file cannot be written.
        """
        raise self.target.unsupported("`quorate backup`")

    async def partial_backup(self, file: Path) -> BackupInfo:
        """Save the store as it was before an entry of its log that cannot be decoded."""
        raise Unsupported(f"--partial requires a store in PostgreSQL, got {self.target.name}")

    async def restore(self, file: Path, *, on_progress: OnProgress = no_progress) -> BackupInfo:
        """Create this store from a backup, if it is named by a URL. Folders and clusters are
        created from files instead; see `admin.backups.restore`."""
        raise Unsupported(
            f"cannot restore into {self.target.name}; pass a new folder or a postgresql:// URL"
        )

    async def retire(self, timeout_s: float) -> None:
        """Make the store reject everything but backups, permanently. See `backups.retirement`."""
        raise self.target.unsupported("`quorate backup`")

    async def raise_format(self, format: int, timeout_s: float) -> bool:
        """Raise the store's format permanently. Returns False if it had that or a newer one.

        Raises:
            IncompatibleVersion: If a member cannot apply the format, or is not responding.
        """
        transport = self.target.transport()
        try:
            return (await transport.write(RaiseFormat(format), timeout_s)).succeeded
        finally:
            await transport.close()


class NativeAdmin(StoreAdmin[NativeTarget]):
    """Administers Quorate's own replicas, and trusts each of them."""

    async def status(self) -> StatusTable:
        return await status.cluster_status(self.target)

    async def check_retired(self) -> StoreRetired | None:
        return await status.check_retired(self.target)

    async def examine(self, *, verifies: bool = True) -> Examination:
        return await examine_replicas(self.target.connection_string(), verifies=verifies)

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        return await back_up_from_leader(self.target.connector(), file, timeout_s, on_progress)

    async def retire(self, timeout_s: float) -> None:
        await retire(self.target.transport(), timeout_s)


class FolderAdmin(NativeAdmin):
    """Administers a folder."""

    target: Folder

    async def status(self) -> StatusTable:
        return await status.folder_status(self.target)

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        folder_config(Path(self.target.path))  # raises UsageError at once if its data is lost
        return await super().backup(file, timeout_s, on_progress=on_progress)


class PbftAdmin(NativeAdmin):
    """Administers a Byzantine cluster, by comparing the responses of its replicas."""

    target: PbftCluster

    async def examine(self, *, verifies: bool = True) -> Examination:
        connection = self.target.connection_string()
        if not connection.credentials.operator:  # a local cluster, whose reports are not signed
            return await super().examine(verifies=verifies)
        return await examine_pbft(connection)

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        self.target.check_client()
        return await back_up_pbft(self.target.connector(), file, timeout_s, on_progress)

    async def raise_format(self, format: int, timeout_s: float) -> bool:
        self.target.check_client()
        deadline = time.monotonic() + timeout_s
        # The replicas go by what each has announced in the log. One that is down may have gone
        # back to an older release since, and one that has just started has announced nothing yet.
        replicas = await self.target.replicas()
        silent = {replica.endpoint: 0 for replica in replicas if replica.report is None}
        check_members(
            format, silent | {report.node: report.newest_format for report in reports_in(replicas)}
        )
        while True:
            try:
                return await super().raise_format(format, timeout_s)
            except IncompatibleVersion as error:
                if time.monotonic() + RETRY_S >= deadline:
                    # The replicas' own error would ask for an upgrade that has been done already.
                    raise IncompatibleVersion(
                        f"all members can apply format {format}, but not all have announced that"
                        " through the log yet",
                        "retry, or run `quorate doctor` to find a member that is behind",
                    ) from error
            await asyncio.sleep(RETRY_S)


class PostgresAdmin(StoreAdmin[PostgresDatabase]):
    """Administers a store in PostgreSQL."""

    def __init__(self, target: PostgresDatabase) -> None:
        target.check_client()  # each procedure needs the driver
        super().__init__(target)

    async def status(self) -> StatusTable:
        return await status.database_status(self.target.url)

    async def examine(self, *, verifies: bool = True) -> Examination:
        try:
            await try_write(self.target.url)
            survey = await postgres.survey_database(self.target.url)
        except RequestFailed as error:
            return Examination([postgres.diagnose_failure(error)], is_available=False)
        findings = list(postgres.diagnose_database(survey))
        table = status.database_table(survey)
        servers = [dict(zip(table.headings, row, strict=True)) for row in table.rows]
        return Examination(findings, not survey.is_retired, servers=servers)

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        deadline = time.monotonic() + timeout_s
        while True:
            try:
                return save_store(await load_store(self.target.url), self.target.name, file)
            except Unavailable:
                if time.monotonic() + RETRY_S >= deadline:
                    raise
            await asyncio.sleep(RETRY_S)

    async def partial_backup(self, file: Path) -> BackupInfo:
        return save_store(await load_store(self.target.url, partial=True), self.target.name, file)

    async def restore(self, file: Path, *, on_progress: OnProgress = no_progress) -> BackupInfo:
        info, store = read_backup(file, on_progress=on_progress)
        await install_store(self.target.url, store)
        return info

    async def retire(self, timeout_s: float) -> None:
        await retire(self.target.transport(), timeout_s)

    async def raise_format(self, format: int, timeout_s: float) -> bool:
        await exclude_older_programs(self.target.url, format)
        try:
            return await super().raise_format(format, timeout_s)
        except RequestFailed as error:  # which would mean that nothing has changed
            raise OutcomeUnknown(
                f"older programs are excluded now, but the rest has failed ({error}); run the "
                "command again"
            ) from error


class EtcdAdmin(StoreAdmin[EtcdCluster]):
    """Reports the status of etcd, which has its own tools for everything else."""

    async def status(self) -> StatusTable:
        self.target.check_client()
        return await status.etcd_status(self.target.url)

    async def examine(self, *, verifies: bool = True) -> Examination:
        self.target.check_client()
        return Examination([], is_available=True, covers_store=False)

    async def raise_format(self, format: int, timeout_s: float) -> bool:
        raise self.target.unsupported("`quorate raise-format`")


ADMINS: dict[type[StoreTarget], type[StoreAdmin[Any]]] = {
    Folder: FolderAdmin,
    PaxosCluster: NativeAdmin,
    EmbeddedCluster: NativeAdmin,
    PbftCluster: PbftAdmin,
    PostgresDatabase: PostgresAdmin,
    EtcdCluster: EtcdAdmin,
}


def admin_of(target: StoreTarget) -> StoreAdmin[StoreTarget]:
    """Return the administrative procedures of a store."""
    return ADMINS.get(type(target), StoreAdmin)(target)
