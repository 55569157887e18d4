"""When a program's reference to an object loads a copy, and when it closes that copy."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate._util.fork import PerProcess
from quorate.recipes.state_machines.handle import _close_unused
from quorate.recipes.state_machines.local_copy import LocalCopy
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import balance
from support.recipes.objects import Site, copy_of, on_site


@on_site
async def test_a_copy_is_loaded_once_and_closed_when_its_last_block_ends(site: Site) -> None:
    bank = site.client.replicated("bank", Bank)
    for _ in range(2):
        async with bank:
            copy = copy_of(bank)
            site.patch(copy, "load", None)
            async with bank:
                pass
            assert await bank.read(balance) == 0
            assert copy_of(bank) is copy
        assert (copy_of(bank), copy.is_current) == (None, False)


@on_site
async def test_a_block_that_fails_to_load_its_copy_has_ended(site: Site) -> None:
    await site.open_machine(Counter())
    bank = site.client.replicated("bank", Bank)
    with pytest.raises(quorate.InvalidType):
        await bank.__aenter__()
    with pytest.raises(quorate.Unavailable, match="open it again"):
        await bank.read(balance)


@on_site
async def test_closing_leaves_the_copy_of_an_earlier_connection_alone(site: Site) -> None:
    bank = await site.open(Bank, site.client)
    site.log.core.reset()
    site.patch(LocalCopy, "close", None)  # its tasks may belong to another event loop
    await bank.close()
    assert copy_of(bank) is None


def test_a_discarded_handle_closes_its_copy_if_it_has_one() -> None:
    copies, copy = PerProcess[Any](), mock.Mock()
    _close_unused(copies)
    copies.set(copy)
    _close_unused(copies)
    copy.close_soon.assert_called_once_with()


@contextlib.asynccontextmanager
async def running_jobs(site: Site) -> AsyncIterator[None]:
    """Run a job that does nothing. To a handle, any task may then be a part of a job."""

    @site.client.singleton("idle")
    async def idle() -> None:
        await asyncio.Event().wait()

    running = asyncio.create_task(site.client.run())
    await asyncio.sleep(0.1)
    yield
    running.cancel()
    await asyncio.wait([running])


@on_site
async def test_a_copy_that_a_closed_handle_loads_for_a_job_ends_with_the_jobs(site: Site) -> None:
    bank = await site.open(client=site.client)
    await bank.close()
    async with running_jobs(site):
        await bank.read(balance)
        copy = copy_of(bank)
    await asyncio.sleep(0.1)
    assert (copy_of(bank), copy.is_current) == (None, False)


@on_site
async def test_a_handle_that_was_opened_again_keeps_its_copy_when_the_jobs_end(site: Site) -> None:
    """The task that has used the handle goes on, but cannot keep the copy after the jobs."""
    bank = await site.open(client=site.client)
    await bank.close()
    async with contextlib.AsyncExitStack() as block:
        async with running_jobs(site):
            await bank.read(balance)
            copy = copy_of(await block.enter_async_context(bank))
        await asyncio.sleep(0.1)
        assert copy.is_current
        await asyncio.create_task(bank.close())
        assert not copy.is_current
