"""Opens, reads, writes, syncs, replaces and deletes files. Each function may raise OSError.

On Windows, a file that was opened here can be renamed and deleted while it is open, as on Unix.
It cannot be replaced by another.

What root creates here in another user's directory belongs to that user; see `ownership`.
"""

import contextlib
import errno
import mmap
import os
import stat
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from quorate._platform.ownership import StrPath, foreign_directory, hand_over, hand_over_directory

if sys.platform == "win32":
    from quorate._platform import win32

with contextlib.suppress(ImportError):
    import fcntl

Opener = Callable[[Path, int], int]
"""Opens a path with the flags of `os.open`."""

USES_DESCRIPTORS = sys.platform != "win32"
"""Whether `replacing` works within an open directory, which nobody can then swap for another."""
GET_VERSION = 0x80087601  # FS_IOC_GETVERSION on most architectures
IN_USE_ATTEMPTS = 100
IN_USE_RETRY_S = 0.02
"""On Windows, a virus scanner or an indexer may open any file for a moment."""


def open_descriptor(path: StrPath, flags: int, mode: int = 0o666, dir_fd: int | None = None) -> int:
    """Open a file like `os.open`. On Windows, `mode` decides only whether a new file is private."""
    if sys.platform == "win32":
        return win32.open_file(path, flags, private=not mode & 0o077)
    if flags & os.O_CREAT:
        with foreign_directory(path, dir_fd) as directory:
            fd = None if directory is None else _create_in(directory, path, flags, mode)
            if fd is not None:
                return fd
    return os.open(path, flags, mode, dir_fd=dir_fd)


def _create_in(directory: int, path: StrPath, flags: int, mode: int) -> int | None:
    """Create a file for the owner of its directory. Returns None if the file exists."""
    name = Path(path).name
    try:
        fd = os.open(name, flags | os.O_EXCL, mode, dir_fd=directory)
    except FileExistsError:
        return None
    try:
        hand_over(name, directory, fd)
    except OSError:
        os.close(fd)
        raise
    return fd


def write_output(path: StrPath, content: str | bytes) -> None:
    """Write bytes or UTF-8 text in place, as a shell's `>` does, so `path` may be a pipe."""
    mode, encoding = ("wb", None) if isinstance(content, bytes) else ("w", "utf-8")
    with open(path, mode, encoding=encoding, opener=open_descriptor) as file:
        file.write(content)


def create_directory(path: StrPath, mode: int = 0o777, dir_fd: int | None = None) -> None:
    """Create a directory like `os.mkdir`."""
    with foreign_directory(path, dir_fd) as directory:
        if directory is None:
            return os.mkdir(path, mode, dir_fd=dir_fd)
        os.mkdir(Path(path).name, mode, dir_fd=directory)
        hand_over_directory(Path(path).name, directory)


def create_directories(path: Path, mode: int = 0o777) -> None:
    """Create a directory and its parents, as far as they are missing."""
    for missing in reversed([each for each in (path, *path.parents) if not each.exists()]):
        with contextlib.suppress(FileExistsError):
            create_directory(missing, mode)
    if not stat.S_ISDIR(path.stat().st_mode):
        raise NotADirectoryError(errno.ENOTDIR, os.strerror(errno.ENOTDIR), str(path))


def read_at(fd: int, size: int, offset: int) -> bytes:
    """Read up to `size` bytes at an offset."""
    if sys.platform == "win32":
        return win32.read(fd, size, offset)
    return os.pread(fd, size, offset)


def write_at(fd: int, data: bytes | memoryview, offset: int) -> int:
    """Write at an offset, and return how many bytes were written."""
    if sys.platform == "win32":
        return win32.write(fd, data, offset)
    return os.pwrite(fd, data, offset)


def sync_data(fd: int) -> None:
    """Return once the content and the size of a file are durable."""
    if sys.platform != "win32" and hasattr(os, "fdatasync"):
        os.fdatasync(fd)
    else:
        sync(fd)


def sync(fd: int) -> None:
    """Return once a file or a directory is durable, with its owner and its mode."""
    # On macOS, fsync may leave the data in the drive's cache.
    if sys.platform != "win32" and hasattr(fcntl, "F_FULLFSYNC"):
        try:
            fcntl.fcntl(fd, fcntl.F_FULLFSYNC)
            return
        except OSError as error:  # a network file system may have only fsync
            if error.errno not in (errno.ENOTSUP, errno.EINVAL, errno.ENOTTY):
                raise
    os.fsync(fd)


def sync_directory(path: Path, opener: Opener) -> None:
    """Return once the names in a directory are durable."""
    if sys.platform == "win32":
        return win32.flush_directory(path)
    with _opened_directory(path, opener) as fd:
        sync(fd)


def replace(source: Path, target: Path) -> None:
    """Rename a file or a directory atomically. An existing file at `target` is replaced."""
    if sys.platform == "win32":
        return _retry_while_in_use(lambda: win32.move(source, target))
    os.rename(source, target)


def remove(path: Path) -> None:
    """Delete a file if it exists."""
    if sys.platform == "win32":
        return _retry_while_in_use(lambda: path.unlink(missing_ok=True))
    path.unlink(missing_ok=True)


def discard(path: Path) -> None:
    """Delete a file that does no harm if it stays. On Windows, it stays if it is in use."""
    try:
        path.unlink(missing_ok=True)
    except PermissionError:
        if sys.platform != "win32":
            raise


def _retry_while_in_use(change: Callable[[], None]) -> None:
    for _ in range(IN_USE_ATTEMPTS - 1):
        with contextlib.suppress(PermissionError):
            return change()
        time.sleep(IN_USE_RETRY_S)
    change()


def link_or_copy(source: Path, target: Path) -> None:
    """Make the content of `source` readable at `target`."""
    if sys.platform == "win32":  # a symbolic link needs a privilege
        import shutil  # it loads all libraries for compression

        shutil.copyfile(source, target)
    else:
        target.symlink_to(source.absolute())


@contextlib.contextmanager
def replacing(
    path: Path, temporary: str, mode: int, opener: Opener, *, inherits_owner: bool = False
) -> Iterator[int]:
    """Yield the descriptor of a new file, which durably replaces `path` if the block succeeds.

    Args:
        path: The file to create or replace. A link there is replaced, and not followed.
        temporary: The name of the new file during the block, in the same directory.
        mode: The mode of the new file.
        opener: Opens the directory.
        inherits_owner: Whether, on Unix, the file gets the owner of the file that it replaces.
    """
    with contextlib.ExitStack() as stack:
        flags, beside = os.O_WRONLY | os.O_CREAT | os.O_EXCL, path.with_name(temporary)
        directory = None
        if USES_DESCRIPTORS:
            directory = stack.enter_context(_opened_directory(path.parent, opener))
            fd = open_descriptor(temporary, flags, mode, directory)
            stack.callback(_discard_within, directory, temporary)
        else:
            fd = open_descriptor(beside, flags, mode)
            stack.callback(discard, beside)
        try:
            if inherits_owner and directory is not None:
                _inherit_owner(fd, directory, path.name)
            yield fd
            sync(fd)  # otherwise, a power failure may leave a truncated file under the final name
        finally:
            os.close(fd)
        if directory is None:
            replace(beside, path)
            sync_directory(path.parent, opener)
        else:
            os.replace(temporary, path.name, src_dir_fd=directory, dst_dir_fd=directory)
            sync(directory)


def write_atomically(path: Path, temporary: str, data: bytes, mode: int, opener: Opener) -> None:
    """Give a file this content with `replacing`, and with `inherits_owner`."""
    with replacing(path, temporary, mode, opener, inherits_owner=True) as fd:
        written = 0
        while written < len(data):
            written += write_at(fd, memoryview(data)[written:], written)


def _inherit_owner(fd: int, directory: int, name: str) -> None:
    assert sys.platform != "win32"
    with contextlib.suppress(FileNotFoundError, PermissionError):
        owner = os.stat(name, dir_fd=directory, follow_symlinks=False)
        os.fchown(fd, owner.st_uid, owner.st_gid)


def _discard_within(directory: int, name: str) -> None:
    with contextlib.suppress(FileNotFoundError):
        os.unlink(name, dir_fd=directory)


def copy_permissions(original: os.stat_result, fd: int) -> None:
    """Give a new file the mode of another on Unix, and its owner and group if that is allowed."""
    if sys.platform != "win32":
        for owner, group in (-1, original.st_gid), (original.st_uid, -1):
            with contextlib.suppress(OSError):
                os.fchown(fd, owner, group)
        with contextlib.suppress(PermissionError):  # some file systems have no modes
            os.fchmod(fd, original.st_mode & 0o777)


def copy_mode(original: os.stat_result, fd: int) -> None:
    """Give a file the mode of another on Unix, durably. New content never becomes setuid."""
    if sys.platform != "win32":
        os.fchmod(fd, original.st_mode & 0o777)
        sync(fd)


def make_private_directory(path: Path, *, parents: bool = False) -> None:
    """Create a directory that only its owner can use. Raises FileExistsError if it exists."""
    if parents:
        # Whatever the umask, no other user may rename the directory and put their own in its place.
        create_directories(path.parent, 0o755)
    if sys.platform == "win32":
        return win32.create_private_directory(path)
    create_directory(path, 0o700)


def protect_entries(directory: Path, opener: Opener) -> None:
    """Stop other users from replacing the files in a directory to which everybody may write.

    A sticky directory, such as /tmp, already does. One that belongs to another user is left alone.
    """
    if sys.platform != "win32":
        with _opened_directory(directory, opener) as fd, contextlib.suppress(PermissionError):
            mode = stat.S_IMODE(os.fstat(fd).st_mode)
            if mode & stat.S_IWOTH and not mode & stat.S_ISVTX:
                os.fchmod(fd, mode & ~0o022)


def make_file_private(path: Path, opener: Opener) -> None:
    """Let only its owner use a file on Unix, if the file exists.

    Raises PermissionError if it belongs to neither this user nor the owner of its directory.
    """
    if sys.platform == "win32":
        return
    try:
        fd = opener(path, os.O_RDONLY | os.O_NONBLOCK)
    except FileNotFoundError:
        return
    try:
        status = os.fstat(fd)
        if status.st_uid not in (os.geteuid(), path.parent.stat().st_uid):
            raise PermissionError(errno.EACCES, f"{path.name} belongs to another user")
        if status.st_mode & 0o077:
            os.fchmod(fd, status.st_mode & 0o700)
    finally:
        os.close(fd)


def make_private(directory: Path, opener: Opener) -> None:
    """Let only its owner use an existing directory."""
    if sys.platform == "win32":
        return win32.make_private(directory)
    with _opened_directory(directory, opener) as fd:
        os.fchmod(fd, 0o700)


@contextlib.contextmanager
def _opened_directory(path: Path, opener: Opener) -> Iterator[int]:
    assert sys.platform != "win32"
    fd = opener(path, os.O_RDONLY | os.O_DIRECTORY)
    try:
        yield fd
    finally:
        os.close(fd)


def identity(fd: int) -> str:
    """Distinguishes a file from a copy that replaced it, for example after a restore: its inode
    number and, if the file system has one, the inode's generation. A file id of NTFS has both."""
    generation = bytearray(8)
    if sys.platform == "linux":
        with contextlib.suppress(OSError):
            fcntl.ioctl(fd, GET_VERSION, generation)
    return f"{os.fstat(fd).st_ino:x}.{generation.hex()}"


class UnmappedFile:
    """The content of a file that no longer changes. Like a mapping, it has a length and slices."""

    def __init__(self, fd: int) -> None:
        self._size = os.fstat(fd).st_size
        self._fd = os.dup(fd)

    def __del__(self, close: Callable[[int], None] = os.close) -> None:
        if hasattr(self, "_fd"):
            close(self._fd)

    def __len__(self) -> int:
        return self._size

    def __getitem__(self, part: slice) -> bytes:
        start, stop, _ = part.indices(self._size)
        return read_at(self._fd, max(stop - start, 0), start)


def view(fd: int) -> mmap.mmap | UnmappedFile:
    """Return the content of a file, which stays readable after it is closed or deleted."""
    if sys.platform == "win32":  # a file cannot be deleted while it is mapped
        return UnmappedFile(fd)
    return mmap.mmap(fd, 0, access=mmap.ACCESS_READ)


def release_pages(content: mmap.mmap | UnmappedFile) -> None:
    """Let the pages of a `view` that were read no longer count as the memory of this process."""
    if sys.platform != "win32" and not isinstance(content, UnmappedFile):
        content.madvise(mmap.MADV_DONTNEED)


def state_directory(application: str) -> str:
    """Return where an application keeps this user's lasting data. The path may begin with ~."""
    variable = "LOCALAPPDATA" if sys.platform == "win32" else "XDG_STATE_HOME"
    return os.path.join(os.environ.get(variable) or "~/.local/state", application)
