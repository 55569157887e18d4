"""Processes with many clients, each of which holds a lock and writes."""

import asyncio
import contextlib
import functools
import logging
import multiprocessing
import os
import random
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator
from multiprocessing.connection import Connection
from typing import Any, NamedTuple

import quorate
from benchmarks import clusters  # noqa: F401 (it makes the clients of peers importable)
from quorate.store.api import messages
from quorate.store.config.connection_string import ConnectionString
from quorate.store.transports.native import tls_verification
from quorate.store.transports.native.admin import send_request

TIMEOUT_S = 1.0
ATTEMPTS = 3
TTL_S = 10
"""The default of Quorate's locks."""
SETUP_TIMEOUT_S = 60.0
LOGIN_ROUNDS = 20
VALUE = b"x" * 100


class Caller(NamedTuple):
    """A client's write, which takes a timeout, and whether it still holds its lock."""

    put: Callable[[float], Awaitable[object]]
    is_held: Callable[[], bool]


Connect = Callable[[str, str], Awaitable[Caller]]
"""Connects to an address, and takes the lock with the given name."""


async def quorate_caller(address: str, name: str) -> Caller:
    """Use Quorate's client, on any store."""
    client = quorate.AsyncClient(address)
    lock = client.lock(name, wait=SETUP_TIMEOUT_S)
    await lock.acquire()
    return Caller(
        lambda timeout_s: client.put("k", VALUE, timeout=timeout_s),
        lambda: lock.held,
    )


async def grpc_caller(address: str, _name: str) -> Caller:
    """Use etcd's own API, and renew a lease at the interval of etcd's Go client."""
    import grpc
    from aetcd import rpc

    async def renew() -> None:
        nonlocal held_until
        while (sent_at := time.monotonic()) < held_until:
            with contextlib.suppress(grpc.RpcError):
                requests = iter([rpc.LeaseKeepAliveRequest(ID=lease.ID)])
                async for response in leases.LeaseKeepAlive(requests, timeout=TTL_S / 3):
                    if time.monotonic() < held_until:
                        held_until = sent_at + response.TTL
            await asyncio.sleep(max(sent_at + TTL_S / 3 - time.monotonic(), 0.05))

    options = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)]
    channel = grpc.aio.insecure_channel(address, options)
    keys, leases = rpc.KVStub(channel), rpc.LeaseStub(channel)
    held_until = time.monotonic() + TTL_S
    lease = await leases.LeaseGrant(rpc.LeaseGrantRequest(TTL=TTL_S))
    renewal = asyncio.create_task(renew())
    request = rpc.PutRequest(key=b"k", value=VALUE)
    return Caller(
        lambda timeout_s: keys.Put(request, timeout=timeout_s),
        lambda: not renewal.done() and time.monotonic() < held_until,
    )


class Worker:
    """The clients of one process. The benchmark calls the public methods through `workers`."""

    def __init__(self) -> None:
        self._callers: list[Caller] = []
        self._tasks: set[asyncio.Task[None]] = set()
        self._counts = Counter[str]()
        self._rate = 0.0

    async def join(self, connect: Connect, address: str, count: int) -> None:
        """Connect clients, one after another."""
        for index in range(count):
            self._callers.append(await connect(address, f"{os.getpid()}-{index}"))

    async def log_in(self, address: str, replica: int) -> int:
        """Let each client open and close connections to one replica. Returns their number."""
        where, request = ConnectionString.parse(address), messages.GetBallot(1)
        connect = functools.partial(send_request, credentials=where.credentials)
        for _ in range(LOGIN_ROUNDS):
            logins = (connect(where.endpoints[replica], request, 5) for _ in self._callers)
            await asyncio.gather(*logins)
        return LOGIN_ROUNDS * len(self._callers)

    async def saturate(self, tasks: int, seconds: float) -> int:
        """Let each client keep this many writes in flight. Returns how many succeeded in time."""

        async def repeat(caller: Caller) -> int:
            count = 0
            while True:
                await caller.put(SETUP_TIMEOUT_S)
                if time.monotonic() > ends_at:
                    return count
                count += 1

        ends_at = time.monotonic() + seconds
        return sum(await asyncio.gather(*map(repeat, self._callers * tasks)))

    async def offer(self, rate: float) -> dict[str, float]:
        """Change the requests per second, and return what has happened since the last call."""
        if not self._rate:
            self._spawn(self._start_requests())
        self._rate = rate
        counts, self._counts = self._counts, Counter[str]()
        return {**counts, "cpu_s": time.process_time()}

    async def _start_requests(self) -> None:
        """Start requests at random times, whether or not the earlier ones have ended."""
        due = time.monotonic()
        while True:
            # A generator that lags drops requests, which shows in their count. It must not make up
            # for them after the surge.
            due = max(due, time.monotonic() - TIMEOUT_S / 2) + random.expovariate(self._rate)
            if (delay_s := due - time.monotonic()) > 0.002 or not self._counts["offered"] % 50:
                await asyncio.sleep(delay_s)
            self._counts["offered"] += 1
            self._spawn(self._request(random.choice(self._callers)))

    async def _request(self, caller: Caller) -> None:
        for _ in range(ATTEMPTS):
            try:
                await caller.put(TIMEOUT_S)
            except Exception as error:
                self._counts[type(error).__name__] += 1
            else:
                self._counts["useful"] += 1
                return

    def _spawn(self, work: Any) -> None:
        self._tasks.add(task := asyncio.create_task(work))
        task.add_done_callback(self._tasks.discard)

    async def write_once(self) -> list[float]:
        """Let all clients write at once. Returns when each of them has succeeded."""

        async def write(caller: Caller) -> float:
            await caller.put(SETUP_TIMEOUT_S)
            return time.monotonic()

        return await asyncio.gather(*map(write, self._callers))

    async def count_lost_locks(self) -> int:
        """Return the number of clients whose lock or lease has expired."""
        return sum(not caller.is_held() for caller in self._callers)


def _serve(pipe: Connection) -> None:
    async def serve() -> None:
        worker = Worker()
        while True:
            method, arguments = await asyncio.to_thread(pipe.recv)
            pipe.send(await method(worker, *arguments))

    logging.disable()
    # The certificates are loaded only once. Real clients would each do so on their own machine.
    tls_verification.client_context = functools.cache(tls_verification.client_context)
    asyncio.run(serve())


@contextlib.contextmanager
def workers(count: int) -> Iterator[Callable[..., list[Any]]]:
    """Run processes. Yields a function that calls a method of `Worker` in all of them at once."""

    def ask(method: Callable[..., Any], *arguments: object) -> list[Any]:
        for pipe in pipes:
            pipe.send((method, arguments))
        return [pipe.recv() for pipe in pipes]

    context, pipes = multiprocessing.get_context("spawn"), []
    with contextlib.ExitStack() as stack:
        for _ in range(count):
            pipe, far_end = context.Pipe()
            process = context.Process(target=_serve, args=(far_end,))
            process.start()
            stack.callback(process.join)
            stack.callback(process.kill)
            far_end.close()
            pipes.append(pipe)
        yield ask
