"""Leases never end early, and end within a bound across restarts, reboots and elections."""

import asyncio
import itertools
from collections.abc import Sequence
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest
import uvloop

from quorate import AsyncClient
from quorate.kernel import Ballot
from quorate.properties.log import Decided
from quorate.protocols.paxos import multi_paxos
from quorate.store.api import framing, messages
from quorate.store.replication import log_compaction
from quorate.store.replication.paxos.lease_clock import TICK_INTERVAL_MS, LeaseClock
from quorate.store.state.leases import Leases
from quorate.store.state.log_entry import Entry, Stamp
from quorate.store.transports.native.admin import collect_reports
from support.simulator import Host, World, simulate, start_service
from support.store.fakes import FakeClient, decided, first_write, paxos_leader

TTL_S = 30.0
CHECKPOINT_S = 1.0
ELECTION_S = 1.5  # at most, in these tests
SEEDS = 2


async def leave_a_lock(world: World, ttl_s: float = TTL_S) -> float:
    """Take a lock on a host that then crashes. Returns the time just before it was requested."""
    holder = world.host("holder")
    requested: list[float] = []

    async def hold() -> None:
        client = AsyncClient(timeout=20)
        await client.put("ready", "")
        asked_s = world.now
        async with client.lock("report", ttl=ttl_s):
            requested.append(asked_s)
            await asyncio.sleep(ttl_s)

    holder.restart()
    holding = holder.run(hold)
    while not requested:
        await asyncio.sleep(0.01)
    holder.crash()
    holding.cancel()
    return requested[0]


async def is_locked() -> bool:
    """Only read, so that the cluster stays quiet."""
    async with AsyncClient(timeout=20) as client:
        return bool(await client.locks())


async def sleep_until(world: World, at_s: float) -> None:
    assert world.now <= at_s
    await asyncio.sleep(at_s - world.now)


async def leader_among(world: World, endpoints: Sequence[str]) -> Host:
    while True:
        for report in await collect_reports(endpoints, 0.1):
            if report.leads:
                return world.host(report.node)
        await asyncio.sleep(0.05)


@pytest.mark.parametrize("first_request", ["read", "write"])
@pytest.mark.parametrize("snapshots", [False, True])
def test_the_time_counts_in_which_a_single_replica_is_not_running(
    first_request: str, snapshots: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """This is a folder that is used now and then. The time of day is of no help."""
    if snapshots:
        monkeypatch.setattr(log_compaction.Compactor, "_is_due", lambda _: True)

    async def scenario(world: World) -> None:
        start_service(world, ["n1"])
        host = world.host("n1")
        asked_s = await leave_a_lock(world)
        for share, jump_s in ((0.3, 1e6), (0.6, 1e6), (0.97, -3e6)):
            host.crash()
            host.clocks.jump(jump_s)
            await sleep_until(world, asked_s + share * TTL_S)
            host.restart()
            assert await is_locked()
        host.crash()
        await sleep_until(world, asked_s + TTL_S + 0.1)
        host.restart()
        if first_request == "read":
            assert not await is_locked()
        else:
            async with AsyncClient() as client, client.lock("report", wait=0):
                pass

    simulate(scenario, seeds=SEEDS)


def test_a_reboot_adds_no_more_than_its_duration_and_one_checkpoint() -> None:
    reboots = 5
    down_s = 2.0

    async def scenario(world: World) -> None:
        start_service(world, ["n1"])
        host = world.host("n1")
        asked_s = await leave_a_lock(world)
        for _ in range(reboots):
            await asyncio.sleep(3.5)
            host.lose_power()
            host.clocks.jump(1e6)
            await asyncio.sleep(down_s)
            host.restart()
        await sleep_until(world, asked_s + TTL_S - 0.1)
        assert await is_locked()
        await sleep_until(world, asked_s + TTL_S + reboots * (down_s + CHECKPOINT_S))
        assert not await is_locked()

    simulate(scenario, seeds=SEEDS)


@pytest.mark.parametrize("fault", [Host.crash, Host.lose_power, Host.pause])
def test_a_lease_ends_in_a_quiet_cluster_whose_leader_keeps_changing(fault: Any) -> None:
    async def scenario(world: World) -> None:
        endpoints = start_service(world)
        asked_s = await leave_a_lock(world, ttl_s=20)
        for changes in itertools.count():
            if not await is_locked():
                assert world.now >= asked_s + 20
                return
            assert world.now < asked_s + 20 + min(changes * (ELECTION_S + CHECKPOINT_S), 10)
            leader = await leader_among(world, endpoints)
            fault(leader)
            await asyncio.sleep(ELECTION_S)
            leader.resume()
            leader.restart()
            await asyncio.sleep(1)

    simulate(scenario, seeds=SEEDS)


def test_a_new_leader_does_not_make_up_for_time_that_an_earlier_one_lost() -> None:
    """The others see the store's time fall behind their clocks, while leases are granted by it."""

    async def scenario(world: World) -> None:
        slow = await leader_among(world, start_service(world))
        await leave_a_lock(world, ttl_s=1)
        slow.clocks.drift(0.7)
        await asyncio.sleep(15)
        asked_s = await leave_a_lock(world, ttl_s=6)
        slow.crash()
        await sleep_until(world, asked_s + 5.9)
        assert await is_locked()

    simulate(scenario, seeds=SEEDS)


def test_the_time_of_an_entry_does_not_count_behind_one_that_its_leader_did_not_know(
    tmp_path: Path,
) -> None:
    """A deposed leader's tick can still be decided, after a lease that its successor granted."""

    async def body() -> None:
        leader, _ = paxos_leader(tmp_path)
        grant = Entry(2, 1, 5_000, [first_write(messages.Grant(1_000))], stamp=Stamp(slot=1))
        tick = Entry(3, 1, 9_000, [], stamp=Stamp(slot=1))
        for slot, entry in enumerate((grant, tick), 1):
            leader.on_output("n1", Decided(slot, msgspec.msgpack.encode(entry)))
        assert leader.machine.now_ms == 5_000
        assert len(leader.machine.leases) == 1

    asyncio.run(body())


def test_a_new_leader_ends_overdue_leases_before_it_serves_reads(tmp_path: Path) -> None:
    async def body() -> None:
        leader, node = paxos_leader(tmp_path)
        client = FakeClient()
        leader.on_output("n1", decided(1, messages.Put(b"key", b"", ttl_ms=1)))
        await asyncio.sleep(0.01)
        leader.on_output("n1", multi_paxos.Leading(Ballot(1, "n1")))
        leader.query(client, messages.Query(1, [messages.Get(b"key")]))
        while len(node.submitted) < 2:  # the tick, and the request for a read index
            await asyncio.sleep(0.001)
        leader.on_output("n1", multi_paxos.ReadIndexReady(tag=1, slot=1))
        assert not client.received
        leader.on_output("n1", Decided(2, node.proposed()[0]))
        while not client.received:
            await asyncio.sleep(0.001)
        assert client.received[0].results == [None]

    asyncio.run(body())


def test_a_new_leader_proposes_writes_only_in_a_slot_in_which_their_time_counts(
    tmp_path: Path,
) -> None:
    """Otherwise the first write would lose all the time since the latest entry."""

    async def body() -> None:
        leader, node = paxos_leader(tmp_path, decided=1)  # the store has not applied that slot
        write = first_write()
        leader.write(FakeClient(), write, framing.encode_body(write))
        await asyncio.sleep(0)
        leader.on_output("n1", Decided(1, b""))
        leader.on_output("n1", Decided(2, node.proposed()[0]))
        while not any(entry.batches for entry in node.entries()):
            await asyncio.sleep(0.001)
        assert [entry.stamp.slot for entry in node.entries() if entry.batches] == [3]

    asyncio.run(body())


def test_a_short_lease_ends_in_time_beside_a_long_one(tmp_path: Path) -> None:
    async def body() -> None:
        leader, _ = paxos_leader(tmp_path)
        leader.on_output("n1", decided(1, messages.Grant(600_000)))
        leader.on_output("n1", decided(2, messages.Grant(100)))
        assert leader._lease_clock._timer_at < asyncio.get_running_loop().time() + 0.2

    asyncio.run(body())


class LateLoop(uvloop.Loop):
    """The clock passes each deadline just before its timer is set, as when a millisecond turns."""

    def call_at(self, when: float, callback: Any, *args: Any, context: Any = None) -> Any:
        return super().call_at(self.time(), callback, *args, context=context)


def test_a_lease_that_is_due_at_once_does_not_crash_a_leader_on_uvloop(tmp_path: Path) -> None:
    """For a deadline that has passed, uvloop returns a plain Handle, which has no `when`."""

    async def body() -> None:
        leader, node = paxos_leader(tmp_path)
        leader.on_output("n1", multi_paxos.Leading(Ballot(1, "n1")))
        leader.on_output("n1", decided(1, messages.Grant(1)))
        leader.on_output("n1", Decided(2, b""))
        while not node.submitted:
            await asyncio.sleep(0.001)
        [tick] = node.entries()
        assert tick.now_ms >= leader.machine.leases.next_expiry_ms

    with asyncio.Runner(loop_factory=LateLoop) as runner:
        runner.run(body())


# The store's time never gains on real time, and only the leader writes it into the log.


class Replica:
    """A lease clock beside a store whose time is 0.

    Attributes:
        due: The store's time at each request to write it into the log.
    """

    def __init__(self) -> None:
        self.leads = True
        self.due: list[int] = []
        self.machine: Any = mock.Mock(leases=Leases(), now_ms=0, slot=0, stamp=Stamp(0))
        self.clock = LeaseClock("n1", self.machine, lambda: self.leads, self._on_due)

    def grant(self, ttl_ms: int) -> int:
        id: int = self.machine.leases.grant(ttl_ms, 0, 1, ends_with_keys=False)
        self.clock.schedule()
        return id

    def _on_due(self) -> None:
        self.due.append(self.clock.read()[0])


@simulate(seeds=1)
async def test_time_counts_from_an_entry_of_another_replica_but_continues_from_an_own_one(
    world: World,
) -> None:
    replica = Replica()
    replica.machine.stamp = replica.clock.read()[1]
    await asyncio.sleep(5)
    restarted = LeaseClock("n1", replica.machine, bool, mock.Mock())
    other = LeaseClock("n2", replica.machine, bool, mock.Mock())
    await asyncio.sleep(2)
    for clock in restarted, other:
        clock.synchronize()
    assert [restarted.read()[0], other.read()[0]] == pytest.approx([7_000, 0], abs=5)


@simulate(seeds=1)
async def test_the_leader_writes_the_time_once_at_the_earliest_expiry(world: World) -> None:
    replica = Replica()
    for ttl_ms in 800, 300, 500:
        replica.grant(ttl_ms)
    await asyncio.sleep(0.9)
    assert replica.due == pytest.approx([300], abs=5)


@simulate(seeds=1)
async def test_a_renewal_postpones_the_write_until_the_new_expiry(world: World) -> None:
    replica = Replica()
    replica.machine.leases.keep_alive(replica.grant(300), 200)
    await asyncio.sleep(0.9)
    assert replica.due == pytest.approx([500], abs=5)


@simulate(seeds=1)
async def test_nothing_is_written_by_a_former_leader_or_without_leases(world: World) -> None:
    deposed, empty = Replica(), Replica()
    deposed.grant(300)
    deposed.leads = False
    empty.machine.leases.revoke(empty.grant(300))
    await asyncio.sleep(0.4)
    with mock.patch.object(LeaseClock, "schedule") as schedule:
        await asyncio.sleep(2 * TICK_INTERVAL_MS / 1000)
    assert (deposed.due, empty.due, schedule.call_count) == ([], [], 0)


@simulate(seeds=1)
async def test_a_new_leader_knows_of_leases_that_expired_before_its_election(world: World) -> None:
    for ttl_ms, is_overdue in (300, True), (900, False):
        replica = Replica()
        replica.leads = False
        replica.grant(ttl_ms)
        await asyncio.sleep(0.5)
        replica.leads = True
        replica.clock.start()
        await asyncio.sleep(0.5)
        assert (replica.clock.has_overdue_leases, len(replica.due)) == (is_overdue, 1)
