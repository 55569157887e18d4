"""Limits the work that an overloaded worker does for the jobs of other workers.

Any worker may be the only survivor, so each *checks* every overdue job: it ranks the job's workers,
and polls if its turn has come. After an overload, many jobs are overdue, and each worker that comes
or goes makes the others check them all again. If one pass takes longer than the TTL, the worker's
own registration expires. That starts the next pass in all other workers, and so on forever.

So checks are admitted in short rounds. Their number is unlimited while the event loop keeps up.
After a slow round or an expired registration, the limit is one, and it doubles with each round that
reaches the limit and ends on time. Lease renewals and the worker's own jobs never wait here.

Source of the rule: slow start, in Jacobson, Congestion Avoidance and Control, SIGCOMM 1988.
"""

import asyncio
import heapq
import math
import sys

from quorate._util import clock
from quorate._util.tasks import first_of
from quorate.recipes.jobs.fleet.registration import Registration

SLOW_S = 0.25
"""How long a round, or waking up and polling, may take before a worker suspects an overload."""
ROUND_S = 0.025
"""How long a round lasts if the event loop keeps up."""
BACKOFF_S = 0.25
"""How long no check is admitted after a sign of overload."""
RECOVERY_S = 30.0
"""How long the limit stays after the last sign of overload."""
UNLIMITED = sys.maxsize


class CheckThrottle:
    """Admits one worker's checks of the jobs that it does not own. It has no timer while idle."""

    def __init__(self, registration: Registration) -> None:
        self._registration = registration
        self._limit = UNLIMITED
        self._remaining = 0  # the checks that the current round may still admit
        self._round_began_at: float | None = None  # None while idle
        self._overloaded_at = -math.inf
        self._waiting: dict[asyncio.Event, int] = {}  # the priority of each waiting check

    async def admit(self, priority: int, interruption: asyncio.Event) -> bool:
        """Wait until one check may start. Returns False if `interruption` is set during the wait.

        Among the waiting checks, that with the lowest `priority` goes first.
        """
        if self._round_began_at is None:
            self._begin_round()
        if self._remaining and not self._is_round_slow():
            self._remaining -= 1
            return True
        admitted = asyncio.Event()
        self._waiting[admitted] = priority
        try:
            await first_of(admitted.wait(), interruption.wait())
        finally:
            self._waiting.pop(admitted, None)
        return not interruption.is_set()

    def _is_round_slow(self) -> bool:
        assert self._round_began_at is not None
        return clock.now() > self._round_began_at + SLOW_S

    def _begin_round(self) -> None:
        self._round_began_at = clock.now()
        if (rejoined_at := self._registration.rejoined_at) > self._overloaded_at:
            self._limit, self._overloaded_at = 1, rejoined_at
        if not self._waiting and self._round_began_at > self._overloaded_at + RECOVERY_S:
            self._limit = UNLIMITED
        checks = heapq.nsmallest(self._limit, self._waiting, key=self._waiting.__getitem__)
        for admitted in checks:
            del self._waiting[admitted]
            admitted.set()
        self._remaining = self._limit - len(checks)
        asyncio.get_running_loop().call_later(ROUND_S, self._end_round)

    def _end_round(self) -> None:
        if self._is_round_slow() or self._registration.rejoined_at > self._overloaded_at:
            self._limit, self._remaining, self._overloaded_at = 1, 0, clock.now()
            asyncio.get_running_loop().call_later(BACKOFF_S, self._continue)
            return
        if not self._remaining:
            self._limit *= 2
        self._continue()

    def _continue(self) -> None:
        if self._waiting:
            self._begin_round()
        else:
            self._round_began_at = None
