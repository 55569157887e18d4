"""A burst on one key costs a few attempts per call, however long it takes."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor

from quorate import Client, ServiceError
from quorate.recipes.keys.core import ClientCore
from support.client.helpers import spy
from support.recipes.objects import on_site
from support.waiting import HANG_S


def counters(client, attempts, work_s=0.0):
    """Return calls that add 1 to "hits". Each atomic one also uses two keys that are not busy."""

    def add(hits):
        attempts.append(hits)
        return hits + 1

    async def with_t(t):
        return await t.get("hits", 0)

    async def with_get(_):
        return int(item.value) if (item := await client.get("hits")) else 0

    async def with_range(_):
        return sum(int(item.value) for item in await client.range(prefix="hits"))

    @client.atomic
    async def count(t, user, read):
        await t.get("settings", 0)
        await t.update(f"users/{user}", lambda n: n + 1, 0)
        t.put("hits", hits := add(await read(t)))
        await asyncio.sleep(work_s)
        return hits

    return [
        lambda _: client.update("hits", add, 0),
        lambda user: count(user, with_t),
        lambda user: count(user, with_get),
        lambda user: count(user, with_range),
    ]


@on_site
async def test_a_burst_that_outlasts_the_timeout_stays_in_proportion(site):
    """The 100 calls take turns for several timeouts. Retrying at once takes 5,050 attempts.

    An update makes one attempt before it queues, and an atomic function makes two.
    """
    attempts = []
    await site.client.put("warm", "up")
    client = site.new_client(timeout=0.1)
    for count, attempts_each in zip(counters(client, attempts), [2, 3, 3, 3], strict=True):
        attempts.clear()
        await client.delete("hits")
        began = site.world.now
        assert sorted(await asyncio.gather(*map(count, range(100)))) == [*range(1, 101)]
        assert site.world.now - began > 0.2
        assert len(attempts) <= 105 * attempts_each


@on_site
async def test_callers_in_a_queue_that_moves_send_no_requests(site):
    """Each of 100 updates reads once per attempt, although most wait for several timeouts."""
    attempts = []
    await site.client.put("warm", "up")
    count = counters(site.new_client(timeout=0.1), attempts)[0]
    with spy(ClientCore, "get") as reads:
        await asyncio.gather(*map(count, range(100)))
    assert reads.call_count == len(attempts)


@on_site
async def test_functions_that_are_slower_than_the_timeout_stay_in_proportion(site):
    """Each call takes 1.5 timeouts, so two of them overlap. Retrying at once takes 820 attempts."""
    attempts = []
    count = counters(site.new_client(timeout=2), attempts, work_s=3)[1]
    assert sorted(await asyncio.gather(*map(count, range(40)))) == [*range(1, 41)]
    assert len(attempts) < 40 * 5


@on_site
async def test_a_function_that_hangs_holds_the_others_back_for_a_timeout_or_two(site):
    """The first call in the queue, which is in its third attempt, waits for all the others."""
    client, attempts, hanging = site.new_client(timeout=2), [0] * 10, []

    @client.atomic
    async def count(t, caller):
        attempts[caller] += 1
        await t.update("hits", lambda n: n + 1, 0)
        if attempts[caller] == 3 and not hanging:
            hanging.append(caller)
            await asyncio.wait(set(calls) - {calls[caller]})

    calls = [asyncio.create_task(count(caller)) for caller in range(10)]
    async with asyncio.timeout(6):
        await asyncio.gather(*calls)
    assert hanging
    assert (await client.get("hits")).value == b"10"


@on_site
async def test_an_outage_fails_the_whole_queue_within_two_timeouts(site):
    """If each of the 50 callers waited for its turn to fail, the last would take 50 timeouts.

    Earlier updates have shorter timeouts, and their failures must not count as progress.
    """
    attempts = []
    client = site.new_client(timeout=2)

    def update(number):
        return client.update(
            "hits", lambda n: attempts.append(n) or n + 1, 0, timeout=1 + number / 60
        )

    for count in update, counters(client, attempts)[1]:
        attempts.clear()
        calls = asyncio.gather(*map(count, range(60)), return_exceptions=True)
        while len(set(attempts)) < 10:
            await asyncio.sleep(0.001)
        site.world.host("n1").pause()
        async with asyncio.timeout(4.5):
            assert sum(isinstance(result, ServiceError) for result in await calls) >= 45
        site.world.host("n1").resume()
        await asyncio.sleep(10)


@on_site
async def test_calls_that_conflict_on_different_keys_do_not_wait_for_each_other(site):
    """All calls read the settings. Each of 10 users has 5 calls of 1 s, which take 5 s in turn."""

    @site.client.atomic
    async def count(t, user):
        await t.get("z settings", 0)
        await t.update(f"users/{user}", lambda n: n + 1, 0)
        await asyncio.sleep(1)

    await site.client.put("z settings", "1")
    async with asyncio.timeout(7):
        await asyncio.gather(*(count(number % 10) for number in range(50)))


def test_threads_that_share_a_client_take_turns(tmp_path):
    """Each of 16 threads makes one call, and all have read the key before the first one writes."""
    attempts, barrier = [], threading.Barrier(16)
    with Client(tmp_path / "store", timeout=HANG_S) as client, ThreadPoolExecutor(16) as pool:

        def add(hits):
            attempts.append(hits)
            if hits == 0:
                barrier.wait(HANG_S)
            return hits + 1

        atomic = client.atomic(lambda t: t.update("hits", add, 0))
        for count in lambda: client.update("hits", add, 0), atomic:
            attempts.clear()
            calls = [pool.submit(count) for _ in range(16)]
            assert sorted(call.result() for call in calls) == [*range(1, 17)]
            assert len(attempts) <= 16 * 4  # in place of up to 136
            client.delete("hits")
