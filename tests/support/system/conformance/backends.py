"""The kinds of service that a client can use, and how they differ."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum, auto

from support.servers.process import ProcessFault


class Feature(Enum):
    """A call that some back end refuses."""

    INFO = auto()
    SET_LIMITS = auto()
    DELETE_WITH_LIMIT = auto()
    VALUE_AT_LEAST = auto()


@dataclass(frozen=True)
class Differences:
    """All that a scenario may know about its back end.

    Attributes:
        unsupported: The calls that raise `Unsupported`.
        has_sessions: Whether a write is repeated safely when its answer is lost. If not, it raises
            `OutcomeUnknown` even if the service is back long before the timeout.
        may_revoke_leases: Whether a leader that resumes after a pause may revoke live leases. etcd
            does before version 3.4.31, and Debian 12 has an earlier one.
        range_keys: How many keys an atomic function can both read as a range and rewrite.
        too_many_keys: The size of a range that is too large for an atomic function.
    """

    unsupported: frozenset[Feature] = frozenset()
    has_sessions: bool = True
    may_revoke_leases: bool = False
    range_keys: int = 4_000
    too_many_keys: int = 10_001


ETCD = Differences(
    unsupported=frozenset(Feature),
    has_sessions=False,
    may_revoke_leases=True,
    range_keys=120,
    too_many_keys=130,
)
DIFFERENCES = {
    "folder": Differences(),
    "paxos": Differences(),
    "pbft": Differences(),
    "postgres": Differences(),
    "pgbouncer": Differences(),
    "etcd": ETCD,
    "grpc_proxy": ETCD,
    "nginx": ETCD,
}


@dataclass(frozen=True)
class Backend:
    """A running service.

    Attributes:
        where: The value of $QUORATE.
        differences: Its row of the table.
        find_leader: Returns the process id of the leader, the primary or the folder's server.
        interrupt: For a server that nothing replaces, causes a fault and also ends it.
    """

    where: str
    differences: Differences
    find_leader: Callable[[], int]
    interrupt: Callable[[ProcessFault], None] | None = None
