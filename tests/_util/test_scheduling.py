"""Connections take turns on the event loop. Work takes virtual time, so all figures are exact."""

import asyncio
import itertools
import time
from collections.abc import Awaitable, Callable
from typing import Any
from unittest import mock

import pytest

from quorate._util import scheduling
from quorate._util.scheduling import CHUNK_BYTES, SLICE_S, Meter, Scheduler
from quorate._util.tls import HANDSHAKE_RECORD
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
async def test_a_server_is_busy_once_a_client_has_to_wait(port: Port) -> None:
    """One request fits into a slice of 5 ms, but 100 requests do not."""
    client = Client(port, account="alice").send(1)
    assert not port.scheduler.load.note_response()
    client.send(100)
    assert port.scheduler.load.note_response()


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
    await asyncio.sleep(20)  # so that the burst and its overdraft add only a twentieth
    share = port.clock.busy_s / (port.clock.monotonic() - began_s)
    assert share == pytest.approx(scheduling.UNAUTHENTICATED_SHARE, rel=0.1)
    # A turn that is taken out of order counts in full, although it gets only the rest of a slice.
    assert 0.8 * one.served < served(many) < 1.1 * one.served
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


def exhaust_budget(port: Port) -> None:
    """Use up the burst and 20 ms more, so that new connections wait for 0.2 s."""
    Client(port).meter.charge(scheduling.UNAUTHENTICATED_BURST_S + 0.02)


@on_port
async def test_a_login_that_has_begun_does_not_wait_for_the_budget(port: Port) -> None:
    """Its success would refill the budget. The new connection must wait for the full 0.2 s."""
    begun = Client(port, "a").send(1)
    exhaust_budget(port)
    new = Client(port, "b").send(1)
    begun.send(1)
    await asyncio.sleep(0.005)
    assert (begun.served, new.served) == (2, 0)


@on_port
async def test_the_newest_connections_go_first(port: Port) -> None:
    """Fifty hosts open two connections each. After 0.2 s, the budget allows 100 steps a second."""
    exhaust_budget(port)
    clients = [Client(port, str(number // 2)).send(1) for number in range(100)]
    await asyncio.sleep(0.3)
    numbers = [number for number, client in enumerate(clients) if client.served]
    assert 5 < len(numbers) < 20
    assert numbers == list(range(101 - 2 * len(numbers), 100, 2))


@on_port
async def test_a_host_that_keeps_reconnecting_does_not_starve_older_connections(port: Port) -> None:
    """Mallory's next connection is always the newest, but she gets one turn in each round."""
    exhaust_budget(port)
    others = [Client(port, str(number)).send(1) for number in range(10)]
    for _ in range(2):
        mallory = Client(port, "mallory").send(1)
        while not mallory.served:
            await asyncio.sleep(0.001)
        mallory.meter.connection_lost(None)
    assert served(others) == 10


@on_port
async def test_only_a_waiting_handshake_notices_that_its_client_has_left(port: Port) -> None:
    """A socket that is not read reports no end. Requests must be handled even after the end."""
    exhaust_budget(port)
    handshake, request, flood = Client(port), Client(port).send(1), Client(port)
    handshake.meter.data_received(bytes([HANDSHAKE_RECORD]))
    flood.meter.data_received(bytes([HANDSHAKE_RECORD]) * scheduling.UNAUTHENTICATED_CHUNK_BYTES)
    is_read = [not client.socket.pause_reading.called for client in (handshake, request, flood)]
    assert is_read == [True, False, False]
    handshake.meter.connection_lost(None)
    await asyncio.sleep(1)
    assert (handshake.served, request.served) == (0, 1)


@on_port
async def test_later_input_that_looks_like_a_handshake_is_not_read_to_its_end(port: Port) -> None:
    """Any request may begin with that byte. At the end of its connection, it would be dropped."""
    begun, logged_in = Client(port).send(1), Client(port, account="alice")
    begun.meter.charge(1)
    logged_in.meter.charge(1)
    for client in begun, logged_in:
        client.meter.data_received(bytes([HANDSHAKE_RECORD]))
        client.socket.pause_reading.assert_called_once()


@on_port
async def test_a_protocol_that_pauses_stops_the_reads_of_a_waiting_handshake(port: Port) -> None:
    """The first client waits for nothing, and the second would otherwise keep reading."""
    exhaust_budget(port)
    idle, handshake = Client(port), Client(port)
    handshake.meter.data_received(bytes([HANDSHAKE_RECORD]))
    for client in idle, handshake:
        client.meter.pause_reading()
        client.socket.pause_reading.assert_called_once()


@on_port
async def test_each_waiting_connection_of_an_account_is_served_unless_it_closes(port: Port) -> None:
    """Both accounts wait for their budget. Bob's only connection closes in the meantime, and Alice
    sends on a third connection after her first two have had their turns."""
    first, second, third = (Client(port, account="alice") for _ in range(3))
    closing = Client(port, account="bob")
    for client in first, closing:
        client.meter.charge(0.1)
    for client in first, second, closing:
        client.send(1)
    closing.meter.connection_lost(None)
    await asyncio.sleep(1)
    third.meter.charge(0.1)
    third.send(1)
    await asyncio.sleep(1)
    assert [client.served for client in (first, second, third, closing)] == [1, 1, 1, 0]


@on_port
async def test_hosts_whose_connections_have_closed_are_forgotten(port: Port) -> None:
    """A flood from ever new addresses must not fill the memory, nor drop a waiting connection."""
    exhaust_budget(port)
    waiting = Client(port).send(1)
    with mock.patch.object(scheduling, "HOSTS_MAX", 10):
        for number in range(30):
            Client(port, str(number)).send(1).meter.connection_lost(None)
    assert len(port.scheduler.unauthenticated._ready) <= 10
    await asyncio.sleep(1)
    assert waiting.served == 1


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
