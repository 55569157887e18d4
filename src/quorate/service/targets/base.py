"""The interface that every kind of store implements."""

from __future__ import annotations

import math
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from pathlib import Path
from types import MappingProxyType
from typing import TYPE_CHECKING

import msgspec

from quorate._util.progress import OnProgress, no_progress
from quorate.service.api.errors import StoreRetired, Unsupported
from quorate.service.client.health.problems import HealthReason
from quorate.service.client.rpc.admin import ReplicaStatus
from quorate.service.client.rpc.transport import ClientTransport
from quorate.service.config import Members
from quorate.service.connection_string import ConnectionString
from quorate.service.location import Where

if TYPE_CHECKING:
    from quorate.service.admin.backup_file import BackupInfo
    from quorate.service.admin.doctor.findings import Examination


class StatusTable(msgspec.Struct, frozen=True):
    """The status of a store, as `quorate status` shows it.

    Attributes:
        headings: The names of the columns.
        rows: One row for each server.
        details: The full status of each server by endpoint, or None if it did not respond.
        warnings: Problems to print after the table.
        is_available: Whether the store can serve requests.
    """

    headings: Sequence[str]
    rows: Sequence[Sequence[str]]
    details: Mapping[str, object]
    warnings: Sequence[str]
    is_available: bool


class StoreTarget(ABC):
    """One store, and the operations whose implementation depends on its kind.

    Creating a target reads local files, but opens no connection. A kind must implement the
    abstract methods; the administrative ones raise Unsupported unless it overrides them.

    Attributes:
        name: Identifies the store in messages and within this process. It contains no secret.
        endpoints: The addresses of the servers, or the path of a folder.
        has_sessions: Whether a client can find out if a write that timed out took effect, and
            prevent it from taking effect later. Two-phase commit depends on this.
        has_queue_watches: Whether the store tells a waiter when it has reached the head of a lock's
            queue: see `messages.QueueWatch`. If not, the waiter reads the queue after each wake-up.
        renewal_validity_s: The holder of a lock treats a longer TTL as this one, because the store
            may lose its lease and grant the lock again after this time. Known once connected.
        aligns_renewals: Whether a process renews its leases at common times, so that they share
            one request. That pays where each request is a transaction in a database.
        remedies: Advice for health problems, where that for Quorate's own replicas would be wrong.
        has_replicas: Whether `replicas` works. If not, the dashboard shows the rows of `status`.
    """

    name: str
    endpoints: tuple[str, ...]
    has_sessions = True
    has_queue_watches = True
    renewal_validity_s = math.inf
    aligns_renewals = False
    remedies: Mapping[HealthReason, str] = MappingProxyType({})
    has_replicas = False

    # For clients.

    @abstractmethod
    def location(self) -> Where | Members:
        """Return a picklable value with which a process in any directory reaches this store."""

    @abstractmethod
    def transport(self) -> ClientTransport:
        """Create a transport for the running event loop."""

    def check_client(self) -> None:  # noqa: B027 (most kinds have nothing to check)
        """Raise an error now if no client could work, for example because a library is missing."""

    async def clocks(self, timeout_s: float) -> list[float]:
        """Return the wall-clock time of each server that reports it, in seconds since 1970."""
        return []

    # For commands.

    def exists(self, *, may_create: bool = False) -> bool:
        """Return False if the store is known not to exist. This blocks, and creates nothing.

        With `may_create`, a place in which a client would create a store also counts.
        """
        return True

    def explain_absence(self, given: str) -> str:
        """Return the error message for a missing store. `given` is what the user wrote."""
        return f"no store found at {self.name}"

    def unavailable_hint(self) -> str:
        """Return what the user should check if the store is unavailable, or ""."""
        return f"is a cluster up at {','.join(self.endpoints)}?"

    def title(self, cluster: str) -> str:
        """Return the dashboard's heading, given the cluster name that the replicas report."""
        return cluster

    @abstractmethod
    async def status(self) -> StatusTable:
        """Query the status of each server."""

    async def check_retired(self) -> StoreRetired | None:
        """Return the error with which the store rejects reads, if a read shows that it is retired.

        A kind whose `status` and `examine` see the store's state directly need not implement this.
        """
        return None

    def connection_string(self) -> ConnectionString:
        """Return the endpoints, name and credentials of Quorate's own replicas."""
        raise self._unsupported("this command")

    def check_dashboard(self) -> None:
        """Raise Unsupported unless the dashboard can show this store."""
        self.connection_string()

    def check_reconfigurable(self) -> None:
        """Raise Unsupported unless `quorate member` can change the members."""
        raise self._unsupported("changing the members")

    async def start(self, timeout_s: float) -> None:  # noqa: B027 (most kinds run on their own)
        """Start the store's server, if it is one that runs on demand. Raises RequestFailed."""

    async def replicas(self) -> list[ReplicaStatus]:
        """Query the status of the known replicas, and of all others that those report."""
        raise self._unsupported("querying replicas")

    async def examine(self) -> Examination:
        """Return the problems of the store."""
        raise self._unsupported("`quorate doctor`")

    async def backup(
        self, file: Path, timeout_s: float, *, on_progress: OnProgress = no_progress
    ) -> BackupInfo:
        """Save the store at one revision, which includes every write acknowledged before the call.

        Args:
            file: Where to write the backup. The file appears only when it is complete.
            timeout_s: How long to keep starting new attempts. An attempt that makes progress may
                take longer.
            on_progress: Called with the amount saved. Each attempt starts again at 0.

        Raises:
            RequestFailed: If no attempt received a complete snapshot.
            UsageError: If a folder has lost its data, or the file cannot be written.
        """
        raise self._unsupported("`quorate backup`")

    async def restore(self, file: Path, *, on_progress: OnProgress = no_progress) -> BackupInfo:
        """Create this store from a backup, if it is named by a URL. Folders and clusters are
        created from files instead; see `admin.restore`."""
        raise Unsupported(
            f"cannot restore into {self.name}; pass a new folder or a postgresql:// URL"
        )

    async def retire(self, timeout_s: float) -> None:
        """Make the store reject everything but backups, for good. See `admin.retirement`."""
        raise self._unsupported("`quorate backup`")

    def _unsupported(self, action: str) -> Unsupported:
        return Unsupported(
            f"{action} requires a Quorate cluster or folder, got {self.name}; "
            "manage that store with its own tools"
        )
