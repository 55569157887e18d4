"""A sandbox for experiments: time passes, and things fail, only when you say so.

Two-phase commit blocks when its coordinator fails at the wrong moment. Run it up to that moment:

>>> from quorate.properties.commit import Decided, Prepared
>>> from quorate.protocols import build_world
>>> from quorate.workbench.sim import Sandbox
>>> sandbox = Sandbox(build_world("two_phase_commit"))
>>> list(sandbox.actors)
['tm', 'rm1', 'rm2', 'rm3']
>>> sandbox.run_until(lambda: len(sandbox.outputs(Prepared)) == 3)
True
>>> sandbox.crash("tm")

A minute later, nobody knows how the transaction ended, because only the coordinator can decide.
When it is back, it aborts the undecided transaction:

>>> sandbox.run(for_ms=60_000)
>>> sandbox.outputs(Decided)
[]
>>> sandbox.restart("tm")
>>> sandbox.run(for_ms=1_000)
>>> sorted((node, output.outcome.value) for node, output in sandbox.outputs(Decided))
[('rm1', 'aborted'), ('rm2', 'aborted'), ('rm3', 'aborted'), ('tm', 'aborted')]

`steps` says what happened, a line for each step:

>>> print(*sandbox.steps[:2], sep="\\n")
tm start | ! Began({rm1 rm2 rm3}) | timer abort 500–1000 ms
rm1 start | timer abort 1000–2000 ms | timer prepare 0–0 ms

Paxos needs a majority of its acceptors. Without one, it waits until the links work again:

>>> from quorate.properties import consensus
>>> sandbox = Sandbox(build_world("paxos"))
>>> sandbox.partition(("a1", "a2"), ("p1", "p2", "a3", "l1"))
>>> sandbox.run_until(lambda: sandbox.outputs(consensus.Decided), within_ms=10_000)
False
>>> sandbox.heal()
>>> sandbox.run_until(lambda: sandbox.outputs(consensus.Decided), within_ms=10_000)
True

Your own protocols work the same way. This one counts how often it was greeted:

>>> from quorate.kernel import Actor, Context, Message, NodeId, World
>>> class Hello(Message, frozen=True):
...     pass
>>> class Greeter(Actor):
...     friend: NodeId
...     greeted: int = 0
...
...     def on_start(self, ctx: Context, recovered: bool) -> None:
...         ctx.set_timer("greet", 100)
...
...     def on_timer(self, ctx: Context, timer: str) -> None:
...         ctx.send(self.friend, Hello())
...         ctx.set_timer("greet", 100)
...
...     def on_hello(self, ctx: Context, src: NodeId, m: Hello) -> None:
...         self.greeted += 1
>>> sandbox = Sandbox(World(processes=(Greeter("a", "b"), Greeter("b", "a")), properties=()))
>>> sandbox.pause("b")
>>> sandbox.run(for_ms=1_050)
>>> [actor.greeted for actor in sandbox.actors.values()]
[0, 0]

When a paused node resumes, it handles everything that arrived in the meantime. A crashed node loses
it, along with all state that is not `Stable`:

>>> sandbox.resume("b")
>>> sandbox.actors["b"].greeted
10
>>> sandbox.crash("b")
>>> sandbox.actors["b"].greeted
0
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TypeVar

from quorate.errors import UsageError
from quorate.kernel import Actor, NodeId, Output, World, roles_of
from quorate.workbench.adversary import with_traitors
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.partitions import split

STEPS_MAX = 1_000_000

Kind = TypeVar("Kind", bound=Output)


class Sandbox:
    """A world in virtual time. The same seed and calls give the same run.

    Nothing fails by itself unless `faults` say so. Methods raise UsageError for a node that the
    world does not have.
    """

    def __init__(self, world: World, seed: int = 0, faults: Faults | None = None) -> None:
        self._simulation = Simulation(with_traitors(world), seed, faults or Faults(), tracing=True)
        self._simulation.start()

    # Time.

    @property
    def now_ms(self) -> int:
        """The virtual time."""
        return self._simulation.now_us // 1000

    def run(self, for_ms: int) -> None:
        """Run for `for_ms`, or up to the step that violates a property."""
        self.run_until(lambda: False, for_ms)

    def run_until(self, condition: Callable[[], object], within_ms: int = 60_000) -> bool:
        """Run step by step until `condition` is true. Returns False if that takes too long."""
        simulation = self._simulation
        end_us = simulation.now_us + within_ms * 1000
        most = simulation.steps + STEPS_MAX
        while not condition():
            before = simulation.steps
            simulation.run(end_us, before + 1)
            if simulation.steps == before or self.violated:
                simulation.now_us = simulation.now_us if self.violated else end_us
                return bool(condition())
            if simulation.steps > most:
                raise UsageError(f"{STEPS_MAX:,} steps did not reach {end_us // 1000} ms")
        return True

    # Inspection.

    @property
    def actors(self) -> Mapping[NodeId, Actor]:
        """The current roles by name; for a node that is down, as they will restart."""
        return {role.me: role for node in self._simulation.nodes for role in roles_of(node.actor)}

    def outputs(self, kind: type[Kind]) -> list[tuple[NodeId, Kind]]:
        """The outputs of one kind so far, each with the role that emitted it."""
        return self._simulation.monitor.view().outputs(kind)

    @property
    def steps(self) -> tuple[str, ...]:
        """What has happened so far, a line for each step."""
        return tuple(record.line for record in self._simulation.recorder.records)

    @property
    def violated(self) -> str | None:
        """The first violated property, if any; a violation ends the run."""
        return self._simulation.monitor.violated

    # Faults.

    def partition(self, *sides: NodeId | tuple[NodeId, ...]) -> None:
        """Cut the links between nodes of different sides, in addition to earlier cuts."""
        groups = [(side,) if isinstance(side, str) else side for side in sides]
        there = split(*([self._node(name).index for name in group] for group in groups))
        self._simulation.nemesis.set_cut(self._simulation.cut | there)

    def heal(self) -> None:
        """Restore all links."""
        self._simulation.nemesis.set_cut(frozenset())

    def crash(self, node: NodeId) -> None:
        """Crash a node, which stays down until `restart`. It keeps what is on its disk."""
        there = self._node(node)
        there.gone = True  # otherwise it would return by itself
        if there.up:
            self._simulation.crash(there)

    def restart(self, node: NodeId) -> None:
        """Restart a node that is down."""
        there = self._node(node)
        there.gone = False
        self._simulation.restart(there)

    def pause(self, node: NodeId) -> None:
        """Pause a node: it handles nothing until `resume`."""
        self._node(node).awake = False

    def resume(self, node: NodeId) -> None:
        """Resume a paused node: it handles everything that arrived in the meantime, in order."""
        there = self._node(node)
        if there.up and not there.awake:
            self._simulation.resume(there)

    def _node(self, name: NodeId) -> SimNode:
        node = self._simulation.hosts.get(name)
        node = node or next((n for n in self._simulation.nodes if n.me == name), None)
        if node is None:
            raise UsageError(f"there is no node {name!r}; there is {', '.join(self.actors)}")
        return node
