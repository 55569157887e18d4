"""The store's clock, which measures the age of idempotency keys.

A host whose clock is two days behind would otherwise store keys that have already expired, and a
host whose clock is ahead would delete the keys of all others. Either way, a retry would run again.

A reading opens a connection to each replica, so all objects of a client share it. Between readings,
the time advances with the boot clock, which nobody can set, and which a test does not freeze.
"""

import asyncio
import contextlib
import contextvars
import math
import time
from statistics import median_high, median_low
from weakref import WeakKeyDictionary, ref

from quorate._util import clock
from quorate.errors import QuorateError
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import Unavailable

TIMEOUTS_S = 0.5, 5.0
"""Unless a quorum agrees, silent replicas get the first time, and the second if all are silent."""
LOAD_WAIT_S = 0.2
"""Loading an object waits this long for a reading. After that, only new keys wait for it."""
RECONNECTION_DELAY_S = 0.1
"""After a reconnection, a reading begins this much later, unless a new key needs it.

Its handshakes would otherwise compete with the calls that have waited for a failover.
"""
RECENT_S = 5.0
"""Keys may be deleted for this long after a reading."""
READING_S = 3600.0
"""A reading is repeated after this time, in which a host's clock drifts by less than a second."""
STEP_S = 1.0
"""It is also repeated if the host's clock is set by more than this, as after a pause of its VM."""


class KeyClock:
    """What one connection knows about the store's clock. It does not keep an idle client alive."""

    def __init__(self, core: ClientCore) -> None:
        self._core = ref(core)
        self._target = core.target
        self._offset_s: float | None = None  # of the store's clock from the boot clock
        self._task: asyncio.Task[None] | None = None
        self._timer: asyncio.TimerHandle | None = None

        # The latest attempt to read the clock.
        self._asked_at = -math.inf
        self._host_offset_s = 0.0  # of the host's clock from the boot clock
        self._has_failed = False
        self._is_connection_new = True

        core.on_each_connection(self._note_connection)
        core.when_closed().add_done_callback(self._stop)

    def now(self) -> float:
        """Return the store's time in seconds since 1970, or the host's before the first reading."""
        if (known := self._target.known_time()) is not None:
            return known
        return time.time() if self._offset_s is None else clock.now() + self._offset_s

    @property
    def may_date_keys(self) -> bool:
        """Whether `now` is certain enough to store a key."""
        # A host cannot notice that all of its clocks have stood still, as in a virtual machine that
        # is paused for a weekend. But it has then lost its connection.
        is_read = self._offset_s is not None and not self._is_connection_new
        return is_read or self._target.known_time() is not None

    @property
    def may_delete_keys(self) -> bool:
        """Whether `now` is certain enough to delete keys."""
        is_recent = clock.now() - self._asked_at < RECENT_S
        return (is_recent and self.may_date_keys) or self._target.known_time() is not None

    def refresh(self) -> None:
        """Begin a reading in the background, if the latest one has failed or is outdated."""
        now = clock.now()
        was_set = abs(time.time() - now - self._host_offset_s) > STEP_S
        is_old = now - self._asked_at > READING_S
        if self._is_connection_new or self._has_failed or was_set or is_old:
            self._start()

    async def wait_for_reading(self, timeout_s: float, *, is_needed: bool = False) -> None:
        """Wait for the reading that is under way, unless the one before it has failed.

        Unless the caller needs that reading, it waits for at most LOAD_WAIT_S.
        """
        timeout_s = timeout_s if is_needed else min(timeout_s, LOAD_WAIT_S)
        if self._task is not None and not (self._task.done() or self._has_failed):
            await asyncio.wait([self._task], timeout=timeout_s)

    async def read(self) -> None:
        """Read the clock, or join the reading that is under way.

        If no replica responds, an earlier reading stays in use. Raises Unavailable without one.
        """
        while (task := self._start()) is not None:
            await asyncio.wait([task])
            if task.cancelled():  # by a new connection
                continue
            if self._offset_s is not None:
                return
            raise Unavailable(
                "idempotency keys need the store's clock, but too few replicas have reported it; "
                "check them with `quorate status`"
            )

    async def time_for_deletion(self) -> float:
        """Return the time by which keys may be deleted. Raises Unavailable."""
        if not self.may_delete_keys:
            await self.read()
        return self.now()

    def _note_connection(self) -> None:
        self._is_connection_new = True
        self._stop()  # that reading may be from before a pause, or may wait for a lost replica
        # After a failover, all clients connect at once. Those that only read must not add to that.
        if (core := self._core()) is None:
            return
        if self._offset_s is None:
            self._start()
        elif core.open_copies:
            self._timer = asyncio.get_running_loop().call_later(
                RECONNECTION_DELAY_S, self.refresh, context=contextvars.Context()
            )

    def _start(self) -> asyncio.Task[None] | None:
        """Return the task of the present reading or of a new one; None if the store needs none."""
        if self._target.known_time() is not None:
            return None
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._ask(), context=contextvars.Context())
        return self._task

    def _stop(self, _closed: object = None) -> None:
        if self._timer is not None:
            self._timer.cancel()
        if self._task is not None:
            self._task.cancel()
            self._task = None

    async def _ask(self) -> None:
        readings: list[float] = []
        for timeout_s in TIMEOUTS_S:
            began_at = clock.now()
            with contextlib.suppress(QuorateError):
                readings = await self._target.agreed_clocks(timeout_s)
            if readings:
                break
        now, here = clock.now(), time.time()
        if readings:
            # The median outvotes a replica whose clock is wrong. The host's clock only chooses
            # between two middle readings, and within the time for which they may have been waiting.
            earliest, latest = median_low(readings), median_high(readings) + now - began_at
            self._offset_s = min(max(here, earliest), latest) - now
        self._asked_at, self._host_offset_s = now, here - now
        self._has_failed, self._is_connection_new = not readings, False


_clocks = WeakKeyDictionary[asyncio.Future[None], KeyClock]()
"""The clocks by `ClientCore.when_closed`, which differs for each event loop and process."""


def key_clock_of(core: ClientCore) -> KeyClock:
    """Return the clock of a client's present connection."""
    if (connection := core.when_closed()) not in _clocks:
        _clocks[connection] = KeyClock(core)
    return _clocks[connection]
