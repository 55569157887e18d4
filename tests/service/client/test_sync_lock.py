"""Locks of the blocking client, used like those of threading."""

from __future__ import annotations

import asyncio
import signal
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import pytest

from quorate.errors import UsageError
from quorate.service.client.sync_client import Client


def test_locks_can_be_acquired_and_released_and_know_each_threads_place(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def work() -> int:
        assert gate.acquire()
        try:
            inside.wait()  # both threads are inside
            gate.check()
            return gate.token
        finally:
            gate.release()

    monkeypatch.chdir(tmp_path)
    inside = threading.Barrier(2, timeout=20)
    with Client("./folder", timeout=30) as client, ThreadPoolExecutor(2) as threads:
        gate = client.semaphore("export", 2)
        assert len({work.result() for work in [threads.submit(work) for _ in range(2)]}) == 2
        lock = client.lock("invoices")
        assert lock.acquire()
        with pytest.raises(TimeoutError, match="not free"):
            client.lock("invoices", wait=0).acquire()
        lock.release()
        assert not lock.held
        assert client.locks() == []


def test_a_block_may_end_in_another_thread_than_it_began_in(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    with Client("./folder", timeout=30) as client, ExitStack() as stack:
        gate = client.semaphore("export", 2)
        threads = [stack.enter_context(ThreadPoolExecutor(1)) for _ in range(4)]
        for thread in threads[:2]:  # as FastAPI does with a dependency that yields
            thread.submit(gate.__enter__).result()
        for thread in threads[2:]:
            thread.submit(gate.__exit__, None, None, None).result()
        assert client.locks() == []


def test_a_coroutine_does_not_wait_for_a_lock_that_only_its_thread_can_release(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def handle_requests() -> None:
        lock = client.lock("invoices")
        gate = client.semaphore("export", 2)
        with lock, gate, gate:  # and awaits something
            for taken in (client.lock("invoices"), gate):
                with pytest.raises(UsageError, match="cannot release it while it waits"):
                    taken.acquire()
        assert lock.acquire()
        lock.release()

    monkeypatch.chdir(tmp_path)
    with Client("./folder", timeout=30) as client:
        asyncio.run(handle_requests())


class Interrupted(BaseException):
    """Like KeyboardInterrupt, which pytest would handle itself."""


def test_an_interrupted_wait_for_a_lock_leaves_the_queue(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupt(*_: object) -> None:
        raise Interrupted

    monkeypatch.chdir(tmp_path)
    former = signal.signal(signal.SIGALRM, interrupt)
    try:
        with Client("./folder", timeout=30) as client, client.lock("invoices"):
            waiter = threading.Thread(target=alarm_when_two_are_there, args=(client,))
            waiter.start()
            with pytest.raises(Interrupted), client.lock("invoices"):
                pass
            waiter.join()
            assert len(client.locks()) == 1
    finally:
        signal.signal(signal.SIGALRM, former)


def alarm_when_two_are_there(client: Client) -> None:
    while len(client.locks()) < 2:
        time.sleep(0.01)
    signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGALRM)
