"""A program that appends unique numbers to a replicated list, and the check of its history."""

from __future__ import annotations

import asyncio
import contextlib
import random
import zlib
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any
from unittest import mock

import msgspec

import quorate
from quorate import AsyncClient, AsyncReplicated, OutcomeUnknown, Unavailable, WritesLost
from quorate.properties.history.linearizability import check_history
from quorate.properties.history.models import UNKNOWN, Model, Operation
from quorate.service.recipes.replicated import appender, log, snapshotter
from quorate.service.recipes.replicated.follower import ObjectFollower
from support.service.workload.setting import Violated
from support.waiting import HANG_S

NAME = "numbers"
CALLERS = 3
HISTORY_CHANGES = 10
"""So short that a copy which was disconnected must load a snapshot."""

Summary = tuple[int, int]


@dataclass
class Numbers:
    """Each result identifies the whole list, by its length and a checksum."""

    numbers: list[int] = field(default_factory=list)
    checksum: int = 0

    @quorate.command
    def append(self, number: int) -> Summary:
        self.numbers.append(number)
        self.checksum = zlib.crc32(b"%d" % number, self.checksum)
        return self.summary()

    def summary(self) -> Summary:
        return len(self.numbers), self.checksum


class Record(msgspec.Struct):
    """What is known about an operation. A later record with the same number replaces this one."""

    number: int
    name: str
    called: int
    returned: int | None = None
    result: Summary | None = None
    is_rejected: bool = False


@contextlib.contextmanager
def small_scale(value_bytes: int, count: Callable[[str], None]) -> Iterator[None]:
    """Make segments short and snapshots frequent, and count the rare paths."""
    load, abandon, write = (
        ObjectFollower._load,
        log.ObjectLog.abandon_snapshot,
        log.ObjectLog.write_snapshot,
    )

    async def count_load(follower: ObjectFollower, manifest: log.Manifest) -> None:
        await load(follower, manifest)
        if follower.is_loaded:
            count("jumps to a snapshot")

    async def count_abandon(*args: Any) -> None:
        await abandon(*args)
        count("snapshots taken over")

    async def count_write(*args: Any) -> None:
        count("snapshots begun")
        await write(*args)

    with (
        mock.patch.multiple(log, SEGMENT_ENTRIES=4, VALUE_BYTES=value_bytes),
        mock.patch.object(snapshotter, "DELAY_S", 0.8),
        mock.patch.object(appender, "RETRY_S", 0.01),  # before the watch shows the original
        mock.patch.object(ObjectFollower, "_load", count_load),
        mock.patch.multiple(
            log.ObjectLog, abandon_snapshot=count_abandon, write_snapshot=count_write
        ),
    ):
        yield


@dataclass
class Program:
    """Several callers that share one copy. Any error but that of an outage ends the program.

    Attributes:
        now: A clock that all programs share.
        record: Keeps a record, even if the program is killed next.
        think_s: The mean delay between two operations of a caller.
        should_stop: Whether the faults are over.
    """

    now: Callable[[], int]
    record: Callable[[Record], None]
    think_s: float
    should_stop: Callable[[], bool]

    async def run(self, where: Any, timeout_s: float) -> None:
        """Work until `should_stop`, and then until the copy has made one more call."""
        async with AsyncClient(where, timeout=timeout_s) as client:
            numbers = client.replicated(NAME, Numbers)
            await asyncio.gather(*(self._work(numbers) for _ in range(CALLERS)))
            async with asyncio.timeout(HANG_S):
                while not await self._perform(numbers, "call", self.now()):
                    await asyncio.sleep(self.think_s)

    async def _work(self, numbers: AsyncReplicated[Numbers]) -> None:
        while not self.should_stop():
            called = self.now()
            if await self._perform(numbers, random.choice(("call", "call", "read")), called):
                # A local read may be stale, but not older than this caller's latest operation.
                await self._perform(numbers, "read_local", called)
            await asyncio.sleep(random.uniform(0, 2 * self.think_s))

    async def _perform(self, numbers: AsyncReplicated[Numbers], name: str, called: int) -> bool:
        record = Record(random.getrandbits(60), name, called)
        try:
            if name == "call":
                self.record(record)
                record.result = await numbers.call(Numbers.append, record.number)
            else:
                record.result = await getattr(numbers, name)(Numbers.summary)
            record.returned = self.now()
        except WritesLost:
            raise
        except Unavailable:
            record.is_rejected = True
        except OutcomeUnknown:
            pass
        self.record(record)
        return record.result is not None


class ListEndingAs(Model):
    """A list whose final value is known, which spares the search all other orders of the calls.

    The state is the length of the list.
    """

    name = "list"
    operations = ("call", "read", "read_local")
    initial = 0

    def __init__(self, final: list[int]) -> None:
        plain = Numbers()
        self._final = final
        self._summaries = [plain.summary(), *map(plain.append, final)]

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        return name != "call"

    def step(self, state: int, name: str, argument: Any, result: Any) -> int | None:
        if name == "call":
            if self._final[state : state + 1] != [argument]:
                return None
            state += 1
        return state if result in (UNKNOWN, self._summaries[state]) else None


async def check(client: AsyncClient, records: Iterable[Record], now: int) -> Counter[str]:
    """Load a new copy, and judge the history. Returns counts of outcomes. Raises Violated."""
    async with client.replicated(NAME, Numbers) as numbers:
        final = await numbers.read(lambda state: state)
    latest = {record.number: record for record in records}.values()
    history = [
        Operation(
            process=record.number,
            name=record.name,
            argument=record.number,
            result=record.result or UNKNOWN,
            called=record.called,
            returned=record.returned,
        )
        for record in (*latest, Record(0, "read", now, now + 1, final.summary()))
        if not record.is_rejected
    ]
    history.sort(key=lambda operation: operation.called)
    result = check_history(history, ListEndingAs(final.numbers))
    if result.verdict != "holds":
        doubled = len(final.numbers) - len(set(final.numbers))
        raise Violated("linearizable", f"{result.verdict}, with {doubled} doubled calls")
    return Counter(
        "rejected" if record.is_rejected else record.name if record.result else "unknown"
        for record in latest
    )
