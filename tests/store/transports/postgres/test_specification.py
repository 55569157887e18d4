"""The specifications of the store on PostgreSQL hold, and each of their guards is needed."""

import pytest

from quorate.workbench import check_spec
from quorate.workbench.modelcheck.verdict import Status
from quorate.workbench.spec import Spec, broken_property
from support.specs.database_failover import DatabaseFailover
from support.specs.database_flush import DatabaseFlush
from support.specs.database_log import DatabaseLog

SPECS = DatabaseFlush, DatabaseLog, DatabaseFailover
MUTANTS = [mutant for spec in SPECS for mutant in spec.__subclasses__()]


@pytest.mark.parametrize(
    ("spec", "settings"),
    [
        (DatabaseFlush, {"entries": 2}),
        (DatabaseLog, {"entries": 2}),
        (DatabaseLog, {"entries": 2, "rollback": True}),
        (DatabaseFailover, {}),
        pytest.param(DatabaseFlush, {"entries": 4}, marks=pytest.mark.nightly),
        pytest.param(DatabaseLog, {"entries": 4}, marks=pytest.mark.nightly),
        pytest.param(DatabaseLog, {"rollback": True}, marks=pytest.mark.nightly),
        pytest.param(DatabaseFailover, {"ttl": 2, "grace": 3}, marks=pytest.mark.nightly),
    ],
    ids=lambda value: getattr(value, "__name__", str(value)),
)
def test_the_design_is_safe(spec: type[Spec], settings: dict[str, int]) -> None:
    result = check_spec(spec(**settings), states_max=10**7)
    assert result.stop_reason is None
    assert {each.verdict for each in result.verdicts} == {Status.HOLDS}


@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda mutant: mutant.__name__)
def test_each_guard_is_needed(mutant: type[Spec]) -> None:
    verdicts = check_spec(mutant()).verdicts
    violated = {each.name for each in verdicts if each.verdict is Status.VIOLATED}
    assert broken_property(mutant) in violated
