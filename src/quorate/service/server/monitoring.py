"""The HTTP port of a replica: /metrics, /livez and /readyz.

The port has neither TLS nor authentication, so that any probe can use it. It is therefore
read-only, and exposes only numbers and the names of the replicas. Requests are served in the
replica's event loop, so a replica that hangs fails its probes.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import AsyncIterator

from aiohttp import web
from aiohttp.typedefs import Handler
from prometheus_client.exposition import choose_encoder

from quorate._util.scheduling import Meter
from quorate.runtime.event_loop import listen
from quorate.service.addresses import Address
from quorate.service.server.metrics import registry_of
from quorate.service.server.replica import Server

log = logging.getLogger(__name__)

CONNECTIONS_MAX = 32
"""Beyond this, the oldest connections are closed, to keep file descriptors free for the data."""
SHUTDOWN_S = 0.1


@web.middleware
async def _in_turn(request: web.Request, handler: Handler) -> web.StreamResponse:
    """Serve a request within the share of unauthenticated clients. Rendering the metrics takes
    milliseconds, and a client can pipeline requests for them at 30 bytes each."""
    if (meter := request.get_extra_info("meter")) is not None:
        await meter.turn()
    return await handler(request)


def application(server: Server) -> web.Application:
    """The pages of a running replica."""
    registry = registry_of(server)

    async def metrics(request: web.Request) -> web.Response:
        encode, content_type = choose_encoder(request.headers.get("Accept", ""))
        return web.Response(body=encode(registry), headers={"Content-Type": content_type})

    async def livez(request: web.Request) -> web.Response:
        return web.Response(text="ok\n")

    async def readyz(request: web.Request) -> web.Response:
        if reason := server.replicator.unready_reason():
            return web.Response(text=f"{reason}\n", status=503)
        return web.Response(text="ok\n")

    app = web.Application(middlewares=[_in_turn])
    app.add_routes(
        [web.get("/metrics", metrics), web.get("/livez", livez), web.get("/readyz", readyz)]
    )
    return app


@contextlib.asynccontextmanager
async def serving(server: Server, address: Address) -> AsyncIterator[None]:
    """Serve the pages during the block. If the port is in use, log an error and continue."""
    # aiohttp logs a traceback for each malformed request, which anybody can send.
    silent = logging.Logger(__name__, logging.CRITICAL)
    runner = web.AppRunner(
        application(server),
        access_log=None,
        logger=silent,
        shutdown_timeout=SHUTDOWN_S,
        handler_cancellation=True,  # a closed connection gets no more turns
        auto_decompress=False,  # a compressed body could expand a thousandfold
    )
    await runner.setup()

    def accept() -> asyncio.BaseProtocol:
        assert runner.server is not None
        for oldest in runner.server.connections[:-CONNECTIONS_MAX]:
            if oldest.transport is not None:
                oldest.transport.abort()
        return Meter(server.connections.scheduler).wrap(runner.server())

    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_callback(runner.cleanup)
        try:
            stack.callback((await listen(accept, *address)).close)
        except OSError as error:
            log.error("cannot serve metrics: %s; change `http` in [listen]", error)
        yield
