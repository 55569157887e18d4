"""Keeps two kernels from serving one folder, as they would through Docker Desktop or NFS.

A folder's lock and sockets work only within one kernel. If a program on a Mac and one in its
virtual machine each started a server, both would grant the same lock and append to the same log.
Only the files are common to both, so each server keeps a *marker* in the folder: a file that is
named after the server's kernel.

A marker of another kernel may also be left over from a crash before a reboot, or have come with a
copy of the folder. So a new server asks whether its owner is alive, by making the file's size odd.
The owner responds by making it even again. This needs neither a common clock nor free space on the
disk, and a server that nobody asks writes nothing. A marker that stays silent is removed. If its
owner was only paused, that server exits as soon as it finds its marker gone.
"""

import contextlib
import errno
import hashlib
import os
import socket
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from quorate._util import clock
from quorate._util.files import open_file
from quorate.store.api.folder_layout import MARKER_PREFIX

POLL_S = 0.25
"""How often a server looks at its marker, and a new server at the markers that it has asked."""
POLLS_MAX = 12
"""After how many polls a marker counts as abandoned. A server may stall for two seconds."""


class ServedElsewhere(OSError):
    """Another kernel serves the folder."""

    def __init__(self) -> None:
        super().__init__(
            errno.EBUSY,
            "another machine serves it, such as the virtual machine of Docker Desktop or a host "
            "that shares it over NFS. Stop the programs there, or set QUORATE to a store that "
            "machines can share, such as PostgreSQL or a cluster",
        )


def remove_abandoned_markers(folder: Path, lock: int) -> None:
    """Remove the markers of other kernels. Raises ServedElsewhere if one has a live server.

    This may take seconds, so call it before locking the folder: a silent holder would be killed.
    """
    asked: dict[Path, int] = {}
    for marker in _other_markers(folder, lock):
        with contextlib.suppress(FileNotFoundError), _opened(marker) as file:
            asked[marker] = os.fstat(file).st_size | 1
            os.ftruncate(file, asked[marker])
    for _ in range(POLLS_MAX):
        if not asked:
            return
        time.sleep(POLL_S)
        for marker, size in list(asked.items()):
            try:
                with _opened(marker) as file:
                    has_responded = os.fstat(file).st_size > size
            except FileNotFoundError:  # its server has ended
                del asked[marker]
                continue
            if has_responded:
                raise ServedElsewhere
    for marker in asked:
        marker.unlink(missing_ok=True)
    time.sleep(2 * POLL_S)  # a server that has resumed just now needs a poll to notice


@contextlib.contextmanager
def marked(folder: Path, lock: int) -> Iterator[None]:
    """Hold this kernel's marker during a block, for a process that has locked the folder.

    Raises:
        ServedElsewhere: If another kernel has marked the folder, too.
    """
    marker = _own_marker(folder, lock)
    ended = threading.Event()
    responder = threading.Thread(target=_respond, args=(marker, lock, ended), daemon=True)
    # Create the marker first, and then look for others. In the opposite order, two servers that
    # start together could both find none.
    os.close(open_file(marker, os.O_WRONLY | os.O_CREAT))
    responder.start()
    try:
        if _other_markers(folder, lock):
            raise ServedElsewhere
        yield
    finally:
        ended.set()
        responder.join()
        with contextlib.suppress(OSError):  # the next server removes a marker that is left over
            marker.unlink()


def _respond(marker: Path, lock: int, ended: threading.Event) -> None:
    """Respond to other kernels, and end this process if one has taken the folder over."""
    while not ended.wait(POLL_S):
        with contextlib.suppress(OSError):  # the file system may recover
            try:
                with _opened(marker, os.O_RDONLY) as file:  # so that file watchers see no change
                    size = os.fstat(file).st_size
            except FileNotFoundError:
                if os.fstat(lock).st_nlink:  # otherwise the whole folder was deleted
                    _exit_without_writing()
                return
            if size % 2:
                with _opened(marker) as file:
                    os.ftruncate(file, size + 1)


def _exit_without_writing() -> None:
    # An orderly stop would write to the log, to which the other server now appends.
    try:
        print("exiting, because another machine has taken the folder over", file=sys.stderr)
    finally:
        os._exit(1)


def _own_marker(folder: Path, lock: int) -> Path:
    """Return the marker that is common to all processes that the folder's lock keeps apart."""
    # One kernel may mount a shared folder twice, and then keeps separate locks for each device.
    boot = (clock.boot_id() or socket.gethostname()).partition("\n")[0]
    kernel = f"{boot} {os.fstat(lock).st_dev}"
    return folder / (MARKER_PREFIX + hashlib.sha256(kernel.encode()).hexdigest()[:16])


def _other_markers(folder: Path, lock: int) -> set[Path]:
    return set(folder.glob(MARKER_PREFIX + 16 * "[0-9a-f]")) - {_own_marker(folder, lock)}


@contextlib.contextmanager
def _opened(marker: Path, flags: int = os.O_WRONLY) -> Iterator[int]:
    """Open a marker for one access. NFS exchanges changes when a file is opened and closed."""
    file = open_file(marker, flags)
    try:
        yield file
    finally:
        os.close(file)
