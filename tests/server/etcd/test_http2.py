"""gRPC on the port for etcd's API: calls, flow control, and clients that break the rules."""

import asyncio
import contextlib
import time
from collections.abc import Callable
from unittest import mock

import pytest
from h2.connection import H2Connection
from h2.errors import ErrorCodes
from h2.settings import SettingCodes

from quorate.server.etcd import http2
from quorate.server.etcd.call_dispatch import (
    CANCELLATIONS_PER_ITERATION,
    REQUEST_BYTES_MAX,
    REQUEST_S,
)
from quorate.server.etcd.interfaces import CallCredentials
from quorate.server.etcd.listener import DRAIN_S, EtcdListener
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import StatusCode, frame
from quorate.store.etcd.schema import Method
from support.server.etcd_api import Etcd, simulated
from support.server.etcd_wire import ADDRESS, EVENT_BYTES, Front, GrpcClient, on_simulated_host

PUT = schema.PutRequest(key=b"key")
HANGING = schema.LeaseLeasesRequest()


def watch(events: int) -> schema.WatchRequest:
    return schema.WatchRequest(create_request=schema.WatchCreateRequest(start_revision=events))


def raw_frame(kind: int, stream_id: int, payload: bytes = b"") -> bytes:
    return len(payload).to_bytes(3) + bytes([kind, 0]) + stream_id.to_bytes(4) + payload


def test_calls_carry_their_metadata_and_messages_larger_than_any_window() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        value = bytes(range(256)) * 6000
        for _ in range(3):  # more than the window of the connection
            metadata = [("token", "secret"), ("hasleader", "true")]
            reply = await client.call(Method.PUT, schema.PutRequest(value=value), metadata)
            assert reply.status is StatusCode.OK
            assert schema.PutResponse.FromString(*reply.messages).prev_kv.value == value
        assert front.api.callers == [CallCredentials("secret", "", True, mock.ANY, False)] * 3
        assert front.listener.finished == {(Method.PUT, StatusCode.OK): 3}

    on_simulated_host(test)


def test_errors_have_a_status_and_a_text() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        reply = await client.call(Method.COMPACT, schema.CompactionRequest())
        assert (reply.status, reply.text) == (StatusCode.OUT_OF_RANGE, "100% gelöscht")
        reply = await client.call("/etcdserverpb.Maintenance/Hash", PUT)
        assert reply.status is StatusCode.UNIMPLEMENTED
        assert reply.text == "Quorate does not implement /etcdserverpb.Maintenance/Hash"
        for path in "/v3lockpb.Lock/Lock", "/v3electionpb.Election/Campaign":
            reply = await client.call(path, PUT)
            assert reply.status is StatusCode.UNIMPLEMENTED
            assert reply.text.startswith(f"Quorate does not implement {path}; use a client that")
        with mock.patch.object(front.api, "call", side_effect=KeyError("private")):
            reply = await client.call(Method.PUT, PUT)
        assert reply.status is StatusCode.INTERNAL
        assert "private" not in reply.text

    with mock.patch("quorate.server.etcd.call_dispatch.log") as log:
        on_simulated_host(test)
    log.exception.assert_called_once()


def test_health_checks_and_pings_get_a_response() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        client.h2.ping(bytes(8))
        for front.api.healthy, expected in (True, "SERVING"), (False, "NOT_SERVING"):
            reply = await client.call(Method.HEALTH_CHECK, schema.HealthCheckRequest())
            response = schema.HealthCheckResponse.FromString(*reply.messages)
            assert response.status == schema.ServingStatus[expected]
        assert client.pongs == 1

    on_simulated_host(test)


def test_a_call_is_cancelled_by_its_deadline_by_a_reset_and_by_the_end_of_its_connection() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        began = time.monotonic()
        reply = await client.call(Method.LEASE_LEASES, HANGING, [("grpc-timeout", "2500m")])
        assert reply.status is StatusCode.DEADLINE_EXCEEDED
        assert time.monotonic() - began == pytest.approx(2.5, abs=0.2)
        streams = [client.open(Method.LEASE_LEASES) for _ in range(2)]
        for stream_id in streams:
            await client.send(stream_id, HANGING, end=True)
        await client.read_for(2 * REQUEST_S)
        assert front.api.running == 2
        client.h2.reset_stream(streams[0])
        await client.read_for(1)
        assert front.api.running == 1
        client.writer.close()
        await asyncio.sleep(1)
        assert (front.api.running, len(front.connections)) == (0, 0)

    on_simulated_host(test)


def test_stopping_fails_open_calls_and_sends_goaway() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        await client.send(stream_id := client.open(Method.LEASE_LEASES), HANGING, end=True)
        await client.read_for(1)
        front.connections.close()
        await front.listener.stop()
        await client.read_for(1)
        assert client.replies[stream_id].status is StatusCode.UNAVAILABLE
        assert client.goaway == ErrorCodes.NO_ERROR

    on_simulated_host(test)


@pytest.mark.parametrize("code", [ErrorCodes.NO_ERROR, ErrorCodes.INTERNAL_ERROR])
def test_open_calls_outlast_a_goaway_of_the_client_unless_it_has_an_error(code: ErrorCodes) -> None:
    async def test(front: Front) -> None:
        front.api.delay_s = 1
        client = await GrpcClient.connect()
        await client.send(sent := client.open(Method.PUT), PUT, end=True)
        unsent = client.open(Method.PUT)
        stream_id = client.open(Method.WATCH)
        client.flush()
        client.writer.write(raw_frame(7, 0, bytes(4) + code.to_bytes(4)))
        if code != ErrorCodes.NO_ERROR:
            await client.read_for(5)
            assert (client.replies[sent].status, len(front.connections)) == (None, 0)
            return
        await client.send(unsent, schema.PutRequest(value=bytes(500_000)), end=True)
        await client.send(stream_id, watch(20))
        await client.read_for(5)
        assert [client.replies[it].status for it in (sent, unsent)] == [StatusCode.OK] * 2
        assert len(client.replies[stream_id].messages) == 20

    on_simulated_host(test)


def test_draining_finishes_short_calls_ends_long_ones_and_executes_no_later_ones() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        await client.send(waiting := client.open(Method.WATCH), watch(0))
        await client.read_for(1)
        front.api.delay_s = 1
        await client.send(running := client.open(Method.PUT), PUT, end=True)
        draining = asyncio.create_task(front.listener.drain())
        await asyncio.sleep(0.1)
        await client.send(racing := client.open(Method.PUT), PUT, end=True)
        watching = client.open(Method.WATCH)
        await client.read_for(0.3)
        assert (client.goaway, client.last_stream_id) == (ErrorCodes.NO_ERROR, watching)
        assert {client.replies[it].status for it in (waiting, watching)} == {StatusCode.UNAVAILABLE}
        await client.send(late := client.open(Method.PUT), PUT, end=True)
        for stream_id in running, racing:
            assert (await client.result(stream_id)).status is StatusCode.OK
        assert (client.resets[late], len(front.api.callers)) == (ErrorCodes.REFUSED_STREAM, 3)
        assert not draining.done()
        client.writer.close()
        await asyncio.wait_for(draining, 0.2)

    on_simulated_host(test)


@simulated()
async def test_a_replica_that_is_stopped_finishes_a_put(etcd: Etcd) -> None:
    server = etcd.servers[etcd.node]
    server.etcd = EtcdListener(etcd.api, server.handler.knows, server.connections, None)
    address = etcd.node, ADDRESS[1]
    await server.etcd.start(address)
    client = await GrpcClient.connect(address)
    stream_id = client.open(Method.PUT)
    await client.read_for(1)
    stopping = asyncio.create_task(server.stop())
    await client.read_for(DRAIN_S / 4)
    await client.send(stream_id, PUT, end=True)
    assert (await client.result(stream_id)).status is StatusCode.OK
    await stopping


def test_draining_does_not_wait_long_for_a_paused_client() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        await client.call(Method.PUT, PUT)
        began = time.monotonic()
        await front.listener.drain()
        assert time.monotonic() - began == pytest.approx(DRAIN_S, abs=0.1)

    on_simulated_host(test)


def test_long_lived_calls_leave_streams_for_renewals_and_other_calls(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    assert http2.LONG_LIVED_MAX < http2.LONG_LIVED_WITH_RENEWALS_MAX < http2.STREAMS_MAX - 1000
    monkeypatch.setattr(http2, "STREAMS_MAX", 8)
    monkeypatch.setattr(http2, "LONG_LIVED_MAX", 4)
    monkeypatch.setattr(http2, "LONG_LIVED_WITH_RENEWALS_MAX", 6)

    async def test(front: Front) -> None:
        client = await GrpcClient.connect()

        async def start(method: Method, count: int) -> list[StatusCode | None]:
            statuses = []
            for _ in range(count):
                stream_id = client.open(method)
                await client.send(stream_id, method.request(), end=not method.is_stream)
                await client.read_for(0.1)
                statuses.append(client.replies[stream_id].status)
            return statuses

        rejected = [StatusCode.RESOURCE_EXHAUSTED]
        assert await start(Method.WATCH, 10) == [None] * 4 + rejected * 6
        assert await start(Method.LEASE_KEEP_ALIVE, 4) == [None] * 2 + rejected * 2
        for short in Method.DELETE_RANGE, Method.PUT, Method.LEASE_REVOKE:
            assert await start(short, 1) == [StatusCode.OK]
        for stream_id in 1, 3, 5:
            client.h2.reset_stream(stream_id)
        assert await start(Method.WATCH, 2) == [None, *rejected]

    on_simulated_host(test)


def test_a_burst_of_streams_and_of_their_resets_is_no_flood(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(http2.FrameLimiter, "FRAMES_MAX", 20)

    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        streams = [client.open(Method.LEASE_LEASES) for _ in range(100)]
        for stream_id in streams:
            await client.send(stream_id, HANGING, end=True)
        await client.read_for(1)
        assert front.api.running == 100
        for stream_id in streams:
            client.h2.reset_stream(stream_id)
        assert (await client.call(Method.PUT, PUT)).status is StatusCode.OK

    on_simulated_host(test)


def test_the_calls_of_a_lost_connection_end_over_several_iterations() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        for _ in range(100):
            await client.send(client.open(Method.LEASE_LEASES), HANGING, end=True)
        await client.read_for(1)
        (connection,) = front.listener._port.clients
        connection.hang_up()
        await asyncio.sleep(0)
        assert front.api.running == 100 - CANCELLATIONS_PER_ITERATION
        await asyncio.sleep(1)
        assert front.api.running == 0

    on_simulated_host(test)


def test_a_client_that_has_not_logged_in_gets_few_calls(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http2, "UNAUTHENTICATED_CALLS_MAX", 3)

    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        streams = [client.open(Method.HEALTH_CHECK, [("token", "wrong")]) for _ in range(4)]
        await client.read_for(1)
        statuses = [client.replies[stream_id].status for stream_id in streams]
        assert statuses == [None, None, None, StatusCode.RESOURCE_EXHAUSTED]

    on_simulated_host(test)


def test_a_stream_that_is_not_read_waits_without_holding_up_others() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        client.starved.add(stream_id := client.open(Method.WATCH))
        await client.send(stream_id, watch(50))
        await client.read_for(60)
        assert front.api.sent == 65_535 // EVENT_BYTES
        assert (await client.call(Method.PUT, PUT)).status is StatusCode.OK
        client.starved.clear()
        client.h2.increment_flow_control_window(65_535, stream_id)
        await client.read_for(60)
        received = map(schema.WatchResponse.FromString, client.replies[stream_id].messages)
        assert [response.watch_id for response in received] == [*range(50)]

    on_simulated_host(test)


def test_a_client_with_wide_windows_that_never_reads_costs_little_memory() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        client.h2.update_settings({SettingCodes.INITIAL_WINDOW_SIZE: 1 << 30})
        client.h2.increment_flow_control_window(1 << 30)
        await client.send(client.open(Method.WATCH), watch(2000))
        await asyncio.sleep(60)
        assert 0 < front.api.sent < 1000
        await client.read_for(60)
        assert front.api.sent == 2000

    on_simulated_host(test)


def test_a_client_cannot_run_far_ahead_of_the_api() -> None:
    async def test(front: Front) -> None:
        front.api.reads.clear()
        client = await GrpcClient.connect()
        stream_id = client.open(Method.WATCH)
        request = schema.WatchRequest(create_request=schema.WatchCreateRequest(key=bytes(10_000)))
        sending = asyncio.create_task(client.send(stream_id, frame(request) * 60))
        await asyncio.sleep(60)
        assert not sending.done()
        front.api.reads.set()
        await sending
        await asyncio.sleep(1)
        assert front.api.received == 60

    on_simulated_host(test)


def nested(levels: int) -> bytes:
    txn = schema.TxnRequest()
    inner = txn
    for _ in range(levels):
        inner = inner.success.add().request_txn
    inner.SetInParent()
    return frame(txn)


@pytest.mark.parametrize(
    ("data", "status"),
    [
        pytest.param(b"\1\0\0\0\0", StatusCode.UNIMPLEMENTED, id="compressed"),
        pytest.param(
            b"\0" + (REQUEST_BYTES_MAX + 1).to_bytes(4), StatusCode.RESOURCE_EXHAUSTED, id="big"
        ),
        pytest.param(b"\0\0\0\0\2\xff\xff", StatusCode.INTERNAL, id="not protobuf"),
        pytest.param(b"\0\0\0\0\2\x08", StatusCode.INTERNAL, id="cut off"),
        pytest.param(bytes(10), StatusCode.INVALID_ARGUMENT, id="two requests"),
        pytest.param(nested(200), StatusCode.INTERNAL, id="deep"),
    ],
)
def test_a_bad_request_fails_alone_and_never_reaches_the_api(
    data: bytes, status: StatusCode
) -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        assert (await client.call(Method.TXN, data)).status is status
        assert front.api.callers == []
        assert (await client.call(Method.TXN, nested(10))).status is StatusCode.OK

    on_simulated_host(test)


def test_a_bad_message_ends_its_stream_and_a_request_that_never_comes_ends_its_call() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        reply = await client.call(Method.WATCH, b"\0\0\0\0\2\xff\xff")
        assert (reply.status, front.api.received) == (StatusCode.INTERNAL, 0)
        reply = await client.result(client.open(Method.PUT))
        assert reply.status is StatusCode.DEADLINE_EXCEEDED

    on_simulated_host(test)


def rapid_resets(client: GrpcClient) -> bytes:
    for _ in range(200):
        client.h2.reset_stream(client.open(Method.LEASE_LEASES))
    return client.h2.data_to_send()


def too_many_streams(client: GrpcClient) -> bytes:
    for _ in range(21):
        client.open(Method.LEASE_LEASES)
    return client.h2.data_to_send()


CALM = ErrorCodes.ENHANCE_YOUR_CALM
ATTACKS: dict[str, tuple[Callable[[GrpcClient], bytes], ErrorCodes]] = {
    "pings": (lambda _: raw_frame(6, 0, bytes(8)) * 400, CALM),
    "settings": (lambda _: raw_frame(4, 0) * 400, CALM),
    "unknown frames": (lambda _: raw_frame(99, 0) * 400, CALM),
    "rapid resets": (rapid_resets, CALM),
    "endless headers": (lambda _: raw_frame(1, 1) + raw_frame(9, 1, bytes(9000)) * 2, CALM),
    "too many streams": (too_many_streams, ErrorCodes.PROTOCOL_ERROR),
    "huge frame": (lambda _: b"\xff\xff\xff" + bytes(6), ErrorCodes.FRAME_SIZE_ERROR),
    "data without a stream": (lambda _: raw_frame(0, 0, b"x"), ErrorCodes.PROTOCOL_ERROR),
}


@pytest.fixture
def low_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http2.FrameLimiter, "FRAMES_MAX", 100)
    monkeypatch.setattr(http2, "STREAMS_MAX", 20)


@pytest.mark.usefixtures("low_limits")
@pytest.mark.parametrize("attack", ATTACKS)
def test_an_attack_ends_its_connection_and_no_other(attack: str) -> None:
    make, code = ATTACKS[attack]

    async def test(front: Front) -> None:
        bystander = await GrpcClient.connect()
        client = await GrpcClient.connect()
        client.writer.write(make(client))
        answer = b""
        with contextlib.suppress(ConnectionError):
            while data := await client.reader.read(1 << 16):
                answer += data
        goaway = answer[answer.rindex(b"\7" + bytes(5)) + 6 :]
        assert int.from_bytes(goaway[4:8]) == code
        assert "disconnected" in front.warnings()
        assert front.api.callers == []
        assert (await bystander.call(Method.PUT, PUT)).status is StatusCode.OK

    on_simulated_host(test)


@pytest.mark.usefixtures("low_limits")
def test_a_busy_client_is_not_taken_for_a_flood(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http2.FrameLimiter, "FRAMES_PER_S", 0)

    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        for method in (Method.PUT, Method.COMPACT) * 50:
            client.h2.ping(bytes(8))  # as Go's client does, to measure the link
            await client.call(method, method.request())
        reply = await client.call(Method.PUT, schema.PutRequest(value=bytes(2_000_000)))
        assert (reply.status, front.warnings()) == (StatusCode.OK, "")

    on_simulated_host(test)


def test_open_streams_are_not_counted_again_for_each_call(monkeypatch: pytest.MonkeyPatch) -> None:
    visits: list[int] = []
    count = H2Connection._open_streams

    def count_and_note(self: H2Connection, remainder: int) -> int:
        if not self.config.client_side:
            visits.append(len(self.streams))
        return count(self, remainder)

    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        for _ in range(50):
            client.open(Method.WATCH)
        for _ in range(100):
            assert (await client.call(Method.PUT, schema.PutRequest())).status is StatusCode.OK

    monkeypatch.setattr(H2Connection, "_open_streams", count_and_note)
    on_simulated_host(test)
    assert 0 < sum(visits) < 4 * 150
    assert max(visits) <= 2 * 51  # closed streams are still dropped
