"""The faults that simulated hosts can suffer, and `Nemesis`, which injects them at random."""

import enum
import random
from collections import Counter
from collections.abc import Callable, Sequence
from typing import NamedTuple

from quorate.errors import UsageError
from support.simulator.event_queue import EventQueue
from support.simulator.host import Host
from support.simulator.host_os import FILES_MAX
from support.simulator.network import Link

LASTS_S = (0.05, 0.5, 3.0, 10.0)


class FaultKind(enum.StrEnum):
    """A kind of random fault. A string such as "crash" can be used instead of a member."""

    # Faults are drawn by position, so a change of this order changes the run of every seed.
    PAUSE = "pause"
    """The process is paused, and later resumed."""
    CRASH = "crash"
    """The process crashes, and is later restarted."""
    POWER_LOSS = "power loss"
    """Like a crash, but unsynced data may be lost, and connections are not closed."""
    ISOLATION = "isolation"
    """A partition between the host and all others."""
    PARTITION = "partition"
    """A partition between two hosts."""
    ONE_WAY_PARTITION = "one-way partition"
    """Data from one host does not reach another."""
    DELAY = "delay"
    """A link delays segments by 20 to 200 ms, and drops one in ten."""
    CONNECTION_DROP = "connection drop"
    """A link drops its connections without notifying either end."""
    CONNECTION_RESET = "connection reset"
    """A link resets its connections."""
    SLOW_DISK = "slow disk"
    """Each fsync takes 50 to 500 ms."""
    DISK_FULL = "disk full"
    """Files cannot grow."""
    DISK_ERROR = "disk error"
    """Every write and every fsync fails."""
    CLOCK_DRIFT = "clock drift"
    """The clocks run 10 % fast."""
    CLOCK_JUMP = "clock jump"
    """The wall clock jumps back by a minute."""
    OUT_OF_FILES = "out of files"
    """The process cannot open more files or sockets."""
    OUT_OF_MEMORY = "out of memory"
    """Receiving into a large buffer raises MemoryError."""
    DISK_LOSS = "disk loss"
    """The process crashes, and restarts with an empty disk."""
    DISK_CORRUPTION = "disk corruption"
    """The process crashes, and restarts with one corrupt byte in one file."""
    DISK_ROLLBACK = "disk rollback"
    """The process crashes, and restarts with its disk as it was when the fault began."""


DATA_LOSS_FAULTS = (FaultKind.DISK_LOSS, FaultKind.DISK_CORRUPTION, FaultKind.DISK_ROLLBACK)
"""The kinds of fault that lose data even though it was synced."""

DEFAULT_FAULTS = tuple(kind for kind in FaultKind if kind not in DATA_LOSS_FAULTS)
"""The kinds of fault that never lose synced data."""

_LINK_FAULTS = (
    FaultKind.PARTITION,
    FaultKind.ONE_WAY_PARTITION,
    FaultKind.DELAY,
    FaultKind.CONNECTION_DROP,
    FaultKind.CONNECTION_RESET,
)
_INSTANT_FAULTS = (FaultKind.CONNECTION_DROP, FaultKind.CONNECTION_RESET, FaultKind.CLOCK_JUMP)


class Fault(NamedTuple):
    """A random fault of a host, or of its link to another host.

    Attributes:
        number: Its position among the random faults of the run, from 0.
        at_s: When it begins, in virtual seconds.
        for_s: How long it lasts, in seconds, if its kind has a duration.
        kind: What happens.
        host: The name of the host.
        other: The name of the host at the other end, for a fault of a link.
    """

    number: int
    at_s: float
    for_s: float
    kind: FaultKind
    host: str
    other: str

    def __str__(self) -> str:
        duration = "" if self.kind in _INSTANT_FAULTS else f" for {self.for_s:.2f} s"
        victims = f"{self.host}, {self.other}" if self.kind in _LINK_FAULTS else self.host
        return f"{self.number}: {self.kind}{duration} ({victims})"


class Nemesis:
    """Causes the random faults of one run.

    All faults are drawn in advance, so that a repeated run can leave some out without changing the
    others: if `only` is given, only the faults with those numbers happen.
    """

    def __init__(
        self,
        queue: EventQueue,
        host: Callable[[str], Host],
        link: Callable[[str, str], Link],
        only: frozenset[int] | None,
    ) -> None:
        self.faults: list[Fault] = []
        self.counts: Counter[str] = Counter()
        self._queue = queue
        self._host = host
        self._link = link
        self._only = only

    def schedule(
        self,
        hosts: list[str],
        for_s: float,
        kinds: list[str],
        pause_s: float,
        lasts_s: Sequence[float],
        unless: Callable[[Fault], bool],
    ) -> None:
        """Schedule a series of random faults. `World.random_faults` describes the arguments."""
        possible = _possible_kinds(kinds, hosts)
        draw = random.Random(f"{self._queue.seed} faults {len(self.faults)}")
        now = self._queue.now
        end = now + for_s

        while (now := now + draw.uniform(0, 2 * pause_s)) < end:
            host = draw.choice(hosts)
            lasts = min(draw.choice(lasts_s) * draw.uniform(0.5, 1.5), end - now)
            kind = draw.choice(possible)
            other = draw.choice([name for name in hosts if name != host] or hosts)
            fault = Fault(len(self.faults), now, lasts, kind, host, other)
            self.faults.append(fault)
            if self._only is None or fault.number in self._only:
                self._queue.at(now, self._begin, fault, unless)
            if kind not in _INSTANT_FAULTS:
                now += lasts

    def _begin(self, fault: Fault, unless: Callable[[Fault], bool]) -> None:
        if unless(fault):
            return
        self._queue.note(fault.host, f"fault {fault}")
        self.counts[fault.kind.value] += 1
        end = _inject(fault.kind, self._host(fault.host), self._link(fault.host, fault.other))
        if end is not None:
            self._queue.at(self._queue.now + fault.for_s, self._end, fault, end)

    def _end(self, fault: Fault, end: Callable[[], None]) -> None:
        self._queue.note(fault.host, f"fault {fault.number} ends")
        end()


def _possible_kinds(names: list[str], hosts: list[str]) -> list[FaultKind]:
    """Convert names to kinds of fault. Link faults are omitted if there is only one host."""
    if unknown := [name for name in names if name not in list(FaultKind)]:
        raise UsageError(f"unknown fault kind {unknown[0]!r}; choose from: {', '.join(FaultKind)}")
    kinds = [FaultKind(name) for name in names]
    if len(hosts) == 1:
        kinds = [kind for kind in kinds if kind not in _LINK_FAULTS]
        if not kinds:
            raise ValueError("link faults require at least two hosts, got 1")
    return kinds


def _inject(kind: FaultKind, host: Host, link: Link) -> Callable[[], None] | None:
    """Begin a fault. Returns the function that ends it, or None if it has no duration."""
    match kind:
        case FaultKind.PAUSE:
            host.pause()
            return host.resume
        case FaultKind.CRASH:
            host.crash()
            return host.restart
        case FaultKind.POWER_LOSS:
            host.lose_power()
            return host.restart
        case FaultKind.ISOLATION:
            host.isolate()
            return host.heal
        case FaultKind.PARTITION | FaultKind.ONE_WAY_PARTITION:
            link.partition(one_way=kind is FaultKind.ONE_WAY_PARTITION)
            return link.heal
        case FaultKind.DELAY:
            link.delay(0.02, 0.2, drop=0.1)
            return link.heal
        case FaultKind.CONNECTION_DROP:
            link.drop_connections()
        case FaultKind.CONNECTION_RESET:
            link.reset_connections()
        case FaultKind.SLOW_DISK:
            host.disk.slow(0.05, 0.5)
            return host.disk.slow
        case FaultKind.DISK_FULL:
            host.disk.fill()
            return lambda: host.disk.fill(None)
        case FaultKind.DISK_ERROR:
            host.disk.fail()
            return lambda: host.disk.fail(False)
        case FaultKind.CLOCK_DRIFT:
            host.clocks.drift(1.1)
            return lambda: host.clocks.drift(1.0)
        case FaultKind.CLOCK_JUMP:
            host.clocks.jump(-60.0)
        case FaultKind.OUT_OF_FILES:
            host.files_max = host.files_open
            return lambda: setattr(host, "files_max", FILES_MAX)
        case FaultKind.OUT_OF_MEMORY:
            host.out_of_memory = True
            return lambda: setattr(host, "out_of_memory", False)
        case FaultKind.DISK_LOSS:
            host.crash()
            host.disk.empty()
            return host.restart
        case FaultKind.DISK_CORRUPTION:
            host.crash()
            host.disk.corrupt()
            return host.restart
        case FaultKind.DISK_ROLLBACK:
            host.disk.back_up()
            return lambda: _roll_back(host)
    return None


def _roll_back(host: Host) -> None:
    host.crash()
    host.disk.restore()
    host.restart()
