"""`quorate lecture` lists the claims, and finds them by name."""

import pytest

from quorate.cli import run
from quorate.workbench.studies.lecture import Finding, claims, find_claim
from quorate.workbench.studies.lecture.claim import Claim


def test_an_unknown_claim_is_rejected_with_suggestions(
    capsys: pytest.CaptureFixture[str],
) -> None:
    assert run(["lecture", "paxos-is-save"]) == 254
    assert "paxos-is-safe" in capsys.readouterr().err


def test_an_unknown_name_is_rejected_without_a_list_of_all_claims(
    capsys: pytest.CaptureFixture[str],
) -> None:
    """The name resembles nothing, so there is no suggestion. All names would fill 50 lines."""
    for command in (["lecture", "zzzzzz"], ["play", "--claim", "zzzzzz"]):
        assert run(command) == 254
        error = capsys.readouterr().err
        assert "quorate lecture" in " ".join(error.split())
        assert len(error.splitlines()) <= 2


def test_all_claims_run_on_request(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    holds = Finding(what="", expected="holds", found="holds")
    monkeypatch.setattr(Claim, "findings", lambda claim: (holds,))
    assert run(["lecture", "--all"]) == 0
    assert capsys.readouterr().out.count("✓") == len(claims())
    assert run(["lecture", "--all", "--list"]) == 254


def test_claims_are_listed_in_order(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["lecture", "--list"]) == 0
    out = capsys.readouterr().out
    places = [out.index(f"  {claim.name}") for claim in claims()]
    assert places == sorted(places)
    assert find_claim("paxos-is-safe").section in out
