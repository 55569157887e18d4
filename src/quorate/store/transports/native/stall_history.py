"""Remembers whether a client's leader has recently stalled, and then recovered."""

from __future__ import annotations

import math

MEMORY_S = 100.0
"""For how long one stall is remembered. The followers remember a late heartbeat equally long."""


class StallHistory:
    """Tells a leader that has always been prompt from one that is busy, or has a slow disk.

    Silence from a prompt leader probably means that the leader has failed. A leader that has
    stalled and recovered will probably recover again, and a client that left it would only add a
    handshake to its load. All times are in seconds, on the event loop's clock.
    """

    def __init__(self) -> None:
        self._silent: str | None = None
        self._recovered_at = -math.inf

    def on_silence(self, leader: str) -> None:
        """Record that the replica `leader` has kept a call waiting until it was pinged."""
        self._silent = leader

    def on_response(self, leader: str, now: float) -> None:
        """Record that the replica `leader` has responded to a ping, or has accepted a new link."""
        # A client that leaves a silent leader and then finds the same leader again has left too
        # early. If the client finds another one, the silence says nothing about that successor.
        if leader == self._silent:
            self._recovered_at = now
        self._silent = None

    def is_prompt(self, now: float) -> bool:
        """Return whether no leader has recovered from a stall for MEMORY_S."""
        return now > self._recovered_at + MEMORY_S
