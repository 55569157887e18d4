"""A directory of files as a participant, so that an upload and its row commit together.

The files of a branch form a tree, which moves by renaming:

    .quorate-files/incoming/XID/2026/cat.jpg     written by the application
    .quorate-files/prepared/XID/2026/cat.jpg     after `prepare`
    2026/cat.jpg                                 after `commit`

A file can be renamed away only once. So any number of processes may commit a branch at the same
time, and none needs a lock, with which a paused process could block recovery.
"""

from __future__ import annotations

import contextlib
import os
import re
import secrets
import shutil
import threading
import time
from pathlib import Path
from typing import IO

from quorate._platform import files
from quorate.errors import InvalidType, InvalidValue, UsageError
from quorate.service.sql.two_phase.participant import Participant

STATE_DIRECTORY = ".quorate-files"
ABANDONED_S = 3600.0
"""Seconds without a write after which the files of a branch that is not prepared are deleted."""
DISCARDED = "-discarded"
_NAME_PART = re.compile(r"[^\\:\0]*[^\\:\0. ]")
"""Excludes "..", and the drives, separators and ignored endings of Windows."""


class StagedFiles:
    """The files that one transaction writes to a `FileDirectory`.

    Created by `GlobalTransaction.enlist`.
    """

    def __init__(self, root: Path, tree: Path) -> None:
        self._root = root
        self._tree = tree
        self._names: set[Path] = set()
        self._incomplete_writes = 0
        self._is_sealed = False
        self._lock = threading.Lock()

    def write(self, name: str, content: bytes | IO[bytes]) -> None:
        """Write a file, which appears or replaces its predecessor if the transaction commits.

        This waits for the disk. In a coroutine, call it with `asyncio.to_thread`.

        Args:
            name: The path within the directory, such as "2026/cat.jpg".
            content: The bytes, or a binary file from which they are copied in pieces.

        Raises:
            InvalidValue: If `name` could lead outside the directory on some operating system.
            InvalidType: If `content` is a string.
            UsageError: If the transaction's block has ended.
            OSError: If the file cannot be written. The transaction then cannot commit.
        """
        relative = self._checked(name)
        if isinstance(content, str):
            raise InvalidType("content must be bytes or a binary file, got str; encode it")
        with self._lock:
            if self._is_sealed:
                raise UsageError("write() must be called inside the transaction() block")
            self._incomplete_writes += 1
            # Only the first write creates the tree. If `clean_up` has discarded the first file of
            # a slow transaction, a new tree would commit the second file alone.
            if not self._names:
                _read_identity(self._root)
                self._tree.mkdir()
            self._names.add(relative)
        for parent in reversed(relative.parents[:-1]):
            (self._tree / parent).mkdir(exist_ok=True)
        with (self._tree / relative).open("wb") as file:
            if isinstance(content, bytes | bytearray | memoryview):
                file.write(content)
            else:
                shutil.copyfileobj(content, file)
            file.flush()
            files.sync_data(file.fileno())
        with self._lock:
            self._incomplete_writes -= 1

    def _checked(self, name: str) -> Path:
        if not all(map(_NAME_PART.fullmatch, name.split("/"))):
            raise InvalidValue(
                "name must be a relative path without backslashes or colons, whose parts do not "
                f"end with a dot or a space, got {name!r}"
            )
        first = self._root / name.partition("/")[0]
        if first.resolve().name.casefold() == STATE_DIRECTORY:  # Windows also has short names
            raise InvalidValue(f"name must be outside {STATE_DIRECTORY}, got {name!r}")
        return Path(name)

    def _seal(self) -> bool:
        """Reject further writes, and return whether all earlier ones are complete."""
        with self._lock:
            self._is_sealed = True
            return not self._incomplete_writes


class FileDirectory(Participant[StagedFiles]):
    """A directory in which files appear if and only if their transaction commits.

    This API is provisional. Each file appears whole, but the files of a transaction appear one
    after another. If two transactions commit the same name at once, one or both are aborted.
    Uncommitted files are in the subdirectory `.quorate-files`, which must not be served or edited.

    Args:
        path: The directory, which `Coordinator.install` creates. It must be on one file system.

    Example:
        >>> import quorate.sql
        >>> uploads = quorate.sql.FileDirectory("uploads")
        >>> coordinator = quorate.sql.Coordinator(
        ...     client, participants={"uploads": uploads}, recovery_delay=30
        ... )
        >>> coordinator.install()
        >>> with coordinator, coordinator.transaction() as tx:
        ...     tx.enlist(uploads).write("notes/7.txt", b"paid")
        >>> (uploads.path / "notes/7.txt").read_bytes()
        b'paid'
    """

    def __init__(self, path: str | os.PathLike[str]) -> None:
        self._root = Path(path).absolute()
        self._state = self._root / STATE_DIRECTORY
        self._incoming = self._state / "incoming"
        self._prepared = self._state / "prepared"
        self._active: dict[str, StagedFiles] = {}

    @property
    def path(self) -> Path:
        """The absolute path of the directory."""
        return self._root

    def install(self) -> None:
        if self._state.exists():
            return
        created = [path for path in (self._root, *self._root.parents) if not path.exists()]
        identity = secrets.token_hex(8)
        # A directory cannot replace one that has entries, so concurrent calls agree on one id.
        draft = self._root / f"{STATE_DIRECTORY}-{identity}"
        try:
            for directory in self._incoming, self._prepared:
                (draft / directory.name).mkdir(parents=True)
            files.write_atomically(draft / "id", "id.new", identity.encode(), 0o666, os.open)
            files.replace(draft, self._state)
        except OSError:
            shutil.rmtree(draft, ignore_errors=True)
            if not self._state.exists():
                raise
        _sync(self._root, *(path.parent for path in created))

    def identity(self) -> str:
        return _read_identity(self._root)

    def begin(self, xid: str) -> StagedFiles:
        self._active[xid] = StagedFiles(self._root, self._incoming / xid)
        return self._active[xid]

    def prepare(self, xid: str, changes: StagedFiles) -> None:
        self._active.pop(xid, None)
        # The application may have caught the error of a write, and left half a file behind.
        if not changes._seal():
            raise OSError("a write() has failed, or has not returned yet")
        if not changes._names:
            return
        tree = self._incoming / xid
        _sync(*{tree / parent for name in changes._names for parent in name.parents})
        files.replace(tree, self._prepared / xid)
        _sync(self._prepared, self._incoming)
        # A prepared file reserves its name. Otherwise, transaction 1 could commit its row and die,
        # transaction 2 replace both row and file, and recovery then put the older file beside the
        # newer row. Each branch looks for others only after it has become visible itself, so of
        # two concurrent branches, at least one sees the other.
        others = [self._prepared / other for other in self.recover() if other != xid]
        for name in changes._names:
            for other in others:
                if _reserves(other, name):
                    raise FileExistsError(f"{name} is being written by branch {other.name}")
            self._check_target(self._root / name)

    def commit(self, xid: str) -> None:
        _move_tree(self._prepared / xid, self._root)
        _sync(self._prepared)  # raises if the branch only seemed to be gone, as after an unmount

    def rollback(self, xid: str) -> None:
        if changes := self._active.pop(xid, None):
            changes._seal()
        _discard(self._incoming / xid)
        _delete_tree(self._prepared / xid)

    def recover(self) -> list[str]:
        self.identity()  # explains a directory that is not installed
        return os.listdir(self._prepared)

    def clean_up(self) -> None:
        for tree in self._incoming.iterdir():
            with contextlib.suppress(FileNotFoundError):  # the branch has ended in the meantime
                written = max(path.stat().st_mtime for path in (tree, *tree.rglob("*")))
                if time.time() - written > ABANDONED_S:
                    _discard(tree)

    def _check_target(self, target: Path) -> None:
        """Raise if a file could not be moved to `target`. After the vote, that would be too
        late."""
        if target.is_dir():
            raise IsADirectoryError(f"{target} is a directory")
        parent = next(path for path in target.parents if os.path.lexists(path))
        if not (parent.is_dir() and os.access(parent, os.R_OK | os.W_OK | os.X_OK)):
            raise OSError(f"{parent} must be a directory to which this user may write")
        if parent.stat().st_dev != self._state.stat().st_dev:
            raise OSError(f"{parent} must be on the same file system as {self._state}")


def _read_identity(root: Path) -> str:
    try:
        return (root / STATE_DIRECTORY / "id").read_text("ascii")
    except FileNotFoundError:
        raise UsageError(
            f"{root} has no {STATE_DIRECTORY}; check the path, or call Coordinator.install() once"
        ) from None


def _reserves(tree: Path, name: Path) -> bool:
    """Return whether a branch has this name, or a file where the name needs a directory."""
    return (tree / name).exists() or any((tree / parent).is_file() for parent in name.parents)


def _move_tree(source: Path, target: Path) -> None:
    """Move all files durably, and then remove `source`. Other processes may be doing the same."""
    try:
        with os.scandir(source) as scan:
            entries = [(entry.name, entry.is_dir()) for entry in scan]
    except FileNotFoundError:
        return
    target.mkdir(exist_ok=True)
    for name, is_directory in entries:
        if is_directory:
            _move_tree(source / name, target / name)
        else:
            with contextlib.suppress(FileNotFoundError):
                files.replace(source / name, target / name)
    # Sync even if nothing was left to move, because the process that moved the files may have died
    # before its own sync. Once the tree is gone, the decision may be deleted, and a file that a
    # power failure put back into the tree would be rolled back.
    _sync(target)
    with contextlib.suppress(FileNotFoundError):
        source.rmdir()


def _discard(tree: Path) -> None:
    """Delete a tree that is not prepared, even if its owner is still running."""
    # Rename first. Otherwise the owner could prepare a tree from which some files were deleted.
    discarded = tree.with_name(tree.name.removesuffix(DISCARDED) + DISCARDED)
    if tree != discarded:
        with contextlib.suppress(FileNotFoundError):
            files.replace(tree, discarded)
    _delete_tree(discarded)


def _delete_tree(tree: Path) -> None:
    while tree.exists():
        with contextlib.suppress(FileNotFoundError):  # another process is deleting the same tree
            shutil.rmtree(tree)


def _sync(*directories: Path) -> None:
    for directory in directories:
        files.sync_directory(directory, os.open)
