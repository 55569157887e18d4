"""Writes Jepsen histories, as EDN or JSON: the requests of clients, and the responses.

A node that outputs a Request invokes an operation; its next other output completes it. If a crash
or the end of the trace leaves an operation open, it may or may not have happened. It then ends with
`info`, and its process never acts again, as Jepsen requires. Outputs that complete no request, and
faults of nodes and links, are `info` entries without a client.
Source: jepsen-io/history, README.
"""

import json
import re
from typing import Any

from quorate.kernel import Crash, NodeId, Output, Request, Start
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.properties.linearizable import Called
from quorate.workbench.traces.diagram_model import SpaceTime, Step

Operation = dict[str, Any]
"""An entry of a history, with the keys index, time (in ns), type, process, f and value.

In EDN, the keys and all values of type `Keyword` are written as keywords.
"""


class Keyword(str):
    """A string that is written as an EDN keyword, such as `:ok`, and not in quotes."""

    __slots__ = ()


def history(diagram: SpaceTime) -> list[Operation]:
    """Convert a diagram to a list of Jepsen operations, numbered from 0 in step order."""
    return _History(diagram).operations


def edn(diagram: SpaceTime) -> str:
    """Return the history as EDN, one map per line."""
    return "".join(f"{_edn(operation)}\n" for operation in history(diagram))


def json_lines(diagram: SpaceTime) -> str:
    """Return the history as JSON, one object per line, as `quorate check-history` reads it."""
    return "".join(
        f"{json.dumps(operation, ensure_ascii=False)}\n" for operation in history(diagram)
    )


class _History:
    def __init__(self, diagram: SpaceTime) -> None:
        self.diagram = diagram
        self.operations: list[Operation] = []
        self.process: dict[NodeId, int] = {}
        self.processes = 0
        self.open: dict[NodeId, tuple[int, Request]] = {}

        notes = list(diagram.notes)
        end_us = 0
        for step in diagram.steps:
            while notes and notes[0].at_us <= step.at_us:
                self._add(notes[0].at_us, "info", Keyword("nemesis"), "network", notes.pop(0).note)
            self._step(step)
            end_us = step.at_us

        for role in sorted(self.open):
            self._end_as_unknown(role, end_us)

    def _step(self, step: Step) -> None:
        event = core(step.event)
        if isinstance(event, Start) and event.recovered:
            self._nemesis(step, "restart")
        for role, output in step.outputs:  # a step that a crash interrupted can also have outputs
            self._output(step, role, output)
        if isinstance(event, Crash):
            self._nemesis(step, "crash")
            for role in sorted(role for role, (node, _) in self.open.items() if node == step.node):
                self._end_as_unknown(role, step.at_us)

    def _output(self, step: Step, role: NodeId, output: Output) -> None:
        _, asked = self.open.get(role, (0, None))
        if isinstance(output, Request):
            if output == asked:
                return  # the client is retrying its open request
            if asked is not None:
                self._end_as_unknown(role, step.at_us)
            if role not in self.process:
                self.process[role] = self.processes
                self.processes = self.processes + 1
            self.open[role] = step.node, output
            self._add(
                step.at_us,
                "invoke",
                self.process[role],
                _function_name(output),
                _value(output),
                _key(output),
            )
        elif asked is not None:
            del self.open[role]
            self._add(
                step.at_us,
                "ok",
                self.process[role],
                _function_name(asked),
                _value(output),
                _key(asked),
            )
        else:
            self._add(step.at_us, "info", Keyword(role), _function_name(output), _value(output))

    def _end_as_unknown(self, role: NodeId, at_us: int) -> None:
        _, asked = self.open.pop(role)
        self._add(
            at_us, "info", self.process.pop(role), _function_name(asked), _value(asked), _key(asked)
        )

    def _nemesis(self, step: Step, f: str) -> None:
        node = self.diagram.nodes[step.node]
        self._add(step.at_us, "info", Keyword("nemesis"), f, node)

    def _add(
        self, at_us: int, kind: str, process: int | str, f: str, value: Any, key: Any = None
    ) -> None:
        operation = {
            "index": len(self.operations),
            "time": at_us * 1000,
            "type": Keyword(kind),
            "process": process,
            "f": Keyword(f),
            "value": value,
        }
        self.operations.append(operation if key is None else {**operation, "key": key})


def _function_name(output: Output) -> str:
    return output.name if isinstance(output, Called) else type(output).__name__.lower()


def _key(output: Output) -> Any:
    return _plain(output.key) if isinstance(output, Called) else None


def _value(output: Output) -> Any:
    """Return the value that represents an output in a Jepsen history.

    For `Called`, this is the call's argument. For any other output, it is the only field, a list if
    there are several fields, or None if there are none.
    """
    if isinstance(output, Called):
        return _plain(output.argument)
    values = [_plain(getattr(output, name)) for name in output.__struct_fields__]
    return values[0] if len(values) == 1 else values or None


def _plain(value: Any) -> Any:
    if value is None or isinstance(value, bool | int | str):
        return value
    # Bytes are never abbreviated, so that different values stay different.
    if isinstance(value, bytes):
        text = value.decode(errors="replace")
        return text if text.isprintable() and text.encode() == value else repr(value)
    if isinstance(value, tuple):
        return [_plain(item) for item in value]
    if isinstance(value, frozenset):
        return sorted((_plain(item) for item in value), key=repr)
    return brief(value)


def _edn(value: Any) -> str:
    match value:
        case None:
            return "nil"
        case bool():
            return "true" if value else "false"
        case int():
            return str(value)
        case Keyword():
            return ":" + _NO_KEYWORD.sub("_", value)
        case str():
            return _edn_string(value)
        case dict():
            return "{" + ", ".join(f":{key} {_edn(item)}" for key, item in value.items()) + "}"
        case _:
            return "[" + " ".join(map(_edn, value)) + "]"


_NO_KEYWORD = re.compile(r"[^A-Za-z0-9*+!_?<>=.-]")
_ESCAPES = {"\\": "\\\\", '"': '\\"', "\n": "\\n", "\t": "\\t", "\r": "\\r"}


def _edn_string(text: str) -> str:
    return '"' + "".join(_ESCAPES.get(letter, letter) for letter in text) + '"'
