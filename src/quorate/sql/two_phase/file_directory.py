"""A directory of files as a participant, so that an upload and its row commit together.

The files of a branch form a tree, which moves by renaming:

    .quorate-files/incoming/XID/2026/cat.jpg     written by the application
    .quorate-files/prepared/XID/2026/cat.jpg     after `prepare`
    .quorate-files/prepared/XID/.quorate-files   an empty directory, once `commit` has begun
    2026/cat.jpg                                 after `commit`

A file can be renamed away only once. So any number of processes may commit a branch at the same
time, and none needs a lock, with which a paused process could block recovery.
"""

import contextlib
import os
import re
import secrets
import shutil
import stat
import threading
import time
from pathlib import Path
from typing import IO

from quorate._platform import files
from quorate._platform.confined_tree import ConfinedTree, is_directory
from quorate._platform.processes import user_id
from quorate._util.files import check_links, open_file
from quorate.errors import InvalidType, InvalidValue, UsageError
from quorate.sql.two_phase.participant import Participant
from quorate.store.api.values import as_directory

STATE_DIRECTORY = ".quorate-files"
COMMITTING = STATE_DIRECTORY
"""Marks a tree whose commit has begun. No file of the application can have this name."""
ABANDONED_S = 3600.0
"""Seconds without a write after which the files of a branch that is not prepared are deleted."""
DISCARDED = "-discarded"
NAME_BYTES_MAX = 1024
PART_BYTES_MAX = 255
PARTS_MAX = 64
"""The limits of a name. A deeper tree could be prepared, but neither committed nor rolled back,
because both walk the tree recursively."""
_NAME_PART = re.compile(r"[^\\:\0]*[^\\:\0. ]")
"""Excludes "..", and the drives, separators and ignored endings of Windows."""


class StagedFiles:
    """The files that one transaction writes to a `FileDirectory`.

    Created by `GlobalTransaction.enlist`.
    """

    def __init__(self, directory: ConfinedTree, tree: Path) -> None:
        self._directory = directory
        self._root = directory.root
        self._tree = tree
        self._names: set[Path] = set()
        self._incomplete_writes = 0
        self._is_sealed = False
        self._lock = threading.Lock()

    def write(self, name: str, content: bytes | IO[bytes]) -> None:
        """Write a file, which appears or replaces its predecessor if the transaction commits.

        A file that replaces another keeps the mode of that file. No symbolic link is followed.
        This waits for the disk. In a coroutine, call it with `asyncio.to_thread`.

        Args:
            name: The path within the directory, such as "2026/cat.jpg".
            content: The bytes, or a binary file from which they are copied in pieces.

        Raises:
            InvalidValue: If `name` could lead outside the directory on some operating system, or is
                too long. The limits are 1,024 bytes in total, 64 path components, and 255 bytes per
                component.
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
                _read_identity(self._directory)
                self._directory.make_directory(self._tree)
            self._names.add(relative)
        for parent in reversed(relative.parents[:-1]):
            self._directory.make_directory(self._tree / parent, exist_ok=True)
        with self._create(relative) as file:
            if isinstance(content, bytes | bytearray | memoryview):
                file.write(content)
            else:
                shutil.copyfileobj(content, file)
            file.flush()
            files.sync_data(file.fileno())
        with self._lock:
            self._incomplete_writes -= 1

    def _create(self, name: Path) -> IO[bytes]:
        """Create a staged file that is, from the start, as private as the file that it replaces."""
        try:
            replaced = _regular_file(self._directory, self._root / name)
        except OSError:  # `prepare` explains what is wrong with the name
            replaced = None
        staged = self._tree / name
        if _regular_file(self._directory, staged):  # an earlier write may have left it read-only
            self._directory.remove(staged)
        mode = 0o666 if replaced is None else replaced.st_mode & 0o606  # its group is not set yet
        descriptor = self._directory.open(staged, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode)
        file = open(descriptor, "wb")  # noqa: SIM115
        if replaced is not None:
            files.copy_permissions(replaced, descriptor)
        return file

    def _checked(self, name: str) -> Path:
        if not all(map(_NAME_PART.fullmatch, name.split("/"))):
            raise InvalidValue(
                "name must be a relative path without backslashes or colons, whose parts do not "
                f"end with a dot or a space, got {name!r}"
            )
        try:
            encoded = os.fsencode(name)
        except UnicodeEncodeError:
            raise InvalidValue(f"name must be valid text, got {name!r:.200}") from None
        parts = encoded.split(b"/")
        is_too_long = len(encoded) > NAME_BYTES_MAX or max(map(len, parts)) > PART_BYTES_MAX
        if is_too_long or len(parts) > PARTS_MAX:
            raise InvalidValue(
                f"name must have at most {NAME_BYTES_MAX} bytes, and at most {PARTS_MAX} parts of "
                f"up to {PART_BYTES_MAX} bytes each, got {name!r:.200}"
            )
        first = self._root / name.partition("/")[0]
        long_name = first.resolve().name  # Windows also has short names
        if STATE_DIRECTORY in (first.name.casefold(), long_name.casefold()):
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
    No symbolic link within the directory is followed, so a name that leads through one is rejected.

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
        self._root = as_directory(path, "path")
        self._directory = ConfinedTree(self._root, open_file)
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
        check_links(self._root)
        files.create_directories(self._root)
        directory = self._directory
        try:
            for path in draft, draft / self._incoming.name, draft / self._prepared.name:
                directory.make_directory(path)
            files.write_atomically(draft / "id", "id.new", identity.encode(), 0o666, directory.open)
            directory.replace(draft, self._state)
        except OSError:
            with contextlib.suppress(OSError):
                directory.remove(draft)
            if not self._state.exists():
                raise
        for path in self._root, *(path.parent for path in created):
            files.sync_directory(path, open_file)

    def identity(self) -> str:
        return _read_identity(self._directory)

    def begin(self, xid: str) -> StagedFiles:
        self._active[xid] = StagedFiles(self._directory, self._incoming / xid)
        return self._active[xid]

    def prepare(self, xid: str, changes: StagedFiles) -> None:
        self._active.pop(xid, None)
        # The application may have caught the error of a write, and left half a file behind.
        if not changes._seal():
            raise OSError("a write() has failed, or has not returned yet")
        if not changes._names:
            return
        tree = self._incoming / xid
        self._directory.sync(*{tree / parent for name in changes._names for parent in name.parents})
        self._directory.replace(tree, self._prepared / xid)
        self._directory.sync(self._prepared, self._incoming)
        # A prepared file reserves its name. Otherwise, transaction 1 could commit its row and die,
        # transaction 2 replace both row and file, and recovery then put the older file beside the
        # newer row. Each branch looks for others only after it has become visible itself, so of
        # two concurrent branches, at least one sees the other.
        others = [self._prepared / other for other in self.recover() if other != xid]
        for name in changes._names:
            for other in others:
                if self._reserves(other, name):
                    raise FileExistsError(f"{name} is being written by branch {other.name}")
            self._check_target(name)

    def commit(self, xid: str) -> None:
        tree = self._prepared / xid
        if self._mark_committing(tree):
            self._move_entries(tree, self._root)
            with contextlib.suppress(FileNotFoundError):  # another process was faster
                if left := self._directory.entries(tree).keys() - {COMMITTING}:
                    raise OSError(f"{tree / min(left)} could not be moved")
            self._discard(tree)
        # This raises if the branch only seemed to be gone, as after an unmount.
        self._directory.sync(self._prepared)

    def rollback(self, xid: str) -> None:
        if has_begun_commit(self, xid):
            raise UsageError(f"branch {xid} cannot be rolled back, because its commit has begun")
        if changes := self._active.pop(xid, None):
            changes._seal()
        self._discard(self._incoming / xid)
        self._discard(self._prepared / xid)

    def recover(self) -> list[str]:
        self.identity()  # explains a directory that is not installed
        return list(self._directory.entries(self._prepared))

    def clean_up(self) -> None:
        for xid, status in self._directory.entries(self._incoming).items():
            with contextlib.suppress(FileNotFoundError):  # the branch has ended in the meantime
                if time.time() - self._written_at(self._incoming / xid, status) > ABANDONED_S:
                    self._discard(self._incoming / xid)

    def _written_at(self, path: Path, status: os.stat_result) -> float:
        """Return the time of the latest change to a file, or to anything in a directory."""
        entries = self._directory.entries(path) if is_directory(status) else {}
        times = [self._written_at(path / name, entry) for name, entry in entries.items()]
        return max([status.st_mtime, *times])

    def _check_target(self, name: Path) -> None:
        """Raise if a file could not get this name. After the vote, that would be too late."""
        target = self._root / name
        replaced = self._directory.status(target)  # raises for a link or a file on the way
        if replaced is not None and is_directory(replaced):
            raise IsADirectoryError(f"{target} is a directory")
        parent = next(path for path in target.parents if os.path.lexists(path))
        if not (parent.is_dir() and os.access(parent, os.R_OK | os.W_OK | os.X_OK)):
            raise OSError(f"{parent} must be a directory to which this user may write")
        status = parent.stat()
        if status.st_dev != self._state.stat().st_dev:
            raise OSError(f"{parent} must be on the same file system as {self._state}")
        if replaced is not None and status.st_mode & stat.S_ISVTX:  # noqa: SIM102
            if user_id(effective=True) not in (0, status.st_uid, replaced.st_uid):
                raise PermissionError(f"{target} belongs to another user, and {parent} is sticky")

    def _reserves(self, tree: Path, name: Path) -> bool:
        """Return whether a branch has this name, or a file where the name needs a directory."""
        for path in *reversed(name.parents[:-1]), name:
            status = self._directory.status(tree / path)
            if status is None or not is_directory(status):
                return status is not None
        return True

    def _mark_committing(self, tree: Path) -> bool:
        """Record durably that a tree's commit has begun. Return False if the tree is gone."""
        # The process dies after the first of two files has appeared, and the store is lost. Without
        # the mark, the branch would look untouched, and a rollback would delete the second file.
        try:
            self._directory.make_directory(tree / COMMITTING, exist_ok=True)
            self._directory.sync(tree)
        except FileNotFoundError:
            return False
        return True

    def _move_entries(self, source: Path, target: Path) -> None:
        """Move all files durably. Other processes may be doing the same."""
        directory = self._directory
        try:
            entries = directory.entries(source)
        except FileNotFoundError:
            return
        if target == self._root:
            entries.pop(COMMITTING, None)
        else:
            directory.make_directory(target, exist_ok=True)
        for name, status in entries.items():
            if is_directory(status):
                self._move_entries(source / name, target / name)
                with contextlib.suppress(FileNotFoundError):
                    directory.remove_directory(source / name)
                continue
            with contextlib.suppress(FileNotFoundError):
                self._update_mode(source / name, status, target / name)
                directory.replace(source / name, target / name)
        # Sync even if nothing was left to move, because the process that moved the files may have
        # died before its own sync. Once the tree is gone, the decision may be deleted, and a file
        # that a power failure put back into the tree would be rolled back.
        directory.sync(target)

    def _update_mode(self, staged: Path, status: os.stat_result, target: Path) -> None:
        """Give a staged file the mode of its target, which may have changed since the write."""
        replaced = _regular_file(self._directory, target)
        if not (replaced and stat.S_ISREG(status.st_mode) and replaced.st_mode != status.st_mode):
            return
        # The transaction has committed, so the file must appear even if this user cannot change it.
        with (
            contextlib.suppress(PermissionError),
            open(staged, "rb", opener=self._directory.open) as file,
        ):
            # The owner of the tree could have put a hard link to one of root's files here.
            if os.fstat(file.fileno()).st_nlink == 1:
                files.copy_mode(replaced, file.fileno())

    def _discard(self, tree: Path) -> None:
        """Delete a tree in one step, even if its owner is still running."""
        # Rename first. Otherwise a tree from which some files were deleted could still be prepared
        # or committed, and a committed tree that has lost its mark could be rolled back.
        discarded = self._incoming / (tree.name.removesuffix(DISCARDED) + DISCARDED)
        if tree != discarded:
            with contextlib.suppress(FileNotFoundError):
                self._directory.replace(tree, discarded)
        self._directory.remove(discarded)


def has_begun_commit(participant: FileDirectory, xid: str) -> bool:
    """Return whether some files of a prepared branch may have appeared already."""
    return participant._directory.status(participant._prepared / xid / COMMITTING) is not None


def _read_identity(directory: ConfinedTree) -> str:
    root = directory.root
    try:
        with open(root / STATE_DIRECTORY / "id", encoding="ascii", opener=directory.open) as file:
            return file.read()
    except FileNotFoundError:
        raise UsageError(
            f"{root} has no {STATE_DIRECTORY}; check the path, or call Coordinator.install() once"
        ) from None


def _regular_file(directory: ConfinedTree, path: Path) -> os.stat_result | None:
    """Return the status of a regular file, or None if the path has anything else, or nothing."""
    status = directory.status(path)
    return status if status is not None and stat.S_ISREG(status.st_mode) else None
