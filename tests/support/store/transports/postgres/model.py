"""A model of the SQL in `store/transports/postgres/schema.py`, for simulated hosts.

`test_table.py` runs the same tests on this model and on PostgreSQL.
"""

import asyncio
import contextlib
import copy
import pickle
import random
import time
from collections.abc import Awaitable, Callable, Collection, Iterator
from typing import Any
from unittest import mock
from weakref import WeakKeyDictionary

from msgspec.structs import replace

from quorate.store.api.errors import Unavailable
from quorate.store.transports.postgres import sharing
from quorate.store.transports.postgres.connection import SILENCE_S
from quorate.store.transports.postgres.follower import LogFollower
from quorate.store.transports.postgres.table import (
    Append,
    Head,
    LogRow,
    SnapshotId,
    Tail,
    next_chain,
)
from quorate.store.transports.postgres.url import PostgresUrl

PORT = 5432
FLUSH_S = 0.002
ROWS_MAX = 7  # small, so that catching up often takes several reads


class Tables:
    """What the database has committed. Each method is one transaction.

    Attributes:
        head: The head row.
        log: The entries up to the head, each with its `log_bytes`.
        unflushed: The entries after the head, each with the head that it would lead to.
        parts: The parts of snapshots.
        is_restarted: Whether the head is not intact only because of a clean restart.
    """

    def __init__(self) -> None:
        self.head: Head | None = None
        self.log: dict[int, tuple[LogRow, int]] = {}
        self.unflushed: list[tuple[LogRow, Head]] = []
        self.parts: dict[tuple[SnapshotId, int], bytes] = {}
        self.is_restarted = False

    def backup(self) -> Tables:
        """A copy, such as a standby has. The database notices that it has been moved."""
        other = Tables()
        other.head = self.head and replace(self.head, is_intact=False)
        other.log = copy.copy(self.log)
        other.unflushed = copy.copy(self.unflushed)
        other.parts = copy.copy(self.parts)
        return other

    def cold_copy(self) -> Tables:
        """A copy of the files of the stopped server. It starts like its original."""
        other = self.backup()
        other.is_restarted = self.is_restarted or (self.head is not None and self.head.is_intact)
        return other

    def recover(self) -> None:
        """After a crash, lose any number of the latest entries that were not flushed."""
        del self.unflushed[random.randint(0, len(self.unflushed)) :]

    def restart(self) -> None:
        """Shut down cleanly, and start again."""
        if self.head is not None and self.head.is_intact:
            self.head, self.is_restarted = replace(self.head, is_intact=False), True

    def resume(self, resumption: Append, chain: int) -> None:
        before = self.head
        if before and before.chain == chain and self.is_restarted and self.append(resumption):
            kept = "previous_epoch", "epoch_slot", "grace_until_ms"
            self.head = replace(self.head, **{it: getattr(before, it) for it in kept})

    def renew_mark(self) -> None:
        pass

    def clock_ms(self) -> int:
        return int(1000 * time.time())

    def append(self, append: Append) -> int:
        head, clock_ms = self._at_latest_entry(), self.clock_ms()
        if head is None or head.epoch != append.epoch or append.only_after not in (None, head.slot):
            return 0
        if clock_ms > (append.deadline_ms or clock_ms) or not (head.is_intact or append.new_epoch):
            return 0
        now_ms = head.now_ms + clock_ms - head.appended_ms
        now_ms = max(head.now_ms, min(now_ms, append.now_max_ms or now_ms))
        head = replace(
            head,
            slot=head.slot + 1,
            chain=next_chain(head.chain, now_ms, append.entry),
            log_bytes=head.log_bytes + len(append.entry),
            now_ms=now_ms,
            appended_ms=clock_ms,
        )
        self.unflushed.append((LogRow(head.chain, now_ms, append.entry), head))
        if append.new_epoch:
            head = replace(head, epoch=append.new_epoch, previous_epoch=head.epoch)
            head = replace(head, epoch_slot=head.slot, grace_until_ms=now_ms + head.grace_ms)
            self.head, self.is_restarted = replace(head, is_intact=True), False
            self.flush()
        return head.slot

    def flush(self) -> None:
        if self.head is not None and self.head.is_intact:
            self.head = self._at_latest_entry()
            self.log |= {head.slot: (row, head.log_bytes) for row, head in self.unflushed}
            self.unflushed = []

    def _at_latest_entry(self) -> Head | None:
        if self.head is None or not self.unflushed:
            return self.head
        names = "slot", "chain", "log_bytes", "now_ms", "appended_ms"
        return replace(self.head, **{it: getattr(self.unflushed[-1][1], it) for it in names})

    def read(self, after: int | None, appended: int = 0) -> Tail:
        if self.head is None:
            return Tail(None, [])
        rows = []
        if after is not None and after + 1 in self.log:
            last = min(after + ROWS_MAX, self.head.slot)
            rows = [self.log[slot][0] for slot in range(after + 1, last + 1)]
        return Tail(replace(self.head, clock_ms=self.clock_ms()), rows, appended)

    def write_parts(self, snapshot: SnapshotId, first: int, parts: list[bytes]) -> None:
        self.parts.update(((snapshot, part), data) for part, data in enumerate(parts, first))

    def read_parts(self, snapshot: SnapshotId, first: int, count: int) -> list[bytes]:
        keys = ((snapshot, part) for part in range(first, first + count))
        return [self.parts[key] for key in keys if key in self.parts]

    def read_rows(self, first: int, last: int, size_bytes: int) -> list[LogRow]:
        if self.head is None or first not in self.log:
            return []
        slots = range(first, min(last, self.head.slot) + 1)
        end = self.log[first][1] + size_bytes
        return [self.log[it][0] for it in slots if it in self.log and self.log[it][1] < end]

    def create(
        self, writer: int, parts: int, epoch: int, now_ms: int, grace_ms: int, format: int
    ) -> bool:
        if self.head is not None or self._count(SnapshotId(0, writer)) != parts:
            self._delete(lambda id: id.writer == writer)
            return False
        clock_ms = self.clock_ms()
        latest_entry = 0, epoch, 0, now_ms, clock_ms, clock_ms
        self.head = Head(format, grace_ms, *latest_entry, True, epoch, 0, 0, 0, 0, writer, parts, 0)
        self._delete(lambda id: id.writer != writer)
        return True

    def publish(
        self, snapshot: SnapshotId, parts: int, chain: int, kept_ms: int, kept_bytes: int
    ) -> None:
        head = self.head
        row, log_bytes = self.log.get(snapshot.slot, (None, 0))
        is_newer = head is not None and head.is_intact and snapshot.slot > head.snapshot_slot
        if not is_newer or row is None or row.chain != chain or self._count(snapshot) != parts:
            self._delete(lambda id: id == snapshot)
            return
        assert head is not None
        self.head = replace(
            head,
            snapshot_slot=snapshot.slot,
            snapshot_writer=snapshot.writer,
            snapshot_parts=parts,
            snapshot_log_bytes=log_bytes,
        )
        self.log = {
            slot: (row, size)
            for slot, (row, size) in self.log.items()
            if slot > head.snapshot_slot
            or (row.now_ms > head.now_ms - kept_ms and size > head.log_bytes - kept_bytes)
        }
        kept = snapshot.writer, head.snapshot_writer
        self._delete(lambda id: id.slot <= snapshot.slot and id.writer not in kept)

    def _count(self, snapshot: SnapshotId) -> int:
        return sum(id == snapshot for id, _ in self.parts)

    def _delete(self, condition: Callable[[SnapshotId], bool]) -> None:
        self.parts = {key: data for key, data in self.parts.items() if not condition(key[0])}


class ModelServer:
    """Serves tables over the simulated network, so that its faults apply.

    Attributes:
        tables: The data. A failover replaces it.
        can_listen: False to act like a pooler.
        flush_s: How long a flush takes.
        requests: How many requests it has executed.
        flushes: How many of them have flushed the log.
        logins: How many sessions have begun.
        sessions: How many of them are open.
    """

    def __init__(self, *, can_listen: bool = True) -> None:
        self.tables = Tables()
        self.can_listen = can_listen
        self.flush_s = FLUSH_S
        self.requests = 0
        self.flushes = 0
        self.logins = 0
        self.sessions = 0
        self._listening: dict[asyncio.StreamWriter, frozenset[str]] = {}

    async def serve(self) -> None:
        """The program of the database's host."""
        self._listening = {}
        self._flush_lock = asyncio.Lock()
        self.tables.recover()
        async with await asyncio.start_server(self._session, "0.0.0.0", PORT) as server:
            await server.serve_forever()

    async def _session(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.logins += 1
        self.sessions += 1
        with contextlib.closing(writer), contextlib.suppress(OSError, EOFError):
            while True:
                name, args = await _receive(reader)
                _send(writer, ("result", await self._execute(writer, name, args)))
        self._listening.pop(writer, None)
        self.sessions -= 1

    async def _execute(self, writer: asyncio.StreamWriter, name: str, args: tuple[Any, ...]) -> Any:
        self.requests += 1
        if name == "notify":
            return self._notify(*args)
        if name == "append":
            return self._append(*args)
        if name != "exchange":
            return getattr(self.tables, name)(*args)
        after, append, listen, flush = args
        if listen is not None and self.can_listen:
            self._listening[writer] = listen
        appended = 0 if append is None else self._append(append)
        if flush and self.tables.unflushed:
            await self._flush(self.tables.unflushed[-1])
        return self.tables.read(after, appended)

    def _append(self, append: Append) -> int:
        if slot := self.tables.append(append):
            self._notify(append.channels, slot)
        return slot

    async def _flush(self, awaited: tuple[LogRow, Head]) -> None:
        async with self._flush_lock:
            if awaited in self.tables.unflushed:
                await asyncio.sleep(self.flush_s)
                self.tables.flush()
                self.flushes += 1

    def _notify(self, channels: Collection[str], slot: int) -> None:
        for writer, listening in self._listening.items():
            for channel in sorted(listening.intersection(channels)):
                _send(writer, ("notification", (channel, slot)))


class ModelTable:
    """A `LogTable` that passes each call to a function."""

    def __init__(self, call: Callable[..., Awaitable[Any]], close: Callable[[], None]) -> None:
        self.can_listen = False
        self.on_notification: Callable[[str, int], None] = lambda *_: None
        self.on_lost: Callable[[], None] = lambda: None
        self.close = close
        self._call = call

    async def exchange(
        self, after: Any, append: Any = None, listen: Any = None, *, flush: bool = True
    ) -> Any:
        return await self._call("exchange", after, append, listen, flush)

    def __getattr__(self, name: str) -> Callable[..., Awaitable[Any]]:
        return lambda *args: self._call(name, *args)


class LocalTable(ModelTable):
    """A `LogTable` without a network.

    Attributes:
        tables: The data.
        requests: The name of each call so far.
        before: Awaited with the name of each call, which it may delay or fail.
    """

    def __init__(self, tables: Tables | None = None) -> None:
        super().__init__(self._execute, lambda: self.requests.append("close"))
        self.tables = tables or Tables()
        self.requests: list[str] = []
        self.before: Callable[[str], Awaitable[object]] = lambda _: asyncio.sleep(0)

    async def _execute(self, name: str, *args: Any) -> Any:
        self.requests.append(name)
        await self.before(name)
        if name != "exchange":
            return None if name == "notify" else getattr(self.tables, name)(*args)
        after, append, _, flush = args
        appended = self.tables.append(append) if append else 0
        if flush:
            self.tables.flush()
        return self.tables.read(after, appended)


def head_with(**fields: Any) -> Head:
    """A head whose other fields are 0."""
    return Head(**dict.fromkeys(Head.__struct_fields__, 0) | fields)


async def connect(host: str, *, can_listen: bool) -> ModelTable:
    """Open a table on a `ModelServer`."""
    try:
        async with asyncio.timeout(SILENCE_S):
            reader, writer = await asyncio.open_connection(host, PORT)
    except OSError as error:
        raise Unavailable(f"cannot connect: {error!r}") from None
    results: asyncio.Queue[Any] = asyncio.Queue()

    async def read() -> None:
        with contextlib.suppress(OSError, EOFError):
            while True:
                kind, body = await _receive(reader)
                if kind == "result":
                    results.put_nowait(body)
                else:
                    table.on_notification(*body)
        results.put_nowait(Unavailable("the connection was lost"))
        table.on_lost()

    async def call(name: str, *args: Any) -> Any:
        _send(writer, (name, args))
        try:
            async with asyncio.timeout(SILENCE_S):
                result = await results.get()
        except TimeoutError:
            result = Unavailable("no response")
        if isinstance(result, Unavailable):
            raise result
        return result

    def close() -> None:
        reading.cancel()
        writer.close()

    reading = asyncio.create_task(read())
    table = ModelTable(call, close)
    table.can_listen = can_listen
    return table


def _send(writer: asyncio.StreamWriter, message: object) -> None:
    if not writer.is_closing():
        data = pickle.dumps(message)
        writer.write(len(data).to_bytes(4) + data)


async def _receive(reader: asyncio.StreamReader) -> Any:
    return pickle.loads(await reader.readexactly(int.from_bytes(await reader.readexactly(4))))


class FollowerTask:
    """A `FollowerHost` on the event loop of a simulated process, which has no threads."""

    def __init__(self, url: PostgresUrl, server: ModelServer) -> None:
        host = url.endpoints[0].partition(":")[0]

        async def open_table(_may_create: bool) -> Any:
            return await connect(host, can_listen=server.can_listen)

        self.follower = LogFollower(open_table, str(url), url.failover_grace_s)
        self.call_soon = asyncio.get_running_loop().call_soon
        self._task = asyncio.create_task(self.follower.run())

    def retain(self, user: object) -> None:
        pass

    def release(self, user: object) -> None:
        pass

    async def wait_if_stopping(self) -> None:
        pass


@contextlib.contextmanager
def clients_of(server: ModelServer) -> Iterator[None]:
    """Make the clients of any `postgresql://` URL use the model, with one follower per process."""
    hosts = WeakKeyDictionary[asyncio.AbstractEventLoop, FollowerTask]()

    def acquire(url: PostgresUrl, _user: object) -> FollowerTask:
        loop = asyncio.get_running_loop()
        if loop not in hosts:
            hosts[loop] = FollowerTask(url, server)
        return hosts[loop]

    with mock.patch.object(sharing, "acquire", acquire):
        yield
