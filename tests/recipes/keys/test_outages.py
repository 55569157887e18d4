"""Copies of objects report an outage, and share the requests that detect it."""

import asyncio
from unittest import mock

import pytest

from quorate import HealthReason, PermissionDenied, Unavailable
from quorate.recipes.keys.outages import PROBE_S, OutageMonitor, confirm_or_report
from quorate.store.api.messages import BackgroundGet
from support.recipes.bank import Bank
from support.recipes.objects import Site, on_site
from support.virtual_time import in_virtual_time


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
    read = site.log.core.read
    site.patch(
        site.log.core,
        "read",
        lambda request, *args: probe() if type(request) is BackgroundGet else read(request, *args),
    )
    for expected in (3, 6):
        async with site.client.replicated("a", Bank), site.client.replicated("b", Bank):
            await asyncio.sleep(3.1 * PROBE_S)
            assert site.client.health().problems == ()
        await asyncio.sleep(3 * PROBE_S)
        assert probe.call_count == expected


@pytest.mark.parametrize("awaits_bootstrap", [False, True])
@in_virtual_time
async def test_only_a_cluster_without_a_store_is_told_to_bootstrap(awaits_bootstrap: bool) -> None:
    core, indicator = mock.Mock(closed=False, awaits_bootstrap=awaits_bootstrap), mock.Mock()
    await confirm_or_report(core, mock.AsyncMock(side_effect=Unavailable("down"))(), [indicator])
    [report] = indicator.mock_calls
    assert ("quorate bootstrap" in str(report)) == awaits_bootstrap
