"""A read that waits for its answer."""

from __future__ import annotations

import asyncio
from typing import Any

import msgspec

from quorate.service.api import messages as wire
from quorate.service.api.errors import Unavailable

READS_PER_FRAME_MAX = wire.FRAME_BYTES_MAX // (2 * wire.KEY_BYTES_MAX + 32)


class Read(msgspec.Struct, eq=False):
    """A read, and the future of its answer."""

    ask: wire.Get | wire.Range
    future: asyncio.Future[Any]
    deadline: float

    def fail(self, why: str) -> None:
        """End the read, because there will be no answer."""
        if not self.future.done():
            self.future.set_exception(Unavailable(why))
