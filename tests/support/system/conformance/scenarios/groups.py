"""Process groups: messages and views."""

import asyncio
import itertools
from dataclasses import dataclass
from functools import partial

from quorate import AsyncGroup, Client, Excluded, GroupMessage, GroupView
from support.system.conformance.stage import Stage
from support.waiting import HANG_S, eventually


@dataclass
class Bid:
    number: int


@dataclass
class Close:
    pass


async def _until_close(group: AsyncGroup) -> list:
    events = []
    while getattr(event := await group.receive(), "body", None) != Close():
        events.append(event)
    return events


async def members_of_a_group_read_each_message_once_and_in_one_order(stage: Stage) -> None:
    """No outcome is unknown, not even on a store without sessions."""
    numbers = itertools.count()
    options = {"messages": Bid | Close, "ttl": HANG_S}
    sent = {"ada": [], "bo": []}

    async def bid(group: AsyncGroup) -> None:
        bids = [Bid(next(numbers)) for _ in range(3)]
        sent[group.me.info] += bids
        await asyncio.gather(*map(group.send, bids))

    async def has_keys(count: int) -> bool:
        return await stage.client.count(prefix=f"quorate/groups/{stage.name}/") == count

    async with stage.client.join_group(stage.name, "ada", **options) as ada:
        await ada.receive()
        async with stage.rival.join_group(stage.name, "bo", **options) as bo:
            await stage.outage(partial(bid, ada), partial(bid, bo))
            await bo.send(Close())
            view, *messages = await _until_close(ada)
            assert await _until_close(bo) == [view, *messages]
            assert view == GroupView((ada.me, bo.me), (bo.me,), (), bo.me.id)
            for name, bids in sent.items():
                assert [message.body for message in messages if message.sender.info == name] == bids
            assert await stage.client.members(stage.name) == ["ada", "bo"]
            assert await has_keys(5)
        assert (await ada.receive()).left == (bo.me,)
    await eventually(partial(has_keys, 0))


async def each_join_of_a_group_leaves_a_trace_that_outlasts_the_member(stage: Stage) -> None:
    """A member needs that trace to tell whether it has missed anything before a compaction."""
    prefix = f"quorate/groups/{stage.name}/"
    async with stage.client.join_group(stage.name, "ada", messages=str, ttl=HANG_S):
        member, marker = await stage.client.range(prefix=prefix)
        async with stage.rival.join_group(stage.name, "bo", ttl=HANG_S):
            joined_at = max(item.create_revision for item in await stage.rival.range(prefix=prefix))
        rewritten = (await stage.client.range(prefix=prefix))[-1]
        assert rewritten.key == marker.key
        assert (rewritten.mod_revision, rewritten.lease) == (joined_at, member.lease)
    await stage.outage()


async def a_blocking_member_of_a_group_in_a_namespace_is_told_of_its_exclusion(
    stage: Stage,
) -> None:
    def program() -> None:
        with Client(stage.where, namespace="north", timeout=HANG_S) as client:
            with client.join_group(stage.name, {"port": 1}, messages=int, ttl=HANG_S) as group:
                former = group.me
                group.send(1)
                assert next(group).members == (former,)
                assert next(group) == GroupMessage(former, 1)
                client.delete(client.range(prefix=f"quorate/groups/{stage.name}/")[0].key)
                assert isinstance(next(group), Excluded)
                group.send(2)
                assert set(next(group).members) == {group.me} != {former}
                assert next(group) == GroupMessage(group.me, 2)
            assert list(group) == []

    async with stage.client.join_group(stage.name, "outside the namespace", ttl=HANG_S):
        await asyncio.to_thread(program)
    await stage.outage()
