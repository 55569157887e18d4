"""Histories in files: each format that Jepsen writes, and any character in any value."""

import json
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.errors import UsageError
from quorate.properties.history.edn import Symbol, Tagged, read_edn
from quorate.workbench.history import (
    RecordedOperation,
    Recorder,
    Register,
    check_history,
    read_history,
)
from quorate.workbench.traces.jepsen import _edn

EDN = r"""
{:type :invoke, :f :write, :value "a b", :process 0, :time 10, :index 0}
{:type :info, :f :start-partition, :value {"n1" #{"n2"}}, :process :nemesis, :time 11, :index 1}
{:type :invoke, :f :read, :value nil, :process 1, :time 20, :index 2}
{:type :info, :f :write, :value "a b", :process 0, :error [:timeout "no answer"], :index 3}
{:type :ok, :f :read, :value "a b", :process 1, :time 30, :index 4}
"""
TABS = (
    '0\t:invoke\t:write\t"a b"\n'
    ':nemesis\t:info\t:start-partition\t{"n1" #{"n2"}}\n'
    "1\t:invoke\t:read\tnil\n"
    '0\t:info\t:write\t"a b"\tno answer "within 5 s\n'
    '1\t:ok\t:read\t"a b"\n'
)
STAMP = "2026-01-02 03:04:05,678{GMT}\tINFO\t"
NOISE = (
    f'{STAMP}[main] jepsen.test-runner: Command line: \nlein run\n{{:a 1}}\n{{"a": 1}}\n'
    "WARN [2026-01-02 03:04:05,678] jepsen worker 2 - jepsen.core 3 of 4 :ok now\n\tat core.clj:1\n"
)


def logged(prefix: str) -> str:
    return NOISE + "".join(f"{prefix}{line}\n{NOISE}" for line in TABS.splitlines())


def vector(opening: str, closing: str) -> str:
    return opening + EDN.replace(":type :invoke", "\n:type\n:invoke") + closing


SAME = {
    "history.edn": EDN,
    "a vector": vector("[", "]"),
    "a list": vector("; a comment\n(", ")"),
    "records": EDN.replace("{:type", "#jepsen.history.Op{:type"),
    "history.txt": TABS,
    "tabs that became spaces": TABS.replace("\t", "   "),
    "as PowerShell writes": "\ufeff" + EDN,
    "lines that end as on Windows": TABS.replace("\n", "\r\n"),
    "jepsen.log": logged(f"{STAMP}[jepsen worker 1] jepsen.util: "),
    "jepsen.log of old": logged("INFO  jepsen.util - "),
    "a log with spaces": logged("INFO  jepsen.util - ").replace("\t", "   "),
    "a log from a web page": logged("INFO  jepsen.util - ").replace("\t", "\xa0 "),
    "a log with both": logged("INFO  jepsen.util - ").replace("\t:read\t", "\t:read  "),
    "lines without their prefix": NOISE + TABS.replace("\t", " "),
    "lines that end in a carriage return": TABS.replace("\n", "\r"),
    "a console": logged("INFO [2026-01-02 03:04:05,678] jepsen worker 1 - jepsen.util "),
}


def read(folder: Path, text: str, independent: bool | None = None) -> tuple[RecordedOperation, ...]:
    utf = "utf-16-le" if text.startswith("\ufeff") else "utf-8"
    (folder / "history").write_bytes(text.encode(utf))
    return read_history(folder / "history", independent)


@pytest.mark.parametrize("text", SAME.values(), ids=list(SAME))
def test_every_format_of_jepsen_gives_the_same_history(tmp_path: Path, text: str) -> None:
    write, end = read(tmp_path, text)
    assert (write.process, write.name, write.argument, write.returned) == (0, "write", "a b", None)
    assert (end.process, end.name, end.argument, end.result) == (1, "read", None, "a b")
    assert write.called < end.called < (end.returned or 0)


VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(),
    lambda inner: st.lists(inner).map(tuple),
    max_leaves=8,
)


@given(value=VALUES)
def test_a_value_may_have_any_characters(
    tmp_path_factory: pytest.TempPathFactory, value: Any
) -> None:
    folder = tmp_path_factory.mktemp("values")
    maps = "".join(
        f"{{:type {kind}, :f :write, :value {_edn(value)}, :process 0}}\n"
        for kind in (":invoke", ":ok")
    )
    tabs = f"0\t:invoke\t:write\t{_edn(value)}\n0\t:ok\t:write\t{_edn(value)}\n"
    recorder = Recorder()
    recorder.call(0, "write", value)
    recorder.ok(0, value)
    recorder.write(folder / "json")
    for text in (maps, tabs, (folder / "json").read_bytes().decode()):
        [operation] = read(folder, text, independent=False)
        assert (operation.argument, operation.result) == (value, value)


def test_entries_without_a_process_are_omitted(tmp_path: Path) -> None:
    fault = '{"process": null, "type": "info", "f": "kill", "value": "n1"}\n'
    write = '{"process": 0, "type": "invoke", "f": "write", "value": 1}\n'
    assert [op.name for op in read(tmp_path, fault + write + fault)] == ["write"]
    edn = "{:process nil, :type :info, :f :kill}\n{:process 0, :type :invoke, :f :write}"
    assert [op.name for op in read(tmp_path, edn)] == ["write"]


def test_an_array_of_json_is_read(tmp_path: Path) -> None:
    lines = [
        {"process": 0, "type": "invoke", "f": "txn", "value": [["r", "x", None]], "index": 0},
        {"process": 0, "type": "ok", "f": "txn", "value": [["r", "x", [1]]], "index": 1},
    ]
    [operation] = read(tmp_path, json.dumps(lines, indent=2))
    assert operation.result == (("r", "x", (1,)),)


@pytest.mark.parametrize(
    "value", [float("nan"), float("inf"), "\udce9", {1: "a"}, {"a": {2, "b"}}, {(1, 2): None}]
)
def test_values_unknown_to_json_differ_from_null(tmp_path: Path, value: object) -> None:
    recorder = Recorder()
    for process, result in enumerate((value, value, None)):
        recorder.call(process, "write", value)
        recorder.ok(process, result)
    recorder.write(tmp_path / "file")
    one, same, none = read_history(tmp_path / "file")
    assert one.argument == one.result == same.result != none.result


@pytest.mark.parametrize("indent", [None, 2])
@pytest.mark.parametrize("value", [1, float("nan"), "\udce9"])
def test_json_of_python_and_jq_is_read(tmp_path: Path, indent: int | None, value: object) -> None:
    lines = [
        {"process": 0, "type": kind, "f": "write", "value": value} for kind in ("invoke", "ok")
    ]
    [operation] = read(tmp_path, "\n".join(json.dumps(line, indent=indent) for line in lines))
    assert operation.argument == operation.result is not None


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("[1 -2, +3N 1.5 2.5M 1e3]", (1, -2, 3, 1.5, 2.5, 1000.0)),
        ("(nil true false)", (None, True, False)),
        (r'"\u00e9\ud83d\ude00\t\"\\\101"', 'é😀\t"\\A'),
        ("#{1 2}", frozenset({1, 2})),
        ("{:a 1, b [2]}", frozenset({(Symbol(":a"), 1), (Symbol("b"), (2,))})),
        (":db/id", Symbol(":db/id")),
        (r"[\a \space \( a/b #\"x\"]".replace(r"\"", '"'), r'\a \space \( a/b #"x"'),
        ('#inst "2026-01-01"', Tagged("inst", "2026-01-01")),
        ("#:db{:id 1}", Tagged(":db", frozenset({(Symbol(":id"), 1)}))),
        ("[#_ #_ 1 2 3 #_ [4] ; 5\n]", (3,)),
        ("##Inf", Symbol("##Inf")),
    ],
)
def test_edn_is_read(text: str, value: Any) -> None:
    if isinstance(value, str) and value.startswith("\\"):
        value = tuple(map(Symbol, value.split()))
    assert read_edn(text).__next__()[1] == value


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ('{:type :invoke}\n\n{:type :ok "', "line 3: .*string"),
        ("{:type :invoke\n:f}", "line 2: .*key"),
        ("{:type :invoke :f :read}\n[1 2]", r"line 2: .*map.* 1\b"),
        ("{:type :began :f :read}", "line 1: .*'began'"),
        ("{:type :invoke\n:f [", "line 2: "),
        ("{:type :invoke :f #_}", "#_"),
        ("0\t:invoke\t:write\t1 2", r"line 1: .* 2\)"),
        ("0\t:invoke\t:write", r"line 1: .* 0\)"),
        ("INFO x - 0\t:invoke\t:write\t[1", "line 1: "),
    ],
)
def test_an_invalid_history_is_rejected_with_the_line(
    tmp_path: Path, text: str, problem: str
) -> None:
    with pytest.raises(UsageError, match=problem):
        read(tmp_path, text)


def test_the_end_of_an_operation_must_match_its_beginning(tmp_path: Path) -> None:
    begin = '{"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}\n'
    for end in ('"f": "read"', '"f": "write", "key": "y"'):
        with pytest.raises(UsageError, match=r"entry 2: .*'.*'.* process 0 .*'(write|x)'"):
            read(tmp_path, f'{begin}{{"process": 0, "type": "ok", {end}}}')
    [operation] = read(tmp_path, f'{begin}{{"process": 0, "type": "ok"}}')
    assert operation.returned == 2


@pytest.mark.parametrize(
    "times",
    [
        [50, 60, 30, 40, 10, 20],
        [0.5, 0.6, 0.6, 0.7, 0.1, 0.2],  # a call that begins when another ends may precede it
        [f"2026-01-01T00:00:{second}Z" for second in ("04", "05", "02.2", "02.9", "01", "02")],
        [
            "1700000000000000050",
            "1700000000000000060",
            "1700000000000000030",
            "1700000000000000040",
            "1700000000000000010",
            "1700000000000000020",
        ],
    ],
)
def test_logs_of_several_clients_are_sorted_by_time(tmp_path: Path, times: list[object]) -> None:
    calls = [("write", 2), ("read", 1), ("write", 1)]
    entries = [
        {"process": process, "type": kind, "f": name, "value": value}
        for process, (name, value) in enumerate(calls)
        for kind in ("invoke", "ok")
    ]
    lines = [json.dumps(each | {"time": at}) for each, at in zip(entries, times, strict=True)]
    fault = '{"process": null, "type": "info", "f": "kill"}'  # its time does not matter
    history = read(tmp_path, "\n".join([*lines, fault]))
    assert check_history(history, Register()).verdict == "holds"


@pytest.mark.parametrize("order", [[5, 4, 3, 2, 1, 0], [3, 0, 5, 1, 4, 2]])
def test_lines_may_be_in_any_order_if_they_have_times(tmp_path: Path, order: list[int]) -> None:
    """Log collectors may return the latest line first."""
    calls = [("write", 1, 10), ("read", 1, 20), ("read", 2, 30)]
    lines = [
        json.dumps({"process": 0, "type": kind, "f": name, "value": value, "time": at + later})
        for name, value, at in calls
        for later, kind in enumerate(("invoke", "ok"))
    ]
    history = read(tmp_path, "\n".join(lines[i] for i in order))
    assert [op.result for op in history] == [1, 1, 2]


def test_entries_with_equal_times_are_concurrent(tmp_path: Path) -> None:
    """The write may come after both reads of the other client."""
    entries = [
        (0, "invoke", "write", 1, 0),
        (0, "ok", "write", 1, 1),
        (0, "invoke", "read", None, 4),
        (0, "ok", "read", 1, 5),
        (0, "invoke", "read", None, 5),
        (0, "ok", "read", 1, 6),
        (1, "invoke", "write", 2, 5),
        (1, "ok", "write", 2, 5),
    ]
    names = ("process", "type", "f", "value", "time")
    lines = [json.dumps(dict(zip(names, each, strict=True))) for each in entries]
    assert check_history(read(tmp_path, "\n".join(lines)), Register()).verdict == "holds"


def test_entries_with_equal_times_are_ordered_only_within_a_process(tmp_path: Path) -> None:
    """Each client continues as soon as it has an answer, and the read may see the second write."""

    def verdict(seen: int) -> str:
        entries = [
            (1, "write", 1, 3, 5),
            (1, "write", 2, 5, 5),
            (1, "write", 3, 5, 7),
            (0, "read", seen, 2, 5),
            (0, "read", 2, 5, 5),
            (0, "read", 3, 8, 9),
        ]
        lines = [
            json.dumps({"process": process, "type": kind, "f": name, "value": value, "time": at})
            for process, name, value, *times in entries
            for kind, at in zip(("invoke", "ok"), times, strict=True)
        ]
        return check_history(read(tmp_path, "\n".join(lines)), Register()).verdict

    assert [verdict(seen) for seen in (1, 2, 3)] == ["holds", "holds", "violated"]


def test_values_of_independent_keys_are_split_into_key_and_value(tmp_path: Path) -> None:
    calls = ["0\t:invoke\t:cas\t[7 [1 2]]", "0\t:ok\t:cas\t[7 [1 2]]"]
    reads = ["0\t:invoke\t:read\t[8 nil]", "0\t:ok\t:read\t[8 nil]"]
    cas, seen = read(tmp_path, "\n".join(calls + reads))
    assert (cas.key, cas.argument, seen.key, seen.argument, seen.result) == (
        7,
        (1, 2),
        8,
        None,
        None,
    )
    lines = [
        {"process": 0, "type": kind, "f": "read", "value": [8, value]}
        for kind, value in (("invoke", None), ("ok", 3))
    ]
    [seen] = read(tmp_path, json.dumps(lines))
    assert (seen.key, seen.argument, seen.result) == (8, None, 3)
    write = [
        {"process": 0, "type": "invoke", "f": "write", "value": [8, 4]},
        {"process": 0, "type": "ok", "f": "write"},
    ]
    assert [op.key for op in read(tmp_path, json.dumps([*lines, *write]))] == [8, 8]
    [cas] = read(tmp_path, "\n".join(calls))  # it could also mean from 7 to [1 2]
    assert (cas.key, cas.argument) == (None, (7, (1, 2)))
    [cas] = read(tmp_path, "\n".join(calls), independent=True)
    assert (cas.key, cas.argument) == (7, (1, 2))
    with pytest.raises(UsageError, match=r"entry 1: .* 3; .*--no-independent"):
        read(tmp_path, "0\t:invoke\t:write\t3", independent=True)


@pytest.mark.parametrize(
    ("call", "end", "said"),
    [
        ('"arg": 1', '"result": null', 'invoke .*"arg" .*"value"'),
        ('"value": 1', '"result": 2', 'ok .*"result" .*"value"'),
        (
            '"value": 1, "object": "x"',
            '"object": "x"',
            'invoke .*"object" .*"key"',
        ),
        ('"value": 1, "result": null', '"value": 2, "key": null', ""),
        ('"value": 1, "key": "x"', '"value": 2', ""),
        ('"args": []', '"result": true', ""),  # for example, of locks
        ('"value": {"keys": [1]}', '"value": {"keys": [1]}', ""),
    ],
)
def test_misnamed_values_and_keys_are_rejected(
    tmp_path: Path, call: str, end: str, said: str
) -> None:
    """Otherwise, a history without values would hold, whatever was read."""
    lines = (("invoke", call), ("ok", end))
    path = tmp_path / "history.jsonl"
    path.write_text(
        "".join(
            f'{{"process": 0, "type": "{kind}", "f": "read", {more}}}\n' for kind, more in lines
        )
    )
    with pytest.raises(UsageError, match=said) if said else nullcontext():
        read_history(path)


@pytest.mark.parametrize(
    "damaged",
    [
        "INFO  jepsen.util - 8 :ok\n:read 39",
        "INFO  jepsen.util - 8\n:ok :read 39",
        "INFO  jepsen.util - 8 :okay :read 39",
        "INFO  jepsen.util - 8 :ok read 39",
        "INFO  jepsen.util - 9 :info :write 1 INFO  jepsen.util - 8 :ok :read 39",
        "9\t:invoke\t:write\t1\t8\t:ok\t:read\t39",
    ],
)
def test_a_damaged_operation_in_a_log_is_rejected(tmp_path: Path, damaged: str) -> None:
    """The result 39 is the only evidence of a stale read. Without it, the history would hold."""
    with pytest.raises(UsageError, match=r"line [23]"):
        read(tmp_path, f"INFO  jepsen.util - 8\t:invoke\t:read\tnil\n{damaged}\n")


@pytest.mark.parametrize("prefix", ["", "INFO worker: "])
def test_a_line_of_a_log_does_not_hide_the_json_after_it(tmp_path: Path, prefix: str) -> None:
    call, end = (json.dumps({"process": 0, "type": it, "f": "read"}) for it in ("invoke", "ok"))
    [operation] = read(tmp_path, f"{call}\nINFO reconnecting\n{prefix}{end}\n")
    assert operation.returned is not None
