"""The blocking client, against a replica in this process."""

import asyncio
import math
import pickle
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

import pytest

import quorate
from quorate import UsageError
from quorate._util.fork import ProcessToken
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.client.async_client import AsyncClient
from quorate.client.blocking.client import Client
from quorate.recipes.locks.fencing.tokens import fence_headers
from quorate.server.replica import Server
from quorate.store.api.auth_tokens import new_token
from quorate.store.api.errors import Fenced, OutcomeUnknown, Unavailable
from quorate.store.config.files import load_config
from quorate.store.transports.native.dispatcher import TIMED_OUT
from support.servers.ports import free_port
from support.system.bootstrap import bootstrap
from support.waiting import wait_until


@dataclass
class Settings:
    number: int = 0


def use(endpoint: str) -> None:
    """What each thread does."""
    with Client([endpoint]) as client:
        assert client.update("config/number", lambda n: n + 1, default=0, timeout=math.inf) == 1
        config = client.mirror("config/", Settings)
        assert config.value == Settings(1)
        client.update("config/number", lambda n: n + 1, default=0)
        wait_until(lambda: config.value.number >= 2)
        found = client.update("number", lambda _: len(client.range("config/", "d")), default=0)
        assert found == 1
        config.close()
        assert client.members("web") == ["me"]
        with client.semaphore("export", 2) as place, client.semaphore("export", 2):
            for wait in (-1, 0, 0.1):
                with pytest.raises(TimeoutError, match="'export'"):
                    client.semaphore("export", 2, wait=wait).__enter__()
            assert place.held
            with mock.patch.object(ProcessToken, "is_current", False):
                assert not place.held, "a forked child must not hold the lock"
            assert [place.lock for place in client.locks()] == ["export"] * 2
    config.close()  # again, after the client was closed


def share(endpoint: str) -> None:
    """Threads may share a semaphore, as with the one of threading."""
    inside = threading.Barrier(2, timeout=20)

    def work() -> int:
        with gate as place:
            inside.wait()  # both threads are inside
            assert place.held
            return place.token

    with Client([endpoint]) as client, ThreadPoolExecutor(2) as threads:
        gate = client.semaphore("export", 2)
        assert (gate.held, gate.token) == (False, 0)
        assert len({work.result() for work in [threads.submit(work) for _ in range(4)]}) == 4
        assert client.locks() == []
        with gate:
            assert gate.held
        with pytest.raises(Fenced):  # its former place fences nothing now
            fence_headers(gate)
        with (
            pytest.raises(SystemExit),
            gate,
            client,
        ):  # the client closes first
            sys.exit()


def end_while_holding(endpoint: str) -> None:
    """A task that ends with its event loop releases its lock."""

    async def main() -> None:
        asked = asyncio.create_task(hold())
        while not await client.locks():
            await asyncio.sleep(0.01)
        assert not asked.done()

    async def hold() -> None:
        async with client.lock("invoices"):
            await asyncio.sleep(60)

    client = AsyncClient([endpoint])
    asyncio.run(main())
    with Client([endpoint]) as other:
        assert other.locks() == []


def use_one_loop_after_another(endpoint: str) -> None:
    """A program may use a new event loop for each call."""
    client = AsyncClient([endpoint])
    lock = client.lock("invoices")
    asyncio.run(lock.acquire())
    asyncio.run(lock.release())
    assert asyncio.run(client.locks()) == []


def forget(endpoint: str) -> None:
    """A client ends when it is garbage-collected, even if a mirror was made from it."""

    def loops() -> int:
        return [thread.name for thread in threading.enumerate()].count("quorate client")

    config = Client([endpoint]).mirror("config/", dict[str, str])
    before = loops()
    for number in range(10):
        Client([endpoint]).put("config/number", str(number))
    for _ in range(1000):
        if config.value == {"number": "9"} and loops() <= before:
            return config.close()
        time.sleep(0.01)
    raise AssertionError(f"{loops()} event loops are running, and the value is {config.value}")


PROGRAM = """
import asyncio, os, sys, threading, quorate

async def fork():
    where = sys.argv[1].replace("localhost", "127.0.0.1")  # asyncio would lose its threads
    async with quorate.AsyncClient(where, timeout=20) as client:
        news = client.watch("colour")
        await anext(news)
        await client.put("colour", "red")
        await anext(news)
        if not os.fork():
            if asyncio._get_running_loop() is None:  # newer Pythons cannot end this loop in a child
                os._exit(0)
            sys.exit()
        os.wait()
        await client.delete("colour")
        await anext(news)

asyncio.run(fork())

class Worker:
    def __init__(self):
        self.client = quorate.Client(sys.argv[1], timeout=20)

    def __del__(self):  # here when no thread runs any more
        self.client.close()

def later():
    threading.main_thread().join()
    print(quorate.Client(sys.argv[1], timeout=20).get("colour"))

worker = Worker()
config = worker.client.mirror("config/", dict[str, str])
with worker.client.lock("invoices"):
    if not os.fork():
        worker.client.put("config/colour", "red")
        print(config.value, flush=True)
        sys.exit()
    os.wait()
    print([place.lock for place in worker.client.locks()])
threading.Thread(target=later).start()
"""


def run_program(endpoint: str) -> None:
    """A forked child does not end its parent's session or watches, nor release its lock. It has
    mirrors of its own. Threads may outlive the main thread."""
    there = endpoint.replace("127.0.0.1", "localhost")  # a name that a thread resolves
    ignored = "-Wignore:This process:DeprecationWarning"  # threads and forks are mixed on purpose
    command = [sys.executable, ignored, "-c", PROGRAM, there]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=60)
    assert (ran.stdout, ran.stderr) == ("{'colour': 'red'}\n['invoices']\nNone\n", "")


def test_an_invalid_timeout_is_rejected() -> None:
    for time_out in (None, "3", math.nan):
        with pytest.raises(UsageError, match="timeout"):
            Client(["host1"], timeout=time_out)  # type: ignore[arg-type]


def test_an_invalid_cluster_argument_is_rejected() -> None:
    for where in (7001, b"host1", ["host1", 7001]):
        with pytest.raises(TypeError, match="endpoints"):
            Client(where)  # type: ignore[arg-type]


def test_clients_and_their_errors_can_be_sent_to_other_processes() -> None:
    sent = pickle.loads(pickle.dumps(Client(["127.0.0.1:1"], timeout=0.1)))
    with pytest.raises(Unavailable, match=TIMED_OUT) as raised:
        sent.get("colour")
    assert raised.value.retryable
    client = AsyncClient(["127.0.0.1:1"], timeout=0.1)
    for _ in range(2):
        with pytest.raises(Unavailable, match=TIMED_OUT) as raised:
            asyncio.run(client.get("colour"))
        assert raised.value.retryable
        client = pickle.loads(pickle.dumps(client))
    error = pickle.loads(pickle.dumps(OutcomeUnknown("no answer", mock.Mock())))
    with pytest.raises(OutcomeUnknown, match=r"resolve\(\)"):
        sent.resolve(error)
    sent.close()
    with pytest.raises(OutcomeUnknown):
        sent.resolve(error)


def test_a_cluster_that_replaces_the_named_one_is_not_used(tmp_path: Path) -> None:
    async def body() -> None:
        port = free_port(1)
        (path,), _ = (prepare(tmp_path / name, 1, port, None, signed=False) for name in "ab")
        server = Server(load_config(path), lambda _: None)
        await server.start()
        await bootstrap([server])
        try:
            async with AsyncClient(tmp_path / "a") as client:
                assert await client.put("a", "1") == 1
            async with AsyncClient(tmp_path / "b", timeout=0.5) as client:
                with pytest.raises(Unavailable, match=r"127\.0\.0\.1:\d+, got "):
                    await client.put("a", "2")
        finally:
            await server.stop()

    asyncio.run(body())


@pytest.mark.parametrize(
    "work", [use, share, forget, end_while_holding, use_one_loop_after_another, run_program]
)
def test_threads_and_forks_share_state(tmp_path: Path, work: Callable[[str], None]) -> None:
    async def serve() -> None:
        (path,) = prepare(tmp_path, 1, free_port(1), "multi_paxos", signed=False)
        config = load_config(path)
        server = Server(config, lambda _: None)
        await server.start()
        await bootstrap([server])
        try:
            endpoint = config.replicas[config.node].client
            async with AsyncClient([endpoint]) as client, client.join_group("web", "me"):
                await asyncio.to_thread(work, endpoint)
        finally:
            await server.stop()

    asyncio.run(serve())


def test_a_repr_shows_the_state_of_an_object(endpoints: str) -> None:
    with Client(endpoints, timeout=30) as client:
        assert repr(client) == f"<Client {[endpoints]} timeout=30>"
        with client.lock("invoices") as lock, client.lease(10) as lease:
            assert repr(lock) == f"<Lock 'invoices' held token={lock.token}>"
            assert repr(lease) == f"<Lease id={lease.id} ttl=10>"
    assert repr(lock) == "<Lock 'invoices' not held>"
    assert repr(client).endswith(" closed>")

    unused = AsyncClient(endpoints)  # no event loop is running, as in a debugger
    assert repr(unused.semaphore("exports", 2)) == "<AsyncLock 'exports' permits=2 not held>"
    assert repr(unused.lease(0.5)) == "<AsyncLease id=None ttl=0.5>"


@pytest.mark.parametrize("kind", [Client, AsyncClient])
@pytest.mark.parametrize("url", ["quorate://{}@host1:7001?insecure=1", "etcd://root:{}@host1?tls"])
def test_a_repr_shows_no_credential(kind: type, url: str) -> None:
    secret = new_token()
    shown = repr(kind(url.format(secret)))
    assert "host1" in shown
    assert secret[-20:] not in shown


def test_a_command_that_uses_its_client_is_told_not_to(endpoints: str) -> None:
    @dataclass
    class Notifier:
        @quorate.command
        def notify(self) -> None:
            client.put("sent", "yes")

    with Client(endpoints, timeout=30) as client:
        with pytest.raises(UsageError):
            client.replicated("notifier", Notifier).call(Notifier.notify)
        assert client.get("sent") is None
