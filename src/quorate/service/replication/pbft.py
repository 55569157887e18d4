"""The backend on PBFT, which is correct even if some replicas and any clients lie.

Clients are nodes of the protocol, named by their public keys. They talk to the protocol's replicas,
not to the handler: what one replica admits or refuses by itself proves nothing. An operation is a
list of requests. Reads are ordered like writes, so they need no special treatment. Each replica
validates the requests when it executes them, all in the same way.
"""

from __future__ import annotations

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate.kernel import Actor, NodeId, Output
from quorate.properties.log import Installed
from quorate.protocols.pbft.messages import Executed, Ordered
from quorate.protocols.pbft.replica import Replica
from quorate.protocols.pbft.state import Operation
from quorate.runtime import Limits
from quorate.service.api import messages
from quorate.service.api.errors import InvalidArgument, Overloaded, RequestFailed, Unsupported
from quorate.service.api.messages import Refused, Role, encode_body
from quorate.service.api.pbft_credentials import Requests, node_credentials, replica_group
from quorate.service.config import Config
from quorate.service.replication.backend import Backend, Credentials, ProtocolStatus, Requester
from quorate.service.store.budget import CHANGES_PER_UNIT, Budget
from quorate.service.store.state_machine import StateMachine
from quorate.service.store.users import Caller

CLIENTS_MAX = 1_000
ANSWER_BYTES_MAX = 1 << 20
"""The most that the answers to one operation may have together, apart from the items that writes
return. The budget of the operation limits those."""
PAGE_BYTES = ANSWER_BYTES_MAX // 4
"""The target size of a page. A page can exceed it by one item, and by a few bytes for each item."""
RESULT_BYTES_MAX = 32
"""The most that the result of a command needs in an answer, unless it has items."""
LOG_BYTES_MIN = 16 << 20
"""The log is not compacted below this size."""
QUOTA_BYTES = 40 << 20
HISTORY_CHANGES = 1_000
HISTORY_BYTES = 2 << 20
"""The limits of the store. A replica that was away gets the whole state in one message, which can
have 64 MB, and each checkpoint encodes it."""

_NO_SINGLE_REPLICA = (
    "no single replica can be trusted here: clients need the cluster.toml of this cluster"
)
_NO_ROOM = "the answers to earlier requests have left no room"
_requests_decoder = msgspec.msgpack.Decoder(Requests)


class PbftBackend(Backend):
    """Executes the operations on which the replicas have agreed."""

    @staticmethod
    def initial_state(config: Config) -> Actor:
        return Replica(config.node, replica_group(config))

    @staticmethod
    def credentials(config: Config) -> Credentials:
        cluster, authenticator = node_credentials(config.node, bytes.fromhex(config.secret), config)
        return Credentials(cluster, authenticator, Limits(guests=CLIENTS_MAX))

    def status(self) -> ProtocolStatus:
        replica = self.node.actor
        assert isinstance(replica, Replica)
        if replica.leaving is not None:
            role = Role.CHANGING_VIEW
            leader = ""
        else:
            role = Role.PRIMARY if replica.leads else Role.BACKUP
            leader = replica.group.primary(replica.view)
        return ProtocolStatus(role, leader, str(replica.view), replica.last, replica.stable_seq)

    def write(
        self,
        requester: Requester,
        write: messages.Write,
        encoded: bytes,
        caller: Caller | None = None,
    ) -> None:
        raise Unsupported(_NO_SINGLE_REPLICA)

    def query(self, requester: Requester, query: messages.Query) -> None:
        raise Unsupported(_NO_SINGLE_REPLICA)

    def on_output(self, role: NodeId, output: Output) -> None:
        if type(output) is Ordered:
            self.note_leader(self.status().leader)
            results = tuple([self.execute(operation) for operation in output.operations])
            self.machine.slot = output.seq
            checkpoint = self.machine.to_bytes() if output.due else b""
            self.submit(Executed(output.turn, results, checkpoint))
            if output.due and self.node.log_bytes > max(LOG_BYTES_MIN, 8 * len(checkpoint)):
                self.node.compact()
        elif type(output) is Installed:
            self.machine.install(StateMachine.from_bytes(output.state))

    def execute(self, operation: Operation) -> bytes:
        """Execute the requests in an operation, and return their encoded answers."""
        requests = _decode_requests(operation.op)
        if requests is None:
            return encode_body([Refused.of_frame(InvalidArgument("not a list of requests"))])
        self.machine.quota_bytes = QUOTA_BYTES
        self.machine.keyspace.history.changes_max = HISTORY_CHANGES
        self.machine.keyspace.history.bytes_max = HISTORY_BYTES
        answers = []
        room = ANSWER_BYTES_MAX
        budget = Budget()
        for request in requests:
            commands = len(request.commands) if isinstance(request, messages.Write) else 0
            # This is checked first, because a write must not be refused once it is executed.
            if room <= RESULT_BYTES_MAX * (1 + commands) or budget.is_spent:
                answer = encode_body(Refused.of(request, Overloaded(_NO_ROOM)))
            else:
                answer = encode_body(self._answer(operation.client, request, budget))
                if not commands and len(answer) > ANSWER_BYTES_MAX:
                    error = InvalidArgument("the answer is too long: ask for less, with a limit")
                    answer = encode_body(Refused.of(request, error))
                    room -= ANSWER_BYTES_MAX // 16  # it cost time like any answer
                elif not commands and len(answer) > room:  # it will fit into another operation
                    answer = encode_body(Refused.of(request, Overloaded(_NO_ROOM)))
                    room = 0
            room -= len(answer)
            answers.append(msgspec.Raw(answer))
        return encode_body(answers)

    def _answer(
        self, client: NodeId, request: messages.Write | messages.Query, budget: Budget
    ) -> messages.Written | messages.Answer | Refused:
        try:
            request.validate()
            if isinstance(request, messages.Query):
                return self._read(request, budget)
            return self._write(client, request, budget)
        except RequestFailed as error:
            return Refused.of(request, error)

    def _read(self, query: messages.Query, budget: Budget) -> messages.Answer:
        machine = self.machine
        results = []
        size = 0
        for read in query.reads:
            if budget.is_spent:
                raise Overloaded(_NO_ROOM)
            if isinstance(read, messages.Range):
                budget.charge(1 if read.revision is None else HISTORY_CHANGES // CHANGES_PER_UNIT)
            results.append(machine.read(read, PAGE_BYTES))
            size += len(encode_body(results[-1]))
            if size > ANSWER_BYTES_MAX:
                break  # it will be refused
        return messages.Answer(query.id, 0, machine.revision, results, machine.store_id)

    def _write(self, client: NodeId, write: messages.Write, budget: Budget) -> messages.Written:
        for command in write.commands:
            if messages.may_grant_lease(command):
                raise Unsupported("PBFT has no leases, because its log has no time")
            if isinstance(command, messages.SetLimits):
                raise Unsupported("the limits of a PBFT cluster are fixed")
        results = self.machine.write(write, client, budget)
        return messages.Written(write.session, write.first, results)


def _decode_requests(encoded: bytes) -> Requests | None:
    """The requests in an operation, or None unless every replica would read the same ones."""
    try:
        requests: Requests = _requests_decoder.decode(encoded)
    except DECODE_ERRORS:
        return None
    # Transactions and unknown fields may be nested so deeply that only some replicas can decode
    # them.
    writes = (request for request in requests if isinstance(request, messages.Write))
    if any(_is_too_deep(command) for write in writes for command in write.commands):
        return None
    return requests if encode_body(requests) == encoded else None


def _is_too_deep(command: messages.Command | messages.Range, depth: int = 0) -> bool:
    """Whether a command, within `depth` transactions, nests more of them than is valid."""
    if not isinstance(command, messages.Txn):
        return False
    if depth >= messages.TRANSACTION_DEPTH_MAX:
        return True
    return any(_is_too_deep(it, depth + 1) for it in (*command.success, *command.failure))
