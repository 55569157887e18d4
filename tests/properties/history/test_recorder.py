"""Histories: recorded, written, read."""

from pathlib import Path

import pytest

from quorate.errors import UsageError
from quorate.workbench.history import (
    UNKNOWN,
    RecordedOperation,
    Recorder,
    Register,
    check_history,
    read_history,
    report,
)


def recorded() -> Recorder:
    recorder = Recorder()
    recorder.call("a", "write", 1, key="x")
    recorder.call("b", "cas", [1, 2], key="x")
    recorder.ok("a")
    recorder.fail("b")
    recorder.call("b", "read", key="y")
    recorder.call("c", "write", 3)
    recorder.info("c")
    recorder.ok("b", {"of": [1, 2]})
    recorder.call("a", "write", 4)
    return recorder


MAP = frozenset({("of", (1, 2))})
EXPECTED = (
    RecordedOperation(process="a", name="write", argument=1, key="x", called=1, returned=3),
    RecordedOperation(
        process="b", name="read", result=frozenset({("of", (1, 2))}), key="y", called=5, returned=8
    ),
    RecordedOperation(
        process="c", name="write", argument=3, result=UNKNOWN, called=6, returned=None
    ),
    RecordedOperation(
        process="a", name="write", argument=4, result=UNKNOWN, called=9, returned=None
    ),
)


def test_failed_calls_are_omitted_and_open_ones_may_have_happened() -> None:
    assert recorded().operations() == EXPECTED


def test_a_history_is_the_same_after_writing_and_reading(tmp_path: Path) -> None:
    path = str(tmp_path / "history.jsonl")
    recorded().write(path)
    assert read_history(path) == EXPECTED


def test_the_order_of_a_set_does_not_matter(tmp_path: Path) -> None:
    recorder = Recorder()
    recorder.call(0, "write", {8, 0})
    recorder.ok(0, {0, 8})
    recorder.write(tmp_path / "file")
    for [operation] in (recorder.operations(), read_history(tmp_path / "file")):
        assert operation.argument == operation.result
        assert hash(operation)


@pytest.mark.parametrize(
    ("written", "seen"),
    [
        ("x", b"x"),
        (b"\x89PNG\r\n\x1a\n\x00", b"\x89PNG\r\n\x1a\n\x01"),
        ("x", "x "),
        (("x", "y"), ("x y",)),
        ({1, 2}, {1, "2"}),
    ],
)
def test_in_a_report_different_values_look_different(written: object, seen: object) -> None:
    recorder = Recorder()
    recorder.call(0, "write", written)
    recorder.ok(0)
    recorder.call(0, "read")
    recorder.ok(0, seen)
    *_, state, read = report(check_history(recorder.operations(), Register()), 200).splitlines()
    held = state.removeprefix("The state is then ").partition(", and")[0]
    assert "read → " in read
    assert f"read → {held}," not in read


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("", "/file "),
        ("words\n", "line 1: .*JSON"),
        ('\n{"process": 0, "type": "begin", "f": "read"}', "line 2: .*'begin'"),
        ('{"process": 0, "f": "read"}', "line 1: .*`type`"),
        ("0\t:invoke\t:cas\t[1 2", "line 1: "),
        ("0\t:invoke\t:cas\t1]", r"line 1: .*'\]'"),
        ('{"process": 0, "type": "ok", "f": "read"}', r"entry 1: .*\(ok\).* process 0 "),
        (
            '{"process": 0, "type": "invoke", "f": "read"}\n'
            '{"process": 0, "type": "invoke", "f": "write"}',
            "entry 2: process 0 .*write .*read ",
        ),
    ],
)
def test_an_invalid_history_is_rejected_with_the_reason(
    tmp_path: Path, text: str, problem: str
) -> None:
    path = tmp_path / "file"
    path.write_text(text)
    with pytest.raises(UsageError, match=problem):
        read_history(path)


def test_an_unreadable_file_is_named(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match="nowhere"):
        read_history(tmp_path / "nowhere")
    (tmp_path / "binary").write_bytes(b"\xff\xfe\x00")
    with pytest.raises(UsageError, match=r"binary .*UTF-8"):
        read_history(tmp_path / "binary")
