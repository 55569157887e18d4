"""Limits the resources that client connections use, whichever wire protocol they speak.

A connection is *unauthenticated* until it has presented valid credentials or, if authentication is
disabled, until it has sent a request. Such connections have their own, smaller share of sockets,
memory and processor time, so they can only displace each other. With a single pool, anyone who can
reach the port could open idle connections until a lock holder is evicted and cannot renew a lease.
"""

import asyncio
import sys
from collections import Counter
from collections.abc import Callable, Coroutine, Iterable, Iterator
from typing import Any, Protocol

from quorate._util.scheduling import Scheduler
from quorate._util.tasks import TaskSet
from quorate.store.api import status_report
from quorate.store.replication.operator_events import OperatorEvents

MEMORY_CHECK_BYTES = 16 << 20
"""The amount of client traffic between two checks of the memory that clients use."""
UNAUTHENTICATED_BYTES_MAX = 32 << 20
"""The maximum memory for all unauthenticated connections together."""
UNAUTHENTICATED_MEMORY_SHARE = 32
"""Their buffers also take at most one part in this many of the replica's memory."""
UNAUTHENTICATED_MAX = 1024
MEMORY_PER_UNAUTHENTICATED_BYTES = 1 << 20
"""A replica accepts one unauthenticated connection for each such amount of its memory. OpenSSL
buffers up to a fifth of that for a stalled handshake, which `buffered_bytes` does not include."""
LOGIN_BYTES_MAX = 4 << 10
"""The maximum size of a message that is decoded before its sender has logged in."""
HANDSHAKE_S = 10.0


class LimitedConnection(Protocol):
    """The interface that a connection needs for its resources to be limited.

    Attributes:
        host: The client's IP address; "" for a folder.
    """

    host: str

    @property
    def buffered_bytes(self) -> int:
        """The number of bytes that the replica buffers for this connection."""

    def close(self) -> None:
        """Close the connection after everything has been sent."""

    def abort(self) -> None:
        """Close the connection immediately, discarding unsent data."""


def common_name(transport: asyncio.BaseTransport) -> str:
    """Return the name in the client's certificate, or "" if it has presented none."""
    certificate = transport.get_extra_info("peercert")  # only if it was verified
    subject = dict(field for part in (certificate or {}).get("subject", ()) for field in part)
    return str(subject.get("commonName", ""))


class Connections:
    """All client connections of a replica. Evicts idle or greedy ones when a limit is reached.

    Args:
        buffered_bytes_max: The maximum memory for all clients together, which holds incomplete
            requests and unread responses.
        events: Records the evictions.
        scheduler: Shares the event loop among these connections and those on other ports.
        memory_bytes: The replica's memory, to which the limits before a login are fitted.

    Attributes:
        limit: The maximum number of sockets for clients. A relayed connection needs two.
    """

    def __init__(
        self,
        limit: int,
        buffered_bytes_max: int,
        events: OperatorEvents,
        scheduler: Scheduler | None = None,
        memory_bytes: int = sys.maxsize,
    ) -> None:
        self.limit = limit
        self.scheduler = scheduler or Scheduler()
        self._buffered_bytes_max = buffered_bytes_max
        self._events = events
        self._unauthenticated_max = min(
            max(memory_bytes // MEMORY_PER_UNAUTHENTICATED_BYTES, 1), UNAUTHENTICATED_MAX
        )
        self._unauthenticated_bytes_max = min(
            memory_bytes // UNAUTHENTICATED_MEMORY_SHARE, UNAUTHENTICATED_BYTES_MAX
        )
        room_to_log_in = min(limit // 16 + 1, self._unauthenticated_max)
        self._clients_max = limit - room_to_log_in
        self._clients: dict[LimitedConnection, str] = {}  # their accounts, the longest idle first
        self._clients_of: Counter[str] = Counter()  # by account
        self._unauthenticated: dict[LimitedConnection, None] = {}  # the oldest first
        self._unauthenticated_at: Counter[str] = Counter()  # by host
        self._relayed: set[LimitedConnection] = set()
        self._forwarded: dict[LimitedConnection, None] = {}
        self._relays = TaskSet()
        self._traffic_bytes = 0  # since the memory was last checked

    def __iter__(self) -> Iterator[LimitedConnection]:
        return iter((*self._clients, *self._unauthenticated))

    def __len__(self) -> int:
        return len(self._clients) + len(self._unauthenticated)

    @property
    def unauthenticated(self) -> int:
        """The number of connections that have not authenticated."""
        return len(self._unauthenticated)

    def add(self, connection: LimitedConnection) -> None:
        """Add a new connection, which starts as unauthenticated."""
        self._unauthenticated[connection] = None
        self._unauthenticated_at[connection.host] += 1
        self._enforce_limits()

    def admit(self, connection: LimitedConnection, account: str = "") -> None:
        """Record that a connection has authenticated. `account` identifies its credentials."""
        if connection in self._unauthenticated:
            self._remove_unauthenticated(connection)
            self._clients[connection] = account
            self._clients_of[account] += 1
            self._enforce_limits()

    def remove(self, connection: LimitedConnection) -> None:
        """Remove a connection that has ended."""
        if (account := self._clients.pop(connection, None)) is not None:
            self._clients_of[account] -= 1
            if not self._clients_of[account]:
                del self._clients_of[account]
        self._relayed.discard(connection)
        self._forwarded.pop(connection, None)
        if connection in self._unauthenticated:
            self._remove_unauthenticated(connection)

    def _remove_unauthenticated(self, connection: LimitedConnection) -> None:
        del self._unauthenticated[connection]
        self._unauthenticated_at[connection.host] -= 1
        if not self._unauthenticated_at[connection.host]:
            del self._unauthenticated_at[connection.host]

    def touch(self, connection: LimitedConnection) -> None:
        """Record activity on a connection, which moves it to the end of the eviction order."""
        if connection in self._clients:
            self._clients[connection] = self._clients.pop(connection)

    def start_relay(
        self, connection: LimitedConnection, relay: Callable[[], Coroutine[Any, Any, None]]
    ) -> None:
        """Start relaying a connection to the leader."""
        if connection in self._clients or connection in self._unauthenticated:
            self._relayed.add(connection)
            self._relays.spawn(relay())
            self._enforce_limits()

    def mark_forwarded(self, connection: LimitedConnection) -> None:
        """Record that a connection acts for another client, by proof of the cluster's secret."""
        self._forwarded[connection] = None

    def abort_forwarded(self) -> None:
        """Close those connections at once."""
        for connection in list(self._forwarded):
            connection.abort()

    def close(self) -> None:
        """Close all connections."""
        for connection in self:
            connection.close()

    def _enforce_limits(self) -> None:
        while len(self._clients) + len(self._clients.keys() & self._relayed) > self._clients_max:
            self.warn("too many clients: closing the connection that has been idle longest")
            # Evict from the account with the most connections. Otherwise one user could open
            # connections until another's lock holder is disconnected between any two renewals.
            most = max(self._clients_of.values())
            clients = self._clients.items()
            self._evict(
                next(
                    connection
                    for connection, account in clients
                    if self._clients_of[account] == most
                )
            )
        while (
            len(self) + len(self._relayed) > self.limit
            or self.unauthenticated > self._unauthenticated_max
        ):
            self.warn("too many unauthenticated connections: closing the oldest")
            # Evict from the host with the most connections, so its flood cannot lock others out.
            ((busiest, _),) = self._unauthenticated_at.most_common(1)
            self._evict(
                next(
                    connection for connection in self._unauthenticated if connection.host == busiest
                )
            )

    def _evict(self, connection: LimitedConnection) -> None:
        self.remove(connection)  # `connection_lost` is called only later
        connection.abort()

    def count_traffic(self, size: int) -> None:
        """Count bytes sent to clients or received from them. If clients use too much memory,
        disconnect those that use most."""
        self._traffic_bytes += size
        if self._traffic_bytes >= MEMORY_CHECK_BYTES:
            self._traffic_bytes = 0
            self._limit_memory(self._unauthenticated, self._unauthenticated_bytes_max)
            self._limit_memory(self._clients, self._buffered_bytes_max)

    def _limit_memory(self, group: Iterable[LimitedConnection], bytes_max: int) -> None:
        buffered = {connection: connection.buffered_bytes for connection in group}
        excess = sum(buffered.values()) - bytes_max
        while excess > 0:
            largest = max(buffered, key=buffered.__getitem__)
            excess -= buffered.pop(largest)
            self.warn("client buffers exceed the memory limit: closing the largest connection")
            self._evict(largest)

    def warn(self, text: str) -> None:
        """Log a warning that clients can cause, at a bounded rate."""
        self._events.warn(status_report.EventKind.CLIENT, text)
