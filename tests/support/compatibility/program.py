"""A program that writes, watches and holds locks: `python program.py NAME WRITERS`, with $QUORATE.

The previous version must be able to run this, so it uses only that public API. Under the next
release, each round also tries the new command and the new read. After each round, it prints the
revision, and how often the new command has been accepted and rejected. On SIGTERM, it checks that
nothing was lost.
"""

import asyncio
import contextlib
import signal
import sys

import quorate
from quorate.store.api import messages

WAIT_MAX_S = 120
PAUSE_S = 0.05
LARGE_BYTES = 100_000
"""Messages of this size travel in pieces between replicas."""


class Program:
    """The calls of one program, and what it has been told about them."""

    def __init__(self, client: quorate.AsyncClient, name: str) -> None:
        self.client = client
        self.name = name
        self.written: dict[bytes, tuple[bytes, int]] = {}
        self.accepted = 0
        self.rejected = 0

    async def put(self) -> None:
        number = len(self.written)
        key = f"programs/{self.name}/{number:06}".encode()
        value = b"%d" % number + bytes(0 if number % 200 else LARGE_BYTES)
        self.written[key] = value, 0
        self.written[key] = value, await self.client.put(key, value)

    async def use_new_calls(self) -> None:
        if not hasattr(messages, "Increment"):
            return
        try:
            await self.client._core.write(messages.Increment(f"increments/{self.name}".encode()))
        except quorate.IncompatibleVersion:
            assert not self.accepted, "the format has decreased"
            self.rejected += 1
            # Overloaded is the response if the format has been raised in the meantime.
            with contextlib.suppress(quorate.IncompatibleVersion, quorate.Overloaded):
                await self.client._core.read(messages.CountKeys())
        else:
            self.accepted += 1
            assert (await self.client._core.read(messages.CountKeys()))[0] > 0

    async def count_round(self) -> None:
        """Increment a counter that all programs share. Only the lock makes that safe."""
        async with self.client.lock("shared", ttl=WAIT_MAX_S):
            await self.client.put("rounds", str(await self.number("rounds") + 1))

    async def number(self, key: str) -> int:
        item = await self.client.get(key)
        return 0 if item is None else int(item.value)


async def main(name: str, writers: int) -> None:
    stopped = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopped.set)
    prefix = f"programs/{name}/"
    async with (
        quorate.AsyncClient(timeout=WAIT_MAX_S) as client,
        client.lock(name, ttl=WAIT_MAX_S) as lock,
    ):
        program = Program(client, name)
        changes = client.watch(prefix, since=await client.put(f"started/{name}", ""))
        while not stopped.is_set():
            # These calls share a frame, so a rejection must not affect its neighbours.
            puts = [program.put() for _ in range(writers)]
            await asyncio.gather(program.use_new_calls(), *puts, program.count_round())
            for _ in range(writers):
                change = await asyncio.wait_for(anext(changes), WAIT_MAX_S)
                (event,) = change.events
                assert program.written[event.key] == (event.item.value, change.revision)
            assert lock.held, "the lock was lost"
            print("round", change.revision, program.accepted, program.rejected, flush=True)
            await asyncio.sleep(PAUSE_S)
        await changes.aclose()
        stored = {it.key: (it.value, it.mod_revision) for it in await client.range(prefix=prefix)}
        assert stored == program.written, "an acknowledged write was lost"
        assert await program.number(f"increments/{name}") == program.accepted
        queue = [entry.token for entry in await client.locks() if entry.lock == name]
        assert queue == [lock.token], "the lock was lost"


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], int(sys.argv[2])))
