"""A few seeds of the campaign. `make nightly PART=objects` runs 1,000, and real processes."""

from functools import partial

import pytest

from campaigns.objects.oracle import Subject
from campaigns.objects.seeded import CONTROLS, STORES, scenario
from support.simulator import run_seed


@pytest.mark.parametrize("subject", Subject)
@pytest.mark.parametrize("store", sorted(set(STORES)))
def test_the_history_is_linearizable_under_faults(store: str, subject: Subject) -> None:
    seed = list(Subject).index(subject)
    run = run_seed(partial(scenario, store=store, subject=subject), seed)
    assert run.error is None
    assert run.result


@pytest.mark.parametrize("name", CONTROLS)
def test_the_oracle_rejects_a_run_without_a_guard(name: str) -> None:
    control = CONTROLS[name]
    seed = next(filter(control.fails, range(200)))
    assert control.run(seed).error is None
