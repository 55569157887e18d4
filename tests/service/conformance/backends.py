"""The four kinds of service that a client can use, how they differ, and how their leaders fail."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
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


class Fault(Enum):
    """What happens to the leader while the scenarios are at work."""

    NONE = "calm"
    KILL = "killed"
    PAUSE = "paused"
    """It stays silent, with its connections open, until all scenarios have ended."""
    BLINK = "woken"
    """It is paused until it has been replaced, and then goes on in the belief that it leads."""

    def strike(self, pid: int) -> None:
        """Begin the fault."""
        assert pid > 0
        os.kill(pid, signal.SIGKILL if self is Fault.KILL else signal.SIGSTOP)

    def end(self, pid: int) -> None:
        """Let a paused process continue. A folder's server may have been killed for its silence."""
        if self is not Fault.KILL:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGCONT)
