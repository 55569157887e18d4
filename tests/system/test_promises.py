"""Jobs and locks keep their four promises, in generated scenarios and in those of a table."""

import asyncio
import functools
from pathlib import Path

import pytest

from campaigns.promise_guards import GUARDS
from campaigns.seeded_promises import failure_of, play, scenario, shrink
from support.simulator import simulate
from support.system.patches import patched
from support.system.promises.live import play_live
from support.system.promises.scenario import draw_scenario
from support.system.promises.table import TABLE

NEEDS_A_SERVER = "a shard freezes in its transaction"
"""On SQLite, nobody can end the transaction of a frozen process."""


@pytest.mark.parametrize("seed", range(6))
def test_a_generated_scenario_keeps_the_promises(seed: int) -> None:
    """`make nightly PART=promises` runs 2,000 seeds."""
    simulate(scenario, seeds=[seed])


@pytest.mark.parametrize("name", TABLE)
def test_a_scenario_of_the_table_keeps_the_promises_on_simulated_hosts(name: str) -> None:
    simulate(functools.partial(play, TABLE[name]), seeds=1)


def test_a_failure_shrinks_to_the_steps_that_it_needs() -> None:
    """Without its guard, a broken worker beside a healthy one is enough to stop some shards."""
    guard = GUARDS["a shard that keeps failing moves"]
    plot = draw_scenario(guard.seed)
    with patched(guard.patch):
        short = shrink(plot, guard.seed)
        assert failure_of(short, guard.seed) == "progress"
    assert len(short.workers) + len(short.steps) == 2 < len(plot.workers) + len(plot.steps)


@pytest.mark.parametrize("name", [name for name in TABLE if name != NEEDS_A_SERVER])
def test_threads_keep_the_promises_in_a_folder_with_sqlite(name: str, tmp_path: Path) -> None:
    store, database = str(tmp_path / "store"), str(tmp_path / "shop.db")
    assert asyncio.run(play_live(TABLE[name], tmp_path, store, database)).calls


@pytest.mark.external
@pytest.mark.nightly(except_for=(f"{NEEDS_A_SERVER}-postgres", f"{NEEDS_A_SERVER}-mariadb"))
@pytest.mark.parametrize("server", ["postgres", "mariadb"])
@pytest.mark.parametrize("name", TABLE)
def test_threads_keep_the_promises_with_a_database_server(
    name: str, server: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    """PostgreSQL is the store, too."""
    database = request.getfixturevalue(server).url()
    store = database if server == "postgres" else str(tmp_path / "store")
    assert asyncio.run(play_live(TABLE[name], tmp_path, store, database)).calls
