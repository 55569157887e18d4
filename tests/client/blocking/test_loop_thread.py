"""The thread of a blocking client, in programs that fork, end, are interrupted or freeze time."""

import _imp
import asyncio
import contextlib
import errno
import gc
import inspect
import re
import subprocess
import sys
import threading
import time
import weakref
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, OutcomeUnknown, Unavailable, UsageError
from quorate._util.threads import start_thread
from quorate.client.async_client import core_of
from quorate.client.blocking import client_loop, loop_thread
from quorate.client.blocking.loop_thread import LoopFuture, LoopThread
from quorate.store.transports.native.dispatcher import TIMED_OUT
from support.interrupts import TimeLimit
from support.waiting import HANG_S, wait_until

FORKING = """
import asyncio, os, quorate, sys, threading

def call(runs, *work):
    try:
        runs(*work)
    except quorate.Unavailable as error:
        said.add(str(error) if error.retryable else "not retryable")

said = set()
client = quorate.Client("127.0.0.1:1", timeout=0.1)
other = quorate.AsyncClient("127.0.0.1:1", timeout=0.1)
with client, asyncio.Runner() as runner:
    call(client.get, "a")
    call(runner.run, other.get("a"))
    if not os.fork():
        said.clear()
        call(runner.run, other.get("a"))
        sys.setswitchinterval(1e-6)
        threads = [threading.Thread(target=call, args=(client.get, "a")) for _ in range(8)]
        for work in (threading.Thread.start, threading.Thread.join):
            for thread in threads:
                work(thread)
        print(*sorted(said), len(threading.enumerate()), sep="; ", flush=True)
        os._exit(0)
    os.wait()
"""


def test_a_forked_child_has_its_own_event_loop() -> None:
    """Otherwise, parent and child would read the same connection and use the same numbers for their
    writes. One would receive the results of the other."""
    command = [sys.executable, "-Wignore:This process:DeprecationWarning", "-c", FORKING]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=60)
    assert re.fullmatch(f"([^;]*{TIMED_OUT}[^;]*; )+2\n", ran.stdout.replace("not retryable; ", ""))
    assert "not retryable; " in ran.stdout
    assert ran.stderr == ""


UNTOLD = """
import ctypes, os, quorate, signal, time

def ask():
    try:
        client.get("a")
    except quorate.Unavailable as error:
        print(error, flush=True)

client = quorate.Client("127.0.0.1:1", timeout=0.1)
ask()
time.sleep(0.1)  # until its thread waits, or else the child might miss what that had locked
if not ctypes.PyDLL(None).fork():
    signal.alarm(20)
    ask()
    client.close()
    os._exit(0)
os.wait()
"""


UNTOLD_LOOP = """
import asyncio, ctypes, os, quorate, signal, threading, time

async def ask():
    try:
        await client.get("a")
    except quorate.Unavailable as error:
        print(error, flush=True)

async def serve():
    await ask()
    served.set()
    await asyncio.sleep(60)

client, served = quorate.AsyncClient("127.0.0.1:1", timeout=0.1), threading.Event()
threading.Thread(target=asyncio.run, args=[serve()], daemon=True).start()
served.wait()
time.sleep(0.1)
if not ctypes.PyDLL(None).fork():
    signal.alarm(20)
    asyncio.run(ask())
    os._exit(0)
os.wait()
os._exit(0)
"""


@pytest.mark.parametrize("program", [UNTOLD, UNTOLD_LOOP])
def test_a_fork_that_python_does_not_know_of_is_noticed(program: str) -> None:
    """uWSGI forks in this way."""
    ran = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, timeout=60
    )
    assert ran.stdout.count(TIMED_OUT) == 2


IDLE = """
import time, quorate
client = quorate.Client("127.0.0.1:1", timeout=0.1)
try:
    client.get("a")
except quorate.Unavailable:
    pass
keeper = client._async._core._transport.connections
while not keeper.wanted._waiters:  # it has given up looking for a leader
    time.sleep(0.01)
"""


def test_a_program_with_an_idle_client_ends_without_warnings() -> None:
    ran = subprocess.run([sys.executable, "-c", IDLE], capture_output=True, text=True, timeout=60)
    assert (ran.returncode, ran.stderr) == (0, "")


FROZEN = """
import quorate, signal, time
signal.alarm(20)
time.monotonic = lambda: 0.0  # as freezegun does
try:
    quorate.Client("127.0.0.1:1", timeout=0.1).get("a")
except quorate.Unavailable as error:
    print(error)
"""


def test_calls_time_out_while_a_test_has_frozen_the_clock() -> None:
    ran = subprocess.run([sys.executable, "-c", FROZEN], capture_output=True, text=True)
    assert ran.stdout.count(TIMED_OUT) == 1


@pytest.fixture
def client() -> AsyncClient:
    return AsyncClient("127.0.0.1:1")


@pytest.fixture
def thread(client: AsyncClient) -> Iterator[LoopThread]:
    with contextlib.closing(LoopThread(client)) as thread:
        yield thread


async def current_thread() -> threading.Thread:
    return threading.current_thread()


async def wait_forever(cleanups: list[threading.Thread]) -> None:
    """Wait for a cancellation, and record the thread in which the slow cleanup ends."""
    try:
        await asyncio.Event().wait()
    finally:
        for _ in range(5):
            await asyncio.sleep(0)
        cleanups.append(threading.current_thread())


def test_closing_ends_the_calls_the_client_and_the_thread(
    thread: LoopThread, client: AsyncClient
) -> None:
    cleanups: list[threading.Thread] = []
    call = thread.submit(wait_forever(cleanups))
    loop, native = thread.start(), thread.call(current_thread())
    close = loop.close
    with mock.patch.object(loop, "close", side_effect=lambda: (time.sleep(0.02), close())):
        thread.close()
    assert (native.is_alive(), loop.is_closed(), core_of(client).closed) == (False, True, True)
    assert cleanups == [native]
    with pytest.raises(Unavailable, match="closed"):
        call.result()


def test_a_call_that_the_client_fails_on_closing_keeps_its_error(
    thread: LoopThread, client: AsyncClient
) -> None:
    async def write() -> None:
        await closed.wait()
        raise OutcomeUnknown("the write was sent")

    closed = asyncio.Event()
    call = thread.submit(write())
    with mock.patch.object(client, "close", side_effect=closed.set):
        thread.close()
    with pytest.raises(OutcomeUnknown):
        call.result()


def test_closing_raises_the_error_of_the_client(thread: LoopThread, client: AsyncClient) -> None:
    thread.start()
    with mock.patch.object(client, "close", side_effect=KeyError), pytest.raises(KeyError):
        thread.close()


@pytest.mark.parametrize("progress", ["none", "scheduled", "finished"])
def test_an_interrupted_close_still_ends_the_thread(
    thread: LoopThread, client: AsyncClient, monkeypatch: pytest.MonkeyPatch, progress: str
) -> None:
    def interrupt(shutdown: LoopFuture[None], loop: asyncio.AbstractEventLoop) -> None:
        monkeypatch.undo()
        if progress != "none":
            shutdown.start(loop)
        if progress == "finished":
            native.join()
        raise TimeLimit

    native = thread.call(current_thread())
    monkeypatch.setattr(LoopFuture, "start", interrupt)
    with pytest.raises(TimeLimit):
        thread.close()
    native.join(HANG_S)
    assert (native.is_alive(), thread.is_closed, core_of(client).closed) == (False, True, True)


def test_a_coroutine_that_is_started_twice_runs_once(thread: LoopThread) -> None:
    call = thread.submit(current_thread())
    call.start(thread.start())
    assert thread.call(current_thread()) is call.result()
    assert call.has_ended


@pytest.mark.parametrize("method", [LoopThread.call, LoopThread.submit, LoopThread.finish])
def test_a_client_that_is_closed_unused_detaches_and_discards_later_calls(
    thread: LoopThread, client: AsyncClient, method: Any
) -> None:
    with mock.patch.object(core_of(client).target, "detach") as detach:
        thread.close()
    detach.assert_called_once()
    with pytest.raises(Unavailable, match="closed"):
        method(thread, work := asyncio.sleep(0))
    assert inspect.getcoroutinestate(work) == inspect.CORO_CLOSED


def test_only_a_closed_client_is_reopened(thread: LoopThread, client: AsyncClient) -> None:
    first = thread.call(current_thread())
    thread.reopen()
    assert thread.call(current_thread()) is first
    thread.close()
    thread.reopen()
    assert thread.call(current_thread()) is not first
    assert not core_of(client).closed


def test_an_interrupted_call_is_cancelled_in_the_thread_of_the_loop(thread: LoopThread) -> None:
    def interrupt(_call: object) -> None:
        wait_until(lambda: inspect.getcoroutinestate(work) == inspect.CORO_SUSPENDED)
        raise TimeLimit

    cleanups: list[threading.Thread] = []
    work = wait_forever(cleanups)
    with mock.patch.object(LoopFuture, "wait", interrupt), pytest.raises(TimeLimit):
        thread.call(work)
    assert wait_until(lambda: cleanups) == [thread.call(current_thread())]


def test_an_error_that_nobody_waits_for_is_not_logged(thread: LoopThread) -> None:
    async def fail() -> None:
        raise OSError

    thread.start().set_exception_handler(handler := mock.Mock())
    thread.finish_in_background(fail())
    thread.close()
    gc.collect(1)
    handler.assert_not_called()


def test_the_loop_may_clean_up_and_close_but_not_wait_for_a_call(thread: LoopThread) -> None:
    """The garbage collector may end a lock's `with` block in the loop's own thread."""

    async def release() -> None:
        released.set()

    async def use() -> None:
        with pytest.raises(UsageError, match="deadlock"):
            thread.call(asyncio.sleep(0))
        thread.finish(release())
        await released.wait()
        thread.close()

    assert not thread.is_current
    loop, released = thread.start(), asyncio.Event()
    thread.call(use())
    wait_until(loop.is_closed)


def test_the_thread_ends_with_its_last_reference(client: AsyncClient) -> None:
    wait_until(LoopThread(client).start().is_closed)
    assert core_of(client).closed


def test_a_closed_or_unused_client_is_finalized_silently(client: AsyncClient) -> None:
    with mock.patch.object(sys, "unraisablehook") as report:
        LoopThread(client)
        with contextlib.closing(LoopThread(client)) as thread:
            thread.start()
        del thread
    report.assert_not_called()


def test_nothing_waits_for_the_thread_during_interpreter_shutdown(thread: LoopThread) -> None:
    loop = thread.start()
    with (
        mock.patch.object(loop_thread, "sys", is_finalizing=lambda: True),
        mock.patch.object(LoopThread, "mutex", None),  # a thread that no longer runs may hold it
    ):
        with pytest.raises(Unavailable, match="shutdown"):
            thread.call(asyncio.sleep(0))
        thread.close()
    assert not loop.is_closed()
    loop.call_soon_threadsafe(loop.stop)


@pytest.mark.parametrize("is_patched", [False, True])
def test_gevent_is_bypassed_only_if_it_has_patched_the_program(
    thread: LoopThread, is_patched: bool
) -> None:
    with mock.patch.object(loop_thread, "greenlets", is_patched=lambda: is_patched) as greenlets:
        greenlets.start_native_thread.side_effect = start_thread
        loop = thread.start()
        thread.close()
    assert loop.is_closed()
    assert greenlets.start_native_thread.called == greenlets.note_main_hub.called == is_patched


@pytest.mark.parametrize("cause", [OSError, RuntimeError], ids=["crashed", "stopped"])
def test_calls_raise_with_the_cause_once_the_loop_has_failed(
    thread: LoopThread, client: AsyncClient, monkeypatch: pytest.MonkeyPatch, cause: type[Exception]
) -> None:
    """A pending call may have sent a write, so only a later call is certain to have no effect.
    `close` must then let go of the store without the loop's help."""

    async def fail() -> None:
        if cause is OSError:
            monkeypatch.setattr(thread.start(), "_run_once", mock.Mock(side_effect=cause))
        else:
            thread.start().stop()
        await asyncio.sleep(HANG_S)

    monkeypatch.setattr(loop_thread, "WAIT_MAX_S", 0.01)
    pending = thread.submit(asyncio.sleep(HANG_S))
    assert not pending.has_ended
    for error_class in OutcomeUnknown, Unavailable:
        with pytest.raises(error_class) as caught:
            thread.call(fail())
        assert type(caught.value.__cause__) is cause
    assert pending.has_ended
    with mock.patch.object(core_of(client).target, "detach") as detach:
        thread.close()
    detach.assert_called_once()


def test_closing_returns_if_the_loop_fails_in_the_meantime(
    thread: LoopThread, client: AsyncClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The loop stops while the client is being closed, so the shutdown never has a result."""

    async def stop() -> None:
        loop.stop()
        await asyncio.sleep(HANG_S)

    loop = thread.start()
    monkeypatch.setattr(loop_thread, "WAIT_MAX_S", 0.01)
    monkeypatch.setattr(client, "close", stop)
    thread.close()


@pytest.mark.parametrize(
    ("code", "fd", "has_failed"),
    [(errno.EBADF, 0, True), (errno.EBADF, -1, False), (errno.EAGAIN, 7, False)],
    ids=["closed by the program", "closed by the loop", "full"],
)
def test_a_failed_wakeup_ends_the_calls_only_if_the_program_has_closed_the_socket(
    thread: LoopThread, code: int, fd: int, has_failed: bool
) -> None:
    """A burst of calls can fill the socket that wakes the loop. That must not disable a client."""
    socket = mock.Mock(send=mock.Mock(side_effect=OSError(code, "")), fileno=lambda: fd)
    with mock.patch.dict(client_loop.failures):
        client_loop._wake_loop(weakref.ref(thread.start()), socket)
        with pytest.raises(Unavailable) if has_failed else contextlib.nullcontext():
            thread.call(current_thread())


def test_the_loop_can_import_while_its_caller_holds_the_import_lock(thread: LoopThread) -> None:
    """A signal handler makes a call during two nested imports, which must get their lock back."""

    async def take_import_lock() -> None:
        _imp.acquire_lock()
        _imp.release_lock()

    _imp.acquire_lock()
    _imp.acquire_lock()
    try:
        thread.call(take_import_lock())
    finally:
        _imp.release_lock()  # raises unless this thread holds the lock
        _imp.release_lock()


@pytest.mark.parametrize("error", [asyncio.CancelledError, ValueError])
def test_a_call_that_its_caller_has_left_is_freed_without_a_collection(error) -> None:
    """The coroutine's frame holds an event, as that of a real call holds its client."""

    async def fail(_held):
        raise error

    gc.disable()
    try:
        with contextlib.closing(asyncio.new_event_loop()) as loop:
            alive = weakref.ref(held := asyncio.Event())
            LoopFuture(fail(held)).start(loop)
            del held
            loop.run_until_complete(asyncio.sleep(0))
        assert alive() is None
    finally:
        gc.enable()
