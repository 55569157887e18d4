"""Responds promptly to the page, however long the store takes.

A browser opens only six connections to one server. In an outage, six panels that wait for the store
would take them all, so the page could neither read the replicas' reports nor tell the outage from a
server that hangs. A request with the header `Prefer: respond-async` (RFC 7240) therefore gets the
status 202 if it takes long, and a `Location` at which the page asks for the response.
"""

import asyncio
import secrets
from http import HTTPStatus

from aiohttp import web
from aiohttp.typedefs import Handler

from quorate.store.api.errors import OutcomeUnknown

WAIT_S = 0.5
"""How long a request may occupy its connection."""
KEPT_S = 30.0
"""How long a finished response waits for the page to collect it."""


class DeferredResponses:
    """The requests that are still being handled, or whose responses have not been collected."""

    def __init__(self) -> None:
        self._tasks: dict[str, asyncio.Future[web.StreamResponse]] = {}

    @web.middleware
    async def defer(self, request: web.Request, handler: Handler) -> web.StreamResponse:
        """Handle a request in the background, if it prefers that."""
        if request.headers.get("Prefer") != "respond-async":
            return await handler(request)
        await request.read()  # the connection may serve another request before the handler reads
        ticket, loop = secrets.token_hex(8), asyncio.get_running_loop()
        task = self._tasks[ticket] = asyncio.ensure_future(handler(request))
        task.add_done_callback(lambda _: loop.call_later(KEPT_S, self._tasks.pop, ticket, None))
        return await self._response(ticket)

    async def collect(self, request: web.Request) -> web.StreamResponse:
        """Return the response to an earlier request, or the status 202 once more."""
        return await self._response(request.match_info["ticket"])

    def close(self) -> None:
        """Cancel the requests that are being handled."""
        for task in self._tasks.values():
            task.cancel()

    async def _response(self, ticket: str) -> web.StreamResponse:
        if (task := self._tasks.get(ticket)) is None:
            raise OutcomeUnknown("the page was too late to collect the response")
        await asyncio.wait([task], timeout=WAIT_S)
        if not task.done():
            location = f"responses/{ticket}"
            return web.Response(status=HTTPStatus.ACCEPTED, headers={"Location": location})
        self._tasks.pop(ticket, None)
        return task.result()
