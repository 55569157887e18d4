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
from typing import Any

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


def hand_over(name: str, directory: int, fd: int | None = None) -> None:
    """Give a new entry of a `foreign_directory` to its owner, or remove it and raise OSError.

    With `fd`, the open file is given, even if the owner has put another one under its name.
    """
    assert sys.platform != "win32"
    owner = os.fstat(directory)
    at: dict[str, Any] = {"dir_fd": directory, "follow_symlinks": False} if fd is None else {}
    entry = os.stat(name if fd is None else fd, **at)
    if entry.st_uid != 0:  # the file system decides, as NFS does with `root_squash`
        return
    try:
        os.chown(name if fd is None else fd, owner.st_uid, owner.st_gid, **at)
    except OSError as error:
        # In a container, root may lack the capability, or the owner may be unknown to it. It is
        # then one more user of a volume that its owner has opened to others.
        if owner.st_mode & (stat.S_IWGRP | stat.S_IWOTH):
            return
        (os.rmdir if stat.S_ISDIR(entry.st_mode) else os.unlink)(name, dir_fd=directory)
        why = f"root cannot give {name} to the owner of its directory; run this as that user"
        raise PermissionError(errno.EPERM, why) from error


def _is_foreign(directory: os.stat_result) -> bool:
    return directory.st_uid != 0 and not directory.st_mode & stat.S_ISVTX
