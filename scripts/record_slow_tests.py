"""Moves the tests that have used much CPU time from `make test` to the second tier.

Usage: python scripts/record_slow_tests.py REPORT

REPORT is written by `make test ARGS=--junitxml=REPORT`. This script adds to tests/slow.toml, so
empty that file before the run if all tests should be measured again.
"""

from __future__ import annotations

import statistics
import sys
import tomllib
from collections import defaultdict
from pathlib import Path
from xml.etree import ElementTree

import tomli_w

RECORD = Path(__file__).parents[1] / "tests/slow.toml"
HEADER = "# scripts/record_slow_tests.py writes this file. See docs/project/testing.md.\n"
CASE_MAX_S = 0.12
"""The CPU time that the cases of a quick test may use on average."""


def slow_tests(report: Path) -> dict[str, set[str]]:
    """Return the slow test functions of each module. Every module keeps its fastest function."""
    modules: dict[str, dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    for case in ElementTree.parse(report).iter("testcase"):
        function = case.attrib["name"].partition("[")[0]
        for measured in case.iterfind("properties/property[@name='processor_s']"):
            modules[case.attrib["classname"]][function].append(float(measured.attrib["value"]))
    slow = {}
    for module, times in modules.items():
        _fastest, *others = sorted(times, key=lambda name: sum(times[name]))
        slow[module] = {name for name in others if statistics.mean(times[name]) > CASE_MAX_S}
    return slow


def main(report: Path) -> None:
    """Add the slow tests of a report to the record."""
    record = tomllib.loads(RECORD.read_text())
    for module, names in slow_tests(report).items():
        file = module.replace(".", "/") + ".py"
        if names:
            record[file] = sorted(names.union(record.get(file, ())))
    RECORD.write_text(HEADER + tomli_w.dumps(dict(sorted(record.items()))))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
