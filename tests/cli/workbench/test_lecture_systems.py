"""`quorate lecture SYSTEM` shows each system of the lecture at work."""

import json
import re

import pytest

from quorate.cli import run
from quorate.protocols import names
from quorate.workbench.studies.lecture import Claim, Finding, claims, normalized
from quorate.workbench.studies.lecture.outline import HEADINGS
from quorate.workbench.studies.lecture.systems import SYSTEMS, find_system
from support.paths import ROOT

STORIES = {
    "consensus": r"crash.*values=\{v1 v2 v3\}.*Decided\(v1\).*Decided\(v1\)",
    "command-consensus": r"crash.*\{none\}.*p2: Decided\(attack\).*p3: Decided\(attack\)",
    "interactive-consistency": r"crash.*\{none\}(.*Collected\(\(\(n2 v2\) \(n3 v3\)\)\)){2}",
    "flp": r"^(?!.*(Decided|crash|✗)).*Nack.*still possible: v1 or v2",
    "failure-detectors": r"is paused.*Suspected.*resumes.*Trusted\(node=n2.*crash.*Suspected",
    "leases": r"^(?!.*Written\(1c1).*1c1.*is paused.*Written\(1c2\).*resumes.*Write\(token=1c1\)",
    "two-generals": r"✗─+ Letter\(4\).*Waits.*Attacks",
    "2pc": r"Prepare.*Vote.*Vote(.*Decided\(committed\)){3}",
    "3pc": r"PreCommit ─+✗.*✖ crash.*PreCommit.*StateReq.*PreCommit(.*Decided\(committed\)){2}",
    "paxos": r"crash.*✗─ Accepted(.*Promise\([^\n]*2p2[^\n]*v1){3}(.*Decided\(v1\)){2}",
    "master-lease": r"Leading\(1n3\).*Accept\([^\n]*''.*Got\(1(?!.*Accept).*Got\(2.*Got\(3",
    "paxos-commit": r"Vote.*crash.*Vote.*Lead.*rm2 prepared(.*Decided\(committed\)){3}",
    "abcast": r"Multicast\(message=n2.*(Delivered[^\n]*n3\.1.*){3}(Delivered[^\n]*n2\.1.*){3}",
    "state-machine-replication": r"Leading\(1n1\)(.*slot=1, value=c1.1.*slot=2, value=c2.1){3}",
    "byzantine-generals": r"3:1:u.*3:1:w(.*Decided\(v\)){2}",
    "pbft": r"crash.*PrePrepare.*Commit(.*Performed){3}.*Accepted",
    "group-communication": r"crash.*Wedge(.*Delivered.*Installed\(View\(2, \(n1 n2\)){2}",
    "cap": r"partition(.*Stored.*Returned){2}.*name=read.*Returned\(c1.1\).*Returned\(c2.1\)",
    "bayou": r"cut off.*\(9:00 c1\).*\(9:00 c2\).*partition ends(.*\(10:00 c2\)){2}",
}
"""The events that each system's caption tells, in the order in which its diagram must show them."""

Capture = pytest.CaptureFixture[str]


@pytest.fixture(autouse=True)
def checked(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Record the names of the claims that a command checks, instead of checking them."""
    asked: list[str] = []

    def findings(claim: Claim) -> tuple[Finding, ...]:
        asked.append(claim.name)
        return ()

    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setattr(Claim, "findings", findings)
    return asked


def lecture(capsys: Capture, *arguments: str) -> str:
    assert run(["lecture", *arguments]) == 0
    return capsys.readouterr().out


@pytest.mark.parametrize("name", [system.name for system in SYSTEMS])
def test_a_system_shows_the_run_that_its_caption_tells(
    name: str, capsys: Capture, checked: list[str]
) -> None:
    """The diagram is complete and fits the terminal. No claim is checked, as that takes long."""
    out = lecture(capsys, name)
    diagram = out.partition("\nstep ")[2].partition("\n\n")[0]
    assert re.search(STORIES[name], diagram, re.DOTALL)
    assert "…" not in diagram  # no step is left out, and no line is cut
    assert max(map(len, out.splitlines())) <= 80
    assert f"quorate lecture {name} --all" in out
    assert checked == []


def test_hidden_events_are_named_below_the_diagram_and_not_drawn(capsys: Capture) -> None:
    """The run of a group has hundreds of heartbeats: the message Alive, and the timer beat."""
    diagram = lecture(capsys, "group-communication").partition("\nstep ")[2].partition("\n\n")[0]
    drawn, _, legend = diagram.partition("\nHidden")
    for name in "Alive", "Entered", "beat":
        assert name in legend
        assert name not in drawn


def test_systems_refer_only_to_subjects_and_guides_that_exist() -> None:
    assert {subject for system in SYSTEMS for subject in system.subjects} <= {*HEADINGS, *names()}
    for system in SYSTEMS:
        assert bool(system.call) == (ROOT / "docs/guides" / system.guide).is_file()


def test_a_name_is_found_in_any_case_with_hyphens_underscores_or_spaces() -> None:
    """`paxos` is also the protocol that demonstrates FLP, and must still select Paxos."""
    for system in SYSTEMS:
        for name in system.name, system.title, *system.synonyms:
            assert find_system(name) is system
            assert find_system(re.sub("[- ]", "_", name.upper())) is system
    assert find_system("two_phase_commit") is find_system("2PC")
    assert find_system("lease") is find_system("leases")


@pytest.mark.parametrize(
    ("words", "name"),
    [
        ("paxos commit", "paxos-commit"),
        ("two phase commit", "2pc"),
        ("failure-detector", "failure-detectors"),
        ("leader election", "paxos"),
        ("chubby", "master-lease"),
        ("frangipani", "master-lease"),
        ("signed messages", "byzantine-generals"),
        ("viewstamped replication", "pbft"),
        ("catocs", "cap"),
        ("split brain", "cap"),
    ],
)
def test_a_term_of_the_slides_leads_to_a_page_that_mentions_it(
    words: str, name: str, capsys: Capture
) -> None:
    """The words need no quotes. A page that did not mention the term would look like a mistake."""
    out = lecture(capsys, *words.split())
    assert f"quorate lecture {name} --all" in out
    assert normalized(words) in normalized(" ".join(out.split()))


@pytest.mark.parametrize(
    ("name", "suggested"),
    [("pbtf", "pbft"), ("chuby", "chubby"), ("byz", "byzantine"), ("raft", ""), ("lock", "")],
)
def test_only_a_typo_or_the_beginning_of_a_word_gets_a_suggestion(
    name: str, suggested: str, capsys: Capture
) -> None:
    """raft shares two letters with pbft, and lock is a part of 2pc-blocks, but both mislead."""
    assert run(["lecture", name]) == 254
    error = " ".join(capsys.readouterr().err.split())
    assert f"Did you mean {suggested}" in error if suggested else "Did you mean" not in error
    assert "For a list, run: quorate lecture" in error


def test_a_check_is_announced_before_it_begins(
    capsys: Capture, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A claim can take half a minute, and its findings are printed only afterwards."""
    printed: list[str] = []

    def findings(_: Claim) -> tuple[Finding, ...]:
        printed.append(capsys.readouterr().out)
        return ()

    monkeypatch.setattr(Claim, "findings", findings)
    lecture(capsys, "2pc-blocks")
    assert printed[0].startswith("Checking the claim")


def test_no_claim_has_the_name_of_a_system_or_a_protocol() -> None:
    assert [claim.name for claim in claims() if find_system(claim.name)] == []


@pytest.mark.nightly(except_for=["ricart_agrawala", "causal_multicast"])
@pytest.mark.parametrize("protocol", names())
def test_each_protocol_shows_a_run(protocol: str, capsys: Capture) -> None:
    """ricart_agrawala is no system of the lecture, and causal_multicast has not even a claim."""
    out = lecture(capsys, protocol)
    assert "●" in out.partition("\nstep ")[2]
    shown = "heartbeat" if protocol == "failure_detector" else protocol  # the system's own page
    assert f"quorate show {shown} --source" in out
    assert max(map(len, out.splitlines())) <= 80


def test_all_checks_exactly_the_claims_that_the_system_lists(
    capsys: Capture, checked: list[str]
) -> None:
    listed = [claim["name"] for claim in json.loads(lecture(capsys, "3pc", "--json"))["claims"]]
    lecture(capsys, "3pc", "--all")
    assert checked == listed
    assert "3pc-does-not-block" in listed
    assert "2pc-blocks" not in listed


def test_all_does_not_report_success_for_a_protocol_without_claims() -> None:
    assert run(["lecture", "causal_multicast", "--all"]) == 254


def test_only_its_options_start_the_cap_experiment(
    capsys: Capture, monkeypatch: pytest.MonkeyPatch
) -> None:
    started: list[tuple[int | None, bool]] = []

    def cap(runs: int | None, live: bool, *_: object) -> int:
        started.append((runs, live))
        return 0

    monkeypatch.setattr("quorate.cli.workbench.lecture.cap", cap)
    lecture(capsys, "cap")
    lecture(capsys, "CAP", "--runs", "2")
    lecture(capsys, "cap", "--live")
    for others in ["paxos"], ["cap", "--all"], []:
        assert run(["lecture", *others, "--live"]) == 254
    assert started == [(2, False), (None, True)]


def test_the_bare_command_lists_the_same_systems_as_the_readme(capsys: Capture) -> None:
    listed = re.findall(r"  quorate lecture (\S+)", lecture(capsys))
    assert listed == list(STORIES)
    readme = (ROOT / "README.md").read_text()
    assert re.findall(r"`quorate lecture (\w\S*)`", readme) == listed
