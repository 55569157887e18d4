"""Calls wait for a server that their client is starting."""

import asyncio
import contextlib
import dataclasses
import logging
import time
from collections.abc import Awaitable, Callable, Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate import AsyncClient, Unavailable
from quorate.client.async_client import core_of
from quorate.store.api.messages import Hello
from quorate.store.replication.replicator import Replicator
from quorate.store.transports.native import dispatcher, folder_launcher
from quorate.store.transports.native.embedded import _EmbeddedSearch
from quorate.store.transports.native.leader_search import LeaderSearch
from quorate.store.transports.native.server_start import AFTER_START_S, START_MAX_S, ServerStart
from quorate.store.transports.native.target import NativeTarget
from quorate.store.transports.start_wait import StartWait
from support.client.scripted import ScriptedClient, ScriptedConnector
from support.simulator import World, simulate
from support.system.simulated import ENDPOINTS, NAMES, start_replicas
from support.virtual_time import in_virtual_time


@dataclasses.dataclass
class Counter:
    count: int = 0

    @quorate.command
    def increment(self) -> None:
        self.count += 1


async def call_object(client: AsyncClient) -> None:
    await client.replicated("counter", Counter).call(Counter.increment)


async def enter(block: Any) -> None:
    async with block:
        pass


CALLS: dict[str, Callable[[AsyncClient], Awaitable[object]]] = {
    "write": lambda client: client.put("key", "value"),
    "read": lambda client: client.get("key"),
    "watch": lambda client: anext(client.watch("key")),
    "lock": lambda client: enter(client.lock("invoices", wait=0)),
    "patient lock": lambda client: enter(client.lock("invoices")),
    "proposal": lambda client: client.propose("colour", "green"),
    "listing": lambda client: client.locks(),
    "mirror": lambda client: client.mirror("config/", dict),
    "group": lambda client: enter(client.join_group("workers", "first")),
    "object": call_object,
}


def slow_start(duration_s: float, *, fails: bool = False) -> Any:
    """Make each client start a server before it connects."""
    connect = LeaderSearch.connect
    started = set()

    async def start_and_connect(search: LeaderSearch, receiver: Any) -> Any:
        if search not in started:
            with contextlib.suppress(OSError), search.server_start.running():
                await asyncio.sleep(duration_s)
                if fails:
                    raise OSError
                started.add(search)
            return None
        return await connect(search, receiver)

    return mock.patch.object(LeaderSearch, "connect", start_and_connect)


@pytest.mark.parametrize("call", CALLS)
@simulate(seeds=1)
async def test_each_kind_of_first_call_waits_for_the_start(world: World, call: str) -> None:
    start_replicas(world)
    with slow_start(40):
        async with AsyncClient(ENDPOINTS, namespace="shop") as client:
            await CALLS[call](client)
    assert world.now > 40


@pytest.mark.parametrize("call", ["write", "read", "watch", "listing"])
@pytest.mark.parametrize(
    ("timeout_s", "start_s", "fails", "expected_s"),
    [
        pytest.param(2, 20, False, 2, id="a short timeout"),
        pytest.param(5, 20, False, 20 + AFTER_START_S, id="no leader after the start"),
        pytest.param(5, 1, True, 1 + AFTER_START_S, id="each start fails"),
        pytest.param(5, 999, False, START_MAX_S + AFTER_START_S, id="the start hangs"),
    ],
)
@simulate(seeds=1)
async def test_the_wait_is_limited(
    world: World, call: str, timeout_s: float, start_s: float, fails: bool, expected_s: float
) -> None:
    world.host("n1")
    with slow_start(start_s, fails=fails):
        async with AsyncClient("n1", timeout=timeout_s) as client:
            with pytest.raises(Unavailable):
                await CALLS[call](client)
            assert world.now == pytest.approx(expected_s, abs=1.5)


def test_a_blocking_client_waits_for_the_server_of_its_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    start_server = folder_launcher.start_server

    def start_slowly(folder: str) -> None:
        time.sleep(1)
        start_server(folder)

    monkeypatch.setattr(folder_launcher, "ATTEMPTS", 0)
    monkeypatch.setattr(folder_launcher, "start_server", start_slowly)
    monkeypatch.setattr(dispatcher, "waits_for_start", lambda _: StartWait.SERVER)
    with quorate.Client(tmp_path / "folder") as client:
        assert client.put("key", "value", timeout=0.5) == 1


@pytest.mark.parametrize("start_s", [4.5, 20])
@simulate(seeds=1)
async def test_a_started_server_gets_time_to_respond(world: World, start_s: float) -> None:
    connect = ScriptedConnector.connect

    async def start_and_connect(connector: ScriptedConnector, receiver: Any) -> Any:
        with connector.server_start.running():
            await asyncio.sleep(start_s)
        return await connect(connector, receiver)

    with mock.patch.object(ScriptedConnector, "connect", start_and_connect):
        async with ScriptedClient(timeout=AFTER_START_S) as client:
            for _ in range(2):  # the limit for the first start does not apply to a later one
                began = world.now
                with pytest.raises(Unavailable):
                    await client.get("key")
                assert world.now - began == pytest.approx(start_s + AFTER_START_S, abs=0.1)
                await asyncio.sleep(START_MAX_S)
                (await client.next_replica()).close()
                await asyncio.sleep(0.01)


@simulate(seeds=1)
async def test_a_time_limit_works_without_a_connection_and_ends_with_its_block(
    world: World,
) -> None:
    core = core_of(AsyncClient("n1"))
    with pytest.raises(Unavailable):
        async with core.unavailable_after(AFTER_START_S):
            await asyncio.Event().wait()
    async with core:
        async with core.time_limit(AFTER_START_S):
            pass
        await asyncio.sleep(AFTER_START_S)  # an error in a remaining timer would fail the run


@in_virtual_time
async def test_the_error_of_a_start_reaches_the_caller() -> None:
    with pytest.raises(OSError, match="damaged"), ServerStart().running():
        raise OSError("damaged disk")


@contextlib.contextmanager
def embedded_replicas(world: World, bootstrap_at_s: float) -> Iterator[None]:
    """Start replicas that get their store late, and that clients take for embedded ones."""
    bootstrap = Replicator.bootstrap
    cluster = mock.Mock(local=mock.Mock(is_starting=False, has_failed=False, problem=None))

    def bootstrap_late(replicator: Replicator, store_id: int) -> None:
        if world.now < bootstrap_at_s:
            raise Unavailable("the operator is on the way")
        bootstrap(replicator, store_id)

    def connector(target: NativeTarget) -> LeaderSearch:
        return _EmbeddedSearch(target._addresses, target._pin, cluster)

    with (
        mock.patch.object(Replicator, "bootstrap", bootstrap_late),
        mock.patch.object(NativeTarget, "connector", connector),
    ):
        start_replicas(world)
        yield


@pytest.mark.parametrize("call", sorted(CALLS.keys() - {"lock"}))
@simulate(seeds=1)
async def test_a_call_without_a_timeout_waits_for_the_bootstrap_and_says_so_once(
    world: World, call: str
) -> None:
    with (
        embedded_replicas(world, 18),
        mock.patch.object(logging.getLogger("quorate"), "handle") as logged,
    ):
        async with AsyncClient(ENDPOINTS, namespace="shop") as client:
            await CALLS[call](client)
    assert world.now > 18
    messages = [each.args[0].getMessage() for each in logged.call_args_list]
    assert ["quorate bootstrap" in it for it in messages if it.startswith("waiting")] == [True]
    assert not any("out of date" in message for message in messages)


@simulate(seeds=1)
async def test_each_timeout_that_a_program_sets_holds_before_the_bootstrap(world: World) -> None:
    with embedded_replicas(world, 40):
        async with AsyncClient(ENDPOINTS) as client, AsyncClient(ENDPOINTS, timeout=5) as limited:
            for call in limited.get("key"), client.get("key", timeout=8), CALLS["lock"](client):
                with pytest.raises(Unavailable, match="quorate bootstrap"):
                    await call


@simulate(seeds=1)
async def test_the_wait_for_the_bootstrap_ends_with_the_replicas(world: World) -> None:
    with embedded_replicas(world, 999):
        async with AsyncClient(ENDPOINTS) as client, asyncio.timeout(30):
            reading = asyncio.create_task(client.get("key"))
            await asyncio.sleep(2)
            for name in NAMES:
                world.host(name).pause()
            with pytest.raises(Unavailable) as raised:
                await reading
    assert "quorate bootstrap" not in str(raised.value)


@simulate(seeds=1)
async def test_a_client_that_has_seen_a_store_never_waits_for_a_bootstrap(world: World) -> None:
    search = _EmbeddedSearch([("n1", 7001)], mock.Mock(store_id=None), mock.Mock())
    with mock.patch.object(LeaderSearch, "_on_greeted"):
        for store_id in 0, 7, 0:
            link = mock.Mock(hello=mock.Mock(store_id=store_id))
            search._on_greeted(search._replicas["n1", 7001], link)
    later = asyncio.get_running_loop().time() + 60
    assert search.server_start.deadline(later, StartWait.SERVER_AND_BOOTSTRAP) < later


@pytest.mark.parametrize("is_command", [False, True])
@simulate(seeds=1)
async def test_only_a_program_whose_replica_runs_waits_for_a_bootstrap(
    world: World, is_command: bool
) -> None:
    local = None if is_command else mock.Mock(is_starting=False, has_failed=True)
    search = _EmbeddedSearch([("n1", 7001)], mock.Mock(store_id=None), mock.Mock(local=local))
    with (
        mock.patch.object(LeaderSearch, "_on_greeted"),
        mock.patch.object(LeaderSearch, "connect"),
        mock.patch.object(logging.getLogger("quorate"), "handle") as logged,
    ):
        search._on_greeted(search._replicas["n1", 7001], mock.Mock(hello=mock.Mock(store_id=0)))
        await search.connect(mock.Mock())
    assert not logged.called  # another replica may yet report a store
    later = asyncio.get_running_loop().time() + 60
    assert search.server_start.deadline(later, StartWait.SERVER_AND_BOOTSTRAP) < later


@simulate(seeds=1)
async def test_a_command_without_a_replica_of_its_own_reports_the_others(world: World) -> None:
    """n1 refuses the first connection, and greets the second."""
    search = _EmbeddedSearch([("n1", 7001)], mock.Mock(store_id=7), mock.Mock(local=None))
    search._replicas.known = search._replicas.all
    replica = search._replicas["n1", 7001]
    search._on_failed(replica, ConnectionRefusedError())
    assert search.problem == "cannot connect to n1:7001"
    search._on_greeted(replica, mock.Mock(round_trip_s=0.001, hello_at=0.0, hello=Hello()))
    assert search.problem is None


@simulate(seeds=1)
async def test_a_client_that_has_met_no_replica_assumes_nothing_about_its_store(
    world: World,
) -> None:
    core = core_of(AsyncClient("n1"))
    assert not core.awaits_bootstrap
    assert not core.has_kept_writes(7)
    async with core:
        assert not core.awaits_bootstrap
