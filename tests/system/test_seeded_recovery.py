"""Work resumes after faults that last, on simulated hosts; see `campaigns.recovery.workload`."""

from functools import partial

import pytest

from campaigns.recovery.seeded import SERVERS, recovers
from campaigns.recovery.workload import LastingFault
from support.simulator import simulate

# Our etcd API renews a lease through the log, and etcd does not, so only real members can tell.
CASES = [
    (store, fault)
    for store in SERVERS
    for fault in LastingFault
    if (store, fault) != ("etcd", LastingFault.SLOW_FLUSHES)
]
SHORT_FORM = [
    (store, fault)
    for store, fault in CASES
    if store not in ("pbft", "etcd") or fault is LastingFault.NEW_SERVER
]


@pytest.mark.parametrize(("store", "fault"), SHORT_FORM)
def test_work_resumes(store: str, fault: LastingFault) -> None:
    lasts_s = 30 if fault is LastingFault.SLOW_FLUSHES else 3
    simulate(partial(recovers, store=store, fault=fault, lasts_s=lasts_s), seeds=(0,))


@pytest.mark.nightly
@pytest.mark.parametrize(("store", "fault"), CASES)
def test_work_resumes_and_continues(store: str, fault: LastingFault) -> None:
    lasts_s = 60 if fault is LastingFault.SLOW_FLUSHES else 12
    simulate(partial(recovers, store=store, fault=fault, lasts_s=lasts_s), seeds=(1, 2, 3))
