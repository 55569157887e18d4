"""Before the login no request is decoded, and after it the work for one request is bounded."""

import asyncio
import time
import tracemalloc
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest

from campaigns.hostile.payloads import PROTOBUF, REQUESTS, Attack, Http2, array, framed, pack
from quorate import AsyncClient, InvalidArgument, Key, Unauthenticated
from quorate._util.scheduling import SLICE_S, Meter
from quorate.kernel import Authenticated
from quorate.protocols.byzantine.pbft.messages import Read, Request
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.server import native
from quorate.server.connection_limits import LOGIN_BYTES_MAX, Connections
from quorate.server.etcd import http2, json_messages, kv_commands
from quorate.server.etcd.protobuf_scan import FIELDS_MAX, check_field_count
from quorate.store.api import framing, limits, messages
from quorate.store.api.auth_tokens import new_token
from quorate.store.api.errors import Code
from quorate.store.api.pbft.credentials import REQUESTS_MAX
from quorate.store.api.pbft.state_chunk_messages import Pieces
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import GrpcError, StatusCode
from quorate.store.etcd.schema import Method
from quorate.store.replication.pbft import admission
from quorate.store.transports.native.session import COMMANDS_PER_FRAME_MAX
from quorate.store.transports.pbft import quorum_connection
from quorate.store.transports.pbft.client_auth import ClientAuth
from quorate.store.transports.pbft.inspector import Inspector
from support.server.busy_clock import BusyClock
from support.server.etcd_wire import (
    ADDRESS,
    Front,
    GrpcClient,
    on_simulated_host,
    post,
    read_response,
)
from support.server.secured import SecuredReplica
from support.system.profiling import CallCounter
from support.system.simulated_pbft import NAMES, SimulatedCluster
from system.test_pbft_users import in_cluster

MILLION = REQUESTS["empty transactions"](Attack("", 1_000_000))
MILLION_NESTED = REQUESTS["empty transactions"](Attack("", 1_000_000, 1))
ROOT_TOKEN = "the token of root"


# The client port.


class RawClient:
    """A connection to a replica that has users, without a socket."""

    def __init__(self, replica: SecuredReplica, token: str) -> None:
        self.received: list[Any] = []
        self.closed = False
        self._frames = framing.FrameReader()
        transport = mock.Mock(get_extra_info=lambda *_: None, get_write_buffer_size=int)
        transport.configure_mock(write=self._write, is_closing=bool, close=self._close)
        self.connection = native.NativeConnection(
            replica.handler, Connections(9, 1 << 30, mock.Mock())
        )
        self._socket = self.connection.meter.wrap(self.connection)
        self._socket.connection_made(transport)
        self.send(framing.encode(messages.Hello(token=token)))
        self.received.clear()

    def send(self, data: bytes) -> None:
        self._socket.data_received(data)

    def _write(self, data: bytes) -> None:
        for body in self._frames.feed(data):
            self.received.append(msgspec.msgpack.decode(body, type=messages.FromServer))

    def _close(self) -> None:
        self.closed = True


def with_replica(directory: Path, test: Callable[[SecuredReplica, BusyClock], Any]) -> None:
    async def main() -> None:
        replica = await SecuredReplica(directory).start()
        with BusyClock() as clock:
            clock.monotonic = clock.thread_time  # only work advances it
            await test(replica, clock)
        await replica.handler.stop()

    asyncio.run(main())


@pytest.mark.parametrize(
    "request_",
    [
        messages.Write(1 << 62, 1 << 61, 1 << 60, 1 << 59, [messages.Put(b"k", bytes(500))] * 999),
        messages.Query(1 << 40, [messages.Get(b"k")] * 999),
        messages.Watch(7, b"a", b"z", 0),
        messages.QueueWatch(7, b"a", b"z", 0),
        messages.Unwatch(7),
        messages.Pace(7, True),
        messages.Status(),
        messages.ReadSnapshot(),
        messages.Reconfigure(messages.MemberAction.REMOVE, "n2"),
    ],
    ids=lambda request: type(request).__name__,
)
def test_before_the_login_a_request_is_denied_without_being_decoded_or_kept(
    request_: messages.Request, tmp_path: Path
) -> None:
    async def test(replica: SecuredReplica, _: BusyClock) -> None:
        client = RawClient(replica, "wrong")
        data = framing.encode(request_) * 2
        with mock.patch.object(native, "_decoder") as decoder:
            for at in range(0, len(data), 1_000):
                client.send(data[at : at + 1_000])
                assert client.connection.buffered_bytes < 100
        decoder.decode.assert_not_called()
        await replica.answer(client)  # type: ignore[arg-type]
        while len(client.received) < 2 and not client.closed:  # the second may be denied later
            await replica.write(replica.root, messages.NoOp())
        await replica.write(replica.root, messages.NoOp())
        expected = messages.ErrorResponse.of(request_, Unauthenticated(""))
        denials = [msgspec.structs.replace(it, message="") for it in client.received]
        assert denials == [expected] * 2

    with_replica(tmp_path, test)


def test_a_large_greeting_is_rejected_by_its_length(tmp_path: Path) -> None:
    async def test(replica: SecuredReplica, _: BusyClock) -> None:
        client = RawClient(replica, "wrong")
        client.send(framing.encode(messages.Hello(token="x" * LOGIN_BYTES_MAX))[:100])
        assert client.closed

    with_replica(tmp_path, test)


@pytest.mark.parametrize("token", ["wrong", ROOT_TOKEN])
def test_many_small_frames_are_handled_in_several_turns(token: str, tmp_path: Path) -> None:
    async def test(replica: SecuredReplica, clock: BusyClock) -> None:
        client = RawClient(replica, token)
        with mock.patch.object(
            native, "clock_ms", side_effect=lambda: clock.work(SLICE_S * 0.6) or 0
        ):
            client.send(framing.encode(messages.Ping()) * 10)
            assert len(client.received) == 2
            while len(client.received) < 10:
                await asyncio.sleep(0)

    with_replica(tmp_path, test)


def test_a_frame_with_a_million_elements_is_rejected_without_being_decoded(tmp_path: Path) -> None:
    async def test(replica: SecuredReplica, _: BusyClock) -> None:
        client = RawClient(replica, ROOT_TOKEN)
        tracemalloc.start()
        client.send(framed(MILLION_NESTED))
        peak_bytes = tracemalloc.get_traced_memory()[1]
        tracemalloc.stop()
        assert peak_bytes < 6 * len(MILLION_NESTED)  # decoding it takes 50 times its size
        *acknowledgements, response = client.received
        assert set(acknowledgements) == {messages.Receiving()}
        assert (response.code, response.id, response.count) == (Code.INVALID_ARGUMENT, 2, 1)
        client.send(framing.encode(messages.Ping()))
        assert client.received[-1] is response  # the Ping waits for what the frame has cost
        assert not client.closed

    with_replica(tmp_path, test)


def test_the_valid_write_with_the_most_elements_is_accepted_and_charged(tmp_path: Path) -> None:
    async def test(replica: SecuredReplica, _: BusyClock) -> None:
        put = messages.Put(b"k", b"", etcd_client=True)
        write = messages.Write(1, 1, 1, 0, [put] * limits.OPERATIONS_MAX)
        client = RawClient(replica, ROOT_TOKEN)
        with mock.patch.object(replica.handler, "handle") as handle:
            client.send(framing.encode(write) + framing.encode(messages.Status()))
        assert [call.args[1] for call in handle.call_args_list] == [write]

    with_replica(tmp_path, test)


@pytest.mark.parametrize("value", [bytes(64), b"\x90" * 64], ids=["text", "like arrays"])
def test_the_batches_of_our_client_are_not_charged(value: bytes, tmp_path: Path) -> None:
    async def test(replica: SecuredReplica, _: BusyClock) -> None:
        write = messages.Write(1, 1, 1, 0, [messages.Put(b"k", value)] * COMMANDS_PER_FRAME_MAX)
        client = RawClient(replica, ROOT_TOKEN)
        with mock.patch.object(replica.handler, "handle") as handle:
            for _ in range(30):
                client.send(framing.encode(write))
        assert handle.call_count == 30

    with_replica(tmp_path, test)


# The port for etcd's API.


def test_no_call_with_invalid_credentials_is_decoded() -> None:
    async def test(front: Front) -> None:
        with (
            mock.patch.object(http2, "check_field_count") as grpc_decode,
            mock.patch.object(json_messages, "decode") as json_decode,
        ):
            client = await GrpcClient.connect()
            for method in (Method.PUT, Method.WATCH):
                reply = await client.call(method, method.request(), [("token", "wrong")])
                assert reply.status is StatusCode.UNAUTHENTICATED
            reader, writer = await asyncio.open_connection(*ADDRESS)
            writer.write(post("/v3/kv/put", b"{}", "Authorization: wrong\r\n") * 2)
            assert [(await read_response(reader))[0] for _ in range(2)] == [401, 401]
        assert (grpc_decode.call_count, json_decode.call_count, front.api.callers) == (0, 0, [])

    on_simulated_host(test)


def test_a_login_must_be_small() -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        login = schema.AuthenticateRequest(password="p" * LOGIN_BYTES_MAX)
        reply = await client.call(Method.AUTHENTICATE, login)
        assert reply.status is StatusCode.RESOURCE_EXHAUSTED
        reader, writer = await asyncio.open_connection(*ADDRESS)
        writer.write(post("/v3/auth/authenticate", b'{"name":"%s"}' % (b"n" * 20_000)))
        assert (await read_response(reader))[0] == 429

    on_simulated_host(test)


@pytest.mark.parametrize("shape", ["empty comparisons", "filters", "unknown fields"])
def test_a_protobuf_message_with_too_many_fields_is_rejected(shape: str) -> None:
    method, build = PROTOBUF[shape]

    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        request = b"\0" + framed(build(Attack(shape, FIELDS_MAX + 1)))
        assert (await client.call(method, request)).status is StatusCode.INVALID_ARGUMENT

    on_simulated_host(test)


def test_nested_fields_are_counted_and_values_are_not() -> None:
    descriptor = schema.TxnRequest.DESCRIPTOR
    with pytest.raises(GrpcError):
        check_field_count(PROTOBUF["ranges"][1](Attack("", 6_000, 3)), descriptor)
    put = schema.PutRequest(key=b"k", value=b"\x0a\0" * 2_000, lease=1, prev_kv=True)
    puts = [schema.RequestOp(request_put=put)] * 128
    largest = schema.TxnRequest(
        compare=[schema.Compare(key=b"k")] * 128, success=puts, failure=puts
    )
    check_field_count(largest.SerializeToString(), descriptor)


def test_conflicts_in_a_transaction_are_found_in_linear_time() -> None:
    def calls(count: int) -> int:
        request = schema.TxnRequest.FromString(
            PROTOBUF["puts and deletes"][1](Attack("", count, 1))
        )
        with CallCounter() as counter:
            kv_commands.txn_of(request)
        return counter.count

    assert calls(2_048) < 5 * calls(512)


@pytest.mark.parametrize(
    ("method", "fields", "turns"),
    [
        (Method.PUT, {"value": bytes(10)}, 0),
        (Method.PUT, {"value": bytes(50_000)}, 0),
        (Method.TXN, {"success": [{"request_put": {"value": bytes(2_000)}}] * 3}, 0),
        (Method.PUT, {"value": bytes(300_000)}, 1),
        (Method.PUT, {"key": bytes(2_000)}, 1),
        (Method.TXN, {"success": [{"request_put": {"value": b"v"}}] * 300}, 1),
        (Method.WATCH, {"create_request": {"key": bytes(2_000)}}, 1),
    ],
)
def test_only_an_expensive_call_waits_for_a_turn(
    method: Method, fields: dict[str, Any], turns: int
) -> None:
    async def test(front: Front) -> None:
        client = await GrpcClient.connect()
        with mock.patch.object(Meter, "turn") as turn:
            request = method.request(**fields)
            await client.send(client.open(method), request, end=not method.is_stream)
            await asyncio.sleep(1)
        assert turn.await_count == turns

    on_simulated_host(test)


@pytest.mark.parametrize(
    ("value", "turns"),
    [(b'"%s"' % (b"v" * 2_000), 0), (b'"%s"' % (b"v" * 20_000), 1), (b"[%s0]" % (b"0," * 600), 1)],
    ids=["ordinary", "long", "many elements"],
)
def test_only_an_expensive_json_request_waits_for_a_turn(value: bytes, turns: int) -> None:
    async def test(front: Front) -> None:
        reader, writer = await asyncio.open_connection(*ADDRESS)
        with mock.patch.object(Meter, "turn") as turn:
            writer.write(post("/v3/kv/put", b'{"value":%s}' % value))
            await read_response(reader)
        assert turn.await_count == turns

    on_simulated_host(test)


@pytest.mark.parametrize("shape", ["pings", "rapid reset", "continuations", "settings"])
def test_a_flood_of_http_2_frames_gets_the_share_of_unauthenticated_clients(shape: str) -> None:
    async def test(front: Front) -> None:
        _, writer = await asyncio.open_connection(*ADDRESS)
        encoder = Http2("wrong")
        with BusyClock() as clock:
            on_frame = http2.GrpcSession._on_frame

            def slowly(session: http2.GrpcSession, data: bytes) -> None:
                clock.work(0.001)
                on_frame(session, data)

            with mock.patch.object(http2.GrpcSession, "_on_frame", slowly):
                writer.write(encoder.start())
                writer.writelines(encoder.encode(Attack(shape, 5)) for _ in range(400))
                await asyncio.sleep(1)
        assert 0.1 < clock.busy_s < 0.2

    on_simulated_host(test)


# The peer port of a PBFT replica, to which clients connect.


async def outcome_of(cluster: SimulatedCluster, token: str, make: Callable[..., Any]) -> Any:
    """Send a message to the primary. Returns the number of those that reached its protocol, and
    whether the client is still on its first connection."""
    auth = ClientAuth(cluster.members)
    auth._credentials = cluster.connection(token).credentials
    transport = cluster.servers["n1"].node.transport
    async with Inspector(auth) as client:
        await client.wait_for_links({"n1"}, 5)
        await asyncio.sleep(0.1)
        links = transport.counts["links opened"]
        with mock.patch.object(transport, "_receive") as receive:
            client._transport.send("n1", client._name, "n1", make(client._name))
            client._transport.flush()
            await asyncio.sleep(1)
        passed = sum(call.args[0] == client._name for call in receive.call_args_list)
        return passed, transport.counts["links opened"] == links


def operation(op: bytes, receivers: tuple[str, ...] = NAMES) -> Callable[[str], Request]:
    return lambda name: Request(Authenticated(name, Operation(name, 1, op), receivers))


def put_of(size: int) -> bytes:
    return pack([messages.Write(1, 1, 1, 0, [messages.Put(b"k", bytes(size))])])


def test_a_pbft_replica_drops_what_would_be_expensive_to_execute() -> None:
    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        await root.put("key", "")
        known = cluster.root_token
        backups = bytes(array(pack(messages.ReadSnapshot()), REQUESTS_MAX + 1))
        cases = [
            (known, operation(put_of(100_000)), (1, True)),
            (known, operation(b"\x91" + MILLION), (0, True)),
            (known, lambda _: Read(1, b"\x91" + MILLION), (0, True)),
            (known, operation(bytes(array(REQUESTS["gets"](Attack("", 10_001)), 2))), (0, True)),
            (known, operation(backups), (0, True)),
            (known, lambda _: Pieces(1, ()), (0, True)),
            (known, operation(put_of(0), tuple(map(str, range(1_000)))), (0, False)),
            ("", operation(put_of(100)), (1, True)),
            ("", operation(put_of(5_000)), (0, True)),
            ("", operation(put_of(20_000)), (0, False)),
        ]
        outcomes = [await outcome_of(cluster, token, make) for token, make, _ in cases]
        assert outcomes == [expected for _, _, expected in cases]

    in_cluster(work)


def test_an_expensive_operation_delays_the_next_one_of_its_token() -> None:
    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        await root.put("key", "")
        with mock.patch.object(admission, "CONTAINER_S", 0.0001):
            began_s = time.monotonic()
            await root.txn(then=[Key("key").delete()] * 1_000)
        await root.put("key", "")
        assert time.monotonic() - began_s > 0.3

    in_cluster(work)


def test_the_client_of_a_pbft_cluster_stays_within_those_limits() -> None:
    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        await root.put("large", bytes(500_000))
        async with AsyncClient(cluster.connection(new_token())) as unknown:
            with pytest.raises(Unauthenticated):
                await unknown.put("large", bytes(500_000))
        with mock.patch.object(limits, "ELEMENTS_MAX", 1_000), pytest.raises(InvalidArgument):
            await root.txn(then=[Key(str(number)).delete() for number in range(400)])
        # The replicas would drop these reads if they were sent as one operation.
        with (
            mock.patch.object(admission, "BATCH_CONTAINERS_MAX", 1_000),
            mock.patch.object(quorum_connection, "BATCH_CONTAINERS_MAX", 1_000),
        ):
            await asyncio.gather(*(root.get("absent") for _ in range(2_000)))

    in_cluster(work)
