"""The fixture for tests that run real programs."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from support.frameworks.processes import Project


@pytest.fixture
def project(tmp_path: Path) -> Iterator[Project]:
    with Project(tmp_path) as project:
        yield project
