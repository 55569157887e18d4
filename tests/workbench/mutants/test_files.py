"""Mutants of actors in a user's own file."""

from pathlib import Path

import pytest

from quorate.cli import run
from quorate.errors import UsageError
from quorate.workbench import check
from quorate.workbench.mutants import build_world, find_mutants

LAMP = """
from quorate.workbench import Actor, World, always, mutant

class Lamp(Actor):
    on: bool = False

@mutant(breaks="dark")
class TurnsOn(Lamp):
    '''It turns itself on.'''
    def on_start(self, ctx, recovered):
        self.on = True

def world() -> World:
    dark = always("dark", lambda state: not state.actors["lamp"].on)
    return World(processes=(Lamp("lamp"),), properties=(dark,))
"""


def written(folder: Path, old: str = "", new: str = "") -> str:
    path = folder / "lamp.py"
    path.write_text(LAMP.replace(old, new))
    return str(path)


def test_a_mutant_replaces_its_base_only_when_it_is_asked_for(tmp_path: Path) -> None:
    file = written(tmp_path)
    assert check(build_world(file)).exit_code == 0
    assert check(build_world(file, mutant="turns_on")).exit_code == 1


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_the_commands_find_the_mutants_of_a_file(
    tmp_path: Path, command: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run([command, written(tmp_path), "--mutants"]) == 0
    assert "turns_on" in capsys.readouterr().out


def test_a_mutant_that_survives_fails_the_check(tmp_path: Path) -> None:
    assert run(["check", written(tmp_path, "self.on = True", "pass"), "--mutants"]) == 1


@pytest.mark.parametrize(
    ("old", "new", "named"),
    [
        ('breaks="dark"', 'breaks="drak"', "drak"),
        ('breaks="dark"', 'breaks="dark", lamps=2', "lamps"),
        ("TurnsOn(Lamp)", "TurnsOn(Actor)", "TurnsOn"),
    ],
)
def test_a_mutant_that_could_never_be_caught_is_rejected(
    tmp_path: Path, old: str, new: str, named: str
) -> None:
    with pytest.raises(UsageError, match=named):
        find_mutants(written(tmp_path, old, new))
