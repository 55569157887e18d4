"""The requests that a replica waits for, and whether the primary serves them fairly.

If the group has a clock, replicas send requests of their own, called ticks, to advance the agreed
time. Two rules therefore force a primary to advance that time: no tick may wait for long, and no
batch may have a stamp that is older than its requests (see `clock`).
"""

from collections.abc import Collection, Iterable
from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.properties.replication import Performed
from quorate.protocols.byzantine.pbft.clock import TICK, Clock
from quorate.protocols.byzantine.pbft.messages import Group
from quorate.protocols.byzantine.pbft.state import Batch, Sealed


class Pending(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The requests that have not been executed yet. An instance is true if there are any.

    Attributes:
        requests: The latest request of each client.
        arrivals: When each request arrived, by the replica's clock, if the group has a clock.
        since_ms: When the current primary became responsible for the requests. Earlier waiting is
            not held against it.
    """

    requests: Map[NodeId, Sealed] = Map()
    arrivals: Map[NodeId, int] = Map()
    since_ms: int = 0

    def __bool__(self) -> bool:
        return bool(self.requests)

    def put(self, sealed: Sealed) -> Self:
        """Keep a request in place of its client's earlier one."""
        return replace(self, requests=self.requests.put(sealed.content.client, sealed))

    def arrive(self, client: NodeId, now_ms: int) -> Self:
        """Record when the request of a client arrived."""
        return replace(self, arrivals=self.arrivals.put(client, now_ms))

    def drop(self, clients: Collection[NodeId]) -> Self:
        """Forget the requests of these clients."""
        requests = self.requests.drop(clients)
        return replace(self, requests=requests, arrivals=self.arrivals.drop(clients))

    def count_from(self, now_ms: int) -> Self:
        """Restart the waiting times, so that the primary is not blamed for earlier waiting."""
        return replace(self, since_ms=now_ms)

    def completed_by(self, results: Iterable[Performed]) -> list[NodeId]:
        """Return the clients whose pending request is no newer than their last result."""
        last = {result.client: result.timestamp for result in results}
        return [
            client
            for client, sealed in self.requests.items()
            if sealed.content.timestamp <= last.get(client, 0)
        ]

    def in_order(self, group: Group) -> list[Sealed]:
        """List the requests. With a clock, ticks come first, and then the others by arrival."""
        clients = sorted(self.requests)
        if group.clock:
            clients.sort(
                key=lambda client: (not self.is_tick(group, client), self.arrivals[client])
            )
        return [self.requests[client] for client in clients]

    def is_tick(self, group: Group, client: NodeId) -> bool:
        """Return whether `client` is a replica whose request only advances the agreed time."""
        return client in group.nodes and self.requests[client].content.op == TICK

    def first_arrival_ms(self, clients: Iterable[NodeId], now_ms: int) -> int:
        """Return the earliest arrival of these clients' requests, or `now_ms` if there is none."""
        return min(map(self.arrivals.__getitem__, clients), default=now_ms)

    def last_arrival_ms(self, batch: Batch, now_ms: int) -> int:
        """Return a time by which all operations of a batch had certainly been requested."""
        times = []
        for operation in (sealed.content for sealed in batch):
            known = self.requests.get(operation.client)
            is_known = known is not None and known.content == operation
            times.append(self.arrivals[operation.client] if is_known else now_ms)
        return max(times)

    def waited_ms(self, now_ms: int) -> int:
        """Return how long the oldest request has waited for this primary."""
        if not self.arrivals:
            return 0
        return now_ms - max(min(self.arrivals.values()), self.since_ms)

    def is_starving(self, group: Group, clock: Clock, served_ms: int, now_ms: int) -> bool:
        """Return whether the primary neglects a request, although it has executed another one.

        That is the case if the executed request, which arrived at `served_ms`, has overtaken a much
        older one, if a tick has waited for long, or if any request has exceeded `Clock.queue_ms`.
        A long wait alone does not count, or overload would replace one correct primary after
        another.
        """
        if self.waited_ms(now_ms) > clock.queue_ms:
            return True
        for client, arrived_ms in self.arrivals.items():
            waiting_since_ms = max(arrived_ms, self.since_ms)
            if self.is_tick(group, client):
                neglected_ms = now_ms - waiting_since_ms
            else:
                neglected_ms = served_ms - waiting_since_ms
            if neglected_ms > clock.wait_limit_ms:
                return True
        return False
