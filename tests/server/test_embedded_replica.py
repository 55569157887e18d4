"""Programs that start their own replicas, on real processes."""

import asyncio
import os
import re
import shutil
import socket
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorate import AsyncClient, Client, Unauthenticated, UsageError
from quorate.cli import run as quorate
from quorate.server.embedded_replica import RESTART_DELAY_MAX_S, RestartDelay
from quorate.store.api import attachment
from quorate.store.api.folder_layout import LOG_FILE
from quorate.store.config.addresses import address
from quorate.store.config.embedded import node_name
from quorate.store.config.location import resolve
from quorate.store.transports.native import folder_launcher
from support.server.monitored import fetch
from support.servers.process import Process, ProcessFault
from support.system.embedded import (
    EmbeddedHosts,
    bootstrap,
    error_with,
    kill_replicas,
    replica_processes,
)
from support.system.failover import wait_for_settled_leader
from support.waiting import HANG_S, wait_until


@pytest.fixture
def hosts(tmp_path: Path) -> Iterator[EmbeddedHosts]:
    with EmbeddedHosts(tmp_path / "state") as hosts:
        yield hosts


def patch_replicas(monkeypatch: pytest.MonkeyPatch, statement: str) -> None:
    """Let each new replica first run a statement on `embedded_replica` or `attachment`."""

    def command(module: str) -> tuple[list[str], dict[str, str]]:
        program = (
            "from quorate.server import embedded_replica\n"
            "from quorate.store.api import attachment\n"
            f"{statement}\nimport runpy; runpy.run_module({module!r}, run_name='__main__')"
        )
        return [sys.executable, "-c", program], dict(os.environ)

    monkeypatch.setattr(folder_launcher, "module_command", command)


def colour(client: Client) -> bytes:
    return client.get("colour").value


def test_the_bootstrap_needs_all_hosts_and_later_calls_need_two(
    hosts: EmbeddedHosts, caplog: pytest.LogCaptureFixture
) -> None:
    secret = resolve(hosts.init(3)).secret.reveal()
    first, second = hosts.client(0), hosts.client(1)
    error = error_with(first, "quorate bootstrap", node_name(hosts.endpoints[2]))

    hosts.client(2)  # makes no call
    assert quorate(["bootstrap", "--endpoints", hosts.string]) == 0
    first.put("colour", "green")
    first.close()
    kill_replicas(hosts.folder(0))
    assert colour(second) == b"green"

    commands = [" ".join(process.cmdline()) for process in replica_processes(hosts.state)]
    files = [file.read_text("latin-1") for file in hosts.state.rglob("*") if file.is_file()]
    assert len(commands) >= 4
    assert secret[4:36] not in "".join([error, caplog.text, repr(second), *commands, *files])


def test_a_trial_on_one_host_fails_the_bootstrap_of_three(
    hosts: EmbeddedHosts, caplog: pytest.LogCaptureFixture, capsys: pytest.CaptureFixture[str]
) -> None:
    """The first host still has the store of a trial, and starts after the second one."""
    (trial,) = hosts.start(1)
    trial.put("colour", "green")
    trial.close()
    kill_replicas(hosts.state)

    hosts.init(3)
    error_with(hosts.client(1), "quorate bootstrap")  # its replica runs, and has found no leader
    assert colour(hosts.client(0)) == b"green"
    assert quorate(["bootstrap", "--endpoints", hosts.string]) != 0
    assert hosts.endpoints[2] in capsys.readouterr().err
    wait_until(lambda: f"quorate member add {hosts.endpoints[1]}" in caplog.text)


def test_an_asyncio_client_starts_all_replicas_of_its_machine(hosts: EmbeddedHosts) -> None:
    async def put() -> None:
        async with AsyncClient(hosts.init(2), timeout=HANG_S) as client:
            await asyncio.to_thread(bootstrap, hosts.string)
            await client.put("colour", "green")

    asyncio.run(put())
    pids = hosts.pid(0), hosts.pid(1)
    assert colour(hosts.client(0)) == b"green"
    assert (hosts.pid(0), hosts.pid(1)) == pids  # they have outlived the first client


def test_a_busy_program_confirms_its_reads_at_the_replicas_of_other_hosts(
    hosts: EmbeddedHosts, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A leader responds without confirmation only to a client that has logged in at a follower,
    which a client does after 32 reads. The replicas count such reads in their metrics."""

    def reads_confirmed_by_clients() -> float:
        ports = [int(endpoint.rpartition(":")[2]) + 200 for endpoint in hosts.endpoints[:3]]
        metrics = "".join(fetch(f"http://127.0.0.1:{port}/metrics").text for port in ports)
        return sum(map(float, re.findall(r'confirmed_by="client"} (\S+)', metrics)))

    monkeypatch.setenv("QUORATE_LISTEN_HTTP", "127.0.0.1")
    writer, reader, _ = hosts.start(3)
    writer.put("colour", "green")
    wait_until(
        lambda: {colour(reader) for _ in range(50)} == {b"green"} and reads_confirmed_by_clients()
    )
    writer.put("colour", "red")
    assert colour(reader) == b"red"


def test_an_idle_program_keeps_its_replica_running_until_it_closes_its_client(
    hosts: EmbeddedHosts, monkeypatch: pytest.MonkeyPatch
) -> None:
    patch_replicas(monkeypatch, "embedded_replica.IDLE_TIMEOUT_S = 3")
    (client,) = hosts.start(1)
    for fault in (ProcessFault.PAUSE.strike, lambda _: kill_replicas(hosts.state)):
        fault(pid := wait_until(lambda: hosts.pid(0)))
        wait_until(lambda pid=pid: hosts.pid(0) not in (0, pid))
        wait_until(lambda: quorate(["status", "--endpoints", hosts.string]) == 0)

    client.close()
    wait_until(lambda: not replica_processes(hosts.state))


def test_a_leader_whose_last_program_has_ended_hands_over(
    hosts: EmbeddedHosts, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The leader's own log names its successor, so the election was over before it exited."""
    patch_replicas(monkeypatch, "embedded_replica.IDLE_TIMEOUT_S = 3")
    clients = hosts.start(3)
    clients[0].put("colour", "green")
    names = [node_name(endpoint) for endpoint in hosts.endpoints[:3]]
    index = names.index(wait_for_settled_leader(hosts.string))
    log = hosts.folder(index) / LOG_FILE
    logged = len(log.read_text())

    clients.pop(index).close()
    wait_until(lambda: not replica_processes(hosts.folder(index)))
    del names[index]
    assert any(f"{name} is the leader" in log.read_text()[logged:] for name in names)
    assert colour(clients[0]) == b"green"


def test_a_replica_is_upgraded_once_no_program_has_the_old_release(
    hosts: EmbeddedHosts, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as old_release:
        old_release.setattr(attachment, "__version__", "0.0.1")
        patch_replicas(
            old_release, "attachment.__version__ = '0.0.1'; embedded_replica.RESTART_STAGGER_S = 0"
        )
        (old,) = hosts.start(1)
        old.put("colour", "green")
    pid = hosts.pid(0)

    with Client(hosts.string, timeout=HANG_S) as new:
        assert colour(new) == b"green"
        assert hosts.pid(0) == pid
        old.close()
        wait_until(lambda: hosts.pid(0) not in (0, pid))
        assert colour(new) == b"green"


def test_hosts_that_are_deployed_together_restart_one_by_one() -> None:
    waiting = {position: RestartDelay(0) for position in range(3)}
    back_at = []
    for now in range(int(RESTART_DELAY_MAX_S)):
        all_up = all(moment <= now for moment in back_at)
        for position in list(waiting):
            if waiting[position].is_over(now, position, all_connected=all_up):
                del waiting[position]
                back_at.append(now + 5)
        assert sum(moment > now for moment in back_at) <= 1
    assert not waiting
    assert RestartDelay(0).is_over(RESTART_DELAY_MAX_S, 0, all_connected=False)


@pytest.mark.parametrize("offset", [0, 100], ids=["client port", "peer port"])
def test_a_busy_port_fails_calls_until_it_is_free(hosts: EmbeddedHosts, offset: int) -> None:
    host, port = address(hosts.endpoints[0])
    with socket.create_server((host, port + offset)):
        client = hosts.client(0, hosts.init(1))
        error_with(client, f"port {port + offset}")
    bootstrap(hosts.string)
    assert client.get("colour") is None


def test_a_host_with_a_mistake_gets_an_error_while_the_others_work(hosts: EmbeddedHosts) -> None:
    other_secret = hosts.init(3)
    first, _, third = hosts.start(3)
    first.put("colour", "green")

    third.close()
    with hosts.client(2, other_secret) as wrong:
        error_with(wrong, "secret", "QUORATE")
    kill_replicas(hosts.folder(2))

    shutil.rmtree(hosts.folder(2) / "data")
    third = hosts.client(2)
    error_with(third, f"move {hosts.folder(2)}")
    assert colour(first) == b"green"
    hosts.folder(2).rename(hosts.state / "damaged")
    assert colour(third) == b"green"


def test_an_edited_list_of_hosts_creates_no_store(
    hosts: EmbeddedHosts, caplog: pytest.LogCaptureFixture
) -> None:
    first = hosts.client(0, hosts.init(2))
    with (
        hosts.client(1, hosts.string.replace(f"{hosts.endpoints[0]},", "")),
        pytest.raises(UsageError, match="the same members"),
    ):
        bootstrap(hosts.string)
    kill_replicas(hosts.folder(1))

    second = hosts.client(1)
    bootstrap(hosts.string)
    second.put("colour", "green")
    assert colour(first) == b"green"

    assert colour(hosts.client(2, hosts.string.replace("@", f"@{hosts.endpoints[2]},"))) == b"green"
    wait_until(lambda: f"member add {hosts.endpoints[2]}" in caplog.text)


def test_only_the_string_says_where_the_data_is(hosts: EmbeddedHosts, tmp_path: Path) -> None:
    hosts.start(1)[0].put("colour", "green")
    hosts.stop()
    for variable in "HOME", "XDG_STATE_HOME", "QUORATE_DIRECTORY":
        os.environ[variable] = str(tmp_path / "other")  # `hosts` restores it
    client = hosts.client(0)
    assert colour(client) == b"green"

    hosts.folder(0).rename(hosts.state / "moved")
    wait_until(lambda: hosts.pid(0))  # the replica has noticed, and another has been started
    error_with(client, "mount the volumes", str(hosts.folder(0)))


def test_a_new_cluster_is_created_from_the_folder_of_a_survivor(
    hosts: EmbeddedHosts, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    hosts.start(2)[0].put("colour", "green")
    file = str(tmp_path / "saved")
    backup = ["backup", file, "--survivor", str(hosts.folder(0))]
    assert quorate(backup) != 0
    hosts.stop()
    assert quorate(backup) == 0
    assert "one minute after the last program" in " ".join(capsys.readouterr().err.split())

    assert quorate(["restore", file, hosts.endpoints[0], "--embedded", f"--dir={hosts.state}"]) == 0
    assert colour(hosts.client(0, capsys.readouterr().out)) == b"green"


def test_a_new_secret_keeps_the_data_and_excludes_the_old_token(hosts: EmbeddedHosts) -> None:
    hosts.start(1)[0].put("colour", "green")
    leaked = resolve(hosts.string).credentials
    hosts.stop()

    assert colour(hosts.client(0, hosts.init(1))) == b"green"
    (ca,) = resolve(hosts.string).credentials.ca
    thief = Client(f"quorate://{leaked.token}@{hosts.endpoints[0]}?ca={ca}", timeout=HANG_S)
    with thief, pytest.raises(Unauthenticated):
        colour(thief)


def test_commands_that_inspect_start_no_replica(hosts: EmbeddedHosts, tmp_path: Path) -> None:
    os.environ["QUORATE"] = hosts.init(1)
    assert quorate(["status"]) != 0
    lists = "jobs", "objects", "locks", "limits", "user list", "role list", "token list"
    for command in (*lists, "doctor", "get colour", "whoami", f"backup {tmp_path}"):
        assert quorate([*command.split(), "--timeout", "0.1"]) in (1, 3), command
        assert not hosts.state.exists(), command


@pytest.mark.parametrize("command", ["bootstrap --wait 0.1", "doctor --timeout 0.1"])
def test_a_command_that_reaches_no_replica_names_the_variable_for_nat(
    hosts: EmbeddedHosts, capsys: pytest.CaptureFixture[str], command: str
) -> None:
    """Behind NAT, a host does not find its own address in the list, and so starts no replica."""
    os.environ["QUORATE"] = hosts.init(3)
    capsys.readouterr()
    assert quorate(command.split()) != 0
    assert "QUORATE_NODE" in "".join(capsys.readouterr())


def test_the_data_of_a_folder_moves_to_a_cluster_on_which_the_commands_work(
    hosts: EmbeddedHosts, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def run(*arguments: object) -> str:
        capsys.readouterr()
        assert quorate(list(map(str, arguments))) == 0
        return capsys.readouterr().out.strip()

    with Client(tmp_path / "folder", timeout=HANG_S) as client:
        client.put("colour", "green")
    run("backup", tmp_path / "first", "--retire", "--endpoints", tmp_path / "folder")
    hosts.string = run(
        "restore", tmp_path / "first", *hosts.endpoints[1::-1], "--embedded", "--dir", hosts.state
    )
    hosts.client(0)
    assert colour(hosts.client(1)) == b"green"

    os.environ.update(QUORATE=hosts.string, QUORATE_NODE="none")
    assert "1 key" in run("backup", tmp_path / "second")
    run("user", "set", "alice", "--timeout", HANG_S)
    alice = run("token", "create", "alice", "--timeout", HANG_S)
    assert resolve(alice).secret is None
    assert "alice" in run("whoami", "--endpoints", alice, "--timeout", HANG_S)


def test_serve_takes_over_from_a_program_and_hands_back(
    hosts: EmbeddedHosts, tmp_path: Path
) -> None:
    (client,) = hosts.start(1)
    client.put("colour", "green")
    command = [sys.executable, "-m", "quorate", "serve"]
    environment = os.environ | {"QUORATE": hosts.string}

    with Process(command, tmp_path / "first.log", env=environment) as permanent:
        wait_until(lambda: hosts.pid(0) == permanent.pid)
        assert colour(client) == b"green"
        with Process(command, tmp_path / "second.log", env=environment) as second:
            assert second.wait() != 0
            assert str(permanent.pid) in second.output
        assert permanent.stop() == 0
    assert colour(client) == b"green"
