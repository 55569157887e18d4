"""The blocking client in ordinary programs, which import, exit, stream and become daemons."""

import socket
from pathlib import Path
from typing import Any

import pytest

from quorate import Client, LockLost
from quorate.client.blocking.client import loop_of
from support.client.programs import Program
from support.servers.etcd import Etcd
from support.servers.postgres import role_url
from support.waiting import HANG_S, wait_until

START = f"""
import asyncio, atexit, dataclasses, os, signal, sys, threading, quorate
HANG_S = {HANG_S}
"""
WITH_CLIENT = START + "client = quorate.Client(timeout=HANG_S)"

REPORT_IMPORTS = """
class Reporter:
    def find_spec(name, *_):
        if threading.current_thread() is not threading.main_thread():
            print(name)
sys.meta_path.insert(0, Reporter)

@dataclasses.dataclass
class Counter:
    count: int = 0
    @quorate.command
    def add(self) -> None:
        self.count += 1
"""
FIRST_USES = {
    "lock": "with client.lock('a'): client.update('n', lambda n: n + 1, 0)",
    "propose": "client.propose('a', 1)",
    "list_objects": "client.list_objects()",
    "object": "it = client.replicated('a', Counter); it.call(Counter.add); next(it.changes())",
    "group": "with client.join_group('a', 1, messages=int) as group: group.send(1)",
    "members": "client.members('a')",
    "list_locks": "client.locks()",
    "break_lock": "client.break_lock('a')",
    "lease": "with client.lease(60) as lease: client.put('leased', '', lease=lease)",
    "watch": "client.put('a', ''); next(client.watch('a', resync=True))",
    "mirror": "client.mirror('settings/', dict[str, int])",
    "atomic": "client.atomic(lambda t: t.put('a', ''))()",
    "users": "client.users.whoami()",
    "list_jobs": "client.jobs.list()",
    "jobs": """
        ran = threading.Event()
        client.cron("0 3 * * *", tz="Europe/Berlin", name="b")(lambda: None)
        client.every(60, run_at_start=True, name="a")(lambda: ran.set())
        client.start()
        ran.wait()
    """,
}


def background_imports(store: object, use: str) -> list[str]:
    """Return the modules that a new program imports in other threads than its main thread."""
    with Program(store, WITH_CLIENT, REPORT_IMPORTS, FIRST_USES[use], "client.close()") as program:
        return program.finish()


@pytest.mark.parametrize("use", FIRST_USES)
def test_the_caller_imports_what_a_first_use_needs(endpoints: str, use: str) -> None:
    """The client's thread would wait forever for a module whose import a signal has suspended."""
    assert background_imports(endpoints, use) == []


def test_the_caller_imports_what_a_folder_needs(folder: Path) -> None:
    """The first call also starts the folder's server."""
    assert background_imports(folder, "lock") == []


@pytest.mark.external
def test_the_caller_imports_what_postgresql_needs(postgres_server: Any) -> None:
    """The transport is created in the client's thread, and has a further thread of its own."""
    assert background_imports(role_url(postgres_server.create_role_database()), "lock") == []


@pytest.mark.external
def test_the_caller_imports_what_etcd_needs() -> None:
    """The transport, with HTTP/2 and protobuf, is created in the client's thread."""
    with Etcd() as etcd:
        assert set(background_imports(etcd.url, "lock")) <= {"h11"}  # looked up, but not loaded


def test_a_signal_handler_can_close_the_client_during_an_import(endpoints: str) -> None:
    """SIGTERM arrives while the main thread holds the import lock to search for `colorsys`. `close`
    waits for a job whose cleanup imports `wave`. Afterwards, the suspended import must go on."""
    source = """
        began = threading.Event()
        @client.singleton("importer")
        def work(run):
            began.set()
            run.sleep(HANG_S)
            import wave
            print("cleaned up")
        class Signaller:
            def find_spec(name, *_):
                if name == "colorsys":
                    signal.raise_signal(signal.SIGTERM)
        signal.signal(signal.SIGTERM, lambda *_: (client.close(), print("closed")))
        client.start()
        began.wait()
        sys.meta_path.insert(0, Signaller)
        import colorsys
    """
    with Program(endpoints, WITH_CLIENT, source) as program:
        assert program.finish() == ["cleaned up", "closed"]


def test_a_lock_is_released_between_the_exit_handlers_after_and_before_the_import(
    endpoints: str,
) -> None:
    """Both handlers are older than the first client. The handler of multiprocessing runs before
    them, and must not release the lock. The lock's TTL outlasts the test."""
    source = f"""
        import atexit
        atexit.register(lambda: print("before the import:", lock.held, lock.locked()))
        import quorate
        atexit.register(lambda: print("after the import:", lock.held, lock.locked()))
        import multiprocessing.util
        lock = quorate.Client(timeout={HANG_S}).lock("instance", ttl=600)
        lock.acquire()
    """
    with Program(endpoints, source) as program:
        assert program.finish() == ["after the import: True True", "before the import: False False"]


def test_a_child_of_multiprocessing_releases_its_lock_at_exit(endpoints: str) -> None:
    """Only the parent runs `import quorate`. The child's handler must still have the lock, whose
    TTL outlasts the test."""
    source = """
        import multiprocessing
        def work():
            atexit.register(lambda: print("held:", lock.held, flush=True))
            lock = quorate.Client(timeout=HANG_S).lock("child", ttl=600)
            lock.acquire()
        child = multiprocessing.get_context("fork").Process(target=work)
        child.start()
        child.join()
        print("locked:", quorate.Client(timeout=HANG_S).lock("child").locked())
    """
    with Program(endpoints, START, source) as program:
        assert program.finish() == ["held: True", "locked: False"]


def test_a_read_on_a_folder_lets_other_greenlets_run(folder: Path) -> None:
    """After the first of five reads, none needs a request. If they did not yield, a greenlet that
    polls would starve the greenlet whose call it is waiting for."""
    patch = "import gevent.monkey; gevent.monkey.patch_all()"
    source = """
        state = client.replicated("a", dataclasses.make_dataclass("State", [("count", int, 0)]))
        for _ in range(5):
            other = gevent.spawn(lambda: None)
            state.read(lambda state: state.count)
            print(other.ready())
    """
    with Program(folder, patch, WITH_CLIENT, source) as program:
        assert program.finish() == ["True"] * 5


def test_calls_raise_after_a_daemon_has_closed_all_descriptors(endpoints: str) -> None:
    """python-daemon closes the descriptors of the client's event loop, which may then either crash
    or sleep forever. Both the call that finds this out and a later call must raise."""
    source = """
        import logging
        logging.disable()
        client.get("a")
        os.closerange(3, 256)
        for _ in range(2):
            try:
                client.put("a", "1")
            except quorate.ServiceError as error:
                print(type(error.__cause__).__name__)
        client.close()
    """
    with Program(endpoints, WITH_CLIENT, source) as program:
        assert program.finish()[:2] == ["OSError", "OSError"]


def test_run_raises_when_the_thread_of_the_client_has_died(endpoints: str) -> None:
    """A job stops the event loop. `run` would otherwise wait forever, and ignore SIGTERM."""
    source = """
        @client.singleton("stopper")
        async def stop():
            asyncio.get_running_loop().stop()
        try:
            client.run()
        except quorate.ServiceError as error:
            print("cause:", type(error.__cause__).__name__)
    """
    with Program(endpoints, WITH_CLIENT, source) as program:
        assert "cause: RuntimeError" in program.finish()


def test_a_fastapi_stream_frees_its_lock_after_its_reader_has_left(endpoints: str) -> None:
    """Starlette leaves the generator to the garbage collector, which runs in whichever thread
    allocates. Here that is always the client's thread. The lock's TTL outlasts the test."""
    source = """
        import fastapi, gc, socket, time, uvicorn
        app = fastapi.FastAPI()
        def rows():
            with client.lock("export", ttl=600):
                while True:
                    yield "row"
                    time.sleep(0.01)
        app.get("/")(lambda: fastapi.responses.StreamingResponse(rows()))
        @client.singleton("collector")
        async def collect():
            while True:
                await asyncio.sleep(0.1)
                gc.collect()
        gc.disable()
        gc.freeze()
        client.start()
        listener = socket.create_server(("127.0.0.1", 0))
        print(listener.getsockname()[1])
        uvicorn.Server(uvicorn.Config(app, log_level="error")).run([listener])
    """
    with (
        Program(endpoints, WITH_CLIENT, source) as server,
        Client(endpoints, timeout=HANG_S) as client,
    ):
        address, lock = ("127.0.0.1", int(server.read_line() or "")), client.lock("export")
        with socket.create_connection(address) as reader:
            reader.sendall(b"GET / HTTP/1.1\r\nHost: shop\r\n\r\n")
            wait_until(lock.locked)
        assert lock.acquire(timeout=HANG_S)
        lock.release()


@pytest.mark.parametrize("variable", [None, "./relative"])
def test_the_default_folder_stays_where_the_client_was_created(
    folder: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    variable: str | None,
) -> None:
    """The program changes its directory before the first call. A client that it creates afterwards
    starts from the new directory, and $QUORATE is still read at first use."""
    monkeypatch.delenv("QUORATE", raising=False)
    monkeypatch.chdir(folder.parent)
    with Client(timeout=HANG_S) as client:
        folder.mkdir()
        monkeypatch.chdir(folder)
        if variable:
            monkeypatch.setenv("QUORATE", variable)
        client.put("a", "1")
    assert list(folder.iterdir()) == []
    assert str(folder.parent / (variable or ".quorate")) in capsys.readouterr().err
    assert str(folder / variable if variable else folder.parent / ".quorate") in repr(Client())


def test_a_lost_lock_names_the_blocked_event_loop_but_not_a_closed_client(endpoints: str) -> None:
    """The loop is blocked until the lease of 2 s has expired. The second lease expires only because
    its client was closed, which does not release the lock."""

    async def block() -> None:
        wait_until(lambda: not lock.held)

    with Client(endpoints, timeout=HANG_S) as client:
        with pytest.raises(LockLost, match="blocked"), client.lock("slow", ttl=2) as lock:  # noqa: PT012
            loop_of(client).call(block())
            with pytest.raises(LockLost, match="blocked"):
                lock.check()
        lock = client.lock("closed", ttl=2)
        assert lock.acquire()
    wait_until(lambda: not lock.held)
    with pytest.raises(LockLost) as caught:
        lock.check()
    lock.release()
    assert "blocked" not in str(caught.value)


def test_a_client_that_outlives_its_module_is_finalized_silently() -> None:
    """At exit, Python clears the modules that are still referenced, the newest first. As under
    uWSGI, an older module keeps the client until the globals of Quorate's module are None."""
    source = "sys.kept = list(sys.modules.values()); os.client = client; del client"
    with Program("127.0.0.1:1", WITH_CLIENT, source) as program:
        assert program.finish() == []
