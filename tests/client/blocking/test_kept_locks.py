"""A transaction that keeps a lock limits its own wait, but only while somebody waits for it."""

import asyncio
import contextvars
import math
from unittest import mock

import pytest

from quorate import Client, UsageError
from quorate.client.blocking import lock as lock_module
from quorate.client.blocking.kept_locks import acquire_unless_deadlocked
from quorate.recipes.locks.lock_queue import Contender
from support.recipes.objects import on_site
from support.waiting import HANG_S


async def acquired(lock):
    contender = Contender(lock._spec)
    await contender.acquire()
    return contender


def start(work):
    return asyncio.create_task(work, context=contextvars.Context())


async def transfer(client, kept, name):
    """Wait for a lock while another is kept, and release both, as a transaction does at its end."""
    second = Contender(client.lock(name, ttl=600)._spec)
    try:
        await acquire_unless_deadlocked(second, [kept])
    finally:
        await kept.release()
        await second.release()


@on_site
async def test_one_of_two_transactions_in_a_deadlock_fails_after_20_to_30_seconds(site):
    """With equal limits, both would fail in each of the three rounds."""
    client = site.client
    for _ in range(3):
        ada, bob = [await acquired(client.lock(name, ttl=600)) for name in ("ada", "bob")]
        began = site.world.now
        transfers = transfer(client, ada, "bob"), transfer(client, bob, "ada")
        outcomes = await asyncio.gather(*transfers, return_exceptions=True)
        assert {type(outcome) for outcome in outcomes} == {UsageError, type(None)}
        assert 20 <= site.world.now - began <= 30.1
        assert not await client.locks()


@on_site
async def test_the_limit_counts_only_while_somebody_waits_for_the_kept_lock(site):
    """The transaction waits for a slow holder. Other holders of the kept lock are no waiters, and a
    waiter that leaves after 15 s is too short. Only the waiter that stays ends the wait."""
    client = site.client
    await acquired(client.lock("slow", ttl=600))
    for kept, beside in (
        (client.lock("kept", ttl=600), 0),
        (client.lock("kept", ttl=600, shared=True), 2),
        (client.semaphore("kept", 2, ttl=600), 1),
    ):
        holders = [await acquired(kept) for _ in range(1 + beside)]
        waiting = start(transfer(client, holders[0], "slow"))
        await asyncio.sleep(35)
        assert not await client.lock("kept").acquire(timeout=15)
        await asyncio.sleep(5)
        waiter = start(acquired(client.lock("kept", ttl=600)))
        await asyncio.sleep(19)
        assert not waiting.done()
        with pytest.raises(UsageError, match=r"'slow'.*'kept'"):
            await asyncio.wait_for(waiting, 12)
        for holder in holders:
            await holder.release()
        await (await waiter).release()


def test_only_the_default_wait_of_a_transaction_that_keeps_a_lock_is_limited(folder, monkeypatch):
    """A mock stands for Django's transaction. An explicit wait applies as it was given."""
    scope = mock.Mock(**{"take_back.return_value": False, "defer.return_value": False})
    limited = mock.Mock(wraps=acquire_unless_deadlocked)
    monkeypatch.setattr(lock_module, "_django_scope", lambda: scope)
    monkeypatch.setattr(lock_module, "acquire_unless_deadlocked", limited)
    with Client(folder, timeout=HANG_S) as client:
        kept = [Contender(client.lock("kept")._spec)]
        for scope.kept.return_value, wait, timeout, is_limited in (
            (kept, None, None, True),
            ([], None, None, False),
            (kept, math.inf, None, False),
            (kept, None, HANG_S, False),
        ):
            limited.reset_mock()
            lock = client.lock("next", wait=wait)
            assert lock.acquire(timeout=timeout)
            lock.release()
            assert limited.called == is_limited, (wait, timeout)
