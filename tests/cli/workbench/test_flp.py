"""`quorate flp`."""

import json

import pytest

from quorate.cli import BAD_ARGUMENTS, run
from quorate.workbench.studies.flp.trilemma import (
    DISAGREES,
)
from support.meta.source import ROOT

VOTE = str(ROOT / "examples" / "majority_vote.py")


def test_the_command_shows_violations_valences_and_the_run(
    capsys: pytest.CaptureFixture[str],
) -> None:
    command = ["flp", VOTE, "--inputs", "votes=000,011"]
    assert run(command) == 0
    out = capsys.readouterr().out
    assert max(map(len, out.splitlines())) <= 80
    assert "011                     0, 1                  bivalent" in out
    assert "\nNodes disagree:\n" in out
    assert run([*command, "--json"]) == 0
    data = json.loads(capsys.readouterr().out)
    assert (data["gives_up"], data["bivalent"]) == (DISAGREES, ["011"])
    assert run(["flp", VOTE, "--inputs", "000"]) == BAD_ARGUMENTS
    assert run(["flp", VOTE, "--inputs", "votes=000"]) == 2


@pytest.mark.nightly
def test_the_command_shows_the_duel_of_paxos(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["flp", "paxos"]) == 0
    out = capsys.readouterr().out
    assert "No node stops, and none ever decides:" in out
    assert "This is the world duel." in out


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        ("paxos --world small --states-max 5", "may still happen: no proposer starts a round"),
        ("paxos --set learners=0 --states-max 5000", "quorate flp paxos --world main --stages 30"),
        ("two_phase_commit --states-max 5", "the search ended at"),
        ("ricart_agrawala --states-max 5", "No node decides in any run"),
        pytest.param(f"{VOTE} --inputs votes=000", "Only one decision is possible.", id="a file"),
    ],
)
def test_a_search_that_finds_nothing_says_why(
    arguments: str, says: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["flp", *arguments.split()]) == 2
    assert says in " ".join(capsys.readouterr().out.split())
