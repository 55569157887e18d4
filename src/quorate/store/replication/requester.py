"""The interface through which a replica sends responses to a client.

Importing this module does not load any consensus protocol.
"""

from typing import Any, Protocol

from quorate.store.api.errors import Code, ServiceError, error_for
from quorate.store.api.messages import Changes


class Requester(Protocol):
    """A client connection to which responses can be sent. Each wire protocol implements it."""

    congested: bool
    """Whether the send buffer is full, because the client is not reading fast enough."""

    @property
    def unsent_bytes(self) -> int:
        """The number of bytes in the send buffer."""

    def send(self, message: Any) -> None:
        """Send a message. Does nothing if the client has disconnected."""


class PacedRequester(Requester, Protocol):
    """A connection whose client can pace its watches; see `messages.Pace`."""

    def hold(self, page: Changes) -> None:
        """Send a page of changes now or later, but ahead of the next message."""


def not_leader() -> ServiceError:
    """Return the error that redirects a client to another replica."""
    return error_for(Code.NOT_LEADER, "this replica is not the leader")
