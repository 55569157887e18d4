"""The client behind nginx and `etcd grpc-proxy`, and under the limits that proxies impose."""

import asyncio
import contextlib
import math
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest
from h2.errors import ErrorCodes
from hyperframe.frame import RstStreamFrame

import quorate
from quorate.client.async_client import core_of
from quorate.store.api import limits, messages
from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from quorate.store.transports import watch
from quorate.store.transports.etcd import watch_stream
from quorate.store.transports.etcd.member_connection import (
    GrpcConnection,
    NotSent,
    ResponseStream,
)
from support.servers.etcd import Etcd
from support.servers.etcd_proxies import GrpcProxy, Nginx
from support.store.transports.etcd.tools import connect, editing_responses, run, transport_of
from support.waiting import eventually

pytestmark = pytest.mark.external


@pytest.fixture(scope="module")
def grpc_proxy(shared_etcd: Etcd) -> Iterator[GrpcProxy]:
    with GrpcProxy(shared_etcd) as proxy:
        yield proxy


@pytest.fixture(params=["grpc_proxy", "nginx"])
def proxy_url(request: pytest.FixtureRequest, etcd: Etcd) -> Iterator[str]:
    if request.param == "nginx":
        with Nginx(etcd, http2_max_concurrent_streams=8) as nginx:
            yield nginx.url
    else:
        yield request.getfixturevalue("grpc_proxy").url


async def next_keys(changes: quorate.AsyncChangeStream) -> list[bytes]:
    return [event.key for event in (await anext(changes)).events]


# GOAWAY and refused streams.


@run
async def test_goaway_leaves_no_write_in_doubt_and_repeats_none(etcd: Etcd) -> None:
    with Nginx(etcd, keepalive_requests=10) as nginx:
        async with connect(nginx.url) as client:
            for n in range(20):
                await client.put(f"k/{n}", "")
            await asyncio.gather(*(client.put(f"k/{n}", "") for n in range(20, 50)))
            assert [item.version for item in await client.range(prefix="k/")] == [1] * 50


@run
async def test_an_idle_watch_outlasts_goaway_and_compaction(etcd: Etcd) -> None:
    with Nginx(etcd, keepalive_requests=10) as nginx:
        async with connect(nginx.url) as client:
            changes = client.watch("idle/")
            await anext(changes)
            for _ in range(12):
                await client.compact(await client.put("busy", ""))
            await client.put("idle/a", "")
            assert await next_keys(changes) == [b"idle/a"]


@run
async def test_a_write_on_a_rejected_stream_is_resent(etcd: Etcd) -> None:
    upload = GrpcConnection.upload
    refused: list[int] = []

    def refuse_first(self: GrpcConnection, stream: ResponseStream) -> None:
        if refused or stream.method is not Method.TXN:
            return upload(self, stream)
        refused.append(stream.id)
        frame = RstStreamFrame(stream.id, error_code=ErrorCodes.REFUSED_STREAM)
        return self.data_received(frame.serialize())

    async with connect(etcd.url) as client:
        await client.get("connected")
        with mock.patch.object(GrpcConnection, "upload", refuse_first):
            await client.put("a", "")
        assert refused
        assert [item.version for item in await client.range(prefix="a")] == [1]


@run
async def test_a_value_that_is_too_large_for_nginx_is_rejected(etcd: Etcd) -> None:
    with Nginx(etcd, client_max_body_size="10k") as nginx:
        async with connect(nginx.url) as client:
            with pytest.raises(quorate.InvalidArgument, match="client_max_body_size"):
                await client.put("a", b"x" * 100_000)


# The stream of watches.


@run
async def test_many_watches_each_get_their_own_events(proxy_url: str) -> None:
    async with connect(proxy_url) as client, client.lease(600) as lease:
        watches = [client.watch(f"w/{n}/") for n in range(30)]
        await asyncio.gather(*map(anext, watches))
        await watches.pop().aclose()
        await lease.keep_alive()
        await client.txn(then=[quorate.Key(f"w/{n}/a").put("") for n in range(30)])
        for n, changes in enumerate(watches):
            assert await next_keys(changes) == [b"w/%d/a" % n]


@run
async def test_a_slow_reader_delays_no_other_watch(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        slow, fast = client.watch("w/"), client.watch("w/")
        await asyncio.gather(anext(slow), anext(fast))
        keys = [b"w/%d" % n for n in range(6)]
        with mock.patch.object(watch, "UNREAD_BYTES_MAX", 0):
            for key in keys:
                await client.put(key, "")
                assert await next_keys(fast) == [key]
            assert len(transport_of(client)._watches._stream._by_id) == 1
            assert [await next_keys(slow) for _ in keys] == [[key] for key in keys]


@run
async def test_a_renewal_gets_a_stream_when_other_calls_have_taken_all(etcd: Etcd) -> None:
    with Nginx(etcd, http2_max_concurrent_streams=8) as nginx:
        async with connect(nginx.url) as client:
            lease = client.lease(600)
            await lease.grant()
            connection = transport_of(client)._keys.channel.connection
            with contextlib.suppress(NotSent):
                while True:
                    connection.begin(Method.WATCH, schema.WatchRequest(), "", is_repeatable=True)
            with mock.patch.object(connection, "retire"):  # nginx must not help by a timeout
                await lease.keep_alive()
            assert len(connection._streams) >= 6


@run
async def test_an_idle_stream_has_heartbeats_and_a_silent_one_is_replaced(proxy_url: str) -> None:
    async with connect(proxy_url) as client:
        with (
            mock.patch.object(watch_stream, "TICK_S", 0.01),
            mock.patch.object(watch_stream, "CREATION_TICKS", 10**6),
        ):
            with mock.patch.object(watch_stream, "SILENCE_TICKS", 10**6):
                changes = client.watch("w/")
                await anext(changes)
                stream = transport_of(client)._watches._stream._stream
                before = stream.received_bytes
                await eventually(lambda: stream.received_bytes > before + 100)
            stream.on_data = lambda _: None
            await eventually(lambda: stream.has_failed)
        await client.put("w/a", "")
        assert await next_keys(changes) == [b"w/a"]


# etcd's own proxy.


@pytest.mark.parametrize("is_proxied", [True, False])
@run
async def test_only_behind_the_proxy_a_lease_has_a_margin(
    etcd: Etcd, grpc_proxy: GrpcProxy, is_proxied: bool
) -> None:
    async with connect(grpc_proxy.url if is_proxied else etcd.url) as client:
        lease = client.lease(600)
        await lease.grant()
        await lease.keep_alive()
        assert f"TTL({600 + is_proxied}s)" in etcd.ctl("lease", "timetolive", f"{lease.id:x}")
        await lease.revoke()
        with pytest.raises(quorate.LeaseExpired):
            await lease.keep_alive()


@run
async def test_an_old_response_of_the_proxy_does_not_count_as_a_renewal(
    grpc_proxy: GrpcProxy,
) -> None:
    checks: list[Any] = []

    def age_first(response: schema.LeaseTimeToLiveResponse) -> None:
        checks.append(response)
        if len(checks) == 1:
            response.TTL -= 300

    async with connect(grpc_proxy.url) as client, client.lease(600) as lease:
        with editing_responses(Method.LEASE_TIME_TO_LIVE, age_first):
            await lease.keep_alive()
    assert len(checks) >= 2


@run
async def test_reads_do_not_come_from_the_cache(etcd: Etcd, grpc_proxy: GrpcProxy) -> None:
    async with connect(grpc_proxy.url) as reader, connect(etcd.url) as writer:
        for version in (1, 2):
            await writer.put("a", "")
            assert [item.version for item in await reader.range(prefix="a")] == [version]
            assert (await reader.txn(quorate.Key("a").version == version)).succeeded


@run
async def test_watches_are_created_one_at_a_time(grpc_proxy: GrpcProxy) -> None:
    valid = schema.WatchCreateRequest(key=b"a")
    empty = schema.WatchCreateRequest(key=b"a", range_end=b"a")  # the proxy rejects this itself
    async with connect(grpc_proxy.url) as client:
        await client.get("connected")
        streams = transport_of(client)._watches
        with (
            await streams.subscribe(lambda: valid, math.inf) as first,
            await streams.subscribe(lambda: empty, math.inf) as second,
        ):
            assert list(streams._stream._unconfirmed) == [first]
            assert [(await each.receive()).canceled for each in (first, second)] == [False, True]


@run
async def test_a_rejection_is_not_in_doubt(grpc_proxy: GrpcProxy) -> None:
    async with connect(grpc_proxy.url) as client:
        with pytest.raises(quorate.InvalidArgument):
            await core_of(client).write(messages.Put(b"missing", b"", keep_lease=True))


@run
async def test_a_watch_that_catches_up_is_not_merged_with_another(
    etcd: Etcd, grpc_proxy: GrpcProxy
) -> None:
    async with connect(grpc_proxy.url) as client, connect(etcd.url) as writer:
        since = await writer.put("w/a", "")
        for _ in range(11):  # etcd sends a backlog in batches of 1,000 revisions
            await asyncio.gather(*(writer.put("w/a", "") for _ in range(100)))
        current = client.watch("w/")
        await anext(current)
        behind = client.watch("w/", since=since)
        revisions = [(await anext(behind)).revision for _ in range(1000)]
        last = await writer.put("w/a", "")
        while revisions[-1] < last:
            revisions.append((await anext(behind)).revision)
        assert revisions == list(range(since + 1, last + 1))


@run
async def test_a_watch_through_the_proxy_has_exactly_its_range(
    etcd: Etcd, grpc_proxy: GrpcProxy
) -> None:
    async with connect(grpc_proxy.url) as client:
        highest = b"k" + b"\xff" * (limits.KEY_BYTES_MAX - 1)
        with (
            core_of(client).watching(b"k", b"k\0") as one,
            core_of(client).watching(b"k", b"l") as many,
        ):
            await asyncio.gather(one.next(), many.next())
            for key in (b"l", b"k\0", highest, b"k"):
                await client.put(key, "")
            assert (await one.next()).events[0].key == b"k"
            assert [(await many.next()).events[0].key for _ in range(3)] == [b"k\0", highest, b"k"]


@run
async def test_tokens_rise_when_etcd_is_restored_behind_the_proxy() -> None:
    with Etcd() as etcd, GrpcProxy(etcd) as proxy:
        async with connect(proxy.url) as client:
            async with client.lock("a", ttl=600) as lock:
                before = lock.token
            transport = transport_of(client)
            old_id = transport.store_id
            transport._keys.identity.revision += 1000  # the store has lost these revisions
            async with client.lock("a", ttl=600) as lock:
                assert transport.store_id != old_id
                assert lock.token > before + 1000
                # This key is older than the new id, so others cannot tell which token it has got.
                assert [entry.token for entry in await client.locks()] == [0]
            async with client.lock("a", ttl=600) as lock:
                assert [entry.token for entry in await client.locks()] == [lock.token]
