"""A program that writes, watches and holds a lock: `python program.py NAME`, with $QUORATE set.

Any version must be able to run this, so it uses only the public API of 0.1.0. It prints a line for
each write that its watch has delivered. When its stdin ends, it checks that nothing was lost.
"""

from __future__ import annotations

import asyncio
import itertools
import select
import sys

import quorate

WAIT_MAX_S = 120
PAUSE_S = 0.05
LARGE_BYTES = 100_000
"""Messages of this size travel in pieces between replicas."""


def is_told_to_stop() -> bool:
    return bool(select.select([sys.stdin], [], [], 0)[0])


async def main(name: str) -> None:
    prefix = f"programs/{name}/"
    written: list[tuple[bytes, bytes, int]] = []
    async with (
        quorate.AsyncClient(timeout=WAIT_MAX_S) as client,
        client.lock(name, ttl=WAIT_MAX_S / 4) as lock,
    ):
        changes = client.watch(prefix, since=0)
        for number in itertools.takewhile(lambda _: not is_told_to_stop(), itertools.count()):
            key = f"{prefix}{number:06}".encode()
            value = b"%d" % number + bytes(0 if number % 50 else LARGE_BYTES)
            revision = await client.put(key, value)
            written.append((key, value, revision))
            change = await asyncio.wait_for(anext(changes), WAIT_MAX_S)
            seen = [(it.key, it.item.value, change.revision) for it in change.events]
            assert seen == written[-1:], f"the watch has missed revision {revision}"
            assert lock.held, "the lock was lost"
            print(revision, flush=True)
            await asyncio.sleep(PAUSE_S)
        await changes.aclose()
        stored = [(it.key, it.value, it.mod_revision) for it in await client.range(prefix=prefix)]
        assert stored == written, "an acknowledged write was lost"
        queue = [entry.token for entry in await client.locks() if entry.lock == name]
        assert queue == [lock.token], "the lock was lost"


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
