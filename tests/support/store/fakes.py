"""Stand-ins for a node and a client, to test the parts of a replica without sockets."""

from pathlib import Path
from typing import Any, cast
from unittest import mock

import msgspec

from quorate.kernel import Message, NodeId
from quorate.properties.log import Decided
from quorate.protocols.paxos import multi_paxos
from quorate.store.api import messages
from quorate.store.config.files import Config, Members, Replica
from quorate.store.replication.paxos.replicator import PaxosReplicator
from quorate.store.state.log_entry import Entry, decode_entry


class FakeNode:
    """Records what it is given for the protocol, and runs nothing."""

    def __init__(self, actor: Any = None) -> None:
        self.actor = actor
        self.submitted: list[Message] = []
        self.transport = mock.Mock(peers=set(), linked=set(), sent_bytes=0)
        self.transport.scheduler.load.note_response.return_value = False
        self.storage = "a disk"
        self.disk_is_full = False
        self.room_bytes = 1 << 20
        self.log_bytes = 0
        self.synced_log: tuple[Path, int] | None = None
        self.told: list[tuple[NodeId, Message]] = []
        self.compact = mock.Mock()
        self.recheck_free_space = mock.Mock()
        self.extend_timer = mock.Mock()
        self.expire_timer = mock.Mock()
        self.running_sync_s = 0.0
        self.usual_sync_s = 0.0
        self.fail = mock.Mock()

    def submit(self, src: NodeId, message: Message) -> None:
        self.submitted.append(message)

    def tell(self, peer: NodeId, message: Message) -> None:
        self.told.append((peer, message))

    def proposed(self) -> list[bytes]:
        """The values that were proposed."""
        return [it.value for it in self.submitted if isinstance(it, multi_paxos.Propose)]

    def entries(self) -> list[Entry]:
        """The same, decoded."""
        return [decode_entry(value) for value in self.proposed()]


def fake_node() -> Any:
    """A FakeNode that type checkers accept as a Node."""
    return FakeNode()


class FakeClient:
    """Records what it is sent."""

    congested = False
    unsent_bytes = 0

    def __init__(self) -> None:
        self.received: list[Any] = []
        self.closed = False

    def send(self, message: Any) -> None:
        self.received.append(message)

    def close(self) -> None:
        self.closed = True


def config_of(*names: str, directory: Path = Path()) -> Config:
    """The configuration of n1 in a cluster with these other members."""
    replicas = {name: Replica(f"{name}:1", f"{name}:2") for name in ("n1", *names)}
    config = Members(cluster="c", insecure=True, replicas=replicas).of("n1", "secret" * 4)
    return msgspec.structs.replace(config, directory=str(directory))


def paxos_replicator(config: Config, **state: Any) -> tuple[PaxosReplicator, FakeNode]:
    """A replicator whose protocol stays in its initial state, except for these fields."""
    node = FakeNode(msgspec.structs.replace(PaxosReplicator.initial_state(config), **state))
    return PaxosReplicator(config, lambda _: cast("Any", node)), node


def paxos_leader(directory: Path, **state: Any) -> tuple[PaxosReplicator, FakeNode]:
    """A replicator that leads. The test plays the protocol, by calling `on_output`."""
    leads = multi_paxos.ReplicaState.LEADER
    return paxos_replicator(config_of(directory=directory), state=leads, leader="n1", **state)


def first_write(*commands: messages.Command, session: int = 1) -> messages.Write:
    """A batch that opens a session."""
    return messages.Write(session, 1, 1, 0, [messages.OpenSession(), *commands])


def decided(slot: int, *commands: messages.Command) -> Decided:
    """The decision for an entry of another leader."""
    entry = Entry(0, 0, 0, [first_write(*commands, session=slot)])
    return Decided(slot, msgspec.msgpack.encode(entry))
