"""Gives what root creates in another user's directory to that user.

Otherwise one command under `sudo` would leave files that the service's user cannot open, and the
service would no longer start. A sticky directory, such as /tmp, is for all users, whoever owns it.
"""

import contextlib
import errno
import os
import stat
import sys
from collections.abc import Iterator
from pathlib import Path

StrPath = str | os.PathLike[str]


@contextlib.contextmanager
def foreign_directory(path: StrPath, dir_fd: int | None = None) -> Iterator[int | None]:
    """Yield the open directory of a path if root must hand over what it creates there, or None.

    Create the entry within that descriptor. The owner could otherwise swap the directory for a link
    to /etc, and be given a file there.
    """
    parent = Path(path).parent
    if sys.platform == "win32" or os.geteuid() or not _is_foreign(os.stat(parent, dir_fd=dir_fd)):
        yield None
        return
    directory = os.open(parent, os.O_RDONLY | os.O_DIRECTORY, dir_fd=dir_fd)
    try:
        yield directory
    finally:
        os.close(directory)


def hand_over(name: str, directory: int, fd: int) -> None:
    """Give a new entry of a `foreign_directory` to its owner, or remove it and raise OSError.

    The entry is open as `fd`. It is never given by its name, because the owner may by now have
    renamed one of root's private files to that name.
    """
    assert sys.platform != "win32"
    owner, entry = os.fstat(directory), os.fstat(fd)
    if entry.st_uid != 0:  # the file system decides, as NFS does with `root_squash`
        return
    try:
        # The descriptor of a socket's file can only stand for its path.
        opened = f"/proc/self/fd/{fd}" if stat.S_ISSOCK(entry.st_mode) else fd
        os.chown(opened, owner.st_uid, owner.st_gid)
    except OSError as error:
        # In a container, root may lack the capability, or the owner may be unknown to it. It is
        # then one more user of a volume that its owner has opened to others.
        if owner.st_mode & (stat.S_IWGRP | stat.S_IWOTH):
            return
        (os.rmdir if stat.S_ISDIR(entry.st_mode) else os.unlink)(name, dir_fd=directory)
        why = f"root cannot give {name} to the owner of its directory; run this as that user"
        raise PermissionError(errno.EPERM, why) from error


def hand_over_directory(name: str, directory: int) -> None:
    """Like `hand_over`, for a new directory. One that has entries may be another, and is left."""
    assert sys.platform != "win32"
    fd = os.open(name, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW, dir_fd=directory)
    try:
        if not os.listdir(fd):
            hand_over(name, directory, fd)
    finally:
        os.close(fd)


def hand_over_socket(name: str) -> None:
    """Give a new socket to the owner of the working directory. Only Linux can open it for that."""
    with foreign_directory(name) as directory:
        if directory is None or sys.platform != "linux":
            return
        fd = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=directory)
        try:
            entry = os.fstat(fd)
            if stat.S_ISSOCK(entry.st_mode) and entry.st_nlink == 1:
                hand_over(name, directory, fd)
        finally:
            os.close(fd)


def _is_foreign(directory: os.stat_result) -> bool:
    return directory.st_uid != 0 and not directory.st_mode & stat.S_ISVTX
