"""The timeouts of PBFT adapt to a slow cluster, and no faulty replica can abuse that."""

import asyncio
from functools import partial
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import asdict, replace

from campaigns.seeded_overload import LOADS, TIMEOUT_S, scenario
from quorate import AsyncClient, OutcomeUnknown, ServiceError
from quorate.kernel import At, Context, Map, Receive, SetTimer, Signed, Timeout
from quorate.protocols.byzantine.pbft.clock import Clock
from quorate.protocols.byzantine.pbft.delays import Delays
from quorate.protocols.byzantine.pbft.host import Host
from quorate.protocols.byzantine.pbft.messages import Executed, Ordered
from quorate.protocols.byzantine.pbft.min_throughput import MinThroughput
from quorate.protocols.byzantine.pbft.pending import Pending
from quorate.protocols.byzantine.pbft.replica import STATUS_MS, Replica
from quorate.protocols.byzantine.pbft.shipped import shipped_group, shipped_replica
from quorate.protocols.byzantine.pbft.state import Operation, Snapshot, Stamp
from quorate.server.replica import Server
from quorate.store.api.framing import encode_body
from quorate.store.api.messages import Command, Grant, KeepAlive, OpenSession, Write
from store.replication.pbft.test_pbft import backend_in
from store.replication.pbft.test_pbft_time import LATEST_S, TTL_S, lifetime_s, simulated, views
from support.simulator import World, run_seed
from support.system.liars.time import HOUR_MS, LIARS, Clinging
from support.system.simulated_pbft import NAMES, SimulatedCluster

LINK_S = 1.5
CLOCK = Clock(250, 500)


def slow_links(world: World, delay_s: float = LINK_S) -> None:
    for number, one in enumerate(NAMES):
        for other in NAMES[:number]:
            world.link(one, other).delay(delay_s, delay_s)


@pytest.mark.parametrize(("load", "writes_min"), [("stalls", 30), ("backlog", 15)])
def test_a_starved_cluster_settles_in_a_view(load: str, writes_min: int) -> None:
    outcome = run_seed(partial(scenario, protocol="pbft", load=LOADS[load], for_s=30), 0).result
    assert outcome.views <= 1
    assert outcome.outage_s < TIMEOUT_S
    assert len(outcome.successes) >= writes_min


def test_a_recovered_cluster_fails_over_quickly_again() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        slow_links(world, 1.0)
        await asyncio.sleep(3)
        await client.put("key", "slow")
        assert views(cluster) == [0] * 4
        slow_links(world, 0.001)
        await asyncio.sleep(35)
        world.host("n1").crash()
        began_s = world.now
        await client.put("key", "fast")
        assert world.now - began_s < 1.6

    simulated(work)


def test_a_lease_from_an_old_stamp_lasts_its_ttl() -> None:
    """The primary stamps as early as its extension allows, and later tells the truth."""

    def backdates(server: Server) -> None:
        class Backdating(Clinging):
            def new_stamp(self, ctx: Context) -> Stamp | None:
                if self.state.count > 1:  # the client's check of its token comes first
                    return Clinging.new_stamp(self, ctx)
                assert self.group.clock is not None
                return self.group.clock.stamp(self.now_ms(ctx) - 6_000, 6_000)

        server.node.actor = Backdating(**asdict(server.node.actor))

    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        sent_s = world.now
        await client.put("key", "value", ttl=8)
        assert views(cluster) == [0] * 4
        while await client.get("key") is not None:
            await asyncio.sleep(0.5)
        assert 8 <= world.now - sent_s < 11

    with (
        mock.patch.object(Delays, "expected_ms", return_value=3_500),
        mock.patch.dict(LIARS, backdates=backdates),
    ):
        simulated(work, "backdates")


def test_a_late_renewal_does_not_shorten_an_extended_lease(tmp_path: Path) -> None:
    executor = backend_in(tmp_path).executor
    leases = executor.machine.leases

    def execute(session: int, command: Command, extension_ms: int) -> int:
        op = encode_body([Write(session, 1, 1, 0, [OpenSession(), command])])
        stamp = Stamp(1_000, 0, extension_ms=extension_ms)
        executor.execute_batch(Ordered(0, session, (Operation("c", session, op),), False, stamp))
        return leases.next_expiry_ms

    assert execute(1, Grant(10_000), 2_000) == 13_000
    assert execute(2, KeepAlive(leases.last_id), 5_000) == 16_000
    assert execute(3, KeepAlive(leases.last_id), 0) == 16_000


@pytest.mark.parametrize("liar", ["time extended", "feigns delays"])
def test_a_faulty_replica_cannot_lengthen_the_timeouts_of_a_healthy_cluster(liar: str) -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        assert TTL_S <= await lifetime_s(world, cluster, client) <= LATEST_S
        assert views(cluster) == [1] * 4

    simulated(work, liar)


def test_the_adapted_delay_has_a_limit_and_needs_f_plus_1_replicas() -> None:
    one = Delays().observe(CLOCK, "n1", HOUR_MS, HOUR_MS)
    assert (one.measured_ms(1), one.expected_ms(1)) == (0, 0)
    two = one.observe(CLOCK, "n2", HOUR_MS, HOUR_MS)
    assert (two.measured_ms(1), two.expected_ms(1)) == (4_000, 8_000)
    assert two.without("n2") == one
    assert Delays().observe(CLOCK, "n1", CLOCK.skew_ms, 0) == Delays()


def test_a_client_whose_call_timed_out_is_served_by_a_slow_cluster() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("key", "first")
        slow_links(world)
        await asyncio.sleep(4)
        with pytest.raises(OutcomeUnknown):
            await client.put("key", "abandoned", timeout=1)
        await client.put("key", "served", timeout=20)

    simulated(work)


def test_calls_end_at_their_timeouts_and_back_off_while_the_cluster_stalls() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("key", "1")
        for name in NAMES[:2]:
            world.host(name).pause()
        is_authentic = Replica.is_authentic
        with mock.patch.object(Replica, "is_authentic", autospec=True) as received:
            received.side_effect = is_authentic
            with pytest.raises(OutcomeUnknown):
                await client.put("key", "2", timeout=7)
        assert 4 < sum(call.args[0].me == "n4" for call in received.call_args_list) < 12
        for call in (
            partial(client.put, "key", "3"),
            partial(client.get, "key"),
            partial(client.range, prefix="k"),
            partial(client.update, "key", lambda old: old, b""),
        ):
            began_s = world.now
            with pytest.raises(ServiceError):
                await call(timeout=1)
            assert world.now - began_s == pytest.approx(1, abs=0.02)
        began_s = world.now
        await client.close()
        assert world.now - began_s < 0.02

    simulated(work)


# The rules of a single backup.

GROUP = shipped_group(NAMES, CLOCK, signed=True, reads=False, interval=4, window=8)
SLOW = Delays(reports=Map({"n1": 1_000, "n2": 1_000}))


def waiting_backup(**fields: Any) -> Replica:
    """n3, whose view timer runs for a request that arrived at the time 0."""
    request = Signed("c1", Operation("c1", 1, b"op"))
    pending = Pending().put(request).arrive("c1", 0)
    return replace(shipped_replica("n3", GROUP), pending=pending, timer_running=True, **fields)


def after(replica: Replica, timer: str) -> Replica:
    return replica.step(At(1_000, Timeout(timer)))[0]


def test_the_view_timeout_follows_the_delay_and_doubles_up_to_a_limit() -> None:
    timeouts_ms = [waiting_backup(attempts=n).view_timeout_ms(2_000) for n in range(5)]
    assert timeouts_ms == [8_000, 16_000, 32_000, 64_000, 64_000]


def test_a_running_view_timer_is_extended_once_for_each_rise_of_the_delay() -> None:
    assert after(waiting_backup(), "view").view == 1
    extended = after(waiting_backup(delays=SLOW), "view")
    assert (extended.view, after(extended, "view").view) == (0, 1)


@pytest.mark.parametrize(("delays", "view"), [(Delays(), 1), (SLOW, 0)])
def test_a_slow_cluster_requires_no_minimum_throughput(delays: Delays, view: int) -> None:
    throughput = MinThroughput(required=10, was_waiting=True)
    backup = waiting_backup(delays=delays, throughput=throughput, state=Snapshot(count=1))
    assert after(backup, "throughput").view == view


def test_a_primary_does_not_leave_its_view_for_its_own_throughput() -> None:
    throughput = MinThroughput(required=10, was_waiting=True)
    primary = waiting_backup(view=2, throughput=throughput, state=Snapshot(count=1))
    assert primary.leads
    assert after(primary, "throughput").leads


@pytest.mark.parametrize(("delays", "is_progress"), [(Delays(), False), (SLOW, True)])
def test_a_slow_cluster_tolerates_longer_queues(delays: Delays, is_progress: bool) -> None:
    running = Host(1, (Operation("c2", 1, b"op"),))
    backup = waiting_backup(delays=delays, host=running, attempts=1)
    executed = At(CLOCK.wait_limit_ms + 1, Receive("n3", Executed(1, (b"result",))))
    assert (backup.step(executed)[0].attempts == 0) == is_progress


@pytest.mark.parametrize(("delays", "periods"), [(Delays(), 1), (SLOW, 4)])
def test_a_slow_cluster_sends_fewer_statuses(delays: Delays, periods: int) -> None:
    _, effects = waiting_backup(delays=delays).step(At(1_000, Timeout("status")))
    [timer] = [effect for effect in effects if isinstance(effect, SetTimer)]
    assert timer.after_ms[0] // STATUS_MS[0] == periods
