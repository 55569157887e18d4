"""Follows a client's frames while they arrive, which can take long on a narrow link."""

import math
import time

from quorate.store.api.errors import InvalidArgument
from quorate.store.transports.failure_detector import IDLE_S, PING_S
from quorate.store.transports.native.session import FRAME_TTL_S

ACKNOWLEDGE_S = PING_S / 2
"""The interval between two acknowledgements, which is shorter than any timeout of a client."""


class Uploads:
    """Decides when one connection's partial frame is acknowledged, and whether it took too long."""

    def __init__(self) -> None:
        self._acknowledged_at = -math.inf
        self._received_at = -math.inf
        self._arriving_s = 0.0

    def on_progress(self, is_inside_frame: bool) -> bool:
        """Record that more bytes are expected. Returns whether to acknowledge those so far."""
        now = time.monotonic()
        # A longer gap is a partition or a stall, and says nothing about the speed of the link.
        if is_inside_frame and now < self._received_at + IDLE_S:
            self._arriving_s += now - self._received_at
        self._received_at = now
        if now < self._acknowledged_at + ACKNOWLEDGE_S:
            return False
        self._acknowledged_at = now
        return True

    def on_complete(self, size_bytes: int) -> InvalidArgument | None:
        """Record the end of a frame that came in parts. Returns an error if the link is too slow.

        A write expires FRAME_TTL_S after it was sent. The client would resend it, and each copy
        would expire on the way again.
        """
        self.on_progress(True)
        took_s, self._arriving_s, self._received_at = self._arriving_s, 0.0, -math.inf
        if took_s < FRAME_TTL_S:
            return None
        return InvalidArgument(
            f"a request must reach the leader within {FRAME_TTL_S:g} seconds, but one of "
            f"{size_bytes:,} bytes took {took_s:.0f}; use smaller values or a faster link"
        )
