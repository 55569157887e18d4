"""The option --namespace and the variable QUORATE_NAMESPACE."""

import json
from pathlib import Path

import pytest

from quorate import Client
from quorate.cli import run
from support.waiting import HANG_S


def test_commands_use_the_namespace_of_the_option_or_the_environment(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def output(*words: str) -> str:
        assert run([*words, "--timeout", str(HANG_S)]) == 0
        return capsys.readouterr().out.strip()

    monkeypatch.setenv("QUORATE", str(tmp_path / "store"))
    output("put", "colour", "green", "--namespace", "billing")
    assert output("get", "col", "--prefix", "--namespace", "billing") == "colour\tgreen"
    assert output("get", "colour", "--count", "--namespace", "billing") == "1"
    monkeypatch.setenv("QUORATE_NAMESPACE", "billing")
    assert output("get", "colour") == "green"
    assert output("get", "billing/colour", "--namespace", "") == "green"
    with Client(timeout=HANG_S) as client, client.lock("a", ttl=HANG_S):
        assert [each["lock"] for each in json.loads(output("locks", "--json"))] == ["a"]
        assert json.loads(output("locks", "--json", "--namespace", "search")) == []
