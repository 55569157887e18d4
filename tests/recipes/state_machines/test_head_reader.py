"""Concurrent reads share a request, but never one that was sent before they began."""

import asyncio
from typing import Any
from unittest import mock

from quorate import Unavailable
from quorate.recipes.state_machines.head_reader import HeadReader
from quorate.recipes.state_machines.log import MachineLog
from support.client.helpers import spy
from support.recipes.object_faults import balance, delayed, deposit
from support.recipes.objects import Site, copy_of, on_site


def start_reads(bank: Any, count: int) -> list[asyncio.Task[int]]:
    return [asyncio.create_task(bank.read(balance)) for _ in range(count)]


async def hold_requests(site: Site, bank: Any, count: int) -> list[asyncio.Task[int]]:
    """Start reads while the store is paused. The first has its own request; the rest share one."""
    site.world.host("n1").pause()
    reads = start_reads(bank, count)
    await asyncio.sleep(0.01)
    return reads


@on_site
async def test_concurrent_reads_need_two_requests_and_a_lone_read_needs_no_task(site: Site) -> None:
    """The first of 64 reads cannot know that others will follow, so it asks for itself."""
    bank = await site.open()
    await deposit(bank)
    with spy(MachineLog, "read_head") as read_head:
        assert await asyncio.gather(*start_reads(bank, 64)) == [1] * 64
    assert read_head.call_count == 2
    with mock.patch.object(HeadReader, "_join", None):
        assert [await bank.read(balance) for _ in range(3)] == [1, 1, 1]


@on_site
async def test_a_read_does_not_join_a_request_in_flight(site: Site) -> None:
    """The store responds to two requests before a deposit, and the responses take 1 s. A read that
    begins after the deposit must wait for it, although the copy applies it only after 2 s."""

    async def respond_late(log: MachineLog) -> Any:
        head = await read_head(log)
        await asyncio.sleep(1)
        return head

    bank, other, read_head = await site.open(), await site.open(), MachineLog.read_head
    await deposit(other)
    await bank.read(balance)
    follower = copy_of(bank).follower
    site.patch(follower._log, "read_head", lambda: respond_late(follower._log))
    site.intercept_once(follower, "_advance_batch", delayed(2))
    early = start_reads(bank, 3)
    await asyncio.sleep(0.5)
    await deposit(other)
    assert await bank.read(balance) == 2
    assert await asyncio.gather(*early) == [1, 1, 1]


@on_site
async def test_cancelled_reads_do_not_affect_the_others(site: Site) -> None:
    """The cancelled ones are the lone read, and the read that has started the shared request."""
    bank = await site.open()
    lone, starter, *others = await hold_requests(site, bank, 4)
    lone.cancel(), starter.cancel()
    site.world.host("n1").resume()
    assert await asyncio.gather(*others) == [0, 0]


@on_site
async def test_each_read_has_its_own_timeout_and_its_own_error(site: Site) -> None:
    """The store is paused for 6 s. Three reads time out at 5 s; two that began at 3 s succeed."""
    bank = await site.open()
    early = await hold_requests(site, bank, 3)
    await asyncio.sleep(3)
    late = start_reads(bank, 2)
    await asyncio.sleep(3)
    site.world.host("n1").resume()
    assert await asyncio.gather(*late) == [0, 0]
    errors = {read.exception() for read in early}
    assert [type(error) for error in errors] == [Unavailable] * 3


@on_site
async def test_a_failed_request_gives_its_cause_to_each_read_that_still_waits(site: Site) -> None:
    """Three reads share a request, and the first of them is cancelled before the request fails."""

    async def fail_late() -> None:
        await asyncio.sleep(1)
        raise Unavailable("no leader") from cause

    cause = ConnectionResetError()
    head = HeadReader(mock.Mock(read_head=fail_late))
    _lone, cancelled, *waiting = reads = [asyncio.create_task(head.read()) for _ in range(4)]
    await asyncio.sleep(0.5)
    cancelled.cancel()
    await asyncio.wait_for(asyncio.gather(*reads, return_exceptions=True), 1)
    assert [getattr(read.exception(), "__cause__", None) for read in waiting] == [cause, cause]


@on_site
async def test_closing_the_copy_ends_a_shared_request(site: Site) -> None:
    """The two reads that share it fail at once, and not at their timeout."""
    bank = await site.open()
    lone, *sharing = await hold_requests(site, bank, 3)
    lone.cancel()
    await bank.close()
    await asyncio.sleep(0.01)
    assert ["was closed" in str(read.exception()) for read in sharing] == [True, True]


@on_site
async def test_a_request_that_is_cancelled_before_it_begins_is_not_joined(site: Site) -> None:
    """A program may cancel all tasks of its event loop. Later reads must not wait forever."""
    bank = await site.open()
    reads = start_reads(bank, 2)
    await asyncio.sleep(0)
    copy_of(bank).follower._head._tasks.cancel_soon()
    first, second = await asyncio.gather(*reads, return_exceptions=True)
    assert (first, type(second)) == (0, Unavailable)
    assert await asyncio.wait_for(asyncio.gather(*start_reads(bank, 2)), 1) == [0, 0]
