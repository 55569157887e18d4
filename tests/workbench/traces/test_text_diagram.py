"""The diagram as text: what it shows, and that it reports what it omits."""

import re

import msgspec
import pytest

from quorate.kernel import Crash, Note, Receive, Record, Start
from quorate.kernel.formatting import brief
from quorate.protocols import find, names
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.traces.text_diagram import text_diagram
from support.workbench.sim.toys import Counter, Ping, Pong, Sender
from support.workbench.traces.conditions import diagrams
from workbench.traces.test_diagram_model import told

EVERY = diagrams(4)


def without_legend(text: str) -> list[str]:
    return text.partition("\nMessages: ")[0].splitlines()


def test_a_small_run_is_drawn_like_this() -> None:
    records = [
        Record(0, "s", Start(), ""),
        Record(1_000, "c", Receive("s", Ping(1)), ""),
        Record(1_500, "c", Receive("s", Ping(1)), ""),
        Record(2_000, "s", Receive("c", Pong(1)), ""),
        Record(3_000, "c", Crash(), ""),
        Record(3_500, "s", Receive("c", Pong(1)), ""),
        Record(4_000, "c", Start(recovered=True), ""),
    ]
    diagram = told([Sender("s", ("c", "d")), Counter("c"), Counter("d")], records)
    noted = msgspec.structs.replace(diagram, notes=(Note(2_500, "partition: s | c d"),))
    assert text_diagram(noted, 60).splitlines() == [
        "step        ms  s             c             d",
        "   1       0.0  │───────── Ping(1) ─────────○",
        "   2       1.0  │─ Ping(1) ──▶│             │",
        "                │             ● Got(1)      │",
        "   3       1.5  │┄ Ping(1) ┄┄▶│             │",
        "                │             ● Got(1)      │",
        "   4       2.0  │◀─ Pong(1) ──│             │",
        "                ● Got(1)      │             │",
        "                ── partition: s | c d ──",
        "   5       3.0  │             ✖ crash       │",
        "   6       3.5  │◀─ Pong(1) ──┊             │",
        "                ● Got(1)      ┊             │",
        "   7       4.0  │             ▲ restart     │",
        "Messages: ○ still in transit",
    ]


def test_a_message_to_an_invalid_name_is_drawn() -> None:
    diagram = told([Sender("s", (None,))], [Record(0, "s", Start(), "")])  # type: ignore[arg-type]
    assert text_diagram(diagram, 40).splitlines()[0].split() == ["step", "ms", "s", "None"]


@pytest.mark.parametrize("name", names())
def test_every_message_of_a_quiet_run_is_drawn_once(name: str) -> None:
    diagram = failure_free_diagram(find(name))
    lines = text_diagram(diagram, 80).splitlines()
    arrows = sum("▶" in line or "◀" in line for line in lines)
    arrived = [m for m in diagram.messages if m.received is not None and not m.local]
    assert arrows == len(arrived)
    for message in arrived:  # by its name, or as the protocol formats it
        assert any(message.name in line or brief(message.msg) in line for line in lines)


@pytest.mark.parametrize("width", [60, 80, 120])
def test_lines_fit_the_width_and_steps_are_numbered(width: int) -> None:
    for diagram in EVERY:
        lines = text_diagram(diagram, width).splitlines()
        assert max(map(len, lines)) <= width
        numbers = [int(m[1]) for line in lines if (m := re.match(r" *(\d+) ", line))]
        assert numbers == sorted(set(numbers))
        shown = {number - 1 for number in numbers}
        for index, step in enumerate(diagram.steps):
            received = None if step.received is None else diagram.messages[step.received]
            seen = step.outputs or isinstance(step.event, Crash)
            if seen or (received is not None and not received.local):
                assert index in shown


@pytest.mark.parametrize("lines_max", [10, 25, 60])
def test_a_long_run_is_shortened_in_the_middle(lines_max: int) -> None:
    for diagram in EVERY:
        whole = without_legend(text_diagram(diagram, 80))
        lines = without_legend(text_diagram(diagram, 80, lines_max))
        if len(whole) - 1 <= lines_max:
            assert lines == whole
            continue
        assert len(lines) <= lines_max + 2
        [cut] = [number for number, line in enumerate(lines) if "steps left out" in line]
        head, tail = lines[:cut], lines[cut + 1 :]
        assert whole[: len(head)] == head
        assert whole[len(whole) - len(tail) :] == tail
        numbered = sum(bool(re.match(r" *\d+ ", line)) for line in whole[1:])
        shown = sum(bool(re.match(r" *\d+ ", line)) for line in lines[1:])
        count = re.search(r"… ([\d,]+) steps left out: (.*)", lines[cut])
        assert count is not None
        assert int(count[1].replace(",", "")) == numbered - shown
        if not count[2].endswith("…"):
            kinds = re.findall(r"(\d[\d,]*) \w+", count[2])
            assert sum(int(kind.replace(",", "")) for kind in kinds) == numbered - shown
