"""The simulated world of a test: hosts, the links between them, and virtual time."""

from __future__ import annotations

import asyncio
import contextlib
import random
import sys
import threading
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Any, TypeVar

from quorate.testing.disk import close_file
from quorate.testing.faults import KINDS, LASTS_S, USUAL, Fault, draw_faults
from quorate.testing.host import Host, Program
from quorate.testing.kernel import Calendar, SimulationError
from quorate.testing.links import Link, Network, names_of

__tracebackhide__ = True  # see runs.py
T = TypeVar("T")
CLOSINGS_MAX = 100


SCENARIO = "scenario"  # the host on which the test itself runs


class World(Calendar):
    """Simulated hosts and links. `now` is the virtual time in seconds since the start. `only`
    limits the random faults to those numbers."""

    def __init__(self, seed: int, directory: Path, only: frozenset[int] | None = None) -> None:
        super().__init__(seed)
        self._directory, self._only = directory, only
        self.faults: list[Fault] = []
        self.network = Network(self)
        self._hosts: dict[str, Host] = {}
        self._scenario = self.host(SCENARIO)
        self._thread = threading.get_ident()

    def host(self, name: str) -> Host:
        """Return the host with this name, and create it the first time. Other hosts connect to it
        by its name."""
        host = self._hosts.get(name)
        if host is None:
            number, directory = len(self._hosts) + 1, self._directory / name
            host = self._hosts[name] = Host(self, self.network, name, number, directory)
            self.network.add(host)
        return host

    def caller(self) -> Host | None:
        """The host whose program is running; None if another real thread asks."""
        host: Host | None = self.current if threading.get_ident() == self._thread else None
        return host

    def link(self, one: str, other: str) -> Link:
        """The link between two hosts."""
        return self.network.link(self.host(one).name, self.host(other).name)

    def partition(self, *sides: Iterable[str]) -> None:
        """Cut every link between hosts on different sides."""
        self.network.partition(
            *([self.host(name).name for name in names_of(side)] for side in sides)
        )

    def heal(self) -> None:
        """Heal every link."""
        self.network.heal()

    def random_faults(
        self,
        hosts: Iterable[str],
        for_s: float,
        kinds: Iterable[str] = USUAL,
        pause_s: float = 1.0,
        lasts_s: Sequence[float] = LASTS_S,
        unless: Callable[[Fault], bool] = lambda _: False,
    ) -> None:
        """Cause random faults on these hosts and the links between them, one at a time.

        The faults start now, and the last one ends within `for_s`. `pause_s` is the mean time
        between two faults, and each lasts about as long as one of `lasts_s`. For overlapping
        faults, call this twice. A fault is skipped if `unless(fault)` is true when it is due: use
        this to limit how many hosts are down at the same time.
        """
        first = len(self.faults)
        draw = random.Random(f"{self.seed} faults {first}")
        span_s = self.now, self.now + for_s
        struck = names_of(hosts), names_of(kinds)
        for fault in draw_faults(draw, *struck, first, span_s, pause_s, lasts_s):
            self.faults.append(fault)
            if self._only is None or fault.number in self._only:
                self.at(fault.at_s, self._strike, fault, unless)

    def _strike(self, fault: Fault, unless: Callable[[Fault], bool]) -> None:
        if unless(fault):
            return
        begin, end = KINDS[fault.kind]
        self.note(fault.host, f"fault {fault}")
        self.struck[fault.kind] += 1
        begin(self.host(fault.host), self.link(fault.host, fault.other))
        if end is not None:
            self.at(self.now + fault.for_s, self._mend, fault)

    def _mend(self, fault: Fault) -> None:
        end = KINDS[fault.kind][1]
        assert end is not None
        self.note(fault.host, f"fault {fault.number} ends")
        end(self.host(fault.host), self.link(fault.host, fault.other))

    def run(self, scenario: Program[T], limit_s: float) -> T:
        """Run a scenario to its end. Raises its error, or SimulationError."""
        task = self._scenario.run_scenario(scenario(self))
        if not self.run_until(task.done, limit_s):
            at = [f" {each.f_code.co_filename}:{each.f_lineno}" for each in task.get_stack()]
            text = f"the scenario has not ended after {self.now:.1f} s; it is waiting at"
            raise SimulationError("".join([text, *at]))
        result = task.result()
        struck = {fault.host for fault in self.faults if fault.at_s < self.now} - {SCENARIO}
        if idle := ", ".join(sorted(name for name in struck if not self.host(name).used)):
            raise SimulationError(f"random faults struck hosts on which no program ran: {idle}")
        return result

    def close(self) -> None:
        """End every process, and free its resources."""
        for host in self._hosts.values():
            host.end()
        self._entries.clear()
        # Closing a coroutine runs its `finally` blocks, which must not reach real files.
        self.current, hook = self._scenario, sys.unraisablehook
        sys.unraisablehook = lambda _: None
        try:
            for loop in [loop for host in self._hosts.values() for loop in host.ended_loops]:
                for task in asyncio.all_tasks(loop):
                    task._log_destroy_pending = False  # type: ignore[attr-defined]
                    _close(task.get_coro())
                loop.discard()
        finally:
            self.current, sys.unraisablehook = None, hook
        for fd in self.leftover_files:
            with contextlib.suppress(OSError):  # a file object has closed it
                close_file(fd)


def _close(coroutine: Any) -> None:
    """Close a coroutine, even if it awaits something in several `finally` blocks."""
    for _ in range(CLOSINGS_MAX):
        with contextlib.suppress(BaseException):
            coroutine.close()
            return
