"""What a member of a group is told in each kind of failure, on simulated hosts."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from dataclasses import make_dataclass
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

import quorate
from quorate import AsyncGroup, Excluded, GroupMessage, GroupView, HealthReason
from quorate.recipes.groups import inbox
from quorate.recipes.groups.incarnation import Incarnation
from quorate.recipes.groups.membership import RETRY_S
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.items import Change, KeyEvent
from quorate.store.api.key_layout import BATCHES_FOLDER, VIEW_MARKER, batch_suffix
from quorate.store.transports.watch import WatchBuffer
from support.client.helpers import spy
from support.recipes.object_faults import delayed
from support.recipes.objects import Site, on_site

KEYS = b"quorate/groups/g/"


async def join(site: Site, name: str, kind: Any = str, ttl: float = 60) -> AsyncGroup:
    block = site.client.join_group("g", name, messages=kind, ttl=ttl)
    return await site.stack.enter_async_context(block)


async def unread(group: AsyncGroup) -> list[Any]:
    """The bodies, the names in views, and the causes of exclusions, until the group is quiet."""
    events: list[Any] = []
    while True:
        try:
            match await group.receive(wait=3):
                case GroupMessage(_, body):
                    events.append(body)
                case GroupView(members):
                    events.append([member.info for member in members])
                case Excluded(cause):
                    events.append(type(cause))
        except TimeoutError:
            return events


async def exclude_oldest(site: Site) -> None:
    await site.client.delete((await site.client.range(prefix=KEYS))[0].key)


def failing_with(error: Exception) -> Any:
    return mock.AsyncMock(side_effect=error)


@on_site
async def test_a_listed_member_is_in_views_but_has_no_watch(site: Site) -> None:
    ada = await join(site, "ada")
    await ada.send("hello")
    with spy(ClientCore, "begin_watch") as watch, spy(ClientCore, "read") as read:
        listed = await join(site, "listed", None)
        assert await unread(ada) == [["ada"], "hello", ["ada", "listed"]]
    assert watch.call_count == read.call_count == 0
    with pytest.raises(quorate.UsageError, match="messages="):
        await listed.send("hello")


@on_site
async def test_concurrent_sends_share_writes_of_limited_size(site: Site) -> None:
    ada = await join(site, "ada")
    bodies = [f"{number:10000}" for number in range(40)]
    with spy(Incarnation, "write") as write:
        await asyncio.gather(*map(ada.send, bodies))
    assert write.call_count == 2
    with pytest.raises(quorate.InvalidValue, match="262144"):
        await ada.send(*bodies)
    with pytest.raises(quorate.InvalidType, match="int"):
        await ada.send("fits", 1)
    assert await unread(ada) == [["ada"], *bodies]


@on_site
async def test_a_joiner_gets_what_is_sent_while_it_reads_the_members(site: Site) -> None:
    ada = await join(site, "ada")

    async def late(read: Any) -> Any:
        await ada.send("early")
        await join(site, "cy")
        return await read()

    site.intercept_once(Incarnation, "_read_members", late)
    assert await unread(await join(site, "bo")) == [["ada", "bo"], "early", ["ada", "bo", "cy"]]


@on_site
async def test_the_creator_of_the_view_marker_sees_a_join_before_that_creation(site: Site) -> None:
    """Bo joins in the revision after ada's join, and ada creates the marker in the one after that.

    Ada may skip the revision that follows her join only if it is that of her own marker.
    """

    async def let_bo_join_first(create: Any) -> Any:
        site.intercept_once(Incarnation, "_create_view_marker", delayed(1))
        joining.append(asyncio.create_task(join(site, "bo")))
        await asyncio.sleep(0.1)
        revision = await create()
        assert revision is not None
        return revision

    joining: list[asyncio.Task[AsyncGroup]] = []
    site.intercept_once(Incarnation, "_create_view_marker", let_bo_join_first)
    assert await unread(await join(site, "ada")) == [["ada"], ["ada", "bo"]]
    assert await unread(await joining[0]) == [["ada", "bo"]]


@on_site
async def test_a_delayed_write_is_delivered_once_and_in_its_place(site: Site) -> None:
    ada = await join(site, "ada")
    delayed = []

    async def reject(_: Any) -> None:
        raise quorate.Unavailable

    async def delay(write: Any) -> None:
        delayed.append(write)
        site.intercept_once(Incarnation, "write", reject)
        raise quorate.OutcomeUnknown("no response")

    site.intercept_once(Incarnation, "write", delay)
    with pytest.raises(quorate.OutcomeUnknown):
        await ada.send("first", timeout=0.01)
    with pytest.raises(quorate.Unavailable):
        await ada.send("never", timeout=0.01)
    await ada.send("second")
    await delayed[0]()
    assert await unread(ada) == [["ada"], "first", "second"]


@on_site
async def test_a_slow_reader_is_excluded_and_rejoins_only_once_it_knows(site: Site) -> None:
    site.patch(inbox, "UNREAD_BYTES_MAX", 1000)
    ada = await join(site, "ada")
    first, large = ada.me, "x" * 1000
    await ada.send(large)
    await ada.send("missed")
    await asyncio.sleep(3)
    assert await site.client.members("g") == []
    assert [problem.reason for problem in site.client.health().problems] == [HealthReason.EXCLUDED]
    with pytest.raises(quorate.LeaseExpired):
        await ada.send("rejected")
    assert await unread(ada) == [["ada"], large, quorate.Overloaded, ["ada"]]
    assert ada.view.members == (ada.me,) != (first,)
    await ada.send("back")
    assert await unread(ada) == ["back"]
    assert site.client.health().ok


@on_site
async def test_a_partitioned_member_is_told_without_the_store(site: Site) -> None:
    ada = await join(site, "ada", ttl=2)
    site.world.host("n1").isolate()
    with pytest.raises(quorate.OutcomeUnknown, match="excluded"):
        await ada.send("in doubt")
    assert await unread(ada) == [["ada"], quorate.LeaseExpired]
    site.world.host("n1").heal()
    await ada.send("back", timeout=60)
    assert await unread(ada) == [["ada"], "back"]


@on_site
async def test_the_old_member_has_left_before_the_new_one_joins(site: Site) -> None:
    ada = await join(site, "ada")
    site.intercept_once(ClientCore, "revoke", lambda _: asyncio.sleep(0))
    ada._endpoint._incarnation.lease.expired.set()
    assert await unread(ada) == [["ada"], quorate.LeaseExpired, ["ada"]]


@on_site
async def test_a_removed_member_cannot_send_before_it_has_noticed(site: Site) -> None:
    async def lag(receive: Any) -> Any:
        await asyncio.sleep(1)
        return await receive()

    site.intercept_once(WatchBuffer, "next", lag)
    ada = await join(site, "ada")
    await ada.send("hello")
    await exclude_oldest(site)
    with pytest.raises(quorate.LeaseExpired):
        await ada.send("too late")
    assert await unread(ada) == [["ada"], "hello", quorate.LeaseExpired, ["ada"]]


@contextlib.asynccontextmanager
async def compacted_gap(site: Site, group: AsyncGroup) -> AsyncIterator[None]:
    """Stop a member's watch during a block, and let it resume after a compaction."""
    await unread(group)
    table = group._core._transport._watches
    watch = next(iter(table._watches.values()))
    table.end(watch)
    yield
    await site.client.put("other", "")
    await site.client.compact(await site.client.put("other", ""))
    table._watches[watch.id] = watch
    table._resume(watch)


@on_site
async def test_a_member_continues_after_a_compaction_if_nothing_has_happened(site: Site) -> None:
    async with site.client.join_group("g", "first", messages=str):  # it has the view marker
        ada = await join(site, "ada")
        await ada.send("before")
    for body in "once", "twice":
        async with compacted_gap(site, ada):
            pass
        await asyncio.sleep(1)
        await ada.send(body)
        assert await unread(ada) == [body]


@on_site
async def test_a_member_continues_after_a_compaction_right_after_its_join(site: Site) -> None:
    async def compact(follow: Any) -> None:
        await site.client.put("other", "")
        await site.client.compact(await site.client.put("other", ""))
        await follow()

    site.intercept_once(Incarnation, "follow", compact)
    assert await unread(await join(site, "ada")) == [["ada"]]


@pytest.mark.parametrize(
    "missed", ["message", "join", "leave", "visit", "listed visit", "unmarked visit"]
)
def test_a_member_is_told_of_any_event_that_was_compacted(
    monkeypatch: pytest.MonkeyPatch, missed: str
) -> None:
    async def miss(site: Site) -> None:
        ada = await join(site, "ada")
        bo = await site.stack.enter_async_context(contextlib.AsyncExitStack())
        await bo.enter_async_context(site.client.join_group("g", "bo", ttl=60))
        async with compacted_gap(site, ada):
            if missed == "message":
                await ada.send("missed")
            elif missed == "join":
                await join(site, "cy", None)
            elif missed == "leave":
                await bo.aclose()
            else:
                kind = None if missed == "listed visit" else str
                async with site.client.join_group("g", "cy", messages=kind):
                    if missed == "unmarked visit":
                        await site.client.delete(KEYS + VIEW_MARKER)
        assert (await unread(ada))[:1] == [quorate.Compacted]

    on_site(miss)(monkeypatch)


@on_site
async def test_a_stale_snapshot_proves_nothing(site: Site) -> None:
    async def stale(receive: Any) -> Any:
        items = await site.client.range(prefix=KEYS)
        events = tuple(KeyEvent(item.key, item) for item in items)
        return Change(items.revision - 1, events, True, items.store_id)

    site.intercept_once(WatchBuffer, "next", stale)
    assert await unread(await join(site, "ada")) == [["ada"], quorate.Compacted, ["ada"]]


@on_site
async def test_the_creation_of_the_view_marker_is_retried(site: Site) -> None:
    async def reject_next_write(create: Any) -> Any:
        with mock.patch.object(ClientCore, "write", side_effect=quorate.Unavailable()):
            return await create()

    site.intercept_once(Incarnation, "_create_view_marker", reject_next_write)
    await unread(await join(site, "ada"))
    assert await site.client.count(prefix=KEYS + VIEW_MARKER) == 1


@on_site
async def test_health_warns_about_a_backlog_until_it_is_read(site: Site) -> None:
    async def reasons_after_sending() -> list[HealthReason]:
        await ada.send("x" * 1500)
        await asyncio.sleep(1)
        return [problem.reason for problem in site.client.health().problems]

    site.patch(inbox, "UNREAD_BYTES_MAX", 10_000)
    ada = await join(site, "ada")
    assert await reasons_after_sending() == []
    assert await reasons_after_sending() == [HealthReason.GROUP_BACKLOG]
    assert site.client.health().ok
    assert len(await unread(ada)) == 3
    assert not site.client.health().problems


@on_site
async def test_a_stream_does_not_continue_in_another_store(site: Site) -> None:
    async def from_another_store(receive: Any) -> Any:
        return (await receive())._replace(store_id=1)

    site.intercept_once(WatchBuffer, "next", from_another_store)
    ada = await join(site, "ada")
    await join(site, "bo", None)
    assert await unread(ada) == [["ada"], quorate.WrongStore, ["bo", "ada"]]


@on_site
async def test_a_full_store_rejects_sends_and_keeps_the_member(site: Site) -> None:
    ada = await join(site, "ada")
    await site.client.set_limits(quota_bytes=1)
    with pytest.raises(quorate.StoreFull):
        await ada.send("rejected")
    await site.client.set_limits(quota_bytes=1 << 20)
    await ada.send("accepted")
    assert await unread(ada) == [["ada"], "accepted"]


@on_site
async def test_an_unreadable_message_raises_in_its_place(site: Site) -> None:
    newer, older = await join(site, "newer", str | int), await join(site, "older")
    await older.receive()
    await newer.send(1, "text")
    lease = (await site.client.range(prefix=KEYS))[0].lease
    await site.client.put(KEYS + batch_suffix(lease), b"\xc1", lease=lease)
    with pytest.raises(quorate.InvalidType, match=r"newer.*must be str, got 1"):
        await older.receive()
    assert await older.receive(wait=0) == GroupMessage(newer.me, "text")
    with pytest.raises(quorate.InvalidType, match="newer"):
        await older.receive()


@on_site
async def test_a_closed_client_ends_the_stream_with_an_error(site: Site) -> None:
    ada = await join(site, "ada")
    await unread(ada)
    await site.client.close()
    for call in (anext(ada), ada.send("late")):
        with pytest.raises(quorate.Unavailable, match="closed"):
            await call


@on_site
async def test_leaving_ends_the_membership_the_loop_the_sends_and_all_tasks(site: Site) -> None:
    async def read_all() -> list[Any]:
        return [event async for event in bo]

    ada = await join(site, "ada")
    first = ada.me
    async with site.client.join_group("g", "bo", messages=str, ttl=60) as bo:
        reading = asyncio.create_task(read_all())
        site.intercept_once(Incarnation, "write", lambda _: asyncio.Event().wait())
        sending = asyncio.create_task(bo.send("in flight"))
        await asyncio.sleep(1)
    assert await site.client.members("g") == ["ada"]
    assert await asyncio.wait_for(reading, 1) == [bo.view]
    with pytest.raises(quorate.OutcomeUnknown, match="left"):
        await sending
    assert await unread(ada) == [["ada"], ["ada", "bo"], ["ada"]]
    assert (ada.view.left, ada.me) == ((bo.me,), first)


@on_site
async def test_no_task_outlives_the_block_of_a_member_that_was_cut_off(site: Site) -> None:
    async with site.client.join_group("g", "ada", messages=str, ttl=2) as ada:
        site.world.host("n1").isolate()
        assert await unread(ada) == [["ada"], quorate.LeaseExpired]
    assert ada._endpoint._task.done()


@on_site
async def test_a_group_rejects_another_event_loop_and_writes_no_empty_send(site: Site) -> None:
    ada = await join(site, "ada")
    with spy(Incarnation, "write") as write:
        await ada.send()
    assert write.call_count == 0
    await unread(ada)
    for call in (ada.send("hello"), ada.receive(wait=1)):
        with mock.patch("asyncio.get_running_loop"), pytest.raises(quorate.UsageError, match="'g'"):
            call.send(None)


@on_site
async def test_neither_a_backlog_nor_rejected_sends_block_the_event_loop(site: Site) -> None:
    async def lets_others_run(call: Any) -> bool:
        other = asyncio.create_task(asyncio.Event().wait())
        other.cancel()
        with contextlib.suppress(quorate.LeaseExpired):
            await call
        return other.done()

    ada = await join(site, "ada")
    await ada.receive()
    await ada.send("unread")
    await exclude_oldest(site)
    await asyncio.sleep(1)
    assert await lets_others_run(ada.send("rejected"))
    assert await lets_others_run(ada.receive())


@on_site
async def test_a_failed_join_leaves_no_member(site: Site) -> None:
    async def from_another_store(page: Any) -> Any:
        return replace(await page(), store_id=1)

    for read, expected in (
        (from_another_store, quorate.Unavailable),
        (failing_with(quorate.Compacted()), quorate.Unavailable),
        (failing_with(quorate.PermissionDenied()), quorate.PermissionDenied),
    ):
        site.intercept_once(ClientCore, "page", read)
        with pytest.raises(expected):
            await join(site, "ada")
        assert await site.client.members("g") == []


@on_site
async def test_the_first_view_has_the_members_of_all_pages(site: Site) -> None:
    for name in ("ada", "bo"):
        await join(site, name, None)
    page = ClientCore.page
    site.patch(ClientCore, "page", lambda core, request: page(core, replace(request, limit=1)))
    assert await unread(await join(site, "cy")) == [["ada", "bo", "cy"]]


@on_site
async def test_a_member_that_cannot_go_on_leaves_the_group(site: Site) -> None:
    site.intercept_once(Incarnation, "follow", failing_with(MemoryError()))
    ada = await join(site, "ada")
    with pytest.raises(MemoryError):
        await unread(ada)
    await asyncio.sleep(1)
    assert await site.client.members("g") == []


@on_site
async def test_rejoining_is_retried_until_access_is_denied_or_the_client_is_closed(
    site: Site,
) -> None:
    ada, bo = await join(site, "ada"), await join(site, "bo")
    attempt = mock.AsyncMock(side_effect=[quorate.Unavailable(), quorate.PermissionDenied()])
    site.patch(Incarnation, "join", attempt)
    await exclude_oldest(site)
    began = site.world.now
    with pytest.raises(quorate.PermissionDenied):
        await unread(ada)
    assert site.world.now - began >= RETRY_S / 4

    attempt.side_effect = quorate.Unavailable("no leader")
    await exclude_oldest(site)
    assert (await unread(bo))[-1] == quorate.LeaseExpired
    await site.client.close()
    with pytest.raises(quorate.Unavailable):
        await unread(bo)


@on_site
async def test_only_its_own_batch_in_the_stream_confirms_a_send(site: Site) -> None:
    async def write_late_without_response(write: Any) -> None:
        await bo.send("other")
        await asyncio.sleep(1)
        assert not sending.done()
        await write()
        await asyncio.Event().wait()

    ada, bo = await join(site, "ada"), await join(site, "bo")
    site.intercept_once(Incarnation, "write", write_late_without_response)
    sending = asyncio.create_task(ada.send("own"))
    await sending
    assert await unread(bo) == [["ada", "bo"], "other", "own"]


@on_site
async def test_unread_views_count_against_the_limit(site: Site) -> None:
    site.patch(inbox, "UNREAD_BYTES_MAX", 3 * inbox.ENTRY_BYTES)
    ada = await join(site, "ada")
    for name in "bcd":
        await join(site, name, None)
    await asyncio.sleep(1)
    assert (await unread(ada))[:4] == [["ada"], ["ada", "b"], ["ada", "b", "c"], quorate.Overloaded]


@on_site
async def test_the_info_of_a_member_in_an_unread_view_counts_against_the_limit(site: Site) -> None:
    """Each name has 6,000 characters, so two of them exceed the limit. Short names would not."""
    site.patch(inbox, "UNREAD_BYTES_MAX", 10_000)
    ada = await join(site, "ada")
    for letter in "bcd":
        await join(site, letter * 6_000, None)
    await asyncio.sleep(1)
    assert (await unread(ada))[3] is quorate.Overloaded


@on_site
async def test_other_writes_to_the_keys_of_a_group_are_no_events(site: Site) -> None:
    ada = await join(site, "ada")
    await join(site, "bo", None)
    bo = (await site.client.range(prefix=KEYS))[1]
    batch_key = KEYS + batch_suffix(bo.lease)
    await site.client.put(bo.key, bo.value, lease=bo.lease)
    await site.client.put(KEYS + BATCHES_FOLDER, '"no member"', lease=bo.lease)
    await site.client.put(KEYS + b"malformed", "{", lease=bo.lease)
    await site.client.delete(KEYS + b"malformed")
    await site.client.put(batch_key, "[]", lease=bo.lease)  # a batch without messages
    await site.client.delete(batch_key)
    await site.client.delete(bo.key)
    await site.client.put(batch_key, '["late"]', lease=bo.lease)
    await ada.send("end")
    assert await unread(ada) == [["ada"], ["ada", "bo"], ["ada"], "end"]


@on_site
async def test_a_new_class_of_messages_is_not_taken_for_one_with_the_same_fields(
    site: Site,
) -> None:
    deposit, withdrawal = (make_dataclass(name, [("cents", int)]) for name in ("In", "Out"))
    newer, older = await join(site, "new", withdrawal), await join(site, "old", deposit | str)
    await older.receive()
    await newer.send(withdrawal(5))
    with pytest.raises(quorate.InvalidType, match="got Out"):
        await older.receive()


@on_site
async def test_the_info_of_a_member_comes_back_the_same_or_is_rejected(site: Site) -> None:
    info = {"address": ("host", 80), 1: b"key"}
    async with site.client.join_group("web", info, messages=str) as group:
        assert [group.me.info] == await site.client.members("web") == [info]
    with pytest.raises(quorate.InvalidType, match=r"info\['me'\] must be of a built-in type"):
        site.client.join_group("web", {"me": group.me})
