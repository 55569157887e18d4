"""Claims on the impossibility of consensus in an asynchronous system."""

from quorate.kernel import Header, Output
from quorate.properties.delivery import Delivered
from quorate.protocols import build_world
from quorate.workbench.sim.fault_script import Partition, run_scripted
from quorate.workbench.studies.flp.adversary import stall
from quorate.workbench.studies.flp.trilemma import BLOCKS, DISAGREES, NEVER, flp, still_possible
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import crash, gives_up, simulated

FISCHER = "Fischer, Lynch and Paterson, Impossibility of Distributed Consensus, JACM 1985"
FLOODING = "flooding_consensus"
ABCAST = "abcast_by_consensus"
HEARTBEAT = "heartbeat"
FREQUENT_PARTITIONS = {"partition_rate": 2, "partition_ms": (1_000, 10_000)}


def _bivalent(waits: int, expected: str) -> Finding:
    """Report which of the initial votes 000, 001, 011 and 111 are bivalent under naive voting."""
    worlds = {
        votes: build_world(FLOODING, "patient", {"votes": votes, "waits": waits, "crashes": 0})
        for votes in ("000", "001", "011", "111")
    }
    return Finding(
        what=f"votes with which three nodes, each waiting for {waits}, can decide either way",
        expected=expected,
        found=", ".join(flp(worlds).bivalent) or "none",
        detail=f"of {', '.join(worlds)}",
        command=f"quorate flp {FLOODING} --world patient --set waits={waits} "
        f"--inputs votes={','.join(worlds)}",
    )


def _stalled(what: str, protocol: str, world: str, stages: int) -> Finding:
    """Report whether the FLP adversary can keep a protocol from deciding for `stages` stages."""
    header = Header(protocol=protocol, world=world, executor="check")
    run = stall(build_world(protocol, world), stages, header=header)
    turns = min(count for count in run.turns.values() if count)
    return Finding(
        what=f"{what}: no node fails or starves, but an adversary orders the events",
        expected=f"still undecided after {stages} stages of the proof",
        found=f"still undecided after {run.stages} stages of the proof",
        detail=f"no message is lost, and each node that has work gets at least {turns} turns; "
        f"{still_possible(run.possible)}",
        command=f"quorate flp {protocol} --world {world} --stages {stages}",
        trace=run.trace,
    )


def _first_delivery(output: Output) -> str | None:
    """Return the delivered message if `output` is a member's first delivery, and otherwise None."""
    return output.message if isinstance(output, Delivered) and output.number == 1 else None


def _stalled_multicast() -> Finding:
    """Show that the FLP adversary can keep ordered multicast from delivering any message."""
    world = build_world(ABCAST, settings={"messages": 1, "senders": 2})
    run = stall(world, 30, decision=_first_delivery)
    return Finding(
        what="ordered multicast: no node fails or starves, but an adversary orders the events",
        expected="nothing is delivered in 30 stages of the proof",
        found=f"nothing is delivered in {run.stages} stages of the proof",
        detail=f"no message is lost; as the first delivery, {still_possible(run.possible)}",
    )


def _partition_resembles_crashes() -> Finding:
    """Show that a node takes the same steps whether its peers have crashed or are unreachable."""
    world = build_world(HEARTBEAT, settings={"nodes": 3})
    down = [crash(name, "start", sent=0) for name in ("n2", "n3")]
    cut = Partition(side=frozenset({"n1"}))
    failed, apart = (
        [
            (record.at_us, record.event, record.digest)
            for record in run_scripted(world, faults, until_ms=10_000).trace.records
            if record.node == "n1"
        ]
        for faults in (down, (cut,))
    )

    return Finding(
        what="what a node sees if the others have failed, and if it is cut off from them",
        expected="the same",
        found="the same" if failed == apart else "something else",
        detail=f"{len(failed)} steps in 10 s",
        example=examples.with_faults(
            HEARTBEAT, (cut,), {"nodes": 3}, 10_000, "the run in which n1 is cut off"
        ),
    )


CLAIMS = (
    Claim(
        name="flp-some-initial-state-is-bivalent",
        section="Fischer-Lynch-Patterson (1985)",
        says="If no single node is indispensable, some initial state leaves the decision open.",
        source=f"{FISCHER}, lemma 2",
        protocols=(FLOODING,),
        show=lambda: (
            _bivalent(2, "011"),
            gives_up("the price of waiting for two votes", FLOODING, "patient", DISAGREES, waits=2),
            _bivalent(3, "none"),
            gives_up("the price of waiting for three votes", FLOODING, "patient", BLOCKS, waits=3),
        ),
    ),
    Claim(
        name="flp-rules-out-guaranteed-consensus",
        section="Fischer-Lynch-Patterson (1985)",
        says="No deterministic asynchronous protocol is safe, tolerates a stopped node and always "
        "decides.",
        source=FISCHER,
        protocols=("two_phase_commit", "paxos"),
        show=lambda: (
            gives_up("two-phase commit", "two_phase_commit", "small", BLOCKS),
            gives_up("Paxos with two competing leaders", "paxos", "duel", NEVER),
        ),
    ),
    Claim(
        name="flp-delays-can-prevent-a-decision",
        section="Fischer-Lynch-Patterson (1985)",
        says="A slow process can rise from the dead at exactly the wrong time, again and again.",
        source=f"{FISCHER}, lemma 3",
        protocols=("paxos", "chandra_toueg"),
        show=lambda: (
            _stalled("Paxos with two competing leaders", "paxos", "duel", 30),
            _stalled("Chandra-Toueg", "chandra_toueg", "main", 90),
        ),
    ),
    Claim(
        name="flp-extends-to-multicast-and-commit",
        section="Consensus in Practice I",
        says="FLP extends to ordered multicast, commit and replication: none can be guaranteed.",
        source=f"{FISCHER}; Chandra and Toueg, Unreliable Failure Detectors, JACM 1996, section 7",
        protocols=(ABCAST, "two_phase_commit"),
        show=lambda: (
            _stalled_multicast(),
            gives_up("commit", "two_phase_commit", "small", BLOCKS),
        ),
    ),
    Claim(
        name="partitions-look-like-crashes",
        section="A network partition",
        says="A node that is cut off sees the same as if all others had failed.",
        source="The lecture; Gilbert and Lynch, Brewer’s Conjecture, SIGACT News 2002",
        protocols=(HEARTBEAT, "multi_paxos"),
        show=lambda: (
            _partition_resembles_crashes(),
            simulated(
                "a log that only a majority can extend",
                "multi_paxos",
                20,
                faults=FREQUENT_PARTITIONS,
            ),
        ),
    ),
)
