"""A copy that lags learns of a compaction, a deletion, a restore, a failover and a denial."""

import asyncio
import re
from functools import partial
from pathlib import Path

import pytest

from campaigns.objects.lagging import STORES, Action, Operator, add_user, check_event, scenario
from quorate import Client, LocalCluster
from support.servers.etcd import Etcd
from support.servers.postgres import ROLE, Postgres, dump, restore, role_url
from support.servers.process import ProcessFault
from support.simulator import simulate
from support.system.conformance.services import running
from support.waiting import HANG_S


def in_thread(function: object, *args: object) -> Action:
    return partial(asyncio.to_thread, function, *args)


def check_events(operator: Operator) -> None:
    for event in operator.events:
        asyncio.run(check_event(operator, event))


@pytest.mark.parametrize("name", STORES)
def test_on_simulated_hosts(name: str) -> None:
    simulate(partial(scenario, name=name), seeds=1)


def test_on_a_folder(tmp_path: Path) -> None:
    with running("folder", tmp_path / "store") as backend:
        kill = in_thread(lambda: ProcessFault.KILL.strike(backend.find_leader()))
        check_events(Operator(backend.where, backend.where, kill))


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_on_a_cluster(tmp_path: Path, protocol: str) -> None:
    with LocalCluster(tmp_path, port=0, protocol=protocol, secure=True) as cluster:
        root = cluster.connection_string
        token, deny = asyncio.run(add_user(root))
        crash = in_thread(lambda: cluster.crash(cluster.leader()))
        check_events(Operator(root, re.sub("//.*@", f"//{token}@", root), crash, deny=deny))


@pytest.mark.external
def test_on_postgresql() -> None:
    async def back_up() -> Action:
        return in_thread(restore, dump(database), database)

    with Postgres() as server:
        database = server.create_role_database()
        user = role_url(database)
        with Client(user, timeout=HANG_S) as client:
            client.put("owner", ROLE)  # creates the tables
        deny = in_thread(database.sql, f"REVOKE ALL ON SCHEMA quorate FROM {ROLE}")
        check_events(Operator(database.url(), user, in_thread(server.restart), back_up, deny))


@pytest.mark.external
def test_on_etcd() -> None:
    with Etcd(3, auth=True) as etcd:
        etcd.add_user("ada", "secret", "quorate/")
        restart = in_thread(lambda: etcd.leader().restart())
        deny = in_thread(etcd.ctl, "user", "revoke-role", "ada", "ada")
        check_events(Operator(etcd.url, etcd.url_for("ada:secret"), restart, deny=deny))
