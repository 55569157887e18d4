"""`quorate check-history` with histories recorded by users' own scripts."""

import json
import shlex
from pathlib import Path

import pytest

from quorate.cli import run


def record(path: Path, *calls: tuple[str, object, object]) -> str:
    """Record one client's consecutive operations on the key x, with their results."""
    path.write_text(
        "".join(
            json.dumps({"process": 0, "type": kind, "f": f, "key": "x", "value": value}) + "\n"
            for f, *values in calls
            for kind, value in zip(("invoke", "ok"), values, strict=True)
        )
    )
    return str(path)


@pytest.mark.parametrize(
    ("model", "missing"), [("register", None), ("cas-register", None), ("text-register", "")]
)
def test_a_key_may_be_deleted(tmp_path: Path, model: str, missing: object) -> None:
    for seen, code in ((missing, 0), ("a", 1)):
        calls = (("put", "a", None), ("delete", None, True), ("get", None, seen))
        assert run(["check-history", record(tmp_path / "h", *calls), "--model", model]) == code


@pytest.mark.parametrize(
    ("times", "counts"),
    [
        ([3, 4, 4.5, 4.4, 1, 2], "lines"),
        ([3, 4, 5, 6, 1, None], "lines"),
        ([3, 4, 5, 6, 1, 2], "times"),
    ],
)
def test_the_output_says_whether_times_or_lines_determine_the_order(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], times: list[float | None], counts: str
) -> None:
    """The files of two clients are concatenated, and the clock of one was set back."""
    calls = [(0, "read", 1), (0, "read", 1), (1, "write", 1)]
    lines = [
        {"process": process, "type": kind, "f": f, "value": value}
        for process, f, value in calls
        for kind in ("invoke", "ok")
    ]
    timed = [json.dumps(line | {"time": at}) for line, at in zip(lines, times, strict=True)]
    (tmp_path / "h").write_text("\n".join(timed))
    run(["check-history", str(tmp_path / "h"), "--model", "register"])
    assert f"operations by {counts[:-1]}" in capsys.readouterr().err


def test_no_advice_is_searched_for_after_the_time_limit(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = record(tmp_path / "h", ("read", None, 5), *[("write", 1, None)] * 2_000)
    for limit, advised in ((["--timeout", "0"], False), ([], True)):
        assert run(["check-history", path, "--model", "register", *limit]) == 1
        assert ("It holds if registers begin with 5" in capsys.readouterr().out) == advised


@pytest.mark.parametrize("first", ["0", "a", "a b", "\ud800 b", "nil", 0, True, [1, 2]])
def test_the_suggested_initial_value_can_be_typed(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], first: object
) -> None:
    command = ["check-history", record(tmp_path / "h", ("read", None, first)), "--model"]
    assert run([*command, "register"]) == 1
    *_, advice = capsys.readouterr().out.splitlines()
    [typed] = shlex.split(advice.partition("begin with ")[2].partition(": see")[0])
    assert run([*command, "register", "--initial", typed]) == 0
