"""The examples in the docstrings of the public API run as written."""

from __future__ import annotations

import doctest
from pathlib import Path

import pytest

from lint_docstrings import public_objects

EXAMPLES = {
    name: thing.__doc__
    for name, thing in public_objects().items()
    if ">>>" in (thing.__doc__ or "")
}


@pytest.mark.parametrize("name", EXAMPLES)
def test_an_example_prints_what_it_shows(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("QUORATE", raising=False)
    example = doctest.DocTestParser().get_doctest(EXAMPLES[name], {}, name, None, 0)
    report: list[str] = []
    doctest.DocTestRunner(optionflags=doctest.ELLIPSIS).run(example, out=report.append)
    assert not report, "".join(report)
