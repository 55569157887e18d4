"""Tables, lists, colour and progress on a terminal."""

from __future__ import annotations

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


def test_progress_is_shown_only_after_a_while(monkeypatch: pytest.MonkeyPatch) -> None:
    now = 0.0
    monkeypatch.setattr(terminal.time, "monotonic", lambda: now)
    out = io.StringIO()
    ticker = terminal.Ticker(out)
    ticker.show("10 seeds")
    assert out.getvalue() == ""
    now = terminal.PROGRESS_AFTER_S + 0.1
    ticker.show("20 seeds")
    ticker.close()
    assert "20 seeds" in out.getvalue()


def test_no_progress_is_shown_if_stderr_is_not_a_terminal() -> None:
    with terminal.ticker() as tick:
        assert tick is None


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
