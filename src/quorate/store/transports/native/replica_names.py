"""Finds the addresses at which a replica answers under another's name.

That happens if a host is started with the wrong TOML file. If its report were believed, it would
stand for the healthy replica of that name, and an operator would be advised to drop that one.
"""

from collections.abc import Sequence

from quorate.errors import UsageError
from quorate.store.api.status_report import ReplicaRole
from quorate.store.config.addresses import client_address
from quorate.store.transports.replica_status import ReplicaStatus


class WrongReplica(UsageError):
    """An address answers under the name of a replica that belongs elsewhere.

    Attributes:
        endpoint: That address.
        node: The name under which it answers.
        expected: The member that has this address; "" if the cluster does not know the address.
        twin: Another address that answers under the same name, if there is one.
    """

    def __init__(self, endpoint: str, node: str, expected: str = "", twin: str = "") -> None:
        super().__init__(endpoint, node, expected, twin)
        self.endpoint, self.node, self.expected, self.twin = endpoint, node, expected, twin

    def __str__(self) -> str:
        return f"{self.problem}; {self.remedy}"

    @property
    def problem(self) -> str:
        """What is wrong."""
        missing = self.expected and f"{self.expected} is not at its address. "
        both = self.twin and f", and so does {self.twin}: two hosts run the file of {self.node}"
        return f"{missing}{self.endpoint} answers as {self.node}{both}"

    @property
    def remedy(self) -> str:
        """What to do about it."""
        return (
            f"stop the replica at {self.endpoint}, and start it with the TOML file or QUORATE_NODE "
            f"of {self.expected or 'its own host'}. If it already has that, correct the address "
            "or, in a Byzantine cluster, treat that replica as faulty"
        )


def with_checked_names(statuses: Sequence[ReplicaStatus]) -> list[ReplicaStatus]:
    """Return a survey of trusted replicas, with WrongReplica in place of each misplaced report."""
    return [_checked(status, statuses) for status in statuses]


def _checked(status: ReplicaStatus, statuses: Sequence[ReplicaStatus]) -> ReplicaStatus:
    if (report := status.report) is None:
        return status
    cluster = {
        it.endpoint: it.report
        for it in statuses
        if it.report and it.report.cluster == report.cluster
    }
    members = max(cluster.values(), key=lambda it: (it.leads, it.applied)).endpoints
    names = {client_address(endpoint): node for node, endpoint in members.items() if endpoint}

    def credibility(endpoint: str) -> tuple[bool, bool, bool]:
        name = names.get(client_address(endpoint))
        return name == report.node, name is None, cluster[endpoint].role != ReplicaRole.JOINING

    # One replica may answer at several addresses that the cluster does not know, as behind NAT.
    real = max((at for at, it in cluster.items() if it.node == report.node), key=credibility)
    twin = real if cluster[real].started != report.started else ""
    expected = names.get(client_address(status.endpoint), "")
    if twin or expected not in ("", report.node):
        error = WrongReplica(status.endpoint, report.node, expected, twin)
        return ReplicaStatus(status.endpoint, error=error)
    return status
