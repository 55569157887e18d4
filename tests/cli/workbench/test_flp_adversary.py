"""`quorate flp` shows the run of the adversary."""

import json

import pytest

from quorate.cli import run
from quorate.properties.consensus import Decided


def test_the_command_shows_the_run_and_the_turns_of_each_node(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", "80")
    command = ["flp", "chandra_toueg", "--world", "main", "--stages", "9"]
    assert run(command) == 0
    out = capsys.readouterr().out
    assert max(map(len, out.splitlines())) <= 80
    assert "9 stages" in out
    assert str(Decided("v2")) not in out
    assert run([*command, "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["turns"] == {"n1": 3, "n2": 3, "n3": 3}
    assert run(["flp", "flooding_consensus", "--world", "small", "--stages", "3"]) == 2
