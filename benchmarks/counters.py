"""The same set of counters in each system that objects.py measures."""

import contextlib
import json
import sys
from collections.abc import Callable, Iterator, MutableMapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import quorate

sys.path.append(str(Path(__file__).with_name("peers") / "redis"))

TIMEOUT_S = 60


class Place(NamedTuple):
    """Where one process finds its counters.

    Attributes:
        address: The connection string of the server.
        name: The name of the set of counters.
        index: The number of this process.
    """

    address: str
    name: str
    index: int


class Counters(NamedTuple):
    """One process's connection to a set of counters.

    Attributes:
        fill: Creates the missing counters among "0", "1" and so on, up to the given number.
        add: Increments a counter, and returns its new value.
        total: Returns the current sum of all counters.
    """

    fill: Callable[[int], object]
    add: Callable[[str], Any]
    total: Callable[[], int]


@dataclass
class InMapping:
    """An object whose calls read only their own counter."""

    counts: MutableMapping[str, int] = field(default_factory=dict)

    @quorate.command
    def fill(self, items: int) -> None:
        """Create the missing counters."""
        self.counts.update(dict.fromkeys(map(str, range(len(self.counts), items)), 0))

    @quorate.command
    def add(self, key: str) -> int:
        """Increment a counter."""
        self.counts[key] += 1
        return self.counts[key]


class Machine:
    """A state machine. The command `=N` creates N counters, and any other names a counter."""

    def __init__(self) -> None:
        self.counts: dict[str, int] = {}

    def apply(self, command: bytes) -> bytes:
        """Apply a command."""
        key = command.decode()
        if key.startswith("="):
            self.counts.update(dict.fromkeys(map(str, range(len(self.counts), int(key[1:]))), 0))
            return b""
        self.counts[key] += 1
        return b"%d" % self.counts[key]

    def snapshot(self) -> bytes:
        """Encode all counters."""
        return json.dumps(self.counts).encode()

    def restore(self, snapshot: bytes) -> None:
        """Replace all counters."""
        self.counts = json.loads(snapshot)


def _total(state: InMapping | Machine) -> int:
    return sum(state.counts.values())


@contextlib.contextmanager
def replicated(place: Place) -> Iterator[Counters]:
    """Open a replicated object."""
    with quorate.Client(place.address, timeout=TIMEOUT_S) as client:
        copy = client.replicated(place.name, InMapping)
        yield Counters(
            partial(copy.call, InMapping.fill),
            partial(copy.call, InMapping.add),
            partial(copy.read, _total),
        )
        copy.close()


@contextlib.contextmanager
def state_machine(place: Place) -> Iterator[Counters]:
    """Open a replicated state machine."""
    with quorate.Client(place.address, timeout=TIMEOUT_S) as client:
        copy = client.state_machine(place.name, Machine())
        yield Counters(
            lambda items: copy.submit(b"=%d" % items),
            lambda key: copy.submit(key.encode()),
            partial(copy.read, _total),
        )
        copy.close()


@contextlib.contextmanager
def redis(place: Place) -> Iterator[Counters]:
    """Open a hash of Redis with a field for each counter."""
    from redis import Redis

    def fill(items: int) -> None:
        if not client.exists(place.name):
            client.hset(place.name, mapping=dict.fromkeys(range(items), 0))

    with Redis(port=int(place.address), socket_timeout=TIMEOUT_S) as client:
        yield Counters(
            fill,
            partial(client.hincrby, place.name),
            lambda: sum(map(int, client.hvals(place.name))),
        )
