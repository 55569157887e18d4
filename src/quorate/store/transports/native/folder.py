"""A local folder, which a background process serves on demand."""

import os
import re
from pathlib import Path
lazy import difflib

from quorate._platform import shell
from quorate._platform.file_locks import DIRECTORY_LOCK_FILE
from quorate.errors import UsageError
from quorate.store.api import folder_layout, messages
from quorate.store.api.published_revision import StoreRevision, read_revision
from quorate.store.config.default_folder import NAME
from quorate.store.config.files import CLUSTER_FILE, CONNECTION_FILE
from quorate.store.transports.native.folder_search import FolderSearch
from quorate.store.transports.native.target import NativeTarget

FILES_OF_A_NEW_FOLDER = {
    ".gitignore",
    "lost+found",
    DIRECTORY_LOCK_FILE,
    folder_layout.LOCK_FILE,
    folder_layout.LOG_FILE,
    folder_layout.REVISION_FILE,
    folder_layout.SOCKET,
    folder_layout.HEALTH_SOCKET,
}
"""What a folder may contain before its store is created."""
FILE_NAME = re.compile(
    r"(^|[\W_])(conn(ection)?|string|credentials?|secrets?|token|url|dsn)$|\.(env|conf|cfg|ini|txt)$",
    re.IGNORECASE,
)
"""Matches a name whose last word or extension is that of a file with a connection string."""
SETTINGS_DIRECTORIES = {"etc", "secrets", ".secrets", "credentials"}
"""Directories that hold files with settings, and no data."""


class Folder(NativeTarget):
    """A store with a single replica, which the first client to connect starts."""

    @property
    def path(self) -> str:
        """The path of the folder."""
        return self.endpoints[0]

    def connector(self) -> FolderSearch:
        self._pin.loss_notice.cause = f"the folder {self.path} was deleted or replaced"
        return FolderSearch(self._addresses, self._pin)

    def published_revision(self) -> StoreRevision | None:
        return read_revision(self.path + os.sep + folder_layout.REVISION_FILE)

    def check_client(self) -> None:
        # QUORATE=/etc/quorate/connection names a file, which was not copied to hosts A and B. If
        # each of them created a store at that path, both would acquire the same lock at once.
        path = Path(self.path)
        if path.name == CONNECTION_FILE or path.suffix == ".quorate":  # as in the guides
            # An empty directory is not consent: Docker creates one if a file to mount is missing.
            if not self.exists():
                problem = "is a directory" if path.is_dir() else "does not exist"
                raise UsageError(
                    f"{path} must be a file that contains a connection string, but it {problem}; "
                    "copy the file there, or check its mount. A new folder needs another name"
                )
        elif not os.path.lexists(path) and (file := _file_meant_by(path)):
            raise UsageError(
                f"{path} does not exist; did you mean a connection string in the file {file}? To "
                f"create a store for this machine instead, run `mkdir {shell.quote(self.path)}`"
            )

    def exists(self, *, may_create: bool = False) -> bool:
        try:
            names = os.listdir(self.path)
        except FileNotFoundError:
            return may_create
        except OSError:  # the user may have permission to use the folder, but not to list it
            return True
        names = [name for name in names if not name.startswith(folder_layout.MARKER_PREFIX)]
        if may_create and FILES_OF_A_NEW_FOLDER.issuperset(names):
            return True
        return any(
            name == CLUSTER_FILE or name.startswith(folder_layout.DATA_PREFIX) for name in names
        )

    def explain_absence(self, given: str) -> str:
        problem = "no store found in" if os.path.exists(self.name) else "no such folder:"
        return (
            f"{problem} {given}; the first program that uses a store creates it. If one has run, "
            "change to its project, or put the store's full path or URL in QUORATE or --endpoints"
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


def _file_meant_by(path: Path) -> Path | None:
    """Return the connection file that a missing path names, or None if it names a new folder."""
    beside = path.parent / CONNECTION_FILE
    if os.path.isfile(beside) and difflib.get_close_matches(path.name, [beside.name], cutoff=0.7):
        return beside
    in_settings = not SETTINGS_DIRECTORIES.isdisjoint(path.parent.parts[-2:])
    return path if path.name != NAME and (in_settings or FILE_NAME.search(path.name)) else None
