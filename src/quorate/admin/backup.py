"""Saves a store in a backup file: from the leader of a running cluster, or from memory."""

from __future__ import annotations

import asyncio
import contextlib
import time
from pathlib import Path
from typing import Any

from quorate._util.progress import OnProgress
from quorate.store.api import messages
from quorate.store.api.errors import Code, Unavailable
from quorate.store.replication.backup_streams import snapshot_parts
from quorate.store.state.backup_file import BackupInfo, write_backup
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.failure_detector import TIMEOUT_MAX_S
from quorate.store.transports.native.connection import Link
from quorate.store.transports.native.connection_manager import RETRY_S
from quorate.store.transports.native.connector import Connector
from quorate.store.transports.start_wait import StartWait


async def back_up_from_leader(
    search: Connector, file: Path, timeout_s: float, on_progress: OnProgress
) -> BackupInfo:
    """Download a snapshot from the leader into `file`. See `StoreAdmin.backup`."""
    clock = asyncio.get_running_loop().time
    deadline = clock() + timeout_s
    inbox, start = _Inbox(), search.server_start
    try:
        while (end := max(deadline, start.deadline(clock(), StartWait.SERVER))) > clock():
            link = None
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout_at(end):
                    link = await search.connect(inbox.receive)
            if link is not None:
                search.on_link_in_use(link)
                try:
                    return await _download(link, inbox, file, on_progress)
                except _Interrupted:
                    search.suspect()
                finally:
                    link.abort()
            await asyncio.sleep(RETRY_S)
        raise Unavailable(f"{search.problem or 'no leader responded'} (the backup timed out)")
    finally:
        await search.close()


def save_store(store: StateMachine, cluster: str, file: Path) -> BackupInfo:
    """Save a store that is in memory. Raises UsageError if the file cannot be written."""
    info = BackupInfo(cluster, store.revision, len(store.keyspace), time.time())
    with write_backup(file, info) as writer:
        for part in snapshot_parts(store):
            if part.body:
                writer.add(part.body)
    return info


class _Interrupted(Exception):
    """The replica has disconnected, has timed out, is overloaded, or is no longer the leader."""


class _Inbox:
    """Receives the responses on a link that carries one request at a time."""

    def __init__(self) -> None:
        self._response: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
        self._link: Link | None = None

    def receive(self, link: Link, message: Any) -> None:
        if link is self._link and type(message) is not messages.Busy and not self._response.done():
            self._response.set_result(message)

    async def ask(self, link: Link, request: messages.Request) -> Any:
        loop = asyncio.get_running_loop()
        self._link, self._response = link, loop.create_future()
        link.write(request)
        asked_at = loop.time()
        lost = asyncio.ensure_future(link.lost.wait())
        try:
            # A backup restarts from the beginning, so its leader gets the longest timeout. A part
            # may take any time to arrive, as long as bytes are moving.
            while not (self._response.done() or lost.done()):
                left_s = max(asked_at, link.heard_at) + TIMEOUT_MAX_S - loop.time()
                if left_s <= 0:
                    break
                await asyncio.wait(
                    (self._response, lost), timeout=left_s, return_when=asyncio.FIRST_COMPLETED
                )
        finally:
            lost.cancel()
        if not self._response.done():
            raise _Interrupted
        response = self._response.result()
        if not isinstance(response, messages.ErrorResponse):
            return response
        if response.code in (Code.NOT_LEADER, Code.OVERLOADED):
            raise _Interrupted
        raise response.error()


async def _download(link: Link, inbox: _Inbox, file: Path, on_progress: OnProgress) -> BackupInfo:
    # Make a linearizable read first. Suppose that n1 is partitioned and still believes that it
    # leads, while n2 has been elected and has acknowledged a write. A snapshot from n1 would lack
    # that write. The read succeeds only at a replica that has applied every acknowledged write.
    await inbox.ask(link, messages.Query(1, [messages.Get(b"")]))
    part: messages.SnapshotPart = await inbox.ask(link, messages.ReadSnapshot())
    info = BackupInfo(link.hello.cluster, part.revision, part.keys, time.time())
    with write_backup(file, info) as writer:
        while part.body:
            writer.add(part.body)
            on_progress("saving the keys", part.keys_sent, part.keys)
            part = await inbox.ask(link, messages.ReadSnapshot())
    return info
