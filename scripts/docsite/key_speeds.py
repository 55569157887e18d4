"""The tables of the page on plain keys and on the sizing of a replica."""

from docsite.markup import span, table
from docsite.results import Parts, Row, grouped, load_result, table_of

OPERATIONS = {"put": "writes", "get": "reads"}


def parts() -> Parts:
    """Return the values of the page's placeholders."""
    return {
        "throughput": _throughput(),
        "sizing": _sizing(),
        "large_store": _large_store(),
        "etcd": _etcd_api(),
    }


def _loads(result: Row) -> dict[tuple[str, str], tuple[Row, Row]]:
    """Pair the rows of Quorate and etcd, by the labels of their operation and of their callers."""
    pairs = {}
    for load, rows in grouped(result["rows"], "operation", "clients", "connections").items():
        operation, callers, connections = load
        systems = {row["system"]: row for row in rows}
        labels = OPERATIONS[operation], f"{callers}/{connections}"
        pairs[labels] = systems["quorate"], systems["etcd"]
    return pairs


def _throughput() -> str:
    figures = {
        "per second": "{per_second:,.0f}",
        "p50/p99 ms": "{p50_ms:.1f}/{p99_ms:.1f}",
        "CPU µs": "{cpu_us:,.0f}",
    }
    headings = (heading for name in figures for heading in (f"{name}: Quorate", "etcd"))
    rows = [
        (*labels, *(text.format_map(row) for text in figures.values() for row in pair))
        for labels, pair in _loads(load_result("service")).items()
    ]
    return table(("", "callers/connections", *headings), rows)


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
            f"{span((ms / 1000 for ms in row['failovers_ms']), '.1f')} s",
        )
        for row in found["distances"]
    ]
    return found | {
        "empty_mb": found["items"][0]["empty_mb"],
        "item_table": table(
            ("items", "memory, each", "CPU to add one", "idle CPU: before", "after"), items
        ),
        "distance_table": table(
            ("round trip", "write", "read", "lock and unlock", "writes/s", "leader killed"),
            distances,
        ),
    }


def _large_store() -> str:
    store = load_result("store")
    figures = {
        "memory of a replica": "{memory_mb:,.0f} MB",
        "start of that replica": "{start_s:.1f} s",
        "time until a replica with an empty disk votes again": "{catch_up_s:.1f} s",
        "time to write a snapshot under load": "{snapshot_s:.1f} s",
        "p50/p99 of writes before the snapshot": "{p50_before_ms:.1f}/{p99_before_ms:.1f} ms",
        "p50/p99 of writes during the snapshot": "{p50_during_ms:.1f}/{p99_during_ms:.1f} ms",
    }
    size = f"{store['keys']:,} keys of {store['value_bytes']:,} bytes"
    return table(("", size), ((name, text.format_map(store)) for name, text in figures.items()))


def _etcd_api() -> Parts:
    found = load_result("etcd-api")
    rows = [
        row | {"range": span(row["ratios"], ".2f")}
        for row in (*found["go"], *load_result("etcd-watch")["go"])
    ]
    columns = {
        "call": "{operation}",
        "callers/connections": "{clients}/{connections}",
        "per second: Quorate": "{quorate[per_second]:,.0f}",
        "etcd": "{etcd[per_second]:,.0f}",
        "ratio": "{ratio:.2f} ({range})",
        "CPU µs: Quorate/etcd": "{quorate[cpu_us]:,.0f}/{etcd[cpu_us]:,.0f}",
    }
    return found | {
        "table": table_of(rows, columns),
        "native_ratio": span((row["ratio"] for row in found["native"]), ".2f"),
    }
