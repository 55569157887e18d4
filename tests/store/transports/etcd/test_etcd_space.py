"""Idempotency keys lose their results, or are rejected, before they raise etcd's alarm."""

import asyncio
import contextlib
import json
import time
from dataclasses import dataclass
from unittest import mock

import pytest

import quorate
from quorate.client.async_client import core_of
from quorate.recipes.objects.maintenance import reclamation
from quorate.recipes.objects.maintenance.sweep_lease import SweepLease
from quorate.recipes.state_machines.log import MachineLog
from quorate.recipes.state_machines.snapshotter import Snapshotter
from quorate.store.api.errors import PermissionDenied
from quorate.store.api.messages import Revoke
from quorate.store.etcd.schema import CompactionRequest, Method
from quorate.store.transports.etcd import space
from quorate.store.transports.etcd.channel import Channel
from quorate.store.transports.etcd.target import EtcdCluster
from support.recipes.objects import KillableClient, copy_of
from support.servers.etcd import Etcd
from support.waiting import HANG_S

pytestmark = pytest.mark.external

QUOTA_BYTES = 12 << 20
RECEIPT_BYTES = 50_000
GONE, REJECTED = "the result is gone", "no room"


@dataclass
class Till:
    sales: int = 0

    @quorate.command
    def sell(self) -> str:
        self.sales += 1
        return str(self.sales).ljust(RECEIPT_BYTES)


@dataclass
class Page:
    text: str = ""

    @quorate.command
    def fill(self, receipt_bytes: int = 0) -> str:
        self.text = "x" * 200_000
        return "x" * receipt_bytes


async def sell(till, key):
    """Return the number of the sale, or why there is none."""
    try:
        return int(await till.call_idempotent(str(key), Till.sell))
    except quorate.ResultDiscarded:
        return GONE
    except quorate.StoreFull:
        return REJECTED


def small_etcd(quota_bytes):
    """Return an etcd whose size follows each write, for tests that skip minutes between calls.

    By default, etcd updates its size every 100 ms. On a fast machine, that is several of those
    minutes, so the client would reject calls because of a history that has long been compacted.
    """
    return Etcd(quota_backend_bytes=quota_bytes, backend_batch_limit=1)


async def compact(client):
    """Compact the history, and wait until etcd has done so and shows it in its size.

    etcd responds before it has compacted anything. The tests skip minutes between two calls, so on
    a busy machine, hours of calls could otherwise pass without any compaction.
    """
    revision, clock = await client.put("another program", "1"), asyncio.get_running_loop().time
    request, deadline = CompactionRequest(revision=revision, physical=True), clock() + HANG_S
    await core_of(client)._transport._keys.call(Method.COMPACT, request, deadline)
    await client.put("another program", "2")


async def sell_for_hours(etcd, monkeypatch, minutes, objects=1, **options):
    """Call all objects at once each minute, and compact the history every five minutes.

    Returns the sales of the first object, the results of retries of its first and its last sale,
    and the problems of the client.
    """
    real_time, sales = time.time, []
    async with quorate.AsyncClient(etcd.url, timeout=HANG_S) as client:
        tills = [client.replicated(f"till {it}", Till, **options) for it in range(objects)]
        for minute in range(1, minutes + 1):
            monkeypatch.setattr(time, "time", lambda skipped_s=60 * minute: real_time() + skipped_s)
            sales.append((await asyncio.gather(*(sell(till, minute) for till in tills)))[0])
            for till in tills:  # the work of the background, which has had a minute
                await copy_of(till)._admission.trim_if_short()
                await copy_of(till)._snapshotter.store_if_due()
            if minute % 5 == 0:
                await compact(client)
        sold_at = [minute for minute, sale in enumerate(sales, 1) if sale != REJECTED]
        retries = [await sell(tills[0], key) for key in (sold_at[0], sold_at[-1])]
        return sales, retries, client.health().problems


def test_keys_lose_their_results_before_a_small_etcd_is_full(monkeypatch):
    """The results of 120 calls take 6 MB, and the quota is 5 MiB."""
    with small_etcd(5 << 20) as etcd:
        sales, retries, _ = asyncio.run(sell_for_hours(etcd, monkeypatch, 120))
        assert etcd.ctl("alarm", "list") == ""
    assert (sales, retries) == (list(range(1, 121)), [GONE, 120])


def test_keys_that_must_keep_their_results_are_rejected_before_the_alarm(monkeypatch):
    """Eight objects grow at the same rate, so their snapshots are due together. The results of 480
    calls take 9.6 MB, which is more than 65 % of the quota. Those of the first 20 minutes take
    25 %, so they fit. Which later calls are rejected varies, because the history counts as used,
    and each compaction makes room again."""
    monkeypatch.setattr(f"{__name__}.RECEIPT_BYTES", 20_000)
    with small_etcd(QUOTA_BYTES) as etcd:
        selling = sell_for_hours(etcd, monkeypatch, 60, objects=8, idempotency_ttl=86_400)
        sales, retries, [problem] = asyncio.run(selling)
        assert etcd.ctl("alarm", "list") == ""
    assert REJECTED not in sales[:20]
    assert REJECTED in sales[20:]
    sold = [sale for sale in sales if sale != REJECTED]
    assert sold == list(range(1, len(sold) + 1))  # so no rejected call has run
    assert retries == [1, len(sold)]
    assert problem.reason is quorate.HealthReason.KEYS_NEAR_QUOTA
    assert "--quota-backend-bytes" in problem.remedy


@pytest.mark.parametrize("may_read_status", [True, False])
def test_a_nearly_full_file_rejects_keys_until_it_is_defragmented(monkeypatch, may_read_status):
    """Another program has written 4 MB and deleted them, so etcd is almost empty, but its file is
    not smaller. The quota is 20 kB above that file, so a result of 50 kB would raise the alarm."""

    async def leave_empty_pages():
        async with quorate.AsyncClient(etcd.url, timeout=HANG_S) as client:
            for number in range(8):
                await client.put(f"peak/{number}", bytes(500_000))
            await client.delete_range(prefix="peak/")
            await compact(client)

    async def program(key):
        async with quorate.AsyncClient(etcd.url, timeout=HANG_S) as client:
            return await sell(client.replicated("till", Till), key)

    monkeypatch.setattr(space, "METRICS_TIMEOUT_S", HANG_S)
    with Etcd(backend_batch_limit=1) as etcd:  # so that its sizes follow each write
        asyncio.run(leave_empty_pages())
        [member] = etcd.members
        status = json.loads(etcd.ctl("endpoint", "status", "-w", "json"))[0]["Status"]
        assert status["dbSizeInUse"] < status["dbSize"] / 10
        member.kill()
        member.command = [*member.command, f"--quota-backend-bytes={status['dbSize'] + 20_000}"]
        member.start()
        etcd.leader()
        if not may_read_status:
            deny_status(monkeypatch)

        assert asyncio.run(program("first")) == REJECTED
        assert etcd.ctl("alarm", "list") == ""
        etcd.ctl("defrag")
        assert asyncio.run(program("first")) == 1


@pytest.fixture
def own_etcd():
    """In a shared etcd, the lease of one test's sweep would stop the sweep of the next test."""
    with Etcd() as etcd:
        yield etcd


def report_usage(monkeypatch, share):
    """Let any etcd seem to have used this share of QUOTA_BYTES, whatever is written to it."""

    async def measure(meter, deadline):
        meter._size_bytes, meter._quota_bytes = int(share * QUOTA_BYTES), QUOTA_BYTES

    monkeypatch.setattr(space.SpaceMeter, "_measure", measure)
    monkeypatch.setattr(space.SpaceMeter, "note_write", lambda _meter, _txn: None)


@pytest.mark.parametrize(
    ("share", "retries"), [(0.3, [1, 2]), (0.5, [GONE, 2]), (0.7, [GONE, REJECTED])]
)
def test_the_room_for_keys_ends_sooner_on_etcd(own_etcd, monkeypatch, share, retries):
    """Room is short from 40 % of the quota, and exhausted from 65 %."""
    real_time = time.time

    async def program(key):
        async with quorate.AsyncClient(own_etcd.url, timeout=HANG_S) as client:
            return await sell(client.replicated("till", Till), key)

    monkeypatch.setattr("quorate.client.housekeeping.CLOSE_S_MAX", HANG_S)
    asyncio.run(program("old"))
    report_usage(monkeypatch, share)
    monkeypatch.setattr(time, "time", lambda: real_time() + 1200)
    new = asyncio.run(program("new"))
    assert [asyncio.run(program("old")), new] == retries


@pytest.mark.parametrize(
    ("share", "receipt_bytes", "skipped_s", "is_stored"),
    [
        pytest.param(0.4, 400_000, 0, True, id="room"),
        pytest.param(0.48, 400_000, 0, False, id="no-room"),
        pytest.param(0.6, 10, 0, True, id="mostly-other-data"),
        pytest.param(0.6, 1_500_000, 1200, True, id="frees-twice-its-size"),
    ],
)
def test_a_snapshot_of_keys_waits_until_it_fits_into_half_of_the_quota(
    own_etcd, monkeypatch, share, receipt_bytes, skipped_s, is_stored
):
    """An object has 200 kB of data. With a result of 400 kB, it is 5 % of the quota. In the last
    case, a large result has expired beside such a result."""
    real_time = time.time

    async def program():
        async with KillableClient(own_etcd.url, timeout=HANG_S) as client:
            page = client.replicated("page", Page, idempotency_ttl=600)
            with monkeypatch.context() as patch:
                patch.setattr(Snapshotter, "_is_due", lambda _: False)
                patch.setattr(Snapshotter, "_needs_trimming", lambda _: False)
                await page.call_idempotent("key", Page.fill, receipt_bytes)
                if skipped_s:
                    monkeypatch.setattr(time, "time", lambda: real_time() + skipped_s)
                    await page.call_idempotent("later", Page.fill, 400_000)
                report_usage(monkeypatch, share)
                return await copy_of(page).compact()

    assert asyncio.run(program()) == is_stored


@pytest.mark.parametrize(("receipt_bytes", "is_swept"), [(10, False), (300_000, True)])
def test_a_sweep_rewrites_an_object_only_if_half_of_it_has_expired(
    own_etcd, monkeypatch, receipt_bytes, is_swept
):
    """An object has 200 kB and an expired key. A snapshot for a few bytes would add much more than
    that to the history, whenever a key expires."""
    real_time = time.time

    async def fill():
        async with quorate.AsyncClient(own_etcd.url, timeout=HANG_S) as client:
            page = client.replicated("page", Page, idempotency_ttl=600)
            await page.call_idempotent("key", Page.fill, receipt_bytes)

    async def sweep():
        async with quorate.AsyncClient(own_etcd.url, timeout=HANG_S) as client:
            core = core_of(client)
            before = await (log := MachineLog(core, "page", None)).read_manifest()
            await reclamation.sweeper_of(core).sweep_if_due(core, lambda: False)
            return before, await log.read_manifest()

    monkeypatch.setattr("quorate.client.housekeeping.CLOSE_S_MAX", HANG_S)
    asyncio.run(fill())
    report_usage(monkeypatch, 0.25)
    monkeypatch.setattr(time, "time", lambda: real_time() + 1200)
    before, after = asyncio.run(sweep())
    assert (len(before.expiries), len(after.expiries)) == (1, 0 if is_swept else 1)


def test_keys_stay_in_an_etcd_that_has_room(own_etcd, monkeypatch):
    """The results of 120 calls take 6 MB of the default quota in two hours."""
    _, retries, problems = asyncio.run(sell_for_hours(own_etcd, monkeypatch, 120))
    assert (retries, problems) == ([1, 120], ())


async def quota_of(url):
    async with quorate.AsyncClient(url, timeout=HANG_S) as client:
        found = await core_of(client).space()
    assert found.used_share > 0
    return round(found.free_bytes / (EtcdCluster.usable_share - found.used_share), -3)


def deny_status(monkeypatch):
    """Let etcd show its status only to root, as some versions do."""
    real_call = Channel.call

    async def call(channel, method, *args, **kwargs):
        if method is Method.STATUS:
            raise PermissionDenied("only root may ask")
        return await real_call(channel, method, *args, **kwargs)

    monkeypatch.setattr(Channel, "call", call)


def test_the_quota_is_found_with_tls_and_by_a_user_who_is_denied_the_status(monkeypatch):
    monkeypatch.setattr(space, "SMALL_BYTES", 0)
    monkeypatch.setattr(space, "METRICS_TIMEOUT_S", HANG_S)
    with Etcd(tls=True, auth=True, quota_backend_bytes=QUOTA_BYTES) as etcd:
        etcd.add_user("ada", "secret", "quorate/")
        assert asyncio.run(quota_of(etcd.url_for("ada:secret"))) == round(QUOTA_BYTES, -3)
        deny_status(monkeypatch)
        assert asyncio.run(quota_of(etcd.url_for("ada:secret"))) == round(QUOTA_BYTES, -3)


@pytest.mark.parametrize("response", [ConnectionResetError(), b"HTTP/1.0 404 Not Found\r\n\r\n"])
def test_the_default_quota_is_assumed_if_a_proxy_hides_the_metrics(etcd, monkeypatch, response):
    monkeypatch.setattr(space, "SMALL_BYTES", 0)
    monkeypatch.setattr(space.SpaceMeter, "_get_metrics", mock.AsyncMock(side_effect=[response]))
    assert asyncio.run(quota_of(etcd.url)) == round(space.DEFAULT_QUOTA_BYTES, -3)


def test_one_process_sweeps_at_a_time(etcd, monkeypatch):
    async def acquire_twice():
        async with quorate.AsyncClient(etcd.url, timeout=HANG_S) as client:
            return [await SweepLease(core_of(client), "").acquire() for _ in range(2)]

    monkeypatch.setattr("quorate.recipes.objects.maintenance.sweep_lease.TTL_S", HANG_S)
    assert asyncio.run(acquire_twice()) == [True, False]


def test_programs_that_exit_after_one_call_discard_the_results_of_other_objects(monkeypatch):
    """Each program calls an object of its own, so only a sweep can reach the earlier keys. The
    results of 70 programs take 14 MB within a day, and the quota is 12 MiB."""
    real_time = time.time
    monkeypatch.setattr(f"{__name__}.RECEIPT_BYTES", 200_000)
    monkeypatch.setattr("quorate.client.housekeeping.CLOSE_S_MAX", HANG_S)
    monkeypatch.setattr("quorate.recipes.objects.maintenance.reclamation.SWEEP_S", HANG_S)

    async def program(number):
        async with quorate.AsyncClient(etcd.url, timeout=HANG_S) as client:
            await client.compact(await client.put("another program", "1"))
            # The lease of the last sweep would have expired in the ten minutes that are skipped.
            await core_of(client).write(Revoke(SweepLease(core_of(client), "")._id))
            till = client.replicated(f"till {number}", Till)
            assert await sell(till, "key") == 1

    with Etcd(quota_backend_bytes=QUOTA_BYTES) as etcd:
        for number in range(70):
            monkeypatch.setattr(time, "time", lambda skipped=600 * number: real_time() + skipped)
            asyncio.run(program(number))
            etcd.ctl("defrag")  # commits the size of the database, as the skipped minutes would
        assert etcd.ctl("alarm", "list") == ""


@pytest.mark.parametrize(
    ("objects", "is_swept", "flags"),
    [
        pytest.param(35, False, {}, id="enough-room"),
        pytest.param(48, True, {}, id="short-room"),
        pytest.param(48, True, {"backend_batch_limit": 1}, id="size-follows-each-write"),
        pytest.param(48, True, {"backend_batch_interval": "1h"}, id="size-lags-whole-sweep"),
    ],
)
def test_a_sweep_does_not_fill_the_history(monkeypatch, objects, is_swept, flags):
    """Each object has 200 kB in its log, so 35 take 56 % of the quota, and 48 take 77 %. Nobody
    compacts the history. A snapshot of each would double the usage, so a sweep must stop at 90 %,
    give or take two snapshots, however late etcd commits the size of its database."""
    monkeypatch.setattr(reclamation, "SWEEP_S", HANG_S)
    monkeypatch.setattr(space, "LAG_S_MAX", HANG_S)
    monkeypatch.setattr(Snapshotter, "run", mock.AsyncMock())  # which trims a log after seconds

    async def sweep():
        async with contextlib.AsyncExitStack() as stack:
            client = KillableClient(etcd.url, timeout=HANG_S)
            stack.push_async_callback(client.close)  # which stores no snapshots
            core, handles = core_of(client), []
            for number in range(objects):
                handles.append(client.replicated(f"page {number}", Page))
                await handles[-1].call(Page.fill)
            await asyncio.to_thread(etcd.ctl, "defrag")  # which commits the size of the database
            before = (await core.space()).used_share
            await reclamation.sweeper_of(core).sweep_if_due(core, lambda: False)
            await asyncio.to_thread(etcd.ctl, "defrag")
            return before, (await core.space()).used_share

    with Etcd(quota_backend_bytes=QUOTA_BYTES, **flags) as etcd:
        before, after = asyncio.run(sweep())
        assert etcd.ctl("alarm", "list") == ""
    assert (before > 0.5, after > before + 0.01) == (True, is_swept)
    assert not is_swept or after == pytest.approx(EtcdCluster.usable_share, abs=0.035)
