"""The lag of a copy is the time for which the oldest unapplied change is known to have waited."""

import asyncio
from types import SimpleNamespace
from typing import Any

from quorate.recipes.state_machines.lag import LagMonitor
from support.recipes.objects import Site, on_site


@on_site
async def test_the_lag_grows_until_the_copy_reaches_the_change_that_was_newest(site: Site) -> None:
    async def lag_s(applied: int, *waiting: int) -> int:
        await asyncio.sleep(1)
        watch: Any = SimpleNamespace(changes=[SimpleNamespace(revision=each) for each in waiting])
        return round(monitor.measure(watch, applied))

    monitor = LagMonitor(site.log)
    assert [await lag_s(1, 2, 3, 4), await lag_s(2, 3, 4), await lag_s(3, 4, 5)] == [0, 1, 2]
    assert await lag_s(4, 5, 9) == 0
    assert [await lag_s(5), await lag_s(6, 9), await lag_s(7, 9)] == [0, 0, 1]
    monitor.restart()
    assert await lag_s(8, 9) == 0
