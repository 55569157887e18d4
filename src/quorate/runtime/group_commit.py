"""Group commit: one fsync covers all steps so far, and releases what waited for them."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable

from quorate.kernel import Emit, NodeId, Send
from quorate.runtime.wal import Work

SLOW_S = 0.002
"""If syncs take longer than this, they run in another thread, which costs about 0.1 ms."""

Outgoing = tuple[NodeId, Send | Emit]
"""A message or an output, with the role that it comes from."""


class GroupCommit:
    """Holds back messages and outputs until the stable fields that they depend on are durable.

    `prepare` returns the work of one sync. `on_synced` is called after each, with the effects that
    may now leave, in order; `on_error` is called instead if it fails. `on_timed` gets the
    duration of each, in seconds.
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
        self._pausing = False
        self._closed = False

    def hold(self, role: NodeId, effect: Send | Emit) -> bool:
        """Keep an effect for later if it must wait for a sync. Return whether it must."""
        if self.unsynced or self._syncing is not None:
            self._held.append((role, effect))
            return True
        return False

    def sync_if_needed(self) -> None:
        """Begin a sync if there are changes and none is running."""
        if not self.unsynced or self._syncing is not None or self._pausing:
            return
        self._syncing = self._held
        self._held = []
        self.unsynced = False
        began = time.perf_counter()
        try:
            work = self._prepare()
            if self._average_s > SLOW_S:
                done = asyncio.get_running_loop().run_in_executor(None, work)
                done.add_done_callback(lambda _: self._ended(began, done.exception()))
                return
            work()
        except Exception as error:
            self._ended(began, error)
        else:
            self._ended(began, None)

    def _ended(self, began: float, error: BaseException | None) -> None:
        took_s = time.perf_counter() - began
        self._average_s += (took_s - self._average_s) / 8
        self._on_timed(took_s)
        if error is None:
            self.resume()
        else:
            self._on_error(error)

    async def pause(self) -> None:
        """Wait for the running sync, and begin no other until `resume`."""
        self._pausing = True  # otherwise a slow disk might always have another one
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
        """Release nothing from now on."""
        self._closed = True
