"""Runs all checks of a store. Both `quorate doctor` and the dashboard judge health by them."""

from collections.abc import Callable
from contextlib import AbstractAsyncContextManager

from msgspec.structs import replace

from quorate.admin.doctor.findings import Examination, retired_finding
from quorate.admin.doctor.jobs import examine_jobs
from quorate.admin.doctor.objects import examine_objects
from quorate.admin.store_admin import admin_of
from quorate.client.async_client import AsyncClient
from quorate.store.transports.target import StoreTarget


async def check_up(
    target: StoreTarget,
    connect: Callable[[], AbstractAsyncContextManager[AsyncClient]],
    *,
    verifies: bool,
    database: str | None = None,
) -> Examination:
    """Examine a store and then, if it serves requests, its jobs and objects.

    Args:
        target: The store.
        connect: Opens the client that reads the jobs and objects.
        verifies: Whether to verify the replicas' files and to load each object. That reads all
            stored data, so a check that is repeated every few seconds must do without it.
        database: The URL or the Django alias of a database whose outboxes should have relays.
    """
    admin = admin_of(target)
    examination = await admin.examine(verifies=verifies)
    if not examination.is_available:
        return examination
    if await admin.check_retired():
        return replace(examination, findings=[*examination.findings, retired_finding()])
    async with connect() as client:
        jobs = await examine_jobs(client, database)
        objects = await examine_objects(client, verifies=verifies)
    return replace(examination, findings=[*examination.findings, *jobs, *objects])
