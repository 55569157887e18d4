"""Every claim of the lecture holds."""

import shlex

import pytest
from msgspec.structs import replace

from docsite import findings
from docsite import lecture as site
from docsite.lecture import SHOWN_BY
from quorate._platform import shell
from quorate.cli import run
from quorate.kernel import Context, Header, NodeId, Trace
from quorate.protocols import names
from quorate.protocols.paxos.paxos import Promise, Proposer
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import swapped
from quorate.workbench.mutants.commit import two_phase_commit
from quorate.workbench.mutants.paxos import paxos
from quorate.workbench.playground.links import run_in
from quorate.workbench.studies.lecture import Finding, claims, evidence, find_claim, verdict_of
from quorate.workbench.studies.lecture.claim import Claim, Example
from quorate.workbench.studies.lecture.outline import CHAPTERS, HEADINGS


@pytest.mark.nightly(
    except_for=[
        "agents-log-before-they-respond",
        "ballots-are-unique",
        "2pc-commits-if-unanimous",
        "four-generals-tolerate-one-traitor",
        "three-generals-cannot-identify-a-traitor",
        "two-generals-cannot-be-certain",
        "paxos-tolerates-a-failed-minority",
    ]
)
@pytest.mark.parametrize("name", [claim.name for claim in claims()])
def test_a_claim_holds_as_recorded_and_has_a_run_to_play_or_says_why_not(
    name: str, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    found = find_claim(name).findings()
    monkeypatch.setattr(Claim, "findings", lambda claim: found)  # so that the claim runs only once
    monkeypatch.setenv("COLUMNS", "80")
    assert run(["lecture", name]) == 0
    out = capsys.readouterr().out
    assert [line for line in out.splitlines() if len(line) > 80] == []
    is_playable = f"quorate play --claim {name}:1" in out
    assert is_playable != bool(find_claim(name).no_run)
    is_outdated = f"if this change is intended, run `make bench PART=lecture ARGS={name}`"
    assert unpacked(findings.records_of(found)) == unpacked(findings.load(name)), is_outdated


def unpacked(records: list[findings.Record]) -> list[object]:
    """Decompress the links, because versions of zlib may compress the same run differently."""
    return [
        (replace(each, fragment=""), each.fragment and run_in(each.fragment)) for each in records
    ]


def test_exactly_the_present_claims_are_recorded() -> None:
    """To record a claim and to drop removed ones, run `make bench PART=lecture ARGS=CLAIM`."""
    assert findings.recorded_claims() == {claim.name for claim in claims()}


def test_a_claim_that_fails_is_not_recorded() -> None:
    with pytest.raises(AssertionError, match="expected violated, got holds"):
        findings.records_of([Finding(what="a run", expected="violated", found="holds")])


def test_examples_are_run_only_for_a_claim_without_a_run_and_violations_come_first() -> None:
    trace = Trace(Header(protocol="paxos", executor="sim"), ())
    holds = Finding(what="", expected="holds", found="holds", example=lambda: Example(trace, "a"))
    violated = replace(holds, found="violated", example=lambda: Example(trace, "b"))

    def captions(*findings: Finding) -> list[str]:
        claim = replace(find_claim("consensus-decides-a-proposed-value"), show=lambda: findings)
        return [each.caption for each in claim.findings()]

    assert captions(holds) == ["a"]
    assert captions(holds, violated) == ["", "b"]
    assert captions(replace(holds, trace=trace), violated) == ["", ""]


def test_each_chapter_has_a_text_of_its_own_and_ends_with_a_lab() -> None:
    pages = site.pages()
    assert len(pages) == len(CHAPTERS)
    for page in pages.values():
        text, *_, last = page.split("\n## ")
        assert len(text.strip().split("\n\n")) >= 5  # a comment, the title, and three paragraphs
        assert "quorate lab start " in last


class TakesOldestVote(Proposer):
    """Adopts the vote with the lowest ballot."""

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        votes = [vote for _, vote in (*self.promises, (src, m.vote)) if vote is not None]
        oldest = min(votes, default=None)
        if m.ballot == self.ballot:
            self.promises = frozenset((node, oldest) for node, _ in self.promises)
        Proposer.on_promise(self, ctx, src, Promise(m.ballot, oldest))


@pytest.mark.nightly(
    except_for=[
        "ballots-are-unique-ReusesBallot",
        "2pc-commits-if-unanimous-CommitsWithoutAllVotes",
    ]
)
@pytest.mark.parametrize(
    ("name", "broken"),
    [
        ("leaders-adopt-the-latest-accepted-value", TakesOldestVote),
        ("paxos-is-safe", TakesOldestVote),
        ("ballots-are-unique", paxos.ReusesBallot),
        ("agents-log-before-they-respond", paxos.ForgetsPromise),
        ("agents-deny-old-ballots", paxos.AcceptsBelowPromise),
        ("restarts-keep-only-stable-storage", paxos.ForgetsVote),
        ("2pc-logs-before-it-sends", two_phase_commit.CoordinatorForgetsDecision),
        ("2pc-commits-if-unanimous", two_phase_commit.CommitsWithoutAllVotes),
    ],
)
def test_a_claim_fails_if_the_real_protocol_is_broken(
    name: str, broken: type, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The broken role takes the place of the real one in every world that is checked."""
    monkeypatch.setattr(
        evidence, "check", lambda world, **how: check(swapped(world, broken), **how)
    )
    wrong = [each for each in find_claim(name).show() if not each.agrees]
    assert any(each.found.startswith("violated") for each in wrong)


def test_names_are_unique_and_all_named_protocols_exist() -> None:
    known = [claim.name for claim in claims()]
    assert len({*known, *names()}) == len(known) + len(names())
    assert {name for claim in claims() for name in claim.protocols} <= set(names())


WORDS_ALONE = {
    "The Players",  # terms, which the glossary explains
    "General Asynchronous Consensus: Paxos",
    "Paxos? Simple? Really?",
    "Paxos Really Made Simple",
    "Byzantine Consensus",
}
"""Headings without a statement that a run could show, or that only repeat others."""


def test_every_heading_has_a_claim_or_an_explanation() -> None:
    known = {claim.name for claim in claims()}
    claimed = {claim.section for claim in claims()}
    assert set(SHOWN_BY.values()) <= known
    assert claimed <= set(HEADINGS)
    assert set(HEADINGS) - claimed <= SHOWN_BY.keys() | WORDS_ALONE
    assert not WORDS_ALONE & (claimed | SHOWN_BY.keys())


def test_a_claim_fails_if_one_run_has_another_outcome() -> None:
    good = Finding(what="", expected="violated", found="violated")
    bad = Finding(what="", expected="violated", found="holds")
    assert verdict_of((good,)) == "holds"
    assert verdict_of((good, bad)) == "violated"


def test_a_verdict_says_that_the_mutant_fails_and_the_real_protocol_does_not() -> None:
    """This claim's only finding is a mutant, for which the real protocol is searched as well."""
    (finding,) = find_claim("ballots-are-unique").show()
    mutant, real = finding.detail.split("; ")
    assert mutant.startswith("the mutant violates")
    assert real.startswith("the real protocol does not")


def test_only_two_phase_commit_blocks_when_its_coordinator_is_cut_off() -> None:
    found = {each.what: each for each in find_claim("3pc-breaks-when-partitioned").show()}
    assert [what for what, each in found.items() if "blocks" in each.found] == [
        "two-phase commit, the coordinator cut off permanently"
    ]
    assert found["Paxos Commit, rm1 cut off permanently"].rows == (
        "rm1  waits for the outcome",
        "rm2  committed",
    )


def test_a_long_command_is_printed_in_lines_that_the_shell_joins() -> None:
    command = "quorate simulate pbft --seeds 60 --adversary r1=equivocator --set signed=True"
    text = shell.continued(command, 40, "    ")
    assert max(map(len, text.splitlines())) <= 40
    assert shlex.split(text.replace("\\\n", "")) == command.split()
