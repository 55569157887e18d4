"""Brings a connection string, and the files that hold it, up to date with a cluster's members."""

import stat
from collections.abc import Mapping, Sequence
from pathlib import Path

from msgspec.structs import replace

from quorate._util.files import check_links, explain_os_errors, write_file
from quorate.errors import UsageError
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.config.addresses import client_address
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.location import read_connection_string
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.replica_status import ReplicaStatus


def listed_members(
    connection: ConnectionString, members: Mapping[str, str], statuses: Sequence[ReplicaStatus]
) -> dict[str, str]:
    """Return the endpoint under which a connection string lists each of `members`, if it does.

    That is the member's own address, or another one at which it has responded, as behind NAT.
    """
    node_at = {client_address(endpoint): node for node, endpoint in members.items()}
    for status in statuses:
        if status.report:
            node_at[client_address(status.endpoint)] = status.report.node
    nodes = {node_at.get(client_address(at), ""): at for at in connection.endpoints}
    return {node: endpoint for node, endpoint in nodes.items() if node in members}


class ConnectionUpdate:
    """Rewrites connection strings after a member was added or removed.

    Args:
        connection: The string with which the change was made.
        change: The change, which has been decided.
        statuses: A survey of the cluster after the change, with at least one report.

    Attributes:
        latest: The report of the replica that has applied the most.
    """

    def __init__(
        self, connection: ConnectionString, change: Reconfigure, statuses: Sequence[ReplicaStatus]
    ) -> None:
        self.latest = latest = max(reports_in(statuses), key=lambda report: report.applied)
        self._cluster = latest.cluster
        self._authorities = set(connection.credentials.ca)
        self._statuses = statuses
        self._members = dict(latest.endpoints)  # that replica may not have applied the change yet
        if change.action is MemberAction.ADD:
            self._members[change.node] = change.client
        else:
            self._members.pop(change.node, None)

    def applied_to(self, connection: ConnectionString) -> ConnectionString:
        """Return a connection string with the current members, and everything else unchanged."""
        endpoints = self._members | listed_members(connection, self._members, self._statuses)
        return replace(connection, endpoints=tuple(endpoints.values()))

    def save(self, file: Path) -> bool:
        """Update a file if it has an outdated string of this cluster. Returns whether it had.

        Raises:
            UsageError: If the file cannot be written.
        """
        stored = self.stored_in(file)
        if stored is None or (updated := self.applied_to(stored)) == stored:
            return False

        with explain_os_errors(f"cannot write {file}", "update its hosts yourself"):
            check_links(file)
            mode = stat.S_IMODE(file.stat().st_mode)
            write_file(file.resolve(), f"{updated.reveal()}\n".encode(), mode=mode)
        return True

    def stored_in(self, file: Path) -> ConnectionString | None:
        """Return the connection string in a file, if it is one of this cluster."""
        try:
            stored = read_connection_string(str(file))
        except UsageError:  # the file is not one of Quorate's, or belongs to another user
            return None
        return stored if stored is not None and self._names_this_cluster(stored) else None

    def _names_this_cluster(self, stored: ConnectionString) -> bool:
        # The clusters for staging and for production may have the same name. If only the name
        # were compared, a change in staging could point production's file at staging's hosts.
        surveyed = {client_address(status.endpoint) for status in self._statuses}
        shares_address = not surveyed.isdisjoint(map(client_address, stored.endpoints))
        shares_authority = not self._authorities.isdisjoint(stored.credentials.ca)
        return stored.cluster in ("", self._cluster) and (shares_address or shares_authority)
