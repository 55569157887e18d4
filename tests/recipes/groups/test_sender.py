"""What the caller of a send is told, and that no failed send is written."""

import asyncio
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate import LeaseExpired, OutcomeUnknown, Unavailable, WrongStore
from quorate.recipes.groups.sender import BATCH_BYTES_MAX, RETRY_S, Sender
from quorate.store.api.errors import outcome_of
from support.simulator import World, simulate
from support.timers import count_timers


class Member:
    """A running sender whose writes have these results, and succeed after the last of them."""

    def __init__(self, *results: Any) -> None:
        self.sender = Sender(mock.Mock())
        self.lease = mock.Mock(remaining_s=10)
        self.writes: list[tuple[int, list[str]]] = []
        self._results = iter(results)
        self.task = asyncio.create_task(self.sender.run(self))

    async def write(self, number: int, encoded: bytes) -> bool:
        self.writes.append((number, msgspec.json.decode(encoded)))
        if isinstance(result := next(self._results, True), Exception):
            raise result
        return result

    def send(self, body: str, timeout_s: float = 10) -> asyncio.Task[None]:
        return asyncio.create_task(self.sender.send([msgspec.json.encode(body)], timeout_s))


@simulate(seeds=1)
async def test_sends_follow_each_other_without_delay_also_at_the_largest_size(world: World) -> None:
    member, largest = Member(), "x" * (BATCH_BYTES_MAX - 2)  # the quotes take two bytes
    await member.send(largest)
    await member.send("next")
    assert member.writes == [(1, [largest]), (2, ["next"])]
    assert world.now < RETRY_S


@simulate(seeds=1)
async def test_a_rejected_batch_is_retried_only_while_a_caller_waits(world: World) -> None:
    member = Member(Unavailable(), True, Unavailable(), Unavailable())
    await member.send("awaited")
    with pytest.raises(OutcomeUnknown) as caught:
        await member.send("abandoned", RETRY_S / 4)
    with pytest.raises(OutcomeUnknown):
        await outcome_of(caught.value, None)
    await member.send("next")
    assert member.writes == [(1, ["awaited"])] * 2 + [(2, ["abandoned"])] * 2 + [(2, ["next"])]


@simulate(seeds=1)
async def test_sends_that_an_exclusion_has_failed_are_never_written(world: World) -> None:
    member = Member(Unavailable())
    rejected = member.send("rejected")
    await asyncio.sleep(RETRY_S / 4)
    queued = member.send("queued")
    await asyncio.sleep(0)
    member.sender.abandon(LeaseExpired())
    for send in (rejected, queued):
        with pytest.raises(LeaseExpired):
            await send
    await asyncio.sleep(1)
    assert member.writes == [(1, ["rejected"])]


@simulate(seeds=1)
async def test_a_send_that_fails_just_before_its_batch_is_taken_is_left_out(world: World) -> None:
    member = Member()
    await asyncio.sleep(1)
    send = member.send("failed")
    await asyncio.sleep(0)  # the writing task has been woken, and runs before the caller
    member.sender.abandon(LeaseExpired())
    member.sender.abandon(Unavailable())
    with pytest.raises(LeaseExpired):
        await send
    assert member.writes == []


@simulate(seeds=1)
async def test_nothing_is_written_with_an_expired_lease_and_no_failed_send_is_kept(
    world: World,
) -> None:
    member = Member()
    member.lease.remaining_s = 0
    with pytest.raises(Unavailable):
        await member.send("late")
    assert (member.task.done(), member.writes, member.sender._queue) == (True, [], {})


@simulate(seeds=1)
async def test_a_batch_that_another_store_rejects_stays_in_doubt(world: World) -> None:
    member = Member(WrongStore())
    send = member.send("perhaps read")
    with pytest.raises(WrongStore):
        await asyncio.wait_for(member.task, 1)
    member.sender.abandon(LeaseExpired())
    with pytest.raises(OutcomeUnknown):
        await send


@simulate(seeds=1)
async def test_a_completed_send_leaves_no_timer_behind(world: World) -> None:
    member = Member()
    await member.send("a")
    assert count_timers(member.sender) == 0
