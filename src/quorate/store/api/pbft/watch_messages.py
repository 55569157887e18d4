"""The messages by which the replicas of a PBFT cluster tell a client about its watches.

A *feed* is a stream of bytes from one replica to one client. It has the frames that the leader of a
Paxos cluster would send: Changes, Progress and ErrorResponse. Links may lose messages, so both
directions are numbered. After a gap, the client abandons the feed and opens another.
"""

from quorate.kernel import Message
from quorate.store.api.messages import Pace, Unwatch, Watch

PUSH_BYTES = 30 << 10
"""The maximum size of the data in one Push. Links keep only small messages in order."""
WINDOW_BYTES = 1 << 20
"""A replica sends no further page while this much is unacknowledged."""


class Subscribe(Message, frozen=True):
    """Client → replica: begins, paces or ends a watch.

    Attributes:
        feed: The id that the client has chosen for the feed.
        number: The number of earlier requests on the feed. Request 0 opens the feed, and ends the
            client's previous one.
        request: The request.
        snapshot: Begin with the items as they were at the watch's `since`.
    """

    feed: int
    number: int
    request: Watch | Unwatch | Pace
    snapshot: bool = False


class Received(Message, frozen=True):
    """Client → replica: how many requests it has sent, and how many bytes it has received."""

    feed: int
    requests: int
    offset: int


class Push(Message, frozen=True):
    """Replica → client: the bytes from `offset` on.

    An empty one is sent so that the client notices if the last bytes were lost.
    """

    feed: int
    offset: int
    data: bytes


class FeedLost(Message, frozen=True):
    """Replica → client: this feed does not exist, or has been closed."""

    feed: int
