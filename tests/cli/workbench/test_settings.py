"""Settings as people type them, and files that lack what a command needs."""

import enum
from pathlib import Path
from typing import Any

import pytest

from quorate.cli import BAD_ARGUMENTS, run
from quorate.errors import UsageError
from quorate.kernel.parameters import typed
from quorate.workbench.display import parse_settings


class Pace(enum.Enum):
    FAST = "fast"
    SLOW = "slow"


@pytest.mark.parametrize(
    ("text", "hint", "value"),
    [
        ("n=3", int, 3),
        (" n = 3 ", int, 3),
        ("'n=3'", int, 3),
        ('n="3"', int, 3),
        ("n=-3", int, -3),
        ("n=True", bool, True),
        ("n=yes", bool, True),
        ("n=No", bool, False),
        ("n=None", int | None, None),
        ("n=None", str, "None"),
        ("n=a, b=c", str, "a, b=c"),
        ("n=SLOW", Pace, Pace.SLOW),
        ("n=1,2", tuple[int, int], (1, 2)),
        ("n=(1, 2)", tuple[int, ...], (1, 2)),
        ("n=['a']", tuple[str, ...], ("a",)),
        ("n=a", frozenset[str], frozenset("a")),
        ("n=((1, 2), (2, 3))", tuple[tuple[int, int], ...], ((1, 2), (2, 3))),
        ('n=[["a", "b"]]', frozenset[tuple[str, str]], frozenset({("a", "b")})),
        ('n=["a, b", "c"]', tuple[str, ...], ("a, b", "c")),
        ("n=a,(b", tuple[str, ...], ("a", "(b")),
    ],
)
def test_a_setting_may_be_typed_in_many_ways(text: str, hint: Any, value: object) -> None:
    [(name, given)] = parse_settings([text]).items()
    assert typed(name, given, hint) == value


@pytest.mark.parametrize(
    ("text", "hint", "said"),
    [
        ("n=maybe", bool, "true.*false.*'maybe'"),
        ("n=quick", Pace, "fast, slow.*'quick'"),
        ("n=1,2,3", tuple[int, int], r"tuple\[int, int\].*'1,2,3'"),
        ("n=1, m=2", int, "int.*'1, m=2'.*--set"),
    ],
)
def test_an_invalid_setting_is_rejected_with_what_is_expected(
    text: str, hint: Any, said: str
) -> None:
    with pytest.raises(UsageError, match=said):
        typed("n", parse_settings([text])["n"], hint)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("raise SystemExit(0)", "in line 1: SystemExit: 0"),
        ("def world(): raise SystemExit(0)", "SystemExit(0) in"),
        ("def world(size): pass", "--set size=VALUE"),
        ("def world(): return 1 / 0", "line 1, in world"),
    ],
)
def test_a_file_that_fails_is_named_and_never_holds(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], text: str, said: str
) -> None:
    (tmp_path / "mine.py").write_text(text)
    for command in ("check", "simulate"):
        assert run([command, str(tmp_path / "mine.py")]) == BAD_ARGUMENTS
        assert said in " ".join(capsys.readouterr().err.split())
