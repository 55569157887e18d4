"""A process in the simulated world: its actor, and the faults that affect it."""

from collections import deque
from collections.abc import Callable
from typing import Any

from quorate.kernel import Actor, Event, NodeId, Timer
from quorate.kernel.actor import plan_of
from quorate.kernel.node_state import NodeState
from quorate.kernel.process import reads_clock, roles_of
from quorate.runtime.round_trip import RoundTrip
from quorate.workbench.sim.disk import SimDisk

ENDLESS = "it sends to itself without end"

Armed = tuple[NodeId, Timer]  # a timer, with the role that set it
Due = tuple[int, int]  # time in µs, sequence number


class SimNode(NodeState):
    """One process. It handles events while it is `awake`: up and not paused."""

    __slots__ = (
        "awake",
        "backlog",
        "blocked",
        "clock_rate",
        "crash_pending",
        "crashing",
        "disk",
        "disk_error",
        "disk_full",
        "durable_us",
        "gone",
        "handle",
        "held_until",
        "incarnation",
        "index",
        "lag_us",
        "local",
        "loses_next",
        "may_fail",
        "me",
        "plain",
        "queued_timers",
        "skew_us",
        "steps_to_crash",
        "timed",
        "unheard",
        "up",
        "visible",
        "will_stop",
    )  # fmt: skip

    def __init__(self, index: int, initial: Actor, may_fail: bool) -> None:
        super().__init__(initial)
        self.index = index
        self.me = initial.me
        self.may_fail = may_fail
        self.plain = roles_of(initial) == (initial,)
        self.timed = reads_clock(initial)
        self.handle: Callable[[Any, Event], tuple[Any, Any]] = type(initial).step
        self.clock_rate = 1.0
        self.skew_us = 0
        self.lag_us = 0  # how late the node handles each event
        self.up = True
        self.awake = True
        # The actor as other nodes know it, that is, after the last step whose effects have left.
        self.visible = initial
        self.gone = False  # whether the node stays down once it has crashed
        self.steps_to_crash = 0  # steps until its planned crash; 0: none is planned
        self.will_stop = False  # whether the planned crash is permanent
        self.disk: SimDisk | None = None  # only set if faults may damage the log
        self.disk_full = False
        self.disk_error = False  # whether the next forced write fails
        self.incarnation = 0
        self.loses_next = False  # whether its crash loses a message that would otherwise wait

    def log_nothing(self) -> None:
        """Stop computing the disk writes of each step, to speed up a node that never crashes."""
        plan = plan_of(type(self.initial))
        if self.handle is plan.step:  # adversaries and processes have their own step functions
            self.handle = plan.step_unlogged

    def verify_values(self, round_trip: RoundTrip) -> None:
        """Let a step raise UsageError if a real node could not store or send its values."""
        step = self.handle

        def verified_step(actor: Actor, event: Event) -> tuple[Any, Any]:
            after, effects = step(actor, event)
            round_trip.check(effects)
            return after, effects

        self.handle = verified_step

    def forget(self) -> None:
        super().forget()
        self.crash_pending = False  # whether the node will crash within its next step
        self.blocked = False  # not awake, because a full link blocks its sends
        self.crashing = False  # whether the node crashes as soon as its writes are on disk
        self.queued_timers: dict[Armed, Due] = {}  # each timer's entry in the queue
        self.local: deque[Event] = deque()  # messages to itself, which come first
        self.backlog: list[tuple[Any, ...]] = []  # entries that came while it was paused or down
        self.held_until = 0  # sends and outputs wait until then for a forced write
        self.unheard = 0  # how many steps have sends and outputs that have not left yet
        self.durable_us: deque[int] = deque()  # when each forced write under way will be on disk

    def arm(self, timer: Armed, due: Due) -> bool:
        """Set a timer's deadline, and return whether the caller must add it to the event queue.

        Most timers are set again before they expire. If the queue already has an earlier entry for
        the timer, that entry is reused: when it falls due, it is moved to the new deadline.
        """
        self.timers[timer] = due
        earlier = self.queued_timers.get(timer)
        if earlier is not None and earlier <= due:
            return False
        self.queued_timers[timer] = due
        return True

    def postponed(self, timer: Armed, number: int) -> Due | None:
        """Return the new deadline of a timer that was set again after entry `number` was queued.

        Call this when the entry leaves the queue. Returns None if the entry need not be queued
        again.
        """
        if self.queued_timers.get(timer, (0, 0))[1] != number:
            return None
        due: Due | None = self.timers.get(timer)
        if due is None or due[1] == number:
            del self.queued_timers[timer]
            return None
        self.queued_timers[timer] = due
        return due

    def clock_ms(self, now_us: int) -> int:
        """Return the time on this node's own clock."""
        return int(now_us * self.clock_rate + self.skew_us) // 1000

    def settle(self, now_us: int) -> None:
        """Forget the forced writes that are on disk by now: a crash can no longer undo them."""
        while self.durable_us and self.durable_us[0] <= now_us:
            self.durable_us.popleft()
            del self.undurable[0]
