"""Waiting for the status of a replica, whether real or simulated."""

import asyncio
from collections.abc import Callable

from quorate.store.api.status_report import Report
from quorate.store.transports.native.admin import STATUS_TIMEOUT_S, collect_reports
from support.waiting import eventually

Wanted = Callable[[Report], bool]


async def reported(endpoint: str, wanted: Wanted) -> Report:
    """The status of a replica, once it answers and `wanted` accepts it."""

    async def ask() -> Report | None:
        return next(filter(wanted, await collect_reports([endpoint], STATUS_TIMEOUT_S)), None)

    return await eventually(ask)


def wait_for_report(endpoint: str, wanted: Wanted = lambda _: True) -> Report:
    """`reported` for a test that has no event loop."""
    return asyncio.run(reported(endpoint, wanted))
