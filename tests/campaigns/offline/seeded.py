"""Tentative calls on simulated hosts that crash and lose the store, judged by Bayou's properties.

Each start of a program chooses one of two releases, so another release may commit a saved call.

Usage: python -m campaigns.offline.seeded SEEDS
"""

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
from campaigns.objects.workload import small_scale
from quorate.properties.convergence import Dot, Held, converged
from quorate.properties.sessions import Read, Sessions, Wrote
from quorate.recipes.objects.offline import tentative
from quorate.store.state import history
from support.simulator import World, run_seed, start_service

PROGRAMS = ("a", "b", "c")
FAULTS_S = 5.0
OUTCOMES = "final results"
NEWER_DATA = "data of the newer release"


@dataclass
class Writes:
    order: list[tuple[int, str]] = field(default_factory=list)

    @quorate.command
    def add(self, dot: tuple[int, str]) -> int:
        self.order.append(dot)
        return len(self.order) - 1

    def dots(self) -> tuple[Dot, ...]:
        return tuple(self.order)


@dataclass
class NewWrites(Writes):
    """A release with a further field, in which it notes the positions of its own writes."""

    signed: list[int] = field(default_factory=list)

    @quorate.command
    def add(self, dot: tuple[int, str], step: int = 1) -> int:
        self.signed.append(len(self.order))
        return -super().add(dot) - step  # a negative result tells which release has run the call


def position_in(result: int) -> int:
    """Return the position of a write, given the result of either release."""
    return max(result, -result - 1)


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
        kind = random.choice((Writes, NewWrites))
        writes = client.replicated(
            "writes", kind, offline_directory=world.host(name).directory / "calls"
        )
        while world.now < FAULTS_S + 1:
            with contextlib.suppress(
                quorate.Overloaded, quorate.Unavailable, quorate.OutcomeUnknown
            ):
                judge.read(name, await writes.read_tentative(Writes.dots))
                dot = next(judge.stamps), name
                await writes.call_tentative(kind.add, dot)
                judge.wrote(name, dot)
                world.counts["tentative calls"] += 1
                if random.random() < 0.2:
                    # Another name, because a call whose outcome is unknown may be applied late.
                    dot = next(judge.stamps), f"{name} online"
                    await writes.call(kind.add, dot)
                    judge.wrote(name, dot)
            await asyncio.sleep(random.uniform(0, 1.5))

        while world.now < FAULTS_S + 60:
            with contextlib.suppress(quorate.Unavailable):
                is_last_read = len(finished) == len(PROGRAMS)
                order = await writes.read(Writes.dots)
                finished.add(name)
                if is_last_read:
                    judge.read(name, order, is_final=True)
                    signed = await client.replicated("writes", NewWrites).read(lambda it: it.signed)
                    for call in await writes.tentative_calls():
                        position = position_in(call.result())
                        if order[position:][:1] != (tuple(call.arguments["dot"]),):
                            judge.broken.add(OUTCOMES)
                        elif (position in signed) != (call.result() < 0):
                            judge.broken.add(NEWER_DATA)
                    return
            await asyncio.sleep(0.5)
        judge.broken.add(converged.name)


async def scenario(world: World) -> set[str]:
    """Returns the names of the violated properties."""
    judge, finished = Judge(), set[str]()
    with (
        mock.patch.object(history, "HISTORY_MAX", world.draw.choice((8, 10_000))),
        small_scale(world.draw.choice((200, 4000)), lambda event: world.counts.update([event])),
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
