"""Measures the room for the idempotency keys of an object; see `key_limits`."""

import math
import time

from quorate.recipes.objects.calls.idempotency import size_of_keys
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance.key_limits import KeyLimits
from quorate.recipes.state_machines.log import MachineLog

UNMEASURED_BYTES = 64 << 10
"""Keys up to this size are not worth a request, until the store reports that space is low."""
GROWTH_SHARE = 1 / 16
MEASUREMENT_S = 10.0
"""The room is measured again when the object has grown by GROWTH_SHARE of it. If space may be low,
it is also measured for the first new key after this many seconds."""


class KeyRoom:
    """The latest measurement of one copy.

    Attributes:
        log: The keys of the object in the store.
        document: The committed state.
        limits: The room for the object's keys.
        is_short: Whether the keys exceed the first of those limits.
        is_exhausted: Whether they exceed the second.
    """

    def __init__(self, log: MachineLog, document: Document) -> None:
        self.log = log
        self.document = document
        self.limits = KeyLimits(math.inf, math.inf)
        self.is_short = self.is_exhausted = False
        self._measured_at = -math.inf
        self._state_bytes_max = -math.inf  # the size at which the measurement is outdated

    def is_outdated(self, workspace: Workspace) -> bool:
        """Check whether the room must be measured before a batch of calls adds another key."""
        core = self.log.core
        # etcd never reports low space.
        may_be_low = self.is_short or core.is_space_low or not core.target.meters_keys
        if may_be_low and abs(time.time() - self._measured_at) > MEASUREMENT_S:
            return True
        # The earlier calls of the batch count. A thousand of them could otherwise fill the store.
        if self.document.size + workspace.item_bytes <= self._state_bytes_max:
            return False
        return may_be_low or size_of_keys(self.document) + workspace.item_bytes > UNMEASURED_BYTES

    async def measure(self, *, may_be_cached: bool = True) -> None:
        """Ask the store for its usage. Raises errors of the store."""
        core, document = self.log.core, self.document
        # On etcd, the prefix only allows a cached response.
        is_whole = not (may_be_cached or core.target.meters_keys)
        space = await core.space(b"" if is_whole else self.log.prefix)
        self.limits = KeyLimits.within(space, core.target, document.size, size_of_keys(document))
        self._measured_at = time.time()
        self.compare_with_limits()

    def compare_with_limits(self) -> None:
        """Take note of the present size of the keys."""
        key_bytes = size_of_keys(self.document)
        spare_bytes = self.limits.exhausted_bytes - key_bytes
        self.is_short, self.is_exhausted = key_bytes > self.limits.short_bytes, spare_bytes < 0
        self._state_bytes_max = self.document.size + GROWTH_SHARE * max(spare_bytes, 0)
