"""A web service that uses the asyncio client."""

import asyncio
from typing import TypedDict, assert_type

from fastapi import FastAPI

import quorate

client = quorate.AsyncClient(["host1", "host2:7001"])
app = FastAPI(lifespan=client.lifespan)
app.add_middleware(quorate.FenceMiddleware, directory="fences")
blocking_app = FastAPI(lifespan=quorate.Client().lifespan)


class Limits(TypedDict):
    uploads: int


@client.atomic
async def withdraw(t: quorate.AsyncTransaction, account: str, amount: int) -> int:
    balance = assert_type(await t.get(account, 0), int) - amount
    t.put(account, balance)
    assert_type(await t.update("withdrawals", lambda n: n + 1, default=0, ttl=60), int)
    return balance


async def report(run: quorate.JobRun, error: BaseException) -> None:
    await client.put(f"failures/{run.id}", repr(error))


@client.every(60, on_failure=report)
async def rates() -> float:
    return 1.08


@client.lock("migrations")
async def migrate(version: str) -> bool:
    return bool(version)


async def keys() -> None:
    try:
        assert_type(await client.put("colour", "green"), int)
    except quorate.OutcomeUnknown as error:
        assert_type(await client.resolve(error), quorate.WriteResult | None)
    assert_type(await client.get("colour"), quorate.Item | None)
    assert_type(await client.update("tags", lambda tags: [*tags, "new"], ["old"]), list[str])
    assert_type((await client.mirror("limits/", Limits)).value["uploads"], int)
    assert_type(client.health().problems[0].reason, quorate.HealthReason)
    assert_type(await client.users.roles(), list[quorate.Role])
    assert_type(await client.users.usage(), list[quorate.Usage])
    assert_type(await client.users.leases(user="web"), list[quorate.LeaseInfo])
    async with client.lease(10) as lease:
        await client.txn(then=[quorate.Key("workers/1").put("busy", lease=lease)])
    async with client.watch("config/") as stream:
        async for change in stream:
            assert_type(change, quorate.Change)
            assert_type(stream.revision, int | None)


async def token() -> int:
    async with client.join_group("web", "host1"), client.lock("export") as lock:
        await lock.publish("http://host1")
        assert_type(lock.changes(), quorate.AsyncLockChanges)
        return assert_type(lock, quorate.AsyncLock).token


async def main() -> None:
    async with client as entered:
        assert_type(await asyncio.create_task(withdraw("alice", 5)), int)
        assert_type(await migrate("0007"), bool)
        assert_type(await rates(), float)
        await assert_type(entered, quorate.AsyncClient).run()


async def mistakes() -> None:
    client.put("colour", "green")  # rejected
    await withdraw("alice")  # rejected
    with client.lock("export"):  # rejected
        pass
