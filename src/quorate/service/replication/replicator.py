"""The interface between the service and the protocol that orders its commands.

A replica consists of a node with the protocol's actor, a state machine and a Backend. The Backend
passes the requests of clients to the protocol, and ordered commands to the state machine.
"""

from __future__ import annotations

import abc
import time
from collections.abc import Callable
from typing import Any, Protocol

import msgspec

from quorate.kernel import Actor, Message, NodeId, Output
from quorate.runtime import Authenticator, Cluster, Limits, Node
from quorate.service.api import messages
from quorate.service.api.errors import Code, ServiceError, Unsupported, error_for
from quorate.service.config import Config
from quorate.service.replication.operator_events import OperatorEvents
from quorate.service.replication.statistics import Statistics
from quorate.service.store.state_machine import StateMachine
from quorate.service.store.users import Caller

GUESTS_MAX = 8
"""How many members that a replica does not know yet may connect to it."""
SLOW_FSYNC_S = 0.5
"""An fsync that takes longer is logged."""


class ProtocolStatus(msgspec.Struct, frozen=True):
    """Where a replica stands in its protocol.

    Attributes:
        role: What it is doing.
        leader: The leader's name, or "" if none is known.
        ballot: The ballot or view, to be shown.
        decided: The last slot that is decided here.
        snapshot: The slot of the last snapshot.
        term: The round of the ballot, as a number that never falls; 0 if the protocol has none.
    """

    role: messages.ReplicaRole
    leader: NodeId
    ballot: str
    decided: int
    snapshot: int
    term: int = 0


class NodeSecurity(msgspec.Struct, frozen=True):
    """How a node authenticates itself and its messages, and how many connections it accepts."""

    cluster: Cluster
    authenticator: Authenticator | None
    limits: Limits


class Requester(Protocol):
    """The way back to a client. Each wire protocol's connection is one."""

    congested: bool
    """Whether the client has fallen behind in reading what was sent."""

    @property
    def unsent_bytes(self) -> int:
        """How many bytes are still to be sent."""

    def send(self, message: Any) -> None:
        """Send a message, unless the client has gone."""


class Replicator(abc.ABC):
    """Orders commands together with other replicas, and applies them to this replica's store.

    The methods that take a request raise ServiceError if they cannot accept it. Once they have,
    the answer or a later refusal goes to the requester.

    Args:
        config: The configuration of this replica.
        make_node: Creates the node that runs the protocol. It is given this backend, to which the
            node reports.

    Attributes:
        events: What operators are told.
        statistics: What the replica has done.
        on_users_changed: Called when the store's users have changed, before any later change is
            sent to a client.
    """

    host_messages: tuple[type[Message], ...] = ()
    """The messages that backends exchange outside of the protocol; see `on_message`."""

    def __init__(self, config: Config, make_node: Callable[[Replicator], Node]) -> None:
        self.config = config
        self.machine = StateMachine()
        self.events = OperatorEvents()
        self.statistics = Statistics()
        self._noted_leader: NodeId = ""
        self.on_users_changed: Callable[[], None] = lambda: None
        self.node = make_node(self)

    # Life cycle.

    @staticmethod
    @abc.abstractmethod
    def initial_state(config: Config) -> Actor:
        """The state of the protocol's replica with an empty disk."""

    @staticmethod
    def security(config: Config) -> NodeSecurity:
        """How the node authenticates itself. By default, by a secret that all replicas share."""
        cluster = Cluster(config.cluster, config.secret.encode())
        return NodeSecurity(cluster, None, Limits(guests=GUESTS_MAX))

    @abc.abstractmethod
    def load(self) -> None:
        """Load the store from disk. Raises StorageError."""

    @abc.abstractmethod
    def start(self) -> None:
        """Start, now that the node is running."""

    @abc.abstractmethod
    async def stop(self) -> None:
        """Stop everything that was started in addition to the node."""

    # Requests of clients.

    @abc.abstractmethod
    def write(
        self,
        requester: Requester,
        write: messages.Write,
        encoded: bytes,
        caller: Caller | None = None,
    ) -> None:
        """Accept a valid batch of writes. `encoded` is the same batch, as it goes into the log,
        together with its `caller` if authentication is on."""

    @abc.abstractmethod
    def query(self, requester: Requester, query: messages.Query) -> None:
        """Accept linearizable reads."""

    @abc.abstractmethod
    def watch(self, requester: Requester, watch: messages.Watch) -> None:
        """Begin a watch."""

    def unwatch(self, requester: Requester, id: int) -> None:  # noqa: B027
        """End a watch."""

    @abc.abstractmethod
    def read_snapshot(self, requester: Requester) -> None:
        """Send the next part of a snapshot."""

    def forget(self, requester: Requester) -> None:  # noqa: B027
        """Drop the reads and watches of a client that has gone."""

    async def reconfigure(self, request: messages.Reconfigure) -> None:
        """Change the members, and return when the change is decided."""
        raise Unsupported(f"members cannot be changed with {self.config.protocol}")

    def scrub(self) -> None:  # noqa: B027
        """Begin to check the files for damage, if this backend can."""

    # The node.

    def protocol_clock_ms(self) -> int:
        """The clock that the protocol reads, if it reads one."""
        return clock_ms()

    @abc.abstractmethod
    def on_output(self, role: NodeId, output: Output) -> None:
        """Handle an output of the protocol, which is already safe on disk."""

    @abc.abstractmethod
    def on_message(self, peer: NodeId, message: Message) -> None:
        """Handle one of `host_messages`, from the backend of another replica."""

    def on_sync(self, duration_s: float) -> None:
        """Note how long a sync of the log took."""
        self.statistics.fsyncs.observe(duration_s)
        if duration_s > SLOW_FSYNC_S:
            text = f"slow disk: an fsync of the log took {duration_s:.2f} s"
            self.events.warn(messages.EventKind.DISK, text)

    def note_leader(self, leader: NodeId) -> None:
        """Tell operators if this is another leader than before. "" stands for none."""
        if leader == self._noted_leader:
            return
        if leader:
            self.statistics.leader_changes += 1
            text = f"{leader} is the leader now"
        elif self._noted_leader == self.config.node:
            text = f"{self._noted_leader} has stepped down as the leader"
        else:
            text = f"lost the leader {self._noted_leader}"
        self._noted_leader = leader
        self.events.record(messages.EventKind.ELECTION, text)

    def submit(self, message: Message) -> None:
        """Send a message to the protocol's replica on this node."""
        self.node.submit(self.config.node, message)

    # Status.

    @abc.abstractmethod
    def status(self) -> ProtocolStatus:
        """Where the replica stands in its protocol."""

    @property
    def warning(self) -> str | None:
        """An urgent warning for operators."""
        return None

    @property
    def pending_writes(self) -> int:
        """How many batches of writes wait for a decision."""
        return 0

    @property
    @abc.abstractmethod
    def watches(self) -> int:
        """How many watches are open."""

    def unready_reason(self) -> str | None:
        """Why the cluster cannot count on this replica at the moment, or None if it can."""
        status = self.status()
        if status.role is messages.ReplicaRole.JOINING:
            return "this replica has no vote: it has not joined the cluster yet, or was removed"
        return None if status.leader else "this replica knows no leader"

    def scrub_status(self) -> messages.ScrubStatus:
        """What the checks of the files have found."""
        return messages.ScrubStatus()

    @abc.abstractmethod
    def snapshot_transfer(self) -> messages.SnapshotTransfer | None:
        """The snapshot that this replica is copying from another, if any."""

    def checkpoint_digests(self) -> dict[NodeId, dict[int, str]]:
        """The digests of the checkpoints that each replica has announced. Only PBFT has these."""
        return {}

    def leader_address(self) -> str:
        """Where clients should go instead of here; "" if this replica leads or knows no leader."""
        leader = self.status().leader
        return "" if leader == self.config.node else self.endpoints().get(leader, "")

    def endpoints(self) -> dict[NodeId, str]:
        """The address of each member for clients."""
        return self.config.clients()

    def peers(self) -> dict[NodeId, str]:
        """The address of each member for other members."""
        return {name: replica.peer for name, replica in self.config.replicas.items()}

    def members(self) -> dict[NodeId, messages.MemberRole]:
        """The role of each member."""
        return dict.fromkeys(sorted(self.config.replicas), messages.MemberRole.VOTER)


def not_leader() -> ServiceError:
    """The error that sends a client to another replica."""
    return error_for(Code.NOT_LEADER, "this replica is not the leader")


def clock_ms() -> int:
    """The clock of this replica, on which clients set the deadlines of their writes."""
    return time.monotonic_ns() // 1_000_000
