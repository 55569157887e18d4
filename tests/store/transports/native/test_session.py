"""A client's session: each write has one number, counts once, and reports its true outcome."""

import asyncio
import math
from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from quorate import (
    Code,
    Overloaded,
    PermissionDenied,
    RequestFailed,
    StoreFull,
    Unauthenticated,
    WriteResult,
)
from quorate.store.api import framing, limits, messages
from quorate.store.api import messages as m
from quorate.store.api.errors import OutcomeUnknown, Unavailable, outcome_of
from quorate.store.api.messages import (
    ErrorResponse,
    NoOp,
    OpenSession,
    Put,
    RequestKind,
    Result,
    Write,
    Written,
)
from quorate.store.state.rules import CLOSED_MS
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.backlog import FRAMES_MAX
from quorate.store.transports.native import session as session_module
from quorate.store.transports.native.session import (
    COMMANDS_PER_FRAME_MAX,
    SESSION_IDLE_S,
    WINDOW_BYTES,
    ClientSession,
    PendingWrite,
)
from support.client.helpers import on_a_loop
from support.store.results import DONE, applied, changed, unmet

A, B, C = (Put(key, b"") for key in (b"a", b"b", b"c"))


def ask(
    session: ClientSession, *commands: messages.Command, deadline: float = 5.0
) -> list[PendingWrite]:
    loop = asyncio.get_running_loop()
    calls = [PendingWrite(command, loop.create_future(), deadline) for command in commands]
    session.waiting.extend(calls)
    return calls


def sent(session: ClientSession, *commands: messages.Command) -> list[PendingWrite]:
    """Calls that were sent in one frame."""
    calls = ask(session, *commands)
    assert len(list(session.new_frames(0.0, 0))) == 1
    return calls


def numbered(frames: Any) -> list[tuple[int, list[messages.Command]]]:
    return [(frame.first, frame.commands) for frame in frames]


def refused(
    first: int, count: int, code: Code = Code.DEADLINE_EXCEEDED, message: str = ""
) -> ErrorResponse:
    return ErrorResponse(RequestKind.WRITE, first, code, message, "", count)


@on_a_loop
async def test_the_first_frame_opens_the_session_and_later_numbers_follow_on() -> None:
    session = ClientSession(0.0)
    assert list(session.new_frames(0.0, 0)) == []
    ask(session, A, B)
    assert numbered(session.new_frames(0.0, 0)) == [(1, [OpenSession(), A, B])]
    ask(session, C)
    assert numbered(session.new_frames(0.0, 0)) == [(4, [C])]


@pytest.mark.parametrize("deadline", [600.0, math.inf])
@on_a_loop
async def test_a_frame_that_arrives_a_minute_late_is_rejected(deadline: float) -> None:
    """By then its session may be closed and forgotten: its commands would be applied again."""
    session = ClientSession(0.0)
    ask(session, A, deadline=deadline)
    (frame,) = session.new_frames(0.0, 1000)
    assert 1000 < frame.expires_ms < 1000 + CLOSED_MS
    (again,) = session.retry_frames(100.0, 101_000)
    assert 101_000 < again.expires_ms < 101_000 + CLOSED_MS


@on_a_loop
async def test_a_lease_renewal_does_not_wait_behind_much_data() -> None:
    """Otherwise, a client that writes much data under a lock would lose it."""
    session = ClientSession(0.0)
    loop = asyncio.get_running_loop()
    large = Put(b"a", bytes(500_000))
    results = [session.submit(large, loop.create_future(), 5.0) for _ in range(20)]
    frames = list(session.new_frames(0.0, 0))
    assert (
        WINDOW_BYTES
        < sum(map(messages.encoded_size, frames))
        < WINDOW_BYTES + limits.FRAME_BYTES_MAX
    )
    session.submit(messages.KeepAlive(1), loop.create_future(), 5.0)
    (urgent,) = session.new_frames(0.0, 0)
    assert urgent.commands == [messages.KeepAlive(1)]
    while frames:
        for frame in frames:
            session.on_written(
                Written(session.id, frame.first, applied(1) * len(frame.commands)), 0.0
            )
        frames = list(session.new_frames(0.0, 0))
    assert all(result.done() for result in results)


@on_a_loop
async def test_a_cancelled_write_is_not_resent() -> None:
    """Otherwise, it might take effect after the next one."""
    session = ClientSession(0.0)
    first, second = sent(session, A, B)
    session.on_not_executed(refused(1, 3, "late"))
    second.future.cancel()
    (frame,) = session.retry_frames(0.0, 0)
    assert frame.commands == [OpenSession(), first.command, NoOp()]


@on_a_loop
async def test_a_write_rejected_after_it_was_abandoned_did_not_happen() -> None:
    session = ClientSession(0.0)
    (call,) = sent(session, A)
    session.expire(9.0, "no answer")
    with pytest.raises(OutcomeUnknown) as unknown:
        await call.future
    session.on_rejected(refused(2, 1, Code.STORE_FULL, "the disk is full"))
    assert await outcome_of(unknown.value, 5) is None


@on_a_loop
async def test_calls_without_a_result_are_resent_under_the_same_numbers() -> None:
    session = ClientSession(0.0)
    a, b, c = sent(session, A, B, C)
    session.on_written(Written(session.id, 3, applied(7)), 0.0)
    assert b.future.result() == changed(7)
    assert numbered(session.retry_frames(0.0, 0)) == [(1, [OpenSession(), A]), (4, [C])]
    assert numbered(session.retry_frames(0.0, 0, range(4, 5))) == [(4, [C])]
    session.on_written(Written(session.id, 1, applied(0, 8, 7, 9)), 0.0)
    assert (a.future.result(), c.future.result()) == (changed(8), changed(9))
    assert not session


@on_a_loop
async def test_results_of_another_session_are_ignored() -> None:
    session = ClientSession(0.0)
    (a,) = sent(session, A)
    session.on_written(Written(session.id + 1, 1, applied(0, 1)), 0.0)
    assert not a.future.done()


@on_a_loop
async def test_the_floor_is_the_oldest_number_without_a_result() -> None:
    session = ClientSession(0.0)
    sent(session, A, B)
    session.on_written(Written(session.id, 1, applied(0, 1)), 0.0)
    ask(session, C)
    assert [frame.floor for frame in session.new_frames(0.0, 0)] == [3]


@on_a_loop
async def test_a_frame_expires_with_its_first_command_by_the_leaders_clock() -> None:
    session = ClientSession(0.0)
    ask(session, A, deadline=5.0)
    ask(session, B, deadline=3.0)
    assert [frame.expires_ms for frame in session.new_frames(1.0, 70_000)] == [72_000]
    session.expire(4.0, "late")
    assert [frame.expires_ms for frame in session.retry_frames(4.0, 73_000)] == [74_000]
    session.expire(6.0, "late")  # the rest has no effect, and may arrive at any time
    assert [frame.expires_ms for frame in session.retry_frames(6.0, 75_000)] == [0]


# How calls end.


@on_a_loop
async def test_a_call_that_was_never_sent_certainly_did_not_happen() -> None:
    session = ClientSession(0.0)
    a, b = ask(session, A, B)
    b.future.cancel()
    session.expire(6.0, "no answer")
    with pytest.raises(Unavailable):
        a.future.result()
    assert list(session.new_frames(6.0, 0)) == []


@on_a_loop
async def test_a_call_that_timed_out_before_it_was_sent_certainly_did_not_happen() -> None:
    """Its program had blocked the event loop."""
    session = ClientSession(0.0)
    (late,) = ask(session, A, deadline=1.0)
    ask(session, B)
    assert numbered(session.new_frames(2.0, 0)) == [(1, [OpenSession(), B])]
    with pytest.raises(Unavailable):
        late.future.result()


@pytest.mark.parametrize(
    ("result", "outcome"),
    [
        (changed(3), changed(3)),
        (unmet(3), unmet(3)),
        (Code.ABANDONED, None),
        (Code.STORE_FULL, None),
    ],
)
@on_a_loop
async def test_a_call_that_is_abandoned_is_replaced_by_a_no_op_and_its_outcome_reported(
    result: Result, outcome: WriteResult | None
) -> None:
    session = ClientSession(0.0)
    a, _ = sent(session, A, B)
    a.deadline = 1.0
    session.expire(2.0, "no answer")
    with pytest.raises(OutcomeUnknown) as caught:
        a.future.result()
    with pytest.raises(OutcomeUnknown, match=r"after [\d.]+ s"):
        await outcome_of(caught.value, 0)
    assert numbered(session.retry_frames(2.0, 0)) == [(1, [OpenSession(), NoOp(), B])]
    session.on_written(Written(session.id, 1, [DONE, result]), 2.0)
    assert await outcome_of(caught.value, 5) == outcome


@on_a_loop
async def test_a_cancelled_call_is_abandoned_too() -> None:
    session = ClientSession(0.0)
    a, _ = sent(session, A, B)
    a.future.cancel()
    session.expire(0.0, "cancelled")
    assert numbered(session.retry_frames(0.0, 0)) == [(1, [OpenSession(), NoOp(), B])]


@on_a_loop
async def test_a_call_that_was_rejected_each_time_certainly_did_not_happen() -> None:
    session = ClientSession(0.0)
    a, b = sent(session, A, B)
    list(session.retry_frames(0.0, 0, range(3, 4)))  # the second was sent twice, but refused once
    session.on_not_executed(refused(1, 3))
    session.expire(6.0, "no answer")
    with pytest.raises(Unavailable):
        a.future.result()
    with pytest.raises(OutcomeUnknown):
        b.future.result()


@on_a_loop
async def test_a_call_that_no_leader_will_accept_fails_and_its_number_is_void() -> None:
    session = ClientSession(0.0)
    a, b = sent(session, A, B)
    session.on_rejected(refused(3, 1, Code.STORE_FULL, "the disk is full"))
    with pytest.raises(StoreFull, match="the disk is full"):
        b.future.result()
    assert not a.future.done()
    assert numbered(session.retry_frames(0.0, 0)) == [(1, [OpenSession(), A, NoOp()])]


@on_a_loop
async def test_resending_one_call_does_not_scan_all_others() -> None:
    """Otherwise, a program with thousands of writes would be blocked when a disk is full."""
    session = ClientSession(0.0)
    looks = 0

    class Looked(dict[int, PendingWrite]):
        def __iter__(self) -> Iterator[int]:
            nonlocal looks
            for number in super().__iter__():
                looks += 1
                yield number

        def items(self) -> Any:
            return [(number, self[number]) for number in self]

    sent(session, *[A] * 500)
    session._sent = Looked(session._sent)
    for number in range(1, 501):
        assert len(list(session.retry_frames(0.0, 0, range(number, number + 1)))) == 1
    assert looks <= 500


@on_a_loop
async def test_a_full_store_is_reported_as_full() -> None:
    session = ClientSession(0.0)
    (a,) = sent(session, A)
    session.on_written(Written(session.id, 2, [Code.STORE_FULL]), 0.0)
    with pytest.raises(StoreFull):
        a.future.result()


@on_a_loop
async def test_after_a_lost_session_only_calls_that_did_not_happen_are_resent() -> None:
    session = ClientSession(0.0)
    (a,) = sent(session, A)
    (b,) = sent(session, B)
    old = session.id
    session.on_not_executed(refused(3, 1, "session"))
    session.restart(0.0)
    with pytest.raises(OutcomeUnknown) as caught:
        a.future.result()
    with pytest.raises(OutcomeUnknown):
        await outcome_of(caught.value, 5)
    assert numbered(session.new_frames(0.0, 0)) == [(1, [OpenSession(), B])]
    assert session.id != old
    session.on_written(Written(session.id, 1, applied(0, 1)), 0.0)
    assert b.future.result() == changed(1)


@on_a_loop
async def test_a_session_that_the_store_may_have_forgotten_is_not_used_again() -> None:
    session = ClientSession(0.0)
    sent(session, A)
    session.on_written(Written(session.id, 1, applied(0, 1)), 1.0)
    old = session.id
    ask(session, B, deadline=SESSION_IDLE_S * 3)
    assert numbered(session.new_frames(SESSION_IDLE_S + 2, 0)) == [(1, [OpenSession(), B])]
    assert session.id != old
    assert (
        list(session.retry_frames(SESSION_IDLE_S * 2 + 3, 0)) == []
    )  # nothing is sent again in it either
    assert numbered(session.new_frames(SESSION_IDLE_S * 2 + 3, 0)) == []


@on_a_loop
async def test_closing_a_client_ends_every_call_and_every_wait_for_an_outcome() -> None:
    session = ClientSession(0.0)
    given_up, under_way = sent(session, A, B)
    (waiting,) = ask(session, C)
    given_up.deadline = -1.0
    session.expire(0.0, "no answer")
    error = given_up.future.exception()
    assert isinstance(error, OutcomeUnknown)
    outcome = asyncio.ensure_future(outcome_of(error, 20))
    await asyncio.sleep(0)
    session.fail_all("closed")
    ends = [type(call.future.exception()) for call in (under_way, waiting)]
    assert ends == [OutcomeUnknown, Unavailable]
    with pytest.raises(OutcomeUnknown):
        await outcome


@on_a_loop
async def test_closing_a_client_still_releases_its_locks() -> None:
    """A task that AnyIO cancels cannot wait for the release before it closes the client."""
    session = ClientSession(0.0)
    link = mock.Mock()
    link.lost.is_set.return_value = False
    put, _ = ask(session, A, messages.Revoke(7))
    session.leave(link)
    session.fail_all("closed")
    ((frame,),) = [call.args for call in link.write.call_args_list]
    assert frame.commands == [OpenSession(), messages.Revoke(7)]
    assert frame.expires_ms == 0
    with pytest.raises(Unavailable):
        await put.future


@on_a_loop
async def test_closing_a_client_releases_its_locks_whatever_is_still_pending() -> None:
    session = ClientSession(0.0)
    link = mock.Mock()
    link.lost.is_set.return_value = False
    ask(session, *[Put(b"a", bytes(500_000))] * 6, messages.Revoke(7))
    assert messages.Revoke(7) not in [
        each for frame in session.new_frames(0.0, 0) for each in frame.commands
    ]
    session.leave(link)
    ((frame,),) = [call.args for call in link.write.call_args_list]
    assert frame.commands == [messages.Revoke(7)]


@on_a_loop
async def test_an_ordered_release_returns_but_is_resent_until_it_is_written() -> None:
    session = ClientSession(0.0)
    [release] = sent(session, messages.Release(7))
    session.on_ordered(messages.ReleaseOrdered(session.id + 1, 2, 1))
    assert not release.future.done()
    for _ in range(2):  # a resent release may be ordered again
        session.on_ordered(messages.ReleaseOrdered(session.id, 2, 1))
    assert release.future.result().succeeded
    session.expire(1.0, "timed out")
    assert numbered(session.retry_frames(1.0, 0)) == [(1, [OpenSession(), messages.Release(7)])]
    session.on_written(Written(session.id, 1, [DONE, DONE]), 1.0)
    session.on_ordered(messages.ReleaseOrdered(session.id, 2, 1))
    assert not session


@pytest.mark.parametrize("is_ordered", [False, True])
@on_a_loop
async def test_a_pending_release_moves_to_a_new_session(is_ordered: bool) -> None:
    session = ClientSession(0.0)
    sent(session, messages.Release(7))
    if is_ordered:
        session.on_ordered(messages.ReleaseOrdered(session.id, 2, 1))
    session.restart(1.0)
    session.expire(1.0, "timed out")
    assert numbered(session.new_frames(1.0, 0)) == [(1, [OpenSession(), messages.Release(7)])]


@pytest.mark.parametrize(("is_ordered", "has_put"), [(False, False), (True, False), (True, True)])
@on_a_loop
async def test_an_ordered_release_does_not_keep_the_session_open(
    is_ordered: bool, has_put: bool
) -> None:
    session = ClientSession(0.0)
    link = mock.Mock()
    link.lost.is_set.return_value = False
    sent(session, messages.Release(7))
    session.on_written(Written(session.id, 1, [DONE]), 0.0)
    if is_ordered:
        session.on_ordered(messages.ReleaseOrdered(session.id, 2, 1))
    ask(session, *[A] * has_put)
    session.leave(link)
    written = [call.args[0].commands for call in link.write.call_args_list]
    assert written == [[messages.CloseSession()]] * (is_ordered and not has_put)


@on_a_loop
async def test_frames_are_never_longer_than_a_replica_accepts() -> None:
    session = ClientSession(0.0)
    long = messages.compare_and_set(
        b"k", bytes(limits.VALUE_BYTES_MAX), bytes(limits.VALUE_BYTES_MAX)
    )
    ask(session, *[A] * (COMMANDS_PER_FRAME_MAX * 2), long.success[0], long)
    first = list(session.new_frames(0.0, 0))
    again = list(session.retry_frames(0.0, 0))
    for frames in (first, again):
        assert sum(len(frame.commands) for frame in frames) == COMMANDS_PER_FRAME_MAX * 2 + 3
        for frame in frames:
            assert len(frame.commands) <= COMMANDS_PER_FRAME_MAX
            assert len(framing.encode_body(frame)) <= limits.FRAME_BYTES_MAX


# Against the store, over links that fail.


class Meeting:
    """A session, a store, and the frames on their way between them. A link keeps its order. Frames
    left on an earlier link arrive at any time, and their answers are lost."""

    def __init__(self) -> None:
        self.session = ClientSession(0.0)
        self.store = StateMachine()
        self.calls: list[PendingWrite] = []
        self.link: list[Write] = []
        self.earlier: list[Write] = []

    def ask(self) -> None:
        self.calls += ask(self.session, Put(b"%d" % len(self.calls), b""))
        self.link += self.session.new_frames(0.0, 0)

    def give_up(self) -> None:
        for call in self.calls[::3]:
            call.deadline = -1.0
        self.session.expire(0.0, "no answer")

    def reconnect(self) -> None:
        self.earlier += self.link
        self.link = [*self.session.retry_frames(0.0, 0), *self.session.new_frames(0.0, 0)]

    def apply(self, frame: Write) -> list[Result] | None:
        """The results of a frame, or None if the store does not know its session."""
        try:
            return self.store.write(frame)
        except RequestFailed:
            return None

    def decide(self, hears: bool = True) -> None:
        """The leader accepts the next frame. Its answer may be lost, and the link with it."""
        if not self.link:
            return
        frame = self.link.pop(0)
        results = self.apply(frame)
        if not hears:
            self.reconnect()
        elif results is None:
            self.session.on_not_executed(refused(frame.first, len(frame.commands)))
            self.session.restart(0.0)
            self.reconnect()
        else:
            self.session.on_written(Written(frame.session, frame.first, results), 0.0)

    def refuse(self) -> None:
        if self.link:
            frame = self.link.pop(0)
            self.session.on_not_executed(refused(frame.first, len(frame.commands)))

    def decide_earlier(self) -> None:
        if self.earlier:
            self.apply(self.earlier.pop())

    async def judge(self, number: int, call: PendingWrite) -> None:
        """Check that the call ended with the store's result."""
        item: Any = self.store.read(messages.Get(b"%d" % number))
        assert item is None or item[3] == 1
        happened = None if item is None else changed(item[1])
        error = call.future.exception()
        if error is None:
            assert call.future.result() == happened
        elif isinstance(error, Unavailable):
            assert happened is None
        else:
            assert isinstance(error, OutcomeUnknown)
            (outcome,) = await asyncio.gather(outcome_of(error, 0), return_exceptions=True)
            assert outcome == happened or (call.outcome is not None and call.outcome.cancelled())


EVENTS: list[Callable[[Meeting], None]] = [
    Meeting.ask,
    Meeting.give_up,
    Meeting.reconnect,
    Meeting.decide,
    lambda meeting: meeting.decide(hears=False),
    Meeting.refuse,
    Meeting.decide_earlier,
]


@given(st.lists(st.sampled_from(EVENTS), max_size=40))
@example([Meeting.ask, Meeting.reconnect, Meeting.refuse, Meeting.ask, Meeting.decide])
@on_a_loop
async def test_whatever_links_and_leaders_do_each_call_ends_with_the_truth(
    events: list[Callable[[Meeting], None]],
) -> None:
    meeting = Meeting()
    for event in events:
        event(meeting)
    while meeting.session:
        meeting.reconnect()
        while meeting.link:
            meeting.decide()
    while meeting.earlier:
        meeting.decide_earlier()
    for number, call in enumerate(meeting.calls):
        await meeting.judge(number, call)


# A caller is told that a write did not happen only if no copy of it can still take effect.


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


@pytest.mark.parametrize("was_executed", [False, True])
@on_a_loop
async def test_a_rejected_write_with_a_lost_copy_is_settled_by_a_noop(was_executed: bool) -> None:
    """The connection breaks, and the resent write is denied. No response to the first copy will
    ever come, so resending the write would keep its caller waiting until the timeout."""
    writes = Writes(A)
    writes.retry()
    assert writes.session.on_rejected(rejection(2, 1, Code.PERMISSION_DENIED))
    assert writes.retry() == [[m.OpenSession(), m.NoOp()]]

    writes.respond(1, DONE, changed(7) if was_executed else Code.ABANDONED)
    if was_executed:
        assert writes.calls[0].future.result() == changed(7)
    else:
        assert error_of(writes.calls[0]) is PermissionDenied


@pytest.mark.parametrize(("copies", "error"), [(1, Unauthenticated), (2, OutcomeUnknown)])
@on_a_loop
async def test_a_write_may_have_happened_before_its_credential_was_revoked(
    copies: int, error: type[Exception]
) -> None:
    writes = Writes(A)
    for _ in range(copies - 1):
        writes.retry()
    writes.session.on_unauthenticated(rejection(1, 3), 0.0)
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
async def test_a_renewal_has_a_frame_of_its_own_also_when_it_is_resent() -> None:
    """A frame expires with its earliest call. The renewal has 5 s, and the put only 1 s."""
    session, renewal = ClientSession(0.0), m.KeepAlive(7)
    ask(session, renewal), ask(session, A, deadline=1)
    for frames in (session.new_frames(0.0, 0), session.retry_frames(0.0, 0, [2, 3])):
        ends = [(frame.commands[-1], frame.expires_ms) for frame in frames]
        assert ends == [(renewal, 5000), (A, 1000)]


@on_a_loop
async def test_calls_wait_behind_unanswered_frames_and_then_share_one() -> None:
    """Four frames are in flight. A renewal still goes at once, and does not pass the floor."""
    session = ClientSession(0.0)
    for _ in range(FRAMES_MAX):
        sent(session, A)
    ask(session, B, C)
    assert list(session.new_frames(1.0, 0)) == []
    session.submit(m.KeepAlive(7), asyncio.get_running_loop().create_future(), 5.0)
    assert [(frame.first, frame.floor) for frame in session.new_frames(1.0, 0)] == [(6, 1)]
    session.on_written(Written(session.id, 1, [DONE, DONE]), 1.0)
    assert numbered(session.new_frames(1.0, 0)) == [(7, [B, C])]


@on_a_loop
async def test_full_frames_are_split() -> None:
    with mock.patch.object(session_module, "FRAME_BYTES", 2 * SIZE):
        writes = Writes(A, B, C)
        assert writes.frames == [[m.OpenSession(), A, B], [C]]
        assert writes.retry(among=[2, 3, 4, 5]) == [[A, B], [C]]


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


@on_a_loop
async def test_only_a_write_with_an_unanswered_copy_is_abandoned() -> None:
    session = ClientSession(0.0)
    answered, unanswered = sent(session, A, B)
    session.on_not_executed(refused(2, 1))
    abandoned = [session.abandon_if_in_doubt(number, "another store") for number in (2, 3, 4)]
    assert abandoned == [False, True, False]
    assert not answered.future.done()
    assert isinstance(unanswered.future.exception(), OutcomeUnknown)


@pytest.mark.parametrize("event", ["new link", "restart", "unauthenticated"])
@on_a_loop
async def test_frames_that_will_get_no_response_leave_the_window(event: str) -> None:
    """Four frames have waited for a second, so the session sends no fifth until they are gone."""
    session = ClientSession(0.0)
    for _ in range(FRAMES_MAX):
        sent(session, A)
    ask(session, B)
    assert list(session.new_frames(1.0, 0)) == []
    if event == "new link":
        session.on_connected()
    elif event == "restart":
        session.restart(1.0)
    else:
        session.on_unauthenticated(refused(1, 2, Code.UNAUTHENTICATED), 1.0)
    assert list(session.new_frames(1.0, 0))[-1].commands[-1] == B


@on_a_loop
async def test_a_call_of_the_backlog_without_a_chance_is_never_sent() -> None:
    """Two round trips in a row have taken 1 s. A has 2 s left, and B has 18 s."""
    session = ClientSession(0.0)
    for now in 0.0, 1.0:
        ask(session, C)
        (frame,) = session.new_frames(now, 0)
        results = [DONE] * len(frame.commands)
        session.on_written(Written(session.id, frame.first, results), now + 1)
    session.on_busy(2.0)
    (late,) = ask(session, A, deadline=4)
    ask(session, B, deadline=20)
    assert [frame.commands for frame in session.new_frames(2.0, 0)] == [[B]]
    assert type(late.future.exception()) is Overloaded


@on_a_loop
async def test_a_full_window_of_bytes_ends_a_frame_of_calls_but_not_of_renewals() -> None:
    """The first frame leaves room for about 1,000 bytes, which one value of 2,000 bytes uses up."""
    session, value = ClientSession(0.0), Put(b"k", bytes(2000))
    sent(session, Put(b"k", bytes(WINDOW_BYTES - 1000)))
    ask(session, value, value)
    assert [frame.commands for frame in session.new_frames(0.0, 0)] == [[value]]
    renewals = [m.KeepAlive(1), m.KeepAlive(1)]
    for renewal in renewals:
        session.submit(renewal, asyncio.get_running_loop().create_future(), 5.0)
    assert [frame.commands for frame in session.new_frames(0.0, 0)] == [renewals]


@on_a_loop
async def test_leaving_sends_only_the_revocations_that_were_not_cancelled() -> None:
    session, link = ClientSession(0.0), new_link(is_lost=False)
    cancelled, _ = ask(session, m.Revoke(1), m.Revoke(2))
    cancelled.future.cancel()
    session.leave(link)
    assert link.write.call_args.args[0].commands == [OpenSession(), m.Revoke(2)]


@on_a_loop
async def test_a_large_value_takes_the_room_of_many_small_ones() -> None:
    """A value of 100 kB takes 25 places. Its late response lowers the window to 8 places, which
    have room for one more such value, and for nothing beside it."""
    session, value = ClientSession(0.0), Put(b"k", bytes(100_000))
    sent(session, A)
    session.on_written(Written(session.id, 1, [DONE, DONE]), 0.0)
    sent(session, value)
    session.on_busy(1.0)
    session.on_written(Written(session.id, 3, [DONE]), 1.0)
    ask(session, value, A)
    assert [frame.commands for frame in session.new_frames(1.0, 0)] == [[value]]


@pytest.mark.parametrize(("size", "is_rejected"), [(300_000, True), (10, False)])
def test_a_client_whose_bytes_are_used_up_rejects_calls_without_a_chance(
    size: int, is_rejected: bool
) -> None:
    """Each round trip takes 1 s, so no response is late. Every 0.25 s, three calls with a timeout
    of 5 s begin. With large values, the bytes in flight allow only about seven calls a second."""

    async def run() -> set[type]:
        session, loop = ClientSession(0), asyncio.get_running_loop()
        calls: list[asyncio.Future[Any]] = []
        frames: list[tuple[float, messages.Write]] = []
        for now in (step / 4 for step in range(60)):
            while frames and frames[0][0] + 1 <= now:
                _, frame = frames.pop(0)
                results: list[Any] = [WriteResult(True)] * len(frame.commands)
                session.on_written(messages.Written(session.id, frame.first, results), now)
            for _ in range(3):
                calls.append(loop.create_future())
                session.submit(messages.Put(b"key", bytes(size)), calls[-1], now + 5, timeout_s=5)
            frames += [(now, frame) for frame in session.new_frames(now, 0)]
        return {type(call.exception()) for call in calls if call.done()}

    assert (Overloaded in asyncio.run(run())) == is_rejected


@pytest.mark.parametrize(("size", "is_rejected"), [(300_000, True), (10, False)])
@on_a_loop
async def test_frames_that_queue_up_use_up_the_bytes_only_if_they_are_full(
    size: int, is_rejected: bool
) -> None:
    """The first response is immediate, and the later ones take 1 s, so four frames are the limit.
    If they are full, they hold 1.2 MB, and a call with 1 s left makes way for a later one."""
    session = ClientSession(0.0)
    for sent_at, now in (0, 0), (0, 1), (1, 2):
        ask(session, A)
        (frame,) = session.new_frames(sent_at, 0)
        session.on_written(Written(session.id, frame.first, [DONE] * len(frame.commands)), now)
    frames: list[Write] = []
    for _ in range(FRAMES_MAX):
        ask(session, Put(b"k", bytes(size)))
        frames += session.new_frames(2, 0)
    (late,) = ask(session, A, deadline=4)
    ask(session, B, deadline=20)
    assert list(session.new_frames(2.5, 0)) == []

    session.on_written(Written(session.id, frames[0].first, [DONE]), 3)
    (frame,) = session.new_frames(3, 0)
    assert (frame.commands, late.future.done()) == ([B] if is_rejected else [A, B], is_rejected)


@on_a_loop
async def test_a_response_that_the_link_cannot_have_delayed_leaves_the_window_open() -> None:
    """The link has carried 200 kB at once. The next 200 kB take 2.5 s, so the disk was slow."""
    session = ClientSession(0.0)
    for now in 0.0, 2.5:
        ask(session, Put(b"k", bytes(200_000)))
        (frame,) = session.new_frames(0.0, 0)
        session.on_written(Written(session.id, frame.first, [DONE] * len(frame.commands)), now)
    ask(session, *[A] * 100)
    assert [len(frame.commands) for frame in session.new_frames(2.5, 0)] == [100]


@pytest.mark.parametrize(
    ("code", "is_final"), [(Code.INVALID_ARGUMENT, True), (Code.PERMISSION_DENIED, False)]
)
@on_a_loop
async def test_under_pbft_only_an_invalid_write_fails_without_being_withdrawn(
    code: Code, is_final: bool
) -> None:
    """A faulty replica could have a denied write executed once the permission is granted."""
    session = ClientSession(0.0, is_replayable=True)
    [call] = sent(session, A)
    assert session.on_rejected(refused(1, 2, code)) is not is_final
    assert call.future.done() is is_final
    call.future.cancel()


@pytest.mark.parametrize(
    ("has_existed", "now", "is_moved"),
    [(True, SESSION_IDLE_S, True), (True, SESSION_IDLE_S + 1, False), (False, 1, False)],
)
@on_a_loop
async def test_under_pbft_only_the_recent_loss_of_a_session_shows_that_a_write_has_not_run(
    has_existed: bool, now: float, is_moved: bool
) -> None:
    """Otherwise, it may have run before an eviction, or a replay may yet open the session."""
    session = ClientSession(0.0, is_replayable=True)
    if has_existed:
        sent(session, A)
        session.on_written(Written(session.id, 1, [DONE, DONE]), 0.0)
    [call] = ask(session, B)
    [frame] = session.new_frames(0.0, 0)
    session.on_expired(refused(frame.first, len(frame.commands), Code.SESSION_EXPIRED), now)
    assert list(session.waiting) == [call] * is_moved
    assert is_moved or isinstance(call.future.exception(), OutcomeUnknown)
