"""The configuration of PBFT that the Quorate service runs.

The service and the worlds `shipped` and `shipped_small` all build their replicas here, so what is
simulated and checked cannot drift apart from what is deployed.
"""

from quorate.kernel import Map, NodeId
from quorate.protocols.byzantine.pbft.clock import Clock
from quorate.protocols.byzantine.pbft.messages import Group, ViewStart, quorums
from quorate.protocols.byzantine.pbft.replica import TimedReplica
from quorate.protocols.byzantine.pbft.state import NULL, Snapshot, digest

TIMEOUT_DELAYS = 2
"""The initial view timeout, as a multiple of the maximum message delay."""


def shipped_group(
    names: tuple[NodeId, ...],
    clock: Clock,
    *,
    signed: bool,
    reads: bool,
    interval: int,
    window: int,
) -> Group:
    """Return the PBFT configuration for a Quorate cluster. `Group` describes the arguments.

    Raises:
        UsageError: If there are fewer than four replicas.
    """
    strong, weak = quorums(names)
    return Group(
        strong,
        weak,
        signed=signed,
        interval=interval,
        window=window,
        views_max=0,
        resends=True,
        served=True,
        reads=reads,
        timeout_ms=TIMEOUT_DELAYS * clock.delay_ms,
        clock=clock,
    )


def shipped_replica(
    name: NodeId, group: Group, first_state: bytes = NULL, role: type[TimedReplica] = TimedReplica
) -> TimedReplica:
    """Return a replica in its initial state.

    Args:
        name: The replica's name.
        group: The result of `shipped_group`.
        first_state: The digest of the host's initial state, if that is not empty.
        role: The class of the replica.
    """
    first = Snapshot(service=first_state)
    return role(name, group, view_start=ViewStart(0, digest(first)), checkpoints=Map({0: first}))
