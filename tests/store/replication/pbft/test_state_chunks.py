"""Serving the pieces of checkpoints: to whom, how fast, and how much."""

import asyncio
from unittest import mock

import pytest

from quorate.kernel import Message, NodeId
from quorate.store.api.pbft.state_chunk_messages import REQUESTS_MAX, FetchPieces, Pieces
from quorate.store.replication.pbft import state_chunks
from quorate.store.replication.pbft.merkle import EMPTY, InnerNode, Leaf
from quorate.store.replication.pbft.state_chunks import (
    BACKUPS_MAX,
    DELAY_S_MAX,
    PINNED_S,
    REFILL_S,
    REQUEST_BYTES,
    PieceServer,
)
from support.virtual_time import in_virtual_time

RECORDS = [Leaf.of(1, b"%d" % number, bytes(1_000)) for number in range(4)]
TREE = InnerNode.of(RECORDS)
OTHER_TREE = InnerNode.of(RECORDS[1:])
FIRST = (b"\x00",)
"""The path to the first record of a tree."""


class Server:
    """A server for the replica n2, whose archive has the trees in `archived`."""

    def __init__(self) -> None:
        self.archived = {TREE.digest: TREE}
        self.responses: list[Pieces] = []
        archive = mock.Mock(find=self.archived.get, latest=EMPTY)
        self.pieces = PieceServer(["n2"], archive, self._on_response)

    def _on_response(self, peer: NodeId, response: Message) -> None:
        assert isinstance(response, Pieces)
        self.responses.append(response)

    async def fetch(
        self, peer: NodeId = "n2", tree: InnerNode = TREE, paths: tuple[bytes, ...] = FIRST
    ) -> tuple[bytes, ...]:
        """The pieces in the response to one request."""
        self.pieces.on_request(peer, FetchPieces(1, tree.digest, paths))
        await asyncio.sleep(DELAY_S_MAX)
        [response] = self.responses
        self.responses.clear()
        return response.pieces

    async def count_served(self) -> int:
        """How many requests in a row get their piece."""
        for count in range(100):
            if not await self.fetch():
                return count
        raise AssertionError("the budget has no end")


@in_virtual_time
async def test_a_response_ends_at_a_missing_node_or_beyond_its_size(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    server = Server()
    pieces = tuple(record.piece() for record in RECORDS)
    assert await server.fetch(paths=(b"", b"\x01", b"\x09", b"\x02")) == (TREE.piece(), pieces[1])
    assert server.pieces.sent_bytes == len(TREE.piece() + pieces[1])
    monkeypatch.setattr(state_chunks, "RESPONSE_BYTES", 2 * len(pieces[0]))
    assert await server.fetch(paths=(b"\x00", b"\x01", b"\x02", b"\x03")) == pieces[:3]


@in_virtual_time
async def test_a_replica_gets_nothing_of_an_unknown_checkpoint() -> None:
    server = Server()
    assert not await server.fetch(tree=OTHER_TREE)
    assert await server.fetch()
    assert not await server.fetch(tree=OTHER_TREE)


@in_virtual_time
async def test_a_client_gets_only_the_tree_that_it_was_offered() -> None:
    """Its permission was checked when the offer was made."""
    server = Server()
    assert not await server.fetch("client")
    server.pieces.offer("client", OTHER_TREE)
    assert not await server.fetch("client", TREE)
    assert await server.fetch("client", OTHER_TREE) == (RECORDS[1].piece(),)


@in_virtual_time
async def test_one_backup_too_many_aborts_the_oldest() -> None:
    server = Server()
    clients = [f"c{number}" for number in range(BACKUPS_MAX + 1)]
    for client in (*clients[:-1], clients[0], clients[-1]):
        server.pieces.offer(client, TREE)
    assert [client for client in clients if not await server.fetch(client)] == [clients[1]]


@in_virtual_time
@pytest.mark.parametrize("peer", ["n2", "client"])
async def test_a_tree_is_kept_for_as_long_as_it_is_being_read(peer: NodeId) -> None:
    server = Server()
    server.pieces.offer("client", TREE)
    assert await server.fetch(peer)
    server.archived.clear()
    for idle_s, is_kept in ((PINNED_S - 1, True), (PINNED_S - 1, True), (PINNED_S + 1, False)):
        await asyncio.sleep(idle_s)
        server.pieces.note_checkpoint(0, 0)
        assert bool(await server.fetch(peer)) == is_kept


@in_virtual_time
@pytest.mark.parametrize(("stops", "ids"), [(False, [0, *range(20)[-REQUESTS_MAX:]]), (True, [0])])
async def test_only_the_latest_requests_during_a_delay_get_a_response(
    stops: bool, ids: list[int]
) -> None:
    server = Server()
    server.pieces.offer("idle", TREE)
    for id in range(20):
        server.pieces.on_request("n2", FetchPieces(id, TREE.digest, FIRST))
    assert len(server.responses) == 1
    if stops:
        server.pieces.stop()
    await asyncio.sleep(DELAY_S_MAX)
    assert [response.id for response in server.responses] == ids


@in_virtual_time
async def test_a_request_with_an_impossible_path_is_not_kept() -> None:
    """A faulty peer could otherwise make each of its waiting requests hold a whole frame."""
    assert not await Server().fetch(paths=(*FIRST, bytes(100_000)))


@in_virtual_time
async def test_a_budget_is_refilled_by_time_and_by_changes_to_the_store(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    charge = REQUEST_BYTES + RECORDS[0].size_bytes
    monkeypatch.setattr(state_chunks, "BUDGET_STORES", 0)
    monkeypatch.setattr(state_chunks, "BUDGET_BYTES_MIN", int(9.5 * charge))
    server = Server()
    assert await server.count_served() == 10
    server.pieces.note_checkpoint(0, 3 * charge)
    assert await server.count_served() == 3
    await asyncio.sleep(REFILL_S / 2)
    assert await server.count_served() == 5
