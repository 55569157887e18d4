"""Rejects new idempotency keys while room is exhausted, and warns before; see `key_limits`."""

import asyncio
import contextlib
import math
import time
from collections.abc import Callable
from weakref import WeakKeyDictionary

from quorate._util.sizes import format_size
from quorate.errors import QuorateError
from quorate.recipes.objects.calls.idempotency import size_of_keys
from quorate.recipes.objects.commit.committer import Committer, Postponed
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance.collector import collect_garbage
from quorate.recipes.objects.maintenance.key_limits import KeyLimits
from quorate.recipes.objects.maintenance.key_trimming import trim_keys
from quorate.recipes.objects.maintenance.reclamation import Urgency, sweeper_of
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.store.api.errors import StoreFull
from quorate.store.health.problems import HealthReason
from quorate.store.health.registry import HealthIndicator

UNMEASURED_BYTES = 64 << 10
"""Keys up to this size are not worth a request, until the store reports that space is low."""
GROWTH_SHARE = 1 / 16
MEASUREMENT_S = 10.0
"""The room is measured again when the object has grown by GROWTH_SHARE of it. If space may be low,
it is also measured for the first new key after this many seconds."""
WARNING_S = 3600.0
"""A warning ends after this time, unless an open copy of its object repeats it."""
REMEDY = (
    "pass a shorter idempotency_ttl to replicated(), or raise the quota with `quorate limits "
    "--quota`, or that of a user with `quorate role quota`"
)

_warned_objects = WeakKeyDictionary[HealthIndicator, str]()
"""The name of the object that each client's warning is about."""


class NoRoomForKey(Exception):
    """A call has not run, because the room for keys is exhausted. `make_room` may help."""


class KeyAdmission:
    """Decides whether one copy of an object may add keys.

    Args:
        copy: The copy whose machine is `document`.
        document: The committed state.
        committer: Commits changes of that state.
        retention_s: The retention that the program has chosen, if any.
        on_shortage: Is called when room is found to be short. It should start `trim_if_short`.
    """

    def __init__(
        self,
        copy: LocalCopy,
        document: Document,
        committer: Committer,
        retention_s: float | None,
        on_shortage: Callable[[], None],
    ) -> None:
        self._copy = copy
        self._core = copy.log.core
        self._document = document
        self._committer = committer
        self._retention_s = retention_s
        self._on_shortage = on_shortage
        self._trimming = asyncio.Lock()
        self._attempts = 0  # to make room

        # The latest measurement.
        self._limits = KeyLimits(math.inf, math.inf)
        self._is_short = self._is_exhausted = False
        self._measured_at = -math.inf
        self._state_bytes_max = -math.inf  # the size at which it is outdated
        self._is_unused = False

    def admit(self, workspace: Workspace) -> None:
        """Let a call with a new key run. Raises Postponed or NoRoomForKey otherwise."""
        # Each measurement decides about at least one call. Otherwise the calls of other processes
        # could outdate every measurement before it is used.
        if self._is_unused:
            self._is_unused = False
        elif self._must_measure(workspace):
            raise Postponed(self._measure_for_call)
        if self._is_exhausted:
            raise NoRoomForKey

    def _must_measure(self, workspace: Workspace) -> bool:
        # etcd never reports low space.
        may_be_low = self._is_short or self._core.is_space_low or not self._core.target.meters_keys
        if may_be_low and abs(time.time() - self._measured_at) > MEASUREMENT_S:
            return True
        # The earlier calls of the batch count. A thousand of them could otherwise fill the store.
        if self._document.size + workspace.item_bytes <= self._state_bytes_max:
            return False
        return may_be_low or size_of_keys(self._document) + workspace.item_bytes > UNMEASURED_BYTES

    async def _measure_for_call(self) -> None:
        await self._measure()
        self._is_unused = True
        if self._is_short:
            self._on_shortage()
        else:
            self._update_warning()
        if self._core.is_space_low:
            self._core.on_low_space(self._core)

    async def _measure(self, *, may_be_cached: bool = True) -> None:
        # On etcd, the prefix only allows a cached response.
        is_whole = not (may_be_cached or self._core.target.meters_keys)
        space = await self._core.space(b"" if is_whole else self._copy.log.prefix)
        size_bytes = self._document.size
        self._limits = KeyLimits.within(
            space, self._core.target, size_bytes, size_of_keys(self._document)
        )
        self._measured_at = time.time()
        self._compare_with_limits()

    def _compare_with_limits(self) -> None:
        key_bytes = size_of_keys(self._document)
        spare_bytes = self._limits.exhausted_bytes - key_bytes
        self._is_short, self._is_exhausted = key_bytes > self._limits.short_bytes, spare_bytes < 0
        self._state_bytes_max = self._document.size + GROWTH_SHARE * max(spare_bytes, 0)

    async def trim_if_short(self) -> None:
        """Shrink the keys if room is still short, and warn if that is not enough."""
        async with self._trimming:
            if self._is_short:
                await self._trim(is_urgent=False)

    async def make_room(self) -> None:
        """Free room after NoRoomForKey, in any object. Raises StoreFull if that is not enough."""
        attempts = self._attempts
        async with self._trimming:
            if attempts == self._attempts:  # concurrent calls share one attempt
                # The caller must not take an unknown outcome of this work for that of its call.
                with contextlib.suppress(QuorateError):
                    await self._trim(is_urgent=True)
                    await self._sweep_while_exhausted()
                self._attempts += 1
        if self._is_exhausted:
            raise StoreFull(
                f"a call of {self._copy.log} with a new idempotency key was not run, because "
                f"{self._usage()}; {self._remedy()}"
            )

    async def _trim(self, *, is_urgent: bool) -> None:
        document, committer = self._document, self._committer
        await collect_garbage(document, committer)
        await self._measure(may_be_cached=not is_urgent)
        await trim_keys(
            document, committer, self._limits, is_urgent=is_urgent, retention_s=self._retention_s
        )
        self._compare_with_limits()
        self._update_warning()

    async def _sweep_while_exhausted(self) -> None:
        core, clock = self._core, self._copy.follower.waiters.clock
        deadline = clock() + self._copy.log.timeout
        # On etcd, a sweep frees nothing until the history is compacted.
        while self._is_exhausted and core.is_space_low and core.target.meters_keys:
            has_freed = await sweeper_of(core).reclaim(core, deadline - clock(), Urgency.NEW_KEY)
            await self._measure(may_be_cached=False)
            if not has_freed:
                return

    def _update_warning(self) -> None:
        # All objects share the problem, because a store may have millions of them.
        indicator = self._core.health.shared_indicator("idempotency keys")
        if self._is_short:
            _warned_objects[indicator] = self._copy.log.name
            when = "are rejected" if self._is_exhausted else "will be rejected if room runs out"
            indicator.report(
                HealthReason.KEYS_NEAR_QUOTA,
                f"calls of {self._copy.log} with new keys {when}: {self._usage()}",
                self._remedy(),
                until=time.time() + WARNING_S,
            )
        elif _warned_objects.get(indicator) == self._copy.log.name:
            indicator.recover()

    def _usage(self) -> str:
        room_bytes = int(max(self._limits.exhausted_bytes, 0))
        return (
            f"its keys use {format_size(size_of_keys(self._document))}, and the quota leaves "
            f"{format_size(room_bytes)} for them"
        )

    def _remedy(self) -> str:
        return self._core.target.remedies.get(HealthReason.KEYS_NEAR_QUOTA, REMEDY)
