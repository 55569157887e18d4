"""`quorate init` says how to start the cluster."""

from __future__ import annotations

from pathlib import Path

import pytest

from quorate.cli import run as quorate


@pytest.mark.parametrize(("host", "is_local"), [("localhost", True), ("db.example.com", False)])
def test_files_are_to_be_copied_only_to_other_machines(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], host: str, is_local: bool
) -> None:
    folder = tmp_path / "cluster"
    hosts = [f"{host}:{port}" for port in (7011, 7012, 7013)]
    assert quorate(["init", "--dir", str(folder), *hosts]) == 0
    printed = capsys.readouterr().out
    assert (f"quorate up --dir {folder}" in printed) == is_local
    assert ("Copy" in printed) != is_local
