"""A closed connection is released at once on every port, without the garbage collector."""

import asyncio
import contextlib
import gc
import ssl
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from aiohttp.web import RequestHandler

from campaigns.hostile.short_connections import ports_of
from quorate._util import tls
from quorate._util.scheduling import Meter
from quorate.admin.dashboard.server import DashboardServer
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.runtime.connections import PeerConnection
from quorate.runtime.event_loop import run
from quorate.server import monitoring
from quorate.server.etcd import http2
from quorate.server.etcd.connection import EtcdClientConnection
from quorate.server.etcd.json_gateway import JsonSession
from quorate.server.native import NativeConnection
from quorate.server.replica import Server
from quorate.store.config.files import load_config
from quorate.workbench.garbage_collection import gc_disabled
from support.waiting import eventually

HTTP_2 = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0\0\x10"
HTTP_1 = b"POST /v3/kv/range HTTP/1.1\r\nHost: a\r\nContent-Length: 99\r\n\r\n{"


@contextlib.contextmanager
def tracking(*kinds: type) -> Iterator[dict[type, int]]:
    """Yield the id of the latest instance of each class, while the garbage collector is off."""
    created: dict[type, int] = {}

    def track(kind: Any) -> None:
        original = kind.__init__

        def initialize(self: Any, *args: Any, **options: Any) -> None:
            original(self, *args, **options)
            created[kind] = id(self)

        patch.setattr(kind, "__init__", initialize)

    with pytest.MonkeyPatch.context() as patch, gc_disabled():
        for kind in kinds:
            track(kind)
        yield created


def living(created: dict[type, int]) -> list[type]:
    """Return the classes whose tracked instance still exists. Some have no weak references."""
    return [type(it) for it in gc.get_objects(0) if created.get(type(it)) == id(it)]


async def check_released(port: int, data: bytes, *kinds: type, is_secured: bool = False) -> None:
    """Send data and disconnect. All objects of these classes must then be released."""
    context = tls.new_context(server_side=False)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with tracking(*kinds) as created:
        _, writer = await asyncio.open_connection(
            "127.0.0.1", port, ssl=context if is_secured else None
        )
        writer.write(data)
        await eventually(lambda: len(created) == len(kinds))
        writer.transport.abort()
        await eventually(lambda: not living(created))


def test_a_replica_releases_closed_connections(tmp_path: Path) -> None:
    prepare(tmp_path, 1, 0, None, signed=False, secure=True, etcd=True, http=True)
    config = load_config(tmp_path / "n1.toml")
    ports = ports_of(config)

    async def main() -> None:
        server = Server(config, lambda _: None)
        await server.start()
        try:
            for name, kind in (
                ("client", NativeConnection),
                ("peer", PeerConnection),
                ("etcd", EtcdClientConnection),
            ):
                await check_released(ports[name], b"\x16", kind, tls.TlsLayer)
            await check_released(ports["client"], b"\0", NativeConnection, is_secured=True)
            await check_released(ports["etcd"], HTTP_2, http2._StateMachine, is_secured=True)
            await check_released(ports["etcd"], HTTP_1, JsonSession, is_secured=True)
            async with monitoring.serving(server, ("127.0.0.1", ports["http"])):
                await check_released(ports["http"], b"GET /", Meter, RequestHandler)
        finally:
            await server.stop()

    run(main())


def test_the_dashboard_releases_closed_connections(tmp_path: Path) -> None:
    with DashboardServer(str(tmp_path)) as dashboard:
        port = urlsplit(dashboard.url).port or 0
        run(check_released(port, b"GET /", Meter, RequestHandler))
