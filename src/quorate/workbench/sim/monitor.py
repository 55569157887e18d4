"""Checks the properties of a world during a run, and records which are violated or reached."""

from collections.abc import Callable, Hashable, Iterable, Mapping
from typing import NamedTuple

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Effect,
    Emit,
    GlobalState,
    Kind,
    NodeId,
    Observer,
    Output,
    Property,
    World,
)
from quorate.kernel.handler_coverage import noted
from quorate.kernel.process import unwrapped
from quorate.kernel.property import truth
from quorate.workbench.lint.predicate_dependencies import (
    ActorsRead,
    HiddenActors,
    LiveActors,
    guard_predicates,
)
from quorate.workbench.lint.world_warnings import note_repeated_output
from quorate.workbench.sim.forks import shallow_fork

WHOLE = ""
NO_DEADLOCK = "links never wait for each other"
Emitted = tuple[NodeId, Output]
NO_ACTORS = HiddenActors("")
CHECK_EACH_UP_TO = 64
"""The number of outputs up to which the Sometimes properties are tested after every output."""


class _OutputInvariant(NamedTuple):
    """An invariant that reads only outputs, and the outputs of the run that concern it.

    Attributes:
        prop: The invariant.
        group_of: Returns the key of an output's group, or None if the invariant ignores the output.
        groups: The outputs so far, by that key. The invariant is judged on one group at a time.
    """

    prop: Property
    group_of: Callable[[Output], Hashable]
    groups: dict[Hashable, tuple[Emitted, ...]]

    @classmethod
    def of(cls, prop: Property) -> _OutputInvariant:
        """Start without outputs. If the property has no `per`, all outputs form one group."""
        return cls(prop, prop.per or (lambda output: WHOLE), {})

    def fork(self) -> _OutputInvariant:
        """Return a copy whose groups are independent of these."""
        return _OutputInvariant(self.prop, self.group_of, self.groups.copy())


class Monitor:
    """Holds the outputs of one run, and checks the properties that a step may have affected.

    A property is assumed to depend on outputs alone until it reads an actor. Properties are judged
    only after whole steps. After each step, call `check_state` if `due` is set, or if
    `reads_states` is set and the state of a node has changed.

    Properties see the same state as in the model checker. A node that is down appears as it was
    before its crash, because to other nodes it is merely slow. A node that has stopped permanently
    is left out.
    """

    def __init__(self, world: World, actors: Callable[[], Mapping[NodeId, Actor]]) -> None:
        by_kind: dict[Kind, list[Property]] = {kind: [] for kind in Kind}
        for prop in guard_predicates(world.properties):
            by_kind[prop.kind].append(prop)

        self._world = world
        self._actors = actors
        self._observers: dict[NodeId, Observer] = {one.me: one for one in world.observers}
        self._outputs: list[Emitted] = []
        self._outputs_tuple: tuple[Emitted, ...] = ()
        self._emitters: dict[Output, tuple[NodeId, ...]] = {}  # the nodes that emitted each output

        by_outputs = [prop for prop in by_kind[Kind.ALWAYS] if not prop.reads_actors]
        self._by_node = [_OutputInvariant.of(prop) for prop in by_outputs if prop.nodes]
        self._by_output = [_OutputInvariant.of(prop) for prop in by_outputs if not prop.nodes]
        self._always = [p for p in by_kind[Kind.ALWAYS] if p.reads_actors]
        self._suspects: list[Property] = []  # invariants that were false in the middle of a step

        self._unreached = by_kind[Kind.SOMETIMES]
        self._readers = {prop.name for prop in self._unreached if prop.reads_actors}
        self.reads_states = bool(self._always or self._readers)
        self._at_rest = by_kind[Kind.AT_REST]
        self._eventually = by_kind[Kind.EVENTUALLY]
        # The last state in which all of `_eventually` held.
        self._settled: GlobalState | None = None
        self._check_sometimes_at = 0

        self.reached: set[str] = set()
        self.violated: str | None = None  # the name of the first property that was violated
        self.broken: set[str] = set()
        self.due = False  # an output may have changed a result
        # The nodes that have not started yet, or that crashed in the middle of a step. Such a node
        # has no state that matches its outputs, so properties that read actors are not judged.
        self.unsettled = {process.me for process in world.processes}

    def fork(self, actors: Callable[[], Mapping[NodeId, Actor]]) -> Monitor:
        """Return an independent copy of this monitor that gets its actors by calling `actors`."""
        fork = shallow_fork(self)
        fork._actors = actors
        fork._by_node = [invariant.fork() for invariant in self._by_node]
        fork._by_output = [invariant.fork() for invariant in self._by_output]
        return fork

    def output(self, node: NodeId, output: Output) -> None:
        """Record an output of a node. Repeating one changes nothing, except for observers."""
        if self._observers:
            for name, observer in self._observers.items():
                self._observers[name] = observer.see(node, output)
            if self.reads_states:
                self.due = True

        try:
            nodes = self._emitters.get(output)
            emitted = (node, output)
        except TypeError as error:
            raise UsageError(
                f"outputs must be immutable, but {node} emitted {output!r} ({error}): use tuple, "
                "frozenset or Map"
            ) from error
        if nodes is None:
            self._emitters[output] = (node,)
            self._judge(self._by_output, emitted)
        elif node in nodes:
            return note_repeated_output(self._world, emitted)
        else:
            self._emitters[output] = (*nodes, node)

        self._outputs.append(emitted)
        if self.reads_states or (
            self._unreached and len(self._outputs) >= self._check_sometimes_at
        ):
            self.due = True
        if self._by_node:
            self._judge(self._by_node, emitted)

    def may_matter(self, output: Output) -> bool:
        """Guess whether an invariant depends on an output.

        The result is False only if there are invariants on outputs, and the `per` function of each
        of them returns None for this output.
        """
        invariants = (*self._by_node, *self._by_output)
        return not invariants or any(each.group_of(output) is not None for each in invariants)

    def _judge(self, invariants: list[_OutputInvariant], emitted: Emitted) -> None:
        _, output = emitted
        for prop, group_of, groups in invariants:
            about = group_of(output)
            if about is not None:
                if not groups:
                    noted.add(("judged", prop.name))
                group = groups.get(about)
                group = (emitted,) if group is None else (*group, emitted)
                groups[about] = group
                try:
                    result = prop.holds(GlobalState(NO_ACTORS, group))
                except ActorsRead:
                    self._mark_as_reading_actors(prop)
                    continue
                if result is not True and not truth(prop.name, result):
                    self._suspects.append(prop)
                    self.due = True

    def _mark_as_reading_actors(self, prop: Property) -> None:
        """Record that the invariant `prop` reads actors, and must be checked when they change."""
        self._by_node = [each for each in self._by_node if each.prop is not prop]
        self._by_output = [each for each in self._by_output if each.prop is not prop]
        self._always.append(prop)
        self.reads_states = True
        self.due = True

    def check_all(self) -> None:
        """Judge the current state, even if there are no outputs."""
        if not self._outputs:
            for prop in [each.prop for each in (*self._by_node, *self._by_output)]:
                try:
                    if not prop.holds_in(GlobalState(NO_ACTORS, ())):
                        self._suspects.append(prop)
                except ActorsRead:
                    self._mark_as_reading_actors(prop)
        self.check_state()
        self.check_sometimes()

    def fail(self, node: NodeId, error: Exception) -> None:
        """Record an exception from a node's step as a violation. A UsageError is raised instead."""
        if isinstance(error, UsageError):
            raise error
        self._violate(f"no step fails ({node}: {type(error).__name__}: {error})")

    def deadlock(self, cycle: str) -> None:
        """Record a deadlock: links and nodes wait for each other in a cycle."""
        self._violate(f"{NO_DEADLOCK} ({cycle})")

    def cut_short(self, node: NodeId, left: Iterable[Effect]) -> None:
        """Record that a node crashed in the middle of a step, after these effects had left it."""
        if any(type(unwrapped(effect)) is Emit for effect in left):
            self.unsettled.add(node)

    def check_state(self) -> None:
        """Check the properties whose results the last step may have changed."""
        judged = [*self._suspects, *(() if self.unsettled else self._always)]
        self.due = False
        self._suspects = []
        if judged:
            state = self.global_state()
            for prop in judged:
                if not prop.holds_in(state):
                    self._violate(prop.name)
        if not self.unsettled and (
            self._readers or (self._unreached and len(self._outputs) >= self._check_sometimes_at)
        ):
            self.check_sometimes()

    def check_sometimes(self) -> None:
        """Test which Sometimes properties hold now."""
        # Outputs are never removed. Testing again only after a few more keeps a long run linear.
        count = len(self._outputs)
        self._check_sometimes_at = count + 1 + (count // 8 if count > CHECK_EACH_UP_TO else 0)
        state = self.global_state()
        self.reached.update(prop.name for prop in self._unreached if self._is_reached(prop, state))
        self._unreached = [prop for prop in self._unreached if prop.name not in self.reached]
        self._readers -= self.reached
        self.reads_states = bool(self._always or self._readers)

    def _is_reached(self, prop: Property, state: GlobalState) -> bool:
        """Return whether a Sometimes property holds. Also notes whether it reads actors."""
        if prop.name not in self._readers:
            try:
                return prop.holds_in(GlobalState(NO_ACTORS, state.emitted))
            except ActorsRead:
                self._readers.add(prop.name)
        return not self.unsettled and prop.holds_in(state)

    def unmet_eventually(self) -> str | None:
        """Return the name of the first Eventually property that is false now, or None."""
        state = self.global_state()
        if state == self._settled:
            return None
        unmet = next(iter(self.all_unmet_eventually()), None)
        self._settled = state if unmet is None else None
        return unmet

    def all_unmet_eventually(self) -> tuple[str, ...]:
        """Return the names of all Eventually properties that are false now."""
        state = self.global_state()
        return tuple(p.name for p in self._eventually if self.unsettled or not p.holds_in(state))

    def check_at_rest(self) -> None:
        """Check the AtRest properties. Call this only when nothing more can happen."""
        state = self.global_state()
        for prop in self._at_rest:
            if not prop.holds_in(state):
                self._violate(prop.name)

    def check_at_end(self, name: str | None) -> None:
        """Check the AtRest or Eventually property `name` in the final state of a replayed run."""
        state = self.global_state()
        for prop in (*self._at_rest, *self._eventually):
            if prop.name == name and not prop.holds_in(state):
                self._violate(prop.name)

    def global_state(self) -> GlobalState:
        """Return the state that properties see: the actors, and all outputs so far."""
        if len(self._outputs_tuple) < len(self._outputs):
            self._outputs_tuple = tuple(self._outputs)
        return GlobalState(LiveActors({**self._actors(), **self._observers}), self._outputs_tuple)

    def _violate(self, name: str) -> None:
        self.violated = self.violated or name
        self.broken.add(name)
