"""The native sessions through which etcd's clients reach the store: one for each principal."""

import asyncio
import contextlib
from collections.abc import Callable, Iterator
from typing import Any

import msgspec

from quorate._util.tasks import TaskSet
from quorate._util.type_preparation import prepared
from quorate.server.auth import Principal
from quorate.store.api import messages
from quorate.store.api.errors import Overloaded
from quorate.store.api.results import RangeResult, StoreInfo, WriteResult
from quorate.store.etcd.errors import EtcdError
from quorate.store.transports.native.connector import Connector
from quorate.store.transports.native.dispatcher import Dispatcher

TIMEOUT_S = 7.0
"""The request timeout, as in etcd. It is long enough to cover a leader election."""
SESSIONS_MAX = 1024
IDLE_S = 60.0
"""The interval between sweeps. A session that was idle for a whole interval is closed."""
HELD_BYTES_MAX = 512 << 20
"""The memory limit for the partial responses of all calls together."""


class ResponseMemory:
    """Limits the memory of partial responses, which no connection accounts for yet."""

    def __init__(self) -> None:
        self._held_bytes = 0

    @contextlib.contextmanager
    def holding(self, size_bytes: int) -> Iterator[None]:
        """Account for a partial response during a `with` block. Raises Overloaded."""
        if self._held_bytes + size_bytes > HELD_BYTES_MAX:
            raise Overloaded("too many concurrent reads of large ranges")
        self._held_bytes += size_bytes
        try:
            yield
        finally:
            self._held_bytes -= size_bytes


class ProxySession:
    """Sends the requests of one principal to the leader, and retries them until they time out.

    Attributes:
        dispatcher: Carries the requests and watches.
        memory: Accounts for the partial responses of all sessions.
        calls: The number of calls and streams that are using the session.
        was_used: Whether the session was used since the last sweep for idle sessions.
    """

    def __init__(self, connector: Connector, memory: ResponseMemory) -> None:
        self.dispatcher = Dispatcher(connector)
        self.memory = memory
        self.calls = 0
        self.was_used = True

    def write(self, command: messages.Command) -> asyncio.Future[WriteResult]:
        """Apply a command, at most once. Raises InvalidArgument if it exceeds a limit."""
        messages.validate(command)  # otherwise it would hold up the others in its batch
        return self.dispatcher.write(command, TIMEOUT_S)

    def read(self, request: messages.Read) -> asyncio.Future[Any]:
        """Read linearizably. The result may be a struct, or its fields."""
        if type(request) is messages.Range:
            messages.validate(request)
        return self.dispatcher.read(request, TIMEOUT_S)

    async def page(self, query: messages.Range) -> RangeResult:
        """Read a page of a range."""
        return msgspec.convert(await self.read(query), prepared(RangeResult))

    async def info(self, after: messages.Read | None = None) -> StoreInfo:
        """Read the state of the store. All earlier changes have reached the watches by then.

        `after` is a read that must succeed first. Both share one round trip to the leader.
        """
        if after is None:
            info = await self.read(messages.Info())
        else:
            _, info = await asyncio.gather(self.read(after), self.read(messages.Info()))
        return msgspec.convert(info, prepared(StoreInfo))


class ProxySessions:
    """Opens sessions when they are needed, and closes those that are idle."""

    def __init__(self, route: Callable[[Principal], Connector]) -> None:
        self._route = route
        self._sessions: dict[Principal, ProxySession] = {}
        self._memory = ResponseMemory()
        self._closing = TaskSet()
        self._sweep: asyncio.TimerHandle | None = None

    def __len__(self) -> int:
        return len(self._sessions)

    @contextlib.contextmanager
    def of(self, principal: Principal) -> Iterator[ProxySession]:
        """The session of a principal. Raises GrpcError if there are too many in use."""
        session = self._sessions.get(principal) or self._open(principal)
        session.calls += 1
        try:
            yield session
        finally:
            session.calls -= 1
            session.was_used = True

    async def stop(self) -> None:
        """Close all sessions."""
        if self._sweep is not None:
            self._sweep.cancel()
        while self._sessions:
            _, session = self._sessions.popitem()
            await session.dispatcher.close()
        await self._closing.cancel()

    def _open(self, principal: Principal) -> ProxySession:
        if len(self._sessions) >= SESSIONS_MAX:
            unused = next(
                (key for key, session in self._sessions.items() if not session.calls), None
            )
            if unused is None:
                raise EtcdError.TOO_MANY_REQUESTS.error()
            self._close(unused)
        session = ProxySession(self._route(principal), self._memory)
        self._sessions[principal] = session
        self._schedule_sweep()
        return session

    def _close(self, principal: Principal) -> None:
        dispatcher = self._sessions.pop(principal).dispatcher
        dispatcher.stop("the session was idle")
        self._closing.spawn(dispatcher.connections.wait_stopped())

    def _schedule_sweep(self) -> None:
        if self._sessions and self._sweep is None:
            self._sweep = asyncio.get_running_loop().call_later(IDLE_S, self._close_idle)

    def _close_idle(self) -> None:
        self._sweep = None
        for principal, session in list(self._sessions.items()):
            if not (session.calls or session.was_used):
                self._close(principal)
            session.was_used = False
        self._schedule_sweep()
