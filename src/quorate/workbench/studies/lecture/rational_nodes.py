"""Claims on nodes that deviate out of self-interest, and on incentives.

A rational node omits messages if that costs it nothing. A protocol is an equilibrium if there are
no such messages as long as all others follow it.

Source: Aiyer et al., BAR Fault Tolerance for Cooperative Services, SOSP 2005, section 2.
"""

from collections import Counter

from quorate.kernel import NodeId, Output, World
from quorate.kernel.process import roles_of
from quorate.properties.replication import Accepted
from quorate.protocols import build_world
from quorate.workbench.adversary import with_adversaries
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.fault_script import run_scripted
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import simulated
from quorate.workbench.traces.diagram_model import build_diagram

SECTION = "Node faults and failures"
BAR = "Aiyer et al., BAR Fault Tolerance for Cooperative Services, SOSP 2005"
PBFT = "pbft"
TWO_PHASE = "two_phase_commit"
REPLICAS = ("r1", "r2", "r3", "r4")
REQUESTS = 8
UNTIL_MS = 3_000
SETTINGS = {"clients": 1, "operations": REQUESTS}
OMITTED_WITHOUT_INCENTIVE = "Checkpoint, Commit, Prepare, Reply"
OMITTED_WITH_INCENTIVE = "Reply"
"""The messages that a replica can omit, without an incentive to send them and with one."""
RECIPROCAL = dict.fromkeys(REPLICAS, "reciprocal")


def omittable_messages(world: World, node: NodeId, until_ms: int) -> frozenset[str]:
    """Return the kinds of message that a node can omit without changing its own outputs.

    All other nodes follow the protocol, and the outputs must also keep their times. The kinds are
    tried one at a time, starting with the most frequent.
    """
    wanted = outcome(world, node, until_ms)
    mine = {
        role.me for process in world.processes if process.me == node for role in roles_of(process)
    }
    sent = Counter(
        sent.message for sent in run_scripted(world, until_ms=until_ms).messages if sent.src in mine
    )

    omitted: frozenset[str] = frozenset()
    for kind, _ in sent.most_common():
        more = omitted | {kind}
        if outcome(with_omissions(world, {node: more}), node, until_ms) == wanted:
            omitted = more
    return omitted


def with_omissions(world: World, kinds: dict[NodeId, frozenset[str]]) -> World:
    """Return a copy of the world in which each node in `kinds` omits those kinds of message."""
    return with_adversaries(
        world, [(node, f"selfish:{'+'.join(sorted(omitted))}") for node, omitted in kinds.items()]
    )


def outcome(world: World, node: NodeId, until_ms: int) -> list[tuple[int, NodeId, Output]]:
    """Return the outputs of a node in a failure-free run, with their times."""
    ran = run_scripted(world, until_ms=until_ms)
    steps = build_diagram(ran.trace, world.processes).steps
    names = [process.me for process in world.processes]
    return [
        (step.at_us, role, output)
        for step in steps
        if names[step.node] == node
        for role, output in step.outputs
    ]


def _replicas(incentive: bool) -> World:
    world = build_world(PBFT, settings=SETTINGS)
    return with_adversaries(world, RECIPROCAL.items()) if incentive else world


def _omittable(what: str, world: World, node: NodeId, expected: str) -> Finding:
    """Report which messages a node can omit if no other node omits any."""
    return Finding(
        what=f"messages that {what} can omit without changing its own outcome",
        expected=expected,
        found=", ".join(sorted(omittable_messages(world, node, UNTIL_MS))) or "nothing",
    )


def _requests_served(
    what: str, incentive: bool, nodes: tuple[NodeId, ...], expected: int
) -> Finding:
    """Count the requests that are served if each of `nodes` omits every message that it can."""
    kinds = (OMITTED_WITH_INCENTIVE if incentive else OMITTED_WITHOUT_INCENTIVE).replace(", ", "+")
    selfish = dict.fromkeys(nodes, f"selfish:{kinds}")
    task = Task(
        protocol=PBFT,
        settings=SETTINGS,
        adversaries=tuple(((RECIPROCAL if incentive else {}) | selfish).items()),
        swarm=False,
    )

    ran = run_scripted(task.build(), until_ms=UNTIL_MS, header=task.header())
    state = ran.monitor.global_state()
    return Finding(
        what=f"{what}: requests served, of {REQUESTS}",
        expected=str(expected),
        found=str(len(state.outputs(Accepted))),
        command=task.command(0),
        example=examples.recorded(ran.trace, "this run"),
    )


CLAIMS = (
    Claim(
        name="rational-nodes-omit-messages",
        section=SECTION,
        says="Selfish nodes are not Byzantine, yet more than f of them stop everything.",
        source=f"{BAR}, section 2",
        protocols=(PBFT, TWO_PHASE),
        show=lambda: (
            _omittable("a participant in 2PC", build_world(TWO_PHASE), "rm2", "nothing"),
            _omittable("a replica in PBFT", _replicas(False), "r2", OMITTED_WITHOUT_INCENTIVE),
            _requests_served("one of four replicas omits them", False, ("r2",), REQUESTS),
            _requests_served("two of four replicas omit them", False, ("r2", "r3"), 0),
        ),
    ),
    Claim(
        name="incentives-control-rational-nodes",
        section=SECTION,
        says="Rational behaviour is predictable, and can be controlled by incentives.",
        source=f"{BAR}, section 3",
        protocols=(PBFT,),
        show=lambda: (
            _omittable(
                "a replica among reciprocating ones",
                _replicas(True),
                "r2",
                OMITTED_WITH_INCENTIVE,
            ),
            _requests_served("two of four replicas omit them", True, ("r2", "r3"), REQUESTS),
            simulated("reciprocating replicas", PBFT, 10, adversaries=RECIPROCAL),
        ),
    ),
)
