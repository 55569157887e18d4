"""Claims on consensus in practice, and on failure detectors."""

import math

from quorate.kernel import Header
from quorate.protocols import find
from quorate.protocols.detectors.failure_detector import REST_MS, TRIES
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.studies.detectors.classes import CLASSIFIED, MODELS, NONE, classify
from quorate.workbench.studies.detectors.quality import DETECTORS, NODES, PING_MS, WATCHED_MS, grade
from quorate.workbench.studies.flp.trilemma import BLOCKS
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, gives_up, simulated
from quorate.workbench.traces.cost import measure

CHANDRA = "Chandra and Toueg, Unreliable Failure Detectors, JACM 1996"
DETECTOR = "failure_detector"
HEARTBEAT = "heartbeat"
PHI = "phi_accrual"
SWIM = "swim"
DETECTOR_PROTOCOLS = (DETECTOR, HEARTBEAT, PHI, SWIM)
FLOODING = "flooding_consensus"


def _detector_classes() -> tuple[Finding, ...]:
    """Classify some detectors under delays that are bounded, eventually bounded, or unbounded."""
    detectors = {detector.name: detector for detector in CLASSIFIED}
    models = {model.name: model for model in MODELS}
    expected = (
        ("heartbeat, fixed", "synchronous", "P"),
        ("heartbeat, fixed", "partially synchronous", NONE),
        ("heartbeat, growing", "partially synchronous", "◇P"),
        ("SWIM, growing", "partially synchronous", "◇P"),
        ("heartbeat, growing", "asynchronous", NONE),
    )

    return tuple(
        Finding(
            what=f"{name}, {model}: class",
            expected=reaches,
            found=classify(detectors[name], models[model], seeds=1).reaches,
            detail=models[model].means,
            command="quorate bench detectors",
            example=examples.under(
                Header(
                    protocol=detectors[name].protocol,
                    settings=dict(detectors[name].settings),
                    executor="sim",
                ),
                models[model].faults,
                "this detector with these delays",
            ),
        )
        for name, model, reaches in expected
    )


def _mistake_rate() -> Finding:
    """Compare the ping detector's mistake rate with its formula, if one message in ten is lost.

    The detector makes a mistake whenever all attempts of one probe fail.
    """
    loss = "loss 10 %"
    seeds = 2
    pinging = next(detector for detector in DETECTORS if detector.name == "ping, fixed")
    rows = {row.quantity: row.measured for row in grade(pinging, loss, seeds)}
    rate = rows["mistake rate λ_M"]

    fails = 1 - 0.9**2  # the ping is lost, or the response
    probe_ms = sum(REST_MS) / 2 + fails * PING_MS
    formula = fails**TRIES * 60_000 / probe_ms
    minutes = seeds * NODES * (NODES - 1) * WATCHED_MS / 60_000
    near = abs(rate - formula) < 4 * math.sqrt(formula / minutes)

    return Finding(
        what=f"mistakes per minute, compared with how often {TRIES} tries in a row fail",
        expected="near the formula",
        found="near the formula" if near else "far from it",
        detail=f"{rate:.2f}; formula {formula:.2f}; near means within four standard deviations",
        command="quorate bench detectors",
    )


def _messages_per_node() -> tuple[Finding, ...]:
    """Count the messages per node and round, for heartbeats and for SWIM."""

    def each(protocol: str, nodes: int) -> float:
        return measure(failure_free_diagram(find(protocol), {"nodes": nodes})).messages / nodes

    return tuple(
        Finding(
            what=f"{nodes} nodes: messages per node and round, with heartbeats and with SWIM",
            expected=f"{nodes - 1}, 2",
            found=f"{each(HEARTBEAT, nodes):g}, {each(SWIM, nodes):g}",
            command="quorate bench cost swim",
        )
        for nodes in (3, 6, 9)
    )


CLAIMS = (
    Claim(
        name="randomized-consensus-circumvents-flp",
        section="Fischer-Lynch-Patterson (1985)",
        says="Consensus is still possible: with coin flips, it is reached with probability one.",
        source="Ben-Or, Another Advantage of Free Choice, PODC 1983",
        protocols=("ben_or",),
        show=lambda: (
            checked(
                "every schedule and every coin of two rounds",
                "ben_or",
                "agreement",
                "holds",
                settings={"rounds": 2},
            ),
            simulated("random crashes, partitions and message loss", "ben_or", 200),
        ),
    ),
    Claim(
        name="fault-masking-blocks-until-recovery",
        section="Consensus in Practice II",
        says="A round can wait for all messages, but then it blocks until failed nodes are back.",
        source="Lynch, Distributed Algorithms, 1996, section 6.2.1",
        protocols=(FLOODING,),
        show=lambda: (
            checked(
                "one node crashes and recovers", FLOODING, "agreement", "holds", world="patient"
            ),
            checked(
                "one node crashes and recovers",
                FLOODING,
                "termination of all",
                "holds",
                world="patient",
            ),
            gives_up("one node stays down", FLOODING, "patient", BLOCKS),
            checked(
                "the others continue without it",
                FLOODING,
                "agreement",
                "violated",
                mutant="treats_timeout_as_crash",
            ),
        ),
    ),
    Claim(
        name="flooding-needs-an-accurate-detector",
        section="Consensus in Practice II",
        says="A round can skip failed senders, but misbehaves if the failure detector is wrong.",
        source="Lynch, Distributed Algorithms, 1996, section 6.2.1",
        protocols=(FLOODING,),
        show=lambda: (
            checked("an accurate detector", FLOODING, "agreement", "holds"),
            simulated("timeouts above the bound on message delays", FLOODING, 200),
            checked(
                "timeouts although message delays are unbounded",
                FLOODING,
                "agreement",
                "violated",
                world="mistaken",
            ),
            checked(
                "nodes that wait for a failed one",
                FLOODING,
                "termination of all",
                "violated",
                mutant="waits_for_failed_nodes",
            ),
        ),
    ),
    Claim(
        name="chandra-toueg-tolerates-false-suspicions",
        section="Consensus in Practice II",
        says="A round can end when a message arrives or its sender is suspected, even wrongly.",
        source="Chandra and Toueg, Unreliable Failure Detectors, JACM 1996, section 6.2",
        protocols=("chandra_toueg",),
        show=lambda: (
            checked(
                "every schedule, with suspicions at any time and a crash",
                "chandra_toueg",
                "agreement",
                "holds",
                crashes=1,
            ),
            checked(
                "suspicions counted as acknowledgements",
                "chandra_toueg",
                "agreement",
                "violated",
                mutant="counts_nacks_as_acks",
            ),
            simulated("random crashes, partitions and message loss", "chandra_toueg", 200),
        ),
    ),
    Claim(
        name="pings-and-heartbeats-detect-failures",
        section="Failure Detectors",
        says="A member that has failed is detected by pings and timeouts, beacons or heartbeats.",
        source=f"{CHANDRA}, figure 10; Das et al., SWIM, DSN 2002",
        protocols=DETECTOR_PROTOCOLS,
        show=lambda: (
            simulated("pings", DETECTOR, 20),
            simulated("heartbeats", HEARTBEAT, 20),
            simulated("heartbeats, with timeouts learned from earlier ones", PHI, 10),
            simulated("one ping per node and period, and gossip", SWIM, 10),
        ),
    ),
    Claim(
        name="restarted-nodes-announce-their-recovery",
        section="Failure Detectors",
        says="A member that restarts announces it, so that all know that it had failed.",
        source="The lecture; Aguilera, Chen and Toueg, Failure Detection and Consensus in the "
        "Crash-Recovery Model, 2000, for incarnation numbers",
        protocols=(DETECTOR, HEARTBEAT),
        show=lambda: (
            checked(
                "every schedule with a crash",
                HEARTBEAT,
                "recovery notification",
                "holds",
                world="accurate",
                settings={"nodes": 2, "beats": 1},
                crashes=1,
            ),
            simulated(
                "a node that announces its restart only once",
                HEARTBEAT,
                100,
                mutant="announces_restart_only_once",
                breaks="recovery notification",
            ),
            checked(
                "a node that does not count its restarts on disk",
                HEARTBEAT,
                "a failure is noticed",
                "violated",
                mutant="forgets_incarnation",
            ),
        ),
    ),
    Claim(
        name="detectors-are-accurate-or-live",
        section="Failure Detectors",
        says="In an asynchronous system a detector can be accurate or live, but not both.",
        source=CHANDRA,
        protocols=(DETECTOR,),
        show=lambda: (
            simulated(
                "a detector that waits for proof of a failure",
                DETECTOR,
                100,
                world="accurate",
                breaks="strong completeness",
            ),
            simulated(
                "a detector that trusts its timeout",
                DETECTOR,
                100,
                world="live",
                breaks="strong accuracy",
            ),
            checked(
                "a detector that takes silence for proof",
                DETECTOR,
                "strong accuracy",
                "violated",
                mutant="treats_timeout_as_crash",
            ),
            simulated("a detector whose timeouts grow, once faults have ceased", DETECTOR, 100),
        ),
    ),
    Claim(
        name="bounded-delays-make-timeouts-accurate",
        section="Failure Detectors in Real Systems",
        says="If delays are bounded, timeouts are accurate once they exceed the bound.",
        source=f"{CHANDRA}, section 2",
        protocols=(HEARTBEAT, SWIM),
        show=_detector_classes,
    ),
    Claim(
        name="tuned-timeouts-are-rarely-wrong",
        section="Failure Detectors in Real Systems",
        says="With retries, and tuned to measured latency, timeouts are very likely accurate.",
        source="Hayashibara et al., The φ Accrual Failure Detector, SRDS 2004",
        protocols=(DETECTOR, PHI),
        show=lambda: (
            _mistake_rate(),
            simulated(
                "a detector that does not tune its timeout",
                PHI,
                20,
                mutant="never_samples_intervals",
                breaks="eventual strong accuracy",
            ),
            simulated("a detector that does", PHI, 20, settings={"first_ms": 20}),
        ),
    ),
    Claim(
        name="fencing-stops-expired-lease-holders",
        section="Failure Detectors in Real Systems",
        says="A lock holder that turns out to be alive has lost its lease, and is fenced off.",
        source="Gray and Cheriton, Leases, SOSP 1989; Burrows, Chubby, OSDI 2006, section 2.4",
        protocols=("lease",),
        show=lambda: (
            checked(
                "clocks that drift within the assumed bound", "lease", "no two holders", "holds"
            ),
            checked(
                "clocks that drift beyond the assumed bound",
                "lease",
                "no two holders",
                "violated",
                settings={"drift_ppm": 240_000},
            ),
            checked(
                "a holder that pauses between checking its clock and acting",
                "lease",
                "no two holders",
                "violated",
                settings={"looks": False},
            ),
            checked(
                "the same, but the resource checks tokens",
                "lease",
                "no stale write",
                "holds",
                settings={"looks": False},
            ),
            checked(
                "a resource that does not check tokens",
                "lease",
                "no stale write",
                "violated",
                mutant="without_fencing",
            ),
            simulated("random crashes, pauses and partitions, then calm", "lease", 50),
        ),
    ),
    Claim(
        name="all-to-all-pings-scale-badly",
        section="Failure Detectors in Real Systems",
        says="All-to-all pings scale badly, and cannot tell a partition from a failure.",
        source="Das, Gupta and Motivala, SWIM, DSN 2002, section 3",
        protocols=(HEARTBEAT, SWIM),
        show=lambda: (
            *_messages_per_node(),
            checked(
                "two nodes that a partition separates",
                HEARTBEAT,
                "strong accuracy",
                "violated",
                world="live",
                settings={"nodes": 2, "beats": 1},
            ),
        ),
    ),
)
