"""The keys with which etcd clients queue for Quorate's locks.

The *queue key* of an etcd client is a sequential key, like that of a native client, followed by its
lease: `quorate/locks/deploy/000000000000002a-7b.etcd`. No sequential Put can create such a key.

The recipes of etcd's Go client also expect a *plain key* under the name: `deploy/7b`. It is created
at the same revision as the queue key, and the queue key is deleted with it.
"""

from __future__ import annotations

import re
from typing import NamedTuple
from urllib.parse import quote, unquote_to_bytes

LOCKS_PREFIX = b"quorate/locks/"
_SUFFIX = b".etcd"
_QUEUE = re.compile(re.escape(LOCKS_PREFIX) + rb"[^/]*/")
_QUEUE_KEY = re.compile(rb"(%s)([0-9a-f]{16})-(-?[0-9a-f]{1,16})\.etcd" % _QUEUE.pattern)


class QueueKey(NamedTuple):
    """The place of an etcd client in the queue of a lock.

    Attributes:
        queue: The prefix of all keys in that queue.
        revision: The revision at which the client joined.
        lease: The client's lease.
    """

    queue: bytes
    revision: int
    lease: int

    @staticmethod
    def parse(key: bytes) -> QueueKey | None:
        """Return the parts of an etcd client's queue key, or None for any other key."""
        if not key.endswith(_SUFFIX) or (match := _QUEUE_KEY.fullmatch(key)) is None:
            return None
        return QueueKey(match[1], int(match[2], 16), int(match[3], 16))

    @property
    def key(self) -> bytes:
        """The key in the store."""
        return b"%s%016x-%x%s" % (self.queue, self.revision, self.lease, _SUFFIX)

    @property
    def name(self) -> bytes:
        """The name of the lock."""
        return unquote_to_bytes(self.queue[len(LOCKS_PREFIX) : -1])

    @property
    def plain_key(self) -> bytes:
        """The key that etcd's own recipes use for this name and lease."""
        return b"%s/%x" % (self.name, self.lease)


def queue_of(name: bytes) -> bytes:
    """The prefix of the keys in a lock's queue."""
    return b"%s%s/" % (LOCKS_PREFIX, quote(name, safe="").encode())


def is_queue(prefix: bytes) -> bool:
    """Whether `prefix` is that of one lock's queue."""
    return _QUEUE.fullmatch(prefix) is not None


def name_in_plain_key(key: bytes, lease: int) -> bytes | None:
    """The name of the lock for which `key` would be the plain key of `lease`, if there is one."""
    suffix = b"/%x" % lease
    return key.removesuffix(suffix) if lease and key.endswith(suffix) else None
