"""The status records, and the metrics that are made of them."""

import asyncio
import time
from pathlib import Path
from typing import Any

import msgspec
import pytest

from quorate import AsyncClient
from quorate.client.async_client import core_of
from quorate.sql.status import (
    RECHECK_S,
    RENEW_S,
    InDoubtStatus,
    OutboxStatus,
    StatusPublisher,
    decode_statuses,
    read_statuses,
    read_timed_statuses,
    status_key,
)
from support.server.monitored import monitored_replica
from support.simulator import World, simulate, start_service


def test_an_unchanged_record_is_not_written_but_an_outdated_one_is_replaced() -> None:
    async def scenario(world: World) -> None:
        async with AsyncClient(start_service(world, ["n1"])) as client:
            store = core_of(client)
            survivor, calm = StatusPublisher(store), InDoubtStatus("ledger")
            await survivor.publish(calm)
            revision = (await client.info()).revision
            await asyncio.sleep(RECHECK_S + 1)
            await survivor.publish(calm)
            assert (await client.info()).revision == revision

            await StatusPublisher(store).publish(InDoubtStatus("ledger", 1, time.time()))
            await asyncio.sleep(RECHECK_S + 1)
            await survivor.publish(calm)
            assert await read_statuses(store) == [calm]

    simulate(scenario, seeds=1)


@simulate(seeds=1)
async def test_the_time_of_a_record_advances_only_while_its_writer_counts(world: World) -> None:
    """A relay whose database hangs goes on publishing its last count, which must grow old."""
    async with AsyncClient(start_service(world, ["n1"])) as client:
        store, status, began = core_of(client), OutboxStatus("orders"), time.time()
        publisher = StatusPublisher(store)
        for counted_at in began, began, began + 2 * RENEW_S:
            await publisher.publish(status, counted_at)
            assert await read_timed_statuses(store) == [(status, counted_at)]
            await asyncio.sleep(RENEW_S)


@pytest.mark.parametrize(
    "value",
    [
        b"\xff",
        b'{"type": "later", "name": "a"}',
        b'{"type": "outbox", "name": "\xff"}',
        b'{"type": "outbox", "name": "a", "dead": 1' + b"0" * 400 + b"}",
        b'{"type": "outbox", "name": "a", "more": ' + b"[" * 100_000,
    ],
    ids=["not-json", "other-kind", "not-utf8", "huge", "deep"],
)
def test_a_value_that_is_no_record_is_ignored(value: bytes) -> None:
    status = OutboxStatus("orders")
    assert decode_statuses(
        [(status_key(status), value), (status_key(status), msgspec.json.encode(status))]
    ) == [status]


def test_the_metrics_add_the_records_up_and_reveal_no_names(tmp_path: Path) -> None:
    now = time.time()
    statuses = [
        OutboxStatus("hidden", 5, now - 1000, 1),
        OutboxStatus("other", 2, now - 3000, 3),
        InDoubtStatus("hidden", 6, now - 2000, ("hidden",)),
        InDoubtStatus("other"),
    ]

    async def scrape() -> dict[str, float]:
        async with (
            monitored_replica(tmp_path) as replica,
            AsyncClient(replica.connection_string, timeout=60) as client,
        ):
            for status in statuses:
                await StatusPublisher(core_of(client)).publish(status)
            return await replica.metrics()

    metrics = asyncio.run(scrape())
    elapsed_s = time.time() - now + 1
    assert metrics["quorate_outbox_backlog_messages"] == 7
    assert metrics["quorate_outbox_dead_messages"] == 4
    assert metrics["quorate_transactions_in_doubt_branches"] == 6
    assert 0 < metrics["quorate_outbox_backlog_oldest_seconds"] - 3000 < elapsed_s
    assert 0 < metrics["quorate_transactions_in_doubt_oldest_seconds"] - 2000 < elapsed_s
    assert not [series for series in metrics if "hidden" in series]


def test_the_metrics_show_the_age_of_a_report_until_its_job_is_forgotten(tmp_path: Path) -> None:
    """A relay last reported 1,000 s ago, and a coordinator 2,000 s ago. Quorate 0.4.0 relays the
    outbox "earlier", and writes no time."""
    now = time.time()

    async def body() -> None:
        async with (
            monitored_replica(tmp_path) as replica,
            AsyncClient(replica.connection_string, timeout=60, namespace="shop") as client,
        ):
            worker = AsyncClient(replica.connection_string, timeout=60, namespace="shop")
            for name in "orders", "earlier":
                worker.singleton(name)(wait_forever)
            async with worker.lifespan():
                while len(await client.jobs.list()) < 2:
                    await asyncio.sleep(0.05)
            publisher = StatusPublisher(core_of(client))
            await publisher.publish(OutboxStatus("orders"), now - 1000)
            await publisher.publish(InDoubtStatus("bank"), now - 2000)
            earlier = OutboxStatus("earlier")
            await client.put(status_key(earlier), msgspec.json.encode(earlier))

            metrics = await replica.metrics()
            elapsed_s = time.time() - now + 1
            assert 0 < metrics["quorate_outbox_report_age_seconds"] - 1000 < elapsed_s
            assert 0 < metrics["quorate_transactions_report_age_seconds"] - 2000 < elapsed_s
            await client.jobs.forget("orders")
            assert (await replica.metrics())["quorate_outbox_report_age_seconds"] == 0

    async def wait_forever(run: Any) -> None:
        await run.sleep(3600)

    asyncio.run(body())
