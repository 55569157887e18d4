"""Idempotency keys with the default retention make way before they raise etcd's alarm."""

import asyncio
import contextlib
import time
from dataclasses import dataclass
from unittest import mock

import pytest

import quorate
from quorate.client.async_client import core_of
from quorate.recipes.objects.maintenance import reclamation
from quorate.recipes.objects.maintenance.sweep_lease import SweepLease
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.errors import PermissionDenied
from quorate.store.api.messages import Put, Revoke
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd import space
from quorate.store.transports.etcd.channel import Channel
from support.recipes.objects import KillableClient
from support.servers.etcd import Etcd
from support.waiting import HANG_S, eventually

pytestmark = pytest.mark.external

QUOTA_BYTES = 12 << 20
RECEIPT_BYTES = 50_000


@dataclass
class Till:
    sales: int = 0
    stock: str = ""

    @quorate.command
    def restock(self, size: int) -> None:
        self.stock = "x" * size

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
    return int(await till.call_idempotent(str(key), Till.sell))


async def sell_for_hours(url, monkeypatch, calls, *, awaits_problem=False):
    """Make a call each minute. Returns the results of retries of the first and the last call."""
    real_time = time.time
    async with quorate.AsyncClient(url, timeout=HANG_S) as client:
        till = client.replicated("till", Till)
        for number in range(1, calls + 1):
            monkeypatch.setattr(time, "time", lambda skipped_s=60 * number: real_time() + skipped_s)
            assert await sell(till, number) == number
            if number % 10 == 0:
                await client.compact(await client.put("another program", "1"))
        if awaits_problem:
            await eventually(lambda: client.health().problems)
        return await sell(till, 1), await sell(till, calls), client.health().problems


def test_keys_are_forgotten_before_a_small_etcd_is_full(monkeypatch):
    """The results of 300 calls take 15 MB, and the quota is 12 MiB."""
    with Etcd(quota_backend_bytes=QUOTA_BYTES) as etcd:
        first, last, [problem] = asyncio.run(sell_for_hours(etcd.url, monkeypatch, 300))
        assert etcd.ctl("alarm", "list") == ""
    assert (first, last, problem.reason) == (301, 300, quorate.HealthReason.KEYS_FORGOTTEN)
    assert "--quota-backend-bytes" in problem.remedy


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


@pytest.mark.parametrize(("calls", "is_forgotten"), [(35, False), (60, True)])
def test_the_keys_of_an_object_get_a_fifth_of_the_room(own_etcd, monkeypatch, calls, is_forgotten):
    """etcd always reports a quarter of its quota as used, so 8.2 MB are free below 90 %. The keys
    have a fifth of the room at a quarter of that, which is 41 results."""
    report_usage(monkeypatch, 0.25)
    selling = sell_for_hours(own_etcd.url, monkeypatch, calls, awaits_problem=is_forgotten)
    first, last, _ = asyncio.run(selling)
    assert (first, last) == (calls + 1 if is_forgotten else 1, calls)


async def fill_tills(url, calls_by_name, stocks=frozendict()):
    async with quorate.AsyncClient(url, timeout=HANG_S) as client:
        for name, calls in calls_by_name.items():
            async with client.replicated(name, Till) as till:
                await till.call(Till.restock, stocks.get(name, 0))
                for number in range(1, calls + 1):
                    await sell(till, number)


@pytest.mark.parametrize(
    ("calls", "stock_bytes", "is_forgotten"), [(8, 0, False), (30, 0, True), (30, 1_600_000, True)]
)
def test_all_objects_share_that_fifth(own_etcd, monkeypatch, calls, stock_bytes, is_forgotten):
    """As above, there is room for 41 results. Each of four busy objects has fewer, and together
    they have 32 or 120. The key of a quiet object stays. It does not matter whether an object is
    damaged, or has more other data than keys."""
    calls_by_name = {"quiet": 1} | {f"busy {number}": calls for number in range(4)}
    real_time = time.time

    async def sweep_and_retry():
        async with quorate.AsyncClient(own_etcd.url, timeout=HANG_S) as client:
            core = core_of(client)
            await core.write(Put(MachineLog(core, "damaged", None)._manifest_key, b"?" * 50_000))
            await reclamation.sweeper_of(core).sweep_if_due(core, lambda: False)
            return [
                [await sell(client.replicated(name, Till), key) for key in (last, 1)]
                for name, last in calls_by_name.items()
            ]

    asyncio.run(fill_tills(own_etcd.url, calls_by_name, {"busy 0": stock_bytes}))
    report_usage(monkeypatch, 0.25)
    monkeypatch.setattr(time, "time", lambda: real_time() + 1200)
    quiet, *busy = asyncio.run(sweep_and_retry())
    assert (quiet, busy) == ([1, 1], 4 * [[calls, calls + 1 if is_forgotten else 1]])


def test_an_interrupted_sweep_does_not_keep_its_limit(own_etcd, monkeypatch):
    """A sweep finds 32 results where 12 have room, and stops. It continues when 41 have room."""
    names, real_time = [f"till {number}" for number in range(4)], time.time

    async def sweep_and_retry():
        async with quorate.AsyncClient(own_etcd.url, timeout=HANG_S) as client:
            core = core_of(client)
            report_usage(monkeypatch, 0.71)
            await reclamation.sweeper_of(core)._step(core, is_full=False)
            report_usage(monkeypatch, 0.25)
            await reclamation.sweeper_of(core).sweep_if_due(core, lambda: False)
            return [await sell(client.replicated(name, Till), 1) for name in names]

    asyncio.run(fill_tills(own_etcd.url, dict.fromkeys(names, 8)))
    monkeypatch.setattr(time, "time", lambda: real_time() + 1200)
    assert asyncio.run(sweep_and_retry()) == [1] * 4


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


def test_a_sweep_reads_only_large_objects_to_add_up_their_keys(own_etcd, monkeypatch):
    """The first two pages of a listing are too short to show whether an object is small."""
    key_bytes = mock.AsyncMock(return_value=0)

    async def sweep():
        async with quorate.AsyncClient(own_etcd.url, timeout=HANG_S) as client:
            await reclamation.sweeper_of(core_of(client)).sweep_if_due(
                core_of(client), lambda: False
            )

    asyncio.run(fill_tills(own_etcd.url, {"z": 1}))
    monkeypatch.setattr(f"{__name__}.RECEIPT_BYTES", 10)
    asyncio.run(fill_tills(own_etcd.url, dict.fromkeys("abcdefgh", 1)))
    report_usage(monkeypatch, 0.25)
    monkeypatch.setattr(reclamation, "_key_bytes", key_bytes)
    asyncio.run(sweep())
    assert {call.args[0].name for call in key_bytes.call_args_list} - {"a", "b"} == {"z"}


def test_keys_stay_in_an_etcd_that_has_room(etcd, monkeypatch):
    """The results of 120 calls take 6 MB of the default quota in two hours."""
    first, last, problems = asyncio.run(sell_for_hours(etcd.url, monkeypatch, 120))
    assert (first, last, len(problems)) == (1, 120, 0)


async def quota_of(url):
    async with quorate.AsyncClient(url, timeout=HANG_S) as client:
        found = await core_of(client).space()
    assert found.used_share > 0
    return round(found.free_bytes / (space.USABLE_SHARE - found.used_share), -3)


def test_the_quota_is_found_with_tls_and_by_a_user_who_is_denied_the_status(monkeypatch):
    real_call = Channel.call

    async def deny_status(channel, method, *args, **kwargs):
        if method is Method.STATUS:
            raise PermissionDenied("only root may ask")
        return await real_call(channel, method, *args, **kwargs)

    monkeypatch.setattr(space, "SMALL_BYTES", 0)
    monkeypatch.setattr(space, "METRICS_TIMEOUT_S", HANG_S)
    with Etcd(tls=True, auth=True, quota_backend_bytes=QUOTA_BYTES) as etcd:
        etcd.add_user("ada", "secret", "quorate/")
        assert asyncio.run(quota_of(etcd.url_for("ada:secret"))) == round(QUOTA_BYTES, -3)
        monkeypatch.setattr(Channel, "call", deny_status)
        assert asyncio.run(quota_of(etcd.url_for("ada:secret"))) == round(QUOTA_BYTES, -3)


@pytest.mark.parametrize("response", [ConnectionResetError(), b"HTTP/1.0 404 Not Found\r\n\r\n"])
def test_the_default_quota_is_assumed_if_a_proxy_hides_the_metrics(etcd, monkeypatch, response):
    monkeypatch.setattr(space, "SMALL_BYTES", 0)
    monkeypatch.setattr(space.SpaceMeter, "_get_metrics", mock.AsyncMock(side_effect=[response]))
    assert asyncio.run(quota_of(etcd.url)) == round(space.DEFAULT_QUOTA_BYTES, -3)


def test_a_program_that_has_added_a_key_learns_the_usage_before_it_exits(etcd, monkeypatch):
    """The status takes half a second, and so arrives after the program's only call has returned."""
    real_measure, measured = space.SpaceMeter._measure, []

    async def measure_slowly(meter, deadline):
        await asyncio.sleep(0.5)
        measured.append(await real_measure(meter, deadline))

    async def program():
        async with quorate.AsyncClient(etcd.url, timeout=HANG_S) as client:
            till = client.replicated("till", Till)
            await sell(till, "key")

    monkeypatch.setattr("quorate.client.housekeeping.CLOSE_S_MAX", HANG_S)
    monkeypatch.setattr(space.SpaceMeter, "_measure", measure_slowly)
    asyncio.run(program())
    assert measured


def test_one_process_sweeps_at_a_time(etcd, monkeypatch):
    async def acquire_twice():
        async with quorate.AsyncClient(etcd.url, timeout=HANG_S) as client:
            return [await SweepLease(core_of(client), "").acquire() for _ in range(2)]

    monkeypatch.setattr("quorate.recipes.objects.maintenance.sweep_lease.TTL_S", HANG_S)
    assert asyncio.run(acquire_twice()) == [True, False]


def test_programs_that_exit_after_one_call_forget_the_keys_of_other_objects(monkeypatch):
    """Each program calls an object of its own, so only a sweep can reach the earlier keys. The
    results of 130 programs take 26 MB within a day, and the quota is 24 MiB. A sweep writes before
    it frees anything, so one result must be small beside the last quarter of the quota."""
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
            await sell(till, "key")

    with Etcd(quota_backend_bytes=24 << 20) as etcd:
        for number in range(130):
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
    assert not is_swept or after == pytest.approx(space.USABLE_SHARE, abs=0.035)
