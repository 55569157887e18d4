"""The page on what each feature costs at ten times its usual size."""

from benchmarks.growth.bench import RATIO_MAX, Interface, is_too_steep
from docsite.markup import table
from docsite.results import Row, grouped, load_result

HEADINGS = "job", "CPU time (ms)", "ratio", "asyncio", "trips", "MiB"
KNOWN_CAUSES = {
    "put all": "only the larger size fills enough of the log for the replica to write snapshots",
    "put all on PBFT": "in a larger Merkle tree, changes share fewer of the nodes that are hashed",
}
"""The jobs whose cost outgrows their input by design, on any machine."""


def parts() -> dict[str, object]:
    """Return the values of the page's placeholders."""
    found = load_result("growth")
    lines: list[tuple[str, ...]] = []
    for name, rows in grouped(found["rows"], "scenario").items():
        size, subject = rows[0]["sizes"][0], rows[0]["subject"]
        lines.append((f"**`{name}`: {f'{size:,} ' if size else ''}{subject}**", *[""] * 5))
        for same in grouped(rows, "job").values():
            lines += _lines(same)
    ours = [row for row in found["rows"] if not row["is_peer"] and len(row["sizes"]) > 1]
    steep = [row | {"cause": _cause(row)} for row in ours if is_too_steep(row)]
    causes = {cause: _names(rows) for cause, rows in grouped(steep, "cause").items()}
    return found | {
        "compared": len(ours),
        "steep": len(steep),
        "causes": "".join(f"- {names}: {cause}.\n" for cause, names in causes.items()),
        "table": table(HEADINGS, lines),
        "ratio_max": RATIO_MAX,
    }


def _cause(row: Row) -> str:
    """Say why a row is too steep, as far as its figures show that."""
    if row["job"] in KNOWN_CAUSES:
        return KNOWN_CAUSES[row["job"]]
    times = zip(row["cpu_s"], row.get("gc_s", [0, 0]), strict=True)
    if not is_too_steep(row | {"cpu_s": [cpu_s - gc_s for cpu_s, gc_s in times]}):
        return "the excess is the caller's garbage collections, which take longer in a large heap"
    return "the recorded figures do not show the cause"


def _names(rows: list[Row]) -> str:
    return ", ".join(dict.fromkeys(f"“{_job(row)}” of `{row['scenario']}`" for row in rows))


def _lines(same_job: list[Row]) -> list[tuple[str, ...]]:
    """Return a line for each row. If both clients have one, the asyncio client gets only a cell."""
    rows = {row["through"]: row for row in same_job}
    twin = rows.pop(Interface.ASYNC, None) if Interface.CLIENT in rows else None
    lines = []
    for through, row in rows.items():
        label = f"*{_job(row)}: {through}*" if row["is_peer"] else _job(row)
        if through in (Interface.ASYNC, Interface.COMMAND):
            label = f"{label} (asyncio)" if through == Interface.ASYNC else f"`{row['job']}`"
        cpu = " → ".join(f"{1000 * cpu_s:,.0f}" for cpu_s in row["cpu_s"])
        other = _ratio(twin) if twin and through == Interface.CLIENT else ""
        lines.append((label, cpu, _ratio(row), other, f"{row['trips'][-1]:,}", f"{row['mib'][-1]}"))
    return lines


def _job(row: Row) -> str:
    job: str = row["job"].replace("_", "\\_")
    return f"{job} (n²)" if row["power"] == 2 else job


def _ratio(row: Row) -> str:
    usual_s, *larger = row["cpu_s"]
    ratio = f"{larger[0] / usual_s:.1f}" if larger and usual_s else ""
    return f"**{ratio}**" if is_too_steep(row) else ratio
