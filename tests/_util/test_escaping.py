"""Untrusted text in terminals, JSON and logs."""

import io
import json
import logging
import sys

import pytest

from quorate._util import terminal
from quorate._util.escaping import shortened
from quorate._util.progress_display import progress_on_stderr
from quorate.cli import streams
from quorate.server.log_format import JsonFormatter, TextFormatter
from quorate.store.api.errors import Code, error_for

HOSTILE = "é\x1b[2J\x9b2J\x07\x7f\r\u202e\u2028\nforged"


class Terminal(io.TextIOWrapper):
    def __init__(self) -> None:
        self.written = io.BytesIO()
        super().__init__(self.written, "utf-8", newline="", write_through=True)

    def isatty(self) -> bool:
        return True


def is_harmless(text: str) -> bool:
    return text.replace("\n", "").isprintable() and "é" in text


def test_a_terminal_gets_our_colours_and_nothing_else(monkeypatch: pytest.MonkeyPatch) -> None:
    screen = Terminal()
    monkeypatch.setattr(sys, "stdout", screen)
    monkeypatch.setattr(sys, "stderr", screen)
    monkeypatch.delenv("NO_COLOR", raising=False)
    with streams.escaping():
        print(HOSTILE)
        print(HOSTILE, file=sys.stderr)
        streams.write_bytes(HOSTILE.encode() + b"\xff")
        terminal.table([HOSTILE, ""], [[HOSTILE, "holds"]])
        terminal.entry(HOSTILE, HOSTILE, 3)
    before, colour, after = screen.written.getvalue().decode().partition("\x1b[32mholds\x1b[0m")
    assert colour
    assert is_harmless(before + after)


def test_a_progress_bar_does_not_interpret_markup(monkeypatch: pytest.MonkeyPatch) -> None:
    screen = Terminal()
    monkeypatch.setattr(sys, "stderr", screen)
    monkeypatch.setenv("TERM", "xterm")
    with progress_on_stderr() as show:
        show("[/x]", 1, 2)
    assert b"[/x]" in screen.written.getvalue()


def test_json_is_harmless_and_keeps_its_meaning(capsys: pytest.CaptureFixture[str]) -> None:
    with streams.escaping():
        terminal.print_json([HOSTILE + "\U000e0001"])
    out = capsys.readouterr().out
    assert is_harmless(out)
    assert json.loads(out) == [HOSTILE + "\U000e0001"]


@pytest.mark.parametrize("formatter", [TextFormatter("n1"), JsonFormatter("n1")])
def test_a_message_cannot_forge_a_record(formatter: logging.Formatter) -> None:
    line = formatter.format(logging.makeLogRecord({"msg": HOSTILE + "\udcff"}))
    assert is_harmless(line)
    assert "\nforged" not in line


def test_the_error_of_a_server_is_harmless_in_a_programs_log() -> None:
    assert str(error_for(Code.INVALID_ARGUMENT, HOSTILE)).isprintable()


def test_only_a_text_above_the_limit_loses_its_middle() -> None:
    assert shortened("1234567", 7) == "1234567"
    assert shortened("12345678", 7) == "12...78"
