"""The models of objects, one by one."""

import random
from typing import Any

import pytest

from quorate.properties.history.models import MODELS
from quorate.store.api.messages import (
    Delete,
    Get,
    OpenSession,
    Put,
    Write,
    compare_and_set,
)
from quorate.store.api.results import WriteResult
from quorate.store.state.state_machine import StateMachine
from quorate.workbench.history import (
    UNKNOWN,
    CasRegister,
    FifoQueue,
    KeyValue,
    LockModel,
    Model,
    Mutex,
    RecordedOperation,
    Register,
    check_history,
)

Step = tuple[str, Any, Any]


def after(model: Model, *steps: Step) -> Any:
    state = model.initial
    for step in steps:
        state = model.step(state, *step)
        if state is None:
            return None
    return state


@pytest.mark.parametrize(
    ("model", "steps", "wrong"),
    [
        (Register(), [("read", None, None), ("write", 1, None)], ("read", None, None)),
        (Register(), [("write", 1, None), ("write", None, None)], ("read", None, 1)),
        (Register(), [("write", True, None)], ("read", None, 1)),
        (CasRegister(), [("write", 0, None)], ("cas", (False, 1), True)),
        (CasRegister(), [("cas", (None, 1), True)], ("cas", (None, 2), True)),
        (CasRegister(), [("cas", (None, 1), True)], ("cas", (1, 2), False)),
        (CasRegister(), [("cas", (3, 1), False)], ("read", None, 1)),
        (CasRegister(), [("cas", (3, 1), UNKNOWN)], ("read", None, 1)),
        (LockModel(), [("acquire", None, 5)], ("acquire", None, 6)),
        (LockModel(), [("acquire", None, 5), ("release", 5, True)], ("acquire", None, 5)),
        (LockModel(), [("acquire", None, 5), ("release", 4, False)], ("release", 4, True)),
        (LockModel(), [("acquire", None, 5)], ("release", 5, False)),
        (LockModel(), [("acquire", None, UNKNOWN)], ("acquire", None, 1)),
        (LockModel(), [("acquire", None, UNKNOWN)], ("release", 1, True)),
        (LockModel(), [], ("acquire", None, None)),
        (Mutex(), [("acquire", None, None)], ("acquire", None, None)),
        (Mutex(), [("acquire", None, UNKNOWN)], ("acquire", None, None)),
        (Mutex(), [], ("release", None, None)),
        (Mutex(), [("acquire", None, None), ("acquire", None, False)], ("release", None, False)),
        (Mutex(), [("release", None, False)], ("acquire", None, False)),
        (FifoQueue(), [("enqueue", 1, None), ("enqueue", 2, None)], ("dequeue", None, 2)),
        (FifoQueue(), [("enqueue", 1, None), ("dequeue", None, UNKNOWN)], ("dequeue", None, 1)),
        (FifoQueue(), [("enqueue", 1, None)], ("dequeue", None, None)),
        (KeyValue(), [("put", ("a", "x"), 1), ("put", ("b", "x"), 2)], ("put", ("a", "x"), 2)),
        (KeyValue(), [("put", ("a", "x"), UNKNOWN)], ("put", ("b", "x"), 1)),
    ],
)
def test_an_impossible_result_is_rejected(model: Model, steps: list[Step], wrong: Step) -> None:
    assert after(model, *steps) is not None
    assert after(model, *steps, wrong) is None


def test_fencing_tokens_increase_and_may_skip_numbers() -> None:
    steps = [("acquire", None, 3), ("release", 3, True), ("acquire", None, 9)]
    assert after(LockModel(), *steps) == (9, 9)
    assert after(LockModel(), *steps, ("acquire", None, None)) == (9, 9)


@pytest.mark.parametrize(
    ("model", "steps", "wrong"),
    [
        (LockModel(), [("acquire", None, 1), ("release", 1, None)], ("release", 1, True)),
        (LockModel(), [("acquire", None, 1), ("release", 9, None)], ("acquire", None, 2)),
        (MODELS["counter"], [("add", None, None)], ("read", None, 0)),
    ],
)
def test_a_call_that_returned_none_took_effect(
    model: Model, steps: list[Step], wrong: Step
) -> None:
    """Python functions without a result return None."""
    assert after(model, *steps) is not None
    assert after(model, *steps, wrong) is None


def test_the_model_of_keys_with_revisions_matches_the_service() -> None:
    """The model accepts every result of the service's state machine, and no other."""
    draw = random.Random(3)
    machine, model = StateMachine(), KeyValue()
    machine.write(Write(0, 1, 1, 0, [OpenSession()]))
    state = model.initial
    for number in range(2, 500):
        key, value, old = draw.choice("abc"), draw.choice("xy"), draw.choice([None, "x", "y"])
        calls: list[tuple[str, Any, Any]] = [
            ("put", (key, value), Put(key.encode(), value.encode())),
            ("delete", key, Delete(key.encode())),
            (
                "cas",
                (key, old, value),
                compare_and_set(key.encode(), old and old.encode(), value.encode()),
            ),
        ]
        name, argument, command = draw.choice(calls)
        [result] = machine.write(Write(0, number, number, 0, [command]))
        assert isinstance(result, WriteResult)
        revision = result.revision if result.succeeded else 0
        for near in (-1, 1):
            assert model.step(state, name, argument, revision + near) is None
        state = model.step(state, name, argument, revision)
        assert state == model.step(state, "get", key, item(machine, key))
        assert model.step(state, "get", key, ("z", 1, 1, 1)) is None
    assert state.revision == machine.revision > 100


def test_a_store_may_have_keys_of_several_kinds() -> None:
    state = after(KeyValue(), ("put", ("a", 1), 1), ("put", (1, "1"), 2))
    assert KeyValue().format_state(state) == "revision 2: {1='1', a=1}"


def item(machine: StateMachine, key: str) -> Any:
    found = machine.read(Get(key.encode()))
    assert found is None or isinstance(found, tuple)
    return found and (found[0].decode(), *found[1:4])


class Counter(Model):
    """A counter: `add` n → the new total; `get` → the total."""

    name = "counter"
    operations = ("add", "get")
    initial = 0

    def step(self, state: Any, name: str, argument: Any, result: Any) -> Any:
        total = state + argument if name == "add" else state
        return total if result in (total, UNKNOWN) else None


def test_a_queue_distinguishes_true_from_1() -> None:
    history = [
        RecordedOperation(
            process=0, name="enqueue", argument=1, result=UNKNOWN, called=1, returned=None
        ),
        RecordedOperation(
            process=1, name="enqueue", argument=True, result=UNKNOWN, called=2, returned=None
        ),
        RecordedOperation(process=2, name="dequeue", result=True, called=3, returned=4),
    ]
    assert check_history(history, FifoQueue()).verdict == "holds"


def test_a_custom_model_is_a_dozen_lines() -> None:
    def add(amount: int, total: int, called: int, returned: int) -> RecordedOperation:
        return RecordedOperation(
            process=called,
            name="add",
            argument=amount,
            result=total,
            called=called,
            returned=returned,
        )

    assert check_history([add(1, 3, 0, 4), add(2, 2, 1, 3)], Counter()).verdict == "holds"
    assert check_history([add(1, 3, 0, 1), add(2, 2, 2, 3)], Counter()).verdict == "violated"
