"""Claims on nodes, messages and networks."""

from collections.abc import Mapping

from quorate.kernel import Header, Receive, Trace, World
from quorate.kernel.events import core
from quorate.protocols import build_world, find
from quorate.workbench.sim import Faults, replay, simulate
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.fault_script import Partition, run_scripted
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.sim.topology import FULL
from quorate.workbench.studies.cost import expected
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, crash, scripted, simulated
from quorate.workbench.traces.diagram_model import build_diagram

LYNCH = "Lynch, Distributed Algorithms, 1996"
FLOODING = "flooding_consensus"
PAXOS = "paxos"
MULTI_PAXOS = "multi_paxos"
PBFT = "pbft"
GENERALS = "byzantine_generals"
SIGNED = "signed_generals"
TWO_PHASE = "two_phase_commit"
LINK = "reliable_link"
SNAPSHOT = "chandy_lamport"
DISK_MS = 10
DIAMETERS = {FULL: 1, "star": 2, "hypercube": 3, "ring": 4, "line": 7}
"""The most links between any two of eight nodes."""
RING = {"topology": "ring", "link_buffer": 1}


def _replayed(protocol: str) -> Finding:
    """Replay a run, and check that each step depends only on the state and the event."""
    task = Task(protocol=protocol)
    _, trace = task.traced(0)
    again = replay(task.build(), trace)
    return Finding(
        what=f"{protocol}: steps with another result when repeated",
        expected="none",
        found=again.difference or "none",
        detail=f"{again.steps:,} steps",
        command=f"{task.command(0)} --trace run.json; quorate replay run.json",
        example=examples.recorded(trace, "seed 0"),
    )


def _timed_run(
    protocol: str, settings: Mapping[str, object], **faults: object
) -> tuple[World, Trace]:
    """Simulate a failure-free run in which a message takes 1 ms for each link that it crosses."""
    world = build_world(protocol, settings=settings)
    calm = Faults(unsafe_ms=0, delay_us=(1_000, 1_000)).with_settings(faults)
    header = Header(protocol=protocol, settings=dict(settings), executor="sim")
    trace = simulate(world, seed=0, faults=calm, header=header).trace
    assert trace is not None  # since it has a header
    return world, trace


def _time_with_forced_writes(protocol: str) -> Finding:
    """Time a failure-free run in which a message takes 1 ms and a forced write 10 ms."""
    cost = expected(find(protocol), {})
    world, trace = _timed_run(protocol, find(protocol).failure_free, disk_us=DISK_MS * 1_000)
    steps = zip(trace.records, build_diagram(trace, world.processes).steps, strict=False)
    last_us = max(record.at_us for record, step in steps if step.outputs)
    return Finding(
        what=f"{protocol}: ms until all have decided, if a message takes 1 and a write {DISK_MS}",
        expected=str(cost.delays + DISK_MS * cost.write_delays),
        found=f"{last_us / 1_000:g}",
        detail=f"{cost.delays} message delays, {cost.write_delays} write delays",
        command=f"quorate bench cost {protocol}",
        example=examples.recorded(trace, "this run"),
    )


def _longest_route(topology: str, links: int) -> Finding:
    """Measure how many links a message crosses at most, in a topology of eight nodes."""
    settings = {"nodes": 8, "sends": 1, "acts": 0}
    _, trace = _timed_run("logical_clocks", settings, topology=topology, unsafe_ms=5_000)
    took_us = [
        record.at_us - trace.records[record.cause].at_us
        for record in trace.records
        if isinstance(core(record.event), Receive) and record.cause is not None
    ]
    return Finding(
        what=f"{topology}: the most links that a message crosses among eight nodes",
        expected=str(links),
        found=f"{max(took_us) / 1_000:g}",
        detail=f"{len(took_us)} messages",
        example=examples.recorded(trace, "this run"),
    )


def _decides_after_partition(what: str, until_ms: int, expected: str) -> Finding:
    """Report whether Paxos decides if two of three acceptors are cut off until `until_ms`."""
    split = Partition(side=frozenset({"a1", "a2"}), until_ms=until_ms)
    monitor = run_scripted(build_world(PAXOS), (split,), until_ms=20_000).monitor
    return Finding(
        what=f"most acceptors are cut off {what}: decided after 20 s",
        expected=expected,
        found="no" if monitor.unmet_eventually() else "yes",
        example=examples.with_faults(PAXOS, (split,), until_ms=20_000),
    )


CLAIMS = (
    Claim(
        name="a-node-is-a-state-machine",
        section="Properties of nodes/actors",
        says="Events move a node from state to state; a random choice is an event, too.",
        source=f"{LYNCH}, chapter 8",
        protocols=(PAXOS, "ben_or"),
        show=lambda: (_replayed(PAXOS), _replayed("ben_or")),
    ),
    Claim(
        name="majorities-need-node-identities",
        section="Properties of nodes/actors",
        says="Counting nodes requires telling them apart; some algorithms need no names.",
        source="Angluin, Local and Global Properties in Networks of Processors, STOC 1980",
        protocols=(FLOODING, PAXOS),
        show=lambda: (
            simulated(
                "senders are anonymous, and values are flooded",
                FLOODING,
                100,
                faults={"anonymous": True},
            ),
            simulated(
                "senders are anonymous, and a majority must be counted",
                PAXOS,
                10,
                faults={"anonymous": True},
                breaks="termination",
            ),
        ),
    ),
    Claim(
        name="clocks-drift",
        section="Properties of nodes/actors",
        says="Local clocks drift apart; rounds need a bound on the drift, or a common signal.",
        source=f"{LYNCH}, chapter 25",
        protocols=(SIGNED,),
        show=lambda: (
            simulated("clocks that drift by 2 %", SIGNED, 100, faults={"drift_ppm": 20_000}),
            simulated(
                "clocks that drift by 50 %",
                SIGNED,
                100,
                faults={"drift_ppm": 500_000},
                breaks="agreement",
            ),
            simulated(
                "a common signal that starts the rounds", SIGNED, 100, faults={"strobe_ms": 200}
            ),
        ),
    ),
    Claim(
        name="byzantine-faults-break-paxos",
        section="Node faults and failures",
        says="A protocol that tolerates stopped nodes need not tolerate one that misbehaves.",
        source="Lamport, Shostak and Pease, The Byzantine Generals Problem, TOPLAS 4(3) 1982",
        protocols=(PAXOS, PBFT),
        show=lambda: (
            simulated("Paxos with a silent acceptor", PAXOS, 40, adversaries={"a1": "silent"}),
            simulated(
                "Paxos with an acceptor that tells each node something else",
                PAXOS,
                40,
                adversaries={"a1": "equivocator"},
                breaks="agreement",
            ),
            simulated("PBFT with such a primary", PBFT, 20, adversaries={"r1": "equivocator"}),
        ),
    ),
    Claim(
        name="restarts-keep-only-stable-storage",
        section="Node recovery",
        says="A restarted node has its name and its disk, but not its memory or missed messages.",
        source="Lampson and Sturgis, Crash Recovery in a Distributed Data Storage System, 1979",
        protocols=(TWO_PHASE, PAXOS),
        show=lambda: (
            scripted(
                "a participant is down when it is told to commit, and later asks",
                TWO_PHASE,
                "commits",
                crash("rm2", "Prepare", restart_ms=500),
                settings={"participants": 2},
                shown=True,
            ),
            checked(
                "a disk that does not keep votes",
                PAXOS,
                "agreement",
                "violated",
                mutant="forgets_vote",
            ),
        ),
    ),
    Claim(
        name="writes-are-expensive",
        section="Node recovery",
        says="Forced writes take time, so a design is judged by how many delay other nodes.",
        source="Gray and Lamport, Consensus on Transaction Commit, TODS 2006, section 5",
        protocols=(TWO_PHASE, PAXOS),
        show=lambda: tuple(
            map(
                _time_with_forced_writes,
                (TWO_PHASE, "presumed_commit", "three_phase_commit", "paxos_commit", PAXOS, PBFT),
            )
        ),
    ),
    Claim(
        name="multicast-may-reach-only-some-nodes",
        section="Messages",
        says="A multicast is many single messages: a sender that stops midway reaches only some.",
        source=f"{LYNCH}, section 6.2.1",
        protocols=(FLOODING,),
        show=lambda: (
            checked(
                "nodes send only their own values",
                FLOODING,
                "agreement of correct nodes",
                "violated",
                mutant="does_not_relay",
            ),
            checked(
                "nodes also relay what they receive",
                FLOODING,
                "agreement of correct nodes",
                "holds",
            ),
        ),
    ),
    Claim(
        name="signatures-authenticate-messages",
        section="Messages",
        says="Signatures and MACs show who sent a message, and that nobody has changed it.",
        source="Castro and Liskov, Practical Byzantine Fault Tolerance, TOCS 20(4) 2002, "
        "section 3.2",
        protocols=(SIGNED, PBFT),
        show=lambda: (
            checked(
                "orders signed by the commander",
                SIGNED,
                "obedience",
                "holds",
                settings={"traitors": "p3"},
            ),
            checked(
                "nobody checks who signed",
                SIGNED,
                "obedience",
                "violated",
                mutant="accepts_any_signature",
            ),
            simulated(
                "MACs that are wrong for some receivers", PBFT, 20, adversaries={"r2": "corruptor"}
            ),
        ),
    ),
    Claim(
        name="silence-is-information-under-synchrony",
        section="Distributed System Models",
        says="If delays are bounded, silence is information. If they are not, it means nothing.",
        source=f"{LYNCH}, chapters 2 and 8",
        protocols=(SIGNED, PAXOS),
        show=lambda: (
            simulated("rounds that end by the clock, with bounded delays", SIGNED, 100),
            simulated(
                "the same, with unbounded delays",
                SIGNED,
                100,
                faults={"timing": "asynchronous"},
                breaks="agreement",
            ),
            simulated(
                "Paxos, which does not rely on a bound",
                PAXOS,
                40,
                faults={"timing": "asynchronous"},
            ),
        ),
    ),
    Claim(
        name="reliable-links-need-no-synchrony",
        section="Messaging properties",
        says="Loss, reordering and duplicates can be solved within the asynchronous model.",
        source=f"{LYNCH}, section 22.2; Stenning, A Data Transfer Protocol, 1976",
        protocols=(LINK, SNAPSHOT),
        show=lambda: (
            *(
                checked("links that do all three, in every schedule", LINK, judged, "holds")
                for judged in ("no duplication", "fifo order", "delivery")
            ),
            checked(
                "reused sequence numbers",
                LINK,
                "no duplication",
                "violated",
                mutant="reuses_sequence_numbers",
            ),
            simulated(
                "snapshots, which need FIFO order, over such links",
                SNAPSHOT,
                40,
                faults={"drop": 0.3, "duplicate": 0.3, "delay": 0.3},
            ),
        ),
    ),
    Claim(
        name="nodes-forward-messages",
        section="The network",
        says="The network may be a graph, such as a star or a ring, where nodes forward messages.",
        source="Dally and Towles, Principles and Practices of Interconnection Networks, 2004, "
        "chapter 3",
        protocols=("logical_clocks", MULTI_PAXOS),
        show=lambda: (
            *(_longest_route(topology, links) for topology, links in DIAMETERS.items()),
            simulated("a replicated log on a ring", MULTI_PAXOS, 20, faults={"topology": "ring"}),
        ),
    ),
    Claim(
        name="bounded-links-may-deadlock",
        section="The network",
        says="Bounded links that block can deadlock; links that drop messages cannot.",
        source="Merlin and Schweitzer, Deadlock Avoidance in Store-and-Forward Networks, 1980",
        protocols=(MULTI_PAXOS,),
        show=lambda: (
            simulated(
                "a ring whose links hold one message each; senders wait",
                MULTI_PAXOS,
                20,
                faults=RING | {"link_full": "block"},
                breaks=NO_DEADLOCK,
            ),
            simulated(
                "messages that find no room are dropped, and resent",
                MULTI_PAXOS,
                20,
                faults=RING | {"link_full": "drop"},
            ),
        ),
    ),
    Claim(
        name="temporary-partitions-are-tolerated",
        section="Standard assumptions",
        says="The network may be interrupted for a while: lost messages are resent.",
        source="Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999, section 2",
        protocols=(PAXOS,),
        show=lambda: (
            _decides_after_partition("for 10 s", 10_000, "yes"),
            _decides_after_partition("permanently", 0, "no"),
            simulated(
                "repeated partitions of all shapes", MULTI_PAXOS, 20, faults={"partition_rate": 3}
            ),
        ),
    ),
)
