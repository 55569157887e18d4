"""Decides which processes are notified of an entry, and when the others look for themselves.

If each entry woke every process that has a watch, a lock with 16 waiters would cost 16 queries per
hand-over. So each key and each of its directories has a channel, and a watch listens to the
narrowest one that covers its range. A waiter watches one key, and only its deletion wakes it.

Notifications only make a process read the log sooner. Nothing is missed if one is lost.
"""

from collections.abc import Collection, Iterable, Iterator
from zlib import crc32

from quorate.store.api import limits, messages
from quorate.store.api.values import prefix_end
from quorate.store.state.keyspace import Keyspace
from quorate.store.state.leases import Leases

EVERYONE = "all"
"""The channel of snapshots, and of entries that change many keys. Each watch listens to it."""
DEPTH_MAX = 4
"""Directories with more slashes than this have no channel of their own."""
CHANNEL_NAMES = 256
"""How many names keys share, and directories. With `pg_stat_statements.track = all`, each name is
a statement of its own. Two keys with one name only wake each other's watches needlessly."""
CHANNELS_MAX = 32
"""The maximum number of channels for one entry."""

POLL_S = 5.0
"""How often a process with watches reads the log although it can be notified."""
POLL_MIN_S = 0.002
POLL_MAX_S = 1.0
POLL_FRACTION = 0.25
"""Without notifications, the interval is this fraction of the time since the process was last
active, within those limits. So polling prolongs a wait by at most a quarter."""


class QueueWait:
    """A wait in the queue of a lock, in a process that cannot be notified.

    Each hand-over waits for the next waiter's poll. If that waiter polled at a quarter of its whole
    wait, a queue of 16 would take longer with each round, until all polled once a second. So a
    waiter judges by how fast the queue has moved. It polls four times in each hand-over once it is
    next, and until then when half of those ahead should have left.
    """

    def __init__(self, keyspace: Keyspace, watch: messages.QueueWatch, now: float) -> None:
        self._keyspace = keyspace
        self._range = messages.Range(watch.start, watch.key)
        self._permits = watch.permits
        self._began_at = now
        self._first_ahead = keyspace.count(self._range)

    def interval_s(self, now: float) -> float:
        """How long the waiter may do without a look at the log."""
        ahead = self._keyspace.count(self._range)
        departed = max(self._first_ahead - ahead, 0)
        hand_over_s = (now - self._began_at) / (departed + 1)
        return hand_over_s * (POLL_FRACTION + (ahead - self._permits) / 2)


def poll_interval_s(now: float, active_at: float | None, waits: Iterable[QueueWait]) -> float:
    """How long after its latest request a process that cannot be notified reads the log.

    `active_at` is None if the waits are the process's only watches.
    """
    intervals_s = [POLL_MAX_S, *(wait.interval_s(now) for wait in waits)]
    if active_at is not None:
        intervals_s.append(POLL_FRACTION * (now - active_at))
    return max(min(intervals_s), POLL_MIN_S)


def channel_of_range(start: bytes, end: bytes) -> str:
    """A channel that is notified of each change to a key in this range."""
    if end == start + b"\0":
        return _key_channel(start)
    *_, directory = (
        directory
        for directory in _directories(start)
        if not directory or (end and end <= prefix_end(directory))
    )
    return _directory_channel(directory)


def channel_of_waiter(watch: messages.QueueWatch, first_awaited: bytes) -> str:
    """A channel that is notified when one of the keys directly ahead of a waiter is deleted."""
    if watch.permits == 1:
        return _key_channel(first_awaited)
    return channel_of_range(first_awaited, watch.key)


def channels_of_keys(keys: Iterable[bytes]) -> set[str]:
    """The channels to notify of changes to these keys."""
    channels = set()
    for key in keys:
        channels.add(_key_channel(key))
        channels.update(map(_directory_channel, _directories(key)))
        if len(channels) > CHANNELS_MAX:
            return {EVERYONE}
    return channels


def expected_keys(writes: Iterable[messages.Write], leases: Leases) -> Iterator[bytes]:
    """The keys that these writes will probably change, or for a queue their prefix.

    The author of an entry must name its channels before it knows the effects. It sends another
    notification if it then finds that the entry has changed other keys. The keys of a QuietTxn are
    left out of both.
    """
    for write in writes:
        for command in write.commands:
            if type(command) is messages.QuietTxn:
                continue
            for part in messages.parts_of(command):
                if isinstance(part, messages.Put | messages.Delete):
                    yield part.key
                elif isinstance(part, messages.Revoke):
                    yield from leases.keys(part.lease)


def missed_channels(
    changed: Iterable[bytes], writes: Collection[messages.Write], sent: Collection[str]
) -> set[str]:
    """The channels that an entry has concerned, other than those that were notified with it."""
    if EVERYONE in sent:
        return set()
    # Nobody can be watching just the key that a sequential put is about to create.
    queues = {
        command.key
        for write in writes
        for command in write.commands
        if type(command) is messages.Put and command.sequential
    }
    others = (key for key in changed if key[: -limits.SEQUENCE_DIGITS] not in queues)
    quiet = {
        operation.key
        for write in writes
        for command in write.commands
        if type(command) is messages.QuietTxn
        for operation in command.success
        if isinstance(operation, messages.Put | messages.Delete)
    }
    return channels_of_keys(key for key in others if key not in quiet).difference(sent)


def _directories(key: bytes) -> Iterator[bytes]:
    """The prefixes of a key that end with a slash, beginning with the empty one."""
    end = 0
    for _ in range(DEPTH_MAX + 1):
        yield key[:end]
        if not (end := key.find(b"/", end) + 1):
            return


def _key_channel(key: bytes) -> str:
    return f"k{crc32(key) % CHANNEL_NAMES:x}"


def _directory_channel(directory: bytes) -> str:
    return f"d{crc32(directory) % CHANNEL_NAMES:x}" if directory else "root"
