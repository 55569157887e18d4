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
from quorate.protocols.pbft.messages import Executed, Operation, Ordered
from quorate.protocols.pbft.view_change import Replica
from quorate.runtime import Limits
from quorate.service.api import messages as wire
from quorate.service.client.rpc.pbft import credentials_of, group_of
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

_asked = msgspec.msgpack.Decoder(wire.Asked)
_encode = wire.encode_body


class PbftOrdering(Ordering):
    """Executes the operations on which the replicas have agreed."""

    @staticmethod
    def initial_state(config: Config) -> Actor:
        return Replica(config.node, group_of(config))

    @staticmethod
    def credentials(config: Config) -> Credentials:
        own = credentials_of(config.node, bytes.fromhex(config.secret), config)
        return Credentials(*own, Limits(guests=GUESTS_MAX))

    def status(self) -> Status:
        replica: Any = self.node.actor
        assert isinstance(replica, Replica)
        primary = replica.group.primary(replica.view)
        is_, leader = ("primary" if replica.leads else "backup"), primary
        if replica.leaving is not None:
            is_, leader = "changes view", ""
        return Status(is_, leader, str(replica.view), replica.last, replica.stable_seq)

    def take(self, requester: Requester, message: wire.Write | wire.Query, body: bytes) -> None:
        why = "no single replica can be trusted here: clients need the cluster.toml of this cluster"
        requester.send(refused(message, why))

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
            return _encode([wire.Refused("f", 0, "not a list of requests")])
        answers, room = [], ANSWER_BYTES_MAX
        for request in requests:
            commands = request.commands if isinstance(request, wire.Write) else []
            least = WRITTEN_BYTES * (1 + len(commands))
            fits = room > least  # once executed, a write must not be refused
            answer = _encode(
                self._answer(operation.client, request) if fits else refused(request, "busy")
            )
            if fits and len(answer) > room:
                why = "the answer is too long: ask for less, with a limit"
                if len(answer) <= ANSWER_BYTES_MAX:  # it would fit by itself
                    why, room = "busy", 0
                room -= ANSWER_BYTES_MAX // 16  # it cost time like any answer
                answer = _encode(refused(request, why))
            room -= len(answer)
            answers.append(msgspec.Raw(answer))
        return _encode(answers)

    def _answer(
        self, client: NodeId, request: wire.Write | wire.Query
    ) -> wire.Written | wire.Answer | wire.Refused:
        if isinstance(request, wire.Query):
            results, size = [], 0
            for read in request.reads:
                results.append(self.machine.read(read, PAGE_BYTES))
                size += len(_encode(results[-1]))
                if size > ANSWER_BYTES_MAX:
                    break  # it will be refused
            return wire.Answer(request.id, 0, self.machine.revision, results)
        if problem := self.machine.problem_of(request):
            return refused(request, problem)
        if any(isinstance(command, wire.Grant) for command in request.commands):
            return refused(request, "PBFT has no leases, because its log has no time")
        self.machine.bytes_max = STATE_BYTES_MAX - ITEM_BYTES * len(self.machine)
        results_or_why = self.machine.write(request, owner=client)
        if isinstance(results_or_why, str):
            return refused(request, results_or_why)
        return wire.Written(request.session, request.first, results_or_why)
