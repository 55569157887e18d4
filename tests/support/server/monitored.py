"""A replica with its HTTP port in the test's own process, and a client for HTTP."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from http.client import HTTPConnection
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

from quorate.admin.setup.local_cluster_configs import prepare
from quorate.server.monitoring import serving
from quorate.server.replica import Server
from quorate.store.config.files import CONNECTION_FILE, load_config
from support.system.bootstrap import bootstrap
from support.waiting import HANG_S


class Response(NamedTuple):
    status: int
    text: str


def fetch(url: str) -> Response:
    """Get a page. The status is 0 if nothing listens."""
    parts = urlsplit(url)
    with contextlib.closing(HTTPConnection(parts.netloc, timeout=HANG_S)) as connection:
        try:
            connection.request("GET", f"{parts.path}?{parts.query}")
        except ConnectionRefusedError:
            return Response(0, "")
        response = connection.getresponse()
        return Response(response.status, response.read().decode())


class MonitoredReplica(NamedTuple):
    server: Server
    connection_string: str

    async def get(self, path: str) -> Response:
        return await asyncio.to_thread(fetch, f"http://{self.server.config.listen.http}{path}")

    async def metrics(self) -> dict[str, float]:
        """The value of each series."""
        lines = (await self.get("/metrics")).text.splitlines()
        samples = [line.rsplit(" ", 1) for line in lines if not line.startswith("#")]
        return {series: float(value) for series, value in samples}


@contextlib.asynccontextmanager
async def monitored_replica(directory: Path, nodes: int = 1) -> AsyncIterator[MonitoredReplica]:
    """Run the first replica of a new cluster that has TLS and authentication."""
    file, *_ = prepare(directory, nodes, 0, None, signed=False, secure=True, http=True)
    server = Server(load_config(file), lambda _: None)
    address = server.config.http_listener()
    assert address is not None
    await server.start()
    if nodes == 1:
        await bootstrap([server])
    try:
        async with serving(server, address):
            yield MonitoredReplica(server, (directory / CONNECTION_FILE).read_text().strip())
    finally:
        await server.stop()
