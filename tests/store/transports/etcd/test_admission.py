"""Calls to etcd wait in the client while etcd responds late. A queue stands in for etcd."""

from __future__ import annotations

import asyncio
import math
from collections import Counter

import pytest

from quorate import InvalidArgument, OutcomeUnknown, Overloaded, Unavailable
from quorate.store.api.errors import unresolvable
from quorate.store.transports.etcd.admission import CALLS_MAX, Admission
from support.virtual_time import in_virtual_time


class Etcd:
    """Serves one call after another, each in `step_s`, and responds after a delay."""

    def __init__(self, step_s: float, round_trip_s: float = 0.0) -> None:
        self.admission = Admission(lambda: "timed out")
        self.received: list[int] = []
        self._loop = asyncio.get_running_loop()
        self._step_s, self._round_trip_s = step_s, round_trip_s
        self._idle_at = -math.inf

    async def call(self, number: int, timeout_s: float) -> int:
        async def send(deadline: float) -> int:
            self.received.append(number)
            self._idle_at = max(self._idle_at, self._loop.time()) + self._step_s
            try:
                async with asyncio.timeout_at(deadline):
                    await asyncio.sleep(self._idle_at + self._round_trip_s - self._loop.time())
            except TimeoutError:
                raise OutcomeUnknown("timed out", unresolvable("")) from None
            return number

        return await self.admission.run(send, self._loop.time() + timeout_s, timeout_s)


@pytest.mark.parametrize("round_trip_s", [0.001, 0.02, 2.0])
@in_virtual_time
async def test_a_healthy_etcd_gets_the_calls_of_256_tasks_at_once(round_trip_s: float) -> None:
    """Ten calls of each task take ten round trips, as they would without a window."""
    etcd, loop = Etcd(0, round_trip_s), asyncio.get_running_loop()

    async def work() -> None:
        for number in range(10):
            await etcd.call(number, 5)

    began_at = loop.time()
    await asyncio.gather(*(work() for _ in range(256)))
    assert loop.time() - began_at == pytest.approx(10 * round_trip_s, abs=0.002)


@in_virtual_time
async def test_an_overloaded_etcd_stays_useful_and_gets_no_rejected_call() -> None:
    """etcd serves 100 calls a second, and 300 arrive for 10 s. Without a window, 150 succeed."""
    etcd, calls = Etcd(0.01), []
    for number in range(3000):
        calls.append(asyncio.create_task(etcd.call(number, 1)))
        await asyncio.sleep(1 / 300)
    results = await asyncio.gather(*calls, return_exceptions=True)
    counts = Counter(map(type, results))
    assert counts[int] > 900
    assert counts[Overloaded] > 1500
    assert etcd.received == sorted(etcd.received)
    assert not any(isinstance(results[number], Overloaded) for number in etcd.received)


@pytest.mark.parametrize("timeout_s", [1, 60], ids=["calls time out", "callers cancel"])
@in_virtual_time
async def test_an_etcd_that_responds_to_no_call_in_time_gets_few(timeout_s: float) -> None:
    """Callers leave after 1 s, and responses take 2 s. The 250 calls of the first 1.25 s are all
    sent. Of the 750 later ones, only a few fit into the window."""

    async def call(number: int) -> None:
        async with asyncio.timeout(1.01):
            await etcd.call(number, timeout_s)

    etcd, calls = Etcd(0, 2), []
    for number in range(1000):
        calls.append(asyncio.create_task(call(number)))
        await asyncio.sleep(0.005)
    await asyncio.gather(*calls, return_exceptions=True)
    assert 200 < len(etcd.received) < 400


@in_virtual_time
async def test_a_waiter_with_a_chance_is_sent_when_the_window_has_room() -> None:
    etcd = Etcd(0, 0.1)
    numbers = list(range(CALLS_MAX + 1))
    assert await asyncio.gather(*(etcd.call(number, 5) for number in numbers)) == numbers


@in_virtual_time
async def test_a_call_that_ends_while_it_waits_is_never_sent_and_takes_no_room() -> None:
    """The window is full for 1 s. One call times out before then, and one is cancelled."""
    etcd = Etcd(0, 1)
    first = asyncio.gather(*(etcd.call(0, 5) for _ in range(CALLS_MAX)))
    cancelled = asyncio.create_task(etcd.call(1, 5))
    await asyncio.sleep(0.1)
    with pytest.raises(Unavailable):
        await etcd.call(2, 0.5)
    cancelled.cancel()
    await first
    await asyncio.gather(*(etcd.call(3, 1.5) for _ in range(CALLS_MAX)))
    assert set(etcd.received) == {0, 3}


@pytest.mark.parametrize(
    ("error", "delay_s"), [(InvalidArgument("rejected"), 0), (Unavailable("timed out"), 0.25)]
)
@in_virtual_time
async def test_a_failed_call_makes_room_at_once_only_if_etcd_has_responded(
    error: Exception, delay_s: float
) -> None:
    """All calls of a full window fail after 0.1 s. etcd may still work on those that timed out."""

    async def fail(_: float) -> None:
        await asyncio.sleep(0.1)
        raise error

    etcd, clock = Etcd(0), asyncio.get_running_loop().time
    began_at = clock()
    calls = (etcd.admission.run(fail, began_at + 5, 5) for _ in range(CALLS_MAX))
    failed = asyncio.gather(*calls, return_exceptions=True)
    await asyncio.sleep(0)
    assert await etcd.call(1, 5) == 1
    assert clock() - began_at == pytest.approx(0.1 + delay_s, abs=0.01)
    await failed


@in_virtual_time
async def test_a_waiter_that_is_cancelled_as_its_turn_comes_is_skipped() -> None:
    """The first call that succeeds cancels the first waiter, which has not run again since."""

    async def cancel_waiter(_: float) -> None:
        await asyncio.sleep(0.5)
        cancelled.cancel()

    etcd = Etcd(0, 1)
    first = asyncio.create_task(etcd.admission.run(cancel_waiter, math.inf, 5))
    others = asyncio.gather(*(etcd.call(0, 5) for _ in range(CALLS_MAX - 1)))
    cancelled = asyncio.create_task(etcd.call(1, 5))
    await asyncio.gather(first, others, asyncio.create_task(etcd.call(2, 5)))
    assert set(etcd.received) == {0, 2}


@in_virtual_time
async def test_waiters_that_have_timed_out_are_forgotten_although_no_call_ends() -> None:
    """The window stays full of calls that hang, as it does while etcd has no majority."""
    etcd = Etcd(0, 60)
    hanging = asyncio.gather(*(etcd.call(0, 90) for _ in range(CALLS_MAX)))
    await asyncio.sleep(0)
    with pytest.raises(Unavailable):
        await etcd.call(1, 1)
    assert not etcd.admission._waiters
    await hanging
