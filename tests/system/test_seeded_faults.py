"""The shipped service keeps its promises, and clients make progress, under seeds of faults."""

from functools import partial

import pytest

from campaigns.seeded_faults import FILES, scenario
from support.simulator import FaultKind, run_seed, simulate

SEEDS = 2  # `make nightly PART=seeds` runs 2,000


@pytest.mark.parametrize("at_once", [1, 2])
def test_the_service_keeps_its_promises_whatever_fails(at_once: int) -> None:
    runs = simulate(partial(scenario, at_once=at_once, faults_s=4.0), seeds=SEEDS)
    assert sum(run.result for run in runs) > 30 * SEEDS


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
@pytest.mark.parametrize(
    ("seed", "at_once", "kinds"),
    [
        # A replica that others have not seen for two starts must not be taken for a copy of itself.
        (1000, 2, EARLIER),
        # A backup must not be taken for the original, which has continued since.
        (0, 2, ("older",)),
        # A replica with a damaged snapshot must say what to do about it.
        (1, 1, ("disk corruption",)),
        # A replica with a slow disk must not advance the store's time before it is known to lead.
        # Leases would end early, and later ones never.
        (20, 2, tuple(FaultKind)),
        (0, 2, ("emptied",)),
        # A power loss must not undo the marks that tell a disk from its copy.
        (401, 2, tuple(FaultKind)),
        # A leader must not wait for a change of members that it has learned of during its election.
        (35, 2, tuple(FaultKind)),
        # An emptied replica that truncates its log before it knows the members must remember that.
        (1375, 2, tuple(FaultKind)),
        # A client must read the leader's clock again, or drift would make all its writes late.
        (905, 1, tuple(FaultKind)),
        # A disk that has been full must accept large writes once it has space again.
        (1769, 2, tuple(FaultKind)),
        # A greeting that a cut link has delayed must not take the vote of the sender's new disk.
        (1623, 2, tuple(FaultKind)),
        # A replica that starts without spare files must not lead while it serves no clients.
        (5266, 2, tuple(FaultKind)),
        # A lagging replica must not take a disk that is new to it for an older copy.
        (5290, 2, tuple(FaultKind)),
        # A replica that returns must learn of new members, although no replica leads.
        (5747, 2, tuple(FaultKind)),
        # A client that cannot reach the leader must be served through the others.
        (14, 1, ("unreachable",)),
    ],
)
def test_seeds_that_have_failed(seed: int, at_once: int, kinds: tuple[str, ...]) -> None:
    error = run_seed(
        partial(scenario, kinds=kinds, at_once=at_once, faults_s=10.0, parts=EARLIER_PARTS), seed
    ).error
    if error is not None:
        raise error
