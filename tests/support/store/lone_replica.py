"""One replica of a PBFT cluster without a protocol or a network. The test plays both."""

import itertools
from pathlib import Path
from typing import Any, cast

import msgspec
from msgspec.structs import replace

from quorate.kernel import Message, NodeId
from quorate.protocols.byzantine.pbft.messages import Executed, Ordered
from quorate.protocols.byzantine.pbft.state import Operation, Stamp
from quorate.store.api import framing, messages
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.errors import Code
from quorate.store.api.pbft.credentials import Responses, client_name
from quorate.store.api.pbft.labels import Stage, StoreHistory, StoreLabel
from quorate.store.api.store_ids import new_id
from quorate.store.api.users import Role, User
from quorate.store.config.files import Auth
from quorate.store.replication.pbft import state_tree
from quorate.store.replication.pbft.merkle import InnerNode
from quorate.store.replication.pbft.replicator import PbftReplicator
from quorate.store.replication.pbft.ticker import time_of_day_ms
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import FakeNode, config_of, first_write

PEERS = ("n2", "n3", "n4")
STORE_ID = new_id(1_700_000_000_000, 7)
MEMBER = StoreLabel(Stage.MEMBER, StoreHistory(STORE_ID, STORE_ID))


def client_with(token: str) -> NodeId:
    """The name of a client that has a token."""
    return client_name(bytes(32), config_of().cluster, token)


ROOT = client_with("root")
ALICE = client_with("alice")
ANONYMOUS = client_with("")


def tree_of(store: StateMachine) -> InnerNode:
    """The Merkle tree of a store, computed from its data."""
    with store.snapshot() as snapshot:
        return state_tree.tree_of(*snapshot)


def codes(responses: list[Any]) -> list[Code | None]:
    """The error code of each response, or None for one that is no error."""
    return [it.code if isinstance(it, messages.ErrorResponse) else None for it in responses]


class PbftNode(FakeNode):
    """A node that is connected to its peers and to two clients."""

    def __init__(self, actor: Any) -> None:
        super().__init__(actor)
        self.transport.peers = set(PEERS)
        self.transport.linked = {*PEERS, ROOT, ALICE}
        self.transport.host_of.return_value = "10.0.0.1"


class LoneReplica:
    """The replica n1, which is the primary. With `auth`, the token of root is "root"."""

    def __init__(self, directory: Path = Path(), *, auth: bool = False) -> None:
        config = config_of(*PEERS, directory=directory)
        config = replace(config, protocol="pbft", auth=Auth(hash_token("root")) if auth else None)
        self.node = PbftNode(PbftReplicator.initial_state(config))
        self.replicator = PbftReplicator(config, lambda _: cast("Any", self.node))
        self.replicator.store_check.own = MEMBER
        for peer in PEERS:
            self.replicator.on_message(peer, MEMBER)
        self.machine = self.replicator.machine
        self.clock = self.node.actor.group.clock
        self._sessions = itertools.count(1)

    def order(self, *operations: Operation, due: bool = False, stamp: Stamp | None = None) -> None:
        """Execute the next batch. By default, it is stamped with the current time."""
        seq = self.machine.slot + 1
        stamp = stamp or self.clock.stamp(time_of_day_ms())
        self.replicator.on_output("n1", Ordered(seq, seq, operations, due, stamp))

    def request(self, *requests: Any, client: NodeId = ROOT, stamp: Stamp | None = None) -> Any:
        """Execute an operation with these requests, and return their responses."""
        self.order(Operation(client, 1, framing.encode_body(requests)), stamp=stamp)
        [result] = self.submitted(Executed)[-1].results
        return msgspec.msgpack.decode(result, type=Responses)

    def write(self, *commands: messages.Command) -> None:
        """Execute commands of root, which must not fail."""
        [written] = self.request(self.in_new_session(*commands))
        assert not any(isinstance(result, Code) for result in written.results), written

    def in_new_session(self, *commands: messages.Command) -> messages.Write:
        """A request with these commands."""
        return first_write(*commands, session=next(self._sessions))

    def add_alice(self, expires: float | None = None) -> None:
        """Add the user of the client ALICE, whose role "reader" may read the keys under "a"."""
        self.write(
            messages.SetRole(Role("reader", read=(b"a*",))),
            messages.SetUser(User("alice", ("reader",))),
            messages.AddToken(hash_token("alice"), "alice", expires),
        )

    def submitted[M: Message](self, kind: type[M]) -> list[M]:
        """The messages of one kind that were given to the protocol."""
        return [message for message in self.node.submitted if isinstance(message, kind)]
