"""Fixtures for the tests of the service."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    """A folder that no process serves after the test."""
    yield tmp_path / "folder"
    shutil.rmtree(tmp_path, ignore_errors=True)
