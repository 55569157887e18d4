"""The records of a run; each names the step that sent the message it received."""

from __future__ import annotations

from typing import Any

from quorate.kernel import Effect, Message, NodeId, Receive, Record, core, digest
from quorate.workbench.traces.step_descriptions import handled


class TraceRecorder:
    """Records steps, in order, if `enabled`. `sender`: the index of the step that is sending."""

    def __init__(self, enabled: bool) -> None:
        self.enabled = enabled
        self.records: list[Record] = []
        self.sender = 0
        # By identity, because several steps may send equal messages; this keeps the events alive.
        self._sent: dict[int, tuple[Receive, int]] = {}

    def receive(self, src: NodeId, msg: Message) -> Receive:
        """The event for the arrival of `msg`, which the current step sends."""
        event = Receive(src, msg)
        self._sent[id(event)] = event, self.sender
        return event

    def record(
        self, at_us: int, node: NodeId, event: Any, effects: tuple[Effect, ...], line: str
    ) -> None:
        """Record one step, which is the sender from now on."""
        if not self.enabled:
            return
        _, cause = self._sent.get(id(core(handled(event))), (None, None))
        self.sender = len(self.records)
        self.records.append(Record(at_us, node, event, digest(effects), line, cause))
