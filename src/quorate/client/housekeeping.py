"""Decides when a client reclaims space in the background, and ends that work when it closes.

Nothing runs, and the code of objects is not loaded, until a write reports that space is low.
"""

import asyncio
import contextlib
import contextvars
import math
from weakref import WeakKeyDictionary, ref

from quorate.errors import QuorateError
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import Overloaded, Unavailable

DELAY_S = 1.0
"""The time between a report of low space and the sweep."""
RETRY_S = 10.0
CLOSE_S_MAX = 5.0
"""Closing a client waits at most this long for its copies and its sweep."""


class _SweepSchedule:
    """Runs the sweeps of one connection, one at a time. It does not keep an idle client alive."""

    def __init__(self, core: ClientCore) -> None:
        self._core = ref(core)
        self._timer: asyncio.TimerHandle | None = None
        self._task: asyncio.Task[None] | None = None
        self._is_requested = False
        self._is_closing = False
        core.when_closed().add_done_callback(self._stop)

    def request(self) -> None:
        """Sweep soon, or after the sweep that is running."""
        if not self._is_requested:
            self._is_requested = True
            if self._task is None:
                self._set_timer(DELAY_S)

    async def finish(self) -> None:
        """Do a short part of the sweep that is running or requested."""
        # If every program lives for less than DELAY_S, no other sweep would ever run.
        self._is_closing = True
        try:
            if self._is_requested:
                self._start()
            if self._task is not None:
                await asyncio.wait([self._task])
        finally:
            self._is_closing = False

    def _set_timer(self, delay_s: float) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if delay_s < math.inf:
            loop = asyncio.get_running_loop()
            self._timer = loop.call_later(delay_s, self._start, context=contextvars.Context())

    def _start(self) -> None:
        self._set_timer(math.inf)
        if self._task is None and (core := self._core()) is not None:
            self._is_requested = False
            self._task = asyncio.create_task(self._sweep(core))

    async def _sweep(self, core: ClientCore) -> None:
        from quorate.recipes.objects.maintenance.reclamation import sweeper_of

        try:
            delay_s = await sweeper_of(core).sweep_if_due(core, lambda: self._is_closing)
        except QuorateError as error:  # the program's own writes report the same problem
            delay_s = RETRY_S if isinstance(error, Unavailable | Overloaded) else math.inf
        finally:
            self._task = None
        if not core.closed:
            self._set_timer(DELAY_S if self._is_requested else max(delay_s, DELAY_S))

    def _stop(self, _closed: object) -> None:
        self._set_timer(math.inf)
        if self._task is not None:
            self._task.cancel()


_schedules = WeakKeyDictionary[asyncio.Future[None], _SweepSchedule]()
"""The schedules by `ClientCore.when_closed`, which differs for each event loop and process."""


def note_low_space(core: ClientCore) -> None:
    """Reclaim space soon, because a write has found the store low on space."""
    if (connection := core.when_closed()) not in _schedules:
        _schedules[connection] = _SweepSchedule(core)
    _schedules[connection].request()


async def finish(core: ClientCore) -> None:
    """Trim the logs of a client's open copies, and reclaim some space if it is low."""
    if core.closed or not core.has_written_objects or core.loop is not asyncio.get_running_loop():
        return
    connection = core.when_closed()

    # The copies are not closed here, but stop with the connection. Another task may enter
    # `async with client` in the meantime, which keeps the connection open. If the copies were
    # closed anyway, that task's calls would fail.
    #
    # All acknowledged calls are in the log, so nothing is lost if this work fails or is cut short.
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(min(core.timeout, CLOSE_S_MAX)):
            await asyncio.gather(*(work() for work in core.open_copies), return_exceptions=True)
            if (schedule := _schedules.get(connection)) is not None and core.is_connected:
                await schedule.finish()
