"""A program that numbers the rows of a ledger under a lock, on simulated hosts or in processes."""

import asyncio
import random
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time
from typing import Any

from quorate import AsyncClient, SingletonRun, create_fence, fence

TTL_S = 1.0
PAUSE_S = 3 * TTL_S
WORKERS = ("a", "b", "c")


def connect(path: str) -> sqlite3.Connection:
    """Open the ledger at a path. The connection waits for a worker that was paused in a
    transaction."""
    return sqlite3.connect(path, timeout=60)


def new_ledger(path: str) -> sqlite3.Connection:
    """Create a ledger without rows."""
    ledger = connect(path)
    with ledger:
        ledger.execute("CREATE TABLE ledger (number INT, worker TEXT)")
        create_fence(ledger)
    return ledger


def last_worker(ledger: sqlite3.Connection) -> str:
    """The worker that wrote the last row."""
    row = ledger.execute("SELECT worker FROM ledger ORDER BY rowid DESC LIMIT 1").fetchone()
    return row[0] if row else WORKERS[0]


def counts(ledger: sqlite3.Connection) -> dict[str, int]:
    """How many rows there are, and how many share their number with another row."""
    query = "SELECT count(*), count(*) - count(DISTINCT number) FROM ledger"
    return dict(zip(("rows", "doubled"), ledger.execute(query).fetchone(), strict=True))


async def work(
    me: str,
    endpoints: str | list[str],
    ledger: sqlite3.Connection,
    fenced: bool,
    ttl_s: float = TTL_S,
) -> None:
    """One worker of several. It posts rows while it holds the lock."""
    async with AsyncClient(endpoints) as client:

        @client.singleton("ledger", ttl=ttl_s)
        async def post(lock: SingletonRun) -> None:
            while True:
                with ledger:
                    if fenced:
                        fence(ledger, lock)
                    (last,) = ledger.execute("SELECT max(number) FROM ledger").fetchone()
                await asyncio.sleep(random.uniform(0.01, 0.1))  # stands for other requests
                with ledger:
                    if fenced:
                        fence(ledger, lock)
                    ledger.execute("INSERT INTO ledger VALUES (?, ?)", ((last or 0) + 1, me))

        await client.run()


def keep_pausing_holders(
    where: str, minutes: float, fenced: bool, ttl_s: float = TTL_S
) -> dict[str, Any]:
    """Run the workers as processes, and return what is in the ledger afterwards."""
    end = time.monotonic() + 60 * minutes
    pauses = 0
    with tempfile.TemporaryDirectory() as directory:
        path = f"{directory}/ledger"
        ledger = new_ledger(path)
        words = [sys.executable, __file__, path, str(int(fenced)), str(ttl_s), where]
        workers = {name: subprocess.Popen([*words, name]) for name in WORKERS}
        try:
            while time.monotonic() < end:
                time.sleep(random.uniform(0.5, 2 * ttl_s))
                paused = workers[last_worker(ledger)]
                pauses = pauses + 1
                paused.send_signal(signal.SIGSTOP)
                time.sleep(3 * ttl_s)
                paused.send_signal(signal.SIGCONT)
        finally:
            for worker in workers.values():
                worker.kill()
                worker.wait()
        found = counts(ledger)
        ledger.close()
    return {"pauses": pauses, **found}


if __name__ == "__main__":
    path, fenced, ttl, endpoints, me = sys.argv[1:]
    asyncio.run(work(me, endpoints, connect(path), fenced == "1", float(ttl)))
