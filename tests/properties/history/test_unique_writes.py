"""Verdicts without a search equal those of a search."""

import random
from typing import Any

import msgspec
import pytest

from quorate.properties.history.unique_writes import find_violation
from quorate.workbench.history import (
    UNKNOWN,
    CasRegister,
    FifoQueue,
    Model,
    RecordedOperation,
    Register,
    check_history,
    report,
)


def operation(
    process: int, name: str, value: Any, called: int, returned: int | None
) -> RecordedOperation:
    puts = name in ("write", "enqueue")
    return RecordedOperation(
        process=process,
        name=name,
        argument=value if puts else None,
        result=UNKNOWN if returned is None else None if puts else value,
        called=called,
        returned=returned,
    )


def drawn(draw: random.Random, put: str, take: str) -> list[RecordedOperation]:
    """Two to seven calls at random times. Some have equal times, even in one process, and a few
    writes never returned."""
    history: list[RecordedOperation] = []
    for value in range(draw.randint(2, 7)):
        called, returned = sorted(draw.choices(range(12), k=2))
        process = value
        if history and history[-1].returned is not None and draw.random() < 0.4:
            process, called = int(history[-1].process or 0), history[-1].returned
            returned = max(called, returned)
        if draw.random() < 0.5:
            end = returned if draw.random() < 0.8 else None
            history.append(operation(process, put, value, called, end))
        else:
            puts = [op.argument for op in history if op.name == put]
            history.append(operation(process, take, draw.choice([None, *puts]), called, returned))
    return history


@pytest.mark.parametrize(
    ("model", "put", "take"), [(Register(), "write", "read"), (FifoQueue(), "enqueue", "dequeue")]
)
@pytest.mark.parametrize("count", [400, pytest.param(2_000, marks=pytest.mark.nightly)])
def test_a_violation_is_reduced_to_a_few_operations(
    model: Model, put: str, take: str, count: int
) -> None:
    draw = random.Random(7)
    told = {"holds": 0, "violated": 0}
    for _ in range(count):
        history = drawn(draw, put, take)
        verdict = check_history(history, model).verdict
        few = find_violation(model, history)
        if few is None:
            continue
        told[verdict] += 1
        assert verdict == ("violated" if few else "holds")
        assert not few or check_history(few, model).verdict == "violated"
    assert told["violated"] > 0.15 * count
    assert told["holds"] > 0.15 * count


def rounds(clients: int, pause: int = 1) -> list[RecordedOperation]:
    """Several times, all clients write at once and then read at once, perhaps without a pause."""
    draw, history, now = random.Random(1), [], 0
    for turn in range(3):
        seen = turn * clients + draw.randrange(clients)
        for name in ("write", "read"):
            for client in range(clients):
                value = turn * clients + client if name == "write" else seen
                begins = now + client * pause
                history.append(operation(client, name, value, begins, now + 2 * clients))
            now += 2 * clients + pause
    return history


@pytest.mark.parametrize("pause", [0, 1])
def test_dozens_of_clients_may_write_at_once(pause: int) -> None:
    right = rounds(30, pause)
    assert check_history(right, Register(), steps_max=1_000).verdict == "holds"
    late = operation(0, "read", right[0].argument, 1_000, 1_001)
    outcome = check_history([*right, late], Register(), steps_max=1_000)
    assert outcome.verdict == "violated"
    assert "operations that are wrong whatever the others did" in " ".join(report(outcome).split())


@pytest.mark.parametrize(("last", "verdict"), [(0, "holds"), (77, "violated"), (99, "violated")])
def test_a_read_of_an_unwritten_value_is_found_despite_open_calls(last: int, verdict: str) -> None:
    """Reads show that some of the calls took effect. 77 is written only later."""
    lost = [
        msgspec.structs.replace(operation(i, "cas", None, i, None), argument=(i % 8, i * 5 % 9))
        for i in range(72)
    ]
    seen = [0, 4, 2, 7, 1, 0, 3, 5, 6, 4, 0, 1, 2, 3, last]
    reads = [operation(80, "read", value, 80 + 2 * i, 81 + 2 * i) for i, value in enumerate(seen)]
    first, later = operation(80, "write", 0, 78, 79), operation(80, "write", 77, 200, 201)
    outcome = check_history([*lost, first, *reads, later], CasRegister(), steps_max=5_000)
    assert outcome.verdict == verdict


def test_a_queue_with_open_calls_of_both_kinds_can_be_judged() -> None:
    history = [operation(i, "enqueue", i, i, None) for i in range(10)]
    history += [operation(20 + i, "enqueue", 20 + i, i, 15) for i in range(6)]
    history += [operation(40 + i, "dequeue", None, 20 + i, None) for i in range(10)]
    for i, value in enumerate((3, 22, 7, 21, 9)):
        history.append(operation(50, "dequeue", value, 40 + 2 * i, 41 + 2 * i))
    assert check_history(history, FifoQueue(), steps_max=20_000).verdict == "holds"


@pytest.mark.parametrize(("late", "verdict"), [(False, "holds"), (True, "violated")])
def test_a_queue_may_hold_thousands_of_values(late: bool, verdict: str) -> None:
    """It is filled and then emptied completely, or two values are exchanged."""
    count = 5_000
    history = [operation(i % 5, "enqueue", i, 3 * i, 3 * i + 1) for i in range(count)]
    order = [*range(count - 2), *((count - 1, count - 2) if late else (count - 2, count - 1)), None]
    for at, value in enumerate(order, start=count):
        history.append(operation(7, "dequeue", value, 3 * at, 3 * at + 1))
    assert check_history(history, FifoQueue(), steps_max=1_000).verdict == verdict


def test_a_queue_may_contain_none() -> None:
    history = [
        operation(0, name, value, 4 * i + called, 4 * i + called + 1)
        for i, value in enumerate([None, *range(300)])
        for called, name in ((0, "enqueue"), (2, "dequeue"))
    ]
    assert check_history(history, FifoQueue()).verdict == "holds"


def test_a_value_dequeued_twice_is_found_despite_open_calls() -> None:
    lost = [operation(i, "enqueue", i, i, None) for i in range(20)]
    taken = [operation(50, "dequeue", i * 7 % 20, 30 + 2 * i, 31 + 2 * i) for i in range(20)]
    again = operation(50, "dequeue", 5, 100, 101)
    assert check_history([*lost, *taken], FifoQueue(), steps_max=1_000).verdict == "holds"
    assert check_history([*lost, *taken, again], FifoQueue(), steps_max=1_000).verdict == "violated"
