"""A read that waits for its answer."""

from __future__ import annotations

import asyncio
from typing import Any

import msgspec

from quorate.service.api import messages
from quorate.service.api.errors import ServiceError

READS_PER_FRAME_MAX = messages.FRAME_BYTES_MAX // (2 * messages.KEY_BYTES_MAX + 32)


class Read(msgspec.Struct, eq=False):
    """A read, and the future of its answer."""

    ask: messages.Get | messages.Range
    future: asyncio.Future[Any]
    deadline: float

    def fail(self, error: ServiceError) -> None:
        """End the read, because there will be no answer."""
        if not self.future.done():
            self.future.set_exception(error)
