"""The lab on leases and fencing tokens."""

import random

import msgspec

from quorate.kernel import Clocks, GlobalState, NodeId, World, always, eventually
from quorate.properties import lease
from quorate.workbench.labs.fault_models import FaultModel, crashing, lossy, no_faults
from quorate.workbench.labs.harness import limited, never_early, with_stopped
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
from quorate.workbench.sim import Faults

HANDOUT = """
    A lease is a lock that expires, so that a crashed holder does not block the
    others forever. But a holder's write can be delayed until after its lease has
    expired. Build a lease that a majority grants, and a resource that uses *fencing
    tokens* to reject such late writes.

    ## Interface

    The nodes c1, c2 and c3 each run your `Client`, the nodes a1, a2 and a3 your
    `Acceptor`, and the node r your `Resource`. Some runs have fewer clients, or one
    acceptor. Every client wants to hold the lease and write at least once.

    - `Client.acceptors` has the names of all acceptors, and `Client.resource` the
      name of the resource.
    - `Acceptor.term_ms` is how long a grant should last, by the acceptor's clock.
      It is 200 ms in most runs, and 3 s in some.
    - `Client.lease_ms` is a little shorter: while that much time passes on a
      client's clock, less than `term_ms` passes on any acceptor's.
    - Clients and acceptors are `Timed` actors: `ctx.at_ms` is the node's own clock,
      in whole milliseconds.
    - A token is a `Ballot(round, self.me)`, which compares by round and then by
      name. A later holder must have a higher token. `Ballot()` is the lowest. Its
      fields are `round` and `proposer`, and a run shows `Ballot(2, "c1")` as `2c1`.
    - A client that holds the lease writes by emitting `ctx.output(Used(token))`,
      and then sending a message of yours to the resource.
    - The resource emits `ctx.output(Written(token))` for each write that it accepts.

    ## Fault model

    Messages may be lost, duplicated, reordered and delayed for any time. Every node
    may pause, so its timers may expire late. It may also crash, and then restarts
    with only its `Stable` fields. One acceptor or one client may go down permanently, at
    any moment. In the end, the other nodes are up and messages get through. Without
    faults, a message takes at most 2 ms.

    Clocks run at slightly different speeds, and show unrelated times. A clock may
    start again after a crash, so do not keep a time in a `Stable` field.

    In the model checker, all clocks stand at 0 and, at some point, jump to
    `term_ms`. An acceptor's timer never expires early, so an acceptor may measure
    a term with a timer or with `ctx.at_ms`. A client's timer may expire at any time.

    ## Properties

    - **no two holders** (invariant): no `Used` follows a `Used` with a higher token.
    - **no stale write** (invariant): no `Written` follows a `Written` with a higher
      token.
    - **tokens are genuine** (invariant): a client uses only tokens with its own
      name, and the resource writes only tokens that were used.
    - **every client gets its turn** (liveness): a write of every running client is
      accepted.
    - **a majority grants** (invariant, only with two acceptors down from the start):
      no client emits `Used`.
    - **the acceptors suffice** (liveness, only with the resource down from the
      start): some client emits `Used`.

    ## Hints

    An acceptor grants the lease to one client at a time. A client cannot know when
    a grant was made, only that this was after it sent the request. A restarted
    acceptor may have made a grant that has not expired yet. A client's timer may
    be late, so check the clock before each write. Clients that split the acceptors
    between them should release their grants, or else retry after a random time
    that is long enough for all grants to expire.
"""

SKELETON = """
    from quorate.properties.lease import Used, Written
    from quorate.workbench import Actor, Ballot, Context, Message, NodeId, Stable, Timed
    from quorate.workbench.labs.lease import LAB


    class Acquire(Message, frozen=True):
        token: Ballot


    class Write(Message, frozen=True):
        token: Ballot


    class Client(Timed):
        acceptors: tuple[NodeId, ...]
        resource: NodeId
        lease_ms: int

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass  # Acquire the lease, then emit Used(token) and send a Write.

        def on_timer(self, ctx: Context, timer: str) -> None:
            pass


    class Acceptor(Timed):
        term_ms: int

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass

        def on_acquire(self, ctx: Context, src: NodeId, m: Acquire) -> None:
            pass


    class Resource(Actor):
        def on_write(self, ctx: Context, src: NodeId, m: Write) -> None:
            pass  # Accept a write with ctx.output(Written(m.token)).


    WORLDS = LAB.solution(client=Client, acceptor=Acceptor, resource=Resource)
"""

ACCEPTORS = ("a1", "a2", "a3")
TERM_MS = 200
LONG_TERM_MS = 3_000
DRIFT_PPM = 20_000
CLOCKS = Clocks(tick_ms=TERM_MS, ticks=1, drift_ppm=0)
"""Time in the checker: one term passes at some point. Only the simulator lets clocks drift."""
DRIFTING_TICK_MS = 50
"""The shortest tick in which clocks drift by a whole number of milliseconds."""


def _are_genuine(state: GlobalState) -> bool:
    """A client uses only tokens with its own name, and only used tokens are written."""
    # The other invariants compare tokens, and would hold if all clients used the same one.
    used = state.outputs(lease.Used)
    written = {output.token for _, output in state.outputs(lease.Written)}
    are_own = all(output.token.proposer == node for node, output in used)
    return are_own and written <= {output.token for _, output in used}


def _world(
    roles: Roles, clients: int, acceptors: tuple[NodeId, ...], term_ms: int, down: str = ""
) -> World:
    names = [f"c{number}" for number in range(1, clients + 1)]
    lease_ms = lease.lease_ms(term_ms, DRIFT_PPM)

    def all_wrote(state: GlobalState) -> bool:
        """Once faults have ceased, the resource has performed a write of every running client."""
        writers = {output.token.proposer for _, output in state.outputs(lease.Written)}
        return writers >= set(names) - {down}

    return World(
        processes=(
            *(
                roles.create("client", name, acceptors=acceptors, resource="r", lease_ms=lease_ms)
                for name in names
            ),
            *(roles.create("acceptor", name, term_ms=term_ms) for name in acceptors),
            roles.create("resource", "r"),
        ),
        observers=(lease.Ledger("ledger"),),
        properties=(
            lease.exclusion,
            lease.fencing,
            always("tokens are genuine", _are_genuine),
            msgspec.structs.replace(lease.progress, holds=all_wrote),
        ),
        crashes=1,
    )


def world(
    roles: Roles,
    clients: int = 3,
    down: str = "",
    after: int = 0,
    crashing: str = "",
    long_terms: bool = False,
) -> World:
    """The clients c1, c2, … get leases from three acceptors, and write to the resource r.

    The node `down` stops permanently after `after` steps. Only the nodes whose names begin with
    `crashing` may crash or pause. With `long_terms`, a grant lasts 3 s instead of 200 ms.
    """
    base = _world(roles, clients, ACCEPTORS, LONG_TERM_MS if long_terms else TERM_MS, down)
    crashable = frozenset(actor.me for actor in base.processes if actor.me.startswith(crashing))
    return msgspec.structs.replace(with_stopped(base, down, after=after), crashable=crashable)


def ticking(
    roles: Roles, clients: int = 3, acceptors: int = 3, long_terms: bool = False, drift: bool = True
) -> World:
    """The clocks advance in ticks, as walks require. Without `drift`, a term has 40 ticks."""
    term_ms = LONG_TERM_MS if long_terms else TERM_MS
    clocks = Clocks(
        tick_ms=DRIFTING_TICK_MS if drift else term_ms // 40,
        ticks=10_000,
        drift_ppm=DRIFT_PPM if drift else 0,
    )
    base = _world(roles, clients, ACCEPTORS[:acceptors], term_ms)
    return msgspec.structs.replace(base, clocks=clocks)


def minority(roles: Roles, up: str = "a1") -> World:
    """Only the acceptor `up` runs, so nobody may get the lease."""

    def is_unused(state: GlobalState) -> bool:
        """No client acts as the holder without the grants of a majority of the acceptors."""
        return not state.outputs(lease.Used)

    base = with_stopped(world(roles), *(set(ACCEPTORS) - {up}))
    return msgspec.structs.replace(base, properties=(always("a majority grants", is_unused),))


def without_resource(roles: Roles) -> World:
    """The resource is down, which must not keep the acceptors from granting the lease."""

    def is_used(state: GlobalState) -> bool:
        """Some client gets the lease from the acceptors, without the help of the resource."""
        return bool(state.outputs(lease.Used))

    base = world(roles, down="r")
    granted = eventually("the acceptors suffice", is_used)
    return msgspec.structs.replace(base, properties=(*base.properties[:-1], granted))


def small(roles: Roles, crashes: str = "a1") -> World:
    """Two clients share one acceptor, for the checker. The node `crashes` may crash once."""
    base = _world(roles, 2, ACCEPTORS[:1], TERM_MS)
    actors = (limited(actor, timeouts=3) for actor in base.processes)
    return msgspec.structs.replace(
        base,
        processes=tuple(never_early(actor) if actor.me in ACCEPTORS else actor for actor in actors),
        properties=(*base.properties[:-1], lease.held),
        crashable=frozenset({crashes}),
        clocks=CLOCKS,
        bounds=("three timeouts for each node", "one crash"),
    )


def _with_clocks(model: FaultModel) -> FaultModel:
    def draw_faults(draw: random.Random) -> Faults:
        return msgspec.structs.replace(
            model(draw), drift_ppm=DRIFT_PPM, skew_ms=5_000, pause_ms=(50, 500)
        )

    return draw_faults


def _quiet(draw: random.Random) -> Faults:
    """Inject no faults, but run for three seconds, so that a client has time to misbehave."""
    return msgspec.structs.replace(_with_clocks(no_faults)(draw), unsafe_ms=3_000)


_STOPS = combinations(down=("c1", "c2", "c3", *ACCEPTORS), after=(0, 1, 2, 3, 4, 6, 9))
_SOME_LONG = (False, False, False, True)
"""One timed run in four has long terms, in which a holder may take thousands of steps."""
_TICKING = combinations(
    "ticking", clients=(2, 3), acceptors=(1, 3), long_terms=(False, True), drift=(False, True)
)
_SMALLEST = _TICKING[:1]
"""Two clients and one acceptor need the fewest steps for a lease, so their walks go deepest."""

LAB = Lab(
    name="lease",
    title="A lease with a fence",
    chapter="Paxos",
    protocol="lease",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("client", "acceptor", "resource"),
    worlds={
        "main": world,
        "ticking": ticking,
        "minority": minority,
        "without_resource": without_resource,
        "small": small,
    },
    stages=(
        Simulated(
            name="no-faults",
            summary="Three clients compete. Every message arrives once.",
            faults=_with_clocks(no_faults),
            runs=10,
        ),
        Simulated(
            name="loss",
            summary="Messages are lost, duplicated, delayed and reordered, and nodes pause.",
            cases=combinations(long_terms=_SOME_LONG),
            faults=_with_clocks(lossy),
            runs=160,
        ),
        Outages(starts_ms=(0, 1), isolated=("r",)),
        Simulated(
            name="crashes",
            summary="Nodes also crash and restart, and one acceptor may be permanently down.",
            cases=combinations(down=("", "a1"), crashing=("", "r", "a"), long_terms=_SOME_LONG),
            faults=_with_clocks(crashing),
            runs=168,
        ),
        Simulated(
            name="stops",
            summary="One acceptor or one client, which may be the holder, goes down permanently.",
            cases=_STOPS,
            faults=_with_clocks(no_faults),
            runs=2 * len(_STOPS),
        ),
        Simulated(
            name="majority",
            summary="Two acceptors, or the resource, are down from the start.",
            cases=(*(Case("minority", {"up": up}) for up in ACCEPTORS), Case("without_resource")),
            faults=_quiet,
            runs=4,
        ),
        Walks(
            name="walks",
            summary="Messages come in any order and timers at any time after they are due, with up "
            "to three crashes.",
            cases=_TICKING,
            walks=80,
            crashes=3,
        ),
        Waves(
            name="waves",
            summary="Clients take turns, and each wave of their messages reaches other acceptors. "
            "Turns end half done, old responses arrive late, time passes, and nodes crash. At each "
            "use of the lease, the other clients try to get it, also from restarted acceptors.",
            cases=(*_TICKING, *_SMALLEST * 8),
            walks=50,
            crashes=12,
        ),
        Exhaustive(
            name="model-check",
            summary="Two clients, one acceptor, and one crash of any role.",
            cases=tuple(Case("small", {"crashes": node}) for node in ("a1", "r", "c1")),
            states_max=150_000,
        ),
        MessageCost(
            name="cost",
            summary="One client and no faults.",
            cases=(Case(settings={"clients": 1}),),
            messages_max=20,
            until=lease.Written,
        ),
        OnSockets(name="sockets", summary="The same actors run in real time.", restarts=("r",)),
    ),
)
