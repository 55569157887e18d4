"""The conformance suite, without faults. tests/system/conformance has them, on Linux."""

import contextlib
import os
import secrets
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorate import LocalCluster
from quorate.admin.setup import supervisor
from support.programs import QUORATE, TIMEOUT, output_of
from support.system.conformance.backends import DIFFERENCES, Backend
from support.system.conformance.suite import run_suite
from support.waiting import HANG_S

pytestmark = pytest.mark.nightly
POSTGRES_VARIABLE = "QUORATE_TEST_POSTGRES_URL"


@pytest.fixture(autouse=True)
def _time_for_an_election(monkeypatch: pytest.MonkeyPatch) -> None:
    """As in tests/conftest.py, which needs Unix and is therefore left out."""
    monkeypatch.setattr(supervisor, "LEADER_TIMEOUT_S", HANG_S)


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[str]:
    directory = tmp_path / "größe ünd space"
    yield str(directory)
    shutil.rmtree(directory, ignore_errors=True)


@pytest.fixture
def paxos(tmp_path: Path) -> Iterator[str]:
    with LocalCluster(tmp_path / "cluster", port=0, secure=True) as cluster:
        yield cluster.connection_string


@pytest.fixture
def pbft(tmp_path: Path) -> Iterator[str]:
    with LocalCluster(tmp_path / "cluster", port=0, protocol="pbft") as cluster:
        yield cluster.connection_string


@pytest.fixture
def database() -> Iterator[str]:
    """A new store. The tests can start a server only on Linux, and are given one elsewhere."""
    with contextlib.ExitStack() as stack:
        if not (url := os.environ.get(POSTGRES_VARIABLE)):
            from support.servers.postgres import Postgres, role_url

            url = role_url(stack.enter_context(Postgres()).create_role_database())
        yield f"{url}?store=s{secrets.token_hex(4)}&failover_grace={HANG_S}"


@pytest.mark.parametrize("name", ["folder", "postgres", "paxos", "pbft"])
def test_the_recipes_keep_their_promises(
    name: str, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    where = request.getfixturevalue("database" if name == "postgres" else name)
    run_suite(Backend(where, DIFFERENCES[name], find_leader=lambda: 0), None, tmp_path)


def test_a_store_in_postgresql_is_examined_and_moved_to_a_folder(
    database: str, folder: str, tmp_path: Path
) -> None:
    output_of(tmp_path, *QUORATE, "put", "colour", "green", "--endpoints", database, *TIMEOUT)
    output_of(tmp_path, *QUORATE, "doctor", "--endpoints", database)
    output_of(tmp_path, *QUORATE, "backup", "store.backup", "--endpoints", database, *TIMEOUT)
    output_of(tmp_path, *QUORATE, "restore", "store.backup", folder)
    assert "green" in output_of(
        tmp_path, *QUORATE, "get", "colour", "--endpoints", folder, *TIMEOUT
    )
