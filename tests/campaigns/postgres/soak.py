"""The tables of a store stay bounded under steady writes, and grow only beside an open transaction.

While a transaction stays open in the same database, PostgreSQL can vacuum no row that was deleted
since it began. Afterwards, new rows must reuse that space. All settings of autovacuum are the
defaults.

To run it: `PYTHONPATH=tests python -m campaigns.postgres.soak SECONDS`. A slow machine takes
longer, because each second stands for `WRITES_PER_S` writes.
"""

import contextlib
import os
import time
from pathlib import Path
from typing import Any, NamedTuple

import psutil

from campaigns.live_faults import main
from quorate import Client
from quorate.store.transports.postgres.schema import TABLES
from quorate.store.transports.postgres.snapshots import KEPT_LOG_MS
from support.servers.postgres import Postgres, role_url
from support.servers.server import Database
from support.system.workload.setting import Violated
from support.waiting import HANG_S

PHASES = {
    "alone": None,
    "beside an open transaction": "SELECT txid_current()",
    "afterwards": None,
}
"""The statement with which a transaction begins that stays open during the phase."""
WRITES_PER_S = 200
KEYS = 1_000
VALUE_BYTES = 200
SAMPLE_WRITES = 250
ROWS_MAX = 6_000 + WRITES_PER_S * KEPT_LOG_MS // 1000
"""The entries of three intervals between snapshots, and the recent ones that a snapshot keeps."""
BYTES_MAX = 25_000_000
"""Several times what the writes between two runs of autovacuum take."""
ROWS = " + ".join(f"(SELECT count(*) FROM quorate.{table})" for table in TABLES)
BYTES = " + ".join(f"pg_total_relation_size('quorate.{table}')" for table in TABLES)


class Phase(NamedTuple):
    """The size of the tables during a phase, and the cost of its writes."""

    writes: int
    peak_rows: int
    peak_bytes: int
    database_ms: float
    """The processor time of the client's session, for each write."""


def write(client: Client, database: Database, count: int) -> Phase:
    """Overwrite keys at a steady rate."""
    [(pid,)] = database.sql("SELECT pid FROM pg_stat_activity WHERE application_name = 'quorate'")
    session = psutil.Process(pid)
    processor_s = sum(session.cpu_times()[:2])
    samples: list[tuple[int, int]] = []
    start_s = time.monotonic()
    for number in range(1, count + 1):
        time.sleep(max(start_s + number / WRITES_PER_S - time.monotonic(), 0))
        client.put(f"key/{number % KEYS}", os.urandom(VALUE_BYTES))
        if number % SAMPLE_WRITES == 0:
            samples += database.sql(f"SELECT {ROWS}, {BYTES}")
    processor_s = sum(session.cpu_times()[:2]) - processor_s
    rows, sizes = zip(*samples, strict=True)
    return Phase(count, max(rows), max(sizes), round(1000 * processor_s / count, 2))


def run(_: Path, seconds: float, __: int) -> dict[str, Any]:
    """Run the soak on a new server, and return the figures of each phase."""
    phases = {}
    with Postgres() as server:
        database = server.create_role_database()
        with Client(role_url(database), timeout=HANG_S) as client:
            client.put("created", "")
            for name, statement in PHASES.items():
                with contextlib.closing(database.connect()) as other:
                    if statement is not None:
                        other.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
                        other.execute(statement)
                    count = round(seconds * WRITES_PER_S / len(PHASES))
                    phases[name] = write(client, database, count)
    alone, beside, afterwards = phases.values()
    size = max(alone.peak_bytes, afterwards.peak_bytes - beside.peak_bytes)
    if size > BYTES_MAX or any(phase.peak_rows > ROWS_MAX for phase in phases.values()):
        raise Violated("leak", f"the tables have grown: {phases}")
    return {"phases": {name: phase._asdict() for name, phase in phases.items()}}


if __name__ == "__main__":
    main(run)
