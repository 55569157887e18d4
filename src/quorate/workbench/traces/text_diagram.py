"""Draws the space-time diagram as text: a column for each node, and a line for each event.

│ ── ▶   a message, drawn where it arrives     ┄┄ ▶   the same message once more
│ ── ✗   a message that was lost               ── ○   one that is still in transit
│ ── ◆   one that a traitor received           ── ?   one that is lost or in transit
●        an output                             ◷      a timer that expired
✖ ▲      a crash, a restart                    ┊      a node that is down
*        a step that violates the property     ≠      a step in which a mutant differs
"""

import textwrap
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from quorate.kernel import Choice, Crash, Receive, Start, Timeout
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.workbench.traces.diagram_model import Fate, Sent, SpaceTime, Step

COLUMN_MAX = 18
COLUMN_MIN = 4
COLUMN_FOR_TIME = 11
LABEL_MAX = 48
WRAP_MIN = 24
HEAD_LINES = 4
FACT_MARK = "*"
DEPARTURE_MARK = "≠"
FATE_MARKS = {Fate.LOST: "✗", Fate.IN_TRANSIT: "○", Fate.TRAITOR: "◆", Fate.UNKNOWN: "?"}
"""The mark at the end of a message that no step received, which is drawn where it was sent."""


def text_diagram(
    diagram: SpaceTime,
    width: int,
    lines_max: int = 0,
    detailed: bool = False,
    hidden: Sequence[str] = (),
) -> str:
    """Return the diagram in lines of `width` columns.

    If `lines_max` is given, only the first and the last lines are drawn, with a count of the
    omitted steps between them. Steps that the explanation refers to are always drawn. A legend
    explains the marks of the messages that no step received. If `detailed`, any message whose
    fields do not fit into its arrow gets a line for them, and not only that of a marked step.
    `hidden` names the messages, outputs and timers that are not drawn, which the legend lists.
    """
    drawing = _Drawing(diagram, width, detailed, hidden)
    lines = drawing.lines(lines_max)
    return "\n".join((*lines, *drawing.legend(lines)))


def step_marks(diagram: SpaceTime) -> dict[int, str]:
    """Return the mark of each step that the diagram's explanation refers to."""
    explanation = diagram.explanation
    if explanation is None:
        return {}
    departures = dict.fromkeys(explanation.departure_steps, DEPARTURE_MARK)
    return departures | dict.fromkeys(explanation.fact_steps, FACT_MARK)


class _Drawing:
    def __init__(
        self, diagram: SpaceTime, width: int, detailed: bool, hidden: Sequence[str]
    ) -> None:
        self.diagram = diagram
        self.detailed = detailed
        self.hidden = hidden
        self.omitted: dict[str, set[str]] = {}  # the hidden names that have occurred, by kind
        self.width = width
        self.count = len(diagram.nodes)
        self.digits = max(4, len(str(len(diagram.steps))))
        self.times = diagram.timed
        if self.times and self._column(self._gutter()) < COLUMN_FOR_TIME:
            self.times = False
        self.gutter = self._gutter()
        self.column = self._column(self.gutter)
        self.down: set[int] = set()
        self.marks = step_marks(diagram)
        # The fate that each line shows, keyed by the text of the line without its gutter.
        self.fates: dict[str, Fate] = {}

    def _gutter(self) -> int:
        return self.digits + (12 if self.times else 2)

    def _column(self, gutter: int) -> int:
        return max(COLUMN_MIN, min(COLUMN_MAX, (self.width - gutter) // self.count))

    def lines(self, lines_max: int) -> list[str]:
        """Return the heading, and the lines of the steps that are shown."""
        blocks = list(self._blocks())
        shown = sum(len(lines) for _, lines in blocks)
        if not lines_max or shown <= lines_max:
            return [self._heading(), *(line for _, lines in blocks for line in lines)]

        first = 0
        last = 0
        while sum(len(lines) for _, lines in blocks[: first + 1]) <= min(
            HEAD_LINES, lines_max // 2
        ):
            first += 1
        room = lines_max - sum(len(lines) for _, lines in blocks[:first])
        while sum(len(lines) for _, lines in blocks[len(blocks) - last - 1 :]) <= room:
            last += 1

        rest = blocks[first : len(blocks) - last]
        head = blocks[:first]
        tail = blocks[len(blocks) - last :]
        middle: list[str] = []
        for is_marked, some in groupby(rest, key=lambda block: block[0] in self.marks):
            if is_marked:
                middle += (line for _, lines in some for line in lines)
            elif steps := [self.diagram.steps[index] for index, _ in some if index is not None]:
                middle.append(self._left_out(steps))

        return [
            self._heading(),
            *(line for _, lines in head for line in lines),
            *middle,
            *(line for _, lines in tail for line in lines),
        ]

    def legend(self, lines: list[str]) -> list[str]:
        """Return a legend for the marks of the messages in `lines`, and for what is hidden."""
        shown = {self.fates.get(line[self.gutter :]) for line in lines}
        entries = [f"{mark} {fate.value}" for fate, mark in FATE_MARKS.items() if fate in shown]
        legend = textwrap.wrap(f"Messages: {', '.join(entries)}", self.width) if entries else []
        for kind, names in sorted(self.omitted.items()):
            legend += textwrap.wrap(f"Hidden {kind}: {', '.join(sorted(names))}", self.width)
        return legend

    def _left_out(self, steps: list[Step]) -> str:
        """Return a line that counts the omitted steps, and lists as many of their kinds as fit."""
        kinds = Counter(
            type(inner.msg).__name__ if isinstance(inner, Receive) else type(inner).__name__.lower()
            for inner in (core(step.event) for step in steps)
        )
        line = " " * self.gutter + f"… {len(steps):,} steps left out:"
        for kind, count in kinds.most_common():
            more = f" {count:,} {kind},"
            if len(line) + len(more) + 2 > self.width:
                return f"{line} …"
            line += more
        return line[:-1]

    def _heading(self) -> str:
        label = "step".rjust(self.digits) + ("        ms" if self.times else "")
        names = (name[: self.column - 1].ljust(self.column) for name in self.diagram.nodes)
        return (label.ljust(self.gutter) + "".join(names)).rstrip()

    def _blocks(self) -> Iterator[tuple[int | None, list[str]]]:
        """Yield the index and the lines of each step. The index of a note is None."""
        notes = list(self.diagram.notes)
        for index, step in enumerate(self.diagram.steps):
            while notes and self.diagram.timed and notes[0].at_us <= step.at_us:
                yield None, [self._fit(" " * self.gutter + f"── {notes.pop(0).note} ──")]
            lines = list(self._step(step, is_marked=index in self.marks))
            if index in self.marks and not lines:
                lines = [self._note(step.node, step.title.removeprefix(f"{step.role} "))]
            if lines:
                lines[0] = self._label(index, step) + lines[0]
                lines[1:] = [" " * self.gutter + line for line in lines[1:]]
                yield index, [self._fit(line) for line in lines]
            if isinstance(step.event, Crash):
                self.down.add(step.node)
            for remark in self.diagram.remarks(index + 1):
                indent = " " * self.gutter
                lines = textwrap.wrap(f"══ {remark} ══", max(self.width - self.gutter, 1))
                yield None, [indent + line for line in lines]

    def _label(self, index: int, step: Step) -> str:
        label = str(index + 1).rjust(self.digits) + self.marks.get(index, " ")
        if self.times:
            label += f"{step.at_us / 1000:9.1f}"
        return label.ljust(self.gutter)

    def _fit(self, line: str) -> str:
        line = line.rstrip()
        return line if len(line) <= self.width else line[: self.width - 1] + "…"

    def _step(self, step: Step, is_marked: bool) -> Iterator[str]:
        event = core(step.event)
        received = None if step.received is None else self.diagram.messages[step.received]
        if received is not None and self._is_drawn(received):
            yield (arrow := self._arrow(received))
            if is_marked or self.detailed:
                yield from self._contents(received, arrow)

        if isinstance(event, Crash):
            yield self._note(step.node, "✖" + step.title.removeprefix(step.role))
        elif isinstance(event, Start) and event.recovered:
            self.down.discard(step.node)
            yield self._note(step.node, "▲ restart")
        elif isinstance(event, Timeout) and not step.is_byzantine:
            if not self._hides(brief(event.timer), "timers"):
                yield self._note(step.node, f"◷ {brief(event.timer)}")
        elif isinstance(event, Choice):
            yield self._note(step.node, f"{event.key}={brief(event.value)}")
        if step.failed:
            yield self._note(step.node, step.title)

        for role, output in step.outputs:
            if self._hides(type(output).__name__, "outputs"):
                continue
            by = "" if role == step.role else f"{role}: "
            at = step.node * self.column
            room = self.width - self.gutter - at
            text = f"● {by}{self.diagram.show(output)}"
            if len(text) > max(at + 1, room):
                text = f"● {by}{self.diagram.compact(output)}"
            lines = [text]
            if len(text) > max(at + 1, room) and room >= WRAP_MIN:
                lines = textwrap.wrap(
                    text, room, subsequent_indent="│ ", max_lines=2, placeholder="…"
                )
            yield from (self._note(step.node, line) for line in lines)
        yield from self._unreceived(step)

    def _is_drawn(self, message: Sent) -> bool:
        return not message.local and not self._hides(message.name, "messages")

    def _hides(self, name: str, kind: str) -> bool:
        """Return whether a message, an output or a timer is hidden, and note it for the legend."""
        if name in self.hidden:
            self.omitted.setdefault(kind, set()).add(name)
        return name in self.hidden

    def _contents(self, message: Sent, arrow: str) -> Iterator[str]:
        """Yield a line with a message's fields, if they fit into a line but not into its arrow."""
        labels = self.diagram.labels(message)
        if not any(label in arrow for label in labels):
            left = min(message.source, message.target)
            notes = [f"│ {label}" for label in labels]
            room = self.width - self.gutter - left * self.column
            yield from [self._note(left, note) for note in notes if len(note) <= room][:1]

    def _unreceived(self, step: Step) -> Iterator[str]:
        """Draw the messages that a step sent and no step received, by their kind and fate."""
        kinds: dict[tuple[str, Fate], dict[int, tuple[str, ...]]] = {}
        for number in step.sent:
            message = self.diagram.messages[number]
            inside = message.target < self.diagram.inside
            if message.received is None and inside and self._is_drawn(message):
                kind = (message.name, self.diagram.fate(message))
                kinds.setdefault(kind, {})[message.target] = self.diagram.labels(message)

        for (name, fate), labels in kinds.items():
            for line in self._open_arrows(step.node, name, FATE_MARKS[fate], labels):
                drawn = self._fit(" " * self.gutter + line)[self.gutter :]
                self.fates[drawn] = fate
                yield line

    def _open_arrows(
        self, source: int, name: str, mark: str, labels: dict[int, tuple[str, ...]]
    ) -> Iterator[str]:
        full_labels = min(labels.values()) if len(set(labels.values())) == 1 else ()
        for side in ({t for t in labels if t < source}, {t for t in labels if t > source}):
            if side:
                yield self._shaft(source, side, name, "─", mark, full_labels)

    def _arrow(self, message: Sent) -> str:
        source = message.source
        target = message.target
        stroke = "┄" if message.again else "─"
        return self._shaft(source, {target}, message.name, stroke, "", self.diagram.labels(message))

    def _shaft(
        self,
        source: int,
        targets: set[int],
        name: str,
        stroke: str,
        mark: str,
        full_labels: tuple[str, ...],
    ) -> str:
        """Return a line from a node to others on one side of it, with the name of the message.

        The name is placed in the widest gap or, if it does not fit, beyond the end of the line. If
        one of `full_labels` is short enough for the gap, the first such label replaces the name.
        """
        cells = self._lifelines()
        far = max(targets, key=lambda target: abs(target - source))
        left, right = sorted((source * self.column, far * self.column))
        cells[left + 1 : right] = stroke * (right - left - 1)
        ends = targets if mark else ()
        for target in ends:
            cells[target * self.column] = mark

        stops = sorted({source, far, *ends})
        start, end = max(
            ((a * self.column + 1, b * self.column) for a, b in pairwise(stops)),
            key=lambda gap: gap[1] - gap[0],
        )
        if not mark and far > source:
            end -= 1
            cells[end] = "▶"
        elif not mark:
            cells[start] = "◀"
            start += 1

        room = min(end - start - 3, LABEL_MAX)
        name = next((label for label in full_labels if len(label) <= room), name)
        if len(name) + 2 < end - start:
            cells[start:end] = f" {name} ".center(end - start, stroke)
        else:
            at = right + 2
            if self.gutter + at + len(name) > self.width:
                at = max(0, left - 1 - len(name))
            cells[at : at + len(name)] = name
        return "".join(cells)

    def _lifelines(self) -> list[str]:
        cells = []
        for lane in range(self.count):
            stroke = "┊" if lane in self.down or lane >= self.diagram.inside else "│"
            cells += [stroke, *" " * (self.column - 1)]
        return cells

    def _note(self, node: int, text: str) -> str:
        cells = self._lifelines()
        at = node * self.column
        room = self.width - self.gutter - at
        # If the text does not fit to the right of the node, use the left side.
        if len(text) > room and at > room:
            mark = f" {text[0]}" if text[1:2] == " " else ""
            text = text[2:] if mark else text
            if len(text) + len(mark) > at + 1:
                text = text[: at - len(mark)] + "…"
            cells[at + 1 - len(text) - len(mark) : at + 1] = text + mark
            return "".join(cells)
        if len(text) > room:
            text = text[: room - 1] + "…"
        cells[at : at + len(text)] = text
        return "".join(cells)
