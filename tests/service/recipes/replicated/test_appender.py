"""How calls are batched and retried, and what a caller is told about a call that has failed."""

import asyncio
from typing import Any

import pytest

import quorate
from quorate import OutcomeUnknown, Unavailable, WritesLost
from quorate.service.recipes.replicated import appender, log
from quorate.service.recipes.replicated.definition import definition_of
from quorate.service.recipes.replicated.log import ObjectLog
from support.service.recipes.bank import Bank
from support.service.recipes.object_faults import (
    NewerBank,
    back_up,
    balance,
    copy_of,
    delayed,
    deposit,
    deposit_and_snapshot,
    raising,
    restore,
    with_directory,
    without_watch,
)
from support.service.recipes.objects import Site, on_site

ENCODED_DEPOSIT = definition_of(Bank).commands["deposit"].encode(("a", 1), {})


@on_site
async def test_entries_and_segments_are_filled_up_to_their_limits(site: Site) -> None:
    bank = await site.open()
    site.patch(log, "SEGMENT_ENTRIES", 2)
    site.patch(appender, "ENTRY_CALLS_MAX", 3)
    await asyncio.gather(*(deposit(bank) for _ in range(4)))
    assert await site.count("log/entries/") == 2
    site.patch(log, "VALUE_BYTES", 2 * len(ENCODED_DEPOSIT))
    await asyncio.gather(*(deposit(bank) for _ in range(5)))
    assert [await site.count(f"log/entries/{segment:010x}/") for segment in (0, 1)] == [3, 2]
    assert await site.count("writer") == 0


@on_site
async def test_a_tentative_call_of_the_largest_size_is_committed(site: Site) -> None:
    async with with_directory(site, site.client) as bank:
        site.patch(log, "VALUE_BYTES", len(ENCODED_DEPOSIT))  # the call's origin comes on top
        call = await bank.call_tentative(Bank.deposit, "a", 1)
        assert (await bank.wait_committed(call.number, wait=1)).result() == 1


@on_site
async def test_closing_tells_a_call_in_flight_from_one_that_was_not_sent(site: Site) -> None:
    bank = await site.open(Bank, site.client)
    waiter = asyncio.create_task(bank.wait_until(balance))
    site.intercept_once(ObjectLog, "append", delayed(60))
    sent = deposit(bank)
    await asyncio.sleep(0.1)
    queued = deposit(bank)
    await asyncio.sleep(0.1)
    await site.client.close()
    await asyncio.sleep(0.1)
    errors = [task.exception() for task in (sent, queued, waiter)]
    assert list(map(type, errors)) == [OutcomeUnknown, Unavailable, Unavailable]
    with pytest.raises(OutcomeUnknown, match="an id"):
        await site.new_client().resolve(errors[0])


@on_site
async def test_a_cancelled_call_is_not_sent_and_disturbs_no_other(site: Site) -> None:
    bank = await site.open()
    site.intercept_once(ObjectLog, "append", delayed(0.5))
    sent, sent_too = deposit(bank, 1), deposit(bank, 2)
    await asyncio.sleep(0.1)
    queued, queued_too = deposit(bank, 4), deposit(bank, 8)
    await asyncio.sleep(0.1)
    sent.cancel()
    queued.cancel()
    assert (await sent_too, await queued_too) == (3, 11)

    site.intercept_once(ObjectLog, "append", raising(OutcomeUnknown("no response")))
    in_doubt = deposit(bank, 16)
    await asyncio.sleep(0.1)
    in_doubt.cancel()
    await asyncio.sleep(1)
    assert await bank.read(balance) == 11


@on_site
async def test_only_a_temporary_rejection_is_retried(site: Site) -> None:
    bank = await site.open()
    site.intercept_once(ObjectLog, "append", raising(quorate.Overloaded("busy")))
    assert await deposit(bank) == 1
    site.intercept_once(ObjectLog, "append", raising(quorate.PermissionDenied("denied")))
    with pytest.raises(quorate.PermissionDenied):
        await deposit(bank)


@on_site
async def test_a_call_in_doubt_moves_on_when_its_segment_ends_without_it(site: Site) -> None:
    async def lose_request(_append: Any) -> None:
        await deposit_and_snapshot(site, 10)
        raise OutcomeUnknown("no response")

    bank = await site.open()
    site.intercept_once(ObjectLog, "append", lose_request)
    assert await deposit(bank) == 11


@on_site
async def test_a_call_for_a_closed_segment_is_known_to_have_no_effect(site: Site) -> None:
    bank = await site.open()
    async with without_watch(site, bank):
        await deposit_and_snapshot(site, 10)
        with pytest.raises(Unavailable):
            await deposit(bank)
        call = deposit(bank, 2)
        await asyncio.sleep(0.1)
    assert await call == 12


@on_site
async def test_a_call_that_waits_while_writes_are_lost_is_not_applied(site: Site) -> None:
    bank = await site.open()
    backup = await back_up(site)
    await deposit(bank)
    async with without_watch(site, bank):
        await restore(site, backup)
        call = deposit(bank, 10)
        await asyncio.sleep(0.1)
    with pytest.raises(WritesLost):
        await call
    assert await bank.read(balance) == 0


@on_site
async def test_a_background_call_leaves_the_notice_of_a_loss_to_the_program(site: Site) -> None:
    bank = await site.open()
    backup = await back_up(site)
    await deposit(bank, 10)
    async with without_watch(site, bank):
        await restore(site, backup)
    result = await copy_of(bank)._appender.submit(ENCODED_DEPOSIT, has_caller=False)
    assert result.unwrap() == 1
    with pytest.raises(WritesLost):
        await bank.read_local(balance)


@on_site
async def test_a_stopped_copy_sends_no_background_call(site: Site) -> None:
    old, new = await site.open(), await site.open(NewerBank)
    await new.call(NewerBank.set_motto, "save")
    await asyncio.sleep(0.1)
    result = await copy_of(old)._appender.submit(ENCODED_DEPOSIT, has_caller=False)
    assert isinstance(result.error, quorate.IncompatibleVersion)
    assert await new.read(balance) == 0
