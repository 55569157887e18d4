"""Scenarios, which describe as data which nodes suffer which faults, and when.

A scenario is an ordered list of acts. An act waits for its time. If it names a class of message, it
then also waits until such a message arrives. An act can therefore hit the leader without knowing in
advance which node leads.
"""

import enum
from pathlib import Path
from typing import Any

import msgspec

from quorate._util.input_limits import (
    JSON_DEPTH_MAX,
    SETTINGS_BYTES_MAX,
    check_json_depth,
    check_toml_depth,
    read_input,
)
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.kernel import NodeId, Note, Receive, Record
from quorate.kernel.events import core
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.partitions import split

SENDER = "sender"
RECEIVER = "receiver"


class Action(enum.StrEnum):
    """The kinds of event that a scenario can cause, such as a crash or a partition."""

    PARTITION = "partition"  # no message passes between `sides`
    HEAL = "heal"  # all links work again
    CRASH = "crash"  # `nodes` lose what is not on disk, and stay down until the end of all faults
    RESTART = "restart"  # `nodes` restart now, before the faults end
    STOP = "stop"  # `nodes` crash and never restart
    PAUSE = "pause"  # `nodes` stop handling events
    RESUME = "resume"  # `nodes` handle the events that they have missed, in order
    SAY = "say"  # nothing happens, except for `says`


class Act(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """One event of a scenario, such as a crash or a partition.

    Attributes:
        do: What happens.
        at_ms: The earliest virtual time at which the act happens.
        once: The name of a message class. If set, the act also waits until such a message arrives,
            and the names "sender" and "receiver" stand for the nodes of that message.
        nodes: The nodes that the act affects.
        sides: The sides of a partition. The name "rest" stands for all nodes that are on no side.
        says: A comment for the reader of the trace, in which {nodes} stands for the nodes.
    """

    do: Action
    at_ms: int = 0
    once: str = ""
    nodes: tuple[NodeId, ...] = ()
    sides: tuple[tuple[NodeId, ...], ...] = ()
    says: str = ""


class Scenario(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A sequence of acts, with the settings under which they run.

    Attributes:
        name: The name of the scenario.
        shows: What the scenario demonstrates.
        settings: The settings of the world and of the faults. All faults end after `unsafe_ms`.
        acts: The acts, in order.
        violates: The name of the property that the scenario should violate, if any.
        instead: Other settings, with which no property is violated.
        finds: The results of a search over all runs.
    """

    name: str
    shows: str
    settings: dict[str, Any] = {}
    acts: tuple[Act, ...] = ()
    violates: str = ""
    instead: dict[str, Any] = {}
    finds: tuple[str, ...] = ()


def read_scenario(path: Path) -> Scenario:
    """Read a scenario from a TOML or JSON file. Raises UsageError for anything else."""
    try:
        text = read_input(path, SETTINGS_BYTES_MAX).decode("utf-8-sig")
        if path.suffix == ".json":
            check_json_depth(text, JSON_DEPTH_MAX)
            return msgspec.json.decode(text, type=prepared(Scenario))
        check_toml_depth(text)
        return msgspec.toml.decode(text, type=prepared(Scenario))
    except OSError as error:
        raise UsageError(f"cannot read {path}: {error.strerror}") from error
    except (ValueError, msgspec.DecodeError) as error:
        raise UsageError(f"{path} is not a scenario: {error}") from error


def conduct(simulation: Simulation, acts: tuple[Act, ...], until_us: int, steps_max: int) -> None:
    """Run a simulation until the virtual time `until_us`, and perform the acts in order."""
    for act in acts:
        _reject_unknown(simulation, act)

    for act in acts:
        at_us = max(min(act.at_ms * 1000, until_us), simulation.now_us)
        simulation.run(at_us, steps_max)
        if not simulation.queue.heap:  # nothing else happens until then
            simulation.queue.now_us = at_us
        arrival: Record | None = None
        if act.once:
            arrival = _await(simulation, act.once, until_us, steps_max)
            if arrival is None:
                simulation.nemesis.notes.append(
                    Note(until_us, f"no {act.once} arrives: no {act.do.value}")
                )
                break
        _perform(simulation, act, arrival)

    simulation.run(until_us, steps_max)


def _await(simulation: Simulation, kind: str, until_us: int, steps_max: int) -> Record | None:
    """Run the simulation until a message of the class named `kind` has arrived.

    Returns the record of that step, or None if the run ends or reaches a limit first.
    """
    records = simulation.recorder.records
    seen = len(records)
    before = -1
    while before < simulation.steps < steps_max:
        before = simulation.steps
        simulation.run(until_us, before + 1)
        for record in records[seen:]:
            event = core(record.event)
            if isinstance(event, Receive) and type(event.msg).__name__ == kind:
                return record
        seen = len(records)
    return None


def _perform(simulation: Simulation, act: Act, arrival: Record | None) -> None:
    index_of = {name: index for index, name in enumerate(node.me for node in simulation.nodes)}
    if arrival is not None:
        index_of[SENDER] = simulation.hosts[core(arrival.event).src].index
        index_of[RECEIVER] = index_of[arrival.node]

    if act.says:
        names = [simulation.nodes[index_of[name]].me for name in act.nodes]
        text = act.says.replace("{nodes}", " and ".join(names))
        simulation.nemesis.notes.append(Note(simulation.now_us, text))

    if act.do is Action.PARTITION:
        sides = [[index_of[name] for name in side if name != "rest"] for side in act.sides]
        rest = [i for i in range(len(simulation.nodes)) if not any(i in side for side in sides)]
        for side, given in zip(sides, act.sides, strict=True):
            side += rest if "rest" in given else []
        simulation.nemesis.set_cut(split(*sides))
    elif act.do is Action.HEAL:
        simulation.nemesis.set_cut(frozenset())

    for name in act.nodes:
        node = simulation.nodes[index_of[name]]
        if act.do is Action.STOP:
            simulation.fault_budget.lose(node)
        if act.do in (Action.CRASH, Action.STOP) and node.up:
            simulation.crash(node)
            node.incarnation += 1  # cancels the restart that the nemesis has scheduled
        elif act.do is Action.RESTART:
            simulation.restart(node)
        elif act.do is Action.PAUSE:
            node.awake = False
        elif act.do is Action.RESUME and node.up and not node.awake:
            simulation.resume(node)


def _reject_unknown(simulation: Simulation, act: Act) -> None:
    what = f"the scenario's {act.do.value}"
    if act.do is Action.PARTITION and len(act.sides) < 2:
        raise UsageError(
            f'{what} must have at least two sides, got {len(act.sides)}: write sides = [["n1"], '
            '["rest"]]'
        )
    if act.do not in (Action.PARTITION, Action.HEAL, Action.SAY) and not act.nodes:
        raise UsageError(f'{what} must name at least one node: write nodes = ["n1"]')

    known = [node.me for node in simulation.nodes]
    sides = {name for side in act.sides for name in side} - {"rest"}
    roles = {SENDER, RECEIVER} if act.once else set()
    for name in sorted({*act.nodes, *sides} - {*known, *roles}):
        raise UsageError(
            f"{what} names the unknown node {name!r}; the nodes are {', '.join(known)}"
            + ("" if act.once else ", and sender or receiver if `once` is set")
        )
