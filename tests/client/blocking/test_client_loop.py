"""The event loop of a blocking client polls rarely, and still serves its sockets."""

import asyncio
import contextlib
import selectors
import socket
from unittest import mock

from quorate.client.blocking import client_loop
from quorate.client.blocking.client_loop import POLL_S, new_client_loop


@contextlib.contextmanager
def loop_on_a_manual_clock(monkeypatch):
    """Yield a client's loop, the polls that reach the system, and the clock that spaces them."""
    monkeypatch.setattr(client_loop, "clock", clock := mock.Mock(**{"now.return_value": 0.0}))
    selector = selectors.DefaultSelector
    with (
        mock.patch.object(selector, "select", autospec=True, side_effect=selector.select) as polls,
        mock.patch("asyncio.new_event_loop", asyncio.SelectorEventLoop),
        contextlib.closing(new_client_loop()) as loop,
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
            now.return_value += 0.6 * POLL_S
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
