"""Saves a store in a backup file: from the leader of a running cluster, or from memory."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path
from typing import Any

from quorate._util.progress import OnProgress
from quorate.store.api import messages
from quorate.store.api.errors import Code, Unavailable
from quorate.store.replication.backup_streams import snapshot_parts
from quorate.store.state.backup_file import BackupInfo, write_backup
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.native.connection import Link
from quorate.store.transports.native.leader import RETRY_S, Connector

SILENCE_S = 10.0
"""How long to wait for one response before the backup restarts at another replica."""


async def back_up_from_leader(
    search: Connector, file: Path, timeout_s: float, on_progress: OnProgress
) -> BackupInfo:
    """Download a snapshot from the leader into `file`. See `StoreAdmin.backup`."""
    deadline = time.monotonic() + timeout_s
    while time.monotonic() < deadline:
        inbox = _Inbox()
        if (link := await search.connect(inbox.receive)) is not None:
            try:
                return await _download(link, inbox, file, on_progress)
            except _Interrupted:
                search.avoid()
            finally:
                link.abort()
        await asyncio.sleep(RETRY_S)
    raise Unavailable(f"{search.problem or 'no leader responded'} (the backup timed out)")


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

    def receive(self, _: Link, message: Any) -> None:
        if not self._response.done():
            self._response.set_result(message)

    async def ask(self, link: Link, request: messages.Request) -> Any:
        self._response = asyncio.get_running_loop().create_future()
        link.write(request)
        lost = asyncio.ensure_future(link.lost.wait())
        try:
            await asyncio.wait(
                (self._response, lost), timeout=SILENCE_S, return_when=asyncio.FIRST_COMPLETED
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
