"""The lab on Byzantine agreement."""

import random

import msgspec

from quorate.kernel import GlobalState, Message, Network, NodeId, World
from quorate.properties import consensus
from quorate.workbench.labs.fault_models import no_faults
from quorate.workbench.labs.forgery import Forger
from quorate.workbench.labs.harness import observed_messages, with_inputs, with_stopped
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.sockets import OnSockets
from quorate.workbench.labs.stages import Case, Exhaustive, MessageCost, Simulated, Walks
from quorate.workbench.sim import Faults, Timing

HANDOUT = """
    A commander orders three lieutenants to attack or to retreat. One of the four
    generals may be a traitor, even the commander. The loyal lieutenants must all do
    the same, and must obey the commander if the commander is loyal.

    ## Interface

    The node p1 runs your `Commander`, and the nodes p2, p3 and p4 each run your
    `Lieutenant`.

    - `Commander.order` is "attack" or "retreat".
    - `lieutenants` has the names of all three lieutenants, in both roles, and
      `Lieutenant.commander` is the name of the commander.
    - `Lieutenant.round_ms` is the length of a round.
    - A lieutenant emits `ctx.output(Decided(order))` when it has decided.

    ## Fault model

    The system is synchronous. All generals start together, and no message is lost.
    Messages from one general to another arrive in the order in which they were sent.
    A message that is sent in a round, even at its very beginning, arrives before
    that round ends. To count rounds, use a single timer of `round_ms`, and set it
    again when it expires: the model checker ends a round by letting every pending
    timer expire, whatever its length.

    A traitor does not run your code. It may stay silent, or send to anyone, at any
    time and repeatedly, any message that any general sends in a run without
    traitors, with either order. It may also change one field of such a message, to
    a value that the field has in another message, or from a general's name to its
    own. It cannot forge `src`. There are no signatures.

    ## Properties

    - **agreement** (invariant): no two decisions of loyal generals differ.
    - **obedience** (invariant): if the commander is loyal, every loyal lieutenant
      decides on the commander's order.
    - **termination of all** (liveness): every loyal lieutenant decides.

    ## Hints

    In the algorithm OM(1), the lieutenants tell each other what the commander told
    them, and take the majority. A missing message counts as "retreat". Trust `src`
    and not the content of a message, and consider an order that arrives too late to
    be passed on.
"""

SKELETON = """
    from quorate.properties.consensus import Decided
    from quorate.workbench import Actor, Context, Map, Message, NodeId
    from quorate.workbench.labs.generals import LAB


    class Order(Message, frozen=True):
        order: str


    class Commander(Actor):
        lieutenants: tuple[NodeId, ...]
        order: str

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass  # Send self.order to self.lieutenants.


    class Lieutenant(Actor):
        commander: NodeId
        lieutenants: tuple[NodeId, ...]
        round_ms: int

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass

        def on_order(self, ctx: Context, src: NodeId, m: Order) -> None:
            pass

        def on_timer(self, ctx: Context, timer: str) -> None:
            pass  # Decide with ctx.output(Decided(order)).


    WORLDS = LAB.solution(commander=Commander, lieutenant=Lieutenant)
"""

COMMANDER = "p1"
LIEUTENANTS = ("p2", "p3", "p4")
ORDERS = ("attack", "retreat")
ROUND_MS = 200
REAL_ROUND_MS = 2_000
"""A round in real time, which must be long enough to connect the nodes on a busy machine."""

OBSERVED_STEPS_MAX = 200


def _world(roles: Roles, order: str, faulty: str, round_ms: int = ROUND_MS) -> World:
    """Build a world in which all generals run the student's code, and `faulty` need not decide."""

    def all_decided(state: GlobalState) -> bool:
        """Every loyal lieutenant decides."""
        return set(LIEUTENANTS) - {faulty} <= {node for node, _ in state.outputs(consensus.Decided)}

    obedience = with_inputs(consensus.obedience, [(COMMANDER, consensus.Commanded(order))])
    lieutenants = (
        roles.create(
            "lieutenant", name, commander=COMMANDER, lieutenants=LIEUTENANTS, round_ms=round_ms
        )
        for name in LIEUTENANTS
    )

    return World(
        processes=(
            roles.create("commander", COMMANDER, lieutenants=LIEUTENANTS, order=order),
            *lieutenants,
        ),
        properties=(
            *(() if faulty == COMMANDER else (obedience,)),
            consensus.agreement,
            msgspec.structs.replace(consensus.full_termination, holds=all_decided),
        ),
        network=Network.ROUNDS,
        crashable=frozenset(),
        synchronous=True,
    )


def _vocabulary(roles: Roles) -> tuple[Message, ...]:
    """Return the messages that the student's generals send without a traitor, for either order."""
    worlds = (_world(roles, order, "") for order in ORDERS)
    runs = (
        observed_messages(variant, seed=0, unsafe_ms=0, steps_max=OBSERVED_STEPS_MAX)
        for variant in worlds
    )
    return tuple(dict.fromkeys(message for run in runs for _, _, message in run))


def world(roles: Roles, order: str = "attack", traitor: str = "p3") -> World:
    """The commander p1 has three lieutenants. `traitor` names a general, or is "" for none."""
    base = _world(roles, order, traitor)
    if not traitor:
        return base

    loyal: list[NodeId] = [name for name in LIEUTENANTS if name != traitor]
    vocabulary = _vocabulary(roles)
    forger = Forger(vocabulary, (COMMANDER, *LIEUTENANTS), traitor)
    forged = (variant for message in vocabulary for variant in forger.variants(message))
    lies = tuple((to, message) for message in dict.fromkeys((*vocabulary, *forged)) for to in loyal)
    return msgspec.structs.replace(base, byzantine={traitor: lies})


def silent(roles: Roles, order: str = "attack", traitor: str = "p3", real: bool = False) -> World:
    """The traitor sends nothing. With `real`, the rounds are long enough for real sockets."""
    base = _world(roles, order, traitor, REAL_ROUND_MS if real else ROUND_MS)
    return with_stopped(base, traitor)


def _synchronous(draw: random.Random) -> Faults:
    delay_us = draw.choice(((500, 2_000), (0, 90_000), (50_000, 90_000)))
    return Faults(fifo=True, timing=Timing.SYNCHRONOUS, delay_us=delay_us, unsafe_ms=2_000)


def _cases(world: str, *traitors: str) -> tuple[Case, ...]:
    return tuple(
        Case(world, {"order": order, "traitor": traitor})
        for traitor in traitors
        for order in ORDERS[: 1 if traitor == COMMANDER else 2]
    )


LAB = Lab(
    name="generals",
    title="The Byzantine generals",
    chapter="Byzantine fault tolerance",
    protocol="byzantine_generals",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("commander", "lieutenant"),
    worlds={"main": world, "silent": silent},
    stages=(
        Simulated(
            name="no-faults",
            summary="All generals are loyal.",
            cases=_cases("main", ""),
            faults=no_faults,
            runs=4,
        ),
        Simulated(
            name="silence",
            summary="One general sends nothing, as if it had crashed.",
            cases=_cases("silent", COMMANDER, *LIEUTENANTS),
            faults=_synchronous,
            runs=28,
        ),
        Simulated(
            name="lies",
            summary="One general sends contradictory messages at random times.",
            cases=_cases("main", COMMANDER, *LIEUTENANTS),
            faults=_synchronous,
            runs=280,
        ),
        Walks(
            name="walks",
            summary="Lies and the messages of a round come in any order.",
            cases=_cases("main", COMMANDER, *LIEUTENANTS),
            walks=40,
        ),
        Exhaustive(
            name="model-check",
            summary="Everything that the commander, or the lieutenant p3, can do as a traitor.",
            cases=_cases("main", COMMANDER, "p3"),
            liveness=True,
        ),
        MessageCost(
            name="cost",
            summary="All generals are loyal.",
            cases=_cases("main", ""),
            messages_max=12,
        ),
        OnSockets(
            name="sockets",
            summary="The same actors run in real time with longer rounds, and p3 is silent.",
            cases=(Case("silent", {"real": True}),),
        ),
    ),
)
