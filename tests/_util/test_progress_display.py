"""The line of progress on stderr."""

import io

import pytest

from quorate._util import progress_display


def test_progress_is_shown_only_after_a_while(monkeypatch: pytest.MonkeyPatch) -> None:
    now = 0.0
    monkeypatch.setattr(progress_display.time, "monotonic", lambda: now)
    out = io.StringIO()
    monkeypatch.setattr(out, "isatty", lambda: True)
    ticker = progress_display.Ticker(out)
    ticker.show("10 seeds")
    assert out.getvalue() == ""
    now = progress_display.PROGRESS_AFTER_S + 0.1
    ticker.show("20 seeds")
    ticker.close()
    assert "20 seeds" in out.getvalue()


def test_no_progress_is_shown_if_stderr_is_not_a_terminal(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(progress_display, "PROGRESS_AFTER_S", -1)
    with progress_display.ticker() as tick:
        tick.show("10 seeds")
    assert capsys.readouterr().err == ""
