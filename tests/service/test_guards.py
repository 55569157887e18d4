"""Each guard of the service is needed: without it, some seed breaks a promise."""

from __future__ import annotations

import pytest

from service import guards, pbft_guards
from service.guards import run, search

SEEDS = 30
GUARDS = guards.GUARDS | {f"PBFT: {name}": it for name, it in pbft_guards.SEEDED.items()}


@pytest.mark.nightly(
    "a new segment of the log takes over what was forced while it was written",
    "a replica that cannot use what it is told waits before it asks again",
    "a write that is sent again takes effect once",
    "a backup keeps the items that change while it is read",
)
@pytest.mark.slow
@pytest.mark.parametrize("name", GUARDS)
def test_a_seed_detects_a_missing_guard(name: str) -> None:
    """The known seed does or, after a change of the service, one of the next."""
    guard = GUARDS[name]
    assert search(guard, range(guard.seed, guard.seed + SEEDS))


@pytest.mark.nightly
@pytest.mark.parametrize("name", GUARDS)
def test_the_same_seeds_break_no_promise_with_the_guard(name: str) -> None:
    for seed in range(SEEDS):
        error = run(GUARDS[name], seed).error
        if error is not None:
            raise error
