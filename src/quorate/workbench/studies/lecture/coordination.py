"""Claims on coordination other than consensus and groups."""

from itertools import combinations

from quorate.kernel import QuorumSystem
from quorate.protocols import build_world, find
from quorate.protocols.replication.quorum_register import Client
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, simulated
from quorate.workbench.traces.cost import measure

SECTION = "Coordination"
CLOCKS = "logical_clocks"
MUTEX = "ricart_agrawala"
SNAPSHOT = "chandy_lamport"
REGISTER = "quorum_register"
BAYOU = "bayou"
GIFFORD = "Gifford, Weighted Voting for Replicated Data, SOSP 1979"
DOWN_PROBABILITY = 0.01
GIFFORD_EXAMPLES = (
    ("100", 1, 1, "1 %, 1 %"),
    ("211", 2, 3, "0.02 %, 1 %"),
    ("111", 1, 3, "0.0001 %, 3 %"),
)
"""Gifford's table: the votes, how many a read and a write need, and how often they lack them."""


def unavailability(quorum: QuorumSystem, down: float = DOWN_PROBABILITY) -> float:
    """Return the probability, in percent, that no quorum is available.

    Each node is down independently, with probability `down`.
    """
    return 100 * sum(
        down ** (len(quorum.nodes) - size) * (1 - down) ** size
        for size in range(len(quorum.nodes) + 1)
        for up in combinations(quorum.nodes, size)
        if not quorum.won(frozenset(up))
    )


def _weighted_voting_examples() -> tuple[Finding, ...]:
    findings = []
    for votes, reading, writing, expected in GIFFORD_EXAMPLES:
        settings = {"votes": votes, "reading": reading, "writing": writing}
        client = build_world(REGISTER, "weighted", settings).processes[0]
        assert isinstance(client, Client)
        findings.append(
            Finding(
                what=f"votes {', '.join(votes)}, {reading} to read and {writing} to write: how "
                "often a read must wait, and a write",
                expected=expected,
                found=f"{unavailability(client.reading):.1g} %, "
                f"{unavailability(client.writing):.1g} %",
                detail=f"each replica is down {DOWN_PROBABILITY:.0%} of the time",
            )
        )
    return tuple(findings)


def _messages_per_entry() -> Finding:
    sizes = range(2, 7)
    found = [measure(failure_free_diagram(find(MUTEX), {"nodes": n})).messages for n in sizes]
    return Finding(
        what=f"messages for one of {sizes[0]} to {sizes[-1]} nodes to enter",
        expected=", ".join(str(2 * (n - 1)) for n in sizes),
        found=", ".join(map(str, found)),
        command=f"quorate bench cost {MUTEX}",
    )


CLAIMS = (
    Claim(
        name="quorums-give-data-consistency",
        section=SECTION,
        says="Replicas that are read and written by quorums behave like a single copy.",
        source="Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, "
        "JACM 42(1) 1995",
        protocols=(REGISTER,),
        show=lambda: (
            checked(
                "a write and a read, in every schedule",
                REGISTER,
                "atomic",
                "holds",
                settings={"replicas": 2},
            ),
            checked(
                "a read that does not update replicas",
                REGISTER,
                "atomic",
                "violated",
                mutant="reads_skip_write_back",
            ),
            simulated("random crashes, partitions and message loss", REGISTER, 30),
        ),
    ),
    Claim(
        name="updates-propagate-to-all-replicas",
        section=SECTION,
        says="A write accepted by one replica reaches all: any replica can pass it on.",
        source="Petersen et al., Flexible Update Propagation for Weakly Consistent Replication, "
        "SOSP 1997",
        protocols=(BAYOU,),
        show=lambda: (
            checked("every schedule of two writes", BAYOU, "eventual consistency", "holds"),
            checked(
                "a replica that does not ask for missing writes",
                BAYOU,
                "eventual consistency",
                "violated",
                mutant="skips_anti_entropy",
            ),
            simulated(
                "replicas that are cut off repeatedly",
                BAYOU,
                20,
                faults={"partition_rate": 2, "partition_ms": (1_000, 10_000)},
            ),
        ),
    ),
    Claim(
        name="permissions-give-mutual-exclusion",
        section=SECTION,
        says="Nodes enter one at a time, earliest first, with permission from all others.",
        source="Ricart and Agrawala, An Optimal Algorithm for Mutual Exclusion in Computer "
        "Networks, CACM 24(1) 1981",
        protocols=(MUTEX,),
        show=lambda: (
            checked("every schedule", MUTEX, "mutual exclusion", "holds"),
            checked("every schedule", MUTEX, "starvation freedom", "holds"),
            checked(
                "permission from one other node is enough",
                MUTEX,
                "mutual exclusion",
                "violated",
                mutant="enters_after_one_reply",
            ),
            _messages_per_entry(),
        ),
    ),
    Claim(
        name="snapshots-are-consistent-global-states",
        section=SECTION,
        says="Nodes can record a consistent global state without stopping.",
        source="Chandy and Lamport, Distributed Snapshots, TOCS 3(1) 1985",
        protocols=(SNAPSHOT,),
        show=lambda: (
            checked("money keeps moving during the snapshot", SNAPSHOT, "consistent cut", "holds"),
            checked(
                "money keeps moving during the snapshot", SNAPSHOT, "conservation of money", "holds"
            ),
            checked(
                "money in transit is not recorded",
                SNAPSHOT,
                "conservation of money",
                "violated",
                mutant="records_no_channel",
            ),
            checked(
                "links that reorder",
                SNAPSHOT,
                "consistent cut",
                "violated",
                mutant="channels_reorder",
            ),
        ),
    ),
    Claim(
        name="logical-clocks-order-events",
        section=SECTION,
        says="Simple counters can order events: a cause has an earlier time than its effect.",
        source="Lamport, Time, Clocks, and the Ordering of Events, CACM 21(7) 1978; Mattern, "
        "Virtual Time and Global States, 1989",
        protocols=(CLOCKS,),
        show=lambda: (
            checked(
                "a cause has an earlier time than its effect", CLOCKS, "clock condition", "holds"
            ),
            checked(
                "an event that is no cause may have one, too",
                CLOCKS,
                "concurrent steps are ordered",
                "holds",
            ),
            checked("vector timestamps tell the two apart", CLOCKS, "exact vectors", "holds"),
            checked(
                "a clock that ignores received timestamps",
                CLOCKS,
                "clock condition",
                "violated",
                mutant="ignores_timestamps",
            ),
        ),
    ),
    Claim(
        name="quorum-votes-may-be-weighted",
        section=SECTION,
        says="Votes may be weighted, so that either reads or writes need few replicas.",
        source=GIFFORD,
        protocols=(REGISTER,),
        show=lambda: (
            *_weighted_voting_examples(),
            checked(
                "votes 2, 1; 2 to read and 2 to write",
                REGISTER,
                "atomic",
                "holds",
                world="weighted",
                settings={
                    "votes": "21",
                    "reading": 2,
                    "writing": 2,
                    "writers": 1,
                    "readers": 1,
                    "writes": 1,
                    "reads": 1,
                },
            ),
            checked(
                "read and write quorums that need not intersect",
                REGISTER,
                "atomic",
                "violated",
                mutant="weighted_quorums_do_not_intersect",
            ),
        ),
    ),
)
