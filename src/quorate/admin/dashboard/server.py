"""Serves the dashboard on the loopback interface, in a thread of its own."""

import asyncio
import secrets
import socket
import threading
from concurrent.futures import Future
from typing import Self

from aiohttp import web

from quorate._util import local_page
from quorate._util.scheduling import Meter, Scheduler
from quorate.admin.dashboard.app import create_app
from quorate.client.async_client import AsyncClient
from quorate.errors import UsageError
from quorate.store.api.limits import KEY_BYTES_MAX
from quorate.store.config.location import Where
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.dispatcher import IS_MONITORING

SHUTDOWN_TIMEOUT_S = 0.1
URL_BYTES_MAX = 11 * KEY_BYTES_MAX
"""A URL can name two keys, and each of their bytes takes five when it is percent-encoded twice."""


class DashboardServer:
    """Serves the dashboard of a cluster or folder during a `with` block.

    The dashboard is an ordinary client with the credentials in `where`, and sends requests only
    while a page is open. Port 0 picks a free port. `timeout` is the request timeout, in seconds.
    `namespace` is that of the client, and limits the jobs, locks and keys that are shown.

    Attributes:
        url: The URL of the page. It contains a secret that grants the client's permissions.
    """

    def __init__(
        self, where: Where, *, namespace: str | None = None, port: int = 0, timeout: float = 5.0
    ) -> None:
        find_target(where).check_dashboard()
        secret = secrets.token_urlsafe(16)
        self._client = AsyncClient(where, namespace=namespace, timeout=timeout)
        self._app = create_app(where, self._client, secret)
        try:
            self._socket = socket.create_server((local_page.HOST, port))
        except OSError as error:
            raise UsageError(f"cannot listen on port {port}: try --port 0 ({error})") from error
        self.url = f"http://{local_page.HOST}:{self._socket.getsockname()[1]}/{secret}/"
        self._stopping = Future[None]()
        self._thread = threading.Thread(target=lambda: asyncio.run(self._serve()), daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopping.set_result(None)
        self._thread.join()

    async def _serve(self) -> None:
        IS_MONITORING.set(True)  # the handlers of all requests inherit this context
        runner = web.AppRunner(
            self._app,
            access_log=None,  # it would contain the secret
            shutdown_timeout=SHUTDOWN_TIMEOUT_S,
            max_line_size=URL_BYTES_MAX,
            auto_decompress=False,  # a compressed body could expand a thousandfold
        )
        await runner.setup()
        scheduler = Scheduler()

        def accept() -> asyncio.Protocol:
            assert runner.server is not None
            return Meter(scheduler).wrap(runner.server())

        listener = await asyncio.get_running_loop().create_server(accept, sock=self._socket)
        try:
            await asyncio.wrap_future(self._stopping)
        finally:
            listener.close()
            await runner.cleanup()
            await self._client.close()
