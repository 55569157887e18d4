"""Claims on commit by Paxos, which comes after Paxos itself."""

from __future__ import annotations

from quorate.kernel.cost import QUANTITIES, Cost
from quorate.protocols import find
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.studies.lecture.claim import Claim, Finding, checked, simulated, staged
from quorate.workbench.studies.lecture.commit import (
    AGREE,
    APART,
    BLOCKED,
    DYNAMIC,
    GRAY,
    PAXOS,
    REPLICATED,
    SEEDS,
    TWO,
    UNANIMOUS,
    as_the_formula_says,
    down,
)
from quorate.workbench.traces.cost import measure

LOSSES = (
    ("the leader fails for good before it asks anybody", (down("l1", "Inquire", before=True),)),
    ("the leader fails for good when it has all votes", (down("l1", "Accepted", before=True),)),
    ("the leader fails for good before it tells anybody", (down("l1", "Accepted", 2, sent=0),)),
    (
        "the leader fails for good, and so does the participant that it has told",
        (down("l1", "Accepted", 2, sent=1), down("rm1", "Commit")),
    ),
    ("an acceptor fails for good before it reports its vote", (down("a1", "Vote", 2, sent=0),)),
)


def _degenerate() -> tuple[Finding, ...]:
    """Paxos Commit that tolerates no fault, beside two-phase commit."""

    def cost(protocol: str, **settings: int) -> Cost:
        return measure(failure_free_diagram(find(protocol), settings))

    def written(one: Cost) -> str:
        return ", ".join(f"{getattr(one, name)} {words}" for name, words in QUANTITIES.items())

    return tuple(
        Finding(
            what=f"{participants} participants, and one acceptor on the leader's node{where}",
            expected=written(cost(TWO, participants=participants, colocated=colocated)),
            found=written(cost(PAXOS, participants=participants, faults=0, colocated=colocated)),
        )
        for colocated, where in ((False, ""), (True, ", with a participant"))
        for participants in (2, 3, 5, 8)
    )


CLAIMS = (
    Claim(
        name="someone-else-can-take-over",
        section="Paxos vs. 2PC",
        says="A leader that fails blocks two-phase commit, unless a quorum knows what it decided.",
        source=f"{GRAY}, section 4",
        protocols=(TWO, REPLICATED),
        show=lambda: (
            checked(
                "a coordinator that stops for good", TWO, BLOCKED, "violated", world="blocking"
            ),
            checked(
                "acceptors vote on its decision",
                REPLICATED,
                AGREE,
                "holds",
                settings={"participants": 1},
            ),
            checked(
                "it announces a decision before a quorum has accepted it",
                REPLICATED,
                AGREE,
                "violated",
                mutant="tells_at_once",
            ),
            simulated(SEEDS, REPLICATED, 100),
            as_the_formula_says(REPLICATED),
        ),
    ),
    Claim(
        name="paxos-commit-does-not-block",
        section="From 2PC to Paxos Commit",
        says="If a leader fails, another one completes the transaction.",
        source=f"{GRAY}, section 4",
        protocols=(PAXOS,),
        show=lambda: (
            *(staged(words, PAXOS, "commits", *faults, settings=APART) for words, faults in LOSSES),
            checked("every schedule of two participants", PAXOS, AGREE, "holds"),
            checked("every schedule of two participants", PAXOS, UNANIMOUS, "holds"),
            simulated(SEEDS, PAXOS, 200),
            simulated("the same, with the faster variant", PAXOS, 200, settings={"faster": True}),
            as_the_formula_says(PAXOS),
        ),
    ),
    Claim(
        name="2pc-is-the-degenerate-case",
        section="From 2PC to Paxos Commit",
        says="Two-phase commit is Paxos Commit with a single coordinator, which must be working.",
        source=f"{GRAY}, section 5",
        protocols=(TWO, PAXOS),
        show=_degenerate,
    ),
    Claim(
        name="who-takes-part",
        section="From 2PC to Paxos Commit",
        says="A coordinator must know who takes part; Paxos Commit can decide that like a vote.",
        source=f"{GRAY}, section 6",
        protocols=(DYNAMIC,),
        show=lambda: (
            checked("every schedule of two nodes that may join", DYNAMIC, UNANIMOUS, "holds"),
            checked("every schedule of two nodes that may join", DYNAMIC, AGREE, "holds"),
            checked(
                "nodes can join after the vote on who takes part",
                DYNAMIC,
                UNANIMOUS,
                "violated",
                mutant="counts_latecomers",
            ),
            simulated(SEEDS, DYNAMIC, 100),
        ),
    ),
)
