"""Claims on groups: how the members agree on who belongs to the group."""

from quorate.kernel import Header
from quorate.properties.views import Installed
from quorate.protocols import build_world
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.fault_schedule import Act, Action
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked, simulated
from quorate.workbench.traces.cost import measure
from quorate.workbench.traces.diagram_model import SpaceTime, build_diagram

VIEWS = "views"
SECTION = "Aside: View Changes"
RICCIARDI = "Ricciardi and Birman, Using Process Groups to Implement Failure Detection, PODC 1991"
BIRMAN = "Birman and Joseph, Exploiting Virtual Synchrony in Distributed Systems, SOSP 1987"
VIEW_AGREEMENT = "view agreement"
VIRTUAL_SYNCHRONY = "virtual synchrony"
PARTITIONS = {"partition_rate": 1.0, "partition_ms": "1000,5000"}
CRASH_MS = 1_000
DEADLINE_MS = 1_000


def _diagram_with_faults(
    world: str, settings: dict[str, object], acts: tuple[Act, ...] = ()
) -> SpaceTime:
    """Simulate a run in which messages take 1 ms, and `acts` are the only faults."""
    built = build_world(VIEWS, world, settings)
    faults = Faults(unsafe_ms=3 * DEADLINE_MS, delay_us=(1_000, 1_000))
    header = Header(protocol=VIEWS, world=world, settings=settings, executor="sim")
    trace = simulate(built, seed=0, faults=faults, header=header, acts=acts).trace
    assert trace is not None  # a run with a header is traced
    return build_diagram(trace, built.processes)


def _time_to_next_view(members: int) -> Finding:
    """Measure how long the group takes to install a view without a member that has stopped."""
    lost = Act(do=Action.STOP, at_ms=CRASH_MS, nodes=("n1",))
    diagram = _diagram_with_faults("main", {"nodes": members}, (lost,))
    emitted = ((step.at_us, output) for step in diagram.steps for _, output in step.outputs)
    entered = [
        at for at, output in emitted if isinstance(output, Installed) and output.view.number == 2
    ]
    taken_ms = max(entered) // 1_000 - CRASH_MS if len(entered) == members - 1 else None
    return Finding(
        what=f"one of {members} members stops: the others install the next view",
        expected=f"within {DEADLINE_MS} ms",
        found=f"within {DEADLINE_MS} ms" if taken_ms and taken_ms <= DEADLINE_MS else "too late",
        detail=f"after {taken_ms} ms",
    )


def _view_change_cost() -> Finding:
    """Show that the messages of a view change grow linearly with the number of members."""
    sizes = range(2, 9)
    calm: dict[str, object] = {"messages": 0, "crashes": 0, "crashing": 0}
    found = [
        measure(
            _diagram_with_faults("small", {"nodes": size + 1, "members": size, **calm})
        ).messages
        - size
        - 1
        for size in sizes
    ]
    return Finding(
        what=f"messages for a view change among {sizes[0]} to {sizes[-1]} members",
        expected=", ".join(str(5 * (size - 1)) for size in sizes),
        found=", ".join(map(str, found)),
        detail="5·(n - 1)",
    )


CLAIMS = (
    Claim(
        name="survivors-agree-on-the-new-view",
        section=SECTION,
        says="Whatever is lost or fails, the others agree on a new view, quickly and cheaply.",
        source=RICCIARDI,
        protocols=(VIEWS,),
        show=lambda: (
            checked("every schedule with a crash and a join", VIEWS, VIEW_AGREEMENT, "holds"),
            simulated("random crashes, partitions and message loss", VIEWS, 60),
            _time_to_next_view(3),
            _time_to_next_view(7),
            _view_change_cost(),
        ),
    ),
    Claim(
        name="view-changes-are-ordered-with-messages",
        section=SECTION,
        says="Members that move to the next view have delivered the same messages in this one.",
        source=BIRMAN,
        protocols=(VIEWS,),
        show=lambda: (
            checked("every schedule with a crash and a join", VIEWS, VIRTUAL_SYNCHRONY, "holds"),
            checked(
                "members that do not first exchange what they have received",
                VIEWS,
                VIRTUAL_SYNCHRONY,
                "violated",
                mutant="skips_the_flush",
            ),
            checked(
                "members that keep sending during the view change",
                VIEWS,
                VIRTUAL_SYNCHRONY,
                "violated",
                mutant="sends_during_flush",
            ),
        ),
    ),
    Claim(
        name="a-partition-leaves-one-group",
        section=SECTION,
        says="A partitioned group continues in its majority, or on both sides until they merge.",
        source=RICCIARDI,
        protocols=(VIEWS,),
        show=lambda: (
            simulated("random partitions", VIEWS, 30, faults=PARTITIONS),
            checked(
                "half of the group continues",
                VIEWS,
                VIEW_AGREEMENT,
                "violated",
                mutant="installs_view_without_majority",
            ),
            simulated(
                "random partitions, and each side continues",
                VIEWS,
                30,
                settings={"primary": False},
                faults=PARTITIONS,
            ),
        ),
    ),
    Claim(
        name="a-view-change-is-consensus",
        section=SECTION,
        says="Agreeing on the next view is consensus: without the rules of Paxos there may be two.",
        source="Lamport, Paxos Made Simple 2001, section 2.2",
        protocols=(VIEWS, "paxos"),
        show=lambda: tuple(
            checked(what, VIEWS, VIEW_AGREEMENT, "violated", mutant=mutant)
            for what, mutant in (
                ("a leader does not learn what members accepted before", "forgets_votes"),
                ("members accept proposals of earlier leaders", "accepts_any_ballot"),
                (
                    "what a member accepted does not survive a crash",
                    "forgets_accepted_view_in_crash",
                ),
            )
        ),
    ),
)
