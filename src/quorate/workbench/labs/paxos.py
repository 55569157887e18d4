"""The lab on consensus."""

import msgspec

from quorate.kernel import Actor, GlobalState, Send, Start, World
from quorate.properties import consensus
from quorate.workbench.labs.fault_models import crashing, lossy, no_faults
from quorate.workbench.labs.harness import limited, with_inputs, with_stopped
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.outages import Outages
from quorate.workbench.labs.sockets import OnSockets
from quorate.workbench.labs.stages import (
    Case,
    Exhaustive,
    MessageCost,
    Simulated,
    Walks,
    Waves,
    combinations,
)

HANDOUT = """
    Several nodes each propose a value, and all of them must decide on the same one.
    Unlike in two-phase commit, no single node may be able to block the others.

    ## Interface

    The nodes p1, p2 and p3 each run your `Proposer`, and the nodes a1, a2 and a3
    each run your `Acceptor`. Some runs have fewer proposers.

    - `Proposer.value` is the value that this node proposes, a `str`.
    - `Proposer.acceptors` and `Acceptor.acceptors` have the names of all acceptors.
      Proposers do not know each other.
    - A proposer emits `ctx.output(Decided(value))` when it knows the decision.
      Repeating an output is harmless.

    ## Fault model

    Messages may be lost, duplicated, reordered and delayed for any time. Every node
    may crash at any moment, and then restarts with only its `Stable` fields. One
    acceptor or one proposer may go down permanently, at any moment. In the end, the
    other nodes are up and messages get through. Without faults, a message takes at
    most 2 ms.

    ## Properties

    - **agreement** (invariant): no two decisions differ, even across crashes.
    - **validity** (invariant): a decided value is the value of some proposer.
    - **termination** (liveness): every running proposer decides.

    ## Hints

    In Paxos, a proposer picks a ballot that nobody has used. In phase 1, a majority
    of the acceptors promise to accept no lower ballot, and report the last value
    that they accepted, with its ballot. The proposer adopts the reported value with
    the highest ballot, or its own if there is none. In phase 2, it asks the
    acceptors to accept that value, which is decided once a majority has done so. A
    proposer that gets no majority retries with a higher ballot.

    `Ballot(round, self.me)` is unique, and compares by round and then by name. Its
    fields are `round` and `proposer`, and a run shows `Ballot(2, "p1")` as `2p1`.
    `Ballot()` is lower than all others. Count distinct senders, and only replies to
    the current ballot. Random timeouts keep proposers from preempting each other
    forever. Decide what each role must remember across a crash.
"""

SKELETON = """
    from quorate.properties.consensus import Decided
    from quorate.workbench import Actor, Ballot, Context, Map, Message, NodeId, Stable
    from quorate.workbench.labs.paxos import LAB


    class Prepare(Message, frozen=True):
        ballot: Ballot


    class Proposer(Actor):
        acceptors: tuple[NodeId, ...]
        value: str

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass  # Get a value chosen, and emit it with ctx.output(Decided(value)).

        def on_timer(self, ctx: Context, timer: str) -> None:
            pass


    class Acceptor(Actor):
        acceptors: tuple[NodeId, ...]

        def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
            pass


    WORLDS = LAB.solution(proposer=Proposer, acceptor=Acceptor)
"""

ACCEPTORS = ("a1", "a2", "a3")
VALUES = {"p1": "red", "p2": "green", "p3": "blue"}


def world(roles: Roles, proposers: int = 3, down: str = "", after: int = 0) -> World:
    """The proposers p1, p2, … use three acceptors. The node `down` stops after `after` steps."""
    values = dict(list(VALUES.items())[:proposers])
    running = {name: value for name, value in values.items() if name != down}

    def all_decided(state: GlobalState) -> bool:
        """Once faults have ceased, every running proposer decides."""
        return running.keys() <= {node for node, _ in state.outputs(consensus.Decided)}

    heard = values if after else running
    proposals = [(name, consensus.Proposed(value)) for name, value in heard.items()]
    actors = (
        *(roles.create("proposer", me, acceptors=ACCEPTORS, value=values[me]) for me in values),
        *(roles.create("acceptor", me, acceptors=ACCEPTORS) for me in ACCEPTORS),
    )

    base = World(
        processes=actors,
        properties=(
            consensus.agreement,
            with_inputs(consensus.validity, proposals),
            msgspec.structs.replace(consensus.termination, holds=all_decided),
        ),
        crashes=1,
    )
    return with_stopped(base, down, after=after)


def small(roles: Roles, retries: bool = False) -> World:
    """Two proposers have only the acceptor a2 in common, which keeps the checker's search small.

    With `retries`, each proposer may retry once. Otherwise, one node may crash.
    """
    base = world(roles, proposers=2)
    unreachable = {"p1": ["a3"], "p2": ["a1"]}

    def limit(actor: Actor) -> Actor:
        if actor.me in ACCEPTORS:
            return limited(actor, timeouts=0)
        starts_at_once = any(type(effect) is Send for effect in actor.step(Start())[1])
        return limited(actor, int(retries) + int(not starts_at_once), unreachable[actor.me])

    return msgspec.structs.replace(
        base,
        processes=tuple(map(limit, base.processes)),
        properties=(*base.properties[:-1], consensus.decision),
        crashes=0 if retries else 1,
        bounds=("some links lose everything", "one crash, or at most one retry per proposer"),
    )


_NODES = (*VALUES, *ACCEPTORS)
_STOPS = combinations(down=_NODES, after=(1, 2, 3, 4, 6))

LAB = Lab(
    name="paxos",
    title="Consensus with Paxos",
    chapter="Paxos",
    protocol="paxos",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("proposer", "acceptor"),
    worlds={"main": world, "small": small},
    stages=(
        Simulated(
            name="no-faults",
            summary="One proposer, then three that compete. Every message arrives once.",
            cases=(Case(settings={"proposers": 1}), Case()),
            faults=no_faults,
            runs=40,
        ),
        Simulated(
            name="loss",
            summary="Messages are lost, duplicated, delayed and reordered, and nodes pause.",
            faults=lossy,
            runs=800,
        ),
        Outages(isolated=("p1",)),
        Simulated(
            name="crashes",
            summary="Nodes also crash and restart, and one may be permanently down.",
            cases=(*[Case()] * 12, *combinations(down=_NODES, after=(0, 4))),
            faults=crashing,
            runs=800,
        ),
        Simulated(
            name="stops",
            summary="One node goes down permanently in the middle of the protocol.",
            cases=_STOPS,
            faults=no_faults,
            runs=4 * len(_STOPS),
        ),
        Walks(
            name="walks",
            summary="Messages and timers come in any order, with up to three crashes.",
            cases=combinations(proposers=(3, 2)),
            walks=600,
            crashes=3,
        ),
        Waves(
            name="waves",
            summary="Proposers take turns, and each wave of their messages reaches other "
            "acceptors. Turns end half done, old responses arrive late, and nodes crash. After "
            "each decision, each majority goes on alone with another proposer.",
            cases=combinations(proposers=(3, 2)),
            walks=1_800,
            crashes=12,
        ),
        Exhaustive(
            name="model-check",
            summary="Two proposers, with retries or with one crash at any point.",
            cases=combinations("small", retries=(False, True)),
            states_max=200_000,
            reduce=True,
        ),
        MessageCost(
            name="cost",
            summary="One proposer and no faults.",
            cases=(Case(settings={"proposers": 1}),),
            messages_max=18,
        ),
        OnSockets(name="sockets", summary="The same actors run in real time.", restarts=("a2",)),
    ),
)
