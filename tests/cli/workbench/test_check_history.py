"""`quorate check-history` as its users see it."""

import gzip
import io
import json
import os
import re
import threading
from pathlib import Path

import pytest

from quorate.cli import BAD_ARGUMENTS, run
from quorate.properties.history.models import KeyValue
from quorate.workbench.history import Recorder


def refusal(capsys: pytest.CaptureFixture[str]) -> str:
    """The text on stderr, without its line breaks."""
    return " ".join(capsys.readouterr().err.split())


@pytest.fixture
def history(tmp_path: Path) -> Path:
    recorder = Recorder()
    recorder.call(1, "write", 1, key="x")
    recorder.call(2, "write", 2, key="y")
    recorder.ok(1)
    recorder.call(1, "read", key="x")
    recorder.info(2)
    recorder.ok(1, 1)
    recorder.write(tmp_path / "right")
    recorder.call(1, "read", key="x")
    recorder.ok(1, 2)
    recorder.write(tmp_path / "wrong")
    return tmp_path


def test_a_linearizable_history_holds(history: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["check-history", str(history / "right"), "--model", "register"]) == 0
    assert capsys.readouterr().out == (
        "register: holds; 3 operations on 2 objects, 1 with unknown outcome, 2 steps\n"
    )


def test_a_violation_may_still_be_sequentially_consistent(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    recorder = Recorder()
    for process, name, value in ((1, "write", 1), (2, "read", None)):
        recorder.call(process, name, value)
        recorder.ok(process)
    recorder.write(tmp_path / "stale")
    command = ["check-history", str(tmp_path / "stale"), "--model"]
    assert run([*command, "register"]) == 1
    assert run([*command, "register", "--sequential"]) == 0
    assert "sequentially consistent registers: holds" in capsys.readouterr().out
    assert run([*command, "lock", "--sequential"]) == BAD_ARGUMENTS


def test_a_violation_shows_the_longest_order_and_what_does_not_fit(
    history: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["check-history", str(history / "wrong"), "--model", "register"]) == 1
    assert capsys.readouterr().out == (
        "register: violated; 4 operations on 2 objects, 1 with unknown outcome, 2 steps\n\n"
        "The longest order found of x has 2 of the 3 operations that returned:\n"
        "    1  process 1: write 1 → –\n"
        "    2  process 1: read → 1\n"
        "The state is then 1. One of these must be next, but none fits:\n"
        "    ✗  process 1: read → 2, from 7 to 8\n"
    )


def test_json_has_the_verdict_and_the_violation(
    history: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["check-history", str(history / "wrong"), "--model", "register", "--json"]) == 1
    data = json.loads(capsys.readouterr().out)
    assert (data["verdict"], data["parts"], data["counterexample"]["key"]) == ("violated", 2, "x")
    assert [operation["result"] for operation in data["counterexample"]["next"]] == [2]


@pytest.mark.parametrize("seen", ["#{:a :b}", "#{1 nil}", "{:a :b, :c 1}", '"\\ud800"'])
def test_json_can_contain_all_values_of_edn(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], seen: str
) -> None:
    file = tmp_path / "history.txt"
    file.write_text(f"0\t:invoke\t:read\tnil\n0\t:ok\t:read\t{seen}\n")
    assert run(["check-history", str(file), "--model", "register", "--json"]) == 1
    assert json.loads(capsys.readouterr().out)["counterexample"]["next"][0]["result"]


def test_too_few_steps_leave_the_verdict_unknown(
    history: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    arguments = ["check-history", str(history / "right"), "--model", "register", "--steps-max", "1"]
    assert run(arguments) == 2
    assert "unknown, because 1 steps were not enough" in capsys.readouterr().out


def test_an_unknown_model_is_named(history: Path, capsys: pytest.CaptureFixture[str]) -> None:
    arguments = ["check-history", str(history / "right"), "--model", "registr"]
    assert run(arguments) == BAD_ARGUMENTS
    assert "'registr'. Did you mean register" in refusal(capsys)


def test_a_register_with_an_initial_value_needs_an_option_that_is_named(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "history.edn"
    for process, f, value in ((0, "read", 0), (0, "cas", "[0 1]")):
        with path.open("a") as file:
            file.write(f"{{:type :invoke, :f :{f}, :value nil, :process {process}}}\n")
            file.write(f"{{:type :ok, :f :{f}, :value {value}, :process {process}}}\n")
    path.write_text(path.read_text().replace(":cas, :value nil", ":cas, :value [0 1]"))
    command = ["check-history", str(path), "--model"]
    assert run([*command, "cas-register"]) == 1
    assert capsys.readouterr().out.endswith("It holds if registers begin with 0: see --initial\n")
    assert run([*command, "cas-register", "--initial", "0"]) == 0
    assert run([*command, "cas-register", "--initial", "1"]) == 1
    assert run([*command, "cas-register", "--initial", "0 1"]) == BAD_ARGUMENTS
    assert run([*command, "lock", "--initial", "0"]) == BAD_ARGUMENTS
    capsys.readouterr()
    assert run([*command, "register"]) == BAD_ARGUMENTS
    assert re.search(r"'cas'.*--model cas-register", refusal(capsys))
    assert run(command[:-1]) == BAD_ARGUMENTS
    assert "--model cas-register" in refusal(capsys)


def test_a_history_with_put_and_delete_needs_the_key_value_model(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "history.jsonl"
    for f in ("put", "delete"):
        with path.open("a") as file:
            for kind in ("invoke", "ok"):
                file.write(f'{{"process": 0, "type": "{kind}", "f": "{f}", "value": 1}}\n')
    assert run(["check-history", str(path), "--model", "register"]) == BAD_ARGUMENTS
    assert re.search(r"'delete'.*--model key-value", refusal(capsys))


@pytest.mark.parametrize(
    ("model", "call", "value", "look", "right", "wrong"),
    [
        ("text-register", "append", '"x 0 0 y"', "get", '"x 0 0 y"', '"x 0 1 y"'),
        ("set", "add", "[1 2]", "read", "#{[1 2]}", "#{1 2}"),
        ("counter", "add", "3", "read", "3", "1"),
        ("unordered-queue", "enqueue", "1", "drain", "[1]", "[]"),
    ],
)
def test_histories_of_jepsen_and_porcupine_have_models(
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    model: str,
    call: str,
    value: str,
    look: str,
    right: str,
    wrong: str,
) -> None:
    file = tmp_path / "history.edn"
    for seen, code in ((right, 0), (wrong, 1)):
        ends = ((call, value, value), (look, "nil", seen))
        file.write_text(
            "".join(
                f'{{:process 0, :type :{kind}, :f :{f}, :key "0", :value {given}}}\n'
                for f, *values in ends
                for kind, given in zip(("invoke", "ok"), values, strict=True)
            )
        )
        assert run(["check-history", str(file), "--model", model]) == code
    capsys.readouterr()
    assert run(["check-history", str(file), "--model", "lock"]) == BAD_ARGUMENTS
    assert model in refusal(capsys).partition("try --model")[2]


def test_a_custom_model_can_be_read_from_a_file(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "models.py").write_text(
        "from quorate.workbench.history import UNKNOWN, Model\n"
        "class Counter(Model):\n"
        "    name, operations, initial = 'counter', ('add',), 0\n"
        "    def step(self, state, name, argument, result):\n"
        "        return state + argument if result in (state + argument, UNKNOWN) else None\n"
        "from_five = Counter()\n"
        "from_five.initial = 5\n"
    )
    recorder = Recorder()
    recorder.call(0, "add", 2)
    recorder.ok(0, 7)
    recorder.write(tmp_path / "history")
    command = ["check-history", str(tmp_path / "history"), "--model"]
    assert run([*command, f"{tmp_path}/models.py:from_five"]) == 0
    assert run([*command, f"{tmp_path}/models.py:Counter"]) == 1
    capsys.readouterr()
    assert run([*command, f"{tmp_path}/models.py:Count"]) == BAD_ARGUMENTS
    assert re.search(r"\bCount\b.*: Counter", refusal(capsys))
    assert run([*command, f"{tmp_path}/model.py:Counter"]) == BAD_ARGUMENTS
    assert ".py" in refusal(capsys)


STEP = "def step(self, state, name, value, result): "
GOOD = f"name, operations, initial = 'own', ('write',), 0; {STEP}"


@pytest.mark.parametrize(
    ("body", "said"),
    [
        ("operations, initial = ('write',), 0", r"Own .* name"),
        ("name, operations = 'own', ('write',)", r"Own .* initial"),
        ("def __init__(self, size): pass", r"Own\(\): .*'size'"),
        ("name, operations, initial = 'own', ('write',), None", r"own\.initial .*None"),
        ("name, operations, initial = 'own', ('write',), []", "initial: unhashable"),
        (f"{GOOD}return [value]", "own .*write 1 .*process 0 .*: unhashable"),
        (f"{GOOD}return state[value]", "own .*write 1 .*not subscriptable in .*line 5"),
        (f"{GOOD}self.now = value; return state", r"own\.step "),
        (f"seen = []; {GOOD}self.seen.append(value); return state", r"own\.step "),
    ],
)
def test_errors_in_a_custom_model_are_named(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], body: str, said: str
) -> None:
    first, _, step = body.partition(STEP)
    text = f"class Own(Model):\n    {first.strip('; ') or 'pass'}\n"
    text += f"    {STEP}\n        {step}\n" if step else ""
    (tmp_path / "own.py").write_text(f"from quorate.workbench.history import Model\n{text}")
    (tmp_path / "history").write_text(entry(0, "invoke", "write", 1) + entry(0, "ok", "write"))
    command = ["check-history", str(tmp_path / "history"), "--model", f"{tmp_path}/own.py:Own"]
    assert run(command) == BAD_ARGUMENTS
    assert re.search(said, refusal(capsys))


@pytest.mark.parametrize(
    ("model", "name", "argument", "result"),
    [
        ("cas-register", "cas", 1, None),
        ("key-value", "get", "x", 1),
        ("key-value", "put", ["x", 1], None),
        ("lock", "acquire", None, True),
        ("lock", "release", None, None),
        ("cas-register", "cas", {"old": None, "new": 1}, True),
    ],
)
def test_values_unknown_to_a_model_are_not_violations(
    tmp_path: Path, model: str, name: str, argument: object, result: object
) -> None:
    file = tmp_path / "h.jsonl"
    file.write_text(entry(0, "invoke", name, argument) + entry(0, "ok", name, result))
    assert run(["check-history", str(file), "--model", model]) == BAD_ARGUMENTS


def test_independent_registers_in_an_unusual_form_need_an_option_that_is_named(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "h.jsonl"
    calls = [("write", [7, 1]), ("write", [8, 2]), ("cas", [7, [1, 3]]), ("cas", [8, [2, 3]])]
    file.write_text("".join(entry(0, kind, *call) for call in calls for kind in ("invoke", "ok")))
    command = ["check-history", str(file), "--model", "cas-register"]
    assert run(command) == 1
    assert capsys.readouterr().out.endswith("each value is [key value]: see --independent\n")
    assert run([*command, "--independent"]) == 0


def test_advice_that_cannot_be_followed_does_not_change_the_verdict(tmp_path: Path) -> None:
    """No text can be appended to what the wrong read returned."""
    file = tmp_path / "h.jsonl"
    calls = [("read", None, None), ("append", "a", None), ("read", None, "b")]
    file.write_text(
        "".join(entry(0, "invoke", f, value) + entry(0, "ok", f, got) for f, value, got in calls)
    )
    assert run(["check-history", str(file), "--model", "text-register"]) == 1


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="needs named pipes")
def test_a_wrong_history_may_come_from_a_pipe(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Opening a pipe again after it was written would block forever."""
    os.mkfifo(tmp_path / "pipe")
    calls = [("write", [7, 1]), ("write", [8, 2]), ("cas", [7, [1, 3]])]
    text = "".join(entry(0, kind, *call) for call in calls for kind in ("invoke", "ok"))
    threading.Thread(target=(tmp_path / "pipe").write_text, args=[text], daemon=True).start()
    assert run(["check-history", str(tmp_path / "pipe"), "--model", "cas-register"]) == 1
    assert "see --independent" in capsys.readouterr().out


def test_a_register_may_be_read_by_get_and_written_by_put(tmp_path: Path) -> None:
    file = tmp_path / "h.jsonl"
    begin = entry(0, "invoke", "put", 1) + entry(0, "ok", "put") + entry(0, "invoke", "get")
    for got, code in ((1, 0), (2, 1)):
        file.write_text(begin + entry(0, "ok", "get", got))
        assert run(["check-history", str(file), "--model", "register"]) == code


def entry(process: object, kind: str, name: str, value: object = None) -> str:
    return json.dumps({"process": process, "type": kind, "f": name, "value": value}) + "\n"


@pytest.mark.parametrize(
    ("model", "put", "take"), [("register", "write", "read"), ("fifo-queue", "enqueue", "dequeue")]
)
@pytest.mark.parametrize(("written", "read"), [(1, True), ([0, [1]], [0, [True]]), ([False], [0])])
def test_true_is_different_from_1_wherever_it_occurs(
    tmp_path: Path, model: str, put: str, take: str, written: object, read: object
) -> None:
    file = tmp_path / "h.jsonl"
    begin = entry(0, "invoke", put, written) + entry(0, "ok", put) + entry(0, "invoke", take)
    for got, code in ((written, 0), (read, 1)):
        file.write_text(begin + entry(0, "ok", take, got))
        assert run(["check-history", str(file), "--model", model]) == code


def test_a_text_is_different_from_a_number(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Many stores return texts, whatever was written."""
    file = tmp_path / "h.jsonl"
    begin = entry(0, "invoke", "write", 1) + entry(0, "ok", "write") + entry(0, "invoke", "read")
    file.write_text(begin + entry(0, "ok", "read", "1"))
    assert run(["check-history", str(file), "--model", "register"]) == 1
    out = capsys.readouterr().out
    assert "The state is then 1." in out
    assert "read → '1'" in out


def test_a_history_may_be_compressed_and_contain_a_nemesis(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = entry("nemesis", "invoke", "kill") + entry("nemesis", "info", "kill")
    text += entry(0, "invoke", "write", 1) + entry(0, "ok", "write")
    file = tmp_path / "history.gz"
    file.write_bytes(gzip.compress(text.encode()))
    assert run(["check-history", str(file), "--model", "register"]) == 0
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(text.encode())))
    assert run(["check-history", "-", "--model", "register"]) == 0
    file.write_bytes(file.read_bytes()[:-9])
    assert run(["check-history", str(file), "--model", "register"]) == 254


@pytest.mark.parametrize("end", ["fail", "info"])
def test_a_history_without_completed_operations_is_not_judged(tmp_path: Path, end: str) -> None:
    file = tmp_path / "h.jsonl"
    file.write_text(entry(0, "invoke", "write", 1) + entry(0, end, "write"))
    assert run(["check-history", str(file), "--model", "register"]) == 2


def test_stores_with_the_same_revision_have_different_hashes() -> None:
    stores = {KeyValue.initial.bind(key, (1, 1, 1, 1)) for key in "abcdefgh"}
    assert len(set(map(hash, stores))) == len(stores)
    one, other = (KeyValue.initial.bind(a, 1).bind(b, 1) for a, b in ("xy", "yx"))
    assert one == other
    assert hash(one) == hash(other)
    assert hash(one.bind("x", None).bind("y", None)) == hash(KeyValue.initial)


def test_a_history_that_needs_the_ends_of_writes_is_not_called_violated(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """The history is correct, but the value of its write appears only when that call ends."""
    recorder = Recorder()
    for name in ("write", "read"):
        recorder.call(1, name)
        recorder.ok(1, 3)
    recorder.write(tmp_path / "late")
    assert run(["check-history", str(tmp_path / "late"), "--model", "register"]) == BAD_ARGUMENTS
    assert re.search('write .*"invoke"', refusal(capsys))


def test_files_of_several_recorders_can_be_concatenated(tmp_path: Path) -> None:
    """The second client reads before the first writes, although its lines come later."""
    first, second = Recorder(), Recorder()
    for recorder, name, value in ((second, "read", None), (first, "write", 1), (second, "read", 1)):
        process = "first" if recorder is first else "second"
        recorder.call(process, name, value if name == "write" else None)
        recorder.ok(process, value)
    for recorder in (first, second):
        recorder.write(tmp_path / "part")
        with (tmp_path / "all").open("ab") as file:
            file.write((tmp_path / "part").read_bytes())
    assert run(["check-history", str(tmp_path / "all"), "--model", "register"]) == 0


def test_a_timeout_recorded_as_a_failure_is_suggested_as_the_cause(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    recorder = Recorder()
    recorder.call(1, "write", 3)
    recorder.fail(1)
    recorder.call(2, "read")
    recorder.ok(2, 3)
    recorder.write(tmp_path / "late")
    assert run(["check-history", str(tmp_path / "late"), "--model", "register"]) == 1
    assert (
        "It holds if operations that ended with fail may have happened" in capsys.readouterr().out
    )
