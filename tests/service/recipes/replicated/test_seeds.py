"""A few seeds of the campaign. `make nightly PART=objects` runs 1,000, and real processes."""

import pytest

from campaigns.objects.seeded import STORES, WITHOUT_DEDUPLICATION, scenario, without_sessions
from quorate.testing import run_seed
from support.service.patches import patched
from support.service.workload.setting import Violated

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("store", sorted(set(STORES)))
def test_the_history_is_linearizable_under_faults(store: str) -> None:
    run = run_seed(scenario, STORES.index(store))
    assert run.error is None
    assert run.result


def test_the_checker_finds_a_doubled_call_without_deduplication() -> None:
    with patched(WITHOUT_DEDUPLICATION):
        runs = (run_seed(without_sessions, seed) for seed in range(200))
        failed = next(run for run in runs if isinstance(run.error, Violated))
    assert run_seed(without_sessions, failed.seed).error is None
