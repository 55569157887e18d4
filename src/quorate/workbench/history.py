"""Checks recorded histories of operations for linearizability.

Record a history with `Recorder`, or read a log with `read_history`. `check_history` then checks it
against a model such as `CasRegister`, and `report` explains the result. For another kind of object,
write a `Model`.

In a world of actors, clients output `Called` and `Returned`, the observer `History` records their
operations, and the property `linearizable(model)` checks them.
"""

from quorate.properties.history.linearizability import LinearizabilityResult, check_history
from quorate.properties.history.models import (
    UNKNOWN,
    CasRegister,
    Counter,
    FifoQueue,
    KeyValue,
    LockModel,
    Model,
    Mutex,
    RecordedOperation,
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

__all__ = [
    "UNKNOWN",
    "Called",
    "CasRegister",
    "Counter",
    "Counterexample",
    "FifoQueue",
    "History",
    "KeyValue",
    "LinearizabilityResult",
    "LockModel",
    "Model",
    "Mutex",
    "RecordedOperation",
    "Recorder",
    "Register",
    "Returned",
    "Set",
    "TextRegister",
    "UnorderedQueue",
    "check_history",
    "linearizable",
    "read_history",
    "report",
]
