"""Finds the few facts of a run that violate a property.

A property is an opaque predicate, so we experiment on it. The candidates are the outputs, the
fields that have changed, and the presence of each role. Each candidate is taken away in turn: an
output is deleted, a field gets its initial value, a role is left out. If the property is still
violated, the candidate is irrelevant. What remains violates the property on its own.

Source: Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input, TSE 28(2) 2002.
"""

import re
import sys
import time
from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

import msgspec

from quorate.kernel import Actor, GlobalState, Kind, NodeId, Output, Property, World
from quorate.kernel.process import roles_of
from quorate.workbench.lint.predicate_dependencies import LiveActors
from quorate.workbench.traces.diagram_model import Step
from quorate.workbench.traces.explanation import Fact
from quorate.workbench.traces.notation import Notation

FACTS_MAX = 8
CONTEXT_MAX = 4
BLOCKS_MAX = 100
"""With more candidates than this, they are first taken away in blocks."""
SEARCH_CPU_S = 5.0
"""After this much CPU time, the candidates that have not been tried are kept."""


class _Emitted(NamedTuple):
    step: int
    role: NodeId
    output: Output


class _Field(NamedTuple):
    role: NodeId
    name: str


class _Presence(NamedTuple):
    role: NodeId


_Candidate = _Emitted | _Field | _Presence


class Findings(NamedTuple):
    """The `facts` that violate a property, related facts as `context`, and the roles involved."""

    facts: tuple[Fact, ...] = ()
    context: tuple[Fact, ...] = ()
    roles: frozenset[NodeId] = frozenset()


class _RecordingState(GlobalState, frozen=True):
    """A state that records which types of outputs a predicate asks for."""

    asked: dict[type, None]

    def outputs[A](self, cls: type[A]) -> list[tuple[NodeId, A]]:
        self.asked[cls] = None
        return GlobalState.outputs(self, cls)


def find_facts(
    world: World,
    prop: Property,
    steps: Mapping[int, Step],
    actors: Mapping[NodeId, Actor],
    notation: Notation,
) -> Findings:
    """Select the facts that violate `prop` after `steps`. There are none if it holds there."""
    experiment = _Experiment(world, prop, steps, actors)
    if not experiment.focus_on_violated_group():
        return Findings()

    asked = tuple(experiment.asked)
    needed = experiment.minimize()

    outputs = sorted(
        (candidate for candidate in needed if isinstance(candidate, _Emitted)), key=lambda e: e.step
    )
    facts = [(emission.role, _output_fact(emission, notation)) for emission in outputs]
    for candidate in needed:
        if isinstance(candidate, _Field):
            value = getattr(actors[candidate.role], candidate.name)
            text = f"{candidate.role} has {candidate.name} = {notation(value)}"
            facts.append((candidate.role, Fact(text, _last_change(steps, candidate))))

    mentioned = {role for role, _ in facts}
    with_few_roles = {c for c in experiment.candidates() if c in needed or type(c) is not _Presence}
    for candidate in needed:
        is_new = isinstance(candidate, _Presence) and candidate.role not in mentioned
        if is_new and experiment.is_violated(with_few_roles - {candidate}) is False:
            facts.append((candidate.role, _role_fact(candidate.role, experiment.emitted, notation)))

    facts.sort(key=lambda pair: (pair[1].step is None, pair[1].step))
    shown = [fact for _, fact in facts[-FACTS_MAX:]]
    if len(facts) > FACTS_MAX:
        shown.insert(0, Fact(f"… {len(facts) - FACTS_MAX:,} earlier facts"))

    context = list(_context(experiment, asked, outputs, notation))
    roles = {role for role, _ in (*facts[-FACTS_MAX:], *context) if role}
    return Findings(tuple(shown), tuple(fact for _, fact in context), frozenset(roles))


class _Experiment:
    """Finds the cause of a violation, by evaluating the property with parts of the run removed."""

    def __init__(
        self,
        world: World,
        prop: Property,
        steps: Mapping[int, Step],
        actors: Mapping[NodeId, Actor],
    ) -> None:
        self.prop = prop
        self.asked: dict[type, None] = {}
        self.emitted = [
            _Emitted(index, role, output)
            for index, step in steps.items()
            for role, output in step.outputs
        ]
        self.group: list[_Emitted] = self.emitted
        self._observers = world.observers
        self._actors = actors
        self._initial = {role.me: role for node in world.processes for role in roles_of(node)}
        self._fields = [
            _Field(me, name)
            for me, actor in actors.items()
            for name in actor.__struct_fields__
            if getattr(actor, name) != getattr(self._initial[me], name)
        ]

    def candidates(self) -> list[_Candidate]:
        """List the outputs, fields and roles that may cause the violation, in order of removal.

        Later outputs come first. Suppose that p1 proposes v1 and decides it, and then p2 decides
        x, which violates validity. If the proposal were deleted first, p1's decision would
        violate validity too, and could be blamed in place of p2's.

        For a property of how runs end, the roles come first. Most such properties are also
        violated by a run without outputs, which would not show the role that is stuck.
        """
        outputs = reversed(self.emitted if self._observers else self.group)
        roles = map(_Presence, reversed(list(self._actors)))
        if self.prop.kind is Kind.ALWAYS:
            return [*outputs, *self._fields, *roles]
        return [*roles, *outputs, *self._fields]

    def focus_on_violated_group(self) -> bool:
        """Choose the group of outputs that violates the property. Returns False if none does."""
        per = self.prop.per
        groups: dict[object, list[_Emitted]] = {} if per else {None: self.emitted}
        for emission in self.emitted if per else ():
            if per and (key := per(emission.output)) is not None:
                groups.setdefault(key, []).append(emission)
        for group in reversed(groups.values()):
            self.group = group
            self.asked.clear()
            if self.is_violated(set(self.candidates())):
                return True
        return False

    def protocol_knows(self, cls: type) -> bool:
        """Return whether the module of any role refers to the output class `cls`.

        A property that several protocols share may also ask for outputs that this protocol does not
        have. The absence of such outputs is not worth reporting.
        """
        classes = (cls for role in self._initial.values() for cls in type(role).__mro__)
        modules = {sys.modules.get(cls.__module__) for cls in classes}
        return any(cls is value for module in modules if module for value in vars(module).values())

    def minimize(self) -> list[_Candidate]:
        """Remove the outputs, fields and roles that the violation does not need; return the rest.

        The result may not be minimal, because the search stops after SEARCH_CPU_S seconds of CPU
        time.
        """
        deadline = time.process_time() + SEARCH_CPU_S
        needed = self.candidates()
        everything = set(needed)
        while True:
            size = -(-len(needed) // BLOCKS_MAX) or 1
            kept = set(needed)
            for start in range(0, len(needed), size):
                block = set(needed[start : start + size])
                if time.process_time() > deadline:
                    break
                # A block whose absence alone repairs the whole run is always kept, even if the
                # smaller run violates the property without it, for some other reason.
                if (
                    self.is_violated(kept - block)
                    and self.is_violated(everything - block) is not False
                ):
                    kept -= block
            has_shrunk = len(kept) < len(needed)
            needed = [candidate for candidate in needed if candidate in kept]
            if size == 1 or not has_shrunk:
                return needed

    def is_violated(self, kept: Collection[_Candidate]) -> bool | None:
        """Return whether the outputs, fields and roles in `kept` alone violate the property.

        Returns None if the predicate or an observer raises an exception, as it may for a run that
        cannot happen, such as one with a response but no request.
        """
        actors = LiveActors({me: one for me, one in self._actors.items() if _Presence(me) in kept})
        outputs = dict.fromkeys(
            (emission.role, emission.output) for emission in self.group if emission in kept
        )
        try:
            for field in self._fields:
                if field not in kept and field.role in actors:
                    initial = {field.name: getattr(self._initial[field.role], field.name)}
                    actors[field.role] = msgspec.structs.replace(actors[field.role], **initial)
            for observer in self._observers:
                for emission in self.emitted:
                    if emission in kept:
                        observer = observer.see(emission.role, emission.output)
                actors[observer.me] = observer
            return not self.prop.holds(_RecordingState(actors, tuple(outputs), self.asked))
        except Exception:
            return None


def _output_fact(emitted: _Emitted, notation: Notation) -> Fact:
    """Describe an output. A name such as `Decided` serves as the verb: "p1 decided v1"."""
    name = type(emitted.output).__name__
    if re.fullmatch(r"[A-Z][a-z]{2,}ed", name):
        text = f"{emitted.role} {name.lower()} {notation.fields(emitted.output)}".rstrip()
    else:
        text = f"{emitted.role} output {notation(emitted.output)}"
    return Fact(text, emitted.step)


def _role_fact(role: NodeId, emitted: list[_Emitted], notation: Notation) -> Fact:
    """Describe a role whose presence violates a property, such as a role that never decides.

    The description gives the role's last output, or says that it has none.
    """
    own = [emission for emission in emitted if emission.role == role]
    if not own:
        return Fact(f"{role} has not stopped permanently, and has output nothing")
    return Fact(
        f"{role} has not stopped permanently; its last output is {notation(own[-1].output)}"
    )


def _last_change(steps: Mapping[int, Step], field: _Field) -> int | None:
    for index, step in reversed(list(steps.items())):
        for old, new in zip(roles_of(step.before), roles_of(step.after), strict=True):
            if new.me == field.role and getattr(old, field.name) != getattr(new, field.name):
                return index
    return None


def _context(
    experiment: _Experiment, asked: tuple[type, ...], shown: list[_Emitted], notation: Notation
) -> Iterator[tuple[NodeId | None, Fact]]:
    """Yield the other outputs that the property reads, and the output types that are absent.

    Many properties are violated by an absence, such as a decision without a proposal. The reader
    sees an absence only next to what is there.
    """
    is_grouped = experiment.prop.per is not None
    seen = {(emission.role, emission.output) for emission in shown}
    others: dict[tuple[NodeId, Output], _Emitted] = {}
    # A property that reads an observer asks for no output types. If only one output is shown, the
    # other outputs of its type serve as the context.
    types = asked or tuple(type(emission.output) for emission in shown if len(shown) == 1)
    for emission in experiment.group:
        is_read = isinstance(emission.output, types) or (is_grouped and not asked)
        if is_read and (emission.role, emission.output) not in seen:
            others.setdefault((emission.role, emission.output), emission)

    if len(others) > CONTEXT_MAX:
        yield None, Fact(f"… {len(others) - CONTEXT_MAX:,} earlier outputs")
    for emission in list(others.values())[-CONTEXT_MAX:]:
        yield emission.role, _output_fact(emission, notation)

    if len(shown) < 2:  # otherwise the outputs contradict each other, and nothing is missing
        outputs = [emission.output for emission in experiment.emitted]
        absent = [cls for cls in asked if not any(isinstance(output, cls) for output in outputs)]
        if names := [cls.__name__ for cls in absent if experiment.protocol_knows(cls)]:
            yield None, Fact(f"no node has output {' or '.join(names)}")
