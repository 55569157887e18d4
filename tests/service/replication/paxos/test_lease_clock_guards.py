"""The store's time never gains on real time, and only the leader writes it into the log."""

from __future__ import annotations

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate.service.replication.paxos.lease_clock import TICK_INTERVAL_MS, LeaseClock
from quorate.service.store.leases import Leases
from quorate.service.store.log_entry import Stamp
from quorate.testing import World, simulate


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
