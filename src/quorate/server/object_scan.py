"""Finds the objects that need attention in a replica's store, with bounded work for each scrape."""

from collections.abc import Iterator
from itertools import islice

from quorate.errors import UsageError
from quorate.recipes.keys.names import name_in
from quorate.recipes.state_machines.inspection import CHECKED_LOG_BYTES_MAX, summary_of
from quorate.recipes.state_machines.listing import key_after_object
from quorate.recipes.state_machines.log import MachineKeys
from quorate.server.conditions import OBJECT_CONDITIONS, ObjectUsage
from quorate.store.api.items import Item
from quorate.store.api.key_layout import OBJECTS_PREFIX
from quorate.store.api.messages import Range
from quorate.store.api.values import prefix_end
from quorate.store.state.keyspace import Keyspace

KEYS_PER_STEP = 4000
"""A step ends after the object with which it has read this many keys. Of a longer log, it reads
only this many entries."""
OBJECT_COST_KEYS = 5
"""Beginning with another object takes as long as reading this many keys."""
PARTS_MAX = 50_000
"""How many keys of an object's snapshots are read. That is enough for 12 GiB."""
NAMES_MAX = 20
"""How many objects are remembered for each condition."""


class ObjectScan:
    """Goes through the objects again and again, and remembers those that have a problem."""

    def __init__(self) -> None:
        self._next_key = OBJECTS_PREFIX
        self._found: dict[str, list[bytes]] = {
            condition.name: [] for condition in OBJECT_CONDITIONS
        }

    def problems(self) -> dict[str, list[str]]:
        """Return the names of the objects for which each condition held at their latest check."""
        return {condition: list(map(name_in, keys)) for condition, keys in self._found.items()}

    def step(self, keyspace: Keyspace, used_bytes: int, quota_bytes: int) -> None:
        """Check the next objects. After the last object, the next step begins with the first."""
        start, end = self._next_key, prefix_end(OBJECTS_PREFIX)
        found: dict[str, list[bytes]] = {condition: [] for condition in self._found}
        position, keys_read, log_bytes = start, 0, 0
        while keys_read < KEYS_PER_STEP and log_bytes < CHECKED_LOG_BYTES_MAX:
            if not (first := keyspace.keys(position, end, 1)):
                position = end
                break
            position = key_after_object(first[0])
            keys_read += OBJECT_COST_KEYS
            try:
                keys = MachineKeys(name_in(first[0]))
            except UsageError:  # a stray key, whose name no object can have
                continue
            items, omitted_entries = _read(keyspace, keys)
            keys_read += len(items)
            if summary := summary_of(keys, items, omitted_entries):
                log_bytes += summary.log_bytes
                for condition in OBJECT_CONDITIONS:
                    if any(condition.problems(ObjectUsage(summary, used_bytes, quota_bytes))):
                        found[condition.name].append(keys.prefix)
        for name, earlier in self._found.items():
            unchecked = [key for key in earlier if not start <= key < position]
            self._found[name] = sorted({*unchecked, *found[name]})[:NAMES_MAX]
        self._next_key = OBJECTS_PREFIX if position == end else position


def _read(keyspace: Keyspace, keys: MachineKeys) -> tuple[list[Item], int]:
    """Return the items of an object, and the number of its entries that were left out."""

    def between(start: bytes, end: bytes, limit: int) -> Iterator[Item]:
        return (Item(key, *item) for key, item in islice(keyspace.items(start, end), limit))

    entries_end = prefix_end(keys.entries)
    entries = list(between(keys.entries, entries_end, KEYS_PER_STEP))
    omitted_entries = keyspace.count(Range(keys.entries, entries_end)) - len(entries)
    return [*entries, *between(entries_end, prefix_end(keys.prefix), PARTS_MAX)], omitted_entries
