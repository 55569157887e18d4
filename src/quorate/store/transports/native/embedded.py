"""A Paxos cluster whose replicas are started by the programs that use it."""

from __future__ import annotations

import asyncio
import functools
import time
from collections.abc import Sequence

from msgspec.structs import replace

from quorate.store.config.addresses import Address
from quorate.store.config.embedded import chosen_nodes
from quorate.store.config.location import Where
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connection import Receiver, ReplicaConnection
from quorate.store.transports.native.leader import LeaderSearch
from quorate.store.transports.native.local_replicas import POLL_S, LocalReplicas
from quorate.store.transports.native.paxos import PaxosCluster
from quorate.store.transports.target import StoreAccess

START_WAIT_S = 5.0
"""For how long the creation of a client may block. Its calls wait for a slower start."""


class EmbeddedCluster(PaxosCluster):
    """A cluster that is named by a connection string with a secret.

    Attributes:
        local: This machine's replicas, while a client is attached.
    """

    local: LocalReplicas | None = None

    @functools.cached_property
    def _chosen_nodes(self) -> list[str] | None:
        return chosen_nodes(self._connection)

    def attach(self) -> None:
        self.local = local = LocalReplicas.shared(self._connection, self._chosen_nodes)
        # A web server may fork its workers right after it has imported the program. If another
        # thread were starting the replica at that moment, they could inherit a lock that it holds.
        deadline = time.monotonic() + START_WAIT_S
        may_block = asyncio._get_running_loop() is None
        while may_block and local.is_starting and time.monotonic() < deadline:
            time.sleep(POLL_S)

    def detach(self) -> None:
        self.local = None

    def connector(self) -> LeaderSearch:
        return _EmbeddedSearch(self._addresses, self._pin, self)

    def with_access(self, given: Where, access: StoreAccess) -> Where:
        return given if access is StoreAccess.FULL else replace(self._connection, secret=None)

    def unavailable_hint(self) -> str:
        return "a host's replica runs only while a program or `quorate serve` runs there"


class _EmbeddedSearch(LeaderSearch):
    """Searches for the leader once this machine's replicas have started."""

    def __init__(
        self, addresses: Sequence[Address], pin: ClusterPin, cluster: EmbeddedCluster
    ) -> None:
        super().__init__(addresses, pin)
        self._cluster = cluster

    async def connect(self, receiver: Receiver) -> ReplicaConnection | None:
        local = self._cluster.local
        if local is None:  # a command, such as `quorate backup`
            return await super().connect(receiver)

        if local.is_starting:
            self.problem = "this machine's replica is still starting"
            with self.server_start.running():
                while local.is_starting:
                    await asyncio.sleep(POLL_S)

        # The other two hosts could serve the calls. But nobody would then notice that this host
        # has no replica, until the cluster stopped at the first failure that it should tolerate.
        if local.has_failed:
            self.problem = local.problem
            return None

        link = await super().connect(receiver)
        if link is None and local.problem:
            self.problem = "; ".join(filter(None, (self.problem, local.problem)))
        return link
