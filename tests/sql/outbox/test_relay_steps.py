"""The rules of one relay, in virtual time and without a store."""

import asyncio
import contextlib
import queue
import sqlite3
import threading
import time
import uuid
from collections.abc import AsyncIterator, Callable, Iterator
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate import Fenced, HealthReason, UsageError, fence
from quorate.recipes.jobs.hooks import Hooks
from quorate.sql import OutboxMessage, create_outbox
from quorate.sql.outbox import backlog, worker_pool
from quorate.sql.outbox import relay as relay_module
from quorate.sql.outbox.isolation import CRASHES_MAX
from quorate.sql.outbox.relay import CRASHED, RECONNECT_S, STOP_CHECK_S, Relay, RelaySpec
from quorate.sql.outbox.relay_connection import RelayConnection
from quorate.sql.outbox.table import NEVER, Reservation
from quorate.sql.outbox.worker_pool import BATCH_MAX
from quorate.sql.status import OutboxStatus, StatusPublisher
from quorate.store.health.registry import STALL_S, HealthRegistry
from support.sql.outbox.shop import OUTBOX, in_virtual_time
from support.system.mistakes.table import Immediate
from support.waiting import HANG_S

PAST = datetime(1999, 1, 1, tzinfo=UTC)
FOREVER_S = 10_000


class Site:
    """An outbox in memory, and its relay.

    The payload of a message is the seconds that its delivery takes. A negative one then fails.

    Attributes:
        calls: The ids of the messages that were passed to the handler.
        statements: What the relay has sent to the database.
        published: The statuses that the relay has published.
    """

    def __init__(self) -> None:
        self._uri = f"file:{uuid.uuid4()}?mode=memory&cache=shared"
        self.database = sqlite3.connect(self._uri, uri=True)
        create_outbox(self.database)
        self.health = HealthRegistry()
        self.is_down = False
        self.calls: list[str] = []
        self.statements: list[str] = []
        self.published: list[OutboxStatus] = []

    def send(self, payload: float = 0, **options: Any) -> str:
        with self.database:
            return OUTBOX.send(self.database, payload, **options)

    def update(self, id: str, change: str) -> None:
        with self.database:
            self.database.execute(f"UPDATE quorate_outbox SET {change} WHERE id = ?", [id])

    def rows(self, columns: str = "due") -> list[Any]:
        rows = self.database.execute(f"SELECT {columns} FROM quorate_outbox ORDER BY number")
        return [row if len(row) > 1 else row[0] for row in rows]

    def count(self, text: str) -> int:
        return sum(text in statement for statement in self.statements)

    def problems(self) -> dict[HealthReason, str]:
        return {problem.reason: problem.cause for problem in self.health.snapshot().problems}

    def start(self, *, token: int = 1, namespace: str = "", **options: Any) -> asyncio.Task[None]:
        self.run: Any = SimpleNamespace(
            name=OUTBOX.name, token=token, namespace=namespace, should_stop=False
        )
        defaults = {"name": OUTBOX.name, "connect": self._connect, "function": self._handle}
        defaults |= {"concurrency": 1, "attempts": 2, "backoff_s": 100, "is_async": True}
        spec = RelaySpec(**{"poll_s": 0.1, "ttl_s": 1, "time_limit_s": 60, **defaults, **options})
        store: Any = SimpleNamespace(health=self.health)
        return asyncio.create_task(Relay(spec, self.run, Hooks()).serve(store))

    def take_over(self) -> None:
        """Do what a newer relay does first."""
        with self.database:
            fence(self.database, SimpleNamespace(name=OUTBOX.name, token=2))

    def go_down(self) -> None:
        """Close the relay's connection, and reject new ones while `is_down` is set."""
        self.is_down = True
        self.connection.close()

    async def handle_like_a_thread(self, message: OutboxMessage) -> None:
        """Continue after the first cancellation."""
        call = asyncio.create_task(self._handle(message))
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.shield(call)
        await call

    async def _connect(self) -> sqlite3.Connection:
        if self.is_down:
            raise ConnectionRefusedError
        connection = self.connection = sqlite3.connect(self._uri, uri=True, factory=Immediate)
        connection.set_trace_callback(self.statements.append)
        return connection

    async def _handle(self, message: OutboxMessage) -> None:
        self.calls.append(message.id)
        await asyncio.sleep(abs(message.payload))
        if message.payload < 0:
            raise OSError("rejected")


@pytest.fixture
def site() -> Iterator[Site]:
    site = Site()
    publish = mock.AsyncMock(side_effect=lambda status, _: site.published.append(status))
    with contextlib.closing(site.database), mock.patch.object(StatusPublisher, "publish", publish):
        yield site


def with_concurrent_writers() -> Any:
    """A context in which the relay takes its database for another kind than SQLite."""
    return mock.patch.object(relay_module, "Dialect")


@in_virtual_time
async def test_the_result_of_each_delivery_is_recorded(site: Site) -> None:
    ids = [site.send(0), site.send(-0.1, key="a"), site.send(0, key="a"), site.send(-0.1)]
    site.update(ids[3], "failures = 1")
    site.start(concurrency=4)
    await asyncio.sleep(0.01)
    assert site.rows() == [Reservation.SHARED] * 3
    await asyncio.sleep(1)
    assert sorted(site.calls) == sorted([ids[0], ids[1], ids[3]])
    [retried, released, dead] = site.rows("due, failures")
    assert (released, dead, retried[1]) == ((0, 0), (NEVER, 2), 1)
    assert time.time() < retried[0] / 1000 < time.time() + 100


@in_virtual_time
async def test_a_former_relay_does_not_release_the_reservations_of_its_successor(
    site: Site,
) -> None:
    site.take_over()
    site.update(site.send(), f"due = {Reservation.SHARED}")
    with pytest.raises(Fenced):
        await asyncio.wait_for(site.start(), 1)
    assert site.rows("due, crashes") == [(Reservation.SHARED, 0)]


@in_virtual_time
async def test_a_relay_that_is_fenced_records_nothing_and_leaves_no_task(site: Site) -> None:
    before = asyncio.all_tasks()
    site.send(1)
    site.send(FOREVER_S)
    relay = site.start(concurrency=2)
    await asyncio.sleep(0.5)
    site.take_over()
    with pytest.raises(Fenced):
        await asyncio.wait_for(relay, 2)
    await asyncio.sleep(0.01)
    assert (site.rows(), asyncio.all_tasks()) == ([Reservation.SHARED] * 2, before)


@in_virtual_time
async def test_the_idle_timeout_is_set_before_the_fence_is_locked(site: Site) -> None:
    limit = mock.AsyncMock(side_effect=lambda: site.statements.append("limit"))
    with mock.patch.object(RelayConnection, "limit_idle_time", limit):
        site.start()
        await asyncio.sleep(0.01)
    assert "quorate_fence" in site.statements[site.statements.index("limit") + 1]


@in_virtual_time
async def test_an_outbox_is_relayed_by_only_one_namespace(site: Site) -> None:
    site.start(namespace="billing")
    await asyncio.sleep(0.01)
    with pytest.raises(UsageError, match="'search'"):
        await asyncio.wait_for(site.start(namespace="search"), 1)


@in_virtual_time
async def test_a_reservation_that_was_alone_is_a_failure_and_any_other_a_suspicion(
    site: Site,
) -> None:
    site.update(site.send(), f"due = {Reservation.ALONE}, crashes = 1")
    site.update(site.send(FOREVER_S), f"due = {Reservation.SHARED}")
    site.send(FOREVER_S)
    site.start(concurrency=2)
    await asyncio.sleep(0.5)
    assert site.rows("error, crashes") == [(CRASHED, 2), (None, 1), (None, 0)]
    assert site.rows()[1:] == [Reservation.ALONE, 0]
    await asyncio.sleep(1)  # after the ttl, the suspect is no longer alone, and must not be blamed
    assert site.rows()[1:] == [Reservation.SHARED] * 2


@in_virtual_time
async def test_a_message_that_keeps_killing_relays_is_dead_before_its_last_attempt(
    site: Site,
) -> None:
    for crashes in CRASHES_MAX - 2, CRASHES_MAX - 1:
        site.update(site.send(), f"due = {Reservation.ALONE}, crashes = {crashes}")
    site.start(attempts=20)
    await asyncio.sleep(0.01)
    assert site.rows(f"due = {NEVER}") == [False, True]


@in_virtual_time
async def test_the_times_of_a_cancelled_repetition_are_deleted_and_not_retried(site: Site) -> None:
    site.send(-0.1)
    time_of_tick = site.send(-0.1)
    site.update(time_of_tick, "repeat_name = 'tick'")
    site.send(repeat=FOREVER_S, delay=FOREVER_S, name="tick")
    site.start(attempts=9)
    await asyncio.sleep(1)
    with site.database:
        OUTBOX.cancel(site.database, "tick")
    site.update(time_of_tick, "due = 0")
    await asyncio.sleep(2)
    assert (site.calls.count(time_of_tick), site.rows("repeat_name")) == (1, [None])
    assert site.problems()[HealthReason.DELIVERY_FAILING].startswith("1 message")


@in_virtual_time
async def test_a_backlog_is_delivered_without_waiting_for_a_poll(site: Site) -> None:
    for _ in range(BATCH_MAX + 1):
        site.send(at=PAST)
    site.start(poll_s=60)
    await asyncio.sleep(STOP_CHECK_S / 2)
    assert (len(site.calls), site.rows()) == (BATCH_MAX + 1, [])


@in_virtual_time
async def test_a_full_batch_of_blocked_messages_does_not_delay_the_next_batch(site: Site) -> None:
    site.update(site.send(key="a"), f"due = {NEVER}")
    for _ in range(BATCH_MAX):
        site.send(key="a", at=PAST)
    free = site.send(at=PAST)
    site.start(poll_s=60)
    await asyncio.sleep(1)
    assert site.calls == [free]


@in_virtual_time
async def test_an_idle_relay_only_reads_once_for_each_poll(site: Site) -> None:
    site.send()
    site.start(poll_s=5)
    await asyncio.sleep(1)
    site.statements.clear()
    await asyncio.sleep(10)
    assert site.count("BEGIN") == 2
    assert {statement.split()[0] for statement in site.statements} == {
        "BEGIN",
        "SELECT",
        "WITH",
        "COMMIT",
    }


@in_virtual_time
async def test_a_busy_relay_counts_and_looks_for_scheduled_messages_only_once_in_a_while(
    site: Site,
) -> None:
    for _ in range(5):
        site.send(0.01)
    site.start(poll_s=5)
    await asyncio.sleep(0.5)
    assert len(site.calls) == 5
    assert (site.count("count(*) AS total"), site.count(f"number LIMIT {BATCH_MAX}")) == (1, 1)


@in_virtual_time
async def test_the_relay_leaves_sqlite_to_its_handler_while_no_worker_is_free(site: Site) -> None:
    site.send(FOREVER_S)
    site.start()
    await asyncio.sleep(0.01)
    site.statements.clear()
    await asyncio.sleep(2)
    assert site.statements == []
    with with_concurrent_writers():
        site.send()
        await asyncio.sleep(3)
    assert (site.published[-1].backlog, site.rows()) == (2, [Reservation.SHARED, 0])


@in_virtual_time
async def test_a_relay_that_is_stopping_finishes_its_deliveries_and_takes_up_nothing(
    site: Site,
) -> None:
    before = asyncio.all_tasks()
    ids = [site.send(0), site.send(5), site.send(0)]
    relay = site.start(poll_s=0.1)
    await asyncio.sleep(0.01)
    assert site.rows() == [Reservation.SHARED] * 2
    site.run.should_stop = True
    site.send(at=PAST)
    await asyncio.sleep(1)
    assert site.rows() == [Reservation.SHARED, 0]
    site.statements.clear()
    await asyncio.sleep(1)
    assert site.count("quorate_fence") == 0
    await asyncio.wait_for(relay, 3.1)
    await asyncio.sleep(0.01)
    assert (site.calls, site.rows(), asyncio.all_tasks()) == (ids[:2], [0], before)


@in_virtual_time
async def test_a_request_to_stop_does_not_wait_for_the_next_poll(site: Site) -> None:
    relay = site.start(poll_s=60)
    await asyncio.sleep(1.01)
    site.run.should_stop = True
    await asyncio.sleep(STOP_CHECK_S)
    assert relay.done()


@in_virtual_time
async def test_the_status_is_counted_before_a_handler_can_hang(site: Site) -> None:
    site.start()
    await asyncio.sleep(1.5)
    site.send(FOREVER_S)
    await asyncio.sleep(2)
    assert [status.backlog for status in site.published] == [0, 1, 1]


@in_virtual_time
async def test_failing_and_dead_messages_are_reported_while_they_exist(site: Site) -> None:
    async def causes() -> list[str]:
        await asyncio.sleep(2)
        return list(site.problems().values())

    site.start()
    blocked, mended, dying = site.send(-0.1), site.send(-0.1), site.send(-0.1)
    assert await causes() == ["3 message(s) will be retried after OSError: rejected"]
    site.update(mended, "due = 0, payload = '0'")
    site.update(dying, "due = 0")
    assert await causes() == ["1 message(s) will be retried after OSError: rejected"]
    site.update(blocked, "outbox = 'gone'")
    assert await causes() == ["1 message(s) are dead after their last attempt"]
    site.update(dying, "outbox = 'gone'")
    assert await causes() == []


@pytest.mark.parametrize(("concurrency", "victims"), [(1, "all other"), (2, "its key")])
@in_virtual_time
async def test_a_slow_handler_is_reported_and_the_problems_end_with_the_relay(
    site: Site, concurrency: int, victims: str
) -> None:
    site.send(-0.1)
    relay = site.start(poll_s=1, concurrency=concurrency)
    await asyncio.sleep(3)
    site.send(FOREVER_S)
    await asyncio.sleep(STALL_S - 1)
    assert list(site.problems()) == [HealthReason.DELIVERY_FAILING]
    await asyncio.sleep(4)
    assert len(site.problems()) == 2
    assert victims in site.problems()[HealthReason.RUN_OVERDUE]
    relay.cancel()
    await asyncio.sleep(2 * STALL_S)
    assert site.problems() == {}


@in_virtual_time
async def test_a_database_that_hangs_is_reported_and_no_status_is_published(site: Site) -> None:
    relay = site.start(connect=asyncio.Event().wait)
    await asyncio.sleep(STALL_S + 1)
    assert (list(site.problems()), site.published) == ([HealthReason.STALLED], [])
    relay.cancel()
    await asyncio.sleep(0.01)
    assert site.problems() == {}


def test_a_blocking_relay_runs_in_a_thread_and_raises_its_error(site: Site) -> None:
    def connect() -> None:
        raise ConnectionRefusedError(threading.current_thread())

    async def main() -> None:
        await site.start(connect=connect, is_async=False)

    with pytest.raises(ConnectionRefusedError) as caught:
        asyncio.run(main())
    assert caught.value.args[0] is not threading.current_thread()


@in_virtual_time
async def test_a_slow_handler_is_reported_but_an_idle_relay_is_not(site: Site) -> None:
    relay = site.start(poll_s=1)
    await asyncio.sleep(2 * STALL_S)
    assert site.problems() == {}
    site.send(FOREVER_S)
    await asyncio.sleep(STALL_S + 5)
    assert site.problems()
    relay.cancel()
    await asyncio.wait([relay])
    assert site.problems() == {}


@in_virtual_time
async def test_failing_deliveries_are_reported_until_the_relay_ends(site: Site) -> None:
    site.update(site.send(), f"due = {NEVER}, failures = 2")
    relay = site.start()
    await asyncio.sleep(5)
    assert site.problems()
    site.run.should_stop = True
    await relay
    assert site.problems() == {}


@in_virtual_time
async def test_the_status_counts_a_message_whose_delivery_hangs(site: Site) -> None:
    site.start()
    await asyncio.sleep(0.15)
    site.send(FOREVER_S)
    await asyncio.sleep(relay_module.STATUS_INTERVAL_S - 0.1)
    assert [status.backlog for status in site.published] == [1]


@in_virtual_time
async def test_an_error_without_a_text_fails_only_its_message(site: Site) -> None:
    async def handle(message: OutboxMessage) -> None:
        if message.payload:
            raise type("Odd", (Exception,), {"__str__": lambda _: {}["message"]})

    site.send(1)
    site.send()
    site.start(function=handle)
    await asyncio.sleep(1)
    assert site.rows("failures, substr(error, 1, 3)") == [(1, "Odd")]
    assert list(site.problems()) == [HealthReason.DELIVERY_FAILING]


@pytest.mark.parametrize("stop", ["time limit", "relay", "all tasks"])
@in_virtual_time
async def test_a_handler_is_cancelled_once_and_the_error_of_its_cleanup_is_logged(
    site: Site, stop: str
) -> None:
    """The cleanup takes half of the relay's TTL."""

    async def handle(message: OutboxMessage) -> None:
        try:
            await asyncio.sleep(FOREVER_S)
        finally:
            await asyncio.sleep(0.5)
            raise OSError("not rolled back")

    site.send()
    before = asyncio.all_tasks()
    with mock.patch.object(relay_module.log, "handle") as logged:
        relay = site.start(function=handle, time_limit_s=1 if stop == "time limit" else 60)
        await asyncio.sleep(0.5)
        for task in {"relay": [relay], "all tasks": asyncio.all_tasks() - before}.get(stop, ()):
            task.cancel()
        await asyncio.sleep(2)
    records = [call.args[0] for call in logged.mock_calls]
    assert sum("not rolled back" in it.getMessage() for it in records if it.exc_info) == 1


@in_virtual_time
async def test_a_coroutine_fails_at_its_time_limit(site: Site) -> None:
    ids = [site.send(FOREVER_S), site.send()]
    site.start(time_limit_s=2)
    await asyncio.sleep(3)
    assert (site.calls, site.rows("failures")) == (ids, [1])
    assert "time_limit" in site.problems()[HealthReason.DELIVERY_FAILING]


@in_virtual_time
async def test_a_call_that_cannot_be_cancelled_blocks_only_its_key(site: Site) -> None:
    quick = [site.send() for _ in range(3)]  # so that the others are reserved together
    hung, _, other = site.send(FOREVER_S, key="a"), site.send(key="a"), site.send(key="b")
    relay = site.start(function=site.handle_like_a_thread, time_limit_s=0.3, backoff_s=0)
    await asyncio.sleep(0.6)
    assert (site.calls, site.rows()) == ([*quick, hung, other], [Reservation.SHARED, 0])
    assert hung in site.problems()[HealthReason.RUN_OVERDUE]
    site.run.should_stop = True
    await asyncio.wait_for(relay, 2)  # the call gets the TTL of 1 s, as a cleanup would
    assert site.rows("failures, due >= 0") == [(1, True), (0, True)]


@in_virtual_time
async def test_overdue_calls_and_their_replacements_are_limited(site: Site) -> None:
    for _ in range(4):
        site.send(5)
    with mock.patch.object(worker_pool, "OVERDUE_MAX", 2):
        site.start(function=site.handle_like_a_thread, time_limit_s=0.3)
        await asyncio.sleep(4)
        assert len(site.calls) == 3
        await asyncio.sleep(8)
    assert site.rows("failures") == [1] * 4  # each has suppressed its cancellation


@pytest.mark.parametrize("loses_reservation", [False, True])
@in_virtual_time
async def test_a_relay_that_reconnects_repeats_no_delivery(
    site: Site, loses_reservation: bool
) -> None:
    ids = [site.send(20), site.send(2), site.send(-2)]
    site.start(concurrency=4)
    await asyncio.sleep(1)
    site.go_down()
    if loses_reservation:
        site.update(ids[0], "due = 0")
    await asyncio.sleep(10)
    assert HealthReason.SINGLETON_FAILING in site.problems()
    site.is_down = False
    await asyncio.sleep(10)
    assert (site.calls, site.rows("failures, crashes")) == (ids, [(1, 0)])
    assert list(site.problems()) == [HealthReason.DELIVERY_FAILING]


def interrupting(
    interrupted: int, *, commits: bool = False, then: Callable[[], object] = lambda: None
) -> Any:
    """A context in which the connection is lost at the end of the transaction with this number."""
    transaction, numbers = RelayConnection.transaction, iter(range(1, FOREVER_S))

    @contextlib.asynccontextmanager
    async def unreliable(connection: RelayConnection) -> AsyncIterator[None]:
        fails = next(numbers) == interrupted
        async with transaction(connection):
            yield
            if fails:
                then()
            if fails and not commits:
                raise ConnectionResetError
        if fails:
            raise ConnectionResetError

    return mock.patch.object(RelayConnection, "transaction", unreliable)


FIRST_RESERVATION, FIRST_RESULT = 3, 4
"""The numbers of these transactions. A relay begins with its start and a query for work."""


@pytest.mark.parametrize(("interrupted", "left"), [(FIRST_RESERVATION, [0]), (FIRST_RESULT, [])])
@pytest.mark.parametrize("commits", [False, True])
@in_virtual_time
async def test_a_relay_that_is_stopping_reconnects_and_leaves_no_reservation(
    site: Site, interrupted: int, left: list[int], commits: bool
) -> None:
    site.send(0.01)
    with interrupting(
        interrupted, commits=commits, then=lambda: setattr(site.run, "should_stop", True)
    ):
        await asyncio.wait_for(site.start(), 1)
    assert site.rows() == left


@pytest.mark.parametrize("interrupted", [FIRST_RESULT, FOREVER_S])
@in_virtual_time
async def test_a_dead_message_is_published_once_and_before_the_next_count(
    site: Site, interrupted: int
) -> None:
    site.send(-0.01)
    with interrupting(interrupted), mock.patch.object(backlog, "STATUS_INTERVAL_S", 60):
        site.start(attempts=1)
        await asyncio.sleep(1.5)
    assert [status.dead for status in site.published] == [1]


@pytest.mark.parametrize("commits", [False, True])
@pytest.mark.parametrize("interrupted", range(2, 9))
@in_virtual_time
async def test_each_result_counts_once_whichever_transaction_is_interrupted(
    site: Site, interrupted: int, commits: bool
) -> None:
    first, second, bad, _ = (site.send(payload, key="a") for payload in (0.01, 0.01, -0.01, 0))
    with interrupting(interrupted, commits=commits):
        relay = site.start(backoff_s=0, attempts=3)
        await asyncio.sleep(1)
    assert site.calls == [first, second, bad, bad, bad]
    assert site.rows("due, failures, crashes") == [(NEVER, 3, 0), (0, 0, 0)]
    site.run.should_stop = True
    await asyncio.wait_for(relay, 1)


@pytest.mark.parametrize(("call_s", "limit_s"), [(0, 1), (2, RECONNECT_S), (250, 249)])
@in_virtual_time
async def test_a_relay_that_cannot_reconnect_makes_way_in_the_end(
    site: Site, call_s: float, limit_s: float
) -> None:
    site.send(call_s)
    relay = site.start(concurrency=2, time_limit_s=FOREVER_S)
    await asyncio.sleep(1)
    site.go_down()
    await asyncio.sleep(limit_s - 0.5)
    assert not relay.done()
    with pytest.raises(ConnectionRefusedError):
        await asyncio.wait_for(relay, 4)


@in_virtual_time
async def test_each_outage_has_its_own_limit_and_is_reported_while_it_lasts(site: Site) -> None:
    relay = site.start(ttl_s=5, poll_s=1)
    for _ in range(2):
        site.is_down = False
        await asyncio.sleep(10)
        assert site.problems() == {}
        site.go_down()
        await asyncio.sleep(2)
        assert list(site.problems()) == [HealthReason.SINGLETON_FAILING]
    relay.cancel()
    await asyncio.wait([relay])
    assert site.problems() == {}


@in_virtual_time
async def test_during_an_outage_a_slow_handler_is_reported_and_a_stop_is_not_delayed(
    site: Site,
) -> None:
    site.send(2 * STALL_S)
    relay = site.start(concurrency=2)
    await asyncio.sleep(0.5)
    site.go_down()
    await asyncio.sleep(1.5 * STALL_S)
    assert HealthReason.RUN_OVERDUE in site.problems()
    await asyncio.sleep(STALL_S)
    site.run.should_stop = True
    with pytest.raises(ConnectionRefusedError):
        await asyncio.wait_for(relay, 3)


@in_virtual_time
async def test_a_relay_makes_way_at_once_if_it_cannot_start_or_has_lost_a_worker(
    site: Site,
) -> None:
    def fail(pool: worker_pool.WorkerPool) -> None:
        pool.worker_error = ZeroDivisionError()
        raise pool.worker_error

    with (
        mock.patch.object(worker_pool.WorkerPool, "take_results", fail),
        pytest.raises(ZeroDivisionError),
    ):
        await asyncio.wait_for(site.start(), 0.01)
    site.is_down = True
    with pytest.raises(ConnectionRefusedError):
        await asyncio.wait_for(site.start(), 0.01)


@in_virtual_time
async def test_a_relay_that_reconnects_leaves_the_reservations_of_its_successor(site: Site) -> None:
    relay = site.start()
    await asyncio.sleep(1)
    site.connection.close()
    site.take_over()
    site.update(site.send(), f"due = {Reservation.SHARED}")
    with pytest.raises(Fenced):
        await asyncio.wait_for(relay, 0.5)
    assert site.rows() == [Reservation.SHARED]


@in_virtual_time
async def test_the_first_and_the_last_failure_are_logged_with_a_traceback(site: Site) -> None:
    id = site.send(-0.1)
    with mock.patch.object(relay_module.log, "handle") as handle:
        site.start(attempts=3, backoff_s=0)
        await asyncio.sleep(1)
    records = [call.args[0] for call in handle.mock_calls if "failed on" in call.args[0].msg]
    assert [bool(record.exc_info) for record in records] == [True, False, True]
    assert {id, f"{__name__}.Site._handle"} <= set(records[0].args)


@pytest.mark.parametrize(
    "state",
    ["failures = 1, error = 'another'", "failures = 0, error = 'OSError: rejected'"],
    ids=["a new error", "retried by an operator"],
)
@in_virtual_time
async def test_a_later_failure_has_a_traceback_if_it_is_news(site: Site, state: str) -> None:
    site.update(site.send(-0.01), state)
    with mock.patch.object(relay_module.log, "handle") as handle:
        site.start(attempts=9)
        await asyncio.sleep(0.1)
    assert isinstance(handle.mock_calls[0].args[0].exc_info[1], OSError)


@in_virtual_time
async def test_a_large_backlog_is_counted_only_as_it_shrinks(site: Site) -> None:
    for payload in [-1] + [1] * 5 + [0] * 200:
        site.send(payload)
    with mock.patch.object(backlog, "ROWS_PER_S", 1):
        site.start(attempts=1)
        await asyncio.sleep(5)
        assert (site.count("count(*) AS total"), site.published[-1].dead) == (1, 1)
        await asyncio.sleep(4)
    assert site.published[-1] == OutboxStatus(OUTBOX.name, dead=1)


@pytest.mark.parametrize("options", [{}, {"at": PAST}], ids=["immediate", "scheduled"])
@in_virtual_time
async def test_a_distant_database_gets_batches(site: Site, options: dict[str, Any]) -> None:
    for _ in range(200):
        site.send(0.01, **options)
    round_trips = mock.Mock(side_effect=lambda: asyncio.sleep(0.4))
    with mock.patch.object(RelayConnection, "limit_idle_time", round_trips):
        site.start(poll_s=5)
        await asyncio.sleep(8)
    assert site.rows() == []
    assert len(site.statements) < 100


def test_a_thread_that_outlives_the_relay_ends_its_own_problems(site: Site) -> None:
    threads = queue.SimpleQueue[threading.Thread]()
    is_cancelled = threading.Event()
    reported: list[HealthReason] = []

    async def report_late(relay: Relay) -> None:
        threads.put(threading.current_thread())
        is_cancelled.wait(HANG_S)
        relay._database.report(HealthReason.STALLED, "cause", "remedy")
        reported.extend(site.problems())

    async def main() -> None:
        serving = site.start(is_async=False)
        thread = await asyncio.to_thread(threads.get, timeout=HANG_S)
        serving.cancel()
        await asyncio.wait([serving])
        is_cancelled.set()
        await asyncio.to_thread(thread.join, HANG_S)

    with mock.patch.object(Relay, "_work", report_late):
        asyncio.run(main())
    assert reported == [HealthReason.STALLED]
    assert not site.problems()


@pytest.mark.parametrize(
    ("error", "is_logged"),
    [(None, False), (OSError(), True), (Fenced(""), False), (asyncio.CancelledError(), False)],
    ids=repr,
)
def test_a_thread_that_outlives_the_relay_logs_only_an_unexpected_error(
    site: Site, error: BaseException | None, is_logged: bool
) -> None:
    """Nobody awaits the thread any more. A relay that has lost its lock expects to be fenced."""
    threads = queue.SimpleQueue[threading.Thread]()
    is_cancelled = threading.Event()

    async def end_late(relay: Relay) -> None:
        threads.put(threading.current_thread())
        is_cancelled.wait(HANG_S)
        if error is not None:
            raise error

    async def main() -> None:
        serving = site.start(is_async=False)
        thread = await asyncio.to_thread(threads.get, timeout=HANG_S)
        serving.cancel()
        await asyncio.wait([serving])
        is_cancelled.set()
        await asyncio.to_thread(thread.join, HANG_S)
        assert serving.cancelled()

    with (
        mock.patch.object(Relay, "_work", end_late),
        mock.patch.object(relay_module.log, "handle") as logged,
    ):
        asyncio.run(main())
    assert [call.args[0].exc_info[1] for call in logged.mock_calls] == [error] * is_logged


def test_a_blocking_relay_that_has_stopped_raises_nothing(site: Site) -> None:
    async def main() -> None:
        await site.start(is_async=False)

    with mock.patch.object(Relay, "_work") as work:
        asyncio.run(main())
    work.assert_awaited_once()


@in_virtual_time
async def test_a_failure_that_a_fenced_relay_cannot_record_is_logged(site: Site) -> None:
    id = site.send(-0.5)
    with mock.patch.object(relay_module.log, "handle") as logged:
        relay = site.start()
        await asyncio.sleep(0.45)
        with mock.patch.object(relay_module, "fence", side_effect=Fenced("stale")):
            await asyncio.wait([relay], timeout=10)
    assert isinstance(relay.exception(), Fenced)
    [record] = [call.args[0] for call in logged.mock_calls]
    assert (id in record.args, type(record.exc_info[1])) == (True, OSError)


@pytest.mark.parametrize("is_missing", [False, True])
@in_virtual_time
async def test_only_a_missing_table_of_the_fence_is_answered_with_create_outbox(
    site: Site, is_missing: bool
) -> None:
    text = "no such table: quorate_fence" if is_missing else "not in a transaction"
    with (
        mock.patch.object(relay_module, "fence", side_effect=UsageError(text)),
        pytest.raises(UsageError, match=text) as caught,
    ):
        await site.start()
    assert ("create_outbox" in str(caught.value)) is is_missing
