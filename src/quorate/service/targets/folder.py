"""A local folder, which a background process serves on demand."""

from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING

from quorate._util.progress import OnProgress, no_progress
from quorate.service.api import folder_layout, messages
from quorate.service.config import CLUSTER_FILE
from quorate.service.targets.native import NativeTarget

if TYPE_CHECKING:
    from quorate.service.admin.backup_file import BackupInfo

FILES_OF_A_NEW_FOLDER = {
    ".gitignore",
    "lost+found",
    folder_layout.LOCK_FILE,
    folder_layout.LOG_FILE,
    folder_layout.SOCKET,
    folder_layout.HEALTH_SOCKET,
}
"""What a folder may contain before its store is created."""


class Folder(NativeTarget):
    """A store with a single replica, which the first client to connect starts."""

    @property
    def path(self) -> str:
        """The path of the folder."""
        return self.endpoints[0]

    def exists(self, *, may_create: bool = False) -> bool:
        try:
            names = os.listdir(self.path)
        except FileNotFoundError:
            return may_create
        except OSError:  # the user may have permission to use the folder, but not to list it
            return True
        if may_create and FILES_OF_A_NEW_FOLDER.issuperset(names):
            return True
        return any(
            name == CLUSTER_FILE or name.startswith(folder_layout.DATA_PREFIX) for name in names
        )

    def unavailable_hint(self) -> str:
        return ""

    def title(self, cluster: str) -> str:
        return self.path

    async def start(self, timeout_s: float) -> None:
        transport = self.transport()
        try:
            await transport.read(messages.Info(), timeout_s)
        finally:
            await transport.close()

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        from quorate.service.server.folder_daemon import folder_config

        folder_config(Path(self.path))  # raises UsageError at once if the folder has lost its data
        return await super().backup(file, timeout_s, on_progress=on_progress)
