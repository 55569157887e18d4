"""Claims on commit protocols."""

from __future__ import annotations

from typing import Any

from quorate.protocols import find
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.sim.scripted import Crash, Delivery, Moment, Partition
from quorate.workbench.studies.cost import cost_rows
from quorate.workbench.studies.lecture.claim import Claim, Finding, checked, simulated, staged
from quorate.workbench.traces.cost import measure

TWO, THREE, PAXOS = "two_phase_commit", "three_phase_commit", "paxos_commit"
REPLICATED, DYNAMIC = "replicated_commit", "dynamic_paxos_commit"
ASKS, ABORTS, COMMITS = "cooperative_termination", "presumed_abort", "presumed_commit"
STAR = "Mohan, Lindsay and Obermarck, Transaction Management in R*, TODS 1986"
GRAY = "Gray and Lamport, Consensus on Transaction Commit, TODS 2006"
RIVER = "Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery, 1987"
AGREE, STABLE, UNANIMOUS = "AC1 agreement", "AC2 stability", "AC3 unanimity"
BLOCKED = "no participant is blocked"
WAITS = "no participant waits for what another knows"
LATE_MS = 5_000
BOTH: dict[str, Any] = {"participants": 2}
APART: dict[str, Any] = {"participants": 2, "apart": True}
SEEDS = "random crashes, partitions and message loss"


def down(node: str, event: str, nth: int = 1, **how: Any) -> Crash:
    """A node that goes down the `nth` time that something happens there; `how` as in Crash."""
    return Crash(at=Moment(node=node, event=event, nth=nth), **how)


def as_the_formula_says(protocol: str) -> Finding:
    """Every size of a protocol costs what its formula gives."""
    rows = tuple(cost_rows(find(protocol), {"participants": (2, 5, 8), "faults": range(4)}))
    wrong = [row for row in rows if row.measured != row.formula]
    return Finding(
        what=f"{protocol}: measured costs that differ from the formula",
        expected="none",
        found=str(len(wrong)) if wrong else "none",
        detail=f"{len({str(row.settings) for row in rows})} sizes",
        command=f"quorate bench cost {protocol}",
    )


def _unasked(participants: int) -> Finding:
    """Two-phase commit in which all participants prepare without a request."""
    settings = {"participants": participants, "spontaneous": True}
    cost = measure(failure_free_diagram(find(TWO), settings))
    return Finding(
        what=f"{participants} participants that all prepare unasked",
        expected=f"{2 * participants} messages",
        found=f"{cost.messages} messages",
    )


LATE = Delivery(arrives_ms=(LATE_MS,), message="PreCommit", to="rm1", in_order=True)
ALONE = Partition(side=frozenset({"rm1"}), since_ms=3)
ALONE_FOR_LONG = Partition(side=frozenset({"rm1"}), since_ms=3, until_ms=LATE_MS)

CLAIMS = (
    Claim(
        name="log-locally-commit-globally",
        section="Commit is a Consensus Problem",
        says="Participants and the coordinator must log each vote or decision before sending it.",
        source=f"{RIVER}, section 7.4",
        protocols=(TWO,),
        show=lambda: (
            checked(
                "a participant that forgets that it prepared",
                TWO,
                AGREE,
                "violated",
                mutant="participant_forgets",
            ),
            checked(
                "a coordinator that forgets its decision",
                TWO,
                STABLE,
                "violated",
                mutant="coordinator_forgets",
            ),
        ),
    ),
    Claim(
        name="3pc-only-narrows-the-window",
        section="Commit Protocols",
        says="If messages may be late, three-phase commit can disagree although nothing fails.",
        source=f"{RIVER}, section 7.5",
        protocols=(THREE,),
        show=lambda: (
            staged(
                "PreCommit is late, and the participant without it decides alone",
                THREE,
                "inconsistent",
                LATE,
                settings={"participants": 2, "asks": False},
                shown=True,
            ),
            staged("that participant asks the others", THREE, "commits", LATE, settings=BOTH),
            staged(
                "it asks, but the answers are late",
                THREE,
                "inconsistent",
                LATE,
                Delivery(arrives_ms=(LATE_MS,), message="State", in_order=True),
                settings=BOTH,
            ),
            checked("links that may be slow", THREE, AGREE, "violated", world="asynchronous"),
        ),
    ),
    Claim(
        name="3pc-breaks-when-partitioned",
        section="Commit Protocols",
        says="A partition makes three-phase commit disagree; two-phase and Paxos Commit wait.",
        source=f"{RIVER}, section 7.5",
        protocols=(THREE, TWO, PAXOS),
        show=lambda: (
            staged(
                "three-phase commit, a node cut off for good",
                THREE,
                "inconsistent",
                ALONE,
                settings=BOTH,
                shown=True,
            ),
            staged(
                "two-phase commit, a node cut off for good", TWO, "blocks", ALONE, settings=BOTH
            ),
            staged(
                "two-phase commit, a node cut off for a while",
                TWO,
                "commits",
                ALONE_FOR_LONG,
                settings=BOTH,
            ),
            staged("Paxos Commit, a node cut off for good", PAXOS, "blocks", ALONE, settings=APART),
            staged(
                "Paxos Commit, a node cut off for a while",
                PAXOS,
                "commits",
                ALONE_FOR_LONG,
                settings=APART,
            ),
        ),
    ),
    Claim(
        name="commit-if-unanimous",
        section="2PC: Phase 2",
        says="A transaction commits if all participants vote to; otherwise, it aborts everywhere.",
        source=f"{GRAY}, section 3",
        protocols=(TWO,),
        show=lambda: (
            checked("every schedule with a crash", TWO, UNANIMOUS, "holds"),
            checked("every schedule with a crash", TWO, AGREE, "holds"),
            checked(
                "a coordinator that does not wait for every vote",
                TWO,
                UNANIMOUS,
                "violated",
                mutant="does_not_wait",
            ),
        ),
    ),
    Claim(
        name="a-participant-fails-early",
        section="Handling Failures in 2PC",
        says="If a participant fails before it prepares, it or the coordinator aborts.",
        source=f"{RIVER}, section 7.4",
        protocols=(TWO,),
        show=lambda: (
            staged(
                "it fails for good before it prepares",
                TWO,
                "aborts",
                down("rm2", "Prepare", before=True),
                settings=BOTH,
            ),
            staged(
                "it fails before it prepares, and recovers",
                TWO,
                "aborts",
                down("rm2", "Prepare", before=True, restart_ms=100),
                settings=BOTH,
            ),
            staged(
                "it fails for good after it prepares, but before it votes",
                TWO,
                "aborts",
                down("rm2", "Prepare", sent=0),
                settings=BOTH,
            ),
            checked("it prepares despite lost work", TWO, AGREE, "violated", mutant="works_on"),
            simulated(SEEDS, TWO, 200),
        ),
    ),
    Claim(
        name="2pc-blocks",
        section="Handling Failures in 2PC",
        says="If the coordinator fails before it commits, participants wait until it recovers.",
        source=f"{RIVER}, section 7.4",
        protocols=(TWO,),
        show=lambda: (
            staged(
                "it fails when it has all votes, before it commits",
                TWO,
                "blocks",
                down("tm", "Prepared", 2),
                settings=BOTH,
            ),
            staged(
                "it fails at that point, and recovers",
                TWO,
                "aborts",
                down("tm", "Prepared", 2, restart_ms=500),
                settings=BOTH,
                shown=True,
            ),
            checked(
                "a coordinator that stops for good", TWO, BLOCKED, "violated", world="blocking"
            ),
            checked("a working coordinator", TWO, BLOCKED, "holds", world="blocking", crashes=0),
            checked("a participant that does not wait", TWO, AGREE, "violated", mutant="gives_up"),
        ),
    ),
    Claim(
        name="carry-out-the-decision",
        section="Handling Failures in 2PC, continued",
        says="A node that fails after the outcome is determined carries it out on recovery.",
        source=f"{RIVER}, section 7.4",
        protocols=(TWO,),
        show=lambda: (
            staged(
                "a participant fails before it learns the outcome, and recovers",
                TWO,
                "commits",
                down("rm2", "Commit", before=True, restart_ms=100),
                settings=BOTH,
            ),
            staged(
                "the coordinator fails once it has committed, before it tells anybody",
                TWO,
                "blocks",
                down("tm", "commit", sent=0),
                settings=BOTH,
            ),
            staged(
                "the coordinator fails once it has told one participant",
                TWO,
                "blocks",
                down("tm", "commit", sent=1),
                settings=BOTH,
            ),
            staged(
                "the coordinator fails at that point, and recovers",
                TWO,
                "commits",
                down("tm", "commit", sent=1, restart_ms=LATE_MS),
                settings=BOTH,
            ),
            checked("every schedule with a crash", TWO, STABLE, "holds"),
            simulated(SEEDS, TWO, 200, settings={"participants": 5}),
        ),
    ),
    Claim(
        name="participants-may-ask-each-other",
        section="Handling Failures in 2PC, continued",
        says="A participant that can ask the others waits only while none knows the outcome.",
        source=f"{RIVER}, section 7.4, the cooperative termination protocol",
        protocols=(ASKS,),
        show=lambda: (
            staged(
                "the coordinator fails once it has told one participant",
                ASKS,
                "commits",
                down("tm", "commit", sent=1),
                settings=BOTH,
                shown=True,
            ),
            staged(
                "the coordinator fails, and so does the participant that it has told",
                ASKS,
                "blocks",
                down("tm", "commit", sent=1),
                down("rm1", "Commit"),
                settings=BOTH,
            ),
            staged(
                "the coordinator fails when it has all votes",
                ASKS,
                "blocks",
                down("tm", "Prepared", 2),
                settings=BOTH,
            ),
            staged(
                "the coordinator fails before all have voted",
                ASKS,
                "aborts",
                down("tm", "Prepared"),
                down("rm2", "Prepare", before=True, restart_ms=100),
                settings=BOTH,
            ),
            checked("every schedule with a crash", ASKS, WAITS, "holds"),
            checked(
                "a coordinator that stops for good", ASKS, BLOCKED, "violated", world="blocking"
            ),
        ),
    ),
    Claim(
        name="prepare-is-a-suggestion",
        section="Notes on 2PC",
        says="Any participant can prepare at any time, without being asked.",
        source=f"{GRAY}, section 3",
        protocols=(TWO,),
        show=lambda: (
            checked("all participants prepare unasked", TWO, AGREE, "holds", world="tla"),
            checked("all participants prepare unasked", TWO, UNANIMOUS, "holds", world="tla"),
            staged(
                "all participants prepare unasked, but one fails",
                TWO,
                "aborts",
                down("rm2", "prepare", before=True),
                settings={"participants": 2, "spontaneous": True},
            ),
            *(_unasked(participants) for participants in (2, 3, 5)),
        ),
    ),
    Claim(
        name="variants-that-write-or-send-less",
        section="Notes on 2PC",
        says="A presumed outcome needs no record or acknowledgement; readers can leave early.",
        source=f"{STAR}, sections 3 to 5",
        protocols=(ABORTS, COMMITS),
        show=lambda: (
            as_the_formula_says(ABORTS),
            as_the_formula_says(COMMITS),
            checked("every schedule with a crash", ABORTS, AGREE, "holds"),
            checked("every schedule with a crash", COMMITS, AGREE, "holds"),
            checked("forgetting too early", ABORTS, AGREE, "violated", mutant="forgets_early"),
            checked(
                "the coordinator asks participants before it has recorded them",
                COMMITS,
                UNANIMOUS,
                "violated",
                mutant="collects_nothing",
            ),
        ),
    ),
    Claim(
        name="2pc-costs-3n-minus-1-messages",
        section="Notes on 2PC",
        says="Two-phase commit takes 3n - 1 messages.",
        source=f"{GRAY}, section 3.1",
        protocols=(TWO,),
        show=lambda: (as_the_formula_says(TWO),),
    ),
    Claim(
        name="3pc-does-not-block",
        section="3PC",
        says="With a third phase, a stopped node blocks nobody, provided messages are timely.",
        source="Skeen, Nonblocking Commit Protocols, SIGMOD 1981",
        protocols=(THREE,),
        show=lambda: (
            staged(
                "the coordinator fails when it has all votes",
                THREE,
                "aborts",
                down("tm", "Prepared", 2),
                settings=BOTH,
            ),
            staged(
                "the coordinator fails after it has sent one PreCommit",
                THREE,
                "commits",
                down("tm", "commit", sent=1),
                settings=BOTH,
                shown=True,
            ),
            staged(
                "the coordinator fails, and so does the participant that it has told to commit",
                THREE,
                "commits",
                down("tm", "Ack", 2, sent=1),
                down("rm1", "Commit"),
                settings=BOTH,
            ),
            simulated("nodes that stop at any point, even within a step", THREE, 1_000),
            simulated("the same, with five participants", THREE, 500, settings={"participants": 5}),
            as_the_formula_says(THREE),
        ),
    ),
)
