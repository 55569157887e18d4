"""Replicas of a PBFT cluster that lie about reads, or that leave another replica out."""

from collections.abc import Callable
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate.kernel import Message, NodeId
from quorate.protocols.byzantine.pbft.messages import (
    Commit,
    Decision,
    PrePrepare,
    Read,
    ReadReply,
    Reply,
)
from quorate.server.replica import Server
from quorate.store.api import framing, messages
from support.system.liars.forgery import instead, replicator_of, rewrites

FAR_AHEAD = 1_000_000


def _forges_items(server: Server, forge: Callable[[bytes, Any], Any]) -> None:
    """Let `forge` replace the item of each key in the replies to reads that are not ordered."""
    replicator = replicator_of(server)
    honest = replicator.reads.reply

    def forged(query: messages.Query, answer: messages.ReadResponse) -> messages.ReadResponse:
        results = [
            forge(read.key, result) if type(read) is messages.Get else result
            for read, result in zip(query.reads, answer.results, strict=True)
        ]
        return instead(answer, replace(answer, results=results))

    def reply(client: NodeId, read: Read) -> ReadReply:
        true = honest(client, read)
        if true.result is None:
            return true
        queries = msgspec.msgpack.decode(read.op, type=list[messages.Query])
        answers = msgspec.msgpack.decode(true.result, type=list[messages.ReadResponse])
        return replace(
            true, result=framing.encode_body(list(map(forged, queries, answers, strict=False)))
        )

    replicator.reads.reply = reply  # type: ignore[method-assign]


def reads_stale(server: Server) -> None:
    """Answer each read of a key with what it found the first time."""
    first: dict[bytes, Any] = {}
    _forges_items(server, first.setdefault)


def reads_falsely(server: Server) -> None:
    """Claim that each key has a value that nobody has written."""
    _forges_items(server, lambda key, item: (b"invented", 1, 1, 1, 0))


def reads_at_false_revisions(server: Server) -> None:
    """Give true results, with a revision of the far future."""

    def forge(peer: NodeId, message: Message) -> Message:
        if type(message) is ReadReply:
            return replace(message, version=message.version + FAR_AHEAD)
        return message

    rewrites(server, forge)


def ignores_reads(server: Server) -> None:
    """Answer no read that is not ordered."""
    rewrites(server, lambda peer, message: None if type(message) is ReadReply else message)


def isolates_a_replica(server: Server) -> None:
    """As the primary, leave the last of the other replicas out. Reply to no client."""
    victim = max(server.node.transport.peers)

    def forge(peer: NodeId, message: Message) -> Message | None:
        is_for_victim = peer == victim and isinstance(message, PrePrepare | Commit | Decision)
        return None if is_for_victim or isinstance(message, Reply | ReadReply) else message

    rewrites(server, forge)


def forwards_false_decisions(server: Server) -> None:
    """As the primary, leave a replica out, and tell it that each batch was empty."""
    victim = max(server.node.transport.peers)

    def forge(peer: NodeId, message: Message) -> Message | None:
        if peer == victim and isinstance(message, PrePrepare | Commit | Decision):
            return Decision(message.seq, ())
        return None if isinstance(message, Reply | ReadReply) else message

    rewrites(server, forge)


LIARS: dict[str, Callable[[Server], None]] = {
    liar.__name__: liar
    for liar in (
        reads_stale,
        reads_falsely,
        reads_at_false_revisions,
        ignores_reads,
        isolates_a_replica,
        forwards_false_decisions,
    )
}
