"""What all liars share: a way to forge what they send, and a record that they have really lied."""

from collections.abc import Callable
from typing import Any

from quorate.kernel import NodeId
from quorate.server.replica import Server
from quorate.store.replication.pbft.replicator import PbftReplicator

Send = Callable[[Any], None]


def note_lie() -> None:
    """Called whenever a liar does what a correct replica would not. Tests replace it to count."""


def instead[T](truth: object, told: T) -> T:
    """Return `told`, and note a lie unless it is the truth."""
    if told != truth:
        note_lie()
    return told


def pass_through(forge: Callable[[Any, Send], None], message: Any, send: Send) -> None:
    """Let `forge` send what it likes in place of a message, and note a lie if that differs."""
    sent = []

    def send_noted(forged: Any) -> None:
        sent.append(forged)
        send(forged)

    forge(message, send_noted)
    instead([message], sent)


def rewrites(server: Server, rewrite: Callable[[NodeId, Any], Any]) -> None:
    """Let `rewrite` decide what a peer gets in place of each message; None for nothing."""
    transport = server.node.transport
    send = transport.send

    def send_forged(peer: NodeId, src: NodeId, to: NodeId, msg: Any) -> None:
        if (forged := instead(msg, rewrite(peer, msg))) is not None:
            send(peer, src, to, forged)

    transport.send = send_forged  # type: ignore[method-assign]


def replicator_of(server: Server) -> PbftReplicator:
    """The replicator of a replica of PBFT."""
    assert isinstance(server.replicator, PbftReplicator)
    return server.replicator
