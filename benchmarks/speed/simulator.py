"""How fast is the simulator, on one core and on all, compared with SimPy?

Rates on one core are those of the fastest of many equal rounds, in processor time, since other load
only slows a round down. The speed-up by all cores is measured in real time.
Command: `python -m benchmarks.speed simulate`.
"""

from __future__ import annotations

import os
import random
import time
from collections.abc import Callable, Generator
from concurrent.futures import ProcessPoolExecutor
from typing import Annotated, Any

from benchmarks.machine import describe_machine
from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.errors import UsageError
from quorate.protocols import build_world
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.single_run import simulate

NODES = 5
SEED_EVENTS = 1_000
ROUND = 25  # seeds
BUSY_STEPS = 20_000
BUSY = {"nodes": NODES, "clients": 16, "values": 1_000_000, "truncate": 100}
NO_FAULTS = Faults(unsafe_ms=3_600_000, heal_ms=0)
CHAOS = Faults(
    drop=0.02,
    duplicate=0.02,
    delay_us=(10_000, 50_000),
    partition_rate=0.33,
    partition_ms=(500, 3_000),
    crash_rate=0.17,
    mid_step=0.0,
    down_ms=(0, 0),
    unsafe_ms=3_600_000,
    heal_ms=0,
)
PROFILES = {"calm": "no faults", "chaos": "fixed fault rates", "swarm": "random faults"}
"""Fault profiles, with their names in the table."""
SIMPY_ROUND = 500_000
SIMPY_PROCESSES = 60  # about the number of messages in transit in a busy run


def _fastest(work: Callable[[], int], seconds: float) -> tuple[int, float]:
    """The count that each round of `work` returns, and the seconds of the fastest round."""
    count = 0
    least = float("inf")
    began = time.process_time()
    while time.process_time() - began < seconds:
        start = time.process_time()
        count = work()
        least = min(least, time.process_time() - start)
    return count, least


def _busy(seconds: float) -> float:
    """Deliveries a second of Multi-Paxos under load, without faults."""
    world = build_world("multi_paxos", "main", dict(BUSY))
    steps = BUSY_STEPS
    count, took = _fastest(
        lambda: simulate(world, seed=0, faults=NO_FAULTS, steps_max=steps).deliveries, seconds
    )
    return count / took


def _seeds(profile: str, seconds: float) -> dict[str, float]:
    """Runs of 1,000 events a second, and deliveries a second in them."""
    world = build_world("multi_paxos", "main", {"nodes": NODES, "values": 1_000})

    def run_all() -> int:
        deliveries = 0
        for seed in range(ROUND):
            faults = {"calm": NO_FAULTS, "chaos": CHAOS}.get(profile) or Faults.swarm(
                seed, heal_ms=0
            )
            run = simulate(world, seed=seed, faults=faults, steps_max=SEED_EVENTS)
            deliveries += run.deliveries
        return deliveries

    deliveries, took = _fastest(run_all, seconds)
    return {"seeds_per_second": ROUND / took, "deliveries_per_second": deliveries / took}


def _together(seconds: float, processes: int) -> float:
    """Seeds for each second of real time, with this number of processes."""
    with ProcessPoolExecutor(processes) as pool:
        list(pool.map(_count, [0.1] * processes))  # starts the processes and builds worlds
        return sum(pool.map(_count, [seconds] * processes))


def _count(seconds: float) -> float:
    world = build_world("multi_paxos", "main", {"nodes": NODES, "values": 1_000})
    seed = 0
    began = time.perf_counter()
    while time.perf_counter() - began < seconds:
        simulate(world, seed=seed, faults=NO_FAULTS, steps_max=SEED_EVENTS)
        seed += 1
    return seed / (time.perf_counter() - began)


def _simpy(seconds: float) -> float:
    """Events a second of SimPy, with processes that only wait."""
    try:
        import simpy
    except ImportError as error:
        raise UsageError("SimPy is not installed: pip install simpy") from error
    env = simpy.Environment()
    draw = random.Random(0)

    def wait() -> Generator[Any, Any, None]:
        while True:
            yield env.timeout(draw.randint(500, 2_000))

    def run_some() -> int:
        env.run(env.now + SIMPY_ROUND)
        return SIMPY_PROCESSES * SIMPY_ROUND // 1_250  # the mean wait

    for _ in range(SIMPY_PROCESSES):
        env.process(wait())
    count, took = _fastest(run_some, seconds)
    return count / took


def measure(seconds: float) -> dict[str, Any]:
    """Measure one core, the speed-up by all cores, and SimPy."""
    deliveries = _busy(seconds)
    seeds = {profile: _seeds(profile, seconds) for profile in PROFILES}
    simpy = _simpy(seconds)
    cores = os.cpu_count() or 1
    return {
        "protocol": "multi_paxos",
        "nodes": NODES,
        "deliveries_per_second": deliveries,
        "seed_events": SEED_EVENTS,
        "seeds_per_second_per_core": seeds["swarm"]["seeds_per_second"],
        "seeds": seeds,
        "cores": cores,
        "scaling": _together(seconds, cores) / _together(seconds, 1),
        "simpy_events_per_second": simpy,
    }


def simulate_command(
    seconds: Annotated[float, Option(min=0.5, help="How long each part lasts.")] = 5.0,
    json: Json = False,
) -> int:
    """Measure deliveries and seeds a second of the simulator, on Multi-Paxos with five replicas."""
    data = {"machine": describe_machine()} | measure(seconds)
    if json:
        terminal.print_json(data)
    else:
        show(data)
    return 0


def show(data: dict[str, Any]) -> None:
    """Print the rates as a table."""
    cells = [
        ("quorate", "deliveries under load, no faults", f"{data['deliveries_per_second']:,.0f}")
    ]
    for profile, figures in data["seeds"].items():
        rate = figures["seeds_per_second"]
        cells.append(
            ("quorate", f"seeds of {SEED_EVENTS:,} events, {PROFILES[profile]}", f"{rate:,.1f}")
        )
        if profile == "chaos":
            rate = figures["deliveries_per_second"]
            cells.append(("quorate", f"deliveries, {PROFILES[profile]}", f"{rate:,.0f}"))
    cells.append(("SimPy", "events", f"{data['simpy_events_per_second']:,.0f}"))
    terminal.table(("system", "on one core", "per second"), cells)
    print(f"{data['cores']} cores: {data['scaling']:.2f} times the seeds of one")
    print(data["machine"])
