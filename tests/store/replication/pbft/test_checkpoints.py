"""A replica of PBFT takes and restores the checkpoints that its protocol asks for."""

import asyncio
from collections.abc import Callable, Iterator
from pathlib import Path
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.kernel import Map
from quorate.protocols.byzantine.pbft.messages import Executed, Restored, StateNeeded
from quorate.protocols.byzantine.pbft.state import Operation, Snapshot
from quorate.runtime.disk import Disk
from quorate.store.api.messages import Put, ReadSnapshot
from quorate.store.api.pbft.state_chunk_messages import REQUESTS_MAX, FetchPieces, Pieces
from quorate.store.api.status_report import EventKind
from quorate.store.replication import log_compaction
from quorate.store.replication.pbft import checkpoints, merkle
from quorate.store.replication.pbft.merkle import InnerNode
from quorate.store.replication.pbft.state_tree import StateTree
from support.store.lone_replica import ROOT, LoneReplica, tree_of
from support.store.state.machines import store_of
from support.virtual_time import in_virtual_time

STEP_S = 0.01
SMALL, LARGE = (tree_of(store_of(keys)) for keys in (3, 4))


class Replica(LoneReplica):
    """A replica with a disk. Starting another in the same directory is a restart."""

    def __init__(self, directory: Path) -> None:
        super().__init__(directory)
        self.replicator.load()

    async def take_checkpoint(self) -> bytes:
        """Execute a batch with a checkpoint, and return the digest that the protocol gets."""
        before = len(self.submitted(Executed))
        self.order(due=True)
        await asyncio.sleep(1)
        [executed] = self.submitted(Executed)[before:]
        return executed.digest

    def stabilize(self, seq: int, digest: bytes = b"") -> None:
        stable = Snapshot(seq, service=digest)
        self.node.actor = replace(self.node.actor, checkpoints=Map({seq: stable}))

    def need(self, request_id: int, digest: bytes) -> None:
        self.replicator.on_output("n1", StateNeeded(request_id, 1, digest))

    async def respond(self, *trees: InnerNode, until: Callable[[], object] | None = None) -> None:
        """Play peers that have these trees. By default, until a checkpoint is restored."""
        async with asyncio.timeout(60):
            while not (until() if until else self.submitted(Restored)):
                if self.node.told:
                    peer, request = self.node.told.pop()
                    assert isinstance(request, FetchPieces)
                    have = [tree for tree in trees if tree.digest == request.root]
                    nodes = [merkle.node_at(tree, path) for tree in have for path in request.paths]
                    pieces = tuple(node.piece() for node in nodes if node)
                    self.replicator.on_message(peer, Pieces(request.id, pieces))
                await asyncio.sleep(STEP_S)

    def has_restored(self, request_id: int, digest: bytes) -> bool:
        """Whether the store has this digest, and the protocol has heard of that request alone."""
        is_reported = self.submitted(Restored) == [Restored(request_id)]
        return is_reported and tree_of(self.machine).digest == digest


@pytest.fixture
def refresh() -> Iterator[mock.Mock]:
    """Counts how often a store is hashed."""
    original = StateTree.refresh
    with mock.patch.object(StateTree, "refresh", autospec=True, side_effect=original) as spy:
        yield spy


# Taking checkpoints.


@in_virtual_time
async def test_the_protocol_gets_the_digest_of_a_checkpoint_only_once_it_is_durable(
    tmp_path: Path,
) -> None:
    replica = Replica(tmp_path)
    replica.write(Put(b"k", b"v"))
    replica.node.submitted.clear()
    with mock.patch.object(Disk, "sync", side_effect=OSError("failing")):
        replica.order(due=True)
        await asyncio.sleep(5)
    assert not replica.node.submitted
    await asyncio.sleep(5)
    digest = tree_of(replica.machine).digest
    assert replica.node.submitted == [Executed(2, (), digest)]
    restarted = Replica(tmp_path)
    restarted.need(1, digest)
    assert restarted.has_restored(1, digest)


@in_virtual_time
async def test_the_stable_checkpoint_becomes_a_snapshot_when_the_next_is_taken(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(log_compaction, "LOG_BYTES_MIN", 0)
    replica = Replica(tmp_path)
    replica.stabilize(1, await replica.take_checkpoint())
    await replica.take_checkpoint()
    assert [int(path.stem) for path in tmp_path.glob("*.state")] == [1]


def test_changes_are_hashed_between_checkpoints_once_they_are_many(
    refresh: mock.Mock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(checkpoints, "BACKLOG_RECORDS_MAX", 2)
    replica = LoneReplica()
    for number, count in enumerate((0, 0, 1, 1, 1, 2)):
        replica.write(Put(b"%d" % number, b""))
        assert refresh.call_count == count


def test_changes_are_hashed_between_checkpoints_once_they_are_large(
    refresh: mock.Mock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(checkpoints, "BACKLOG_BYTES_MAX", 200)
    replica = LoneReplica()
    for count in (0, 0, 1, 1, 1, 2):
        replica.order(Operation(ROOT, 1, bytes(100)))
        assert refresh.call_count == count


@in_virtual_time
async def test_a_long_log_is_compacted_once_for_each_stable_checkpoint(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    replica.stabilize(4)
    for excess, compactions in ((0, 0), (1, 1), (1, 1)):
        replica.node.log_bytes = checkpoints.LOG_BYTES_MIN + excess
        replica.order()
        assert replica.node.compact.call_count == compactions
    replica.stabilize(8)
    replica.need(1, SMALL.digest)
    assert replica.node.compact.call_count == 2


@in_virtual_time
async def test_a_backup_can_fetch_the_store_as_it_was_when_it_was_ordered(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    replica.write(Put(b"k", b"v"))
    [offer] = replica.request(ReadSnapshot())
    assert (offer.revision, offer.keys) == (1, 1)
    replica.write(Put(b"later", b""))
    replica.replicator.on_message(ROOT, FetchPieces(7, offer.body, (b"",)))
    [(client, response)] = replica.node.told
    assert isinstance(response, Pieces)
    assert (client, [*map(merkle.digest_of, response.pieces)]) == (ROOT, [offer.body])


# Restoring them.


@in_virtual_time
async def test_a_missing_checkpoint_is_fetched_and_durable_before_it_is_reported(
    tmp_path: Path,
) -> None:
    replica = Replica(tmp_path)
    replicator = replica.replicator
    replicator.on_message("n2", Pieces(1, ()))  # nothing was requested
    replica.need(1, SMALL.digest)
    await replica.respond(SMALL, until=replicator.snapshot_transfer)
    assert replicator.unready_reason()
    await replica.respond(SMALL)
    assert replica.has_restored(1, SMALL.digest)
    assert (replicator.snapshot_transfer(), replicator.unready_reason()) == (None, None)
    assert 0 < replicator.checkpoints.fetched_bytes <= SMALL.size_bytes
    assert replicator.events.count(EventKind.SNAPSHOT) == 2
    restarted = Replica(tmp_path)
    restarted.need(1, SMALL.digest)
    assert restarted.has_restored(1, SMALL.digest)


@in_virtual_time
@pytest.mark.parametrize("restarts", [False, True])
async def test_a_transfer_begins_with_the_store_or_after_a_restart_with_the_disk(
    tmp_path: Path, restarts: bool
) -> None:
    replica = Replica(tmp_path)
    replica.write(Put(b"large", bytes(10_000)))
    peer = tree_of(replica.machine)
    replica.write(Put(b"small", b""))
    if restarts:
        await replica.take_checkpoint()
        replica = Replica(tmp_path)
    replica.need(1, peer.digest)
    await replica.respond(peer)
    assert replica.has_restored(1, peer.digest)
    assert replica.replicator.checkpoints.fetched_bytes < 10_000


@in_virtual_time
@pytest.mark.parametrize("served", [(SMALL, LARGE), (LARGE,)], ids=["both", "only the later"])
async def test_a_checkpoint_that_is_superseded_while_it_is_fetched_is_not_kept(
    tmp_path: Path, served: tuple[InnerNode, ...]
) -> None:
    replica = Replica(tmp_path)
    replica.need(1, SMALL.digest)
    await replica.respond(SMALL, until=replica.replicator.snapshot_transfer)
    replica.need(2, LARGE.digest)
    await replica.respond(*served)
    assert replica.has_restored(2, LARGE.digest)
    assert len(list(tmp_path.iterdir())) == 1
    assert replica.replicator.events.count(EventKind.SNAPSHOT) == 2  # of a single transfer


@in_virtual_time
async def test_a_checkpoint_that_is_superseded_while_it_is_written_is_not_installed(
    tmp_path: Path,
) -> None:
    replica = Replica(tmp_path)
    replica.need(1, SMALL.digest)
    with mock.patch.object(Disk, "sync", side_effect=OSError("failing")) as sync:
        await replica.respond(SMALL, until=lambda: sync.called)
    replica.need(2, LARGE.digest)
    await replica.respond(LARGE)
    assert replica.has_restored(2, LARGE.digest)


@in_virtual_time
async def test_a_replica_stops_at_a_checkpoint_of_a_newer_format(tmp_path: Path) -> None:
    store = store_of(3)
    store.format += 1
    tree = tree_of(store)
    replica = Replica(tmp_path)
    replica.node.fail = fail = mock.Mock()
    replica.need(1, tree.digest)
    await replica.respond(tree, until=lambda: fail.called)
    assert isinstance(fail.call_args.args[0], UsageError)


@in_virtual_time
async def test_a_peer_that_sends_an_invalid_piece_is_named(tmp_path: Path) -> None:
    replica = Replica(tmp_path)
    replica.need(1, SMALL.digest)
    await asyncio.sleep(STEP_S)
    peer, request = replica.node.told.pop()
    assert isinstance(request, FetchPieces)
    replica.replicator.on_message(peer, Pieces(request.id, (LARGE.piece(),)))
    await asyncio.sleep(STEP_S)
    assert peer in replica.replicator.events.recent()[-1].text


@in_virtual_time
async def test_a_stopped_replica_fetches_serves_and_writes_nothing_more(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(log_compaction, "LOG_BYTES_MIN", 0)
    replica = Replica(tmp_path)
    replica.stabilize(1, await replica.take_checkpoint())
    replica.order(due=True)
    await asyncio.sleep(0)  # the snapshot begins
    replica.need(1, SMALL.digest)
    for id in (1, 2):
        replica.replicator.on_message("n2", FetchPieces(id, b"", ()))
    await replica.replicator.stop()
    await asyncio.sleep(10)
    assert replica.node.told == [("n2", Pieces(1, (), REQUESTS_MAX))]
    assert not list(tmp_path.glob("*.state"))
