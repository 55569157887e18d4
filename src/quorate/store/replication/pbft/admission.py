"""Decides which messages of clients reach the protocol, and estimates what they will cost.

Every replica decodes an operation when it executes it, and cannot respond in the meantime. The size
of operations is therefore limited. The limits are applied on arrival, so only a faulty replica can
cause an operation that exceeds them to be ordered. The executor checks the number of requests
again, because each request adds a response to the result.
"""

from quorate._util.msgpack_scan import CONTAINER_S, array_header, scan
from quorate.errors import BadMessage
from quorate.kernel import Message, NodeId
from quorate.protocols.byzantine.pbft.messages import Read, Request
from quorate.runtime.client_frames import ClientPolicy
from quorate.store.api.limits import ELEMENTS_MAX
from quorate.store.api.pbft.credentials import (
    BATCH_CONTAINERS_MAX,
    REQUESTS_MAX,
    UNAUTHENTICATED_OPERATION_BYTES_MAX,
)
from quorate.store.api.pbft.state_chunk_messages import FetchPieces
from quorate.store.api.pbft.watch_messages import Received, Subscribe
from quorate.store.replication.pbft.access import AccessControl

REQUEST_S = 5e-6
"""An estimate of the processor time for responding to one request of an operation."""


class Admission(ClientPolicy):
    """The rules for the clients of a PBFT replica."""

    def __init__(self, access: AccessControl) -> None:
        self._access = access

    def account_of(self, client: NodeId) -> str | None:
        if self._access.is_unauthenticated(client):
            return None
        return self._access.token_hash(client) or client

    def cost_s(self, message: Message, *, is_known: bool) -> float:
        if type(message) is Request:
            operation = message.sealed.content.op
        elif type(message) is Read:
            operation = message.op
        elif type(message) in (Subscribe, Received, FetchPieces):
            return 0.0
        else:
            raise BadMessage("a message that only replicas may send")
        if not is_known and len(operation) > UNAUTHENTICATED_OPERATION_BYTES_MAX:
            raise BadMessage("a large operation from a client without a valid token")
        requests, _ = array_header(operation)
        if requests > REQUESTS_MAX:
            raise BadMessage(f"an operation with more than {REQUESTS_MAX:,} requests")
        containers = scan(operation, ELEMENTS_MAX).containers
        if requests > 1 and containers > BATCH_CONTAINERS_MAX:
            raise BadMessage("an operation with several large requests")
        # The operation is executed long after this connection's turn. Without a charge for that, a
        # user could queue an expensive operation for each of its connections, and a lock holder's
        # renewal would be ordered behind all of them, after its lease had expired.
        return REQUEST_S * requests + CONTAINER_S * containers
