"""Every mutant is caught by the property that it names."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from quorate.kernel import Kind
from quorate.protocols import names
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import Mutant, find_mutants, swapped
from quorate.workbench.mutants.paxos.paxos import FreshValue, rivals
from quorate.workbench.sim import replay
from quorate.workbench.studies.mutant_search import Search, search

pytestmark = pytest.mark.slow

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
        ("paxos", "does_not_raise"),
        ("paxos", "takes_first_vote"),
        ("paxos", "keeps_acceptances"),
        ("multi_paxos", "forgets_votes"),
        ("multi_paxos", "ignores_votes"),
        ("multi_paxos", "promises_truncated"),
        ("paxos", "gives_up_on_duplicates"),
        ("paxos_commit", "accepts_late"),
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
    ("causal_multicast", "delivers_what_is_left"),
    ("chandra_toueg", "proposes_twice"),
    ("cooperative_termination", "keeps_silent"),  # a coordinator must stop for good
    # Timeouts hide these if stopped nodes do not return and messages are not late.
    ("command_consensus", "commander_comes_back_in_silence"),
    ("flooding_consensus", "comes_back_as_if_nothing_were"),
    ("flooding_consensus", "comes_back_in_silence"),
    ("flooding_consensus", "forgets_what_is_ahead"),
    ("flooding_consensus", "listens_to_the_failed"),
    ("paxos", "counts_old_acceptances"),
    ("paxos", "keeps_acceptances"),
    ("paxos", "takes_first_vote"),
    ("paxos_commit", "forgets_promise"),
    ("paxos_commit", "leads_on_after_crash"),
    ("replicated_commit", "decides_anew"),
    ("three_phase_commit", "takes_precommit"),
    ("views", "counts_any_answer"),
}
STEPS_MAX = 30
LONGER = {
    ("quorum_register", "counts_any_answer"): 40,
    ("quorum_register", "version_unnamed"): 40,
    ("quorum_register", "keeps_the_last"): 45,
    ("lease", "does_not_wait"): 40,
    ("lease", "takes_late_grants"): 40,
    ("paxos", "forgets_vote"): 40,
    ("master_lease", "needs_no_lease"): 40,
    ("abcast_by_token", "gives_it_twice"): 40,
    ("multi_paxos", "forgets_promise"): 40,
    ("bayou", "writes_without_read"): 40,
}
"""Mutants with longer traces: they need several complete writes, reads or multicasts, or their
first failing seed shrinks only to a local minimum."""
APART = {"pbft"}
"""Protocols whose traces remain long after shrinking. They have their own tests."""


FOUND = [m for m in EVERY if (m.protocol, m.name) not in UNFOUND and m.protocol not in APART]
SEEDS = 1_000


@pytest.mark.nightly(
    except_for=[
        "heartbeat-expects_once",
        "lease-keeps_grants",
        "two_phase_commit-does_not_respond",
        "three_phase_commit-commits_at_once",
        "reliable_link-counts_any_ack",
        "swim-never_refutes",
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
        "two_phase_commit-coordinator_forgets",
        "signed_generals-listens_too_long",
        "bayou-forgets",
        "heartbeat-takes_silence",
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
