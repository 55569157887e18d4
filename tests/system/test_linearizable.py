"""A live cluster is linearizable for concurrent clients while its leader is killed."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Awaitable
from pathlib import Path
from typing import Any

import msgspec
import pytest

from benchmarks.speed.recorded_user import User
from quorate.admin.local_cluster import LocalCluster
from quorate.client.async_client import AsyncClient
from quorate.workbench.history import KeyValue, RecordedOperation, Recorder, check_history, report

CLIENTS = 6
KILLS = 2
OPERATIONS_BETWEEN_KILLS = 50  # of each client

pytestmark = pytest.mark.slow


async def progress(users: list[User], operations: int) -> None:
    """Wait until each user has completed so many more operations."""
    targets = [user.done + operations for user in users]
    while any(user.done < target for user, target in zip(users, targets, strict=True)):
        await asyncio.sleep(0.01)


async def set_when_done(what: Awaitable[Any], ended: asyncio.Event) -> None:
    try:
        await what
    finally:
        ended.set()


async def disturb(cluster: LocalCluster, users: list[User]) -> None:
    """Several times, kill the leader, check that work continues without it, and restart it."""
    for _ in range(KILLS):
        await progress(users, OPERATIONS_BETWEEN_KILLS)
        await asyncio.to_thread(cluster.crash, "leader")
        await progress(users, 1)
        await asyncio.to_thread(cluster.start)
    await progress(users, OPERATIONS_BETWEEN_KILLS)


async def run(cluster: LocalCluster) -> tuple[RecordedOperation, ...]:
    """Run users, each of which connects to an endpoint of its own."""
    recorder, ended = Recorder(), asyncio.Event()
    async with contextlib.AsyncExitStack() as stack, asyncio.TaskGroup() as tasks:
        users = []
        for number in range(CLIENTS):
            first = number % len(cluster.endpoints)
            endpoints = cluster.endpoints[first:] + cluster.endpoints[:first]
            client = await stack.enter_async_context(AsyncClient(endpoints, timeout=2.0))
            users.append(User(number, client, recorder))
        for user in users:
            tasks.create_task(user.work(ended))
        tasks.create_task(set_when_done(disturb(cluster, users), ended))
    return recorder.operations()


def test_clients_of_a_cluster_whose_leader_is_killed_see_one_linearizable_store(
    tmp_path: Path,
) -> None:
    with LocalCluster(tmp_path / "data", 3, port=0) as cluster:
        history = asyncio.run(run(cluster))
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
