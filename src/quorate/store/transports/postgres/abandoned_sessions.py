"""Limits the sessions that a process leaves behind in a server that does not respond.

A client abandons a silent session after a few seconds, and connects again. But the server ends
that session only when its statement does, and no timeout interrupts a wait for a disk or a standby.
Without a limit, a few workers would use up `max_connections` within a minute, and the application
could no longer log in.

A silent socket does not show that its session exists: a proxy may have dropped the connection, or
the address may lead to another server by now. So each new connection asks the server. At the limit,
a connection is opened only for that question, as a probe, and is kept only if there is room.
"""

import contextlib
import math
import socket
from collections.abc import Container
from typing import NamedTuple

from quorate._util import clock

SESSIONS_MAX = 2
"""The most sessions of a process for one store in one server, apart from probes."""
FORGET_S = 300.0
"""How long an abandoned session counts at most."""
PROBE_DELAYS_S = 2.0, 10.0, 60.0, math.inf
"""The time between two probes, by the number of probes that hang in the server themselves."""


class ServerSession(NamedTuple):
    """Identifies a session, although process ids are reused. Times are the server's Unix times.

    Attributes:
        pid: The id of the session's process.
        server_started_at: When the server was started.
        seen_at: A time at which the session existed.
    """

    pid: int
    server_started_at: float
    seen_at: float


class _Abandoned(NamedTuple):
    at: float
    session: ServerSession | None


class AbandonedSessions:
    """The sessions at one address that this process has left, and that may not have ended yet."""

    def __init__(self) -> None:
        self._sockets: dict[socket.socket, _Abandoned] = {}
        self._probed_at = -math.inf

    @property
    def sessions(self) -> list[ServerSession]:
        """The sessions about which a server can be asked."""
        return [session for _, session in list(self._sockets.values()) if session is not None]

    def add(self, descriptor: int, session: ServerSession | None = None) -> None:
        """Take note of a connection that is about to be closed."""
        # The server closes its end when the session ends, which a half-closed socket still sees.
        with contextlib.suppress(OSError):  # the connection is gone already
            kept = socket.socket(fileno=socket.dup(descriptor))
            self._sockets[kept] = _Abandoned(clock.now(), session)
            kept.setblocking(False)
            kept.shutdown(socket.SHUT_WR)

    def is_full(self) -> bool:
        """Whether another session would exceed the limit."""
        for kept, abandoned in list(self._sockets.items()):
            if _has_ended(kept) or clock.now() > abandoned.at + FORGET_S:
                self._forget(kept)
        return len(self._sockets) >= SESSIONS_MAX

    def admit_login(self) -> bool:
        """Whether a connection may be opened now, because there is room or a probe is due."""
        if not self.is_full():
            return True
        hanging = min(len(self._sockets) - SESSIONS_MAX, len(PROBE_DELAYS_S) - 1)
        if clock.now() - self._probed_at <= PROBE_DELAYS_S[hanging]:
            return False
        self._probed_at = clock.now()
        return True

    def keep_only(self, existing: Container[ServerSession | None]) -> None:
        """After a successful login, forget all sessions but those that the server has listed.

        A connection without a known session either hung in its login, and logins work again, or
        led to a pooler, which limits its sessions itself.
        """
        for kept, abandoned in list(self._sockets.items()):
            if abandoned.session not in existing:
                self._forget(kept)

    def _forget(self, kept: socket.socket) -> None:
        kept.close()
        self._sockets.pop(kept, None)


def _has_ended(kept: socket.socket) -> bool:
    try:
        while kept.recv(1 << 16):
            pass
    except BlockingIOError:
        return False
    except OSError:  # a reset, or a failed keepalive
        pass
    return True
