"""Claims on ABCAST: the cost and the use of dynamic uniformity, and its equivalence to
consensus."""

import msgspec

from quorate.kernel import Crash, Note, Trace
from quorate.protocols import find
from quorate.workbench.sim.trace_executor import Execution
from quorate.workbench.studies.cost import size_rows
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, simulated
from quorate.workbench.trace_world import world_of

SEQUENCER = "abcast_by_sequencer"
TOKEN = "abcast_by_token"
TIMESTAMPS = "abcast_by_timestamps"
ABCAST_BY_CONSENSUS = "abcast_by_consensus"
CONSENSUS_BY_ABCAST = "consensus_by_abcast"
ONE_VIEW_CHANGE = {"members": 2, "speakers": 1, "views": 2, "crashing": 1, "crashes": 1}
CHANDRA = "Chandra and Toueg, Unreliable Failure Detectors, JACM 43(2) 1996, section 7"
BIRMAN = "Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 1991"
NODES = 5


def _uniformity_cost(protocol: str, what: str, expected: str) -> Finding:
    """Measure the messages and delays of one multicast, without and with uniformity."""
    found = []
    for uniform in (False, True):
        rows = size_rows(find(protocol), {"nodes": NODES, "uniform": uniform})
        cost = {row.quantity: row.measured for row in rows}
        found.append(f"{cost['messages']} in {cost['delays']}")
    return Finding(
        what=f"{what}: messages in message delays, without uniformity and with it",
        expected=expected,
        found=", ".join(found),
        detail=f"{NODES} members",
        command=f"quorate bench cost {protocol}",
        example=examples.failure_free(protocol, nodes=NODES, uniform=True),
    )


def _forgotten_withdrawal() -> Finding:
    """Show that non-uniform broadcast can lose a withdrawal that a cash machine has paid out.

    The cash machine n1 pays as soon as it delivers its own message. The shortest counterexample has
    no crash, because n2 cannot tell a slow n1 from a crashed one. To match the lecture, a crash of
    n1 is inserted just before n2 excludes n1.
    """
    what = "a machine that pays as soon as a cheap ABCAST allows"
    found = checked(what, SEQUENCER, "uniform agreement", "violated", world="cash")
    if found.trace is None:
        return found

    *payment, exclusion = ((record.node, record.event) for record in found.trace.records)
    execution = Execution(world_of(found.trace.header))
    steps = [execution.happen(*step) for step in (*payment, ("n1", Crash()), exclusion)]
    records = tuple(step.record(number, None) for number, step in enumerate(steps))
    notes = (
        Note(len(payment), "n1 pays out $300 in cash"),
        Note(len(records), "n2 goes on, and has no record of the $300"),
    )

    return msgspec.structs.replace(
        found,
        detail="the message n1.1 stands for a withdrawal of $300",
        trace=Trace(found.trace.header, records, notes),
    )


CLAIMS = (
    Claim(
        name="uniformity-is-costly",
        section="Ken Birman on Paxos",
        says="Dynamic uniformity is costly: without it, ABCAST by token passing is far cheaper.",
        source=BIRMAN,
        protocols=(TOKEN, SEQUENCER, TIMESTAMPS),
        show=lambda: (
            _uniformity_cost(TOKEN, "a token that the sender holds", "4 in 1, 12 in 3"),
            _uniformity_cost(SEQUENCER, "a sequencer", "8 in 2, 23 in 4"),
            _uniformity_cost(TIMESTAMPS, "timestamps", "12 in 3, 24 in 5"),
            checked("all still deliver in one order", TOKEN, "total order", "holds",
                    settings=ONE_VIEW_CHANGE),
        ),
    ),
    Claim(
        name="external-actions-need-uniform-abcast",
        section="Paxos vs. ABCAST",
        says="Issue cash only once no crash can erase the withdrawal: dynamic uniformity.",
        source="Hadzilacos and Toueg, Fault-Tolerant Broadcasts and Related Problems, 1994",
        protocols=(SEQUENCER,),
        show=lambda: (
            _forgotten_withdrawal(),
            checked("a machine that pays when all others know of it", SEQUENCER,
                    "uniform agreement", "holds", world="cash", settings={"uniform": True}),
        ),
    ),
    Claim(
        name="repeated-consensus-gives-abcast",
        section="Paxos vs. ABCAST",
        says="To order messages of many senders, run an instance of consensus for each position.",
        source=CHANDRA,
        protocols=(ABCAST_BY_CONSENSUS,),
        show=lambda: (
            checked("every schedule", ABCAST_BY_CONSENSUS, "uniform total order", "holds"),
            simulated("random crashes, partitions and message loss", ABCAST_BY_CONSENSUS, 30),
        ),
    ),
    Claim(
        name="abcast-is-consensus",
        section="Keith Marzullo on Paxos",
        says="Consensus and dynamically uniform ABCAST are equivalent: each provides the other.",
        source=CHANDRA,
        protocols=(ABCAST_BY_CONSENSUS, CONSENSUS_BY_ABCAST),
        show=lambda: (
            checked("ABCAST from consensus", ABCAST_BY_CONSENSUS, "uniform total order", "holds"),
            checked("consensus from uniform ABCAST", CONSENSUS_BY_ABCAST, "agreement", "holds"),
            checked("consensus from non-uniform ABCAST", CONSENSUS_BY_ABCAST, "agreement",
                    "violated", mutant="uses_non_uniform_broadcast"),
        ),
    ),
    Claim(
        name="paxos-elects-the-primary",
        section="Paxos: Summary",
        says="Paxos often elects the primary of a primary-based system, which then does the work.",
        source="Budhiraja, Marzullo, Schneider and Toueg, The Primary-Backup Approach, 1993",
        protocols=("primary_backup", "views"),
        show=lambda: (
            checked("every schedule in which the primary may crash", "primary_backup",
                    "linearizable counter", "holds"),
            checked("a primary that reads without its backups, and may have been replaced",
                    "primary_backup", "linearizable counter", "violated",
                    mutant="reads_without_backups"),
            checked("members that ignore earlier votes", "views", "view agreement", "violated",
                    mutant="forgets_votes"),
            simulated("random crashes, partitions and message loss", "primary_backup", 40),
        ),
    ),
)  # fmt: skip
