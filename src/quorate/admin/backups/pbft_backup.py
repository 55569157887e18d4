"""Backs up the store of a PBFT cluster without trusting any single replica.

An ordered request makes each replica retain its store as of that request, and f + 1 matching
responses give the store's digest. The store is then fetched by state transfer, as a recovering
replica would fetch it: each chunk is verified against that digest.
"""

import asyncio
import logging
import time
from pathlib import Path

from quorate._util.progress import OnProgress
from quorate.admin.backups.inbox import Inbox
from quorate.kernel import NodeId
from quorate.store.api import messages, status_report
from quorate.store.api.errors import Unavailable
from quorate.store.replication.pbft import state_tree
from quorate.store.replication.pbft.fetcher import Abandoned, Fetcher
from quorate.store.replication.pbft.merkle import InnerNode
from quorate.store.state.backup_file import BackupInfo, has_retirement_marker, write_backup
from quorate.store.state.state_machine import encode
from quorate.store.transports.native.connection_manager import RETRY_S
from quorate.store.transports.pbft.quorum_connection import PbftConnector, QuorumConnection

log = logging.getLogger(__name__)

SILENCE_S = 10.0
"""How long to wait for the next valid chunk before the backup restarts."""


async def back_up_pbft(
    connector: PbftConnector, file: Path, timeout_s: float, on_progress: OnProgress
) -> BackupInfo:
    """Fetch and verify the store, and write it to `file`. See `StoreAdmin.backup`."""
    cluster, tree = await copy_store(connector, timeout_s, on_progress)
    header, chunks = state_tree.snapshot_of(tree)
    info = BackupInfo(cluster, header.revision, state_tree.key_count(tree), time.time())
    is_retired = False
    with write_backup(file, info) as writer:
        writer.add(encode(header))
        for chunk in chunks:
            writer.add(encode(chunk))
            is_retired |= has_retirement_marker(chunk)
    return info.with_retirement(is_retired)


async def copy_store(
    connector: PbftConnector, timeout_s: float, on_progress: OnProgress
) -> tuple[str, InnerNode]:
    """Return the name of the cluster and its store, with every write acknowledged before.

    Raises:
        RequestFailed: If the replicas reject the request, or no attempt starts within `timeout_s`.
    """
    deadline = time.monotonic() + timeout_s
    try:
        while (left_s := deadline - time.monotonic()) > 0:
            try:
                async with asyncio.timeout(left_s):
                    link, digest = await _begin(connector)
                return link.cluster, await _fetch(link, digest, on_progress)
            except TimeoutError, Abandoned:
                await asyncio.sleep(RETRY_S)
        problem = connector.problem or "too few replicas responded"
    finally:
        await connector.close()
    raise Unavailable(f"{problem} (the backup timed out)")


async def _begin(connector: PbftConnector) -> tuple[QuorumConnection, bytes]:
    """Connect, and return the digest of the store that the replicas now retain for this client."""
    inbox = Inbox()
    link = await connector.connect(inbox.receive)
    if link is None:
        raise Abandoned
    assert isinstance(link, QuorumConnection)
    # A faulty replica may have presented an outdated configuration. The link then ends as soon as a
    # correct replica presents the current one, and only a new link can get a response.
    if (response := await inbox.ask(link, messages.ReadSnapshot())) is None:
        raise Abandoned
    if isinstance(response, messages.ErrorResponse):
        raise response.error()
    return link, response.body


async def _fetch(link: QuorumConnection, digest: bytes, on_progress: OnProgress) -> InnerNode:
    heard_s = time.monotonic()

    def on_piece(progress: status_report.SnapshotTransfer) -> None:
        nonlocal heard_s
        heard_s = time.monotonic()
        on_progress("fetching the store", progress.copied_bytes, progress.total_bytes)

    def on_invalid(replica: NodeId) -> None:
        log.warning("%s sent an invalid chunk of the store, which was discarded", replica)

    group = link.group
    fetcher = Fetcher(group.nodes, group.strong.faults, link.fetch_pieces, on_piece, on_invalid)
    link.on_pieces = fetcher.on_pieces
    return await fetcher.fetch(
        digest, state_tree.EMPTY, lambda: time.monotonic() > heard_s + SILENCE_S
    )
