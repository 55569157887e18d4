"""The four kinds of service that a client can use, and how they differ."""

from __future__ import annotations

import contextlib
import shutil
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from enum import Enum, auto
from pathlib import Path

from quorate import LocalCluster
from servers.etcd import Etcd
from service.counting import server_of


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
    """

    unsupported: frozenset[Feature] = frozenset()
    has_sessions: bool = True


DIFFERENCES = {
    "folder": Differences(),
    "paxos": Differences(),
    "pbft": Differences(),
    "etcd": Differences(unsupported=frozenset(Feature), has_sessions=False),
}


@dataclass(frozen=True)
class Backend:
    """A running service.

    Attributes:
        where: The value of $QUORATE.
        differences: Its row of the table.
        find_leader: Returns the process id of the leader, the primary or the folder's server.
    """

    where: str
    differences: Differences
    find_leader: Callable[[], int]


@contextlib.contextmanager
def running(name: str, directory: Path) -> Iterator[Backend]:
    """Run a new service of one of the kinds in `DIFFERENCES`."""
    differences = DIFFERENCES[name]
    if name == "folder":
        try:
            yield Backend(str(directory), differences, lambda: server_of(directory))
        finally:
            shutil.rmtree(directory, ignore_errors=True)  # which ends its server
    elif name == "etcd":
        with Etcd(3) as etcd:
            yield Backend(etcd.url, differences, lambda: etcd.leader().pid)
    else:
        protocol = "pbft" if name == "pbft" else "multi_paxos"
        with LocalCluster(directory, port=0, protocol=protocol) as cluster:
            where = str(cluster.cluster_file) if name == "pbft" else cluster.connection_string
            yield Backend(where, differences, lambda: cluster.processes[cluster.leader()].pid)
