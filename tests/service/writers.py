"""Clients that write and read a few keys, and record their requests and the answers."""

from __future__ import annotations

import asyncio
import itertools
import random
from collections.abc import Awaitable, Mapping, Sequence
from typing import Any, ClassVar

from quorate.service.api.errors import OutcomeUnknown, RequestFailed, ServiceError, Unavailable
from quorate.service.api.items import Item
from quorate.service.client.async_client import AsyncClient
from quorate.testing import World
from quorate.workbench.history import UNKNOWN, Model, Operation, Recorder, check_history, report
from service.simulated import ENDPOINTS, TIMEOUT_S, WAIT_MAX_S, Violated

KEYS = "abc"
RESOLVE_S = 5.0
STEPS_MAX = 3_000  # of the search for an order that explains a history
FAILED = object()


class Key(Model):
    """A key in a store whose revision other keys also increase. Its state: writer, version,
    revision."""

    name = "key"
    operations: ClassVar[tuple[str, ...]] = ("get", "put", "delete", "cas")
    initial = (None, 0, 0)

    def partition(self, operations: Sequence[Operation]) -> Mapping[Any, Sequence[Operation]]:
        """Each key by itself."""
        parts: dict[Any, list[Operation]] = {}
        for each in operations:
            key = each.argument[0] if isinstance(each.argument, tuple) else each.argument
            parts.setdefault(key, []).append(each)
        return parts

    def is_read_only(self, name: str, argument: Any, result: Any) -> bool:
        """See Model."""
        return name == "get" or result == 0

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        """See Model."""
        writer, version, revision = state
        if name == "get":
            if result is UNKNOWN:
                return state
            found = (None, 0) if result is None else (result[0], result[3])
            return state if found == (writer, version) else None
        if name == "put":
            changes = True
        else:
            changes = writer is not None if name == "delete" else writer == argument[1]
        if not changes:
            return state if result in (0, UNKNOWN) else None
        if result is UNKNOWN:
            result = revision
        elif result <= revision:
            return None
        return (None, 0, result) if name == "delete" else (argument[-1], version + 1, result)


class Writers:
    """Clients that ask, think and ask again until `until_s`, when the last fault ends. They write
    values of `sizes` bytes."""

    def __init__(
        self, world: World, until_s: float, think_s: float, sizes: tuple[int, ...]
    ) -> None:
        self._world, self._until_s, self._think_s, self._sizes = world, until_s, think_s, sizes
        self.recorder = Recorder()
        self.successes: dict[str, list[float]] = {}

    async def work(self, name: str) -> None:
        """Run a client until it succeeds after the last fault."""
        successes = self.successes[name] = [self._world.now]
        async with AsyncClient(ENDPOINTS, timeout=TIMEOUT_S) as client:
            for number in itertools.count():
                if max(self._world.now - WAIT_MAX_S, successes[-1]) > self._until_s:
                    break
                if await self._ask(client, f"{name}.{number}"):
                    successes.append(self._world.now)
                await asyncio.sleep(random.uniform(0, 2 * self._think_s))
        successes.append(self._world.now)  # or the client has waited too long

    async def _ask(self, client: AsyncClient, me: str) -> bool:
        """Do a random operation. No value is written twice, so a read identifies the write it
        saw."""
        key, kind = (
            random.choice(KEYS),
            random.choice(("get", "get", "put", "put", "cas", "delete")),
        )
        value = f"{me} {'x' * random.choice(self._sizes)}"
        if kind == "cas":
            held = await self._ask_for(f"{me}.old", "get", key, client.get(key))
            old = held.value if isinstance(held, Item) else None
            argument: Any = (key, old and writer_of(old), me)
            future: Awaitable[Any] = client.compare_and_set(key, old, value)
        elif kind == "put":
            argument, future = (key, me), client.put(key, value)
        else:
            argument, future = key, client.get(key) if kind == "get" else client.delete(key)
        return await self._ask_for(me, kind, argument, future) is not FAILED

    async def _ask_for(self, me: str, kind: str, argument: Any, future: Awaitable[Any]) -> Any:
        """Each operation is a process of its own: one of unknown outcome may still happen."""
        self.recorder.call(me, kind, argument)
        try:
            found = await _resolved(future)
        except ServiceError as error:
            definite = kind == "get" or isinstance(error, RequestFailed)
            (self.recorder.fail if definite else self.recorder.info)(me)
            return FAILED
        if isinstance(found, Item):
            self.recorder.ok(
                me,
                (writer_of(found.value), found.create_revision, found.mod_revision, found.version),
            )
        else:
            self.recorder.ok(me, found)
        return found

    def judge(self, since_s: float) -> None:
        """Check the history, and how long clients waited after `since_s`."""
        outcome = check_history(self.recorder.operations(), Key(), steps_max=STEPS_MAX)
        self._world.counts[f"history {outcome.verdict}"] += 1
        if outcome.verdict == "violated":
            raise Violated("history", report(outcome))
        for name, successes in self.successes.items():
            times = [since_s, *(at for at in successes if at > since_s)]
            for before, after in itertools.pairwise(times):
                if after - before > WAIT_MAX_S:
                    text = f"{name} waited {after - before:.1f} s, from {before:.1f} s on"
                    raise Violated("progress", text)

    def written(self) -> list[tuple[int, str]]:
        """The acknowledged puts: revision and writer."""
        return [
            (each.result, str(each.process))
            for each in self.recorder.operations()
            if each.name == "put" and isinstance(each.result, int)
        ]


async def _resolved(future: Awaitable[Any]) -> Any:
    """The result. If it is unknown, it is sometimes requested again."""
    try:
        return await future
    except OutcomeUnknown as unknown:
        if random.random() < 0.5:
            raise
        result = await unknown.resolve(RESOLVE_S)
        if result is None:
            raise Unavailable("it did not happen, and never will") from unknown
        return result.revision


def writer_of(value: bytes) -> str:
    """The operation that wrote a value, without the padding."""
    return value.partition(b" ")[0].decode()
