"""The shipped service keeps its promises, and clients make progress, under seeds of faults."""

from __future__ import annotations

from functools import partial

import pytest

from campaigns.seeded_faults import FILES, scenario
from support.simulator import FaultKind, run_seed, simulate

SEEDS = 2  # `make nightly PART=seeds` runs 5,000


@pytest.mark.slow
@pytest.mark.parametrize("at_once", [1, 2])
def test_the_service_keeps_its_promises_whatever_fails(at_once: int) -> None:
    runs = simulate(partial(scenario, at_once=at_once, faults_s=4.0), seeds=SEEDS)
    assert sum(run.result for run in runs) > 30 * SEEDS


@pytest.mark.slow
@pytest.mark.parametrize("seed", [9, 19])
def test_a_power_loss_after_an_interrupted_file_operation_loses_nothing(seed):
    """Replicas are killed at single file operations, or stop because one has failed."""
    run = run_seed(partial(scenario, **FILES), seed)
    if run.error is not None:
        raise run.error
    assert run.counts["stopped at a file operation"]


EARLIER = tuple(kind for kind in FaultKind if kind != "disk corruption")
EARLIER_PARTS = ("registers", "locks")


@pytest.mark.nightly(except_for=["0-2-kinds1", "1-1-kinds2", "0-2-kinds4", "14-1-kinds14"])
@pytest.mark.slow
@pytest.mark.parametrize(
    ("seed", "at_once", "kinds"),
    [
        # A replica that others had not seen for two starts was mistaken for a copy of itself.
        (1000, 2, EARLIER),
        # A backup was mistaken for the original, which had continued since.
        (0, 2, ("older",)),
        # A replica with a damaged snapshot did not say what to do about it.
        (1, 1, ("disk corruption",)),
        # A replica with a slow disk let the store's time jump ahead before it was known to lead.
        # Leases ended early, and later ones never.
        (20, 2, tuple(FaultKind)),
        (0, 2, ("emptied",)),
        # A power loss undid how a disk had been told from its copy, so it was mistaken for another.
        (401, 2, tuple(FaultKind)),
        # A leader waited for a change of members that it had learned of during its election.
        (35, 2, tuple(FaultKind)),
        # An emptied replica truncated its log before it knew the members, and then forgot that.
        (1375, 2, tuple(FaultKind)),
        # A client read the leader's clock only once. After a minute of drift, all writes were late.
        (905, 1, tuple(FaultKind)),
        # A disk that had been full accepted no large writes, although it had space again.
        (1769, 2, tuple(FaultKind)),
        # A greeting delayed for seconds by a cut link took the vote of the sender's new disk.
        (1623, 2, tuple(FaultKind)),
        # A replica that started without spare files served no clients, but led.
        (5266, 2, tuple(FaultKind)),
        # A replica that lagged behind mistook a disk that was new to it for an older copy.
        (5290, 2, tuple(FaultKind)),
        # A replica that returned had to learn that members had changed, but no replica led.
        (5747, 2, tuple(FaultKind)),
        # A client that could not reach the leader waited, although it reached the others.
        (14, 1, ("unreachable",)),
    ],
)
def test_seeds_that_have_failed(seed: int, at_once: int, kinds: tuple[str, ...]) -> None:
    error = run_seed(
        partial(scenario, kinds=kinds, at_once=at_once, faults_s=10.0, parts=EARLIER_PARTS), seed
    ).error
    if error is not None:
        raise error
