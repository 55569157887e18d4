"""A folder that was created by mistake must not pass for the store that was meant."""

import logging
import queue
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from quorate import AsyncClient, Client, UsageError
from quorate.sql import Outbox, create_outbox
from quorate.store.config import default_folder, location
from support.waiting import HANG_S, wait_until


@pytest.mark.parametrize(
    "path",
    [
        "connection",
        "web.quorate",
        "quorate.conf",
        "quorate.env",
        "quorate-connection",
        "QUORATE_URL",
        "etc/quorate/production",
        "run/secrets/quorate",
    ],
)
def test_a_missing_file_is_not_created_as_a_folder(
    path: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORATE", str(tmp_path / path))
    with pytest.raises(UsageError, match=path):
        AsyncClient()


@pytest.mark.parametrize(
    "path",
    [
        "store",
        "store.db",
        "url-shortener",
        "etc/.quorate",
        "etc/a/b/store",
        "tokenizer",
        "v1.2",
        "test-env",
    ],
)
def test_other_missing_paths_are_folders(path: str, tmp_path: Path) -> None:
    assert path in repr(AsyncClient(tmp_path / path))


def test_a_misspelled_connection_file_is_not_created_as_a_folder(tmp_path: Path) -> None:
    AsyncClient(tmp_path / "conection")
    (tmp_path / "connection").touch()
    AsyncClient(tmp_path / "store")
    with pytest.raises(UsageError, match="/connection"):
        AsyncClient(tmp_path / "conection")


def test_an_empty_directory_overrides_the_guess_unless_it_is_a_failed_mount(tmp_path: Path) -> None:
    for name in ("locks.env", "connection"):
        (tmp_path / name).mkdir()
    AsyncClient(tmp_path / "locks.env")
    with pytest.raises(UsageError, match="connection"):
        AsyncClient(tmp_path / "connection")


def test_the_default_folder_is_announced_when_created_and_warns_once_in_a_container(
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
) -> None:
    def levels_logged(**environment: str) -> list[int]:
        caplog.clear()
        default_folder._warn_in_container.cache_clear()
        with monkeypatch.context() as patch:
            for name, value in environment.items():
                patch.setenv(name, value)
            for _ in range(2):
                with Client(timeout=HANG_S) as client:
                    client.get("key")
        return [each.levelno for each in caplog.records if str(tmp_path) in each.getMessage()]

    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("QUORATE", raising=False)
    monkeypatch.setenv("CI", "true")  # pytest may be the command of a container
    caplog.set_level(logging.INFO, "quorate")
    assert levels_logged() == []
    (line,) = capsys.readouterr().err.splitlines()
    assert f"new, empty store in {tmp_path}" in line
    assert "QUORATE" not in line
    location.announce_new_folder(str(tmp_path / "named by the program"))
    assert not capsys.readouterr().err
    assert levels_logged(container="podman") == [logging.WARNING]
    assert levels_logged(container="podman", QUORATE="./.quorate") == []
    monkeypatch.delenv("container")
    assert levels_logged(KUBERNETES_SERVICE_HOST="10.0.0.1") == [logging.WARNING]


@pytest.mark.parametrize("is_relative", [True, False])
def test_a_folder_in_the_environment_is_announced_only_when_it_is_created(
    is_relative: bool,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    folder = str(tmp_path / ".quorate")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("QUORATE", ".quorate" if is_relative else folder)
    for _ in range(2):
        with Client(timeout=HANG_S) as client:
            client.get("key")
    (line,) = capsys.readouterr().err.splitlines()
    assert folder in line
    assert ("relative path" in line) == is_relative


@pytest.mark.parametrize(
    ("folder", "namespace", "error"),
    [("stray", "", "ForeignToken"), ("production", "staging", "DELETE FROM quorate_fence")],
)
def test_a_relay_of_another_store_or_namespace_delivers_nothing_and_does_not_stop_the_real_one(
    folder: str, namespace: str, error: str, tmp_path: Path
) -> None:
    outbox = Outbox("mail")
    delivered = queue.SimpleQueue[tuple[str, int]]()

    @contextmanager
    def worker(name: str, namespace: str = "") -> Iterator[Client]:
        with Client(tmp_path / name, namespace=namespace, timeout=HANG_S) as client:
            relay = outbox.relay(client, lambda: sqlite3.connect(tmp_path / "db", timeout=HANG_S))
            relay(lambda message: delivered.put((name + namespace, message.payload)))
            client.start()
            yield client

    def send(number: int) -> None:
        with closing(sqlite3.connect(tmp_path / "db", timeout=HANG_S)) as db, db:
            outbox.send(db, number)

    with closing(sqlite3.connect(tmp_path / "db")) as db, db:
        create_outbox(db)
    with worker("production"):
        send(1)
        assert delivered.get(timeout=HANG_S) == ("production", 1)
        with worker(folder, namespace) as stray:
            wait_until(lambda: error in repr(stray.jobs.list()))
        for number in (2, 3):  # a fenced relay would deliver 2 again and again
            send(number)
            assert delivered.get(timeout=HANG_S) == ("production", number)
