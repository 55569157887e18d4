"""Translates the patterns of a user's permissions into the keys that they cover.

Replicas check requests against these keys, and clients use them to list what a user may see.
"""

from collections.abc import Iterable

from quorate.store.api import key_layout, limits
from quorate.store.api.key_layout import LEASED_PREFIXES, RESERVED_PREFIX
from quorate.store.api.name_patterns import NamePattern
from quorate.store.api.users import Identity
from quorate.store.api.values import prefix_end

AFTER_ALL_KEYS = b"\xff" * (limits.KEY_BYTES_MAX + 2)
Span = tuple[bytes, bytes]
"""The first key of a range, and the key after it."""

_EVERYTHING = NamePattern(b"", is_prefix=True)
_LOCK_RECORDS = key_layout.JOBS_PREFIX, key_layout.RUNS_PREFIX, key_layout.STATUS_PREFIX


class PermittedKeys:
    """The keys that a user who is not an administrator may use.

    Attributes:
        readable: The keys that the user may read, compare and watch.
        writable: The keys that the user may put and delete.
        joinable: The keys of the queues of locks and groups that the user may join.
    """

    def __init__(self, identity: Identity) -> None:
        read, write, lock = (
            [NamePattern.parse(pattern) for pattern in patterns]
            for patterns in (identity.read, identity.write, identity.lock)
        )
        self.joinable = _named(lock, LEASED_PREFIXES)
        records = _named(lock, _LOCK_RECORDS)
        self.writable = [*_data(write), *records]
        # Quorate's own keys are readable only to those who ask for them, or for everything. If any
        # prefix could reach them, a role for the keys "q*" would see the objects of all users.
        own_keys = [
            _keys(pattern)
            for pattern in read
            if pattern == _EVERYTHING or pattern.text.startswith(RESERVED_PREFIX)
        ]
        self.readable = [*_data(read), *records, *self.joinable, *own_keys]

    def readable_prefixes(self) -> list[bytes]:
        """Return the prefixes whose keys are all readable. Some may contain others."""
        return sorted({start for start, end in self.readable if (start, end) == span_of(start)})


def _data(patterns: list[NamePattern]) -> list[Span]:
    """Return the ordinary keys, and the keys of objects and the like, with matching names."""
    plain = [part for pattern in patterns for part in _without_reserved(_keys(pattern))]
    return [*plain, *_named(patterns, key_layout.NAMED_DATA_PREFIXES)]


def _without_reserved(span: Span) -> list[Span]:
    start, end = span
    reserved_start, reserved_end = span_of(RESERVED_PREFIX)
    return [(start, min(end, reserved_start)), (max(start, reserved_end), end)]


def _named(patterns: list[NamePattern], kinds: Iterable[bytes]) -> list[Span]:
    return [span_of(pattern.key_prefix(kind)) for kind in kinds for pattern in patterns]


def _keys(pattern: NamePattern) -> Span:
    return span_of(pattern.text) if pattern.is_prefix else (pattern.text, pattern.text + b"\0")


def span_of(prefix: bytes) -> Span:
    """Return the range of the keys with a prefix."""
    return prefix, prefix_end(prefix) or AFTER_ALL_KEYS
