"""The search for an order: compared with all orders, on long histories, and at its limits."""

import contextlib
import itertools
from collections.abc import Sequence
from typing import Any

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.errors import UsageError
from quorate.properties.history.models import MODELS
from quorate.workbench.history import (
    UNKNOWN,
    CasRegister,
    Counterexample,
    FifoQueue,
    KeyValue,
    Model,
    RecordedOperation,
    Register,
    check_history,
)
from support.register_histories import linearizable_history, operation

ITEMS = [("x", revision, revision, 1) for revision in (1, 2, 3)]
CALLS: dict[str, list[tuple[str, Any]]] = {
    "register": [("read", None), ("write", 1), ("write", 2)],
    "cas-register": [("read", None), ("write", 1), ("cas", (1, 2)), ("cas", (None, 1))],
    "key-value": [
        ("get", "a"),
        ("put", ("a", "x")),
        ("put", ("b", "x")),
        ("delete", "a"),
        ("cas", ("a", "x", "y")),
        ("cas", ("a", None, "x")),
        ("get", "b"),
    ],
    "lock": [("acquire", None), ("release", 1), ("release", 2)],
    "mutex": [("acquire", None), ("release", None)],
    "fifo-queue": [("enqueue", 1), ("enqueue", 2), ("dequeue", None)],
    "unordered-queue": [("enqueue", 1), ("enqueue", 2), ("dequeue", None)],
    "set": [("add", 1), ("add", 2), ("read", None)],
    "counter": [("add", None), ("add", 1), ("add", -2), ("read", None)],
    "text-register": [("read", None), ("write", "a"), ("append", "a"), ("append", "b")],
}
RESULTS: dict[str, list[Any]] = {
    "register": [None, 1, 2],
    "cas-register": [None, 1, 2, True, False],
    "key-value": [0, 1, 2, 3, 4, None, *ITEMS, ("y", 1, 2, 2), ("x", 1, 2, 2)],
    "lock": [None, True, False, 1, 2, 3],
    "mutex": [None, False],
    "fifo-queue": [None, 1, 2],
    "unordered-queue": [None, 1, 2],
    "set": [None, (), (1,), (2,), (2, 1)],
    "counter": [None, *range(-4, 5)],
    "text-register": [None, "", "a", "b", "aa", "ab", "ba"],
}
GUESSED = ("unordered-queue", "set", "text-register")
"""Models that accept more with an unknown result than with any known one."""


def results(model: Model, name: str, argument: Any) -> list[Any]:
    """The possible results of each kind of operation. Others are refused."""
    found = []
    for result in RESULTS[model.name]:
        with contextlib.suppress(TypeError):
            model.step(model.initial, name, argument, result)
            found.append(result)
    return found


@st.composite
def histories(draw: st.DrawFn, model: Model) -> list[RecordedOperation]:
    """Up to six operations at random times. Their results come from one order, and some are then
    replaced, so that about half of the histories are linearizable."""
    count = draw(st.integers(1, 6))
    times = draw(st.permutations(range(2 * count)))
    state = model.initial
    history = []
    for i in range(count):
        called, returned = sorted(times[2 * i : 2 * i + 2])
        name, argument = draw(st.sampled_from(CALLS[model.name]))
        possible = results(model, name, argument)
        fitting = [r for r in possible if model.step(state, name, argument, r) is not None]
        result = draw(st.sampled_from(fitting or possible))
        if draw(st.integers(0, 9)) == 0:
            result = draw(st.sampled_from(possible))
        after = model.step(state, name, argument, result)
        state = state if after is None else after
        end = None if draw(st.integers(0, 2)) == 0 else returned
        history.append(operation(name, argument, result, called, end))
    return history


def explained(history: Sequence[RecordedOperation], model: Model) -> bool:
    """Whether an order of a subset of the operations explains the history. Tries all of them."""
    certain = [op for op in history if op.returned is not None]
    open_ended = [op for op in history if op.returned is None]
    return any(
        fits(order, model)
        for count in range(len(open_ended) + 1)
        for chosen in itertools.combinations(open_ended, count)
        for order in itertools.permutations([*certain, *chosen])
    )


def fits(
    order: Sequence[RecordedOperation], model: Model, guessed: Sequence[str] = GUESSED
) -> bool:
    for i, op in enumerate(order):
        if any(later.returned is not None and later.returned < op.called for later in order[i:]):
            return False
    states: dict[Any, set[Any]] = {}
    for op in order:
        is_guessed = op.result is UNKNOWN and model.name in guessed
        given = results(model, op.name, op.argument) if is_guessed else [op.result]
        before = states.get(op.key, {model.initial})
        after = {model.step(each, op.name, op.argument, one) for each in before for one in given}
        states[op.key] = after - {None}
        if not states[op.key]:
            return False
    return True


@pytest.mark.nightly(except_for=["cas-register", "key-value", "lock"])
@pytest.mark.parametrize("model", MODELS.values(), ids=list(MODELS))
@given(data=st.data())
def test_the_search_finds_an_order_if_and_only_if_there_is_one(
    model: Model, data: st.DataObject
) -> None:
    history = data.draw(histories(model))
    outcome = check_history(history, model)
    assert outcome.verdict == ("holds" if explained(history, model) else "violated")
    assert check_history(history, model.pruned(history)).verdict == outcome.verdict
    if outcome.counterexample is not None:
        assert_stuck(outcome.counterexample, model.partition(history)[None], model)


def assert_stuck(stuck: Counterexample, history: Sequence[RecordedOperation], model: Model) -> None:
    """The order is valid, no other has more of the returned operations, and none of `next` can
    follow, although one must."""
    assert fits(stuck.order, model, ())
    assert stuck.left == stuck.total - sum(op.returned is not None for op in stuck.order)
    assert stuck.left > 0
    assert stuck.next
    assert not any(fits((*stuck.order, op), model, ()) for op in stuck.next)
    most = max(
        sum(op.returned is not None for op in order)
        for count in range(len(history) + 1)
        for order in itertools.permutations(history, count)
        if fits(order, model) and not skips(order, history)
    )
    assert most == stuck.total - stuck.left


def skips(order: Sequence[RecordedOperation], history: Sequence[RecordedOperation]) -> bool:
    """Whether an operation in an order must come after one that is not in it."""
    left = [op for op in history if op not in order and op.returned is not None]
    return any(op.returned < placed.called for op in left for placed in order)


@pytest.mark.parametrize("model", [Register(), FifoQueue()], ids=lambda model: model.name)
@settings(max_examples=settings().max_examples // 3)
@given(data=st.data())
def test_objects_of_different_keys_are_checked_separately(
    model: Model, data: st.DataObject
) -> None:
    history = [
        msgspec.structs.replace(op, key=data.draw(st.sampled_from("ab")))
        for op in data.draw(histories(model))
    ]
    outcome = check_history(history, model)
    assert outcome.verdict == ("holds" if explained(history, model) else "violated")
    assert outcome.parts == len({op.key for op in history})


def test_a_long_history_takes_hardly_more_steps_than_it_has_operations() -> None:
    history = linearizable_history(10_000, keys=50, clients=10, seed=1)
    outcome = check_history(history, CasRegister())
    assert (outcome.verdict, outcome.parts, outcome.operations) == ("holds", 50, 10_000)
    assert outcome.steps < 2 * len(history)


def test_a_read_that_is_wrong_in_a_long_history_is_found() -> None:
    history = linearizable_history(10_000, keys=50, clients=10, seed=2)
    at = max(i for i, op in enumerate(history) if op.name == "read")
    history[at] = msgspec.structs.replace(history[at], result=99)
    outcome = check_history(history, CasRegister())
    assert outcome.verdict == "violated"
    assert outcome.counterexample is not None
    assert history[at] in outcome.counterexample.next
    assert outcome.counterexample.key == history[at].key


class Costly(CasRegister):
    """Counts the states that it was asked to show."""

    count = 0

    def format_state(self, state: Any) -> str:
        Costly.count += 1
        return super().format_state(state)


def test_backtracking_does_not_build_reports() -> None:
    history = linearizable_history(2_000, keys=1, clients=5, seed=3)
    assert check_history(history, Costly()).steps > len(history)
    assert Costly.count == 0
    history.append(operation("read", None, 99, 9_000, 9_001))
    stuck = check_history(history, Costly()).counterexample
    assert stuck is not None
    assert fits(stuck.order, CasRegister(), ())
    assert (stuck.left, Costly.count) == (1, 1)


def hard(count: int) -> list[RecordedOperation]:
    """Concurrent writes, and then reads of two of the values. The search must try every subset."""
    writes = [operation("write", i // 2, None, i, 2 * count) for i in range(count)]
    end = 2 * count + 1
    reads = [operation("read", None, i, end + 2 * i, end + 2 * i + 1) for i in (0, 1)]
    return [*writes, *reads]


def test_the_verdict_is_unknown_after_too_many_steps() -> None:
    outcome = check_history(hard(16), Register(), steps_max=1_000)
    assert (outcome.verdict, outcome.reason) == ("unknown", "1,000 steps were not enough")
    assert outcome.steps == 1_000
    assert check_history(hard(6), Register(), steps_max=1_000).verdict == "violated"


def test_the_verdict_is_unknown_when_the_time_is_up() -> None:
    outcome = check_history(hard(16), Register(), timeout_s=0.0)
    assert (outcome.verdict, outcome.reason) == ("unknown", "0 s were not enough")


def test_a_violation_of_one_object_counts_although_another_is_unknown() -> None:
    wrong = operation("read", None, 7, 0, 1, key="wrong")
    history = [*hard(16), wrong]
    outcome = check_history(history, Register(), steps_max=1_000)
    assert outcome.verdict == "violated"
    assert outcome.counterexample is not None
    assert outcome.counterexample.key == "wrong"


@pytest.mark.parametrize("last", [5, 99])
def test_dozens_of_open_writes_can_be_judged(last: int) -> None:
    """Reads see some of the writes in some order. In one case, the last value was never written."""
    writes = [operation("write", value, None, value, None) for value in range(48)]
    seen = [*(i * 7 % 48 for i in range(24)), last]
    reads = [operation("read", None, v, 100 + 2 * i, 101 + 2 * i) for i, v in enumerate(seen)]
    outcome = check_history([*writes, *reads], Register(), steps_max=10_000)
    assert outcome.verdict == ("violated" if last == 99 else "holds")


@pytest.mark.parametrize(
    ("model", "last"), [(KeyValue(), 11), (FifoQueue(), 11), (FifoQueue(), 99)]
)
def test_dozens_of_other_open_calls_can_be_judged(model: Model, last: int) -> None:
    is_queue = isinstance(model, FifoQueue)
    call = "enqueue" if is_queue else "put"
    history = [
        operation(call, value if is_queue else ("a", value), UNKNOWN, value, None)
        for value in range(24)
    ]
    for nth, seen in enumerate([7, 3, last], start=1):
        done = ("dequeue", None, seen) if is_queue else ("get", "a", (seen, 1, nth, nth))
        history.append(operation(*done, 100 + 2 * nth, 101 + 2 * nth))
    outcome = check_history(history, model, steps_max=10_000)
    assert outcome.verdict == ("violated" if last == 99 else "holds")


def test_open_puts_can_be_judged_by_revisions() -> None:
    history = [operation("put", (f"k{i % 4}", i), UNKNOWN, i, None) for i in range(20)]
    history.append(operation("put", ("a", 1), 9, 30, 31))  # 8 of them were done earlier
    for key in ("k1", ("k1",)):
        seen = [*history, operation("get", key, (5, 4, 4, 1), 32, 33)]
        assert check_history(seen, KeyValue(), steps_max=1_000).verdict == "holds"


def test_a_hard_object_leaves_steps_for_the_others() -> None:
    wrong = [operation("write", 1, None, 0, 1, key="b"), operation("read", None, 2, 2, 3, key="b")]
    outcome = check_history([*hard(24), *wrong], Register(), steps_max=10_000)
    assert outcome.verdict == "violated"
    assert outcome.steps < 1_000


def test_an_unknown_operation_is_named() -> None:
    with pytest.raises(UsageError, match=r"register .*'cas'.*: read, write"):
        check_history([operation("cas", (1, 2), True, 0, 1)], Register())


def test_a_history_may_be_wrong_although_each_key_is_right() -> None:
    """Each read is right by itself, but b's write came second and was seen before a's."""
    history = [
        operation("put", ("a", "x"), 1, 0, 9),
        operation("put", ("b", "x"), 2, 1, 8),
        operation("get", "b", ("x", 2, 2, 1), 2, 3),
        operation("get", "a", None, 4, 5),
    ]
    assert check_history(history, KeyValue()).verdict == "violated"
    for hidden in (2, 3):
        rest = [op for i, op in enumerate(history) if i != hidden]
        assert check_history(rest, KeyValue()).verdict == "holds"


def test_a_redundant_write_may_be_needed_later() -> None:
    history = [
        operation("write", 1, None, 0, 1),
        operation("write", 1, None, 2, 6),
        operation("cas", (1, 0), True, 3, 4),
        operation("read", None, 1, 7, 8),
    ]
    assert check_history(history, CasRegister()).verdict == "holds"


@pytest.mark.parametrize("model", [each for each in MODELS.values() if each.name not in GUESSED])
@settings(max_examples=settings().max_examples // 3)
@given(data=st.data())
def test_read_only_operations_do_not_change_the_state(model: Model, data: st.DataObject) -> None:
    state = model.initial
    for _ in range(6):
        name, argument = data.draw(st.sampled_from(CALLS[model.name]))
        result = data.draw(st.sampled_from([*results(model, name, argument), UNKNOWN]))
        after = model.step(state, name, argument, result)
        if after is not None:
            assert after == state or not model.is_read_only(name, argument, result)
            state = after
