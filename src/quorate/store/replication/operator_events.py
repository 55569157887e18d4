"""Events for operators, which appear in a replica's log and in its status report.

Clients and bad networks decide how often most events happen, so each kind has a rate limit of its
own. A flood of one kind neither fills the disk nor hides the other kinds. A logging filter could
not apply that limit, because the replicas on simulated hosts share the global loggers.
"""

import logging
import time
from collections import deque

from quorate.store.api.status_report import EventKind, OperatorEvent

log = logging.getLogger(__name__)

BURST = 10
"""How many events of one kind are logged in quick succession, and kept for the status."""
INTERVAL_S = 10.0
"""After a burst, one event of that kind is logged per interval. The others are only counted."""
TEXT_MAX = 500


class _RateLimitedEvents:
    """The events of one kind, with a token bucket."""

    def __init__(self) -> None:
        self.count = 0
        self.suppressed = 0  # since the last one that was logged
        self.recent: deque[OperatorEvent] = deque(maxlen=BURST)
        self._tokens = float(BURST)
        self._refilled_s = time.monotonic()

    def take_token(self) -> bool:
        now = time.monotonic()
        self._tokens = min(self._tokens + (now - self._refilled_s) / INTERVAL_S, BURST)
        self._refilled_s = now
        if self._tokens < 1:
            return False
        self._tokens -= 1
        return True


class OperatorEvents:
    """The events of one replica."""

    def __init__(self) -> None:
        self._streams = {kind: _RateLimitedEvents() for kind in EventKind}

    def record(self, kind: EventKind, text: str, level: int = logging.INFO) -> None:
        """Count an event. Unless there are too many of its kind, also log and keep it."""
        stream = self._streams[kind]
        stream.count += 1
        if not stream.take_token():
            stream.suppressed += 1
            return
        text = " ".join(text[:TEXT_MAX].split())  # text from a client must not forge log lines
        if stream.suppressed:
            text += f" ({stream.suppressed} more since the last one)"
            stream.suppressed = 0
        stream.recent.append(OperatorEvent(time.time(), kind, text))
        log.log(level, "%s", text, extra={"event": kind.value})

    def warn(self, kind: EventKind, text: str) -> None:
        """Record an event as a warning."""
        self.record(kind, text, logging.WARNING)

    def count(self, kind: EventKind) -> int:
        """Return the total number of events of a kind, including those that were not logged."""
        return self._streams[kind].count

    def recent(self) -> list[OperatorEvent]:
        """Return the latest events of each kind, oldest first."""
        events = [event for stream in self._streams.values() for event in stream.recent]
        return sorted(events, key=lambda event: event.time)
