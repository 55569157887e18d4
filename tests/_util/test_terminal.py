"""Tables, lists and colour on a terminal."""

import io
import sys

import pytest

from quorate._util import terminal


def test_a_column_of_text_is_wrapped_beside_its_name(capsys: pytest.CaptureFixture[str]) -> None:
    terminal.entry("name", "word " * 40, 6)
    lines = capsys.readouterr().out.splitlines()
    assert len(lines) > 1
    assert lines[0].startswith("  name    word")
    assert all(line.startswith(" " * 10 + "word") for line in lines[1:])


def test_brackets_in_a_table_are_text(capsys: pytest.CaptureFixture[str]) -> None:
    terminal.table(("a",), [("[bold]x",)])
    assert "[bold]x" in capsys.readouterr().out


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.mark.parametrize(("no_color", "coloured"), [("", True), ("1", False)])
def test_only_terminals_get_colour_and_no_color_is_honoured(
    monkeypatch: pytest.MonkeyPatch, no_color: str, coloured: bool
) -> None:
    out = Terminal()
    monkeypatch.setattr(sys, "stdout", out)
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("NO_COLOR", no_color)
    terminal.table(("verdict",), [("violated",)])
    assert ("\x1b[1;31m" in out.getvalue()) is coloured


def test_a_table_that_does_not_fit_becomes_a_list(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", "20")
    terminal.table(("name", "is", "states", "", ""), [("paxos", "holds", "1,000", "", "cut off")])
    assert capsys.readouterr().out.split() == [
        "name:", "paxos", "is:", "holds", "states:", "1,000", "cut", "off",
    ]  # fmt: skip


@pytest.mark.parametrize("columns", range(40, 121, 10))
def test_a_table_fits_without_breaking_a_word_or_a_number(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, columns: int
) -> None:
    monkeypatch.setenv("COLUMNS", str(columns))
    headings = ("endpoint", "role", "messages per write", "revision", "note")
    rows = [
        ("db-1.internal.example:7001", "follower", "1,234,567", "98765432109876", "up to date"),
        ("db-2:7001", "no answer", "0.25", "7", "quorum_too_small is well-known to break it"),
    ]
    terminal.table(headings, rows)
    out = capsys.readouterr().out
    assert max(map(len, out.splitlines())) <= columns
    assert {word for row in rows for cell in row for word in cell.split()} <= set(out.split())
    assert ("─" in out) is (columns >= 90), "it is stacked only if the words do not fit in a row"


@pytest.mark.parametrize("count", [0, 1, terminal.BATCH_ITEMS, 2 * terminal.BATCH_ITEMS + 1])
def test_an_array_is_printed_in_batches_as_it_would_be_at_once(
    count: int, capsys: pytest.CaptureFixture[str]
) -> None:
    items = [{"key": f"é\x9b{number}", "list": [number]} for number in range(count)]
    terminal.print_json(items)
    at_once = capsys.readouterr().out
    terminal.print_json_array(iter(items))
    assert capsys.readouterr().out == at_once
