"""The scenario for all seeds of the service: clients write, take locks and watch while faults
strike. It raises Violated, which names the broken promise:

history       what clients read and write is linearizable, and so are unknown outcomes once they are
              resolved
progress      while a majority is up and connected, every client makes progress
exclusion     each user of a lock has a later token than all earlier users
order         a lock goes to the client that has waited longest
renewal       without faults, no lock is lost
watch         a watch reports each change once and in order, whatever happens to replicas and links
replicas      in the end, all replicas are up and in the same state
traffic       no replica sends many times more messages than usual

To find failing seeds: `python tests/service/campaign.py FROM TO [AT_ONCE [KIND,…]]`.
"""

from __future__ import annotations

import asyncio
import json
import sys
import time
from collections import Counter
from collections.abc import Sequence
from functools import partial
from typing import Any

from quorate.testing import FaultKind, World, run_seed
from service.coordination import Holders, Watchers, meet, write_last
from service.simulated import NAMES, SPECIAL, WAIT_MAX_S, Operator, Violated, limits, start_replicas
from service.writers import Writers

CONNECT_S = 1.0
THINK_S = 0.2
LASTS_S: tuple[float, ...] = (0.05, 0.5, 1.5, 5.0)
SIZES = ((0,), (0,), (0,), (0, 1_000, 50_000), (0,) * 9 + (500_000,))


async def judged(
    world: World,
    kinds: Sequence[str] = tuple(FaultKind),
    at_once: int = 1,
    faults_s: float = 10.0,
    pause_s: float = 0.5,
    lasts_s: Sequence[float] = LASTS_S,
    clients_too: bool = False,
) -> int:
    """Faults of these kinds strike up to `at_once` replicas at a time and, with `clients_too`, also
    clients that hold the lock. One of SPECIAL may be the only kind.

    With one fault at a time, a majority is always up and connected, so every wait of a client
    counts. With more, only waits after the last fault count. Returns how many writes and reads
    succeeded.
    """
    think_s = THINK_S
    special = SPECIAL.get(kinds[0]) if kinds else None
    if special is None and world.draw.random() < 0.02:  # a single fault that lasts a minute
        faults_s, lasts_s, think_s = 65.0, (60.0,), 5 * THINK_S
    with limits(world):
        start_replicas(world)
        until_s = CONNECT_S + faults_s
        writers = Writers(world, until_s, think_s, world.draw.choice(SIZES))
        holders, watchers = Holders(world, until_s, not kinds), Watchers()
        operator = Operator(world, at_once)
        world.host("operator").run(operator.work)
        work = [world.host(name).run(writers.work, name) for name in ("w1", "w2", "w3")]
        work += [world.host(name).run(holders.work, name) for name in ("l1", "l2", "l3")]
        watching = [world.host(name).run(watchers.work, name) for name in ("v1", "v2")]

        async def strike() -> None:
            await asyncio.sleep(CONNECT_S)
            if special is not None:
                return await special(world, until_s)
            struck = (*NAMES, "l1", "l2") if clients_too else NAMES
            for _ in range(at_once if kinds else 0):
                world.random_faults(struck, faults_s, kinds, pause_s, lasts_s, operator.spares)

        await asyncio.gather(strike(), *work)
        writers.judge(CONNECT_S if at_once == 1 else until_s)
        await world.host("last").run(write_last)
        try:
            async with asyncio.timeout(WAIT_MAX_S):
                await asyncio.gather(*watching)
        except TimeoutError:
            raise Violated("watch", "a watch received nothing") from None
        watchers.compare(writers.written())
        await world.host("last").run(meet, world)
        return sum(map(len, writers.successes.values()))


def campaign(
    first: int, end: int, at_once: int = 1, kinds: str = ",".join(FaultKind)
) -> dict[str, Any]:
    """Run these seeds, and return the results. Failures are also printed to standard error."""
    scenario = partial(judged, kinds=kinds.split(","), at_once=at_once)
    operations, seconds, struck, failures = 0, 0.0, Counter[str](), []
    for seed in range(first, end):
        run = run_seed(scenario, seed)
        operations += run.result or 0
        seconds += run.seconds
        struck += run.counts
        if run.error is not None:
            text = " ".join(f"{type(run.error).__name__}: {run.error}".split())[:200]
            failures.append(f"seed {seed}: {text}")
            print(failures[-1], *(f"    {fault.at_s:.2f} s  {fault}" for fault in run.faults),
                  sep="\n", file=sys.stderr, flush=True)  # fmt: skip
    return {
        "seeds": end - first,
        "operations": operations,
        "virtual_seconds": round(seconds),
        "cpu_seconds": round(time.process_time()),
        "struck": dict(sorted(struck.items())),
        "failures": failures,
    }


if __name__ == "__main__":
    print(json.dumps(campaign(*map(int, sys.argv[1:4]), *sys.argv[4:]), indent=1))
