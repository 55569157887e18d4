"""The follower, driven directly: what its clients get, and what it asks of the database."""

import asyncio
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate._util import clock
from quorate.store.api import messages
from quorate.store.api.errors import (
    Code,
    PermissionDenied,
    StoreFull,
    Unavailable,
)
from quorate.store.replication.read_responder import UNSENT_BYTES_MAX
from quorate.store.transports.postgres import (
    follower,
    snapshots,
)
from quorate.store.transports.postgres.follower import (
    DENIALS_MAX,
    ENTRY_BYTES,
    IDLE_S,
    LogFollower,
)
from quorate.store.transports.postgres.notifications import (
    EVERYONE,
)
from quorate.store.transports.postgres.table import (
    AppendBlocked,
    AppendFailed,
    StoreMissing,
    TablesLocked,
)
from quorate.store.transports.target import StoreAccess
from support.simulator import World, simulate
from support.store.transports.postgres.model import LocalTable, Tables
from support.timers import count_timers

PUT = messages.Put(b"x", b"")
QUERY = messages.Query(9, [messages.Get(b"x")])
WATCH = messages.Watch(1, b"x", b"x\0", messages.NO_REVISION)


class Setup:
    """A follower of a new store, with one client."""

    def __init__(self, *, can_listen: bool) -> None:
        self.table: Any = LocalTable()
        self.table.can_listen = can_listen
        self.open_table = mock.AsyncMock(return_value=self.table)
        self.follower: Any = LogFollower(self.open_table, "db")
        self.running = asyncio.create_task(self.follower.run())
        self.client: Any = None
        self._sessions = 0

    async def attach(self) -> Any:
        """Continue with a new client."""
        self.client = mock.Mock(congested=False, unsent_bytes=0)
        self.follower.attach(self.client)
        await asyncio.sleep(1)
        return self.client

    def submit(self, request: object, size: int = 1) -> None:
        self.follower.submit(self.client, request, size)

    def write(self, *commands: Any, size: int = 1) -> None:
        self._sessions += 1
        self.submit(
            messages.Write(self._sessions, 1, 1, 0, [messages.OpenSession(), *commands]), size
        )

    def fail_next_request(self, error: Exception) -> None:
        usual = self.table.before

        async def fail(_: str) -> None:
            self.table.before = usual
            raise error

        self.table.before = fail

    async def responses(self) -> list[Any]:
        await asyncio.sleep(0.01)
        sent = [call.args[0] for call in self.client.send.call_args_list]
        self.client.send.reset_mock()
        return sent

    async def requests(self, seconds: float = 0.01) -> list[str]:
        self.table.requests.clear()
        await asyncio.sleep(seconds)
        return list(self.table.requests)


async def started(*, can_listen: bool = True) -> Setup:
    setup = Setup(can_listen=can_listen)
    await setup.attach()
    return setup


@simulate(seeds=1)
async def test_a_queued_write_is_rejected_at_an_interruption_and_never_appended(
    world: World,
) -> None:
    setup = await started()
    setup.write(PUT)
    setup.table.on_lost()
    assert [each.code for each in await setup.responses()] == [Code.DEADLINE_EXCEEDED]
    setup.write(PUT)  # it was on its way
    await setup.attach()
    assert setup.table.tables.head.slot == 0


@simulate(seeds=1)
async def test_a_write_that_is_in_a_snapshot_by_now_is_not_reported_as_rejected(
    world: World,
) -> None:
    setup = await started()
    read = setup.table.tables.read

    def trimmed(*args: Any) -> Any:
        setup.table.tables.read = read
        tail = read(*args)
        return tail._replace(head=replace(tail.head, snapshot_slot=1), rows=[])

    setup.table.tables.read = trimmed
    setup.write(PUT)
    assert await setup.responses() == []
    setup.client.drop.assert_called_once()


@simulate(seeds=1)
async def test_a_write_that_meets_a_failover_is_known_not_to_have_happened(world: World) -> None:
    setup = await started()
    setup.table.tables = setup.table.tables.backup()
    setup.write(PUT)
    setup.submit(QUERY)
    assert [each.code for each in await setup.responses()] == [Code.DEADLINE_EXCEEDED]


@pytest.mark.parametrize(
    ("error", "codes", "logins"),
    [
        (AppendFailed(StoreFull("why")), [Code.STORE_FULL], 2),
        (AppendFailed(PermissionDenied("why")), [Code.DEADLINE_EXCEEDED], 2),
        (AppendBlocked(TablesLocked("why")), [Code.DEADLINE_EXCEEDED], 1),
        (TablesLocked("why"), [], 1),
        (StoreFull("why"), [], 2),
        (KeyError("why"), [], 2),
    ],
)
@simulate(seeds=1)
async def test_a_failed_write_is_rejected_only_if_it_was_certainly_not_appended(
    world: World, error: Exception, codes: list[Code], logins: int
) -> None:
    setup = await started()
    setup.fail_next_request(error)
    setup.write(PUT)
    assert (await setup.requests(0.001)).count("exchange") == 1
    assert [each.code for each in await setup.responses()] == codes
    setup.client.drop.assert_called_once()
    assert "why" in setup.follower.problem
    assert (setup.follower.reader.copy is None) == isinstance(error, KeyError)
    await setup.attach()
    setup.submit(QUERY)
    assert await setup.responses()
    assert (setup.follower.problem, setup.open_table.call_count) == (None, logins)


@simulate(seeds=1)
async def test_a_batch_that_the_store_rejects_gets_its_error(world: World) -> None:
    setup = await started()
    setup.submit(messages.Write(1, 2, 1, 0, [PUT]))
    assert [each.code for each in await setup.responses()] == [Code.SESSION_EXPIRED]


@simulate(seeds=1)
async def test_only_a_put_that_has_joined_a_queue_is_told_of_the_grace_period(world: World) -> None:
    setup = await started()
    setup.table.tables = setup.table.tables.backup()
    setup.table.on_lost()
    await setup.attach()
    joining = replace(PUT, sequential=True)
    setup.write(joining, PUT, replace(joining, lease=404))
    _, joined, plain, failed = (await setup.responses())[0].results
    assert joined.ttl_ms > plain.ttl_ms == 0
    assert isinstance(failed, Code)


@simulate(seeds=1)
async def test_an_entry_has_a_limited_size(world: World) -> None:
    setup = await started()
    for _ in range(3):
        setup.write(PUT, size=ENTRY_BYTES // 2)
    assert await setup.requests() == ["exchange"] * 2


@simulate(seeds=1)
async def test_a_lost_connection_is_opened_again_only_for_a_client_and_creates_nothing(
    world: World,
) -> None:
    setup = await started()
    assert setup.follower.has_work
    setup.table.on_lost()
    assert await setup.requests(1) == ["close"]
    assert not setup.follower.has_work
    setup.follower.attach(setup.client)
    setup.follower.detach(setup.client)
    assert await setup.requests(1) == []
    setup.table.tables = Tables()
    assert isinstance((await setup.attach()).drop.call_args.args[0], StoreMissing)
    setup.open_table.assert_called_with(False)


@simulate(seeds=1)
async def test_only_denials_in_a_row_are_counted(world: World) -> None:
    setup = await started()

    async def deny_all_but_the_last_time() -> None:
        setup.table.on_lost()
        setup.open_table.side_effect = PermissionDenied("GRANT")
        for _ in range(DENIALS_MAX - 1):
            assert type((await setup.attach()).drop.call_args.args[0]) is Unavailable

    await deny_all_but_the_last_time()
    for outcome in Unavailable("down"), None:
        setup.open_table.side_effect = outcome
        await setup.attach()
        setup.submit(QUERY)
        await setup.responses()
        await deny_all_but_the_last_time()


@pytest.mark.parametrize("writes", [0, 1])
@simulate(seeds=1)
async def test_a_follower_stops_as_soon_as_its_writes_are_appended(
    world: World, writes: int
) -> None:
    setup = await started()
    if writes:
        setup.write(PUT)
    setup.follower.detach(setup.client)
    setup.follower.stop()
    await asyncio.wait_for(setup.running, 0.001)
    assert setup.table.tables.head.slot == writes


@pytest.mark.parametrize("has_begun", [False, True])
@pytest.mark.parametrize("end", ["unwatch", "detach"])
@simulate(seeds=1)
async def test_a_watch_that_has_ended_gets_nothing_and_keeps_no_connection(
    world: World, end: str, has_begun: bool
) -> None:
    setup = await started()
    watcher = setup.client
    setup.submit(WATCH)
    if has_begun:
        assert await setup.responses()
    if end == "detach":
        setup.follower.detach(watcher)
    else:
        setup.submit(messages.Unwatch(WATCH.id))
    await setup.attach()
    setup.write(PUT)
    assert await setup.requests(IDLE_S + 1) == ["exchange", "close"]
    watcher.send.assert_not_called()


@simulate(seeds=1)
async def test_a_watch_outlasts_another_client_and_sees_a_lease_expire_in_time(
    world: World,
) -> None:
    setup = await started()
    other = setup.client
    setup.submit(WATCH)
    await setup.attach()
    setup.write(replace(PUT, ttl_ms=500))
    setup.submit(WATCH)
    await setup.responses()
    setup.follower.detach(other)
    await asyncio.sleep(0.5)
    assert (await setup.responses())[0].events[0][:2] == (b"x", None)


@simulate(seeds=1)
async def test_a_notification_causes_one_read_and_only_if_it_is_news(world: World) -> None:
    setup = await started()
    setup.submit(WATCH)
    await setup.responses()
    for channel, slot, reads in (EVERYONE, 0, 0), ("other", 9, 0), (EVERYONE, 9, 1):
        setup.table.on_notification(channel, slot)
        assert len(await setup.requests()) == reads
    setup.submit(messages.Unwatch(404))  # the channels stay the same
    setup.table.on_notification(EVERYONE, 0)
    assert await setup.requests() == []
    setup.table.on_lost()
    await setup.responses()
    setup.table.on_notification(EVERYONE, 9)


@simulate(seeds=1)
async def test_behind_a_pooler_a_write_speeds_up_polling_but_a_renewal_does_not(
    world: World,
) -> None:
    setup = await started(can_listen=False)
    setup.write(PUT)
    setup.submit(WATCH)
    await asyncio.sleep(5)
    setup.submit(messages.Write(1, 3, 1, 0, [messages.KeepAlive(404)]))
    assert len(await setup.requests(0.1)) == 1
    setup.write(PUT)
    assert len(await setup.requests(0.1)) > 5


@simulate(seeds=1)
async def test_behind_a_pooler_a_waiter_far_back_polls_rarely(world: World) -> None:
    setup = await started(can_listen=False)
    setup.write(*(messages.Put(b"q/%d" % place, b"") for place in range(10)))
    await setup.responses()
    setup.submit(messages.QueueWatch(1, b"q/", b"q/9\0", messages.NO_REVISION))
    assert 2 < len(await setup.requests(0.5)) < 8


@simulate(seeds=1)
async def test_an_interruption_ends_the_upload_of_a_snapshot(world: World) -> None:
    setup = await started()
    with (
        mock.patch.object(snapshots, "is_chosen", return_value=True),
        mock.patch.object(Tables, "write_parts", side_effect=Unavailable("lost")),
    ):
        setup.write(PUT)
        assert await setup.requests() == ["exchange", "write_parts", "close"]
    # The upload has skipped a part, and would otherwise be published without it.
    await setup.attach()
    assert "publish" not in setup.table.requests
    assert setup.follower.reader.copy.is_at_rest


@simulate(seeds=1)
async def test_a_watcher_begins_to_poll_when_notifications_fail(world: World) -> None:
    setup = await started()
    setup.submit(WATCH)
    await setup.responses()
    setup.table.can_listen = False
    setup.write(PUT)
    assert len(await setup.requests(0.1)) > 5


async def started_command(tables: Tables, access: StoreAccess) -> Setup:
    """The follower of a command of the command line."""
    setup = Setup(can_listen=True)
    setup.table.tables = tables
    setup.follower.reader.access = access
    await setup.attach()
    return setup


@pytest.mark.parametrize("access", [StoreAccess.WATCH, StoreAccess.INSPECT])
@simulate(seeds=1)
async def test_a_command_that_only_looks_creates_no_store(
    world: World, access: StoreAccess
) -> None:
    command = await started_command(Tables(), access)
    assert isinstance(command.client.drop.call_args.args[0], StoreMissing)
    command.open_table.assert_called_with(False)


@pytest.mark.parametrize("access", [StoreAccess.WATCH, StoreAccess.INSPECT])
@simulate(seeds=1)
async def test_a_command_leaves_a_copy_of_the_database_alone_until_it_may_and_does_write(
    world: World, access: StoreAccess
) -> None:
    program = await started()
    program.write(replace(PUT, ttl_ms=500))
    await program.responses()
    copy = program.table.tables.backup()
    command = await started_command(copy, access)
    command.submit(WATCH)
    assert await command.requests(0.5) == ["exchange"]  # although the lease is overdue
    assert (copy.head.slot, len(command.follower.reader.copy.machine.keyspace)) == (1, 1)
    with mock.patch.object(follower, "log"):
        command.write(PUT)
        await command.responses()
    assert copy.head.is_intact == (access is StoreAccess.WATCH)


@simulate(seeds=1)
async def test_an_inspection_expires_leases_only_in_its_copy_and_reloads_before_the_next_entry(
    world: World,
) -> None:
    async def is_served() -> bool:
        command.submit(QUERY)
        return bool(await command.responses())

    program = await started()
    program.write(replace(PUT, ttl_ms=500))
    command = await started_command(program.table.tables, StoreAccess.INSPECT)
    assert [await is_served(), await is_served()] == [True, True]
    assert len(command.follower.reader.copy.machine.keyspace) == 0
    assert program.table.tables.head.slot == 1
    for is_ahead in True, False:
        program.write(PUT)
        await program.responses()
        assert await is_served() != is_ahead
        await command.attach()


@simulate(seeds=1)
async def test_behind_a_pooler_a_wait_that_has_ended_is_forgotten(world: World) -> None:
    setup = await started(can_listen=False)
    setup.write(messages.Put(b"q/0", b""), messages.Put(b"q/1", b""))
    await setup.responses()
    setup.submit(messages.QueueWatch(1, b"q/", b"q/1\0", messages.NO_REVISION))
    assert setup.follower._service.waits
    setup.submit(messages.Unwatch(1))
    assert not setup.follower._service.waits


@simulate(seeds=1)
async def test_nothing_is_kept_for_a_congested_client_that_has_detached(world: World) -> None:
    setup = await started()
    setup.client.congested = True
    setup.client.unsent_bytes = UNSENT_BYTES_MAX + 1
    setup.submit(QUERY)
    setup.submit(messages.QueueWatch(1, b"q/", b"q/1\0", messages.NO_REVISION))
    await setup.responses()
    service = setup.follower._service
    assert (len(service.responder._waiting), service.watchers.count) == (1, 1)
    setup.follower.detach(setup.client)
    assert (len(service.responder._waiting), service.watchers.count) == (0, 0)


@simulate(seeds=1)
async def test_requests_that_wake_the_follower_leave_no_timers_behind(world: World) -> None:
    setup = await started()
    for _ in range(3):
        setup.submit(QUERY)
        await setup.responses()
    assert count_timers(setup.follower) == 1


@simulate(seeds=1)
async def test_the_changes_of_a_write_precede_its_response(world: World) -> None:
    setup = await started()
    setup.submit(WATCH)
    await setup.responses()
    setup.write(PUT)
    sent = [type(each) for each in await setup.responses() if type(each) is not messages.Progress]
    assert sent == [messages.Changes, messages.Written]


@pytest.mark.parametrize("can_listen", [True, False])
@simulate(seeds=1)
async def test_a_paced_watch_causes_no_request_except_for_each_refresh(
    world: World, can_listen: bool
) -> None:
    setup = await started(can_listen=can_listen)
    setup.submit(WATCH)
    await setup.responses()
    setup.submit(messages.Pace(WATCH.id, is_paced=True))
    assert await setup.requests(1) == []
    for expected in ["exchange"], []:  # the first request stops listening
        setup.table.on_notification(EVERYONE, 9)
        assert await setup.requests(1) == expected

    setup.submit(messages.Pace(WATCH.id, is_paced=True))
    assert await setup.requests(1) == ["exchange"]
    setup.write(PUT)
    assert await setup.requests(1) == ["exchange"]
    assert (await setup.responses())[0].events[0][0] == PUT.key

    setup.follower.detach(setup.client)
    assert not setup.follower._service.paced


@pytest.mark.parametrize("request_", [messages.Pace(WATCH.id, is_paced=False), WATCH])
@simulate(seeds=1)
async def test_behind_a_pooler_a_watch_that_is_no_longer_paced_polls_quickly(
    world: World, request_: object
) -> None:
    setup = await started(can_listen=False)
    setup.submit(WATCH)
    setup.submit(messages.Pace(WATCH.id, is_paced=True))
    await asyncio.sleep(5)
    setup.submit(request_)
    assert len(await setup.requests(0.1)) > 5
    assert not setup.follower._service.paced


@simulate(seeds=1)
async def test_behind_a_pooler_a_refresh_does_not_speed_up_polling(world: World) -> None:
    setup = await started(can_listen=False)
    setup.submit(WATCH)
    setup.submit(replace(WATCH, id=2))
    setup.submit(messages.Pace(2, is_paced=True))
    await asyncio.sleep(5)
    setup.submit(messages.Pace(2, is_paced=True))
    assert await setup.requests(0.1) == ["exchange"]


@simulate(seeds=1)
async def test_a_watch_that_is_not_paced_gets_the_writes_of_others_until_it_ends(
    world: World,
) -> None:
    writer = await started()
    setup = await started_command(writer.table.tables, StoreAccess.WATCH)
    setup.submit(WATCH)
    setup.submit(messages.Pace(WATCH.id, is_paced=False))
    setup.submit(messages.Pace(404, is_paced=True))
    await setup.responses()
    writer.write(PUT)
    await writer.responses()
    setup.table.on_notification(EVERYONE, 1)
    assert (await setup.responses())[0].events[0][0] == PUT.key

    setup.submit(messages.Unwatch(WATCH.id))
    setup.table.on_notification(EVERYONE, 2)
    assert await setup.requests() == []


@pytest.mark.parametrize(
    ("put_left_s", "expected"),
    [
        pytest.param(4, [[2, 1], [4, 3], [6, 5]], id="the first put has time"),
        pytest.param(-1, [[2, 1], [4], [6, 3, 5]], id="the first put has expired"),
    ],
)
@simulate(seeds=1)
async def test_a_renewal_goes_first_and_goes_alone_after_one_has_expired_with_another_write(
    world: World, put_left_s: float, expected: list[list[int]]
) -> None:
    """A put of an odd session and a renewal of an even one arrive for each of three rounds. A round
    of its own costs a flush, so only the renewal that follows a rejected entry gets one."""

    def submit(put_left_s: float) -> None:
        for command, left_s in (PUT, put_left_s), (messages.KeepAlive(1), 5):
            commands = [messages.OpenSession(), command]
            expires_ms = int(1000 * (clock.now() + left_s))
            setup.submit(messages.Write(next(sessions), 1, 1, expires_ms, commands))

    def record(writes: list[messages.Write], **options: Any) -> Any:
        entries.append([write.session for write in writes])
        if len(entries) < 3:
            submit(4)
        return append_of(writes, **options)

    setup, entries, sessions = Setup(can_listen=True), [], iter(range(1, 7))
    await setup.attach()
    append_of, setup.follower.reader.append_of = setup.follower.reader.append_of, record
    submit(put_left_s)
    await asyncio.sleep(0.5)
    assert entries == expected
