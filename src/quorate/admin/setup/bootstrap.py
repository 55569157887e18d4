"""Creates the store of a cluster whose replicas are all running, and have no data."""

import asyncio
import time
from collections import Counter
from collections.abc import Callable, Sequence

from quorate._util.backoff import Backoff
from quorate.admin.members.connection_update import listed_members
from quorate.errors import UsageError
from quorate.store.api.errors import OutcomeUnknown, Unavailable
from quorate.store.api.messages import Bootstrap, ErrorResponse
from quorate.store.api.status_report import ReplicaRole, Report
from quorate.store.config.addresses import client_address
from quorate.store.config.connection_string import ConnectionString
from quorate.store.replication import foreign_replicas
from quorate.store.state.log_entry import new_origin
from quorate.store.transports.native.admin import STATUS_TIMEOUT_S, reports_in, send_request
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.native.replica_names import WrongReplica
from quorate.store.transports.replica_status import ReplicaStatus
from quorate.store.transports.target import StoreTarget

POLL_S = 0.02, 0.5
"""The shortest and the longest delay between two attempts."""
AGREEMENT_S = 3.0
"""How long PBFT replicas may take to agree on an id, before they are sent a new one."""
ELECTION_S = 15.0
"""For how long an existing store may be without a leader, although all of its replicas respond."""


class StoreCreation:
    """The attempts to create the store of one cluster.

    Attributes:
        is_created: Whether the store that was found is the one that these attempts have created.
    """

    def __init__(self, target: StoreTarget) -> None:
        self.is_created = False
        self._target = target
        self._connection = target.connection_string()
        self._store_ids: list[int] = []  # that have been sent, the latest last
        self._is_in_doubt = False
        self._resend_at = 0.0
        self._leader_due_at: float | None = None

    async def run(self, timeout_s: float, on_waiting: Callable[[str], None]) -> None:
        """Retry until there is a store. `on_waiting` gets the reason for each retry.

        Raises:
            QuorateError: As `attempt` does, but a retryable Unavailable only after the timeout.
            OutcomeUnknown: If the timeout has passed, and the store may have been created.
        """
        deadline = time.monotonic() + timeout_s
        backoff = Backoff(*POLL_S, jitter=None)
        while True:
            try:
                return await self.attempt()
            except Unavailable as error:
                if error.retryable and time.monotonic() < deadline:
                    on_waiting(str(error))
                elif self._is_in_doubt:
                    raise OutcomeUnknown(str(error)) from error
                else:
                    raise
            await asyncio.sleep(backoff.next_delay_s())

    async def attempt(self) -> None:
        """Return if the listed replicas serve a store, or else take the next step to create one.

        Raises:
            Unavailable: If another attempt is needed. The message says what is awaited. The
                error is not retryable if all replicas respond, and do not serve their store.
            UsageError: If the replicas' settings differ, or are those of a restore, if they
                have a store with other members, or if an address answers under another's name.
            RequestFailed: If a replica rejects the credentials.
        """
        statuses = await self._target.replicas()
        for status in statuses:
            if isinstance(status.error, WrongReplica):
                raise status.error
        reports = reports_in(statuses)
        if any(it.faults_max for it in statuses) or any(it.checkpoints for it in reports):
            return await self._attempt_pbft(statuses)
        if store_ids := {report.store_id for report in reports} - {0}:
            self.is_created = len(store_ids) == 1 and store_ids <= {*self._store_ids}
            _require_one_store(statuses)
            leader = next((report for report in reports if report.leads), None)
            # On a slow disk, the first leader has yet to apply the entry with the members.
            if leader is None or not leader.members:
                raise self._not_served(statuses)
            if self.is_created:
                _require_joined(reports)
            return _require_listed_members(self._connection, leader, statuses)

        _require_all(statuses)
        first = min(report.node for report in reports)
        await self._request([next(it for it in statuses if it.report and it.report.node == first)])
        raise Unavailable("waiting for the election of a leader")

    async def _attempt_pbft(self, statuses: Sequence[ReplicaStatus]) -> None:
        """Send the request to each replica, because a PBFT replica believes no single peer."""
        reports = reports_in(statuses)
        stores = {report.node: report.store_id for report in reports if report.store_id}
        counts = Counter(stores.values())
        if self._store_ids and self._store_ids[-1] in counts:
            _require_all(statuses)
            _require_joined(reports)
            self.is_created = True
            return
        if any(3 * count >= len(statuses) for count in counts.values()):  # more than f
            if not _has_pbft_quorum(statuses):
                raise self._not_served(statuses)
            return
        if stores:
            raise Unavailable(
                f"only {', '.join(stores)} reported having a store; start the other replicas on "
                "their volumes, or run `quorate member replace` where the data is not wanted"
            )

        _require_all(statuses)
        if time.monotonic() >= self._resend_at:
            await self._request(statuses)
            self._resend_at = time.monotonic() + AGREEMENT_S
        raise Unavailable("waiting for the replicas to agree on the store")

    def _not_served(self, statuses: Sequence[ReplicaStatus]) -> Unavailable:
        """Return the error for a store that exists, but has no leader or no quorum."""
        # A replica that has a store knows its members, and so has the better explanation.
        reports = sorted(reports_in(statuses), key=lambda report: not report.store_id)
        causes = [report.problem for report in reports if report.problem][:1]
        missing = _describe_missing(statuses)
        if self.is_created:
            return Unavailable("; ".join(("waiting for the election of a leader", *missing)))

        owners = ", ".join(dict.fromkeys(report.node for report in reports if report.store_id))
        message = f"there is already a store on {owners}, but the cluster does not serve it"
        now = time.monotonic()
        self._leader_due_at = None if missing else self._leader_due_at or now + ELECTION_S
        is_overdue = self._leader_due_at is not None and now > self._leader_due_at
        return Unavailable("; ".join((message, *missing, *causes)), retryable=not is_overdue)

    async def _request(self, replicas: Sequence[ReplicaStatus]) -> None:
        """Ask these replicas to create a store with a new id."""
        # An id is never sent twice. Its store may have been created and used in the meantime, and
        # may have lost its volumes. A second store with that id would mix with the first one when
        # those volumes returned.
        self._store_ids.append(new_origin())
        for replica in replicas:
            was_in_doubt = self._is_in_doubt
            self._is_in_doubt = True
            response = await send_request(
                replica.endpoint,
                Bootstrap(self._store_ids[-1]),
                STATUS_TIMEOUT_S,
                pin=ClusterPin(self._connection),
                credentials=self._connection.credentials,
            )
            if isinstance(response, ErrorResponse):
                self._is_in_doubt = was_in_doubt
                raise response.error()


def _require_joined(reports: Sequence[Report]) -> None:
    """Raise Unavailable until each replica that responds votes in the new store."""
    # n1 and n2 can elect a leader before n3 has heard of the store. If the creation counted as
    # complete then, and n1 failed at once, the operator would find that a cluster of three had
    # not been ready for the failure of one replica.
    if joining := [it.node for it in reports if it.role is ReplicaRole.JOINING]:
        raise Unavailable(f"waiting for {', '.join(joining)} to join the store")


def _require_one_store(statuses: Sequence[ReplicaStatus]) -> None:
    """Raise an error if a replica belongs to another cluster, or has another store."""
    _raise_rejection(statuses)
    if problems := foreign_replicas.problems_in(reports_in(statuses)):
        raise UsageError(f"{'; '.join(problems)}; {foreign_replicas.REMEDY}")


def _require_listed_members(
    connection: ConnectionString, leader: Report, statuses: Sequence[ReplicaStatus]
) -> None:
    """Raise an error unless each address in the connection string is that of a member."""
    # A trial has left its store on host1, as the only member. Production then starts on three
    # hosts, with the same name and directory. All programs would work, and the operator would
    # believe that each write is on three disks, although the store is lost with host1.
    members = ", ".join(sorted(leader.members))
    outsiders = [it for it in statuses if it.report and it.report.node not in leader.members]
    addresses = set(map(client_address, leader.endpoints.values()))
    silent = [status for status in statuses if status.report is None]
    unknown = [status for status in silent if client_address(status.endpoint) not in addresses]
    # Behind NAT, an address that does not respond may be that of a member which is not listed.
    unlisted = leader.members.keys() - listed_members(connection, leader.endpoints, statuses).keys()
    if outsiders or len(unknown) > len(unlisted):
        others = ", ".join(status.endpoint for status in (*outsiders, *unknown))
        raise UsageError(
            f"there is already a store, whose members are {members}, and do not include {others}. "
            f"If that store is left from a trial, stop {members} and move the data away, or give "
            "the new cluster another name. To keep the store, run `quorate member add`, or correct "
            "the connection string"
        )
    if unknown:
        reasons = "; ".join(_describe_missing(unknown))
        raise Unavailable(f"there is already a store, whose members are {members}; {reasons}")


def _has_pbft_quorum(statuses: Sequence[ReplicaStatus]) -> bool:
    """Return whether enough PBFT replicas vote in the same store to serve it."""
    voting = [it for it in reports_in(statuses) if it.role is not ReplicaRole.JOINING]
    counts = Counter(report.store_id for report in voting if report.store_id)
    faults_max = (len(statuses) - 1) // 3
    return any(2 * count > len(statuses) + faults_max for count in counts.values())


def _raise_rejection(statuses: Sequence[ReplicaStatus]) -> None:
    for status in statuses:
        if status.error is not None and status.rejection:
            raise status.error


def _describe_missing(statuses: Sequence[ReplicaStatus]) -> list[str]:
    """Say why each replica without a report has none. Each reason names the address."""
    return list(dict.fromkeys(str(it.error) for it in statuses if it.report is None))


def _require_all(statuses: Sequence[ReplicaStatus]) -> None:
    """Raise an error unless all replicas have responded, and list the same members."""
    _raise_rejection(statuses)
    # Suppose that the list on host1 was cut down to host1 alone. Its replica would need nobody else
    # to create a store, and the operator would believe that each write is on three disks.
    reports = reports_in(statuses)
    if len(set(map(_members_of, reports))) > 1:
        lists = "; ".join(f"{report.node} has {_members_of(report)}" for report in reports)
        raise UsageError(f"all replicas must list the same members, but {lists}")
    # The replica that does not respond may be the only one whose volume is mounted.
    if missing := [status.endpoint for status in statuses if status.report is None]:
        reasons = _describe_missing(statuses)
        if reports and {report.node for report in reports} >= reports[0].endpoints.keys():
            reasons.append("all members have responded at other addresses, so check the address")
        raise Unavailable(f"waiting for {', '.join(missing)}: {'; '.join(reasons)}")


def _members_of(report: Report) -> str:
    return f"{report.cluster} ({', '.join(sorted(report.endpoints))})"
