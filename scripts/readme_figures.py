"""Copies figures from benchmarks/results into the README, as a part of `make pages`."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any, NamedTuple

ROOT = Path(__file__).parents[1]
README = ROOT / "README.md"
HEADER = "| Benchmark | Quorate | Other tools | Python |\n| --- | --- | --- | --- |\n"
TABLE = re.compile(re.escape(HEADER) + r"(\|.*\n)*")


class Row(NamedTuple):
    """A benchmark, the figures of Quorate and of the other tools, and the version of Python."""

    title: str
    ours: list[str]
    others: list[str]
    python: str


def recording(name: str) -> Any:
    """Load the recorded results of a benchmark."""
    return json.loads((ROOT / f"benchmarks/results/{name}.json").read_text("utf-8"))


def python_of(name: str) -> str:
    """Return the version of Python on which a benchmark was recorded, such as "3.11"."""
    (version,) = re.findall(r"Python (\d+\.\d+)", recording(name)["machine"])
    return str(version)


def results(name: str, part: str, **wanted: object) -> list[dict[str, Any]]:
    """Return the recorded rows of a benchmark that have the wanted values."""
    rows = recording(name)[part]
    return [row for row in rows if wanted.items() <= row.items()]


def beside_servers(title: str, items: int) -> Row:
    """Compare both layers on PostgreSQL with a row of the same server, and with Redis."""
    rows = results("objects", "servers", processes=3, items=items)
    rates = {(row["system"], row["store"]): row["calls_per_s"] for row in rows}
    return Row(
        f"Calls per second. Three processes increment {title}. The store is PostgreSQL.",
        [
            f"object: {rates['MutableMapping', 'PostgreSQL']:,.0f}",
            f"state machine: {rates['state machine', 'PostgreSQL']:,.0f}",
        ],
        [
            f"PostgreSQL row: {rates['PostgreSQL row', '']:,.0f}",
            f"Redis with fsync: {rates['Redis with fsync', '']:,.0f}",
        ],
        python_of("objects"),
    )


def beside_pysyncobj(title: str, callers: int) -> Row:
    """Compare both layers on a Paxos cluster with the faster tuning of PySyncObj."""
    rows = results("objects", "pysyncobj", processes=3, callers=callers)
    rates = {row["system"]: row["calls_per_s"] for row in rows if row["store"] == "Paxos"}
    peer = max(row["calls_per_s"] for row in rows if row["system"].startswith("PySyncObj"))
    return Row(
        f"Calls per second. Three processes with {title} each increment one counter. "
        "The store is a Paxos cluster.",
        [
            f"object: {rates['MutableMapping']:,.0f}",
            f"state machine: {rates['state machine']:,.0f}",
        ],
        [f"PySyncObj, tuned: {peer:,.0f}"],
        python_of("objects"),
    )


def beside_etcd() -> Row:
    """Compare writes with one connection for each client, which favours Quorate least."""
    rows = results("service", "rows", operation="put", clients=64, connections=64)
    rates = {row["system"]: row["per_second"] for row in rows}
    return Row(
        "Durable writes of keys per second, from 64 clients.",
        [f"Paxos cluster: {rates['quorate']:,.0f}"],
        [f"etcd: {rates['etcd']:,.0f}"],
        python_of("service"),
    )


def beside_locks() -> Row:
    """Compare the time to acquire and release a lock that nobody holds."""
    times = {row["system"]: row.get("free_ms") for row in results("lock-costs", "rows")}
    return Row(
        "Time to acquire and release a free lock. Lower is better.",
        [
            f"folder: {times['quorate_folder']:.2f} ms",
            f"PostgreSQL: {times['quorate_postgres']:.2f} ms",
        ],
        [f"Redis: {times['redis_py']:.2f} ms", f"advisory lock: {times['postgresql']:.2f} ms"],
        python_of("lock-costs"),
    )


def cell(figures: list[str]) -> str:
    """Put each figure on one line with its label."""
    return "<br>".join(figures).replace(" ", "\N{NO-BREAK SPACE}")


def table() -> str:
    """Format the README's table of figures."""
    rows = (
        beside_servers("random counters among 50,000", items=50_000),
        beside_servers("the same counter", items=100),  # all calls use the first of these 100
        beside_pysyncobj("one caller", callers=1),
        beside_pysyncobj("64 concurrent callers", callers=64),
        beside_etcd(),
        beside_locks(),
    )
    return HEADER + "".join(
        f"| {row.title} | {cell(row.ours)} | {cell(row.others)} | {row.python} |\n" for row in rows
    )


def update() -> None:
    """Replace the table in the README."""
    README.write_text(TABLE.sub(table(), README.read_text("utf-8")), "utf-8")
