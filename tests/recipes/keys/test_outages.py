"""Copies of objects report an outage, and share the requests that detect it."""

import asyncio
from unittest import mock

from quorate import HealthReason, PermissionDenied
from quorate.recipes.keys.outages import PROBE_S, OutageMonitor
from support.recipes.bank import Bank
from support.recipes.objects import Site, on_site


@on_site
async def test_each_copy_reports_an_outage_until_it_is_closed(site: Site) -> None:
    def subjects() -> list[str]:
        problems = site.client.health().problems
        assert all(problem.reason is HealthReason.STORE_UNAVAILABLE for problem in problems)
        return sorted(problem.subject for problem in problems)

    async with site.client.replicated("a", Bank):
        async with site.client.replicated("b", Bank):
            site.world.host("n1").pause()
            await asyncio.sleep(20)
            assert subjects() == ["object 'a'", "object 'b'"]
        await asyncio.sleep(20)
        assert subjects() == ["object 'a'"]
        site.world.host("n1").resume()
        await asyncio.sleep(20)
        assert subjects() == []


@on_site
async def test_no_problem_outlives_the_tasks_of_its_event_loop(site: Site) -> None:
    await site.open(client=site.client)
    site.world.host("n1").pause()
    await asyncio.sleep(20)
    assert site.client.health().problems
    OutageMonitor.of(site.log.core)._task.cancel()
    await asyncio.sleep(1)
    assert not site.client.health().problems


@on_site
async def test_copies_share_one_probe_which_ends_with_the_last_of_them(site: Site) -> None:
    probe = mock.AsyncMock(side_effect=PermissionDenied("only the first object is denied"))
    site.patch(site.log.core, "get", probe)
    for expected in (3, 6):
        async with site.client.replicated("a", Bank), site.client.replicated("b", Bank):
            await asyncio.sleep(3.1 * PROBE_S)
            assert site.client.health().problems == ()
        await asyncio.sleep(3 * PROBE_S)
        assert probe.call_count == expected
