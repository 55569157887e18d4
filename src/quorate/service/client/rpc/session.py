"""The session of a client: its writes are numbered, and each takes effect at most once.

A number belongs to one command, and is never reused. If a call ends before its result is known,
`NoOp` takes the place of its command. So when the client sends everything again, over any
connection, it may get more results, but causes no late effects. Source: Ongaro, Consensus (thesis)
2014, section 6.3.
"""

from __future__ import annotations

import asyncio
import math
import secrets
from collections import deque
from collections.abc import Iterable, Iterator

import msgspec

from quorate.service.api import messages
from quorate.service.api.errors import (
    Code,
    OutcomeUnknown,
    Overloaded,
    RequestFailed,
    ServiceError,
    Unavailable,
    error_for,
)
from quorate.service.api.results import WriteResult
from quorate.service.client.rpc.connection import Link

COMMANDS_PER_FRAME_MAX = 512
FRAME_BYTES = 1 << 18
"""The size at which a frame takes no more commands. After as many bytes, the client also sends a
ping."""
WINDOW_BYTES = 2 << 20
"""The most bytes that are sent before they are answered. With more, the renewal of a lease might
wait behind them for longer than the lease lasts."""
WINDOW_COMMANDS = 8_192
"""The same limit for the number of commands. The store keeps twice as many results of a session."""
SLOW_BYTES_PER_S = 1 << 19
"""The slowest connection that is allowed for: during a long upload, no answers arrive."""
FRAME_TTL_S = 30.0
"""How long a frame is valid. Replicas refuse later ones, and the client sends their commands again.
By then they may have forgotten a closed session, and would apply a command of it twice."""
FORGOTTEN_S = 300.0
"""How long the client uses a session without contact; replicas keep it for twice as long."""
NO_DEADLINE = 0.0
"""The deadline of the client's own commands, for which no caller waits."""


class PendingWrite(msgspec.Struct, eq=False):
    """A command, and the future of its result.

    Attributes:
        command: The command; a NoOp once the call has been given up.
        future: The result, for the caller.
        deadline: When it is given up, on the event loop's clock; NO_DEADLINE for never.
        in_flight: How often it was sent without being refused. At 0, it has not happened.
        outcome: The result of a call that was given up, for `resolve`.
        size: The bytes of the command.
        frame_size: The bytes of the frame in which it was last sent.
        refused: The code of its latest refusal.
    """

    command: messages.Command
    future: asyncio.Future[WriteResult]
    deadline: float
    in_flight: int = 0
    outcome: asyncio.Future[WriteResult | None] | None = None
    size: int = 0
    frame_size: int = 0
    refused: Code | None = None

    def __post_init__(self) -> None:
        self.size = messages.encoded_size(self.command)

    def settle(self, result: messages.Result) -> None:
        """Pass the result on to the caller, or to `resolve` if the call was given up."""
        if self.outcome is not None:
            if not self.outcome.done():
                self.outcome.set_result(None if isinstance(result, Code) else result)
        elif not self.future.done():
            if not isinstance(result, Code):
                self.future.set_result(result)
            else:
                self.future.set_exception(error_for(result))

    def give_up(self, why: str, failure: type[RequestFailed] = Unavailable) -> None:
        """End a call that timed out or was cancelled: its command must not take effect later."""
        if self.outcome is None:
            self.command = messages.NoOp()
            self.outcome = self.future.get_loop().create_future()
            if not self.future.done():
                if self.in_flight > 0:
                    self.future.set_exception(OutcomeUnknown(why, self.resolve))
                elif self.refused is Code.OVERLOADED:
                    self.future.set_exception(Overloaded("the leader is overloaded: try later"))
                else:
                    self.future.set_exception(failure(why))

    def fail(self, error: ServiceError) -> None:
        """End the call for good: no result will come."""
        if self.outcome is not None and not self.outcome.done():
            self.outcome.cancel()
        if not self.future.done():
            self.future.set_exception(error)

    async def resolve(self, timeout: float | None) -> WriteResult | None:
        """Wait for the outcome of a call that was given up."""
        assert self.outcome is not None
        if not self.outcome.done() and self.outcome.get_loop() is not asyncio.get_running_loop():
            raise OutcomeUnknown("only the event loop that wrote it can find out", self.resolve)
        why = f"it is still unknown after {timeout} s"
        try:
            async with asyncio.timeout(timeout):
                return await asyncio.shield(self.outcome)
        except TimeoutError:
            pass
        except asyncio.CancelledError:
            if not self.outcome.cancelled():
                raise
            why = "its client was closed, or the service no longer knows what became of it"
        raise OutcomeUnknown(why, self.resolve) from None


class ClientSession:
    """The pending writes of a client, in the order of the calls.

    Attributes:
        id: The random number by which the store knows the session.
        waiting: The calls that were not sent yet, and so have no number.
        last_contact: When a leader last answered.
    """

    def __init__(self, now: float) -> None:
        self.waiting: deque[PendingWrite] = deque()
        self._sent: dict[int, PendingWrite] = {}  # by number, ascending
        self._bytes_since_ping = 0
        self._begin(now)

    def _begin(self, now: float) -> None:
        self.id = secrets.randbits(62) + 1
        self._next_number = 1
        self._unanswered_bytes = 0
        self.last_contact = now

    def submit(
        self, command: messages.Command, future: asyncio.Future[WriteResult], deadline: float
    ) -> asyncio.Future[WriteResult]:
        """Queue a command: the renewal of a lease goes first, and all others in order."""
        call = PendingWrite(command, future, deadline)
        if type(command) is messages.KeepAlive:
            self.waiting.appendleft(call)
        else:
            self.waiting.append(call)
        return future

    @property
    def upload_s(self) -> float:
        """How long the upload of the largest pending frame may delay the next answer."""
        longest = max((call.frame_size for call in self._sent.values()), default=0)
        return longest / SLOW_BYTES_PER_S

    @property
    def can_send(self) -> bool:
        """Whether the next command can be sent."""
        if not self.waiting:
            return False
        if self._unanswered_bytes < WINDOW_BYTES and len(self._sent) < WINDOW_COMMANDS:
            return True
        return type(self.waiting[0].command) is messages.KeepAlive

    def __bool__(self) -> bool:
        """Whether anything waits for a result."""
        return bool(self.waiting or self._sent)

    @property
    def has_given_up(self) -> bool:
        """Whether a call was given up whose outcome is still unknown."""
        return any(call.outcome is not None for call in self._sent.values())

    @property
    def is_open(self) -> bool:
        """Whether replicas may know the session."""
        return self._next_number > 1

    @property
    def is_opening(self) -> bool:
        """Whether the command that opens the session has no answer yet."""
        return 1 in self._sent

    def new_frames(self, now: float, clock_ms: int) -> Iterator[messages.Write]:
        """Frames with the commands that were not sent yet. `clock_ms`: the leader's clock now."""
        if now - self.last_contact > FORGOTTEN_S and not self._sent:
            self._begin(now)
        while self.can_send:
            first = self._next_number
            size = 0
            calls: list[PendingWrite] = []
            while self.can_send and len(calls) < COMMANDS_PER_FRAME_MAX and size < FRAME_BYTES:
                call = self.waiting.popleft()
                if call.future.done():
                    continue  # cancelled before it was sent
                if NO_DEADLINE < call.deadline <= now:  # this loop was blocked
                    call.fail(Unavailable("it was not sent in time"))
                    continue
                if self._next_number == 1:
                    opened: asyncio.Future[WriteResult] = asyncio.get_running_loop().create_future()
                    opened.set_result(WriteResult(True))  # nobody waits for it
                    calls.append(
                        self._add(PendingWrite(messages.OpenSession(), opened, NO_DEADLINE))
                    )
                calls.append(self._add(call))
                size += call.size
            if calls:
                yield self._frame(first, calls, size, now, clock_ms)

    def repeated_frames(
        self, now: float, clock_ms: int, among: Iterable[int] | None = None
    ) -> Iterator[messages.Write]:
        """Frames with the commands that were sent but have no result: all, or those `among`."""
        if now - self.last_contact > FORGOTTEN_S:
            self.restart(now)
            return (yield from self.new_frames(now, clock_ms))
        first = 0
        size = 0
        calls: list[PendingWrite] = []
        for number in list(self._sent) if among is None else among:
            if (call := self._sent.get(number)) is None:
                continue
            if call.deadline != NO_DEADLINE and call.future.done():
                call.give_up("its caller has gone")  # since the last call of `expire`
            full = len(calls) >= COMMANDS_PER_FRAME_MAX or size >= FRAME_BYTES
            if calls and (full or number != first + len(calls)):
                yield self._frame(first, calls, size, now, clock_ms)
                calls = []
                size = 0
            if not calls:
                first = number
            calls.append(call)
            size += messages.encoded_size(call.command)
        if calls:
            yield self._frame(first, calls, size, now, clock_ms)

    def send(self, link: Link, frames: Iterator[messages.Write]) -> None:
        """Send frames, with pings in between: a frame may have arrived long before the replicas
        agree on it, and only the answer to a ping shows that the leader is there."""
        for frame in frames:
            link.write(frame)
            self._bytes_since_ping += self._sent[frame.first].frame_size
            if self._bytes_since_ping >= FRAME_BYTES:
                self._bytes_since_ping = 0
                link.write(messages.Ping())

    def leave(self, link: Link) -> None:
        """Close the connection, and end the session unless a call is pending. Leases whose release
        still waits are released first; otherwise their locks would stay taken until they end."""
        if link.lost.is_set():
            return
        waiting = self.waiting
        self.waiting = deque(call for call in waiting if type(call.command) is messages.Revoke)
        for call in self.waiting:
            call.deadline = NO_DEADLINE
        self._unanswered_bytes = 0  # ignore the window: nothing will wait behind them
        for frame in self.new_frames(self.last_contact, 0):
            link.write(frame)
        self.waiting = waiting
        if self.is_open and not self:
            link.write(
                messages.Write(
                    self.id, self._next_number, self._next_number, 0, [messages.CloseSession()]
                )
            )
        link.close()

    def on_written(self, message: messages.Written, now: float) -> list[int]:
        """Settle the calls whose results have arrived. Returns the numbers of those that the store
        has put off, and that must be sent again."""
        deferred = []
        if message.session == self.id:
            self.last_contact = now
            for number, result in enumerate(message.results, message.first):
                if result is Code.OVERLOADED:
                    if (call := self._sent.get(number)) is not None:
                        call.in_flight -= 1
                        call.refused = result
                        deferred.append(number)
                elif (call := self._sent.pop(number, None)) is not None:
                    self._unanswered_bytes -= call.size
                    call.settle(result)
        return deferred

    def on_refused(self, message: messages.ErrorResponse) -> list[PendingWrite]:
        """Note that a frame was refused and had no effect. Returns its calls."""
        calls = [
            self._sent[number]
            for number in range(message.id, message.id + message.count)
            if number in self._sent
        ]
        for call in calls:
            call.in_flight -= 1
            call.refused = message.code
        return calls

    def on_rejected(self, message: messages.ErrorResponse) -> None:
        """End calls whose commands the leader will never accept. `NoOp` takes their place."""
        for call in self.on_refused(message):
            if call.in_flight <= 0 and type(call.command) is not messages.OpenSession:
                if call.outcome is None:
                    call.fail(message.error())
                else:
                    call.settle(Code.ABANDONED)
                call.command = messages.NoOp()

    def on_unauthenticated(self, message: messages.ErrorResponse) -> None:
        """End the calls of a frame for good: the leader would not even accept `NoOp` in their
        place. If one was sent before, while the credential was valid, it may have happened."""
        self.on_refused(message)
        for number in range(message.id, message.id + message.count):
            if (call := self._sent.pop(number, None)) is not None:
                self._unanswered_bytes -= call.size
                if call.in_flight <= 0 and call.outcome is None:
                    call.fail(message.error())
                else:
                    call.fail(_error_without_result(call, message.message))

    def restart(self, now: float) -> None:
        """Begin a new session, because replicas have forgotten this one. It takes over the calls
        that certainly had no effect."""
        unknown = "the session expired before an answer came"
        certain = []
        for call in self._sent.values():
            if type(call.command) is messages.OpenSession:
                continue
            if call.in_flight <= 0 and call.outcome is None and not call.future.done():
                certain.append(call)
            else:
                call.fail(_error_without_result(call, unknown))
        self._sent.clear()
        self.waiting.extendleft(reversed(certain))
        self._begin(now)

    def expire(self, now: float, why: str, failure: type[RequestFailed] = Unavailable) -> float:
        """End the calls that timed out or were cancelled. Returns the next deadline."""
        calls = self.waiting
        self.waiting = deque()
        earliest = math.inf
        for call in calls:
            if call.deadline <= now or call.future.done():
                known = "it was not sent yet" if self._sent else "no leader was reached"
                call.fail(failure(f"{known}: {why}"))
            else:
                self.waiting.append(call)
                earliest = min(earliest, call.deadline)
        for call in self._sent.values():
            if call.outcome is None and call.deadline != NO_DEADLINE:
                if call.deadline <= now or call.future.done():
                    call.give_up(why, failure)
                else:
                    earliest = min(earliest, call.deadline)
        return earliest

    def fail_all(self, why: str) -> None:
        """End every call: the client is closed."""
        for call in self.waiting:
            call.fail(Unavailable(why))
        for call in self._sent.values():
            call.fail(_error_without_result(call, why))
        self.waiting.clear()
        self._sent.clear()

    def _add(self, call: PendingWrite) -> PendingWrite:
        self._sent[self._next_number] = call
        self._unanswered_bytes += call.size
        self._next_number += 1
        return call

    def _frame(
        self, first: int, calls: list[PendingWrite], size: int, now: float, clock_ms: int
    ) -> messages.Write:
        ttl_s = math.inf
        commands: list[messages.Command] = []
        for call in calls:
            call.in_flight += 1
            call.frame_size = size
            commands.append(call.command)
            if call.outcome is None and call.deadline != NO_DEADLINE:
                ttl_s = min(ttl_s, call.deadline - now, FRAME_TTL_S)
        expires_ms = 0 if ttl_s == math.inf else clock_ms + int(ttl_s * 1000)
        floor = next(iter(self._sent))  # the store may forget the results below it
        return messages.Write(self.id, first, floor, expires_ms, commands)


def _error_without_result(call: PendingWrite, why: str) -> ServiceError:
    """The error for a call whose result will never come."""
    if call.outcome is not None:
        return OutcomeUnknown(why, call.resolve)
    if call.in_flight <= 0:
        return Unavailable(why)
    call.outcome = call.future.get_loop().create_future()
    call.outcome.cancel()
    return OutcomeUnknown(why, call.resolve)
