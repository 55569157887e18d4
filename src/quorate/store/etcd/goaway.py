"""Graceful shutdown of HTTP/2 connections (RFC 9113, section 6.8), which h2 does not support.

h2 treats every GOAWAY, sent or received, as the end of the connection, and raises ProtocolError for
any frame after it. But a GOAWAY without an error only means that no new streams will be opened.
"""

from h2.connection import H2Connection
from h2.errors import ErrorCodes
from h2.events import Event
from hyperframe.frame import Frame, GoAwayFrame

STREAM_ID_MAX = 2**31 - 1


class DrainingH2Connection(H2Connection):
    """An h2 connection whose open streams continue after a GOAWAY without an error.

    Such a frame is still reported as `ConnectionTerminated`, with the code NO_ERROR. It is up to
    the caller to open no further streams, and to close the socket after the last one.
    """

    def send_goaway(self, last_stream_id: int) -> None:
        """Tell the peer that streams above this id will not be served. The others continue."""
        state = self.state_machine.state
        self.close_connection(last_stream_id=last_stream_id)
        self.state_machine.state = state

    def _receive_goaway_frame(self, frame: GoAwayFrame) -> tuple[list[Frame], list[Event]]:
        state = self.state_machine.state
        unsent = self.data_to_send()  # h2 would discard it
        result = super()._receive_goaway_frame(frame)
        if frame.error_code == ErrorCodes.NO_ERROR:
            self.state_machine.state = state
            self._data_to_send += unsent
        return result
