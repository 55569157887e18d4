"""Golden traces: the failure-free run of every protocol, as text."""

from collections.abc import Callable

import pytest

from quorate.protocols import find, names
from quorate.workbench.sim.failure_free import failure_free_run


@pytest.mark.parametrize("name", names())
def test_a_failure_free_run_is_the_one_on_record(
    name: str, golden: Callable[[str, str], None]
) -> None:
    _, trace = failure_free_run(find(name))
    lines = [f"{number:04} {record.line}\n" for number, record in enumerate(trace.records, 1)]
    golden(f"{name}/failure_free.txt", "".join(lines))
