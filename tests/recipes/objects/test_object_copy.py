"""What a copy does when it is opened and closed, and while a caller waits for a condition."""

import asyncio
from typing import Any

import pytest

from quorate import Unavailable, WritesLost
from quorate.recipes.objects.calls import runner
from quorate.recipes.objects.offline.journal import CallJournal
from quorate.recipes.state_machines import snapshotter
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import MachineLog
from support.recipes.bank import Bank
from support.recipes.object_faults import (
    balance,
    delayed,
    deposit,
    losing_writes,
    offline,
    with_directory,
)
from support.recipes.objects import Site, copy_of, on_site


async def online(site: Site) -> Any:
    return await with_directory(site, site.new_client()).__aenter__()


@on_site
async def test_a_read_does_not_create_the_object(site: Site) -> None:
    assert await site.client.replicated("bank", Bank).read(balance) == 0
    assert not await site.log.exists()


@on_site
async def test_a_directory_works_offline_as_soon_as_it_has_been_opened(site: Site) -> None:
    copy_of(await online(site))._stop()  # as if the process were killed
    assert await offline(site).read_local(balance) == 0


@on_site
async def test_another_thread_reads_neither_an_unchecked_nor_an_unsaved_state(site: Site) -> None:
    async def load_and_read(load: Any) -> None:
        await load()
        outcomes.append(copy_of(bank).read_in_any_thread(balance, (), {}))

    bank, outcomes = site.client.replicated("bank", Bank), []
    site.intercept_once(LocalCopy, "_load", load_and_read)
    await bank.read(balance)
    outcomes.append(copy_of(await online(site)).read_in_any_thread(balance, (), {}))
    assert outcomes == [None, None]


@on_site
async def test_another_thread_does_not_read_past_an_unreported_loss(site: Site) -> None:
    bank = await site.open()
    async with losing_writes(site, bank):
        await deposit(bank)
    assert copy_of(bank).read_in_any_thread(balance, (), {}) is None
    with pytest.raises(WritesLost):
        await bank.read_local(balance)
    assert copy_of(bank).read_in_any_thread(balance, (), {}).unwrap() == 0


@on_site
async def test_another_thread_does_not_read_across_a_reload(site: Site) -> None:
    await deposit(bank := await site.open())
    copy = copy_of(bank)
    assert copy.read_in_any_thread(lambda _: copy.document.restore(None), (), {}) is None


@on_site
async def test_waiting_for_a_condition_times_out_with_and_without_changes(site: Site) -> None:
    async def flush_while_a_call_arrives(_journal: CallJournal) -> None:
        await deposit(other)
        await asyncio.sleep(0.2)

    other, tested = await site.open(), []
    with pytest.raises(TimeoutError, match="false for"):
        await asyncio.wait_for(other.wait_until(tested.append, wait=1), 2)
    assert len(tested) == 1
    async with await online(site) as bank:
        site.patch(CallJournal, "flush", flush_while_a_call_arrives)
        with pytest.raises(TimeoutError, match="false for"):
            await asyncio.wait_for(bank.wait_until(tested.append, wait=1), 2)


@pytest.mark.parametrize("method", ["call", "call_tentative"])
def test_closing_commits_the_calls_and_stores_a_snapshot_that_is_due(
    method: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def work(site: Site) -> None:
        site.patch(snapshotter.Snapshotter, "_is_due", lambda it: it._reclaimable_bytes() > 0)
        bank = await online(site)
        await getattr(bank, method)(Bank.deposit, "a", 1)
        await bank.close()
        assert await site.state() == {"balances": {"a": 1}}
        assert (await site.manifest()).position.entries > 0

    on_site(work)(monkeypatch)


@on_site
async def test_closing_saves_the_calls_of_others(site: Site) -> None:
    bank = await online(site)
    await deposit(await site.open())
    await asyncio.sleep(0.1)
    await bank.close()
    assert await offline(site).read_local(balance) == 1


@on_site
async def test_closing_waits_neither_for_the_store_nor_for_the_state(site: Site) -> None:
    """A tentative call is pending at both closes, and the client's timeout is far above 1 s.

    The first client cannot reach the store. The second is connected, but closes the object before
    it has loaded its state, and the store takes a minute to respond.
    """
    await (await online(site)).close()
    bank = offline(site)
    await bank.call_tentative(Bank.deposit, "a", 1)
    await asyncio.wait_for(bank.close(), 1)

    await site.log.exists()
    site.world.link("app", "n1").delay(60, 60)
    bank = with_directory(site, site.client)
    read = asyncio.create_task(bank.read(balance))
    await asyncio.sleep(0)
    await asyncio.wait_for(bank.close(), 1)
    with pytest.raises(Unavailable, match="closed"):
        await read
    site.world.heal()


@on_site
async def test_the_client_may_be_closed_while_the_object_is_closing(site: Site) -> None:
    other, client = await site.open(), site.new_client()
    bank = await with_directory(site, client).__aenter__()
    site.intercept_once(MachineLog, "append", delayed(60))
    await bank.call_tentative(Bank.deposit, "a", 1)
    closing = asyncio.create_task(bank.close())
    await asyncio.sleep(0.1)
    await deposit(other, 10)
    await asyncio.sleep(0.1)
    await client.close()
    await closing
    assert await (await online(site)).read(balance) == 11


@on_site
async def test_conflicts_on_an_internal_field_cause_no_warning(site: Site) -> None:
    warnings: list[object] = []
    site.patch(runner.logger, "warning", lambda *args: warnings.append(args))
    copy_of(await site.open())._warn_about_contention("$keys/00000001")
    assert not warnings


@on_site
async def test_closing_an_offline_object_does_not_wait_for_a_suspected_link(site: Site) -> None:
    """The store has been silent for a minute, so the last call stays in the directory. Without a
    suspicion, closing commits such a call first."""
    for is_silent in False, True:
        async with with_directory(site, site.new_client()) as bank:
            await bank.call(Bank.deposit, "b", 1)
            if is_silent:
                site.world.host("n1").pause()
                await asyncio.sleep(60)
                site.intercept_once(snapshotter.Snapshotter, "trim", delayed(5))  # as if due
            began_at = site.world.now
            await bank.call_tentative(Bank.deposit, "a", 1)
        assert site.world.now - began_at < 1
        site.world.host("n1").resume()
        assert (await site.state())["balances"]["a"] == 1
