"""Simulated users of the service, whose calls and results are recorded and can be checked."""

import asyncio
import random
from typing import Any

from quorate.client.async_client import AsyncClient
from quorate.store.api.errors import RequestFailed, ServiceError
from quorate.workbench.history import Recorder

KEYS = "abc"
VALUES = "xyz"


class User:
    """Makes one random call after the other, on a few keys. `number` is the seed; `done` counts the
    calls answered."""

    def __init__(self, number: int, client: AsyncClient, recorder: Recorder) -> None:
        self._number = number
        self._lives = 0
        self._draw = random.Random(number)
        self._client = client
        self._recorder = recorder
        self.done = 0

    async def work(self, ended: asyncio.Event) -> None:
        """Make calls until `ended` is set."""
        while not ended.is_set():
            await self.act()

    async def act(self) -> None:
        """Make the next call, and record it."""
        client = self._client
        key, value, old = (self._draw.choice(pool) for pool in (KEYS, VALUES, (*VALUES, None)))
        calls: list[tuple[str, Any, Any]] = [
            ("get", key, lambda: self._get(key)),
            ("put", (key, value), lambda: client.put(key, value)),
            ("cas", (key, old, value), lambda: client.compare_and_set(key, old, value)),
            ("delete", key, lambda: client.delete(key)),
        ]
        [(name, argument, ask)] = self._draw.choices(calls, (4, 2, 2, 1))
        # After a call with an unknown outcome, the user goes on under another name.
        me = f"{self._number}.{self._lives}"
        self._recorder.call(me, name, argument)
        try:
            result = await ask()
        except ServiceError as error:
            if name == "get" or isinstance(error, RequestFailed):
                self._recorder.fail(me)
            else:
                self._recorder.info(me)
                self._lives += 1
            return
        self._recorder.ok(me, result)
        self.done += 1

    async def _get(self, key: str) -> Any:
        item = await self._client.get(key)
        if item is None:
            return None
        return (item.value.decode(), item.create_revision, item.mod_revision, item.version)
