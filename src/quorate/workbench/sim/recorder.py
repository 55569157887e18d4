"""Records the steps of a run, and links each arrival of a message to the step that sent it."""

from typing import Any

from quorate.kernel import Effect, Event, Message, NodeId, Receive, Record
from quorate.kernel.events import core
from quorate.kernel.trace import digest
from quorate.workbench.traces.step_descriptions import handled, role_of


class TraceRecorder:
    """Records steps in order, if `enabled` is true.

    `sender` is the index of the step whose messages are being sent at the moment.
    """

    def __init__(self, enabled: bool) -> None:
        self.enabled = enabled
        self.records: list[Record] = []
        self.sender = 0
        # The keys are the ids of events, because several steps may send equal messages. Each value
        # holds its event, so that Python cannot reuse the id.
        self._sent: dict[int, tuple[Receive, int]] = {}
        self._losses: list[tuple[int, NodeId, Message]] = []  # the sending step, and the receiver

    def receive(self, src: NodeId, msg: Message) -> Receive:
        """Return the event for the arrival of `msg`, which the current step sends."""
        event = Receive(src, msg)
        self._sent[id(event)] = event, self.sender
        return event

    def lose(self, to: NodeId, event: Event) -> None:
        """Note that a message never reaches the node `to`. `event` would have been its arrival."""
        received, sender = self._sent.get(id(core(event)), (None, 0))
        if received is not None:
            self._losses.append((sender, role_of(event, to), received.msg))

    def finished(self) -> tuple[Record, ...]:
        """Return the records, each with those of its messages that were lost."""
        records = list(self.records)
        for sender, to, msg in self._losses:
            records[sender] = records[sender].losing(to, msg)
        return tuple(records)

    def record(
        self, at_us: int, node: NodeId, event: Any, effects: tuple[Effect, ...], line: str
    ) -> None:
        """Record one step, and attribute the messages that are sent from now on to that step."""
        if not self.enabled:
            return
        _, cause = self._sent.get(id(core(handled(event))), (None, None))
        self.sender = len(self.records)
        self.records.append(Record(at_us, node, event, digest(effects), line, cause))
