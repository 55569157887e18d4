"""Tells a program, once, that its store has lost writes."""

import asyncio
import logging
from collections.abc import Callable
from typing import Any

from quorate.store.api import key_layout, messages
from quorate.store.api.errors import WritesLost

log = logging.getLogger("quorate")


class LossNotice:
    """Rejects a client's first request for the program's own keys after a loss, with WritesLost.

    Recipes recover by themselves, and would only hide the error from the program.

    Attributes:
        cause: What has happened to the store, for messages.
    """

    def __init__(self, cause: str) -> None:
        self.cause = cause
        self._has_used_keys = False
        self._is_due = False

    def log_loss(self) -> None:
        """Log the loss as an error. A program that uses only recipes gets no other notice."""
        log.error(
            "%s while this program was using it; keys, locks and jobs continue from what it "
            "holds now",
            self.cause,
        )

    def note_loss(self) -> None:
        """Record that the store may lack what the client has read or written so far."""
        self._is_due = self._has_used_keys

    def raise_if_due(self) -> None:
        """Raise WritesLost if a loss is unreported. Call this only if `names_own_key` is true.

        This is `reject_if_due` for a transport that has no links, and sends each request by itself.
        """
        self._has_used_keys = True
        if self._is_due:
            self._is_due = False
            raise self._error()

    def reject_if_due(
        self, request: Any, link_lost: asyncio.Event, respond: Callable[[Any], None]
    ) -> bool:
        """Reject a request for the program's own keys if a loss is unreported, and note their use.

        Returns whether the request was rejected. It must then not be sent, and `respond` soon gets
        its error.
        """
        if self._has_used_keys and not self._is_due:
            return False
        if not isinstance(request, messages.Write | messages.Query):
            return False
        parts = request.commands if isinstance(request, messages.Write) else request.reads
        if not any(map(names_own_key, parts)):
            return False
        self._has_used_keys = True
        if not self._is_due:
            return False
        self._is_due = len(parts) > 1  # the dispatcher resends the parts separately
        asyncio.get_running_loop().call_soon(self._reject, request, link_lost, respond)
        return True

    def _reject(
        self,
        request: messages.Write | messages.Query,
        link_lost: asyncio.Event,
        respond: Callable[[Any], None],
    ) -> None:
        # A second failover may have closed the link since the request was checked. The dispatcher
        # then resends the request over the next link. If the loss counted as reported, the program
        # would find its acknowledged write gone, without an error.
        if link_lost.is_set():
            self._is_due = True
            return
        respond(messages.ErrorResponse.of(request, self._error()))

    def _error(self) -> WritesLost:
        return WritesLost(
            f"{self.cause}, so values that this client has read or written may be gone; read them "
            "again, and retry"
        )


def names_own_key(request: messages.Command | messages.Read) -> bool:
    """Return whether a request reads or writes keys of the program, and not only of recipes."""
    if isinstance(request, messages.BackgroundGet):
        return False
    parts = messages.parts_of(request) if isinstance(request, messages.Txn) else [request]
    keys = [getattr(part, "key", getattr(part, "start", None)) for part in parts]
    # A lost decision of `propose` cannot be recovered: the next proposal would silently replace it.
    for key in keys:
        if key is not None and (
            key.startswith(key_layout.PROPOSALS_PREFIX)
            or not key.startswith(key_layout.RESERVED_PREFIX)
        ):
            return True
    return False
