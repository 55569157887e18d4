"""How much longer a replica with a slow disk waits for the others."""

import asyncio

import pytest

from quorate.store.replication.paxos.disk_delay import (
    DECAY,
    MEMORY_S,
    SLOW_SYNC_S,
    SYNC_MAX_S,
    SYNCS_PER_ROUND,
    DiskDelay,
)
from support.store.fakes import config_of, paxos_replicator
from support.virtual_time import in_virtual_time


@in_virtual_time
async def test_the_estimate_rises_at_once_and_falls_with_fast_fsyncs_or_with_time() -> None:
    delay = DiskDelay(lambda: 0.0)
    estimates = []
    for duration_s in (SLOW_SYNC_S / 2, 1.0, 0.001):
        delay.on_sync(duration_s)
        estimates.append(delay.sync_s())
    assert estimates == [0, 1.0, DECAY]
    await asyncio.sleep(MEMORY_S + 1)
    assert delay.sync_s() == 0


@pytest.mark.parametrize(("running_s", "allowed_s"), [(0.01, 0), (1, 1), (3600, SYNC_MAX_S)])
def test_a_running_fsync_counts_up_to_a_limit(running_s: float, allowed_s: float) -> None:
    assert DiskDelay(lambda: running_s).sync_s() == allowed_s


@pytest.mark.parametrize(
    ("leader", "fsyncs"), [("n2", 1), ("n1", SYNCS_PER_ROUND), ("", SYNCS_PER_ROUND)]
)
@in_virtual_time
async def test_a_follower_extends_its_election_timeout_less_than_a_leader_or_a_candidate(
    leader: str, fsyncs: int
) -> None:
    replicator, node = paxos_replicator(config_of("n2"), leader=leader)
    timer, extension_s = node.extend_timer.call_args.args
    assert (timer, extension_s()) == ("election", 0)
    replicator.on_sync(0.5)
    assert extension_s() == fsyncs * 0.5
