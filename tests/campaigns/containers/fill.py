"""Fills a store with values of one size until it is full, and then keeps replacing them.

Its arguments are that size, and how many bytes to replace. It leaves room for a few values.
"""

import asyncio
import contextlib
import itertools
import os
import sys

from quorate import AsyncClient, StoreFull

WRITERS = 16
KEYS_PER_WRITE_MAX = 100
BYTES_PER_WRITE = 100_000


async def main(value_bytes: int, total_bytes: int) -> None:
    keys_per_write = min(max(BYTES_PER_WRITE // value_bytes, 1), KEYS_PER_WRITE_MAX)
    batches = total_bytes // (keys_per_write * value_bytes)
    numbers = itertools.count()
    filled = []

    async def put(batch: int) -> None:
        keys = (f"fill/{batch}/{number}" for number in range(keys_per_write))
        await asyncio.gather(*(client.put(key, os.urandom(value_bytes)) for key in keys))

    async def fill() -> None:
        with contextlib.suppress(StoreFull):
            for batch in numbers:
                await put(batch)
                filled.append(batch)

    async def replace() -> None:
        while (batch := next(numbers)) < batches:
            with contextlib.suppress(StoreFull):
                await put(filled[batch % len(filled)])

    async with AsyncClient(timeout=600) as client:
        await asyncio.gather(*(fill() for _ in range(WRITERS)))
        numbers = itertools.count()
        info = await client.info()
        while info.used_bytes > info.quota_bytes - 2 * value_bytes:
            await client.delete_range(prefix=f"fill/{filled.pop()}/")
            info = await client.info()
        await asyncio.gather(*(replace() for _ in range(WRITERS)))


if __name__ == "__main__":
    asyncio.run(main(*map(int, sys.argv[1:])))
