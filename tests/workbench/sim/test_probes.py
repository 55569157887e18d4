"""A probe contradicts a decision that is not durable, and leaves any other walk as it was."""

import random
from pathlib import Path

import pytest

from quorate.kernel import Crash
from quorate.workbench.labs.stages import Case, header_for, world_for
from quorate.workbench.sim import replay
from quorate.workbench.sim.probes import Prober
from quorate.workbench.sim.shrinker import shrink
from quorate.workbench.sim.walk import Allowance, Walk
from support.workbench.labs.catalogue import write_solution
from support.workbench.labs.submissions import CORRECT, write_submission

SEEDS = range(10)
LONG_LEASE = Case("ticking", {"clients": 2, "acceptors": 1, "long_terms": True})


def decide(walk: Walk, proposer: str) -> None:
    """Let a proposer of Paxos run both phases with the acceptors a1 and a2."""
    walk.sent.clear()
    walk.time_out(proposer)
    while links := walk.sent_to([proposer, "a1", "a2"]):
        walk.deliver_all(links)


def probed(file: str, seed: int, crashes: int) -> Walk:
    walk = Walk(world_for(file, Case()), random.Random(seed), Allowance(crashes), 100)
    decide(walk, "p1")
    steps = list(walk.steps)
    assert not walk.violated
    assert Prober(walk, ["p1", "p2", "p3"], clients=[]).probe("p1")
    assert walk.steps[: len(steps)] == steps
    assert (walk.steps != steps) == bool(walk.violated)
    return walk


def test_a_durable_decision_survives_its_probes(tmp_path: Path) -> None:
    file = write_solution(tmp_path, "paxos")
    assert not any(probed(file, seed, crashes=9).violated for seed in SEEDS)


def test_a_restarted_quorum_reveals_a_forgotten_vote_in_an_ordinary_trace(tmp_path: Path) -> None:
    file = write_solution(tmp_path, "paxos", "forgets_vote")
    walks = (probed(file, seed, crashes=9) for seed in SEEDS)
    trace = next(walk for walk in walks if walk.violated).trace(header_for(file, Case(), "walk"))
    assert replay(world_for(file, Case()), trace).violated == "agreement"
    assert shrink(trace).after < len(trace.records)


@pytest.mark.parametrize("crashes", [0, 1])
def test_a_probe_has_only_the_crashes_that_the_world_allows(crashes: int, tmp_path: Path) -> None:
    file = write_solution(tmp_path, "paxos", "forgets_vote")
    walks = [probed(file, seed, crashes) for seed in SEEDS]
    assert max(sum(type(step.event) is Crash for step in walk.steps) for walk in walks) == crashes


def test_forks_may_decide_differently(tmp_path: Path) -> None:
    world = world_for(write_solution(tmp_path, "paxos"), Case())
    walk = Walk(world, random.Random(0), Allowance(0), 100)
    forks = [walk.fork(100), walk.fork(100), walk]
    for fork, proposer, value in zip(
        forks, ("p3", "p2", "p1"), ("blue", "green", "red"), strict=True
    ):
        decide(fork, proposer)
        assert f"Decided(value={value!r}" in str([step.left for step in fork.steps])
        assert not fork.violated


@pytest.mark.parametrize(
    ("name", "violations"), [(CORRECT, set()), ("WaitsAShortTermAfterARestart", {"no two holders"})]
)
def test_a_lease_is_probed_before_its_only_use(
    name: str, violations: set[str], tmp_path: Path
) -> None:
    world = world_for(write_submission(tmp_path, "released_lease", name), LONG_LEASE)
    found = set()
    for seed in range(60):
        walk = Walk(world, random.Random(seed), Allowance(9), 100)
        prober = Prober(walk, ["c1", "c2"], clients=[])
        walk.deliver_all(walk.links_from("c1"))
        prober.checkpoint()
        walk.deliver_all(walk.links_from("a1"))
        assert prober.probe("c1")
        found.add(walk.violated)
    assert found - {None} == violations
