"""Changes the files below a directory without following any link below that directory.

Whoever can write to the tree can replace any part of a path with a symbolic link, at any moment.
A process with more permissions, such as root, would then move or delete files elsewhere on that
user's behalf. So each operation opens one directory after another, and works relative to the last.
"""

import contextlib
import errno
import os
import shutil
import stat
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from quorate._platform import files

USES_DESCRIPTORS = sys.platform != "win32"
"""Without descriptors of directories, a link is noticed only if it exists before the operation."""
_NO_FOLLOW = getattr(os, "O_NOFOLLOW", 0)
_NO_BLOCK = getattr(os, "O_NONBLOCK", 0)  # opening a named pipe would otherwise wait forever
_DIRECTORY = os.O_RDONLY | getattr(os, "O_DIRECTORY", 0)
_JUNCTION = 0xA0000003  # IO_REPARSE_TAG_MOUNT_POINT


def is_directory(status: os.stat_result) -> bool:
    """Check whether a status is that of a directory, and not of a link to one."""
    return stat.S_ISDIR(status.st_mode) and not _is_link(status)


def _is_link(status: os.stat_result) -> bool:
    return stat.S_ISLNK(status.st_mode) or getattr(status, "st_reparse_tag", 0) == _JUNCTION


class ConfinedTree:
    """A directory and all below it. Paths begin with `root`. Each method may raise OSError.

    Args:
        root: The absolute path of the directory.
        open_root: Opens `root`, and decides which links above the tree are followed.
    """

    def __init__(self, root: Path, open_root: files.Opener) -> None:
        self.root = root
        self._open_root = open_root

    def open(self, path: str | Path, flags: int, mode: int = 0o666) -> int:
        """Open a file like `os.open`. Usable as `opener` for `open`."""
        if Path(path) == self.root:
            return self._open_root(self.root, flags)
        with self._locate(Path(path)) as (name, at):
            _reject_link(name, at)
            if not at:
                return files.open_descriptor(name, flags | _NO_FOLLOW, mode)
            return files.open_descriptor(name, flags | _NO_FOLLOW | _NO_BLOCK, mode, **at)

    def status(self, path: Path) -> os.stat_result | None:
        """Return the status of a file or of a link itself, or None if there is none."""
        try:
            with self._locate(path) as (name, at):
                return os.stat(name, follow_symlinks=False, **at)
        except FileNotFoundError:
            return None

    def entries(self, directory: Path) -> dict[str, os.stat_result]:
        """Return the status of each entry of a directory, by its name."""
        entries = {}
        with self._locate(directory / "_") as (_, at):
            for name in os.listdir(at.get("dir_fd", directory)):
                with contextlib.suppress(FileNotFoundError):
                    entries[name] = os.stat(
                        name if at else directory / name, follow_symlinks=False, **at
                    )
        return entries

    def make_directory(self, path: Path, *, exist_ok: bool = False) -> None:
        """Create a directory, whose parent must exist."""
        with self._locate(path) as (name, at):
            try:
                files.create_directory(name, **at)
            except FileExistsError:
                if not exist_ok:
                    raise

    def replace(self, source: Path, target: Path) -> None:
        """Rename a file, a link or a directory atomically. A file at `target` is replaced."""
        with self._locate(source) as (old, old_at), self._locate(target) as (new, new_at):
            if old_at:
                os.rename(old, new, src_dir_fd=old_at["dir_fd"], dst_dir_fd=new_at["dir_fd"])
            else:
                files.replace(source, target)

    def remove_directory(self, path: Path) -> None:
        """Delete an empty directory."""
        self._call(os.rmdir, path)

    def remove(self, path: Path) -> None:
        """Delete a file, a link, or a directory with its content, if it exists."""
        while (status := self.status(path)) is not None:
            with contextlib.suppress(FileNotFoundError):  # another process is deleting it, too
                self._call(shutil.rmtree if is_directory(status) else os.unlink, path)

    def sync(self, *directories: Path) -> None:
        """Return once the names in these directories are durable."""
        for directory in directories:
            files.sync_directory(directory, self.open)

    def _call(self, function: Callable[..., object], path: Path) -> None:
        with self._locate(path) as (name, at):
            function(name, **at)

    @contextlib.contextmanager
    def _locate(self, path: Path) -> Iterator[tuple[str, dict[str, Any]]]:
        """Yield the name and the options with which functions of `os` find a path in the tree."""
        *parents, name = parts = path.relative_to(self.root).parts
        if ".." in parts:
            raise PermissionError(errno.EACCES, f"the path must be within {self.root}", str(path))
        if not USES_DESCRIPTORS:
            for count in range(1, len(parts)):
                _reject_link(str(self.root.joinpath(*parts[:count])), {})
            yield str(path), {}
            return
        current = self._open_root(self.root, _DIRECTORY)
        try:
            for parent in parents:
                _reject_link(parent, {"dir_fd": current})
                above, current = current, os.open(parent, _DIRECTORY | _NO_FOLLOW, dir_fd=current)
                os.close(above)
            yield name, {"dir_fd": current}
        except OSError as error:
            error.filename = error.filename and str(path)  # the whole path, and not one part
            raise
        finally:
            os.close(current)


def _reject_link(name: str, at: dict[str, Any]) -> None:
    """Raise PermissionError for a link. O_NOFOLLOW closes the race, but its error is obscure."""
    with contextlib.suppress(FileNotFoundError):
        if _is_link(os.stat(name, follow_symlinks=False, **at)):
            raise PermissionError(errno.EACCES, f"{name} is a link, which is not followed", name)
