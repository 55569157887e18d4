"""Locks on files, which the system releases when their process ends. All may raise OSError."""

import contextlib
import errno
import os
import struct
import sys
import time

if sys.platform == "win32":
    from quorate._platform import win32

with contextlib.suppress(ImportError):
    import fcntl

DIRECTORY_LOCK_FILE = ".lock"
"""Windows cannot lock a directory, so this file in it is locked instead."""
LOCKED_BYTE = 1 << 40
"""A lock on Windows keeps others from reading the bytes that it covers, so it covers only this one,
which is far beyond the end of the file."""
PID_DIGITS = 10
POLL_S = 0.005


def try_lock(fd: int, *, shared: bool = False) -> bool:
    """Lock a file against all other descriptors, even of this process. Returns whether it could."""
    if sys.platform == "win32":
        return win32.try_lock_byte(fd, LOCKED_BYTE, shared=shared)
    try:
        fcntl.flock(fd, (fcntl.LOCK_SH if shared else fcntl.LOCK_EX) | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def lock(fd: int, *, shared: bool = False) -> None:
    """Like `try_lock`, but wait for as long as necessary."""
    if sys.platform == "win32":
        while not try_lock(fd, shared=shared):  # Ctrl-C could not interrupt a wait in the kernel
            time.sleep(POLL_S)
    else:
        fcntl.flock(fd, fcntl.LOCK_SH if shared else fcntl.LOCK_EX)


def unlock(fd: int) -> None:
    """Release the lock of `try_lock` or `lock`, if this descriptor has it."""
    if sys.platform == "win32":
        win32.unlock_byte(fd, LOCKED_BYTE)
    else:
        fcntl.flock(fd, fcntl.LOCK_UN)


def open_directory_lock(directory: str | os.PathLike[str]) -> int:
    """Return a descriptor whose lock stands for a directory."""
    if sys.platform == "win32":
        path = os.path.join(directory, DIRECTORY_LOCK_FILE)
        return win32.open_file(path, os.O_RDONLY | os.O_CREAT, private=False)
    return os.open(directory, os.O_RDONLY | os.O_DIRECTORY)


def try_lock_for_process(fd: int) -> bool:
    """Take a lock that forks do not inherit, and whose holder others can find out with `holder`.

    Returns False if another process has the lock.
    """
    if sys.platform == "win32":
        # Windows does not say who holds a lock, so the holder writes its id into the file. That id
        # outlives a holder that is killed, and Windows soon gives it to another process, which must
        # not be killed as a hung holder. So an id counts only while its own byte is locked, too.
        if not try_lock(fd):
            return False
        while not win32.try_lock_byte(fd, LOCKED_BYTE + os.getpid(), shared=False):
            time.sleep(POLL_S)
        win32.write(fd, f"{os.getpid():{PID_DIGITS}}".encode(), 0)
        return True
    try:
        fcntl.lockf(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError as error:
        if error.errno not in (errno.EACCES, errno.EAGAIN):
            raise
        return False
    return True


def unlock_for_process(fd: int) -> None:
    """Release the lock of `try_lock_for_process`."""
    if sys.platform == "win32":
        win32.unlock_byte(fd, LOCKED_BYTE + os.getpid())
        unlock(fd)
    else:
        fcntl.lockf(fd, fcntl.LOCK_UN)


def holder(fd: int) -> int:
    """The id of the other process that has the lock of `try_lock_for_process`.

    The result is 0 or less if there is none, or that process is not visible.
    """
    if sys.platform == "win32":
        written = win32.read(fd, PID_DIGITS, 0).strip()
        pid = int(written) if written.isdigit() else 0
        if pid and win32.try_lock_byte(fd, LOCKED_BYTE + pid, shared=True):
            win32.unlock_byte(fd, LOCKED_BYTE + pid)
            return 0
        return pid
    # The fields of `struct flock` are in another order on macOS and the BSDs.
    if sys.platform == "linux":
        layout = struct.Struct("hhqqi")
        query = layout.pack(fcntl.F_WRLCK, 0, 0, 0, 0)
        pid_index = 4
    else:
        layout = struct.Struct("qqihh")
        query = layout.pack(0, 0, 0, fcntl.F_WRLCK, 0)
        pid_index = 2
    return int(layout.unpack(fcntl.fcntl(fd, fcntl.F_GETLK, query))[pid_index])
