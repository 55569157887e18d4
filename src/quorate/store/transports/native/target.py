"""What the stores that speak Quorate's native protocol have in common."""

from collections.abc import Sequence
from typing import Self

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.store.config.addresses import client_address
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Members
from quorate.store.config.location import Location
from quorate.store.transports.native.admin import agreed_clocks, collect_reports, survey_cluster
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.connector import Connector
from quorate.store.transports.native.dispatcher import Dispatcher
from quorate.store.transports.native.leader_search import LeaderSearch
from quorate.store.transports.replica_status import ReplicaStatus
from quorate.store.transports.target import StoreTarget


class NativeTarget(StoreTarget):
    """A store that is served by Quorate's replicas. By default, each replica is trusted.

    Args:
        location: What the user named.
        connection: The endpoints and credentials that `location` resolves to.
        members: The cluster's configuration, if `location` has one.
    """

    has_replicas = True

    def __init__(
        self, location: Location | Members, connection: ConnectionString, members: Members | None
    ) -> None:
        self.name = str(location)
        self.endpoints = connection.endpoints
        self._addresses = [client_address(endpoint) for endpoint in self.endpoints]
        if not self._addresses:
            raise UsageError(
                "endpoints must not be empty; pass a folder or an address such as host1:7001"
            )
        self._location = location
        self._connection = connection
        self._members = members
        self._pin = ClusterPin(
            connection if isinstance(location, Members) else location,
            members.cluster if members else "",
        )

    def location(self) -> Location | Members:
        # Bare addresses do not name a cluster. Pass on the name that this client has learned, so
        # that a copy of the client also rejects another cluster at the same addresses.
        if isinstance(self._location, list) and self._pin.cluster:
            first, *others = self.endpoints
            return [f"{self._pin.cluster}@{first}", *others]
        return self._location

    def token_warning(self) -> str:
        return self._pin.token_warning()

    def transport(self) -> Dispatcher:
        return Dispatcher(self.connector())

    def connector(self) -> Connector:
        """Create the object with which a Dispatcher reaches the replicas."""
        return LeaderSearch(self._addresses, self._pin)

    async def clocks(self, timeout_s: float) -> list[float]:
        credentials = self._pin.credentials()
        reports = await collect_reports(self.endpoints, timeout_s, credentials=credentials)
        return [report.clock for report in reports if self._pin.cluster in ("", report.cluster)]

    async def agreed_clocks(self, timeout_s: float) -> list[float]:
        # The endpoints may name a single replica. If only that one were asked, its wrong clock
        # would decide, and after its failure the client would be served but could read no clock.
        addresses = self._pin.members.added_to(self._addresses)
        others = [
            f"{host}:{port}" for host, port in addresses if (host, port) not in self._addresses
        ]
        endpoints, quorum = [*self.endpoints, *others], len(addresses) // 2 + 1
        credentials = self._pin.credentials()
        return await agreed_clocks(endpoints, quorum, self._pin.cluster, credentials, timeout_s)

    def connection_string(self) -> ConnectionString:
        return self._connection

    def at(self, endpoints: Sequence[str], cluster: str) -> Self:
        """Return this store as reached at other addresses, where only `cluster` is accepted."""
        connection = replace(self._connection, endpoints=tuple(endpoints), cluster=cluster)
        return type(self)(connection, connection, self._members)

    def check_reconfigurable(self) -> None:
        pass

    async def replicas(self) -> list[ReplicaStatus]:
        return await survey_cluster(self._connection)
