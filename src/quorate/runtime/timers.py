"""Named timers on an event loop. Setting one to a later time, which is common, is cheap."""

import asyncio
import random
from collections.abc import Callable

import msgspec

from quorate.kernel import NodeId, Timer

Name = tuple[NodeId, Timer]
CLOCK_S = 0.001  # the resolution of a uvloop clock


class _Armed(msgspec.Struct):
    deadline_s: float
    handle: asyncio.TimerHandle | None = None
    handle_s: float = 0.0


class Timers:
    """Calls `fire(role, timer)` when a timer expires.

    Attributes:
        extensions: For some timers, a function that returns by how many seconds to extend them.
    """

    def __init__(self, fire: Callable[[NodeId, Timer], None]) -> None:
        self.extensions: dict[Timer, Callable[[], float]] = {}
        self._fire = fire
        self._armed: dict[Name, _Armed] = {}

    def set(self, role: NodeId, timer: Timer, after_ms: tuple[int, int]) -> None:
        """Set a timer, or set it again, to a random time in the range."""
        loop = asyncio.get_running_loop()
        low, high = after_ms
        after_s = (low if low == high else random.uniform(low, high)) / 1000
        name = (role, timer)
        deadline_s = loop.time() + after_s
        armed = self._armed.setdefault(name, _Armed(deadline_s))
        armed.deadline_s = deadline_s
        if armed.handle is not None and armed.handle_s <= deadline_s:
            return  # `_wake` will see the later deadline
        if armed.handle is not None:
            armed.handle.cancel()
        self._schedule(name, armed, deadline_s)

    def cancel(self, role: NodeId, timer: Timer) -> None:
        """Cancel a timer, if it is set."""
        armed = self._armed.pop((role, timer), None)
        if armed is not None and armed.handle is not None:
            armed.handle.cancel()

    def expire(self, role: NodeId, timer: Timer) -> None:
        """Let a timer expire now, if it is set."""
        if (role, timer) in self._armed:
            self.cancel(role, timer)
            self._fire(role, timer)

    def clear(self) -> None:
        """Cancel all timers."""
        for role, timer in list(self._armed):
            self.cancel(role, timer)

    def _schedule(self, name: Name, armed: _Armed, due_s: float) -> None:
        loop = asyncio.get_running_loop()
        armed.handle = loop.call_at(due_s, self._wake, name, armed)
        armed.handle_s = due_s

    def _due_s(self, name: Name, armed: _Armed) -> float:
        extension = self.extensions.get(name[1])
        return max(armed.deadline_s + (0.0 if extension is None else extension()), armed.handle_s)

    def _wake(self, name: Name, armed: _Armed) -> None:
        due_s = self._due_s(name, armed)
        # The event loop orders the handles, but a postponed timer keeps its earlier handle. After a
        # pause, many timers are overdue at once, and each must wait for those with earlier
        # deadlines, whose handlers may cancel it.
        if asyncio.get_running_loop().time() + CLOCK_S < due_s or any(
            other is not armed and other.handle_s < due_s and self._due_s(other_name, other) < due_s
            for other_name, other in self._armed.items()
        ):
            self._schedule(name, armed, due_s)
            return
        del self._armed[name]
        self._fire(*name)
