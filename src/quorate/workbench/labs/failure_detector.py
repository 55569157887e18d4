"""The lab on failure detectors."""

import random

import msgspec

from quorate.kernel import (
    Actor,
    Context,
    GlobalState,
    NodeId,
    Output,
    Process,
    Threshold,
    World,
    always,
    instance,
)
from quorate.kernel.process import runner_of
from quorate.properties import detection
from quorate.workbench.labs.fault_models import crashing, lossy, no_faults
from quorate.workbench.labs.harness import Stopped, with_state
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.sockets import OnSockets
from quorate.workbench.labs.stages import Case, MessageCost, Simulated, Walks
from quorate.workbench.labs.stalls import Stalls
from quorate.workbench.sim import Faults

HANDOUT = """
    A node cannot tell a crashed peer from a slow one, so a failure detector makes
    mistakes. Build an *eventually perfect* detector: it suspects every crashed
    node, and at some point stops suspecting the nodes that are running.

    ## Interface

    Each of the nodes n1, n2 and n3 runs an application, which is part of the lab,
    and your `Detector`. Your actors are called "n1.fd", "n2.fd" and "n3.fd".

    - `Detector.peers` has the names of the other detectors.
    - `ctx.output(Suspect(peer))` tells the application that you suspect a peer, and
      `ctx.output(Trust(peer))` that you no longer do. Repeating either is harmless.
    - When a node starts or restarts, its application trusts all peers.

    ## Fault model

    For a while, messages may be lost, duplicated, reordered and delayed, and nodes
    may pause, or crash and restart. A node may also crash permanently, even before it
    has sent anything. In the end, every message arrives within some bound, but you
    do not know that bound: it may be milliseconds or minutes.

    ## Properties

    - **strong completeness** (liveness): every node that has crashed permanently is
      suspected by every running node.
    - **eventual strong accuracy** (liveness): no running node is suspected by a
      running node.
    - **prompt detection** (invariant, only without other faults): a node that is
      down from the start is suspected within one second.

    ## Hints

    Send heartbeats or pings, and suspect a peer after a timeout. No fixed timeout
    is both prompt and accurate, so learn from each false suspicion. A timer can be
    named after a peer, as in `ctx.set_timer(("silence", peer), 300)`.
"""

SKELETON = """
    from quorate.workbench import Actor, Context, Map, Message, NodeId, Timer
    from quorate.workbench.labs.failure_detector import LAB, Suspect, Trust


    class Heartbeat(Message, frozen=True):
        pass


    class Detector(Actor):
        peers: tuple[NodeId, ...]

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass

        def on_timer(self, ctx: Context, timer: Timer) -> None:
            pass  # Suspect a peer with ctx.output(Suspect(peer)).

        def on_heartbeat(self, ctx: Context, src: NodeId, m: Heartbeat) -> None:
            pass  # Take a suspicion back with ctx.output(Trust(src)).


    WORLDS = LAB.solution(detector=Detector)
"""

NODES = ("n1", "n2", "n3")
TICK_MS = 350
AUDIT_MS = 20_000
SLOW_HEAL_MS = 300_000
PROMPT_TICKS = 3
"""The ticks after which a node that never started must be suspected: just over one second."""


class Suspect(Output, frozen=True):
    """The detector suspects that `peer` has crashed."""

    peer: NodeId


class Trust(Output, frozen=True):
    """The detector no longer suspects `peer`."""

    peer: NodeId


class Application(detection.Detector):
    """Records what the student's detector reports, in the form that the properties read.

    `quiet_ticks` counts the ticks since the set of suspects last changed, up to `STEADY`.
    """

    group: Threshold  # tells the simulator that all nodes but one may crash permanently
    suspected: frozenset[NodeId] = frozenset()
    quiet_ticks: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", TICK_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.quiet_ticks += 1
        if self.quiet_ticks < detection.STEADY:
            ctx.set_timer("tick", TICK_MS)

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if not isinstance(output, Suspect | Trust):
            return ctx.ignore(f"expected the output Suspect or Trust, got {output!r}")

        node = runner_of(output.peer)
        if isinstance(output, Suspect) != (node in self.suspected):
            self.suspected ^= {node}
            self.quiet_ticks = 0
            ctx.set_timer("tick", TICK_MS)
            ctx.output(output)

    def monitored(self) -> tuple[NodeId, ...]:
        return tuple(node for node in NODES if node != self.me)

    def suspects(self, node: NodeId) -> bool:
        return node in self.suspected

    def steady(self, node: NodeId) -> int:
        return self.quiet_ticks


class Auditor(Application):
    """An application that checks whether every suspicion is eventually withdrawn.

    At `AUDIT_MS`, it copies the current suspects to `unrevoked`. It removes a node from that set
    when the detector trusts the node again.
    """

    unrevoked: frozenset[NodeId] | None = None

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("audit", AUDIT_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "audit":
            self.unrevoked = self.suspected

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        Application.on_instance_output(self, ctx, role, output)
        if self.unrevoked is not None:
            self.unrevoked &= self.suspected


def _as_reported(state: GlobalState) -> GlobalState:
    """Reduce a state to the applications, so that properties see only what detectors report."""
    return GlobalState(
        {application.me: application for application in state.roles(Application)}, state.emitted
    )


def _nodes(roles: Roles, kind: type[Application], down: str = "") -> tuple[Actor, ...]:
    nodes = []
    for name in NODES:
        me = instance(name, "fd")
        peers = tuple(instance(other, "fd") for other in NODES if other != name)
        detector = roles.create("detector", me, peers=peers)
        application = kind(name, Threshold(NODES, 1))
        nodes.append(Stopped(me) if name == down else Process(name, (application, detector)))
    return tuple(nodes)


def world(roles: Roles, down: str = "") -> World:
    """Three nodes monitor each other. The node `down`, if given, is down from the start."""
    return World(
        processes=_nodes(roles, Application, down),
        properties=(
            with_state(detection.completeness, _as_reported),
            with_state(detection.eventual_accuracy, _as_reported),
        ),
        crashes=1,
    )


def prompt(roles: Roles) -> World:
    """n3 is down, and has to be suspected soon. The simulator must inject no faults."""

    def is_prompt(state: GlobalState) -> bool:
        """A node that is down from the start is suspected within one second."""
        return all(
            application.suspects("n3") or application.quiet_ticks < PROMPT_TICKS
            for application in state.roles(Application)
        )

    base = world(roles, down="n3")
    in_time = always("prompt detection", is_prompt, reads_actors=True)
    return msgspec.structs.replace(
        base, properties=(in_time, *base.properties), crashes=0, synchronous=True
    )


def slow(roles: Roles) -> World:
    """Build a world that requires each suspicion of a running node to be revoked eventually.

    The same node may be suspected again later. Whether a detector learns from its mistakes is
    tested by the stage `Stalls`.
    """

    def is_revoked(state: GlobalState) -> bool:
        """No running node is suspected permanently, however long its messages take."""
        return all(auditor.unrevoked == frozenset() for auditor in state.roles(Auditor))

    accuracy = msgspec.structs.replace(detection.eventual_accuracy, holds=is_revoked)
    return World(processes=_nodes(roles, Auditor), properties=(accuracy,))


def _slow(draw: random.Random) -> Faults:
    """Draw message delays that vary widely throughout the run."""
    return Faults(
        delay_us=(1_000, draw.choice((400, 1_000, 4_000)) * 1_000),
        unsafe_ms=AUDIT_MS,
        heal_ms=SLOW_HEAL_MS,
    )


def _distant(draw: random.Random) -> Faults:
    """Return delays that always exceed the initial timeout of a prompt detector."""
    return Faults(delay_us=(700_000, 900_000), unsafe_ms=AUDIT_MS, heal_ms=SLOW_HEAL_MS)


def _stopping(draw: random.Random) -> Faults:
    return msgspec.structs.replace(crashing(draw), stop_rate=draw.choice((0.0, 0.5)))


LAB = Lab(
    name="failure_detector",
    title="An eventually perfect failure detector",
    chapter="Coordination and consensus",
    protocol="heartbeat",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("detector",),
    worlds={"main": world, "prompt": prompt, "slow": slow},
    stages=(
        Simulated(
            name="no-faults",
            summary="Every message arrives within 2 ms. In half of the runs, n3 is down.",
            cases=(Case("prompt"), Case()),
            faults=no_faults,
            runs=4,
        ),
        Simulated(
            name="loss",
            summary="Messages are lost, duplicated, delayed and reordered, and nodes pause.",
            cases=(Case(), Case(settings={"down": "n1"})),
            faults=lossy,
            runs=20,
        ),
        Stalls(
            name="stalls",
            summary="n3 is down. The messages of n2 are held back until n1 suspects it, again and "
            "again. The silence that n1 tolerates must keep growing, by small or large steps.",
            cases=(Case(settings={"down": "n3"}),),
            observer="n1",
            peer="n2",
        ),
        Simulated(
            name="jitter",
            summary="Each message takes a random time of up to several seconds, forever. Mistakes "
            "may go on, but a suspicion must end within five minutes.",
            cases=(Case("slow"),),
            faults=_slow,
            runs=6,
        ),
        Simulated(
            name="slow-network",
            summary="The same, but every message takes almost a second.",
            cases=(Case("slow"),),
            faults=_distant,
            runs=2,
        ),
        Simulated(
            name="crashes",
            summary="Nodes also crash. Some restart, and some stay down.",
            faults=_stopping,
            runs=60,
        ),
        Walks(
            name="walks",
            summary="Messages and timers come in any order, with up to three crashes. A detector "
            "may then suspect anyone, but must not raise an exception.",
            walks=60,
            crashes=3,
        ),
        MessageCost(
            name="cost",
            summary="Three running nodes and no faults.",
            messages_max=750,
            during_ms=5_000,
        ),
        OnSockets(
            name="sockets",
            summary="The same actors run in real time, with n3 down.",
            cases=(Case(settings={"down": "n3"}),),
            restarts=("n2",),
        ),
    ),
)
