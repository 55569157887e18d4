"""What the stores that speak Quorate's native protocol have in common."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

import msgspec

from quorate._util.progress import OnProgress, no_progress, percent
from quorate._util.sizes import format_size
from quorate.errors import QuorateError, UsageError
from quorate.service.addresses import client_address
from quorate.service.api.errors import StoreRetired
from quorate.service.api.messages import RETIRED_KEY, Get, Report, SnapshotTransfer, WhoAmI
from quorate.service.api.users import Identity
from quorate.service.client.rpc.admin import (
    ReplicaStatus,
    collect_reports,
    reports_in,
    survey_cluster,
)
from quorate.service.client.rpc.cluster_pin import ClusterPin
from quorate.service.client.rpc.dispatcher import Dispatcher
from quorate.service.client.rpc.leader import Connector, LeaderSearch
from quorate.service.config import Members
from quorate.service.connection_string import ConnectionString
from quorate.service.location import Location
from quorate.service.targets.base import StatusTable, StoreTarget

if TYPE_CHECKING:
    from quorate.service.admin.backup_file import BackupInfo
    from quorate.service.admin.doctor.findings import Examination

HEADINGS = ("endpoint", "node", "role", "leader", "ballot", "applied", "revision", "keys")
STATUS_TIMEOUT_S = 2.0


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

    def transport(self) -> Dispatcher:
        return Dispatcher(self.connector())

    def connector(self) -> Connector:
        """Create the object with which a Dispatcher reaches the replicas."""
        return LeaderSearch(self._addresses, self._pin)

    async def clocks(self, timeout_s: float) -> list[float]:
        credentials = self._pin.credentials()
        reports = await collect_reports(self.endpoints, timeout_s, credentials=credentials)
        return [report.clock for report in reports if self._pin.cluster in ("", report.cluster)]

    def connection_string(self) -> ConnectionString:
        return self._connection

    def check_reconfigurable(self) -> None:
        pass

    async def replicas(self) -> list[ReplicaStatus]:
        return await survey_cluster(self._connection)

    async def status(self) -> StatusTable:
        replicas = await self.replicas()
        reports = reports_in(replicas)
        transfers = [
            f"{report.node} is catching up: {_progress(report.catching_up)}"
            for report in reports
            if report.catching_up is not None
        ]
        has_leader = any(report.leads for report in reports)
        retirement = await self.check_retired() if has_leader else None
        return StatusTable(
            headings=HEADINGS,
            rows=[_row(replica.endpoint, replica.report) for replica in replicas],
            details={
                replica.endpoint: replica.report and msgspec.structs.asdict(replica.report)
                for replica in replicas
            },
            warnings=[
                *sorted({replica.rejection for replica in replicas if replica.rejection}),
                *transfers,
                *sorted({report.warning for report in reports if report.warning}),
                *([str(retirement)] if retirement else []),
            ],
            is_available=has_leader and retirement is None,
        )

    async def check_retired(self) -> StoreRetired | None:
        # The replicas of a retired store still have a leader, so only a read reveals retirement.
        # Any key will do. We choose one that the user may read: a denied read would tell us
        # nothing, and would look like an intrusion to the operator.
        transport = self.transport()
        try:
            user = msgspec.convert(await transport.read(WhoAmI(), STATUS_TIMEOUT_S), Identity)
            if user.admin or user.read:
                prefix = b"" if user.admin else user.read[0]
                await transport.read(Get(prefix or RETIRED_KEY), STATUS_TIMEOUT_S)
        except StoreRetired as error:
            return error
        except QuorateError:  # the reports of the replicas are all that is known
            pass
        finally:
            await transport.close()
        return None

    async def examine(self) -> Examination:
        from quorate.service.admin.doctor.collect import examine_replicas

        return await examine_replicas(self._connection)

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        from quorate.service.admin.backup import back_up_from_leader

        return await back_up_from_leader(self.connector(), file, timeout_s, on_progress)

    async def retire(self, timeout_s: float) -> None:
        from quorate.service.admin.retirement import retire

        await retire(self.transport(), timeout_s)


def _progress(transfer: SnapshotTransfer) -> str:
    done = percent(transfer.copied_bytes, transfer.total_bytes)
    return f"{done}% of a snapshot of {format_size(transfer.total_bytes)} from {transfer.source}"


def _row(endpoint: str, report: Report | None) -> tuple[str, ...]:
    if report is None:
        return (endpoint, "–", "no response", "", "", "", "", "")
    counts = map(str, (report.applied, report.revision, report.keys))
    return (endpoint, report.node, report.role, report.leader, report.ballot, *counts)
