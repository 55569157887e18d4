"""The agreed clock of PBFT: the primary stamps each batch, and the backups check the stamp.

Why a lease cannot expire early: some correct replica has checked each stamp that is executed. The
stamp of a renewal is at most `lag_ms` before the renewal arrived at that replica, which was after
its holder sent it. A later stamp is at most 2 * `skew_ms` ahead of the same replica's clock. A
lease expires only after its TTL plus the sum of the two, `margin_ms`.

In a slow cluster, a stamp is often older than `lag_ms` when the backups first see its requests. The
primary therefore adds an *extension* for the measured delay (see `delays`). The stamp may be older
by that much, and the leases that its batch grants or renews last longer by the same amount. So the
argument above holds for the sum of stamp and extension, whether or not the measurement is right.

Stamps are times of day, because replicas cannot compare any other clock. If the clocks of the
correct replicas are stepped forward, even all together, leases expire early by that step.

Source: Castro and Liskov, TOCS 20(4) 2002, on non-deterministic choices.

Difference: a backup compares a stamp with the time at which the batch's requests arrived, not with
the time at which the pre-prepare arrived. That check is sufficient for leases. With it, a network
that is slower than assumed causes a view change, but does not stop the replicas.
"""

import msgspec

from quorate.protocols.byzantine.pbft.state import Stamp

TICK = b""
"""The operation that a replica requests only so that the agreed time advances."""
PHASES = 4
"""The number of message delays between a backup's forwarding a request and executing it."""
QUEUE_FACTOR = 5
"""How many times longer than `wait_limit_ms` a request may wait in a fair queue."""


class Clock(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """What the replicas assume about time, and the rules that follow from it.

    Attributes:
        skew_ms: The maximum difference between the clocks of two correct replicas. If they differ
            by more, leases may expire early.
        delay_ms: The delay of a message that is always allowed for. Longer delays are safe.
        settings: The host's settings, which every stamp must repeat; see `Stamp`.
    """

    skew_ms: int
    delay_ms: int
    settings: str = ""

    @property
    def lag_ms(self) -> int:
        """How much earlier a batch's stamp may be than the arrival of its requests at a backup."""
        return self.skew_ms + self.delay_ms

    @property
    def margin_ms(self) -> int:
        """The time that is added to the TTL of a lease, to allow for inaccurate stamps.

        Stamps may overstate how much time has passed since the holder sent its last renewal, but by
        no more than this margin.
        """
        # A faulty primary stamps the grant of a lease as early as r2 accepts, `lag_ms` behind r2's
        # clock. It stamps the next batch as late as r3 accepts, `skew_ms` ahead of r3's clock,
        # which may itself be `skew_ms` ahead of r2's. With a smaller margin, the lease would
        # expire while its holder still relied on it.
        return self.lag_ms + 2 * self.skew_ms

    @property
    def wait_limit_ms(self) -> int:
        """The time limit by which a backup judges whether the primary is fair.

        A tick, which is a request to advance the agreed time, may wait this long while the primary
        serves other requests. Any other request may be overtaken only by requests that arrived at
        most this much later.
        """
        return PHASES * self.delay_ms

    @property
    def queue_ms(self) -> int:
        """How long a request may wait in the queue, even if no newer request overtakes it.

        Without this limit, a faulty primary could delay a request by filling the queue with
        requests of its own.
        """
        return QUEUE_FACTOR * self.wait_limit_ms

    def extension_ms(self, delay_ms: int) -> int:
        """Return how much extra age a stamp must be allowed if messages take `delay_ms`."""
        return max(delay_ms - self.delay_ms, 0)

    def stamp(self, now_ms: int, extension_ms: int = 0) -> Stamp:
        """Return the stamp of a primary whose clock shows `now_ms`."""
        return Stamp(now_ms, self.margin_ms, self.settings, extension_ms)

    def accepts(self, stamp: Stamp, arrived_ms: int, now_ms: int) -> bool:
        """Return whether a correct primary can have made a stamp.

        Args:
            stamp: The stamp of a batch.
            arrived_ms: The backup's clock when it had seen all requests of the batch.
            now_ms: Its clock now.
        """
        # The margin and the settings affect execution, and all replicas take them from the stamp.
        # A faulty primary that was free to choose them could set the margin to 0, or name the hash
        # of a root token of its own.
        return (
            stamp.margin_ms == self.margin_ms
            and stamp.settings == self.settings
            and not self.is_behind(stamp, arrived_ms)
            and not self.is_ahead(stamp, now_ms)
        )

    def is_behind(self, stamp: Stamp, arrived_ms: int) -> bool:
        """Return whether a stamp is too old."""
        # A client requests a lease of 10 s at 12:00:00, and the primary stamps it 11:59:50. The
        # next honest stamp would expire the lease, with all of the client's 10 s still to come.
        return stamp.time_ms + stamp.extension_ms < arrived_ms - self.lag_ms

    def is_ahead(self, stamp: Stamp, now_ms: int) -> bool:
        """Return whether a stamp lies too far in the future."""
        # One batch stamped an hour ahead would expire every lease, and hand each lock to the next
        # waiter while its holder was still at work.
        return stamp.time_ms > now_ms + self.skew_ms
