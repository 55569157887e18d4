"""Lets calls wait for a server that their client is starting, or for its bootstrap."""

import asyncio
import contextlib
import math
from collections.abc import Iterator

from quorate.store.transports.start_wait import StartWait

START_MAX_S = 60.0
"""For how long a start may extend the deadlines of calls."""
AFTER_START_S = 5.0
"""How long calls still wait once the server has started. This is the clients' default timeout."""


class _DefaultTimeout(float):
    """A timeout that the program has not chosen. The result of any arithmetic is a plain float."""


DEFAULT_TIMEOUT_S: float = _DefaultTimeout(AFTER_START_S)


def waits_for_start(timeout_s: float) -> StartWait:
    """Return what extends a timeout. A caller that shortens its timeout wants it kept."""
    if type(timeout_s) is _DefaultTimeout:
        return _SERVER_AND_BOOTSTRAP
    return _SERVER if timeout_s >= AFTER_START_S else _NOTHING


_NOTHING, _SERVER, _SERVER_AND_BOOTSTRAP = StartWait  # each call reads one, and globals are faster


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
        self._blank_until = -math.inf  # infinite while the cluster awaits its bootstrap

    def set_awaits_bootstrap(self, awaits: bool) -> None:
        """Record whether the cluster is waiting for an operator to create its store."""
        now = asyncio.get_running_loop().time()
        self._blank_until = math.inf if awaits else min(self._blank_until, now)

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

    def deadline(self, now: float, wait: StartWait) -> float:
        """Return the time until which calls wait at least; -inf if nothing was started."""
        end = -math.inf if wait is StartWait.NOTHING else min(self._ended_at, self._latest_end)
        if wait is StartWait.SERVER_AND_BOOTSTRAP:
            end = max(end, self._blank_until)
        return min(now, end) + AFTER_START_S
