"""Calls with idempotency keys."""

import asyncio
import types
from dataclasses import dataclass
from typing import Any

import pytest

import quorate
from quorate.errors import BadMessage
from quorate.recipes.codec.argument_digest import Digest
from quorate.recipes.objects.calls import idempotency
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import ObjectTransaction, SetValue, UpdateTable
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.transports.target import StoreTarget
from support.recipes.bank import Bank
from support.recipes.documents import commit
from support.recipes.object_faults import (
    NewerBank,
    balance,
    deposit_and_snapshot,
    without_watch,
)
from support.recipes.objects import Site, copy_of, on_site
from support.recipes.releases import migrated

NOON = 500_000 * 3600


@dataclass
class CarelessBank(Bank):
    @quorate.command
    def misreport(self) -> int:
        return str(self.deposit("a", 1))

    @quorate.command
    def withdraw(self) -> None:
        if self.deposit("a", -1) < 0:
            raise ValueError("too little money")


async def only_winner(calls: Any) -> int:
    """Run calls with one key and different arguments. All but one must be rejected."""
    results = await asyncio.gather(*calls, return_exceptions=True)
    (winner,) = [result for result in results if not isinstance(result, quorate.InvalidValue)]
    assert isinstance(winner, int)
    return winner


async def pay(bank: Any, key: str = "key") -> int:
    return await bank.call_idempotent(key, Bank.deposit, "a", 1)


def set_clock(site: Site, seconds: float) -> None:
    """Stop the store's clock at a time, as all clients see it."""
    site.patch(StoreTarget, "known_time", lambda _: seconds)


@on_site
async def test_another_process_gets_the_result_of_a_call_with_an_unknown_outcome(
    site: Site,
) -> None:
    first = await site.open(timeout=1)
    async with without_watch(site, first):
        with pytest.raises(quorate.OutcomeUnknown):
            await pay(first)
        await deposit_and_snapshot(site, 10)
    second = await site.open()
    assert (await pay(second), await second.read(balance)) == (1, 11)


@on_site
async def test_an_original_that_arrives_after_its_retry_has_no_effect(site: Site) -> None:
    held = []

    async def hold(append: Any) -> bool:
        held.append(append)
        return True

    first, second = await site.open(timeout=1), await site.open()
    await pay(first, "earlier")
    site.intercept_once(MachineLog, "append", hold)
    with pytest.raises(quorate.OutcomeUnknown):
        await pay(first)
    assert await pay(second) == 2
    await second.call(
        Bank.deposit, "a", -1
    )  # now only the key differs from what the first has read
    assert await held[0]()
    assert await second.read(balance) == 1


@on_site
async def test_concurrent_duplicates_take_effect_once(site: Site) -> None:
    banks = [await site.open() for _ in range(3)]
    await pay(banks[0], "earlier")
    calls = (
        bank.call_idempotent("key", Bank.deposit, str(amount), amount)
        for amount, bank in enumerate(banks * 2, 1)
    )
    amount = await only_winner(calls)
    assert await banks[0].read(lambda bank: bank.balances) == {"a": 1, str(amount): amount}


@on_site
async def test_a_key_outlasts_its_time_by_up_to_half_and_is_then_deleted(site: Site) -> None:
    bank = await site.open(idempotency_ttl=600)
    set_clock(site, NOON - 1)
    await pay(bank)
    set_clock(site, NOON - 1 + 600)
    assert [await pay(bank, "other"), await pay(bank)] == [2, 1]
    set_clock(site, NOON + 600)
    assert [await pay(bank, "other"), await pay(bank)] == [2, 3]
    set_clock(site, NOON + 5 * 600)
    await pay(bank)
    fields = copy_of(bank).document.fields
    assert sum(name.startswith(idempotency.KEY_TABLE_PREFIX) for name in fields) == 1
    assert fields[idempotency.INDEX_FIELD].value == b"[%d]" % (NOON + 6 * 600)


@on_site
async def test_a_retry_finds_the_key_after_the_clock_was_set_back(site: Site) -> None:
    bank = await site.open()
    set_clock(site, NOON)
    await pay(bank)
    set_clock(site, NOON - 600)
    assert await pay(bank) == 1


@on_site
async def test_a_call_that_fails_changes_nothing_and_leaves_its_key_unused(site: Site) -> None:
    bank = await site.open(CarelessBank)
    with pytest.raises(quorate.UsageError):
        await bank.call_idempotent("key", CarelessBank.misreport)
    with pytest.raises(ValueError, match="too little money"):
        await bank.call_idempotent("key", CarelessBank.withdraw)
    assert await pay(bank) == 1


@on_site
async def test_a_key_survives_a_migration(site: Site) -> None:
    def to_cents(data: dict[str, Any]) -> None:
        data["balances"]["a"] *= 100

    await pay(await site.open())
    bank = await site.open(migrated(Bank, to_cents))
    assert [await bank.read(balance), await pay(bank), await bank.read(balance)] == [100, 1, 100]


@on_site
async def test_a_key_belongs_to_one_command(site: Site) -> None:
    bank = await site.open(NewerBank)
    await pay(bank)
    with pytest.raises(quorate.UsageError, match="belongs to a call of deposit"):
        await bank.call_idempotent("key", NewerBank.set_motto, "save")


@on_site
async def test_an_invalid_key_does_not_fail_the_calls_beside_it(site: Site) -> None:
    bank = await site.open()
    calls = (pay(bank, key) for key in ("", "k" * 256, "\ud800", None, "k" * 255))
    *errors, result = await asyncio.gather(*calls, return_exceptions=True)
    assert [isinstance(error, quorate.UsageError) for error in errors] == [True] * 4
    assert result == 1


def test_a_call_deletes_only_the_tables_of_old_keys_and_rejects_a_damaged_record() -> None:
    def call(workspace: Workspace) -> bytes:
        command = definition.commands["deposit"]
        return idempotency.call_once(
            runner, clock, 600, id, workspace, "key", command, Digest((1,)), ("a", 1), {}
        )

    state, definition = Document(), definition_of(Bank)
    runner = Runner("bank", definition)
    clock = types.SimpleNamespace(now=lambda: NOON, may_delete_keys=True)
    writes = {"$directories": UpdateTable({"id": b"1"}), "$keys/1": UpdateTable({"a": b"1"})}
    commit(state, ObjectTransaction(1, {}, {**writes, "$keys": SetValue(b"[1]")}))
    call(workspace := Workspace(state))
    assert [workspace.json(name) for name in writes] == [b'{"id":1}', None]
    (table,) = (
        name for name in workspace._patches if name.startswith(idempotency.KEY_TABLE_PREFIX)
    )
    workspace.set_item(table, "key", b"1")
    with pytest.raises(BadMessage, match="damaged"):
        call(workspace)
    workspace.set_field(idempotency.INDEX_FIELD, b"1")
    with pytest.raises(BadMessage, match="index"):
        call(workspace)


@on_site
async def test_a_key_keeps_the_retention_of_its_first_call(site: Site) -> None:
    short, long = await site.open(idempotency_ttl=10), await site.open(idempotency_ttl=3600)
    set_clock(site, NOON)
    assert [await pay(long, "long"), await pay(short, "short")] == [1, 2]
    set_clock(site, NOON + 3599)
    assert [await pay(short), await pay(short, "long"), await pay(long, "short")] == [3, 1, 4]


@on_site
async def test_the_shortest_retention_is_one_second(site: Site) -> None:
    assert await pay(await site.open(idempotency_ttl=1)) == 1
    with pytest.raises(quorate.InvalidValue, match="idempotency_ttl must be at least 1 second"):
        await site.open(idempotency_ttl=0.999)


@on_site
async def test_concurrent_duplicates_with_different_retentions_take_effect_once(site: Site) -> None:
    banks = {amount: await site.open(idempotency_ttl=10**amount) for amount in (1, 2, 3)}
    for bank in banks.values():
        await bank.call(Bank.deposit, "a", 1)
    calls = (
        bank.call_idempotent("key", Bank.deposit, str(amount), amount)
        for amount, bank in banks.items()
    )
    await only_winner(calls)


@on_site
async def test_a_key_lasts_a_day_by_default(site: Site) -> None:
    """A key from just before the end of a period has the shortest life."""
    bank = await site.open()
    midnight = NOON - NOON % 86_400
    for time, balance_after in (-1, 1), (86_399, 1), (86_402, 2):
        set_clock(site, midnight + time)
        assert await pay(bank) == balance_after


@on_site
async def test_a_key_is_rejected_with_other_arguments(site: Site) -> None:
    """A retry may name its arguments, but another account or amount is another request."""
    bank = await site.open()
    assert await pay(bank) == await bank.call_idempotent("key", Bank.deposit, "a", amount=1) == 1
    for arguments in ("b", 1), ("a", 2):
        with pytest.raises(quorate.KeyReused, match="'key'"):
            await bank.call_idempotent("key", Bank.deposit, *arguments)
    assert await site.state() == {"balances": {"a": 1}}


@on_site
async def test_a_key_of_an_earlier_release_matches_any_arguments(site: Site) -> None:
    """The release 0.1.0 has stored no digest, and a retry across the upgrade must still work."""
    bank = await site.open()

    def store_key(workspace: Workspace) -> None:
        workspace.set_field("$keys", b"[9000000000]")
        workspace.set_item("$keys/9000000000", "key", b'["deposit",7,{}]')

    await copy_of(bank)._commit(store_key)
    assert await pay(bank) == 7
