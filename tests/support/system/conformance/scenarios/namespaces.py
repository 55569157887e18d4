"""Clients with different namespaces share a store, and nothing else."""

import asyncio
import contextlib
import secrets
import sqlite3

from quorate import AsyncClient, Key, KeyRange, create_fence, fence, nested_txn
from support.system.conformance.stage import Stage
from support.waiting import HANG_S, eventually


def _two_clients(stage: Stage) -> tuple[AsyncClient, AsyncClient]:
    """Clients in new namespaces, one of which is a prefix of the other."""
    name = secrets.token_hex(4)
    return stage.new_client(name), stage.new_client(f"{name}2")


async def namespaces_have_their_own_keys(stage: Stage) -> None:
    one, two = _two_clients(stage)
    async with one, two, one.watch("", previous=True) as changes:
        assert (await anext(changes)).events == ()
        await two.put("a", "two")
        await one.put("a", "1")
        replaced = await one.swap("a", "2")
        assert replaced[:2] == (b"a", b"1")
        assert (await stage.client.get(f"{one.namespace}/a")).value == b"2"
        await anext(changes)
        [event] = (await anext(changes)).events
        assert (event.key, event.item.key, event.previous) == (b"a", b"a", replaced)

        inner = nested_txn(Key("a").value == "2", then=[KeyRange("a", "b").get()])
        result = await one.txn(Key("a").value == "2", then=[inner, Key(b"\xff").put("3")])
        assert [item.key for item in result.results[0].results[0].items] == [b"a"]
        assert [item.key for item in await one.range(reverse=True)] == [b"\xff", b"a"]
        assert await one.update("count", lambda count: count + 1, 0) == 1
        assert await one.delete_range(prefix="") == 3
        assert [item[:2] for item in await two.range()] == [(b"a", b"two")]


async def namespaces_have_their_own_locks_groups_and_fences(stage: Stage) -> None:
    one, two = _two_clients(stage)

    async def wait_for_lock() -> None:
        async with one.lock("a", ttl=HANG_S):
            pass

    async def has_waiter() -> bool:
        return [(entry.lock, entry.holds) for entry in await one.locks()] == [
            ("a", True),
            ("a", False),
        ]

    async with one, two, one.join_group("a", "me", ttl=HANG_S):
        async with one.lock("a", ttl=HANG_S) as first, two.lock("a", ttl=HANG_S) as second:
            waiter = asyncio.create_task(wait_for_lock())
            await eventually(has_waiter)
            await stage.outage()
            with contextlib.closing(sqlite3.connect(":memory:")) as database:
                create_fence(database)
                fence(database, second)
                fence(database, first)
            assert f"{two.namespace}/a" in {entry.lock for entry in await stage.client.locks()}
            assert (await one.members("a"), await two.members("a")) == (["me"], [])
            assert await one.count(prefix="") == 0
        await waiter


async def namespaces_have_their_own_jobs(stage: Stage) -> None:
    one, two = _two_clients(stage)
    running = set()
    for client in one, two:

        @client.singleton("cleanup", ttl=HANG_S)
        async def cleanup(run) -> None:
            running.add(run.namespace)
            await asyncio.Event().wait()

    async with one.lifespan(), two.lifespan():
        await eventually(lambda: running == {one.namespace, two.namespace})
        await stage.client.jobs.pause(f"{two.namespace}/cleanup")
        assert [(job.name, job.paused) for job in await one.jobs.list()] == [("cleanup", False)]
        assert [(job.name, job.paused) for job in await two.jobs.list()] == [("cleanup", True)]
        everything = {job.name: job for job in await stage.client.jobs.list()}
        assert everything[f"{one.namespace}/cleanup"].workers == 1
        assert everything[f"{one.namespace}/cleanup"].running_since is not None
