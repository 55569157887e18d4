"""Claims on Paxos."""

from collections import Counter
from collections.abc import Sequence

import msgspec

from quorate.kernel import GlobalState, Header, Trace, always, sometimes
from quorate.kernel.node_state import forces
from quorate.properties.consensus import Decided
from quorate.protocols import build_world, find
from quorate.protocols.paxos.paxos import Acceptor
from quorate.workbench.modelcheck import check
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.sim.fault_script import Crash, Fault, run_scripted
from quorate.workbench.studies.flp.trilemma import NEVER
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Example, Finding
from quorate.workbench.studies.lecture.evidence import checked, crash, gives_up, simulated
from quorate.workbench.studies.lecture.state_machines import replicated_states
from quorate.workbench.studies.paxos_timeouts import DELAY_MS, sweep, traced_run
from quorate.workbench.traces.cost import measure
lazy from quorate.workbench.studies.flp.point_of_no_return import points_of_no_return

LAMPORT = "Lamport, Paxos Made Simple, 2001, section 2.2"


def _agreement() -> tuple[Finding, ...]:
    return (
        checked("every schedule of two rivals", "paxos", "agreement", "holds"),
        checked(
            "every schedule of two rivals and a crash", "paxos", "agreement", "holds", crashes=1
        ),
        _three_proposers(),
    )


def _three_proposers() -> Finding:
    """Check agreement among three competing proposers.

    Only in a third ballot can a leader learn of two different votes, and have to choose.
    """
    return checked(
        "every schedule of three rivals, each of which asks another majority",
        "paxos",
        "agreement",
        "holds",
        settings={"proposers": 3, "thrifty": True, "learners": 0},
    )


def _mutant_violates(mutant: str, what: str, breaks: str = "agreement") -> Finding:
    """Check that a mutant of Paxos violates the property named `breaks`."""
    return checked(what, "paxos", breaks, "violated", mutant=mutant)


def _a_majority_voted(state: GlobalState) -> bool:
    acceptors = list(state.roles(Acceptor))
    votes = [acceptor.vote for acceptor in acceptors if acceptor.vote is not None]
    return any(2 * votes.count(vote) > len(acceptors) for vote in votes)


_CHOSEN_UNNOTICED = sometimes(
    "chosen, and nobody knows",
    lambda state: _a_majority_voted(state) and not any(state.outputs(Decided)),
    reads_actors=True,
)


def _unnoticed_success_run() -> Example:
    """Return the shortest run in which a value is chosen although no node knows it.

    The checker finds the run as a counterexample to the claim that this never happens.
    """
    header = Header(protocol="paxos", world="small", executor="check")
    never = always(
        "never unheard", lambda state: not _CHOSEN_UNNOTICED.holds(state), reads_actors=True
    )
    world = msgspec.structs.replace(build_world("paxos", "small"), properties=(never,))
    trace = next(verdict.trace for verdict in check(world, header=header).verdicts if verdict.trace)
    return Example(Trace(header, trace.records), "the shortest such schedule")


def _unnoticed_success() -> tuple[Finding, ...]:
    world = build_world("paxos", "small")
    watched = msgspec.structs.replace(world, properties=(_CHOSEN_UNNOTICED, *world.properties))
    result = check(watched)
    verdicts = {verdict.name: verdict.verdict for verdict in result.verdicts}
    return (
        Finding(
            what="some schedule: a majority has voted for a value, and no node knows",
            expected="holds",
            found=verdicts[_CHOSEN_UNNOTICED.name],
            detail=f"{result.distinct:,} states",
            example=_unnoticed_success_run,
        ),
        Finding(
            what="every schedule, including those: agreement",
            expected="holds",
            found=verdicts["agreement"],
            detail=f"{result.distinct:,} states",
        ),
    )


def _failure_free_cost() -> tuple[Finding, ...]:
    diagram = failure_free_diagram(find("paxos"))
    cost = measure(diagram)
    writes = Counter(step.role for step in diagram.steps if forces(step.effects))
    agents = [role for role in writes if role.startswith("a")]
    return (
        Finding(
            what="message round trips until a learner knows the value",
            expected="2.5",
            found=str(cost.delays / 2),
            detail=f"{cost.messages} messages",
            command="quorate bench cost paxos",
            example=examples.failure_free("paxos"),
        ),
        Finding(
            what="forced writes of each agent that delay a message",
            expected="2",
            found=", ".join(sorted({str(writes[agent]) for agent in agents})),
            detail=f"{len(agents)} agents",
        ),
    )


THREE_PROPOSERS = {"proposers": 3}
UNTIL_MS = 2_000
FAULTED_STEPS = 60
"""How many steps of a run get a fault. Paxos decides earlier, but keeps repeating the result."""


def _run_with_each_fault(what: str, faults: Sequence[Fault]) -> Finding:
    """Run Paxos once with each of the faults, and report whether all properties hold."""
    world = build_world("paxos")
    broken: set[str] = set()
    runs = 0
    for fault in faults:
        monitor = run_scripted(world, (fault,), UNTIL_MS).monitor
        monitor.check_state()
        runs += 1
        broken |= monitor.broken | ({unmet} if (unmet := monitor.unmet_eventually()) else set())

    return Finding(
        what=f"{what}: agreement, validity, termination",
        expected="holds",
        found="violated" if broken else "holds",
        detail=", ".join(sorted(broken)) or f"{runs} runs",
        example=examples.with_faults(
            "paxos", (faults[len(faults) // 2],), {}, UNTIL_MS, "one of these runs"
        ),
    )


def _each_crash(node: str, what: str) -> tuple[Finding, ...]:
    """Crash a node at every point of a failure-free run, and check Paxos each time.

    The node crashes in each of its steps, after each number of sent messages. It stays down either
    permanently or for 50 ms.
    """
    steps = run_scripted(build_world("paxos"), (), UNTIL_MS).steps[:FAULTED_STEPS]
    cuts = [(at, sent) for at, sends in steps if at.node == node for sent in (*range(sends), None)]
    return tuple(
        _run_with_each_fault(
            f"{what} fails at any step, {how}",
            [Crash(at=at, sent=n, restart_ms=ms) for at, n in cuts],
        )
        for how, ms in (("permanently", None), ("and restarts with its stable storage", 50))
    )


def _each_loss() -> Finding:
    """Lose each message of a failure-free run, one at a time."""
    messages = run_scripted(build_world("paxos"), (), UNTIL_MS).messages[:FAULTED_STEPS]
    lost = [msgspec.structs.replace(message, arrives_ms=()) for message in messages]
    return _run_with_each_fault("any one message is lost", lost)


def _point_of_no_return() -> Finding:
    """Find the kinds of step in Paxos after which only one decision is possible."""
    header = Header(protocol="paxos", world="late", executor="check")
    (point,) = points_of_no_return(build_world("paxos", "late"), header=header).points
    return Finding(
        what="the step after which no other value can be decided",
        expected="an agent accepts: Accept",
        found=f"an agent accepts: {', '.join(point.steps)}",
        detail=f"in all {sum(point.steps.values())} states with such a step; one is marked below",
        command="quorate flp paxos --world late --point-of-no-return",
        trace=point.trace,
    )


ACCEPTORS = 5
SEEDS = 10
SHORT_TIMEOUT_MS = 20
SUITABLE_TIMEOUT_MS = 120
LONG_TIMEOUT_MS = 5_120


def _with_stopped_acceptors(stopped: int, expected: str) -> Finding:
    """Report whether Paxos decides if `stopped` of its five acceptors are down from the start."""
    world = build_world("paxos", settings={"acceptors": ACCEPTORS})
    down = [crash(f"a{number}", "start") for number in range(1, stopped + 1)]
    monitor = run_scripted(world, down, until_ms=10_000).monitor
    return Finding(
        what=f"{stopped} of {ACCEPTORS} acceptors have stopped: decided within 10 s",
        expected=expected,
        found="no" if monitor.unmet_eventually() else "yes",
        example=examples.with_faults("paxos", down, {"acceptors": ACCEPTORS}, 10_000),
    )


def _time_to_decide(what: str, timeout_ms: int, expected: str) -> Finding:
    """Measure how soon three competing proposers decide if one stops in the middle of its round."""
    (row,) = sweep(SEEDS, (timeout_ms,))
    half = "within a second" if row.median_ms < 1_000 else "after a second or more"
    return Finding(
        what=f"{what}, {timeout_ms:,} ms: half of the runs have decided",
        expected=expected,
        found="never" if not row.decided else half,
        detail=f"{row.decided} of {SEEDS} within 10 s; a message takes {DELAY_MS:g} ms",
        command="quorate bench timeouts",
        example=lambda: examples.recorded(traced_run(timeout_ms), "seed 0")(),
    )


CLAIMS = (
    Claim(
        name="master-lease-allows-only-one-primary",
        section="Paxos in Practice",
        says="A primary is king as long as it holds a master lease, which consensus renews.",
        source="Chandra, Griesemer and Redstone, Paxos Made Live, PODC 2007, section 5.2",
        protocols=("master_lease",),
        show=lambda: (
            checked(
                "one replica leads, and another may take over",
                "master_lease",
                "no two holders",
                "holds",
            ),
            checked(
                "a master that never checks its clock",
                "master_lease",
                "no two holders",
                "violated",
                mutant="ignores_lease_expiry",
            ),
            simulated("reads under the lease, without asking others", "master_lease", 20),
            simulated(
                "a leader that reads without a lease",
                "master_lease",
                80,
                mutant="reads_without_lease",
                breaks="linearizable register",
            ),
        ),
    ),
    Claim(
        name="paxos-is-safe",
        section="Paxos: Properties",
        says="Consensus by Paxos is stable: once reached, it is never violated, whoever leads.",
        source=LAMPORT,
        protocols=("paxos",),
        show=_agreement,
    ),
    Claim(
        name="ballots-are-unique",
        section="Phase 1: Proposing a Round",
        says="A new leader chooses a ballot that nobody has used, not even itself before a crash.",
        source=LAMPORT,
        protocols=("paxos",),
        show=lambda: (_mutant_violates("reuses_ballot", "a ballot reused after a crash"),),
    ),
    Claim(
        name="agents-log-before-they-respond",
        section="The Agents",
        says="Agents keep the ballot they promised and the value they accepted in stable storage.",
        source=LAMPORT,
        protocols=("paxos",),
        show=lambda: (
            _mutant_violates("forgets_promise", "an agent loses its promise in a crash"),
            _mutant_violates("forgets_vote", "an agent loses its vote in a crash"),
        ),
    ),
    Claim(
        name="agents-deny-old-ballots",
        section="The Agents",
        says="An agent denies a ballot that is older than one it has promised.",
        source=LAMPORT,
        protocols=("paxos",),
        show=lambda: (
            _mutant_violates("promises_lower_ballot", "agents promise older ballots"),
            _mutant_violates("accepts_below_promise", "agents accept values in older ballots"),
        ),
    ),
    Claim(
        name="leaders-adopt-the-latest-accepted-value",
        section="Leader: Choosing a Suitable Value",
        says="A leader takes over the most recent value that any responding agent has accepted.",
        source=LAMPORT,
        protocols=("paxos",),
        show=lambda: (
            _three_proposers(),
            _mutant_violates("ignores_votes", "a leader that ignores accepted values"),
            _mutant_violates(
                "takes_first_vote", "a leader that adopts any of them, not the latest"
            ),
        ),
    ),
    Claim(
        name="majority-acceptance-is-the-point-of-no-return",
        section="A Paxos Round",
        says="Once a majority of agents has accepted in the same ballot, there is no way back, "
        "even if nobody knows.",
        source=LAMPORT,
        protocols=("paxos",),
        show=lambda: (_point_of_no_return(),),
    ),
    Claim(
        name="paxos-may-succeed-unnoticed",
        section="What Happens After Success?",
        says="A round can succeed without the leader or any agent knowing; even so, it is final.",
        source=LAMPORT,
        protocols=("paxos",),
        show=_unnoticed_success,
    ),
    Claim(
        name="majorities-intersect",
        section="More on Safety",
        says="Success requires a majority, and any two of them share an agent that remembers.",
        source=LAMPORT,
        protocols=("paxos",),
        show=lambda: (
            _mutant_violates("quorum_too_small", "quorums that need not intersect"),
            checked(
                "three promises and one acceptance",
                "paxos",
                "agreement",
                "holds",
                world="flexible",
            ),
            checked(
                "two promises and one acceptance",
                "paxos",
                "agreement",
                "violated",
                world="flexible",
                settings={"phase1": 2},
            ),
        ),
    ),
    Claim(
        name="paxos-tolerates-agent-failures",
        section="Some Failure Cases",
        says="If an agent fails, continue without it, or let it restart with its stable storage.",
        source="Lamport, Paxos Made Simple, 2001, section 2.2",
        protocols=("paxos",),
        show=lambda: _each_crash("a1", "an agent"),
    ),
    Claim(
        name="paxos-tolerates-leader-failures",
        section="Some Failure Cases",
        says="If a leader fails, follow a new one, which finds out if the round succeeded.",
        source="Lamport, Paxos Made Simple, 2001, section 2.4",
        protocols=("paxos",),
        show=lambda: _each_crash("p1", "a leader"),
    ),
    Claim(
        name="racing-leaders-may-livelock",
        section="Some Failure Cases",
        says="Racing leaders may preempt each other forever; random timeouts make that unlikely.",
        source="Lamport, Paxos Made Simple, 2001, section 2.4",
        protocols=("paxos",),
        show=lambda: (
            gives_up("two leaders that race forever", "paxos", "duel", NEVER),
            simulated("three leaders with random timeouts", "paxos", 50, settings=THREE_PROPOSERS),
        ),
    ),
    Claim(
        name="paxos-tolerates-message-loss",
        section="Some Failure Cases",
        says="If messages are lost, start another round.",
        source="Lamport, Paxos Made Simple, 2001, section 2.4",
        protocols=("paxos",),
        show=lambda: (
            _each_loss(),
            simulated("random crashes, partitions and message loss", "paxos", 100),
        ),
    ),
    Claim(
        name="paxos-is-dynamically-uniform",
        section="Dynamic Uniformity in Paxos",
        says="Later rounds keep what a majority has accepted, even if those who accepted it crash.",
        source=LAMPORT,
        protocols=("paxos",),
        show=lambda: (
            checked(
                "every schedule with a crash",
                "paxos",
                "dynamic uniformity",
                "holds",
                world="uniform",
            ),
            _mutant_violates(
                "decides_before_majority_accepts",
                "a leader that acts before a majority has accepted",
                "dynamic uniformity",
            ),
        ),
    ),
    Claim(
        name="consensus-replicates-state-machines",
        section="Keith Marzullo on Paxos",
        says="Servers run a sequence of consensus instances, each of which selects one command.",
        source="Lamport, Paxos Made Simple, 2001, section 3",
        protocols=("multi_paxos",),
        show=lambda: (
            *replicated_states(),
            simulated("random crashes, partitions and message loss", "multi_paxos", 20),
        ),
    ),
    Claim(
        name="paxos-is-not-so-slow",
        section="Is Paxos “Unacceptably Sluggish”?",
        says="Without conflict or failure, Paxos takes 2.5 round trips and two writes per agent.",
        source=LAMPORT,
        protocols=("paxos",),
        show=_failure_free_cost,
    ),
    Claim(
        name="paxos-tolerates-a-failed-minority",
        section="Paxos: the Players",
        says="Paxos needs a majority of agents, so it tolerates the failure of a minority.",
        source="Lamport, Paxos Made Simple, 2001, section 2",
        protocols=("paxos",),
        show=lambda: (_with_stopped_acceptors(2, "yes"), _with_stopped_acceptors(3, "no")),
    ),
    Claim(
        name="paxos-is-safe-with-multiple-leaders",
        section="Paxos: Leader Election",
        says="No prior agreement on a leader is needed: anyone can take over safely.",
        source="Lamport, Paxos Made Simple, 2001, section 2.4",
        protocols=("paxos",),
        show=lambda: (
            simulated(
                "five proposers that all try to lead", "paxos", 50, settings={"proposers": 5}
            ),
            checked(
                "leaders that ignore accepted values",
                "paxos",
                "agreement",
                "violated",
                mutant="ignores_votes",
            ),
        ),
    ),
    Claim(
        name="paxos-needs-suitable-timeouts",
        section="Leaders and Liveness",
        says="Leaders that are too eager may never decide; those that are not eager enough stall.",
        source="Lampson, How to Build a Highly Available System Using Consensus, 1996",
        protocols=("paxos",),
        show=lambda: (
            _time_to_decide("timeouts shorter than a round", SHORT_TIMEOUT_MS, "never"),
            _time_to_decide(
                "timeouts long enough for a round", SUITABLE_TIMEOUT_MS, "within a second"
            ),
            _time_to_decide("long timeouts", LONG_TIMEOUT_MS, "after a second or more"),
        ),
    ),
)
