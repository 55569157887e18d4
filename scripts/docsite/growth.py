"""The page on what each feature costs at ten times its usual size."""

from __future__ import annotations

from benchmarks.growth.bench import RATIO_MAX, is_too_steep
from docsite.markup import table
from docsite.results import Row, grouped, load_result

HEADINGS = "job", "through", "CPU time (ms)", "ratio", "round trips", "memory (MiB)"


def parts() -> dict[str, object]:
    """Return the values of the page's placeholders."""
    found = load_result("growth")
    sections = []
    for name, rows in grouped(found["rows"], "scenario").items():
        sizes = " and ".join(f"{size:,}" for size in rows[0]["sizes"])
        subject = rows[0]["subject"]
        text = f"*n* is {sizes} {subject}." if any(rows[0]["sizes"]) else f"Each row is {subject}."
        by_job = [row for same in grouped(rows, "job").values() for row in same]
        sections.append(f"## `{name}`\n\n{text}\n\n{table(HEADINGS, list(map(_cells, by_job)))}")
    ours = [row for row in found["rows"] if not row["is_peer"] and len(row["sizes"]) > 1]
    counts = {"compared": len(ours), "steep": sum(map(is_too_steep, ours))}
    return found | counts | {"sections": "\n\n".join(sections), "ratio_max": RATIO_MAX}


def _cells(row: Row) -> tuple[str, ...]:
    usual_s, *larger = row["cpu_s"]
    ratio = f"{larger[0] / usual_s:.1f}" if larger and usual_s else "–"
    milliseconds = [round(1000 * cpu_s) for cpu_s in row["cpu_s"]]
    cpu, trips, memory = (
        " → ".join(f"{figure:,}" for figure in figures)
        for figures in (milliseconds, row["trips"], row["mib"])
    )
    job = row["job"].replace("_", "\\_") + (" (*n*²)" if row["power"] == 2 else "")
    through = f"*{row['through']}*" if row["is_peer"] else row["through"]
    return job, through, cpu, f"**{ratio}**" if is_too_steep(row) else ratio, trips, memory
