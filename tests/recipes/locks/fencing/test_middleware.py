"""The fence in front of an HTTP server."""

import asyncio
import subprocess
import sys
from pathlib import Path
from typing import Any
from unittest import mock

from quorate import FenceMiddleware, fence_headers
from quorate.testing import shard_run
from support.client.helpers import Held
from support.waiting import eventually


def test_a_lock_can_be_announced_to_a_server_from_windows() -> None:
    program = (
        "import sys; sys.modules['fcntl'] = None; import quorate, types;"
        "print(quorate.fence_headers(types.SimpleNamespace(name='ledger', token=7)))"
    )
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert (ran.stdout, ran.stderr) == ("{'Fencing-Token': 'ledger:7'}\n", "")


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


def test_a_server_rejects_former_holders(tmp_path: Path) -> None:
    asyncio.run(refused(tmp_path / "fences"))


def test_a_server_rejects_the_locks_of_another_store(tmp_path: Path) -> None:
    app = FenceMiddleware(Ledger(), tmp_path)
    locks = [Held(5, lineage=0), Held(99, lineage=2), Held(6, lineage=0)]
    requests = [*map(fence_headers, locks), {"Fencing-Token": "a:1", "Fencing-Lineage": "x"}]
    assert [asyncio.run(ask(app, headers))[0] for headers in requests] == [200, 409, 200, 400]


def test_shards_are_served_together_but_not_beside_those_of_another_number(tmp_path: Path) -> None:
    async def main() -> None:
        entered, may_end = [], asyncio.Event()

        async def slow(scope: Any, receive: Any, send: Any) -> None:
            entered.append(scope)
            await may_end.wait()
            await Ledger()(scope, receive, send)

        app = FenceMiddleware(slow, tmp_path)
        *old, silent = (fence_headers(shard_run(shard=shard, shards=3)) for shard in range(3))
        new = fence_headers(shard_run(shard=0, shards=2))
        requests = [asyncio.create_task(ask(app, headers)) for headers in old]
        await eventually(lambda: len(entered) == 2)
        requests.append(asyncio.create_task(ask(app, new)))
        await asyncio.sleep(0.05)
        assert len(entered) == 2
        may_end.set()
        assert [status for status, _ in await asyncio.gather(*requests)] == [200, 200, 200]
        malformed = [new | {"Fencing-Layout": value} for value in ("x", new["Fencing-Token"])]
        statuses = [(await ask(app, headers))[0] for headers in (silent, new, *malformed)]
        assert statuses == [412, 200, 400, 400]

    asyncio.run(main())


async def refused(directory: Path) -> None:
    ledger = Ledger()
    apps = [FenceMiddleware(ledger, directory) for _ in range(2)]  # two workers
    name = "a lock: ä"
    for token in (5, 7):
        assert await ask(apps[0], fence_headers(Held(token, name))) == (200, b"done")
    status, why = await ask(apps[1], fence_headers(Held(5, name)))
    assert (status, b"raise-tokens" in why) == (412, True)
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
    sent = [b"a" * 300_000, b"b" * 300_000]
    hangs = asyncio.Event()
    wakes = asyncio.Event()

    def request(pause: bool) -> Any:
        parts = sent.copy()

        async def receive() -> dict[str, Any]:
            if pause and len(parts) == 1:
                hangs.set()
                await wakes.wait()
            return {"type": "http.request", "body": parts.pop(0), "more_body": bool(parts)}

        return receive

    async def echo(_: Any, receive: Any, send: Any) -> None:
        body = b""
        message = {"more_body": True}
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


def test_an_application_still_learns_of_a_disconnect_after_the_request(tmp_path: Path) -> None:
    messages = [{"type": "http.request"}, {"type": "http.disconnect"}]
    received = []

    async def receive() -> dict[str, Any]:
        return messages.pop(0)

    async def app(scope: Any, receive: Any, send: Any) -> None:
        received.extend([(await receive())["type"] for _ in range(2)])
        await Ledger()(scope, receive, send)

    asyncio.run(ask(FenceMiddleware(app, tmp_path), fence_headers(Held(5)), receive))
    assert received == ["http.request", "http.disconnect"]


def test_a_websocket_is_passed_on_untouched(tmp_path: Path) -> None:
    app, receive, send = mock.AsyncMock(), mock.AsyncMock(), mock.AsyncMock()
    scope = {"type": "websocket", "headers": [(b"fencing-token", b"invalid")]}
    asyncio.run(FenceMiddleware(app, tmp_path)(scope, receive, send))
    app.assert_called_once_with(scope, receive, send)


def test_readers_are_served_together_and_reject_a_former_writer(tmp_path: Path) -> None:
    async def statuses(*locks: Held) -> list[int]:
        responses = await asyncio.gather(*(ask(app, fence_headers(lock)) for lock in locks))
        return [status for status, _ in responses]

    app = FenceMiddleware(ledger := Ledger(), tmp_path)
    readers = Held(7, shared=True), Held(6, shared=True)
    assert (asyncio.run(statuses(*readers)), ledger.most) == ([200, 200], 2)
    assert asyncio.run(statuses(Held(5), Held(8))) == [412, 200]
    assert asyncio.run(statuses(*readers)) == [412, 412]
