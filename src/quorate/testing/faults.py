"""Random faults. They are all chosen in advance, so that a repeated run can leave some out."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from quorate.errors import UsageError
from quorate.testing.host import Host
from quorate.testing.kernel import FILES_MAX
from quorate.testing.links import Link

LASTS_S = (0.05, 0.5, 3.0, 10.0)


class Fault(NamedTuple):
    """A fault of a host, or of its link to another host."""

    number: int
    at_s: float
    for_s: float
    kind: str
    host: str
    other: str

    def __str__(self) -> str:
        ends = f" for {self.for_s:.2f} s" if KINDS[self.kind][1] is not None else ""
        whose = f"{self.host}, {self.other}" if "link" in self.kind else self.host
        return f"{self.number}: {self.kind}{ends} ({whose})"


_Act = Callable[[Host, Link], object]


def _empty(host: Host, _: Link) -> None:
    host.kill()
    host.disk.empty()


def _damage(host: Host, _: Link) -> None:
    host.kill()
    host.disk.damage()


def _restore(host: Host, _: Link) -> None:
    host.kill()
    host.disk.restore()
    host.start()


KINDS: dict[str, tuple[_Act, _Act | None]] = {
    "pause": (lambda host, _: host.pause(), lambda host, _: host.resume()),
    "kill": (lambda host, _: host.kill(), lambda host, _: host.start()),
    "power loss": (lambda host, _: host.lose_power(), lambda host, _: host.start()),
    "isolation": (lambda host, _: host.isolate(), lambda host, _: host.rejoin()),
    "link cut": (lambda _, link: link.cut(), lambda _, link: link.heal()),
    "link cut one way": (lambda _, link: link.cut(one_way=True), lambda _, link: link.heal()),
    "link slow and lossy": (
        lambda _, link: link.slow(0.02, 0.2, loss=0.1),
        lambda _, link: link.heal(),
    ),
    "link forgets connections": (lambda _, link: link.forget(), None),
    "link resets connections": (lambda _, link: link.reset(), None),
    "slow disk": (lambda host, _: host.disk.slow(0.05, 0.5), lambda host, _: host.disk.slow()),
    "full disk": (lambda host, _: host.disk.fill(), lambda host, _: host.disk.fill(None)),
    "failing disk": (lambda host, _: host.disk.fail(), lambda host, _: host.disk.fail(False)),
    "clock drift": (
        lambda host, _: host.clocks.drift(1.1),
        lambda host, _: host.clocks.drift(1.0),
    ),
    "clock jump": (lambda host, _: host.clocks.jump(-60.0), None),
    "no more files": (
        lambda host, _: setattr(host, "files_max", host.files_open),
        lambda host, _: setattr(host, "files_max", FILES_MAX),
    ),
    "no more memory": (
        lambda host, _: setattr(host, "memory_short", True),
        lambda host, _: setattr(host, "memory_short", False),
    ),
    "emptied disk": (_empty, lambda host, _: host.start()),
    "damaged disk": (_damage, lambda host, _: host.start()),
    "disk from a backup": (lambda host, _: host.disk.back_up(), _restore),
}
"""Every kind of fault, with the functions that begin and end it."""

LOSSES = ("emptied disk", "damaged disk", "disk from a backup")
USUAL = tuple(kind for kind in KINDS if kind not in LOSSES)
"""The kinds of fault that never lose data that was synced to disk."""


def draw_faults(
    draw: random.Random,
    hosts: list[str],
    kinds: list[str],
    first: int,
    span_s: tuple[float, float],
    pause_s: float,
    lasts_s: Sequence[float],
) -> Iterable[Fault]:
    """Choose random faults, one after the other, that all end within a span of time."""
    now, end = span_s
    if unknown := [kind for kind in kinds if kind not in KINDS]:
        raise UsageError(f"no fault is called {unknown[0]!r}; there are: {', '.join(KINDS)}")
    if len(hosts) == 1:
        kinds = [kind for kind in kinds if "link" not in kind]  # a host has no link to itself
        if not kinds:
            raise ValueError("a link fault needs two hosts")
    for number in range(first, first + 1_000_000):
        now += draw.uniform(0, 2 * pause_s)
        if now >= end:
            return
        host = draw.choice(hosts)
        others = [name for name in hosts if name != host]
        lasts = draw.choice(lasts_s) * draw.uniform(0.5, 1.5)
        kind, other = draw.choice(kinds), draw.choice(others or hosts)
        lasts = min(lasts, end - now)
        yield Fault(number, now, lasts, kind, host, other)
        if KINDS[kind][1] is not None:
            now += lasts
