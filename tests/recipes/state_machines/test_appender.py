"""How calls are batched and retried, and what a caller is told about a call that has failed."""

import asyncio
from typing import Any

import pytest

import quorate
from quorate import OutcomeUnknown, Unavailable, WritesLost
from quorate.recipes.state_machines import appender, log, machine_copy
from quorate.recipes.state_machines.log import MachineLog
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import (
    back_up,
    balance,
    delayed,
    deposit,
    deposit_and_snapshot,
    losing_writes,
    raising,
    restore,
    without_watch,
)
from support.recipes.objects import Site, copy_of, on_site


def add(counter: Any, amount: int = 1) -> asyncio.Task[bytes]:
    return asyncio.create_task(counter.submit(b"%d" % amount))


def total(counter: Counter) -> int:
    return counter.total


@on_site
async def test_entries_and_segments_are_filled_up_to_their_limits(site: Site) -> None:
    counter = await site.open_machine(Counter())
    site.patch(appender, "SEGMENT_ENTRIES_MAX", 2)
    site.patch(machine_copy, "ENTRY_COMMANDS_MAX", 3)
    assert await asyncio.gather(*(add(counter) for _ in range(4))) == [b"1", b"2", b"3", b"4"]
    assert await site.count("log/entries/") == 2
    site.patch(log, "VALUE_BYTES", 2)
    await asyncio.gather(*(add(counter) for _ in range(5)))
    assert [await site.count(f"log/entries/{segment:010x}/") for segment in (0, 1)] == [3, 2]


@on_site
async def test_a_long_segment_stays_open_until_distant_processes_could_use_it(site: Site) -> None:
    site.patch(appender, "SEGMENT_ENTRIES", 1)
    counter = await site.open_machine(Counter())
    for delay_s, segment in ((0, 0), (0, 0), (0, 0), (appender.SEGMENT_S, 1)):
        await asyncio.sleep(delay_s)
        await add(counter)
        assert copy_of(counter).follower.position.segment.number == segment


@on_site
async def test_a_command_that_has_expired_in_the_queue_is_not_sent(site: Site) -> None:
    counter = await site.open_machine(Counter())
    outcome = await copy_of(counter).submit(appender.Command(b"1", deadline=0))
    assert type(outcome.error) is Unavailable
    assert await counter.read(total) == 0


@on_site
async def test_closing_tells_a_call_in_flight_from_one_that_was_not_sent(site: Site) -> None:
    bank = await site.open(Bank, site.client)
    waiter = asyncio.create_task(bank.wait_until(balance))
    site.intercept_once(MachineLog, "append", delayed(60))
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
async def test_only_a_temporary_rejection_is_retried(site: Site) -> None:
    bank = await site.open()
    site.intercept_once(MachineLog, "append", raising(quorate.Overloaded("busy")))
    assert await deposit(bank) == 1
    site.intercept_once(MachineLog, "append", raising(quorate.PermissionDenied("denied")))
    with pytest.raises(quorate.PermissionDenied):
        await deposit(bank)


@on_site
async def test_a_call_in_doubt_moves_on_when_its_segment_ends_without_it(site: Site) -> None:
    async def lose_request(_append: Any) -> None:
        await deposit_and_snapshot(site, 10)
        raise OutcomeUnknown("no response")

    bank = await site.open()
    site.intercept_once(MachineLog, "append", lose_request)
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
async def test_a_cancelled_command_is_not_sent_and_disturbs_no_other(site: Site) -> None:
    counter = await site.open_machine(Counter())
    site.intercept_once(MachineLog, "append", delayed(0.5))
    sent, sent_too = add(counter, 1), add(counter, 2)
    await asyncio.sleep(0.1)
    queued, queued_too = add(counter, 4), add(counter, 8)
    await asyncio.sleep(0.1)
    sent.cancel()
    queued.cancel()
    assert (await sent_too, await queued_too) == (b"3", b"11")

    site.intercept_once(MachineLog, "append", raising(OutcomeUnknown("no response")))
    in_doubt = add(counter, 16)
    await asyncio.sleep(0.01)
    in_doubt.cancel()
    await asyncio.sleep(1)
    assert await counter.read(total) == 11


@on_site
async def test_a_background_command_leaves_the_notice_of_a_loss_to_the_program(site: Site) -> None:
    counter = await site.open_machine(Counter())
    async with losing_writes(site, counter):
        await add(counter, 10)
    command = appender.Command(
        b"1", copy_of(counter).follower.waiters.clock() + 5, has_caller=False
    )
    assert (await copy_of(counter).submit(command)).unwrap() == b"1"
    with pytest.raises(WritesLost):
        await counter.read_local(total)


@on_site
async def test_a_stopped_copy_sends_no_background_command(site: Site) -> None:
    counter = await site.open_machine(Counter())
    with pytest.raises(OutcomeUnknown):
        await counter.submit(b"not a number")
    command = appender.Command(
        b"1", copy_of(counter).follower.waiters.clock() + 5, has_caller=False
    )
    assert isinstance((await copy_of(counter).submit(command)).error, quorate.Diverged)
    assert await site.count("log/entries/") == 1


@on_site
async def test_an_old_segment_is_closed_as_soon_as_it_is_long(site: Site) -> None:
    site.patch(appender, "SEGMENT_ENTRIES", 2)
    counter = await site.open_machine(Counter())
    for segment in (0, 0, 1):
        await add(counter)
        assert copy_of(counter).follower.position.segment.number == segment
        await asyncio.sleep(appender.SEGMENT_S)


@on_site
async def test_closing_fails_the_sent_and_the_queued_commands_of_a_machine(site: Site) -> None:
    counter = await site.open_machine(Counter())
    site.intercept_once(MachineLog, "append", delayed(60))
    sent = add(counter)
    await asyncio.sleep(0.1)
    queued = add(counter)
    await asyncio.sleep(0.1)
    await counter.close()
    await asyncio.sleep(0.1)
    assert [type(task.exception()) for task in (sent, queued)] == [OutcomeUnknown, Unavailable]


@on_site
async def test_a_command_that_waits_while_writes_are_lost_is_not_sent(site: Site) -> None:
    counter = await site.open_machine(Counter())
    async with losing_writes(site, counter):
        await add(counter)
    command = appender.Command(b"10", copy_of(counter).follower.waiters.clock() + 5)
    assert type((await copy_of(counter).submit(command)).error) is WritesLost
    assert await counter.read(total) == 0


@on_site
async def test_a_command_above_the_size_of_an_entry_is_sent_alone(site: Site) -> None:
    counter = await site.open_machine(Counter())
    site.patch(log, "VALUE_BYTES", 2)
    assert await asyncio.gather(add(counter, 100), add(counter, 200)) == [b"100", b"300"]
    assert await site.count("log/entries/") == 2


@on_site
async def test_a_call_that_has_moved_to_a_new_entry_is_no_longer_in_doubt(site: Site) -> None:
    async def lose_request(_append: Any) -> None:
        await deposit_and_snapshot(site, 10)
        site.intercept_once(MachineLog, "append", raising(quorate.PermissionDenied("denied")))
        raise OutcomeUnknown("no response")

    bank = await site.open()
    site.intercept_once(MachineLog, "append", lose_request)
    with pytest.raises(quorate.PermissionDenied):
        await deposit(bank)
