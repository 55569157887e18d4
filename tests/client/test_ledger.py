"""Several workers write a ledger, while the lock holder is paused for three leases."""

import asyncio
from collections.abc import Iterable
from functools import partial

import pytest

from campaigns.ledger import (
    PAUSE_S,
    TTL_S,
    WORKERS,
    counts,
    last_worker,
    new_ledger,
    work,
)
from support.simulator import World, simulate, start_service

PAUSES = 3
SEEDS = 4


async def keep_books(world: World, fenced: bool) -> int:
    """The number of duplicate rows, out of about a hundred."""
    endpoints = start_service(world, ("n1",))
    ledger = new_ledger(":memory:")
    for name in WORKERS:
        world.host(name).run(work, name, endpoints, ledger, fenced)
    for _ in range(PAUSES):
        await asyncio.sleep(world.draw.uniform(0.5, 2 * TTL_S))
        paused = world.host(last_worker(ledger))
        paused.pause()
        await asyncio.sleep(PAUSE_S)
        paused.resume()
    found = counts(ledger)
    ledger.close()
    assert found["rows"] > 50
    return found["doubled"]


def doubled(fenced: bool, seeds: Iterable[int]) -> list[int]:
    """The seeds with which rows are duplicated."""
    runs = simulate(partial(keep_books, fenced=fenced), seeds=seeds)
    return [run.seed for run in runs if run.result]


def test_without_a_fence_rows_are_duplicated() -> None:
    assert len(doubled(False, range(4))) > 1


@pytest.mark.parametrize(
    "seeds", [range(SEEDS), pytest.param(range(SEEDS, 200), marks=pytest.mark.nightly)], ids=len
)
def test_with_a_fence_no_row_is_duplicated(seeds: range) -> None:
    assert doubled(True, seeds) == []
