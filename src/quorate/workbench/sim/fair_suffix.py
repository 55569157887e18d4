"""Continues a run under a fair schedule once faults have ceased."""

from collections.abc import Hashable
from typing import Any, NamedTuple

import msgspec

from quorate.kernel import Choose, NodeId, Property, Record, SetTimer, Start, Timeout, Timer, World
from quorate.kernel.events import core
from quorate.workbench.adversary.arbitrary_sender import with_traitors
from quorate.workbench.bounded_runs import ends_at_bound
from quorate.workbench.sim.editable_trace import CausalRun, Ref
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.event_queue import DELIVER
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.liveness import STEPS_MIN, settle
from quorate.workbench.traces.step_descriptions import role_of


class Lost(NamedTuple):
    """The messages that never arrive, identified by origin, and the nodes that never restart."""

    messages: frozenset[Ref] = frozenset()
    nodes: frozenset[NodeId] = frozenset()


FAULTS = Faults()
STEPS_MAX = 100_000


def may_hold(world: World, performed: CausalRun, lost: Lost, prop: Property) -> tuple[bool, int]:
    """Return whether an Eventually property comes to hold permanently, or a bound ends the run.

    The run `performed` is continued: nodes that are down or have not started are started, timers
    keep running, and pending messages arrive, except for the nodes and messages in `lost`. The
    second result is the number of steps that the continuation took.
    """
    simulation = _continuation(world, performed, lost, tracing=False)

    def unmet() -> str | None:
        return None if prop.holds_in(simulation.monitor.global_state()) else prop.name

    waiting = settle(simulation, unmet, 0, FAULTS.heal_ms * 1000, STEPS_MAX)
    processes = (node.visible for node in simulation.nodes)
    if waiting and ends_at_bound(world, simulation.monitor.global_state(), processes):
        return True, simulation.steps
    return waiting is None and simulation.steps < STEPS_MAX, simulation.steps


def fair_suffix(
    world: World, performed: CausalRun, lost: Lost, prop: Property
) -> tuple[Record, ...]:
    """Return the steps after the faults end, up to the last state that violates the property.

    If the run reaches a state that can recur forever under a fair schedule, the steps end there.
    """
    simulation = _continuation(world, performed, lost, tracing=True)
    records = simulation.recorder.records
    failing = 0
    seen: dict[Hashable, int] = {}
    end_us = FAULTS.heal_ms * 1000

    while (
        simulation.queue.heap and not simulation.monitor.violated and simulation.steps < STEPS_MAX
    ):
        if simulation.now_us >= end_us and simulation.steps >= STEPS_MIN:
            break
        failing = failing if prop.holds_in(simulation.monitor.global_state()) else len(records)
        if not any(entry[2] == DELIVER for entry in simulation.queue.heap):
            since = seen.setdefault(_untimed_state(simulation), len(records))
            if _is_fair(simulation, records[since:]):
                break
        simulation.run(max(end_us, simulation.queue.heap[0][0]), simulation.steps + 1)

    # The causes of these records are removed, because they count steps from the start of the
    # suffix, and not from the start of the trace.
    failing = failing if prop.holds_in(simulation.monitor.global_state()) else len(records)
    kept = simulation.recorder.finished()[:failing]
    return tuple(msgspec.structs.replace(record, cause=None) for record in kept)


def _continuation(world: World, performed: CausalRun, lost: Lost, tracing: bool) -> Simulation:
    """Return a simulation without faults that starts in the final state of `performed`."""
    execution = performed.execution
    simulation = Simulation(with_traitors(world), 0, FAULTS, tracing=tracing)
    for role, output in execution.emitted:
        simulation.monitor.output(role, output)

    for node in simulation.nodes:
        process = execution.processes[node.me]
        node.actor = process.actor
        node.up = process.up
        node.awake = process.up
        node.visible = process.visible
        node.gone = node.me in lost.nodes
        for (role, timer), after_ms in process.timers.items():
            simulation.apply_local_effect(node, role, SetTimer(timer, after_ms))
        for (role, key), options in process.choices.items():
            simulation.apply_local_effect(node, role, Choose(key, options))

    by_name = {node.me: node for node in simulation.nodes}
    missing = {performed.refs[ref] for ref in lost.messages if ref in performed.refs}
    for envelope in execution.waiting:
        if envelope not in missing:
            process, event = execution.arrival(envelope)
            simulation.queue.deliver(by_name[process.initial.me], event, FAULTS.delay_us[1])

    for node in simulation.nodes:
        if not execution.processes[node.me].started:
            node.up = True
            node.awake = True
            simulation.take(node, Start())
        elif node.up:
            simulation.resume(node)
        elif node.me not in lost.nodes:
            simulation.restart(node)
    return simulation


def _untimed_state(simulation: Simulation) -> Hashable:
    """Return the state of the nodes and their timers, regardless of the time."""
    return tuple((node.actor, node.up, frozenset(node.timers)) for node in simulation.nodes)


def _is_fair(simulation: Simulation, records: list[Record]) -> bool:
    """Return whether every armed timer has expired in these records, so that none starves."""
    expired: set[tuple[NodeId, NodeId, Timer]] = set()
    for record in records:
        inner: Any = core(record.event)
        if isinstance(inner, Timeout):
            expired.add((record.node, role_of(record.event, record.node), inner.timer))
    armed = {(node.me, *timer) for node in simulation.nodes for timer in node.timers}
    return bool(records) and armed <= expired
