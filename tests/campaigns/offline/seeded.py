"""Tentative calls on simulated hosts that crash and lose the store, judged by Bayou's properties.

Usage: python -m campaigns.offline.seeded SEEDS
"""

from __future__ import annotations

import asyncio
import contextlib
import gc
import itertools
import json
import random
import sys
from collections import Counter
from dataclasses import dataclass, field
from types import SimpleNamespace
from unittest import mock

import quorate
from quorate.properties.convergence import Dot, Held, converged
from quorate.properties.sessions import Read, Sessions, Wrote
from quorate.service.recipes.replicated import log, tentative
from quorate.service.store import history
from quorate.testing import World, run_seed, start_service

PROGRAMS = ("a", "b", "c")
FAULTS_S = 5.0
OUTCOMES = "final results"


@dataclass
class Writes:
    order: list[tuple[int, str]] = field(default_factory=list)

    @quorate.command
    def add(self, dot: tuple[int, str]) -> int:
        self.order.append(dot)
        return len(self.order) - 1

    def dots(self) -> tuple[Dot, ...]:
        return tuple(self.order)


class Judge:
    """Reports what programs see to the observer of the catalogue's Bayou."""

    def __init__(self) -> None:
        self.observer = Sessions("observer")
        self.broken: set[str] = set()
        self.stamps = itertools.count(1)

    def wrote(self, name: str, dot: Dot) -> None:
        self.observer = self.observer.see(name, Wrote(None, dot=dot))

    def read(self, name: str, order: tuple[Dot, ...], *, is_final: bool = False) -> None:
        # Another program's write arrives only through the store, so all up to it is committed.
        known = (count for count, dot in enumerate(order, 1) if is_final or dot[1] != name)
        committed = max(known, default=0)
        for output in (Held(0, order, committed, ()), Read(None, 0, name, len(order), committed)):
            self.observer = self.observer.see(name, output)

    def violations(self) -> set[str]:
        if not converged.holds(SimpleNamespace(roles=lambda _: [self.observer])):
            self.broken.add(converged.name)
        return self.broken | self.observer.broken


async def program(world: World, name: str, judge: Judge, finished: set[str]) -> None:
    async with quorate.AsyncClient(timeout=1) as client:
        writes = client.replicated("writes", Writes, directory=world.host(name).directory / "calls")
        while world.now < FAULTS_S + 1:
            with contextlib.suppress(quorate.Unavailable, quorate.OutcomeUnknown):
                judge.read(name, await writes.read_tentative(Writes.dots))
                dot = next(judge.stamps), name
                await writes.call_tentative(Writes.add, dot)
                judge.wrote(name, dot)
                world.counts["tentative calls"] += 1
                if random.random() < 0.2:
                    # Another name, because a call whose outcome is unknown may be applied late.
                    dot = next(judge.stamps), f"{name} online"
                    await writes.call(Writes.add, dot)
                    judge.wrote(name, dot)
            await asyncio.sleep(random.uniform(0, 1.5))

        while world.now < FAULTS_S + 60:
            with contextlib.suppress(quorate.Unavailable):
                is_last_read = len(finished) == len(PROGRAMS)
                order = await writes.read(Writes.dots)
                finished.add(name)
                if is_last_read:
                    judge.read(name, order, is_final=True)
                    for call in await writes.tentative_calls():
                        if order[call.result() :][:1] != (tuple(call.arguments[0]),):
                            judge.broken.add(OUTCOMES)
                    return
            await asyncio.sleep(0.5)
        judge.broken.add(converged.name)


async def scenario(world: World) -> set[str]:
    """Returns the names of the violated properties."""
    judge, finished = Judge(), set[str]()
    with (
        mock.patch.object(history, "HISTORY_MAX", world.draw.choice((8, 10_000))),
        mock.patch.object(log, "SEGMENT_ENTRIES", 4),
        mock.patch.object(tentative, "BATCH_CALLS", 2),
    ):
        start_service(world, ["n1"])
        runs = [world.host(name).run(program, world, name, judge, finished) for name in PROGRAMS]
        await asyncio.sleep(1)
        hosts = ["n1", *PROGRAMS]
        world.random_faults(hosts, FAULTS_S, ["crash", "crash", "pause"], 0.5, (0.05, 0.5))
        world.random_faults(
            hosts, FAULTS_S, ["isolation", "one-way partition", "delay"], 0.2, (1, 2)
        )
        await asyncio.gather(*runs)
    return judge.violations()


if __name__ == "__main__":
    counts = Counter(seeds=int(sys.argv[1]))
    for seed in range(counts["seeds"]):
        gc.freeze()  # each run ends with a collection
        run = run_seed(scenario, seed)
        assert run.result == set(), f"seed {seed}: {run.result or run}"
        counts.update(run.counts)
    print(json.dumps(counts, indent=1))
