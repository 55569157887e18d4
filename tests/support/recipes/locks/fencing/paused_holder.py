"""A process that takes a lock to number a row of a ledger, and is paused before it writes the row.

Usage: python -m support.recipes.locks.fencing.paused_holder ENDPOINT LOCK DRIVER URL PAUSE FENCED
"""

import enum
import os
import signal
import sys
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from quorate import Client, Fenced, fence
from quorate.sql.connection import adapt, resolve
from support.servers.drivers import DRIVERS, Driver

TTL_S = 1.0
REFUSED = 3
"""The exit status if the fence has refused the process."""


class Pause(enum.StrEnum):
    """Where the holder is paused, after it has read the last number."""

    BETWEEN_TRANSACTIONS = "between"
    IN_TRANSACTION = "inside"


def post(
    driver: Driver, url: str, lock: Any, pause: Pause, wait: Callable[[], None] = lambda: None
) -> None:
    """Add a row with the next number. Without a lock, there is no fence."""

    async def begin(connection: Any) -> None:
        if lock is not None:
            await resolve(fence(connection, lock))

    async def read(connection: Any) -> int:
        await begin(connection)
        [(last,)] = await adapt(connection).fetch("SELECT max(number) FROM ledger")
        return int(last)

    async def write(connection: Any, last: int) -> None:
        await adapt(connection).execute("INSERT INTO ledger VALUES (?)", last + 1)

    if pause is Pause.IN_TRANSACTION:

        async def both(connection: Any) -> None:
            last = await read(connection)
            wait()
            await write(connection, last)

        driver.run(url, both)
    else:
        last = driver.run(url, read)
        wait()

        async def second(connection: Any) -> None:
            await begin(connection)
            await write(connection, last)

        driver.run(url, second)


def main(endpoint: str, name: str, driver: str, url: str, pause: str, fenced: str) -> None:
    with Client([endpoint]) as client, client.lock(name, ttl=TTL_S) as lock:
        # A copy, so that it is the database that refuses, even if the client notices the loss.
        copy = SimpleNamespace(name=lock.name, token=lock.token, lineage=lock.lineage)
        held = copy if fenced == "True" else None
        try:
            post(DRIVERS[driver], url, held, Pause(pause), _stop)
        except Fenced:
            os._exit(REFUSED)
        os._exit(0)  # leaving the block would report that the lock was lost


def _stop() -> None:
    signal.raise_signal(signal.SIGSTOP)


if __name__ == "__main__":
    main(*sys.argv[1:])
