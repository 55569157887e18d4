"""The lab on replicated logs and linearizability."""

from quorate.kernel import Actor, Context, GlobalState, Message, NodeId, World, eventually
from quorate.properties.history.models import TextRegister
from quorate.properties.linearizable import Called, History, Returned, answered, linearizable
from quorate.properties.log import Decided, log_agreement
from quorate.workbench.labs.fault_models import crashing, lossy, no_faults
from quorate.workbench.labs.harness import with_stopped
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.outages import Outages
from quorate.workbench.labs.sockets import OnSockets
from quorate.workbench.labs.stages import Case, MessageCost, Simulated, Walks, Waves, combinations

HANDOUT = """
    Build a key-value store on three replicas that behaves like a single copy, and
    that keeps working while any one replica is down. The usual way is a replicated
    log, with Multi-Paxos or Raft: all replicas apply the same requests in the same
    order.

    ## Interface

    The nodes n1, n2 and n3 each run your `Replica`. The clients c1, c2 and c3 are
    part of the lab.

    - `Replica.replicas` has the names of all replicas, including this one.
    - A client sends `ClientRequest(client, number, operation, key, text)` to one
      replica. `client` is its name, and `number` counts its requests from 1.
    - The operation "append" adds `text` to the end of the key's value, and "read"
      returns the value. Every key starts with the value "".
    - Any replica may respond, with `ctx.send(m.client, ClientResponse(m.number,
      value))`. For an append, the value is ignored.
    - A client has one request open at a time. If it gets no response within 200 to
      300 ms, it sends the same request to the next replica, and so on. So a replica
      that is not the leader may simply ignore requests.
    - When a replica learns that an entry of the log is committed, it must call
      `ctx.output(Decided(slot, value))`, before it responds to the client. `slot` is
      an `int`. `value` is `bytes` that contain the `text` of each request in the
      entry, such as `repr(request).encode()`. The grader needs this output to see
      that two logs have diverged, because clients rarely notice that.

    ## Fault model

    Messages may be lost, duplicated, reordered and delayed for any time, including
    those of clients. Replicas may crash at any moment, and then restart with only
    their `Stable` fields. One replica may go down permanently, at any moment. In the
    end, the others are up and messages get through. Clients do not crash. Without
    faults, a message takes at most 2 ms.

    ## Properties

    - **linearizable** (invariant): each operation appears to take effect exactly
      once, at some moment between its request and its response.
    - **log agreement** (invariant): no two outputs `Decided` have the same slot and
      different values.
    - **every client is answered** (liveness): every request gets a response.
    - **every append is decided** (liveness): the text of every append appears in the
      value of an output `Decided`.

    ## Hints

    A retried request can enter the log twice, but must be applied once: remember the
    number and the result of each client's latest request. A leader may have been
    replaced without knowing it, so the simplest correct read goes through the log.
    A `ClientRequest` can be stored in fields and in your own messages. The log need
    not be truncated. A heartbeat every 50 to 100 ms, and a random election timeout
    of 300 to 600 ms, work well.
"""

SKELETON = """
    from quorate.properties.log import Decided
    from quorate.workbench import Actor, Ballot, Context, Map, Message, NodeId, Stable
    from quorate.workbench.labs.replicated_store import LAB, ClientRequest, ClientResponse


    class Replica(Actor):
        replicas: tuple[NodeId, ...]

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass

        def on_timer(self, ctx: Context, timer: str) -> None:
            pass

        def on_request(self, ctx: Context, src: NodeId, m: ClientRequest) -> None:
            pass  # Replicate m, output Decided, apply m, and respond to m.client.


    WORLDS = LAB.solution(replica=Replica)
"""

REPLICAS = ("n1", "n2", "n3")
RETRY_MS = (200, 300)
PAUSE_MS = (0, 400)


def _appends_decided(state: GlobalState) -> bool:
    # Log agreement holds trivially for a solution that outputs no `Decided`, or always the same
    # value. A Raft that overwrites committed entries would then pass, unless a client happened to
    # read a lost entry.
    log = b"\n".join({output.value for _, output in state.outputs(Decided)})
    texts = (call.argument for _, call in state.outputs(Called) if call.name == "append")
    return all(str(text).encode() in log for text in texts)


appends_decided = eventually("every append is decided", _appends_decided)
"""For each append, a replica outputs `Decided(slot, value)` with the append's text in `value`."""

PROPERTIES = (linearizable(TextRegister()), log_agreement, answered, appends_decided)


class ClientRequest(Message, frozen=True):
    """Client → replica: "append" a text to the value of a key, or "read" the value."""

    client: NodeId
    number: int
    operation: str
    key: str
    text: str = ""


class ClientResponse(Message, frozen=True):
    """Replica → client: the request with this number has taken effect; `value` is what it read."""

    number: int
    value: str = ""


class Client(Actor):
    """A client that alternates between appends and reads, and retries at the next replica."""

    requests: int
    reads_first: bool
    target: int
    pause_ms: tuple[int, int] = PAUSE_MS
    number: int = 0
    pending: ClientRequest | None = None

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("request", self.pause_ms)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.pending is None:
            self.number += 1
            key = "y" if self.number in (3, 4) else "x"
            if self.number % 2 == self.reads_first:
                self.pending = ClientRequest(self.me, self.number, "read", key)
            else:
                text = f"[{self.me}.{self.number}]"
                self.pending = ClientRequest(self.me, self.number, "append", key, text)
            ctx.output(Called(self.pending.operation, self.pending.text or None, key))
        else:
            self.target = (self.target + 1) % len(REPLICAS)
        ctx.send(REPLICAS[self.target], self.pending)
        ctx.set_timer("request", RETRY_MS)

    def on_response(self, ctx: Context, src: NodeId, m: ClientResponse) -> None:
        """Complete the open request, and schedule the next one."""
        if self.pending is None or m.number != self.number:
            return ctx.ignore("not the open request")
        ctx.output(Returned(m.value if self.pending.operation == "read" else None))
        self.pending = None
        if self.number < self.requests:
            ctx.set_timer("request", self.pause_ms)
        else:
            ctx.cancel_timer("request")


def _world(replicas: list[Actor], clients: list[Actor]) -> World:
    return World(
        processes=(*replicas, *clients),
        observers=(History("history"),),
        properties=PROPERTIES,
        crashable=frozenset(REPLICAS),
        crashes=1,
    )


def _replica(roles: Roles, name: NodeId) -> Actor:
    return roles.create("replica", name, replicas=REPLICAS)


def world(
    roles: Roles, clients: int = 3, requests: int = 6, down: str = "", after: int = 0
) -> World:
    """Three replicas serve the clients c1, c2, …. The replica `down` stops after `after` steps."""
    base = _world(
        [_replica(roles, name) for name in REPLICAS],
        [Client(f"c{n + 1}", requests, n == 1, n % len(REPLICAS)) for n in range(clients)],
    )
    return with_stopped(base, down, after=after)


def busy(roles: Roles) -> World:
    """One client that sends 30 requests without a pause."""
    replicas = [_replica(roles, name) for name in REPLICAS]
    return _world(replicas, [Client("c1", 30, reads_first=False, target=0, pause_ms=(0, 0))])


_STOPS = combinations(down=REPLICAS, after=(3, 8, 20, 50))

LAB = Lab(
    name="replicated_store",
    title="A linearizable store on a replicated log",
    chapter="Paxos",
    protocol="multi_paxos",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("replica",),
    worlds={"main": world, "busy": busy},
    stages=(
        Simulated(
            name="no-faults",
            summary="Three clients with six requests each. Every message arrives once.",
            faults=no_faults,
            runs=5,
        ),
        Simulated(
            name="loss",
            summary="Messages are lost, duplicated, delayed and reordered, and replicas pause.",
            faults=lossy,
            runs=100,
        ),
        Outages(starts_ms=(0, 1_000), isolated=("n1",)),
        Simulated(
            name="crashes",
            summary="Replicas also crash and restart, and one may be permanently down.",
            cases=(*[Case()] * 6, *combinations(down=REPLICAS, after=(0, 50))),
            faults=crashing,
            runs=150,
        ),
        Simulated(
            name="stops",
            summary="One replica, which may be the leader, goes down permanently during the run.",
            cases=_STOPS,
            faults=no_faults,
            runs=3 * len(_STOPS),
        ),
        Walks(
            name="walks",
            summary="Messages and timers come in any order, with up to three crashes.",
            walks=600,
            crashes=3,
        ),
        Waves(
            name="waves",
            summary="Replicas take turns as the leader, and each wave of messages reaches other "
            "replicas. Turns end half done, old responses arrive late, replicas crash, and clients "
            "ask leaders that have been replaced. After each decision, the other two replicas go "
            "on alone.",
            walks=1_000,
            crashes=12,
        ),
        MessageCost(
            name="cost",
            summary="One client sends 30 requests without a pause, and there are no faults.",
            cases=(Case("busy"),),
            messages_max=400,
        ),
        OnSockets(
            name="sockets",
            summary="The same actors run in real time.",
            restarts=("n1",),
            steady_s=1.0,
        ),
    ),
)
