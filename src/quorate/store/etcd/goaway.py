"""Graceful shutdown of HTTP/2 connections (RFC 9113, section 6.8), which h2 does not support.

h2 treats every GOAWAY, sent or received, as the end of the connection, and raises ProtocolError for
any frame after it. But a GOAWAY without an error only means that no new streams will be opened.

This module relies on private names of h2. With a version of h2 that lacks them, connections still
work, but end abruptly: no graceful GOAWAY is sent, and one that arrives is reported as an error.
"""

from typing import Any

from h2.connection import H2Connection
from h2.errors import ErrorCodes
from h2.events import ConnectionTerminated, Event
from hyperframe.frame import Frame, GoAwayFrame

STREAM_ID_MAX = 2**31 - 1


class DrainingH2Connection(H2Connection):
    """An h2 connection whose open streams continue after a GOAWAY without an error.

    Such a frame is still reported as `ConnectionTerminated`, with the code NO_ERROR. It is up to
    the caller to open no further streams, and to close the socket after the last one.
    """

    def send_goaway(self, last_stream_id: int) -> None:
        """Tell the peer that streams above this id will not be served. The others continue."""
        if not self._can_drain():
            return
        state = self.state_machine.state
        self.close_connection(last_stream_id=last_stream_id)
        self.state_machine.state = state

    def receive_data(self, data: Any) -> list[Event]:
        """Process bytes from the peer, and return the events that they cause."""
        events = super().receive_data(data)
        for event in events:
            # If h2 has closed the connection, the caller must not wait for its open streams.
            if isinstance(event, ConnectionTerminated) and not self._can_drain():
                event.error_code = event.error_code or ErrorCodes.CANCEL
        return events

    def _can_drain(self) -> bool:
        """Check whether h2 has all the private names that a graceful shutdown needs."""
        return (
            hasattr(H2Connection, "_receive_goaway_frame")
            and hasattr(self, "_data_to_send")
            and hasattr(getattr(self, "state_machine", None), "state")
        )

    def _receive_goaway_frame(self, frame: GoAwayFrame) -> tuple[list[Frame], list[Event]]:
        if not self._can_drain():
            return super()._receive_goaway_frame(frame)
        state = self.state_machine.state
        unsent = self.data_to_send()  # h2 would discard it
        result = super()._receive_goaway_frame(frame)
        if frame.error_code == ErrorCodes.NO_ERROR:
            self.state_machine.state = state
            self._data_to_send += unsent
        return result
