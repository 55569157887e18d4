"""Checks whether a recorded history of concurrent operations is linearizable.

Record a history with `Recorder`, or read a log with `read_history`. Then
`check_history(history, CasRegister())` gives the verdict and, for a violation, the longest order
that explains part of the history. For other kinds of object, write a `Model`. In a world, clients
output `Called` and `Returned`, the observer `History` records them, and `linearizable(model)`
judges them.
"""

from quorate.properties.history.entries import Entry, operations_of
from quorate.properties.history.linearizability import (
    STEPS_MAX,
    LinearizabilityResult,
    check_history,
)
from quorate.properties.history.models import (
    UNKNOWN,
    CasRegister,
    Counter,
    FifoQueue,
    KeyValue,
    Lock,
    Model,
    Mutex,
    Operation,
    Register,
    Set,
    TextRegister,
    UnorderedQueue,
)
from quorate.properties.history.parse import read_history
from quorate.properties.history.recorder import Recorder
from quorate.properties.history.report import report
from quorate.properties.history.wgl import Counterexample
from quorate.properties.linearizable import Called, History, Returned, linearizable

MODELS: dict[str, Model] = {
    model.name: model
    for model in (
        Register(), CasRegister(), TextRegister(), KeyValue(), Lock(), Mutex(), Counter(), Set(),
        FifoQueue(), UnorderedQueue(),
    )
}  # fmt: skip

__all__ = [
    "MODELS",
    "STEPS_MAX",
    "UNKNOWN",
    "Called",
    "CasRegister",
    "Counter",
    "Counterexample",
    "Entry",
    "FifoQueue",
    "History",
    "KeyValue",
    "LinearizabilityResult",
    "Lock",
    "Model",
    "Mutex",
    "Operation",
    "Recorder",
    "Register",
    "Returned",
    "Set",
    "TextRegister",
    "UnorderedQueue",
    "check_history",
    "linearizable",
    "operations_of",
    "read_history",
    "report",
]  # fmt: skip
