"""Every mutant is caught by the property that it names."""

from collections.abc import Callable

import pytest

from quorate.kernel import Kind
from quorate.protocols import names
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import Mutant, find_mutants, swapped
from quorate.workbench.mutants.paxos.paxos import FreshValue, rivals
from quorate.workbench.sim import replay
from quorate.workbench.studies.mutant_search import Search, search

EVERY = [mutant for name in names() for mutant in find_mutants(name)]


def name_of(mutant: Mutant) -> str:
    return f"{mutant.protocol}-{mutant.name}"


def kind_broken(mutant: Mutant) -> Kind | None:
    """The kind of the property that a mutant breaks, or None if its world has no such property."""
    kinds = {prop.name: prop.kind for prop in mutant.world().properties}
    return kinds.get(mutant.breaks)


def steps_to(mutant: Mutant) -> str:
    """The length of the shortest trace that violates the mutant's property. It must replay."""
    world = mutant.trial()
    violation = check(world).violation
    assert violation is not None, mutant.name
    assert violation.name == mutant.breaks
    if violation.trace is None:
        return "no state shows it"
    again = replay(world, violation.trace)
    assert (again.violated, again.difference) == (mutant.breaks, None)
    return f"{len(violation.trace.records)} steps"


@pytest.mark.nightly(
    except_for=[
        "two_phase_commit",
        "gray_lamport_commit",
        "presumed_abort",
        "presumed_commit",
        "dynamic_paxos_commit",
        "byzantine_generals",
        "failure_detector",
        "heartbeat",
        "reliable_link",
        "multi_paxos",
        "reconfigurable_paxos",
    ]
)
@pytest.mark.parametrize("name", sorted({m.protocol for m in EVERY if m.found_by == "check"}))
def test_the_checker_catches_mutants_by_shortest_traces_of_a_known_length(
    name: str, golden: Callable[[str, str], None]
) -> None:
    caught = [mutant for mutant in find_mutants(name) if mutant.found_by == "check"]
    lines = [f"{mutant.name}: {mutant.breaks}, {steps_to(mutant)}\n" for mutant in caught]
    golden(f"{name}/mutants.txt", "".join(lines))


@pytest.mark.nightly(except_for=["paxos-takes_first_vote", "multi_paxos-ignores_votes"])
@pytest.mark.parametrize(
    "name",
    [
        ("paxos", "accepts_without_raising_promise"),
        ("paxos", "takes_first_vote"),
        ("paxos", "reuses_acceptances_in_next_round"),
        ("multi_paxos", "forgets_votes"),
        ("multi_paxos", "ignores_votes"),
        ("multi_paxos", "promise_omits_truncated_slots"),
        ("paxos", "gives_up_on_duplicates"),
        ("paxos_commit", "accepts_below_promise"),
    ],
    ids="-".join,
)
def test_the_configuration_of_a_mutant_is_safe_with_the_check(name: tuple[str, str]) -> None:
    (mutant,) = (each for each in EVERY if (each.protocol, each.name) == name)
    result = check(mutant.control())
    assert (result.exit_code, result.stop_reason) == (0, None)


def test_a_new_value_after_a_crash_is_safe_if_the_round_survives() -> None:
    result = check(swapped(rivals(), FreshValue), crashes=1)
    assert (result.exit_code, result.stop_reason) == (0, None)


# Fewer than about one in a thousand seeds find these mutants, so it would depend on chance whether
# this test passes. The checker always finds them.
UNFOUND = {
    ("causal_multicast", "flushes_despite_lost_dependencies"),
    ("chandra_toueg", "forgets_round"),
    ("cooperative_termination", "withholds_decision"),  # a coordinator must stop permanently
    # Timeouts hide these if stopped nodes do not return and messages are not late.
    ("command_consensus", "commander_hides_its_crash"),
    ("flooding_consensus", "participates_after_crash"),
    ("flooding_consensus", "hides_its_crash"),
    ("flooding_consensus", "drops_future_rounds"),
    ("flooding_consensus", "accepts_values_from_failed_nodes"),
    ("paxos", "counts_old_acceptances"),
    ("paxos", "reuses_acceptances_in_next_round"),
    ("paxos", "takes_first_vote"),
    ("paxos_commit", "forgets_promise"),
    ("paxos_commit", "reuses_ballot_after_crash"),
    ("reconfigurable_paxos", "counts_old_heartbeats"),
    ("reconfigurable_paxos", "joins_running_probe"),
    ("reconfigurable_paxos", "ignores_inherited_change"),
    ("replicated_commit", "decides_again_after_crash"),
    ("three_phase_commit", "accepts_precommit_after_restart"),
    ("views", "counts_votes_of_old_views"),
}
STEPS_MAX = 30
LONGER = {
    ("multi_paxos", "accepts_below_promise"): 32,
    ("quorum_register", "counts_stale_acks"): 40,
    ("quorum_register", "version_omits_writer"): 40,
    ("quorum_register", "overwrites_newer_version"): 45,
    ("lease", "skips_wait_after_restart"): 40,
    ("lease", "counts_released_grants"): 40,
    ("paxos", "forgets_vote"): 40,
    ("master_lease", "reads_without_lease"): 40,
    ("abcast_by_token", "sequences_after_passing_token"): 40,
    ("multi_paxos", "forgets_promise"): 40,
    ("bayou", "writes_ignore_read_set"): 40,
}
"""Mutants with longer traces: they need several complete writes, reads or multicasts, or their
first failing seed shrinks only to a local minimum."""
APART = {"pbft"}
"""Protocols whose traces remain long after shrinking. They have their own tests."""


FOUND = [m for m in EVERY if (m.protocol, m.name) not in UNFOUND and m.protocol not in APART]
SEEDS = 1_000


@pytest.mark.nightly(
    except_for=[
        "heartbeat-stops_monitoring_after_heartbeat",
        "lease-keeps_minority_grants",
        "two_phase_commit-does_not_resend_decision",
        "three_phase_commit-skips_precommit",
        "reliable_link-counts_any_ack",
        "swim-never_refutes",
        "reconfigurable_paxos-reads_without_quorum",
    ]
)
@pytest.mark.parametrize("mutant", FOUND, ids=name_of)
def test_a_thousand_seeds_find_every_mutant(mutant: Mutant) -> None:
    assert search(Search(mutant.protocol, mutant.name, SEEDS, shrinks=False)).seed is not None


SHOWN = [mutant for mutant in FOUND if kind_broken(mutant) is not Kind.SOMETIMES]
"""Without mutants that make a state unreachable, which no trace can show."""


@pytest.mark.nightly(
    except_for=[
        "reconfigurable_paxos-votes_on_any_disk",
        "two_phase_commit-coordinator_forgets_decision",
        "signed_generals-accepts_late_orders",
        "bayou-forgets_log",
        "heartbeat-treats_timeout_as_crash",
    ]
)
@pytest.mark.parametrize("mutant", SHOWN, ids=name_of)
def test_shrunk_traces_are_short(mutant: Mutant) -> None:
    most = LONGER.get((mutant.protocol, mutant.name), STEPS_MAX)
    steps = search(Search(mutant.protocol, mutant.name, SEEDS)).shrunk
    assert steps is not None
    assert steps <= most


def test_the_checker_finds_the_remaining_mutants() -> None:
    found_by = {(mutant.protocol, mutant.name): mutant.found_by for mutant in EVERY}
    assert {found_by[name] for name in UNFOUND} == {"check"}
