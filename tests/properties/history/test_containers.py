"""Queues and sets, in histories with open calls (which never returned)."""

import functools
import random
from collections.abc import Sequence
from typing import Any

import pytest

from quorate.workbench.history import (
    UNKNOWN,
    Counter,
    Model,
    RecordedOperation,
    Set,
    TextRegister,
    UnorderedQueue,
    check_history,
)

Call = tuple[str, Any, Any, int, int | None]
"""Name, argument, result, and the times of call and return."""


def verdict(model: Model, *calls: Call) -> str:
    return check_history([operation(i, call) for i, call in enumerate(calls)], model).verdict


def operation(process: int, call: Call) -> RecordedOperation:
    name, argument, result, called, returned = call
    given = UNKNOWN if returned is None else result
    return RecordedOperation(
        process=process,
        name=name,
        argument=argument,
        result=given,
        called=called,
        returned=returned,
    )


@pytest.mark.parametrize(
    ("model", "calls", "right", "wrong"),
    [
        (Set(), [("add", 1), ("add", 2)], ("read", (2, 1)), ("read", (2, 3))),
        (Set(), [("add", 1), ("add", 2)], ("read", frozenset({1, 2})), ("read", frozenset({2}))),
        (Set(), [("add", 1)], ("read", (1,)), ("read", (True,))),
        (UnorderedQueue(), [("enqueue", 1), ("enqueue", 2)], ("dequeue", 2), ("dequeue", 3)),
        (UnorderedQueue(), [("enqueue", 1), ("enqueue", 2)], ("drain", (2, 1)), ("drain", (2,))),
        (UnorderedQueue(), [("enqueue", 1)], ("drain", (1,)), ("drain", (1, 1))),
        (Counter(), [("add", 1), ("add", 4)], ("read", 5), ("read", 4)),
        (TextRegister(), [("append", "x"), ("append", "y")], ("read", "xy"), ("read", "yx")),
        (TextRegister(), [("append", "x"), ("write", "y")], ("read", "y"), ("read", "xy")),
    ],
)
def test_a_single_wrong_value_is_found(
    model: Model, calls: list[tuple[str, Any]], right: tuple[str, Any], wrong: tuple[str, Any]
) -> None:
    """It is found even if another call of the same kind never returned, and did not happen."""
    done: list[Call] = [(*call, None, 2 * i, 2 * i + 1) for i, call in enumerate(calls)]
    lost: Call = (calls[0][0], 7 if type(calls[0][1]) is int else "z", None, 0, None)
    for (name, result), expected in ((right, "holds"), (wrong, "violated")):
        last: Call = (name, None, result, 90, 91)
        assert verdict(model, *done, last) == expected
        assert verdict(model, *done, lost, last) == expected


@pytest.mark.parametrize(
    ("model", "name", "values", "seen"),
    [
        (Set(), "add", range(24), [("read", (3, 5)), ("read", tuple(range(20)))]),
        (UnorderedQueue(), "enqueue", range(24), [("dequeue", 9), ("drain", tuple(range(9)))]),
        (Counter(), "add", [1, 2, 3] * 8, [("read", 7), ("read", 45)]),
        (
            TextRegister(),
            "append",
            "abcdefghijklmnopqrstuvwx",
            [("read", "db"), ("read", "dbxjfa")],
        ),
    ],
)
def test_dozens_of_open_calls_can_be_judged(
    model: Model, name: str, values: Sequence[Any], seen: list[tuple[str, Any]]
) -> None:
    """Some took effect late, one by one. Then a value that was seen is gone, which cannot be."""
    calls: list[Call] = [(name, value, None, i, None) for i, value in enumerate(values)]
    calls += [(read, None, got, 100 + 2 * i, 101 + 2 * i) for i, (read, got) in enumerate(seen)]
    assert verdict(model, *calls) == "holds"
    name, got = seen[0]
    assert verdict(model, *calls, (name, None, got, 200, 201)) == "violated"


def steps_of(call: Call) -> list[tuple[str, Any]]:
    """Steps of a queue: a value enters, this or any value leaves, or the queue is found empty."""
    name, argument, result, _, returned = call
    if name == "enqueue":
        return [("enter", argument)]
    if returned is None:
        return [("lose", None)] * (1 if name == "dequeue" else 4)
    return [("leave", value) for value in ([*result, None] if name == "drain" else [result])]


def after(values: tuple[int, ...], step: tuple[str, Any]) -> list[tuple[int, ...]]:
    kind, value = step
    if kind == "enter":
        return [tuple(sorted((*values, value)))]
    if kind == "leave" and value is None:
        return [] if values else [values]
    return [
        values[:i] + values[i + 1 :]
        for i, each in enumerate(values)
        if kind == "lose" or each == value
    ]


def explained(calls: Sequence[Call]) -> bool:
    """Whether an order of the single steps explains the history. Tries every order."""
    steps = [steps_of(call) for call in calls]

    @functools.cache
    def ends(done: tuple[int, ...], values: tuple[int, ...]) -> bool:
        returns = [
            call[4]
            for call, all_steps, count in zip(calls, steps, done, strict=True)
            if call[4] is not None and count < len(all_steps)
        ]
        return not returns or any(
            ends((*done[:i], done[i] + 1, *done[i + 1 :]), rest)
            for i, call in enumerate(calls)
            if done[i] < len(steps[i]) and call[3] < min(returns)
            for rest in after(values, steps[i][done[i]])
        )

    return ends((0,) * len(calls), ())


def drawn(draw: random.Random) -> list[Call]:
    """Up to seven calls at random times, some of which never returned."""
    count = draw.randint(2, 7)
    times = draw.sample(range(2 * count), 2 * count)
    calls: list[Call] = []
    for i in range(count):
        called, returned = sorted(times[2 * i : 2 * i + 2])
        end = returned if draw.random() < 0.8 else None
        one, some = draw.randint(1, 3), draw.choices([1, 2, 3], k=draw.randint(0, 2))
        kinds = [("enqueue", one, None)] * 2 + [("dequeue", None, draw.choice([None, one, one]))]
        calls.append((*draw.choice([*kinds, ("drain", None, tuple(some))]), called, end))
    return calls


def test_a_drain_counts_as_many_steps_of_a_queue() -> None:
    draw = random.Random(5)
    verdicts = []
    for _ in range(1_000):
        calls = drawn(draw)
        verdicts.append(explained(calls))
        assert verdict(UnorderedQueue(), *calls) == ("holds" if verdicts[-1] else "violated")
    assert 300 < sum(verdicts) < 700
