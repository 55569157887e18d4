"""Claims on atomic commit: two-phase commit and its variants, three-phase commit, Paxos Commit."""

from typing import Any

import msgspec

from quorate.kernel import always
from quorate.kernel.cost import QUANTITIES, Cost
from quorate.properties.consensus import Decided
from quorate.protocols import build_world, find
from quorate.protocols.paxos.paxos import Proposer
from quorate.workbench.modelcheck import check
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.sim.fault_script import Delivery, Partition
from quorate.workbench.studies.cost import cost_rows
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, crash, scripted, simulated
from quorate.workbench.traces.cost import measure

BANK_EXAMPLE = "examples/bank"
TWO_PHASE = "two_phase_commit"
GRAY_LAMPORT = "gray_lamport_commit"
THREE_PHASE = "three_phase_commit"
PAXOS_COMMIT = "paxos_commit"
REPLICATED_COMMIT = "replicated_commit"
DYNAMIC_COMMIT = "dynamic_paxos_commit"
COOPERATIVE = "cooperative_termination"
PRESUMED_ABORT = "presumed_abort"
PRESUMED_COMMIT = "presumed_commit"
MOHAN = "Mohan, Lindsay and Obermarck, Transaction Management in R*, TODS 1986"
GRAY = "Gray and Lamport, Consensus on Transaction Commit, TODS 2006"
BERNSTEIN = "Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery, 1987"
AGREEMENT = "AC1 agreement"
STABILITY = "AC2 stability"
UNANIMITY = "AC3 unanimity"
NON_BLOCKING = "no participant is blocked"
NO_NEEDLESS_WAIT = "no participant waits for what another knows"
LATE_MS = 5_000
BOTH_WAIT = "blocks: rm1 and rm2 wait"
ONLY_RM1_WAITS = "rm2 has committed, and rm1 waits"
TWO_PARTICIPANTS: dict[str, Any] = {"participants": 2}
SEPARATE_NODES: dict[str, Any] = {"participants": 2, "apart": True}
RANDOM_FAULTS = "random crashes, partitions and message loss"


def _cost_matches_formula(protocol: str) -> Finding:
    """Check that a protocol costs what its formula gives, at every size."""
    rows = tuple(cost_rows(find(protocol), {"participants": (2, 5, 8), "faults": range(4)}))
    wrong = [row for row in rows if row.measured != row.formula]
    return Finding(
        what=f"{protocol}: measured costs that differ from the formula",
        expected="none",
        found=str(len(wrong)) if wrong else "none",
        detail=f"{len({str(row.settings) for row in rows})} sizes",
        command=f"quorate bench cost {protocol}",
        example=examples.failure_free(protocol),
    )


def _messages_without_prepare(participants: int) -> Finding:
    """Count the messages of two-phase commit if all participants prepare without a request."""
    settings = {"participants": participants, "spontaneous": True}
    cost = measure(failure_free_diagram(find(GRAY_LAMPORT), settings))
    return Finding(
        what=f"{participants} participants that all prepare unasked",
        expected=f"{2 * participants} messages",
        found=f"{cost.messages} messages",
    )


LATE_PRECOMMIT = Delivery(arrives_ms=(LATE_MS,), message="PreCommit", to="rm1", in_order=True)
RM1_CUT_OFF = Partition(side=frozenset({"rm1"}), since_ms=3)
RM1_CUT_OFF_TEMPORARILY = Partition(side=frozenset({"rm1"}), since_ms=3, until_ms=LATE_MS)


PERMANENT_FAILURES = (
    ("the leader fails permanently before it asks anybody", (crash("l1", "Inquire", before=True),)),
    ("the leader fails permanently when it has all votes", (crash("l1", "Accepted", before=True),)),
    ("the leader fails permanently before it tells anybody", (crash("l1", "Accepted", 2, sent=0),)),
    (
        "the leader fails permanently, and so does the participant that it has told",
        (crash("l1", "Accepted", 2, sent=1), crash("rm1", "Commit")),
    ),
    ("an acceptor fails permanently before it reports its vote", (crash("a1", "Vote", 2, sent=0),)),
)


def _single_acceptor_costs() -> tuple[Finding, ...]:
    """Compare the cost of Paxos Commit with a single acceptor to that of two-phase commit."""

    def cost(protocol: str, **settings: int) -> Cost:
        return measure(failure_free_diagram(find(protocol), settings))

    def written(one: Cost) -> str:
        return ", ".join(f"{getattr(one, name)} {words}" for name, words in QUANTITIES.items())

    return tuple(
        Finding(
            what=f"{participants} participants, and one acceptor on the leader's node{where}",
            expected=written(cost(GRAY_LAMPORT, participants=participants, colocated=colocated)),
            found=written(
                cost(PAXOS_COMMIT, participants=participants, faults=0, colocated=colocated)
            ),
            example=examples.failure_free(
                PAXOS_COMMIT, participants=participants, faults=0, colocated=colocated
            ),
        )
        for colocated, where in ((False, ""), (True, ", with a participant"))
        for participants in (2, 3, 5, 8)
    )


def _without_a_veto() -> Finding:
    """Show that plain Paxos may decide to commit although one participant proposes to abort."""
    world = build_world("paxos", "small")
    for proposer, vote in zip(world.processes, ("commit", "abort"), strict=False):
        assert isinstance(proposer, Proposer)
        proposer.value = vote
    veto = always(
        UNANIMITY,
        lambda state: all(decided.value != "commit" for _, decided in state.outputs(Decided)),
    )
    result = check(msgspec.structs.replace(world, properties=(veto,)))
    return Finding(
        what=f"plain Paxos, in which one proposes commit and another abort: {UNANIMITY}",
        expected="violated",
        found=next(verdict.verdict for verdict in result.verdicts if verdict.name == UNANIMITY),
        detail="the first leader to control a majority dictates the value",
    )


def _with_a_veto() -> tuple[Finding, ...]:
    """Show the solution to the lecture's exercise: votes restrict what a leader may propose.

    Only a coordinator with all votes proposes commit. A later leader proposes the value that an
    acceptor reports, as always in Paxos. If there is none, it proposes abort, which is always safe.
    """
    runs = (
        ("all vote to commit, and only then is commit proposed", "commits", ()),
        ("one does not vote", "aborts", (crash("rm2", "Prepare", before=True),)),
        (
            "the coordinator fails permanently before it proposes: a leader proposes abort",
            "aborts",
            (crash("tm", "Prepared", 2, before=True),),
        ),
        (
            "it fails permanently once a majority has accepted commit: a leader completes that",
            "commits",
            (crash("tm", "vote"), crash("l1", "Accepted", before=True)),
        ),
    )
    return (
        *(
            scripted(what, REPLICATED_COMMIT, end, *faults, settings=SEPARATE_NODES)
            for what, end, faults in runs
        ),
        checked(
            "every schedule", REPLICATED_COMMIT, UNANIMITY, "holds", settings={"participants": 1}
        ),
        simulated(RANDOM_FAULTS, REPLICATED_COMMIT, 30),
    )


CLAIMS = (
    Claim(
        name="2pc-logs-before-it-sends",
        section="Commit is a Consensus Problem",
        says="Participants and the coordinator must log each vote or decision before sending it.",
        source=f"{BERNSTEIN}, section 7.4",
        protocols=(TWO_PHASE,),
        show=lambda: (
            checked(
                "a participant that forgets that it prepared",
                TWO_PHASE,
                AGREEMENT,
                "violated",
                mutant="participant_forgets_vote",
            ),
            checked(
                "a coordinator that forgets its decision",
                TWO_PHASE,
                STABILITY,
                "violated",
                mutant="coordinator_forgets_decision",
            ),
        ),
    ),
    Claim(
        name="3pc-only-narrows-the-window",
        section="Commit Protocols",
        says="If messages may be late, three-phase commit can disagree although nothing fails.",
        source=f"{BERNSTEIN}, section 7.5",
        protocols=(THREE_PHASE,),
        show=lambda: (
            scripted(
                "PreCommit is late, and the participant without it decides alone",
                THREE_PHASE,
                "inconsistent",
                LATE_PRECOMMIT,
                settings={"participants": 2, "asks": False},
                shown=True,
            ),
            scripted(
                "that participant asks the others",
                THREE_PHASE,
                "commits",
                LATE_PRECOMMIT,
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "it asks, but the responses are late",
                THREE_PHASE,
                "inconsistent",
                LATE_PRECOMMIT,
                Delivery(arrives_ms=(LATE_MS,), message="State", in_order=True),
                settings=TWO_PARTICIPANTS,
            ),
            checked(
                "links that may be slow", THREE_PHASE, AGREEMENT, "violated", world="asynchronous"
            ),
        ),
    ),
    Claim(
        name="3pc-breaks-when-partitioned",
        section="Commit Protocols",
        says="A partition makes three-phase commit disagree. In two-phase commit and Paxos Commit, "
        "a participant that is cut off waits instead.",
        source=f"{BERNSTEIN}, section 7.5",
        protocols=(THREE_PHASE, TWO_PHASE, PAXOS_COMMIT),
        show=lambda: (
            scripted(
                "three-phase commit, rm1 cut off permanently",
                THREE_PHASE,
                "inconsistent",
                RM1_CUT_OFF,
                settings=TWO_PARTICIPANTS,
                shown=True,
            ),
            scripted(
                "two-phase commit, rm1 cut off permanently",
                TWO_PHASE,
                ONLY_RM1_WAITS,
                msgspec.structs.replace(RM1_CUT_OFF, since_ms=2),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "two-phase commit, rm1 cut off for a while",
                TWO_PHASE,
                "commits",
                msgspec.structs.replace(RM1_CUT_OFF_TEMPORARILY, since_ms=2),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "Paxos Commit, rm1 cut off permanently",
                PAXOS_COMMIT,
                ONLY_RM1_WAITS,
                RM1_CUT_OFF,
                settings=SEPARATE_NODES,
            ),
            scripted(
                "Paxos Commit, rm1 cut off for a while",
                PAXOS_COMMIT,
                "commits",
                RM1_CUT_OFF_TEMPORARILY,
                settings=SEPARATE_NODES,
            ),
            scripted(
                "two-phase commit, the coordinator cut off permanently",
                TWO_PHASE,
                BOTH_WAIT,
                Partition(side=frozenset({"tm"}), since_ms=2),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "Paxos Commit, the leader cut off permanently",
                PAXOS_COMMIT,
                "commits",
                Partition(side=frozenset({"l1"}), since_ms=3),
                settings=SEPARATE_NODES,
            ),
        ),
    ),
    Claim(
        name="2pc-commits-if-unanimous",
        section="2PC: Phase 2",
        says="A transaction commits if all participants vote to; otherwise, it aborts everywhere.",
        source=f"{BERNSTEIN}, section 7.4",
        protocols=(TWO_PHASE,),
        show=lambda: (
            checked("every schedule with a crash", TWO_PHASE, UNANIMITY, "holds"),
            checked("every schedule with a crash", TWO_PHASE, AGREEMENT, "holds"),
            checked("one participant votes to abort", TWO_PHASE, AGREEMENT, "holds", world="veto"),
            checked(
                "a coordinator that does not wait for every vote",
                TWO_PHASE,
                UNANIMITY,
                "violated",
                mutant="commits_without_all_votes",
            ),
        ),
    ),
    Claim(
        name="2pc-aborts-if-a-participant-fails-early",
        section="Handling Failures in 2PC",
        says="If a participant fails before it prepares, it or the coordinator aborts.",
        source=f"{BERNSTEIN}, section 7.4",
        protocols=(TWO_PHASE,),
        show=lambda: (
            scripted(
                "it fails permanently before it prepares",
                TWO_PHASE,
                "aborts",
                crash("rm2", "Prepare", before=True),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "it fails before it prepares, and recovers",
                TWO_PHASE,
                "aborts",
                crash("rm2", "Prepare", before=True, restart_ms=100),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "it fails permanently after it prepares, but before it votes",
                TWO_PHASE,
                "aborts",
                crash("rm2", "Prepare", sent=0),
                settings=TWO_PARTICIPANTS,
            ),
            checked(
                "it prepares although it has aborted",
                TWO_PHASE,
                AGREEMENT,
                "violated",
                mutant="prepares_after_abort",
            ),
            simulated(RANDOM_FAULTS, TWO_PHASE, 200),
        ),
    ),
    Claim(
        name="2pc-blocks",
        section="Handling Failures in 2PC",
        says="If the coordinator fails before it commits, participants wait until it recovers.",
        source=f"{BERNSTEIN}, section 7.4",
        protocols=(TWO_PHASE,),
        example=BANK_EXAMPLE,
        show=lambda: (
            scripted(
                "it fails when all have voted, before it commits",
                TWO_PHASE,
                BOTH_WAIT,
                crash("tm", "Vote", 2, before=True),
                settings=TWO_PARTICIPANTS,
                shown=True,
            ),
            scripted(
                "it fails at that point, and recovers",
                TWO_PHASE,
                "aborts",
                crash("tm", "Vote", 2, before=True, restart_ms=500),
                settings=TWO_PARTICIPANTS,
                shown=True,
            ),
            checked(
                "a coordinator that stops permanently",
                TWO_PHASE,
                NON_BLOCKING,
                "violated",
                world="blocking",
            ),
            checked(
                "a working coordinator",
                TWO_PHASE,
                NON_BLOCKING,
                "holds",
                world="blocking",
                crashes=0,
            ),
            checked(
                "a participant that does not wait",
                TWO_PHASE,
                AGREEMENT,
                "violated",
                mutant="aborts_while_prepared",
            ),
        ),
    ),
    Claim(
        name="2pc-completes-after-recovery",
        section="Handling Failures in 2PC, continued",
        says="A node that fails after the outcome is determined carries it out on recovery.",
        source=f"{BERNSTEIN}, section 7.4",
        protocols=(TWO_PHASE,),
        example=BANK_EXAMPLE,
        show=lambda: (
            scripted(
                "a participant fails before it learns the outcome, and recovers",
                TWO_PHASE,
                "commits",
                crash("rm2", "Commit", before=True, restart_ms=100),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "the coordinator fails once it has committed, before it tells anybody",
                TWO_PHASE,
                BOTH_WAIT,
                crash("tm", "Vote", 2, sent=0),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "the coordinator fails once it has told one participant",
                TWO_PHASE,
                "rm1 has committed, and rm2 waits",
                crash("tm", "Vote", 2, sent=1),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "the coordinator fails at that point, and recovers",
                TWO_PHASE,
                "commits",
                crash("tm", "Vote", 2, sent=1, restart_ms=LATE_MS),
                settings=TWO_PARTICIPANTS,
            ),
            checked("every schedule with a crash", TWO_PHASE, STABILITY, "holds"),
            simulated(RANDOM_FAULTS, TWO_PHASE, 200, settings={"participants": 5}),
        ),
    ),
    Claim(
        name="cooperative-termination-blocks-less",
        section="Handling Failures in 2PC, continued",
        says="A participant that can ask the others waits only while none knows the outcome.",
        source=f"{BERNSTEIN}, section 7.4, the cooperative termination protocol",
        protocols=(COOPERATIVE,),
        show=lambda: (
            scripted(
                "the coordinator fails once it has told one participant",
                COOPERATIVE,
                "commits",
                crash("tm", "commit", sent=1),
                settings=TWO_PARTICIPANTS,
                shown=True,
            ),
            scripted(
                "the coordinator fails, and so does the participant that it has told",
                COOPERATIVE,
                "blocks: rm2 waits",
                crash("tm", "commit", sent=1),
                crash("rm1", "Commit"),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "the coordinator fails when it has all votes",
                COOPERATIVE,
                BOTH_WAIT,
                crash("tm", "Prepared", 2),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "the coordinator fails before all have voted",
                COOPERATIVE,
                "aborts",
                crash("tm", "Prepared"),
                crash("rm2", "Prepare", before=True, restart_ms=100),
                settings=TWO_PARTICIPANTS,
            ),
            checked("every schedule with a crash", COOPERATIVE, NO_NEEDLESS_WAIT, "holds"),
            checked(
                "a coordinator that stops permanently",
                COOPERATIVE,
                NON_BLOCKING,
                "violated",
                world="blocking",
            ),
        ),
    ),
    Claim(
        name="2pc-prepare-message-is-optional",
        section="Notes on 2PC",
        says="Any participant can prepare at any time, without being asked.",
        source=f"{GRAY}, section 3",
        protocols=(GRAY_LAMPORT,),
        show=lambda: (
            checked(
                "all participants prepare unasked", GRAY_LAMPORT, AGREEMENT, "holds", world="tla"
            ),
            checked(
                "all participants prepare unasked", GRAY_LAMPORT, UNANIMITY, "holds", world="tla"
            ),
            scripted(
                "all participants prepare unasked, but one fails",
                GRAY_LAMPORT,
                "aborts",
                crash("rm2", "prepare", before=True),
                settings={"participants": 2, "spontaneous": True},
            ),
            *(_messages_without_prepare(participants) for participants in (2, 3, 5)),
        ),
    ),
    Claim(
        name="presumed-outcomes-make-2pc-cheaper",
        section="Notes on 2PC",
        says="A presumed outcome needs no record or acknowledgement; readers can leave early.",
        source=f"{MOHAN}, sections 3 to 5",
        protocols=(PRESUMED_ABORT, PRESUMED_COMMIT),
        show=lambda: (
            _cost_matches_formula(PRESUMED_ABORT),
            _cost_matches_formula(PRESUMED_COMMIT),
            checked("every schedule with a crash", PRESUMED_ABORT, AGREEMENT, "holds"),
            checked("every schedule with a crash", PRESUMED_COMMIT, AGREEMENT, "holds"),
            checked(
                "forgetting too early",
                PRESUMED_ABORT,
                AGREEMENT,
                "violated",
                mutant="forgets_before_all_acks",
            ),
            checked(
                "the coordinator asks participants before it has recorded them",
                PRESUMED_COMMIT,
                UNANIMITY,
                "violated",
                mutant="skips_collecting_record",
            ),
        ),
    ),
    Claim(
        name="2pc-costs-3n-minus-1-messages",
        section="Notes on 2PC",
        says="Two-phase commit takes 3n messages, or 3n - 1 if a participant begins.",
        source=f"{GRAY}, section 3.1",
        protocols=(TWO_PHASE, GRAY_LAMPORT),
        show=lambda: (_cost_matches_formula(TWO_PHASE), _cost_matches_formula(GRAY_LAMPORT)),
    ),
    Claim(
        name="3pc-does-not-block",
        section="3PC",
        says="With a third phase, a stopped node blocks nobody, provided messages are timely.",
        source="Skeen, Nonblocking Commit Protocols, SIGMOD 1981",
        protocols=(THREE_PHASE,),
        show=lambda: (
            scripted(
                "the coordinator fails when it has all votes",
                THREE_PHASE,
                "aborts",
                crash("tm", "Prepared", 2),
                settings=TWO_PARTICIPANTS,
            ),
            scripted(
                "the coordinator fails after it has sent one PreCommit",
                THREE_PHASE,
                "commits",
                crash("tm", "commit", sent=1),
                settings=TWO_PARTICIPANTS,
                shown=True,
            ),
            scripted(
                "the coordinator fails, and so does the participant that it has told to commit",
                THREE_PHASE,
                "commits",
                crash("tm", "Ack", 2, sent=1),
                crash("rm1", "Commit"),
                settings=TWO_PARTICIPANTS,
            ),
            simulated("nodes that stop at any point, even within a step", THREE_PHASE, 1_000),
            simulated(
                "the same, with five participants", THREE_PHASE, 500, settings={"participants": 5}
            ),
            _cost_matches_formula(THREE_PHASE),
        ),
    ),
    Claim(
        name="replicated-commit-does-not-block",
        section="Paxos vs. 2PC",
        says="A leader that fails blocks two-phase commit, unless a quorum knows what it decided.",
        source=f"{GRAY}, section 4",
        protocols=(TWO_PHASE, REPLICATED_COMMIT),
        example=BANK_EXAMPLE,
        show=lambda: (
            checked(
                "a coordinator that stops permanently",
                TWO_PHASE,
                NON_BLOCKING,
                "violated",
                world="blocking",
            ),
            checked(
                "acceptors vote on its decision",
                REPLICATED_COMMIT,
                AGREEMENT,
                "holds",
                settings={"participants": 1},
            ),
            checked(
                "it announces a decision before a quorum has accepted it",
                REPLICATED_COMMIT,
                AGREEMENT,
                "violated",
                mutant="announces_before_replicating",
            ),
            simulated(RANDOM_FAULTS, REPLICATED_COMMIT, 100),
            _cost_matches_formula(REPLICATED_COMMIT),
        ),
    ),
    Claim(
        name="paxos-commit-does-not-block",
        section="From 2PC to Paxos Commit",
        says="If a leader fails, another one completes the transaction.",
        source=f"{GRAY}, section 4",
        protocols=(PAXOS_COMMIT,),
        show=lambda: (
            *(
                scripted(words, PAXOS_COMMIT, "commits", *faults, settings=SEPARATE_NODES)
                for words, faults in PERMANENT_FAILURES
            ),
            checked("every schedule of two participants", PAXOS_COMMIT, AGREEMENT, "holds"),
            checked("every schedule of two participants", PAXOS_COMMIT, UNANIMITY, "holds"),
            simulated(RANDOM_FAULTS, PAXOS_COMMIT, 200),
            simulated(
                "the same, with the faster variant", PAXOS_COMMIT, 200, settings={"faster": True}
            ),
            _cost_matches_formula(PAXOS_COMMIT),
        ),
    ),
    Claim(
        name="2pc-is-degenerate-paxos-commit",
        section="From 2PC to Paxos Commit",
        says="Two-phase commit is Paxos Commit with a single coordinator, which must be working.",
        source=f"{GRAY}, section 5",
        protocols=(GRAY_LAMPORT, PAXOS_COMMIT),
        show=_single_acceptor_costs,
    ),
    Claim(
        name="paxos-can-support-a-veto",
        section="From 2PC to Paxos Commit",
        says="Paxos gains a veto if commit may be proposed only after a unanimous vote.",
        source=f"The lecture's exercise; {GRAY}, section 4",
        protocols=("paxos", REPLICATED_COMMIT),
        show=lambda: (_without_a_veto(), *_with_a_veto()),
    ),
    Claim(
        name="paxos-commit-can-decide-its-participants",
        section="From 2PC to Paxos Commit",
        says="A coordinator must know who takes part; Paxos Commit can decide that like a vote.",
        source=f"{GRAY}, section 6",
        protocols=(DYNAMIC_COMMIT,),
        show=lambda: (
            checked(
                "every schedule of two nodes that may join", DYNAMIC_COMMIT, UNANIMITY, "holds"
            ),
            checked(
                "every schedule of two nodes that may join", DYNAMIC_COMMIT, AGREEMENT, "holds"
            ),
            checked(
                "nodes can join after the vote on who takes part",
                DYNAMIC_COMMIT,
                UNANIMITY,
                "violated",
                mutant="allows_late_joins",
            ),
            simulated(RANDOM_FAULTS, DYNAMIC_COMMIT, 100),
        ),
    ),
)
