"""Tells a client of Quorate 0.1 that it cannot use a store which was formed from copies.

Such a client signs without a scope, so its requests can be neither verified nor ordered. Each
replica responds by itself with the same errors, which the client accepts once a quorum agrees.
"""

from quorate.kernel import Message
from quorate.protocols.byzantine.pbft.messages import Read, ReadReply, Reply, Request
from quorate.store.api.errors import IncompatibleVersion
from quorate.store.api.framing import encode_body
from quorate.store.api.messages import ErrorResponse
from quorate.store.api.store_format import FIRST_FORMAT
from quorate.store.replication.pbft.execution import decode_requests

_UPGRADE = (
    "this cluster was moved to copies of its directories, so its clients need Quorate 0.2 or "
    "newer; upgrade this program"
)


def refusal(message: Message) -> Message | None:
    """Return the reply to a message of an outdated client, or None if it needs no reply."""
    if type(message) is Read:
        return ReadReply(message.timestamp, None)  # the client then sends it as a request
    if type(message) is Request:
        operation = message.sealed.content
        return Reply(0, operation.timestamp, _errors(operation.op))
    return None


def _errors(operation: bytes) -> bytes:
    error = IncompatibleVersion(_UPGRADE)
    requests = decode_requests(operation, FIRST_FORMAT) or []
    return encode_body([ErrorResponse.of(request, error) for request in requests])
