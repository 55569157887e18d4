"""Run the replicated service on simulated hosts, to test programs that use it."""

import os
import sys
from collections.abc import Sequence
from functools import partial

import msgspec

from quorate.errors import ProtocolBug, QuorateError
from quorate.server.main import serve
from quorate.store.config.files import Etcd, Limits, Members, Replica
from support.simulator.host import Host
from support.simulator.world import World
from support.system.bootstrap import bootstrap_once

MEMORY_BYTES = 64 << 30
"""The memory size of a simulated replica. It is fixed, so that runs are equal on all machines."""
RESTART_S = 1.0


def start_service(
    world: World,
    names: Sequence[str] = ("n1", "n2", "n3"),
    *,
    cluster: str = "simulated",
    etcd: bool = False,
    check_invariants: bool = True,
) -> list[str]:
    """Run a Quorate cluster on simulated hosts. A replica that exits is restarted after a second.

    $QUORATE is set to the endpoints until the run ends, so `AsyncClient()` finds the cluster.

    Args:
        world: The world of the scenario.
        names: The hosts, one for each replica.
        cluster: The name of the cluster, which must be unique within the world.
        etcd: Whether the replicas also serve etcd's API, on port 7301.
        check_invariants: Whether replicas check their whole store, which is slow with many keys.

    Returns:
        The endpoints for clients: port 7001 of each host.

    Example:
        >>> from quorate import AsyncClient
        >>> from support.simulator import World, run_seed, start_service
        >>> async def scenario(world: World) -> bytes:
        ...     start_service(world)
        ...     async with AsyncClient() as client:
        ...         await client.put("colour", "green")
        ...         world.host("n1").crash()
        ...         return (await client.get("colour")).value
        >>> run_seed(scenario, 0).result
        b'green'
    """
    replicas = {name: Replica(f"{name}:7101", f"{name}:7001") for name in names}
    members = Members(cluster=cluster, replicas=replicas)
    for name in names:
        host = world.host(name)
        host.restart_s = RESTART_S
        host.run(run_replica, host, members, etcd, check_invariants)

    endpoints = list(members.clients().values())
    os.environ["QUORATE"] = ",".join(endpoints)
    return endpoints


async def run_replica(
    host: Host, members: Members, etcd: bool = False, check_invariants: bool = True
) -> None:
    """Run a replica, which exits when it cannot continue, as `quorate serve` does."""
    config = members.of(host.name, "a secret of all replicas")
    limits = Limits(memory_bytes=MEMORY_BYTES)
    config = msgspec.structs.replace(config, directory=str(host.directory / "data"), limits=limits)
    if etcd:
        config = msgspec.structs.replace(config, etcd=Etcd())
    try:
        await serve(config, ready=partial(bootstrap_once, host), check_invariants=check_invariants)
    except ProtocolBug:
        raise  # fail the run: a restart would hide the violated invariant
    except QuorateError as error:
        sys.exit(str(error))
