"""A lobby with one object for each room: testing for, listing, deleting and opening objects."""

import asyncio
from functools import partial

import pytest

import quorate
from quorate.recipes.objects.maintenance import control
from quorate.recipes.state_machines.listing import _listed, listed_objects
from quorate.recipes.state_machines.log import MachineLog
from support.client.helpers import spy
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import balance, deposit, raising
from support.recipes.objects import Site, on_site


async def names_with_keys(site: Site) -> list[str]:
    return [listed.log.name async for listed in listed_objects(site.log.core)]


@on_site
async def test_objects_and_machines_are_listed_by_the_beginning_of_their_names(site: Site) -> None:
    client, names = site.client, ["hall", "rooms/1", "rooms/1/a", "rooms/10", "rooms/é"]
    for name in names[1:]:
        await deposit(client.replicated(name, Bank))
    await client.state_machine("hall", Counter()).submit(b"1")
    await client.replicated("rooms/2", Bank).read(balance)
    assert await client.list_objects() == names
    assert await client.list_objects("rooms/1") == names[1:4]
    exists = [await client.object_exists(name) for name in ("hall", "rooms/1", "rooms/2", "rooms")]
    assert exists == [True, True, False, False]


@on_site
async def test_a_namespace_lists_and_deletes_only_its_own_objects(site: Site) -> None:
    tenant = site.new_client(namespace="tenant")
    await deposit(tenant.replicated("room", Bank))
    await deposit(site.client.replicated("hall", Bank))
    assert await tenant.list_objects() == ["room"]
    assert [await tenant.delete_object(name) for name in ("hall", "room")] == [False, True]
    assert await site.client.list_objects() == ["hall"]


@on_site
async def test_the_copies_of_a_deleted_object_stop_and_its_name_can_be_reused(site: Site) -> None:
    client, bank = site.client, await site.open()
    await deposit(bank, 5)
    await deposit(client.replicated("bank/2", Bank))
    assert [await client.delete_object("bank") for _ in range(2)] == [True, False]
    assert (await site.count(), await client.list_objects()) == (0, ["bank/2"])
    assert await deposit(client.replicated("bank", Bank)) == 1
    for use in (deposit(bank), bank.read(balance), bank.read_local(balance)):
        with pytest.raises(quorate.ObjectDeleted):
            await use
    await bank.close()
    async with bank:
        assert await deposit(bank) == 2


@on_site
async def test_a_deletion_wakes_a_waiter_and_is_no_problem_of_health(site: Site) -> None:
    waiter = asyncio.ensure_future((await site.open(client=site.client)).wait_until(balance))
    await site.client.delete_object("bank")
    with pytest.raises(quorate.ObjectDeleted):
        await waiter
    assert not site.client.health().problems


@on_site
async def test_the_remains_of_an_interrupted_deletion_are_no_object(site: Site) -> None:
    await deposit(await site.open(), 5)
    site.intercept_once(MachineLog, "finish_deletion", raising(quorate.Unavailable("no store")))
    assert await site.client.delete_object("bank")
    assert await site.count()
    assert await site.client.list_objects() == []
    assert await deposit(site.client.replicated("bank", Bank)) == 1


@on_site
async def test_a_failed_load_is_a_problem_of_health_until_a_load_succeeds(site: Site) -> None:
    await deposit(await site.open())
    client = site.new_client()
    part = (await client.range(prefix="quorate/objects/bank/snapshots/0"))[0]
    await client.put(part.key, b"damaged")
    for _ in range(2):
        with pytest.raises(quorate.IncompatibleVersion):
            await client.replicated("bank", Bank).read(balance)
    (problem,) = client.health().problems
    assert problem.reason == "object_stopped"
    assert "cannot load object 'bank'" in str(problem)
    await client.put(part.key, part.value)
    assert await client.replicated("bank", Bank).read(balance) == 1
    assert not client.health().problems


@on_site
async def test_deleting_an_object_that_failed_to_load_ends_its_problem(site: Site) -> None:
    await site.open_machine(Counter())
    with pytest.raises(quorate.UsageError):
        await site.client.replicated("bank", Bank).read(balance)
    assert site.client.health().problems
    await site.client.delete_object("bank")
    assert not site.client.health().problems


@on_site
async def test_a_stray_key_does_not_hide_the_objects_whose_names_it_begins(site: Site) -> None:
    await site.open()
    await site.client.put("quorate/objects/ba", "stray")
    assert await site.client.list_objects() == ["bank"]


@on_site
async def test_no_empty_range_is_read_after_the_only_object_below_a_prefix(site: Site) -> None:
    await site.open()
    with spy(type(site.log.core), "page") as page:
        assert [it.log.name async for it in _listed(site.log.core, site.log.prefix, None)] == [
            "bank"
        ]
    assert page.call_count == 1


@on_site
async def test_many_small_objects_are_listed_and_verified_in_a_few_requests(site: Site) -> None:
    """100 objects have 500 keys. The pages have 1, 4, 16, 64, 256 and 1,024 keys, and only the two
    objects that do not fit into the first two pages need requests of their own."""
    names = [f"rooms/{number:03}" for number in range(100)]
    for name in names:
        await site.client.create_object(name, Bank())
    core = site.log.core
    with spy(type(core), "page") as pages:
        assert await site.client.list_objects() == names
    assert pages.call_count == 6 + 2
    for describe in control.list_with_current_classes, partial(control.list_objects, verifies=True):
        with spy(type(core), "page") as pages, spy(MachineLog, "read_items") as downloads:
            summaries = await describe(core)
        assert [(it.name, it.damage) for it in summaries] == [(name, "") for name in names]
        assert pages.call_count + downloads.call_count <= 6 + 2 * 3


@on_site
async def test_an_object_at_the_end_of_a_page_is_read_whole_from_the_next(site: Site) -> None:
    """Otherwise its missing keys would look like damage. The objects have different numbers of
    entries, so that pages end at different places within them."""
    for number in range(12):
        bank = site.client.replicated(f"bank{number:02}", Bank)
        for _ in range(1 + number % 5):
            await deposit(bank)
    whole = [listed async for listed in listed_objects(site.log.core) if listed.items]
    assert len(whole) >= 9
    for log, items in whole:
        assert items == await log.read_items(log.prefix)


@on_site
async def test_a_part_of_an_object_is_not_taken_for_the_whole(site: Site) -> None:
    """A role may permit only some keys of an object."""
    await site.open()
    [listed] = [it async for it in _listed(site.log.core, site.log.head_key, None)]
    assert listed.items is None


@on_site
async def test_stray_keys_do_not_stop_a_listing(site: Site) -> None:
    client = site.new_client(namespace="n" * 64)
    await site.open(Bank, client)
    for stray in " " * 2000, " " * 2000 + "/id", "%ff/id", "plain":
        await client.put(f"quorate/objects/{stray}", "x")
    assert await names_with_keys(site) == ["n" * 64 + "/bank"]
    await client.put(f"quorate/objects/{'a' * 3996}/id", "x")
    assert await client.list_objects() == ["bank"]


@on_site
async def test_only_small_objects_are_listed_several_at_a_time(site: Site) -> None:
    names = list("abcdefg")
    for size, requests in (10, 3), (20_000, 7):
        for name in names:
            await site.client.put(f"quorate/objects/{name}/id", bytes(size))
        with spy(type(site.log.core), "page") as page:
            assert await names_with_keys(site) == names
        assert page.call_count == requests


@on_site
async def test_a_stray_key_at_the_start_of_a_page_is_passed(site: Site) -> None:
    await site.open()
    await site.client.put("quorate/objects/bank0", "the first key after those of the object")
    assert await site.client.list_objects() == ["bank"]
