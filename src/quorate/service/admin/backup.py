"""Saves a store in a backup file: from a running cluster, or from memory."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path
from typing import Any

from quorate._util.progress import OnProgress, no_progress
from quorate.service.addresses import client_address
from quorate.service.admin.backup_file import BackupInfo, write_backup
from quorate.service.api import messages
from quorate.service.api.errors import Code, Unavailable
from quorate.service.client.rpc.cluster_pin import ClusterPin
from quorate.service.client.rpc.connection import Link
from quorate.service.client.rpc.leader import RETRY_S, LeaderSearch
from quorate.service.location import (
    Where,
    find_members,
    locate,
    resolve,
)
from quorate.service.replication.backup_streams import snapshot_parts
from quorate.service.server.folder_daemon import folder_config
from quorate.service.store.state_machine import StateMachine

SILENCE_S = 10.0
"""How long a replica may take for one answer before the backup begins again at another."""


async def back_up(
    endpoints: Where, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
) -> BackupInfo:
    """Save a running store at one revision, which includes every write acknowledged before.

    Args:
        endpoints: The cluster or folder.
        file: The backup. It appears only when it is complete.
        timeout_s: How long to begin new attempts. One that makes progress may take any time.
        on_progress: Told how many keys are saved. Each attempt begins again at 0.

    Raises:
        RequestFailed: If no leader has sent a whole snapshot.
        UsageError: If the folder has lost its data, or the file cannot be written.
    """
    location = locate(endpoints)
    target = resolve(location)
    members = find_members(location)
    if target.credentials.operator or (members and members.protocol == "pbft"):
        from quorate.service.admin.pbft_backup import back_up_pbft  # it loads the protocol

        return await back_up_pbft(location, members, file, timeout_s, on_progress)
    if isinstance(location, str) and members is None:
        folder_config(Path(location))  # raises UsageError at once if it has lost its data
    addresses = [client_address(endpoint) for endpoint in target.endpoints]
    search = LeaderSearch(addresses, ClusterPin(location))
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
    raise Unavailable(": ".join(filter(None, ("no answer in time", search.problem))))


def save_store(store: StateMachine, cluster: str, file: Path) -> BackupInfo:
    """Save a store that is in memory. Raises UsageError if the file cannot be written."""
    info = BackupInfo(cluster, store.revision, len(store.keyspace), time.time())
    with write_backup(file, info) as writer:
        for part in snapshot_parts(store):
            if part.body:
                writer.add(part.body)
    return info


class _Interrupted(Exception):
    """The replica has gone, is silent, or does not lead."""


class _Inbox:
    """The answers on a link over which one request is sent at a time."""

    def __init__(self) -> None:
        self._answer: asyncio.Future[Any] = asyncio.get_running_loop().create_future()

    def receive(self, _: Link, message: Any) -> None:
        if not self._answer.done():
            self._answer.set_result(message)

    async def ask(self, link: Link, request: messages.Request) -> Any:
        self._answer = asyncio.get_running_loop().create_future()
        link.write(request)
        lost = asyncio.ensure_future(link.lost.wait())
        try:
            await asyncio.wait(
                (self._answer, lost), timeout=SILENCE_S, return_when=asyncio.FIRST_COMPLETED
            )
        finally:
            lost.cancel()
        if not self._answer.done():
            raise _Interrupted
        answer = self._answer.result()
        if not isinstance(answer, messages.ErrorResponse):
            return answer
        if answer.code in (Code.NOT_LEADER, Code.OVERLOADED):
            raise _Interrupted
        raise answer.error()


async def _download(link: Link, inbox: _Inbox, file: Path, on_progress: OnProgress) -> BackupInfo:
    # After a linearizable read, this replica has applied every write that was acknowledged.
    await inbox.ask(link, messages.Query(1, [messages.Get(b"")]))
    part: messages.SnapshotPart = await inbox.ask(link, messages.ReadSnapshot())
    info = BackupInfo(link.hello.cluster, part.revision, part.keys, time.time())
    with write_backup(file, info) as writer:
        while part.body:
            writer.add(part.body)
            on_progress("saving the keys", part.keys_sent, part.keys)
            part = await inbox.ask(link, messages.ReadSnapshot())
    return info
