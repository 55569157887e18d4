"""Lets a nested reader use the key of the holder around it, instead of joining the queue.

Suppose that a reader starts a task that also reads, and a writer has queued in between. With a key
of its own, the task would wait for the writer, the writer for the reader, and the reader for the
task. So the task renews the lease of the reader's key too, and **the last user of a key revokes its
lease.** A nested reader that outlives its holder thus still keeps writers out.

The users within a process are a set. Processes that share a key also hold a shared file lock each,
which the system releases if one of them is killed. They learn of the file from `quorate lock`, or
as `ancestors` describes.
"""

import contextlib
import functools
import os
from collections.abc import Callable
from typing import Protocol
lazy import tempfile

import msgspec

from quorate._platform import file_locks, files
from quorate._util.decoding import decode_json
from quorate.errors import BadMessage

VARIABLE = "QUORATE_HELD_LOCKS"
"""The environment variable that lists the files of the `quorate lock` commands around a process."""
FILE_BYTES_MAX = 1 << 16
SHARED = 2**31 - 1
"""The `permits` of a shared lock, which is the highest limit that a request can hold."""


class HeldKey(msgspec.Struct, frozen=True):
    """The key with which a lock is held.

    Attributes:
        name: The name of the lock.
        key: The key in the lock's queue.
        lease: The id of the key's lease.
        ttl_s: The TTL of that lease.
        since: As in `Holder`. It tells the key from one with the same name in another store.
        permits: As in `Holder`.
        token: The fencing token.
        store_id: The id of the store that has granted the lock.
    """

    name: str
    key: bytes
    lease: int
    ttl_s: float
    since: float
    permits: int
    token: int
    store_id: int


class KeyUsers:
    """The acquisitions of this process that rely on one key. Any thread may change them.

    Attributes:
        leave_file: Ends this process's use of the key, and returns whether it was the last.
    """

    def __init__(self, first: object, leave_file: Callable[[], bool] = lambda: True) -> None:
        self.leave_file = leave_file
        self._file: CommandFile | None = None
        self._ids = {id(first)}
        self._is_open = [True]  # a list, because only one of two threads can pop its item

    def add(self, user: object) -> None:
        """Add a user. It may rely on the key only if an earlier user still holds it afterwards."""
        self._ids.add(id(user))

    def file_for(self, key: HeldKey) -> CommandFile:
        """Return the file for other processes. Only the holder that created the key may ask."""
        # With two files, the last user of one would revoke the lease under those of the other.
        self._file = self._file or CommandFile(key, self)
        return self._file

    def leave(self, user: object) -> bool:
        """Remove a user, and return whether it must revoke the key's lease."""
        self._ids.discard(id(user))
        try:
            return not self._ids and self._is_open.pop() and self.leave_file()
        except IndexError:
            return False


class OuterHold(Protocol):
    """An acquisition inside which the same lock is requested again."""

    @property
    def held(self) -> bool:
        """Whether the acquisition may still last."""

    @property
    def held_key(self) -> HeldKey:
        """The key of the acquisition."""

    @property
    def holder_name(self) -> str:
        """Who holds the lock, in the words of an error message."""

    def users_with(self, user: object) -> KeyUsers | None:
        """Add a user to the key, who must leave it later. Returns None if that is impossible."""


class CommandFile:
    """The file through which a holder shares its key with the processes that it starts.

    Attributes:
        path: Where the file is.
    """

    def __init__(self, key: HeldKey, users: KeyUsers) -> None:
        self._descriptor, self.path = tempfile.mkstemp(prefix="quorate-lock-")
        files.write_at(self._descriptor, msgspec.json.encode(key), 0)
        file_locks.try_lock(self._descriptor, shared=True)
        users.leave_file = self._leave

    def _leave(self) -> bool:
        # A process that has already opened the file must not begin to rely on a revoked lease.
        os.ftruncate(self._descriptor, 0)
        is_last = _leave(self._descriptor)
        with contextlib.suppress(OSError):
            os.unlink(self.path)
        return is_last


class FileHold(msgspec.Struct, frozen=True):
    """The acquisition of a process that has started this one, directly or not."""

    path: str
    held_key: HeldKey
    holder_name: str = "the `quorate lock` that has started this process"

    @property
    def held(self) -> bool:
        """Whether the acquisition may still last, which its file shows by not being empty."""
        try:
            return os.path.getsize(self.path) > 0
        except OSError:
            return False

    def users_with(self, user: object) -> KeyUsers | None:
        """Make this process a user of the key. Returns None if the file cannot be locked."""
        try:
            descriptor = files.open_descriptor(self.path, os.O_RDWR, 0o600)
        except OSError:
            return None
        if file_locks.try_lock(descriptor, shared=True):
            return KeyUsers(user, functools.partial(_leave, descriptor))
        os.close(descriptor)
        return None


def _leave(descriptor: int) -> bool:
    """Close a command's file, and return whether no other process uses its key."""
    try:
        file_locks.unlock(descriptor)
        return file_locks.try_lock(descriptor)
    finally:
        os.close(descriptor)


def environment_with(path: str) -> dict[str, str]:
    """Return the variables with which a command finds a `CommandFile`."""
    return {VARIABLE: os.pathsep.join(filter(None, (os.environ.get(VARIABLE), path)))}


@functools.cache
def holds_of_commands() -> dict[str, list[OuterHold]]:
    """Return the acquisitions of the `quorate lock` commands around this process, by name."""
    holds: dict[str, list[OuterHold]] = {}
    for path in filter(None, os.environ.get(VARIABLE, "").split(os.pathsep)):
        if (hold := hold_in_file(path)) is not None:
            holds.setdefault(hold.held_key.name, []).append(hold)
    return holds


def hold_in_file(path: str) -> FileHold | None:
    """Return the acquisition that a `CommandFile` offers, if this process can read it."""
    # The holder may have ended, or this process may run as another user or in a container.
    with contextlib.suppress(OSError, BadMessage):
        if os.path.isfile(path):
            with open(path, "rb") as file:
                return FileHold(path, decode_json(file.read(FILE_BYTES_MAX), HeldKey))
    return None
