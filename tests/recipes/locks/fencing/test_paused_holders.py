"""A real holder is paused until it has lost its lock. Only the fence prevents a doubled row."""

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from typing import Any

import pytest

from quorate import Client, LocalCluster, create_fence
from quorate.sql import former_holders
from quorate.sql.connection import adapt, resolve
from support.recipes.locks.fencing import paused_holder
from support.recipes.locks.fencing.paused_holder import REFUSED, Pause, post
from support.servers.drivers import DRIVERS
from support.servers.marks import driver_cases

pytestmark = pytest.mark.external

SHORT_FORM = {
    ("asyncpg", Pause.BETWEEN_TRANSACTIONS),
    ("pymysql", Pause.IN_TRANSACTION),
}
SAFE_WITHOUT_FENCE = ("django-sqlite3", Pause.IN_TRANSACTION)
"""Django begins a transaction before a read, and SQLite then lets no other writer commit."""
MATRIX = [
    pytest.param(name, pause, marks=() if (name, pause) in SHORT_FORM else pytest.mark.nightly)
    for name in DRIVERS
    for pause in Pause
    if (name, pause) != SAFE_WITHOUT_FENCE
]


@pytest.fixture(scope="module")
def endpoint(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with LocalCluster(tmp_path_factory.mktemp("fence") / "cluster", 1, 0) as cluster:
        yield cluster.endpoints[0]


async def prepare(connection: Any) -> None:
    await resolve(create_fence(connection))
    await adapt(connection).execute("CREATE TABLE ledger (number INT)")
    await adapt(connection).execute("INSERT INTO ledger VALUES (1)")


async def numbers(connection: Any) -> list[int]:
    return sorted(number for (number,) in await adapt(connection).fetch("SELECT * FROM ledger"))


@pytest.mark.parametrize("fenced", [True, False], ids=["fenced", "control"])
@pytest.mark.parametrize(("name", "pause"), MATRIX)
def test_a_paused_holder_doubles_a_row_unless_it_is_fenced(
    name: str, pause: Pause, fenced: bool, endpoint: str, request: pytest.FixtureRequest
) -> None:
    driver = DRIVERS[name]
    url = driver.new_database(request)
    driver.run(url, prepare)
    lock_name = request.node.callspec.id
    arguments = [endpoint, lock_name, name, url, pause, str(fenced)]
    command = [sys.executable, "-m", paused_holder.__name__, *arguments]
    tests = request.config.rootpath / "tests"

    with ThreadPoolExecutor() as pool, subprocess.Popen(command, cwd=tests) as former:
        try:
            assert os.WIFSTOPPED(os.waitpid(former.pid, os.WUNTRACED)[1])
            with Client([endpoint]) as client, client.lock(lock_name, ttl=60) as lock:
                successor = pool.submit(post, driver, url, lock if fenced else None, pause)
                if fenced and pause is Pause.IN_TRANSACTION:
                    assert not wait([successor], timeout=0.3).done  # it waits at the fence
                else:
                    successor.result(timeout=60)
                former.send_signal(signal.SIGCONT)
                successor.result(timeout=60)
            outcome = former.wait(timeout=60), driver.run(url, numbers)
        finally:
            former.kill()

    if not fenced:
        assert outcome == (0, [1, 2, 2])
    elif pause is Pause.IN_TRANSACTION:
        assert outcome == (0, [1, 2, 3])
    else:
        assert outcome == (REFUSED, [1, 2])


@pytest.mark.parametrize("name", driver_cases(["psycopg", "pymysql", "pymysql-mysql"]))
def test_the_successor_of_a_holder_that_stays_paused_ends_its_transaction(
    name: str, endpoint: str, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The former holder has read the number 1. When it resumes, it cannot add a second 2."""
    monkeypatch.setattr(former_holders, "GRACE_S", 1)
    driver, pause = DRIVERS[name], Pause.IN_TRANSACTION
    driver.run(url := driver.new_database(request), prepare)
    arguments = [endpoint, name, name, url, pause, "True"]
    command = [sys.executable, "-m", paused_holder.__name__, *arguments]
    tests = request.config.rootpath / "tests"
    with subprocess.Popen(command, cwd=tests, stderr=subprocess.DEVNULL) as former:
        try:
            assert os.WIFSTOPPED(os.waitpid(former.pid, os.WUNTRACED)[1])
            with Client([endpoint]) as client, client.lock(name, ttl=60) as lock:
                post(driver, url, lock, pause)
            former.send_signal(signal.SIGCONT)
            assert (former.wait(timeout=60), driver.run(url, numbers)) == (1, [1, 2])
        finally:
            former.kill()
