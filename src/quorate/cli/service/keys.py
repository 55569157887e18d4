"""Commands on keys: `quorate put`, `get`, `del`, `range` and `watch`."""

from __future__ import annotations

import asyncio
import base64
import contextlib
import errno
import os
import stat
import sys
from collections.abc import Iterable, Iterator
from typing import Annotated, NamedTuple

import msgspec
import typer

from quorate._util import terminal
from quorate.cli.service.connection import connect
from quorate.cli.service.failures import MISSED, NOT_FOUND, exit_on_service_error, fail
from quorate.cli.service.options import Endpoints, Timeout, require_store
from quorate.cli.streams import write_bytes
from quorate.cli.units import time_option
from quorate.errors import UsageError
from quorate.service.api.errors import Compacted, ResultTruncated
from quorate.service.api.items import Change, Item
from quorate.service.api.messages import Operation
from quorate.service.api.results import WriteResult
from quorate.service.api.values import prefix_end
from quorate.service.client import operations
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.rpc.watch import AsyncChangeStream
from quorate.service.client.sync_client import Client
from quorate.service.config import DEFAULT_FOLDER

Key = Annotated[str, typer.Argument(help="The key.")]
Prefix = Annotated[bool, typer.Option("--prefix", help="Take all keys that begin with the key.")]
Revision = Annotated[
    int | None, typer.Option(min=0, help="Read the store as it was at this revision.")
]
Count = Annotated[bool, typer.Option("--count", help="Print only the number of keys.")]
Previous = Annotated[
    bool, typer.Option("--previous", help="Also print each key and value that was there before.")
]


def put_command(
    key: Key,
    value: Annotated[str, typer.Argument(help="The value as text; - reads it from stdin.")],
    ttl: Annotated[
        float | None, time_option("Delete the key after this time.", least_s=0.001)
    ] = None,
    previous: Previous = False,
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: Timeout = 5.0,
) -> None:
    """Set a key to a value, and print the new revision.

    Exit code 2: the write may have happened, or not; 3: it did not happen.
    """
    data = sys.stdin.buffer.read() if value == "-" else _to_bytes(value)
    put = operations.Key(_to_bytes(key)).put(data, ttl=ttl, previous=previous)
    with connect(endpoints, timeout, may_create=True) as client:
        result = _apply(client, put)
    write_bytes(b"%d\n" % result.revision)
    _print_items(result.previous)


def get_command(
    key: Key,
    prefix: Prefix = False,
    revision: Revision = None,
    count: Count = False,
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
    raw: Annotated[
        bool, typer.Option("--raw", help="Print the value without a line end after it.")
    ] = False,
) -> int:
    """Print the value of a key; exit code 1 if there is no such key.

    With --prefix, print keys and values as `quorate range` does.
    """
    if raw and (prefix or count):
        raise UsageError("--raw prints one value: leave out --prefix and --count")
    if prefix or count:
        end = "" if prefix else f"{key}\0"
        range_command(
            key, end, prefix, revision, count, endpoints=endpoints, timeout=timeout, json=json
        )
        return 0
    with connect(endpoints, timeout) as client:
        item = client.get(_to_bytes(key), revision=revision)
    if item is None:
        return fail(f"there is no key {key!r}", NOT_FOUND)
    if json:
        terminal.print_json(item_to_json(item))
    else:
        write_bytes(item.value if raw else item.value + b"\n")
    return 0


def del_command(
    key: Key,
    prefix: Prefix = False,
    limit: Annotated[
        int, typer.Option(min=0, help="With --prefix: the most keys to remove; 0: all.")
    ] = 0,
    previous: Previous = False,
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: Timeout = 5.0,
) -> int:
    """Remove a key, and print the new revision; exit code 1 if there was no such key.

    With --prefix, up to 10,000 keys are removed together. For more, repeat the command with
    --limit 10000 until its exit code is 1.
    """
    if prefix:
        delete = operations.KeyRange(prefix=_to_bytes(key)).delete(limit=limit, previous=previous)
    else:
        delete = operations.Key(_to_bytes(key)).delete(previous=previous)
    with connect(endpoints, timeout) as client:
        result = _apply(client, delete)
    if not result.succeeded:
        missing = f"key that begins with {key!r}" if prefix else f"key {key!r}"
        return fail(f"there is no {missing}", NOT_FOUND)
    write_bytes(b"%d\n" % result.revision)
    _print_items(result.previous)
    return 0


def _apply(client: Client, operation: Operation) -> WriteResult:
    """The result of a put or delete. Warns if it lacks some of the previous items."""
    try:
        outer = client.txn(then=[operation])
    except ResultTruncated as error:
        terminal.warn("The change was made, but not all previous values can be shown.")
        outer = error.result
    result = outer.results[0] if outer.results else outer
    assert isinstance(result, WriteResult)
    return result


def range_command(
    start: Annotated[str, typer.Argument(help="The first key.")] = "",
    end: Annotated[str, typer.Argument(help="The key before which to stop; none: no end.")] = "",
    prefix: Prefix = False,
    revision: Revision = None,
    count: Count = False,
    limit: Annotated[int, typer.Option(min=0, help="The most keys to print; 0: all.")] = 0,
    reverse: Annotated[bool, typer.Option("--reverse", help="Begin with the last key.")] = False,
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> None:
    """Print keys and values in key order, one line each, all as of one revision.

    If values contain line breaks, use --json.
    """
    if prefix and end:
        raise UsageError("--prefix takes one key, and no end")
    first = _to_bytes(start)
    after = prefix_end(first) if prefix else _to_bytes(end)
    with connect(endpoints, timeout) as client:
        if count:
            write_bytes(b"%d\n" % client.count(first, after, revision=revision))
            return
        items = client.range(first, after, limit=limit, reverse=reverse, revision=revision)
    if json:
        terminal.print_json([item_to_json(item) for item in items])
    else:
        _print_items(items)


def _print_items(items: Iterable[Item]) -> None:
    for item in items:
        write_bytes(item.key + b"\t" + item.value + b"\n")


def watch_command(
    prefix: Annotated[str, typer.Argument(help="The start of the keys; none: all keys.")] = "",
    since: Annotated[
        int | None,
        typer.Option(min=0, help="Begin after this revision, not with the present keys."),
    ] = None,
    resync: Annotated[
        bool, typer.Option("--resync", help="If changes are gone, warn and print the differences.")
    ] = False,
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> int:
    """Print the present keys, and then each change, one line each, until Ctrl-C.

    A line has the revision, the key, and the value, separated by tabs. If there is no value, the
    key was removed. The lines of one revision are printed together; with --json, `last` marks the
    last of them.

    No change is left out or repeated when the leader changes. If changes are gone, because the
    watch has fallen behind the store's history or the store was replaced, the exit code is 4.
    """
    if resync and since is not None:
        raise UsageError("--resync needs the present keys to find differences: omit --since")
    require_store(endpoints)
    client = AsyncClient(endpoints, timeout=timeout)
    changes = client.watch(_to_bytes(prefix), since=since, resync=resync)
    with contextlib.suppress(KeyboardInterrupt), exit_on_service_error(endpoints):
        try:
            asyncio.run(_print_changes(client, changes, json))
        except Compacted as error:
            return fail(f"changes were missed: {error}; watch again from the present keys", MISSED)
    return 0


class Update(NamedTuple):
    """One line of `quorate watch`. `item` is None if the key was removed."""

    key: bytes
    item: Item | None
    revision: int


class UpdateFilter:
    """Turns the changes of a watch, which may repeat the whole range, into what is new."""

    def __init__(self) -> None:
        # Revisions cannot be compared instead, because a new store numbers them anew.
        self._hashes: dict[bytes, int] = {}

    def updates(self, change: Change) -> Iterator[Update]:
        """Yield the differences between a change and what was seen before it."""
        found = [
            Update(key, item, item.mod_revision if item else change.revision)
            for key, item, _ in change.events
        ]
        if change.is_snapshot:
            removed = self._hashes.keys() - {event.key for event in change.events}
            found += [Update(key, None, change.revision) for key in sorted(removed)]
        for update in sorted(found, key=lambda it: it.revision):
            if update.item is None:
                self._hashes.pop(update.key, None)
                yield update
            elif self._hashes.get(update.key) != hash(update.item):
                self._hashes[update.key] = hash(update.item)
                yield update


async def _print_changes(client: AsyncClient, changes: AsyncChangeStream, json: bool) -> None:
    seen = UpdateFilter()
    is_first = True
    async with client:
        with _until_stdout_closes():
            async for change in changes:
                if change.is_snapshot and not is_first:
                    warning = f"only the differences up to revision {change.revision} follow"
                    print(f"quorate: changes were missed; {warning}", file=sys.stderr)
                is_first = False
                updates = list(seen.updates(change))
                lines = [
                    _json_line(update, update is updates[-1]) if json else _text_line(update)
                    for update in updates
                ]
                write_bytes(b"".join(line + b"\n" for line in lines))


@contextlib.contextmanager
def _until_stdout_closes() -> Iterator[None]:
    """Raise BrokenPipeError when the reader of stdout has gone, as after `| head -1`.

    Otherwise this would show only at the next change, which may never come.
    """
    loop = asyncio.get_running_loop()
    task = asyncio.current_task()
    assert task is not None
    closed = asyncio.Event()
    stdout = sys.stdout.fileno()

    def on_close() -> None:
        loop.remove_reader(stdout)
        closed.set()
        task.cancel()

    if stat.S_ISFIFO(os.fstat(stdout).st_mode):
        with contextlib.suppress(NotImplementedError):  # as on Windows
            loop.add_reader(stdout, on_close)  # called when the reader closes the pipe
    try:
        yield
    except asyncio.CancelledError:
        if closed.is_set():
            raise BrokenPipeError(errno.EPIPE, "nobody reads this") from None
        raise


def _text_line(update: Update) -> bytes:
    fields = [b"%d" % update.revision, update.key]
    if update.item is not None:
        fields.append(update.item.value)
    return b"\t".join(fields)


def _json_line(update: Update, is_last: bool) -> bytes:
    if update.item is None:
        fields = item_to_json(Item(update.key, b"", 0, update.revision, 0)) | {"value": None}
    else:
        fields = item_to_json(update.item)
    return msgspec.json.encode(fields | {"revision": update.revision, "last": is_last})


def item_to_json(item: Item) -> dict[str, object]:
    """Return an item's fields. `key_encoding` and `encoding` are "utf-8" or "base64"."""
    key, key_encoding = _to_text(item.key)
    value, encoding = _to_text(item.value)
    texts = {"key": key, "value": value, "encoding": encoding, "key_encoding": key_encoding}
    return item._asdict() | texts


def _to_text(data: bytes) -> tuple[str, str]:
    try:
        return data.decode(), "utf-8"
    except UnicodeDecodeError:
        return base64.b64encode(data).decode(), "base64"


def _to_bytes(argument: str) -> bytes:
    """Return the bytes that the caller passed as an argument, even if they are not UTF-8."""
    return argument.encode(errors="surrogateescape")
