"""One host of `benchmarks.embedded`: a counter, and the replica that the program brings along.

Each line of stdin is a request, which gets one line of JSON. A process imports only its own
system, so that its start and its memory are those of a real program.
"""

import asyncio
import dataclasses
import json
import logging
import os
import sys
import time
from collections.abc import Awaitable, Callable
from pathlib import Path

Increment = Callable[[], Awaitable[object]]
"""Increments the counter. The result is true if the call has succeeded."""
PROBE_S = 0.02


async def open_quorate() -> tuple[Increment, Callable[[], Awaitable[bool]]]:
    """Open the counter. Also returns a function that tells whether this host has the leader."""
    import quorate
    from quorate.store.config.location import resolve
    from quorate.store.transports.native.admin import status

    @dataclasses.dataclass
    class Tickets:
        sold: int = 0

        @quorate.command
        def sell(self) -> int:
            self.sold += 1
            return self.sold

    async def leads() -> bool:
        credentials = resolve(None).credentials
        return (await status(os.environ["QUORATE_NODE"], credentials=credentials)).leads

    tickets = quorate.AsyncClient(timeout=60).replicated("tickets", Tickets)
    return lambda: tickets.call(Tickets.sell), leads


async def open_pysyncobj(
    settings: str, own: str, *others: str
) -> tuple[Increment, Callable[[], Awaitable[bool]]]:
    """Like `open_quorate`, with PySyncObj's own counter and a journal on disk."""
    sys.path.append(str(Path(__file__).with_name("peers") / "pysyncobj"))
    from pysyncobj import SyncObj, SyncObjConf
    from pysyncobj.batteries import ReplCounter

    counter = ReplCounter()
    conf = SyncObjConf(journalFile=own.replace(":", "-"), **json.loads(settings))
    replica = SyncObj(own, list(others), conf, consumers=[counter])
    loop = asyncio.get_running_loop()

    async def increment() -> bool:
        done = loop.create_future()
        counter.inc(callback=lambda _, error: loop.call_soon_threadsafe(done.set_result, error))
        return not await done

    async def leads() -> bool:
        return replica.getStatus()["leader"] == replica.selfNode

    return increment, leads


async def first_success(increment: Increment) -> float:
    """Start calls at short intervals, because one may be lost. Returns when the first succeeded."""
    pending: set[asyncio.Future[object]] = set()
    while True:
        pending.add(asyncio.ensure_future(increment()))
        done, pending = await asyncio.wait(pending, timeout=PROBE_S, return_when="FIRST_COMPLETED")
        if any(call.result() for call in done):
            return time.monotonic()


async def rate(increment: Increment, callers: int, seconds: float) -> float:
    """Return how many calls per second succeed."""
    end = time.monotonic() + seconds
    calls = 0

    async def call_until_the_end() -> None:
        nonlocal calls
        while time.monotonic() < end:
            if await increment() and time.monotonic() < end:
                calls += 1

    tasks = [asyncio.create_task(call_until_the_end()) for _ in range(callers)]
    await asyncio.wait(tasks, timeout=seconds + 1)
    return calls / seconds


async def main(*arguments: str) -> None:
    """Respond to requests until stdin is closed."""
    logging.disable()
    increment, leads = await (open_pysyncobj(*arguments) if arguments else open_quorate())
    requests = {"call": first_success, "rate": rate, "leads": lambda _: leads()}
    while line := await asyncio.to_thread(sys.stdin.readline):
        name, *options = json.loads(line)
        print(json.dumps(await requests[name](increment, *options)), flush=True)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
