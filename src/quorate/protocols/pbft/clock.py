"""The agreed clock of PBFT: the primary stamps each batch, and the backups check the stamp.

Source: Castro and Liskov, TOCS 20(4) 2002, on non-deterministic choices.

Difference: a stamp is too old if it is older than the requests of its batch, not if it is older
than the pre-prepare's arrival. Leases need no more than that, and a network that is slower than
assumed then costs a view change, but does not stop the replicas.
"""

from __future__ import annotations

import msgspec

from quorate.protocols.pbft.state import Stamp

TICK = b""
"""The operation that a replica requests only so that the agreed time advances."""
PHASES = 4
"""The message delays from a backup that forwards a request to its execution there."""
QUEUE_PATIENCES = 5


class Clock(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """What the replicas assume about time, and the rules that follow from it.

    Attributes:
        skew_ms: The most by which the clocks of two correct replicas differ. Leases may end early
            if they differ by more.
        delay_ms: The longest delay of a message. Longer ones cause view changes, and no harm.
        settings: What every stamp has to name beside the time; see `Stamp`.
    """

    skew_ms: int
    delay_ms: int
    settings: str = ""

    @property
    def lag_ms(self) -> int:
        """How far a stamp may be behind a backup's clock."""
        return self.skew_ms + self.delay_ms

    @property
    def margin_ms(self) -> int:
        """The most by which the difference of two stamps exceeds the time that has passed.

        The first may lag, the second may be ahead, and the replicas that checked them may differ.
        """
        return self.lag_ms + 2 * self.skew_ms

    @property
    def patience_ms(self) -> int:
        """How long a tick may wait while the primary serves others, and by how much a request
        may be overtaken."""
        return PHASES * self.delay_ms

    @property
    def queue_ms(self) -> int:
        """How long a request may wait behind others that are as old. A faulty primary can make such
        a queue, so it needs a limit, too."""
        return QUEUE_PATIENCES * self.patience_ms

    def stamp(self, now_ms: int) -> Stamp:
        """The stamp of a primary whose clock shows `now_ms`."""
        return Stamp(now_ms, self.margin_ms, self.settings)

    def accepts(self, stamp: Stamp, arrived_ms: int, now_ms: int) -> bool:
        """Return whether a correct primary can have made a stamp.

        Args:
            stamp: The stamp of a batch.
            arrived_ms: The backup's clock when it had seen all requests of the batch.
            now_ms: Its clock now.
        """
        return (
            stamp.margin_ms == self.margin_ms
            and stamp.settings == self.settings
            and not self.is_behind(stamp, arrived_ms)
            and not self.is_ahead(stamp, now_ms)
        )

    def is_behind(self, stamp: Stamp, arrived_ms: int) -> bool:
        """Return whether a stamp would let leases begin too early."""
        return stamp.time_ms < arrived_ms - self.lag_ms

    def is_ahead(self, stamp: Stamp, now_ms: int) -> bool:
        """Return whether a stamp would let leases end too early."""
        return stamp.time_ms > now_ms + self.skew_ms
