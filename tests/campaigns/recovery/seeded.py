"""The lasting faults on simulated hosts.

One replica stands for a folder, the model for PostgreSQL, and Quorate's own etcd API for etcd. The
model has neither libpq's sessions nor the SQL, so only `live` covers those.
"""

import asyncio
import contextlib
import itertools
from typing import Any

from campaigns.postgres.seeded import database, fail_over
from campaigns.recovery.fleet import run_victims
from campaigns.recovery.workload import (
    CALLERS,
    FLUSH_S,
    PROGRAMS,
    ROUND_TRIP_S,
    LastingFault,
    Recovery,
    Workload,
)
from support.simulator import World, start_service
from support.system import simulated, simulated_pbft

SERVERS = {
    "folder": ("n1",),
    "postgres": ("db",),
    "paxos": simulated.NAMES,
    "pbft": simulated_pbft.NAMES,
    "etcd": simulated.NAMES,
}


def _start_replicas(world: World, store: str) -> Any:
    if store == "pbft":
        return simulated_pbft.SimulatedCluster(world).members
    endpoints = start_service(world, SERVERS[store], etcd=store == "etcd")
    of_etcd = ",".join(f"{name}:{simulated.ETCD_PORT}" for name in SERVERS[store])
    return f"etcd://{of_etcd}" if store == "etcd" else endpoints


async def recovers(
    world: World, store: str, fault: LastingFault, lasts_s: float = 60.0
) -> Recovery:
    """A scenario that raises Violated unless work resumes in time."""
    servers = SERVERS[store]
    is_postgres = store == "postgres"
    workload = Workload(store, fault, lambda: world.now)

    async def strike() -> None:
        await asyncio.sleep(world.draw.uniform(0, 1))
        for link in itertools.starmap(world.link, itertools.product(PROGRAMS, servers)):
            if fault is LastingFault.LATENCY:
                link.delay(ROUND_TRIP_S / 2, ROUND_TRIP_S / 2)
            elif not fault.only_delays:
                link.drop_connections()
        if fault is LastingFault.NEW_SERVER and model is not None:
            fail_over(world, model, model.tables.backup())
        elif fault is LastingFault.NEW_SERVER:
            host = world.host(world.draw.choice(servers))
            host.lose_power()
            host.restart()
        elif fault is LastingFault.SLOW_FLUSHES and model is not None:
            model.flush_s = FLUSH_S
            # A real server's first slow commit may outlast the client's limit for silence.
            for name in CALLERS:
                await asyncio.sleep(world.draw.uniform(0, 2 * FLUSH_S))
                world.link(name, "db").reset_connections()
        elif fault is LastingFault.SLOW_FLUSHES:
            shortest_s = world.draw.choice((0.0, FLUSH_S / 2, FLUSH_S))
            for name in servers:
                world.host(name).disk.slow(shortest_s, FLUSH_S)

    with contextlib.ExitStack() as stack:
        model = stack.enter_context(database(world)) if is_postgres else None
        if store == "etcd":
            stack.enter_context(simulated.reserving_nothing())
        where = "postgresql://db/shop" if is_postgres else _start_replicas(world, store)
        for name in PROGRAMS:
            world.host(name).run(workload.run, name, where)
        if fault is LastingFault.DEAD_WORKERS:
            world.host("victims").run(run_victims, where)
            recovery = await workload.measure_takeover(where, world.host("victims").crash)
        else:
            recovery = await workload.measure(strike, lasts_s)
    recovery.check(store, fault)
    return recovery
