"""Opening a trace runs only the code that the command line names."""

import json
import sys
from pathlib import Path
from typing import Any

import pytest

from support.cli.runner import Quorate

TRAP = "open('mark', 'w').close()\n"


def recording(initial: Any) -> dict[str, Any]:
    settings = {"durable": "", "initial": initial}
    return {"protocol": "paxos", "executor": "runtime", "settings": settings}


HEADERS = {
    "file": {"protocol": "trap.py", "executor": "check"},
    "mutant in a file": {"protocol": "trap.py", "executor": "check", "mutant": "broken"},
    "specification": {"specification": "trap.py:Spec", "steps": [{"action": "", "state": {}}]},
    "class in a file": recording({"trap.py:Actor": {}}),
    "class in a module": recording({"trap:Actor": {}}),
    "file named like the catalogue": recording({"quorate.protocols.x/../trap.py:Actor": {}}),
    "nested class": recording({"tuple": [{"trap:Colour": "RED"}]}),
    "other class": recording({"_io:FileIO": {"file": "mark", "mode": "w"}}),
    "attribute of the catalogue": recording(
        {"quorate.protocols.paxos.paxos:__spec__.loader.__class__": {"fullname": "a", "path": "b"}}
    ),
}


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [str(tmp_path), *sys.path])
    Path("trap.py").write_text(TRAP)


@pytest.mark.parametrize("command", ["replay", "play"])
@pytest.mark.parametrize("kind", HEADERS)
def test_a_trace_alone_runs_nothing(quorate: Quorate, command: str, kind: str) -> None:
    Path("bug.json").write_text(json.dumps(HEADERS[kind]) + "\n")
    Path("mine.py").write_text("")
    for more in ((), ("--import", "mine.py")):
        assert quorate(command, "bug.json", *more)[0] == 254
        assert not Path("mark").exists()


@pytest.mark.parametrize("kind", ["file", "specification", "class in a file"])
def test_the_file_that_the_user_names_is_imported(quorate: Quorate, kind: str) -> None:
    Path("bug.json").write_text(json.dumps(HEADERS[kind]) + "\n")
    assert "--import trap.py" in " ".join(quorate("replay", "bug.json")[2].split())
    quorate("replay", "bug.json", "--import", "trap.py")
    assert Path("mark").exists()


def test_a_recording_cannot_build_our_structs_that_import_files(quorate: Quorate) -> None:
    place = "quorate.workbench.sim.campaigns:Task"
    Path("bug.json").write_text(json.dumps(recording({place: {"protocol": "trap.py"}})) + "\n")
    code, _, err = quorate("replay", "bug.json")
    assert (code, place in err) == (254, True)


def test_the_text_of_a_trace_does_not_control_the_terminal(quorate: Quorate) -> None:
    quorate("simulate", "paxos", "--seed", 1, "--trace", "run.json")
    first, *rest = Path("run.json").read_text().splitlines(keepends=True)
    header = json.loads(first) | {"violated": "\x1b[2J"}
    Path("run.json").write_text("".join([json.dumps(header) + "\n", *rest]))
    _, out, err = quorate("replay", "run.json")
    assert "\x1b" not in out + err
    assert r"\x1b[2J" in out + err
