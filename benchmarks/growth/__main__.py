"""Runs each scenario twice, in new processes, and prints the rows as JSON. Linux only."""

import argparse
import compileall
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from benchmarks.growth import coordination, databases, keys, objects, tools  # noqa: F401
from benchmarks.growth.bench import FACTOR, SCENARIOS, Interface, Scenario, is_too_steep
from benchmarks.machine import describe_machine
from benchmarks.recording import ROOT

Row = dict[str, Any]
FIGURES = "cpu_s", "gc_s", "trips", "mib"


def measure(scenario: Scenario, interface: Interface, size: int, source: Path | None) -> list[Row]:
    """Run a scenario in a process and a folder of its own. Raises CalledProcessError."""
    paths = [*filter(None, [source]), ROOT, ROOT / "tests"]
    program = f"from benchmarks.growth.__main__ import SCENARIOS; SCENARIOS[{scenario.name!r}]"
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        output = subprocess.check_output(
            [sys.executable, "-c", f"{program}.run({interface.value!r}, {size})"],
            cwd=folder,
            env=os.environ | {"PYTHONPATH": os.pathsep.join(map(str, paths))},
        )
    return [json.loads(line) for line in output.splitlines()]


def rows_of(scenario: Scenario, interface: Interface, source: Path | None) -> list[Row]:
    """Return each row with its costs at both sizes, or at one if the scenario has no size."""
    sizes = [scenario.size, FACTOR * scenario.size] if scenario.size else [0]
    rows = []
    for runs in zip(*(measure(scenario, interface, n, source) for n in sizes), strict=True):
        figures = {name: [run[name] for run in runs] for name in FIGURES}
        about = {"scenario": scenario.name, "subject": scenario.work.__doc__, "sizes": sizes}
        rows.append(about | runs[0] | figures)
    return rows


def show(row: Row) -> None:
    figures = zip(row["cpu_s"], row["trips"], row["mib"], strict=True)
    costs = " |".join(f"{cpu_s:7.3f} s{trips:6} trips{mib:4} MiB" for cpu_s, trips, mib in figures)
    mark = " STEEP" if is_too_steep(row) else ""
    print(f"{row['through']:11} {row['job']:44.44}{costs}{mark}", file=sys.stderr, flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SCENARIO", help=", ".join(SCENARIOS))
    parser.add_argument("--through", type=Interface, choices=list(Interface))
    parser.add_argument("--source", type=Path, help="the src folder of another release")
    options = parser.parse_args()
    if unknown := set(options.names) - SCENARIOS.keys():
        parser.error(f"unknown scenario {min(unknown)!r}; choose from {', '.join(SCENARIOS)}")

    source = (options.source or ROOT / "src").resolve()
    compileall.compile_dir(source, quiet=2)  # or the first rows would include the compilation
    rows, failed = [], []
    for scenario in [SCENARIOS[name] for name in options.names or SCENARIOS]:
        print(f"{scenario.name}, n = {scenario.size:,}", file=sys.stderr)
        for interface in scenario.interfaces:
            if options.through in (None, interface):
                try:
                    found = rows_of(scenario, interface, source)
                except subprocess.CalledProcessError:
                    failed.append(f"{scenario.name} through {interface}")
                    continue
                rows += found
                for row in found:
                    show(row)
    setting = {"machine": describe_machine(), "load": round(os.getloadavg()[0], 1)}
    print(json.dumps(setting | {"rows": rows}))
    if failed:
        sys.exit(f"these scenarios have failed: {', '.join(failed)}")


if __name__ == "__main__":
    main()
