"""The interface that every kind of store implements."""

import enum
import math
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from types import MappingProxyType
from typing import NamedTuple

from quorate.store.api.errors import Unsupported
from quorate.store.api.items import Item
from quorate.store.api.published_revision import StoreRevision
from quorate.store.api.results import LOW_SPACE_SHARE, Space
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Members
from quorate.store.config.location import Where
from quorate.store.health.problems import HealthReason
from quorate.store.transports.replica_status import ReplicaStatus
from quorate.store.transports.transport import ClientTransport


class StoreAccess(enum.Enum):
    """What a client may write in order to serve reads, where no server keeps the store up to date.

    A command may be pointed at a copy of a database, such as a logical subscriber. If the command
    took that copy over as a program does, the next replicated row would conflict with its own.
    """

    FULL = enum.auto()
    """For programs: records a failover, and the expiry of leases."""
    WATCH = enum.auto()
    """Leaves a copy alone until the client's first write, and otherwise records expiries."""
    INSPECT = enum.auto()
    """Records nothing. The client must not write."""


class Failover(NamedTuple):
    """A crash, a failover or a restore of the database, whose effects are not over yet.

    Attributes:
        is_pending: Whether no program has used the store since, so no grace period has begun.
            Until then, a clean restart looks the same.
        grace_left_s: The seconds for which the store still grants no new lock.
        is_renewed: Returns whether the lease with an id has been granted or renewed since.
    """

    is_pending: bool
    grace_left_s: float
    is_renewed: Callable[[int], bool]


class KeyUsages(NamedTuple):
    """Two shares of a quota; `recipes.objects.maintenance.key_limits` says how they are used."""

    short: float
    exhausted: float


class StoreTarget(ABC):
    """One store, and the operations whose implementation depends on its kind.

    Creating a target reads local files, but opens no connection. A kind must implement the
    abstract methods. Its status, diagnosis and backups are in `admin.store_admin`.

    Attributes:
        name: Identifies the store in messages and within this process. It contains no secret.
        endpoints: The addresses of the servers, or the path of a folder.
        has_sessions: Whether a client can find out if a write that timed out took effect, and
            prevent it from taking effect later. Two-phase commit depends on this.
        has_queue_watches: Whether the store tells a waiter when it has reached the head of a lock's
            queue: see `messages.QueueWatch`. If not, the waiter reads the queue after each wake-up.
        watches_report_id: Whether a watch reports the present id of the store. If not, it reports
            the id that the client has last seen.
        has_slow_renewals: Whether the renewal of a lease takes several requests in a row. It then
            gets the time that the lease has left, if that is more than the client's timeout.
        meters_keys: Whether the store knows the size of a range of keys, and says in the result of
            a write when space is low. If not, it only tells its total usage when it is asked.
        low_space_share: Above this share of its quota, clients reclaim space.
        usable_share: The share of its quota below which the store counts space as free.
        key_usages: The shares of its quota at which the room for idempotency keys ends.
        renewal_validity_s: The holder of a lock treats a longer TTL as this one, because the store
            may lose its lease and grant the lock again after this time. Known once connected.
        complete_ids: The former ids of the store under which it has certainly lost no write. Known
            once connected.
        restart_ids: The ids that clean restarts have given the store. Known once connected.
        job_records_max: How many records of its runs each job keeps.
        remedies: Advice for health problems, where that for Quorate's own replicas would be wrong.
        has_replicas: Whether `replicas` works. If not, the dashboard shows the status table.
    """

    name: str
    endpoints: tuple[str, ...]
    has_sessions = True
    has_queue_watches = True
    watches_report_id = True
    has_slow_renewals = False
    meters_keys = True
    low_space_share = LOW_SPACE_SHARE
    usable_share = 1.0
    key_usages = KeyUsages(short=0.75, exhausted=0.9)
    renewal_validity_s = math.inf
    complete_ids: frozenset[int] = frozenset()
    restart_ids: frozenset[int] = frozenset()
    job_records_max = 100
    remedies: Mapping[HealthReason, str] = MappingProxyType({})
    has_replicas = False

    @property
    def address(self) -> str:
        """Where the store is, whatever the credentials and the order of the endpoints are."""
        return ",".join(sorted(self.endpoints))

    # For clients.

    @abstractmethod
    def location(self) -> Where | Members:
        """Return a picklable value with which a process in any directory reaches this store."""

    @abstractmethod
    def transport(self) -> ClientTransport:
        """Create a transport for the running event loop."""

    def check_client(self) -> None:  # noqa: B027 (most kinds have nothing to check)
        """Raise an error now if no client could work, for example because a library is missing."""

    def attach(self) -> None:  # noqa: B027 (most kinds run on their own)
        """Keep this machine's replica running, if programs start the replicas of this store."""

    def detach(self) -> None:  # noqa: B027
        """Undo `attach`, because the client has been closed."""

    def token_warning(self) -> str:
        """Return when the client's token expires, in words, if that is soon; otherwise ""."""
        return ""

    def quota_bytes_of(self, space: Space) -> float:
        """Estimate the quota that limits a user. The store tells a user only its room."""
        free_share = self.usable_share - space.used_share
        return space.free_bytes / free_share if free_share else space.size_bytes

    def published_revision(self) -> StoreRevision | None:
        """Return the store's revision, if it is known without a request. Any thread may ask."""
        return None

    async def clocks(self, timeout_s: float) -> list[float]:
        """Return the wall-clock time of each server that reports it, in seconds since 1970."""
        return []

    async def agreed_clocks(self, timeout_s: float) -> list[float]:
        """Like `clocks`, but ask all known replicas, and wait only until a quorum of them agree."""
        return await self.clocks(timeout_s)

    def known_time(self) -> float | None:
        """Return the time by which idempotency keys age, if it is known without a request."""
        return None

    def failover(self) -> Failover | None:
        """Return what the latest read has shown of a failover that still affects locks."""
        return None

    # For commands.

    def with_access(self, given: Where, access: StoreAccess) -> Where:
        """Return the endpoints for a client with this access. `given` is what the user wrote."""
        return given

    def exists(self, *, may_create: bool = False) -> bool:
        """Return False if the store is known not to exist. This blocks, and creates nothing.

        With `may_create`, a place in which a client would create a store also counts.
        """
        return True

    def predates_id(self, item: Item, store_id: int) -> bool:
        """Return whether a key with a lease of its own was created before the store got this id."""
        return item.lease < store_id  # the leases of each id are numbered from that id

    def explain_absence(self, given: str) -> str:
        """Return the error message for a missing store. `given` is what the user wrote."""
        return f"no store found at {self.name}"

    def unavailable_hint(self) -> str:
        """Return what the user should check if the store is unavailable, or ""."""
        return f"is a cluster up at {','.join(self.endpoints)}?"

    def title(self, cluster: str) -> str:
        """Return the dashboard's heading, given the cluster name that the replicas report."""
        return cluster

    def connection_string(self) -> ConnectionString:
        """Return the endpoints, name and credentials of Quorate's own replicas."""
        raise self.unsupported("this command")

    def check_dashboard(self) -> None:  # noqa: B027 (most kinds can be shown)
        """Raise Unsupported unless the dashboard can show this store."""

    def check_reconfigurable(self) -> None:
        """Raise Unsupported unless `quorate member` can change the members."""
        raise self.unsupported("changing the members")

    async def start(self, timeout_s: float) -> None:  # noqa: B027 (most kinds run on their own)
        """Start the store's server, if it is one that runs on demand. Raises RequestFailed."""

    async def replicas(self) -> list[ReplicaStatus]:
        """Query the status of the known replicas, and of all others that those report."""
        raise self.unsupported("querying replicas")

    def unsupported(self, action: str) -> Unsupported:
        """Return the error for an action that this kind of store does not have."""
        return Unsupported(
            f"{action} requires a Quorate cluster or folder, got {self.name}; "
            "manage that store with its own tools"
        )
