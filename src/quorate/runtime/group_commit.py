"""Group commit: one fsync covers all steps so far, and releases the effects that waited for it."""

import asyncio
import time
from collections import deque
from collections.abc import Callable
from statistics import fmean

from quorate.kernel import Emit, NodeId, Send
from quorate.runtime.wal import Work

SLOW_S = 0.002
"""Syncs that take longer than this on average run in a thread, which costs about 0.1 ms each."""
WINDOW_S = 6.0
SAMPLES_MAX = 64
"""The usual duration of a sync comes from the syncs of the last WINDOW_S, up to this many."""
SAMPLES_MIN = 8
MEMORY_S = 60.0
"""A quiet node has few syncs, so each of the latest SAMPLES_MIN counts for this long."""
HUNG_S = 1.0
"""After this long, a sync that is still running counts instead of the earlier ones."""

Outgoing = tuple[NodeId, Send | Emit]
"""A message or an output, with the role that it comes from."""


class GroupCommit:
    """Delays messages and outputs until the stable fields that they depend on are durable.

    Args:
        prepare: Returns the blocking work of one sync.
        on_synced: Called after each sync, with the effects that may now be performed, in order.
        on_error: Called instead of `on_synced` if a sync fails.
        on_timed: Called with the duration of each sync, in seconds.
    """

    def __init__(
        self,
        prepare: Callable[[], Work],
        on_synced: Callable[[list[Outgoing]], None],
        on_error: Callable[[BaseException], None],
        on_timed: Callable[[float], None],
    ) -> None:
        self.unsynced = False  # whether stable fields have changed since the last sync began
        self._prepare = prepare
        self._on_synced = on_synced
        self._on_error = on_error
        self._on_timed = on_timed
        self._syncing: list[Outgoing] | None = None  # waits for the running sync; None: none runs
        self._held: list[Outgoing] = []  # waits for the next sync
        self._average_s = 0.0  # the duration of recent syncs
        self._began: float | None = None  # of the running sync
        self._in_thread_s = 0.0  # how long the latest sync took in its thread, if it had one
        # The end and the duration of each sync, without waits for the event loop; the latest first.
        self._samples = deque[tuple[float, float]](maxlen=SAMPLES_MAX)
        self._pausing = False
        self._closed = False

    @property
    def running_s(self) -> float:
        """For how long the present sync has been running; 0 if none is."""
        return 0.0 if self._began is None else time.perf_counter() - self._began

    @property
    def usual_s(self) -> float:
        """How long the disk currently takes for a sync; 0 if it has not synced recently."""
        now, running_s = time.perf_counter(), self.running_s
        recent_s = sorted(
            work_s
            for index, (ended_at, work_s) in enumerate(self._samples)
            if now - ended_at < (MEMORY_S if index < SAMPLES_MIN else WINDOW_S)
        )
        # A median would miss a disk that stalls on every fourth sync. The mean leaves out the
        # longest sync, because a single hiccup does not make a disk slow.
        return max(fmean(recent_s[:-1] or [0.0]), running_s if running_s > HUNG_S else 0.0)

    def hold(self, role: NodeId, effect: Send | Emit) -> bool:
        """Queue an effect if it must wait for a sync. Returns whether it was queued."""
        # An acceptor promises ballot 7 and the promise is sent before the fsync. The power fails,
        # and the acceptor restarts without the promise. It can now accept a value in ballot 5,
        # while the leader of ballot 7 counts on its promise: two values can be decided.
        #
        # Effects of steps that changed nothing must wait, too. A retransmitted Prepare changes no
        # field, but the response to it reveals the promise that an earlier step has not synced yet.
        if self.unsynced or self._syncing is not None:
            self._held.append((role, effect))
            return True
        return False

    def sync_if_needed(self) -> None:
        """Begin a sync if there are changes and none is running."""
        if not self.unsynced or self._syncing is not None or self._pausing:
            return
        # This sync covers only the steps so far. Effects of steps that run while it is in progress
        # go to `_held`. Releasing them when this sync ends would reveal changes that it missed.
        self._syncing = self._held
        self._held = []
        self.unsynced = False
        began = self._began = time.perf_counter()
        try:
            work = self._prepare()
            if self._average_s > SLOW_S:
                done = asyncio.get_running_loop().run_in_executor(None, self._time, work)
                done.add_done_callback(lambda _: self._ended(began, done.exception()))
                return
            work()
        except Exception as error:
            self._ended(began, error)
        else:
            self._ended(began, None)

    def _time(self, work: Work) -> None:
        # A busy event loop notices the end of a sync late, and that is not the disk's fault.
        began = time.perf_counter()
        work()
        self._in_thread_s = time.perf_counter() - began

    def _ended(self, began: float, error: BaseException | None) -> None:
        now = time.perf_counter()
        took_s = now - began
        self._samples.appendleft((now, self._in_thread_s or took_s))
        self._in_thread_s = 0.0
        self._began = None
        self._average_s += (took_s - self._average_s) / 8
        self._on_timed(took_s)
        if error is None:
            self.resume()
        else:
            self._on_error(error)

    async def pause(self) -> None:
        """Wait for the running sync to finish, and start no other until `resume`."""
        self._pausing = True  # otherwise a busy node could start the next sync immediately, forever
        while self._syncing is not None and not self._closed:
            await asyncio.sleep(0.001)
        self._syncing = []
        self._pausing = False

    def resume(self) -> None:
        """End a sync or a pause, and release the effects that no longer have to wait."""
        if self._closed:
            return
        released = self._syncing or []
        self._syncing = None
        if not self.unsynced:  # the steps in the meantime changed nothing stable
            released += self._held
            self._held = []
        self._on_synced(released)

    def close(self) -> None:
        """Drop all queued effects, as a crash would."""
        self._closed = True
