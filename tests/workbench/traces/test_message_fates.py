"""Diagrams tell a lost message from one in transit, and from one that a traitor received."""

from pathlib import Path
from typing import Any

import msgspec
import pytest

from quorate.kernel import (
    Actor,
    Context,
    GlobalState,
    Header,
    Network,
    NodeId,
    Trace,
    World,
    always,
    eventually,
)
from quorate.kernel.process import messages_of
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.fault_script import Crash, Delivery, Fault, Moment, run_scripted
from quorate.workbench.sim.shrinker import shrink_in
from quorate.workbench.traces.diagram_model import Fate, build_diagram
from quorate.workbench.traces.reader import read_trace
from quorate.workbench.traces.text_diagram import text_diagram
from support.workbench.sim.toys import HEADER, Got, Ping, Sender
from support.workbench.traces.conditions import stormy


class Listener(Actor):
    """Outputs each ping that it receives."""

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        ctx.output(Got(m.number))


NODES = (Sender("s", ("c", "d")), Listener("c"), Listener("d"))
PINGS = World(processes=NODES, properties=())


def fates(trace: Trace, world: World = PINGS) -> dict[str, Fate]:
    diagram = explained_diagram(trace, world)
    return {message.to: diagram.fate(message) for message in diagram.messages}


def both_got(state: GlobalState) -> bool:
    return {node for node, _ in state.outputs(Got)} == {"c", "d"}


@pytest.mark.parametrize(
    ("fault", "fate", "legend"),
    [
        (Delivery(arrives_ms=(), to="d"), Fate.LOST, "✗ lost"),
        (Crash(at=Moment(node="d", event="start")), Fate.LOST, "✗ lost"),
        (Crash(at=Moment(node="d", event="Ping"), before=True), Fate.LOST, "✗ lost"),
        (Delivery(arrives_ms=(500,), to="d"), Fate.IN_TRANSIT, "○ still in transit"),
    ],
)
def test_a_script_loses_only_what_it_drops(fault: Fault, fate: Fate, legend: str) -> None:
    trace = run_scripted(PINGS, [fault], until_ms=100).trace
    assert fates(trace) == {"c": Fate.RECEIVED, "d": fate}
    *drawn, last = text_diagram(build_diagram(trace, NODES), 80).splitlines()
    assert last == f"Messages: {legend}"
    assert f"─{legend[0]}" in drawn[1]


@pytest.mark.parametrize(
    "links", [{}, {"topology": "ring"}, {"topology": "ring", "link_buffer": 2}]
)
def test_the_simulator_records_what_the_network_drops(
    links: dict[str, Any], tmp_path: Path
) -> None:
    trace = simulate(PINGS, seed=0, faults=Faults(drop=1.0, **links), header=HEADER).trace
    assert trace is not None
    assert fates(trace) == {"c": Fate.LOST, "d": Fate.LOST}
    trace.write(tmp_path / "run.json")
    assert read_trace(tmp_path / "run.json", messages_of(NODES)) == trace


@pytest.mark.parametrize("seed", range(4))
def test_under_all_faults_only_the_latest_messages_are_in_transit(seed: int) -> None:
    world, trace = stormy("multi_paxos", "main", {"values": 3}, seed)
    diagram = build_diagram(trace, world.processes)
    sent_us = {fate: [0] for fate in Fate}
    for message in diagram.messages:
        if message.sent is not None and not message.local:
            sent_us[diagram.fate(message)].append(diagram.steps[message.sent].at_us)
    assert sent_us[Fate.LOST][1:]
    assert [
        at for at in sent_us[Fate.IN_TRANSIT][1:] if at < trace.records[-1].at_us - 500_000
    ] == []


def counterexample(world: World) -> Trace:
    violation = check(world, header=Header(protocol="toys", executor="check")).violation
    assert violation is not None
    assert violation.trace is not None
    return violation.trace


def test_a_violation_of_safety_needs_no_loss() -> None:
    silent = always("nothing arrives", lambda state: not state.outputs(Got))
    world = World(processes=NODES, properties=(silent,))
    assert set(fates(counterexample(world), world).values()) == {Fate.RECEIVED, Fate.IN_TRANSIT}


def test_a_run_that_waits_forever_shows_the_loss_that_it_needs() -> None:
    arrival = eventually("both get it", both_got)
    world = World(processes=NODES, properties=(arrival,), network=Network.SET)
    assert set(fates(counterexample(world), world).values()) - {Fate.RECEIVED} == {Fate.LOST}

    trace = simulate(world, seed=0, faults=Faults(drop=1.0), header=HEADER).trace
    assert trace is not None
    shrunk = shrink_in(lambda _: world, trace).trace
    assert set(fates(shrunk, world).values()) == {Fate.RECEIVED, Fate.LOST}


def test_a_message_to_a_traitor_is_not_lost() -> None:
    silent = always("nothing arrives", lambda state: not state.outputs(Got))
    world = World(processes=NODES, properties=(silent,), byzantine={"d": ()})
    assert fates(counterexample(world), world) == {"c": Fate.RECEIVED, "d": Fate.TRAITOR}


def test_a_recording_of_real_nodes_does_not_know_about_losses() -> None:
    trace = run_scripted(PINGS, [Delivery(arrives_ms=(500,), to="d")], until_ms=100).trace
    header = msgspec.structs.replace(trace.header, executor="runtime")
    assert fates(Trace(header, trace.records))["d"] is Fate.UNKNOWN
