"""Reports local copies that cannot reach the store.

A watch is silent both while nothing changes and during an outage. Only a request tells them apart.
"""

import asyncio
import contextlib
from collections.abc import Awaitable, Collection
from weakref import WeakValueDictionary, ref

from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import PermissionDenied, RequestFailed, Unavailable
from quorate.store.api.messages import BackgroundGet
from quorate.store.health.problems import HealthReason
from quorate.store.health.registry import STALL_S, HealthIndicator

PROBE_S = 5.0
"""The interval at which a client with open objects checks that the store responds."""


async def confirm_or_report(
    core: ClientCore, confirmation: Awaitable[None], indicators: Collection[HealthIndicator]
) -> None:
    """Await a request to the store, and report a problem if the request fails or takes long."""

    def report(error: RequestFailed) -> None:
        for indicator in indicators:
            if core.awaits_bootstrap:
                remedy = "run `quorate bootstrap` at the first start, or else mount the volumes"
                indicator.report(HealthReason.STORE_UNAVAILABLE, "has no store yet", remedy)
            else:
                indicator.report_error(error, "may be out of date")

    # The request has the client's timeout, which may be minutes.
    loop = asyncio.get_running_loop()
    alarm = loop.call_later(STALL_S, lambda: report(Unavailable(core.timeout_message)))
    try:
        await confirmation
    except RequestFailed as error:
        if not core.closed:
            report(error)
    else:
        for indicator in indicators:
            indicator.recover()
    finally:
        alarm.cancel()


class OutageMonitor:
    """Probes the store for all copies of a client, so that thousands cost no more than one."""

    _task: asyncio.Task[None]

    def __init__(self, core: ClientCore) -> None:
        self._core = core
        self._keys: dict[HealthIndicator, bytes] = {}

    @classmethod
    def of(cls, core: ClientCore) -> OutageMonitor:
        """Return the monitor of a client on the running event loop."""
        return _monitors.setdefault(ref(core.when_closed()), cls(core))

    def add(self, subject: str, key: bytes) -> HealthIndicator:
        """Report outages for a copy until `remove`. The probe may read `key`, which is small."""
        if not self._keys:
            self._task = asyncio.create_task(self._run())
        indicator = self._core.health.indicator(subject)
        self._keys[indicator] = key
        return indicator

    def remove(self, indicator: HealthIndicator) -> None:
        """End the reports for a copy, and the probes if that copy was the last one."""
        indicator.close()
        del self._keys[indicator]
        if not self._keys:
            self._task.cancel()

    async def _run(self) -> None:
        try:
            while True:
                await asyncio.sleep(PROBE_S)
                await confirm_or_report(self._core, self._probe(), self._keys)
        finally:
            # If the event loop ends during an outage, nothing else would end these problems.
            for indicator in self._keys:
                indicator.close()

    async def _probe(self) -> None:
        # A denial is a response, and concerns only one copy, whose own watch reports it.
        with contextlib.suppress(PermissionDenied):
            await self._core.read(BackgroundGet(next(iter(self._keys.values()))))


_monitors = WeakValueDictionary[ref[asyncio.Future[None]], OutageMonitor]()
"""The monitors by `ClientCore.when_closed`, which differs for each event loop and process."""
