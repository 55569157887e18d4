"""The catalogue of adversaries: every row names its tests, and they exist."""

import re
import tomllib
from pathlib import Path

import pytest

from quorate.workbench.adversary import STRATEGIES
from support.meta.source import ROOT

PAGE = ROOT / "docs" / "reference" / "adversaries.md"
ROWS = tomllib.loads(Path(__file__).with_name("catalogue.toml").read_text())
COUNTS = {"G": 9, "C": 5, "P": 7, "B": 6, "K": 7, "V": 10, "R": 2, "N": 5}
SAFETY = ["G1", "G2", "P1", "B1", "B5", "B6", "K1", "V1", "V2", "V3", "V4", "V5", "V10"]
"""Rows with a second test: more traitors than are tolerated must succeed."""
ELSEWHERE = {"N2"}
"""Attacks on a kind of protocol that the catalogue does not have."""


def test_every_row_is_there_in_order() -> None:
    assert list(ROWS) == [f"{kind}{n}" for kind, last in COUNTS.items() for n in range(1, last + 1)]


@pytest.mark.parametrize("name", list(ROWS))
def test_a_row_names_tests_that_exist(name: str) -> None:
    """A test that is renamed or deleted would leave its attack without evidence."""
    tests, controls = ROWS[name]["tests"], ROWS[name].get("controls", [])
    assert bool(tests) == (name not in ELSEWHERE)
    assert controls or name not in SAFETY
    for entry in tests + controls:
        path, test = entry.split("::")
        assert f"\ndef {test}(" in (ROOT / "tests" / path).read_text(), f"{path} has no {test}"


def test_the_page_lists_every_strategy() -> None:
    """The first column of the page's table has each name that `--adversary` accepts."""
    listed = re.findall(r"^\| `(\w+)` \|", PAGE.read_text(), re.MULTILINE)
    assert sorted(listed) == sorted(STRATEGIES)
