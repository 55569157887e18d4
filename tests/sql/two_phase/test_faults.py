"""Transfers between real databases under faults. `make nightly PART=commit` has the long runs."""

from collections.abc import Iterator

import pytest

from campaigns.two_phase.bank import Answer, Entry, Order, Told, false_answers
from campaigns.two_phase.faults import AT_RANDOM, Fault
from campaigns.two_phase.guards import GUARDS, problems
from campaigns.two_phase.random_faults import RandomFaults
from campaigns.two_phase.site import Servers, Site, start_servers
from campaigns.two_phase.step_faults import run_trial
from campaigns.two_phase.steps import COMMIT_STEPS, Step
from campaigns.two_phase.teller import Method, Settings
from campaigns.two_phase.transfers import Style
from support.servers.mariadb import MariaDB
from support.servers.mysql import MySQL


@pytest.fixture(
    scope="module",
    params=[MariaDB, pytest.param(MySQL, marks=pytest.mark.nightly)],
    ids=["mariadb", "mysql"],
)
def servers(request: pytest.FixtureRequest) -> Iterator[Servers]:
    with start_servers(request.param) as started:
        yield started


@pytest.mark.external
def test_the_coordinator_is_killed_at_every_step(servers: Servers) -> None:
    with Site(servers, Settings(idle_timeout=60, store_timeout=30)) as site:
        trials = [run_trial(site, Fault.KILL, step) for step in COMMIT_STEPS]
    assert [trial for trial in trials if trial.problems] == []
    # One transfer precedes each trial's own, which commits exactly if it was decided.
    assert [trial.audit.committed - 1 for trial in trials] == [0, 0, 0, 1, 1, 1]


@pytest.mark.nightly
@pytest.mark.parametrize(
    "name", {(guard.scenario, guard.settings.retention): n for n, guard in GUARDS.items()}.values()
)
def test_the_scenario_of_a_guard_passes_with_the_guard(servers: Servers, name: str) -> None:
    """`make nightly PART=commit` shows that the same scenario fails without the guard.

    Each guard also has a direct test in this folder, so that `make test-all` notices its deletion.
    """
    assert problems(name, servers, is_removed=False) == []


@pytest.mark.external
def test_the_harness_catches_plain_two_phase_commit(servers: Servers) -> None:
    with Site(servers, Settings(Method.TWOPHASE), limit_s=0.5) as site:
        trial = run_trial(site, Fault.KILL, Step.COMMITTED_ONE)
    assert trial.problems == [
        "money made or lost",
        "in one database only",
        "stays prepared",
        "rows stay locked",
    ]


@pytest.mark.external
def test_the_harness_catches_the_result_of_an_attempt_that_was_rolled_back(
    servers: Servers,
) -> None:
    name = "A committed key may be another call's"
    assert problems(name, servers, is_removed=True) == ["false answer"]


def test_each_kind_of_false_response_is_recognized() -> None:
    winner, loser, other = Order(0, "key"), Order(0, "key"), Order(0, "other key")
    journal = [Entry("second", winner.call, "key", 2)]
    true = [
        Answer(winner, Told.COMMITTED, "second"),
        Answer(loser, Told.REPEATED),
        Answer(loser, Told.ABORTED),
        Answer(other, Told.IN_DOUBT),
    ]
    false = [
        Answer(winner, Told.COMMITTED, "first"),
        Answer(loser, Told.COMMITTED, "second"),
        Answer(other, Told.COMMITTED),
        Answer(other, Told.REPEATED),
        Answer(winner, Told.ABORTED),
        Answer(winner, Told.DAMAGED),
    ]
    assert false_answers(true + false, journal) == false


@pytest.mark.external
@pytest.mark.nightly(except_for=["mariadb-100"])
@pytest.mark.parametrize("transfers", [100, 300])
def test_transfers_under_random_faults(servers: Servers, transfers: int) -> None:
    faults = [fault for fault in AT_RANDOM if fault not in (Fault.KILL_POSTGRES, Fault.KILL_XA)]
    faults.remove(Fault.KILL_LEADER)  # with one replica, this is an outage
    with Site(servers, Settings(keys=True, retention=2.0)) as site:
        run = RandomFaults(site, seed=1).run(faults, transfers=transfers, gap=12)
    assert run.problems == [], run
    assert run.audit.committed >= transfers
    assert run.styles.keys() == set(Style)
    assert run.struck.keys() == set(faults)
