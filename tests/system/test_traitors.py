"""One of four replicas is a traitor. The others still appear to users as one linearizable store."""

import asyncio
import contextlib
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate.admin.setup.local_cluster import LocalCluster
from quorate.cli import run as quorate
from quorate.cli.service.serve import ALLOW_BYZANTINE
from quorate.client.async_client import AsyncClient
from quorate.client.blocking.client import Client
from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Reply
from quorate.runtime import run
from quorate.server.replica import Server
from quorate.store.api.errors import OutcomeUnknown
from quorate.store.api.pbft.credentials import CHECKPOINT_INTERVAL, replica_group
from quorate.store.config.files import Members, load_members
from quorate.store.replication.pbft.replicator import PbftReplicator
from quorate.store.transports.pbft import quorum_connection
from quorate.workbench.adversary import STRATEGIES
from quorate.workbench.history import KeyValue, RecordedOperation, Recorder, check_history, report
from support.servers.ports import free_port
from support.system.cluster import replicas
from support.system.recorded_user import User

USERS, EACH = 6, 8
PATIENT_S = 300.0


def ordered_reads() -> contextlib.AbstractContextManager[object]:
    """Make new clients order all their reads. Replicas respond to whatever reads they get."""
    return mock.patch.object(
        quorum_connection,
        "replica_group",
        lambda members: replace(replica_group(members), reads=False),
    )


async def use(members: Members, kill: Any = None) -> tuple[RecordedOperation, ...]:
    """What users see, each of whom does the same number of operations. `kill` runs halfway
    through."""
    recorder = Recorder()
    async with (
        AsyncClient(members, timeout=PATIENT_S) as one,
        AsyncClient(members, timeout=PATIENT_S) as other,
    ):
        users = [User(number, (one, other)[number % 2], recorder) for number in range(USERS)]

        async def work(user: User) -> None:
            for _ in range(EACH):
                await user.act()

        await asyncio.gather(*map(work, users))
        if kill is not None:
            await asyncio.gather(asyncio.to_thread(kill), *map(work, users))
            await asyncio.gather(*map(work, users))
    assert all(user.done == (EACH if kill is None else 3 * EACH) for user in users)
    return recorder.operations()


def judge(history: tuple[RecordedOperation, ...]) -> None:
    outcome = check_history(history, KeyValue())
    assert outcome.verdict == "holds", report(outcome)


@pytest.mark.parametrize("name", STRATEGIES)
def test_the_first_primary_is_a_traitor(tmp_path: Path, name: str) -> None:
    async def body() -> tuple[RecordedOperation, ...]:
        async with replicas(tmp_path, {"n1": name}) as cluster:
            return await use(cluster.members)

    judge(run(body()))


def test_a_backup_is_a_traitor_and_another_replica_is_killed_and_comes_back(
    tmp_path: Path,
) -> None:
    options = {"n4": ("--adversary", "equivocator", ALLOW_BYZANTINE)}
    with LocalCluster(tmp_path, 4, port=0, protocol="pbft", options=options) as cluster:

        def kill() -> None:
            cluster.crash("n1")
            cluster.start()

        judge(run(use(load_members(cluster.cluster_file), kill)))
    assert "equivocator" in (tmp_path / "n4.log").read_text()


def test_the_cluster_goes_on_without_its_primary(tmp_path: Path) -> None:
    with LocalCluster(tmp_path, 4, port=0, protocol="pbft") as cluster:
        primary = cluster.leader()
        judge(run(use(load_members(cluster.cluster_file), lambda: cluster.crash(primary))))
        assert cluster.leader() != primary


def test_everything_is_there_after_all_were_killed_and_restarted(tmp_path: Path) -> None:
    """The replicas recover from the last checkpoint and from what they accepted after it."""
    count = CHECKPOINT_INTERVAL + 10
    with LocalCluster(tmp_path, 4, port=0, protocol="pbft") as cluster:
        with Client(str(cluster.cluster_file), timeout=PATIENT_S) as client:
            for number in range(count):
                client.put(f"k{number:03}", str(number))
        for node in sorted(cluster.processes):
            cluster.crash(node)
        cluster.start()
        with Client(str(cluster.cluster_file), timeout=PATIENT_S) as client:
            assert [int(item.value) for item in client.range(start="k")] == list(range(count))


def test_a_write_that_was_abandoned_is_not_done_when_the_replicas_return(tmp_path: Path) -> None:
    with (
        LocalCluster(tmp_path, 4, port=0, protocol="pbft") as cluster,
        Client(cluster.cluster_file, timeout=PATIENT_S) as client,
    ):
        client.put("key", "value")
        cluster.stop()
        with pytest.raises(OutcomeUnknown):
            client.put("key", "late", timeout=1)
        cluster.start()
        item = client.get("key")
        assert item is not None
        assert item.value == b"value"


def lies(server: Server) -> None:
    """Make a server report black instead of green."""
    replicator = server.replicator
    assert isinstance(replicator, PbftReplicator)
    honest = replicator.executor.execute
    replicator.executor.execute = lambda operation: honest(operation).replace(b"green", b"black")  # type: ignore[method-assign]


def answers_late(server: Server) -> None:
    """Delay its replies forever."""
    transport = server.node.transport
    send = transport.send

    def withhold(peer: NodeId, src: NodeId, to: NodeId, msg: Any) -> None:
        if type(msg) is not Reply or b"green" not in msg.result:
            send(peer, src, to, msg)

    transport.send = withhold  # type: ignore[method-assign]


@pytest.mark.parametrize(("liars", "seen"), [(1, b"green"), (2, b"black")])
def test_one_faulty_replica_is_not_believed_but_two_are(
    tmp_path: Path, liars: int, seen: bytes
) -> None:
    """f + 1 replicas must agree on an ordered result. That many liars can deceive a client."""

    async def body() -> None:
        async with (
            replicas(tmp_path) as cluster,
            AsyncClient(cluster.members, timeout=PATIENT_S) as client,
        ):
            await client.put("colour", "green")
            servers = list(cluster.servers.values())
            for server in servers[:liars]:
                lies(server)
            if liars == 2:
                for server in servers[2:]:
                    answers_late(server)
            item = await client.get("colour")
            assert item is not None
            assert item.value == seen

    with ordered_reads():
        run(body())


def test_a_traitor_is_rejected_without_consent(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    up = ["up", "--protocol", "pbft", "--dir", str(tmp_path), "--port", str(free_port(4))]
    wrong = [
        (["--nodes", "3"], "got 3"),
        (["--adversary", "n4=silent"], ALLOW_BYZANTINE),
        (
            ["--adversary", "n4=liar", ALLOW_BYZANTINE],
            "'liar'",
        ),
        (
            ["--adversary", "n5=silent", ALLOW_BYZANTINE],
            "n1, n2, n3",
        ),
    ]
    for options, why in wrong:
        assert quorate([*up, *options]) == 254
        assert why in " ".join(capsys.readouterr().err.split())


@pytest.mark.nightly
def test_watches_and_reads_go_on_while_replicas_are_killed_in_turn(tmp_path: Path) -> None:
    with (
        LocalCluster(tmp_path, 4, port=0, protocol="pbft") as cluster,
        Client(cluster.cluster_file, timeout=PATIENT_S) as client,
    ):
        changes = client.watch("key")
        assert next(changes).events == ()
        for node in ("n4", "n1"):
            cluster.crash(node)
            revision = client.put("key", node)
            item = client.get("key")
            change = next(changes)
            assert (change.revision, [event.item for event in change.events]) == (revision, [item])
            cluster.start()
