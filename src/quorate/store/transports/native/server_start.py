"""Lets calls wait for a server that their client is starting."""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections.abc import Iterator

START_MAX_S = 60.0
"""For how long a start may extend the deadlines of calls."""
AFTER_START_S = 5.0
"""How long calls still wait once the server has started. This is the clients' default timeout."""


def waits_for_start(timeout_s: float) -> bool:
    """Return whether a timeout is extended. A caller that shortens its timeout wants it kept."""
    return timeout_s >= AFTER_START_S


class ServerStart:
    """A connector's attempts to start a server, since it last had a link.

    A connector wraps each attempt in `with self.server_start.running():`.
    """

    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        """Forget the attempts, because there is a link now."""
        self._latest_end = math.inf
        self._ended_at = -math.inf  # infinite during an attempt

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        """Keep unsent calls from timing out during the block, which raises if the start fails."""
        clock = asyncio.get_running_loop().time
        self._latest_end = min(self._latest_end, clock() + START_MAX_S)
        self._ended_at = math.inf
        try:
            yield
        except Exception:
            # A server that cannot start, for example on a damaged disk, is started again and
            # again. If each attempt extended the deadlines, the error would be a minute late.
            self._latest_end = -math.inf
            raise
        finally:
            self._ended_at = clock()

    def deadline(self, now: float) -> float:
        """Return the time until which calls wait at least; -inf if nothing was started."""
        return min(now, self._ended_at, self._latest_end) + AFTER_START_S
