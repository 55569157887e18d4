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
tm start | ! Began({rm1 rm2 rm3}) | → rm1 rm2 rm3 Prepare() | timer timeout 500–1000 ms
rm1 start | timer timeout 1000–2000 ms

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
from quorate.workbench.adversary.arbitrary_sender import with_traitors
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.partitions import split

STEPS_MAX = 1_000_000

OutputType = TypeVar("OutputType", bound=Output)


class Sandbox:
    """A world in virtual time, in which things fail when you say so.

    The same seed and calls give the same run. Methods raise UsageError for an unknown node.

    Args:
        world: The nodes and their properties. The nodes start at once.
        seed: Decides the delays of messages and timers.
        faults: Random faults, in addition to yours. By default there are none.

    Example:
        >>> from quorate.properties.consensus import Decided
        >>> from quorate.protocols import build_world
        >>> from quorate.workbench.sim import Sandbox
        >>> sandbox = Sandbox(build_world("paxos"))
        >>> sandbox.crash("a1")
        >>> sandbox.run_until(lambda: sandbox.outputs(Decided))
        True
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
        """Let time pass. A violation of a property ends this early.

        Args:
            for_ms: Virtual milliseconds.
        """
        self.run_until(lambda: False, for_ms)

    def run_until(self, condition: Callable[[], object], within_ms: int = 60_000) -> bool:
        """Run step by step until a condition is true.

        Args:
            condition: Called before each step.
            within_ms: The most virtual milliseconds to run for.

        Returns:
            Whether the condition is true: False if the time has elapsed, or a violation came first.

        Raises:
            UsageError: If a million steps do not use up the time.
        """
        simulation = self._simulation
        end_us = simulation.now_us + within_ms * 1000
        most = simulation.steps + STEPS_MAX
        while not condition():
            before = simulation.steps
            simulation.run(end_us, before + 1)
            if simulation.steps == before or self.violated:
                if not self.violated:  # nothing is due before the end
                    simulation.queue.now_us = end_us
                return bool(condition())
            if simulation.steps > most:
                raise UsageError(
                    f"the run did not reach {end_us // 1000} ms within {STEPS_MAX:,} steps: check "
                    "for messages or timers that repeat without delay"
                )
        return True

    # Inspection.

    @property
    def actors(self) -> Mapping[NodeId, Actor]:
        """The current roles by name; for a node that is down, as they will restart."""
        return {role.me: role for node in self._simulation.nodes for role in roles_of(node.actor)}

    def outputs(self, kind: type[OutputType]) -> list[tuple[NodeId, OutputType]]:
        """List the outputs of one class so far.

        Args:
            kind: The class.

        Returns:
            Pairs of a role and its output, in order.
        """
        return self._simulation.monitor.global_state().outputs(kind)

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
        """Cut the links between different sides until `heal`, in addition to earlier partitions.

        Args:
            *sides: The node or nodes on each side. Nodes on no side keep their links.
        """
        groups = [(side,) if isinstance(side, str) else side for side in sides]
        found = split(*([self._node(name).index for name in group] for group in groups))
        self._simulation.nemesis.set_cut(self._simulation.cut | found)

    def heal(self) -> None:
        """End all partitions."""
        self._simulation.nemesis.set_cut(frozenset())

    def crash(self, node: NodeId) -> None:
        """Crash a node, which stays down until `restart`. It keeps what is on its disk.

        Args:
            node: The name of the node, or of one of its roles.
        """
        found = self._node(node)
        found.gone = True  # otherwise it would return by itself
        if found.up:
            self._simulation.crash(found)

    def restart(self, node: NodeId) -> None:
        """Restart a node if it is down.

        Args:
            node: The name of the node, or of one of its roles.
        """
        found = self._node(node)
        found.gone = False
        self._simulation.restart(found)

    def pause(self, node: NodeId) -> None:
        """Pause a node: it handles nothing until `resume`.

        Args:
            node: The name of the node, or of one of its roles.
        """
        self._node(node).awake = False

    def resume(self, node: NodeId) -> None:
        """Resume a paused node: it handles everything that arrived in the meantime, in order.

        Args:
            node: The name of the node, or of one of its roles.
        """
        found = self._node(node)
        if found.up and not found.awake:
            self._simulation.resume(found)

    def _node(self, name: NodeId) -> SimNode:
        node = self._simulation.hosts.get(name)
        node = node or next((n for n in self._simulation.nodes if n.me == name), None)
        if node is None:
            raise UsageError(f"node must be one of {', '.join(self.actors)}; got {name!r}")
        return node
