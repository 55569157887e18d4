"""Paxos and PBFT on simulated hosts that are starved of processor time, under the same seeds.

Each step of a replica's protocol takes virtual time, so that retransmissions build up a backlog,
and the replicas stall for random periods, as processes do that wait for a processor. The clients'
hosts are healthy, so a call that overruns its timeout is the fault of the client.

To compare the two under each load:
`PYTHONPATH=tests python -m campaigns.seeded_overload SEEDS`.
"""

import asyncio
import contextlib
import random
import sys
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from unittest import mock

from quorate import AsyncClient, ServiceError
from quorate.kernel import Event
from quorate.runtime import Node
from quorate.store.config.files import Members
from support.simulator import World, run_seed, start_service
from support.system.simulated_pbft import NAMES, SimulatedCluster

TIMEOUT_S = 10.0
THINK_S = 0.5
CLIENTS = 3
RUNS_S = 0.1  # between two stalls
STARVED_S = 90.0


@dataclass(frozen=True)
class Load:
    """How starved the replicas are: the duration of a step, and the mean duration of a stall.
    With `crash`, n1 is killed halfway through."""

    step_s: float
    stall_s: float
    crash: bool = False


LOADS = {
    "stalls": Load(0.002, 0.5),
    "long stalls": Load(0.002, 1.0),
    "backlog": Load(0.04, 0.1),
    "stalls and a crash": Load(0.002, 0.5, crash=True),
}


@dataclass
class Outcome:
    """What the clients have seen. `views` counts view changes, and is 0 under Paxos."""

    successes: list[float] = field(default_factory=list)
    failures: int = 0
    longest_call_s: float = 0.0
    outage_s: float = 0.0
    views: int = 0


@contextlib.contextmanager
def starved(world: World, names: Sequence[str], load: Load) -> Iterator[None]:
    """Starve these hosts within a `with` block."""
    step = Node._step

    def slow_step(node: Node, event: Event) -> None:
        if node.actor.me in names:
            time.sleep(load.step_s)
        step(node, event)

    async def stall(name: str) -> None:
        draw = random.Random(f"{world.seed} {name}")
        while True:
            await asyncio.sleep(RUNS_S)
            world.host(name).pause()
            await asyncio.sleep(draw.expovariate(1 / load.stall_s))
            world.host(name).resume()

    stalls = [asyncio.create_task(stall(name)) for name in names]
    try:
        with mock.patch.object(Node, "_step", slow_step):
            yield
    finally:
        for name, task in zip(names, stalls, strict=True):
            task.cancel()
            world.host(name).resume()


def start_pbft(world: World, *, check_invariants: bool = True) -> SimulatedCluster:
    """Start four replicas whose clocks agree."""
    for name in NAMES:
        clocks = world.host(name).clocks
        clocks.jump(time.time() - clocks.wall())
    return SimulatedCluster(world, check_invariants=check_invariants)


async def _write(world: World, where: Members | list[str], outcome: Outcome) -> None:
    async with AsyncClient(where, timeout=TIMEOUT_S) as client:
        while True:
            began_s = world.now
            try:
                await client.put("key", "value")
                outcome.successes.append(world.now)
            except ServiceError:
                outcome.failures += 1
            outcome.longest_call_s = max(outcome.longest_call_s, world.now - began_s)
            await asyncio.sleep(random.uniform(0, 2 * THINK_S))


async def scenario(world: World, protocol: str, load: Load, for_s: float = STARVED_S) -> Outcome:
    """Let clients write, and starve all replicas for `for_s` seconds."""
    cluster = start_pbft(world) if protocol == "pbft" else None
    names = NAMES if cluster else NAMES[:3]
    where = cluster.members if cluster else start_service(world, names)
    outcome = Outcome()
    for number in range(CLIENTS):
        world.host(f"client{number}").run(_write, world, where, outcome)
    await asyncio.sleep(2)
    began_s = world.now
    with starved(world, names, load):
        await asyncio.sleep(for_s / 2)
        if load.crash:
            world.host("n1").crash()
        await asyncio.sleep(for_s / 2)
    outcome.successes = [at_s for at_s in outcome.successes if at_s > began_s]
    times = [began_s, *outcome.successes, world.now]
    outcome.outage_s = max(later - earlier for earlier, later in pairwise(times))
    if cluster:
        outcome.views = max(int(cluster.replicator(name).status().ballot) for name in names)
    return outcome


def row(protocol: str, load: str, seeds: int) -> str:
    """A row of the table: the sums and maxima over the first seeds."""
    runs = [
        run_seed(lambda world: scenario(world, protocol, LOADS[load]), seed).result
        for seed in range(seeds)
    ]
    cells = (
        sum(len(run.successes) for run in runs),
        sum(run.failures for run in runs),
        f"{max(run.outage_s for run in runs):.0f} s",
        sum(run.views for run in runs) if protocol == "pbft" else "",
        f"{max(run.longest_call_s for run in runs):.2f} s",
    )
    return f"| {load} | {protocol} | {' | '.join(map(str, cells))} |"


if __name__ == "__main__":
    for each in LOADS:
        for name in sys.argv[2:] or ("paxos", "pbft"):
            print(row(name, each, int(sys.argv[1])), flush=True)
