"""The figures in the README are those that the benchmarks have recorded."""

import re

from readme_figures import README, with_recorded_figures

TEXT = README.read_text("utf-8")


def test_the_readme_shows_the_recorded_figures() -> None:
    assert with_recorded_figures(TEXT) == TEXT, "run `make pages`"


def test_the_table_of_speeds_has_a_row_that_quorate_loses() -> None:
    """The best figure of a row is bold, and Quorate's is the first."""
    ours = re.findall(r"(?m)^\|[^|]+\| ([*\d][^|]*) \|", TEXT.partition("## Speed")[2])
    assert any(not figure.startswith("**") for figure in ours)


def test_a_figure_that_was_edited_by_hand_is_replaced() -> None:
    edited = re.sub(r"(?<=\d)(?=\stimes\sas\sfast)", "0", TEXT)
    assert edited != TEXT
    assert with_recorded_figures(edited).split() == TEXT.split()
