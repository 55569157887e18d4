"""A PBFT replica on an empty or copied disk abstains, and then votes without an operator's help."""

import asyncio
import re
import shutil
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from campaigns.wrong_volumes import PRODUCTION, Volume
from campaigns.wrong_volumes_pbft import PbftSite
from quorate import AsyncClient, Unavailable
from quorate.admin.status import cluster_status
from quorate.protocols.byzantine.pbft.messages import Commit, Decision, PrePrepare
from quorate.server import data_directory
from quorate.store.api import store_ids
from quorate.store.api.pbft.labels import Stage
from quorate.store.api.pbft.signed_config import new_private_key, signed_by
from quorate.store.config.files import Config
from quorate.store.replication.pbft.state_tree import tree_of
from quorate.store.state.state_machine import StateMachine
from support.simulator import World, run_seed
from support.system.liars.forgery import rewrites
from support.system.simulated_pbft import with_small_window
from system.test_pbft_volumes import SETTLE_S, on_site, purpose, target_of


@pytest.fixture(autouse=True)
def small_window() -> Iterator[None]:
    with with_small_window():
        yield


def misreports(site: PbftSite, name: str, **false: Any) -> None:
    """Let a replica send a label with these false fields."""
    check: Any = site.servers[name][site.mounted[name]].replicator.store_check
    true_label = check._current_label
    check._current_label = lambda: replace(true_label(), **false)


def replica(site: PbftSite, name: str) -> Any:
    return site.servers[name][site.mounted[name]].node.actor


def problem(site: PbftSite, name: str) -> str:
    return site.servers[name][site.mounted[name]].replicator.quorum_problem()


@on_site
async def test_a_faulty_primary_cannot_undo_a_write_with_an_empty_disk(site: PbftSite) -> None:
    """n1 leaves n4 out of a write. n3 then loses its disk, and n1 returns to its state from before
    the write. Only n2 still has the write, so its report alone must keep n3 from voting. The
    cluster then has two faults, and stops instead of serving the old value."""
    site.store_id = await site.create_store(PRODUCTION)
    await asyncio.sleep(1)
    directory = site.world.host("n1").directory
    shutil.copytree(directory / PRODUCTION, directory / "earlier")
    hidden = PrePrepare, Commit, Decision
    rewrites(
        site.servers["n1"][PRODUCTION],
        lambda to, m: None if to == "n4" and isinstance(m, hidden) else m,
    )
    async with AsyncClient(site.members, timeout=SETTLE_S) as client:
        await client.put("purpose", "paid")
        site.mount(["n3"], Volume.NONE)
        site.mount(["n1"], "earlier")
        while "earlier" not in site.servers["n1"]:
            await asyncio.sleep(0.001)
        liar: Any = site.servers["n1"]["earlier"].replicator
        liar.store_check.enter(Stage.MEMBER, liar.store_check.own.history)
        await asyncio.sleep(SETTLE_S)
        assert not site.label("n3").votes
        with pytest.raises(Unavailable):
            await purpose(client)


@on_site
async def test_a_copy_beside_originals_votes_again_and_the_cluster_calms_down(
    site: PbftSite,
) -> None:
    site.store_id = await site.create_store(PRODUCTION)
    site.copy_volumes()
    site.mount(["n3"], Volume.COPY)
    await asyncio.sleep(SETTLE_S)
    idle_at = replica(site, "n1").state.seq
    await asyncio.sleep(2)
    assert replica(site, "n1").state.seq == idle_at
    site.world.host("n1").crash()
    async with AsyncClient(site.members) as client:
        await client.put("key", "value")


@on_site
async def test_a_false_report_is_named_and_ends_with_its_replica(site: PbftSite) -> None:
    """The members request one batch for each label, and do not hurry towards a false report."""
    site.store_id = await site.create_store(PRODUCTION)
    misreports(site, "n4", prepared=(1 << 64) - 1)
    site.mount(["n3"], Volume.NONE)
    await asyncio.sleep(3)
    assert replica(site, "n2").state.seq < 80
    [warning] = (await cluster_status(target_of(site))).warnings
    assert re.search(r"n3 .* checkpoint \d+ .* n4 .* 18,446,744,073,709,551,615", warning)
    site.mount(["n4"], PRODUCTION)
    await asyncio.sleep(SETTLE_S)
    assert site.label("n3").stage is Stage.MEMBER
    assert (await cluster_status(target_of(site))).warnings == []


@on_site
async def test_status_names_the_replica_whose_report_is_missing(site: PbftSite) -> None:
    site.store_id = await site.create_store(PRODUCTION)
    site.world.host("n4").crash()
    site.mount(["n3"], Volume.NONE)
    await asyncio.sleep(2)
    warnings = (await cluster_status(target_of(site))).warnings
    assert any(re.search("n3 .* waiting for n4 ", warning) for warning in warnings)


@on_site
async def test_a_second_disk_during_a_rejoin_gets_the_remedy(site: PbftSite) -> None:
    """n4 loses its disk while n3 still abstains. Waiting cannot help, so neither may advise it.
    Both vote again once n4 is back on its former disk."""
    site.store_id = await site.create_store(PRODUCTION)
    site.mount(["n3"], Volume.NONE)
    while site.label("n3").stage is not Stage.LEARNER:
        await asyncio.sleep(0.001)
    assert "no quorum" not in problem(site, "n3")
    site.mount(["n4"], Volume.NONE)
    await asyncio.sleep(3)
    for name in ("n3", "n4"):
        assert re.match("no quorum can form: n3, n4 .* original directories", problem(site, name))
    site.mount(["n4"], PRODUCTION)
    await asyncio.sleep(SETTLE_S)
    assert problem(site, "n3") == problem(site, "n4") == ""


@on_site
async def test_one_view_change_follows_a_crash_long_after_a_replica_left_alone(
    site: PbftSite,
) -> None:
    """n4's view change is five windows old when n3 crashes, unless n4 has signed it again."""
    await site.create_store(PRODUCTION)

    async def time_out() -> None:
        site.servers["n4"][PRODUCTION].node._on_timer("n4", "view")

    await site.world.host("n4").run(time_out)
    async with AsyncClient(site.members) as client:
        for _ in range(40):
            await client.put("key", "value")
        site.world.host("n3").crash()
        await client.put("key", "later")
    assert replica(site, "n2").view == 1


@on_site
async def test_a_view_starts_with_a_replica_that_lags_by_several_windows(site: PbftSite) -> None:
    """n4 returns just as the primary crashes. Its view change counts once it has caught up."""
    await site.create_store(PRODUCTION)
    site.world.host("n4").crash()
    async with AsyncClient(site.members) as client:
        for _ in range(40):
            await client.put("key", "value")
        site.world.host("n1").crash()
        site.world.host("n4").restart()
        await client.put("key", "later")
    assert replica(site, "n2").view == 1


# Restored clusters, in which an empty disk may also be at its first start.


class RestoredSite(PbftSite):
    """Replicas that start from an empty backup, which only n1 has."""

    def __init__(self, world: World) -> None:
        super().__init__(world)
        self.backup = StateMachine()
        self.backup.detach_from_original(store_ids.new_id(store_ids.EPOCH_MS + 1000, 5))
        with self.backup.snapshot() as snapshot:
            self._first_state = tree_of(*snapshot).digest.hex()
        self.members = signed_by(new_private_key(), replace(self.members, generation=1))
        (world.host("n1").directory / f"n1{data_directory.RESTORE_SUFFIX}").touch()

    def config(self, name: str) -> Config:
        config = super().config(name)
        return replace(config, first_state=self._first_state, first_id=self.backup.initial_id)


def on_restored_site(test: Any) -> Any:
    async def start(world: World) -> None:
        site = RestoredSite(world)
        with mock.patch.object(data_directory, "_read_store", return_value=site.backup):
            site.mount(site.names, PRODUCTION)
            while PRODUCTION not in site.servers["n1"]:
                await asyncio.sleep(0.0001)
            await test(site)

    def run() -> None:
        if (error := run_seed(start, 0).error) is not None:
            raise error

    return run


@on_restored_site
async def test_a_faulty_first_replica_cannot_make_an_empty_disk_vote(site: PbftSite) -> None:
    """n1 leaves n2 out, which executes the write without preparing it. n1 then tells n3's empty
    disk that the restore is still in progress, while n4 is cut off."""
    first = site.servers["n1"][PRODUCTION]
    rewrites(first, lambda to, m: None if to == "n2" and type(m) is PrePrepare else m)
    async with AsyncClient(site.members, timeout=20) as client:
        await client.put("invoice", "paid")
    await asyncio.sleep(1)
    misreports(site, "n1", stage=Stage.FOUNDER, prepared=0)
    site.world.host("n4").isolate()
    site.mount(["n3"], Volume.NONE)
    await asyncio.sleep(3)
    assert not site.label("n3").votes


@pytest.mark.parametrize("stage", [Stage.FOUNDER, Stage.MEMBER])
def test_a_label_from_an_old_queue_cannot_make_an_empty_disk_vote(stage: Stage) -> None:
    """n2's label from the time of the restore waits in its queue for n3, while n3 executes a write
    and loses its disk. n1 says that the restore is still in progress, and n4 is cut off."""

    @on_restored_site
    async def run(site: PbftSite) -> None:
        world = site.world
        async with AsyncClient(site.members, timeout=20) as client:
            await client.get("invoice")
            await asyncio.sleep(1)
            world.link("n2", "n3").partition()
            world.link("n2", "n3").reset_connections()
            await asyncio.sleep(0.01)

            async def queue_label() -> None:
                label = replace(site.label("n2"), stage=stage, prepared=0)
                site.servers["n2"][PRODUCTION].node.tell("n3", label)

            await world.host("n2").run(queue_label)
            await client.put("invoice", "paid")
        misreports(site, "n1", stage=Stage.FOUNDER, prepared=0)
        world.host("n4").isolate()
        site.mount(["n3"], Volume.NONE)
        await asyncio.sleep(2)
        world.link("n2", "n3").heal()
        await asyncio.sleep(8)
        assert not site.label("n3").votes

    run()


@on_site
async def test_copies_from_different_moments_name_where_their_logs_end(site: PbftSite) -> None:
    """Each volume is copied five writes after the previous one. No two copies have the same
    checkpoint, and none has the batches that another one lacks."""
    site.store_id = await site.create_store(PRODUCTION)
    async with AsyncClient(site.members, timeout=SETTLE_S) as client:
        for name in site.names:
            for _ in range(5):
                await client.put("key", name)
            await asyncio.sleep(0.1)
            directory = site.world.host(name).directory
            shutil.copytree(directory / PRODUCTION, directory / "copy")
    site.stop()
    site.mount(site.names, "copy")
    await asyncio.sleep(SETTLE_S)
    assert re.findall(r"(n\d) at batch", problem(site, "n1")) == list(site.names)
    site.world.host("n4").crash()
    await asyncio.sleep(SETTLE_S)
    assert "at batch" not in problem(site, "n1")


def test_a_founder_that_has_missed_the_restore_names_the_replica_that_it_needs() -> None:
    """n4 meets only n1 and crashes. The others finish the restore and order a write. n4 cannot tell
    that from a lie of n1 to a replaced disk, so it needs all three reports, and n2 is down."""

    async def start(world: World) -> None:
        site = RestoredSite(world)
        with mock.patch.object(data_directory, "_read_store", return_value=site.backup):
            site.mount(["n1", "n4"], PRODUCTION)
            await asyncio.sleep(2)
            assert "the other replicas of the restored cluster" in problem(site, "n4")
            world.host("n4").crash()
            site.mount(["n2", "n3"], PRODUCTION)
            async with AsyncClient(site.members, timeout=30) as client:
                await client.put("invoice", "paid")
            world.host("n2").crash()
            world.host("n4").restart()
            await asyncio.sleep(2)
            assert "waiting for n2 to vote" in problem(site, "n4")
            world.host("n2").restart()
            while site.label("n4").stage is not Stage.MEMBER:
                await asyncio.sleep(0.1)

    if (error := run_seed(start, 0).error) is not None:
        raise error
