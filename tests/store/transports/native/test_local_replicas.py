"""How a program starts its machine's replicas, and waits for them. The replicas are stubs."""

import asyncio
import contextlib
import os
import socket
import sys
from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient
from quorate._platform import local_sockets
from quorate.admin.setup.cluster_init import init_embedded
from quorate.client.async_client import core_of
from quorate.store.api.attachment import Attach, LocalStatus, encode_line
from quorate.store.config import embedded as embedded_config
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native import embedded, folder_launcher, local_replicas
from quorate.store.transports.native.leader_search import LeaderSearch
from quorate.store.transports.native.local_replicas import LocalReplicas
from quorate.store.transports.target import StoreAccess
from support.simulator import World, simulate

CONNECTION = init_embedded(["host1", "host2", "host3"], name="shop")


@pytest.fixture(autouse=True)
def owns_the_directory(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(embedded_config, "ownership_problem", lambda *_: None)


@pytest.fixture
def local() -> Iterator[Any]:
    """The state of this machine's replicas, as all clients see it."""
    local = mock.Mock(is_starting=False, has_failed=False, problem=None)
    with mock.patch.object(LocalReplicas, "shared", return_value=local):
        yield local


def test_a_client_keeps_its_replicas_only_while_it_is_open(local: Any) -> None:
    async def use() -> None:
        async with client:
            assert target.local is local

    client = AsyncClient(CONNECTION.reveal())
    target = core_of(client).target
    assert target.local is local
    for _ in range(2):
        asyncio.run(use())
        assert target.local is None


@pytest.mark.parametrize("access", StoreAccess)
def test_only_a_client_with_full_access_can_start_a_replica(access: StoreAccess) -> None:
    where = find_target(CONNECTION).with_access(CONNECTION, access)
    assert (where.secret is not None) == (access is StoreAccess.FULL)


@pytest.mark.parametrize(
    ("start_s", "on_loop", "expected_s"),
    [(2, False, 2), (99, False, embedded.START_WAIT_S), (2, True, 0)],
)
def test_a_new_client_waits_briefly_for_the_start_unless_that_would_block_an_event_loop(
    local: Any, start_s: int, on_loop: bool, expected_s: float
) -> None:
    def sleep(_seconds: float) -> None:
        clock.monotonic.return_value += 1
        local.is_starting = clock.monotonic() < start_s

    async def create() -> None:
        AsyncClient(CONNECTION.reveal())

    local.is_starting = True
    with mock.patch.object(embedded, "time", sleep=sleep) as clock:
        clock.monotonic.return_value = 0
        if on_loop:
            asyncio.run(create())
        else:
            AsyncClient(CONNECTION.reveal())
    assert clock.monotonic() == expected_s


@simulate(seeds=1)
async def test_a_program_uses_the_cluster_only_once_its_own_replica_has_run(
    world: World, local: Any
) -> None:
    local.configure_mock(is_starting=True, has_failed=False, problem=None)
    cluster = find_target(CONNECTION)
    search, receiver = cluster.connector(), mock.Mock()
    with mock.patch.object(LeaderSearch, "connect", return_value="link"):
        assert await search.connect(receiver) == "link"  # a command does not attach

        cluster.attach()
        attempt = asyncio.create_task(search.connect(receiver))
        await asyncio.sleep(1)
        assert "still starting" in search.problem
        local.configure_mock(is_starting=False, has_failed=True, problem="the port is in use")
        assert (await attempt, search.problem) == (None, "the port is in use")

        local.has_failed = False
        assert (await search.connect(receiver), search.problem) == ("link", None)

        search._replicas.known()[0].on_failed(OSError("no route"))
        assert search.problem == "no route; the port is in use"
        local.problem = None
        assert search.problem == "no route"


# Keeping a replica running.

RUNS = encode_line(LocalStatus())
SLEEPS_MAX = 3


class KeepsRetrying(Exception):
    """Ends a thread that has slept SLEEPS_MAX times."""


class Program:
    """Runs the threads of `LocalReplicas` one after the other, without sockets and sleeps.

    Attributes:
        events: Each start of a replica, each sleep, and each change of the state that calls see.
        link: The connection to the replica.
    """

    def __init__(self, monkeypatch: pytest.MonkeyPatch, chosen: list[str] | None) -> None:
        self.events: list[str] = []
        self.link = mock.MagicMock(recv=self._receive)
        self.link.__enter__.return_value = self.link
        self.start_errors: list[OSError] = []
        self.threads: list[Callable[[], None]] = []
        monkeypatch.setattr(local_replicas, "start_thread", self.threads.append)
        monkeypatch.setattr(local_replicas, "time", mock.Mock(sleep=self._sleep))
        monkeypatch.setattr(local_sockets, "connect_blocking", lambda *_: self.link)
        monkeypatch.setattr(folder_launcher, "start_embedded", self._start)
        self.local: Any = LocalReplicas(CONNECTION, chosen)
        self._state = "starting"

    def run(self, *received: bytes | type[Exception]) -> None:
        """Let the program receive this from its replica, and then close its last client."""
        self._received = mock.Mock(side_effect=received)
        for thread in self.threads:
            self._sleeps = 0
            with contextlib.suppress(KeepsRetrying):
                thread()

    def _receive(self, _size: int) -> bytes:
        self._note_state()
        try:
            return self._received()
        except StopIteration:
            self.local = None
            raise TimeoutError from None

    def _start(self, _connection: object, node: str) -> None:
        self.events.append(f"start {node}")
        if self.start_errors:
            raise self.start_errors.pop()

    def _sleep(self, _seconds: float) -> None:
        self._note_state()
        self.events.append("sleep")
        self._sleeps += 1
        if self._sleeps == SLEEPS_MAX:
            raise KeepsRetrying

    def _note_state(self) -> None:
        local = self.local
        state = "starting" if local.is_starting else "failed" if local.has_failed else "usable"
        if state != self._state:
            self.events.append(state)
        self._state = state


def test_a_replica_is_started_until_it_runs_and_again_when_it_ends(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    program = Program(monkeypatch, ["host2"])
    program.start_errors.append(OSError("the disk is full"))
    later_problem = encode_line(LocalStatus("the port is in use"))
    first_life = b"\n", RUNS[:3], TimeoutError, RUNS[3:], b""
    program.run(OSError, OSError, *first_life, OSError, b"\n", later_problem)
    assert program.events == [
        *("start host2", "failed", "sleep"),
        *("start host2", "usable", "sleep"),
        "start host2",
    ]
    program.link.sendall.assert_called_with(encode_line(Attach.of(CONNECTION)))


def test_a_machine_starts_its_replica_once_its_name_resolves(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lookups = mock.Mock(side_effect=[*[False] * 2 * SLEEPS_MAX, socket.gaierror, False, True])
    monkeypatch.setattr(embedded_config, "is_this_machine", lookups)
    program = Program(monkeypatch, None)
    assert program.local.is_starting
    program.run(OSError, b"\n", RUNS)
    assert program.events[2 * SLEEPS_MAX :] == [
        "usable",
        "sleep",
        "sleep",
        "starting",
        "start host3",
        "usable",
    ]


def test_a_machine_without_a_replica_says_so(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(embedded_config, "is_this_machine", lambda _: False)
    program = Program(monkeypatch, None)
    program.run()
    assert set(program.events) == {"sleep", "usable"}
    assert "QUORATE_NODE" in program.local.problem


def test_the_lookups_end_with_the_last_client(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(embedded_config, "is_this_machine", lookup := mock.Mock())
    program = Program(monkeypatch, None)
    program.local = None
    program.run()
    lookup.assert_not_called()


def test_a_frozen_program_learns_that_it_cannot_start_its_replica(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(embedded_config, "is_this_machine", "host2:7001".__eq__)
    monkeypatch.setattr(sys, "frozen", True, raising=False)
    program = Program(monkeypatch, None)
    program.run()
    assert program.local.has_failed
    assert "cannot start the replica host2: a frozen program" in program.local.problem


def test_clients_share_their_replicas_only_if_they_choose_the_same() -> None:
    with mock.patch.object(local_replicas, "start_thread"):
        shared = [LocalReplicas.shared(CONNECTION, chosen) for chosen in (None, None, ["host1"])]
    assert shared[0] is shared[1] is not shared[2]


@pytest.mark.parametrize("is_running", [False, True])
def test_another_users_program_is_a_client_and_warns_if_there_is_no_replica(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, is_running: bool
) -> None:
    monkeypatch.setattr(embedded_config, "ownership_problem", lambda *_: "app owns it")
    connect = mock.Mock(side_effect=None if is_running else OSError)
    monkeypatch.setattr(socket, "create_connection", connect)
    program = Program(monkeypatch, ["host2"])
    program.run()
    assert set(program.events) == {"usable", "sleep"}
    assert caplog.text.count("app owns it") == (0 if is_running else 1)
    assert (program.local.problem is None) == is_running


def test_a_child_of_root_attaches_without_a_call_if_its_parent_could_not(
    local: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(embedded, "is_root", lambda: True)
    local.has_started = False
    cluster = find_target(CONNECTION)
    cluster.attach()
    LocalReplicas.shared.return_value = mock.Mock()
    if not (child := os.fork()):
        os._exit(cluster.local is not local)
    cluster.detach()
    assert os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == 1


@pytest.mark.parametrize("reason", [None, "closed", "started", "not root"])
def test_the_reasons_not_to_attach_after_a_fork(
    local: Any, monkeypatch: pytest.MonkeyPatch, reason: str | None
) -> None:
    monkeypatch.setattr(embedded, "is_root", lambda: reason != "not root")
    monkeypatch.setattr(embedded, "_attached", set())
    local.has_started = reason == "started"
    cluster = find_target(CONNECTION)
    cluster.attach()
    if reason == "closed":
        cluster.detach()
    embedded._after_fork()
    assert LocalReplicas.shared.call_count == (1 if reason else 2)


def test_a_forked_child_gets_time_to_switch_its_user(monkeypatch: pytest.MonkeyPatch) -> None:
    program = Program(monkeypatch, [])
    program.local = local = LocalReplicas(CONNECTION, ["host2"], embedded.USER_SWITCH_S)
    assert not local.has_started
    program.run(OSError, b"\n", RUNS, KeepsRetrying)
    assert program.events[:2] == ["sleep", "start host2"]
    assert local.has_started
