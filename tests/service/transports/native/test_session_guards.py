"""A caller is told that a write did not happen only if no copy of it can still take effect."""

from __future__ import annotations

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate import Code, OutcomeUnknown, Overloaded, Unauthenticated, Unavailable, WriteResult
from quorate.service.api import messages as m
from quorate.service.transports.native import session as session_module
from quorate.service.transports.native.session import SESSION_IDLE_S, ClientSession, PendingWrite
from support.service.client.helpers import on_a_loop

A, B, C = (m.Put(key, b"") for key in (b"a", b"b", b"c"))
DONE = WriteResult(True)
DEADLINE = 5.0
SIZE = m.encoded_size(A)


class Writes:
    """A session whose first frame has been sent. Its OpenSession has the number 1."""

    def __init__(self, *commands: m.Command, deadline: float = DEADLINE) -> None:
        self.session = ClientSession(0.0)
        self.calls = self.submit(*commands, deadline=deadline)
        self.frames = self.new()

    def submit(self, *commands: m.Command, deadline: float = DEADLINE) -> list[PendingWrite]:
        for command in commands:
            self.session.submit(command, asyncio.get_running_loop().create_future(), deadline)
        return list(self.session.waiting)

    def new(self, now: float = 0.0) -> list[list[m.Command]]:
        return [frame.commands for frame in self.session.new_frames(now, 0)]

    def retry(self, now: float = 0.0, among: list[int] | None = None) -> list[list[m.Command]]:
        return [frame.commands for frame in self.session.retry_frames(now, 0, among)]

    def respond(self, first: int, *results: m.Result, now: float = 0.0) -> list[int]:
        return self.session.on_written(m.Written(self.session.id, first, list(results)), now)

    def time_out(self) -> None:
        self.session.expire(DEADLINE, "timed out")


def rejection(first: int, count: int, code: Code = Code.UNAUTHENTICATED) -> m.ErrorResponse:
    return m.ErrorResponse(m.RequestKind.WRITE, first, code, "", "", count)


def error_of(call: PendingWrite) -> Any:
    return type(call.future.exception())


def new_link(*, is_lost: bool = False) -> Any:
    link = mock.Mock()
    link.lost.is_set.return_value = is_lost
    return link


@on_a_loop
async def test_a_command_that_the_store_has_put_off_certainly_did_not_happen() -> None:
    writes = Writes(A)
    assert writes.respond(1, DONE, Code.OVERLOADED, Code.OVERLOADED) == [2]
    writes.time_out()
    assert error_of(writes.calls[0]) is Overloaded
    writes = Writes(A)
    writes.session.on_not_executed(rejection(1, 3, Code.OVERLOADED))
    writes.time_out()
    assert error_of(writes.calls[0]) is Overloaded


@on_a_loop
async def test_a_rejection_of_one_copy_is_not_final_while_another_is_in_flight() -> None:
    writes = Writes(A)
    writes.retry()
    writes.session.on_rejected(rejection(1, 2))
    assert not writes.calls[0].future.done()
    writes.session.on_rejected(rejection(1, 2))
    assert error_of(writes.calls[0]) is Unauthenticated
    assert writes.calls[0].command == m.NoOp()
    assert writes.retry() == [[m.OpenSession(), m.NoOp()]]


@pytest.mark.parametrize(("copies", "error"), [(1, Unauthenticated), (2, OutcomeUnknown)])
@on_a_loop
async def test_a_write_may_have_happened_before_its_credential_was_revoked(
    copies: int, error: type[Exception]
) -> None:
    writes = Writes(A)
    for _ in range(copies - 1):
        writes.retry()
    writes.session.on_unauthenticated(rejection(1, 3))
    assert error_of(writes.calls[0]) is error
    assert (bool(writes.session), writes.session._pending_bytes) == (False, 0)


@on_a_loop
async def test_closing_tells_writes_in_flight_from_those_that_were_rejected() -> None:
    writes = Writes(A, B)
    writes.session.on_not_executed(rejection(3, 1))
    (unsent,) = writes.submit(C)
    writes.session.fail_all("closed")
    assert list(map(error_of, [*writes.calls, unsent])) == [
        OutcomeUnknown,
        Unavailable,
        Unavailable,
    ]
    assert not writes.session
    with pytest.raises(OutcomeUnknown):  # at once: no response will come
        await asyncio.wait_for(writes.calls[0].resolve(None), 1)


@on_a_loop
async def test_a_new_session_takes_over_no_write_whose_caller_has_gone() -> None:
    writes = Writes(A, B, C, deadline=1e9)
    writes.session.on_not_executed(rejection(1, 4))
    writes.calls[0].future.cancel()
    writes.calls[1].abandon("timed out")
    assert error_of(writes.calls[1]) is Unavailable
    former = writes.session.id
    assert writes.retry(SESSION_IDLE_S + 1) == [[m.OpenSession(), C]]
    assert writes.session.id != former


@on_a_loop
async def test_a_session_is_kept_while_it_is_in_contact_or_has_writes_in_flight() -> None:
    writes = Writes(A, deadline=1e9)
    first = writes.session.id
    writes.submit(B, deadline=1e9)
    assert writes.new(SESSION_IDLE_S + 1) == [[B]]
    writes.respond(1, DONE, DONE, DONE, now=SESSION_IDLE_S + 1)
    writes.submit(C, deadline=1e9)
    assert (writes.new(SESSION_IDLE_S + 2), writes.session.id) == ([[C]], first)


@on_a_loop
async def test_a_write_that_was_cancelled_before_it_was_sent_is_never_sent() -> None:
    writes = Writes(A)
    writes.submit(B)[0].future.cancel()
    assert writes.new() == []
    cancelled, live = writes.submit(B, C)
    cancelled.future.cancel()
    writes.calls[0].future.cancel()
    writes.session.expire(0.0, "cancelled")
    assert (list(writes.session.waiting), writes.session.has_abandoned) == ([live], True)


@on_a_loop
async def test_the_outcome_of_an_abandoned_write_is_settled_once() -> None:
    writes = Writes(A)
    (call,) = writes.calls
    writes.time_out()
    assert error_of(call) is OutcomeUnknown
    resolving = asyncio.create_task(call.resolve(None))
    impatient = asyncio.create_task(call.resolve(None))
    await asyncio.sleep(0)
    impatient.cancel()
    with pytest.raises(asyncio.CancelledError):
        await impatient
    call.abandon("cancelled")
    call.settle(DONE)
    call.settle(Code.ABANDONED)
    assert await asyncio.wait_for(resolving, 1) is DONE


def test_another_event_loop_can_read_an_outcome_but_not_wait_for_it() -> None:
    async def abandoned() -> PendingWrite:
        writes = Writes(A)
        writes.time_out()
        assert error_of(writes.calls[0]) is OutcomeUnknown
        return writes.calls[0]

    loop = asyncio.new_event_loop()
    call = loop.run_until_complete(abandoned())
    with pytest.raises(OutcomeUnknown):
        asyncio.run(asyncio.wait_for(call.resolve(None), 1))
    call.settle(DONE)
    assert asyncio.run(call.resolve(None)) is DONE
    loop.close()


@on_a_loop
async def test_writes_are_sent_in_order_and_within_the_window() -> None:
    with mock.patch.object(session_module, "WINDOW_COMMANDS", 3):
        assert Writes(A, B, C).frames == [[m.OpenSession(), A, B]]


@on_a_loop
async def test_full_frames_are_split_and_each_is_followed_by_a_ping() -> None:
    with mock.patch.object(session_module, "FRAME_BYTES", 2 * SIZE):
        writes = Writes(A, B, C)
        assert writes.frames == [[m.OpenSession(), A, B], [C]]
        assert writes.retry(among=[2, 3, 4, 5]) == [[A, B], [C]]
        link = new_link()
        writes.session.send(link, writes.session.retry_frames(0.0, 0, [2, 3, 4]))
    assert [type(call.args[0]) for call in link.write.call_args_list] == [m.Write, m.Ping, m.Write]


@on_a_loop
async def test_leaving_closes_a_session_only_if_it_was_opened() -> None:
    unused, used = Writes(), Writes(A)
    assert (unused.session.is_opening, used.session.is_opening) == (False, True)
    used.respond(1, DONE, DONE)
    for writes, is_lost, sent in (unused, False, []), (used, True, []), (used, False, [3]):
        link = new_link(is_lost=is_lost)
        writes.session.leave(link)
        assert [call.args[0].first for call in link.write.call_args_list] == sent
        assert link.close.called != is_lost


@on_a_loop
async def test_an_abandoned_write_needs_a_retry_only_until_its_noop_has_been_sent() -> None:
    writes = Writes(A)
    assert not writes.session.has_abandoned
    writes.time_out()
    assert error_of(writes.calls[0]) is OutcomeUnknown
    assert writes.session.has_abandoned
    assert writes.retry(DEADLINE) == [[m.OpenSession(), m.NoOp()]]
    assert not writes.session.has_abandoned
