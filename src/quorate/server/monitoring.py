"""The HTTP port of a replica: /metrics, /livez and /readyz.

The port has neither TLS nor authentication, so that any probe can use it. It is therefore
read-only, and exposes only numbers and the names of the replicas. Requests are served in the
replica's event loop, so a replica that hangs fails its probes.
"""

import asyncio
import contextlib
import logging
import socket
from collections import Counter
from collections.abc import AsyncIterator, Callable
from typing import Any

from aiohttp import web
from aiohttp.typedefs import Handler
from prometheus_client.exposition import choose_encoder

from quorate._util.scheduling import Meter, Scheduler
from quorate._util.tasks import TaskSet
from quorate.runtime.event_loop import BACKLOG, own_addresses
from quorate.server.metrics import registry_of
from quorate.server.replica import Server
from quorate.store.config.addresses import Address

log = logging.getLogger(__name__)

CONNECTIONS_MAX = 32
"""Beyond this, connections are closed, to keep file descriptors free for the data."""
SHUTDOWN_S = 0.1
RETRY_S = 0.1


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


def _accept_waiting(
    listener: socket.socket, first: tuple[socket.socket, Any], http: web.Server
) -> list[socket.socket]:
    """Accept all connections that are waiting behind the first, and return those to serve.

    The kernel's queue is first in, first out, and uvloop takes one connection from it in each
    iteration. On a starved machine, a flood would keep that queue full, every probe would time out
    in it, and the kubelet would kill a healthy replica. So the queue is emptied at once, and the
    connections of the busiest host are closed before any work has been spent on them.
    """
    hosts: dict[Callable[[], None], str] = {  # by the function that closes it, the oldest first
        transport.abort: (transport.get_extra_info("peername") or [""])[0]
        for transport in (connection.transport for connection in http.connections)
        if transport is not None and not transport.is_closing()
    }
    accepted = []
    with contextlib.suppress(OSError):  # the queue is empty
        for count in range(BACKLOG):
            connection, peer = listener.accept() if count else first
            accepted.append(connection)
            hosts[connection.close] = peer[0]
            while len(hosts) > CONNECTIONS_MAX:
                ((busiest, _),) = Counter(hosts.values()).most_common(1)
                close = next(close for close, host in hosts.items() if host == busiest)
                del hosts[close]
                close()
    return [connection for connection in accepted if connection.close in hosts]


async def _keep_accepting(listener: socket.socket, http: web.Server, scheduler: Scheduler) -> None:
    loop = asyncio.get_running_loop()
    listener.setblocking(False)
    while True:
        try:
            first = await loop.sock_accept(listener)
        except OSError:  # no file descriptor is free, or the client has gone
            await asyncio.sleep(RETRY_S)
            continue
        opening = (
            loop.connect_accepted_socket(lambda: Meter(scheduler).wrap(http()), connection)
            for connection in _accept_waiting(listener, first, http)
        )
        await asyncio.gather(*opening, return_exceptions=True)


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
    assert runner.server is not None
    host, port = address
    tasks = TaskSet()
    with contextlib.ExitStack() as stack:
        try:
            for own_address in await own_addresses(host) or [host]:
                family = socket.AF_INET6 if ":" in own_address else socket.AF_INET
                listener = socket.create_server((own_address, port), family=family, backlog=BACKLOG)
                stack.enter_context(listener)
                tasks.spawn(_keep_accepting(listener, runner.server, server.connections.scheduler))
        except OSError as error:
            log.error("cannot serve metrics: %s; change `http` in [listen]", error)
        try:
            yield
        finally:
            await tasks.cancel()
            await runner.cleanup()
