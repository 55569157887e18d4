"""Explains why a run violates a property, for the catalogue and for users' protocols alike.

An explanation is computed from a finished run, so the checker and the simulator do no work for it,
and a property needs no annotations:

- `statement` finds the sentence that documents the property.
- `facts` finds the outputs and fields that violate it, by evaluating it without each of them.
- `mutation` compares a mutant with the original, in its source and in each step.
- `drift` says how the clocks of the run drift, and how much drift the protocol assumes.

Every fact is read from the run. The search only selects among those facts. If the search handles a
property badly, the explanation is too long or too short, but it never states something false.
"""

from collections.abc import Mapping, Sequence
from functools import partial

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, Header, Kind, NodeId, Note, Trace, World
from quorate.kernel.process import roles_of
from quorate.workbench.adversary.arbitrary_sender import Traitor, with_traitors
from quorate.workbench.adversary.strategy import is_faithful
from quorate.workbench.explanation.facts import find_facts
from quorate.workbench.explanation.mutation import describe_mutation
from quorate.workbench.explanation.statement import statement_of
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.sim.trace_executor import Execution, Impossible
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.crash_effects import final_crashes, unheard_steps
from quorate.workbench.traces.diagram_model import SpaceTime, Step, build_diagram
from quorate.workbench.traces.explanation import Explanation, Fact
from quorate.workbench.traces.notation import Notation, Slots

LOGS_MAX = 6


def explain(
    world: World,
    header: Header,
    name: str,
    log: Sequence[Step | Note],
    actors: Mapping[NodeId, Actor],
    notation: Notation,
) -> Explanation:
    """Explain the violation of the property `name`.

    `log` is the run up to the violation, and `actors` are the roles that properties see at its end.
    The steps of the explanation are indices into `log`.
    """
    steps = {index: entry for index, entry in enumerate(log) if isinstance(entry, Step)}
    explanation = partial(
        Explanation,
        name,
        byzantine=tuple(node.me for node in world.processes if not is_faithful(node)),
        mutation=describe_mutation(world, header, steps, notation),
    )

    prop = next((prop for prop in world.properties if prop.name == name), None)
    if prop is None and name.startswith(NO_DEADLOCK):
        return explanation("Nodes never wait for each other in a cycle of full links.")
    if prop is None:
        raised = tuple(Fact(step.title, index) for index, step in steps.items() if step.failed)
        return explanation("No handler raises an exception.", raised)

    found = find_facts(world, prop, steps, actors, notation)
    logs = _changed_logs(
        world, [actors[me] for me in sorted(found.roles) if me in actors], notation
    )
    return explanation(statement_of(prop), found.facts, found.context, logs)


def _changed_logs(world: World, roles: list[Actor], notation: Notation) -> tuple[Slots, ...]:
    """Return up to LOGS_MAX logs of `roles` that differ from their initial values.

    The logs are grouped by field name, so that the same log of different roles can be compared.
    """
    initial = {role.me: role for node in world.processes for role in roles_of(node)}
    logs = [
        row
        for role in roles
        for row in notation.logs(role)
        if getattr(role, row.field) != getattr(initial[role.me], row.field)
    ]
    fields = list(dict.fromkeys(row.field for row in logs))
    return tuple(sorted(logs, key=lambda row: fields.index(row.field))[:LOGS_MAX])


def explained_diagram(trace: Trace, world: World | None = None) -> SpaceTime:
    """Return the diagram of a trace for a reader, with the explanation of its violation, if any.

    By default, the world is the one that the header of the trace names.
    """
    world = world or world_of(trace.header)
    notation = Notation()
    diagram = build_diagram(trace, world.processes, notation)
    steps = (s.as_byzantine() if s.role in world.byzantine else s for s in diagram.steps)
    diagram = msgspec.structs.replace(
        diagram,
        steps=tuple(steps),
        # The simulator delivers messages to traitors in steps of their own. The checker does not.
        traitors=frozenset() if diagram.timed else _traitors(world),
    )

    name = trace.header.violated
    if name is None:
        return diagram
    length, actors = _state_at_violation(world, trace, name)
    explanation = explain(world, trace.header, name, diagram.steps[:length], actors, notation)
    return msgspec.structs.replace(diagram, explanation=explanation)


def _traitors(world: World) -> frozenset[NodeId]:
    """Return the Byzantine roles, including those that share a process with one."""
    roles = (role for node in with_traitors(world).processes for role in roles_of(node))
    return frozenset(role.me for role in roles if isinstance(role, Traitor))


def _state_at_violation(world: World, trace: Trace, name: str) -> tuple[int, dict[NodeId, Actor]]:
    """Return the number of steps up to the violation, and the roles as properties see them then."""
    execution = Execution(world)
    silent = unheard_steps(trace.records)
    stops = final_crashes(trace.records)

    for index, record in enumerate(trace.records):
        if index in stops:
            execution.gone.add(record.node)
        try:
            execution.happen(record.node, record.event, index not in silent)
        except Impossible, UsageError:
            return index, execution.roles()
        if name in execution.monitor.broken:
            return index + 1, execution.roles()

    execution.monitor.check_all()
    execution.monitor.check_at_end(name)
    if name not in execution.monitor.broken:
        execution.gone.clear()  # the trace may end before a node that was down has restarted
    return len(trace.records), execution.roles()
