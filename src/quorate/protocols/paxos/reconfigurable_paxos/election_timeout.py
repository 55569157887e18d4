"""The election timeout, and its backoff: the later heartbeats arrive, the longer a replica waits.

Each step of the backoff has a timer, and is dropped when that timer expires. Otherwise one hiccup
would slow down the next failover, even months later. Step k is needed if the leader is silent for k
halves of the shortest election timeout, because the leader could then count as late without that
step. Such a silence restarts the step's timer. So on a host that stalls once a minute, the timeout
stays long, although the leader is no longer late by that timeout.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Context
from quorate.protocols.paxos.multi_paxos.replica import BACKOFF_MAX, ELECTION_MS

CALM_MS = 100_000
"""For how long a step of the backoff is kept after it was last needed."""


class ElectionTimeout(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """How long a replica waits for its leader. Owns the timers "silence" and "calm 1", "calm 2"…"""

    shortest_ms: int = ELECTION_MS
    steps_max: int = BACKOFF_MAX
    steps: int = 0  # stretch the timeout where links or disks are slow
    silent_steps: int = 0  # how many of them the present silence has needed
    leader_late: bool = False  # half of the timeout has passed without a heartbeat

    def range_ms(self, attempts: int, has_leader: bool) -> tuple[int, int]:
        """Return the range of the election timer, after `attempts` elections without a leader."""
        factor = 1 + min(attempts + self.steps, BACKOFF_MAX)
        parts = 2 if has_leader else 1  # after the first half, the leader counts as late
        shortest = self.shortest_ms * factor // parts
        return shortest, 2 * shortest

    def raised(self, ctx: Context, more: int) -> Self:
        """Stretch the timeout by more steps, and keep all steps for CALM_MS."""
        if more <= 0:
            return self
        steps = min(self.steps + more, self.steps_max)
        for step in range(1, steps + 1):
            ctx.set_timer(f"calm {step}", CALM_MS)
        return replace(self, steps=steps)

    def after_contact(self, ctx: Context, is_same_leader: bool = True) -> Self:
        """Note contact with a leader. If that leader was late, wait longer from now on."""
        if not self.leader_late:
            return self
        return replace(self, leader_late=False).raised(ctx, 1 if is_same_leader else 0)

    def for_new_leader(self, ctx: Context, attempts: int) -> Self:
        """Expect a new leader to be quicker than the last, unless elections have failed."""
        if attempts > 1:
            return self.raised(ctx, attempts - 1)
        return replace(self, steps=self.steps // 2)

    def measuring_silence(self, ctx: Context) -> Self:
        """Start to measure the time until the next heartbeat or, as the leader, its response."""
        if not self.steps:
            return self
        ctx.set_timer("silence", self.shortest_ms // 2)
        return replace(self, silent_steps=0)

    def after_timer(self, ctx: Context, timer: str) -> Self:
        """Drop a step after a calm period, or keep one more step after a longer silence."""
        if timer != "silence":
            return replace(self, steps=min(self.steps, int(timer.removeprefix("calm ")) - 1))
        if self.silent_steps >= self.steps:
            return self
        ctx.set_timer(f"calm {self.silent_steps + 1}", CALM_MS)
        ctx.set_timer("silence", self.shortest_ms // 2)
        return replace(self, silent_steps=self.silent_steps + 1)
