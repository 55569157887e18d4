"""Replicated objects, and decisions of single values."""

from __future__ import annotations

import asyncio
import itertools
from functools import partial

import pytest

from quorate import AsyncClient, AsyncReplicated, Unavailable
from quorate.service.client.async_client import core_of
from quorate.service.recipes.replicated import control
from quorate.service.recipes.replicated.log import ObjectLog
from support.service.conformance.stage import Stage
from support.service.recipes.bank import Bank


async def each_call_of_an_object_counts_once_and_is_read_everywhere(stage: Stage) -> None:
    """No outcome is unknown, not even on a store without sessions."""
    balances = []

    async def deposit(writer: AsyncReplicated[Bank], reader: AsyncReplicated[Bank]) -> None:
        balance = await writer.call(Bank.deposit, "ada", 1)
        balances.append(balance)
        assert await writer.read_local(Bank.balance, "ada") >= balance
        assert await reader.read(Bank.balance, "ada") >= balance

    async with (
        stage.client.replicated(stage.name, Bank) as one,
        stage.rival.replicated(stage.name, Bank) as other,
    ):
        waiter = asyncio.create_task(other.wait_until(lambda bank: bank.balance("grace")))
        await stage.outage(partial(deposit, one, other), partial(deposit, other, one))
        assert await one.call(Bank.deposit, "grace", 7) == await waiter
    assert sorted(balances) == list(range(1, len(balances) + 1))
    async with one:
        assert await one.read(Bank.balance, "ada") == len(balances)


async def an_object_is_loaded_from_a_snapshot_of_several_values_until_it_is_deleted(
    stage: Stage,
) -> None:
    balances = {letter * 150_000: 1 for letter in "ab"}
    async with stage.client.replicated(stage.name, Bank) as bank:
        await asyncio.gather(*(bank.call(Bank.deposit, account, 1) for account in balances))
    keys = f"quorate/objects/{stage.name}/"
    assert await stage.rival.count(prefix=keys + "snapshots/") == 2
    assert await stage.rival.count(prefix=keys + "log/entries/") == 0
    await stage.outage()
    async with stage.rival.replicated(stage.name, Bank) as bank:
        assert await bank.read(lambda state: state) == Bank(balances)
        await control.delete_object(ObjectLog(core_of(stage.client), stage.name, None))
        with pytest.raises(Unavailable, match="deleted"):
            await bank.read(Bank.balance, "a")
    assert await stage.rival.count(prefix=keys) == 0


async def objects_and_decisions_belong_to_their_namespace(stage: Stage) -> None:
    for namespace in ("north", "south"):
        async with (
            stage.new_client(namespace) as client,
            client.replicated(stage.name, Bank) as bank,
        ):
            assert await bank.call(Bank.deposit, "ada", 1) == 1
            assert await client.propose(stage.name, namespace) == namespace


async def all_proposers_get_the_same_proposed_value(stage: Stage) -> None:
    names = (f"{stage.name}-{number}" for number in itertools.count())
    decisions = {}

    async def propose(client: AsyncClient, name: str, value: str) -> str:
        while True:
            with stage.tolerating_unknown():
                return await client.propose(name, value)

    async def compete() -> None:
        name = next(names)
        one, other = await asyncio.gather(
            propose(stage.client, name, "soup"), propose(stage.rival, name, "salad")
        )
        assert one == other
        decisions[name] = one

    await compete()
    await stage.outage(compete)
    assert set(decisions.values()) <= {"soup", "salad"}
    for name, decision in decisions.items():
        assert await stage.rival.propose(name, "cake") == decision
