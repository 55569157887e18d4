"""Histories of compare-and-set registers that are linearizable by construction.

Each result comes from a dict, to which the operation is applied at one moment after its call and
before its return. Nothing here uses a model or the checker.
"""

import itertools
import random
from collections.abc import Sequence
from typing import Any

from quorate.workbench.history import UNKNOWN, RecordedOperation

VALUES = range(5)
"""So few that each is written many times, and a read does not tell which write it saw."""
_NOT_YET = object()


def operation(
    name: str, argument: Any, result: Any, called: int, returned: int | None, key: Any = None
) -> RecordedOperation:
    """Return an operation with a process of its own. It timed out if `returned` is None."""
    return RecordedOperation(
        process=called,
        name=name,
        argument=argument,
        result=UNKNOWN if returned is None else result,
        key=key,
        called=called,
        returned=returned,
    )


def linearizable_history(
    count: int, keys: int, clients: int, seed: int, timeouts: float = 0.0
) -> list[RecordedOperation]:
    """Return `count` operations, of which up to `clients` run at once.

    The share `timeouts` of them never return. Such an operation takes effect at its call, at some
    time after its client has given up, or never.
    """
    draw = random.Random(seed)
    registers: dict[int, Any] = {}
    running: list[tuple[int, str, Any, int, Any]] = []
    delayed: list[tuple[int, str, Any]] = []
    history: list[RecordedOperation] = []
    clock = itertools.count()
    while len(history) < count:
        if delayed and draw.random() < 0.05:
            _apply(registers, *delayed.pop(draw.randrange(len(delayed))))
        may_begin = len(running) < min(clients, count - len(history))
        if may_begin and (not running or draw.random() < 0.5):
            key, value, old = draw.randrange(keys), draw.choice(VALUES), draw.choice(VALUES)
            name, argument = draw.choice([("read", None), ("write", value), ("cas", (old, value))])
            result = _apply(registers, key, name, argument) if draw.random() < 0.5 else _NOT_YET
            running.append((key, name, argument, next(clock), result))
            continue
        key, name, argument, called, result = running.pop(draw.randrange(len(running)))
        returned = None if draw.random() < timeouts else next(clock)
        if result is _NOT_YET and returned is not None:
            result = _apply(registers, key, name, argument)
        elif result is _NOT_YET and draw.random() < 0.5:
            delayed.append((key, name, argument))
        history.append(operation(name, argument, result, called, returned, key))
    return history


def _apply(registers: dict[int, Any], key: int, name: str, argument: Any) -> Any:
    held = registers.get(key)
    if name == "read":
        return held
    if name == "cas" and held != argument[0]:
        return False
    registers[key] = argument if name == "write" else argument[1]
    return True


def jepsen_log(history: Sequence[RecordedOperation]) -> str:
    """Return the log that Jepsen would write for the history of one register.

    As there, a process makes one call after another, until one of them times out.
    """
    calls = [(op.called, False, op) for op in history]
    ends = [(op.called if op.returned is None else op.returned, True, op) for op in history]
    numbers = itertools.count()
    idle: list[int] = []
    process: dict[int, int] = {}
    lines = []
    for _, is_end, op in sorted(calls + ends, key=lambda event: event[:2]):
        if not is_end:
            process[op.called] = idle.pop(0) if idle else next(numbers)
            kind, value = "invoke", _edn(op.argument)
        elif op.returned is None:
            kind, value = "info", ":timed-out"
        else:
            idle.append(process[op.called])
            kind = "fail" if op.result is False else "ok"
            value = _edn(op.result if op.name == "read" else op.argument)
        lines.append(f"INFO  jepsen.util - {process[op.called]}\t:{kind}\t:{op.name}\t{value}\n")
    return "".join(lines)


def _edn(value: int | tuple[int, int] | None) -> str:
    if isinstance(value, tuple):
        return f"[{value[0]} {value[1]}]"
    return "nil" if value is None else str(value)
