"""The lab on the normal case of PBFT."""

import random
from collections.abc import Iterable
from functools import lru_cache, partial

from msgspec.structs import replace

from quorate.kernel import Authenticated, Message, Network, NodeId, Signed, World
from quorate.properties import ordering
from quorate.properties.replication import Proof
from quorate.runtime.signing import rewritten
from quorate.workbench.labs.fault_models import no_faults
from quorate.workbench.labs.forgery import Forger
from quorate.workbench.labs.harness import Stopped, observed_messages, with_inputs, with_stopped
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.stages import Case, Exhaustive, MessageCost, Simulated, Walks
from quorate.workbench.sim import Faults
from quorate.workbench.sim.quiescence import Envelope

HANDOUT = """
    Four replicas execute the operations of their clients in one order, which the
    primary proposes. One replica may be a traitor, even the primary. This is the
    normal case of PBFT: a lying primary is not replaced, so it can stop all progress,
    but it must not make the correct replicas disagree.

    ## Interface

    The nodes r1, r2, r3 and r4 each run your `Replica`, and c1 and c2 your `Client`.

    - `replicas` has the names of all replicas, in both roles. The first one is the
      primary. `Replica.clients` has the names of all clients.
    - A client requests `Client.operation` when it starts. That is its only operation,
      and differs from those of other clients. Some clients may never start.
    - A replica emits `ctx.output(Prepared(seq, operation))` once it knows that no other
      operation can be prepared with the sequence number `seq`. Emit it before you tell
      other replicas.
    - A replica emits `Executed(seq, operation)` when it executes an operation. The
      result is 1 for the first operation that it executes, and 2 for the second.
    - A client emits `Accepted(result)` when it knows the result of its operation.

    ## Fault model

    Messages may be delayed for any time, reordered and duplicated, but are not lost.
    Correct nodes do not crash. You need no timers.

    A traitor does not run your code. It may stay silent, or send to anyone, at any
    time and repeatedly, any message that any node sends in a run without traitors,
    with the requests in either order, or with an operation that nobody has requested.
    It may also change one field of a replica's message, to a value that the field has
    in another message, or from a node's name to its own. It cannot forge `src`.

    Clients may sign, and replicas may not. `ctx.sign(message)` returns a `Signed[…]`
    with the fields `signer` and `content`, which can be a field of your messages. The
    traitor signs in its own name. In some runs, the clients are in league with it: they
    do not run your code either, may send any of those messages, and it has their keys.

    ## Properties

    They are about the correct nodes only.

    - **prepared agreement** (invariant): no two operations are prepared with one
      sequence number.
    - **prepared before it is executed** (invariant): an operation is executed only once
      two correct replicas have prepared it with that sequence number. A view change
      relies on this to learn of everything that may have been executed.
    - **one order** (invariant): all replicas execute the same operations in the same
      order, though some may lag behind.
    - **at most once** (invariant): no replica executes an operation twice.
    - **request validity** (invariant): if the clients are correct, every executed
      operation was requested by one of them.
    - **true results** (invariant): a client accepts only a result that a correct replica
      has computed for its operation.
    - **every request has its result** (liveness, only if the primary and the clients
      are correct): every client that has started accepts a result.

    ## Hints

    The primary gives each request a number (pre-prepare). The backups tell all replicas
    what they have accepted (prepare), and each replica tells all others once a quorum
    agrees (commit). Count senders and not messages, and only votes that match in every
    field. A vote may arrive before the pre-prepare. How many replicas must vote so that
    two quorums share a correct one, and how many equal replies include a correct one?
"""

SKELETON = """
    from quorate.properties.ordering import Accepted, Executed, Prepared
    from quorate.workbench import Actor, Context, Map, Message, NodeId, Signed
    from quorate.workbench.labs.pbft import LAB


    class Operation(Message, frozen=True):
        name: str


    class Request(Message, frozen=True):
        operation: Signed[Operation]


    class Replica(Actor):
        replicas: tuple[NodeId, ...]
        clients: tuple[NodeId, ...]

        def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
            pass  # Order it, emit Prepared and then Executed, and reply to the client.


    class Client(Actor):
        replicas: tuple[NodeId, ...]
        operation: str

        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.send(self.replicas[0], Request(ctx.sign(Operation(self.operation))))


    WORLDS = LAB.solution(replica=Replica, client=Client)
"""

REPLICAS = ("r1", "r2", "r3", "r4")
PRIMARY = REPLICAS[0]
OPERATIONS = {"c1": "red", "c2": "blue"}
FORGED = ("c1", "forged")
"""The request of a run whose messages the traitor knows, but which no client makes."""

OBSERVED_SEEDS = 8
"""How many runs with both requests are observed: enough for the primary to get either first."""

OBSERVED_STEPS_MAX = 500


def _world(roles: Roles, operations: dict[NodeId, str]) -> World:
    """Build a world without a traitor, in which only the clients in `operations` start."""
    replicas = (
        roles.create("replica", name, replicas=REPLICAS, clients=tuple(OPERATIONS))
        for name in REPLICAS
    )
    clients = (
        roles.create("client", name, replicas=REPLICAS, operation=operations[name])
        if name in operations
        else Stopped(name)
        for name in OPERATIONS
    )
    requests = [(name, ordering.Requested(operation)) for name, operation in operations.items()]
    properties = (*ordering.invariants(faults=1), ordering.progress)

    return World(
        processes=(*replicas, *clients),
        properties=tuple(with_inputs(prop, requests) for prop in properties),
        network=Network.MULTISET,
        crashable=frozenset(),
    )


@lru_cache(maxsize=4)
def _observed(roles: Roles, *requests: tuple[NodeId, str]) -> tuple[Envelope, ...]:
    """Return the messages of runs without a traitor, with their senders and receivers."""
    unjudged = replace(_world(roles, dict(requests)), properties=())
    runs = (
        observed_messages(unjudged, seed, unsafe_ms=1_000, steps_max=OBSERVED_STEPS_MAX)
        for seed in range(OBSERVED_SEEDS if len(requests) > 1 else 1)
    )
    return tuple(dict.fromkeys(envelope for run in runs for envelope in run))


def _known(roles: Roles, colluding: bool) -> tuple[Envelope, ...]:
    """Return the messages that a traitor can replay, as observed in runs of the student's code.

    Unless the clients are `colluding`, this includes the messages of a run with a forged request.
    """
    return _observed(roles, *OPERATIONS.items()) + (() if colluding else _observed(roles, FORGED))


def _as_client(roles: Roles, traitor: NodeId) -> tuple[Envelope, ...]:
    """Return the messages of a run in which the other replicas treat the traitor as a client.

    These messages are needed to catch a backup that accepts requests from any signer. The lab
    cannot build them itself: a request's digest may depend on the signer, and only the student's
    code can compute that digest.
    """
    others = tuple(name for name in REPLICAS if name != traitor)
    names, clients = (*others, traitor), (*OPERATIONS, traitor)
    replicas = (roles.create("replica", name, replicas=names, clients=clients) for name in others)
    client = roles.create("client", traitor, replicas=names, operation=FORGED[1])
    run = World(processes=(*replicas, client, *map(Stopped, OPERATIONS)), properties=())
    return tuple(observed_messages(run, seed=0, unsafe_ms=1_000, steps_max=OBSERVED_STEPS_MAX))


def _signed_by(traitor: NodeId, proof: Proof) -> Proof:
    """Return the traitor's own signature or MAC in place of a client's."""
    if proof.author not in OPERATIONS:
        return proof
    if isinstance(proof, Signed):
        return Signed(traitor, proof.content)
    return Authenticated(traitor, proof.content, proof.receivers)


def _attacked(base: World, observed: Iterable[Envelope], traitor: NodeId, colluding: bool) -> World:
    """Return a copy of `base` in which the traitor may send any of the observed messages.

    A message that was meant for a replica may go to any correct replica, and one for a client to
    any correct client. With `colluding`, the clients are faulty too: they may repeat their own
    messages, and c1 may also vote as if it were a replica.
    """
    faulty = (traitor, *OPERATIONS) if colluding else (traitor,)
    lies: dict[NodeId, dict[tuple[NodeId, Message], None]] = {name: {} for name in faulty}
    for src, receiver, message in observed:
        lie = message if colluding else rewritten(message, partial(_signed_by, traitor))
        for to in REPLICAS if receiver in REPLICAS else OPERATIONS:
            if to not in faulty:
                lies[traitor][to, lie] = None
                if colluding and src in REPLICAS[1:]:
                    lies["c1"][to, lie] = None
        if colluding and src in OPERATIONS and receiver not in faulty:
            lies[src][receiver, message] = None

    return replace(
        base,
        properties=base.properties[: -1 if colluding or traitor == PRIMARY else None],
        network=Network.SET,
        byzantine={name: tuple(messages) for name, messages in lies.items()},
    )


def world(roles: Roles, traitor: str = "", colluding: bool = False, absent: str = "") -> World:
    """Four replicas serve two clients.

    `traitor` names a faulty replica, or is "" for none. With `colluding`, the clients are in league
    with the traitor. `absent` names a client that never starts.
    """
    base = _world(
        roles, {name: operation for name, operation in OPERATIONS.items() if name != absent}
    )
    if not traitor:
        return base
    return _attacked(base, _known(roles, colluding), traitor, colluding)


def forging(roles: Roles, traitor: str = PRIMARY, colluding: bool = True) -> World:
    """The traitor also changes single fields of the messages of replicas."""
    known = _known(roles, colluding) + (() if colluding else _as_client(roles, traitor))
    forger = Forger((message for _, _, message in known), (*REPLICAS, *OPERATIONS), traitor)
    # The requests of clients stay as they are. If c1 requested the operation of c2, a replica that
    # rightly serves each client once would seem to execute one operation twice.
    lies = (
        (src, receiver, variant)
        for src, receiver, message in known
        for variant in (forger.variants(message) if src in REPLICAS else (message,))
    )
    return _attacked(world(roles), dict.fromkeys(lies), traitor, colluding)


def silent(roles: Roles, traitor: str = "r3") -> World:
    """A backup sends nothing."""
    return with_stopped(world(roles), traitor)


def small(roles: Roles) -> World:
    """A lying primary in league with both clients, and one sequence number, for the checker."""
    alone = (envelope for request in OPERATIONS.items() for envelope in _observed(roles, request))
    attacked = _attacked(_world(roles, OPERATIONS), alone, PRIMARY, colluding=True)
    return replace(
        attacked,
        properties=(*attacked.properties, ordering.executes),
        bounds=("the traitor uses the first sequence number",),
    )


def _late(draw: random.Random) -> Faults:
    """Draw faults that duplicate messages, and delay them so that a traitor's can overtake them."""
    return Faults(
        duplicate=draw.choice((0.0, 0.3)),
        delay=draw.choice((0.3, 1.0)),
        extra_delay_us=draw.choice((200_000, 1_500_000)),
        unsafe_ms=3_000,
    )


def _cases(*traitors: NodeId) -> tuple[Case, ...]:
    return tuple(
        Case(settings={"traitor": traitor, "colluding": colluding})
        for traitor in traitors
        for colluding in (True, False)
    )


LAB = Lab(
    name="pbft",
    title="PBFT with a lying primary",
    chapter="Byzantine fault tolerance",
    protocol="pbft_normal_case",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("replica", "client"),
    worlds={"main": world, "forging": forging, "silent": silent, "small": small},
    stages=(
        Simulated(
            name="no-faults",
            summary="All nodes are correct. In some runs, only one client starts.",
            cases=(Case(), Case(settings={"absent": "c1"}), Case(settings={"absent": "c2"})),
            faults=no_faults,
            runs=9,
        ),
        Simulated(
            name="silence",
            summary="Messages are late and duplicated, and one backup may send nothing.",
            cases=(Case(), *(Case("silent", {"traitor": name}) for name in REPLICAS[1:])),
            faults=_late,
            runs=120,
        ),
        Simulated(
            name="lying-primary",
            summary="The primary sends contradictory messages at random times.",
            cases=_cases(PRIMARY),
            faults=_late,
            runs=160,
        ),
        Simulated(
            name="lying-backup",
            summary="A backup does so, and also poses as the primary and as a client.",
            cases=_cases(*REPLICAS[1:]),
            faults=_late,
            runs=120,
        ),
        Simulated(
            name="forgery",
            summary="The primary or a backup also changes single fields of messages.",
            cases=tuple(Case("forging", case.settings) for case in _cases(PRIMARY, PRIMARY, "r4")),
            faults=_late,
            runs=60,
        ),
        Walks(
            name="walks",
            summary="Messages and the lies of the primary or of a backup come in any order.",
            cases=_cases(PRIMARY, "r4"),
            walks=250,
        ),
        Exhaustive(
            name="model-check",
            summary="Everything that a lying primary can do with the first sequence number.",
            cases=(Case("small"),),
            states_max=30_000,
        ),
        MessageCost(
            name="cost",
            summary="One client makes its request, and all nodes are correct.",
            cases=(Case(settings={"absent": "c2"}),),
            messages_max=44,
        ),
    ),
)
