"""The limits on what the client connections of a replica may cost, whichever protocol they speak.

A connection is a *stranger* until it has presented valid credentials, or without authentication,
until it has sent a request. Strangers have their own, smaller share of sockets, memory and
processor time, so they can only displace each other.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Callable, Coroutine, Iterable
from typing import Any, Protocol

from quorate._util.tasks import TaskSet
from quorate.service.api import messages
from quorate.service.replication.operator_events import OperatorEvents

MEMORY_CHECK_BYTES = 16 << 20
"""How many bytes go to and from clients between two checks of the memory that they use."""
STRANGER_BYTES_MAX = 32 << 20
"""The most memory for all strangers together."""
STRANGERS_MAX = 1024
HANDSHAKE_S = 10.0


class LimitedConnection(Protocol):
    """A connection, as far as the limits are concerned.

    Attributes:
        host: The client's IP address; "" for a folder.
    """

    host: str

    @property
    def buffered_bytes(self) -> int:
        """How much memory the client uses here."""

    def close(self) -> None:
        """Close the connection after everything has been sent."""

    def abort(self) -> None:
        """Close the connection at once, even if the client does not read."""


def common_name(transport: asyncio.BaseTransport) -> str:
    """The name in the client's certificate, or "" if it has presented none."""
    certificate = transport.get_extra_info("peercert")  # only if it was verified
    subject = dict(field for part in (certificate or {}).get("subject", ()) for field in part)
    return str(subject.get("commonName", ""))


class Connections:
    """All client connections of a replica. Idle or greedy ones must not get in the others' way.

    Args:
        buffered_bytes_max: The most memory for all clients together: incomplete requests, and
            answers not yet read.
        events: Is told of clients that are disconnected.

    Attributes:
        limit: The most sockets for clients. A relayed connection needs two.
    """

    def __init__(self, limit: int, buffered_bytes_max: int, events: OperatorEvents) -> None:
        self.limit = limit
        self._buffered_bytes_max = buffered_bytes_max
        self._events = events
        self._clients_max = limit - min(limit // 16 + 1, STRANGERS_MAX)  # leaves room to log in
        self._clients: dict[
            LimitedConnection, None
        ] = {}  # the one that has been silent longest first
        self._strangers: dict[LimitedConnection, None] = {}  # the oldest first
        self._strangers_at: Counter[str] = Counter()  # by host
        self._relayed: set[LimitedConnection] = set()
        self._relays = TaskSet()
        self._traffic_bytes = 0  # since the memory was last checked

    def __len__(self) -> int:
        return len(self._clients) + len(self._strangers)

    @property
    def strangers(self) -> int:
        """How many connections have not logged in."""
        return len(self._strangers)

    def add(self, connection: LimitedConnection) -> None:
        """Add a new connection, as a stranger."""
        self._strangers[connection] = None
        self._strangers_at[connection.host] += 1
        self._enforce_limits()

    def admit(self, connection: LimitedConnection) -> None:
        """Note that a stranger has logged in."""
        if connection in self._strangers:
            self._remove_stranger(connection)
            self._clients[connection] = None
            self._enforce_limits()

    def remove(self, connection: LimitedConnection) -> None:
        """Remove a connection that has ended."""
        self._clients.pop(connection, None)
        self._relayed.discard(connection)
        if connection in self._strangers:
            self._remove_stranger(connection)

    def _remove_stranger(self, connection: LimitedConnection) -> None:
        del self._strangers[connection]
        self._strangers_at[connection.host] -= 1
        if not self._strangers_at[connection.host]:
            del self._strangers_at[connection.host]

    def touch(self, connection: LimitedConnection) -> None:
        """Note that a client has sent something."""
        if connection in self._clients:
            del self._clients[connection]
            self._clients[connection] = None

    def start_relay(
        self, connection: LimitedConnection, relay: Callable[[], Coroutine[Any, Any, None]]
    ) -> None:
        """Begin to relay a connection to the leader."""
        if connection in self._clients or connection in self._strangers:
            self._relayed.add(connection)
            self._relays.spawn(relay())
            self._enforce_limits()

    def close(self) -> None:
        """Close all connections."""
        for connection in (*self._clients, *self._strangers):
            connection.close()

    def _enforce_limits(self) -> None:
        while len(self._clients) + len(self._clients.keys() & self._relayed) > self._clients_max:
            self.warn("too many clients: the connection that was idle longest is closed")
            self._evict(next(iter(self._clients)))
        while len(self) + len(self._relayed) > self.limit or self.strangers > STRANGERS_MAX:
            self.warn("too many connections have not logged in: the oldest are closed")
            # Of the host that has most, so that a flood from there cannot keep others out.
            ((busiest, _),) = self._strangers_at.most_common(1)
            self._evict(next(each for each in self._strangers if each.host == busiest))

    def _evict(self, connection: LimitedConnection) -> None:
        self.remove(connection)  # `connection_lost` is called only later
        connection.abort()

    def count_traffic(self, size: int) -> None:
        """Count bytes sent to clients or received from them. If clients use too much memory,
        disconnect those that use most."""
        self._traffic_bytes += size
        if self._traffic_bytes >= MEMORY_CHECK_BYTES:
            self._traffic_bytes = 0
            self._limit_memory(self._strangers, STRANGER_BYTES_MAX)
            self._limit_memory(self._clients, self._buffered_bytes_max)

    def _limit_memory(self, group: Iterable[LimitedConnection], bytes_max: int) -> None:
        buffered = {connection: connection.buffered_bytes for connection in group}
        excess = sum(buffered.values()) - bytes_max
        while excess > 0:
            largest = max(buffered, key=buffered.__getitem__)
            excess -= buffered.pop(largest)
            self.warn("clients use too much memory: the connection that uses most is closed")
            self._evict(largest)

    def warn(self, text: str) -> None:
        """Log a warning that clients can cause, at a bounded rate."""
        self._events.warn(messages.EventKind.CLIENT, text)
