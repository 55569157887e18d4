"""The tables of the page that compares locks and jobs with other systems."""

from docsite.markup import table
from docsite.results import Parts, Row, load_result, table_of

SYSTEMS = {
    "redis_py": "redis-py",
    "postgresql": "advisory lock, psycopg",
    "lock_table": "lock table, psycopg",
    "quorate": "**Quorate's cluster**",
    "quorate_folder": "**Quorate on a folder**",
    "quorate_postgres": "**Quorate on PostgreSQL**",
    "quorate_pgbouncer": "**Quorate behind PgBouncer**",
}


def parts() -> Parts:
    """Return the values of the page's placeholders."""
    return _failing_holders() | _costs() | _idle_workers() | _fleets() | _shards()


def _of_systems(rows: dict[str, Row], columns: dict[str, str]) -> str:
    """Tabulate the systems that have any of these fields. None stands for an endless wait."""
    cells = [
        (SYSTEMS.get(name, name), *(row.get(field, "–") for field in columns.values()))
        for name, row in rows.items()
        if row.keys() & columns.values()
    ]
    return table(("", *columns), (["never" if it is None else it for it in row] for row in cells))


def _failing_holders() -> Parts:
    def label(row: Row) -> str:
        name = f"{SYSTEMS.get(row['system'], row['system'])} {row['version']}"
        return f"{name}, {row['client']}" if row["system"].startswith("quorate") else name

    found = load_result("locks")
    trouble = {
        "two holders (s): work outlasts the lease": "both_s_in_a_long_body",
        "after a pause": "both_s_after_a_pause",
        "after a restart of the service": "both_s_after_a_restart",
        "take-over (s): after a kill": "taken_over_s_after_a_kill",
        "after a pause began": "taken_over_s_after_a_pause_began",
    }
    rows = {label(row): row for row in found["rows"]}
    return {"ttl_s": found["ttl_s"], "trouble": _of_systems(rows, trouble)}


def _costs() -> Parts:
    rows = {row["system"]: row for row in load_result("lock-costs")["rows"]}
    speed = {
        "free lock (ms)": "free_ms",
        "4 processes: holds/s": "holds_per_s_4",
        "hand-overs/s": "hand_overs_per_s_4",
        "16 processes: holds/s": "holds_per_s_16",
        "hand-overs/s ": "hand_overs_per_s_16",
        "longest wait (ms)": "longest_ms_16",
    }
    durable = {name: rows[name] for name in ("lock_table", "quorate_folder", "quorate_postgres")}
    durable_costs = {
        "free lock, 4 ms apart (ms)": "spaced_ms",
        "locks/s with a slow flush": "slow_flush_per_s",
        "% of a core to keep 10,000 locks": "held_percent",
    }
    return {
        "lock_speed": _of_systems(rows, speed),
        "beside_lock_table": _of_systems(durable, durable_costs),
        "secure": rows["quorate_tls"],
    }


def _idle_workers() -> Parts:
    rows = {row["system"]: row for row in load_result("idle-workers")["rows"]}
    ours = rows["quorate_postgres"]
    load = {
        f"{ours['idle_workers']} idle workers, % of a core: database": "idle_database_percent",
        "each worker": "idle_worker_percent",
        f"new process, {ours['keys']:,} keys: memory (MB)": "memory_mb",
        "first read (ms)": "first_read_ms",
    }
    return {"postgres_load": _of_systems(rows, load)}


def _fleets() -> Parts:
    rows = load_result("workers")["rows"]
    columns = {
        "": "{store}",
        "workers": "{workers}",
        "CPU (%): idle/busy": "{idle_percent:.0f}/{busy_percent:.0f}",
        "idle writes per second": "{idle_writes_per_s}",
        "writes per run": "{writes_per_run}",
        "late (s): median/longest": "{late_median_s:.2f}/{late_max_s:.2f}",
        "a new worker serves (s)": "{start_s}",
    }
    return {"fleets": table_of(rows, columns), "fleet_jobs": rows[0]["jobs"]}


def _shards() -> Parts:
    shards = load_result("shards")
    columns = {
        "": "{system}",
        "shards moved": "{moved:.0f}",
        "shards interrupted": "{interrupted:.0f}",
        "without an owner (s): sum": "{without_owner_shard_s:.2f}",
        "longest": "{longest_without_owner_s:.2f}",
    }
    return {"shards": shards, "joins": table_of(shards["joins"], columns)}
