"""Reports a holder that waits at a fence, where a frozen former holder may keep it forever."""

import math
import time
from typing import Self

from quorate.recipes.locks.fencing.tokens import Fenceable
from quorate.store.health.problems import HealthReason
from quorate.store.health.registry import REMINDER_S, STALL_S, HealthRegistry

REMEDY = "stop or resume the process that has it open, which may be a frozen former holder"

_of_bare_tokens = HealthRegistry()  # for the log, if the lock's client is in another process


def subject_of(lock: str) -> str:
    """Return the subject of the health problem about the holder of a lock."""
    return f"the holder of lock {lock!r}"


class FenceWait:
    """A `with` block that becomes a health problem of the lock's client if it takes too long.

    Args:
        lock: The lock that is presented at the fence.
        obstacle: What the fence may have to wait for, such as "another transaction".
        normal_s: How long the block may take.
    """

    def __init__(self, lock: Fenceable, obstacle: str, normal_s: float = STALL_S) -> None:
        health: HealthRegistry = getattr(lock, "_health", None) or _of_bare_tokens
        self._subject = subject_of(lock.name)
        self._indicator = health.shared_indicator(self._subject)
        self._cause = f"its fence is blocked by {obstacle}"
        self._normal_s = normal_s
        self._has_failed = False

    def __enter__(self) -> Self:
        reason = HealthReason.FENCE_BLOCKED
        self._indicator.report_after(self._normal_s, reason, self._cause, REMEDY)
        return self

    def __exit__(self, *_: object) -> None:
        self._indicator.cancel_deadline()
        if not self._has_failed:
            self._indicator.recover()

    def report(self, until: float = math.inf) -> None:
        """Report the problem now."""
        self._indicator.report(HealthReason.FENCE_BLOCKED, self._cause, REMEDY, until=until)

    def fail(self, error: BaseException) -> None:
        """Explain an error that ends the wait. The problem remains until a fence is passed."""
        self._has_failed = True
        self.report(until=time.time() + REMINDER_S)
        error.add_note(f"{self._subject}: {self._cause}; {REMEDY}")
