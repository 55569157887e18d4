"""Claims on Byzantine generals."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from quorate.kernel import Header, Network, NodeId, Trace
from quorate.protocols import build_world
from quorate.protocols.byzantine.byzantine_generals import Says, paths
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.studies.lecture import examples
from quorate.workbench.studies.lecture.claim import Claim, Finding
from quorate.workbench.studies.lecture.evidence import checked
from quorate.workbench.studies.lecture.traitor_outcomes import withstands
from quorate.workbench.studies.lockstep import Lockstep, NodeCopy, as_traitor_run
from quorate.workbench.studies.three_generals.census import census
from quorate.workbench.studies.three_generals.hexagon import hexagon, refuted

GENERALS = "byzantine_generals"
SIGNED = "signed_generals"
LAMPORT = "Lamport, Shostak and Pease, The Byzantine Generals Problem, TOPLAS 4(3) 1982"
SIZES = range(4, 11)

Lies = Mapping[tuple[NodeId, NodeId], str]
"""The false order that a traitor sends, for each pair of a sender and a receiver."""


class OrderExchange(NamedTuple):
    """The result of one exchange of orders among the generals.

    `said` lists the messages in the lecture's notation. For each loyal lieutenant, `told` has the
    orders that it received, by path, and `obeyed` has its decision.
    """

    said: str
    told: dict[NodeId, Any]
    obeyed: dict[NodeId, str]
    trace: Trace


def exchange_orders(generals: int, traitor: NodeId, order: str, lies: Lies) -> OrderExchange:
    """Let the generals exchange orders. One of them is a traitor, and tells `lies`."""
    settings = {"generals": generals, "order": order, "traitors": ""}
    header = Header(protocol=GENERALS, settings=settings, executor="check")
    world = build_world(GENERALS, "main", settings)
    names = [process.me for process in world.processes]
    model = Model(world, Network.FIFO, 0)
    said: list[str] = []

    def tampered(copy: int, to: NodeId, message: Any) -> Says:
        told = lies.get((names[copy], to), message.order) if names[copy] == traitor else None
        spoken = Says(told or message.order, message.path)
        said.append(f"{names[copy]}→{to} {spoken!r}")
        return spoken

    copies = [NodeCopy(model, number) for number in range(generals)]
    run = Lockstep(copies, lambda _, to: names.index(to), tampered)
    loyal = {number: number for number, name in enumerate(names) if name != traitor}
    trace = as_traitor_run(world, run, loyal, frozenset({traitor}), header).trace

    lieutenants: dict[NodeId, Any] = {
        names[copy]: run.actor(copy) for copy in loyal if names[copy] != names[0]
    }
    return OrderExchange(
        ", ".join(said),
        {name: lieutenant.told for name, lieutenant in lieutenants.items()},
        {name: lieutenant.verdict() for name, lieutenant in lieutenants.items()},
        trace,
    )


def _exchanged_messages(what: str, expected: str, told: OrderExchange) -> Finding:
    notation = '3:1:u means "p3 says that p1 says u"; without a majority, the default is retreat'
    return Finding(what=what, expected=expected, found=told.said, detail=notation, trace=told.trace)


def _three_generals() -> tuple[Finding, ...]:
    """Show that, among three generals, a lieutenant cannot tell who the traitor is."""
    subordinate = exchange_orders(3, "p3", "v", {("p3", "p2"): "u"})
    commander = exchange_orders(3, "p1", "v", {("p1", "p2"): "w", ("p1", "p3"): "x"})
    alike = exchange_orders(3, "p1", "v", {("p1", "p3"): "u"})
    same = subordinate.told["p2"] == alike.told["p2"]
    return (
        _exchanged_messages(
            "p3 is faulty",
            "p1→p2 1:v, p1→p3 1:v, p2→p3 2:1:v, p3→p2 3:1:u",
            subordinate,
        ),
        _exchanged_messages(
            "p1, the commander, is faulty",
            "p1→p2 1:w, p1→p3 1:x, p2→p3 2:1:w, p3→p2 3:1:x",
            commander,
        ),
        Finding(
            what="what p2 receives in the first case, and in the second if w = v and x = u",
            expected="the same",
            found="the same" if same else "something else",
            detail="so p2 does the same in both",
        ),
    )


def _impossibility() -> tuple[Finding, ...]:
    """Show that no protocol for three generals tolerates a traitor."""
    found = census()
    headers = [
        Header(protocol=GENERALS, world="three", settings={"order": order}, executor="check")
        for order in ("attack", "retreat")
    ]
    one, two = (build_world(h.protocol, h.world, h.settings) for h in headers)
    scene = refuted(hexagon((one, two), (headers[0], headers[1])))
    assert scene is not None
    assert scene.run is not None

    return (
        Finding(
            what="deterministic two-round protocols that withstand a traitor",
            expected="0",
            found=str(found.survive),
            detail=f"of {found.protocols:,}",
            command="quorate impossible",
        ),
        Finding(
            what="properties that oral messages violate among three generals",
            expected="agreement, obedience",
            found=", ".join(scene.run.violated),
            command=f"quorate impossible {GENERALS}",
            trace=scene.run.trace,
        ),
        *(
            checked(
                f"three generals; {traitor} may say anything",
                GENERALS,
                "obedience",
                "violated",
                world="main",
                settings={"generals": 3, "traitors": traitor},
            )
            for traitor in ("p2", "p3")
        ),
    )


def _four_generals() -> tuple[Finding, ...]:
    """Show that four generals agree, whether the traitor is a lieutenant or the commander."""
    subordinate = exchange_orders(4, "p3", "v", {("p3", "p2"): "u", ("p3", "p4"): "w"})
    lies = {("p1", "p2"): "u", ("p1", "p3"): "w", ("p1", "p4"): "v"}
    commander = exchange_orders(4, "p1", "v", lies)
    return (
        _exchanged_messages(
            "p3 is faulty",
            "p1→p2 1:v, p1→p3 1:v, p1→p4 1:v, p2→p3 2:1:v, p2→p4 2:1:v, "
            "p3→p2 3:1:u, p3→p4 3:1:w, p4→p2 4:1:v, p4→p3 4:1:v",
            subordinate,
        ),
        _obeyed_orders("by majority vote", subordinate, "p2: v, p4: v"),
        _exchanged_messages(
            "p1, the commander, is faulty",
            "p1→p2 1:u, p1→p3 1:w, p1→p4 1:v, p2→p3 2:1:u, p2→p4 2:1:u, "
            "p3→p2 3:1:w, p3→p4 3:1:w, p4→p2 4:1:v, p4→p3 4:1:v",
            commander,
        ),
        _obeyed_orders("without a majority", commander, "p2: retreat, p3: retreat, p4: retreat"),
        *(
            checked(
                f"any behaviour of {traitor}",
                GENERALS,
                judged,
                "holds",
                world="main",
                settings={"traitors": traitor},
            )
            for traitor in ("p1", "p2")
            for judged in ("agreement", "obedience")
        ),
    )


def _obeyed_orders(what: str, told: OrderExchange, expected: str) -> Finding:
    found = ", ".join(f"{name}: {order}" for name, order in told.obeyed.items())
    return Finding(
        what=f"orders that the loyal lieutenants obey, {what}", expected=expected, found=found
    )


def _message_counts() -> tuple[Finding, ...]:
    calm = Faults(unsafe_ms=0, delay_us=(1_000, 1_000))
    findings = []
    for faults in (1, 2):
        counts = []
        for generals in SIZES:
            settings = {"generals": generals, "faults": faults, "traitors": ""}
            world = build_world(GENERALS, "main", settings)
            counts.append(simulate(world, seed=0, faults=calm).deliveries)
        findings.append(
            Finding(
                what=f"messages among {SIZES[0]} to {SIZES[-1]} generals in {faults + 1} rounds",
                expected=", ".join(str(paths(n, faults + 1)) for n in SIZES),
                found=", ".join(map(str, counts)),
                command=f"quorate bench cost {GENERALS}",
                example=examples.failure_free(
                    GENERALS, generals=3 * faults + 1, faults=faults, traitors=""
                ),
            )
        )
    return tuple(findings)


def _generals_needed() -> Finding:
    """Return how many generals it takes to withstand each number of traitors, whatever they say."""
    least = [next(n for n in range(2, 9) if withstands(n, faults)) for faults in (1, 2)]
    return Finding(
        what="generals needed to withstand one traitor, and two, whatever they say",
        expected="4, 7",
        found=", ".join(map(str, least)),
        detail="two among seven have 2⁴⁰ ways to lie",
    )


CLAIMS = (
    Claim(
        name="byzantine-consensus-needs-3f-plus-1-nodes",
        section="Lamport’s 1982 Result, Generalized by Pease",
        says="Three generals cannot agree if one may lie, even with synchronous messages.",
        source=f"{LAMPORT}, section 2; Fischer, Lynch and Merritt, Easy Impossibility Proofs, 1986",
        protocols=(GENERALS,),
        show=_impossibility,
    ),
    Claim(
        name="three-generals-cannot-identify-a-traitor",
        section="Impossibility with three byzantine generals",
        says="A subordinate cannot tell a faulty commander from a faulty subordinate.",
        source=f"{LAMPORT}, section 1, figures 1 and 2",
        protocols=(GENERALS,),
        show=_three_generals,
    ),
    Claim(
        name="four-generals-tolerate-one-traitor",
        section="Solution with four byzantine generals",
        says="Four generals can tolerate one liar: the others vote.",
        source=f"{LAMPORT}, section 3, figures 3 and 4",
        protocols=(GENERALS,),
        show=_four_generals,
    ),
    Claim(
        name="3f-plus-1-generals-tolerate-f-traitors",
        no_run="The bound is about every way to lie, for each number of generals. The claims "
        "three-generals-cannot-identify-a-traitor and four-generals-tolerate-one-traitor have a "
        "run on each side of it.",
        section="Summary: Byzantine Consensus",
        says="A solution exists if fewer than one third are faulty: n > 3f.",
        source=f"{LAMPORT}, theorem 1",
        protocols=(GENERALS,),
        show=lambda: (_generals_needed(),),
    ),
    Claim(
        name="byzantine-generals-need-synchrony",
        section="Summary: Byzantine Consensus",
        says="The generals' algorithm works only if communication is synchronous.",
        source=f"{LAMPORT}, section 3, assumption A3",
        protocols=(GENERALS,),
        show=lambda: (
            checked("messages that arrive in their round", GENERALS, "agreement", "holds"),
            checked(
                "messages that may be late, although nobody lies",
                GENERALS,
                "agreement",
                "violated",
                world="main",
                settings={"generals": 3, "traitors": ""},
                network=Network.FIFO,
            ),
        ),
    ),
    Claim(
        name="byzantine-generals-need-f-plus-1-rounds",
        section="Summary: Byzantine Consensus",
        says="As in fail-stop consensus, f faults take f + 1 rounds.",
        source="Dolev and Strong, Authenticated Algorithms for Byzantine Agreement, 1983",
        protocols=(GENERALS, SIGNED),
        show=lambda: (
            checked(
                "one round, one traitor",
                GENERALS,
                "agreement",
                "violated",
                settings={"faults": 0},
            ),
            checked("two rounds", GENERALS, "agreement", "holds"),
            checked(
                "signed messages, two rounds, two traitors",
                SIGNED,
                "agreement",
                "violated",
                world="main",
                settings={"traitors": "p1,p3"},
            ),
            checked(
                "signed messages, three rounds, two traitors",
                SIGNED,
                "agreement",
                "holds",
                world="main",
                settings={"traitors": "p1,p3", "faults": 2},
            ),
        ),
    ),
    Claim(
        name="oral-messages-grow-exponentially",
        section="Summary: Byzantine Consensus",
        says="The number of messages grows exponentially with the number of rounds.",
        source=f"{LAMPORT}, section 3",
        protocols=(GENERALS,),
        show=_message_counts,
    ),
    Claim(
        name="signatures-tolerate-more-traitors",
        section="Summary: Byzantine Consensus",
        says="With signed messages and synchronous rounds, even three can withstand one traitor.",
        source=f"{LAMPORT}, section 4",
        protocols=(SIGNED, GENERALS),
        show=lambda: (
            checked(
                "three generals with signed messages; the commander is a traitor",
                SIGNED,
                "agreement",
                "holds",
            ),
            checked(
                "a lieutenant is the traitor",
                SIGNED,
                "obedience",
                "holds",
                settings={"traitors": "p3"},
            ),
            checked(
                "three generals with unsigned messages",
                GENERALS,
                "obedience",
                "violated",
                world="main",
                settings={"generals": 3, "traitors": "p3"},
            ),
        ),
    ),
)
