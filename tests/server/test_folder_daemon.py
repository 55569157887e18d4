"""A folder instead of a cluster: programs on one machine need no server."""

import asyncio
import multiprocessing
import os
import shutil
import signal
import socket
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import pytest

from campaigns.counting import Workers, server_of, stop_server
from quorate import AsyncClient, Client, Unavailable, WritesLost
from quorate._platform import local_sockets
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.errors import UsageError
from quorate.server import folder_daemon as serving
from quorate.server.folder_daemon import folder_config
from quorate.store.api import folder_layout
from quorate.store.api.folder_layout import SOCKET
from quorate.store.transports.native import folder_launcher
from support.prerequisites import require_linux
from support.servers.process import ProcessFault, is_alive
from support.waiting import HANG_S, wait_until


def expect_unavailable(folder: Path, reason: str) -> None:
    """Check that a client fails with this reason, once the server has had the time to give it.

    The call always lasts until its timeout, so the timeout starts short and doubles.
    """
    timeout_s = 1.0
    while True:
        with Client(folder, timeout=timeout_s) as client, pytest.raises(Unavailable) as caught:
            client.get("colour")
        if reason in str(caught.value):
            return
        assert timeout_s < HANG_S, caught.value
        timeout_s *= 2


def add(client: Client, times: int) -> None:
    for _ in range(times):
        client.update("n", lambda n: n + 1, default=0)


def add_as_a_new_process(folder: Path) -> None:
    add(Client(folder, timeout=HANG_S), 10)


def die_with_a_lock(folder: Path, ttl_s: float) -> None:
    with Client(folder, timeout=HANG_S).lock("report", ttl=ttl_s):
        os._exit(0)


def test_a_lock_expires_while_no_process_serves_the_folder(folder: Path) -> None:
    require_linux()
    ttl_s = 3.0
    holder = multiprocessing.get_context("spawn").Process(
        target=die_with_a_lock, args=(folder, ttl_s)
    )
    holder.start()
    holder.join()
    assert holder.exitcode == 0
    stop_server(folder, HANG_S)
    time.sleep(ttl_s)
    with Client(folder, timeout=HANG_S) as client, client.lock("report", wait=0):
        pass


def test_a_client_without_endpoints_uses_a_folder(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def put() -> None:
        async with AsyncClient(timeout=HANG_S) as client:
            await client.put("colour", "green")

    monkeypatch.delenv("QUORATE", raising=False)
    monkeypatch.chdir(folder.parent)
    asyncio.run(put())
    with Client("./.quorate", timeout=HANG_S) as client:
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
        assert "/.quorate" in capsys.readouterr().err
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
    patiently = ["--timeout", str(HANG_S)]
    assert quorate(["put", "colour", "red", "--endpoints", "./new disk", *patiently]) == 0
    assert quorate(["lock", "backup", *patiently, "--", "true"]) == 0
    assert quorate(["doctor"]) == 0
    with Client(timeout=HANG_S) as client:
        client.put("colour", "green")
    capsys.readouterr()
    assert quorate(["get", "colour", *patiently]) == 0
    assert capsys.readouterr().out == "green\n"


def test_processes_share_a_folder_however_they_were_started(folder: Path) -> None:
    """This includes clients that were used before a fork, as with gunicorn --preload."""
    client = Client(folder, timeout=HANG_S)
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
            for fault in ProcessFault:
                workers.strike(fault)
            workers.replace()
    finally:
        workers.stop()
    workers.judge()


def test_a_folder_is_served_again_when_its_socket_was_removed(folder: Path) -> None:
    """A program that cleans /tmp may remove it while the server runs."""
    with Client(folder, timeout=HANG_S) as client:
        client.put("colour", "green")
        (folder / "socket").unlink()
        with Client(folder, timeout=HANG_S) as other:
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
    monkeypatch.setattr(sys, "executable", str(python))
    monkeypatch.setattr(folder_launcher, "POLL_S", 0.1)
    try:
        with Client(folder, timeout=HANG_S) as client:
            assert client.put("colour", "green") == 1
    finally:
        os.close(os.open(pipe, os.O_WRONLY | os.O_NONBLOCK))  # raises if the process has ended


def test_one_client_of_a_process_starts_a_server_while_another_client_is_slow(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def start_slowly(folder: str) -> None:
        started.append(folder)
        if len(started) == 1:  # a further client gives up waiting for the lock in the meantime
            folder_launcher._start_server_once(folder)

    started: list[str] = []
    monkeypatch.setattr(folder_launcher, "start_server", start_slowly)
    monkeypatch.setattr(folder_layout, "LOCK_ATTEMPTS", 1)
    with folder_layout.lock_directory(tmp_path):
        for count in (1, 2):
            folder_launcher._start_server_once(str(tmp_path))
            assert len(started) == count


def test_why_a_folder_is_not_served_is_reported_although_a_hung_server_listens(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The hung server may be in another container, where it cannot be killed."""
    pipe, python = tmp_path / "pipe", tmp_path / "python"
    os.mkfifo(pipe)
    python.write_text(f'#!/bin/sh\ncat "{pipe}"\n')
    python.chmod(0o700)
    monkeypatch.setattr(sys, "executable", str(python))
    monkeypatch.setattr(folder_launcher, "POLL_S", 0.1)
    monkeypatch.chdir(tmp_path)
    with socket.socket(socket.AF_UNIX) as hangs, ThreadPoolExecutor() as threads:
        hangs.bind(SOCKET)
        hangs.listen()
        told = threads.submit(folder_launcher.start_server, ".")
        silent, _ = hangs.accept()  # the client checks whether the folder is served
        pipe.write_text("it cannot be killed")
        with pytest.raises(OSError, match=r"^it cannot be killed$"):
            told.result()
        silent.close()


def test_a_renamed_folder_keeps_its_data_when_its_server_dies(folder: Path) -> None:
    """A restored folder is renamed, because it has another name until it is complete."""
    with Client(folder, timeout=HANG_S) as client:
        client.put("colour", "green")
        present = folder.rename(folder.with_name("renamed"))
        os.kill(server_of(present), signal.SIGKILL)
        with Client(present, timeout=HANG_S) as other:
            item = other.get("colour")
    assert item is not None
    assert item.value == b"green"


def test_a_server_ends_when_its_folder_is_removed(folder: Path) -> None:
    with Client(folder, timeout=HANG_S) as client:
        client.put("colour", "green")
        server = server_of(folder)
        shutil.rmtree(folder)
        wait_until(lambda: not is_alive(server))
        with pytest.raises(WritesLost):
            client.get("colour")
        assert client.get("colour") is None


def test_a_client_is_told_if_an_older_copy_replaces_its_folder(folder: Path) -> None:
    def is_told() -> bool:
        try:
            assert client.get("later")
        except WritesLost:
            return True
        return False

    with Client(folder, timeout=HANG_S) as client:
        client.put("earlier", "")
        sockets = shutil.ignore_patterns("socket", "alive")
        copy = shutil.copytree(folder, folder.with_name("copy"), ignore=sockets)
        client.put("later", "")
        folder.rename(folder.with_name("former"))
        copy.rename(folder)
        wait_until(is_told)
        assert client.get("earlier")
        assert client.get("later") is None


def test_the_error_for_a_damaged_folder_says_how_to_save_what_is_readable(folder: Path) -> None:
    data = folder / "folder-12345678"
    data.mkdir(parents=True)
    (data / "000000000001.wal").touch()
    expect_unavailable(folder, f"`quorate backup FILE --survivor {data}`")


@pytest.mark.parametrize("names", [local_sockets.FD_DIRECTORY, "/none, as on macOS"])
def test_a_folder_may_have_a_long_path(
    names: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = tmp_path / ("long" * 30)
    folder.mkdir()
    monkeypatch.chdir(folder)
    monkeypatch.setattr(local_sockets, "FD_DIRECTORY", names)
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(SOCKET)
        server.listen()
        local_sockets.check_listening(folder / SOCKET)


def test_the_name_of_a_folder_need_not_be_valid_text(tmp_path: Path) -> None:
    folder = tmp_path / os.fsdecode(b"caf\xe9")
    folder.mkdir()
    assert folder_config(folder).clients()["n1"].encode().startswith(os.fsencode(tmp_path))


def test_clients_are_told_how_to_repair_a_damaged_folder(folder: Path) -> None:
    with Client(folder, timeout=HANG_S) as client:
        client.put("colour", "green")
    # A server that is killed would be replaced, and its successor might read the log first.
    stop_server(folder, HANG_S)
    (log,) = folder.glob("*/*.wal")
    log.write_bytes(b"")
    expect_unavailable(folder, "--survivor")


@pytest.mark.parametrize("lost", ["folder-????????", "folder-*/*.wal"])
def test_a_folder_that_has_lost_its_data_is_not_served_as_an_empty_store(
    lost: str, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with Client(folder, timeout=HANG_S) as client:
        client.put("colour", "green")
    stop_server(folder, HANG_S)
    for path in [*folder.glob(lost)]:
        path.rename(folder.parent / path.name)
    backup = folder.with_name("backup")
    assert quorate(["backup", str(backup), "--endpoints", str(folder), "--timeout", "0.1"]) != 0
    assert "`quorate restore`" in " ".join(capsys.readouterr().err.split())
    assert not backup.exists()
    expect_unavailable(folder, "`quorate restore`")


def test_a_folder_with_two_stores_is_rejected(tmp_path: Path) -> None:
    """A copy was written over another store, and either of them might be served by chance."""
    for name in ("folder-00000001", "folder-00000002"):
        (tmp_path / name).mkdir()
    with pytest.raises(UsageError, match="folder-00000001, folder-00000002"):
        folder_config(tmp_path)


def test_clients_are_told_why_a_folder_cannot_be_served(folder: Path) -> None:
    folder.write_text("a file")
    expect_unavailable(folder / "inside", "Not a directory")


def test_a_server_reaches_its_data_through_the_folder_that_it_has_entered(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """By its full path, a server whose folder was replaced would write to the new one's data."""
    monkeypatch.chdir(tmp_path)
    with (
        mock.patch.object(serving, "Server", side_effect=InterruptedError) as server,
        pytest.raises(InterruptedError),
    ):
        asyncio.run(serving.serve(Path(), lock=-1))
    config = server.call_args.args[0]
    assert Path(config.directory).parent == Path()
    assert config.clients() == {"n1": str(tmp_path)}
