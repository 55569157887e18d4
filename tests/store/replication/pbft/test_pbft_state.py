"""Replicas of a PBFT cluster on simulated hosts return, lose power, and are lied to about state."""

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from contextlib import nullcontext
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest

from campaigns.pbft_guards import without
from quorate import AsyncClient, LocalCluster, Unavailable
from quorate.errors import UsageError
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.runtime.disk import Disk
from quorate.store.api.pbft import credentials
from quorate.store.api.status_report import EventKind
from quorate.store.replication import log_compaction
from quorate.store.replication.pbft import state_chunks, state_tree
from quorate.store.replication.pbft.archive import KEPT_MAX, Archive
from quorate.store.replication.snapshots import SnapshotWriter
from quorate.store.transports.native.admin import collect_reports
from support.simulator import World, run_seed
from support.store.state.machines import store_of
from support.system.liars.state import FORGED, LIARS
from support.system.simulated_pbft import NAMES, SimulatedCluster
from support.waiting import eventually

INTERVAL = 4
KEYS = 100
VALUE = bytes(1_000)
PATIENCE_S = 30.0


@pytest.fixture(autouse=True)
def small_scale() -> Iterator[None]:
    """Checkpoints are frequent, and a transfer takes many answers."""
    with (
        mock.patch.multiple(credentials, CHECKPOINT_INTERVAL=INTERVAL, WINDOW=2 * INTERVAL),
        mock.patch.object(state_chunks, "RESPONSE_BYTES", 20_000),
    ):
        yield


class Diverged(AssertionError):
    """A replica has another store than the others."""


class Scene:
    """A cluster and its client."""

    def __init__(self, world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        self.world = world
        self.cluster = cluster
        self.client = client

    async def fill(self, keys: int = KEYS, value: bytes = VALUE) -> None:
        await asyncio.gather(*(self.client.put(f"k{number}", value) for number in range(keys)))

    async def pass_checkpoints(self, count: int = 3) -> None:
        for number in range(count * INTERVAL):
            await self.client.put("counter", str(number))

    def replica(self, name: str) -> Replica:
        actor = self.cluster.servers[name].node.actor
        assert isinstance(actor, Replica)
        return actor

    def digest(self, name: str) -> bytes:
        """The digest of a replica's store, computed from its data."""
        with self.cluster.replicator(name).machine.snapshot() as snapshot:
            return state_tree.tree_of(*snapshot).digest

    async def restart(self, name: str) -> None:
        former = self.cluster.servers[name]
        self.world.host(name).restart()
        await eventually(lambda: self.cluster.servers[name] is not former, PATIENCE_S)

    async def caught_up(self, name: str, other: str = "n3") -> None:
        """Wait until a replica has executed as much as another, and compare their stores."""
        machine = self.cluster.replicator(name).machine
        await eventually(
            lambda: machine.slot >= self.cluster.replicator(other).machine.slot, PATIENCE_S
        )
        if self.digest(name) != self.digest(other):
            raise Diverged(name)

    def fetched_bytes(self, name: str) -> int:
        return self.cluster.replicator(name).checkpoints.fetched_bytes


def play(script: Callable[[Scene], Awaitable[Any]], seed: int = 0, **liars: str) -> Any:
    async def scenario(world: World) -> Any:
        cluster = SimulatedCluster(world, {name: LIARS[liar] for name, liar in liars.items()})
        async with AsyncClient(cluster.members, timeout=PATIENCE_S) as client:
            await client.put("counter", "")
            return await script(Scene(world, cluster, client))

    run = run_seed(scenario, seed)
    if run.error is not None:
        raise run.error
    return run.result


async def returns(scene: Scene) -> None:
    """n4 is away while the store is filled."""
    scene.world.host("n4").crash()
    await scene.pass_checkpoints(1)
    await scene.fill()
    await scene.pass_checkpoints()
    await scene.restart("n4")
    await scene.caught_up("n4")
    assert scene.replica("n4").view == scene.replica("n3").view


def test_a_replica_that_returns_fetches_only_what_differs() -> None:
    async def script(scene: Scene) -> None:
        await returns(scene)
        assert scene.fetched_bytes("n4") > KEYS * len(VALUE)
        scene.world.host("n4").crash()
        await scene.client.delete("k7")
        await scene.client.put("brief", "life", ttl=1_000)
        await scene.pass_checkpoints(6)
        await scene.restart("n4")
        await scene.caught_up("n4")
        assert 0 < scene.fetched_bytes("n4") < KEYS * len(VALUE) / 10
        texts = [event.text for event in scene.cluster.replicator("n4").events.recent()]
        assert any(f" {scene.fetched_bytes('n4')} " in text for text in texts)
        scene.world.host("n2").crash()  # from now on, nothing goes without n4
        await scene.pass_checkpoints()

    play(script)


def test_a_replica_with_an_empty_disk_catches_up_while_the_others_take_checkpoints() -> None:
    async def script(scene: Scene) -> None:
        await scene.fill()
        await scene.pass_checkpoints()
        scene.world.host("n4").crash()
        scene.world.host("n4").disk.empty()
        await scene.restart("n4")
        replicator = scene.cluster.replicator("n4")
        passed = set()
        async with asyncio.timeout(PATIENCE_S):
            while replicator.machine.slot < scene.replica("n3").state.seq - 1:
                await scene.client.put(f"k{len(passed)}", VALUE)
                await asyncio.sleep(0.1)
                if (progress := replicator.snapshot_transfer()) is not None:
                    assert 0 < progress.copied_bytes <= progress.total_bytes
                    assert replicator.unready_reason()
                    assert (
                        not len(replicator.machine.keyspace)
                        or len(replicator.machine.keyspace) > KEYS
                    )
                    passed.add(scene.replica("n3").stable_seq)
        assert len(passed) > 4, "the others have dropped the checkpoint that it began with"
        assert scene.fetched_bytes("n4") < 2 * KEYS * len(VALUE)
        await scene.caught_up("n4")
        assert scene.replica("n4").view == 0

    with mock.patch.multiple(state_chunks, RESPONSE_BYTES=4_000, BYTES_PER_S=50_000):
        play(script)


async def outages(scene: Scene) -> None:
    """All replicas lose power at once, at different distances from a checkpoint."""
    written = 0
    for writes in (INTERVAL - 1, 3 * INTERVAL + 1, 2 * INTERVAL):
        for _ in range(writes):
            await scene.client.put(f"k{written:03}", VALUE)
            written += 1
        for name in NAMES:
            scene.world.host(name).lose_power()
        for name in NAMES:
            await scene.restart(name)
        assert len(await scene.client.range(start="k")) == written


@pytest.mark.parametrize(
    "seed", [1, *(pytest.param(seed, marks=pytest.mark.nightly) for seed in range(2, 40))]
)
def test_acknowledged_writes_survive_when_all_replicas_lose_power(seed: int) -> None:
    async def script(scene: Scene) -> None:
        await outages(scene)
        files = [path.suffix for path in (scene.world.host("n1").directory / "data").iterdir()]
        assert (".state" in files) == bool(seed % 2)
        assert files.count(".changes") < (5 if seed % 2 else 100)

    with mock.patch.object(log_compaction, "LOG_BYTES_MIN", 100_000 if seed % 2 else 4 << 20):
        play(script, seed)


@pytest.mark.nightly
def test_they_do_not_unless_checkpoints_are_written() -> None:
    with (
        without("checkpoints are written"),
        pytest.raises(Unavailable),
    ):
        play(outages)


def test_a_checkpoint_that_is_taken_again_and_again_displaces_no_other(tmp_path: Path) -> None:
    """That happens if each start ends just before the protocol hears of the checkpoint."""
    stable, later = (state_tree.tree_of(store_of(keys).header(), []) for keys in (1, 2))
    for tree in (stable, *[later] * KEPT_MAX):
        archive = Archive(tmp_path, mock.Mock())
        archive.load()
        asyncio.run(archive.add(tree))
    assert archive.find(stable.digest) is not None


@pytest.mark.parametrize("table", [state_tree.Table.ITEMS, len(state_tree.Table)])
def test_changes_that_another_version_has_written_are_rejected(table: int, tmp_path: Path) -> None:
    piece = bytes([table]) + msgspec.msgpack.encode([b"key", "a record of another shape"])
    file = SnapshotWriter(tmp_path, "new", Disk())
    file.write(state_tree.EMPTY.digest, msgspec.msgpack.encode([[piece]]))
    file.finish_as("1.changes")
    with pytest.raises(UsageError, match=r"\.changes"):
        Archive(tmp_path, mock.Mock()).load()


def test_a_replica_repairs_a_damaged_file_by_fetching_what_it_held() -> None:
    async def script(scene: Scene) -> None:
        await scene.fill()
        await scene.pass_checkpoints()
        scene.world.host("n4").crash()
        path = max((scene.world.host("n4").directory / "data").glob("*.changes"))
        path.write_bytes(path.read_bytes().replace(b"counter", b"COUNTER"))
        await scene.restart("n4")
        await scene.caught_up("n4")
        assert 0 < scene.fetched_bytes("n4") < KEYS * len(VALUE) / 10
        assert scene.cluster.replicator("n4").events.count(EventKind.DISK) == 1

    play(script)


def test_a_replica_whose_store_has_been_changed_repairs_it() -> None:
    async def script(scene: Scene) -> None:
        await scene.fill()
        await scene.caught_up("n4")
        keyspace = scene.cluster.replicator("n4").machine.keyspace
        keyspace.put(b"k1", b"planted")
        keyspace.commit()
        await scene.pass_checkpoints(1)
        await eventually(lambda: scene.fetched_bytes("n4"), PATIENCE_S)
        await scene.caught_up("n4")
        assert scene.fetched_bytes("n4") < KEYS * len(VALUE) / 10

    play(script)


@pytest.mark.nightly("truncates pieces", "sends stale pieces", "withholds pieces")
@pytest.mark.parametrize("liar", [name for name in LIARS if "pieces" in name or "state" in name])
def test_a_faulty_replica_cannot_keep_a_replica_from_the_true_state(liar: str) -> None:
    async def script(scene: Scene) -> None:
        await scene.pass_checkpoints(1)
        await scene.fill()
        await scene.pass_checkpoints()
        await emptied(scene)

    play(script, n1=liar)


async def emptied(scene: Scene) -> None:
    scene.world.host("n4").crash()
    scene.world.host("n4").disk.empty()
    await scene.restart("n4")
    machine = scene.cluster.replicator("n4").machine
    await eventually(lambda: len(machine.keyspace), PATIENCE_S)
    if any(item[0] == FORGED for _, item in machine.keyspace.items()):
        raise Diverged("n4")
    await scene.caught_up("n4")


@pytest.mark.parametrize("guarded", [True, False])
def test_a_greedy_replica_gets_the_store_only_a_few_times(guarded: bool) -> None:
    async def script(scene: Scene) -> float:
        await scene.fill(20, bytes(10_000))
        await scene.pass_checkpoints(1)
        await asyncio.sleep(1)
        return scene.cluster.replicator("n1").checkpoints.server.sent_bytes / 200_000

    with (
        mock.patch.object(state_chunks, "BUDGET_BYTES_MIN", 0),
        nullcontext() if guarded else without("a replica gets the store only a few times"),
    ):
        copies = play(script, n4="fetches greedily")
    assert 1 < copies < 5 if guarded else copies > 20


@pytest.mark.parametrize("guarded", [True, False])
def test_a_greedy_replica_gets_only_its_allowance_of_the_log(guarded: bool) -> None:
    async def script(scene: Scene) -> int:
        await scene.client.put("large", bytes(500_000))
        assert scene.replica("n1").stable_seq < scene.replica("n1").state.seq
        sent = scene.cluster.servers["n1"].node.transport.sent
        before = sent["PrePrepare"]
        await asyncio.sleep(1)
        return sent["PrePrepare"] - before

    with nullcontext() if guarded else without("a replica gets only its allowance of the log"):
        resent = play(script, n4="asks for the log greedily")
    assert 0 < resent < 50 if guarded else resent > 100


@pytest.mark.nightly
def test_writes_go_on_while_a_replica_returns_to_a_large_store(
    tmp_path: Path,
) -> None:
    """On real processes. Each of the others once sent it the whole store five times a second."""
    with (
        LocalCluster(tmp_path, 4, port=0, protocol="pbft") as cluster,
        cluster.client(timeout=300) as client,
    ):
        cluster.crash("n4")
        for number in range(120):
            client.put(f"big/{number}", bytes(500_000))
        for number in range(150):
            revision = client.put("small", str(number))
        cluster.start(wait=False)
        while not any(
            report.revision >= revision
            for report in asyncio.run(collect_reports([cluster.addresses["n4"]], 1))
        ):
            client.put("small", "again")
        reports = asyncio.run(collect_reports(cluster.endpoints, 300))
        answers = sum(report.sent.get("Pieces", 0) for report in reports)
        assert 100 < answers < 2 * 120  # one for each large value
        cluster.crash("n2")
        client.put("small", "only with n4")
