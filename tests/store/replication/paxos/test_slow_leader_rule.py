"""When n1 hands over, with the test in the place of the survey. A check follows each 0.5 s."""

import asyncio
import math
import time
from collections.abc import Iterator
from types import SimpleNamespace
from unittest import mock

import pytest

from quorate.store.replication.paxos import slow_leader
from quorate.store.replication.paxos.slow_leader import MEMORY_S, SLOW_CHECKS, SlowLeader
from support.store.fakes import fake_node
from support.virtual_time import in_virtual_time

FAST_S, SLOW_S = 0.005, 0.2
CHECKS_MAX = 50


@pytest.fixture(autouse=True)
def cpu_clock() -> Iterator[None]:
    """Let the test decide how much processor time the replica uses."""
    clocks = mock.Mock(monotonic=lambda: time.monotonic(), **{"thread_time.return_value": 0.0})
    with mock.patch.object(slow_leader, "time", clocks):
        yield


class Leader(SlowLeader):
    """The rule at n1, whose round is slow, while that of n2 would be fast."""

    def __init__(self) -> None:
        node = self.node = fake_node()
        node.actor = SimpleNamespace(me="n1")
        self.survey, self.handover = mock.Mock(), mock.Mock(successor=min)
        self.set_rounds(SLOW_S, FAST_S)
        super().__init__(node, self.survey, self.handover)

    def set_rounds(self, own_s: float, other_s: float) -> None:
        self.survey.round_s.return_value = own_s
        self.survey.rounds_s.return_value = {"n2": other_s}

    async def checks_until_offer(
        self, most: int = CHECKS_MAX, leader: str = "n1", lag_s: float = 0, cpu_s: float = 0
    ) -> int | None:
        """Return after how many checks n1 asks n2 to take over; None if it does not."""
        self.handover.offer.reset_mock()
        for count in range(1, most + 1):
            await asyncio.sleep(0.5)
            slow_leader.time.thread_time.return_value += cpu_s
            self.check(leader, lag_s)
            if self.handover.offer.called:
                return count
        return None


@in_virtual_time
async def test_each_offer_doubles_the_wait_until_the_last_one_is_long_past() -> None:
    leader = Leader()
    assert [await leader.checks_until_offer() for _ in range(3)] == [10, 20, 40]
    await asyncio.sleep(MEMORY_S)
    assert await leader.checks_until_offer() == SLOW_CHECKS


@pytest.mark.parametrize("own_s", [FAST_S, math.inf])
@in_virtual_time
async def test_a_fast_check_takes_back_two_slow_ones_and_an_election_all(own_s: float) -> None:
    """A check without a figure, for which no majority has responded, counts as a fast one."""
    leader = Leader()
    assert await leader.checks_until_offer(9) is None
    leader.on_leading(was_asked=False)
    assert await leader.checks_until_offer(9) is None
    leader.set_rounds(own_s, FAST_S)
    assert await leader.checks_until_offer(2) is None
    leader.set_rounds(SLOW_S, FAST_S)
    assert await leader.checks_until_offer() == SLOW_CHECKS - (9 - 2 * 2)


@in_virtual_time
async def test_a_slow_disk_counts_only_when_a_new_fsync_confirms_it() -> None:
    """The disk explains the whole round. Each of six slow fsyncs counts once, although a fast one
    and 20 checks follow it. An fsync that hangs then supplies the other four checks."""
    leader = Leader()
    leader.node.usual_sync_s = leader.node.running_sync_s = SLOW_S
    for _ in range(6):
        leader.on_sync(SLOW_S)
        leader.on_sync(FAST_S)
        assert await leader.checks_until_offer(20) is None
    leader.node.running_sync_s = 1.0
    assert await leader.checks_until_offer() == SLOW_CHECKS - 6


@pytest.mark.parametrize(("fast_checks", "remaining"), [(8, 1), (12, SLOW_CHECKS)])
@in_virtual_time
async def test_separate_hiccups_of_a_disk_do_not_add_up(fast_checks: int, remaining: int) -> None:
    """After nine slow checks, the disk is fast for 4 or 6 s, but its estimate remains high."""
    leader = Leader()
    leader.node.usual_sync_s, leader.node.running_sync_s = SLOW_S, 1.0
    assert await leader.checks_until_offer(9) is None
    leader.node.running_sync_s = 0.0
    for _ in range(fast_checks):
        leader.on_sync(FAST_S)
        assert await leader.checks_until_offer(1) is None
    leader.node.running_sync_s = 1.0
    assert await leader.checks_until_offer() == remaining


@pytest.mark.parametrize(("near_s", "successor"), [(0.07, "n2"), (0.15, "n3")])
@in_virtual_time
async def test_a_near_successor_must_halve_the_round(near_s: float, successor: str) -> None:
    """The round of 200 ms is much slower only than the 55 ms of n3, but the handover prefers n2."""
    leader = Leader()
    leader.survey.rounds_s.return_value = {"n2": near_s, "n3": 0.055}
    await leader.checks_until_offer()
    assert leader.handover.offer.call_args.args[0] == successor


@in_virtual_time
async def test_neither_a_follower_nor_a_leader_without_figures_hands_over() -> None:
    leader = Leader()
    assert await leader.checks_until_offer(leader="n2") is None
    leader.set_rounds(math.inf, FAST_S)
    assert await leader.checks_until_offer() is None


@in_virtual_time
async def test_a_late_event_loop_excuses_a_leader_only_while_it_is_busy() -> None:
    """Four lags of 50 ms explain the whole round. The earlier load does not excuse later stalls."""
    leader = Leader()
    assert await leader.checks_until_offer(lag_s=0.05, cpu_s=0.4) is None
    assert await leader.checks_until_offer(lag_s=0.05, cpu_s=0) is not None


@pytest.mark.parametrize(
    ("was_asked", "healthy_checks", "own_s", "stays"),
    [
        pytest.param(True, 0, SLOW_S, True, id="the slowness came with the leadership"),
        pytest.param(False, 0, SLOW_S, False, id="n1 was elected without a handover"),
        pytest.param(True, 30, SLOW_S, False, id="n1 has led well for 15 s"),
        pytest.param(True, 0, 4 * SLOW_S, False, id="n1 is much slower than n2 was"),
    ],
)
@in_virtual_time
async def test_a_successor_stays_only_if_it_has_inherited_its_slowness(
    was_asked: bool, healthy_checks: int, own_s: float, stays: bool
) -> None:
    """n2 was slow while it led, and has been fast since n1 took over."""
    leader = Leader()
    leader.set_rounds(FAST_S, SLOW_S)
    await leader.checks_until_offer(1, leader="n2")
    leader.on_leading(was_asked=was_asked)
    leader.set_rounds(FAST_S, FAST_S)
    await leader.checks_until_offer(healthy_checks)
    leader.set_rounds(own_s, FAST_S)
    assert (await leader.checks_until_offer() is None) == stays
