"""Short forms of the campaigns for tentative calls. `make nightly PART=offline` runs them fully."""

import asyncio
from pathlib import Path
from typing import Any

import pytest

from campaigns.offline import live, seeded
from quorate.properties import convergence, sessions
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.offline.journal import CallJournal
from quorate.recipes.objects.offline.tentative import TentativeLog
from support.simulator import run_seed, simulate
from support.system.patches import Patch, nothing, patched, replaced_by


def test_the_properties_of_bayou_hold_under_faults() -> None:
    assert [run.result for run in simulate(seeded.scenario, seeds=6)] == [set()] * 6


def keeping_the_tentative_outcome(real: Any) -> Any:
    return lambda journal, sql, *values: "SET outcome" in sql or real(journal, sql, *values)


def discarding_the_tentative_state(real: Any) -> Any:
    async def without_own_calls(log: TentativeLog) -> Any:
        state = await real(log)
        return type(state)(log._document.clone())

    return without_own_calls


NO_WAIT = replaced_by(lambda _: asyncio.sleep(0))
MUTANTS: dict[str, tuple[Patch, int]] = {
    convergence.ONE_ORDER: ((Document, "first_conflict", nothing), 0),
    convergence.FOR_GOOD: ((CallJournal, "save_entry", nothing), 0),
    convergence.converged.name: ((TentativeLog, "run", NO_WAIT), 0),
    sessions.READ_YOUR_WRITES: (
        (TentativeLog, "_tentative_state", discarding_the_tentative_state),
        0,
    ),
    sessions.MONOTONIC_READS: ((CallJournal, "save_entry", nothing), 0),
    sessions.MONOTONIC_WRITES: ((TentativeLog, "drain", NO_WAIT), 3),
    sessions.WRITES_FOLLOW_READS: ((TentativeLog, "drain", NO_WAIT), 3),
    seeded.OUTCOMES: ((CallJournal, "_queue", keeping_the_tentative_outcome), 0),
}
"""For each promise, a patch that breaks it, and the seed at which to begin the search."""


@pytest.mark.parametrize("promise", MUTANTS)
def test_each_promise_has_a_mutant_that_breaks_it(promise: str) -> None:
    patch, first = MUTANTS[promise]
    with patched(patch):
        runs = (run_seed(seeded.scenario, seed) for seed in range(first, first + 60))
        seed = next(run.seed for run in runs if promise in (run.result or ()))
    assert run_seed(seeded.scenario, seed).result == set()


def test_real_programs_that_are_killed_lose_and_double_no_call(tmp_path: Path) -> None:
    assert live.campaign(tmp_path, 50, kills=1, nodes=1)["committed"] == 150
