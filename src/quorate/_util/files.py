"""Opens and writes files safely, even as root in a directory that another user controls.

If root runs a repair command in a data directory, the directory's owner could replace a file with a
symbolic link to /etc/shadow, and root would read or overwrite that file on the owner's behalf. So
when these functions run as root, they follow only symbolic links that root owns, and what they
create in another user's directory belongs to that user.
"""

import contextlib
import errno
import itertools
import os
import secrets
import stat
from collections.abc import Iterator
from pathlib import Path

from quorate._platform import files, shell
from quorate._platform.processes import user_id, user_name
from quorate._util.input_limits import SETTINGS_BYTES_MAX, read_at_most
from quorate.errors import UsageError

LINKS_MAX = 40


@contextlib.contextmanager
def explain_os_errors(problem: str, advice: str = "") -> Iterator[None]:
    """Turn an OSError in the block into a UsageError that reads "problem: reason; advice"."""
    try:
        yield
    except OSError as error:
        message = f"{problem}: {error.strerror}"
        advice = chown_advice(error) or advice
        raise UsageError(f"{message}; {advice}" if advice else message) from error


def chown_advice(error: BaseException | None, *own: Path) -> str:
    """Return how to get back what root has left in this user's way, or "" if that is not the cause.

    Args:
        error: An error, which may have been caused by a PermissionError.
        own: The files and directories that must belong to this user. Without them, there is advice
            only for what lies in a directory of this user, so never for /etc.
    """
    while error is not None and not isinstance(error, PermissionError):
        error = error.__cause__
    if error is None or not error.filename or not (me := user_id(effective=True)):
        return ""
    path = Path(os.path.abspath(error.filename))
    owners = {}  # from the file upwards
    for each in path, *path.parents:
        with contextlib.suppress(OSError):
            owners[each] = each.stat().st_uid
    of_root = [*itertools.takewhile(lambda each: owners[each] == 0, owners)]
    given = [Path(os.path.abspath(each)) for each in own if os.path.exists(each)]
    if not of_root:
        return ""
    if not any(map(of_root[0].is_relative_to, given)):
        given = of_root[-1:] if owners.get(of_root[-1].parent) == me else []
    return chown_command(of_root[0], *given) if given else ""


def chown_command(found: Path, *paths: Path) -> str:
    """Return the advice to give `paths` to this user, because `found` belongs to root."""
    me = user_name(user_id(effective=True) or 0)
    return (
        f"{found} belongs to root, as after a command under sudo. If it should belong to {me}, "
        f"run `sudo chown -R {shell.join((me, *map(str, paths)))}`"
    )


def write_file(path: Path, data: bytes, *, mode: int = 0o600) -> None:
    """Create or replace a file atomically and durably. A link at `path` is replaced, not followed.

    The file keeps the owner of the file that it replaces. Raises OSError.
    """
    files.write_atomically(path, temporary_beside(path).name, data, mode, open_file)


def temporary_beside(path: Path) -> Path:
    """Return a hidden, unique path for a temporary file that will be renamed to `path`."""
    return path.with_name(f".{path.name}.{secrets.token_hex(4)}.unfinished")


def read_file(path: Path, bytes_max: int | None = SETTINGS_BYTES_MAX) -> bytes:
    """Return the content of a file. Raises OSError, also if it has more than `bytes_max` bytes."""
    with open(path, "rb", opener=open_file) as file:
        return file.read() if bytes_max is None else read_at_most(file, bytes_max)


def open_file(path: str | Path, flags: int, mode: int = 0o600) -> int:
    """Open a file like `os.open`, but as root, follow no symlink of another user.

    This function can be passed to `open` as `opener`.

    Raises OSError.
    """
    if not is_root():
        return files.open_descriptor(path, flags, mode)
    try:
        return _open_stepwise(Path(path), flags, mode)
    except OSError as error:
        error.filename = os.fspath(path)  # report the whole path, not one component
        raise


def check_links(path: Path) -> None:
    """Raise PermissionError if this process is root and `path` has another user's symlink."""
    if is_root():
        with contextlib.suppress(FileNotFoundError):
            os.close(open_file(path, os.O_RDONLY))


def make_directory(path: Path) -> None:
    """Create a directory that only its owner can use. Raises OSError.

    If the directory exists and everybody may replace its files, that permission is removed.
    """
    check_links(path)
    try:
        files.make_private_directory(path, parents=True)
    except OSError:
        if not path.is_dir():
            raise
        files.protect_entries(path, open_file)


def is_root() -> bool:
    """Return whether this process runs as root."""
    return user_id(effective=True) == 0


def _open_stepwise(path: Path, flags: int, mode: int) -> int:
    """Open the path one component at a time, so that none can be swapped after its check."""
    parts = list(path.absolute().parts)
    current = os.open("/", os.O_RDONLY)
    links = 0
    try:
        while parts:
            name = parts.pop(0)
            if (target := _link_target(name, current)) is None:
                how = os.O_RDONLY | os.O_DIRECTORY if parts else flags
                following = files.open_descriptor(name, how | os.O_NOFOLLOW, mode, current)
                os.close(current)
                current = following
            elif (links := links + 1) > LINKS_MAX:
                raise OSError(errno.ELOOP, os.strerror(errno.ELOOP))
            else:
                parts[:0] = Path(target).parts
    except BaseException:
        os.close(current)
        raise
    return current


def _link_target(name: str, directory: int) -> str | None:
    """Return the target of root's symlink, or None for a non-link. Raises PermissionError."""
    try:
        found = os.stat(name, dir_fd=directory, follow_symlinks=False)
    except FileNotFoundError:
        return None
    if not stat.S_ISLNK(found.st_mode):
        return None
    if found.st_uid == 0:
        target = os.readlink(name, dir_fd=directory)
        again = os.stat(name, dir_fd=directory, follow_symlinks=False)
        if (again.st_ino, again.st_ctime_ns) == (found.st_ino, found.st_ctime_ns):  # not swapped
            return target
    why = f"{name} is a symlink owned by another user, which root does not follow"
    raise PermissionError(errno.EACCES, why)
