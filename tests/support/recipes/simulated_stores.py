"""Each kind of store on simulated hosts, for tests of replicated objects."""

import contextlib
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple
from unittest import mock

from campaigns.postgres.seeded import URL, database
from quorate.server.etcd import kv_commands
from quorate.store.state.leases import Leases
from quorate.store.transports.postgres.snapshots import KEPT_LOG_MS
from support.simulator import World, start_service
from support.system.simulated_pbft import NAMES, SimulatedCluster

PACING_STORES = ("one replica", "paxos", "pbft", "postgres")
ETCD_API = "etcd's API"


class SimulatedStore(NamedTuple):
    """A running store.

    Attributes:
        where: What a program passes to its client.
        admin: The same for a client that needs all of Quorate's own requests.
        hosts: The hosts of the store.
        server: The `ModelServer` or the `SimulatedCluster`, if the store has one.
    """

    where: Any
    admin: Any
    hosts: Sequence[str]
    server: Any = None


@contextlib.contextmanager
def standing_in_for_etcd() -> Iterator[None]:
    """Let replicas behave like etcd, which reserves no keys and no leases."""
    with (
        mock.patch.multiple(kv_commands, _RESERVED_START=b"~a", _RESERVED_END=b"~b"),
        mock.patch.object(Leases, "is_reserved", return_value=False),
    ):
        yield


@contextlib.contextmanager
def simulated_store(world: World, name: str, **pbft_options: Any) -> Iterator[SimulatedStore]:
    """Start one of PACING_STORES, or ETCD_API."""
    if name == "postgres":
        with database(world, slots=40, kept_ms=KEPT_LOG_MS) as server:
            yield SimulatedStore(URL, URL, ["db"], server)
    elif name == "pbft":
        cluster = SimulatedCluster(world, **pbft_options)
        where = cluster.connection() if cluster.root_token else cluster.members
        yield SimulatedStore(where, where, NAMES, cluster)
    else:
        hosts = NAMES[: 3 if name == "paxos" else 1]
        endpoints = start_service(world, hosts, etcd=name == ETCD_API)
        with standing_in_for_etcd() if name == ETCD_API else contextlib.nullcontext():
            yield SimulatedStore(
                "etcd://n1:7301" if name == ETCD_API else endpoints, endpoints, hosts
            )
