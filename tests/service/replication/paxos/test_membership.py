"""Operators' commands change the members of a live cluster under load."""

from __future__ import annotations

import asyncio
import contextlib
import re
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from benchmarks.speed.recorded_user import User
from quorate import InvalidArgument, OutcomeUnknown
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.cli.service.failures import UNAVAILABLE
from quorate.protocols.paxos import reconfigurable_paxos
from quorate.protocols.paxos.reconfigurable_paxos import Member, value_of
from quorate.service.admin.local_cluster import LocalCluster
from quorate.service.api.messages import MemberAction, Reconfigure, Report
from quorate.service.client.async_client import AsyncClient
from quorate.service.config.files import Replica, load_config
from quorate.service.replication.operator_events import OperatorEvents
from quorate.service.replication.paxos.membership import Membership
from quorate.service.transports.native.admin import status
from quorate.workbench.history import KeyValue, Operation, Recorder, check_history, report
from support.servers.ports import free_port
from support.service.fakes import config_of, fake_node
from support.service.reports import reported

USERS = 4
pytestmark = pytest.mark.slow


async def until(cluster: LocalCluster, node: str, holds: Callable[[Report], bool]) -> None:
    """Wait until the status of a replica satisfies `holds`."""
    await reported(place(cluster, node).client, holds)


def place(cluster: LocalCluster, node: str) -> Replica:
    return next(each.replicas[node] for each in cluster.configs if each.node == node)


async def member(cluster: LocalCluster, action: str, *words: str) -> None:
    where = ("--endpoints", ",".join(cluster.endpoints))
    assert await asyncio.to_thread(quorate, ["member", action, *words, *where]) == 0


async def replace_everybody(cluster: LocalCluster, port: int) -> None:
    """Replace n1 and n2 by n4 and n5, and give n3 an empty disk.

    The file from which that of n5 is made does not list n4, which leads at that time.
    """
    for number, node in enumerate(("n4", "n5")):
        there = (
            "--peer",
            f"127.0.0.1:{port + 100 + number}",
            "--client",
            f"127.0.0.1:{port + number}",
        )
        await member(cluster, "add", node, *there, "--like", str(cluster.directory / "n3.toml"))
        cluster.configs.append(load_config(cluster.directory / f"{node}.toml"))
        assert cluster.configs[-1].replicas.keys() == {"n1", "n2", "n3", "n4", node}
        await asyncio.to_thread(cluster.start, wait=False)
        await until(cluster, node, lambda it, node=node: it.members.get(node) == "voter")  # type: ignore[misc]
        await member(cluster, "lead", "n4")
        await until(cluster, "n4", lambda it: it.leads)
    cluster.crash("n3")
    shutil.rmtree(cluster.directory / "n3")
    assert (
        await asyncio.to_thread(
            quorate, ["member", "replace", "n3", "--dir", str(cluster.directory)]
        )
        == 0
    )
    await asyncio.to_thread(cluster.start, wait=False)
    await until(cluster, "n3", lambda it: it.role == "follower" and it.members["n3"] == "voter")
    for node in ("n1", "n2"):
        await member(cluster, "remove", node)
        cluster.crash(node)


async def run(cluster: LocalCluster, port: int) -> tuple[Operation, ...]:
    """What users see meanwhile. The early ones know only the first three addresses, and another
    joins later.

    Every change has its own revision, so users would notice a lost write as a gap.
    """
    recorder, ended = Recorder(), asyncio.Event()
    async with contextlib.AsyncExitStack() as stack, asyncio.TaskGroup() as tasks:
        for number in range(USERS):
            client = await stack.enter_async_context(AsyncClient(cluster.endpoints, timeout=10))
            tasks.create_task(User(number, client, recorder).work(ended))
        try:
            await replace_everybody(cluster, port)
        finally:
            ended.set()
    async with AsyncClient([place(cluster, "n3").client]) as client:
        late = User(USERS, client, recorder)
        while late.done < 20:
            await late.act()
    members = (await status(place(cluster, "n3").client)).members
    assert members == dict.fromkeys(("n3", "n4", "n5"), "voter")
    return recorder.operations()


def test_every_member_is_replaced_under_load_and_nothing_is_lost(tmp_path: Path) -> None:
    port = free_port(5)
    with LocalCluster(tmp_path / "data", 3, port) as cluster:
        history = asyncio.run(run(cluster, port + 3))
    outcome = check_history(history, KeyValue())
    assert outcome.verdict == "holds", report(outcome)
    assert outcome.operations > 100


def test_a_member_that_has_moved_is_found_at_its_new_address(tmp_path: Path) -> None:
    port = free_port(4)
    with LocalCluster(tmp_path, 3, port) as cluster:
        there = ("--endpoints", ",".join(cluster.endpoints))
        cluster.crash("n2")
        new = ("--peer", f"127.0.0.1:{port + 103}", "--client", f"127.0.0.1:{port + 3}")
        assert quorate(["member", "remove", "n2", *there]) == 0
        assert (
            quorate(
                ["member", "add", "n2", *new, "--like", str(cluster.directory / "n1.toml"), *there]
            )
            == 0
        )
        cluster.configs[1] = load_config(cluster.directory / "n2.toml")
        cluster.start()
        assert cluster.addresses["n2"] == new[-1]
        asyncio.run(until(cluster, "n2", lambda it: it.role == "follower"))
        assert quorate(["member", "lead", "n2", *there]) == 0
        assert quorate(["put", "colour", "green", *there]) == 0  # through replicas that remember n2


def test_a_change_of_members_waits_for_the_next_leader(tmp_path: Path) -> None:
    with LocalCluster(tmp_path, 3, port=0) as cluster:
        there = ("--endpoints", ",".join(cluster.endpoints))
        leader = cluster.leader()
        cluster.crash(leader)
        assert quorate(["member", "remove", leader, *there]) == 0
        heir = cluster.leader()
        assert leader not in asyncio.run(status(place(cluster, heir).client)).members


def test_impossible_changes_of_members_are_rejected(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def refused(*words: str) -> str:
        capsys.readouterr()
        assert quorate(["member", *words]) == BAD_ARGUMENTS
        return " ".join(capsys.readouterr().err.split())

    with LocalCluster(tmp_path, 3, port=0) as cluster:
        there = ("--endpoints", ",".join(cluster.endpoints))
        free = ("--peer", "127.0.0.1:1", "--client", "127.0.0.1:2")
        assert cluster.addresses["n1"] in refused("add", "n1", *free, *there)
        assert "'../x'" in refused("add", "../x", *free, *there)
        assert "'x'" in refused("add", "n4", "--peer", "x", *free[2:], *there)
        taken = cluster.addresses["n2"]
        assert re.search(f"{taken}.* n2", refused("add", "n4", *free[:3], taken, *there))
        for action in ("remove", "lead"):
            assert re.search("'n9'.*n1, n2, n3", refused(action, "n9", *there))
        leader = cluster.leader()
        one, other = sorted(cluster.processes.keys() - {leader})
        assert f"directory of {one}:" in refused("replace", one, "--dir", str(tmp_path))
        cluster.crash(leader)
        cluster.crash(other)
        assert "have no leader" in refused("replace", other, "--dir", str(tmp_path))
        assert (tmp_path / other).exists()
    assert quorate(["status", *there]) == UNAVAILABLE
    assert quorate(["member", "remove", "n1", *there]) == UNAVAILABLE


def everybody_responds() -> Any:
    """A health check to which n1 and n2 respond."""
    return mock.Mock(run=mock.AsyncMock(return_value={"n1", "n2"}))


def test_the_response_to_a_change_of_members_is_true(monkeypatch: pytest.MonkeyPatch) -> None:
    """A client that was told that the change may still happen asks again, and gets the file."""
    node = fake_node()
    membership = Membership(config_of(), node, everybody_responds(), OperatorEvents())
    members = Member("n1", "a disk"), Member("n2", "", False, "h:3 h:4")
    membership.adopt(value_of(reconfigurable_paxos.Members(2, members)))

    def change(request: Reconfigure) -> None:
        asyncio.run(membership.change(request, lambda: "n1"))

    monkeypatch.setattr("quorate.service.replication.paxos.membership.CHANGE_TIMEOUT_S", -1)
    with pytest.raises(OutcomeUnknown, match="n2"):
        change(Reconfigure(MemberAction.LEAD, "n2"))
    change(Reconfigure(MemberAction.ADD, "n2", "h:3", "h:4"))
    with pytest.raises(InvalidArgument, match="h:3 h:4"):
        change(Reconfigure(MemberAction.ADD, "n2", "h:3", "h:5"))
    assert node.submitted == []


def test_a_member_that_returns_at_another_address_is_reached_there() -> None:
    """The files of the other replicas still have the old address."""
    node = fake_node()
    membership = Membership(config_of("n2"), node, everybody_responds(), OperatorEvents())
    first = Member("n1", "a disk", True, "0.0.0.0:1 0.0.0.0:2")
    membership.adopt(value_of(reconfigurable_paxos.Members(2, (first,))))

    def decide(_: str, change: Any) -> None:
        members = first, Member(change.name, "", False, change.address)
        membership.adopt(value_of(reconfigurable_paxos.Members(3, members)))

    request = Reconfigure(MemberAction.ADD, "n2", "new:3", "new:4")
    node.submit = decide
    asyncio.run(membership.change(request, lambda: "n1"))
    assert membership.endpoints() == {"n1": "n1:2", "n2": "new:4"}
    assert membership.peers() == {"n1": "n1:1", "n2": "new:3"}
    node.submit = pytest.fail  # the repeated request changes nothing
    asyncio.run(membership.change(request, lambda: "n1"))
