"""Concurrent attempts, whose connections are numbers here."""

import asyncio

import pytest

from quorate._util.attempts import Attempts
from support.virtual_time import in_virtual_time


async def after(delay_s: float, outcome: int | Exception | None) -> int | None:
    await asyncio.sleep(delay_s)
    if isinstance(outcome, Exception):
        raise outcome
    return outcome


@in_virtual_time
async def test_a_slow_attempt_goes_on_and_a_failed_one_makes_room() -> None:
    """`a` succeeds after 3 s, `b` fails after 1 s, and `c` raises an error after 2 s."""
    attempts = Attempts[int](lambda _: pytest.fail("nothing is discarded"))
    for name, delay_s, outcome in ("a", 3, 1), ("b", 1, None), ("c", 2, KeyError()):
        attempts.start(name, after(delay_s, outcome))
    assert (await attempts.wait(0.5), len(attempts)) == (None, 3)
    assert (await attempts.wait(None), "b" in attempts) == (None, False)
    with pytest.raises(KeyError):
        await attempts.wait(None)
    assert (await attempts.wait(None), len(attempts)) == (1, 0)
    assert await attempts.wait(None) is None


@in_virtual_time
async def test_closing_discards_the_unused_connections_and_leaves_no_task() -> None:
    """Two attempts have succeeded and one has raised an error, and another one never ends."""
    discarded, before = list[int](), asyncio.all_tasks()
    attempts = Attempts[int](discarded.append)
    for name, (delay_s, outcome) in enumerate([(1, 1), (1, 2), (1, KeyError()), (1e6, 3)]):
        attempts.start(name, after(delay_s, outcome))
    await asyncio.sleep(2)
    assert await attempts.wait(0) == 1
    await attempts.close()
    assert (discarded, asyncio.all_tasks()) == ([2], before)
    attempts.cancel()
    assert not attempts._cancelled  # a client makes any number of searches


@in_virtual_time
async def test_an_attempt_that_the_program_has_cancelled_counts_as_failed() -> None:
    """Some programs cancel all tasks, and go on using their client."""
    before = asyncio.all_tasks()
    attempts = Attempts[int](print)
    attempts.start("a", after(1, 1))
    await asyncio.sleep(0)
    for task in asyncio.all_tasks() - before:
        task.cancel()
    assert (await attempts.wait(None), len(attempts)) == (None, 0)
