"""Claims on what consensus is, and on its variants."""

from quorate.kernel import Header, Network
from quorate.properties.consensus import Decided, Proposed
from quorate.workbench.sim.fault_script import Fault, run_scripted
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, crash, simulated
from quorate.workbench.trace_world import world_of

C = "flooding_consensus"
BG = "command_consensus"
IC = "interactive_consistency"
COMMIT = "two_phase_commit"
COULOURIS = "Coulouris, Dollimore and Kindberg, Distributed Systems, 2012, section 15.5.1"
UNIFORM_AGREEMENT = "agreement"
NON_UNIFORM_AGREEMENT = "agreement of correct nodes"
ALL_SCHEDULES = "every schedule with a failure"
RANDOM_CRASHES = "nodes that stop at any point, even within a step"
THREE_NODES = Header(protocol=C, settings={"nodes": 3, "faults": 1}, executor="sim")
UNANIMOUS = Header(protocol=C, world="patient", settings={"votes": "bbb"}, executor="sim")


def _decisions(
    what: str, expected: str, header: Header, *faults: Fault, shown: bool = False
) -> Finding:
    """Run consensus once, and report what each node proposes and decides.

    If `shown` is true, the finding includes the trace of the run.
    """
    run = run_scripted(world_of(header), faults, header=header)
    state = run.monitor.global_state()
    decisions = {node: decided.value for node, decided in state.outputs(Decided)}
    values = {decisions.get(node, "nothing") for node in state.actors}
    return Finding(
        what=what,
        expected=f"every correct node decides {expected}",
        found=f"every correct node decides {' or '.join(sorted(values))}",
        rows=tuple(
            f"{node}  proposes {proposed.value}  "
            + (f"decides {decisions.get(node, 'nothing')}" if node in state.actors else "fails")
            for node, proposed in sorted(state.outputs(Proposed), key=lambda output: output[0])
        ),
        trace=run.trace if shown else None,
    )


CLAIMS = (
    Claim(
        name="consensus-is-live-safe-and-valid",
        section="Properties for Correct Consensus",
        says="In the end, all correct processes decide, agree, and choose a valid value.",
        source=COULOURIS,
        protocols=(C,),
        show=lambda: (
            checked(ALL_SCHEDULES, C, "termination of all", "holds"),
            checked(ALL_SCHEDULES, C, NON_UNIFORM_AGREEMENT, "holds"),
            checked(ALL_SCHEDULES, C, "validity", "holds"),
            checked(
                "one round too few",
                C,
                NON_UNIFORM_AGREEMENT,
                "violated",
                mutant="runs_one_round_less",
            ),
        ),
    ),
    Claim(
        name="uniform-consensus-is-harder",
        section="Properties for Correct Consensus",
        says="It is harder to ensure that processes that later fail also decide the same value.",
        source="Charron-Bost and Schiper, Uniform Consensus is Harder, J. Algorithms 51 2004",
        protocols=(BG,),
        show=lambda: (
            checked("links that preserve the order", BG, UNIFORM_AGREEMENT, "holds"),
            checked(
                "news of a failure overtakes earlier messages",
                BG,
                NON_UNIFORM_AGREEMENT,
                "holds",
                network=Network.MULTISET,
            ),
            checked(
                "news of a failure overtakes earlier messages",
                BG,
                UNIFORM_AGREEMENT,
                "violated",
                network=Network.MULTISET,
            ),
            checked(
                "a commander that decides before it sends its order",
                BG,
                UNIFORM_AGREEMENT,
                "violated",
                mutant="commander_decides_before_sending",
            ),
        ),
    ),
    Claim(
        name="consensus-decides-a-proposed-value",
        section="Variant I: Consensus (C)",
        says="If all propose the same value, it is decided; otherwise any proposed value may be.",
        source="Lynch, Distributed Algorithms, 1996, section 6.2.1",
        protocols=(C, IC),
        show=lambda: (
            _decisions("all nodes propose the same value", "b", UNANIMOUS),
            _decisions("each node proposes a different value", "v1", THREE_NODES),
            _decisions(
                "n1 fails before it has sent its value",
                "v2",
                THREE_NODES,
                crash("n1", "start", sent=0),
            ),
            _decisions(
                "n1 fails when it has sent its value only to n2, which passes it on",
                "v1",
                THREE_NODES,
                crash("n1", "start", sent=1),
                shown=True,
            ),
            checked(ALL_SCHEDULES, C, UNIFORM_AGREEMENT, "holds"),
            checked(
                "two of three nodes propose the same value",
                IC,
                "unanimity",
                "holds",
                world="consensus",
                settings={"faults": 0},
                crashes=0,
            ),
            simulated(RANDOM_CRASHES, C, 200),
        ),
    ),
    Claim(
        name="command-consensus-obeys-a-correct-leader",
        section="Variant II: Command Consensus (BG)",
        says="If the leader is correct, all decide its value; otherwise they still agree.",
        source=COULOURIS,
        protocols=(BG,),
        show=lambda: (
            checked(ALL_SCHEDULES, BG, "obedience", "holds"),
            checked(ALL_SCHEDULES, BG, UNIFORM_AGREEMENT, "holds"),
            checked(
                "lieutenants that do not compare their orders",
                BG,
                NON_UNIFORM_AGREEMENT,
                "violated",
                mutant="lieutenant_skips_consensus",
            ),
        ),
    ),
    Claim(
        name="interactive-consistency-decides-a-vector",
        section="Variant III: Interactive Consistency (IC)",
        says="All decide one vector, which reflects the values of all correct participants.",
        source="Pease, Shostak and Lamport, Reaching Agreement in the Presence of Faults, 1980",
        protocols=(IC,),
        show=lambda: (
            checked("two nodes, one failure", IC, "completeness", "holds", settings={"nodes": 2}),
            checked(
                "two nodes, one failure", IC, UNIFORM_AGREEMENT, "holds", settings={"nodes": 2}
            ),
            checked("three nodes", IC, "completeness", "holds", settings={"faults": 0}, crashes=0),
            checked(
                "a node that omits its own value",
                IC,
                "completeness",
                "violated",
                mutant="omits_own_value",
            ),
        ),
    ),
    Claim(
        name="consensus-variants-are-equivalent",
        section="Equivalence of Consensus Variants",
        says="Each variant can be built from another: BG runs C, IC runs BG, and C runs IC.",
        source=COULOURIS,
        protocols=(C, BG, IC),
        show=lambda: (
            simulated(f"BG from C: {RANDOM_CRASHES}", BG, 100),
            simulated(f"IC from BG from C: {RANDOM_CRASHES}", IC, 50),
            simulated(
                f"C from IC from BG from C: {RANDOM_CRASHES}",
                IC,
                50,
                world="consensus",
                settings={"wishes": "abb", "suspect_ms": 200},
                faults={"stop_points": 1},
            ),
            checked(
                "C from IC, deciding the least value instead of the most frequent one",
                IC,
                "unanimity",
                "violated",
                mutant="decides_minimum_not_majority",
            ),
        ),
    ),
    Claim(
        name="consensus-by-vote-needs-a-correct-majority",
        section="Equivalence of Consensus Variants",
        says="Deriving C from IC by majority takes more than twice as many nodes as may fail.",
        source=COULOURIS,
        protocols=(IC,),
        show=lambda: (
            checked("one of two may fail", IC, "unanimity", "violated", world="outvoted"),
            simulated(
                "one of three may fail",
                IC,
                100,
                world="consensus",
                settings={"suspect_ms": 200},
                faults={"stop_points": 1},
            ),
            simulated(
                "two of three fail",
                IC,
                200,
                world="consensus",
                settings={"suspect_ms": 200},
                breaks="unanimity",
                faults={"stop_points": 2},
            ),
        ),
    ),
    Claim(
        name="agreement-is-safety-termination-is-liveness",
        section="Properties of Distributed Algorithms",
        says="Agreement must hold in every state, and termination must hold eventually.",
        source="Alpern and Schneider, Defining Liveness, IPL 21(4) 1985",
        protocols=(COMMIT,),
        show=lambda: (
            checked(
                "crashed nodes never recover", COMMIT, "AC1 agreement", "holds", world="blocking"
            ),
            checked(
                "crashed nodes never recover",
                COMMIT,
                "no participant is blocked",
                "violated",
                world="blocking",
            ),
            checked("crashed nodes recover", COMMIT, "AC5 termination", "holds"),
            checked("a decision never changes", COMMIT, "AC2 stability", "holds"),
        ),
    ),
)
