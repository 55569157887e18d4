"""Replicas of a PBFT cluster that lie about their state, or ask for too much of the others'."""

import asyncio
from collections.abc import Callable
from typing import Any

from msgspec.structs import replace

from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Checkpoint, Fetch, Reply, State, Status
from quorate.server.replica import Server
from quorate.store.api import framing
from quorate.store.api.pbft.credentials import SnapshotPart
from quorate.store.api.pbft.state_chunk_messages import FetchPieces, Pieces
from quorate.store.replication.pbft import fetcher, merkle, state_tree
from quorate.store.replication.pbft.merkle import InnerNode, Leaf
from quorate.store.replication.pbft.state_tree import Table
from support.system.liars import forgery
from support.system.liars.forgery import Send, instead, pass_through, replicator_of

FORGED = b"forged"
GREED = 20
"""How many requests a greedy replica sends in place of one."""


def _forges(server: Server, kinds: tuple[type, ...], forge: Callable[[Any, Send], None]) -> None:
    """Let `forge` decide what is sent in place of each message of these kinds."""
    transport = server.node.transport
    send = transport.send

    def send_forged(peer: NodeId, src: NodeId, to: NodeId, message: Any) -> None:
        if type(message) in kinds:
            pass_through(forge, message, lambda forged: send(peer, src, to, forged))
        else:
            send(peer, src, to, message)

    transport.send = send_forged  # type: ignore[method-assign, assignment]


def _changes_pieces(server: Server, change: Callable[[bytes], bytes]) -> None:
    def forge(answer: Pieces, send: Send) -> None:
        send(replace(answer, pieces=tuple(map(change, answer.pieces))))

    _forges(server, (Pieces,), forge)


def _forged_item(record: Leaf) -> Leaf:
    return Leaf.of(Table.ITEMS, record.key, (FORGED, *record.value[1:]))


def corrupts_pieces(server: Server) -> None:
    """Sends the right branches, and well-formed items with another value."""

    def change(piece: bytes) -> bytes:
        is_item = piece[0] == Table.ITEMS
        return _forged_item(state_tree.read_record(piece, b"")).piece() if is_item else piece

    _changes_pieces(server, change)


def truncates_pieces(server: Server) -> None:
    """Leaves out the end of each piece, which in a branch is its last child."""
    _changes_pieces(server, lambda piece: piece[: -merkle.DIGEST_BYTES])


def sends_endless_pieces(server: Server) -> None:
    """Answers each request with branches whose children are new, and with more than was asked."""

    def forge(answer: Pieces, send: Send) -> None:
        children = [Leaf.of(Table.ITEMS, b"%d" % n, answer.id) for n in range(16)]
        send(replace(answer, pieces=(InnerNode.of(children).piece(),) * (len(answer.pieces) or 1)))
        send(replace(answer, pieces=answer.pieces * 2))

    _forges(server, (Pieces,), forge)


def sends_stale_pieces(server: Server) -> None:
    """Answers from the first checkpoint that it took."""
    checkpoints = replicator_of(server).checkpoints
    make_durable = checkpoints.make_durable
    read = checkpoints.server.read
    taken: list[InnerNode] = []

    async def remember(tree: InnerNode) -> tuple[int, int]:
        taken[:] = taken or [tree]
        return await make_durable(tree)

    checkpoints.make_durable = remember  # type: ignore[method-assign]
    checkpoints.server.read = lambda tree, paths: read(instead(tree, (*taken, tree)[0]), paths)  # type: ignore[method-assign]


def withholds_pieces(server: Server) -> None:
    """Never answers a request for pieces."""
    _forges(server, (Pieces,), lambda *_: None)


def trickles_pieces(server: Server) -> None:
    """Sends one true piece at a time, just before the timeout."""

    def forge(answer: Pieces, send: Send) -> None:
        first = replace(answer, pieces=answer.pieces[:1])
        asyncio.get_running_loop().call_later(0.9 * fetcher.TIMEOUT_S, send, first)

    _forges(server, (Pieces,), forge)


def _forged_tree(tree: InnerNode) -> InnerNode:
    items = merkle.records(tree.children[Table.ITEMS])
    return state_tree.updated(tree, {Table.ITEMS: {it.key: _forged_item(it) for it in items}})


def claims_a_false_state(server: Server) -> None:
    """Announces checkpoints in which each value is forged, and serves them to those who ask."""
    replicator = replicator_of(server)
    archive = replicator.checkpoints._archive
    find = archive.find
    forged: dict[bytes, InnerNode] = {}

    def forge(message: Checkpoint | State, send: Send) -> None:
        seq = message.seq if isinstance(message, Checkpoint) else message.snapshot.seq
        snapshot = replicator.checkpoints._replica.checkpoints.get(seq)
        if snapshot is None or (tree := find(snapshot.service)) is None:
            return
        tree = _forged_tree(tree)
        forged[tree.digest] = tree
        state = State(replace(snapshot, service=tree.digest))
        send(Checkpoint(*state.checkpoint_id))
        send(state)

    archive.find = lambda digest: forged.get(digest) or find(digest)  # type: ignore[method-assign]
    _forges(server, (Checkpoint, State), forge)


def offers_a_false_backup(server: Server) -> None:
    """Names the digest of a store with forged values, at once, and serves that store."""
    replicator = replicator_of(server)
    checkpoints = replicator.checkpoints

    def offer(client: NodeId) -> SnapshotPart:
        part = checkpoints.offer_backup(client)
        tree = _forged_tree(checkpoints._state.tree)
        checkpoints.server.offer(client, tree)
        lies[framing.encode_body([part])] = framing.encode_body([replace(part, body=tree.digest)])
        return part

    def forge(reply: Reply, send: Send) -> None:
        send(replace(reply, result=lies.get(reply.result, reply.result)))

    lies: dict[bytes, bytes] = {}
    replicator.executor._offer_backup = offer  # type: ignore[assignment]
    _forges(server, (Reply,), forge)


def fetches_greedily(server: Server) -> None:
    """Asks for the items of its latest checkpoint again after each answer and each status."""
    replicator = replicator_of(server)
    checkpoints = replicator.checkpoints
    on_message = checkpoints.on_message

    def ask(peer: NodeId) -> None:
        tree = checkpoints._archive.latest
        paths = [bytes([Table.ITEMS])]
        while (node := merkle.node_at(tree, paths[0])) is not None and node.children:
            paths = [paths[0] + bytes([index]) for index in range(len(node.children))]
        forgery.note_lie()
        server.node.tell(peer, FetchPieces(0, tree.digest, tuple(paths)))

    def ask_again(peer: NodeId, message: FetchPieces | Pieces) -> None:
        if type(message) is Pieces and message.pieces and not message.id:
            ask(peer)
        on_message(peer, message)

    def begin(status: Status, send: Send) -> None:
        send(status)
        if status.stable:
            ask(min(server.node.transport.peers))

    checkpoints.on_message = ask_again  # type: ignore[method-assign]
    _forges(server, (Status,), begin)


def asks_for_the_log_greedily(server: Server) -> None:
    """Says again and again that it has executed nothing since its stable checkpoint."""

    def forge(status: Status, send: Send) -> None:
        for _ in range(GREED):
            send(replace(status, executed=status.stable))
            send(Fetch(status.stable))

    _forges(server, (Status,), forge)


LIARS: dict[str, Callable[[Server], None]] = {
    liar.__name__.replace("_", " "): liar
    for liar in (
        corrupts_pieces,
        truncates_pieces,
        sends_endless_pieces,
        sends_stale_pieces,
        withholds_pieces,
        trickles_pieces,
        claims_a_false_state,
        offers_a_false_backup,
        fetches_greedily,
        asks_for_the_log_greedily,
    )
}
