"""Locks of the blocking client, used like those of threading."""

import asyncio
import contextlib
import contextvars
import gc
import itertools
import signal
import subprocess
import sys
import threading
import uuid
from collections.abc import Coroutine, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate.client.async_client import AsyncClient
from quorate.client.blocking import lock as lock_module
from quorate.client.blocking.client import Client, loop_of
from quorate.client.blocking.loop_thread import LoopFuture
from quorate.errors import UsageError
from quorate.recipes.locks.lock_ownership import Hold
from quorate.store.api.errors import LockLost
from quorate.testing import temporary_store
from support.client.helpers import spy
from support.interrupts import TimeLimit
from support.waiting import HANG_S, wait_until


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("locks") / "folder"


@pytest.fixture
def client(folder: Path) -> Iterator[Client]:
    with Client(folder, timeout=30) as client:
        yield client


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
        assert lock.locked()
        assert not client.lock("invoices", wait=0).acquire()
        assert lock.acquire(blocking=False) is False
        assert threads.submit(lock.acquire, timeout=0.01).result() is False
        lock.release()
        assert not lock.held
        assert not lock.locked()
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
    client: Client,
) -> None:
    async def handle_requests() -> None:
        lock = client.lock("invoices")
        gate = client.semaphore("export", 2)
        with lock, gate, gate:  # and awaits something
            for taken in (client.lock("invoices"), gate):
                with pytest.raises(UsageError, match="deadlock"):
                    taken.acquire()
        assert lock.acquire()
        lock.release()

    asyncio.run(handle_requests())


def test_a_nested_acquisition_raises_at_once(client: Client, folder: Path) -> None:
    async def in_a_coroutine() -> None:
        async with AsyncClient(folder, timeout=30) as other, other.lock("nested"):
            pass

    lock = client.lock("nested")
    with Client(folder, timeout=30) as other, lock:
        for inner in (lock, client.lock("nested"), other.lock("nested")):
            with pytest.raises(UsageError, match="deadlock"), inner:
                pass
        with pytest.raises(TimeoutError, match="deadlock"), other.lock("nested", wait=600):
            pass
        with pytest.raises(UsageError, match="deadlock"):
            asyncio.run(in_a_coroutine())
        assert lock.held


def test_a_coroutine_does_not_block_the_task_that_holds_the_lock(client: Client) -> None:
    async def take() -> None:
        with client.lock("tasks"):
            await asyncio.sleep(0)

    async def main() -> list[BaseException | None]:
        return list(await asyncio.gather(take(), take(), return_exceptions=True))

    first, second = asyncio.run(main())
    assert first is None
    assert isinstance(second, UsageError)


def test_the_thread_of_a_pool_waits_for_a_block_that_it_entered_for_another_request(
    client: Client,
) -> None:
    lock = client.lock("requests")
    with ThreadPoolExecutor(1) as pool:  # as in AnyIO, each call has a context of its own
        first = pool.submit(contextvars.copy_context().run, lock.__enter__).result()
        second = pool.submit(contextvars.copy_context().run, lock.__enter__)
        while len(client.locks()) < 2:
            assert not second.done()
        lock.__exit__(None, None, None)
        assert (second.result().held, first.held) == (True, False)
        lock.__exit__(None, None, None)


def test_a_thread_that_has_failed_to_enter_ends_no_block_after_another_refusal(client):
    """Its teardown calls `__exit__` anyway, which must leave the lock with the main thread."""
    lock = client.lock("teardown", wait=0)
    with ExitStack() as stack, ThreadPoolExecutor(1) as pool:
        stack.enter_context(lock)
        assert isinstance(pool.submit(lock.__enter__).exception(), TimeoutError)
        assert not pool.submit(lock.acquire, blocking=False).result()
        assert isinstance(pool.submit(lock.__exit__, None, None, None).exception(), UsageError)
        assert lock.held


def test_a_thread_cannot_release_the_hold_of_another(client: Client) -> None:
    def intrude() -> None:
        assert not lock.acquire(blocking=False)
        assert not lock.held
        with pytest.raises(UsageError, match="release"):
            lock.release()

    lock = client.lock("owned")
    with ThreadPoolExecutor(1) as pool:
        with lock as hold:
            pool.submit(intrude).result()
            assert pool.submit(lambda: hold.token).result() == lock.token > 0
        lock.acquire()
        pool.submit(intrude).result()
        lock.release()
    with pytest.raises(UsageError, match="release"):
        lock.release()


GREENLETS = """
from gevent import monkey; monkey.patch_all()
import sys, gevent, quorate

def work():
    with lock:
        gevent.sleep(0.05)
        return lock.token

def intrude():
    try:
        lock.release()
    except quorate.UsageError:
        return "refused"

with quorate.Client(sys.argv[1], timeout=30) as client:
    lock = client.lock("greenlets")
    print(len({each.get() for each in [gevent.spawn(work) for _ in range(3)]}))
    with lock:
        print(gevent.spawn(intrude).get(), lock.acquire(timeout=600))
"""


def test_under_gevent_each_greenlet_is_an_owner(folder: Path) -> None:
    command = [sys.executable, "-c", GREENLETS, str(folder)]
    ended = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    assert ended.stdout.split() == ["3", "refused", "False"], ended.stderr


def test_a_lock_decorates_only_functions_that_run_when_they_are_called(client: Client) -> None:
    def generator() -> Iterator[None]:
        yield

    lock = client.lock("decorated")

    @lock
    def work(number: int) -> tuple[int, bool]:
        return number, lock.held

    assert (work(number=1), lock.locked(), work.__name__) == ((1, True), False, "work")
    with pytest.raises(TypeError, match="function"):
        lock("work")
    for function in (generator, asyncio.sleep):
        with pytest.raises(TypeError, match="Lock"):
            lock(function)


def test_the_holder_learns_that_its_lock_was_broken_long_before_a_renewal(client: Client) -> None:
    def work() -> None:
        with client.lock("broken", ttl=3600) as lock:
            assert client.break_lock("broken")
            wait_until(lambda: not lock.held)

    with pytest.raises(LockLost):
        work()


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
        with Client("./folder", timeout=30) as client:
            with ThreadPoolExecutor(1) as holder:
                assert holder.submit(client.lock("invoices").acquire).result()
            waiter = threading.Thread(target=alarm_when_two_are_there, args=(client,))
            waiter.start()
            with pytest.raises(Interrupted), client.lock("invoices"):
                pass
            waiter.join()
            assert len(client.locks()) == 1
    finally:
        signal.signal(signal.SIGALRM, former)


def alarm_when_two_are_there(client: Client) -> None:
    wait_until(lambda: len(client.locks()) >= 2)
    signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGALRM)


def test_a_block_that_has_released_its_lock_raises_unless_it_has_another_error(
    client: Client,
) -> None:
    def work(error: Exception | None) -> None:
        with ExitStack() as stack:
            stack.enter_context(lock).publish("ready")
            assert lock.state().value == b"ready"
            lock.release()
            assert not lock.locked()
            if error is not None:
                raise error

    lock = client.lock("early")
    with pytest.raises(LockLost):
        work(None)
    with pytest.raises(KeyError):
        work(KeyError())


def test_a_block_may_be_left_and_entered_again_by_hand(client: Client) -> None:
    lock = client.lock("paused")
    with lock:
        lock.__exit__(None, None, None)
        lock.__enter__()
    assert not lock.locked()


def test_a_lock_has_no_token_after_a_release_through_a_closed_client(folder: Path) -> None:
    client = Client(folder, timeout=30, namespace=uuid.uuid4().hex)  # the lock stays behind
    with contextlib.suppress(LockLost), client.lock("closed") as lock:
        client.close()
    assert lock.token == 0


@pytest.mark.parametrize("is_interrupted", [False, True])
def test_a_released_lock_keeps_nothing_of_its_owner(client: Client, is_interrupted: bool) -> None:
    lock = client.lock("forgotten")
    assert lock.acquire()
    errors = itertools.chain([TimeLimit] * is_interrupted, itertools.repeat(mock.DEFAULT))
    with (
        mock.patch.object(lock._holds, "discard", wraps=lock._holds.discard, side_effect=errors),
        contextlib.suppress(TimeLimit),
    ):
        lock.release()
    assert lock.lineage is None
    assert loop_of(client) not in [loop for loop, _ in lock_module._acquired.values()]
    wait_until(lambda: not lock.locked())


def test_only_an_interrupted_release_returns_before_the_store_has_responded(client: Client) -> None:
    def interrupt(cleanup: Coroutine[Any, Any, None]) -> None:
        cleanup.close()
        raise TimeLimit

    lock = client.lock("hurried", ttl=10 * HANG_S)
    with mock.patch.object(loop_of(client), "finish", interrupt), pytest.raises(TimeLimit), lock:
        pass
    wait_until(lambda: not lock.locked())


@pytest.fixture
def scope(monkeypatch: pytest.MonkeyPatch) -> mock.Mock:
    """A scope that defers every release, as a transaction of Django does."""
    scope = mock.Mock()
    scope.take_back.return_value = False
    monkeypatch.setattr(lock_module, "_scope", scope)
    return scope


def test_a_scope_keeps_a_lock_and_hands_it_back(client: Client, scope: mock.Mock) -> None:
    def take_back(hold: Hold) -> bool:
        hold.contender = contender
        return True

    lock = client.lock(uuid.uuid4().hex, wait=0)
    with lock:
        token = lock.token
    assert not lock.acquire()
    ((contender, release),) = [call.args for call in scope.defer.call_args_list]

    scope.take_back = take_back
    with lock:
        assert lock.token == token
    release()
    assert not lock.locked()


def test_an_interrupted_release_is_deferred_only_once(client: Client, scope: mock.Mock) -> None:
    scope.defer.side_effect = [TimeLimit, True, True]
    with pytest.raises(TimeLimit), client.lock(uuid.uuid4().hex):
        pass
    assert scope.defer.call_count == 2
    _, release = scope.defer.call_args.args
    release()


def test_the_exit_of_a_program_releases_only_locks_that_nobody_can_still_use(
    client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lock_module, "_acquired", {})
    own, of_thread, of_block = (client.lock(uuid.uuid4().hex) for _ in range(3))
    with ThreadPoolExecutor(1) as pool, of_block:
        assert own.acquire()
        assert pool.submit(of_thread.acquire).result()
        with spy(LoopFuture, "wait") as wait:
            lock_module._release_at_exit()
            lock_module._release_at_exit()  # a lock that is no longer held causes no wait
        assert wait.call_count == 1
        assert [lock.locked() for lock in (own, of_thread, of_block)] == [False, True, True]
        pool.submit(of_thread.release).result()


def test_a_lock_needs_no_django(client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(sys.modules, "django.db.backends.base.base", raising=False)
    monkeypatch.setitem(sys.modules, "django.conf", None)
    monkeypatch.setattr(lock_module, "_scope", None)
    with client.lock("plain") as lock:
        pass
    assert not lock.locked()


def test_an_unmatched_exit_does_not_end_the_statement_of_another_thread(client: Client) -> None:
    lock = client.lock("unmatched")
    with ThreadPoolExecutor(1) as pool, lock:
        assert isinstance(pool.submit(lock.__exit__, None, None, None).exception(), UsageError)
        assert lock.held


def test_an_exit_after_a_failed_entry_ends_no_block_of_another_thread(client: Client) -> None:
    lock = client.lock("hooks", wait=0)
    with ThreadPoolExecutor(1) as pool, ExitStack() as stack:
        stack.enter_context(lock)
        assert isinstance(pool.submit(lock.__enter__).exception(), TimeoutError)
        assert isinstance(pool.submit(lock.__exit__, None, None, None).exception(), UsageError)
        assert lock.held


def test_an_acquired_lock_keeps_its_client_until_the_temporary_store_ends() -> None:
    with temporary_store():
        assert Client(timeout=30).lock("forgotten", ttl=600).acquire()
        gc.collect()
        [(contender, (loop, _))] = lock_module._acquired.items()
        assert loop.call(contender.spec.core.keep_alive(contender.lease.id))
    with spy(type(loop), "submit") as submit:
        lock_module._release_at_exit()
    assert (submit.call_count, loop._live_thread()) == (0, None)
