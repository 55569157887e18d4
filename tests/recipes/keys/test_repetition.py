"""Which code counts as part of a function that a client may run again.

`test_repeated_calls.py` tests what such code may do.
"""

import asyncio
import contextvars
import gc
import os
import queue
import signal
import threading
import warnings
import weakref
from collections.abc import Callable, Iterator

import pytest

import quorate
from quorate import UsageError
from quorate.sql import Coordinator
from quorate.testing import temporary_store
from support.interrupts import interrupt_everywhere
from support.recipes.bank import Bank
from support.recipes.objects import on_site
from support.waiting import HANG_S


@pytest.fixture
def client():
    with temporary_store(), quorate.Client(timeout=HANG_S) as client:
        yield client


@pytest.fixture
def kinds(client):
    """For each kind of function that runs in the caller's thread, a way to call one."""
    with client.replicated("bank", Bank) as bank, Coordinator(client, recover=False) as coordinator:
        yield [
            lambda function: client.atomic(function)(),
            lambda function: client.update("count", lambda n: function(n) or n + 1, 0),
            lambda function: coordinator.retrying()(function)(),
            bank.read,
            bank.read_local,
        ]


def by_signal(call: Callable[[], None]) -> None:
    previous = signal.signal(signal.SIGINT, lambda *_: call())
    try:
        signal.raise_signal(signal.SIGINT)
    finally:
        signal.signal(signal.SIGINT, previous)


def by_destructor(call: Callable[[], None]) -> None:
    type("Session", (), {"__del__": lambda _self: call()})()


def by_finalizer(call: Callable[[], None]) -> None:
    weakref.finalize(threading.Event(), call)


def by_abandoned_generator(call: Callable[[], None]) -> None:
    def rows() -> Iterator[None]:
        try:
            yield
        finally:
            call()

    next(rows())


def by_greenlet(call: Callable[[], None]) -> None:
    pytest.importorskip("greenlet").greenlet(call).switch()


def by_thread(call: Callable[[], None]) -> None:
    """The thread inherits the context, as each one does in Python's free-threaded build."""
    thread = threading.Thread(target=call, context=contextvars.copy_context())
    thread.start()
    thread.join()


@pytest.mark.parametrize(
    "run", [by_signal, by_destructor, by_finalizer, by_abandoned_generator, by_greenlet, by_thread]
)
def test_code_that_only_happens_to_run_during_a_function_can_write(client, kinds, run):
    """Such code is not repeated. Its own functions may be, and so cannot write either."""
    ledger = client.replicated("ledger", Bank)
    refusals = []

    def cheat(number):
        try:
            client.put("cheated", "")
        except UsageError as error:
            refusals.append(error)
        return number + 1

    def write():
        ledger.call(Bank.deposit, "a", 1)
        client.update("updates", cheat, 0)

    for kind in kinds:
        kind(lambda _: run(write))
    assert ledger.read(Bank.balance, "a") == int(client.get("updates").value) == len(kinds)
    assert len(refusals) == len(kinds)


def test_a_signal_handler_is_no_part_of_the_transaction_that_it_interrupts(client):
    """The handler rewrites a key that it has read, which must not repeat the function. Its own
    atomic function commits, although the interrupted one then fails."""
    runs = []

    def handle():
        client.put("signals", str(client.count(prefix="signals")))
        client.atomic(lambda t: t.put("handled", "yes"))()

    @client.atomic
    def interrupted(t):
        runs.append(t.get("balance", 0))
        assert len(runs) == 1
        by_signal(handle)
        t.put("balance", 1)
        raise LookupError

    with pytest.raises(LookupError):
        interrupted()
    assert [item.key for item in client.range()] == [b"handled", b"signals"]


def test_a_function_is_checked_although_the_cleanup_of_a_generator_calls_it(client):
    """GeneratorExit is being handled, but the generator in the function is not being closed."""
    outcomes = []

    def cleanup():
        try:
            client.atomic(lambda _: list(client.put(key, "") for key in "ab"))()  # noqa: C400
        except UsageError:
            outcomes.append("refused")

    by_abandoned_generator(cleanup)
    assert outcomes == ["refused"]


def test_another_client_is_not_checked(kinds):
    """A program may keep a log in a second store."""
    with quorate.Client(namespace="log", timeout=HANG_S) as other:
        for kind in kinds:
            kind(lambda _: other.update("lines", lambda n: n + 1, 0) and None)
        assert int(other.get("lines").value) == len(kinds)


@pytest.mark.slow
def test_a_process_that_a_function_forks_can_write(client):
    def fork(_):
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            child = os.fork()
        if not child:
            try:
                client.put("child", "yes")
            finally:
                os._exit(0)
        os.waitpid(child, 0)

    client.atomic(fork)()
    assert client.get("child").value == b"yes"


@on_site
async def test_a_task_of_a_function_is_checked_until_the_attempt_ends(site):
    client, has_ended = site.client, asyncio.Event()

    async def write_later():
        await has_ended.wait()
        await client.put("later", "yes")

    @client.atomic
    async def function(t):
        with pytest.raises(UsageError):
            await asyncio.create_task(client.put("now", "yes"))
        t.put("done", 1)
        return asyncio.create_task(write_later())

    context = dict(contextvars.copy_context())
    left_running = await function()
    has_ended.set()
    await left_running
    assert [item.key for item in await client.range()] == [b"done", b"later"]
    assert dict(contextvars.copy_context()).keys() == context.keys()


def test_only_atomic_functions_write_in_the_transaction_of_one(client, kinds):
    """Any other kind may run twice within one attempt, or commit the transaction twice."""

    @client.atomic
    def add(t):
        t.update("total", lambda n: n + 1, 0)

    for kind in kinds[1:]:
        with pytest.raises(UsageError):
            kind(lambda _: add())
        with pytest.raises(UsageError):
            client.atomic(lambda _, kind=kind: kind(lambda _: add()))()
        with pytest.raises(UsageError):
            client.atomic(lambda t, kind=kind: kind(lambda _: t.delete("total")))()
    assert client.get("total") is None
    client.atomic(lambda _: [add(), add()])()
    assert client.get("total").value == b"2"


def test_a_singleton_cannot_publish_in_a_function_but_a_signal_handler_can(client):
    runs = queue.SimpleQueue()

    @client.singleton("leader", ttl=600)
    def leader(run):
        runs.put(run)
        run.sleep(600)

    client.start()
    run = runs.get(timeout=HANG_S)
    client.atomic(lambda _: by_signal(lambda: run.publish("stopping")))()
    with pytest.raises(UsageError):
        client.atomic(lambda _: run.publish("running"))()
    assert client.lock("leader").state().value == b"stopping"


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_an_interrupt_never_leaves_a_thread_unable_to_write(client):
    (function := client.atomic(lambda _: None))()  # the first call imports modules
    assert all(client.put("key", "") for _ in interrupt_everywhere(function))
    gc.collect()  # the interrupted coroutines must not warn during the next test
