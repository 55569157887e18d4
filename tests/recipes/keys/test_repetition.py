"""Which code counts as part of a function that a client may run again.

`test_repeated_calls.py` tests what such code may do.
"""

import asyncio
import contextlib
import contextvars
import gc
import os
import queue
import signal
import threading
import warnings
import weakref
from collections.abc import Callable, Iterator
from dataclasses import dataclass

import pytest

import quorate
from quorate import Diverged, UsageError
from quorate.sql import Coordinator
from quorate.testing import temporary_store
from support.interrupts import interrupt_everywhere
from support.recipes.bank import Bank, Counter
from support.recipes.objects import on_site
from support.waiting import HANG_S


@pytest.fixture
def client():
    with temporary_store(), quorate.Client(timeout=HANG_S) as client:
        yield client


@pytest.fixture
def coordinator(client):
    """After its first transaction, it needs no request to begin one, even on the client's loop."""
    with Coordinator(client, recover=False) as coordinator:
        with coordinator.transaction():
            pass
        yield coordinator


@pytest.fixture
def kinds(client, coordinator):
    """For each kind of function that runs in the caller's thread, a way to call one."""
    with client.replicated("bank", Bank) as bank:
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


def rows(cleanup: Callable[[], object]) -> Iterator[None]:
    try:
        yield
    finally:
        cleanup()


def by_abandoned_generator(call: Callable[[], None]) -> None:
    """The generator is part of a cycle, so only the garbage collector closes it."""
    gc.disable()  # or another thread might collect it
    try:
        cycle: list[object] = [generator := rows(call)]
        cycle.append(cycle)
        next(generator)
        del cycle, generator
        gc.collect(0)
    finally:
        gc.enable()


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
    """The garbage collector is at work, but has not called the generator in the function."""
    outcomes = []

    def cleanup():
        try:
            client.atomic(lambda _: list(client.put(key, "") for key in "ab"))()  # noqa: C400
        except UsageError:
            outcomes.append("refused")

    by_abandoned_generator(cleanup)
    assert outcomes == ["refused"]


def test_the_cleanup_of_a_generator_that_a_function_ends_is_part_of_it(client, kinds):
    """A reader of rows saves its position at its end. Each retry would do that again."""
    refusals = []

    def save():
        try:
            client.put("position", "1")
        except UsageError as error:
            refusals.append(error)

    def function(_):
        for _row in rows(save):
            break
        with contextlib.closing(rows(save)) as reader:
            next(reader)

    for kind in kinds:
        kind(function)
    assert len(refusals) == 2 * len(kinds)
    assert client.get("position") is None


def test_a_state_machine_cannot_commit_a_transaction_in_apply(client, coordinator):
    """Each copy applies each command, so each would commit the transaction."""
    entered = []

    class Billing(Counter):
        def apply(self, command):
            with coordinator.transaction():
                entered.append(command)
            return super().apply(command)

    with pytest.raises(quorate.OutcomeUnknown):
        client.state_machine("billing", Billing()).submit(b"1")
    with pytest.raises(Diverged) as stop:
        client.state_machine("billing", Billing()).read(bool)
    assert isinstance(stop.value.__cause__, UsageError)
    assert entered == []
    # The command is not lost, and the corrected program commits after `submit`.
    counter = client.state_machine("billing", type("Billing", (Counter,), {})())
    with coordinator.transaction():
        assert counter.submit(b"1") == b"2"


def test_a_migration_cannot_commit_a_transaction(client, coordinator):
    """Each process that reads the old data runs the migration."""
    entered = []

    def archive(data):
        with coordinator.transaction():
            entered.append(data)

    def release(*migrations):
        @quorate.schema_changes(migrations=list(migrations))
        @dataclass
        class Shop:
            sold: int = 0

            @quorate.command
            def sell(self) -> None:
                self.sold += 1

        return Shop

    old, new = release(), release(archive)
    client.replicated("shop", old).call(old.sell)
    with client.replicated("shop", new) as shop:
        with pytest.raises(UsageError):
            shop.read(lambda it: it.sold)
        with pytest.raises(UsageError):
            shop.call(new.sell)
    assert entered == []
    assert client.replicated("shop", old).read(lambda it: it.sold) == 1


def test_another_client_is_not_checked(kinds):
    """A program may keep a log in a second store."""
    with quorate.Client(namespace="log", timeout=HANG_S) as other:
        for kind in kinds:
            kind(lambda _: other.update("lines", lambda n: n + 1, 0) and None)
        assert int(other.get("lines").value) == len(kinds)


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


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_an_interrupt_never_leaves_a_thread_unable_to_write(client):
    (function := client.atomic(lambda _: None))()  # the first call imports modules
    assert all(client.put("key", "") for _ in interrupt_everywhere(function))
    gc.collect()  # the interrupted coroutines must not warn during the next test
