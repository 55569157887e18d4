"""Starting the process that serves a folder, from any program."""

import asyncio
import contextlib
import os
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import pytest

from quorate import Unavailable, UsageError
from quorate._util import name_cache
from quorate.client.async_client import AsyncClient
from quorate.store.api.folder_layout import REVISION_FILE
from quorate.store.api.messages import Hello
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native import folder_launcher, folder_search


@pytest.mark.parametrize("kind", [Path, str])
def test_the_import_paths_of_a_program_do_not_prevent_it_from_using_a_folder(
    kind: type[Path | str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Imports silently ignore a Path, and a module may have the name of one of Python's."""
    (tmp_path / "resource.py").write_text("")
    monkeypatch.setattr(sys, "path", [kind(tmp_path), *sys.path])

    async def put() -> int:
        async with AsyncClient(tmp_path / "folder") as client:
            return await client.put("key", "value")

    assert asyncio.run(put()) == 1


def test_a_program_whose_threads_are_all_busy_reaches_the_service(tmp_path: Path) -> None:
    """Otherwise, it would lose its locks when the leader fails, just because it is busy."""
    done = threading.Event()

    async def work() -> None:
        asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(1))
        working = asyncio.create_task(asyncio.to_thread(done.wait, 10))
        try:
            assert await name_cache.resolve("localhost")
            async with AsyncClient(tmp_path / "folder") as client:
                assert await client.put("key", "value") == 1
            assert not working.done()
        finally:
            done.set()

    asyncio.run(work())


@pytest.mark.parametrize(
    ("error", "attempts"),
    [(FileNotFoundError, 1), (ConnectionRefusedError, folder_launcher.ATTEMPTS)],
)
def test_a_client_waits_only_for_the_successor_of_a_killed_server(error, attempts, monkeypatch):
    """A killed server leaves its socket, and its supervisor replaces it. Without a socket, nobody
    is about to serve the folder, and further attempts would only delay the first call."""
    check, start = mock.Mock(side_effect=error), mock.Mock()
    monkeypatch.setattr(folder_launcher.local_sockets, "check_listening", check)
    monkeypatch.setattr(folder_launcher, "_start_server_once", start)
    asyncio.run(folder_launcher.ensure_server("folder"))
    assert (check.call_count, start.call_count) == (attempts, 1)


def test_a_timeout_during_a_slow_start_names_the_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(folder_launcher, "ensure_server", lambda *_: asyncio.Event().wait())
    with pytest.raises(Unavailable, match="slow-folder"):
        asyncio.run(AsyncClient(tmp_path / "slow-folder", timeout=0.05).get("key"))


def test_the_folder_is_also_named_while_its_server_is_not_ready(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The server greets the client, but does not lead yet, and gives no reason."""

    async def ask() -> str | None:
        search = find_target(tmp_path / "slow-folder").connector()
        assert await search.connect(mock.Mock()) is None
        return search.problem

    link = mock.Mock(hello=Hello(), round_trip_s=0.001, hello_at=0.0)
    monkeypatch.setattr(folder_search, "connect", mock.AsyncMock(return_value=link))
    assert "slow-folder" in str(asyncio.run(ask()))


def test_a_frozen_program_is_told_at_once_that_it_cannot_use_a_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "frozen", True, raising=False)
    with pytest.raises(UsageError, match="quorate up"):
        asyncio.run(AsyncClient(tmp_path / "folder", timeout=3600).put("key", "value"))
    assert not (tmp_path / "folder").exists()
    with pytest.raises(Unavailable):  # it does try addresses
        asyncio.run(AsyncClient("127.0.0.1:1", timeout=0.01).get("key"))


@pytest.mark.skipif(not hasattr(os, "geteuid"), reason="Windows has no user ids")
@pytest.mark.parametrize(
    ("is_owner", "has_socket", "permitted", "is_denied"),
    [
        pytest.param(False, True, [], True, id="another user's server"),
        pytest.param(False, False, [], True, id="another user's folder"),
        pytest.param(False, True, ["socket"], False, id="root, with a server"),
        pytest.param(False, False, ["folder"], False, id="root, without a server"),
        pytest.param(True, False, [], False, id="the owner, on a read-only disk"),
    ],
)
def test_a_user_who_is_denied_access_to_a_folder_is_told_at_once(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    is_owner: bool,
    has_socket: bool,
    permitted: list[str],
    is_denied: bool,
) -> None:
    """The permissions are simulated, because the test may run as root."""
    (folder := tmp_path / "folder").mkdir()
    if has_socket:
        (folder / "socket").touch()
    monkeypatch.setattr(os, "geteuid", lambda: folder.stat().st_uid + (not is_owner))
    monkeypatch.setattr(os, "access", lambda path, *_, **__: Path(path).name in permitted)

    async def begin_search() -> None:
        find_target(folder).connector()

    denial = pytest.raises(UsageError, match=r"only the user who owns it.*quorate up")
    with denial if is_denied else contextlib.nullcontext():
        asyncio.run(begin_search())


def test_a_folder_that_has_only_a_published_revision_is_new(tmp_path: Path) -> None:
    """A server's own files must not make its folder look like a directory with other contents."""
    (tmp_path / REVISION_FILE).touch()
    assert find_target(tmp_path).exists(may_create=True)
