"""The specification of atomic commit holds, each of its guards is needed, and the obvious design
is wrong."""

import pytest

from quorate.workbench import check_spec
from quorate.workbench.modelcheck.verdict import Status
from quorate.workbench.spec import Spec, broken_property
from support.specs import decision_counters
from support.specs.idempotency_keys import IdempotencyKeys
from support.specs.key_per_transaction import KeyPerTransaction

MUTANTS = decision_counters.DecisionCounters.__subclasses__() + IdempotencyKeys.__subclasses__()


def violated(spec: Spec, *, keep_going: bool = False) -> set[str]:
    verdicts = check_spec(spec, keep_going=keep_going).verdicts
    return {each.name for each in verdicts if each.verdict is Status.VIOLATED}


@pytest.mark.parametrize(
    "settings",
    [
        {"hides": True},
        {"transactions": 2, "restores": False},
        {"participants": 1, "restores": False},
        {"participants": 2, "restores": False},
        pytest.param({"participants": 1, "transactions": 2}, marks=pytest.mark.nightly),
        pytest.param({"transactions": 2, "hides": True}, marks=pytest.mark.nightly),
        pytest.param({"transactions": 2, "agents": 2}, marks=pytest.mark.nightly),
    ],
    ids=str,
)
def test_the_protocol_is_safe_and_live(settings: dict[str, int]) -> None:
    result = check_spec(
        decision_counters.DecisionCounters(**settings), states_max=10**7, graph_max=10**7
    )
    verdicts = {each.name: each.verdict for each in result.verdicts}
    assert result.stop_reason is None
    assert "nothing stays in doubt" in verdicts
    assert set(verdicts.values()) == {Status.HOLDS}


def test_callers_with_one_key_are_told_the_truth() -> None:
    result = check_spec(IdempotencyKeys())
    assert result.stop_reason is None
    assert {each.verdict for each in result.verdicts} == {Status.HOLDS}


@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda mutant: mutant.__name__)
def test_each_guard_is_needed(mutant: type[Spec]) -> None:
    assert broken_property(mutant) in violated(mutant())


@pytest.mark.parametrize(
    ("forgets", "broken"),
    [
        ("all", {"all or nothing", "the caller is told the truth"}),
        ("commits", {"the caller is told the truth"}),
        ("none", set()),
    ],
)
def test_a_key_for_each_transaction_can_never_be_deleted(forgets: str, broken: set[str]) -> None:
    assert violated(KeyPerTransaction(forgets=forgets), keep_going=True) == broken
