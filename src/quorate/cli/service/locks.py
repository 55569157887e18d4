"""Live views of a cluster: `quorate locks` and `quorate watch`."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import os
import stat
import sys
import time
from collections.abc import Iterator
from typing import Annotated

import msgspec
import typer

from quorate.cli import terminal
from quorate.cli.service.cluster import (
    DEFAULT,
    Endpoints,
    TimeoutS,
    explained,
    plain,
    raw,
    there,
    typed,
    use_client,
)
from quorate.service.api.items import Change, Item
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.recipes.lock import QueueEntry
from quorate.service.client.sync_client import Client


def locks_command(
    endpoints: Endpoints = DEFAULT, timeout: TimeoutS = 5.0, json: terminal.Json = False
) -> int:
    """List the processes that hold a lock or wait for one, in the order of the queue.

    `since` is when a process asked for the lock, on its own clock. Several processes can hold a
    semaphore.
    """

    def show(client: Client) -> None:
        places = client.locks()
        if json:
            terminal.print_json(places)
            return
        headings = ("lock", "", "process", "since", "token")
        terminal.table(headings, [_row(place) for place in places])

    return use_client(there(endpoints), timeout, show)


def _row(place: QueueEntry) -> tuple[str, ...]:
    holder = place.holder
    since = time.strftime("%Y-%m-%d %H:%M:%S", time.localtime(holder.since))
    does = "held by" if place.holds else "waits"
    return place.lock, does, f"{holder.host}:{holder.pid}", since, str(place.token)


def watch_command(
    prefix: Annotated[str, typer.Argument(help="The start of the keys; none: all keys.")] = "",
    endpoints: Endpoints = DEFAULT,
    timeout: TimeoutS = 5.0,
    json: terminal.Json = False,
) -> int:
    """Print the present keys, and then each change, one line each, until Ctrl-C.

    A line has the revision, the key, and the value, separated by tabs. If there is no value, the
    key was removed. No change is left out or repeated when the leader changes. After an outage of
    many minutes, the lines show only the differences.
    """
    with contextlib.suppress(KeyboardInterrupt):
        return explained(
            endpoints,
            lambda: asyncio.run(_watch(AsyncClient(there(endpoints), timeout), prefix, json)),
        )
    return 0


async def _watch(client: AsyncClient, prefix: str, json: bool) -> None:
    known: dict[bytes, int] = {}
    async with client:
        with _being_read():
            async for change in client.watch(typed(prefix)):
                for key, item, revision in _news(known, change):
                    raw(_line(key, item, revision, json))


@contextlib.contextmanager
def _being_read() -> Iterator[None]:
    """Raise BrokenPipeError when the reader of stdout has gone, as after `| head -1`. Otherwise,
    this would show only at the next change, which may never come."""
    loop, task, gone = asyncio.get_running_loop(), asyncio.current_task(), asyncio.Event()
    assert task is not None

    def end() -> None:
        loop.remove_reader(out)
        gone.set()
        task.cancel()

    out = sys.stdout.fileno()
    if stat.S_ISFIFO(os.fstat(out).st_mode):
        with contextlib.suppress(NotImplementedError):  # as on Windows
            loop.add_reader(out, end)  # called when the reader closes the pipe
    try:
        yield
    except asyncio.CancelledError:
        if gone.is_set():
            raise BrokenPipeError(errno.EPIPE, "nobody reads this") from None
        raise


def _line(key: bytes, item: Item | None, revision: int, json: bool) -> bytes:
    if not json:
        return b"\t".join((b"%d" % revision, key, *([item.value] if item else [])))
    told = plain(item or Item(key, b"", 0, revision, 0)) | {"revision": revision}
    return msgspec.json.encode(told if item else told | {"value": None})


def _news(known: dict[bytes, int], change: Change) -> Iterator[tuple[bytes, Item | None, int]]:
    """The differences between a change and `known`, which has a hash of each item and is updated.
    Revisions cannot be compared, because a new store numbers them anew."""
    if change.items is None:
        found = [(change.key, change.item, change.revision)]
    else:
        present = {item.key: item for item in change.items}
        gone = [(key, None, change.revision) for key in known.keys() - present.keys()]
        found = [(item.key, item, item.mod_revision) for item in change.items]
        found = sorted(gone + found, key=lambda news: news[2])
    for key, item, revision in found:
        if item is None:
            known.pop(key, None)
        elif known.get(key) == hash(item):
            continue
        else:
            known[key] = hash(item)
        yield key, item, revision
