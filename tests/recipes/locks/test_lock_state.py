"""Only the holder of a lock can publish a value, and the value ends with the hold."""

import asyncio
from collections.abc import AsyncIterator

import pytest

from quorate import Change, Code, InvalidValue, Item, KeyEvent, LockLost, LockState, UsageError
from quorate.store.api.messages import Put, replace_leased_value
from quorate.testing import singleton_run, stop_run
from support.recipes.objects import Site, on_site
from support.store.state.machines import page, with_users
from support.store.state.machines import run as execute


@on_site
async def test_a_former_holder_cannot_publish_before_it_notices_the_loss(site: Site) -> None:
    lock = site.client.lock("a")
    with pytest.raises(LockLost):
        await lock.publish("early")
    await lock.acquire()
    await lock.publish("mine")
    await site.client.break_lock("a")
    assert lock.held
    with pytest.raises(LockLost):
        await lock.publish("late")
    assert await lock.state() == LockState()
    await lock.release()


@on_site
async def test_a_value_outlasts_renewals_in_its_namespace(site: Site) -> None:
    async with site.new_client(namespace="shop").lock("a", ttl=1) as lock:
        await lock.publish("url")
        await asyncio.sleep(5)
        assert (await site.client.lock("shop/a").state()).value == b"url"
        assert await site.client.lock("a").state() == LockState()


@on_site
async def test_a_deadlock_is_detected_after_publishing(site: Site) -> None:
    async with asyncio.timeout(60), site.client.lock("a") as lock:
        await lock.publish("url")
        with pytest.raises(UsageError):
            await site.client.lock("a").acquire()


@on_site
async def test_long_values_and_semaphores_are_rejected(site: Site) -> None:
    async with site.client.lock("a") as lock, site.client.semaphore("b", 2) as semaphore:
        with pytest.raises(InvalidValue, match="65537"):
            await lock.publish(bytes(65537))
        for attempt in semaphore.state, semaphore.changes, lambda: semaphore.publish("url"):
            with pytest.raises(UsageError, match="join_group"):
                await attempt()


def test_a_singleton_can_publish_in_a_unit_test() -> None:
    async def in_coroutine() -> None:
        await run.publish_async("url")
        with pytest.raises(UsageError, match="publish_async"):
            run.publish("url")

    run = singleton_run()
    run.publish("url")
    asyncio.run(in_coroutine())
    stop_run(run, lose_lock=True)
    with pytest.raises(LockLost):
        run.publish("url")


def test_a_user_cannot_publish_in_the_key_of_another() -> None:
    store = with_users()
    for user in "alice", "bob":
        execute(store, Put(b"quorate/locks/a/", b"", ttl_ms=1000, sequential=True), user=user)
    (key, *_, alices), (*_, bobs) = page(store)
    assert execute(store, replace_leased_value(key, alices, b"a"), user="alice").succeeded
    assert (
        execute(store, replace_leased_value(key, alices, b"b"), user="bob")
        is Code.PERMISSION_DENIED
    )
    assert not execute(store, replace_leased_value(key, bobs, b"b"), user="bob").succeeded


@on_site
async def test_a_follower_forgets_the_holder_that_a_new_snapshot_lacks(site: Site) -> None:
    async def snapshots() -> AsyncIterator[Change]:
        yield Change(1, (KeyEvent(b"k", Item(b"k", b"malformed", 1, 1, 1)),), is_snapshot=True)
        yield Change(9, (), is_snapshot=True)

    changes = site.client.lock("a").changes()
    site.patch(changes, "_stream", snapshots())
    assert [state.holder is None async for state in changes] == [False, True]


@on_site
async def test_a_follower_sees_each_holder_but_no_waiter_until_it_is_closed(site: Site) -> None:
    lock = site.client.lock("a")
    await lock.acquire()
    async with asyncio.timeout(60), lock.changes() as changes:
        assert (await anext(changes)).token == lock.token
        assert not await site.new_client().lock("a", wait=0).acquire()
        await lock.release()
        assert await anext(changes) == LockState()
        await changes.aclose()
        assert [state async for state in changes] == []
