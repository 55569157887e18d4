"""Clients that write and read single keys, and the check that their history is linearizable."""

import contextlib
import itertools
import random
from collections import defaultdict
from collections.abc import Awaitable, Mapping, Sequence
from typing import Any, ClassVar

from quorate import AsyncClient, Item, OutcomeUnknown, RequestFailed, ServiceError, Unavailable
from quorate.store.api.errors import outcome_of
from quorate.workbench.history import (
    UNKNOWN,
    Model,
    RecordedOperation,
    Recorder,
    check_history,
    report,
)
from support.system.workload.etcd_client import EtcdClient
from support.system.workload.journal import Journal
from support.system.workload.remote_client import RemoteClient
from support.system.workload.setting import Setting, Violated

KINDS = ("get", "get", "put", "put", "cas", "delete")
GENERATION = 300
"""After this many steps, clients move on to new keys. The search for an order that explains a
history is cheap only if the history is short."""
STEPS_MAX = 20_000  # of that search
RESOLVE_S = 5.0


class Key(Model):
    """A key in a store whose revision other keys also increase. Its state: writer, version,
    revision."""

    name = "key"
    operations: ClassVar[tuple[str, ...]] = ("get", "put", "delete", "cas")
    initial = (None, 0, 0)

    def partition(
        self, operations: Sequence[RecordedOperation]
    ) -> Mapping[Any, Sequence[RecordedOperation]]:
        """Each key by itself."""
        parts: dict[Any, list[RecordedOperation]] = {}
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


class Registers:
    """Random operations on three keys at a time. No value is written twice, so a read identifies
    the write that it saw."""

    def __init__(self, setting: Setting, journal: Journal) -> None:
        self._setting = setting
        self._journal = journal
        self._steps = itertools.count()
        self._recorders: defaultdict[int, Recorder] = defaultdict(Recorder)

    async def work(self, name: str) -> None:
        """Run a client."""
        await self._setting.repeat(name, self._step, self._setting.think_s)

    async def work_through_etcd(self, name: str) -> None:
        """Run a client of etcd's API, on the same keys."""

        async def step(native: AsyncClient) -> None:
            # Such a client would take an empty store to revision 1 without a change, which looks
            # like a gap to the watchers.
            if not self._journal.acknowledged:
                key = f"register/{name}".encode()
                self._journal.written(await native.put(key, b""), {key: b""})
            await self._step(client)

        with contextlib.closing(EtcdClient(self._setting)) as client:
            await self._setting.repeat(name, step, self._setting.think_s)

    async def work_through(self, client: RemoteClient, name: str) -> None:
        """Run a client whose calls are made by another process, on the same keys."""
        await self._setting.repeat(name, lambda _: self._step(client), self._setting.think_s)

    async def _step(self, client: AsyncClient | EtcdClient | RemoteClient) -> None:
        number = next(self._steps)
        generation = number // GENERATION
        recorder = self._recorders[generation]
        me = str(number)
        key = f"register/{generation}{random.choice('abc')}"
        value = f"{me} {'x' * random.choice(self._setting.sizes)}".encode()
        kind = random.choice(KINDS)
        if kind == "get":
            await _record(recorder, me, kind, key, client.get(key))
            return
        if kind == "put":
            revision = await _record(recorder, me, kind, (key, me), client.put(key, value))
        elif kind == "delete":
            revision = await _record(recorder, me, kind, key, client.delete(key))
        else:
            item = await _record(recorder, f"{me}.old", "get", key, client.get(key))
            old = item and item.value
            swap = client.compare_and_set(key, old, value)
            revision = await _record(recorder, me, kind, (key, old and _writer_of(old), me), swap)
        if revision:
            way = {EtcdClient: "etcd", RemoteClient: "remote"}.get(type(client), "native")
            self._setting.counts[f"{way} changes of registers"] += 1
            self._journal.written(revision, {key.encode(): None if kind == "delete" else value})

    def check(self) -> None:
        """Raise Violated unless the history is linearizable."""
        for recorder in self._recorders.values():
            outcome = check_history(recorder.operations(), Key(), steps_max=STEPS_MAX)
            self._setting.counts[f"history {outcome.verdict}"] += 1
            if outcome.verdict == "violated":
                raise Violated("history", report(outcome))


async def _record(
    recorder: Recorder, me: str, kind: str, argument: Any, call: Awaitable[Any]
) -> Any:
    """Each operation is a process of its own: one of unknown outcome may still happen."""
    recorder.call(me, kind, argument)
    try:
        found = await _resolved(call)
    except ServiceError as error:
        if kind == "get" or isinstance(error, RequestFailed):
            recorder.fail(me)
        else:
            recorder.info(me)
        raise
    if isinstance(found, Item):
        writer = _writer_of(found.value)
        recorder.ok(me, (writer, found.create_revision, found.mod_revision, found.version))
    else:
        recorder.ok(me, found)
    return found


async def _resolved(call: Awaitable[Any]) -> Any:
    """The result. If it is unknown, it is sometimes requested again."""
    try:
        return await call
    except OutcomeUnknown as unknown:
        if random.random() < 0.5:
            raise
        result = await outcome_of(unknown, RESOLVE_S)
        if result is None:
            raise Unavailable("it did not happen, and never will") from unknown
        return result.revision if result.succeeded else 0


def _writer_of(value: bytes) -> str:
    """The operation that wrote a value, without the padding."""
    return value.partition(b" ")[0].decode()
