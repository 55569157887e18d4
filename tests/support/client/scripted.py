"""A client whose replicas are played by the test."""

import asyncio
import math
from collections import deque
from typing import Any

from quorate import AsyncClient
from quorate.client.async_client import core_of
from quorate.store.api.messages import Hello
from quorate.store.transports.native.connection import Receiver
from quorate.store.transports.native.connector import Connector


class ScriptedReplica:
    """A link to a leader that does nothing by itself. `asked` has what the client wrote."""

    def __init__(self, receiver: Receiver) -> None:
        self.hello = Hello(leads=True)
        self.hello_at = asyncio.get_running_loop().time()
        self.heard_at = math.inf  # never considered silent
        self.lost = asyncio.Event()
        self.asked: asyncio.Queue[Any] = asyncio.Queue()
        self._receiver = receiver

    def answer(self, message: Any) -> None:
        self._receiver(self, message)

    def write(self, message: Any) -> None:
        self.asked.put_nowait(message)

    def close(self) -> None:
        self.lost.set()

    abort = close


class ScriptedConnector(Connector):
    """Finds a new ScriptedReplica at each attempt, on any event loop."""

    def __init__(self) -> None:
        self._replicas: deque[ScriptedReplica] = deque()
        self._arrived = asyncio.Event()

    async def connect(self, receiver: Receiver) -> ScriptedReplica:
        self._replicas.append(ScriptedReplica(receiver))
        self._arrived.set()
        return self._replicas[-1]

    async def next_replica(self) -> ScriptedReplica:
        if not self._replicas:
            self._arrived = asyncio.Event()
            await self._arrived.wait()
        return self._replicas.popleft()


class ScriptedClient(AsyncClient):
    """A client for which `await client.next_replica()` gives the other end of each connection."""

    def __init__(self, timeout: float = 60) -> None:
        super().__init__(["nowhere:1"], timeout=timeout)
        connector = ScriptedConnector()
        core_of(self).target.connector = lambda: connector  # type: ignore[attr-defined]
        self.next_replica = connector.next_replica
