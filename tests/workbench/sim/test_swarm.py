"""Many seeds of every protocol: it is safe during faults, and makes progress after them."""

from collections.abc import Callable

import pytest

from quorate.protocols import names, worlds_of
from quorate.workbench.sim.campaigns import Task, campaign
from quorate.workbench.sim.parallel import executor_for

SHORT = {"unsafe_ms": 5_000}
SOME, MANY = 10, 20
"""How many seeds each world runs. All together must take only a few minutes."""
VARIANTS = [
    Task(protocol="ben_or", settings={"nodes": 5, "ones": 2}, fault_settings=SHORT),
    Task(protocol="chandra_toueg", settings={"nodes": 5}, fault_settings=SHORT),
    Task(protocol="paxos", settings={"proposers": 3, "acceptors": 5}, fault_settings=SHORT),
    Task(protocol="paxos", world="colocated", fault_settings=SHORT),
    Task(protocol="multi_paxos", settings={"values": 5, "truncate": 3}, fault_settings=SHORT),
    Task(protocol="quorum_register", world="weighted", fault_settings=SHORT),
    Task(protocol="two_phase_commit", settings={"participants": 5}, fault_settings=SHORT),
]
WORLDS = [*(Task(protocol=name, fault_settings=SHORT) for name in names()), *VARIANTS]
EQUAL = [
    Task(protocol=name, world="equal", fault_settings=SHORT)
    for name in names()
    if "equal" in worlds_of(name)
]


@pytest.mark.nightly(
    "abcast_by_token-main-{}",
    "abcast_by_timestamps-main-{}",
    "views-main-{}",
    "abcast_by_sequencer-main-{}",
    "causal_multicast-main-{}",
    "master_lease-main-{}",
    "primary_backup-main-{}",
    "lease-main-{}",
    "swim-main-{}",
    "bayou-main-{}",
)
@pytest.mark.parametrize("task", WORLDS, ids=lambda t: f"{t.protocol}-{t.world}-{t.settings}")
def test_a_few_seeds_hold(task: Task) -> None:
    result = campaign(task, first=0, count=SOME)
    assert [task.command(run.seed) for run in result.failures] == []
    assert result.bounded == 0
    assert result.reached, (
        "no `sometimes` property was reached: the others may hold for want of runs"
    )


@pytest.mark.nightly
@pytest.mark.parametrize(
    "task", VARIANTS + EQUAL, ids=lambda t: f"{t.protocol}-{t.world}-{t.settings}"
)
def test_many_more_seeds_hold(task: Task, seeds: Callable[[int], int]) -> None:
    """`make nightly PART=campaigns` does the same for the default world of each protocol."""
    count = 5 * MANY if task in EQUAL else seeds(MANY)  # their runs are long
    with executor_for(jobs=2) as executor:
        result = campaign(task, first=1_000, count=count, executor=executor)
    assert [task.command(run.seed) for run in result.failures] == []
    assert result.bounded == 0
