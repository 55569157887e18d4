"""Faults for the copies of a replicated object on a `Site`."""

import asyncio
import contextlib
from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import dataclass
from typing import Any
from unittest import mock

import quorate
from quorate import AsyncClient, AsyncReplicated
from quorate.recipes.state_machines import appender
from quorate.recipes.state_machines.follower import MachineFollower
from quorate.store.api import messages
from quorate.store.api.items import Item
from support.recipes.bank import Bank
from support.recipes.objects import Site, copy_of


@dataclass
class NewerBank(Bank):
    """A bank with a field and a command that `Bank` lacks."""

    motto: str = ""

    @quorate.command
    def set_motto(self, motto: Any) -> None:
        self.motto = motto


def deposit(bank: AsyncReplicated, amount: int = 1) -> asyncio.Task[int]:
    return asyncio.create_task(bank.call(Bank.deposit, "a", amount))


def balance(state: Bank) -> int:
    return state.balance("a")


def with_directory(site: Site, client: AsyncClient, kind: type = Bank) -> AsyncReplicated:
    return client.replicated(
        "bank", kind, offline_directory=site.world.host("app").directory / "bank"
    )


def offline(site: Site) -> AsyncReplicated:
    """The copy of `with_directory`, with a client that cannot reach the store."""
    return with_directory(site, site.new_client(endpoints="n1:1"))


async def store_snapshot(handle: Any, *, ends_segment: bool = True) -> None:
    """Let a copy store a snapshot now, although none is due."""
    with mock.patch.object(appender, "SEGMENT_S", 0 if ends_segment else 1e9):
        await copy_of(handle)._snapshotter._store()


async def deposit_and_snapshot(site: Site, amount: int) -> None:
    """Let another process make a call, and store a snapshot that covers the call."""
    async with site.client.replicated("bank", Bank) as other:
        await deposit(other, amount)
        await store_snapshot(other)


def make_distant(site: Site, handle: Any, delay_s: float) -> None:
    """Delay each entry of one copy on its way to the store."""
    log = copy_of(handle).log

    async def append(*args: Any) -> bool:
        await asyncio.sleep(delay_s)
        return await type(log).append(log, *args)

    site.patch(log, "append", append)


def delayed(seconds: float) -> Callable[..., Awaitable[Any]]:
    """For `Site.intercept_once`."""

    async def around(real: Any) -> Any:
        await asyncio.sleep(seconds)
        return await real()

    return around


def raising(error: BaseException) -> Callable[..., Awaitable[Any]]:
    """For `Site.intercept_once`."""

    async def around(_real: Any) -> None:
        raise error

    return around


@contextlib.asynccontextmanager
async def without_watch(site: Site, bank: AsyncReplicated) -> AsyncIterator[None]:
    """A copy misses all changes during this block, and then reads the whole log again."""
    has_ended = asyncio.Event()

    async def follow_later(follow: Any) -> None:
        await has_ended.wait()
        await follow()

    site.intercept_once(MachineFollower, "_follow", follow_later)
    copy_of(bank).follower.resynchronize()
    await asyncio.sleep(0.01)
    yield
    has_ended.set()
    await asyncio.sleep(0.1)


async def back_up(site: Site) -> list[Item]:
    return await site.client.range(prefix="quorate/objects/")


async def change_store_id(site: Site) -> None:
    await site.log.core.write(messages.RaiseTokens(1 << 52))


async def restore(site: Site, backup: list[Item]) -> None:
    """Replace the object, and give the store a new id, as restoring a backup does."""
    await site.log.delete()
    await site.log.restore(backup)
    await change_store_id(site)


@contextlib.asynccontextmanager
async def losing_writes(site: Site, handle: Any) -> AsyncIterator[None]:
    """The store loses what is written during this block, and a copy then loads the older state."""
    backup = await back_up(site)
    yield
    async with without_watch(site, handle):
        await restore(site, backup)
