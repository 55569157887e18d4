"""Orders commands by PBFT, which is correct even if some replicas and any clients lie.

Clients are nodes of the protocol, named by their public keys. They talk to the
protocol's replicas, not to this host. An operation is a list of requests. Reads are ordered like
writes, so they need no special treatment. Each replica checks the requests when it executes them,
all in the same way.
"""

from __future__ import annotations

from typing import Any

import msgspec

from quorate.kernel import Actor, NodeId, Output
from quorate.properties.log import Installed
from quorate.protocols.pbft.messages import Executed, Ordered
from quorate.protocols.pbft.replica import Replica
from quorate.protocols.pbft.state import Operation
from quorate.runtime import Limits
from quorate.service.api import messages
from quorate.service.api.errors import Code, InvalidArgument, Overloaded, RequestFailed, Unsupported
from quorate.service.api.messages import RequestKind, Role
from quorate.service.api.pbft import Requests, node_credentials, replica_group
from quorate.service.config import Config
from quorate.service.replication.backend import Credentials, Ordering, Requester, Status, refused
from quorate.service.store.state_machine import StateMachine

GUESTS_MAX = 1_000
ANSWER_BYTES_MAX = 1 << 20
PAGE_BYTES = ANSWER_BYTES_MAX // 4
"""The target size of a page. A page can exceed it by one item, and by a few bytes for each item."""
COMPACT_BYTES_MIN = 16 << 20
STATE_BYTES_MAX = 48 << 20
"""The largest state. A replica that was away gets it in one message, which can have 64 MB."""
ITEM_BYTES = 40
"""The size of an item in the state, without its key and value."""

WRITTEN_BYTES = 32
"""The most that the result of a command needs."""

_asked = msgspec.msgpack.Decoder(Requests)
_encode = messages.encode_body


class PbftOrdering(Ordering):
    """Executes the operations on which the replicas have agreed."""

    @staticmethod
    def initial_state(config: Config) -> Actor:
        return Replica(config.node, replica_group(config))

    @staticmethod
    def credentials(config: Config) -> Credentials:
        own = node_credentials(config.node, bytes.fromhex(config.secret), config)
        return Credentials(*own, Limits(guests=GUESTS_MAX))

    def status(self) -> Status:
        replica: Any = self.node.actor
        assert isinstance(replica, Replica)
        primary = replica.group.primary(replica.view)
        is_, leader = (Role.PRIMARY if replica.leads else Role.BACKUP), primary
        if replica.leaving is not None:
            is_, leader = Role.CHANGING_VIEW, ""
        return Status(is_, leader, str(replica.view), replica.last, replica.stable_seq)

    def take(
        self, requester: Requester, message: messages.Write | messages.Query, body: bytes
    ) -> None:
        why = "no single replica can be trusted here: clients need the cluster.toml of this cluster"
        requester.send(refused(message, Unsupported(why)))

    def on_output(self, role: NodeId, output: Output) -> None:
        if type(output) is Ordered:
            results = tuple([self._execute(operation) for operation in output.operations])
            self.machine.slot = output.seq
            body = self.machine.to_bytes() if output.due else b""
            self.submit(Executed(output.turn, results, body))
            if self.node.log_bytes > max(COMPACT_BYTES_MIN, 8 * len(body)) and output.due:
                self.node.compact()
        elif type(output) is Installed:
            self.machine = StateMachine.from_bytes(output.state)

    def _execute(self, operation: Operation) -> bytes:
        try:
            requests = _asked.decode(operation.op)
            # Unknown fields may be nested so deeply that only some replicas can decode them.
            fine = _encode(requests) == operation.op
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            fine = False
        if not fine:
            return _encode(
                [
                    messages.Refused(
                        RequestKind.FRAME, 0, Code.INVALID_ARGUMENT, "not a list of requests"
                    )
                ]
            )
        answers, room = [], ANSWER_BYTES_MAX
        for request in requests:
            commands = request.commands if isinstance(request, messages.Write) else []
            least = WRITTEN_BYTES * (1 + len(commands))
            fits = room > least  # once executed, a write must not be refused
            answer = _encode(
                self._answer(operation.client, request)
                if fits
                else refused(request, Overloaded("busy"))
            )
            if fits and len(answer) > room:
                why: RequestFailed = InvalidArgument(
                    "the answer is too long: ask for less, with a limit"
                )
                if len(answer) <= ANSWER_BYTES_MAX:  # it would fit by itself
                    why, room = Overloaded("busy"), 0
                room -= ANSWER_BYTES_MAX // 16  # it cost time like any answer
                answer = _encode(refused(request, why))
            room -= len(answer)
            answers.append(msgspec.Raw(answer))
        return _encode(answers)

    def _answer(
        self, client: NodeId, request: messages.Write | messages.Query
    ) -> messages.Written | messages.Answer | messages.Refused:
        if isinstance(request, messages.Query):
            results, size = [], 0
            for read in request.reads:
                results.append(self.machine.read(read, PAGE_BYTES))
                size += len(_encode(results[-1]))
                if size > ANSWER_BYTES_MAX:
                    break  # it will be refused
            return messages.Answer(request.id, 0, self.machine.revision, results)
        try:
            request.validate()
            if any(isinstance(command, messages.Grant) for command in request.commands):
                raise Unsupported("PBFT has no leases, because its log has no time")
            self.machine.bytes_max = STATE_BYTES_MAX - ITEM_BYTES * len(self.machine)
            written = self.machine.write(request, owner=client)
        except RequestFailed as error:
            return refused(request, error)
        return messages.Written(request.session, request.first, written)
