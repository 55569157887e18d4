"""The store's clock measures the age of idempotency keys, so no other clock can end them early."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from datetime import timedelta
from typing import Any
from unittest import mock

import pytest
from freezegun import freeze_time

import quorate
from quorate.recipes.objects.maintenance import control
from quorate.store.api.auth_tokens import new_token
from quorate.store.transports.native.target import NativeTarget
from support.client.helpers import spy
from support.recipes.bank import Bank
from support.recipes.objects import Site, on_site
from support.recipes.simulated_stores import PACING_STORES, simulated_store
from support.simulator import World, simulate, start_service
from support.waiting import HANG_S

WEEKEND_S = 2 * 86_400


@contextlib.asynccontextmanager
async def opened(where: Any = None, ttl: float | None = None) -> AsyncIterator[Any]:
    async with (
        quorate.AsyncClient(where) as client,
        client.replicated("bank", Bank, idempotency_ttl=ttl) as bank,
    ):
        yield bank


async def pay(bank: Any, key: object) -> int:
    """Pay 1, and return the balance after the first call with this key."""
    return await bank.call_idempotent(str(key), Bank.deposit, "a", 1)


async def pay_once(key: object, where: Any = None, ttl: float | None = None) -> int:
    """Do that in a program that exits afterwards."""
    async with opened(where, ttl) as bank:
        return await pay(bank, key)


@pytest.mark.parametrize("store", PACING_STORES)
@simulate(seeds=1)
async def test_a_host_whose_clock_is_wrong_neither_ends_nor_prolongs_keys(world: World, store: str):
    """Each host makes a call, and retries all earlier ones. A key of 10 s lasts at most 15 s."""
    world.host("behind").clocks.jump(-WEEKEND_S)
    world.host("ahead").clocks.jump(WEEKEND_S)
    names = "behind", "right", "ahead"

    async def pay_all(count: int) -> list[int]:
        async with opened(running.where, 10) as bank:
            return [await pay(bank, key) for key in range(count)]

    with simulated_store(world, store) as running:
        for count, name in enumerate(names, 1):
            assert await world.host(name).run(pay_all, count) == [1, 2, 3][:count]
        assert await world.host("right").run(pay_all, 3) == [1, 2, 3]
        await asyncio.sleep(16)
        assert await world.host("behind").run(pay_all, 3) == [4, 5, 6]


@on_site
async def test_a_clock_that_is_set_while_an_object_is_open_ends_no_key(site: Site) -> None:
    """The collector of the copy runs within 30 seconds."""
    bank, clocks = await site.open(), site.world.host("app").clocks
    clocks.jump(-WEEKEND_S)
    assert await pay(bank, "old") == 1
    clocks.jump(2 * WEEKEND_S)
    assert [await pay(bank, "old"), await pay(bank, "new")] == [1, 2]
    await asyncio.sleep(31)
    assert await pay(bank, "old") == 1


@on_site
async def test_a_sweep_from_a_host_whose_clock_is_ahead_deletes_no_key(site: Site) -> None:
    """The sweeping program has opened no object. Its put finds the store 70 % full."""
    await pay_once("key", ttl=3600)
    await site.client.put("other", bytes(200_000))
    await site.client.set_limits(quota_bytes=int((await site.client.info()).used_bytes / 0.7))
    site.world.host("app").clocks.jump(WEEKEND_S)
    await site.client.put("write", "which starts a sweep")
    await asyncio.sleep(5)
    assert (await site.count("log/entries/"), await pay_once("key")) == (0, 1)


@on_site
async def test_a_host_whose_clocks_run_fast_asks_the_store_before_it_deletes(site: Site) -> None:
    """The other key has 100 s to live. After 20 s, this host believes that 400 s have passed."""
    bank = await site.open(idempotency_ttl=100)
    await pay(bank, "key")
    site.world.host("app").clocks.drift(20)
    for number in range(10):
        await asyncio.sleep(40)
        await pay(bank, number)
    assert await site.world.host("right").run(pay_once, "key") == 1


async def stand_still(site: Site, seconds: float) -> None:
    """Let time pass everywhere but on this host, whose virtual machine is paused."""
    clocks = site.world.host("app").clocks
    clocks.drift(0.001 / seconds)
    await asyncio.sleep(0.001)
    clocks.drift(1)


@on_site
async def test_a_paused_host_reads_the_clock_when_it_reconnects(site: Site) -> None:
    """By the host's reckoning, keys of 10 s would have expired before they are stored."""
    bank = await site.open(idempotency_ttl=10)
    await pay(bank, "before")
    await stand_still(site, 20)
    site.world.link("app", "n1").reset_connections()
    await bank.read(repr)
    calls = pay(bank, "after"), bank.call(Bank.deposit, "a", 1), pay(bank, "last")
    assert await asyncio.gather(*calls) == [2, 3, 4]
    assert await site.world.host("right").run(pay_once, "after") == 2


@on_site
async def test_a_paused_host_reads_the_clock_when_its_own_is_corrected(site: Site) -> None:
    """The connection has survived the pause. The collector notices the step within 30 seconds."""
    bank = await site.open(idempotency_ttl=10)
    await bank.call(Bank.deposit, "a", 1)
    await stand_still(site, 20)
    site.world.host("app").clocks.jump(20)
    await asyncio.sleep(31)
    assert await pay(bank, "key") == await site.world.host("right").run(pay_once, "key") == 2


@pytest.mark.parametrize("wrong_s", [-WEEKEND_S, WEEKEND_S])
@simulate(seeds=1)
async def test_one_replica_whose_clock_is_wrong_ends_no_key(world: World, wrong_s: int) -> None:
    """Two replicas outvote the third. While one of them is away, the host's clock decides."""
    start_service(world)
    app = world.host("app")
    assert await app.run(pay_once, "first") == 1
    world.host("n1").clocks.jump(wrong_s)
    assert [await app.run(pay_once, key) for key in ("first", "second")] == [1, 2]
    world.link("app", "n2").partition()
    world.host("n2").isolate()
    assert [await app.run(pay_once, key) for key in ("first", "third")] == [1, 3]
    world.host("n1").clocks.jump(-wrong_s)
    assert [await app.run(pay_once, key) for key in ("second", "third")] == [2, 3]


@simulate(seeds=1)
async def test_a_client_with_one_endpoint_asks_the_other_members_too(world: World) -> None:
    """That endpoint's clock is wrong. Later it fails, before the client has loaded any object."""

    async def pay_after_failure() -> int:
        async with quorate.AsyncClient("n1:7001") as client:
            await client.put("key", "value")
            world.link("app", "n1").partition()
            world.host("n1").isolate()
            await client.put("key", "value")
            return await pay(client.replicated("bank", Bank), "third")

    start_service(world)
    app = world.host("app")
    assert await app.run(pay_once, "first") == 1
    world.host("n1").clocks.jump(WEEKEND_S)
    assert [await app.run(pay_once, key, "n1:7001") for key in ("second", "first")] == [2, 1]
    assert await app.run(pay_after_failure) == 3


@pytest.mark.parametrize("store", ["paxos", "pbft", "pbft with an operator"])
@simulate(seeds=1)
async def test_one_faulty_replica_neither_ends_keys_nor_delays_a_program(
    world: World, store: str
) -> None:
    """Its clock is wrong, and then it is silent. Waiting for it would take more than 0.5 s."""
    app, now = world.host("app"), asyncio.get_running_loop().time
    options = {"root_token": new_token()} if "operator" in store else {}
    with simulated_store(world, store.split()[0], **options) as running:
        assert await app.run(pay_once, "first", running.where) == 1
        faulty = running.hosts[-1]
        world.host(faulty).clocks.jump(WEEKEND_S)
        assert await app.run(pay_once, "second", running.where) == 2
        world.link("app", faulty).partition()
        began_at = now()
        assert await app.run(pay_once, "first", running.where) == 1
        assert now() - began_at < 0.2


@simulate(seeds=1)
async def test_a_client_that_reaches_one_replica_waits_long_only_for_a_key(world: World) -> None:
    """The two other replicas are silent, and get more than 0.5 s to report their clocks."""

    async def program() -> int:
        now = asyncio.get_running_loop().time
        async with quorate.AsyncClient("n1:7001") as client:
            await client.put("key", "value")
            began_at, bank = now(), client.replicated("bank", Bank)
            await bank.call(Bank.deposit, "a", 1)
            assert now() - began_at < 0.5
            return await pay(bank, "key")

    start_service(world)
    for name in "n2", "n3":
        world.link("app", name).partition()
    assert await world.host("app").run(program) == 2


@on_site
async def test_one_reading_serves_all_calls_and_objects_of_a_client(site: Site) -> None:
    with spy(NativeTarget, "agreed_clocks") as clocks:
        bank = await site.open(client=site.client)
        assert clocks.call_count == 1
        for name in "abc":
            await asyncio.sleep(6)
            await pay(bank, name)
            await pay(site.client.replicated(name, Bank), name)
        assert clocks.call_count == 1
        site.world.link("app", "n1").reset_connections()
        await asyncio.sleep(2)
        assert clocks.call_count == 2


@on_site
async def test_calls_keep_their_order_while_a_slow_reading_is_under_way(site: Site) -> None:
    """Opening waits for 0.2 s, and the reading takes more than twice as long."""

    async def slowly(read: Any) -> list[float]:
        await asyncio.sleep(0.5)
        return await read()

    site.intercept_once(NativeTarget, "agreed_clocks", slowly)
    bank, calls = site.client.replicated("bank", Bank, timeout=1), []
    for number in range(20):
        call = pay(bank, number) if number % 3 == 2 else bank.call(Bank.deposit, "a", 1)
        calls.append(asyncio.create_task(call))
        await asyncio.sleep(0.04)
    assert await asyncio.gather(*calls) == list(range(1, 21))


@on_site
async def test_a_busy_replica_gets_more_time_to_report_its_clock(site: Site) -> None:
    """The only replica needs a second for that, which is more than a reading allows at first."""

    async def after_a_second(target: NativeTarget, timeout_s: float) -> list[float]:
        await asyncio.sleep(min(timeout_s, 1))
        return await read(target, timeout_s) if timeout_s > 1 else []

    read = NativeTarget.agreed_clocks
    site.patch(NativeTarget, "agreed_clocks", after_a_second)
    site.world.host("behind").clocks.jump(-WEEKEND_S)
    assert await site.world.host("behind").run(pay_once, "key") == await pay_once("key") == 1


@on_site
async def test_only_new_keys_are_rejected_until_a_replica_has_reported_its_clock(site: Site):
    await pay_once("old")
    with mock.patch.object(NativeTarget, "agreed_clocks", return_value=[]):
        bank = await site.open()
        with pytest.raises(quorate.Unavailable):
            await pay(bank, "new")
        assert [await pay(bank, "old"), await bank.call(Bank.deposit, "a", 1)] == [1, 2]
    assert await pay(bank, "new") == 3
    # An earlier reading stays in use.
    with mock.patch.object(NativeTarget, "agreed_clocks", return_value=[]):
        site.world.link("app", "n1").reset_connections()
        await asyncio.sleep(2)
        assert await pay(bank, "later") == 4


@on_site
async def test_a_copy_that_is_closed_after_one_call_deletes_expired_keys(site: Site) -> None:
    """The client has read the clock too long ago for the call itself to delete them."""
    sizes = []
    for key in "ab":
        async with site.client.replicated("bank", Bank, idempotency_ttl=4) as bank:
            await pay(bank, key)
        sizes.append((await control.summarize(site.log)).idempotency_bytes)
        await asyncio.sleep(7)
    assert sizes[1] < 1.5 * sizes[0]


def test_a_frozen_clock_is_not_rejected_and_expires_no_key(tmp_path) -> None:
    """The store runs in a process of its own, and no fixture of `quorate.testing` is active."""

    def deposit(key: str) -> int:
        return bank.call_idempotent(key, Bank.deposit, "a", 1)

    with quorate.Client(tmp_path / "store", timeout=HANG_S) as client:
        with freeze_time("2001-01-01") as frozen, client.replicated("bank", Bank) as bank:
            assert deposit("first") == 1
            frozen.tick(timedelta(days=365 * 50))
            assert [deposit("first"), deposit("second"), deposit("first")] == [1, 2, 1]
        with client.replicated("bank", Bank) as bank:
            assert deposit("first") == 1
