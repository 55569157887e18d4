"""One process at a time holds the lease for sweeps."""

import asyncio
from typing import Any

import pytest

from quorate import PermissionDenied, Unavailable
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects.maintenance.sweep_lease import TTL_S, SweepLease
from quorate.store.api.messages import Revoke
from support.client.helpers import spy
from support.recipes.object_faults import raising
from support.recipes.objects import Site, on_site


def new_lease(site: Site) -> SweepLease:
    return SweepLease(site.log.core, "user")


@on_site
async def test_a_lease_is_kept_with_few_requests(site: Site) -> None:
    with spy(ClientCore, "write") as write:
        lease = new_lease(site)
        assert await lease.acquire()
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(lease.keep_alive(), 1.2 * TTL_S)
    assert write.call_count == 1 + 3
    assert not await new_lease(site).acquire()


@on_site
async def test_a_process_that_has_lost_the_lease_does_not_release_it(site: Site) -> None:
    lease = new_lease(site)
    assert await lease.acquire()
    await site.log.core.write(Revoke(lease._id))
    await asyncio.wait_for(lease.keep_alive(), TTL_S / 2)
    assert await new_lease(site).acquire()
    await lease.release_after(1)
    await asyncio.sleep(3)
    assert not await new_lease(site).acquire()


@on_site
async def test_the_renewals_end_after_one_has_failed(site: Site) -> None:
    lease = new_lease(site)
    assert await lease.acquire()
    site.intercept_once(ClientCore, "write", raising(Unavailable("no store")))
    renewal = asyncio.create_task(lease.keep_alive())
    await asyncio.sleep(TTL_S / 2)
    assert renewal.result() is None


@on_site
async def test_an_outage_is_not_taken_for_the_sweep_of_another_process(site: Site) -> None:
    site.intercept_once(ClientCore, "write", raising(Unavailable("no store")))
    with pytest.raises(Unavailable):
        await new_lease(site).acquire()


@on_site
async def test_another_user_cannot_stop_the_sweeps_by_taking_the_lease(site: Site) -> None:
    async def deny_next_write(grant: Any) -> None:
        site.intercept_once(ClientCore, "write", raising(PermissionDenied("not your lease")))
        await grant()

    assert await new_lease(site).acquire()
    site.intercept_once(ClientCore, "write", deny_next_write)
    assert await new_lease(site).acquire()
