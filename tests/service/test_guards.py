"""Each guard of the service is needed: without it, some seed breaks a promise."""

from __future__ import annotations

import pytest

from quorate.testing import run_seed
from service import guards, job_guards, pbft_guards
from service.guard_search import search
from service.patches import patched
from service.sql.two_phase.harness import guards as commit_guards

SEEDS = 30
JOB_SEEDS = 150  # most guards of jobs need a rare coincidence
STORE = guards.GUARDS | {
    f"PBFT: {name}": guard for name, guard in pbft_guards.GUARDS.items() if guard.scenario
}
JOBS = {f"jobs: {name}": guard for name, guard in job_guards.GUARDS.items()}


def test_each_patch_names_something_that_exists() -> None:
    """Some are applied only by `make nightly`, which would notice a renamed function late."""
    for table in (guards, pbft_guards, job_guards, commit_guards):
        for guard in table.GUARDS.values():
            patched(guard.patch)


@pytest.mark.nightly(
    "a new segment of the log takes over what was forced while it was written",
    "a replica that cannot use what it is told waits before it asks again",
    "a write that is sent again takes effect once",
    "a backup keeps the items that change while it is read",
)
@pytest.mark.slow
@pytest.mark.parametrize("name", STORE | JOBS)
def test_a_seed_detects_a_missing_guard(name: str) -> None:
    """The known seed does or, after a change of the service, one of the next."""
    guard = (STORE | JOBS)[name]
    assert search(guard, range(guard.seed, guard.seed + (JOB_SEEDS if name in JOBS else SEEDS)))


@pytest.mark.nightly
@pytest.mark.parametrize("name", STORE)
def test_the_same_seeds_break_no_promise_with_the_guard(name: str) -> None:
    for seed in range(SEEDS):
        error = run_seed(STORE[name].scenario, seed).error
        if error is not None:
            raise error
