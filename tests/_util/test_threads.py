"""Waits that a signal can interrupt, and the event loops of background threads."""

import asyncio
import contextlib
import selectors
import signal
import socket
import threading
from unittest import mock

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


@contextlib.contextmanager
def loop_on_a_manual_clock(monkeypatch):
    """Yield a thread's loop, the polls that reach the system, and the clock that spaces them."""
    monkeypatch.setattr(threads, "clock", clock := mock.Mock(**{"now.return_value": 0.0}))
    selector = selectors.DefaultSelector
    with (
        mock.patch.object(selector, "select", autospec=True, side_effect=selector.select) as polls,
        contextlib.closing(threads.new_thread_loop(selector=True)) as loop,
    ):
        yield loop, polls, clock.now


def test_a_busy_loop_polls_in_every_fourth_iteration(monkeypatch):
    """The task yields 100 times in no time. With its start and its end, that is 102 iterations."""

    async def yield_often():
        for _ in range(100):
            await asyncio.sleep(0)

    with loop_on_a_manual_clock(monkeypatch) as (loop, polls, _):
        loop.run_until_complete(yield_often())
        assert [call.args[0] for call in polls.call_args_list].count(loop._selector) == 26


def test_a_task_that_works_in_long_slices_does_not_starve_a_socket(monkeypatch):
    """Each iteration takes 0.6 of the interval, so the second finds the data that has arrived."""

    async def iterations_until_read():
        loop.add_reader(reader, (is_read := asyncio.Event()).set)
        writer.send(b"renewed")
        for iteration in range(1, 100):
            now.return_value += 0.6 * threads.POLL_S
            await asyncio.sleep(0)
            if is_read.is_set():
                return iteration
        return None

    reader, writer = socket.socketpair()
    with reader, writer, loop_on_a_manual_clock(monkeypatch) as (loop, _, now):
        assert loop.run_until_complete(iterations_until_read()) == 3  # the task sees it one later


def test_an_idle_loop_waits_for_its_sockets_at_once(monkeypatch):
    """The clock stands still, so only the lack of work can make the loop poll."""
    reader, writer = socket.socketpair()
    with reader, writer, loop_on_a_manual_clock(monkeypatch) as (loop, _, _):
        reader.setblocking(False)
        receiving = loop.create_task(loop.sock_recv(reader, 10))
        loop.call_soon(writer.send, b"response")
        assert loop.run_until_complete(receiving) == b"response"
