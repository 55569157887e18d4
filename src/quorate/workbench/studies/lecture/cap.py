"""Claims on CAP: three kinds of store, and what each does in a partition."""

import functools

from quorate.kernel import Network
from quorate.properties.linearizable import Returned
from quorate.protocols import build_world
from quorate.workbench.sim.fault_script import Partition, run_scripted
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
from quorate.workbench.studies.lecture.evidence import checked, crash, simulated

EXAMPLES_SECTION = "CAP Examples"
CA_SECTION = "CAP: CA"
PAXOS = "multi_paxos"
BAYOU = "bayou"
CODA = "read_one_write_all"
RUNS = 3
GILBERT = (
    "Gilbert and Lynch, Brewer's Conjecture and the Feasibility of Consistent, Available, "
    "Partition-Tolerant Web Services, SIGACT News 33(2) 2002"
)
TERRY = "Terry et al., Managing Update Conflicts in Bayou, SOSP 1995"
SATYANARAYANAN = "Satyanarayanan et al., Coda, IEEE Trans. Computers 39(4) 1990"
REORDERED = "merged, in another order than clients saw"
LOST = "in conflict, and some are lost"
PLAN = Plan()
NO_PARTITION = Plan(cut=15, mend=15)
MINORITY = Partition(side=frozenset({"s3", "c3"}))
MINORITY_CAPTION = "a smaller workload, in which s3 and its client c3 are cut off"
FREQUENT_PARTITIONS = {"partition_rate": 2, "partition_ms": (1_000, 10_000)}


@functools.cache
def _result_of(kind: str, plan: Plan) -> StoreResult:
    store = next(store for store in STORES if store.kind == kind)
    return summed_up(store, [simulate_store(store, plan, seed) for seed in range(RUNS)])


def _minority_availability(kind: str, expected: str) -> Finding:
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


def _linearizability(kind: str, expected: str, what: str, plan: Plan = PLAN) -> Finding:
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
    stop = [crash(name, "start") for name in ("s2", "s3")]
    responses = run_scripted(world, stop, until_ms=10_000).monitor.global_state().outputs(Returned)
    return Finding(
        what=f"one replica of three is up, and a write needs {votes}: the write",
        expected=expected,
        found="is served" if responses else "is denied",
    )


CLAIMS = (
    Claim(
        name="partitions-cost-consistency-or-availability",
        section="Final Thoughts: CAP",
        says="A partitioned store either rejects some clients or is inconsistent.",
        source=GILBERT,
        protocols=(PAXOS, BAYOU, CODA),
        show=lambda: (
            _minority_availability("CP", "0%"),
            _linearizability("CP", "holds", "partitioned and healed"),
            _minority_availability("AP", "100%"),
            _linearizability("AP", "violated", "never partitioned", NO_PARTITION),
            _after_healing("AP", REORDERED),
            _minority_availability("CA", "100%"),
            _linearizability("CA", "holds", "never partitioned", NO_PARTITION),
            _after_healing("CA", LOST),
        ),
    ),
    Claim(
        name="paxos-is-consistent-and-may-reject",
        section=EXAMPLES_SECTION,
        says="Paxos is consistent even in a partition, but denies service without a quorum.",
        source="Lamport, Paxos Made Simple, 2001",
        protocols=(PAXOS,),
        show=lambda: (
            simulated("partitions that come and go", PAXOS, 30, faults=FREQUENT_PARTITIONS),
            _minority_availability("CP", "0%"),
        ),
    ),
    Claim(
        name="bayou-stays-available",
        section=EXAMPLES_SECTION,
        says="Any reachable replica is enough, but it may be behind even without a partition.",
        source=TERRY,
        protocols=(BAYOU,),
        show=lambda: (
            _minority_availability("AP", "100%"),
            _linearizability("AP", "violated", "never partitioned", NO_PARTITION),
        ),
    ),
    Claim(
        name="bayou-is-eventually-consistent",
        section=EXAMPLES_SECTION,
        says="After partitions, all replicas hold the same writes, in the primary's order.",
        source="Petersen et al., Flexible Update Propagation for Weakly Consistent Replication, "
        "SOSP 1997",
        protocols=(BAYOU,),
        show=lambda: (
            simulated("partitions that come and go", BAYOU, 50, faults=FREQUENT_PARTITIONS),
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
        name="bayou-gives-session-guarantees",
        section=EXAMPLES_SECTION,
        says="A client that switches replicas can still see all that it wrote or read before.",
        source="Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994",
        protocols=(BAYOU,),
        show=lambda: (
            simulated("all four guarantees", BAYOU, 20, faults=FREQUENT_PARTITIONS),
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
        name="bayou-merges-conflicts",
        section=EXAMPLES_SECTION,
        says="If both sides of a partition book the same hour, the later booking is moved.",
        source=f"{TERRY}, section 3",
        protocols=(BAYOU,),
        show=lambda: (
            simulated(
                "bookings with a merge procedure",
                BAYOU,
                50,
                world="rooms",
                faults=FREQUENT_PARTITIONS,
            ),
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
        name="partitions-cause-split-brain",
        section=CA_SECTION,
        says="Read-one-write-all-available acts like a single copy, until a partition splits it.",
        source=SATYANARAYANAN,
        protocols=(CODA,),
        show=lambda: (
            checked("only failed replicas are silent", CODA, "atomic", "holds"),
            checked("messages may be lost", CODA, "atomic", "violated", network=Network.SET),
            _linearizability("CA", "holds", "never partitioned", NO_PARTITION),
            _linearizability("CA", "violated", "partitioned and healed"),
        ),
    ),
    Claim(
        name="quorums-prevent-split-brain",
        section=CA_SECTION,
        says="Quorum voting prevents a split brain, but denies service without a quorum.",
        source="Gifford, Weighted Voting for Replicated Data, SOSP 1979",
        protocols=(CODA,),
        show=lambda: (
            simulated("any faults", CODA, 50, settings={"votes": 2}),
            _linearizability("CA, voting", "holds", "partitioned and healed"),
            _minority_availability("CA, voting", "0%"),
            _write_with_one_replica(1, "is served"),
            _write_with_one_replica(2, "is denied"),
        ),
    ),
)
