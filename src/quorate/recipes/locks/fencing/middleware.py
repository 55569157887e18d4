"""The fence for HTTP servers, as ASGI middleware."""

import asyncio
import contextlib
import os
import re
import tempfile
from collections.abc import Awaitable, Callable, MutableMapping
from http import HTTPStatus
from pathlib import Path
from typing import IO, Any
from urllib.parse import unquote

import msgspec

from quorate._platform.files import create_directories
from quorate.recipes.locks.fencing.files import POLL_S, TokenFile
from quorate.recipes.locks.fencing.tokens import (
    HEADER,
    LAYOUT_HEADER,
    LINEAGE_HEADER,
    SHARED_HEADER,
    storage_name,
)
from quorate.store.api.errors import Fenced, ForeignToken

CHUNK_BYTES = 1 << 18
"""The maximum size of a request body that is buffered in memory. A larger one goes to a file."""

Message = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]
App = Callable[[MutableMapping[str, Any], Receive, Send], Awaitable[None]]


class _LockFromHeader(msgspec.Struct):
    name: str
    token: int
    lineage: int | None


class FenceMiddleware:
    """ASGI middleware that rejects requests from former holders of a lock.

    The middleware reads the headers that `fence_headers` creates. It responds with status 412 if it
    has seen a newer fencing token for that lock, and with 409 if the lock's fence belongs to
    another store. Requests for the same lock are handled one at a time, except those of its
    readers. Requests without the headers are not affected. In FastAPI and Starlette, write
    `app.add_middleware(FenceMiddleware, directory="fences")`.

    Args:
        app: The ASGI application to protect.
        directory: Where the tokens are stored. It is created if necessary, and all processes of the
            application must share it.

    Example:
        >>> import quorate
        >>> async def app(scope, receive, send): ...
        >>> app = quorate.FenceMiddleware(app, directory="fences")
    """

    def __init__(self, app: App, directory: str | os.PathLike[str]) -> None:
        self._app = app
        self._directory = Path(directory)
        create_directories(self._directory)

    async def __call__(self, scope: MutableMapping[str, Any], receive: Receive, send: Send) -> None:
        """Handle one request."""
        headers = dict(scope.get("headers", ()))
        header = headers.get(HEADER.lower().encode())
        if scope["type"] != "http" or header is None:
            return await self._app(scope, receive, send)
        lineage = headers.get(LINEAGE_HEADER.lower().encode())
        if lineage is not None and not re.fullmatch(rb"\d{1,18}", lineage):
            reason = f"{LINEAGE_HEADER} must be a number, got {lineage!r}"
            return await _reject(send, HTTPStatus.BAD_REQUEST, reason)
        locks = []
        for name in HEADER, LAYOUT_HEADER:
            if (value := headers.get(name.lower().encode())) is None:
                continue
            match = re.fullmatch(r"([^:]*):(\d{1,18})", value.decode("latin-1"), re.ASCII)
            if match is None:
                reason = f"{name} must have the form NAME:TOKEN, got {value!r}"
                return await _reject(send, HTTPStatus.BAD_REQUEST, reason)
            locks.append(
                _LockFromHeader(unquote(match[1]), int(match[2]), lineage and int(lineage))
            )
        lock, *layouts = locks
        is_reader = headers.get(SHARED_HEADER.lower().encode()) == b"true"
        if layouts and layouts[0].name == lock.name:  # the request would wait for itself
            reason = f"{HEADER} and {LAYOUT_HEADER} must have different names, got {lock.name!r}"
            return await _reject(send, HTTPStatus.BAD_REQUEST, reason)
        with (
            tempfile.SpooledTemporaryFile(CHUNK_BYTES, dir=str(self._directory)) as body,
            TokenFile(self._directory / storage_name(lock.name)) as file,
            contextlib.ExitStack() as layout_files,
        ):
            # Read the whole body before taking the file lock. A holder that is paused halfway
            # through its upload would otherwise keep the lock, and block its successor's requests.
            receive = await _buffer_request(receive, body)
            await _lock(file, shared=is_reader)
            try:
                for layout in layouts:
                    shared = TokenFile(self._directory / storage_name(layout.name))
                    await _share(layout_files.enter_context(shared), layout)
                if is_reader:
                    with file.readers_mutex() as mutex:
                        await _lock(mutex, shared=False)
                        file.announce_reader(lock)
                else:
                    file.announce(lock)
            except ForeignToken as error:
                return await _reject(send, HTTPStatus.CONFLICT, str(error))
            except Fenced as error:
                return await _reject(send, HTTPStatus.PRECONDITION_FAILED, str(error))
            await self._app(scope, receive, send)


async def _lock(file: TokenFile, *, shared: bool) -> None:
    while not file.try_lock(shared=shared):
        await asyncio.sleep(POLL_S)


async def _share(file: TokenFile, layout: _LockFromHeader) -> None:
    """Lock the file of a layout, together with the requests of its other shards. Raises Fenced."""
    while True:
        if file.try_lock(shared=True):
            if file.token_at(0) >= layout.token:
                return file.announce(layout, is_layout=True)
            file.unlock()
            # The first request of a new layout waits until those of the former one have ended.
            if file.try_lock():
                file.announce(layout, is_layout=True)
                file.unlock()
                continue
        await asyncio.sleep(POLL_S)


async def _buffer_request(receive: Receive, body: IO[bytes]) -> Receive:
    """Read a whole request into `body`. Return a `receive` function that replays it."""
    last: Message = {"more_body": True}
    while last.get("more_body"):
        last = await receive()
        body.write(last.get("body", b""))
    body.seek(0)
    is_replayed = False

    async def replay() -> Message:
        nonlocal is_replayed
        if is_replayed:
            return await receive()
        chunk = body.read(CHUNK_BYTES)
        if len(chunk) == CHUNK_BYTES:
            return {"type": "http.request", "body": chunk, "more_body": True}
        is_replayed = True
        return {**last, "body": chunk}

    return replay


async def _reject(send: Send, status: HTTPStatus, reason: str) -> None:
    headers = [(b"content-type", b"text/plain; charset=utf-8")]
    await send({"type": "http.response.start", "status": status.value, "headers": headers})
    await send({"type": "http.response.body", "body": reason.encode()})
