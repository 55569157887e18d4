"""Plain mistakes that would otherwise go unnoticed: each one works, or is reported."""

import asyncio
import contextlib
import dataclasses
import functools
import gc
import warnings
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

import quorate
import quorate.sql
from quorate import AsyncClient, Client, InvalidType, InvalidValue, Key, LockLost, UsageError
from quorate.recipes.jobs.running.invocation import JobInvocation
from quorate.testing import temporary_store
from support.simulator import World, simulate, start_service
from support.waiting import wait_until


@pytest.fixture
def client() -> Iterator[Client]:
    with temporary_store(), Client(timeout=120) as client:
        yield client


@dataclasses.dataclass
class Order:
    paid: int = 0

    def is_paid(self) -> bool:
        return self.paid > 0


def hidden(function: Callable[..., Any]) -> Callable[..., Any]:
    """Decorate a function as a logger would, so that its kind shows only in its result."""
    return functools.wraps(function)(lambda *args: function(*args))


def generator(*_: object) -> Iterator[None]:
    yield


async def coroutine(*_: object) -> str:
    return "done"


async def async_generator(*_: object) -> Any:
    yield


DEFERRED = [generator, coroutine, async_generator, contextlib.contextmanager(generator)]


def test_a_body_that_would_run_later_is_rejected(client: Client) -> None:
    """The lock is released, and the transaction commits, as soon as the call has returned."""
    for decorate in client.lock("ledger"), client.atomic:
        for function in DEFERRED:
            with pytest.raises(InvalidType, match=function.__name__):
                decorate(hidden(function))()
        with pytest.raises(InvalidType):
            decorate(generator)

        # Both of these have done their work when they return.
        runs_it = functools.wraps(coroutine)(lambda *_: asyncio.run(coroutine()))
        assert decorate(runs_it)() == "done"
        assert list(decorate(lambda *_: (n for n in [1, 2]))()) == [1, 2]


@pytest.mark.parametrize("is_async", [False, True])
def test_an_atomic_function_may_return_a_stream_that_does_not_use_its_transaction(
    client: Client, is_async: bool
) -> None:
    """A stream that has the transaction would do its part of the work after the commit."""

    def lines(rows: Any) -> Iterator[str]:
        yield from rows

    async def async_lines(rows: Any) -> Any:
        yield rows

    def export(t: Any, key: str, stream: Callable[..., Any], rows: Any) -> Any:
        t.put(key, "exported")
        return stream(rows or t)

    async def export_async(t: Any, *args: Any) -> Any:
        return export(t, *args)

    async def call_async(*args: Any) -> Any:
        async with AsyncClient(timeout=120) as other:
            return await other.atomic(export_async)(*args)

    def call(*args: Any) -> Any:
        return asyncio.run(call_async(*args)) if is_async else client.atomic(export)(*args)

    assert list(call("blocking", lines, ["a", "b"])) == ["a", "b"]
    call("async", async_lines, ["a"])
    for stream in lines, async_lines:
        with pytest.raises(InvalidType, match="lines is a generator"):
            call("half done", stream, None)
    assert [item.key for item in client.range()] == [b"async", b"blocking"]


def test_an_atomic_function_may_return_a_helpers_block_but_no_coroutine(client: Client) -> None:
    """A block is a stream like any other. A coroutine is work whose `await` was forgotten."""

    @contextlib.contextmanager
    def opened(source: Any) -> Iterator[Any]:
        yield source

    with client.atomic(lambda _: opened("file"))() as file:
        assert file == "file"
    with pytest.raises(InvalidType, match="opened is a context manager"):
        client.atomic(lambda t: opened(t))()
    with pytest.raises(InvalidType, match="coroutine is an `async def`"):
        client.atomic(lambda _: coroutine())()


def test_a_job_whose_body_never_runs_fails() -> None:
    """Otherwise each run, or each message of an outbox, would be recorded as done."""

    async def error_of(function: Callable[..., Any]) -> BaseException | None:
        await (call := JobInvocation(hidden(function))).ended
        return call.failure and call.failure.error

    assert isinstance(asyncio.run(error_of(generator)), InvalidType)
    assert isinstance(asyncio.run(error_of(async_generator)), InvalidType)
    assert asyncio.run(error_of(coroutine)) is None
    assert asyncio.run(error_of(lambda: (n for n in [1, 2]))) is None  # only its result is lazy


def test_a_generator_is_rejected_where_a_function_is_expected(client: Client) -> None:
    """None of these callers iterates over the result, so the body would never run."""
    machine = type("Machine", (), {"apply": generator, "snapshot": bytes, "restore": print})
    for mistake in (
        lambda: client.every(60, on_failure=generator)(lambda: None),
        lambda: client.update("number", generator, 0),
        lambda: client.state_machine("machine", machine()),
        lambda: quorate.schema_changes(migrations=[generator])(type("Shop", (), {})),
        lambda: quorate.sql.Outbox("mail").relay(client, "sqlite:///mail.db")(generator),
    ):
        with pytest.raises(InvalidType, match="generator"):
            mistake()


def test_a_block_without_with_warns(client: Client, tmp_path: Path) -> None:
    """Each of these calls does nothing by itself, although the program goes on as if it had."""
    lock, other = client.lock("report"), AsyncClient()

    def fenced_statement() -> None:
        with lock:
            lock.fenced()

    for name, mistake in [
        ("fence_file", lambda: quorate.fence_file(tmp_path / "report", lock)),
        ("join_group", lambda: client.join_group("web", "me")),
        ("join_group", lambda: other.join_group("web", "me")),
        ("lifespan", client.lifespan),
        ("lifespan", other.lifespan),
        ("temporary_store", temporary_store),
        ("fenced", fenced_statement),
    ]:
        with pytest.warns(RuntimeWarning, match=f"`{name}` was called.*`with`.*where you need it"):
            mistake()

    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", RuntimeWarning)
        with lock, quorate.fence_file(tmp_path / "report", lock), client.join_group("web", "me"):
            pass
        with lock:
            assert quorate.fence_file(tmp_path / "report", lock)(lambda: 1)() == 1
        locks = []
        locks.extend(map(client.lock, ["first", "second"]))
        while locks:
            with locks.pop() as held, held.fenced():
                pass
        gc.collect(0)
    assert not [warning for warning in caught if warning.category is RuntimeWarning]


def test_an_unused_lock_gives_no_warning(client):
    """A function creates its lock at the top, and returns early because it has nothing to do."""

    def send(lock_of, invoices):
        lock = lock_of("invoices")
        if not invoices:
            return 0
        with lock:
            return len(invoices)

    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", RuntimeWarning)
        for lock_of in client.lock, AsyncClient().lock, lambda name: client.semaphore(name, 2):
            assert send(lock_of, []) == 0
    assert not [warning for warning in caught if warning.category is RuntimeWarning]


@pytest.mark.parametrize("acquires_in_thread", [False, True])
def test_a_refused_task_does_not_hold_a_shared_blocking_lock(
    client: Client, acquires_in_thread: bool
) -> None:
    """Two tasks share threads. The first takes the lock, and the second is refused."""
    lock = client.lock("stock")

    async def tokens() -> set[int]:
        if acquires_in_thread:
            await asyncio.to_thread(lock.acquire, blocking=False)
        else:
            with contextlib.suppress(UsageError):
                lock.acquire(blocking=False)
        return {lock.token, await asyncio.to_thread(lambda: lock.token)}

    async def main() -> None:
        assert 0 not in await asyncio.create_task(tokens())
        assert await asyncio.create_task(tokens()) == {0}
        with pytest.raises(LockLost, match="each task"):
            lock.check()

    asyncio.run(main())


def test_a_refusal_takes_nothing_from_the_holder(client: Client) -> None:
    """The task in the block, and the threads that work for it, still hold the lock."""
    lock = client.lock("stock")

    async def main() -> None:
        with lock:
            assert not await asyncio.to_thread(lock.acquire, blocking=False)
            lock.check()

    asyncio.run(main())


def test_the_helpers_of_a_refused_task_do_not_hold_an_async_lock(client: Client) -> None:
    """A fence often runs in `to_thread`, where no task is calling."""

    async def main() -> None:
        async with AsyncClient(timeout=120) as other:
            lock = other.lock("stock")

            async def rival() -> int:
                assert not await lock.acquire(blocking=False)
                return await asyncio.to_thread(lambda: lock.token)

            async with lock:
                assert await asyncio.create_task(rival()) == 0
                assert await asyncio.to_thread(lambda: lock.token) == lock.token > 0

    asyncio.run(main())


async def by_get(client: AsyncClient) -> int:
    item = await client.get("account/a")
    return 0 if item is None else int(item.value)


async def by_range(client: AsyncClient) -> int:
    return sum(int(item.value) for item in await client.range(prefix="account/"))


async def by_txn(client: AsyncClient) -> int:
    (found,) = (await client.txn(then=[Key("account/a").get()])).results
    return sum(int(item.value) for item in found.items)


async def by_count(client: AsyncClient) -> int:
    return 50 * await client.count(prefix="account/")


@simulate(seeds=1)
async def test_a_read_through_the_client_loses_no_update(world: World) -> None:
    """A rival deposits 50 between the read and the write of a deposit of 1, which must rerun."""
    start_service(world)
    async with AsyncClient() as client, AsyncClient() as rival:

        @client.atomic
        async def deposit(t: Any, read: Any, rival_writes: list[str]) -> None:
            attempts.append(balance := await read(client))
            if rival_writes:
                await rival.put(rival_writes.pop(), "50")
            t.put("account/a", balance + 1)

        for read in by_get, by_range, by_txn, by_count:
            beside = [0, 50] if read in (by_range, by_count) else [0]  # only these cover account/b
            for key, balances in ("account/a", [0, 50]), ("account/b", beside):
                attempts: list[int] = []
                await client.delete_range(prefix="account/")
                await deposit(read, [key])
                assert attempts == balances, read

        @client.atomic
        async def bypass(t: Any) -> None:
            await client.put("account/a", str(await t.get("account/a", 0) + 1))

        with pytest.raises(UsageError, match="`t`"):
            await bypass()


def test_a_wait_for_a_method_or_a_class_is_rejected(client: Client) -> None:
    """A bound method and an instance are always true, so an unpaid order would count as paid."""
    with client.replicated("order", Order) as order:
        for condition in lambda state: state.is_paid, Order, coroutine:
            with pytest.raises(InvalidType):
                order.wait_until(condition, wait=0)
        assert order.wait_until(lambda state: not state.is_paid(), wait=0)


def test_polling_without_a_wait_delivers_the_state(client: Client) -> None:
    """The first state takes a round trip, which is longer than any one of these waits."""
    with client.replicated("order", Order) as order, order.changes() as changes:
        assert wait_until(lambda: changes.poll(0)).state == Order()


def test_a_mirror_of_a_class_needs_a_separator(client: Client) -> None:
    """With the prefix "order", the key order/paid would be ignored as the field "/paid"."""
    client.put("order/paid", "5")
    with pytest.raises(InvalidValue, match="'order/'"):
        client.mirror("order", Order)
    for prefix, cls, value in ("order/", Order, Order(5)), ("order", dict[str, int], {"/paid": 5}):
        with contextlib.closing(client.mirror(prefix, cls)) as mirror:
            assert mirror.value == value


def test_true_is_not_a_duration(client: Client) -> None:
    """`wait=True` is meant as "without a limit", and would be one second."""
    with pytest.raises(InvalidType, match="None"):
        client.lock("report", wait=True)
    with client.lock("report", wait=False):
        pass


def test_a_cron_step_beyond_its_field_is_rejected(client: Client) -> None:
    """Every 90 minutes would become every 60, but every 60 minutes means what it says."""
    for expression in "*/90 * * * *", "0 */36 * * *", "0 0 */45 * *", "0 0 1 1-12/18 *":
        with pytest.raises(InvalidValue, match="every"):
            client.cron(expression)
    for expression in "*/60 * * * *", "0 */24 * * *", "@daily":
        client.cron(expression, name=expression)(lambda: None)


def test_a_quota_of_zero_is_rejected(client: Client) -> None:
    """It is meant as "no limit", and would reject every put."""
    for mistake in lambda: client.set_limits(quota_bytes=0), lambda: client.users.set_quota("a", 0):
        with pytest.raises(InvalidValue, match="got 0"):
            mistake()
    client.set_limits(history_changes=0)
    client.put("colour", "green")


@dataclasses.dataclass
class FullRoom:
    @quorate.command
    def book(self) -> bool:
        return False


def test_a_result_that_may_be_a_failure_is_not_true(client: Client, tmp_path: Path) -> None:
    """Each `if` would take the branch for success."""
    with client.replicated("room", FullRoom, offline_directory=tmp_path / "laptop") as room:
        call = room.wait_committed(room.call_tentative(FullRoom.book).number)
    assert call.result() is False
    for result in call, *quorate.sql.Outcome:
        with pytest.raises(InvalidType, match="neither true nor false"):
            bool(result)
    assert [outcome == "committed" for outcome in quorate.sql.Outcome] == [True, False, False]


def test_a_directory_does_not_land_in_the_working_directory_by_mistake(
    client: Client, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A program that starts elsewhere would not find the pending calls or the prepared files."""
    monkeypatch.chdir(tmp_path)
    for path, advice in ("", "empty"), ("~/calls", "expanduser"), (Path("~"), "expanduser"):
        with pytest.raises(InvalidValue, match=advice):
            client.replicated("order", Order, offline_directory=path)
        with pytest.raises(InvalidValue, match=advice):
            quorate.sql.FileDirectory(path)
    for path in ".", "~calls", tmp_path / "~":
        assert quorate.sql.FileDirectory(path).path == tmp_path / path
