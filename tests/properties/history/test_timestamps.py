"""The times in a file decide the order of its entries, or a warning says that they do not."""

import json
import warnings
from pathlib import Path
from typing import Any

import pytest

from quorate.cli import run
from quorate.workbench.history import Register, check_history, read_history

CALLS = [(0, "write", 1, None, 1), (0, "read", None, 1, 7), (1, "write", 2, None, 3)]
"""The files of two clients, one after the other. In second 7, the first reads a stale value."""


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "history"


def lines(field: str, form: Any, calls: list[Any] = CALLS) -> list[dict[str, Any]]:
    """Return the entries, with the second of each in `field`. A text or a function formats it."""
    form = form.format if isinstance(form, str) else form
    return [
        {"process": process, "type": kind, "f": name, "value": value, field: form(at)}
        for process, name, argument, result, second in calls
        for kind, value, at in (("invoke", argument, second), ("ok", result, second + 1))
    ]


def as_json(entries: list[dict[str, Any]]) -> str:
    return "\n".join(map(json.dumps, entries))


def as_edn(entries: list[dict[str, Any]]) -> str:
    fields = (" ".join(f":{name} {json.dumps(it)}" for name, it in e.items()) for e in entries)
    return "\n".join(f"{{{text}}}" for text in fields).replace("null", "nil")


@pytest.mark.parametrize("form", ["177261840{}.25", "1772618400.00000000{}", " {}e3"])
def test_decimal_text_is_a_time(file: Path, form: str) -> None:
    """The second form differs only in nanoseconds, which a float cannot tell apart."""
    file.write_text(as_json(lines("time", form)))
    assert check_history(read_history(file), Register()).verdict == "violated"


@pytest.mark.parametrize("write", [as_json, json.dumps, as_edn])
@pytest.mark.parametrize(
    ("field", "form"),
    [
        ("time", "2026-03-04 10:00:0{}.25 +0000 UTC"),
        ("time", "{},25"),
        ("ts", int),
        ("Time", int),
        ("timestamp", int),
        ("startedAt", int),
        ("t_ns", int),
        ("logged", "2026-03-04T10:00:0{}Z"),
        ("zeit", "177261840{}"),
    ],
)
def test_a_time_that_is_not_used_is_named(file: Path, field: str, form: Any, write: Any) -> None:
    file.write_text(write(lines(field, form)))
    with pytest.warns(UserWarning, match=field):
        read_history(file)


def test_the_command_names_it_in_json_too(file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file.write_text(as_json(lines("ts", int)))
    run(["check-history", str(file), "--model", "register", "--json"])
    printed = capsys.readouterr()
    assert "'ts'" in printed.err
    assert "'ts'" in json.loads(printed.out)["ignored_times"]

    file.write_text(as_json(lines("time", int)))
    run(["check-history", str(file), "--model", "register", "--json"])
    assert "ignored_times" not in json.loads(capsys.readouterr().out)


def test_a_loop_over_files_is_warned_of_each(tmp_path: Path) -> None:
    """By default, Python shows a warning from one line only once."""
    with warnings.catch_warnings(record=True, action="default") as shown:
        for file in tmp_path / "monday", tmp_path / "tuesday":
            file.write_text(as_json(lines("ts", int)))
            read_history(file)
    assert len(shown) == 2


@pytest.mark.parametrize("form", ["{time} {line}", "INFO [{time}] {line}", "{line}\t{time}"])
@pytest.mark.parametrize("time", ["10:00:0{}.25", "177261840{}.25"])
def test_a_time_beside_the_columns_of_a_log_is_named(file: Path, form: str, time: str) -> None:
    columns = "{process}\t:{type}\t:{f}\t{value}"
    logged = (form.format(time=it["at"], line=columns.format(**it)) for it in lines("at", time))
    file.write_text("\n".join(logged).replace("None", "nil"))
    with pytest.warns(UserWarning, match="entry"):
        read_history(file)


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("field", ["index", "node", "attempt", "timeout", "status"])
def test_other_fields_cause_no_warning(file: Path, field: str) -> None:
    file.write_text(as_json(lines(field, int)))
    assert len(read_history(file)) == 3
    file.write_text(as_json([entry | {"ts": 0} for entry in lines("time", int)]))
    assert len(read_history(file)) == 3


@pytest.mark.filterwarnings("error")
def test_the_times_in_front_of_the_lines_of_a_log_are_named_if_out_of_order(file: Path) -> None:
    def write(calls: list[Any]) -> None:
        entries = lines("second", int, calls)
        logged = (f"2026-03-04 10:00:0{it.pop('second')} INFO {json.dumps(it)}" for it in entries)
        file.write_text("\n".join(logged))

    write(sorted(CALLS, key=lambda call: call[-1]))
    assert check_history(read_history(file), Register()).verdict == "violated"
    write(CALLS)
    with pytest.warns(UserWarning, match="entry 5"):
        read_history(file)
