"""The tables of a store stay bounded under steady writes, also beside an open transaction.

The run has four equal phases. A transaction with a snapshot stays open in the same database during
the third, so that PostgreSQL can vacuum no row that was deleted since. All settings of autovacuum
are the defaults.

To run it: `PYTHONPATH=tests python -m service.postgres_live.soak SECONDS`.
"""

from __future__ import annotations

import contextlib
import statistics
import time
from pathlib import Path
from typing import Any, NamedTuple

from quorate import Client
from quorate.service.client.postgres.schema import TABLES
from servers.postgres import Postgres, role_url
from servers.server import Database
from service.live_faults import main
from service.workload.setting import Violated
from waiting import HANG_S

PHASES = ("warm-up", "alone", "beside an open transaction", "afterwards")
WRITES_PER_S = 200
KEYS = 1_000
VALUE = "x" * 200
SAMPLE_WRITES = 250
ROWS_MAX = 10_000
BYTES_MAX = 64 << 20
ROWS = " + ".join(f"(SELECT count(*) FROM {table})" for table in TABLES)
BYTES = " + ".join(f"pg_total_relation_size('{table}')" for table in TABLES)


class Phase(NamedTuple):
    """The largest size of the tables during a phase, and the latency of its writes."""

    writes: int
    rows: int
    table_bytes: int
    median_ms: float
    p99_ms: float
    slowest_median_ms: float
    """The highest median of `SAMPLE_WRITES` writes in a row."""


def write(client: Client, database: Database, seconds: float) -> Phase:
    """Overwrite keys at a steady rate."""
    took: list[float] = []
    sizes: list[tuple[int, int]] = []
    medians: list[float] = []
    start_s = time.monotonic()
    for number in range(1, round(seconds * WRITES_PER_S) + 1):
        time.sleep(max(start_s + number / WRITES_PER_S - time.monotonic(), 0))
        began_s = time.monotonic()
        client.put(f"key/{number % KEYS}", VALUE)
        took.append(1000 * (time.monotonic() - began_s))
        if number % SAMPLE_WRITES == 0:
            sizes += database.sql(f"SELECT {ROWS}, {BYTES}")
            medians.append(statistics.median(took[-SAMPLE_WRITES:]))
    latencies = statistics.median(took), statistics.quantiles(took, n=100)[-1], max(medians)
    return Phase(len(took), *map(max, zip(*sizes, strict=True)), *(round(x, 2) for x in latencies))


def run(_: Path, seconds: float, __: int) -> dict[str, Any]:
    """Run the soak on a new server, and return the figures of each phase."""
    phases = {}
    with Postgres() as server:
        database = server.create_role_database()
        with Client(role_url(database), timeout=HANG_S) as client:
            for name in PHASES:
                with contextlib.closing(database.connect()) as other:
                    if name == "beside an open transaction":
                        other.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
                        other.execute("SELECT txid_current()")
                    phases[name] = write(client, database, seconds / len(PHASES))
    if any(it.rows > ROWS_MAX or it.table_bytes > BYTES_MAX for it in phases.values()):
        raise Violated("leak", f"the tables have grown: {phases}")
    return {"phases": {name: phase._asdict() for name, phase in phases.items()}}


if __name__ == "__main__":
    main(run)
