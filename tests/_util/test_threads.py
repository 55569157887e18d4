"""Waits that a signal can interrupt, and coroutines on a loop of their own."""

import asyncio
import signal
import threading

import pytest

from quorate._util import threads
from support.waiting import HANG_S


def test_a_wait_outlasts_the_longest_single_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(threads, "WAIT_MAX_S", 0.001)
    event = threads.Event()
    assert not event.wait(0.005)
    threading.Timer(0.02, event.set).start()
    assert event.wait()


def test_a_wait_runs_the_handler_of_a_signal_that_another_thread_receives() -> None:
    event, handled = threads.Event(), threading.Event()
    results = []

    def receive() -> None:
        signal.raise_signal(signal.SIGTERM)  # is delivered to the calling thread
        results.append(handled.wait(HANG_S))
        event.set()

    previous = signal.signal(signal.SIGTERM, lambda *_: handled.set())
    try:
        threading.Timer(0.1, receive).start()
        event.wait()
    finally:
        signal.signal(signal.SIGTERM, previous)
    assert results == [True]


def test_a_coroutine_on_a_selector_loop_returns_and_raises_to_its_caller() -> None:
    @threads.on_selector_loop
    async def parse(text: str) -> int:
        return int(text)

    assert asyncio.run(parse("7")) == 7
    with pytest.raises(ValueError, match="seven"):
        asyncio.run(parse("seven"))


def test_a_coroutine_on_a_selector_loop_is_cancelled_with_its_caller() -> None:
    began, ended = threading.Event(), threading.Event()

    @threads.on_selector_loop
    async def hang() -> None:
        try:
            began.set()
            await asyncio.Event().wait()
        finally:
            ended.set()

    async def main() -> None:
        caller = asyncio.create_task(hang())
        await asyncio.to_thread(began.wait)
        caller.cancel()

    asyncio.run(main())
    assert ended.wait(HANG_S)
