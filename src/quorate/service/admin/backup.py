"""Copies a store into a new folder."""

from __future__ import annotations

import asyncio
import contextlib
import shutil
from collections.abc import Iterator
from pathlib import Path

from quorate.service.api.errors import RequestFailed, ServiceError
from quorate.service.api.messages import LEASED_PREFIXES
from quorate.service.client.async_client import AsyncClient
from quorate.service.server.folder_daemon import stop_server

BATCH_SIZE = 500
PROBE_INTERVAL_S = 1.0

KeyValues = list[tuple[bytes, bytes]]


@contextlib.contextmanager
def staging_folder(folder: Path) -> Iterator[Path]:
    """Yield another path to write to, and rename it to `folder` if the block succeeds."""
    staging = folder.with_name(f"{folder.name}.unfinished")
    shutil.rmtree(staging, ignore_errors=True)
    try:
        yield staging
        staging.rename(folder)
    finally:
        shutil.rmtree(staging, ignore_errors=True)  # the copy may have filled the disk


async def read_store(endpoints: str, timeout_s: float) -> tuple[KeyValues, int]:
    """Return a snapshot of a store, and its revision. Raises Unavailable."""
    async with (
        AsyncClient(endpoints, timeout_s) as source,
        contextlib.aclosing(source.watch()) as changes,
    ):
        reading = asyncio.ensure_future(anext(changes))
        # A large store takes long, so this has no timeout. A read notices an outage instead.
        try:
            while not reading.done():
                await source.get("")
                await asyncio.wait((reading,), timeout=PROBE_INTERVAL_S)
        finally:
            reading.cancel()  # or asyncio would log its error when the watch is closed
        snapshot = reading.result()
    return [(item.key, item.value) for item in snapshot.items or ()], snapshot.revision


def write_store(items: KeyValues, folder: Path, timeout_s: float) -> int:
    """Create a folder with these items, and return how many it has. Raises RequestFailed.

    Locks and members of groups are left out, because no process would ever release them.
    """
    items = [(key, value) for key, value in items if not key.startswith(LEASED_PREFIXES)]
    try:
        asyncio.run(_put_all(items, folder, timeout_s))
    except ServiceError as error:
        message = f"the copy cannot be written to {folder.parent}: {error}"
        raise RequestFailed(message, code=error.code) from error
    # The server might still remove parts of its log while a program such as `tar` reads them.
    stop_server(folder, timeout_s)
    return len(items)


async def _put_all(items: KeyValues, folder: Path, timeout_s: float) -> None:
    async with AsyncClient(folder, timeout_s) as copy:
        for start in range(0, len(items), BATCH_SIZE):
            batch = items[start : start + BATCH_SIZE]
            await asyncio.gather(*(copy.put(key, value) for key, value in batch))
        await copy.get("")  # creates the folder even if there are no items
