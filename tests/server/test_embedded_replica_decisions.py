"""When an embedded replica starts and ends, and what it tells its programs, in virtual time.

The server and the other hosts are stubs. `test_embedded_replica.py` runs real processes.
"""

import asyncio
import contextlib
import errno
import os
from collections.abc import AsyncIterator, Callable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate import UsageError
from quorate._platform import local_sockets
from quorate.admin.setup.cluster_init import init_embedded
from quorate.errors import DataLost, StorageError
from quorate.server import embedded_replica
from quorate.server.attached_programs import AttachedPrograms
from quorate.server.embedded_replica import (
    CHECK_S,
    IDLE_TIMEOUT_S,
    RESTART_DELAY_MAX_S,
    RESTART_STAGGER_S,
    EmbeddedReplica,
    replica_config,
)
from quorate.store.api.attachment import Attach, LocalStatus, decode_line, encode_line
from quorate.store.api.errors import Unavailable
from quorate.store.api.folder_layout import SOCKET
from quorate.store.api.status_report import MemberRole
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Config
from quorate.store.replication.paxos.replicator import PaxosReplicator
from quorate.store.transports.replica_status import ReplicaStatus
from support.simulator import World, simulate

HOSTS = "host1", "host2", "host3"
CONNECTION = init_embedded(HOSTS, name="shop")
LOCAL_SOCKET = "127.0.0.1", 9000
"""Replaces the socket in the replica's folder, because simulated hosts have no Unix sockets."""
MOMENT_S = CHECK_S / 10


@pytest.fixture(autouse=True)
def _in_the_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


class Program(asyncio.Protocol):
    """An attached program, which records the statuses that it receives."""

    def __init__(self) -> None:
        self._received = b""

    def connection_made(self, transport: Any) -> None:
        self.detach = transport.close

    def data_received(self, data: bytes) -> None:
        self._received += data

    @property
    def statuses(self) -> list[LocalStatus]:
        greeting, *lines = self._received.splitlines()
        assert greeting == b""
        return [decode_line(line, LocalStatus) for line in lines]


class Machine:
    """The surroundings of the replica of host2.

    Attributes:
        port_errors: The error number for each port on which the replica cannot listen.
        cluster: The result of a survey of the cluster.
        config: The settings of the server, while that runs.
        stop_signal: Ends the server.
    """

    def __init__(self) -> None:
        self.port_errors: dict[int, int] = {}
        self.cluster = [ReplicaStatus("host1:7001", error=Unavailable("it is down"))]
        self.config: Config | None = None
        self.stop_signal: asyncio.Future[None] = asyncio.Future()
        self.on_settled = mock.Mock()
        self.replicator = mock.Mock(PaxosReplicator, node=mock.Mock())
        self.replicator.members.return_value = dict.fromkeys(HOSTS, MemberRole.VOTER)
        self.replicator.node.transport.linked = {"host1", "host3"}

    @contextlib.asynccontextmanager
    async def running(
        self, connection: ConnectionString = CONNECTION, *, is_permanent: bool = False
    ) -> AsyncIterator[None]:
        stubs = mock.patch.multiple(
            embedded_replica,
            listen=self._listen,
            survey_cluster=self._survey_cluster,
            serve=self._serve,
            gc=mock.DEFAULT,
        )
        self._connection = connection
        with stubs, mock.patch.object(local_sockets, "listen", self._listen_locally):
            replica = EmbeddedReplica(connection, "host2", Path(), is_permanent=is_permanent)
            self._task = asyncio.create_task(replica._run(self.on_settled))
            await asyncio.sleep(MOMENT_S)
            yield

    async def attach(self, **differences: Any) -> Program:
        link, program = await asyncio.get_running_loop().create_connection(Program, *LOCAL_SOCKET)
        link.write(encode_line(replace(Attach.of(self._connection), **differences)))
        await asyncio.sleep(MOMENT_S)
        return program

    async def ends_within(self, seconds: float) -> bool:
        await asyncio.wait([self._task], timeout=seconds)
        if self._task.done():
            self._task.result()
            assert self.config is None
            assert not self._listener.is_serving()
        return self._task.done()

    async def _listen_locally(self, protocol: Any, path: Path) -> asyncio.Server:
        path.write_bytes(b"")
        self._listener = await asyncio.get_running_loop().create_server(protocol, *LOCAL_SOCKET)
        return self._listener

    async def _listen(self, _protocol: object, _host: str, port: int) -> Any:
        if number := self.port_errors.get(port):
            raise OSError(number, os.strerror(number))
        self.port_errors[port] = errno.EADDRINUSE
        return mock.Mock(close=lambda: self.port_errors.pop(port))

    async def _survey_cluster(self, _connection: object) -> list[ReplicaStatus]:
        return self.cluster

    async def _serve(self, config: Config, ready: Callable[[Any], None]) -> None:
        assert not self.port_errors
        self.config = config
        try:
            ready(mock.Mock(replicator=self.replicator))
            await self.stop_signal
        finally:
            self.config = None


def store_with(*members: str) -> list[ReplicaStatus]:
    return [ReplicaStatus("host1:7001", mock.Mock(members=members))]


# Settings.


@pytest.mark.parametrize(("host", "interface"), [("host1", ""), ("127.0.0.1", "127.0.0.1")])
def test_only_a_cluster_on_loopback_is_hidden_from_other_machines(
    tmp_path: Path, host: str, interface: str
) -> None:
    config = replica_config(init_embedded([host]), host, tmp_path)
    assert config.client_listener() == (interface, 7001)
    assert "CERTIFICATE" in (tmp_path / embedded_replica.CERTIFICATE_FILE).read_text()


def test_the_environment_adjusts_a_replica_but_cannot_move_its_data(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORATE_LISTEN_CLIENT", "10.0.0.2:8001")
    monkeypatch.setenv("QUORATE_DIRECTORY", "/elsewhere")
    config = replica_config(CONNECTION, "host2", tmp_path)
    assert (config.client_listener(), Path(config.directory).parent) == (
        ("10.0.0.2", 8001),
        tmp_path,
    )

    monkeypatch.setenv("QUORATE_LISTEN_ETCD", "10.0.0.2:2379")
    with pytest.raises(UsageError, match="etcd"):
        replica_config(CONNECTION, "host2", tmp_path)


def test_a_replica_that_has_lost_data_says_which_folder_to_move(tmp_path: Path) -> None:
    with (
        mock.patch.object(embedded_replica, "configure_logging") as configure,
        mock.patch.object(EmbeddedReplica, "_run", side_effect=DataLost("no log", "host2")),
        pytest.raises(StorageError, match="no log") as caught,
    ):
        EmbeddedReplica(CONNECTION, "host2", tmp_path).run(log_format="json")
    assert f"move {tmp_path} away" in str(caught.value)
    assert configure.call_args.args[1] == "json"


# Starting.


@simulate(seeds=1)
async def test_a_replica_needs_no_other_host_to_start(world: World) -> None:
    machine = Machine()
    async with machine.running():
        assert machine.config is not None
        machine.on_settled.assert_called_once()


@simulate(seeds=1)
async def test_a_member_gets_no_warning(world: World) -> None:
    machine = Machine()
    lagging = ReplicaStatus("host3:7001", mock.Mock(members=(), leads=False))
    machine.cluster = [*store_with(*HOSTS), lagging]
    async with machine.running():
        assert (await machine.attach()).statuses == [LocalStatus()]


@simulate(seeds=1)
async def test_a_host_that_is_no_member_learns_how_to_become_one(world: World) -> None:
    machine = Machine()
    machine.cluster = store_with("host1", "host3")
    async with machine.running():
        (status,) = (await machine.attach()).statuses
        assert "quorate member add host2:7001" in status.warning
        assert (await machine.attach()).statuses == [LocalStatus()]
        assert machine.config is not None


@simulate(seeds=1)
async def test_a_host_learns_that_it_is_no_member_from_a_leader_that_starts_later(
    world: World,
) -> None:
    """The first search finds no leader, and the next one is due within a second."""
    machine = Machine()
    async with machine.running():
        program = await machine.attach()
        machine.cluster = store_with("host1", "host3")
        await asyncio.sleep(2)
        assert "quorate member add host2:7001" in program.statuses[-1].warning


@pytest.mark.parametrize(
    ("port", "error", "problem"),
    [
        (7001, errno.EADDRINUSE, "port 7001 is in use"),
        (7101, errno.EADDRINUSE, "port 7101 is in use"),
        (7001, errno.EACCES, "cannot listen on port 7001"),
    ],
)
@simulate(seeds=1)
async def test_a_replica_waits_for_its_ports(
    world: World, port: int, error: int, problem: str
) -> None:
    machine = Machine()
    machine.port_errors[port] = error
    async with machine.running():
        assert problem in (await machine.attach()).statuses[0].problem
        machine.port_errors.clear()
        await asyncio.sleep(2 * CHECK_S)
        assert machine.config is not None


# Ending.


@simulate(seeds=1)
async def test_a_replica_ends_a_while_after_its_last_program(world: World) -> None:
    machine = Machine()
    async with machine.running():
        program = await machine.attach()
        assert not await machine.ends_within(IDLE_TIMEOUT_S + 1)
        program.detach()
        assert not await machine.ends_within(IDLE_TIMEOUT_S - 1)
        assert await machine.ends_within(2)


@simulate(seeds=1)
async def test_a_permanent_replica_ignores_programs_but_not_the_loss_of_its_folder(
    world: World,
) -> None:
    machine = Machine()
    async with machine.running(is_permanent=True):
        await machine.attach(takes_over=True)
        assert not await machine.ends_within(2 * CHECK_S)
        Path(SOCKET).unlink()
        assert await machine.ends_within(2 * CHECK_S)


@simulate(seeds=1)
async def test_a_replica_ends_with_the_error_of_its_server(world: World) -> None:
    machine = Machine()
    async with machine.running():
        machine.stop_signal.set_exception(StorageError("the disk has failed"))
        with pytest.raises(StorageError):
            await machine.ends_within(MOMENT_S)


@simulate(seeds=1)
async def test_serve_takes_over_although_a_program_is_attached(world: World) -> None:
    machine = Machine()
    async with machine.running():
        await machine.attach()
        await machine.attach(takes_over=True)
        assert await machine.ends_within(MOMENT_S)


@simulate(seeds=1)
async def test_a_new_secret_takes_effect_once_no_program_has_the_old_one(world: World) -> None:
    machine = Machine()
    async with machine.running():
        old = await machine.attach(version="another")
        await machine.attach(ca="another")
        assert not await machine.ends_within(MOMENT_S)
        old.detach()
        assert await machine.ends_within(MOMENT_S)


@pytest.mark.parametrize(
    ("linked", "delay_s"),
    [({"host1", "host3"}, 2 * RESTART_STAGGER_S), ({"host1"}, RESTART_DELAY_MAX_S)],
)
@simulate(seeds=1)
async def test_a_voter_waits_for_its_turn_to_restart(
    world: World, linked: set[str], delay_s: float
) -> None:
    machine = Machine()
    async with machine.running():
        machine.replicator.node.transport.linked = linked
        await machine.attach(version="another")
        old = await machine.attach()  # this cancels the restart
        assert not await machine.ends_within(delay_s + 1)
        old.detach()
        assert not await machine.ends_within(delay_s - 1)
        assert await machine.ends_within(2)


@pytest.mark.parametrize("has_started", [False, True])
@simulate(seeds=1)
async def test_a_replica_that_does_not_vote_restarts_at_once(
    world: World, has_started: bool
) -> None:
    machine = Machine()
    machine.port_errors = {} if has_started else {7001: errno.EADDRINUSE}
    machine.replicator.members.return_value["host2"] = MemberRole.LEARNER
    async with machine.running():
        await machine.attach(version="another")
        assert await machine.ends_within(MOMENT_S)


@simulate(seeds=1)
async def test_nothing_is_sent_to_a_program_whose_connection_is_closing(world: World) -> None:
    """With uvloop, such a write would raise, and end the replica."""
    programs, link = AttachedPrograms(), mock.Mock(is_closing=lambda: True)
    protocol = programs.accept()
    protocol.connection_made(link)
    protocol.data_received(encode_line(Attach.of(CONNECTION)))
    await programs.changed.wait()
    programs.publish("")
    link.write.assert_called_once_with(b"\n")


@simulate(seeds=1)
async def test_a_replica_settles_once_and_leaves_no_task_behind(world: World) -> None:
    machine, tasks = Machine(), asyncio.all_tasks()
    machine._survey_cluster = lambda _connection: asyncio.sleep(999)
    async with machine.running():
        assert not await machine.ends_within(2 * CHECK_S)
        machine.stop_signal.set_result(None)
        assert await machine.ends_within(CHECK_S)
        assert asyncio.all_tasks() <= tasks
    machine.on_settled.assert_called_once()
