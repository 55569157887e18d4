"""A replica whose state is wrong does not serve, on simulated hosts and on real processes."""

import asyncio
import contextlib
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from unittest import mock

import pytest

from campaigns.counting import stop_server
from quorate import AsyncClient, Client, LocalCluster, Unavailable
from quorate.admin.doctor.pbft import diagnose_byzantine
from quorate.cli import run as quorate
from quorate.errors import DataLost
from quorate.server.replica import Server
from quorate.store.replication import log_compaction
from quorate.store.replication.majority_check import OUTVOTED_FILE, Digests
from quorate.store.replication.replay_check import ReplayCheck
from quorate.store.replication.replicator import Replicator
from quorate.store.state.keyspace import Keyspace
from quorate.store.transports.native import folder_launcher
from quorate.store.transports.native.admin import status
from quorate.store.transports.replica_status import ReplicaStatus
from support.client.helpers import spy
from support.simulator import World, simulate, start_service
from support.store.fakes import config_of
from support.system.simulated import NAMES
from support.system.simulated_pbft import SimulatedCluster, beside_cluster
from support.timers import count_timers
from support.waiting import HANG_S, wait_until

OUTVOTED = "the state of {} differs from that of a majority"
WRONG_REPLAY = "does not give the state that this replica had"
RUN = "import runpy; runpy.run_module({!r}, run_name='__main__')"
FAULTY_VERSION = """
from quorate.store.state.keyspace import Keyspace
put = Keyspace.put
Keyspace.put = lambda self, key, data, *rest: put(self, key, data.replace(b"green", b"red"), *rest)
"""


@contextlib.contextmanager
def faulty_version() -> Iterator[None]:
    """Make all replicas store "red" instead of "green"."""
    with mock.patch.object(Keyspace, "put", Keyspace.put):
        exec(FAULTY_VERSION, {})
        yield


async def corrupt(name: str, client: AsyncClient) -> None:
    """Make one replica add a key of its own to the next write."""
    check_state = Replicator.check_state

    def add_key(self: Replicator, slot: int) -> None:
        if self.config.node == name:
            self.machine.keyspace.put(b"wrong", b"")
            self.machine.keyspace.commit()
        check_state(self, slot)

    with mock.patch.object(Replicator, "check_state", add_key):
        await client.put("colour", "green")
        await asyncio.sleep(0.5)


def exits(world: World, reason: str = "") -> list[str]:
    return [it.host for it in world.events if it.what.startswith("exits") and reason in it.what]


def contents(directory: Path) -> list[bytes]:
    return sorted(file.read_bytes() for file in directory.iterdir())


@pytest.mark.parametrize("is_busy", [False, True])
@pytest.mark.parametrize("is_leader", [False, True])
def test_only_the_wrong_replica_stops_and_is_named(is_leader: bool, is_busy: bool) -> None:
    async def scenario(world: World) -> None:
        start_service(world)
        async with AsyncClient(timeout=20) as client:
            await client.put("first", "")
            await asyncio.sleep(2)
            leader = (await status("n1:7001", 1)).leader
            wrong = next(name for name in NAMES if (name == leader) == is_leader)
            await corrupt(wrong, client)
            for _ in range(50):
                await asyncio.sleep(0.1)
                if is_busy:
                    await client.put("more", "")
            assert await client.get("wrong") is None
        assert set(exits(world)) == {wrong}
        assert len(exits(world, OUTVOTED.format(wrong))) > 1  # also after each restart
        for name in sorted(set(NAMES) - {wrong}):
            assert (await status(f"{name}:7001", 1)).warning.startswith(OUTVOTED.format(wrong))

    simulate(scenario, seeds=3)


def test_a_wrong_replica_and_its_copy_do_not_stop_the_right_one() -> None:
    async def scenario(world: World) -> None:
        start_service(world)
        async with AsyncClient(timeout=20) as client:
            await client.put("first", "")
            await asyncio.sleep(2)
            world.host("n2").isolate()
            await corrupt("n1", client)
            for _ in range(10):
                await client.put("large", bytes(5_000))
            await asyncio.sleep(3)
            world.host("n3").isolate()
            world.host("n2").heal()
            await client.put("more", "")
            world.host("n3").heal()
            await asyncio.sleep(15)
        n1, n2, n3 = [await status(f"{name}:7001", 1) for name in NAMES]
        assert n1.digest == n2.digest != n3.digest
        assert "no majority" in n3.warning
        assert not exits(world)

    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", 2_000):
        simulate(scenario, seeds=2)


@pytest.mark.parametrize("names", [NAMES[:1], NAMES])
def test_a_wrong_replay_of_the_last_write_changes_no_file(names: tuple[str, ...]) -> None:
    async def scenario(world: World) -> None:
        start_service(world, names)
        async with AsyncClient(timeout=20) as client:
            await client.put("large", bytes(10_000))
            await asyncio.sleep(2)
            host = world.host((await status("n1:7001", 1)).leader)
            await client.put("colour", "green")
            host.crash()
            await asyncio.sleep(3)
            before = contents(host.directory / "data")
            with faulty_version(), mock.patch.object(log_compaction, "LOG_BYTES_MIN", 2_000):
                host.restart()
                await asyncio.sleep(3)
                assert set(exits(world, WRONG_REPLAY)) == {host.name}
                assert contents(host.directory / "data") == before
            await asyncio.sleep(3)
            assert (await status(f"{host.name}:7001", 1)).keys == 2
            item = await client.get("colour")
            assert item is not None
            assert item.value == b"green"

    simulate(scenario, seeds=3)


@pytest.mark.parametrize(("seed", "wrong"), [(0, "n1"), (1, "n3")])
def test_a_wrong_pbft_replica_stops_and_a_liar_stops_nobody(seed: int, wrong: str) -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("first", "")
        await asyncio.sleep(2)
        machine = cluster.replicator("n2").machine
        lie = Digests(machine.store_id, machine.slot, ((machine.slot, -1), (-1, 0)))

        async def tell_lies() -> None:
            for name in ("n1", "n3", "n4") * 3:
                cluster.servers["n2"].node.tell(name, lie)

        await world.host("n2").run(tell_lies)
        await asyncio.sleep(2)
        cluster.may_be_wrong.add(wrong)
        await corrupt(wrong, client)
        await asyncio.sleep(3)
        assert exits(world, OUTVOTED.format(wrong)) == [wrong]
        await client.put("more", "")
        statuses = [
            ReplicaStatus(f"{name}:7001", cluster.servers[name].report()) for name in ("n2", "n4")
        ]
        problems = [it.problem for it in diagnose_byzantine(cluster.members, statuses, [], {})]
        assert sum(OUTVOTED.format(wrong) in problem for problem in problems) == 1

    beside_cluster(work, seed)


def test_a_pbft_replica_stops_at_a_wrong_replay() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("colour", "green")
        await asyncio.sleep(2)
        cluster.may_be_wrong.add("n2")
        host = world.host("n2")
        host.crash()
        with faulty_version():
            host.restart()
            await asyncio.sleep(5)
        assert exits(world, WRONG_REPLAY) == ["n2"]
        host.crash()
        host.restart()
        await asyncio.sleep(5)
        assert cluster.replicator("n2").machine.digest == cluster.replicator("n1").machine.digest

    beside_cluster(work)


def serve_until_exit(cluster: LocalCluster, name: str, patch: str = "") -> str:
    program = f"{patch}\n{RUN.format('quorate')}"
    command = sys.executable, "-c", program, "serve", "--config", cluster.directory / f"{name}.toml"
    ended = subprocess.run(command, capture_output=True, text=True, timeout=HANG_S, check=False)
    assert ended.returncode
    return " ".join(ended.stderr.split())


def test_a_real_replica_is_outvoted_and_replaced(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def output_of(command: str) -> str:
        quorate([command, "--endpoints", cluster.connection_string])
        return " ".join("".join(capsys.readouterr()).split())

    with LocalCluster(tmp_path / "c", 3, port=0) as cluster:
        wait_until(lambda: output_of("status").count("follower") == 2)
        cluster.crash("n3")
        with cluster.client(timeout=HANG_S) as client:
            client.put("colour", "green")
        named = OUTVOTED.format("n3")
        assert named in serve_until_exit(cluster, "n3", FAULTY_VERSION)
        assert named in serve_until_exit(cluster, "n3")
        wait_until(lambda: named in output_of("status"))
        assert named in output_of("doctor")
        assert quorate(["member", "replace", "n3", "--dir", str(cluster.directory)]) == 0
        cluster.start()
        wait_until(lambda: "differ" not in output_of("status"))


def test_a_real_folder_is_not_served_after_a_wrong_replay(folder: Path) -> None:
    with Client(folder, timeout=HANG_S) as client:
        client.put("colour", "green")
    stop_server(folder, HANG_S)

    def is_rejected() -> bool:
        with Client(folder, timeout=3) as client, pytest.raises(Unavailable) as caught:
            client.get("colour")
        return WRONG_REPLAY in str(caught.value)

    program = f"{FAULTY_VERSION}\n{RUN.format('quorate.server.folder_daemon')}"

    def command(_module: str) -> tuple[list[str], dict[str, str]]:
        return [sys.executable, "-c", program], dict(os.environ)

    with mock.patch.object(folder_launcher, "module_command", command):
        wait_until(is_rejected)
    with Client(folder, timeout=HANG_S) as client:
        item = client.get("colour")
    assert item is not None
    assert item.value == b"green"


@simulate(seeds=1)
async def test_a_server_that_stops_or_fails_to_start_ends_its_checks(world: World) -> None:
    async def program() -> None:
        config = config_of(directory=world.host("n1").directory / "data")
        with spy(ReplayCheck, "close") as close:
            await (server := Server(config, mock.Mock())).start()
            await server.stop()
            assert (close.call_count, count_timers(server.replicator.majority_check)) == (1, 0)
            (Path(config.directory) / OUTVOTED_FILE).write_bytes(b"")
            with pytest.raises(DataLost):
                await Server(config, mock.Mock()).start()
            assert close.call_count == 2

    await world.host("n1").run(program)
