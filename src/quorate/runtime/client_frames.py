"""The limits on the frames of clients, which are nodes that connect without being peers."""

from collections.abc import Iterator

from quorate._util.msgpack_scan import array_header, scan
from quorate.kernel import Message, NodeId
from quorate.runtime.send_queue import ARRAY_OF_1

ENVELOPE_ELEMENTS_MAX = 1024
"""The maximum number of msgpack elements in one message of a client."""


class ClientPolicy:
    """What a node's host knows about its clients. By default, all of them are known."""

    def account_of(self, client: NodeId) -> str | None:
        """The account that a client's work is charged to, or None if the client is unknown."""
        return client

    def cost_s(self, message: Message, *, is_known: bool) -> float:
        """Estimate the processor time that a message will take once it has been received.

        This is called before the signatures in the message are verified.

        Raises:
            BadMessage: If the message must be dropped.
        """
        return 0.0


def split_frame(body: memoryview) -> Iterator[memoryview]:
    """Yield a frame for each message in a frame. Raises BadMessage if one has too many elements.

    A frame may hold thousands of messages, each with a signature to verify. Splitting it lets other
    connections have their turns in between.
    """
    count, at = array_header(body)
    if count == 1 and len(body) <= ENVELOPE_ELEMENTS_MAX:
        yield body
        return
    for _ in range(count):
        end = scan(body, ENVELOPE_ELEMENTS_MAX, at).end
        yield memoryview(ARRAY_OF_1 + body[at:end])
        at = end
