"""Programs that hold locks with short leases, and wait to be killed or paused:

python -m support.system.conformance.holders everything WHERE NAME
python -m support.system.conformance.holders ledgers WHERE NAME FENCED_LEDGER UNFENCED_LEDGER
"""

import asyncio
import contextlib
import json
import os
import sqlite3
import sys
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

from quorate import AsyncClient, Fenced, LockLost, SingletonRun, fence
from support.waiting import HANG_S


def next_number(path: str, lock: Any) -> int:
    """The number of the next row of a ledger. Without a lock, there is no fence."""
    with contextlib.closing(sqlite3.connect(path)) as ledger, ledger:
        if lock is not None:
            fence(ledger, lock)
        return ledger.execute("SELECT count(*) + 1 FROM ledger").fetchone()[0]


def post(path: str, lock: Any, number: int, worker: str) -> None:
    """Add a row to a ledger."""
    with contextlib.closing(sqlite3.connect(path)) as ledger, ledger:
        if lock is not None:
            fence(ledger, lock)
        ledger.execute("INSERT INTO ledger VALUES (?, ?)", (number, worker))


def report_and_wait(report: object) -> None:
    """Block the event loop, so that no timeout and no loss of a lock interrupts the program."""
    print(json.dumps(report), flush=True)
    if not sys.stdin.readline():
        os._exit(1)  # the test has gone


async def hold_everything(where: str, name: str, ttl_s: float) -> None:
    """Run a singleton, join a group, and take a lock and both permits of a semaphore."""
    client = AsyncClient(where, timeout=HANG_S)
    tokens = asyncio.Queue[int]()

    @client.singleton(f"{name}-singleton", ttl=ttl_s)
    async def idle(run: SingletonRun) -> None:
        tokens.put_nowait(run.token)
        await asyncio.Event().wait()

    async with (
        client.lifespan(),
        client.join_group(name, "doomed", ttl=ttl_s),
        client.semaphore(f"{name}-semaphore", 2, ttl=ttl_s),
        client.semaphore(f"{name}-semaphore", 2, ttl=ttl_s),
        client.lock(name, ttl=ttl_s) as lock,
    ):
        report_and_wait({"lock": lock.token, "singleton": await tokens.get()})


async def keep_ledgers(where: str, name: str, fenced: str, unfenced: str, ttl_s: float) -> None:
    """Read the next numbers, wait, and post them without a look at the lock."""
    async with (
        AsyncClient(where, timeout=HANG_S) as client,
        client.lock(name, ttl=ttl_s) as lock,
    ):
        numbers = next_number(fenced, lock), next_number(unfenced, None)
        report_and_wait(numbers)
        post(unfenced, None, numbers[1], "former")
        try:
            post(fenced, lock, numbers[0], "former")
        except Fenced:
            report_and_wait({"refused": True, "held": lock.held})
        else:
            report_and_wait({"refused": False, "held": lock.held})


async def with_short_ttl(attempt: Callable[[float], Awaitable[None]]) -> None:
    """Call a function with a ttl so short that a test can wait for its end.

    A busy machine cannot keep such a lease. So whenever the function loses its lock or takes too
    long, it is called again with twice the ttl.
    """
    for ttl_s in (2, 4, 8, 16, 32):
        with contextlib.suppress(LockLost, TimeoutError):
            async with asyncio.timeout(4 * ttl_s):
                return await attempt(ttl_s)
    raise AssertionError(f"not even a lease of {ttl_s} s could be kept")


if __name__ == "__main__":
    program = {"everything": hold_everything, "ledgers": keep_ledgers}[sys.argv[1]]
    asyncio.run(with_short_ttl(partial(program, *sys.argv[2:])))
