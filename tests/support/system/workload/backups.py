"""A client that makes backups and restores them, so that the journal can check their content."""

import asyncio
import shutil
from pathlib import Path

from campaigns.counting import stop_server
from quorate import AsyncClient, Item
from quorate.admin.backups.restore import restore
from quorate.admin.store_admin import admin_of
from quorate.store.api.folder_layout import LOG_FILE
from quorate.store.state.backup_file import read_backup
from quorate.store.transports.kinds import find_target
from support.system.workload.journal import Journal
from support.system.workload.setting import Setting, Violated


class Backups:
    """Writes backups to one file."""

    def __init__(self, setting: Setting, journal: Journal, file: Path, has_folders: bool) -> None:
        self._setting = setting
        self._journal = journal
        self._file = file
        self._has_folders = has_folders

    async def work(self, name: str) -> None:
        """Run a client."""
        await self._setting.repeat(name, self._back_up, self._setting.backup_s)

    async def _back_up(self, _: AsyncClient) -> None:
        acknowledged = self._journal.acknowledged
        info = await admin_of(find_target(self._setting.admin)).backup(
            self._file, self._setting.timeout_s
        )
        if info.revision < acknowledged:
            raise Violated("backup", f"it ends at revision {info.revision}, not {acknowledged}")
        _, store = read_backup(self._file)
        with store.keyspace.cursor() as chunks:
            items = [Item(key, *fields) for chunk in chunks for key, fields in chunk]
        self._journal.read("backup", info.revision, b"", items)
        if self._has_folders and _lasting(await self._restored()) != _lasting(items):
            raise Violated("backup", f"the store that is restored from {self._file} differs")
        self._setting.counts["backups"] += 1

    async def _restored(self) -> list[Item]:
        """The items that are served from a restored folder. Its log is kept next to it."""
        wait_max_s = self._setting.wait_max_s
        folder = self._file.with_name("restored")
        shutil.rmtree(folder, ignore_errors=True)
        await restore(self._file, folder)
        try:
            async with AsyncClient(folder, timeout=wait_max_s) as client:
                return await client.range()
        finally:
            await asyncio.to_thread(stop_server, folder, wait_max_s)
            with folder.with_suffix(".log").open("ab") as log:
                log.write((folder / LOG_FILE).read_bytes())


def _lasting(items: list[Item]) -> list[Item]:
    """The items without a lease. The others may have ended in a restored store."""
    return [item for item in items if not item.lease]
