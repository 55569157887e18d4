"""Shares the time of a server's event loop among its client connections.

A replica sends heartbeats, renews leases and serves clients in one thread. One read from a socket
can contain tens of thousands of requests, and a thousand sockets can be readable at once. If all of
that were handled as it arrived, the followers would miss the leader's heartbeats and start an
election, and lock holders could not renew their leases in time.

So each client connection has a `Meter` directly above its socket, below TLS, which passes input on
only during the connection's turn. A connection that has to wait stops reading, so TCP slows its
client down. The `Scheduler` hands out the turns:

- Clients get one time slice per iteration of the event loop. Timers and peers run in between.
- Turns go round-robin by account, so opening more connections gains nothing. The account of an
  authenticated connection is its credential, and that of any other is its IP address.
- An account that sends expensive requests waits in proportion to their cost.
- Unauthenticated connections together get a fixed share of the processor time. A successful login
  does not count towards that share, and `_LoginQueue` serves those first that can still succeed.
"""

import abc
import asyncio
import math
import time
from collections import deque
from collections.abc import Callable, Hashable
from typing import Any, cast
from weakref import WeakValueDictionary

from quorate._util.load_monitor import LoadMonitor
from quorate._util.net import limit_read_size
from quorate._util.tls import HANDSHAKE_RECORD, Layer

SLICE_S = 0.005
"""The time for all authenticated connections in one iteration, and again for all others. A step
that has begun is completed, so each protocol must also bound the work for one request."""
PAUSE_S = 0.001
"""After this long without a turn, the event loop has had time for other work, and a new slice
begins. Under ordinary load, connections thus seldom wait, which costs two system calls."""
TURNS_MAX = 256
"""The number of turns after which a slice ends, however short they were."""
UNAUTHENTICATED_SHARE = 0.1
"""The share of one core for TLS handshakes, failed logins and all else before a login."""
UNAUTHENTICATED_BURST_S = 0.05
"""The processor time that unauthenticated connections may use at once, after a quiet period."""
EXPENSIVE_SHARE = 0.25
"""The share of one core for the expensive requests of one account."""
EXPENSIVE_BURST_S = 0.01
CHUNK_BYTES = 64 << 10
UNAUTHENTICATED_CHUNK_BYTES = 4 << 10
"""The amount of input that is passed on in one step."""
UNAUTHENTICATED_BACKLOG_BYTES = 16 << 20
"""The input that may wait for unauthenticated connections, in addition to one chunk for each."""
LOGIN_TURNS = 4
"""The number of turns in which an ordinary client completes its handshakes and logs in."""
HOSTS_MAX = 4096
"""The number of queued hosts at which those without a waiting connection are forgotten."""


class _Stopwatch:
    """Measures this thread's processor time, which excludes the time taken by other processes."""

    def __init__(self) -> None:
        self._started_s = time.monotonic()
        self._started_cpu_s = time.thread_time()

    def read_s(self) -> float:
        # On a simulated host, the monotonic clock stands still while code runs. Taking the minimum
        # keeps the real processor's speed out of simulations, which must be reproducible.
        return min(time.thread_time() - self._started_cpu_s, time.monotonic() - self._started_s)


class _TimeBudget:
    """A token bucket that limits work to a share of the elapsed time."""

    def __init__(self, share: float, burst_s: float) -> None:
        self._share = share
        self._burst_s = burst_s
        self.available_at = -math.inf  # on the monotonic clock

    def charge(self, cost_s: float) -> None:
        """Use up processor time, or return it if `cost_s` is negative."""
        earliest = time.monotonic() - self._burst_s / self._share
        self.available_at = max(self.available_at, earliest) + cost_s / self._share


class _Account:
    """The connections that take turns as one."""

    def __init__(self, budget: _TimeBudget) -> None:
        self.budget = budget
        self.waiting: deque[Meter] = deque()
        self.is_queued = False
        self.turns_ahead = 0  # taken out of order, and not yet made up for


class _RunQueue(abc.ABC):
    """Hands out turns, one slice per iteration of the event loop. A subclass chooses the order."""

    def __init__(self) -> None:
        self.used_s = 0.0  # of the current slice
        self.last_turn_ended_at = -math.inf
        self.is_scheduled = False
        self._accounts: WeakValueDictionary[Hashable, _Account] = WeakValueDictionary()
        self._ready: deque[_Account] = deque()
        self._timer: asyncio.TimerHandle | None = None

    @abc.abstractmethod
    def account(self, name: Hashable) -> _Account:
        """Return the account with this name."""

    @abc.abstractmethod
    def add(self, account: _Account, meter: Meter) -> None:
        """Let a connection wait for a turn."""

    @abc.abstractmethod
    def _delay_s(self) -> float:
        """Return the time until the next turn, which is infinite if no connection waits."""

    @abc.abstractmethod
    def _serve_next(self) -> None:
        """Give the next turn to a connection."""

    def _schedule(self) -> None:
        if self._timer is not None and self._delay_s() <= 0:
            self._timer.cancel()
            self._timer, self.is_scheduled = None, False
        if not self.is_scheduled and (delay_s := self._delay_s()) < math.inf:
            self.is_scheduled = True
            loop = asyncio.get_running_loop()
            if delay_s > 0:
                # A successful login may return time to the budget, so look again soon.
                self._timer = loop.call_later(min(delay_s, 4 * SLICE_S), self._serve)
            else:
                loop.call_soon(self._serve)

    def _serve(self) -> None:
        self._timer = None
        self.used_s = 0.0
        try:
            for _ in range(TURNS_MAX):
                if self.used_s >= SLICE_S or self._delay_s() > 0:
                    break
                self._serve_next()
        finally:
            self.is_scheduled = False
            self._schedule()


class _ClientQueue(_RunQueue):
    """The authenticated connections, in round-robin order. Each account has its own budget."""

    def __init__(self, load: LoadMonitor) -> None:
        super().__init__()
        self._load = load

    def account(self, name: Hashable) -> _Account:
        budget = _TimeBudget(EXPENSIVE_SHARE, EXPENSIVE_BURST_S)
        return self._accounts.setdefault(name, _Account(budget))

    def add(self, account: _Account, meter: Meter) -> None:
        self._load.note_wait()
        account.waiting.append(meter)
        if not account.is_queued:
            account.is_queued = True
            self._resume(account)

    def _delay_s(self) -> float:
        return 0.0 if self._ready else math.inf

    def _serve_next(self) -> None:
        account = self._ready.popleft()
        if not account.waiting:  # its connections have closed
            account.is_queued = False
        elif (delay_s := account.budget.available_at - time.monotonic()) > 0:
            asyncio.get_running_loop().call_later(max(delay_s, 0.001), self._resume, account)
        else:
            meter = account.waiting.popleft()
            account.is_queued = bool(account.waiting)
            if account.is_queued:
                self._ready.append(account)
            meter.run_turn()

    def _resume(self, account: _Account) -> None:
        self._ready.append(account)
        self._schedule()


class _LoginQueue(_RunQueue):
    """The unauthenticated connections, which share one budget.

    After a failover, thousands of clients connect at once. A handshake that ends in a login returns
    its cost to the budget, but any other is paid for. If the replica began handshakes that cannot
    finish, it would be limited to its share of a core, the queue would grow, and even fewer would
    finish. So logins that have begun go first, and then the newest connections. The oldest are
    about to time out or to be evicted.
    """

    def __init__(self) -> None:
        super().__init__()
        self._budget = _TimeBudget(UNAUTHENTICATED_SHARE, UNAUTHENTICATED_BURST_S)
        self._begun: deque[tuple[_Account, Meter]] = deque()

    def account(self, name: Hashable) -> _Account:
        return self._accounts.setdefault(name, _Account(self._budget))

    def add(self, account: _Account, meter: Meter) -> None:
        if 0 < meter.login_turns < LOGIN_TURNS:
            self._begun.append((account, meter))
        elif meter.login_turns:
            account.waiting.append(meter)
        else:
            account.waiting.appendleft(meter)
        if account.waiting and not account.is_queued:
            if len(self._ready) >= HOSTS_MAX:
                self._forget_idle_hosts()
            account.is_queued = True
            self._ready.appendleft(account)
        self._schedule()

    def _forget_idle_hosts(self) -> None:
        for account in self._ready:
            account.is_queued = bool(account.waiting)
        self._ready = deque(account for account in self._ready if account.is_queued)

    def _delay_s(self) -> float:
        delay_s = self._budget.available_at - time.monotonic()
        if self._begun:
            # Logins that have begun may overdraw the budget by one burst, because they will repay
            # it. A flood gains nothing from that: no handshake begins until the debt is paid.
            return delay_s - UNAUTHENTICATED_BURST_S / UNAUTHENTICATED_SHARE
        return delay_s if self._ready else math.inf

    def _serve_next(self) -> None:
        if self._begun:
            account, meter = self._begun.popleft()
            meter.run_turn()
            account.turns_ahead += not meter.is_authenticated
            return
        account = self._ready.popleft()
        account.is_queued = bool(account.waiting)
        if not account.is_queued:
            return
        # The host goes to the end even if this is its only connection. Otherwise a host that opens
        # one connection after another would always be the newest, and would starve all others.
        self._ready.append(account)
        if account.turns_ahead:
            account.turns_ahead -= 1
        else:
            account.waiting.popleft().run_turn()


class Scheduler:
    """Hands out turns to the client connections on all ports of one server.

    Attributes:
        load: Tells whether the server is busy.
        backlog_bytes: The input of unauthenticated connections that is waiting for a turn.
    """

    def __init__(self) -> None:
        self.load = LoadMonitor()
        self.unauthenticated: _RunQueue = _LoginQueue()
        self.authenticated: _RunQueue = _ClientQueue(self.load)
        self.backlog_bytes = 0


class Meter(Layer):
    """Passes the input of one connection on during its turns, and charges the time to its account.

    It is the protocol of the socket, and the transport of the protocol given to `wrap`. A protocol
    that finds many requests in one chunk checks `must_yield` between them, and calls `defer`.

    Attributes:
        is_authenticated: Whether `log_in` has been called.
        login_turns: The number of turns that the connection has had without logging in.
    """

    def __init__(self, scheduler: Scheduler) -> None:
        self.is_authenticated = False
        self.login_turns = 0
        self._scheduler = scheduler
        self._queue = scheduler.unauthenticated
        self._account = self._queue.account("")
        self._open_socket: asyncio.Transport | None = None
        self._protocol: asyncio.Protocol = asyncio.Protocol()
        self._backlog = b""
        self._counted_bytes = 0  # this connection's part of the scheduler's `backlog_bytes`
        self._deferred: deque[Callable[[], object]] = deque()
        self._turn_ends_at = math.inf
        self._login_cost_s = 0.0
        self._is_exempt = False
        self._is_waiting = False
        self._is_paused = False  # by the protocol above
        self._is_reading = True

    def wrap(self, protocol: asyncio.BaseProtocol) -> asyncio.Protocol:
        """Return the protocol for the socket, which passes its input on to `protocol`."""
        self.set_protocol(protocol)
        return self

    # For the protocol that interprets the input.

    @property
    def backlog_bytes(self) -> int:
        """The amount of input that is waiting for a turn."""
        return len(self._backlog)

    def log_in(self, account: Hashable) -> None:
        """Move the connection to the account of its credential."""
        if not self.is_authenticated:
            # After a failover, thousands of clients reconnect at once, each with a TLS handshake.
            # Returning the cost of a successful login keeps them from being limited as a flood.
            self._account.budget.charge(-self._login_cost_s)
            self.is_authenticated = True
            self._queue = self._scheduler.authenticated
            self._account = self._queue.account(account)

    def exempt(self) -> None:
        """Pass all further input on at once, because the connection is from another replica."""
        self.log_in(self)
        self._is_exempt = True

    def must_yield(self) -> bool:
        """Return whether the current turn is over."""
        return time.monotonic() >= self._turn_ends_at

    def defer(self, work: Callable[[], object]) -> None:
        """Call `work` in a later turn, before any further input is passed on."""
        self._deferred.append(work)
        if self._turn_ends_at == math.inf:
            self._wait()
        else:
            self._turn_ends_at = -math.inf

    def charge(self, cost_s: float) -> None:
        """Charge the processor time of an expensive request, which delays the account's turns."""
        budget = self._account.budget
        budget.charge(cost_s)
        if self._turn_ends_at != math.inf and budget.available_at > time.monotonic():
            self._turn_ends_at = -math.inf

    async def turn(self) -> None:
        """Wait for a turn. The calling task is charged for its work until it next suspends."""
        loop = asyncio.get_running_loop()
        granted = loop.create_future()
        stopwatches: list[_Stopwatch] = []

        def grant() -> None:
            if not granted.done():
                # The event loop runs callbacks in order, so these two enclose the task's next step.
                loop.call_soon(lambda: stopwatches.append(_Stopwatch()))
                granted.set_result(None)
                loop.call_soon(lambda: self.charge(stopwatches[0].read_s()))
                self._queue.used_s = SLICE_S
                self._turn_ends_at = -math.inf

        self.defer(grant)
        await granted

    # Turns.

    def run_turn(self) -> None:
        """Do deferred work and pass input on, until the turn is over."""
        queue = self._queue
        started_s = time.monotonic()
        stopwatch = None if self.is_authenticated else _Stopwatch()
        self._is_waiting = False
        self._turn_ends_at = started_s + SLICE_S - queue.used_s
        try:
            while self._step() and self._has_work() and not self.must_yield():
                pass
        except BaseException:
            self.abort()  # as the event loop does if a protocol raises
            raise
        finally:
            self._turn_ends_at = math.inf
            queue.last_turn_ended_at = time.monotonic()
            queue.used_s += queue.last_turn_ended_at - started_s
            if stopwatch is not None and not self.is_authenticated:
                cost_s = stopwatch.read_s()
                self._account.budget.charge(cost_s)
                self._login_cost_s += cost_s
                self.login_turns += 1
        if self._has_work():
            self._wait()
        elif self._counted_bytes or self._backlog or not self._is_reading:
            self._update_reading()

    def _has_work(self) -> bool:
        return bool(self._deferred or (self._backlog and not self._is_paused))

    def _step(self) -> bool:
        if self._deferred:
            self._deferred.popleft()()
        elif self._open_socket is None or self._open_socket.is_closing():
            self._backlog = b""
        elif self._backlog and not self._is_paused:
            size = CHUNK_BYTES if self.is_authenticated else UNAUTHENTICATED_CHUNK_BYTES
            chunk = self._backlog[:size]
            self._backlog = self._backlog[size:]
            self._protocol.data_received(chunk)
        else:
            return False
        return True

    def _wait(self) -> None:
        if not self._is_waiting:
            self._is_waiting = True
            self._queue.add(self._account, self)
        self._update_reading()

    def _update_reading(self) -> None:
        counted_bytes = 0 if self.is_authenticated else len(self._backlog)
        has_grown = counted_bytes > max(self._counted_bytes, UNAUTHENTICATED_CHUNK_BYTES)
        self._scheduler.backlog_bytes += counted_bytes - self._counted_bytes
        self._counted_bytes = counted_bytes
        if self._open_socket is None or self._open_socket.is_closing():
            return
        if has_grown and self._scheduler.backlog_bytes > UNAUTHENTICATED_BACKLOG_BYTES:
            self.abort()
        elif self._is_reading != (may_read := self._may_read()):
            self._is_reading = may_read
            if may_read:
                self._open_socket.resume_reading()
            else:
                self._open_socket.pause_reading()

    def _may_read(self) -> bool:
        if self._is_paused or not self._is_waiting:
            return not self._is_paused
        # A connection that waits for its TLS handshake keeps reading, because only a read shows
        # that the client has left. Other input must survive the end of its connection: a client
        # that closes has just sent the revocations of its leases.
        return (
            not (self.is_authenticated or self.login_turns)
            and 0 < len(self._backlog) < UNAUTHENTICATED_CHUNK_BYTES
            and self._backlog[0] == HANDSHAKE_RECORD
        )

    # Events of the socket.

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._open_socket = self._below = cast("asyncio.Transport", transport)
        limit_read_size(transport)
        self.write = self._below.write  # type: ignore[method-assign]
        self.is_closing = self._below.is_closing  # type: ignore[method-assign]
        if not self.is_authenticated:
            peer = transport.get_extra_info("peername")
            self._account = self._queue.account(peer[0] if isinstance(peer, tuple) else "")
        self._protocol.connection_made(self)

    def data_received(self, data: bytes) -> None:
        if self._is_exempt and not self._backlog:
            self._below.set_protocol(self._protocol)
            return self._protocol.data_received(data)
        queue = self._queue
        started_s = time.monotonic()
        if started_s - queue.last_turn_ended_at >= PAUSE_S:
            queue.used_s = 0.0
        must_wait = self._is_waiting or queue.is_scheduled or queue.used_s >= SLICE_S
        if must_wait or self._account.budget.available_at > started_s:
            self._backlog += data
            self._wait()
        elif self._backlog or not self.is_authenticated or len(data) > CHUNK_BYTES:
            self._backlog += data
            self.run_turn()
        else:  # the usual case, which is `run_turn` with a single step
            self._turn_ends_at = started_s + SLICE_S - queue.used_s
            try:
                self._protocol.data_received(data)
            finally:
                self._turn_ends_at = math.inf
                queue.last_turn_ended_at = time.monotonic()
                queue.used_s += queue.last_turn_ended_at - started_s
            if self._deferred:
                self._wait()

    def connection_lost(self, error: Exception | None) -> None:
        self._open_socket = None
        self._backlog = b""
        self._update_reading()
        if self._is_waiting and self in self._account.waiting:
            # Otherwise a flood of connections would pile up closed ones faster than they get turns.
            self._account.waiting.remove(self)
            self._is_waiting = False
        self._deferred.clear()
        # The protocol refers back to this meter. Without the cycle, its buffers are released now,
        # and not by a garbage collection that may come after thousands of further connections.
        protocol, self._protocol = self._protocol, asyncio.Protocol()
        protocol.connection_lost(error)

    # Calls of the protocol above.

    def close(self) -> None:
        self._below.close()

    def abort(self) -> None:
        if self._open_socket is not None:
            self._open_socket.abort()

    def pause_reading(self) -> None:
        self._is_paused = True
        self._update_reading()

    def resume_reading(self) -> None:
        self._is_paused = False
        if self._backlog and self._turn_ends_at == math.inf:
            self._wait()
        else:
            self._update_reading()

    def get_extra_info(self, name: str, default: Any = None) -> Any:
        return self if name == "meter" else self._below.get_extra_info(name, default)
