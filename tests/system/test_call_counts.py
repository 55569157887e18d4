"""The cost of a write, a read and a lock, in function calls of the client and all replicas.

Unlike processor time, this number is the same on every machine. If a change makes an operation
dearer on purpose, or much cheaper, pin the new number.
"""

import asyncio
import zlib
from collections.abc import Awaitable, Callable

import pytest

from quorate import AsyncClient
from quorate.recipes.locks import lock_ownership
from quorate.store.transports.native.followers import BUSY_QUERIES
from support.simulator import World, run_seed, start_service
from support.system.profiling import CallCounter

ROUNDS = 20
PINNED = {
    ("write", 1): 1_340,
    ("write", 64): 121,
    ("read", 1): 760,
    ("read", 64): 41,
    ("busy read", 1): 295,
    ("busy read", 64): 32,
    ("lock", 1): 3_086,
    ("lock", 64): 618,
}
"""The calls for each operation, by operation and number of callers."""
ABOVE = 1.05
BELOW = 0.8  # a large gain must be pinned, or it could be lost again unnoticed


@pytest.fixture(autouse=True)
def repeatable_lock_records(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the cost of recording a lock's owner the same in every process.

    That cost depends on how many names share a bucket. The buckets follow from the hashes of
    strings, which Python randomizes, and they still contain the names of earlier tests.
    """
    monkeypatch.setitem(vars(lock_ownership), "hash", lambda name: zlib.crc32(name.encode()))
    monkeypatch.setattr(lock_ownership._of_tasks, "records", lock_ownership._Records())


async def write(client: AsyncClient, key: str) -> None:
    await client.put(key, bytes(64))


async def read(client: AsyncClient, key: str) -> None:
    await client.get(key)


async def lock(client: AsyncClient, key: str) -> None:
    async with client.lock(key):
        pass


OPERATIONS: dict[str, Callable[[AsyncClient, str], Awaitable[None]]] = {
    "write": write,
    "read": read,
    "busy read": read,
    "lock": lock,
}


def calls_for_each(operation: str, callers: int) -> float:
    async def caller(client: AsyncClient, key: str) -> None:
        for _ in range(ROUNDS):
            await OPERATIONS[operation](client, key)

    async def scenario(world: World) -> int:
        async with AsyncClient(start_service(world), timeout=30) as client:
            keys = [f"key/{number}" for number in range(callers)]
            await asyncio.gather(*(write(client, key) for key in keys))
            if operation == "busy read":  # the client connects to the followers
                for _ in range(2 * BUSY_QUERIES):
                    await read(client, "key")
            with CallCounter() as counter:
                await asyncio.gather(*(caller(client, key) for key in keys))
        return counter.count_in_service

    return run_seed(scenario, 0).result / (callers * ROUNDS)


@pytest.mark.parametrize(("operation", "callers"), PINNED)
def test_an_operation_takes_the_pinned_number_of_calls(operation: str, callers: int) -> None:
    pinned = PINNED[operation, callers]
    assert pinned * BELOW <= calls_for_each(operation, callers) <= pinned * ABOVE
