"""Replicated objects and state machines, and decisions of single values."""

import asyncio
import itertools
from functools import partial

import pytest

from campaigns.objects import subjects
from quorate import (
    AsyncClient,
    AsyncReplicated,
    AsyncReplicatedMachine,
    ObjectDeleted,
    ObjectNotFound,
)
from quorate.client.async_client import core_of
from quorate.recipes.objects.maintenance import control
from quorate.recipes.state_machines.log import VALUE_BYTES, MachineLog
from support.recipes.bank import Bank
from support.system.conformance.stage import Stage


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


async def each_command_of_a_state_machine_is_applied_once_and_is_read_everywhere(
    stage: Stage,
) -> None:
    numbers, positions = itertools.count(), {}

    async def submit(writer: AsyncReplicatedMachine, reader: AsyncReplicatedMachine) -> None:
        number = next(numbers)
        length = positions[number] = int((await writer.submit(b"%d" % number)).split()[0])
        assert await writer.read_local(lambda it: it.state.numbers[length - 1]) == number
        assert await reader.read(lambda it: it.state.numbers[length - 1]) == number

    async with (
        stage.client.state_machine(stage.name, subjects.Machine()) as one,
        stage.rival.state_machine(stage.name, subjects.NewMachine()) as other,
    ):
        await stage.outage(partial(submit, one, other), partial(submit, other, one))
    async with stage.rival.state_machine(stage.name, subjects.Machine()) as late:
        assert await late.read(lambda it: it.state.numbers) == sorted(positions, key=positions.get)


async def two_releases_never_overdraw_a_pair_of_items_together(stage: Stage) -> None:
    """Each transfer changes other items than its rival, and the pair can afford only one."""
    amount = 2 * subjects.OPENING_BALANCE
    async with (
        stage.client.replicated(stage.name, subjects.Bank) as old,
        stage.rival.replicated(stage.name, subjects.NewBank) as new,
    ):
        await new.call(subjects.NewBank.transfer, 1, 2, 3, 0)
        await old.read(subjects.Bank.view)
        outcomes = await asyncio.gather(
            old.call(subjects.Bank.transfer, 2, 0, 2, amount),
            new.call(subjects.NewBank.transfer, 3, 1, 3, amount),
            return_exceptions=True,
        )
        assert {type(outcome) for outcome in outcomes} == {tuple, subjects.Overdrawn}
        assert sum(balance for balance, _ in await old.read(subjects.Bank.view, 0, 1)) == 0
        assert await new.read(lambda bank: bank.accounts[2].signed) == [1]


async def an_object_is_loaded_from_a_snapshot_of_several_values_until_it_is_deleted(
    stage: Stage,
) -> None:
    balances = {letter * 150_000: 1 for letter in "abcd"}  # more than a busy log may hold
    async with stage.client.replicated(stage.name, Bank) as bank:
        await asyncio.gather(*(bank.call(Bank.deposit, account, 1) for account in balances))
    keys = f"quorate/objects/{stage.name}/"
    summary = await control.summarize(MachineLog(core_of(stage.rival), stage.name, None))
    assert summary.snapshot_bytes > VALUE_BYTES
    await stage.outage()
    async with stage.rival.replicated(stage.name, Bank) as bank:
        assert await bank.read(lambda state: state) == Bank(balances)
        assert await stage.client.delete_object(stage.name)
        with pytest.raises(ObjectDeleted):
            await bank.read(Bank.balance, "a")
    assert await stage.rival.count(prefix=keys) == 0


async def a_room_exists_from_its_first_call_until_it_is_deleted(stage: Stage) -> None:
    rooms = [f"{stage.name}/{number}" for number in range(3)]
    async with stage.client.replicated(rooms[0], Bank) as empty:
        assert await empty.read(Bank.balance, "ada") == 0
    for name in rooms[1:]:
        async with stage.client.replicated(name, Bank) as room:
            await room.call(Bank.deposit, "ada", 1)
    await stage.outage()
    assert await stage.rival.list_objects(f"{stage.name}/") == rooms[1:]
    assert [await stage.rival.delete_object(name) for name in rooms[:2]] == [False, True]
    assert [await stage.client.object_exists(name) for name in rooms] == [False, False, True]


async def a_join_either_prevents_the_deletion_of_an_empty_room_or_fails(stage: Stage) -> None:
    """Each round races both on a new room of one name, which the two handles must follow."""
    host, guest = (
        client.replicated(stage.name, Bank, create=False) for client in (stage.client, stage.rival)
    )

    async def join() -> bool:
        try:
            return bool(await guest.call(Bank.deposit, "ada", 1))
        except ObjectDeleted:
            return False

    async def race() -> None:
        assert await stage.client.create_object(stage.name, Bank())
        for handle in host, guest:
            assert await handle.read(lambda state: state) == Bank()
        is_deleted, has_joined = await asyncio.gather(
            host.delete(when=lambda state: not state.balances), join()
        )
        assert is_deleted != has_joined
        assert await host.delete(when=lambda state: state.balance("ada") == 1) == has_joined
        assert await stage.rival.count(prefix=f"quorate/objects/{stage.name}/") == 0

    await race()
    await stage.outage()
    for _ in range(3):
        await race()


async def a_call_that_two_processes_make_with_one_key_is_one_change(stage: Stage) -> None:
    amounts = itertools.count(1)

    async def pay() -> None:
        amount = next(amounts)
        calls = (it.call_idempotent(str(amount), Bank.deposit, "ada", 1) for it in (one, other))
        assert await asyncio.gather(*calls) == [amount, amount]
        change = await anext(changes)
        assert (change.state.balances if change.has_gap else change.items["balances"]) == {
            "ada": amount
        }

    async with (
        stage.client.replicated(stage.name, Bank) as one,
        stage.rival.replicated(stage.name, Bank) as other,
        other.changes() as changes,
    ):
        await one.call(Bank.deposit, "ada", 0)
        assert (await anext(changes)).state == Bank({"ada": 0})
        await pay()
        await stage.outage(pay)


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


async def exactly_one_creator_wins_and_is_told_so(stage: Stage) -> None:
    names = (f"{stage.name}-{number}" for number in itertools.count())

    async def create(client: AsyncClient, name: str, state: Bank) -> bool | None:
        with stage.tolerating_unknown():
            return await client.create_object(name, state)
        while True:
            with stage.tolerating_unknown():
                return await client.create_object(name, state) or None

    async def compete(padding: int = 0) -> None:
        name = next(names)
        states = [Bank({owner + " " * padding: 1}) for owner in ("ada", "grace")]
        results = await asyncio.gather(
            create(stage.client, name, states[0]), create(stage.rival, name, states[1])
        )
        async with stage.client.replicated(name, Bank, create=False) as bank:
            winner = states.index(await bank.read(lambda state: state))
        assert results[winner] is not False
        assert results[1 - winner] is not True

    await compete()
    await compete(padding=VALUE_BYTES)
    await stage.outage(compete)


async def a_guest_never_creates_an_object(stage: Stage) -> None:
    async def require_rejection(guest: AsyncReplicated[Bank]) -> None:
        with pytest.raises(ObjectNotFound):
            await guest.read(Bank.balance, "eve")
        with pytest.raises(ObjectNotFound):
            await guest.call(Bank.deposit, "eve", 1)
        assert not await stage.client.object_exists(stage.name)

    early, late = (stage.rival.replicated(stage.name, Bank, create=False) for _ in range(2))
    await require_rejection(early)
    assert await stage.client.create_object(stage.name, Bank({"ada": 1}))
    assert await early.call(Bank.deposit, "ada", 1) == 2
    await stage.client.delete_object(stage.name)
    for guest in early, late:
        await require_rejection(guest)
        await guest.close()
