"""A live cluster is linearizable for concurrent clients while its replicas fail."""

import asyncio
import contextlib
import itertools
import random
from collections.abc import Awaitable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec

import quorate
from quorate import AsyncClient, AsyncReplicated
from quorate.store.transports.native.reads import PendingReads
from quorate.testing import FaultyCluster
from quorate.workbench.history import (
    Counter,
    KeyValue,
    RecordedOperation,
    Recorder,
    check_history,
    report,
)
from support.system.recorded_user import User
from support.waiting import HANG_S

CLIENTS = 4
OPERATIONS_BETWEEN_FAULTS = 15  # of each user


@dataclass
class Tickets:
    sold: int = 0

    @quorate.command
    def sell(self) -> int:
        self.sold += 1
        return self.sold

    def count(self) -> int:
        return self.sold


class Seller:
    """Reads a replicated counter, and sometimes raises it. `done` counts the completed calls."""

    def __init__(self, tickets: AsyncReplicated[Tickets], recorder: Recorder) -> None:
        self.done = 0
        self._tickets = tickets
        self._recorder = recorder

    async def act(self) -> None:
        """Make the next call. The timeout outlasts each fault, so no call fails."""
        me = str(id(self))
        if self.done % 4:
            self._recorder.call(me, "read", None)
            self._recorder.ok(me, await self._tickets.read(Tickets.count))
        else:
            self._recorder.call(me, "add", None)
            self._recorder.ok(me, await self._tickets.call(Tickets.sell))
        self.done += 1


async def work(user: User | Seller, ended: asyncio.Event) -> None:
    """Make calls until `ended` is set. The delays keep the history short enough to check."""
    while not ended.is_set():
        await user.act()
        await asyncio.sleep(random.uniform(0, 0.02))


async def progress(users: list[User | Seller], operations: int) -> None:
    """Wait until each user has completed so many more operations."""
    targets = [user.done + operations for user in users]
    while any(user.done < target for user, target in zip(users, targets, strict=True)):
        await asyncio.sleep(0.01)


async def set_when_done(what: Awaitable[Any], ended: asyncio.Event) -> None:
    try:
        await what
    finally:
        ended.set()


@contextlib.contextmanager
def killed(cluster: FaultyCluster, node: str) -> Iterator[None]:
    cluster.crash(node)
    yield
    cluster.start()


@contextlib.contextmanager
def cut_off(cluster: FaultyCluster, node: str) -> Iterator[None]:
    """Cut a replica off from the other replicas. Clients can still reach the replica."""
    with contextlib.ExitStack() as stack:
        for other in set(cluster.names) - {node}:
            stack.enter_context(cluster.partition(node, other))
        yield


async def disturb(cluster: FaultyCluster, users: list[User | Seller]) -> None:
    """Let each kind of fault strike the leader and a follower, and wait for work without them."""
    for fault, strikes_leader in itertools.product(
        (killed, FaultyCluster.pause, cut_off), (True, False)
    ):
        await progress(users, OPERATIONS_BETWEEN_FAULTS)
        leader = await asyncio.to_thread(cluster.leader)
        follower = min(set(cluster.names) - {leader})
        context = fault(cluster, leader if strikes_leader else follower)
        await asyncio.to_thread(context.__enter__)
        try:
            await progress(users, OPERATIONS_BETWEEN_FAULTS)
        finally:
            await asyncio.to_thread(context.__exit__, None, None, None)
    await progress(users, OPERATIONS_BETWEEN_FAULTS)


async def run(cluster: FaultyCluster, uses_object: bool) -> tuple[RecordedOperation, ...]:
    """Run users, each of which has a client of its own."""
    recorder, ended = Recorder(), asyncio.Event()
    async with contextlib.AsyncExitStack() as stack, asyncio.TaskGroup() as tasks:
        users: list[User | Seller] = []
        for number in range(CLIENTS):
            client = AsyncClient(cluster.connection_string, timeout=HANG_S)
            await stack.enter_async_context(client)
            if uses_object:
                tickets = await stack.enter_async_context(client.replicated("tickets", Tickets))
                users.append(Seller(tickets, recorder))
            else:
                users.append(User(number, client, recorder))
        for user in users:
            tasks.create_task(work(user, ended))
        tasks.create_task(set_when_done(disturb(cluster, users), ended))
    return recorder.operations()


def history_under_faults(directory: Path, *, uses_object: bool) -> tuple[RecordedOperation, ...]:
    """Run a cluster with TLS and tokens. Its clients read often enough to ask the followers."""
    hold = PendingReads.on_unconfirmed
    with (
        FaultyCluster(directory, secure=True) as cluster,
        mock.patch.object(PendingReads, "on_unconfirmed", autospec=True, side_effect=hold) as held,
    ):
        history = asyncio.run(run(cluster, uses_object))
    assert held.called
    return history


def test_an_object_is_linearizable_while_leaders_and_followers_fail(tmp_path: Path) -> None:
    """Replicas are killed, paused and cut off, while four clients raise and read one counter."""
    outcome = check_history(history_under_faults(tmp_path, uses_object=True), Counter())
    assert outcome.verdict == "holds", report(outcome)


def test_keys_are_linearizable_while_leaders_and_followers_fail(tmp_path: Path) -> None:
    """Replicas are killed, paused and cut off, while four clients use three keys."""
    history = history_under_faults(tmp_path, uses_object=False)
    outcome = check_history(history, KeyValue())
    assert outcome.verdict == "holds", report(outcome)
    assert outcome.operations > 100
    assert {operation.name for operation in history} == set(KeyValue.operations)
    # The same history with one stale answer must be rejected.
    gets = [op for op in history if op.name == "get" and op.result is not None]
    late = gets[-1]
    seen = {op.result for op in gets if op.argument == late.argument and op.result != late.result}
    stale = msgspec.structs.replace(late, result=min(seen, key=lambda item: item[2]))
    wrong = [stale if op is late else op for op in history]
    assert check_history(wrong, KeyValue()).verdict == "violated"
