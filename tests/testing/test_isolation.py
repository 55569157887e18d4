"""Temporary stores, and the ways in which pytest and unittest give one to each test."""

import asyncio
import os
import queue
import socket
import sqlite3
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from unittest import mock

import pytest

import quorate
from quorate.testing import isolation, temporary_store
from support.simulator import World, run_seed, start_service
from support.waiting import HANG_S, eventually


@pytest.fixture
def production() -> Iterator[str]:
    """An address to which nothing may connect."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        yield f"127.0.0.1:{listener.getsockname()[1]}"
        listener.setblocking(False)
        with pytest.raises(BlockingIOError):
            listener.accept()


def test_each_store_is_new_whatever_the_previous_test_did(production: str) -> None:
    client = quorate.Client(production, timeout=HANG_S)
    lock = client.lock("export")
    for _ in range(2):
        with temporary_store() as folder:
            assert client.put("a", "x" * 1000) == 1
            assert lock.acquire(blocking=False)
            client.set_limits(quota_bytes=100)
            client.close()
    assert folder not in os.environ.values()


def test_an_asyncio_client_moves_and_is_reopened(production: str) -> None:
    client = quorate.AsyncClient(production, timeout=HANG_S)

    async def put_and_close() -> int:
        revision = await client.put("a", "1")
        await client.close()
        return revision

    for _ in range(2):
        with temporary_store():
            assert asyncio.run(put_and_close()) == 1


def test_a_client_returns_to_its_own_store() -> None:
    with temporary_store() as outer:
        client = quorate.Client(timeout=HANG_S)
        client.put("a", "outer")
        with temporary_store():
            assert client.get("a") is None
        assert client.get("a") is not None
        assert outer in repr(client)


def test_a_mirror_shows_only_the_current_store_and_each_write_at_once(production: str) -> None:
    client = quorate.Client(production, timeout=HANG_S)
    with temporary_store():
        client.put("limits/old", "1")
        mirror = client.mirror("limits/", dict[str, int])
    with temporary_store():
        assert mirror.value == {}
        for number in range(200):
            client.put("limits/new", str(number))
            assert mirror.value == {"new": number}
    mirror.close()


def test_an_asyncio_mirror_follows_on_a_loop_that_outlives_the_test(production: str) -> None:
    client = quorate.AsyncClient(production, timeout=HANG_S)
    with asyncio.Runner() as runner, temporary_store():
        runner.run(client.put("limits/old", "1"))
        mirror = runner.run(client.mirror("limits/", dict[str, int]))
        with temporary_store():
            runner.run(client.put("limits/new", "2"))
            runner.run(eventually(lambda: mirror.value == {"new": 2}))
            mirror.close()


def test_jobs_stop_with_their_test_and_start_again_in_the_next(production: str) -> None:
    client = quorate.Client(production, timeout=HANG_S)
    started = queue.Queue[int]()
    stopped = threading.Event()

    @client.singleton("mailer")
    def mailer(run: quorate.SingletonRun) -> None:
        started.put(client.update("starts", lambda n: n + 1, default=0))
        while run.sleep(HANG_S):
            pass
        stopped.set()

    for _ in range(2):
        stopped.clear()
        with temporary_store():
            client.start()
            assert started.get(timeout=HANG_S) == 1
        assert stopped.is_set()


def test_a_database_that_outlives_a_test_accepts_the_next_tests_locks() -> None:
    with closing(sqlite3.connect(":memory:")) as database:
        quorate.create_fence(database)
        tokens = []
        for _ in range(2):
            with temporary_store(), quorate.Client(timeout=HANG_S).lock("a") as lock, database:
                quorate.fence(database, lock)
                tokens.append(lock.token)
    assert tokens[0] < tokens[1]


def test_a_simulation_inside_a_temporary_store_uses_its_own_cluster() -> None:
    async def scenario(world: World) -> int:
        left_open.append(quorate.AsyncClient(start_service(world)))
        return await left_open[0].put("a", "1")

    left_open: list[quorate.AsyncClient] = []
    with temporary_store():
        assert run_seed(scenario, 0).result == 1
        assert quorate.Client(timeout=HANG_S).count() == 0


def test_the_simulator_names_the_fixture_when_it_rejects_a_blocking_client() -> None:
    async def scenario(world: World) -> None:
        quorate.Client(start_service(world)).get("a")

    error = run_seed(scenario, 0).error
    assert isinstance(error, quorate.UsageError)
    assert "quorate_store" in str(error)


@pytest.mark.parametrize("kind", [quorate.Client, quorate.AsyncClient])
def test_a_client_is_usable_after_its_lifespan(
    kind: type[quorate.Client | quorate.AsyncClient], quorate_store: str
) -> None:
    client = kind(timeout=HANG_S)

    async def put_after_lifespan() -> int:
        async with client.lifespan():
            pass
        if isinstance(client, quorate.Client):
            return client.put("a", "1")
        revision = await client.put("a", "1")
        await client.close()
        return revision

    assert asyncio.run(put_after_lifespan()) == 1


def test_a_loop_that_stops_by_itself_is_not_waited_for() -> None:
    loop = mock.Mock(**{"is_closed.return_value": False, "is_running.side_effect": [True, False]})
    with mock.patch.object(isolation, "core_of", return_value=mock.Mock(loop=loop)):
        isolation._disconnect(mock.Mock())
    loop.call_soon_threadsafe.assert_called_once()


@pytest.fixture
def _quorate_processes() -> mock.Mock:
    """Replaces the processes behind `quorate_cluster`."""
    return mock.Mock(endpoints=["127.0.0.1:1"])


def test_a_cluster_replaces_a_temporary_store_that_no_fixture_created(
    request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setenv("QUORATE_TEST_STORE", str(tmp_path))  # as `isolate_unittests` does
    cluster = request.getfixturevalue("quorate_cluster")
    with quorate.Client(cluster.endpoints) as client:
        assert cluster.endpoints[0] in repr(client)


APP = """
import quorate
from quorate.testing import isolation

client = quorate.Client("{production}", timeout=60)
limits = client.mirror("limits/", dict[str, int])

def visit():
    return client.update("limits/visits", lambda n: n + 1, default=0)
"""
PYTEST_TESTS = """
import subprocess, sys
import app, pytest

@pytest.mark.parametrize("number", [1, 2])
def test_visit(number):
    assert app.limits.value == {}
    assert app.visit() == 1
    subprocess.run([sys.executable, "-c", "import app; app.visit()"], check=True)
    assert app.limits.value == {"visits": 2}
    app.client.close()

def test_on_a_cluster(quorate_cluster):
    assert app.visit() == 1
    assert quorate_cluster.endpoints[0] in repr(app.client)
"""
UNITTEST_TESTS = """
import unittest
from quorate.testing import isolate_unittests

isolate_unittests()
import app

class Visits(unittest.TestCase):
    def setUp(self):
        app.visit()

    def test_one(self):
        self.assertEqual(app.visit(), 2)

    test_two = test_one
"""


@pytest.mark.parametrize(
    ("tests", "command"),
    [(PYTEST_TESTS, "pytest -o usefixtures=quorate_store"), (UNITTEST_TESTS, "unittest")],
    ids=["pytest", "unittest"],
)
def test_not_even_an_import_reaches_production(
    tests: str, command: str, production: str, tmp_path: Path
) -> None:
    (tmp_path / "app.py").write_text(APP.format(production=production))
    (tmp_path / "test_app.py").write_text(tests)
    ran = subprocess.run(
        [sys.executable, "-m", *command.split()],
        cwd=tmp_path, capture_output=True, text=True, timeout=HANG_S,
    )  # fmt: skip
    assert ran.returncode == 0, ran.stdout + ran.stderr
    assert "test_app.py ..." in ran.stdout or "Ran 2 tests" in ran.stderr
