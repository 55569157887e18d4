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


def same_job(title: str, name: str, processes: int, mix: str, **wanted: int) -> Row:
    """Compare a replicated object with the other systems of benchmarks/same_job.py."""
    # A system without a local copy competes with its up-to-date reads.
    wanted["processes"] = processes
    fallback = results(name, "rows", mix=mix.replace("local", "up-to-date"), **wanted)
    exact = results(name, "rows", mix=mix, **wanted)
    rates = {(row["system"], row["store"]): row["per_s"] for row in fallback + exact}
    return Row(
        f"Operations per second. {title}",
        [f"{store.removeprefix('a ')}: {rate:,.0f}" for (_, store), rate in rates.items() if store],
        [
            f"SQL statement: {rates['one UPDATE', '']:,.0f}",
            f"SQL transaction: {rates['a transaction', '']:,.0f}",
            f"Django: {rates['Django', '']:,.0f}",
            f"ZODB: {rates['ZODB', '']:,.0f}",
        ],
        python_of(name),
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
        same_job(
            "One process changes random records.",
            "objects-lookups",
            processes=1,
            mix="change any record",
        ),
        same_job(
            "Twelve processes change the same record.",
            "objects-lookups",
            processes=12,
            mix="change the same record",
        ),
        same_job(
            "One process runs a mixed load with up-to-date reads.",
            "objects-lookups",
            processes=1,
            mix="95 % up-to-date reads",
        ),
        same_job(
            "One process runs a mixed load with local reads.",
            "objects-lookups",
            processes=1,
            mix="95 % local reads",
        ),
        same_job(
            "Twelve processes run a mixed load with local reads.",
            "objects-lookups",
            processes=12,
            mix="95 % local reads",
        ),
        same_job(
            "One process runs a mixed load whose local reads search all records, without an index.",
            "objects-searches",
            processes=1,
            mix="95 % local reads",
        ),
        same_job(
            "One process changes random records, with a round trip of 1 ms to the server.",
            "objects-network",
            processes=1,
            mix="change any record",
            round_trip_ms=1,
        ),
        same_job(
            "One process runs a mixed load with local reads, with a round trip of 1 ms.",
            "objects-network",
            processes=1,
            mix="95 % local reads",
            round_trip_ms=1,
        ),
        beside_etcd(),
        beside_locks(),
    )
    return HEADER + "".join(
        f"| {row.title} | {cell(row.ours)} | {cell(row.others)} | {row.python} |\n" for row in rows
    )


def update() -> None:
    """Replace the table in the README."""
    README.write_text(TABLE.sub(table(), README.read_text("utf-8")), "utf-8")
