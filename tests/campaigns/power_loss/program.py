"""Prints what a store contains, and then writes and takes locks until it is killed.

Its arguments are the store and a seed. Each line of its output after the first is an `Event`.
"""

import asyncio
import itertools
import os
import random
import sys

import msgspec

from campaigns.power_loss.ledger import Contents, Event, Step
from quorate import AsyncClient

KEYS_PER_WRITER = 50
SIZES = 10, 10, 500, 4_000, 5_000, 60_000
"""The large values make replicas write snapshots and truncate their logs now and then."""
FOREVER_S = 3_600
"""The ttl and the timeout: no lock expires, and no release returns without a response."""
START_S = 60
"""The timeout of the first call. A folder's server that rejects a damaged log is no child of the
campaign, so only the error of that call tells the campaign about the damage."""


def emit(line: Contents | Event) -> None:
    os.write(1, msgspec.json.encode(line) + b"\n")


def value_of(key: str, version: int) -> bytes:
    chance = random.Random(f"{key} {version}")
    return b"%d " % version + chance.randbytes(chance.choice(SIZES))


async def read_contents(client: AsyncClient) -> Contents:
    contents = Contents()
    for item in await client.range(prefix="key/"):
        key, version = item.key.decode(), int(item.value.partition(b" ")[0])
        contents.versions[key] = version if item.value == value_of(key, version) else -1
    contents.tokens = {entry.lock: entry.token for entry in await client.locks() if entry.holds}
    return contents


async def write(client: AsyncClient, task: int, versions: dict[str, int]) -> None:
    for number in itertools.cycle(range(KEYS_PER_WRITER)):
        key = f"key/{task}/{number}"
        versions[key] = version = versions.get(key, 0) + 1
        emit(Event(Step.WRITING, task, key, version))
        await client.put(key, value_of(key, version))
        emit(Event(Step.WRITTEN, task, key, version))


async def take_lock(client: AsyncClient, task: int, name: str) -> None:
    while True:
        lock = client.lock(name, ttl=FOREVER_S)
        emit(Event(Step.ACQUIRING, task, name))
        await lock.acquire()
        token = lock.token
        emit(Event(Step.ACQUIRED, task, name, token))
        await asyncio.sleep(random.uniform(0, 0.005))
        emit(Event(Step.RELEASING, task, name, token))
        await lock.release()
        emit(Event(Step.RELEASED, task, name, token))
        await asyncio.sleep(random.uniform(0, 0.02))


async def main(store: str, seed: str) -> None:
    random.seed(seed)
    async with AsyncClient(store, timeout=FOREVER_S) as client, asyncio.TaskGroup() as tasks:
        await client.get("start", timeout=START_S)
        contents = await read_contents(client)
        for entry in await client.locks():
            await client.break_lock(entry.lock)
        emit(contents)
        # Without writers, nothing makes a folder's release durable at once.
        for task in range(random.choice([0, 1, 4, 4])):
            tasks.create_task(write(client, task, contents.versions))
        for task, name in enumerate(["alone", *["shared"] * random.choice([0, 2])], 100):
            tasks.create_task(take_lock(client, task, name))


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
