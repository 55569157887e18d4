"""Values of etcd's maximum size, through each kind of client, on replicas that are processes."""

import asyncio
import base64
import json
import random
from pathlib import Path
from urllib.parse import urlsplit

from quorate import AsyncClient, LocalCluster
from quorate.admin.store_admin import admin_of
from quorate.store.api.limits import VALUE_BYTES_MAX
from quorate.store.config.connection_string import ConnectionString
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import StatusCode
from quorate.store.etcd.schema import Method
from quorate.store.state.backup_file import read_backup
from quorate.store.transports.kinds import find_target
from support.server.etcd_wire import GrpcClient, post, read_response
from support.waiting import HANG_S


def follower_of(cluster: LocalCluster) -> tuple[str, int]:
    urls = dict(zip(cluster.addresses, cluster.etcd_endpoints, strict=True))
    del urls[cluster.leader()]
    _, url = urls.popitem()
    return "127.0.0.1", urlsplit(url).port or 0


def test_the_largest_values_are_written_watched_backed_up_and_restarted(tmp_path: Path) -> None:
    values = [random.Random(seed).randbytes(VALUE_BYTES_MAX) for seed in range(3)]
    assert VALUE_BYTES_MAX >= 1.5 * 2**20

    async def write(cluster: LocalCluster) -> None:
        address = follower_of(cluster)
        etcd = await GrpcClient.connect(address)
        create = schema.WatchCreateRequest(key=b"k", prev_kv=True, start_revision=1)
        await etcd.send(
            watch := etcd.open(Method.WATCH), schema.WatchRequest(create_request=create)
        )
        put = await etcd.call(Method.PUT, schema.PutRequest(key=b"k", value=values[0]))
        assert put.status is StatusCode.OK
        async with (
            AsyncClient(cluster.connection_string, timeout=HANG_S) as client,
            client.watch("k") as changes,
        ):
            await anext(changes)
            assert await client.compare_and_set("k", values[0], values[1])
            assert (await anext(changes)).events[0].item.value == values[1]
        reader, writer = await asyncio.open_connection(*address)
        fields = {"key": "aw==", "value": base64.b64encode(values[2]).decode(), "prev_kv": True}
        writer.write(post("/v3/kv/put", json.dumps(fields).encode()))
        _, (body,) = await read_response(reader)
        assert base64.b64decode(json.loads(body)["prev_kv"]["value"]) == values[1]
        events: list[schema.Event] = []
        while len(events) < len(values):
            assert await etcd.read()
            responses = map(schema.WatchResponse.FromString, etcd.replies[watch].messages)
            events = [event for response in responses for event in response.events]
        assert [event.kv.value for event in events] == values
        assert [event.prev_kv.value for event in events[1:]] == values[:-1]
        writer.close()
        etcd.writer.close()
        target = find_target(ConnectionString.parse(cluster.connection_string))
        await admin_of(target).backup(tmp_path / "backup", HANG_S)

    with LocalCluster(tmp_path / "cluster", port=0, etcd=True) as cluster:
        asyncio.run(asyncio.wait_for(write(cluster), HANG_S))
    assert read_backup(tmp_path / "backup")[1].keyspace.get(b"k")[0] == values[2]
    with LocalCluster(tmp_path / "cluster", port=0) as cluster, cluster.client() as client:
        assert client.get("k").value == values[2]
