"""What a client learns when it asks a replica for its status."""

import msgspec

from quorate.errors import QuorateError, UsageError
from quorate.store.api import status_report
from quorate.store.api.errors import (
    IncompatibleVersion,
    TlsError,
    Unauthenticated,
)


class ReplicaStatus(msgspec.Struct, frozen=True):
    """The status of one replica, or the reason why it is unknown.

    Attributes:
        endpoint: The replica's address.
        report: The replica's status, if it responded.
        error: Why the request failed, otherwise.
        via: The replica that relayed the request, if this one was not reached directly.
        ahead_s: How far the replica's clock is ahead of this host's.
        uncertainty_s: The maximum error of `ahead_s`.
        faults_max: How many Byzantine replicas the cluster tolerates.
    """

    endpoint: str
    report: status_report.Report | None = None
    error: QuorateError | None = None
    via: str = ""
    ahead_s: float = 0.0
    uncertainty_s: float = 0.0
    faults_max: int = 0

    @property
    def rejection(self) -> str:
        """The error message if the replica is up but the request was rejected; otherwise ""."""
        is_rejection = isinstance(
            self.error, UsageError | IncompatibleVersion | TlsError | Unauthenticated
        )
        return str(self.error) if is_rejection else ""
