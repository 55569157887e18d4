"""The simulated world, as a test sees it: hosts, the links between them, and virtual time."""

import random
from collections import Counter
from collections.abc import Callable, Iterable, Sequence

from support.simulator.event_queue import WorldEvent
from support.simulator.faults import DEFAULT_FAULTS, LASTS_S, Fault, FaultKind
from support.simulator.host import Host
from support.simulator.network import Link, names_of
from support.simulator.run_state import Simulation


class World:
    """Simulated hosts and the links between them. Created by `simulate` for each seed.

    Attributes:
        seed: The seed, which determines every random choice.
        draw: A random number generator with that seed, for the test's own choices.
        events: What has happened to hosts so far, and what programs have logged.
        faults: The random faults drawn so far, including those still to come.
        counts: How many random faults of each kind have happened. A test may add counts of its
            own, to read them from `SeedRun.counts`.
    """

    def __init__(self, simulation: Simulation) -> None:
        self._simulation = simulation
        self.seed: int = simulation.queue.seed
        self.draw: random.Random = simulation.queue.draw
        self.events: list[WorldEvent] = simulation.queue.events
        self.faults: list[Fault] = simulation.nemesis.faults
        self.counts: Counter[str] = simulation.nemesis.counts

    @property
    def now(self) -> float:
        """The virtual time, in seconds since the start of the run."""
        return self._simulation.queue.now

    def host(self, name: str) -> Host:
        """Return the host with this name, creating it on first use.

        Args:
            name: The name by which other hosts connect to it. The test itself runs on "scenario".

        Returns:
            The host.
        """
        return self._simulation.host(name)

    def link(self, one: str, other: str) -> Link:
        """Get the link between two hosts.

        Args:
            one: The name of a host.
            other: The name of another host.

        Returns:
            The link. A one-way partition of it stops data from `one` to `other`.
        """
        return self._simulation.link(one, other)

    def partition(self, *sides: Iterable[str]) -> None:
        """Cut every link between hosts on different sides, until `heal`.

        Args:
            *sides: The names of the hosts on each side. Hosts that are not listed keep their links.
        """
        names = [[self.host(name).name for name in names_of(side)] for side in sides]
        self._simulation.network.partition(*names)

    def heal(self) -> None:
        """End all partitions and delays."""
        self._simulation.network.heal()

    def set_name_servers(self, *, are_up: bool) -> None:
        """Begin or end a DNS outage, during which an event loop's lookups fail after 10 s."""
        self._simulation.network.has_name_servers = are_up

    def random_faults(
        self,
        hosts: Iterable[str],
        for_s: float,
        kinds: Iterable[FaultKind | str] = DEFAULT_FAULTS,
        pause_s: float = 1.0,
        lasts_s: Sequence[float] = LASTS_S,
        unless: Callable[[Fault], bool] = lambda _: False,
    ) -> None:
        """Inject random faults into hosts and the links between them, one at a time, from now on.

        This method returns immediately. For overlapping faults, call it twice.

        Args:
            hosts: The names of the hosts.
            for_s: For how many seconds to inject faults. The last fault ends within this time.
            kinds: The kinds of fault. By default, all that do not lose synced data.
            pause_s: The mean delay between two faults, in seconds.
            lasts_s: Typical durations in seconds. Each fault lasts 0.5 to 1.5 times one of them.
            unless: Called when a fault is due; if it returns True, the fault is skipped. Use it to
                limit how many hosts are down at the same time.

        Raises:
            UsageError: If a kind is unknown.
            ValueError: If there is only one host, and all kinds are link faults.

        Example:
            >>> import asyncio
            >>> from support.simulator import FaultKind, World, run_seed
            >>> async def scenario(world: World) -> None:
            ...     world.host("worker").run(asyncio.sleep, 3600)
            ...     world.random_faults(["worker"], 60, [FaultKind.CRASH, "pause"])
            ...     await asyncio.sleep(60)
            >>> sorted(run_seed(scenario, 0).counts)
            ['crash', 'pause']
        """
        nemesis = self._simulation.nemesis
        nemesis.schedule(names_of(hosts), for_s, names_of(kinds), pause_s, lasts_s, unless)
