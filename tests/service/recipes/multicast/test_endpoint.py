"""What a member of a group is told in each kind of failure, on simulated hosts."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

import quorate
from quorate import AsyncGroup, Excluded, GroupMessage, GroupView, HealthReason
from quorate.service.api.messages import batch_suffix
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.multicast import inbox
from quorate.service.recipes.multicast.incarnation import Incarnation
from quorate.service.transports.watch import WatchBuffer
from support.service.client.helpers import spy
from support.service.recipes.objects import Site, on_site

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
    await site.client.delete((await site.client.range(prefix=KEYS))[0].key)
    with pytest.raises(quorate.LeaseExpired):
        await ada.send("too late")
    assert await unread(ada) == [["ada"], "hello", quorate.LeaseExpired, ["ada"]]


@on_site
async def test_compacted_changes_are_not_skipped(site: Site) -> None:
    async def compact(follow: Any) -> None:
        await site.client.put("other", "")
        await site.client.compact(await site.client.put("other", ""))
        await follow()

    site.intercept_once(Incarnation, "follow", compact)
    assert await unread(await join(site, "ada")) == [["ada"], quorate.Compacted, ["ada"]]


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
    with pytest.raises(quorate.InvalidType, match=r"newer.*int"):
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
