"""Gives each test a new database, and a running service."""

import os
from collections.abc import Iterator
from pathlib import Path

import alembic.config
import pytest
from fastapi.testclient import TestClient

os.environ["DATABASE_URL"] = "sqlite+aiosqlite:///test.db"  # before the service is imported


@pytest.fixture
def browser() -> Iterator[TestClient]:
    from web import app

    Path("test.db").unlink(missing_ok=True)
    alembic.config.main(["upgrade", "head"])
    with TestClient(app) as browser:  # this runs the lifespan, and therefore the jobs
        yield browser
