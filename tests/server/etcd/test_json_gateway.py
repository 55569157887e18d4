"""The JSON gateway: its forms of answers and errors, and requests that it refuses."""

import asyncio
import json
from typing import Any

import pytest

from quorate.server.etcd import json_messages
from quorate.server.etcd.call_dispatch import REQUEST_BYTES_MAX
from quorate.server.etcd.json_messages import Splitter
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import StatusCode
from support.server.etcd_wire import (
    ADDRESS,
    Front,
    on_simulated_host,
    post,
    read_chunk,
    read_response,
)

PUT = post("/v3/kv/put", b'{"key": "YQ==", "unknown": 1}')
PUT_ANSWER = 200, [{"prev_kv": {"key": "YQ=="}}]


def get(path: str) -> bytes:
    return f"GET {path} HTTP/1.1\r\nHost: a\r\n\r\n".encode()


async def exchange(*requests: bytes) -> list[tuple[int, list[Any]]]:
    """Send requests all at once on one connection, and return the responses."""
    reader, writer = await asyncio.open_connection(*ADDRESS)
    writer.write(b"".join(requests))
    responses = [await read_response(reader) for _ in requests]
    writer.close()
    return [(status, [*map(json.loads, chunks)]) for status, chunks in responses]


def test_responses_and_errors_have_the_form_of_etcds() -> None:
    text = "100% gelöscht"
    renewals = [{"result": {"ID": "1"}}, {"result": {"ID": "2"}}]
    failure = {"error": {"code": 14, "message": "no leader"}}
    cases = {
        PUT: PUT_ANSWER,
        post("/v3beta/kv/range", b'{"limit": "1"}'): (
            200,
            [{"kvs": [{"key": "MA=="}], "count": "1"}],
        ),
        post("/v3/kv/lease/revoke", b"", "Authorization: secret\r\n"): (200, [{}]),
        post("/v3/kv/compaction", b"{}"): (400, [{"error": text, "code": 11, "message": text}]),
        post("/v3/lease/keepalive", b'{"ID":1}\n{"ID":"2"}'): (200, renewals),
        post("/v3/lease/keepalive", b'{"ID":1}{"ID":-1}{}'): (200, [renewals[0], failure]),
        post("/v3/lease/keepalive", b'{"ID":-1}'): (503, [failure]),
        get("/version"): (200, [{"etcdserver": "3.6.1", "etcdcluster": "3.6.0"}]),
        get("/health?serializable=true"): (200, [{"health": "true", "reason": ""}]),
    }

    async def test(front: Front) -> None:
        assert await exchange(*cases) == [*cases.values()]
        assert [caller.token for caller in front.api.callers[:3]] == ["", "", "secret"]
        front.api.healthy = False
        ((status, (body,)),) = await exchange(get("/health"))
        assert (status, body["health"]) == (503, "false")

    on_simulated_host(test)


def test_a_watch_outlives_its_request_and_ends_with_its_connection() -> None:
    async def test(front: Front) -> None:
        reader, writer = await asyncio.open_connection(*ADDRESS)
        writer.write(post("/v3/watch", b'{"create_request": {"start_revision": 1000}}'))
        await asyncio.sleep(600)
        assert 0 < front.api.sent < 1000  # it waits for the client
        await reader.readuntil(b"\r\n\r\n")
        results = [json.loads(await read_chunk(reader))["result"] for _ in range(1001)]
        assert [int(result.get("watch_id", 0)) for result in results] == [*range(1000), -1]
        assert front.api.running == 1
        writer.close()
        await asyncio.sleep(1)
        assert front.api.running == 0

    on_simulated_host(test)


@pytest.mark.parametrize("key", [b"+/+/", b"-_-_"])
def test_both_alphabets_of_base64_are_accepted(key: bytes) -> None:
    request: Any = json_messages.decode(b'{"key": "%s"}' % key, schema.RangeRequest)
    assert request.key == b"\xfb\xff\xbf"


REFUSED = {
    "unknown method": (post("/v3/maintenance/hash", b"{}"), 501, StatusCode.UNIMPLEMENTED),
    "unknown path": (get("/v2/keys"), 404, StatusCode.NOT_FOUND),
    "get": (get("/v3/kv/put"), 405, StatusCode.UNIMPLEMENTED),
    "web page": (post("/v3/kv/put", b"{}", "Origin: null\r\n"), 403, StatusCode.PERMISSION_DENIED),
    "big": (
        post("/v3/kv/put", b'{"value":"%s"}' % (b"A" * (REQUEST_BYTES_MAX * 3 // 2 + 8192))),
        429,
        StatusCode.RESOURCE_EXHAUSTED,
    ),
} | {
    name: (post("/v3/kv/txn", body), 400, StatusCode.INVALID_ARGUMENT)
    for name, body in {
        "not json": b"{x}",
        "no object": b"[]",
        "cut off": b'{"success": [',
        "wrong type": b'{"success": [{"request_put": {"lease": []}}]}',
        "unknown enum": b'{"compare": [{"result": "SMALLER"}]}',
        "truth value as enum": b'{"compare": [{"result": true}]}',
        "not base64": b'{"compare": [{"key": "a key"}]}',
        "two requests": b"{}{}",
        "deep": b'{"a":' + b"[" * 200 + b"]" * 200 + b"}",
        "wide": b'{"success": [' + b"{}," * 6000 + b"{}]}",
    }.items()
}


@pytest.mark.parametrize("name", REFUSED)
def test_a_bad_request_fails_alone_and_never_reaches_the_api(name: str) -> None:
    request, http_status, status = REFUSED[name]

    async def test(front: Front) -> None:
        refusal, answer = await exchange(request, PUT)
        assert (refusal[0], refusal[1][0].get("code")) == (http_status, status)
        assert (answer, len(front.api.callers)) == (PUT_ANSWER, 1)

    on_simulated_host(test)


@pytest.mark.parametrize(
    ("request_bytes", "status"),
    [
        pytest.param(b"nonsense\r\n\r\n", 400, id="not http"),
        pytest.param(b"GET / HTTP/1.1\r\nA: " + b"a" * 20_000, 431, id="long head"),
        pytest.param(b"GET / HTTP/1.1\r\n", 408, id="slow head"),
        pytest.param(PUT[:-1], 504, id="slow body"),
    ],
)
def test_broken_or_slow_http_gets_an_error(request_bytes: bytes, status: int) -> None:
    async def test(front: Front) -> None:
        assert [each for each, _ in await exchange(request_bytes)] == [status]
        assert front.api.callers == []

    on_simulated_host(test)


def test_a_client_that_expects_100_continue_gets_it() -> None:
    async def test(_: Front) -> None:
        reader, writer = await asyncio.open_connection(*ADDRESS)
        writer.write(post("/v3/kv/put", b"{}", "Expect: 100-continue\r\n")[:-2])
        assert (await reader.readuntil(b"\r\n\r\n")).startswith(b"HTTP/1.1 100")
        writer.write(b"{}")
        assert (await read_response(reader))[0] == 200

    on_simulated_host(test)


def test_objects_are_found_however_the_body_is_cut() -> None:
    objects = [rb'{"a": "}\"{", "b": [{}, "\\"]}', b"{}"]
    body = b" \n".join(objects) + b"\n"
    for size in range(1, len(body) + 1):
        splitter = Splitter()
        pieces = [body[start : start + size] for start in range(0, len(body), size)]
        assert [each for piece in pieces for each in splitter.feed(piece)] == objects
        assert splitter.buffered == 0


def test_a_large_response_is_converted_in_turns_to_the_same_json() -> None:
    found = schema.RangeResponse(kvs=[schema.KeyValue(value=bytes(1000))] * 100, count=100)
    response = schema.TxnResponse(
        succeeded=True, responses=[schema.ResponseOp(response_range=found)]
    )

    async def main() -> None:
        converting = asyncio.create_task(json_messages.fields_in_slices(response))
        rounds = 0
        while not converting.done():
            rounds += 1
            await asyncio.sleep(0)
        assert rounds > 10
        assert converting.result() == json_messages.fields_of(response)

    asyncio.run(main())


def test_draining_finishes_the_current_response_and_closes_each_connection() -> None:
    async def test(front: Front) -> None:
        links = [await asyncio.open_connection(*ADDRESS) for _ in range(3)]
        (idle, _), (busy, _), (waiting, _) = links
        front.api.delay_s = 1
        requests = get("/version"), PUT, post("/v3/watch", b"{}")
        for (_, writer), request in zip(links, requests, strict=True):
            writer.write(request)
        await read_response(idle)
        await asyncio.sleep(0.5)
        await asyncio.wait_for(front.listener.drain(), 1)
        assert [(await read_response(reader))[0] for reader in (busy, waiting)] == [200, 503]
        assert [await reader.read() for reader, _ in links] == [b""] * 3

    on_simulated_host(test)
