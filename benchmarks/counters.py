"""The same set of counters in each system that objects.py measures."""

from __future__ import annotations

import asyncio
import contextlib
import json
import logging
import sys
import threading
from collections import Counter
from collections.abc import Callable, Iterator, MutableMapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import quorate

sys.path += [str(Path(__file__).with_name("peers") / peer) for peer in ("pysyncobj", "redis")]

TIMEOUT_S = 60


class Place(NamedTuple):
    """Where one process finds its counters.

    Attributes:
        address: The connection string of the server, or the addresses of PySyncObj's replicas.
        name: The name of the set of counters.
        index: The number of this process.
        loop: The event loop of the callers, which runs in a thread. None if the caller blocks.
    """

    address: str
    name: str
    index: int
    loop: asyncio.AbstractEventLoop | None

    def finish(self, result: Any) -> Any:
        """Wait for the result of a call, in a process of either style."""
        if self.loop is None:
            return result
        return asyncio.run_coroutine_threadsafe(result, self.loop).result()


class Counters(NamedTuple):
    """One process's connection to a set of counters.

    Attributes:
        fill: Creates the missing counters among "0", "1" and so on, up to the given number.
        add: Increments a counter, and returns its new value. With a loop, it must be awaited.
        total: Returns the current sum of all counters.
    """

    fill: Callable[[int], object]
    add: Callable[[str], Any]
    total: Callable[[], int]


def start_loop() -> asyncio.AbstractEventLoop:
    """Run an event loop in a thread, so that copies keep up while the process waits for others."""
    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return loop


@dataclass
class InDict:
    """An object whose calls read all counters."""

    counts: dict[str, int] = field(default_factory=dict)

    @quorate.command
    def fill(self, items: int) -> None:
        """Create the missing counters."""
        self.counts.update(dict.fromkeys(map(str, range(len(self.counts), items)), 0))

    @quorate.command
    def add(self, key: str) -> int:
        """Increment a counter."""
        self.counts[key] += 1
        return self.counts[key]


@dataclass
class InMapping(InDict):
    """An object whose calls read only their own counter."""

    counts: MutableMapping[str, int] = field(default_factory=dict)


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


def _total(state: InDict | Machine) -> int:
    return sum(state.counts.values())


@contextlib.contextmanager
def _client(place: Place) -> Iterator[Any]:
    kind = quorate.Client if place.loop is None else quorate.AsyncClient
    client = kind(place.address, timeout=TIMEOUT_S)
    try:
        yield client
    finally:
        place.finish(client.close())


@contextlib.contextmanager
def replicated(kind: type[InDict], place: Place) -> Iterator[Counters]:
    """Open a replicated object."""
    with _client(place) as client:
        copy = client.replicated(place.name, kind)
        yield Counters(
            lambda items: place.finish(copy.call(kind.fill, items)),
            partial(copy.call, kind.add),
            lambda: place.finish(copy.read(_total)),
        )
        place.finish(copy.close())


@contextlib.contextmanager
def state_machine(place: Place) -> Iterator[Counters]:
    """Open a replicated state machine."""
    with _client(place) as client:
        copy = client.state_machine(place.name, Machine())
        yield Counters(
            lambda items: place.finish(copy.submit(b"=%d" % items)),
            lambda key: copy.submit(key.encode()),
            lambda: place.finish(copy.read(_total)),
        )
        place.finish(copy.close())


@contextlib.contextmanager
def redis(place: Place) -> Iterator[Counters]:
    """Open a hash of Redis with a field for each counter, for one blocking caller."""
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


@contextlib.contextmanager
def pysyncobj(settings: dict[str, Any], directory: Path, place: Place) -> Iterator[Counters]:
    """Make this process a replica of PySyncObj. A call that a new leader rejects is retried."""
    from pysyncobj import SyncObj, SyncObjConf, SyncObjException, replicated

    class Replica(SyncObj):
        def __init__(self) -> None:
            others = place.address.split(",")
            own = others.pop(place.index)
            journal = str(directory / own.replace(":", "-"))
            conf = SyncObjConf(journalFile=journal, connectionRetryTime=0.2, **settings)
            super().__init__(own, others, conf)
            self.counts = Counter()

        @replicated
        def fill(self, items: int) -> None:
            self.counts.update(dict.fromkeys(map(str, range(items)), 0))

        @replicated
        def add(self, key: str) -> int:
            self.counts[key] += 1
            return self.counts[key]

        @replicated
        def total(self) -> int:
            return self.counts.total()

    def call(method: Callable[..., Any], *args: Any) -> Any:
        for _ in range(TIMEOUT_S // 2):
            with contextlib.suppress(SyncObjException):
                return method(*args, sync=True, timeout=2)
        raise TimeoutError("PySyncObj does not respond")

    def attempt(key: str) -> asyncio.Future[tuple[int, int]]:
        done = place.loop.create_future()
        replica.add(
            key, callback=lambda *both: place.loop.call_soon_threadsafe(done.set_result, both)
        )
        return done

    async def add_in_task(key: str) -> int:
        while True:
            value, error = await attempt(key)
            if not error:
                return value

    logging.disable()  # when it is tuned, PySyncObj often logs that its replicas may have diverged
    replica = Replica()
    yield Counters(
        partial(call, replica.fill),
        partial(call, replica.add) if place.loop is None else add_in_task,
        partial(call, replica.total),
    )
