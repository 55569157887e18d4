"""Each guard of the service is needed: a seed breaks a promise without it, and none with it.

Both halves are necessary. A test that only patches a guard out and expects a violation still passes
when the guard has been deleted from the source.
"""

import pytest

from campaigns import guards, job_guards, lock_guards, pbft_guards, promise_guards, shard_guards
from campaigns.guard_search import Guard, search
from campaigns.postgres import guards as postgres_guards
from campaigns.two_phase import guards as commit_guards
from support.simulator import run_seed
from support.system.patches import patched

SEEDS = 30
JOB_SEEDS = 150  # most guards of jobs need a rare coincidence
STORE = guards.GUARDS | {
    f"PBFT: {name}": guard for name, guard in pbft_guards.GUARDS.items() if guard.scenario
}
STORE |= {f"PostgreSQL: {name}": guard for name, guard in postgres_guards.GUARDS.items()}
STORE |= {f"locks: {name}": guard for name, guard in lock_guards.GUARDS.items()}
JOBS = {f"jobs: {name}": guard for name, guard in job_guards.GUARDS.items()}
JOBS |= {f"shards: {name}": guard for name, guard in shard_guards.GUARDS.items()}
JOBS |= {f"promises: {name}": guard for name, guard in promise_guards.GUARDS.items()}
EXPENSIVE = (
    "a new segment of the log takes over what was forced while it was written",
    "a replica that cannot use what it is told waits before it asks again",
    "a write that is sent again takes effect once",
    "a backup keeps the items that change while it is read",
)
"""For these, `make test-all` runs only the half with the guard, at the known seed."""


def run_with_guard(guard: Guard, seed: int) -> None:
    assert guard.scenario is not None
    error = run_seed(guard.scenario, seed).error
    if error is not None:
        raise error


def test_each_patch_names_something_that_exists() -> None:
    """Some are applied only by `make nightly`, which would notice a renamed function late."""
    tables = guards, pbft_guards, job_guards, lock_guards, promise_guards, shard_guards
    for table in (*tables, commit_guards, postgres_guards):
        for guard in table.GUARDS.values():
            patched(guard.patch)


@pytest.mark.nightly(*EXPENSIVE)
@pytest.mark.parametrize("name", STORE | JOBS)
def test_a_seed_fails_without_the_guard_and_passes_with_it(name: str) -> None:
    """That is the known seed or, after a change of the service, one of the next."""
    guard = (STORE | JOBS)[name]
    seed, _ = search(guard, range(guard.seed, guard.seed + (JOB_SEEDS if name in JOBS else SEEDS)))
    run_with_guard(guard, seed)
    if name in EXPENSIVE:
        assert seed == guard.seed, "update the known seed, on which `make test-all` relies"


@pytest.mark.parametrize("name", EXPENSIVE)
def test_the_known_seed_passes_with_the_guard(name: str) -> None:
    run_with_guard(STORE[name], STORE[name].seed)


@pytest.mark.nightly
@pytest.mark.parametrize("name", STORE)
def test_further_seeds_pass_with_the_guard(name: str) -> None:
    for seed in range(SEEDS):
        run_with_guard(STORE[name], seed)
