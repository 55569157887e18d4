"""`quorate impossible`."""

import json
from pathlib import Path

import pytest

from quorate.cli import run


def test_the_command_counts_or_refutes(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    assert run(["impossible"]) == 0
    out = capsys.readouterr().out
    assert all(number in out for number in ("4,096", "16", "320", "3,760"))
    assert run(["impossible", "--json"]) == 0
    assert json.loads(capsys.readouterr().out) == {
        "protocols": 4096,
        "survive": 0,
        "disagree": 16,
        "disobey": 320,
        "both": 3760,
    }
    trace = tmp_path / "t.json"
    assert run(["impossible", "byzantine_generals", "--trace", str(trace)]) == 0
    out = capsys.readouterr().out
    assert "→ p2 3:1:retreat" in out
    assert max(map(len, out.splitlines())) <= 80
    assert run(["replay", str(trace)]) == 1
    assert "agreement is violated" in capsys.readouterr().out


def test_the_command_says_in_json_what_the_traitor_says(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["impossible", "byzantine_generals", "--json"]) == 0
    data = json.loads(capsys.readouterr().out)
    assert (data["refuted"], data["traitor"]) == (True, "p3")
    assert data["violated"] == ["agreement", "obedience"]
    said = {"type": "Says", "order": "retreat", "path": ["p1", "p3"]}
    assert data["says"] == {"p3": [["p2", said]]}
    assert run(["impossible", "signed_generals", "--json"]) == 2
    assert json.loads(capsys.readouterr().out)["refuted"] is False


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--world", "main"], "PROTOCOL"),
        (["paxos"], "--inputs NAME=A,B"),
        (["byzantine_generals", "--inputs", "order=a"], "'order=a'"),
        (["byzantine_generals", "--world", "main"], "got 4"),
        (["byzantine_generals", "--inputs", "general=1,2"], "setting 'general'"),
        (["ben_or", "--set", "nodes=3", "--inputs", "ones=1,2"], "ctx.choose"),
        (["lease", "--inputs", "nodes=1,2"], "setting 'nodes'"),
        (["no_such"], "protocol 'no_such'"),
    ],
)
def test_unsuitable_protocols_are_rejected(
    arguments: list[str], message: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["impossible", *arguments]) == 254
    assert message in " ".join(capsys.readouterr().err.split())
