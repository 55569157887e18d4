"""Logs of a compare-and-set register whose verdicts are known, from the file to the verdict.

They are too long to try all orders. Each is either linearizable by construction, or has one planted
fault, whose docstring argues that no order can explain it.
"""

from collections.abc import Callable
from pathlib import Path

import pytest
from msgspec.structs import replace

from quorate.workbench.history import (
    CasRegister,
    RecordedOperation,
    check_history,
    read_history,
    report,
)
from support.register_histories import VALUES, jepsen_log, linearizable_history, operation

History = list[RecordedOperation]

SEEDS = range(1, 13)
"""Each gives a history with failed cas, with timeouts, and with a place for a stale read."""
NEW, NEWER = 8, 9
"""Values that only the planted operations write."""
END = 1_000
"""A time after all generated operations."""


def generated(seed: int) -> History:
    """Five clients make 80 calls, of which about 12 time out and may take effect much later."""
    return linearizable_history(80, keys=1, clients=5, seed=seed, timeouts=0.15)


def logged(history: History, folder: Path) -> tuple[RecordedOperation, ...]:
    (folder / "jepsen.log").write_text(jepsen_log(history))
    return read_history(folder / "jepsen.log")


def verdict(history: History, folder: Path) -> str:
    outcome = check_history(logged(history, folder), CasRegister())
    assert (outcome.counterexample is not None) == (outcome.verdict == "violated")
    return outcome.verdict


def written(op: RecordedOperation) -> int | None:
    """The value that an operation has written, or may have written."""
    if op.name == "cas":
        return None if op.result is False else op.argument[1]
    return op.argument


def precedes(first: RecordedOperation, second: RecordedOperation) -> bool:
    return first.returned is not None and first.returned < second.called


@pytest.mark.parametrize("seed", SEEDS)
def test_the_log_of_a_correct_register_is_linearizable(seed: int, tmp_path: Path) -> None:
    history = generated(seed)
    log = jepsen_log(history)
    assert ":fail\t:cas" in log
    assert ":timed-out" in log
    assert verdict(history, tmp_path) == "holds"


def with_stale_read(history: History) -> History:
    """Let the last read for which it is possible return a value that was certainly overwritten.

    Each operation that may have written the value before the read returned precedes a completed
    write, and that write precedes the read. So in each order, another value is the latest.
    """
    done = [op for op in history if op.returned is not None]
    for read in reversed([op for op in done if op.name == "read"]):
        writes = [op for op in done if written(op) is not None and precedes(op, read)]
        for value in VALUES:
            sources = [op for op in history if written(op) == value and not precedes(read, op)]
            if sources and any(all(precedes(op, write) for op in sources) for write in writes):
                return [replace(op, result=value) if op is read else op for op in history]
    raise AssertionError("no value is certainly overwritten; choose another seed")


@pytest.mark.parametrize("seed", SEEDS)
def test_a_stale_read_among_concurrent_operations_is_found(seed: int, tmp_path: Path) -> None:
    assert verdict(with_stale_read(generated(seed)), tmp_path) == "violated"


def read_from_the_future(is_faulty: bool) -> History:
    """A read returns before the only write of its value is called. They may overlap instead."""
    return [
        operation("read", None, NEW, END, END + 2),
        operation("write", NEW, True, END + (3 if is_faulty else 1), END + 4),
    ]


def failed_cas_that_wrote(is_faulty: bool) -> History:
    """A read returns what only a failed cas could have written. One that timed out may have."""
    return [
        operation("write", NEW, True, END, END + 1),
        operation("cas", (NEW, NEWER), False, END + 2, END + 3 if is_faulty else None),
        operation("read", None, NEWER, END + 4, END + 5),
    ]


def two_winners(is_faulty: bool) -> History:
    """Two concurrent cas both replace a value that was written once. Only one of them can."""
    return [
        operation("write", NEW, True, END, END + 1),
        operation("cas", (NEW, NEWER), True, END + 2, END + 4),
        operation("cas", (NEW, 0), is_faulty, END + 3, END + 5),
    ]


def write_applied_twice(is_faulty: bool) -> History:
    """A write that timed out is seen before and after another. It may be late, but only once."""
    return [
        operation("write", NEW, None, -1, None),
        operation("write", NEWER, True, END, END + 1),
        operation("read", None, NEW if is_faulty else NEWER, END + 2, END + 3),
        operation("write", NEWER, True, END + 4, END + 5),
        operation("read", None, NEW, END + 6, END + 7),
    ]


@pytest.mark.parametrize("seed", SEEDS[:2])
@pytest.mark.parametrize(
    "planted", [read_from_the_future, failed_cas_that_wrote, two_winners, write_applied_twice]
)
def test_a_planted_fault_alone_decides_the_verdict(
    planted: Callable[[bool], History], seed: int, tmp_path: Path
) -> None:
    """The two histories differ in one operation. The generated operations cannot excuse the fault,
    not even those that timed out, because they neither write nor expect the new values."""
    assert verdict(generated(seed) + planted(False), tmp_path) == "holds"
    assert verdict(generated(seed) + planted(True), tmp_path) == "violated"


def test_a_report_fits_80_columns_and_ends_with_the_violation(tmp_path: Path) -> None:
    """All operations have an order, except the last read. Its times are the log's last lines."""
    operations = logged(generated(1) + write_applied_twice(True), tmp_path)
    returned = sum(op.returned is not None for op in operations)
    lines = report(check_history(operations, CasRegister())).splitlines()
    assert max(map(len, lines)) <= 80
    text = " ".join(lines)
    assert "violated" in text
    assert f"order found has {returned - 1} of the {returned} operations that returned" in text
    assert lines[-1] == f"    ✗  process {operations[-1].process}: read → 8, from 169 to 170"
