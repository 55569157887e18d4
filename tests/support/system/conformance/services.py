"""Starts the real service of each kind."""

import contextlib
import shutil
import time
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from campaigns.counting import server_of
from quorate import Client, LocalCluster
from support.servers.etcd import Etcd
from support.servers.etcd_proxies import GrpcProxy, Nginx
from support.servers.footprint import bounded_footprint
from support.servers.pgbouncer import PgBouncer
from support.servers.postgres import Postgres, role_url
from support.servers.process import ProcessFault
from support.system.conformance.backends import DIFFERENCES, Backend
from support.waiting import HANG_S

PROCESSES_MAX = 10
"""How many processes the scenarios run at the same time."""

PAUSES_S = {ProcessFault.PAUSE: 12.0, ProcessFault.BLINK: 1.0}
"""How long a database is paused. Clients abandon their connections during the longer pause."""
ETCD_PROXIES = {"grpc_proxy": GrpcProxy, "nginx": Nginx}


@contextlib.contextmanager
def running(name: str, directory: Path) -> Iterator[Backend]:
    """Run a new service of one of the kinds in `DIFFERENCES`."""
    differences = DIFFERENCES[name]
    if name == "folder":
        try:
            yield Backend(str(directory), differences, lambda: server_of(directory))
        finally:
            shutil.rmtree(directory, ignore_errors=True)  # which ends its server
    elif name in ("postgres", "pgbouncer"):
        with contextlib.ExitStack() as stack:
            server = stack.enter_context(Postgres(max_connections=200))
            entrance = stack.enter_context(PgBouncer(server)) if name == "pgbouncer" else server
            stack.enter_context(bounded_footprint(server, processes=PROCESSES_MAX))
            url = role_url(server.create_role_database(), entrance.port)
            # The grace period also limits how long a holder relies on one renewal. With the
            # default, a lock whose ttl is HANG_S may be lost in an outage of only 11.3 s.
            url += f"?failover_grace={HANG_S}"
            yield Backend(url, differences, lambda: server.pid, partial(_interrupt, server, url))
    elif name == "etcd":
        with Etcd(3) as etcd:
            yield Backend(etcd.url, differences, lambda: etcd.leader().pid)
    elif name in ETCD_PROXIES:
        with Etcd(3) as etcd, ETCD_PROXIES[name](etcd) as proxy:
            yield Backend(proxy.url, differences, lambda: etcd.leader().pid)
    else:
        protocol = "pbft" if name == "pbft" else "multi_paxos"
        with LocalCluster(directory, port=0, protocol=protocol) as cluster:
            where = str(cluster.cluster_file) if name == "pbft" else cluster.connection_string
            yield Backend(where, differences, lambda: cluster.processes[cluster.leader()].pid)


def _interrupt(server: Postgres, url: str, fault: ProcessFault) -> None:
    if fault is ProcessFault.KILL:
        # A start after a kill is a failover; see `campaigns.postgres.life`. These two are not.
        server.restart_cleanly()
        with Client(url, timeout=HANG_S) as client:
            client.info()  # the crash would hide that the restart was clean
        server.crash_in_place()
    else:
        server.pause()
        time.sleep(PAUSES_S[fault])
        server.resume()
