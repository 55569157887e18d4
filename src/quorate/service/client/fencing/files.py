"""Fences for files and for servers: fence.py explains why they are needed."""

from __future__ import annotations

import asyncio
import contextlib
import fcntl
import os
import re
import tempfile
import threading
import time
from collections.abc import Awaitable, Callable, Iterator, Mapping, MutableMapping
from pathlib import Path
from typing import IO, Any
from urllib.parse import unquote

import msgspec

from quorate.errors import UsageError
from quorate.service.api.errors import Fenced
from quorate.service.client.fencing.database import HEADER, Holds, check_held, older, row_name

DIGITS = 20
AGAIN_S = 0.005
BLOCKED_MAX_S = 5.0
"""How long an event loop may be blocked by a file that is in use: any longer, and it would lose its
locks."""
PART_BYTES = 1 << 18
"""The most of an incomplete request that is kept in memory; the rest goes to a file."""

Message = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]
App = Callable[[MutableMapping[str, Any], Receive, Send], Awaitable[None]]


@contextlib.contextmanager
def fence_file(path: str | os.PathLike[str], lock: Holds) -> Iterator[None]:
    """Read and write a file as the holder of a lock: `with fence_file("report.csv", lock): …`.

    Raises Fenced if a later holder has used the file. Others wait until the body ends, so the body
    must not wait for other tasks, which may be among them. The token is stored in a file next to
    it, `report.csv.fence`, which every writer must be able to lock and write.
    """
    check_held(lock)
    with _opened(f"{os.fspath(path)}.fence") as file:
        place = _wait_for(file, path)
        _users[place] = _present_thread()
        try:
            _announce(file, lock)
            yield
        finally:
            del _users[place]


_users: dict[tuple[int, int], tuple[int, int]] = {}
"""The thread that is in the body of `fence_file`, for each file."""


def _present_thread() -> tuple[int, int]:
    return os.getpid(), threading.get_ident()


def _wait_for(file: int, path: str | os.PathLike[str]) -> tuple[int, int]:
    """Lock a file. Returns its device and inode. Raises UsageError if it may wait forever."""
    status, began = os.fstat(file), time.monotonic()
    place = status.st_dev, status.st_ino
    while not _locked(file):
        if _users.get(place) == _present_thread():
            raise UsageError(f"{path} is in use in this thread: `await` nothing in that body")
        if asyncio._get_running_loop() is None:
            fcntl.flock(file, fcntl.LOCK_EX)
            break
        if time.monotonic() > began + BLOCKED_MAX_S:  # its user may need this event loop
            raise UsageError(f"{path} stays in use: wait in a thread, with asyncio.to_thread")
        time.sleep(AGAIN_S)
    return place


@contextlib.contextmanager
def _opened(path: str) -> Iterator[int]:
    file, pid = os.open(path, os.O_RDWR | os.O_CREAT, 0o666), os.getpid()
    try:
        yield file
    finally:
        if pid == os.getpid():  # a forked child may have the file open, too: unlock it explicitly
            fcntl.flock(file, fcntl.LOCK_UN)
        os.close(file)


def _announce(file: int, lock: Holds) -> None:
    latest = int(os.pread(file, DIGITS, 0) or 0)
    if latest > lock.token:
        raise older(lock, latest)
    if latest < lock.token:
        os.pwrite(file, f"{lock.token:0{DIGITS}}".encode(), 0)
        os.fsync(file)


class _Announced(msgspec.Struct):
    """The lock that a request names."""

    name: str
    token: int


class FenceMiddleware:
    """Makes an ASGI application refuse requests from former holders of a lock:
    `app.add_middleware(FenceMiddleware, directory="fences")` in FastAPI and Starlette.

    It reads the header that `fence_headers` makes, and answers 412 if a later holder has sent a
    request. Dispatcher with the same lock are handled one after the other; those without the header
    are not affected. Tokens are stored in `directory`, which all processes of the application must
    share.
    """

    def __init__(self, app: App, directory: str | os.PathLike[str]) -> None:
        self._app, self._directory = app, Path(directory)
        self._directory.mkdir(parents=True, exist_ok=True)

    async def __call__(self, scope: MutableMapping[str, Any], receive: Receive, send: Send) -> None:
        """Handle one request."""
        headers: Mapping[bytes, bytes] = dict(scope.get("headers", ()))
        announced = headers.get(HEADER.lower().encode())
        if scope["type"] != "http" or announced is None:
            return await self._app(scope, receive, send)
        found = re.fullmatch(r"([^:]*):(\d{1,18})", announced.decode("latin-1"), re.ASCII)
        if found is None:
            return await _refuse(send, 400, f"{HEADER} is NAME:TOKEN, not {announced!r}")
        lock = _Announced(unquote(found[1]), int(found[2]))
        with (
            tempfile.SpooledTemporaryFile(PART_BYTES, dir=str(self._directory)) as body,
            _opened(str(self._directory / row_name(lock.name))) as file,
        ):
            receive = await _arrived(receive, body)
            while not _locked(file):
                await asyncio.sleep(AGAIN_S)
            try:
                _announce(file, lock)
            except Fenced as error:
                return await _refuse(send, 412, str(error))
            await self._app(scope, receive, send)


async def _arrived(receive: Receive, body: IO[bytes]) -> Receive:
    """A `receive` function for a request that has arrived completely: its sender may hang, and a
    later holder of the lock must not wait for that."""
    last: Message = {"more_body": True}
    while last.get("more_body"):
        last = await receive()
        body.write(last.get("body", b""))
    body.seek(0)
    rest = [last]

    async def received() -> Message:
        if not rest:
            return await receive()
        part = body.read(PART_BYTES)
        if len(part) == PART_BYTES:
            return {"type": "http.request", "body": part, "more_body": True}
        return {**rest.pop(), "body": part}

    return received


def _locked(file: int) -> bool:
    """Lock a file unless it is locked. Returns whether this succeeded."""
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


async def _refuse(send: Send, status: int, why: str) -> None:
    headers = [(b"content-type", b"text/plain; charset=utf-8")]
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body", "body": why.encode()})
