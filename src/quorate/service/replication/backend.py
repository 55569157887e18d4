"""The interface between the service and the protocol that orders its commands.

A replica consists of a node with the protocol's actor, a state machine and an Ordering. The
Ordering passes the requests of clients to the protocol, and ordered commands to the state machine.
"""

from __future__ import annotations

import abc
import time
from typing import TYPE_CHECKING, Any, Protocol

import msgspec

from quorate.kernel import Actor, Message, NodeId, Output
from quorate.runtime import Authenticator, Cluster, Limits
from quorate.service.api import messages
from quorate.service.api.errors import ServiceError, Unsupported
from quorate.service.api.messages import MemberRole, RequestKind, Role
from quorate.service.config import Config
from quorate.service.store.state_machine import StateMachine

if TYPE_CHECKING:
    from quorate.runtime.node import Node


GUESTS = 8
"""How many members that a replica does not know yet may connect to it."""


class Status(msgspec.Struct, frozen=True):
    """The state of a replica, to be shown: its role, the leader, the ballot or view, the last slot
    decided here, and the slot of the last snapshot."""

    role: Role
    leader: NodeId
    ballot: str
    decided: int
    snapshot: int


class Credentials(msgspec.Struct, frozen=True):
    """How a node authenticates itself and its messages, and how many connections it accepts."""

    cluster: Cluster
    authenticator: Authenticator | None
    limits: Limits


class Requester(Protocol):
    """A client's connection, to which answers are sent."""

    full: bool
    """Whether much of what was sent has not been read yet."""

    @property
    def unsent_bytes(self) -> int:
        """How many bytes are still to be sent."""

    def send(self, message: Any) -> None:
        """Send a message, unless the client has gone."""


class Ordering(abc.ABC):
    """Orders commands together with other replicas, and applies them to this replica's store."""

    node: Node
    host_messages: tuple[type[Message], ...] = ()

    def __init__(self, config: Config) -> None:
        self.config, self.machine = config, StateMachine()

    @staticmethod
    @abc.abstractmethod
    def initial_state(config: Config) -> Actor:
        """The initial state of the protocol's replica, with an empty disk."""

    @staticmethod
    def credentials(config: Config) -> Credentials:
        """How the node authenticates itself. By default, by a secret that all replicas share."""
        cluster = Cluster(config.cluster, config.secret.encode())
        return Credentials(cluster, None, Limits(guests=GUESTS))

    def load(self) -> None:  # noqa: B027
        """Load the store from disk, unless the protocol stores it. Raises StorageError."""

    def begin(self) -> None:  # noqa: B027
        """Start, now that the node is running."""

    @abc.abstractmethod
    def take(
        self, requester: Requester, message: messages.Write | messages.Query, body: bytes
    ) -> None:
        """Handle a client's request, which was received as `body`."""

    def watch(self, requester: Requester, watch: messages.Watch) -> None:
        """Handle a client's request to watch keys."""
        requester.send(refused(watch, Unsupported(f"{self.config.protocol} has no watches")))

    def unwatch(self, requester: Requester, id: int | None = None) -> None:  # noqa: B027
        """End one watch of a client; or, without `id`, all its requests, because it has gone."""

    @abc.abstractmethod
    def on_output(self, role: NodeId, output: Output) -> None:
        """Handle an output of the protocol, which is already safe on disk."""

    @abc.abstractmethod
    def status(self) -> Status:
        """The current state of the replica."""

    @property
    def warning(self) -> str:
        """An urgent warning for operators, or ""."""
        return ""

    def on_message(self, peer: NodeId, message: Message) -> None:  # noqa: B027
        """Handle one of `host_messages`, from the host of another replica."""

    def leader(self) -> str:
        """The address of the leader for clients; "" if it is this replica, or unknown."""
        leader = self.status().leader
        return "" if leader == self.config.node else self.endpoints().get(leader, "")

    def endpoints(self) -> dict[NodeId, str]:
        """The address of each member for clients."""
        return self.config.clients()

    def peers(self) -> dict[NodeId, str]:
        """The address of each member for other members."""
        return {name: replica.peer for name, replica in self.config.replicas.items()}

    def members(self) -> dict[NodeId, MemberRole]:
        """The role of each member."""
        return dict.fromkeys(sorted(self.config.replicas), MemberRole.VOTER)

    async def reconfigure(self, request: messages.Reconfigure) -> None:
        """Change the members. Raises ServiceError."""
        raise Unsupported(f"members cannot be changed with {self.config.protocol}")

    async def stop(self) -> None:  # noqa: B027
        """Stop everything that was started in addition to the node."""

    def submit(self, message: Message) -> None:
        """Send a message to the protocol's replica, as its host."""
        self.node.submit(self.config.node, message)


def refused(
    request: messages.Write | messages.Query | messages.Watch, error: ServiceError, leader: str = ""
) -> messages.Refused:
    """The answer to a request that was refused."""
    if isinstance(request, messages.Write):
        count = len(request.commands)
        return messages.Refused(
            RequestKind.WRITE, request.first, error.code, str(error), leader, count
        )
    kind = RequestKind.WATCH if isinstance(request, messages.Watch) else RequestKind.QUERY
    return messages.Refused(kind, request.id, error.code, str(error), leader)


def now_ms() -> int:
    """The time by which a replica recognizes expired requests."""
    return time.monotonic_ns() // 1_000_000
