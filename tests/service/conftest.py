"""Fixtures for the tests of the service."""

from __future__ import annotations

import logging
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

import quorate
from quorate.service.replication import audit_log
from support.service.audit_events import AuditEvents


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    """A folder that no process serves after the test."""
    yield tmp_path / "folder"
    shutil.rmtree(tmp_path, ignore_errors=True)


@pytest.fixture(scope="module")
def endpoints(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The address of a replica in a process of its own, which the tests of a module share."""
    with quorate.LocalCluster(tmp_path_factory.mktemp("replica"), nodes=1, port=0) as cluster:
        yield ",".join(cluster.endpoints)


@pytest.fixture
def audit_events(caplog: pytest.LogCaptureFixture) -> Iterator[AuditEvents]:
    """The audit events of the replicas that run in this process."""
    caplog.set_level(logging.INFO, audit_log.log.name)
    audit_log.log.addHandler(events := AuditEvents())
    yield events
    audit_log.log.removeHandler(events)
