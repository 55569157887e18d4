"""What does dynamic uniformity cost?

A multicast is uniform if nobody delivers a message that survivors of a crash may never deliver.
Atomic broadcast exists with and without uniformity; consensus on each message always provides it.
All are compared on the same seeds, with five nodes of which one multicasts: messages, message
delays and forced writes (fsync) of a failure-free run, latency, and load on the busiest node.

Source: Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 9(3)
1991. Command: `quorate bench uniformity`.
"""

from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from quorate.kernel import NodeId, Output
from quorate.properties.consensus import Decided, Proposed
from quorate.properties.delivery import Delivered, Multicast
from quorate.properties.log import Appended, Offered
from quorate.protocols import build_world, find
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.sim.faults import Faults
from quorate.workbench.studies.cost import expected, size_rows
from quorate.workbench.studies.output_recorder import recorded
from quorate.workbench.traces.cost import loads

NODES = 5
MESSAGES = 20
SEEDS = 10
LIMIT_S = 60
STEPS_MAX = 10_000_000
FAULTS = Faults(delay_us=(500, 2_000), delay=0.01, extra_delay_us=20_000, disk_us=1_000)
HANDLE_US = 10
"""Assumed time that a node takes to send or to receive a message."""

ORDERED = {"nodes": NODES, "crashing": 0, "messages": MESSAGES}


class Flavour(msgspec.Struct, frozen=True):
    """One variant of totally ordered delivery in the comparison.

    `sizes` has the settings on which the cost formula depends. `load` has the settings for
    measuring latency, with which one node multicasts a series of messages.
    """

    name: str
    protocol: str
    uniform: bool
    sizes: Mapping[str, Any]
    load: Mapping[str, Any]


def _group(name: str, protocol: str, speakers: int) -> Iterator[Flavour]:
    for uniform in (False, True):
        sizes = {"nodes": NODES, "uniform": uniform}
        load = {**ORDERED, "speakers": speakers, "uniform": uniform}
        yield Flavour(name, protocol, uniform, sizes, load)


FLAVOURS = (
    *_group("token", "abcast_by_token", 1),
    *_group("sequencer", "abcast_by_sequencer", -1),
    *_group("timestamps", "abcast_by_timestamps", 1),
    Flavour(
        "Multi-Paxos",
        "multi_paxos",
        True,
        {"nodes": NODES},
        {"nodes": NODES, "clients": 1, "values": MESSAGES, "truncate": 0},
    ),
    Flavour(
        "Paxos",
        "paxos",
        True,
        {"acceptors": NODES, "learners": 1},
        {"acceptors": NODES, "learners": 1, "proposers": 1},
    ),
    Flavour(
        "Chandra-Toueg",
        "abcast_by_consensus",
        True,
        {"nodes": NODES},
        {"nodes": NODES, "messages": MESSAGES, "senders": 1},
    ),
)


class DeliveryCost(msgspec.Struct, frozen=True, kw_only=True):
    """The cost of delivering one message with one variant of totally ordered multicast.

    `costs` maps each quantity to its measured value and the value that the formula predicts.
    Latency is the time until the sender knows the position of its message in the order. `busiest`
    is the number of messages that the busiest node sends and receives, and `per_second` is the
    throughput that this load allows.
    """

    flavour: str
    protocol: str
    uniform: bool
    costs: dict[str, tuple[int, int]]
    p50_ms: float
    p99_ms: float
    busiest: int
    per_second: int


def compare(seeds: int = SEEDS) -> Iterator[DeliveryCost]:
    """Measure the cost and the latency of each flavour of ordered delivery."""
    for flavour in FLAVOURS:
        runs = seeds * (MESSAGES if flavour.protocol == "paxos" else 1)
        times = sorted(time for seed in range(runs) for time in _latencies(flavour, seed))
        busiest = _busiest(flavour)
        rows = size_rows(find(flavour.protocol), dict(flavour.sizes))
        yield DeliveryCost(
            flavour=flavour.name,
            protocol=flavour.protocol,
            uniform=flavour.uniform,
            costs={row.quantity: (row.measured, row.formula) for row in rows},
            p50_ms=round(times[len(times) // 2] / 1_000, 2),
            p99_ms=round(times[len(times) * 99 // 100] / 1_000, 2),
            busiest=busiest,
            per_second=1_000_000 // (HANDLE_US * busiest),
        )


def _latencies(flavour: Flavour, seed: int) -> list[int]:
    """Simulate one run, and return the latency of each message in µs."""
    world = build_world(flavour.protocol, settings=flavour.load)
    simulation, recorder = recorded(msgspec.structs.replace(world, properties=()), seed, FAULTS)
    for second in range(1, LIMIT_S + 1):
        simulation.run(second * 1_000_000, STEPS_MAX)
        latencies = _served(recorder.outputs)
        if len(latencies) == (1 if flavour.protocol == "paxos" else MESSAGES):
            # The first message of a log waits for the election of a leader.
            return latencies[1:] if flavour.protocol == "multi_paxos" else latencies
    raise AssertionError(f"{flavour.name}: with seed {seed}, a message was never ordered")


def _served(outputs: list[tuple[int, NodeId, Output]]) -> list[int]:
    """Return the time from each multicast to its delivery at the sender, in µs."""
    asked: dict[tuple[NodeId, str | bytes], int] = {}
    latencies: dict[tuple[NodeId, str | bytes], int] = {}
    for at_us, node, output in outputs:
        match output:
            case Multicast(message=said) | Offered(value=said) | Proposed(value=said):
                asked.setdefault((node, said), at_us)
            case Delivered(message=said) | Appended(value=said) | Decided(value=said):
                if (node, said) in asked:
                    latencies.setdefault((node, said), at_us - asked[node, said])
    return list(latencies.values())


def _busiest(flavour: Flavour) -> int:
    """Count the messages that the busiest node sends and receives in a failure-free run."""
    protocol = find(flavour.protocol)
    diagram = failure_free_diagram(protocol, flavour.sizes)
    return max(loads(diagram, expected(protocol, flavour.sizes).counted).values())
