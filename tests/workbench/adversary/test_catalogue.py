"""The catalogue of adversaries: every row links its tests, and they exist."""

import re

import pytest

from support.meta.source import ROOT

PAGE = ROOT / "docs" / "reference" / "adversaries.md"
COUNTS = {"G": 9, "C": 5, "P": 7, "B": 6, "K": 7, "V": 10, "R": 2, "N": 5}
SAFETY = ["G1", "G2", "P1", "B1", "B5", "B6", "K1", "V1", "V2", "V3", "V4", "V5", "V10"]
"""Rows with a second test: more traitors than are tolerated must succeed."""
ELSEWHERE = {"N2"}
"""Attacks on a kind of protocol that the catalogue does not have."""


def rows() -> dict[str, list[str]]:
    """The cells of each row, by its name."""
    lines = (line.strip("| ").split(" | ") for line in PAGE.read_text().splitlines())
    return {cells[0]: cells[1:] for cells in lines if re.fullmatch(r"[A-Z]\d+", cells[0])}


def linked(cell: str) -> list[tuple[str, str]]:
    """The files and the names of the tests that a cell links."""
    links = re.findall(r"\[([^]]+)\]\(\.\./\.\./(tests/[^)]+)\)", cell)
    return [(path, "test_" + words.replace(" ", "_")) for words, path in links]


def test_every_row_is_there_in_order() -> None:
    assert list(rows()) == [
        f"{kind}{n}" for kind, last in COUNTS.items() for n in range(1, last + 1)
    ]


@pytest.mark.parametrize("name", list(rows()))
def test_a_row_links_tests_that_exist(name: str) -> None:
    _, _, shown, *more = rows()[name]
    control = more[0] if more else ""
    assert bool(linked(shown)) == (name not in ELSEWHERE)
    assert linked(control) or name not in SAFETY
    for path, test in linked(shown + control):
        assert f"\ndef {test}(" in (ROOT / path).read_text(), f"{path} has no {test}"
