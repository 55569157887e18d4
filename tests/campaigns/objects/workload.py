"""A program that calls and reads one subject, and records what it sees."""

import asyncio
import contextlib
import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from unittest import mock

from campaigns.objects.oracle import READS, Record, Subject
from campaigns.objects.subjects import (
    ACCOUNTS,
    OPENING_BALANCE,
    Bank,
    Machine,
    NewBank,
    NewMachine,
    NewNumbers,
    Numbers,
    Overdrawn,
    Queue,
    Room,
    View,
)
from quorate import AsyncClient, ObjectNotFound, OutcomeUnknown, Overloaded, Unavailable, WritesLost
from quorate.recipes.objects.calls import instance
from quorate.recipes.objects.commit import turns
from quorate.recipes.objects.commit.turns import Turns
from quorate.recipes.objects.fields import mapping_field
from quorate.recipes.state_machines import appender, log, pacer, snapshotter
from quorate.recipes.state_machines.follower import MachineFollower
from quorate.store.transports.etcd.transport import EtcdTransport
from support.waiting import HANG_S

CALLERS = 3
HISTORY_CHANGES = 10
"""So short that a copy which was disconnected must load a snapshot."""
LOG_BYTES = 3000
"""A snapshot is due after about five entries."""
REFRESH_INTERVAL_S = 2.0
"""So long that most operations begin on a copy that lags."""
ETCD_LAG_S = 0.1
QUEUE_CALLERS = 6
"""How many calls of the queue begin during the think time of one caller of another subject."""
PUT_SHARE = 0.4
"""Less than half, so that the queue is often empty. A put and a take then undo each other."""
CANCELLED_SHARE = 0.1


def lagging_on_etcd(lag_s: float, only: MachineFollower | None = None) -> Any:
    """Return a context in which copies on etcd, which paces no watches, apply entries late."""
    advance = MachineFollower._advance_batch

    async def advance_later(follower: MachineFollower, first: Any, watch: Any) -> None:
        is_on_etcd = isinstance(follower._log.core._transport, EtcdTransport)
        is_idle = not (follower.submissions or watch.changes)  # the delays must not add up
        if is_on_etcd and is_idle and only in (None, follower):
            await asyncio.sleep(lag_s)
        await advance(follower, first, watch)

    return mock.patch.object(MachineFollower, "_advance_batch", advance_later)


@contextlib.contextmanager
def small_scale(value_bytes: int, count: Callable[[str], None]) -> Iterator[None]:
    """Make segments short and snapshots frequent, let copies lag, and count the rare paths."""

    def counting(owner: type, name: str, event: str, when: Callable[..., object]) -> Any:
        real = getattr(owner, name)

        def counted(*args: Any, **kwargs: Any) -> Any:
            if when(*args, **kwargs):
                count(event)
            return real(*args, **kwargs)

        return mock.patch.object(owner, name, counted)

    def always(*_: object) -> bool:
        return True

    def is_rejected(_: Turns, is_committed: bool) -> bool:
        return not is_committed

    with (
        mock.patch.object(log, "VALUE_BYTES", value_bytes),
        mock.patch.object(instance, "CACHED_FIELD_BYTES", 1),
        mock.patch.object(mapping_field, "UNCACHED_ITEMS_MAX", 1),
        mock.patch.multiple(appender, SEGMENT_ENTRIES=4, SEGMENT_S=0.5),
        mock.patch.multiple(
            snapshotter, LOG_BYTES_MIN=LOG_BYTES, BUSY_LOG_BYTES_MIN=LOG_BYTES, WRITER_S=0.8
        ),
        mock.patch.multiple(snapshotter, QUIET_LOG_BYTES_MIN=LOG_BYTES // 2, QUIET_S=0.5),
        mock.patch.object(turns, "ABANDONED_S", 1.0),
        mock.patch.object(pacer, "BUSY_ENTRIES", 1),
        lagging_on_etcd(ETCD_LAG_S),
        counting(MachineFollower, "catch_up", "paced reads", lambda it: it.pacing.is_paced),
        counting(MachineFollower, "_load", "jumps to a snapshot", lambda it, *_: it.is_loaded),
        counting(log.MachineLog, "abandon_snapshot", "snapshots taken over", always),
        counting(log.MachineLog, "write_snapshot", "snapshots begun", always),
        counting(Turns, "note_outcome", "transactions that ran again", is_rejected),
    ):
        yield


@dataclass
class Program:
    """Several callers that share one copy. Any error but that of an outage ends the program.

    Attributes:
        subject: What the program replicates.
        is_new: Whether the program is of the new release.
        directory: Where the program keeps tentative calls, if its subject has any.
        now: A clock that all programs share.
        record: Keeps a record, even if the program is killed next.
        think_s: The mean delay between two operations of a caller.
        should_stop: Whether the faults are over.
        queue_timeout_share: The share of the client's timeout that a call of the queue has. On real
            processes, a small share would let no call return if the machine is slow.
    """

    subject: Subject
    is_new: bool
    directory: Callable[[], Path]
    now: Callable[[], int]
    record: Callable[[Record], None]
    think_s: float
    should_stop: Callable[[], bool]
    queue_timeout_share: float = 1.0

    async def run(self, where: Any, timeout_s: float) -> None:
        """Work until `should_stop`, and then until the copy has made one more call."""
        async with AsyncClient(where, timeout=timeout_s) as client:
            if self.subject is Subject.ROOM:
                await _RoomVisitor(self, client).run()
                return
            if self.subject is Subject.QUEUE:
                await _QueueUser(self, client, timeout_s).run()
                return
            copy = self._open(client)
            await asyncio.gather(*(self._work(copy, timeout_s) for _ in range(CALLERS)))
            async with asyncio.timeout(HANG_S):
                while not await self._perform(copy, "call", self.now(), timeout_s):
                    await asyncio.sleep(self.think_s)

    @property
    def _kind(self) -> Any:
        if self.subject is Subject.MACHINE:
            return NewMachine if self.is_new else Machine
        if self.subject.is_bank:
            return NewBank if self.is_new else Bank
        return NewNumbers if self.is_new else Numbers

    def _open(self, client: AsyncClient) -> Any:
        if self.subject is Subject.MACHINE:
            return client.state_machine(
                self.subject.value, self._kind(), refresh_interval=REFRESH_INTERVAL_S
            )
        directory = self.directory() if self.subject is Subject.TENTATIVE_BANK else None
        return client.replicated(
            self.subject.value,
            self._kind,
            offline_directory=directory,
            refresh_interval=REFRESH_INTERVAL_S,
        )

    async def _work(self, copy: Any, timeout_s: float) -> None:
        is_tentative = self.subject is Subject.TENTATIVE_BANK
        names = "call", "tentative call" if is_tentative else "call", "read"
        while not self.should_stop():
            called = self.now()
            if await self._perform(copy, random.choice(names), called, timeout_s):
                # A local read may be stale, but not older than this caller's latest operation.
                await self._perform(copy, "read_local", called, timeout_s)
            await asyncio.sleep(random.uniform(0, 2 * self.think_s))

    async def _perform(self, copy: Any, name: str, called: int, timeout_s: float) -> bool:
        record = Record(self.subject, 2 * random.getrandbits(50) + self.is_new, name, called)
        try:
            if name in READS:
                record.result = await getattr(copy, name)(self._kind.view)
            else:
                record.result = await self._write(copy, record, timeout_s)
        except Overdrawn as error:
            record.result, record.is_overdrawn = error.args[0], True
        except WritesLost:
            raise
        except Overloaded, Unavailable:
            record.is_rejected = True
        except OutcomeUnknown:
            pass
        if record.result is not None:
            record.returned = self.now()
        self.record(record)
        return record.result is not None

    async def _write(self, copy: Any, record: Record, timeout_s: float) -> View | None:
        if self.subject.is_bank:
            amount = random.randint(1, 2 * OPENING_BALANCE)
            # Each release mostly uses its own account of each pair. Concurrent transfers then read
            # each other's items without changing the same one, which invites write skew.
            own = range(self.is_new, ACCOUNTS, 2)
            accounts = random.choice((own, own, own, range(ACCOUNTS)))
            record.arguments = (*random.sample(accounts, 2), amount)
        self.record(record)
        if self.subject is Subject.MACHINE:
            length, checksum = (await copy.submit(b"%d" % record.number)).split()
            return ((int(length), int(checksum)),)
        command = self._kind.transfer if self.subject.is_bank else self._kind.append
        if record.name == "call":
            return await copy.call(command, record.number, *record.arguments)
        # A tentative call takes effect at some time before its final result is known.
        call = await copy.call_tentative(command, record.number, *record.arguments)
        with contextlib.suppress(TimeoutError, Overloaded, Unavailable):
            return (await copy.wait_committed(call.number, wait=timeout_s)).result()
        return None


class _QueueUser:
    """The callers of a program that put numbers into a queue, and take them out.

    A call begins without waiting for earlier calls, so the calls of a batch have different
    deadlines. Some calls are also cancelled. So some calls of a batch end while the others go on.
    """

    def __init__(self, program: Program, client: AsyncClient, timeout_s: float) -> None:
        self._program = program
        self._timeout_s = program.queue_timeout_share * timeout_s
        self._queue = client.replicated(
            Subject.QUEUE, Queue, refresh_interval=REFRESH_INTERVAL_S, timeout=self._timeout_s
        )

    async def run(self) -> None:
        async with asyncio.TaskGroup() as calls:
            while not self._program.should_stop():
                is_cancelled = random.random() < CANCELLED_SHARE
                cancel_s = random.uniform(0, self._timeout_s / 2) if is_cancelled else None
                calls.create_task(self._perform(cancel_s))
                await asyncio.sleep(random.expovariate(QUEUE_CALLERS / self._program.think_s))
        async with asyncio.timeout(HANG_S):
            while not await self._perform(None):
                await asyncio.sleep(self._program.think_s)

    async def _perform(self, cancel_s: float | None) -> bool:
        """Put or take a number, and cancel that call after a time. Returns whether it returned."""
        record = Record(Subject.QUEUE, random.getrandbits(50), "call", self._program.now())
        if random.random() < PUT_SHARE:
            record.arguments = (record.number,)
        command: Any = Queue.put if record.arguments else Queue.take
        self._program.record(record)
        try:
            async with asyncio.timeout(cancel_s):
                taken = await self._queue.call(command, *record.arguments)
            record.result = () if taken is None else ((taken, 0),)
            record.returned = self._program.now()
        except WritesLost:
            raise
        except Overloaded, Unavailable:
            record.is_rejected = True
        except OutcomeUnknown:
            pass
        except TimeoutError:
            record.is_cancelled = True
        self._program.record(record)
        return record.result is not None


class _RoomVisitor:
    """The callers of a program that join a room, delete it on a condition, and create it again.

    They share one handle, which must follow the name from each room to the next.
    """

    def __init__(self, program: Program, client: AsyncClient) -> None:
        self._program = program
        self._client = client
        self._room = client.replicated(
            Subject.ROOM, Room, create=False, refresh_interval=REFRESH_INTERVAL_S
        )

    async def run(self) -> None:
        await asyncio.gather(*(self._work() for _ in range(CALLERS)))
        async with asyncio.timeout(HANG_S):
            while not await self._perform("call"):
                await asyncio.sleep(self._program.think_s)

    async def _work(self) -> None:
        while not self._program.should_stop():
            await self._perform(random.choice(("call", "call", "deletion", "deletion", "read")))
            await asyncio.sleep(random.uniform(0, self._program.think_s))

    async def _perform(self, name: str) -> bool:
        """Perform an operation, and create the room if it is missing. Returns whether it worked."""
        record = Record(Subject.ROOM, random.getrandbits(50), name, self._program.now())
        self._program.record(record)
        is_missing = False
        try:
            record.result = await self._result(record)
            record.is_rejected = record.result is None
        except WritesLost:
            raise
        except (ObjectNotFound, Overloaded, Unavailable) as error:
            record.is_rejected, is_missing = True, isinstance(error, ObjectNotFound)
        except OutcomeUnknown:
            pass
        self._program.record(record)
        if is_missing:
            await self._perform("creation")
        return record.result is not None

    async def _result(self, record: Record) -> View | None:
        """Return the view of the room that an operation has seen; None if it has returned False."""
        if record.name == "call":
            return await self._room.call(Room.join, record.number)
        if record.name == "read":
            return await self._room.read(Room.view)
        if record.name == "creation":
            room = Room(record.number)
            return room.view() if await self._client.create_object(Subject.ROOM, room) else None

        def may_close(room: Room) -> bool:
            # The program may be killed as soon as the deletion has been sent.
            record.arguments = (room.id, *room.numbers)
            self._program.record(record)
            return room.may_close()

        if not await self._room.delete(when=may_close):
            return None
        return ((record.arguments[0], len(record.arguments) - 1),)
