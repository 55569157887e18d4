"""Limits the sessions that a process leaves behind in a server that does not respond.

A client abandons a silent session after a few seconds, and connects again. But the server ends
that session only when its statement does, and no timeout interrupts a wait for a disk or a standby.
Without a limit, a few workers would use up `max_connections` within a minute, and the application
could no longer log in.
"""

from __future__ import annotations

import contextlib
import socket

from quorate._util import clock

SESSIONS_MAX = 2
"""The most sessions of a process for one store in one server, including the one in use."""
FORGET_S = 300.0
"""How long an abandoned session counts. A proxy may keep a connection open whose server is gone."""


class AbandonedSessions:
    """The sessions in one server that this process has left, and that have not ended yet."""

    def __init__(self) -> None:
        self._abandoned_at: dict[socket.socket, float] = {}

    def add(self, descriptor: int) -> None:
        """Take note of a connection that is about to be closed."""
        # The server closes its end when the session ends, which a half-closed socket still sees.
        with contextlib.suppress(OSError):  # the connection is gone already
            kept = socket.socket(fileno=socket.dup(descriptor))
            self._abandoned_at[kept] = clock.now()
            kept.setblocking(False)
            kept.shutdown(socket.SHUT_WR)

    def is_full(self) -> bool:
        """Whether another session would exceed the limit."""
        for kept, abandoned_at in list(self._abandoned_at.items()):
            if _has_ended(kept) or clock.now() > abandoned_at + FORGET_S:
                kept.close()
                self._abandoned_at.pop(kept, None)
        return len(self._abandoned_at) >= SESSIONS_MAX


def _has_ended(kept: socket.socket) -> bool:
    try:
        while kept.recv(1 << 16):
            pass
    except BlockingIOError:
        return False
    except OSError:  # a reset, or a failed keepalive
        pass
    return True
