"""A scenario in which only a majority and the client are healed, and all other faults last forever.

The cluster must make progress, and should reach a rate near to that of the majority alone. The same
run measures that rate at its end, after the other replicas have lost their power.
"""

import asyncio
import enum
import itertools
import random
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from quorate import AsyncClient
from quorate.store.api.errors import OutcomeUnknown, Unavailable
from support.simulator import FaultKind, World, start_service
from support.system.failover import leader_report
from support.system.simulated_pbft import NAMES, SimulatedCluster
from support.system.workload.setting import Violated

CLIENT = "client"
RANDOM_KINDS = (
    *("pause", "crash", "power loss", "isolation", "partition", "one-way partition"),
    *("delay", "connection drop", "slow disk"),
)
RANDOM_S = 4.0
SETTLE_S = 15.0
"""How long the cluster may take to recover, from the moment at which the lasting faults begin."""
MEASURE_S = 6.0
GAP_MAX_S = 5.0
"""After SETTLE_S, a longer time without a successful write is a stall."""
THINK_S = 0.25
SHARE_MIN = 0.25
"""The share of the healthy majority's rate below which a run is slow."""


class HostFault(enum.StrEnum):
    """A lasting fault of a replica's host."""

    DEAD = "dead"
    PAUSED = "paused"
    CRASH_LOOP = "crash loop"
    STALLS = "stalls"
    SLOW_DISK = "slow disk"
    HUNG_DISK = "hung disk"
    STARVED = "starved CPU"


class LinkFault(enum.StrEnum):
    """A lasting fault of a link, as the faulty replica sees it."""

    CUT = "cut link"
    MUTE = "link that only receives"
    DEAF = "link that only sends"
    FLAPS = "flapping link"
    SLOW = "slow link"
    NARROW = "narrow link"
    LOSSY = "lossy link"
    WRONG_MTU = "wrong MTU"


DNS_OUTAGE = "DNS outage"
KINDS = (*HostFault, *LinkFault, DNS_OUTAGE)


class Outcome(NamedTuple):
    """The result of a run that has not stalled.

    Attributes:
        share: The rate of one caller's writes, divided by its rate with the majority alone. None if
            no rate is required.
        plan: The lasting faults.
    """

    share: float | None
    plan: list[str]

    @property
    def is_slow(self) -> bool:
        """Whether a rate was required, and was not reached."""
        return self.share is not None and self.share < SHARE_MIN


class LastingFaults:
    """Causes faults that never end, and remembers them.

    Attributes:
        plan: A description of each fault.
        kinds: The kinds of those faults.
    """

    def __init__(self, world: World) -> None:
        self._world = world
        self._cycles: list[asyncio.Task[None]] = []
        self.plan: list[str] = []
        self.kinds: set[str] = set()

    def draw_for(self, name: str, others: Sequence[str]) -> None:
        """Strike a replica's host, or all its links alike, or its host and each link at random."""
        draw = self._world.draw
        extent = draw.randrange(3)
        if extent == 0 or (extent == 2 and draw.random() < 0.5):
            self.strike_host(name, draw.choice(list(HostFault)))
        common = draw.choice(list(LinkFault))
        for other in others if extent else ():
            if extent == 1:
                self.strike_link(name, other, common)
            elif draw.random() < 0.7:
                self.strike_link(name, other, draw.choice(list(LinkFault)))

    def strike_host(self, name: str, fault: HostFault) -> None:
        """Begin a fault of a host."""
        host, choice = self._world.host(name), self._world.draw.choice
        self._note(fault, name)
        match fault:
            case HostFault.DEAD:
                host.lose_power()
            case HostFault.PAUSED:
                host.pause()
            case HostFault.CRASH_LOOP:
                self._cycle(host.crash, choice((0.1, 1)), host.restart, choice((0.5, 3)))
            case HostFault.STALLS:
                self._cycle(host.pause, choice((0.2, 0.5, 2)), host.resume, 0.2)
            case HostFault.SLOW_DISK:
                sync_s = choice((0.03, 0.1, 0.3, 1))
                host.disk.slow(0.7 * sync_s, sync_s)
            case HostFault.HUNG_DISK:
                host.disk.slow(1e4, 1e4)
            case HostFault.STARVED:
                host.starve(choice((0.002, 0.01, 0.05)))

    def strike_link(self, name: str, other: str, fault: LinkFault) -> None:
        """Begin a fault of the link between two hosts."""
        link = self._world.link(name, other)
        self._note(fault, f"{name}-{other}")
        match fault:
            case LinkFault.CUT:
                link.partition()
            case LinkFault.MUTE:
                link.partition(one_way=True)
            case LinkFault.DEAF:
                self._world.link(other, name).partition(one_way=True)
            case LinkFault.FLAPS:
                self._cycle(link.partition, self._world.draw.choice((0.2, 2)), link.heal, 1)
            case LinkFault.SLOW:
                link.delay(0.02, 0.2)
            case LinkFault.NARROW:
                link.delay(0.005, 0.02, bytes_per_s=32_000)
            case LinkFault.LOSSY:
                link.delay(0.0001, 0.001, drop=0.2)
            case LinkFault.WRONG_MTU:
                link.drop_full_segments()

    def strike_name_servers(self) -> None:
        """Begin a DNS outage for all hosts."""
        self._note(DNS_OUTAGE, "all")
        self._world.set_name_servers(are_up=False)

    def stop_cycles(self) -> None:
        """Stop the faults that come and go, so that a host stays down once it is switched off."""
        for cycle in self._cycles:
            cycle.cancel()

    def _note(self, kind: str, place: str) -> None:
        self.kinds.add(kind)
        self.plan.append(f"{place}: {kind}")

    def _cycle(
        self, begin: Callable[[], None], bad_s: float, end: Callable[[], None], good_s: float
    ) -> None:
        async def repeat() -> None:
            while True:
                begin()
                await asyncio.sleep(bad_s * random.uniform(0.8, 1.2))
                end()
                await asyncio.sleep(good_s * random.uniform(0.8, 1.2))

        self._cycles.append(asyncio.create_task(repeat()))


class Writer:
    """One caller with the default timeout, which rests between its writes to save CPU time."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._calls: list[tuple[float, float, bool]] = []  # begin, end, and whether it succeeded
        self.value_bytes = 10

    async def run(self, target: Any) -> None:
        """Write forever."""
        async with AsyncClient(target) as client:
            while True:
                began, succeeded = self._world.now, True
                try:
                    await client.put("key", bytes(self.value_bytes))
                except OutcomeUnknown, Unavailable:
                    succeeded = False
                self._calls.append((began, self._world.now, succeeded))
                await asyncio.sleep(THINK_S * random.uniform(0.5, 1.5))

    async def rate(self, for_s: float, plan: Sequence[str]) -> float:
        """Wait, and return the writes per second spent in calls. Raises Violated after a stall."""
        since = self._world.now
        await asyncio.sleep(for_s)
        calls = [call for call in self._calls if call[1] > since]
        successes = [ended for _, ended, succeeded in calls if succeeded]
        times = itertools.pairwise([since, *successes, self._world.now])
        if not successes or max(after - before for before, after in times) > GAP_MAX_S:
            raise Violated("progress", f"writes stall from {since:.0f} s on; {'; '.join(plan)}")
        return len(successes) / sum(ended - began for began, ended, _ in calls)


async def lasting_faults(world: World, replicas: int) -> Outcome:
    """Run a cluster of 3 or 5 replicas with Paxos, or of 4 with PBFT."""
    draw, is_pbft = world.draw, replicas == len(NAMES)
    names = [f"n{number}" for number in range(1, replicas + 1)]
    target = SimulatedCluster(world).members if is_pbft else start_service(world, names)
    writer, faults = Writer(world), LastingFaults(world)
    world.host(CLIENT).run(writer.run, target)
    await asyncio.sleep(1.5)
    for _ in range(2):
        world.random_faults(names, RANDOM_S, [*map(FaultKind, RANDOM_KINDS)], 0.3, (0.3, 1, 3))
    await asyncio.sleep(RANDOM_S + 0.01)

    # A fault of the leader is the hard case. The primary of a new PBFT cluster is n1.
    order = draw.sample(names, replicas)
    if draw.random() < 0.7:
        leader = "n1" if is_pbft else (await leader_report(target)).node  # type: ignore[arg-type]
        order.sort(key=lambda name: name != leader)
    faulty = order[: (replicas - 1) // 2]
    if draw.random() < 0.15:
        await asyncio.sleep(1)  # a replica that has just restarted must look up its peers once
        faults.strike_name_servers()
    for name in faulty:
        faults.draw_for(name, [other for other in (*names, CLIENT) if other != name])
    if LinkFault.WRONG_MTU in faults.kinds or draw.random() < 0.25:
        writer.value_bytes = 3000
    world.counts.update(f"lasting {kind}" for kind in faults.kinds)

    await asyncio.sleep(SETTLE_S)
    rate = await writer.rate(MEASURE_S, faults.plan)
    # A starved CPU looks like load, and a PBFT primary may be slow without being replaced.
    if is_pbft or HostFault.STARVED in faults.kinds:
        return Outcome(None, faults.plan)
    faults.stop_cycles()
    for name in faulty:
        world.host(name).lose_power()
    await asyncio.sleep(GAP_MAX_S)
    return Outcome(rate / await writer.rate(2, [*faults.plan, "then switched off"]), faults.plan)
