"""The fence with every supported way to connect to a database."""

import asyncio
import contextlib
import re
import threading
from concurrent.futures import ThreadPoolExecutor, wait
from functools import partial
from typing import Any

import pytest

from quorate import Fenceable, Fenced, ForeignToken, create_fence, fence
from quorate.errors import UsageError
from quorate.sql.connection import adapt, resolve
from quorate.testing import shard_run, singleton_run
from support.client.helpers import Held
from support.servers.drivers import ASYNCHRONOUS, DRIVERS
from support.servers.marks import database_cases, driver_cases
from support.servers.server import Database
from support.waiting import HANG_S

WORKERS = 4


async def prepare(connection: Any) -> None:
    await resolve(create_fence(connection))
    await adapt(connection).execute("CREATE TABLE ledger (token INT)")


async def post(lock: Held, connection: Any) -> None:
    await resolve(fence(connection, lock))
    await adapt(connection).execute("INSERT INTO ledger VALUES (?)", lock.token)


async def posted(connection: Any) -> list[int]:
    return sorted(token for (token,) in await adapt(connection).fetch("SELECT token FROM ledger"))


@pytest.mark.parametrize("name", driver_cases(DRIVERS))
def test_a_former_holder_is_rejected_and_writes_nothing(
    name: str, request: pytest.FixtureRequest
) -> None:
    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    for token in (5, 7, 7):
        run(partial(post, Held(token)))
    with pytest.raises(Fenced, match=r"\b5\b.*raise-tokens 7"):
        run(partial(post, Held(5)))
    with pytest.raises(UsageError, match=r"fence\(\)"):
        run(partial(post, Held(7)), begin=False)
    assert run(posted) == [5, 7, 7]


@pytest.mark.parametrize("name", driver_cases(DRIVERS))
def test_the_shards_of_a_former_number_are_rejected(
    name: str, request: pytest.FixtureRequest
) -> None:
    """The shard `silent` was frozen before its first write, so the table has no row for it."""

    async def write(lock: Fenceable, connection: Any) -> None:
        await resolve(fence(connection, lock))

    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    singleton = singleton_run("indexer")
    first, second, silent = (shard_run("indexer", shard=shard, shards=3) for shard in range(3))
    new = shard_run("indexer", shard=1, shards=2)
    for lock in singleton, second, first, second, new, new:
        run(partial(write, lock))
    for lock in singleton, first, silent, silent:
        with pytest.raises(Fenced):
            run(partial(write, lock))


@pytest.mark.parametrize("name", driver_cases(["psycopg", "pymysql"]))
def test_shards_do_not_wait_for_each_other_but_a_new_number_waits_for_them(
    name: str, request: pytest.FixtureRequest
) -> None:
    """Two transactions of the old number are open at once, and then one of the new begins."""
    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    old = [shard_run("indexer", shard=shard, shards=2) for shard in range(2)]
    new = shard_run("indexer", shard=0, shards=3)
    are_open, may_commit = threading.Barrier(3), threading.Event()

    async def write(lock: Fenceable, connection: Any, *, stays: bool = False) -> list[int]:
        fence(connection, lock)
        if stays:
            await adapt(connection).execute("INSERT INTO ledger VALUES (1)")
            are_open.wait(HANG_S)
            may_commit.wait(HANG_S)
        return await posted(connection)

    run(partial(write, old[0]))
    with ThreadPoolExecutor(3) as pool:
        writers = [pool.submit(run, partial(write, lock, stays=True)) for lock in old]
        are_open.wait(HANG_S)
        reader = pool.submit(run, partial(write, new))
        wait([reader], timeout=0.3)
        may_commit.set()
        assert reader.result() == [1, 1]
        assert all(writer.result() for writer in writers)


@pytest.mark.parametrize("name", driver_cases(DRIVERS))
def test_another_store_is_rejected_until_the_fence_is_moved(
    name: str, request: pytest.FixtureRequest
) -> None:
    async def commit_despite_error(lock: Held, connection: Any) -> str:
        with pytest.raises(ForeignToken) as caught:
            await post(lock, connection)
        return str(re.findall("`(UPDATE .*)`", str(caught.value))[0])

    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    run(partial(post, Held(4)))  # a row without a lineage, as earlier versions wrote it
    run(partial(post, Held(5, lineage=2)))
    run(partial(commit_despite_error, Held(99, lineage=1)))
    move = run(partial(commit_despite_error, Held(99, lineage=3)))
    run(partial(post, Held(6, lineage=2)))
    run(partial(post, Held(2, "another lock", lineage=0)))
    run(lambda connection: adapt(connection).execute(move))
    run(partial(post, Held(7, lineage=3)))
    run(partial(post, Held(2, "another lock", lineage=0)))
    run(partial(commit_despite_error, Held(8, lineage=2)))
    assert run(posted) == [2, 2, 4, 5, 6, 7]


@pytest.mark.parametrize("name", driver_cases(ASYNCHRONOUS))
def test_a_task_that_forgets_await_commits_nothing(
    name: str, request: pytest.FixtureRequest, caplog: pytest.LogCaptureFixture
) -> None:
    async def forgetful(connection: Any) -> None:
        fence(connection, Held(5))
        await adapt(connection).execute("INSERT INTO ledger VALUES (5)")

    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    with pytest.raises(asyncio.CancelledError):
        run(forgetful)
    assert "`await`" in caplog.text
    assert run(posted) == []


@pytest.mark.parametrize("name", driver_cases(["psycopg", "pymysql", "pymysql-mysql"]))
def test_different_locks_never_wait_for_each_other(
    name: str, request: pytest.FixtureRequest
) -> None:
    """All transactions are past their fence at the same time, with new rows and with old ones.

    In some turns the tokens have no lineage, and in some they are those of readers."""
    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    together = threading.Barrier(WORKERS, timeout=HANG_S)

    async def work(lock: Held, connection: Any) -> None:
        together.wait()
        await post(lock, connection)
        together.wait()

    with ThreadPoolExecutor(WORKERS) as pool:
        for turn in range(10):  # half of the locks were also used in the turn before
            names = [f"order/{2 * turn + worker:02}" for worker in range(WORKERS)]
            locks = [Held(5, name, 1 if turn % 3 else None, turn % 4 == 3) for name in names]
            list(pool.map(run, [partial(work, lock) for lock in locks]))
    assert len(run(posted)) == 10 * WORKERS


@pytest.mark.parametrize("name", driver_cases(["sqlite3", "psycopg", "pymysql", "pymysql-mysql"]))
def test_workers_that_start_together_need_no_retry(
    name: str, request: pytest.FixtureRequest
) -> None:
    """They all create the table, and then all make the first use of the same lock."""
    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    together = threading.Barrier(WORKERS, timeout=HANG_S)

    async def create(connection: Any) -> None:
        together.wait()
        create_fence(connection)

    async def work(lock: Held, connection: Any) -> None:
        together.wait()
        await post(lock, connection)

    with ThreadPoolExecutor(WORKERS) as pool:
        list(pool.map(run, [create] * WORKERS))
        run(prepare)
        for turn in range(5):
            list(pool.map(run, [partial(work, Held(5, f"order/{turn}", 1))] * WORKERS))
    assert len(run(posted)) == 5 * WORKERS


@pytest.mark.parametrize("shared", [False, True])
@pytest.mark.parametrize("kind", database_cases(["mariadb", "mysql"]))
def test_an_old_snapshot_does_not_hide_a_later_holder(
    kind: str, shared: bool, request: pytest.FixtureRequest
) -> None:
    database: Database = request.getfixturevalue(kind)
    with database.connect() as former, database.connect() as later:
        create_fence(former)
        fence(former, Held(5))
        former.commit()
        former.cursor().execute("SELECT * FROM quorate_fence")
        fence(later, Held(7, shared=shared))
        later.commit()
        with pytest.raises(Fenced):
            fence(former, Held(5))


@pytest.mark.parametrize("name", driver_cases(DRIVERS))
def test_readers_and_writers_reject_each_others_predecessors(
    name: str, request: pytest.FixtureRequest
) -> None:
    """The writer 5 was frozen before its first transaction, so only the readers can keep it out.

    The second 8 is a reader inside the writer 8."""
    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    reader, writer = (partial(Held, lineage=1, shared=shared) for shared in (True, False))
    for lock in reader(7), reader(4), writer(5), writer(8), reader(7), reader(8), writer(8):
        with contextlib.suppress(Fenced):
            run(partial(post, lock))
    with pytest.raises(ForeignToken):
        run(partial(post, reader(9, lineage=2)))
    with pytest.raises(UsageError, match=r"fence\(\)"):
        run(partial(post, reader(9)), begin=False)
    assert run(posted) == [4, 7, 8, 8, 8]


@pytest.mark.parametrize("name", driver_cases(["psycopg", "pymysql", "pymysql-mysql"]))
def test_readers_do_not_wait_for_each_other(name: str, request: pytest.FixtureRequest) -> None:
    """After a writer, the first transactions of four readers are past the fence at the same time.

    Two of them have the same token, as nested readers do."""
    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(prepare)
    run(partial(post, Held(1, lineage=1)))
    together = threading.Barrier(WORKERS, timeout=HANG_S)

    async def work(token: int, connection: Any) -> None:
        await post(Held(token, lineage=1, shared=True), connection)
        together.wait()

    with ThreadPoolExecutor(WORKERS) as pool:
        list(pool.map(run, [partial(work, token) for token in (2, 3, 3, 4)]))
    assert run(posted) == [1, 2, 3, 3, 4]


@pytest.mark.parametrize("name", driver_cases(DRIVERS))
def test_a_missing_table_is_reported_with_its_remedy(
    name: str, request: pytest.FixtureRequest
) -> None:
    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    with pytest.raises(UsageError, match=r"quorate_fence.*create_fence\(\)"):
        run(partial(post, Held(5)))
    run(prepare)
    run(partial(post, Held(5)))
    assert run(posted) == [5]
