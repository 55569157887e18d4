"""Claims on services that tolerate traitors in practice."""

from collections import Counter

import msgspec

from quorate.kernel import Byzantine, Network, NodeId, Threshold, World
from quorate.properties.replication import Accepted, Committed
from quorate.protocols import build_world, find
from quorate.protocols.byzantine.pbft.client import Client
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.workbench.modelcheck import check
from quorate.workbench.sim.failure_free import failure_free_diagram, failure_free_run
from quorate.workbench.sim.fault_script import (
    Delivery,
    Fault,
    GrowingDelay,
    run_scripted,
)
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, crash, simulated
from quorate.workbench.traces.cost import measure

PBFT = "pbft"
SIGNED = "signed_generals"
AGREEMENT = "replica agreement"
CASTRO = "Castro and Liskov, Practical Byzantine Fault Tolerance, TOCS 20(4) 2002"
PHASE_MESSAGES = {"Request": 1, "PrePrepare": 3, "Prepare": 9, "Commit": 12, "Reply": 4}
"""The number of messages in each step, with a client and four replicas."""


def _messages_per_phase() -> Finding:
    """Count the messages in each phase of one request to four replicas."""
    diagram = failure_free_diagram(find(PBFT))
    counts = Counter(type(message.msg).__name__ for message in diagram.messages)
    _, trace = failure_free_run(find(PBFT))
    return Finding(
        what="one request, four replicas: messages of each step",
        expected=_listed(PHASE_MESSAGES),
        found=_listed({name: counts[name] for name in PHASE_MESSAGES}),
        detail=f"{counts.total()} in all",
        trace=trace,
    )


def _listed(counts: dict[str, int]) -> str:
    return ", ".join(f"{name} {count}" for name, count in counts.items())


def _message_counts() -> Finding:
    sizes = (4, 7, 10, 13)
    found = [measure(failure_free_diagram(find(PBFT), {"nodes": n})).messages for n in sizes]
    return Finding(
        what=f"messages for a request among {', '.join(map(str, sizes))} replicas",
        expected=", ".join(str(2 * n**2 - n + 1) for n in sizes),
        found=", ".join(map(str, found)),
        detail="2n² - n + 1",
        command=f"quorate bench cost {PBFT}",
    )


def _primary_replacement() -> Finding:
    """Stop the primary when a request arrives, and report the view that commits the request."""
    world = build_world(PBFT, settings={"clients": 1, "operations": 1})
    down = crash("r1", "Request", before=True)
    state = run_scripted(world, (down,), until_ms=5_000).monitor.global_state()
    views = {output.view for _, output in state.outputs(Committed)}
    return Finding(
        what="the primary stops: the view in which the request is committed",
        expected="1, and the client has its result",
        found=", ".join(map(str, sorted(views)))
        + (", and the client has its result" if state.outputs(Accepted) else ""),
        detail="views begin at 0",
    )


def _requests_served(what: str, delay: Fault, expected: int) -> Finding:
    """Count how many of six requests are served within a minute if messages are delayed."""
    settings = {"clients": 1, "operations": 6}
    world = build_world(PBFT, settings=settings)
    state = run_scripted(world, (delay,), until_ms=60_000).monitor.global_state()
    return Finding(
        what=f"{what}: requests served within a minute, of 6",
        expected=str(expected),
        found=str(len(state.outputs(Accepted))),
        example=examples.with_faults(PBFT, (delay,), settings, 60_000),
    )


class _AtLeast(Byzantine, frozen=True, tag=True, kw_only=True):
    """Quorums of a chosen size, whether or not that is safe."""

    votes: int

    def holds(self, voters: frozenset[NodeId]) -> bool:
        return len(voters) >= self.votes


def _among_three(world: World, quorum: int) -> World:
    """Remove r4 from a world of four replicas, and set the size of a quorum.

    The world cannot be built directly, because PBFT rejects a group of three.
    """
    names = ("r1", "r2", "r3")
    quorums = {"strong": _AtLeast(names, 0, votes=quorum), "weak": Threshold(names, 2)}
    members = [process for process in world.processes if process.me != "r4"]
    for member in members:
        assert isinstance(member, Replica | Client)
        member.group = msgspec.structs.replace(member.group, **quorums)
    lies = {
        traitor: tuple((to, message) for to, message in said if to != "r4")
        for traitor, said in world.byzantine.items()
    }
    return msgspec.structs.replace(
        world, processes=tuple(members), byzantine=lies, crashable=frozenset(names)
    )


def _quorums_of_two() -> Finding:
    """Show that a lying primary breaks agreement among three replicas with quorums of two."""
    world = _among_three(build_world(PBFT, "small"), quorum=2)
    agreement = tuple(prop for prop in world.properties if prop.name == AGREEMENT)
    result = check(msgspec.structs.replace(world, properties=agreement))
    return Finding(
        what=f"three replicas that sign and wait for two; one is a traitor: {AGREEMENT}",
        expected="violated",
        found=next(verdict.verdict for verdict in result.verdicts if verdict.name == AGREEMENT),
        detail="two quorums may share only the traitor",
    )


def _quorums_of_three(what: str, expected: int, *faults: Fault) -> Finding:
    """Count the requests that three replicas serve if a quorum needs all three."""
    four = build_world(PBFT, settings={"signed": True, "clients": 1, "operations": 1})
    state = run_scripted(
        _among_three(four, quorum=3), faults, until_ms=10_000
    ).monitor.global_state()
    return Finding(
        what=f"three that sign and wait for all; {what}: requests served, of 1",
        expected=str(expected),
        found=str(len(state.outputs(Accepted))),
    )


def _bound_with_signatures() -> tuple[Finding, ...]:
    """Show that signatures remove the bound n > 3f only if rounds are synchronous.

    A signature proves who said something, but not that a silent node has nothing to say. So a
    quorum must do without f nodes, and two such quorums share a loyal node only if n > 3f.
    """
    return (
        checked("three generals that sign, in synchronous rounds", SIGNED, "agreement", "holds"),
        checked(
            "the same, but messages may be late",
            SIGNED,
            "agreement",
            "violated",
            network=Network.FIFO,
        ),
        _quorums_of_two(),
        _quorums_of_three("all are loyal", 1),
        _quorums_of_three("one is silent", 0, crash("r3", "start")),
        simulated(
            "four that sign and wait for three; one is a traitor",
            PBFT,
            10,
            settings={"signed": True},
            adversaries={"r1": "equivocator"},
        ),
    )


CLAIMS = (
    Claim(
        name="signatures-keep-the-3f-plus-1-bound",
        section="Summary: Byzantine Consensus",
        says="Unless rounds are synchronous, it takes n > 3f even with signed messages.",
        source="Dwork, Lynch and Stockmeyer, Consensus in the Presence of Partial Synchrony, "
        "JACM 35(2) 1988, section 4",
        protocols=(SIGNED, PBFT),
        show=_bound_with_signatures,
    ),
    Claim(
        name="bft-outvotes-faulty-replicas",
        section="Byzantine Fault Tolerance",
        says="Replicate functions, compare notes and vote: the outcome is right even if some lie.",
        source=f"{CASTRO}, section 3",
        protocols=(PBFT,),
        show=lambda: (
            simulated(
                "one of four replicas runs twice under one name",
                PBFT,
                20,
                adversaries={"r1": "twins"},
            ),
            simulated(
                "a client that believes a single replica",
                PBFT,
                20,
                mutant="believes_one_reply",
                breaks="true results",
            ),
        ),
    ),
    Claim(
        name="bft-needs-independent-failures",
        section="Byzantine Fault Tolerance",
        says="PBFT assumes independent faults: f + 1 replicas with the same fault are believed.",
        source=f"{CASTRO}, section 2; Knight and Leveson, An Experimental Evaluation of the "
        "Assumption of Independence in Multiversion Programming, 1986",
        protocols=(PBFT,),
        show=lambda: (
            simulated(
                "one of four replicas is faulty", PBFT, 20, adversaries={"r1": "equivocator"}
            ),
            simulated(
                "two of four have the same fault",
                PBFT,
                60,
                adversaries={"r1": "equivocator", "r2": "equivocator"},
                breaks="true results",
            ),
        ),
    ),
    Claim(
        name="pbft-replaces-a-faulty-primary",
        section="Practical BFT: Overview",
        says="A primary orders the requests; if it appears to fail, a new view replaces it.",
        source=f"{CASTRO}, sections 4.1 and 4.4",
        protocols=(PBFT,),
        show=lambda: (
            _primary_replacement(),
            simulated("a silent primary", PBFT, 20, adversaries={"r1": "silent"}),
            simulated(
                "a new view that ignores what the previous one prepared",
                PBFT,
                200,
                mutant="ignores_votes",
                breaks="replica agreement",
            ),
        ),
    ),
    Claim(
        name="pbft-prepares-commits-and-replies",
        section="BFT Protocol Summary",
        says="Replicas tell each other what they accept and what they commit, then reply.",
        source=f"{CASTRO}, section 4.2",
        protocols=(PBFT,),
        show=lambda: (_message_counts(), _messages_per_phase()),
    ),
    Claim(
        name="pbft-is-live-under-weak-synchrony",
        section="Weak Synchrony",
        says="PBFT is live if delays grow slower than time: timeouts double until they suffice.",
        source=f"{CASTRO}, sections 2.2 and 4.5.2",
        protocols=(PBFT,),
        show=lambda: (
            _requests_served(
                "each message takes 600 ms, and the first timeout is 500 ms",
                Delivery(arrives_ms=(600,)),
                6,
            ),
            _requests_served(
                "each message takes twice as long as the run has lasted", GrowingDelay(times=2), 1
            ),
        ),
    ),
)
