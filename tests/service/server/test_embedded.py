"""A folder instead of a cluster: programs on one machine need no server."""

from __future__ import annotations

import asyncio
import contextlib
import ctypes
import errno
import multiprocessing
import os
import shutil
import signal
import socket
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock, Mock

import pytest

from quorate import AsyncClient, Client, LocalCluster, Unavailable
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.cli.service.cluster import UNAVAILABLE
from quorate.errors import UsageError
from quorate.service.api.errors import OutcomeUnknown
from quorate.service.api.messages import Report
from quorate.service.client.rpc import embedded
from quorate.service.client.rpc.admin import status
from quorate.service.config import Config, load_config
from quorate.service.server import embedded as serving
from quorate.service.server.embedded import configuration
from quorate.service.server.replica import initial_state
from service.cluster import free_port
from service.counting import HANG_S, Workers, server_of

SEEDS = int(os.environ.get("QUORATE_SEEDS", "0"))
pytestmark = pytest.mark.slow


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    """A folder that no process serves after the test."""
    yield tmp_path / "folder"
    shutil.rmtree(tmp_path, ignore_errors=True)


def add(client: Client, times: int) -> None:
    for _ in range(times):
        client.update("n", lambda n: n + 1, default=0)


def add_as_a_new_process(folder: Path) -> None:
    add(Client(folder, HANG_S), 10)


def test_a_client_without_endpoints_uses_a_folder(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def put() -> None:
        async with AsyncClient(timeout=HANG_S) as client:
            await client.put("colour", "green")

    monkeypatch.delenv("QUORATE", raising=False)
    monkeypatch.chdir(folder.parent)
    asyncio.run(put())
    with Client("./.quorate", HANG_S) as client:
        assert client.get("colour")
        monkeypatch.chdir("/")
        assert client.get("colour")
    monkeypatch.setenv("QUORATE", str(folder.parent / ".quorate"))
    with Client(timeout=HANG_S) as client:
        assert client.get("colour")


def test_commands_use_the_same_folder_and_only_writes_create_it(
    folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.delenv("QUORATE", raising=False)
    monkeypatch.chdir(folder.parent)
    for words in (["get", "colour"], ["locks"], ["watch"], ["doctor"]):
        assert quorate(words) == BAD_ARGUMENTS
        assert "there is no ./.quorate" in capsys.readouterr().err
    assert not Path(".quorate").exists()
    Path("other").mkdir()
    assert quorate(["get", "colour", "--endpoints", "./other"]) == BAD_ARGUMENTS
    assert not [*Path("other").iterdir()]
    Path("other/notes").touch()
    for words in (["put", "colour", "red"], ["lock", "backup"]):
        tail = ["--", "true"] * (words[0] == "lock")
        assert quorate([*words, "--endpoints", "./other", *tail]) == BAD_ARGUMENTS
    assert [path.name for path in Path("other").iterdir()] == ["notes"]
    Path("new disk/lost+found").mkdir(parents=True)
    assert quorate(["put", "colour", "red", "--endpoints", "./new disk"]) == 0
    assert quorate(["lock", "backup", "--", "true"]) == 0
    assert quorate(["doctor"]) == 0
    with Client(timeout=HANG_S) as client:
        client.put("colour", "green")
    capsys.readouterr()
    assert quorate(["get", "colour"]) == 0
    assert capsys.readouterr().out == "green\n"


def test_processes_share_a_folder_however_they_were_started(folder: Path) -> None:
    """This includes clients that were used before a fork, as with gunicorn --preload."""
    client = Client(folder, HANG_S)
    add(client, 1)
    processes = [
        multiprocessing.get_context("fork").Process(target=add, args=(client, 10)),
        *(
            multiprocessing.get_context(method).Process(target=add_as_a_new_process, args=(folder,))
            for method in ("fork", "spawn", "forkserver")
        ),
    ]
    for process in processes:
        process.start()
    for process in processes:
        process.join(HANG_S)
        assert process.exitcode == 0
    item = client.get("n")
    assert item is not None
    assert item.value == b"41"
    client.close()


@pytest.mark.parametrize(
    "rounds", [1, pytest.param(40, marks=pytest.mark.nightly)], ids=["", "often"]
)
def test_no_acknowledged_write_is_lost_or_repeated_when_servers_die_or_hang(
    folder: Path, rounds: int
) -> None:
    workers = Workers(folder.parent)
    try:
        workers.wait_for_more()
        for _ in range(rounds):
            for how in ("kill", "pause", "blink"):
                workers.trouble(how)
            workers.replace()
    finally:
        workers.stop()
    workers.judge()


def test_a_folder_is_served_again_when_its_socket_was_removed(folder: Path) -> None:
    """A program that cleans /tmp may remove it while the server runs."""
    with Client(folder, HANG_S) as client:
        client.put("colour", "green")
        (folder / "socket").unlink()
        with Client(folder, HANG_S) as other:
            item = other.get("colour")
    assert item is not None
    assert item.value == b"green"


def test_a_process_forked_while_a_server_started_does_not_block_the_client(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The forked process also holds the pipe that is closed when the folder is served."""
    pipe, python = folder.with_name("pipe"), folder.with_name("python")
    os.mkfifo(pipe)
    python.write_text(f'#!/bin/sh\ncat "{pipe}" &\nexec "{sys.executable}" "$@"\n')
    python.chmod(0o700)
    monkeypatch.setattr(embedded, "_python", lambda: str(python))
    monkeypatch.setattr(embedded, "LOOK_S", 0.1)
    try:
        with Client(folder, 10) as client:
            assert client.put("colour", "green") == 1
    finally:
        os.close(os.open(pipe, os.O_WRONLY | os.O_NONBLOCK))  # raises if the process has ended


def test_why_a_folder_is_not_served_is_reported_although_a_hung_server_listens(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The hung server may be in another container, where it cannot be killed."""
    pipe, python = tmp_path / "pipe", tmp_path / "python"
    os.mkfifo(pipe)
    python.write_text(f'#!/bin/sh\ncat "{pipe}"\n')
    python.chmod(0o700)
    monkeypatch.setattr(embedded, "_python", lambda: str(python))
    monkeypatch.setattr(embedded, "LOOK_S", 0.1)
    monkeypatch.chdir(tmp_path)
    with socket.socket(socket.AF_UNIX) as hangs, ThreadPoolExecutor() as threads:
        hangs.bind(embedded.SOCKET)
        hangs.listen()
        told = threads.submit(embedded._start, ".")
        silent, _ = hangs.accept()  # the client checks whether the folder is served
        pipe.write_text("it cannot be killed")
        assert told.result() == "it cannot be killed"
        silent.close()


def test_a_server_that_sorts_millions_of_keys_is_not_taken_for_a_hung_one(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """None of its threads runs meanwhile. If it were killed, its successor would have to sort
    again, and get no further."""
    folder.mkdir()
    monkeypatch.chdir(folder)
    lock = serving.enter(folder)
    ended, held = os.pipe()
    server = os.fork()
    if not server:
        serving.take(lock)
        serving.answer_for_life()
        ctypes.PyDLL(None).usleep(900_000)  # it holds the interpreter's lock, as a sort does
        os._exit(0)
    os.close(held)
    assert serving._watch(server, lock, ended) == 0
    os.close(ended)
    os.close(lock)


def test_a_renamed_folder_keeps_its_data_when_its_server_dies(folder: Path) -> None:
    """Every backup was renamed, because it has another name until it is complete."""
    with Client(folder, HANG_S) as client:
        client.put("colour", "green")
        present = folder.rename(folder.with_name("renamed"))
        os.kill(server_of(present), signal.SIGKILL)
        with Client(present, HANG_S) as other:
            item = other.get("colour")
    assert item is not None
    assert item.value == b"green"


def test_a_server_ends_when_its_folder_is_removed(folder: Path) -> None:
    with Client(folder, HANG_S) as client:
        client.put("colour", "green")
        server = server_of(folder)
        shutil.rmtree(folder)
        with contextlib.suppress(OutcomeUnknown):  # the former server cannot store it any more
            client.put("colour", "red")
        end = time.monotonic() + HANG_S
        while Path(f"/proc/{server}/cwd").exists():
            assert time.monotonic() < end
            time.sleep(0.05)
        assert client.get("colour") is None


def test_a_folder_grows_into_a_cluster_with_its_data_whichever_replica_starts_first(
    folder: Path,
) -> None:
    """Two empty replicas are a majority of three, and so could lose everything."""
    port = free_port()
    with Client(folder, HANG_S) as client:
        client.put("colour", "green")
        assert quorate(["grow", str(folder), *(f"127.0.0.1:{port + i}" for i in range(3))]) == 0
        cluster = LocalCluster(folder)
        first, *others = cluster.configs
        try:
            cluster.configs = others
            cluster.spawn()
            for config in others:
                assert until(config, lambda report: True).role == "joining"
            cluster.configs = [first, *others]
            cluster.spawn()
            assert client.get("colour")
            for config in others:
                until(config, lambda report: set(report.members.values()) == {"voter"})
                assert "removed" not in (folder / f"{config.node}.log").read_text()
            cluster.kill("n1")
            assert client.get("colour")
        finally:
            cluster.stop()


@pytest.mark.parametrize("has_data", [False, True])
def test_replicas_without_the_data_of_a_folder_do_not_found_a_cluster(
    folder: Path, has_data: bool
) -> None:
    """This happens if n1.toml was copied to its host, but the folder was not."""
    with Client(folder, HANG_S) as client:
        assert client.put("colour", "green") if has_data else client.get("colour") is None
    assert quorate(["grow", str(folder), "host1", "host2", "host3"]) == 0
    for path in folder.glob("n*.toml"):
        replica: Any = initial_state(load_config(path))
        assert replica.may_bootstrap is not has_data


@pytest.mark.parametrize("host", ["127.0.0.1", "[::1]"])
def test_a_new_folder_becomes_an_empty_cluster(folder: Path, host: str) -> None:
    if not Path("/proc/net/if_inet6").exists() and ":" in host:
        pytest.skip("this machine has no IPv6")
    (folder / "lost+found").mkdir(parents=True)  # it may be a new disk
    assert quorate(["grow", str(folder), f"{host}:{free_port()}"]) == 0
    with LocalCluster(folder) as cluster, Client(cluster.endpoints, HANG_S) as client:
        assert client.range("") == []
        client.put("colour", "green")


def test_a_folder_that_was_grown_for_the_wrong_hosts_can_be_grown_again(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with Client(folder, HANG_S) as client:
        client.put("colour", "green")
        assert quorate(["grow", str(folder), "host2", "host1"]) == 0
        assert quorate(["grow", str(folder), "host1", "host2"]) == BAD_ARGUMENTS
        out, err = capsys.readouterr()
        assert "With three, one may fail" in out
        assert "move the TOML files away" in " ".join(err.split())
        for file in folder.glob("*.toml"):
            file.unlink()
        assert quorate(["grow", str(folder), "host1", "host2"]) == 0
        assert load_config(folder / "n1.toml").clients() == {"n1": "host1:7001", "n2": "host2:7001"}


def test_a_folder_can_be_grown_elsewhere_after_the_disk_was_full(
    folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    with monkeypatch.context() as full:
        full.setattr("os.fsync", Mock(side_effect=OSError(errno.ENOSPC, "No space left")))
        assert quorate(["grow", str(folder), "a,", "b,c"]) == BAD_ARGUMENTS
    assert "No space left; when this is fixed" in " ".join(capsys.readouterr().err.split())
    assert quorate(["grow", str(folder), f"127.0.0.1:{free_port()}"]) == 0
    with LocalCluster(folder) as cluster:
        assert until(cluster.configs[0], lambda it: it.leads).members == {"n1": "voter"}


def test_a_backup_that_does_not_fit_leaves_nothing_behind(
    folder: Path,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    """The message must not blame the leader's disk, because people would delete data there."""
    with Client(folder, HANG_S) as client:
        client.put("colour", "green")
    write = AsyncMock(side_effect=Unavailable("the disk is full"))
    monkeypatch.setattr("quorate.service.client.async_client.AsyncClient.put", write)
    backup = tmp_path / "backup"
    assert quorate(["backup", str(backup), "--endpoints", str(folder)]) == UNAVAILABLE
    said = " ".join(capsys.readouterr().err.split())
    assert f"the copy cannot be written to {tmp_path}: the disk is full" in said
    assert [path.name for path in tmp_path.iterdir()] == [folder.name]


def test_the_error_for_a_damaged_folder_says_how_to_save_what_is_readable(folder: Path) -> None:
    data = folder / "folder-12345678"
    data.mkdir(parents=True)
    (data / "000000000001.wal").touch()
    with (
        Client(folder, 3) as client,
        pytest.raises(Unavailable, match=f"`quorate backup NEW --survivor {data}`"),
    ):
        client.get("colour")


def test_a_backup_ends_if_the_cluster_does(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise, backups that cron starts would pile up."""

    async def nothing(_: object) -> None:
        await asyncio.sleep(HANG_S)

    monkeypatch.setattr("quorate.service.client.rpc.watch.Watch.next", nothing)
    monkeypatch.setattr("quorate.cli.service.backup.LOOK_S", 0.01)
    answers = AsyncMock(side_effect=[None, None, Unavailable("no answer in time")])
    monkeypatch.setattr("quorate.service.client.async_client.AsyncClient.get", answers)
    nowhere = ["--endpoints", f"127.0.0.1:{free_port()}"]
    assert quorate(["backup", str(tmp_path / "backup"), *nowhere]) == UNAVAILABLE


def test_a_backup_is_a_folder_that_programs_can_use(
    folder: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """It contains no locks, because no process would ever release them."""
    backup, where = tmp_path / "backup", ["--endpoints", str(folder)]
    with Client(folder, HANG_S) as client, client.lock("invoices"):
        for number in range(1_200):
            client.put(f"key{number}", str(number))
        assert quorate(["backup", str(backup), *where]) == 0
        assert "has 1,200 keys, as of revision 1201" in capsys.readouterr().out
    with (backup / "lock").open("r+") as lock:
        assert not serving.holder(lock.fileno())  # it would remove files while `tar` reads them
    with Client(backup, HANG_S) as copy:
        assert {item.key: item.value for item in copy.range("")} == {
            f"key{number}".encode(): str(number).encode() for number in range(1_200)
        }
        assert copy.locks() == []
    assert quorate(["backup", str(backup), *where]) == BAD_ARGUMENTS
    assert "name a new folder" in capsys.readouterr().err
    assert quorate(["doctor", "--endpoints", str(backup)]) == 0
    assert quorate(["grow", str(backup), f"127.0.0.1:{free_port()}"]) == 0
    assert {path.name for path in tmp_path.iterdir()} == {"backup", folder.name}


@pytest.mark.parametrize("names", [embedded.OPEN, "/none, as on macOS"])
def test_a_folder_may_have_a_long_path(
    names: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = tmp_path / ("long" * 30)
    folder.mkdir()
    monkeypatch.chdir(folder)
    monkeypatch.setattr(embedded, "OPEN", names)
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(embedded.SOCKET)
        server.listen()
        embedded.connected(str(folder)).close()


def test_the_name_of_a_folder_need_not_be_valid_text(tmp_path: Path) -> None:
    folder = tmp_path / os.fsdecode(b"caf\xe9")
    folder.mkdir()
    assert configuration(folder).clients()["n1"].encode().startswith(os.fsencode(tmp_path))


def test_a_failed_backup_is_reported_like_other_failed_commands(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    nobody = ["--endpoints", "127.0.0.1:1", "--timeout", "0.1"]
    assert quorate(["backup", str(tmp_path / "backup"), *nobody]) == UNAVAILABLE
    assert "nothing was done" in " ".join(capsys.readouterr().err.split())
    assert quorate(["backup", str(tmp_path / "no/backup"), *nobody]) == BAD_ARGUMENTS
    assert "there is no directory" in capsys.readouterr().err


@pytest.mark.parametrize("hosts", [["h1", "h1"], ["h1:7001", "h1:7101"], ["h1:65500"], ["h1:x"]])
def test_a_folder_does_not_grow_into_a_cluster_that_cannot_run(
    folder: Path, hosts: list[str]
) -> None:
    assert quorate(["grow", str(folder), *hosts]) == BAD_ARGUMENTS
    assert not folder.exists()


def test_a_folder_with_other_contents_does_not_grow(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    folder.mkdir()
    (folder / "notes").write_text("mine")
    assert quorate(["grow", str(folder)]) == BAD_ARGUMENTS
    assert "not a folder that clients have used" in " ".join(capsys.readouterr().err.split())
    assert [path.name for path in folder.iterdir()] == ["notes"]


def until(config: Config, wanted: Callable[[Report], bool]) -> Report:
    """The report of a replica, once `wanted` accepts it."""
    end = time.monotonic() + HANG_S
    while time.monotonic() < end:
        with contextlib.suppress(Unavailable):
            report = asyncio.run(status(config.replicas[config.node].client))
            if wanted(report):
                return report
        time.sleep(0.05)
    raise AssertionError(f"{config.node} has not reached the wanted state after {HANG_S} s")


def test_clients_are_told_how_to_repair_a_damaged_folder(folder: Path) -> None:
    with Client(folder, HANG_S) as client:
        client.put("colour", "green")
        os.kill(server_of(folder), signal.SIGTERM)
        (log,) = folder.glob("*/*.wal")
        log.write_bytes(b"")
    with Client(folder, 2) as client, pytest.raises(Unavailable, match="`quorate backup` made"):
        client.get("colour")


def test_a_folder_with_two_stores_is_refused(tmp_path: Path) -> None:
    """A copy was written over another store, and either of them might be served by chance."""
    for name in ("folder-00000001", "folder-00000002"):
        (tmp_path / name).mkdir()
    with pytest.raises(UsageError, match="keep one of folder-00000001, folder-00000002"):
        configuration(tmp_path)


def test_clients_are_told_why_a_folder_cannot_be_served(folder: Path) -> None:
    folder.write_text("a file")
    with Client(folder, 0.5) as client, pytest.raises(Unavailable, match="Not a directory"):
        client.get("colour")
