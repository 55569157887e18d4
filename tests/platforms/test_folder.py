"""The default folder: its server is started by clients, outlives them, and may be terminated."""

import contextlib
import os
import random
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psutil
import pytest

from quorate import Client, Fenced, fence_file
from quorate._platform import file_locks, files, local_sockets, processes
from quorate.store.api import folder_layout
from quorate.store.api.folder_layout import LOCK_FILE, SOCKET, data_directories
from quorate.store.replication.snapshots import SAVING_FILE
from support.meta.source import BLOCK
from support.paths import ROOT
from support.programs import is_running, running, with_descendants
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.nightly
TERMINATIONS = {"write": 20, "snapshot": 15, "compaction": 15}
UNFINISHED_FILES = {"snapshot": SAVING_FILE, "compaction": "new"}
"""The files that exist only during these phases."""
BALLAST = bytes(512 << 10)
"""A value that makes the log grow, so that snapshots and compactions are frequent."""


@pytest.fixture
def directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.delenv("QUORATE", raising=False)
    (tmp_path / "Zoë's 文件").mkdir()
    return tmp_path / "Zoë's 文件"


def server_of(folder: Path) -> psutil.Process | None:
    fd = files.open_descriptor(folder / LOCK_FILE, os.O_RDWR, 0)
    try:
        with contextlib.suppress(psutil.NoSuchProcess):
            return psutil.Process(pid) if (pid := file_locks.holder(fd)) > 0 else None
    finally:
        os.close(fd)


def test_the_worker_of_the_first_page_survives_its_first_process(directory: Path) -> None:
    blocks = BLOCK.findall((ROOT / "docs/index.md").read_text("utf-8"))
    (program,) = [text for _, _, text in blocks if "@client.singleton" in text]
    (directory / "worker.py").write_text(program, "utf-8")
    folder = directory / ".quorate"
    with running(directory, "worker.py") as first:
        sender = int(first.wait_for(r"\d+(?= sends the mail)"))
        server = server_of(folder)
        assert server not in with_descendants(first.process.pid)
        with running(directory, "worker.py") as second:
            with Client(folder, timeout=HANG_S) as client:
                wait_until(lambda: client.jobs.list()[0].workers == 2)
            assert "sends" not in second.output
            psutil.Process(sender).kill()
            second.wait_for("sends the mail")
            assert server_of(folder) == server
            assert second.press_ctrl_c() == 0, second.output
    wait_until(lambda: not is_running(server))  # it is idle


def test_a_server_that_hangs_is_replaced(directory: Path) -> None:
    with Client(directory, timeout=HANG_S) as client:
        client.put("colour", "green")
        server = server_of(directory)
        server.suspend()
        assert client.get("colour").value == b"green"
        wait_until(lambda: not is_running(server))


def test_a_server_accepts_more_clients_than_select_can_watch_on_windows(directory: Path) -> None:
    processes.raise_file_limit()
    with Client(directory, timeout=HANG_S) as client, contextlib.ExitStack() as connections:
        client.put("colour", "green")
        for _ in range(600):
            connection = local_sockets.connect_blocking(directory / SOCKET, HANG_S)
            assert connections.enter_context(connection).recv(1)  # the server's greeting
        assert client.get("colour").value == b"green"


def test_a_former_holder_cannot_write_a_fenced_file(directory: Path) -> None:
    report = directory / "report.csv"
    with (
        Client(directory / "store", timeout=HANG_S) as client,
        client.lock("former", ttl=HANG_S) as former,
        client.lock("new", ttl=HANG_S) as new,
    ):
        for lock in (former, new):
            with fence_file(report, lock):
                report.write_text(lock.name)
        with pytest.raises(Fenced), fence_file(report, former):
            report.write_text("late")
    assert report.read_text() == "new"


class Writers:
    """Clients that write without a pause, and remember what was acknowledged."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.revisions: dict[str, int] = {}
        self.tokens: list[int] = []
        self._stop = threading.Event()

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        with ThreadPoolExecutor() as threads:
            steps = (self._put, self._put, self._lock, self._lock, self._grow_the_log)
            self._futures = [threads.submit(self._repeat, step) for step in steps]
            try:
                yield
            finally:
                self._stop.set()
        for future in self._futures:
            future.result()

    def wait_for_more(self) -> None:
        writes, tokens = len(self.revisions), len(self.tokens)

        def has_progressed() -> bool:
            assert not [future.result() for future in self._futures if future.done()]
            return len(self.revisions) > writes + 4 and len(self.tokens) > tokens + 2

        wait_until(has_progressed)

    def _repeat(self, step: Callable[[Client], None]) -> None:
        with Client(self.folder, timeout=HANG_S) as client:
            while not self._stop.is_set():
                step(client)

    def _put(self, client: Client) -> None:
        key = f"written/{random.randbytes(8).hex()}"
        self.revisions[key] = client.put(key, key)

    def _grow_the_log(self, client: Client) -> None:
        client.compact(client.put(f"ballast/{random.randrange(4)}", BALLAST))

    def _lock(self, client: Client) -> None:
        with client.lock("report", ttl=HANG_S) as lock:
            self.tokens.append(lock.token)


def phases_in(data: Path) -> list[str]:
    """What the server is doing, or was doing when it died. Clients are writing in each phase."""
    return [name for name, file in UNFINISHED_FILES.items() if (data / file).exists()] or ["write"]


def terminate_during(phase: str, folder: Path) -> str:
    """Terminate the server when a phase begins, and return the phase that was interrupted."""
    (data,) = data_directories(folder)
    server = wait_until(lambda: server_of(folder))
    deadline = time.monotonic() + HANG_S
    while phase not in phases_in(data):
        assert time.monotonic() < deadline, f"no {phase} has begun"
        time.sleep(0.001)
    server.kill()
    while is_running(server):
        time.sleep(0.001)
    interrupted = phases_in(data)
    return phase if phase in interrupted else interrupted[0]


def test_terminations_of_the_server_lose_no_write_and_repeat_no_token(
    directory: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Under Wine, a server starts so slowly that the waiting clients would start a second one.
    monkeypatch.setattr(folder_layout, "LOCK_ATTEMPTS", 500)
    monkeypatch.setattr(folder_layout, "LOCK_RETRY_S", HANG_S / 500)
    writers = Writers(directory)
    interrupted = Counter[str]()
    with writers.running():
        while missing := Counter(TERMINATIONS) - interrupted:
            assert interrupted.total() < 1000, interrupted
            writers.wait_for_more()
            interrupted[terminate_during(random.choice([*missing]), directory)] += 1
        writers.wait_for_more()
    with Client(directory, timeout=HANG_S) as client:
        stored = {item.key.decode(): item.mod_revision for item in client.range(prefix="written/")}
    assert stored == writers.revisions
    assert writers.tokens == sorted(set(writers.tokens))
    print(f"{dict(interrupted)}: {len(stored)} writes, {len(writers.tokens)} tokens")
