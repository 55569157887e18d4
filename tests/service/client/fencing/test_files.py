"""The fence for files and for HTTP requests."""

from __future__ import annotations

import asyncio
import fcntl
import os
import subprocess
import sys
import threading
from pathlib import Path
from typing import Any

import pytest

from quorate import Fenced, FenceMiddleware, fence_file, fence_headers
from quorate.errors import UsageError
from quorate.service.client.fencing import files
from service.client.fencing.test_database import Held


def test_a_former_holder_writes_no_file(tmp_path: Path) -> None:
    path = tmp_path / "report"
    for token in (5, 7, 7):
        with fence_file(path, Held(token)):
            path.write_text(str(token))
    older = pytest.raises(Fenced, match="token 5 is older than 7")
    with older, fence_file(path, Held(5)):
        path.write_text("5")
    assert path.read_text() == "7"
    with pytest.raises(Fenced, match="not held"), fence_file(path, Held(0)):
        pass


def test_a_lock_can_be_announced_to_a_server_from_windows() -> None:
    program = (
        "import sys; sys.modules['fcntl'] = None; import quorate, types;"
        "print(quorate.fence_headers(types.SimpleNamespace(name='ledger', token=7)))"
    )
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert (ran.stdout, ran.stderr) == ("{'Fencing-Token': 'ledger:7'}\n", "")


def test_a_task_that_would_wait_for_its_own_event_loop_is_refused(tmp_path: Path) -> None:
    """Otherwise, the event loop would block forever."""
    path = tmp_path / "report"

    async def write() -> None:
        with fence_file(path, Held(5)):
            await asyncio.sleep(0)

    async def both() -> tuple[BaseException | None, BaseException | None]:
        return await asyncio.gather(write(), write(), return_exceptions=True)

    first, second = asyncio.run(both())
    assert first is None
    assert isinstance(second, UsageError)
    asyncio.run(write())


def test_an_event_loop_does_not_wait_long_for_a_thread_that_may_need_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(files, "BLOCKED_MAX_S", 0.02)
    path = tmp_path / "report"

    async def write() -> None:
        loop, inside, refused = asyncio.get_running_loop(), threading.Event(), asyncio.Event()

        def call_back() -> None:
            with fence_file(path, Held(5)):
                inside.set()
                asyncio.run_coroutine_threadsafe(refused.wait(), loop).result()

        writing = asyncio.create_task(asyncio.to_thread(call_back))
        await asyncio.to_thread(inside.wait)
        with pytest.raises(UsageError, match="stays in use"), fence_file(path, Held(5)):
            pass
        refused.set()
        await writing

    asyncio.run(write())


def test_a_fork_does_not_keep_a_file_locked_that_its_parent_has_released(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path, copies, opened = tmp_path / "report", list[int](), os.open

    def opened_twice(*args: Any) -> int:
        file = opened(*args)
        copies.append(os.dup(file))  # what a fork would inherit
        return file

    with monkeypatch.context() as patched:
        patched.setattr(os, "open", opened_twice)
        with fence_file(path, Held(5)):
            pass
    with open(f"{path}.fence") as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    for copy in copies:
        os.close(copy)


async def arrives() -> dict[str, Any]:
    return {"type": "http.request"}


async def ask(app: Any, headers: dict[str, str], receive: Any = None) -> tuple[int, bytes]:
    """The status and body of an application's response to a request."""
    sent: list[Any] = []

    async def send(message: Any) -> None:
        sent.append(message)

    raw = [(name.lower().encode(), value.encode()) for name, value in headers.items()]
    await app({"type": "http", "headers": raw}, receive or arrives, send)
    return sent[0]["status"], sent[1]["body"]


class Ledger:
    """An application that takes a while, and records how many requests it handles at once."""

    now = most = 0

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        self.now += 1
        self.most = max(self.most, self.now)
        await asyncio.sleep(0.01)
        self.now -= 1
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body", "body": b"done"})


def test_a_server_refuses_former_holders(tmp_path: Path) -> None:
    asyncio.run(refused(tmp_path / "fences"))


async def refused(directory: Path) -> None:
    ledger = Ledger()
    apps = [FenceMiddleware(ledger, directory) for _ in range(2)]  # two workers
    name = "a lock: ä"
    for token in (5, 7):
        assert await ask(apps[0], fence_headers(Held(token, name))) == (200, b"done")
    status, why = await ask(apps[1], fence_headers(Held(5, name)))
    assert (status, b"5 is older" in why) == (412, True)
    assert await ask(apps[1], fence_headers(Held(5, "another"))) == (200, b"done")
    assert await ask(apps[1], {}) == (200, b"done")
    for wrong in ("", "7", "ledger:", "ledger:-1", "ledger:x", f"ledger:{1 << 80}"):
        assert (await ask(apps[0], {"Fencing-Token": wrong}))[0] == 400
    assert ledger.most == 1
    same = (ask(app, fence_headers(Held(7, name))) for app in apps * 3)
    assert {status for status, _ in await asyncio.gather(*same)} == {200}
    assert ledger.most == 1  # a newer holder is not served beside an older one


def test_a_holder_that_hangs_while_sending_does_not_block_its_successor(tmp_path: Path) -> None:
    asyncio.run(successor_is_served(tmp_path))


async def successor_is_served(directory: Path) -> None:
    sent, hangs, wakes = [b"a" * 300_000, b"b" * 300_000], asyncio.Event(), asyncio.Event()

    def request(pause: bool) -> Any:
        parts = sent.copy()

        async def receive() -> dict[str, Any]:
            if pause and len(parts) == 1:
                hangs.set()
                await wakes.wait()
            return {"type": "http.request", "body": parts.pop(0), "more_body": bool(parts)}

        return receive

    async def echo(_: Any, receive: Any, send: Any) -> None:
        body, message = b"", {"more_body": True}
        while message.get("more_body"):
            message = await receive()
            body += message["body"]
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body", "body": body})

    app = FenceMiddleware(echo, directory)
    former = asyncio.create_task(ask(app, fence_headers(Held(5)), request(pause=True)))
    await hangs.wait()
    async with asyncio.timeout(5):
        answer = await ask(app, fence_headers(Held(7)), request(pause=False))
    assert answer == (200, b"".join(sent))
    wakes.set()
    assert (await former)[0] == 412
