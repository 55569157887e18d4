"""The figures in the README are those that the benchmarks have recorded."""

from __future__ import annotations

from readme_figures import README, TABLE, table


def test_the_readme_shows_the_recorded_figures() -> None:
    shown = [match[0] for match in TABLE.finditer(README.read_text("utf-8"))]
    assert shown == [table()], "run `make pages`"
