"""A website of four processes, one of which runs a singleton. That one is killed or paused
repeatedly while clients write.
"""

import asyncio
import contextlib
import itertools
import json
import os
import sys
import threading
import time
from collections.abc import Iterator
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import NamedTuple

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.routing import Route

from quorate import AsyncClient, Client, SingletonRun
from support.servers.process import Process, ProcessFault
from support.waiting import HANG_S, wait_until

TTL_S = 1.0
PAUSE_S = 3 * TTL_S
WORKERS = 4
CLIENTS = 3
MORE = 15
FAULTS = ProcessFault.KILL, ProcessFault.PAUSE
ORDERS = "orders/"
LOG = "log"

# The application, which uvicorn runs in its own directory.

q = AsyncClient()


class Beat(NamedTuple):
    """A moment at which a process ran the singleton."""

    at: float
    token: int
    pid: int


@q.singleton("mailer", ttl=TTL_S)
async def mailer(lock: SingletonRun) -> None:
    """Record that this process is running the singleton."""
    log = os.open(LOG, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    try:
        while True:
            beat = Beat(time.monotonic(), lock.token, os.getpid())
            if lock.held:  # so it was held at that time, however long this process has paused since
                os.write(log, f"{json.dumps(beat)}\n".encode())
            await asyncio.sleep(0.02)
    finally:
        os.close(log)


async def order(request: Request) -> PlainTextResponse:
    """Accept an order. The response is its revision."""
    return PlainTextResponse(str(await q.put(ORDERS + request.path_params["number"], "1 book")))


app = Starlette(lifespan=q.lifespan, routes=[Route("/{number}", order, methods=["PUT"])])


class Website:
    """The application in its processes, and clients that write constantly."""

    def __init__(self, home: Path, port: int) -> None:
        self._home = home
        self._port = port
        self.acknowledged: dict[str, int] = {}
        """The revision of each order."""

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        """Run until the end of the block."""
        options = f"--workers {WORKERS} --port {self._port} --log-level warning"
        patience = f"--timeout-worker-healthcheck {HANG_S:.0f}"  # uvicorn kills a worker that hangs
        words = [*options.split(), *patience.split(), "--app-dir", str(Path(__file__).parents[1])]
        command = [sys.executable, "-m", "uvicorn", *words, "campaigns.website:app"]
        closing = threading.Event()
        clients = [threading.Thread(target=self._write, args=[n, closing]) for n in range(CLIENTS)]
        with Process(command, self._home / "uvicorn.log", cwd=self._home, start_new_session=True):
            try:
                for client in clients:
                    client.start()
                self.wait_for_more()
                yield
            finally:
                closing.set()
                for client in clients:
                    client.join()

    def _write(self, client: int, closing: threading.Event) -> None:
        """Send one order after another, and record which were acknowledged."""
        for number in itertools.count():
            if closing.wait(0.01):
                return
            to = HTTPConnection("127.0.0.1", self._port, timeout=1)
            path = f"{client}-{number}"
            with contextlib.closing(to), contextlib.suppress(OSError, HTTPException):
                to.request("PUT", f"/{path}")
                answer = to.getresponse()
                if answer.status == 200:
                    self.acknowledged[ORDERS + path] = int(answer.read())

    def judge(self) -> None:
        """Check that no order was lost, and that the singleton never ran twice at once."""
        with Client(self._home / ".quorate", timeout=HANG_S) as client:
            items = client.range(ORDERS, "orders0")
        stored = {item.key.decode(): item.mod_revision for item in items}
        assert self.acknowledged.items() <= stored.items(), "an order was lost or written twice"
        tokens = [beat.token for beat in self.beats()]
        assert tokens == sorted(tokens), "a process ran the singleton after its successor"

    def beats(self) -> list[Beat]:
        """The moments at which the singleton ran, in order of time."""
        log = self._home / LOG
        written = log.read_text() if log.exists() else ""
        return sorted(Beat(*json.loads(line)) for line in written.split("\n")[:-1])

    def wait_for_more(self, after: int = 0) -> None:
        """Wait until a process with a later token is at work, and more orders are accepted."""
        before = len(self.acknowledged)
        wait_until(lambda: len(self.acknowledged) >= before + MORE)
        wait_until(lambda: sum(beat.token > after for beat in self.beats()) >= MORE)

    def strike(self, fault: ProcessFault) -> None:
        """Kill the singleton's process, or pause it for three leases. Wait for its successor."""
        _, token, process = self.beats()[-1]
        fault.strike(process)
        if fault is ProcessFault.PAUSE:
            time.sleep(PAUSE_S)
            fault.end(process)
        self.wait_for_more(after=token)
