"""`quorate objects`, beside real programs."""

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorate import Client
from quorate.cli import BAD_ARGUMENTS
from quorate.testing import temporary_store
from support.cli.runner import Quorate
from support.servers.process import Process
from support.service.recipes.bank import Bank
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.slow

PROGRAM = f"""
import dataclasses, os, sys, time, quorate

@dataclasses.dataclass
class Notes:
    notes: list[str] = dataclasses.field(default_factory=list)

    @quorate.command
    def note(self, text: str) -> list[str]:
        self.notes.append(text)
        if text in ("hang", "kill"):
            print("stuck", flush=True)
            time.sleep(3600) if text == "hang" else os._exit(9)
        return self.notes

with quorate.Client(timeout={HANG_S}).replicated("notes", Notes) as notes:
    for text in sys.argv[1:]:
        print(*notes.call(Notes.note, text))
"""


@pytest.fixture(autouse=True)
def store() -> Iterator[str]:
    with temporary_store() as folder:
        yield folder


@pytest.mark.parametrize("name", ["bank", "../a/log %2F", "\x1b[2J\r\u202e[/bold]"])
def test_an_object_is_listed_shown_and_deleted(quorate: Quorate, name: str) -> None:
    def output(*words: str) -> str:
        code, out, err = quorate("objects", *words)
        assert code == 0, err
        assert (out + err).replace("\n", "").isprintable()
        return out

    assert json.loads(output("--json")) == []
    with Client(timeout=HANG_S) as client:
        for created in (name, f"{name}/2"):
            with client.replicated(created, Bank) as bank:
                bank.call(Bank.deposit, name, 5)
        assert json.loads(output("show", name, "--state")) == {"balances": {name: 5}}
        with bank:
            bank.call(Bank.deposit, name, 1)
            assert "deposit" in output("show", f"{name}/2")
    assert "--yes" in quorate("objects", "delete", name)[2]
    assert output().count("Bank") == 2
    output("delete", name, "--yes")
    assert [(row["name"], row["calls"]) for row in json.loads(output("--json"))] == [
        (f"{name}/2", 2)
    ]
    for words in (("show", name), ("show", name, "--state"), ("delete", name, "--yes")):
        assert quorate("objects", *words)[0] == BAD_ARGUMENTS


@pytest.mark.parametrize("poison", ["hang", "kill"])
def test_an_operator_gets_past_a_call_that_stops_each_process(
    quorate: Quorate, poison: str, tmp_path: Path
) -> None:
    program = sys.executable, "-c", PROGRAM
    for texts in (("before", poison), ("never",)):
        with Process([*program, *texts], tmp_path / texts[0]) as process:
            wait_until(lambda: "stuck" in process.output)
    log = json.loads(quorate("objects", "show", "notes", "--json")[1])["log"]
    (call,) = [call for call in log if not call["is_confirmed"]]
    assert call["arguments"] == [poison]
    assert quorate("objects", "skip", "notes", call["id"])[0] == 0
    assert "skipped" in quorate("objects", "show", "notes")[1]
    assert subprocess.check_output([*program, "after"], timeout=HANG_S) == b"before after\n"
