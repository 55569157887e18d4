"""The requests of a client to the leader: it finds the leader, leaves a silent one, and retries.

Concurrent requests are batched: those of one turn of the event loop travel in one frame.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import sys
from collections.abc import Iterator
from typing import Any, Self

from msgspec.structs import replace

from quorate._util.fork import present_process, process
from quorate.errors import UsageError
from quorate.service import config
from quorate.service.api import messages
from quorate.service.api.errors import (
    Code,
    IncompatibleVersion,
    RequestFailed,
    Unavailable,
)
from quorate.service.api.values import seconds
from quorate.service.client.rpc.connection import Link
from quorate.service.client.rpc.leader import AVOIDED_S, RETRY_S, LeaderSearch
from quorate.service.client.rpc.linking import begin_linking, stay
from quorate.service.client.rpc.reading import READS_PER_FRAME_MAX, Read
from quorate.service.client.rpc.session import Session
from quorate.service.client.rpc.watch import Watch
from quorate.service.config import Where, client_address

RETRY_MAX_S = 0.5
"""The longest pause between attempts to find a leader: replicas without one are busy."""
TICK_S = 0.01
"""The shortest time between two checks of pending calls."""
PING_S, SILENCE_S = 0.25, 0.75
"""How long a replica that owes an answer may be silent before it is pinged, and then given up."""
CLOCK_S = 1.0
"""The greatest age of a reading of the replica's clock. Clocks drift apart: with an old reading,
all writes would eventually seem late to the replica."""
LATE = "no answer in time"
IDLE = 4.0
"""The factor by which a client that only watches checks less often whether the leader is there."""


class Dispatcher:
    """Sends the requests of one client to the leader, and repeats them until they time out."""

    _loop: asyncio.AbstractEventLoop | None = None

    def __init__(self, endpoints: Where = None, timeout: float = 5.0) -> None:
        self._by_environment = endpoints is None
        self._locate(endpoints)
        self._timeout = seconds(timeout)
        self._pid = self._query_id = self._entered = 0
        self.store = 0  # the number of the store that answered the latest read
        self._closed = False

    def _locate(self, endpoints: Where) -> None:
        """Find the addresses of the replicas. Raises UsageError."""
        self._named = config.locate(endpoints)
        self._endpoints = [
            client_address(endpoint) for endpoint in config.resolve_endpoints(self._named)
        ]
        if not self._endpoints:
            raise UsageError("a client needs a folder or a replica's address, such as host1:7001")

    def _look_again(self) -> None:
        """Read $QUORATE again unless the client was used before: a module may create a client on
        import, before the program has read its settings."""
        if self._loop is None and self._by_environment:
            self._locate(None)

    async def __aenter__(self) -> Self:
        self._closed = False
        self._open()
        self._entered += 1
        return self

    async def __aexit__(self, *_: object) -> None:
        self._entered -= 1
        if self._entered <= 0:  # otherwise another task is still in such a block
            await self.close()

    def __del__(self) -> None:
        """A client that is garbage-collected leaves no task and no connection behind."""
        if self._loop is not None and not sys.is_finalizing() and self._pid == process():
            with contextlib.suppress(RuntimeError):  # the event loop has ended
                self._loop.call_soon_threadsafe(self._end, "the client was garbage-collected")

    async def close(self) -> None:
        """End the session and the connection. Pending calls fail. Later calls fail, too, unless
        the client is entered again."""
        self._closed, self._entered = True, 0
        if self._pid != process() or self._loop is not asyncio.get_running_loop():
            return
        self._pid = 0
        self._end("the client was closed")
        await asyncio.gather(self._linking, return_exceptions=True)

    def _end(self, why: str) -> None:
        self._linking.cancel()
        if self._link is not None:
            self._session.leave(self._link)
        self._session.fail(why)
        for read in self._reads_under_way():
            read.fail(Unavailable(why))
        for watch in self._watches.values():
            watch.fail(Unavailable(why))
        if self._ticking is not None:
            self._ticking.cancel()

    # Requests wait in order, and are sent together at the end of a turn of the event loop.

    def _open(self) -> None:
        """Prepare for a call on this event loop."""
        if self._closed:
            raise Unavailable("the client is closed: make a new one", retryable=False)
        loop, former = asyncio.get_running_loop(), self._loop
        if former is loop and self._pid == process():
            return
        if self._pid == present_process() and former is not None:
            if former.is_running():
                raise Unavailable(
                    "this client serves another event loop: make one for each loop", retryable=False
                )
            if not former.is_closed():
                self._end("the client went on to another event loop")
        elif self._pid:
            if former is loop:
                raise Unavailable(
                    "a forked process needs an event loop of its own", retryable=False
                )
            self._parents = dict(vars(self))  # keep the parent's tasks and sockets as they are
        self._look_again()
        self._loop, self._time, self._pid = loop, loop.time, process()
        self._link: Link | None = None
        self._search = LeaderSearch(self._endpoints, self._named)
        self._session = Session(loop.time())
        self._unasked: list[Read] = []
        self._queries: dict[int, list[Read]] = {}
        self._watches: dict[int, Watch] = {}
        self._flushing, self._entered = False, 0
        self._ticking: asyncio.TimerHandle | None = None
        self._due = math.inf  # when pending calls are checked next
        self._asked = 0.0  # since when the client has been waiting for an answer
        self._wanted = asyncio.Event()
        self._linking = begin_linking(self)

    async def write(
        self, command: messages.Command, timeout: float | None = None
    ) -> messages.WriteResult:
        """The result of a command. Raises RequestFailed and OutcomeUnknown."""
        self._open()
        messages.validate(command)
        return await self._session.ask(command, *self._promise(timeout))

    async def read(self, ask: messages.Get | messages.Range, timeout: float | None = None) -> Any:
        """The answer to a read. Raises RequestFailed."""
        self._open()
        longest = (
            len(ask.key) if isinstance(ask, messages.Get) else max(len(ask.start), len(ask.end))
        )
        messages.validate_bound(longest)
        read = Read(ask, *self._promise(timeout))
        self._unasked.append(read)
        return await read.future

    def _promise(self, timeout: float | None) -> tuple[asyncio.Future[Any], float]:
        assert self._loop is not None
        deadline = self._time() + (self._timeout if timeout is None else seconds(timeout))
        if not self._flushing:
            self._flushing = True
            self._loop.call_soon(self._flush)
        if deadline < self._due:
            self._look_by(deadline)
        return self._loop.create_future(), deadline

    def _look_by(self, deadline: float) -> None:
        """Check pending calls soon, and not long after `deadline`."""
        now = self._time()
        if self._due == math.inf:
            self._asked = now
            self._wanted.set()
        self._due = min(self._due, max(min(deadline, now + PING_S), now + TICK_S))
        self._tick_at(self._due)

    def _tick_at(self, due: float) -> None:
        assert self._loop is not None
        if self._ticking is not None:
            self._ticking.cancel()
        self._ticking = self._loop.call_at(due, self._wake, due)

    def _wake(self, due: float, again: bool = False) -> None:
        """Check pending calls. If this loop was blocked, first handle the answers that arrived."""
        assert self._loop is not None
        self._asked = min(self._asked + (now := self._time()) - due, now)
        if again or now <= due + TICK_S:
            return self._tick()
        self._ticking = self._loop.call_at(now + TICK_S, self._wake, now + TICK_S, True)

    def _flush(self) -> None:
        self._flushing = False
        if (link := self._link) is None:
            return
        if self._session.waiting:
            self._session.send(link, self._session.frames(*self._now(link)))
        asked, self._unasked = self._unasked, []
        for start in range(0, len(asked), READS_PER_FRAME_MAX):
            self._ask(link, asked[start : start + READS_PER_FRAME_MAX])

    def _ask(self, link: Link, reads: list[Read]) -> None:
        self._query_id += 1
        self._queries[self._query_id] = reads
        link.write(messages.Query(self._query_id, [read.ask for read in reads]))

    def _now(self, link: Link) -> tuple[float, int]:
        """The time on this event loop, and the earliest that the replica's clock can show."""
        now = self._time()
        return now, link.hello.now_ms + int((now - link.since) * 1000)

    def _reads_under_way(self) -> list[Read]:
        return [*self._unasked, *(read for batch in self._queries.values() for read in batch)]

    # Answers.

    def received(self, link: Link, message: Any) -> None:
        """Handle an answer that came over `link`."""
        if link is not self._link:
            return
        kind, now = type(message), self._time()
        self._asked = now
        if kind is messages.Written:
            self._session.written(message, now)
            if self._session.is_ready and not self._flushing:
                self._flush()
        elif kind is messages.Answer:
            self.store = message.store_id
            reads = self._queries.pop(message.id, [])
            if message.first + len(message.results) < len(reads):
                self._queries[message.id] = reads  # more will come
            for read, result in zip(reads[message.first :], message.results):  # noqa: B905
                if not read.future.done():
                    read.future.set_result(result)
        elif kind is messages.Changes:
            if (watch := self._watches.get(message.id)) is not None and watch.take(message):
                link.write(watch.request())  # too many are unread: begin again
        elif kind is messages.Refused:
            self._refused(link, message)
        elif kind is messages.Pong:
            link.hello, link.since = replace(link.hello, now_ms=message.now_ms), now

    def _refused(self, link: Link, refusal: messages.Refused) -> None:
        assert self._loop is not None
        code = refusal.code
        writes = refusal.kind is messages.RequestKind.WRITE
        numbers = range(refusal.id, refusal.id + refusal.count)
        if code in (Code.NOT_LEADER, Code.OUTCOME_UNKNOWN):
            if writes and code is Code.NOT_LEADER:
                self._session.refused(refusal)
            self._search.hint = client_address(refusal.leader) if refusal.leader else None
            link.close()
        elif code is Code.SESSION_EXPIRED and not self._session.begins:
            self._session.refused(refusal)
            self._session.lost(self._loop.time())
            self._search.hint = self._search.where
            link.close()  # its other answers belong to the former session
        elif writes and code in (Code.OVERLOADED, Code.DEADLINE_EXCEEDED, Code.SESSION_EXPIRED):
            self._session.refused(refusal)
            self._loop.call_later(RETRY_S, self._again, link, numbers)
        elif writes and refusal.count > 1:  # one of them may be the cause: send each alone
            self._session.refused(refusal)
            for number in numbers:
                self._again(link, range(number, number + 1))
        elif writes:
            self._session.unfit(refusal)
            self._loop.call_later(RETRY_S, self._again, link, numbers)
        elif (watch := self._watches.get(refusal.id)) is not None:
            watch.fail(refusal.error())
        else:
            reads = self._queries.pop(refusal.id, [])
            for read in reads:
                if len(reads) > 1 or code is Code.OVERLOADED:
                    self._ask(link, [read])
                else:
                    read.fail(refusal.error())

    def _again(self, link: Link, numbers: range | None) -> None:
        if link is self._link:
            self._session.send(link, self._session.again(*self._now(link), numbers))

    # The connection to the leader, and the time.

    @property
    def late(self) -> str:
        """The error message for a call that timed out."""
        return LATE + self._search.problem

    async def _keep_linked(self) -> None:
        pause_s = RETRY_S
        self._staying = stay(self)
        await anext(self._staying)
        while True:
            await self._wanted.wait()
            link = await self._open_link()
            if link is not None:
                self._link, self._asked, began = link, link.since, self._time()
                self._again(link, None)
                self._unasked = [r for r in self._reads_under_way() if not r.future.done()]
                self._queries = {}
                for watch in self._watches.values():
                    link.write(watch.request())
                self._flush()
                await link.lost.wait()
                self._link = None
                if self._time() > began + AVOIDED_S:  # otherwise it may have too many clients
                    pause_s = RETRY_S
                    continue
            if self._search.hint is None:
                await asyncio.sleep(pause_s)
                pause_s = min(1.05 * pause_s, RETRY_MAX_S)

    async def _open_link(self) -> Link | None:
        """A connection to the leader, or None if the next replica cannot provide one."""
        try:
            return await self._search.ask_next(self)
        except IncompatibleVersion as error:
            self._end_calls(str(error), IncompatibleVersion)
            return None

    def _end_calls(self, why: str, failure: type[RequestFailed]) -> None:
        """Fail pending calls at once, because no answer will come. Watches that had an answer
        continue with a later leader."""
        self._session.expire(math.inf, why, failure)
        for read in self._reads_under_way():
            read.fail(failure(why))
        for watch in self._watches.values():
            if not watch.store:
                watch.fail(failure(why))

    def _tick(self) -> None:
        """Check pending calls: end those that timed out, and leave a silent replica."""
        now, link, late = self._time(), self._link, self.late
        if self._linking.done() and (link is None or link.lost.is_set()):
            link = self._link = None  # the program has cancelled all tasks, but continues
            self._linking = begin_linking(self)
        due = self._session.expire(now, late)
        for read in self._reads_under_way():
            if read.deadline <= now:
                read.fail(Unavailable(late))
            else:
                due = min(due, read.deadline)
        self._unasked = [read for read in self._unasked if not read.future.done()]
        for watch in self._watches.values():
            watch.expire(now, late)
        waits = bool(self._session or self._unasked or self._queries)
        patience = 1.0 if waits else IDLE  # a client that only watches can wait longer
        news = now if link is None else max(self._asked, link.heard) + self._session.upload_s
        next_s = PING_S
        if link is not None:
            silent_s = (now - news) / patience
            if silent_s >= SILENCE_S:
                self._search.avoid()
                link.abort()
            elif silent_s >= PING_S or (link.hello.now_ms and now > link.since + CLOCK_S):
                link.write(messages.Ping())
                next_s = SILENCE_S if silent_s >= PING_S else PING_S
        if waits or self._watches:
            due = max(min(due, news + next_s * patience), now + TICK_S)
            self._due = due if waits else math.inf
            self._tick_at(due)
        else:
            self._ticking, self._due = None, math.inf
            self._wanted.clear()

    # Watches.

    def begin_watch(self, start: bytes, end: bytes, since: int = -1, of: int = 0) -> Watch:
        """Watch the keys from `start` up to, but not including, `end`."""
        self._open()
        messages.validate_bound(max(len(start), len(end)))
        self._query_id += 1
        watch = self._watches[self._query_id] = Watch(self._query_id, start, end, since, of)
        if self._link is not None:
            self._link.write(watch.request())
        if self._ticking is None:  # otherwise a silent replica would get more time
            self._look_by(math.inf)
        return watch

    def end_watch(self, watch: Watch) -> None:
        """End a watch."""
        self._watches.pop(watch.id, None)
        if self._link is not None:
            self._link.write(messages.Unwatch(watch.id))

    @contextlib.contextmanager
    def watched(self, start: bytes, end: bytes) -> Iterator[Watch]:
        """A watch that ends with the block."""
        watch = self.begin_watch(start, end)
        try:
            yield watch
        finally:
            self.end_watch(watch)
