"""What the handles of objects and state machines do before they pass a request to their copy."""

from typing import Any
from uuid import UUID

import pytest

from quorate import InvalidType, Unavailable, UsageError
from quorate.client.async_replicated import try_read_local
from support.recipes.bank import Bank, Counter
from support.recipes.objects import Site, copy_of, on_site


def new_handles(site: Site) -> list[Any]:
    return [site.client.replicated("bank", Bank), site.client.state_machine("visits", Counter())]


@on_site
async def test_a_block_loads_the_copy_and_closes_it(site: Site) -> None:
    for handle in new_handles(site):
        async with handle:
            assert copy_of(handle).is_loaded
        assert copy_of(handle) is None


@on_site
async def test_a_closed_handle_cannot_be_read(site: Site) -> None:
    for handle in new_handles(site):
        assert await handle.read_local(bool)
        await handle.close()
        with pytest.raises(Unavailable):
            await handle.read_local(bool)


@on_site
async def test_only_a_local_read_succeeds_without_the_store(site: Site) -> None:
    bank, visits = new_handles(site)
    await bank.call(Bank.deposit, "ada", 1)
    await visits.submit(b"1")
    site.world.host("n1").crash()
    for read in bank.read, bank.wait_until, visits.read:
        with pytest.raises(Unavailable):
            await read(bool)
    assert await bank.read_local(Bank.balance, "ada") == 1
    assert await visits.read_local(lambda counter: counter.total) == 1


@on_site
async def test_an_invalid_read_is_rejected_before_the_copy_is_loaded(site: Site) -> None:
    bank, visits = new_handles(site)
    for read in bank.read, bank.read_local, bank.read_tentative, bank.wait_until:
        with pytest.raises(UsageError, match=r"Bank\.deposit"):
            await read(Bank.deposit)
    with pytest.raises(UsageError, match=r"Bank\.deposit"):
        try_read_local(bank, Bank.deposit, (), {})
    for read in bank.read, visits.read, visits.read_local:
        with pytest.raises(InvalidType):
            await read("total")
    assert (copy_of(bank), copy_of(visits)) == (None, None)


@on_site
async def test_a_read_in_the_calling_thread_needs_a_loaded_copy(site: Site) -> None:
    bank = site.client.replicated("bank", Bank)
    assert try_read_local(bank, Bank.balance, ("ada",), {}) is None
    await bank.call(Bank.deposit, "ada", 1)
    outcome = try_read_local(bank, Bank.balance, ("ada",), {})
    assert outcome is not None
    assert outcome.unwrap() == 1


@on_site
async def test_only_a_uuid_is_converted_to_an_idempotency_key(site: Site) -> None:
    bank, _ = new_handles(site)
    for key in UUID(int=7), str(UUID(int=7)):
        assert await bank.call_idempotent(key, Bank.deposit, "ada", 1) == 1
    with pytest.raises(InvalidType):
        await bank.call_idempotent(None, Bank.deposit, "ada", 1)


@on_site
async def test_a_forgotten_call_is_not_listed(site: Site) -> None:
    bank = await site.open(offline_directory=site.world.host("app").directory / "bank")
    call = await bank.call_tentative(Bank.deposit, "ada", 1)
    await bank.wait_committed(call.number)
    await bank.forget_calls(call.number)
    assert await bank.tentative_calls() == []
