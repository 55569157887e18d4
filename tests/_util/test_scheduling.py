"""Connections take turns on the event loop. Work takes virtual time, so all figures are exact."""

from __future__ import annotations

import asyncio
import itertools
import time
from collections.abc import Awaitable, Callable
from typing import Any
from unittest import mock

import pytest

from quorate._util import scheduling
from quorate._util.scheduling import CHUNK_BYTES, SLICE_S, Meter, Scheduler
from support.server.busy_clock import BusyClock
from support.simulator import World, simulate

STEP_S = 0.001


class Client(asyncio.Protocol):
    """A connection on which each byte is a request that takes STEP_S."""

    def __init__(self, port: Port, host: str = "a", account: str | None = None) -> None:
        self.served = 0
        self.socket = mock.Mock(is_closing=bool, get_extra_info=lambda *_: (host, 1))
        self.meter = Meter(port.scheduler)
        self._clock = port.clock
        self._unserved = 0
        self.meter.wrap(self).connection_made(self.socket)
        if account is not None:
            self.meter.log_in(account)

    def send(self, requests: int) -> Client:
        self.meter.data_received(bytes(requests))
        return self

    def data_received(self, data: bytes) -> None:
        self._unserved += len(data)
        while self._unserved:
            self._unserved -= 1
            self.served += 1
            self._clock.work(STEP_S)
            if self._unserved and self.meter.must_yield():
                return self.meter.defer(lambda: self.data_received(b""))


class Port:
    def __init__(self, clock: BusyClock) -> None:
        self.clock = clock
        self.scheduler = Scheduler()


def on_port(test: Callable[[Port], Awaitable[None]]) -> Callable[[], None]:
    async def program() -> None:
        with BusyClock() as clock:
            await test(Port(clock))

    async def scenario(world: World) -> None:
        await world.host("server").run(program)

    def run() -> None:
        simulate(scenario, seeds=1)

    return run


def served(clients: list[Client]) -> int:
    return sum(client.served for client in clients)


@on_port
async def test_an_iteration_has_one_slice_however_many_connections_are_busy(port: Port) -> None:
    clients = [Client(port, account=str(number)).send(100) for number in range(20)]
    totals = [0, served(clients)]
    while totals[-1] < 2_000:
        await asyncio.sleep(0)
        totals.append(served(clients))
    assert max(b - a for a, b in itertools.pairwise(totals)) <= SLICE_S / STEP_S + 1
    for client in clients:
        client.socket.pause_reading.assert_called_once()
        client.socket.resume_reading.assert_called_once()


@on_port
async def test_no_connection_waits_if_the_loop_does_other_work_in_between(port: Port) -> None:
    clients = [Client(port, account=str(number)) for number in range(3)]
    for rounds in range(1, 10):
        assert [client.send(1).served for client in clients] == [rounds] * 3
        port.clock.work(2 * scheduling.PAUSE_S)


@on_port
async def test_an_account_gains_nothing_from_more_connections(port: Port) -> None:
    many = [Client(port, account="mallory").send(1_000) for _ in range(50)]
    one = Client(port, account="alice").send(100)
    while one.served < 100:
        await asyncio.sleep(0)
    assert served(many) < 130


@on_port
async def test_unauthenticated_connections_get_a_fixed_share_by_host(port: Port) -> None:
    many = [Client(port, "a").send(4_000) for _ in range(50)]
    one = Client(port, "b").send(4_000)
    began_s = port.clock.monotonic()
    await asyncio.sleep(10)
    share = port.clock.busy_s / (port.clock.monotonic() - began_s)
    assert share == pytest.approx(scheduling.UNAUTHENTICATED_SHARE, rel=0.1)
    assert one.served == pytest.approx(served(many), rel=0.1)
    assert Client(port, account="alice").send(1).served == 1


@on_port
async def test_successful_logins_are_not_limited_like_a_flood(port: Port) -> None:
    for _ in range(100):
        client = Client(port).send(2)
        began_s = time.monotonic()
        while client.served < 2:
            await asyncio.sleep(0)
            assert time.monotonic() < began_s + STEP_S
        client.meter.log_in(client)
        assert port.scheduler.unauthenticated.account("a").budget.available_at < (
            port.clock.monotonic()
        )


@on_port
async def test_a_login_that_has_begun_goes_before_new_connections(port: Port) -> None:
    begun = Client(port).send(1)
    new = [Client(port).send(1) for _ in range(200)]
    begun.send(1)
    while begun.served < 2:
        await asyncio.sleep(0.001)
    assert served(new) < 100


@on_port
async def test_an_expensive_request_delays_only_its_own_account(port: Port) -> None:
    Client(port, account="mallory").meter.charge(0.26)
    same = Client(port, account="mallory").send(1)
    other = Client(port, account="alice").send(1)
    await asyncio.sleep(0.9)
    assert (same.served, other.served) == (0, 1)
    await asyncio.sleep(0.2)
    assert same.served == 1


@on_port
async def test_a_task_is_charged_for_the_work_in_its_turn(port: Port) -> None:
    meter = Client(port, account="mallory").meter

    async def work() -> None:
        await meter.turn()
        port.clock.work(0.1)

    began_s = port.clock.monotonic()
    await asyncio.gather(*(work() for _ in range(20)))
    assert port.clock.busy_s / (port.clock.monotonic() - began_s) < 1.5 * scheduling.EXPENSIVE_SHARE


@on_port
async def test_the_waiting_input_of_unauthenticated_connections_is_bounded(port: Port) -> None:
    clients = [Client(port).send(4 * CHUNK_BYTES) for _ in range(100)]
    kept = [client for client in clients if not client.socket.abort.called]
    assert len(kept) == scheduling.UNAUTHENTICATED_BACKLOG_BYTES // (4 * CHUNK_BYTES)
    assert not Client(port).send(1_000).socket.abort.called
    for client in clients:
        client.meter.connection_lost(None)
    assert port.scheduler.backlog_bytes == 1_000


@on_port
async def test_a_peer_never_waits(port: Port) -> None:
    Client(port, account="mallory").send(1_000)
    peer: Any = Client(port)
    peer.meter.exempt()
    assert peer.send(100).served == 100
