"""The catalogue: finding protocols, reading their entries, building their worlds."""

from pathlib import Path
from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.kernel import World
from quorate.protocols import all_protocols, configured, find, names, settings_of, worlds_of
from quorate.workbench.mutants import build_world, find_mutants, world_maker


def test_every_module_is_in_the_catalogue_by_name() -> None:
    assert names() == tuple(sorted(names()))
    assert {"paxos", "multi_paxos"} <= set(names())
    assert tuple(protocol.name for protocol in all_protocols()) == names()


def test_an_entry_describes_its_protocol() -> None:
    paxos = find("paxos")
    assert (paxos.name, paxos.title) == ("paxos", "Paxos")
    assert paxos.summary.startswith("consensus on a single value")
    names = [message.__name__ for message in paxos.messages]
    assert names == ["Prepare", "Promise", "Accept", "Accepted", "Nack", "Success"]
    stable = {"Acceptor.promised", "Acceptor.vote", "Proposer.round"}
    assert set(paxos.stable) == stable


def test_messages_of_other_protocols_come_last() -> None:
    names = [message.__name__ for message in find("paxos_commit").messages]
    assert names[:5] == ["Vote", "Accepted", "Lead", "Promise", "Accept"]
    assert names[5:] == ["Prepare", "Commit", "Abort", "Inquire"]


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda: find("paxso"), r"'paxso'.* paxos .*\?.*: .*paxos"),
        (lambda: find("zzz"), r"'zzz'[^?]*paxos"),
        (lambda: build_world("paxos", "smal"), r"'smal'.* small.*\?"),
        (lambda: build_world("paxos", settings={"round": 1}), "'round'.*rounds=0"),
        (lambda: build_world("paxos", settings={"rounds": "1.5"}), "'1.5'"),
        (lambda: configured(lambda: None, {}), "World.*None"),  # type: ignore[arg-type, return-value]
        (lambda: configured(lambda: World(processes=(), properties=()), {}), "processes"),
        (lambda: build_world("paxos", mutant="none"), "mutant 'none'"),
        (lambda: build_world("paxos", "small", mutant="forgets_vote"), "forgets_vote .*'small'"),
    ],
)
def test_an_unknown_name_is_rejected_with_suggestions(call: Any, message: str) -> None:
    with pytest.raises(UsageError, match=message):
        call()


@pytest.mark.parametrize("value", [3, "3"])
def test_settings_may_be_text_or_values(value: object) -> None:
    assert len(build_world("paxos", settings={"proposers": value}).processes) == 3 + 3 + 1


@pytest.mark.parametrize(("text", "asked"), [("true", 2), ("1", 2), ("false", 3), ("0", 3)])
def test_a_boolean_setting_is_read_from_text(text: str, asked: int) -> None:
    world = build_world("paxos", settings={"thrifty": text})
    assert len(world.processes[0].quorums.phase1.nodes) == asked  # type: ignore[attr-defined]


def test_settings_are_listed_with_their_defaults() -> None:
    assert settings_of(world_maker("paxos"))["acceptors"] == 3


def test_a_mutant_is_built_in_its_own_world() -> None:
    for mutant in find_mutants("paxos"):
        assert isinstance(build_world("paxos", mutant=mutant.name), World)


# A file is as good as a name.

FILE = """
from quorate.kernel import Actor, World

class Idle(Actor):
    pass

def world(nodes: int = 2) -> World:
    return World(processes=tuple(Idle(f"n{i}") for i in range(nodes)), properties=())
"""


def test_a_world_of_a_file_is_built_from_its_path(tmp_path: Path) -> None:
    path = tmp_path / "idle.py"
    path.write_text(FILE)
    assert len(build_world(str(path), settings={"nodes": "3"}).processes) == 3
    assert list(worlds_of(str(path))) == ["main"]


def test_a_file_may_name_several_worlds(tmp_path: Path) -> None:
    path = tmp_path / "several.py"
    path.write_text(FILE + "WORLDS = {'main': world, 'one': lambda: world(1)}\n")
    assert len(build_world(str(path), "one").processes) == 1
    with pytest.raises(UsageError, match="world 'two'"):
        build_world(str(path), "two")


DATA = """from dataclasses import dataclass
from quorate.kernel import Message

@dataclass(frozen=True)
class Ping(Message, frozen=True):
    hops: int
"""


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (None, ": .*file.py$"),
        ("x = 1\n", "`world`.*WORLDS"),
        ("\nimport nothing_of_that_name\n", "in line 2: ModuleNotFoundError: No module named"),
        ("def\n", r"file.py: SyntaxError: invalid syntax \(file.py, line 1\)"),
        (DATA, "in line 4: AttributeError: .*@dataclass"),
    ],
)
def test_an_invalid_protocol_file_is_rejected_with_the_reason(
    tmp_path: Path, text: str | None, message: str
) -> None:
    path = tmp_path / "file.py"
    if text is not None:
        path.write_text(text)
    with pytest.raises(UsageError, match=message):
        worlds_of(str(path))
