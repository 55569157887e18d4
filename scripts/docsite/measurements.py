"""The pages of measurements: their prose is in templates/, their figures in benchmarks/results/."""

from __future__ import annotations

import enum
import json
import math
import statistics
from collections import Counter, defaultdict
from collections.abc import Callable
from importlib import import_module
from itertools import product
from types import SimpleNamespace
from typing import Any

import msgspec

from docsite import RESULTS, growth, object_jobs, overload
from docsite.cluster_jobs import ClusterComparison, with_tasks
from docsite.markup import block, printed, span, table
from docsite.results import grouped, load_result, page_with_origins
from quorate.protocols import find

WORKBENCH_COMMANDS = "quorate.cli.workbench"
LOCK_SYSTEMS = {
    "filelock": "filelock",
    "redis_py": "redis-py",
    "postgresql": "advisory lock, psycopg",
    "lock_table": "lock table, psycopg",
    "quorate": "**Quorate's cluster**",
    "quorate_folder": "**Quorate on a folder**",
    "quorate_postgres": "**Quorate on PostgreSQL**",
    "quorate_pgbouncer": "**Quorate behind PgBouncer**",
}
LOCK_STORES = {
    "quorate_folder": "folder",
    "quorate_postgres": "PostgreSQL",
    "quorate_pgbouncer": "PgBouncer",
    "quorate": "cluster",
}

Parts = dict[str, object]
"""The values of the placeholders of a page."""


def pages() -> dict[str, str]:
    """Render the pages, by their paths in docs/."""
    parts: dict[str, Callable[[], Parts]] = {
        "speed": lambda: _speed() | _sections(reads=_reads(), sizing=_sizing(), etcd=_etcd_api()),
        "objects": lambda: _objects() | _sections(groups=_groups(), embedded=_embedded_speed()),
        "locks": lambda: (
            _locks() | _lock_costs() | _lock_table() | _sections(hand_over=_hand_over())
        ),
        "overload": overload.parts,
        "databases": lambda: _atomic_commit() | _sections(outbox=_outbox()),
        "growth": growth.parts,
        "byzantine": _byzantine,
        "workbench": lambda: _campaigns() | _studies(),
    }
    paths = {f"measurements/{name}.md": load_parts for name, load_parts in parts.items()}
    return {path: page_with_origins(path, load_parts) for path, load_parts in paths.items()}


def charts() -> dict[str, str]:
    """Draw the charts of the pages, by their paths in docs/."""
    results = load_result("objects-lookups"), load_result("objects-network")
    return {
        "measurements/objects-network.svg": object_jobs.network_chart(*results),
        "measurements/clusters.svg": clusters().chart(),
        "measurements/overload.svg": overload.chart(),
    }


class Network(enum.Enum):
    """A setting in which the clusters were compared, with the suffix of its results."""

    DELAYED = ""
    LOOPBACK = "-loopback"


def clusters(network: Network = Network.DELAYED) -> ClusterComparison:
    """Load the comparison with other clusters."""
    rates, faults = (load_result(f"clusters-{part}{network.value}") for part in ("rates", "faults"))
    return ClusterComparison(rates, faults)


def _sections(**sections: Parts) -> Parts:
    """Placeholders such as `floods.machine`, so that each section of a page has its own names."""
    return {name: SimpleNamespace(**parts) for name, parts in sections.items()}


def _study(name: str, study: str, kind: str) -> Parts:
    """The figures of a study: its recorded results, as its command prints them."""
    module = import_module(study)
    report = msgspec.json.decode(json.dumps(load_result(name)), type=getattr(module, kind))
    return {"figures": block(printed(lambda: module.show(report)))}


def _byzantine() -> Parts:
    byzantine = _study("byzantine", "benchmarks.speed.byzantine_replicas", "ByzantineFigures")
    catch_up = _study("catch-up", "benchmarks.speed.catch_up", "CatchUpFigures")
    return byzantine | _sections(catch_up=catch_up)


def _studies() -> Parts:
    return _sections(
        checkers=_checkers(),
        cost=_cost(),
        cap=_study("cap", f"{WORKBENCH_COMMANDS}.lecture_cap", "CapFigures"),
        detectors=_study("detectors", f"{WORKBENCH_COMMANDS}.bench_detectors", "DetectorFigures"),
        uniformity=_study(
            "uniformity", f"{WORKBENCH_COMMANDS}.bench_uniformity", "UniformityFigures"
        ),
    )


def _speed() -> Parts:
    service, store = map(load_result, ("service", "store"))
    found = {
        (r["operation"], r["clients"], r["connections"] < r["clients"], r["system"]): r
        for r in service["rows"]
    }
    rows: list[tuple[object, ...]] = []
    for (operation, callers, shared, system), ours in found.items():
        theirs = found.get((operation, callers, shared, "etcd"))
        if system == "etcd" or theirs is None:
            continue
        rates = ours["per_second"], theirs["per_second"]
        cells = (*map(round, rates), f"{rates[0] / rates[1]:.1f}×")
        times = (f"{r['p50_ms']:.1f}/{r['p99_ms']:.1f}" for r in (ours, theirs))
        what = {"put": "writes", "get": "reads"}[operation]
        costs = (round(r["cpu_us"]) for r in (ours, theirs))
        rows.append((callers, what, "shared" if shared else "own", *cells, *times, *costs))
    headings = (
        *("callers", "operation", "connection", "Quorate/s", "etcd/s", "ratio"),
        *("p50/p99 ms: Quorate", "etcd", "CPU µs: Quorate", "etcd"),
    )
    large_store: list[tuple[object, ...]] = [
        (f"memory of a replica with {store['keys']:,} keys of {store['value_bytes']:,} bytes",
         f"{store['memory_mb']:,.0f} MB"),
        ("start of that replica", f"{store['start_s']:.1f} s"),
        ("time until a replica with an empty disk votes again", f"{store['catch_up_s']:.1f} s"),
        ("time to write a snapshot under load", f"{store['snapshot_s']:.1f} s"),
        ("p50 / p99 of writes before the snapshot", _span(store, "before")),
        ("p50 / p99 of writes during the snapshot", _span(store, "during")),
    ]  # fmt: skip
    return {
        "throughput": table(headings, rows),
        "machine": service["machine"],
        **_sections(failover=_failover_on_processes() | _failover_in_virtual_time()),
        "sizes": table(("what", "figure"), large_store),
        **_security(),
    }


def _seconds(row: dict[str, Any], *keys: str) -> list[str]:
    return [f"{row[key]:.2f} s" for key in keys]


def _failover_on_processes() -> Parts:
    live, starved = load_result("failover"), load_result("failover-starved")
    errors = "failed_calls", "miscounted_writes", "lost_locks"
    gaps: list[tuple[object, ...]] = [
        (r["leader"], r["times"], *_seconds(r, "p50_s", "max_s"), *(r[key] for key in errors))
        for r in live["rows"]
    ]
    runs: list[tuple[object, ...]] = [
        (round(r["load"]), r["elections"], r["reconnections"], *_seconds(r, "max_s"))
        for r in starved["rows"]
    ]
    error_headings = (key.replace("_", " ") for key in errors)
    return {
        "clients": live["clients"],
        "live": table(("leader", "times", "median", "maximum", *error_headings), gaps),
        "starved_s": round(starved["seconds"]),
        "starved": table(("load", "elections", "reconnections", "longest gap"), runs),
    }


def _failover_in_virtual_time() -> Parts:
    result = load_result("failover-seeds")
    pauses: list[tuple[object, ...]] = []
    for r in result["pauses"]:
        leader = r["leader"] + (", after hiccups" if r["after_hiccups"] else "")
        pauses.append((leader, r["replicas"], r["seeds"], *_seconds(r, "p50_s", "p95_s", "max_s")))
    counts = "seconds", "elections", "reconnections"
    calm = [(r["trouble"], *(r[key] for key in counts)) for r in result["calm"]]
    return {
        "pauses": table(("leader", "replicas", "seeds", "median", "95 %", "maximum"), pauses),
        "calm": table(("condition", *counts), calm),
    }


def _security() -> Parts:
    found = load_result("security")
    rows: list[tuple[object, ...]] = [
        (
            {"put": "writes", "get": "reads"}[row["operation"]],
            f"{row['clients']} / {row['connections']}",
            {"quorate": "Quorate", "etcd": "etcd"}[row["system"]],
            *_plain_and_secured(row["per_second"]),
            *_plain_and_secured(row["cpu_us"]),
        )
        for row in found["rows"]
    ]
    headings = (
        *("", "callers / connections", "system"),
        *("per second, plain → secured", "change", "CPU µs, plain → secured", "change"),
    )
    kept = [row["per_second"]["ratio"] for row in found["rows"] if row["system"] == "quorate"]
    return {
        "security": table(headings, rows),
        "security_met": f"{sum(ratio >= 0.8 for ratio in kept)} of these {len(kept)}",
        "security_run": f"{found['times']} rounds of {found['seconds']:g} s",
        "security_load": found["load_average"],
    }


def _plain_and_secured(figure: dict[str, Any]) -> tuple[str, str]:
    ratios = figure["ratio"], min(figure["ratios"]), max(figure["ratios"])
    median, least, most = (f"{100 * (ratio - 1):+.0f}" for ratio in ratios)
    return f"{figure['plain']:,.0f} → {figure['secured']:,.0f}", f"{median} % ({least} to {most})"


def _reads() -> Parts:
    settings = load_result("reads-loopback"), load_result("reads")
    rows = []
    for found in settings:
        for processes, rounds in found["rounds"].items():
            ratios = [each["client"]["per_s"] / each["leader"]["per_s"] for each in rounds]
            rates, costs = (_by_way(rounds, figure) for figure in ("per_s", "replica_us"))
            ratio = f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
            rows.append((f"{found['round_trip_ms']:.2f} ms", processes, rates, ratio, costs))
    header = (
        "round trip",
        "connections",
        "reads per s, leader → client",
        "ratio",
        "replicas' CPU µs",
    )
    frozen_ms = [slowest for found in settings for slowest in found["frozen_ms"]]
    return {
        "table": table(header, rows),
        "rounds": len(rounds),
        "frozen": f"{min(frozen_ms):.0f} to {max(frozen_ms):.0f}",
        "freezes": len(frozen_ms),
        "machine": found["machine"],
    }


def _by_way(rounds: list[dict[str, dict[str, int]]], figure: str) -> str:
    """Format the median of a figure for each way of reading."""
    medians = (statistics.median(each[way][figure] for each in rounds) for way in rounds[0])
    return " → ".join(f"{median:,.0f}" for median in medians)


def _sizing() -> Parts:
    found = load_result("sizing")
    items = [
        (
            f"{row['count']:,} {row['item']}",
            f"{row['bytes_each'] / 1000:.1f} kB",
            f"{row['add_cpu_us'] / 1000:.2f} ms",
            f"{row['empty_cpu_share']:.1%}",
            f"{row['upkeep_cpu_share']:.1%}",
        )
        for row in found["items"]
    ]
    distances = [
        (
            *(f"{row[f'{name}_ms']:.0f} ms" for name in ("round_trip", "write", "read", "lock")),
            round(row["writes_per_s"]),
            ", ".join(f"{ms / 1000:.1f} s" for ms in sorted(row["failovers_ms"])),
        )
        for row in found["distances"]
    ]
    return found | {
        "store": load_result("store"),
        "empty_mb": found["items"][0]["empty_mb"],
        "items": table(
            ("items", "memory, each", "CPU to add one", "idle CPU: before", "after"), items
        ),
        "distances": table(
            ("round trip", "write", "read", "lock and unlock", "writes/s", "leader killed"),
            distances,
        ),
    }


def _etcd_api() -> Parts:
    found = load_result("etcd-api")
    ratios = [row["ratio"] for row in found["go"]]
    failed = (row[name]["failed"] for row in found["go"] for name in ("etcd", "quorate"))
    watches = load_result("etcd-watch")
    costs = [row["quorate"]["cpu_us"] / row["etcd"]["cpu_us"] for row in watches["go"]]
    return found | {
        "watches": _side_by_side(watches["go"], etcd="etcd", quorate="Quorate"),
        "watch_cost": f"{min(costs):.0f} to {max(costs):.0f}",
        "watch_load_average": watches["load_average"],
        "go": _side_by_side(found["go"], etcd="etcd", quorate="Quorate"),
        "native": _side_by_side(found["native"], off="off", on="on"),
        "least": f"{min(ratios):.2f}",
        "most": f"{max(ratios):.2f}",
        "met": sum(ratio >= 0.5 for ratio in ratios),
        "loads": len(ratios),
        "failed": sum(failed),
    }


def _side_by_side(rows: list[dict[str, Any]], **systems: str) -> str:
    """A table of two systems, whose headings are given by their names in the rows."""
    cells = [
        (
            *(row[name] for name in ("operation", "clients", "connections")),
            *(round(row[name]["per_second"]) for name in systems),
            f"{row['ratio']:.2f} ({min(row['ratios']):.2f} to {max(row['ratios']):.2f})",
            *(round(row[name]["cpu_us"]) for name in systems),
        )
        for row in rows
    ]
    first, second = systems.values()
    figures = (f"per second: {first}", second, "ratio", f"CPU µs: {first}", second)
    return table(("call", "callers", "connections", *figures), cells)


def _checkers() -> Parts:
    found = load_result("specifications")
    names = ("quorate", "tlc", "stateright")
    rows: list[tuple[object, ...]] = [
        (
            f"`{each['model']}`",
            each["quorate"]["states"],
            *(f"{each[name]['cpu_s']:.1f} s" if name in each else "" for name in names),
            *(f"{each[name]['peak_mb']:,} MB" if name in each else "" for name in names),
        )
        for each in found["rows"]
    ]
    headings = ("model", "states", "Quorate", "TLC", "Stateright", "memory", "TLC", "Stateright")
    return {"table": table(headings, rows), "machine": found["machine"], "note": found["note"]}


def _span(store: dict[str, Any], when: str) -> str:
    return f"{store[f'p50_{when}_ms']:.1f} / {store[f'p99_{when}_ms']:.1f} ms"


def _locks() -> Parts:
    found, blocking = load_result("locks"), load_result("locks-blocking")

    def labelled(result: dict[str, Any], client: str) -> list[tuple[str, dict[str, Any]]]:
        return [
            (
                f"{LOCK_SYSTEMS.get(row['system'], row['system'])} {row['version']}"
                + (f", {client}" if row["system"] in LOCK_STORES else ""),
                row,
            )
            for row in result["rows"]
        ]

    systems = labelled(found, "asyncio")

    def of_systems(
        systems: list[tuple[str, dict[str, Any]]], columns: dict[str, str], absent: str
    ) -> str:
        rows: list[tuple[object, ...]] = []
        for name, row in systems:
            cells = (row.get(key, "–") for key in columns.values())
            rows.append((name, *(absent if cell is None else cell for cell in cells)))
        return table(("", *columns), rows)

    trouble = {
        "two holders (s): work outlasts the lease": "both_s_in_a_long_body",
        "after a pause": "both_s_after_a_pause",
        "after a restart of the service": "both_s_after_a_restart",
        "take-over (s): after a kill": "taken_over_s_after_a_kill",
        "after a pause began": "taken_over_s_after_a_pause_began",
    }
    cost = {
        "acquire and release, median ms: alone": "median_ms_1",
        "64 contenders": "median_ms_64",
        "longest": "longest_ms_64",
        "lines to write": "lines",
    }
    ledger = load_result("ledger")["rows"]
    kinds = {"pauses": "pauses", "rows": "rows", "doubled rows": "doubled"}
    fences = [
        ("with a fence" if row["fenced"] else "without", *(row[key] for key in kinds.values()))
        for row in ledger
    ]
    website = load_result("website")
    gaps = [
        (row["how"], website["strikes"], f"{row['median_s']:.2f}", f"{row['longest_s']:.2f}")
        for row in website["rows"]
    ]
    fleets = load_result("workers")
    columns = {
        "": "store",
        "workers": "workers",
        "jobs": "jobs",
        "idle: CPU (%)": "idle_percent",
        "writes per second": "idle_writes_per_s",
        "busy: CPU (%)": "busy_percent",
        "writes per run": "writes_per_run",
        "late (s): median": "late_median_s",
        "longest": "late_max_s",
        "a new worker serves (s)": "start_s",
    }
    shards = load_result("shards")
    joins = {
        "": "system",
        "shards moved": "moved",
        "shards interrupted": "interrupted",
        "without an owner (s): sum": "without_owner_shard_s",
        "longest": "longest_without_owner_s",
    }
    return {
        "shards": shards,
        "joins": _table_of(shards["joins"], joins),
        "fleets": _table_of(fleets["rows"], columns),
        "fleets_machine": fleets["machine"],
        "fleets_loads": [row["load"] for row in fleets["rows"]],
        "website": website,
        "gaps": table(("", "times", "no worker (s): median", "longest"), gaps),
        "ledger": table(("", *kinds), fences),
        "minutes": ledger[0]["minutes"],
        "ttl_s": found["ttl_s"],
        "machine": found["machine"],
        "load": found["load"],
        "trouble": of_systems(labelled(blocking, "blocking") + systems, trouble, "never"),
        "cost": of_systems(systems, cost, "–"),
        "blocking": blocking,
    }


def _outbox() -> Parts:
    found = load_result("outbox")
    costs = [
        (
            f"{row['database']}, sent {row['sent']}",
            f"{row['waiting']:,}",
            f"{row['per_s']:,}",
            f"{row['cpu_ms']:.2f}",
            f"{row['ratio']:.2f}",
        )
        for row in found["costs"]
    ]
    speeds = [
        (row["database"], f"`{row['handler']}`", row["concurrency"], f"{row['per_s']:.0f}")
        for row in found["speeds"]
    ]
    distant = [(row["database"], row["sent"], row["per_s"]) for row in found["distant"]]
    return {
        **found,
        "costs": table(("", "waiting", "per second", "CPU time (ms)", "ratio"), costs),
        "speeds": table(("", "handler", "concurrency", "per second"), speeds),
        "distant": table(("", "sent", "per second at 40 ms"), distant),
    }


def _lock_costs() -> Parts:
    found = load_result("lock-costs")
    rows = {row["system"]: row for row in found["rows"]}
    calls = load_result("lock-calls")
    for row in calls["rows"]:
        rows[row["system"]] |= row
    ours = rows["quorate_postgres"]

    def of_systems(columns: dict[str, str]) -> str:
        cells = [
            (LOCK_SYSTEMS[system], *(row.get(key, "–") for key in columns.values()))
            for system, row in rows.items()
            if system in LOCK_SYSTEMS and row.keys() & columns.values()
        ]
        return table(("", *columns), cells)

    speed = {
        "free lock (ms)": "free_ms",
        "4 processes: holds/s": "holds_per_s_4",
        "hand-overs/s": "hand_overs_per_s_4",
        "16 processes: holds/s": "holds_per_s_16",
        "hand-overs/s ": "hand_overs_per_s_16",
        "longest wait (ms)": "longest_ms_16",
    }
    load = {
        f"{ours['idle_workers']} idle workers, % of a core: database": "idle_database_percent",
        "each worker": "idle_worker_percent",
        f"new process, {ours['keys']:,} keys: memory (MB)": "memory_mb",
        "first read (ms)": "first_read_ms",
    }
    return _blocking_calls(rows) | {
        "lock_speed": of_systems(speed),
        "postgres_load": of_systems(load),
        "costs_machine": found["machine"],
        "costs_load": found["load"],
        "calls_load": calls["load"],
    }


def _lock_table() -> Parts:
    """Our locks beside a lock table that has taken part in the same run."""
    rows = {row["system"]: row for row in load_result("lock-costs")["rows"]}
    columns = {
        "free lock (ms): back to back": "free_ms",
        "4 ms apart": "spaced_ms",
        "locks/s with a slow flush": "slow_flush_per_s",
        "% of a core to keep 10,000 locks": "held_percent",
    }
    costs = [
        (LOCK_SYSTEMS[system], *(rows[system].get(key, "–") for key in columns.values()))
        for system in ("lock_table", "quorate_folder", "quorate_postgres")
    ]
    calls = [(call, rows["quorate_tls"][f"{call}_ms"]) for call in ("put", "get", "lock")]
    return {
        "secure_calls": table(("call", "ms"), calls),
        "beside_lock_table": table(("", *columns), costs),
    }


def _blocking_calls(rows: dict[str, Any]) -> Parts:
    profile = [
        (
            f"{store}, {name}",
            *(f"{call[key]:.2f}" for key in ("asyncio_ms", "blocking_ms", "caller_ms")),
            f"{call['background_ms']:.2f}",
            f"{call['blocking_ms'] - call['caller_ms'] - call['background_ms']:.2f}",
        )
        for system, store in LOCK_STORES.items()
        for name, call in rows[system]["calls"].items()
    ]
    parts = ("asyncio", "blocking", "calling thread", "background threads", "the rest")
    return {"lock_profile": table(("ms", *parts), profile)}


def _floods() -> Parts:
    found = load_result("floods")
    protocols = {"multi_paxos": "Paxos", "pbft": "PBFT"}
    attackers = {False: "no token", True: "a user"}

    def caused_by(figure: float, attack: dict[str, Any]) -> str:
        return f"{figure:.{0 if figure >= 10 else 1}f} ({attack['shape']})"

    costs = [
        (
            f"{protocols[row['target']['protocol']]}, {row['target']['wire']}",
            attackers[row["target"]["has_token"]],
            caused_by(row["byte_us"], row["byte_attack"]),
            caused_by(row["pause_ms"], row["pause_attack"]),
        )
        for row in found["costs"]
    ]
    floods = [
        (
            f"{protocols[row['protocol']]}, {attackers[row['has_token']]}",
            f"{row['sent_mib']:,.0f}",
            f"{row['cpu_share']:.0%}",
            f"{row['pause_ms']:.0f}",
            row["growth_mib"],
            f"{row['median_write_ms']:,.0f} / {row['slowest_write_ms']:,.0f}",
            "kept" if row["kept_lock"] else "lost",
            "none" if row["kept_leader"] else "yes",
        )
        for row in found["floods"]
    ]
    headings = "", "sent (MiB)", "leader's core", "longest pause (ms)", "growth (MiB)"
    return {
        **found,
        "seconds": f"{found['seconds']:g}",
        "costs": table(("port", "attacker", "µs per byte", "longest pause (ms)"), costs),
        "floods": table((*headings, "write: median / max (ms)", "lock", "election"), floods),
    }


def _short_connections() -> Parts:
    found = load_result("short-connections")
    headings = ["port", "before the flood", "peak"]
    rows = [[name, port["idle_mib"], port["peak_mib"]] for name, port in found["ports"].items()]
    return {**found, "table": table(headings, rows)}


def _embedded_speed() -> Parts:
    found = load_result("embedded")
    figures = {
        "memory of one host (MiB)": "{memory_mib:.0f}",
        "time to the first call (s)": "{first_call_s:.1f}",
        "pause after a kill (s)": "{pause_s:.2f}",
        "calls per second, 1 caller on each host": "{rate_1:,.0f}",
        "calls per second, 64 callers on each host": "{rate_64:,.0f}",
    }
    systems = found["systems"]
    rows = [(name, *map(text.format_map, systems.values())) for name, text in figures.items()]
    return {**found, "table": table(["", *systems], rows)}


def _embedded_faults() -> Parts:
    found = load_result("embedded-faults")
    rows = [(step, len(times), f"{max(times):.1f}") for step, times in found["resumed_s"].items()]
    headings = "event", "times", "longest wait until each working host sold a ticket (s)"
    users = load_result("embedded-users")
    return {**found, "users": users, "sold": f"{found['sold']:,}", "table": table(headings, rows)}


def _decoders() -> Parts:
    found = load_result("decoders")
    headings = "decoder", "inputs", "accepted", "slowest (ms)", "most memory (KiB)", "faults"
    rows = [
        (
            name,
            tally["inputs"],
            tally["accepted"],
            f"{tally['cpu_s_max'] * 1000:,.0f}",
            tally["memory_bytes_max"] >> 10,
            len(tally["faults"]),
        )
        for name, tally in found["decoders"].items()
    ]
    return {"cpu_s": f"{found['cpu_s']:g}", "table": table(headings, rows)}


def _hand_over() -> Parts:
    found = load_result("hand-over")
    columns = list(product(("after_signal_s", "after_end_s"), ("median", "max")))
    rows = [
        (f"`{row['server']}`", *(f"{row[time][statistic]:.2f}" for time, statistic in columns))
        for row in found["rows"]
    ]
    headings = ("", "after SIGTERM: median", "max", "without a worker: median", "max")
    return {**found, "table": table(headings, rows)}


def _atomic_commit() -> Parts:
    speed = load_result("commit")
    profile = [
        (row["method"], *(f"{ms:.2f}" for ms in row["cpu_ms_of"].values()))
        for row in speed["rows"]
        if row["threads"] == 1
    ]
    speeds = [
        (
            row["method"],
            row["threads"],
            row["per_s"],
            f"{row['ratio']:.2f} ({row['ratio_min']:.2f}–{row['ratio_max']:.2f})",
            f"{row['cpu_ms']:.2f}",
        )
        for row in speed["rows"]
    ]
    return {
        **speed,
        "steps": _for_each_server("steps", _commit_steps),
        "transfers": _for_each_server("transfers", _commit_transfers),
        "guards": _commit_guards(),
        "uploads": _commit_uploads(),
        "speed": table(("", "threads", "transfers/s", "× two plain commits", "CPU ms"), speeds),
        "profile": table(("", *speed["rows"][0]["cpu_ms_of"]), profile),
    }


XA_SERVERS = {"mysql": "MySQL", "mariadb": "MariaDB"}


def _for_each_server(campaign: str, tabulate: Callable[[list[dict[str, Any]]], str]) -> str:
    parts = []
    for server, name in XA_SERVERS.items():
        if not (RESULTS / f"commit-{campaign}-{server}.json").exists():
            continue
        found = load_result(f"commit-{campaign}-{server}")
        caption = (
            f"**PostgreSQL and {name} {found['version']},** at a load average of {found['load']}:"
        )
        parts += [caption, tabulate(found["rows"])]
    return "\n\n".join(parts)


def _commit_uploads() -> str:
    found = load_result("commit-uploads")
    rows = []
    for step in dict.fromkeys(row["step"] for row in found["rows"]):
        trials = [row for row in found["rows"] if row["step"] == step]
        before, after = (
            " or ".join(sorted({trial[when] for trial in trials})) for when in ("before", "after")
        )
        times = [trial["recovery_s"] for trial in trials]
        rows.append((step, before, after, "never" if None in times else f"{max(times):.1f} s"))
    headings = "killed when", "visible before recovery", "after recovery", "nothing prepared after"
    summary = f"**{found['failed']} of {len(found['rows'])} trials failed,**"
    return f"{summary} at a load average of {found['load']}:\n\n{table(headings, rows)}"


def _commit_guards() -> str:
    mysql, mariadb = (
        {row["rule"]: ", ".join(row["without"]) or "nothing" for row in found["rows"]}
        for found in (load_result(f"commit-guards-{server}") for server in XA_SERVERS)
    )
    rows = [(rule, mysql.get(rule, "–"), problems) for rule, problems in mariadb.items()]
    return table(("rule", "without it, on MySQL", "on MariaDB"), rows)


def _commit_steps(rows: list[dict[str, Any]]) -> str:
    plain = {row["fault"]: row for row in rows if row["method"] == "twophase"}
    lines = []
    for row in rows:
        if row["method"] == "quorate":
            other = plain.get(row["fault"])
            theirs = ("–", "–", "–")
            if other:
                theirs = (
                    f"{other['failed']} of {other['trials']}",
                    other["halves"],
                    other["locked"],
                )
            ours = (f"{row['failed']} of {row['trials']}", _seconds_until_free(row))
            lines.append((row["fault"], *ours, *theirs))
    headings = ("", "Quorate: failed", "rows free after: median, max", "SQLAlchemy: failed")
    return table((*headings, "in one database only", "rows stay locked"), lines)


def _commit_transfers(runs: list[dict[str, Any]]) -> str:
    names = [
        f"Quorate, store of {run['replicas']}" if run["method"] == "quorate" else "SQLAlchemy"
        for run in runs
    ]
    counts = {
        "in one database only": "halves",
        "money made or lost": "money",
        "keys applied twice": "doubled",
        "false responses": "lies",
        "branches left prepared": "prepared",
    }
    rows = [
        ("faults", *(sum(run["struck"].values()) for run in runs)),
        ("transfers committed in both databases", *(run["committed"] for run in runs)),
        *(
            (
                f"of these, with a key and a result: {style}",
                *(run["styles"][style] if run["method"] == "quorate" else "–" for run in runs),
            )
            for style in ("blocking", "asyncio", "Django")
        ),
        ("calls whose responses were checked", *(sum(run["told"].values()) for run in runs)),
        *((label, *(run[name] for run in runs)) for label, name in counts.items()),
        (
            "branches ended after: median, max",
            *("never" if run["locked"] else _seconds_until_free(run) for run in runs),
        ),
    ]
    return table(("", *names), rows)


def _seconds_until_free(row: dict[str, Any]) -> str:
    return f"{row['free_median_s']:.1f} s, {row['free_max_s']:.1f} s"


def _faults() -> Parts:
    found, guards = load_result("simulated"), load_result("guards")
    headings = ("faults at a time", "seeds", "operations", "virtual s", "CPU s", "violations")
    names = ("at_once", "seeds", "operations", "virtual_seconds", "cpu_seconds")
    rows = found["rows"]
    kinds = sorted(kind for kind in rows[0]["struck"] if not kind.startswith("history "))
    lines = found["lines"]
    return {
        "seeds": table(headings, [(*map(row.get, names), len(row["failures"])) for row in rows]),
        "struck": table(
            ("fault", "one at a time", "two at a time"),
            [(kind, *(row["struck"].get(kind, 0) for row in rows)) for kind in kinds],
        ),
        "lines": lines["lines"],
        "ran": lines["ran"] / lines["lines"],
        "line_seeds": lines["seeds"],
        "guards": table(
            ("guard removed", "property violated", "seeds"),
            [(each["guard"], each["broken"], each["seeds"]) for each in guards["rows"]],
        ),
        "machine": found["machine"],
    } | (_liars() | _jobs() | _postgres_faults() | _recovery() | _containers() | _power_loss())


def _containers() -> Parts:
    found = load_result("containers")
    pauses = found.pop("pauses_s")
    peaks = found.pop("peaks_mib")
    return {
        "containers": found,
        "container_pauses": table(("step", "longest pause (s)"), pauses.items()),
        "container_peak_mib": max(peaks.values()),
    }


def _power_loss() -> Parts:
    rows = load_result("power-loss")["rows"]
    columns = {
        "store": "store",
        "file system": "file_system",
        "cuts": "cuts",
        "writes": "writes",
        "locks": "locks",
        "releases lost": "lost_releases",
        "keys lost in the control": "lost_in_control",
    }
    return {"power_loss": _table_of(rows, columns)}


def _table_of(rows: list[dict[str, object]], columns: dict[str, str]) -> str:
    """A table of recorded rows. `columns` has the key for each heading."""
    return table(list(columns), [[row[key] for key in columns.values()] for row in rows])


def _postgres_faults() -> Parts:
    live, phases = load_result("postgres-faults"), load_result("postgres-soak")["result"]["phases"]
    counts, with_standby = live["result"], load_result("postgres-promotions")["result"]
    faults = [name for name in counts if name.endswith(("kill", "pause", "restart", "ended"))]
    headings = ("", "writes", "rows", "largest size (MB)", "final size (MB)")
    times = {"median (ms)": "median_ms", "99 % (ms)": "p99_ms", "database (ms)": "database_ms"}
    soak = [
        (
            name,
            *(f"{phase[key]:,}" for key in ("writes", "peak_rows")),
            *(f"{phase[key] / 1e6:.1f}" for key in ("peak_bytes", "final_bytes")),
            *(f"{phase[key]:.2f}" for key in times.values()),
        )
        for name, phase in phases.items()
    ]
    seeded = load_result("postgres_seeds")
    return {
        "postgres_seeds": seeded["seeds"],
        "postgres_violations": len(seeded["failures"]),
        "postgres_minutes": live["seconds"] // 60,
        "postgres_faults": sum(counts[name] for name in faults),
        "postgres_revisions": counts["watched revisions"],
        "postgres_holds": counts["holds of the ledger"] + counts["locks"],
        "postgres_promotions": with_standby["promotion"],
        "postgres_crashes": with_standby["server kill"],
        "postgres_soak": table((*headings, *times), soak),
    }


def _recovery() -> Parts:
    rows = load_result("recovery")["rows"]
    stores = {"folder": "folder", "postgres": "PostgreSQL", "pgbouncer": "PgBouncer"}
    stores |= {"paxos": "Paxos", "pbft": "PBFT", "etcd": "etcd"}
    cells: dict[str, dict[str, str]] = {}
    for row in rows:
        cells.setdefault(row["fault"], {})[row["store"]] = f"{row['calls_s']} / {row['jobs_s']}"
    lines = [(fault, *(times.get(store, "") for store in stores)) for fault, times in cells.items()]
    return {
        "recovery": table(("", *stores.values()), lines),
        "recovery_locks": f"{sum(row['is_lock_kept'] for row in rows)} of {len(rows)}",
    }


def _slow_leader() -> Parts:
    paxos, pbft = load_result("lasting-faults"), load_result("lasting-faults-pbft")
    calm, real = load_result("calm-leader"), load_result("slow-leader")
    trials = grouped(real["rows"], "fault", "system")

    def column(rows: list[dict[str, Any]], key: str, format: str = ",.0f") -> str:
        values = (math.inf if row[key] is None else row[key] for row in rows)
        return span(values, format).replace("inf", "no write")

    times = {"before": "before_ms", "first 10 s": "early_ms", "next 15 s": "late_ms"}
    return {
        "seeds": paxos["seeds"],
        "stalled": len(paxos["failures"]),
        "rated": paxos["rated"],
        "fast": 1 - len(paxos["slow"]) / paxos["rated"],
        "pbft_seeds": pbft["seeds"],
        "pbft_stalled": len(pbft["failures"]),
        "calm": _table_of(calm["rows"], {name: name for name in calm["rows"][0]}),
        "real": table(
            ("fault of the leader", "", *(f"{when} (ms)" for when in times), "longest gap (s)"),
            [
                (*names, *(column(rows, k) for k in times.values()), column(rows, "gap_s", ".1f"))
                for names, rows in trials.items()
            ],
        ),
        "rounds": len(real["rows"]) // len(trials),
        "etcd": real["etcd"],
        "load": real["load"],
    }


def _liars() -> Parts:
    found = load_result("liars")
    [row] = found["rows"]
    events = ("view changes", "state transfers", "leases", "locks", "fast reads")
    totals = row["seeds"], row["operations"], row["virtual_seconds"]
    counts = (*totals, *(row["done"].get(name, 0) for name in events), len(row["failures"]))
    headings = "seeds", "operations", "simulated seconds", *events, "violations"
    return {
        "liars": len(row["lied"]),
        "lied": sum(row["lied"].values()) / row["seeds"],
        "liar_seeds": table(headings, [counts]),
        "liar_guards": table(
            ("guard removed", "property violated", "seeds"),
            [(each["guard"], each["broken"], each["seeds"]) for each in found["guards"]],
        ),
    }


def _healthy_stores() -> Parts:
    found = load_result("healthy_stores")
    stores = "Paxos", "one replica", "PBFT", "etcd's API"
    seeds = found["seeds"], *(found["done"][store] for store in stores)
    row = *seeds, found["operations"], len(found["failures"])
    return {"seeds": table(("seeds", *stores, "calls", "violations"), [row])}


def _deposed_leaders() -> Parts:
    found = load_result("deposed_leaders")
    ways = "reads confirmed by clients", "reads confirmed by leaders"
    row = found["seeds"], *(found["done"][way] for way in ways), len(found["failures"])
    return {"seeds": table(("seeds", *ways, "violations"), [row])}


def _wrong_volumes() -> Parts:
    rows = [
        (
            row["protocol"],
            row["seeds"],
            row["operations"],
            row["done"]["WritesLost"],
            len(row["failures"]),
        )
        for row in load_result("volumes")["rows"]
    ]
    return {"seeds": table(("protocol", "seeds", "writes", "`WritesLost`", "violations"), rows)}


def _jobs() -> Parts:
    found = load_result("jobs")
    return {
        "job_seeds": found["seeds"],
        "job_violations": len(found["failures"]),
        "job_counts": table(("event", "times"), list(found["counts"].items())),
        "job_guards": table(
            ("guard removed", "property violated", "seeds"),
            [(each["guard"], each["broken"], each["seeds"]) for each in found["guards"]],
        ),
    }


def _campaigns() -> Parts:
    found = {name: load_result(name) for name in ("seeds", "walks", "traitors", "ablation")}
    columns = ("protocol", "world", "walks", "steps")

    def violations(name: str, subject: str) -> str:
        return table(
            (subject, "seeds", "deliveries", "violations"),
            [
                (each[subject], each["seeds"], each["deliveries"], len(each["failures"]))
                for each in found[name]["rows"]
            ],
        )

    return {
        "machine": found["seeds"]["machine"],
        "seeds": violations("seeds", "protocol"),
        "traitors": violations("traitors", "adversary"),
        "walks": table(
            (*columns, "violations"),
            [(*map(each.get, columns), len(each["failures"])) for each in found["walks"]["rows"]],
        ),
        **_ablation(found["ablation"]),
        "long_runs": _long_runs(load_result("long-runs")),
    }


def _long_runs(result: dict[str, Any]) -> Parts:
    columns = {
        "processor_us": "CPU time, µs",
        "written_bytes": "bytes written",
        "memory_mb": "memory, MB",
        "state_kb": "actor's state, kB",
        "log_kb": "log, kB",
    }
    rows = [
        (row["protocol"], *(f"{row['start'][key]:,} → {row['end'][key]:,}" for key in columns))
        for row in result["rows"]
    ]
    return {
        "inputs": f"{result['inputs']:,}",
        "machine": result["machine"],
        "load": str(result["load"]),
        "table": table(("protocol", *columns.values()), rows),
    }


def _groups() -> Parts:
    speed, seeds, live = (load_result(f"groups{part}") for part in ("", "-seeds", "-live"))
    rates = [
        (
            f"{row['senders']}, {row['burst']}",
            row["system"],
            round(row["messages_per_s"]),
            f"{row['median_ms']:.1f}",
            f"{row['p99_ms']:.1f}",
            round(row["cpu_us"]),
        )
        for row in sorted(speed["rows"], key=lambda row: (row["senders"], row["burst"]))
    ]
    samples = live["result"]["samples"]
    sizes = [tuple(samples[(len(samples) - 1) * part // 4].values()) for part in range(5)]
    heads = "messages per second", "median, ms", "p99, ms", "CPU µs per message"
    return {
        "speed": speed,
        "seeds": seeds,
        "live": live["result"],
        "rates": table(("senders, burst", "system", *heads), rates),
        "sizes": table(("messages", "store, kB", "first member, MB", "largest replica, MB"), sizes),
    }


def _object_rates(rows: list[dict[str, Any]], load: Callable[..., str]) -> dict[str, Any]:
    """Group the rates by the label of their system, and then by the label of their load."""
    rates: dict[str, dict[str, float]] = defaultdict(dict)
    for row in rows:
        rates[object_jobs.system_of(row)][load(row)] = row["calls_per_s"]
    return rates


def _object_items(row: dict[str, Any]) -> str:
    return "the same item" if row["items"] == 100 else f"any of {row['items']:,}"


def _object_comparison(
    rows: list[dict[str, Any]], load: Callable[..., str], peers: dict[str, list[str]]
) -> str:
    """Make a table of rates, followed by Quorate's ratios to the best of each group of peers."""
    rates = _object_rates(rows, load)
    loads = list(dict.fromkeys(map(load, rows)))
    lines: list[tuple[object, ...]] = [
        (system, *(round(rate[each]) for each in loads)) for system, rate in rates.items()
    ]
    ours = dict.fromkeys(object_jobs.system_of(row) for row in rows if row["store"])
    for (label, systems), system in product(peers.items(), ours):
        ratios = (rates[system][it] / max(rates[peer][it] for peer in systems) for it in loads)
        lines.append((f"**{system} ÷ {label}**", *(f"**{ratio:.2f}**" for ratio in ratios)))
    return table(("calls per second", *loads), lines)


def _object_speed(speed: dict[str, Any]) -> Parts:
    layers: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)
    for row in sorted(speed["tasks"], key=lambda row: row["store"]):
        cell = f"{row['calls_per_s']:,.0f} ({row['fairness']:.2f})"
        layers[row["store"], _object_items(row)][row["system"]] = cell
    kinds = list(dict.fromkeys(row["system"] for row in speed["tasks"]))
    # Two parts may share a measurement.
    parts = speed["tasks"] + speed["redis"] + speed["pysyncobj"]
    measurements = {json.dumps(row): row["counted_once"] for row in parts}
    return {
        "speed": speed,
        "measurements": len(measurements),
        "counted_once": sum(measurements.values()),
        "layers": table(
            ("store", "items", *kinds),
            [(*load, *(cells.get(kind, "–") for kind in kinds)) for load, cells in layers.items()],
        ),
        "redis": _object_comparison(
            speed["redis"],
            lambda row: f"{row['processes']} × {_object_items(row)}",
            {"Redis": ["Redis with fsync"]},
        ),
        "pysyncobj": _object_comparison(
            speed["pysyncobj"],
            lambda row: (
                "1 blocking caller each" if row["is_blocking"] else f"{row['callers']} tasks each"
            ),
            {"PySyncObj": [row["system"] for row in speed["pysyncobj"] if not row["store"]]},
        ),
    }


def _objects() -> Parts:
    speed, seeds, live, scale = (
        load_result(f"objects{part}") for part in ("", "-seeds", "-live", "-scale")
    )
    events = {
        "call": "calls that returned",
        "tentative call": "tentative calls whose final result arrived",
        "overdrawn": "of both, transfers that raised an exception",
        "transactions that ran again": "transactions that were rejected and ran again",
        "read": "reads",
        "read_local": "local reads",
        "rejected": "operations that raised `Unavailable`",
        "unknown": "calls with an unknown outcome",
        "snapshots begun": "snapshots begun",
        "snapshots taken over": "unfinished snapshots replaced",
        "jumps to a snapshot": "copies that caught up from a snapshot",
    }
    stores = {
        "folder": "folder",
        "multi_paxos": "Paxos",
        "pbft": "PBFT",
        "postgres": "PostgreSQL",
        "etcd": "etcd",
    }
    runs = seeds["done"], *(live["result"][store] for store in stores)
    large = scale["large_state"]
    return _object_speed(speed) | {
        "lookups": object_jobs.comparison(load_result("objects-lookups")),
        "searches": object_jobs.comparison(load_result("objects-searches")),
        "network": object_jobs.over_network(load_result("objects-network")),
        "clusters": clusters(),
        "loopback": clusters(Network.LOOPBACK),
        "tasks": with_tasks(load_result("clusters-tasks")),
        "tally": object_jobs.tally,
        "fixed": object_jobs.fixed_load(load_result("objects-fixed-load")),
        "methods": object_jobs.method_costs(load_result("objects-methods")),
        "seeds": seeds,
        "live": live,
        "live_counts": sum(map(Counter, runs[1:]), Counter[str]()),
        "scale": scale,
        "longevity": load_result("objects-longevity"),
        "deployment": load_result("objects-deployment")["result"],
        "offline": load_result("offline-seeds") | load_result("offline-live"),
        "large": large,
        "events": table(
            ("", "seeds", *(f"live, {name}" for name in stores.values())),
            [(label, *(run.get(event, 0) for run in runs)) for event, label in events.items()],
        ),
        "sizes": table(
            ("calls", "largest sample of the store, kB", "program, MB", "largest replica, MB"),
            [tuple(sample.values()) for sample in scale["many_calls"]],
        ),
        "pauses": table(
            ("", "median during the snapshot, ms", "slowest, ms", "slowest without a snapshot, ms"),
            [
                (
                    name,
                    during["median_ms"],
                    during["max_ms"],
                    large["without_snapshot"][name]["max_ms"],
                )
                for name, during in large["during_snapshot"].items()
            ],
        ),
    }


def _ablation(result: dict[str, Any]) -> Parts:
    searches = ("timed_s", "with_walks_s")
    halves = {
        name: [row for row in result["rows"] if row["held_out"] == held_out]
        for name, held_out in (("tuning", False), ("held out", True))
    }
    return {
        "limit": f"{result['limit_s']:g} s",
        "halves": table(
            ("half", "mutants", "missed by timed runs", "missed with walks"),
            [
                (name, len(rows), *(sum(row[how] is None for row in rows) for how in searches))
                for name, rows in halves.items()
            ],
        ),
        "guards": table(
            ("protocol", "guard removed", "half", "timed runs", "with walks"),
            [
                (
                    *(row["protocol"], row["mutant"], name),
                    *("–" if row[how] is None else f"{row[how]:.2f} s" for how in searches),
                )
                for name, rows in halves.items()
                for row in rows
            ],
        ),
    }


def _cost() -> Parts:
    measured: dict[tuple[str, str], dict[str, int]] = defaultdict(dict)
    commit_protocols = set()
    for row in load_result("cost")["rows"]:
        settings = dict(row["settings"])
        if settings.pop("participants", None):
            commit_protocols.add(row["protocol"])
        if row["participants"] == 5 and settings.pop("faults", 1) == 1:
            variant = ", ".join(name for name, value in settings.items() if value is True)
            measured[row["protocol"], variant][row["quantity"]] = row["measured"]

    # Some protocols report further quantities; show those that all have.
    first, *others = measured.values()
    quantities = [name for name in first if all(name in costs for costs in others)]

    def of(commit: bool) -> str:
        rows = [
            (f"[{find(name).title}](../protocols/{name}.md)", variant, *map(costs.get, quantities))
            for (name, variant), costs in measured.items()
            if (name in commit_protocols) == commit
        ]
        return table(("protocol", "variant", *quantities), rows)

    return {"commit": of(commit=True), "others": of(commit=False)}
