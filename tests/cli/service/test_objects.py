"""`quorate objects`."""

import json
import re
import runpy
import shlex
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from quorate import Client
from quorate.cli import BAD_ARGUMENTS
from quorate.testing import temporary_store
from support.cli.runner import Quorate
from support.meta.source import BLOCK, ROOT
from support.recipes.bank import Bank, Counter
from support.waiting import HANG_S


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
            assert "Bank" in output("show", f"{name}/2")
    assert "--yes" in quorate("objects", "delete", name)[2]
    assert output().count("Bank") == 2
    output("delete", name, "--yes")
    assert [row["name"] for row in json.loads(output("--json"))] == [f"{name}/2"]
    for words in (("show", name), ("show", name, "--state"), ("delete", name, "--yes")):
        assert quorate("objects", *words)[0] == BAD_ARGUMENTS


def test_show_and_doctor_report_the_size_of_the_idempotency_keys(quorate: Quorate) -> None:
    with Client(timeout=HANG_S) as client, client.replicated("bank", Bank) as bank:
        for letter in "abcd":
            bank.call_idempotent(letter * 250, Bank.deposit, "a", 1)
        size = json.loads(quorate("objects", "show", "bank", "--json")[1])["idempotency_bytes"]
        assert 1000 < size < 1300  # each key has 250 characters, and about 60 for its record
        assert f"{size:,}" in quorate("objects", "show", "bank")[1]
        for factor, is_reported in ((11, False), (9, True)):
            client.set_limits(quota_bytes=factor * size)
            assert ("object_keys_large" in quorate("doctor", "--json")[1]) == is_reported


def test_a_state_machine_is_shown_without_its_state(quorate: Quorate) -> None:
    with Client(timeout=HANG_S) as client, client.state_machine("visits", Counter()) as visits:
        visits.submit(b"5")
    summary = json.loads(quorate("objects", "show", "visits", "--json")[1])
    assert (summary["kind"], summary["class_name"]) == ("state machine", "Counter")
    code, _, error = quorate("objects", "show", "visits", "--state")
    assert (code, "only its program" in error) == (BAD_ARGUMENTS, True)


def test_the_guide_restores_and_corrects_an_object_while_another_serves(
    quorate: Quorate, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    guide = (ROOT / "docs/guides/operate-objects.md").read_text()
    for _, file, text in BLOCK.findall(guide):
        if file.strip():
            Path(file.strip()).write_text(text)
    first, *commands = map(shlex.split, re.findall(r"^\$ (.*)", guide, re.MULTILINE))
    bank = runpy.run_path(first[1], run_name="__main__")["Bank"]
    with Client(timeout=HANG_S) as client, client.replicated("checking", bank) as checking:
        for program, *words in commands:
            with ThreadPoolExecutor() as pool:
                calls = [pool.submit(checking.call, bank.deposit, "cy", 1) for _ in range(5)]
                if program == "python":
                    runpy.run_path(words[0])
                else:
                    code, _, error = quorate(*words)
                    assert code == 0, error
            assert [call.result() for call in calls] == [None] * 5
            if "delete" in words:
                assert client.list_objects() == ["checking"]
        assert checking.read(lambda it: it.cents["cy"]) == 5 * len(commands)
        with client.replicated("savings", bank) as savings:
            assert savings.read(lambda it: it.cents) == {"ada": 1000, "bo": 2500}


def test_an_export_is_private_and_keeps_its_namespace_apart(
    quorate: Quorate, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    with Client(namespace="shop", timeout=HANG_S) as client, client.replicated("b", Bank) as bank:
        bank.call(Bank.deposit, "ada", 1 << 70)
    assert quorate("backup", "all.backup")[0] == 0
    export = "objects", "export", "b", "--namespace", "shop"
    assert quorate(*export, "b.json", "--backup", "all.backup")[0] == 0
    assert Path("b.json").read_text() == quorate(*export)[1]
    assert json.loads(Path("b.json").read_text())["state"] == {"balances": {"ada": 1 << 70}}
    assert sys.platform == "win32" or Path("b.json").stat().st_mode & 0o077 == 0
    assert "already exists" in quorate(*export, "b.json")[2]
    assert "has no object" in quorate("objects", "export", "b", "--backup", "all.backup")[2]
    assert "new id" in " ".join(quorate("objects", "import", "b", "b.json")[1].split())


def test_the_doctor_names_a_damaged_object_until_it_is_replaced(
    quorate: Quorate, tmp_path: Path
) -> None:
    def codes() -> list[str]:
        findings = json.loads(quorate("doctor", "--json")[1])
        return [it["code"] for it in findings if "'savings'" in it["problem"]]

    file = str(tmp_path / "savings.json")
    with Client(timeout=HANG_S) as client:
        with client.replicated("savings", Bank) as bank:
            bank.call(Bank.deposit, "ada", 5)
        assert quorate("objects", "export", "savings", file)[0] == 0
        client.put("quorate/objects/savings/log/manifest", "damaged")
    assert codes() == ["object_damaged"]
    assert "(damaged)" in quorate("objects")[1]
    assert "--backup" in quorate("objects", "export", "savings")[2]
    assert quorate("objects", "import", "savings", file, "--force")[0] == 0
    assert codes() == []
    assert '"ada": 5' in quorate("objects", "show", "savings")[1]
