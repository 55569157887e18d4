"""Messages for later: `delay`, `at`, `repeat` and `cancel`."""

import asyncio
import sqlite3
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any
from unittest import mock
from zoneinfo import ZoneInfo

import pytest

from quorate import AsyncClient, InvalidType, InvalidValue, UsageError
from quorate.sql import Outbox, OutboxMessage, create_outbox
from quorate.sql.connection import adapt, resolve
from quorate.sql.outbox import schema
from quorate.sql.outbox.scheduled import ScheduledTable
from quorate.sql.outbox.table import MessageTable
from quorate.sql.status import OutboxStatus
from sql.outbox.test_outbox import AWKWARD, LOCK_WAITS
from support.servers.drivers import DRIVERS
from support.servers.marks import database_cases, driver_cases
from support.simulator import World
from support.sql.outbox.faulty_relay import connect, execute
from support.sql.outbox.shop import OUTBOX, Shop, simulate
from support.waiting import HANG_S

PAST = datetime(2001, 1, 1, tzinfo=UTC)
DAY_S = 86_400
DATABASES = ["sqlite3", "psycopg", "pymysql", "pymysql-mysql"]


class Inbox(list[tuple[float, OutboxMessage]]):
    """A handler that keeps each message with the time of its arrival."""

    def relay(self, shop: Shop, **options: Any) -> None:
        async def receive(message: OutboxMessage) -> None:
            self.append((time.time(), message))

        shop.relay("a", receive, **options)

    @property
    def payloads(self) -> list[Any]:
        return [message.payload for _, message in self]


def cancel(shop: Shop, name: str) -> bool:
    with shop.database:
        return OUTBOX.cancel(shop.database, name)


def enqueue(connection: Any, origin: str = "") -> list[Any]:
    """Do a relay's step, and return the payloads of all messages that are then due."""
    sql = adapt(connection)
    sql.run(ScheduledTable(sql, OUTBOX.name).enqueue_due(10, origin))
    due = sql.run(MessageTable(sql, OUTBOX.name).due(10))
    connection.commit()
    return [message.payload for message in due]


def test_a_message_waits_for_its_time_and_delays_no_other() -> None:
    async def scenario(_: World, shop: Shop) -> None:
        (inbox := Inbox()).relay(shop)
        await asyncio.sleep(3)
        start = time.time()
        at = datetime.fromtimestamp(start + 5, ZoneInfo("Asia/Tokyo"))
        shop.send("at 10", "key", delay=timedelta(seconds=10))
        shop.send("at 5", "key", at=at)
        shop.send("also at 5", "key", at=at)
        shop.send("replaced", "key", delay=1, name="a")
        shop.send("at 7", "key", delay=7, name="a")
        shop.send("cancelled", "key", delay=1, name="b")
        shop.send("at 0", "key")
        assert [cancel(shop, "b"), cancel(shop, "b")] == [True, False]
        await asyncio.sleep(3)
        assert await shop.statuses() == [OutboxStatus("orders")]
        await asyncio.sleep(10)
        assert inbox.payloads == ["at 0", "at 5", "also at 5", "at 7", "at 10"]
        for arrived, message in inbox:
            assert 0 <= arrived - start - int(message.payload.split()[-1]) < 0.3
        assert not cancel(shop, "a")

    simulate(scenario)


def test_the_age_of_the_backlog_counts_from_the_scheduled_time() -> None:
    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        with mock.patch.object(time, "time", return_value=1000):
            OUTBOX.send(database, {}, delay=500)
        enqueue(database)
        sql = adapt(database)
        assert sql.run(MessageTable(sql, OUTBOX.name).status()).oldest == 1500.001


@pytest.mark.parametrize(("catch_up", "missed"), [(1, [50]), (3, [30, 40, 50])])
def test_the_latest_missed_times_are_delivered(catch_up: int, missed: list[int]) -> None:
    async def scenario(_: World, shop: Shop) -> None:
        await asyncio.sleep(11 - time.time() % 10)
        start = time.time() - 1
        shop.send("old", repeat=10, name="tick", catch_up=catch_up)
        await asyncio.sleep(50)
        shop.send("new", repeat=10, name="tick", catch_up=catch_up)  # as at a program's start
        (inbox := Inbox()).relay(shop)
        await asyncio.sleep(20)
        times = [round(message.scheduled.timestamp() - start) for _, message in inbox]
        assert times == [*missed, 60, 70]
        assert set(inbox.payloads) == {"new"}
        assert len({message.id for _, message in inbox}) == len(inbox)

    simulate(scenario)


@pytest.mark.parametrize(
    ("start", "due"),
    [
        ({"at": PAST}, ["again"]),
        ({"at": datetime(2099, 1, 1, tzinfo=UTC)}, []),
        ({"delay": DAY_S}, []),
    ],
)
def test_sending_again_keeps_an_overdue_time_unless_it_postpones_the_start(
    start: dict[str, Any], due: list[str]
) -> None:
    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        with database:
            OUTBOX.send(database, "first", repeat=DAY_S, name="daily", at=PAST)
            overdue = f"scheduled = scheduled - {1000 * DAY_S}, due = due - {1000 * DAY_S}"
            database.execute(f"UPDATE {schema.SCHEDULED} SET {overdue}")
            OUTBOX.send(database, "again", repeat=DAY_S, name="daily", **start)
        assert enqueue(database) == due


def test_a_cron_schedule_follows_its_time_zone_and_keeps_its_ids() -> None:
    def send(database: Any, **options: Any) -> tuple[str, datetime]:
        id = OUTBOX.send(database, {}, repeat="0 9 * * *", tz="Europe/Berlin", name="a", **options)
        [message] = OUTBOX.scheduled(database)
        assert message.id == id
        return id, message.scheduled

    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        saturday = datetime(2026, 3, 28, 8, tzinfo=UTC)
        with mock.patch.object(time, "time", return_value=saturday.timestamp() - 1):
            assert send(database, delay=2)[1] == saturday + timedelta(hours=23)  # summer time
            id, scheduled = send(database)
            assert scheduled == saturday
        with mock.patch.object(time, "time", return_value=saturday.timestamp()):
            assert len(enqueue(database)) == 1
            assert OUTBOX.scheduled(database)[0].scheduled == saturday + timedelta(hours=23)
        with mock.patch.object(time, "time", return_value=saturday.timestamp() - 1):
            send(database)  # after the clock was set back
        with mock.patch.object(time, "time", return_value=saturday.timestamp()):
            assert len(enqueue(database)) == 1
        assert database.execute("SELECT id FROM quorate_outbox").fetchall() == [(id,)]


def deliveries(repetition: str | None, shop: str = "", *, is_sent_again: bool = False) -> list[str]:
    """Return the ids of two occurrences in a new database. `repetition` replaces the stored one."""

    def at(now_s: float) -> Any:
        return mock.patch.object(time, "time", return_value=now_s)

    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        with at(1):
            OUTBOX.send(database, {}, repeat=10, name="customer-1")
            if repetition is not None:
                database.execute(f"UPDATE {schema.SCHEDULED} SET repetition = ?", [repetition])
            if is_sent_again:
                OUTBOX.send(database, {}, repeat=10, name="customer-1")
        with at(10):
            enqueue(database, shop)
        [following] = OUTBOX.scheduled(database)
        with at(20):
            enqueue(database, shop)
        ids = [message.id for message in OUTBOX.waiting(database)]
        assert ids[1:] == [following.id]
        return ids


@pytest.mark.parametrize("is_sent_again", [False, True])
@pytest.mark.parametrize("repetition", [None, '{"interval_s":10.0}'], ids=["new", "of 0.4.0"])
def test_repeating_messages_of_two_databases_have_different_ids(
    repetition: str | None, is_sent_again: bool
) -> None:
    """Two shops use the same names and times, and one receiver drops duplicates by their ids."""
    north, south = (deliveries(repetition, shop, is_sent_again=is_sent_again) for shop in "ns")
    assert len({*north, *south}) == 4


@pytest.mark.parametrize("is_sent_again", [False, True])
def test_the_ids_follow_from_the_stored_row(is_sent_again: bool) -> None:
    """After a failover has lost a relay's step, any later version must derive the same id again."""
    ids = deliveries('{"interval_s":10.0,"series":"a"}', is_sent_again=is_sent_again)
    assert ids[0] == "d920d1bf-6da3-5997-8a73-362c7f0d275c"


def test_a_message_of_an_earlier_release_keeps_its_id_if_a_failover_loses_the_first_step() -> None:
    """The row is set back after its first delivery, so the relay delivers that occurrence again.

    Each shop has an identical row, and only another namespace or another store."""

    async def scenario(_: World, shop: Shop) -> str:
        ids = []

        async def receive(message: OutboxMessage) -> None:
            ids.append(message.id)

        shop.send({}, repeat=DAY_S, name="customer-1")
        shop.relay("a", receive)
        for _attempt in range(2):
            with shop.database:
                shop.database.execute(
                    f"UPDATE {schema.SCHEDULED} SET repetition = ?, created = 0, scheduled = 0, "
                    "due = 0",
                    ['{"interval_s":86400.0}'],
                )
            await asyncio.sleep(3)
        first, repeated = ids
        assert first == repeated
        return first

    def id_in(namespace: str, seed: int) -> str:
        client = partial(AsyncClient, namespace=namespace)
        with mock.patch("support.sql.outbox.shop.AsyncClient", client):
            return simulate(scenario, seed)

    assert len({id_in("north", 0), id_in("south", 0), id_in("north", 1)}) == 3


def test_the_time_of_a_repeating_message_is_in_its_zone() -> None:
    """Kathmandu is 5:45 hours ahead of UTC. Once the schedule is gone, so is its zone."""

    def offsets(messages: Any) -> list[timedelta]:
        return [message.scheduled.utcoffset() for message in messages]

    async def scenario(_: World, shop: Shop) -> None:
        received = []

        async def receive(message: OutboxMessage) -> None:
            received.append(message)
            raise ConnectionError

        shop.send({}, "key", repeat="* * * * *", tz="Asia/Kathmandu", name="a", catch_up=2)
        ahead = [timedelta(hours=5, minutes=45)]
        assert offsets(OUTBOX.scheduled(shop.database)) == ahead
        await asyncio.sleep(121 - time.time() % 60)
        shop.relay("a", receive, attempts=1)
        await asyncio.sleep(3)  # the first occurrence is dead, and blocks the second
        assert offsets(received) == offsets(OUTBOX.dead(shop.database)) == ahead
        assert offsets(OUTBOX.waiting(shop.database)) == ahead
        cancel(shop, "a")
        assert offsets(OUTBOX.dead(shop.database)) == [timedelta(0)]

    simulate(scenario)


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_change_during_a_failing_delivery(is_replaced: bool) -> None:
    """The retry of a time survives a replacement, but not a cancellation."""

    async def scenario(_: World, shop: Shop) -> None:
        calls = []

        async def receive(message: OutboxMessage) -> None:
            calls.append((message.payload, message.id))
            if len(calls) == 1:
                if is_replaced:
                    shop.send("new", repeat=7, name="tick")
                else:
                    assert cancel(shop, "tick")
                raise ConnectionError

        first = shop.send("old", repeat=5, name="tick", delay=5)
        shop.relay("a", receive, backoff=0)
        await asyncio.sleep(30)
        old = [id for payload, id in calls if payload == "old"]
        assert old == [first] * (2 if is_replaced else 1)
        assert (len(calls) > len(old)) == is_replaced
        assert is_replaced or not shop.database.execute("SELECT 1 FROM quorate_outbox").fetchall()

    simulate(scenario)


def test_a_reserved_message_behind_a_slow_one_can_still_be_cancelled() -> None:
    async def scenario(_: World, shop: Shop) -> None:
        calls = []

        async def receive(message: OutboxMessage) -> None:
            calls.append(message.payload)
            if message.payload == "slow":
                cancel(shop, "tick")
                await asyncio.sleep(5)

        for _ in range(3):  # after fast deliveries, the relay reserves ahead
            shop.send("fast")
        shop.send("slow")
        shop.send("tick", repeat=1, name="tick")
        await asyncio.sleep(2)
        shop.relay("a", receive)
        await asyncio.sleep(15)
        assert calls == ["fast"] * 3 + ["slow"]

    simulate(scenario)


def test_a_schedule_that_the_relay_cannot_read_delays_no_other_message() -> None:
    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        with mock.patch.object(time, "time", return_value=1000):
            OUTBOX.send(database, "repeats", repeat="@daily", tz="Asia/Tokyo", name="a")
        OUTBOX.send(database, "other", delay=0)
        rename = "UPDATE quorate_outbox_scheduled SET repetition = replace(repetition, ?, ?)"
        database.execute(rename, ["Tokyo", "Nowhere"])
        with mock.patch.object(time, "time", return_value=time.time() + 1):
            assert enqueue(database) == ["other"]
        assert "Nowhere" in OUTBOX.scheduled(database)[0].error
        database.execute(rename, ["Nowhere", "Tokyo"])
        with mock.patch.object(time, "time", return_value=time.time() + 100):
            assert enqueue(database) == ["other", "repeats"]


@pytest.mark.parametrize("name", driver_cases(DRIVERS))
def test_scheduled_messages_belong_to_the_transaction(
    name: str, request: pytest.FixtureRequest
) -> None:
    content = {"key": AWKWARD, "headers": {AWKWARD: AWKWARD}}

    async def create(connection: Any) -> None:
        await resolve(create_outbox(connection))

    async def send(connection: Any) -> str:
        await resolve(OUTBOX.send(connection, "first", delay=DAY_S, name=AWKWARD))
        await resolve(OUTBOX.send(connection, "second", repeat="@yearly", name=AWKWARD))
        return await resolve(OUTBOX.send(connection, AWKWARD, at=PAST, **content))

    async def cancel_and_fail(connection: Any) -> None:
        assert await resolve(OUTBOX.cancel(connection, AWKWARD))
        raise ZeroDivisionError

    async def deliver(connection: Any) -> None:
        sql = adapt(connection)
        assert await ScheduledTable(sql, OUTBOX.name).enqueue_due(10) == 1
        [due] = await MessageTable(sql, OUTBOX.name).due(10)
        assert (due.id, due.payload, due.scheduled) == (id, AWKWARD, PAST)
        assert {"key": due.key, "headers": due.headers} == content
        [left] = await resolve(OUTBOX.scheduled(connection))
        assert (left.payload, left.name) == ("second", AWKWARD)
        assert not await resolve(Outbox("Orders").cancel(connection, AWKWARD))
        await sql.execute(f"UPDATE {schema.SCHEDULED} SET due = 1, scheduled = 1500000000000")
        assert await ScheduledTable(sql, OUTBOX.name).enqueue_due(10) == 1
        assert await resolve(OUTBOX.scheduled(connection)) == [left]

    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(create)
    with pytest.raises(UsageError, match=r"send\(\)"):
        run(send, begin=False)
    id = run(send)
    with pytest.raises(ZeroDivisionError):
        run(cancel_and_fail)
    run(deliver)


@pytest.mark.parametrize("kind", database_cases(LOCK_WAITS))
def test_times_are_those_of_the_database(kind: str, request: pytest.FixtureRequest) -> None:
    now = time.time()
    with request.getfixturevalue(kind).connect() as connection:
        create_outbox(connection)
        zone = "TIME ZONE 'Asia/Tokyo'" if kind == "postgres" else "time_zone = '+09:00'"
        execute(connection, f"SET {zone}")
        with mock.patch.object(time, "time", return_value=now - 2 * DAY_S):
            OUTBOX.send(connection, "tomorrow", delay=DAY_S)
        with mock.patch.object(time, "time", return_value=now + 2 * DAY_S):
            assert enqueue(connection) == []
        [message] = OUTBOX.scheduled(connection)
        assert now <= message.scheduled.timestamp() - DAY_S <= time.time() + 0.002


@pytest.mark.parametrize("kind", database_cases(LOCK_WAITS))
@pytest.mark.parametrize(("end", "then"), [("commit", ["b"]), ("rollback", ["a", "b"])])
def test_an_uncommitted_cancellation_delays_only_its_key(
    kind: str, end: str, then: list[str], request: pytest.FixtureRequest
) -> None:
    database = request.getfixturevalue(kind)
    with ThreadPoolExecutor() as pool, database.connect() as relay, database.connect() as sender:
        create_outbox(sender)
        for name, key in ("a", "x"), ("b", "x"), ("c", "y"):
            OUTBOX.send(sender, name, key=key, at=PAST, name=name)
        sender.commit()
        assert OUTBOX.cancel(sender, "a")
        assert pool.submit(enqueue, relay).result(HANG_S) == ["c"]
        getattr(sender, end)()
        assert enqueue(relay) == ["c", *then]


@pytest.mark.parametrize("kind", database_cases(LOCK_WAITS))
def test_a_replacement_that_commits_while_the_relay_reads_is_not_early(
    kind: str, request: pytest.FixtureRequest
) -> None:
    database = request.getfixturevalue(kind)
    find_due = ScheduledTable._due

    async def find_and_then_replace(*arguments: Any) -> Any:
        found = await find_due(*arguments)
        OUTBOX.send(sender, "later", delay=DAY_S, name="a")
        sender.commit()
        return found

    with database.connect() as relay, database.connect() as sender:
        create_outbox(sender)
        OUTBOX.send(sender, "now", at=PAST, name="a")
        sender.commit()
        with mock.patch.object(ScheduledTable, "_due", find_and_then_replace):
            assert enqueue(relay) == []


@pytest.mark.parametrize("name", driver_cases(DATABASES))
def test_missing_tables_are_reported_with_the_remedy(
    name: str, request: pytest.FixtureRequest
) -> None:
    with closing(connect(DRIVERS[name].new_database(request))) as connection:
        for options in {}, {"key": "key"}, {"delay": 1}:
            with pytest.raises(UsageError, match="create_outbox"):
                OUTBOX.send(connection, {}, **options)
            connection.rollback()
        with pytest.raises(UsageError, match="create_outbox"):
            OUTBOX.dead(connection)


MISTAKES = [
    ({"delay": -1}, InvalidValue, "delay.*-1"),
    ({"delay": float("inf")}, InvalidValue, "delay.*inf"),
    ({"delay": "5m"}, InvalidType, "delay.*str"),
    ({"delay": 1, "at": PAST}, InvalidValue, "delay.*at"),
    ({"at": 1234}, InvalidType, "at.*int"),
    ({"at": PAST.replace(tzinfo=None)}, InvalidValue, "tzinfo"),
    ({"at": PAST.replace(year=9999)}, InvalidValue, "9999"),
    ({"repeat": 60}, InvalidValue, "name="),
    ({"repeat": 0, "name": "a"}, InvalidValue, "0.001"),
    ({"repeat": True, "name": "a"}, InvalidType, "repeat.*True"),
    ({"repeat": "daily", "name": "a"}, InvalidValue, "'daily'"),
    ({"repeat": "@daily", "tz": "Berlin", "name": "a"}, InvalidValue, "'Berlin'"),
    ({"repeat": "@daily", "tz": UTC, "name": "a"}, InvalidType, "tz.*timezone"),
    ({"repeat": 60, "tz": "Asia/Tokyo", "name": "a"}, InvalidValue, "tz="),
    ({"repeat": 60, "catch_up": 0, "name": "a"}, InvalidValue, "catch_up.*0"),
    ({"catch_up": 2}, InvalidValue, "catch_up=2"),
    ({"name": "a"}, InvalidValue, "name.*'a'"),
    ({"delay": 1, "name": 7}, InvalidType, "name.*int"),
    ({"headers": {"retries": 1}}, InvalidType, "headers.*'retries'"),
]


def test_mistakes_are_explained() -> None:
    with closing(sqlite3.connect(":memory:")) as database:
        for options, kind, pattern in MISTAKES:
            with pytest.raises(kind, match=pattern):
                OUTBOX.send(database, {}, **options)


def test_the_work_of_a_delivery_does_not_grow_with_the_outbox() -> None:
    def steps(count: int) -> int:
        """Count the instructions of SQLite's virtual machine."""
        with closing(sqlite3.connect(":memory:")) as database:
            create_outbox(database)
            for number in range(count):
                OUTBOX.send(database, {}, key=str(number))
                OUTBOX.send(database, {}, delay=DAY_S)
            executed = []
            database.set_progress_handler(lambda: executed.append(1), 10)
            assert len(enqueue(database)) == 10
            return len(executed)

    assert steps(1000) < 1.5 * steps(20)


def due_times(database: Any, *days: int) -> list[datetime | None]:
    """Do a relay's step at each of these days from now, and return the times that it enqueues."""
    now = time.time()
    for day in days:
        with mock.patch("time.time", return_value=now + day * DAY_S), database:
            enqueue(database)
    return [message.scheduled for message in OUTBOX.waiting(database)]


def test_an_interval_is_counted_from_its_start() -> None:
    """A weekly message for a given time keeps that weekday and hour, and not those of 1970."""
    week = timedelta(days=7)
    start = datetime.now(UTC).replace(microsecond=1000) + timedelta(days=3)
    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        OUTBOX.send(database, "digest", at=start, repeat=week, name="digest")
        OUTBOX.send(database, "bill", delay=30 * DAY_S, repeat=30 * DAY_S, name="bill")
        bill = OUTBOX.scheduled(database)[1].scheduled
        assert timedelta(days=26) < bill - start < timedelta(days=28)
        assert due_times(database, 2, 4, 11) == [start, start + week]
        assert OUTBOX.scheduled(database)[0].scheduled == start + 2 * week


@pytest.mark.parametrize("offset", ["", ',"offset_ms":5'])
def test_a_time_that_an_earlier_release_has_stored_is_kept(offset: str) -> None:
    """The release 0.1.0 stores a multiple of the interval, even if the message has an offset."""
    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        OUTBOX.send(database, "digest", repeat=DAY_S, name="digest")
        [first] = OUTBOX.scheduled(database)
        stored = f'{{"interval_s":86400.0{offset}}}'
        database.execute(f"UPDATE {schema.SCHEDULED} SET repetition = ?", [stored])
        with mock.patch("time.time", return_value=first.scheduled.timestamp() + 0.002):
            assert enqueue(database) == ["digest"]
        [following] = OUTBOX.scheduled(database)
        wait = timedelta(milliseconds=5) if offset else timedelta(days=1)
        assert following.scheduled == first.scheduled + wait


def test_the_id_from_send_cancels_a_message() -> None:
    """That holds with or without a name, and after a repeating message has got its next id."""
    with closing(sqlite3.connect(":memory:")) as database:
        create_outbox(database)
        ids = [
            OUTBOX.send(database, "", delay=9 * DAY_S),
            OUTBOX.send(database, "", delay=9 * DAY_S, name="survey"),
            OUTBOX.send(database, "", repeat=DAY_S, name="digest"),
        ]
        assert len(due_times(database, 2)) == 1
        for left, id in zip((2, 1, 0), ids, strict=True):
            assert not Outbox("other").cancel(database, id)
            assert OUTBOX.cancel(database, id)
            assert not OUTBOX.cancel(database, id)
            assert len(OUTBOX.scheduled(database)) == left
        with pytest.raises(InvalidValue, match="60"):
            OUTBOX.send(database, "", repeat="*/90 * * * *", name="digest")
