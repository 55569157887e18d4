"""Claims on CAP: three kinds of store, and what each does in a partition."""

from __future__ import annotations

import functools

from quorate.kernel import Network
from quorate.properties.linearizable import Returned
from quorate.protocols import build_world
from quorate.workbench.sim.fault_script import Crash, Moment, Partition, run_scripted
from quorate.workbench.studies.cap.experiment import (
    DURING,
    Plan,
    StoreResult,
    simulate_store,
    summed_up,
)
from quorate.workbench.studies.cap.stores import STORES
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, simulated

EXAMPLES = "CAP Examples"
CA = "CAP: CA"
PAXOS = "multi_paxos"
BAYOU = "bayou"
CODA = "read_one_write_all"
RUNS = 3
GILBERT = (
    "Gilbert and Lynch, Brewer's Conjecture and the Feasibility of Consistent, Available, "
    "Partition-Tolerant Web Services, SIGACT News 33(2) 2002"
)
TERRY = "Terry et al., Managing Update Conflicts in Bayou, SOSP 1995"
SATYA = "Satyanarayanan et al., Coda, IEEE Trans. Computers 39(4) 1990"
REORDERED = "merged, in another order than clients saw"
LOST = "in conflict, and some are lost"
PLAN = Plan()
UNCUT = Plan(cut=15, mend=15)
MINORITY = Partition(side=frozenset({"s3", "c3"}))
MINORITY_CAPTION = "a smaller workload, in which s3 and its client c3 are cut off"
CUT_OFF = {"partition_rate": 2, "partition_ms": (1_000, 10_000)}


@functools.cache
def _result_of(kind: str, plan: Plan) -> StoreResult:
    store = next(store for store in STORES if store.kind == kind)
    return summed_up(store, [simulate_store(store, plan, seed) for seed in range(RUNS)])


def _minority(kind: str, expected: str) -> Finding:
    """Measure the share of calls that are served on the smaller side of a partition."""
    return Finding(
        what=f"{kind}: calls served on the minority side during a partition",
        expected=expected,
        found=f"{_result_of(kind, PLAN).served['minority'][DURING]:.0%}",
        command=f"quorate lecture cap --runs {RUNS}",
        example=examples.with_faults(BAYOU, (MINORITY,), caption=MINORITY_CAPTION)
        if kind == "AP"
        else None,
    )


def _consistent(kind: str, expected: str, what: str, plan: Plan = PLAN) -> Finding:
    """Check whether the store behaves like a single copy to its clients."""
    row = _result_of(kind, plan)
    return Finding(
        what=f"{kind}, {what}: linearizable",
        expected=expected,
        found="holds" if row.holds["linearizable"] == RUNS else "violated",
        detail=f"{RUNS} runs",
        command=f"quorate lecture cap --runs {RUNS}" if plan == PLAN else "",
    )


def _after_healing(kind: str, expected: str) -> Finding:
    """Report what becomes of the writes that both sides of a partition have acknowledged."""
    row = _result_of(kind, PLAN)
    return Finding(
        what=f"{kind}, partitioned and healed: the writes of both sides",
        expected=expected,
        found=LOST if row.lost else REORDERED if row.moved else "unchanged",
        detail=f"{row.moved} moved, {row.lost} lost; linearizable in "
        f"{row.holds['linearizable']} of {RUNS} runs",
        command=f"quorate lecture cap --runs {RUNS}",
    )


def _write_with_one_replica(votes: int, expected: str) -> Finding:
    """Stop two of three replicas, and report whether a write is still served."""
    world = build_world(CODA, settings={"tasks": "w", "votes": votes})
    stop = [Crash(at=Moment(node=name, event="start")) for name in ("s2", "s3")]
    responses = run_scripted(world, stop, until_ms=10_000).monitor.global_state().outputs(Returned)
    return Finding(
        what=f"one replica of three is up, and a write needs {votes}: the write",
        expected=expected,
        found="is served" if responses else "is denied",
    )


CLAIMS = (
    Claim(
        name="choose-two",
        section="Final Thoughts: CAP",
        says="A partitioned store either rejects some clients or is inconsistent.",
        source=GILBERT,
        protocols=(PAXOS, BAYOU, CODA),
        show=lambda: (
            _minority("CP", "0%"),
            _consistent("CP", "holds", "partitioned and healed"),
            _minority("AP", "100%"),
            _consistent("AP", "violated", "never partitioned", UNCUT),
            _after_healing("AP", REORDERED),
            _minority("CA", "100%"),
            _consistent("CA", "holds", "never partitioned", UNCUT),
            _after_healing("CA", LOST),
        ),
    ),
    Claim(
        name="paxos-is-consistent-and-may-reject",
        section=EXAMPLES,
        says="Paxos is consistent even in a partition, but denies service without a quorum.",
        source="Lamport, Paxos Made Simple, 2001",
        protocols=(PAXOS,),
        show=lambda: (
            simulated("partitions that come and go", PAXOS, 30, faults=CUT_OFF),
            _minority("CP", "0%"),
        ),
    ),
    Claim(
        name="bayou-serves-everybody",
        section=EXAMPLES,
        says="Any reachable replica is enough, but it may be behind even without a partition.",
        source=TERRY,
        protocols=(BAYOU,),
        show=lambda: (
            _minority("AP", "100%"),
            _consistent("AP", "violated", "never partitioned", UNCUT),
        ),
    ),
    Claim(
        name="bayou-agrees-in-the-end",
        section=EXAMPLES,
        says="After partitions, all replicas hold the same writes, in the primary's order.",
        source="Petersen et al., Flexible Update Propagation for Weakly Consistent Replication, "
        "SOSP 1997",
        protocols=(BAYOU,),
        show=lambda: (
            simulated("partitions that come and go", BAYOU, 50, faults=CUT_OFF),
            checked("every schedule", BAYOU, "one commit order", "holds"),
            checked(
                "other replicas than the primary commit",
                BAYOU,
                "one commit order",
                "violated",
                mutant="everyone_commits",
            ),
        ),
    ),
    Claim(
        name="a-session-keeps-what-it-saw",
        section=EXAMPLES,
        says="A client that switches replicas can still see all that it wrote or read before.",
        source="Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994",
        protocols=(BAYOU,),
        show=lambda: (
            simulated("all four guarantees", BAYOU, 20, faults=CUT_OFF),
            *(
                checked(f"a replica that {does}", BAYOU, guarantee, "violated", mutant=mutant)
                for does, guarantee, mutant in (
                    (
                        "is behind but still responds",
                        "read your writes",
                        "serves_reads_while_behind_session",
                    ),
                    (
                        "is behind but still accepts writes",
                        "monotonic writes",
                        "accepts_writes_while_behind_session",
                    ),
                )
            ),
        ),
    ),
    Claim(
        name="a-room-for-everybody",
        section=EXAMPLES,
        says="If both sides of a partition book the same hour, the later booking is moved.",
        source=f"{TERRY}, section 3",
        protocols=(BAYOU,),
        show=lambda: (
            simulated("bookings with a merge procedure", BAYOU, 50, world="rooms", faults=CUT_OFF),
            simulated(
                "bookings without one",
                BAYOU,
                50,
                world="rooms",
                settings={"merge": False},
                breaks="every booking has one place",
            ),
        ),
    ),
    Claim(
        name="a-split-brain",
        section=CA,
        says="Read-one-write-all-available acts like a single copy, until a partition splits it.",
        source=SATYA,
        protocols=(CODA,),
        show=lambda: (
            checked("only failed replicas are silent", CODA, "atomic", "holds"),
            checked("messages may be lost", CODA, "atomic", "violated", network=Network.SET),
            _consistent("CA", "holds", "never partitioned", UNCUT),
            _consistent("CA", "violated", "partitioned and healed"),
        ),
    ),
    Claim(
        name="a-vote-makes-it-cp",
        section=CA,
        says="Quorum voting prevents a split brain, but denies service without a quorum.",
        source="Gifford, Weighted Voting for Replicated Data, SOSP 1979",
        protocols=(CODA,),
        show=lambda: (
            simulated("any faults", CODA, 50, settings={"votes": 2}),
            _consistent("CA, voting", "holds", "partitioned and healed"),
            _minority("CA, voting", "0%"),
            _write_with_one_replica(1, "is served"),
            _write_with_one_replica(2, "is denied"),
        ),
    ),
)
