"""An interrupt reaches the caller, leaves no lease behind, and does not harm the client."""

import contextlib
import functools
import gc
import itertools
import operator
import signal
import threading
from collections.abc import Iterator, MutableMapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field, make_dataclass
from datetime import date
from typing import Any

import pytest

import quorate
from quorate.client.blocking.client import loop_of
from quorate.client.blocking.loop_thread import LoopFuture
from quorate.testing import temporary_store
from support.interrupts import TimeLimit, interrupt_everywhere
from support.recipes.bank import Bank
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
TTL_S = 10 * HANG_S


@pytest.fixture(scope="module")
def client() -> Iterator[quorate.Client]:
    with temporary_store(), quorate.Client(timeout=HANG_S) as client:
        yield client


@pytest.fixture(autouse=True)
def _collect_garbage() -> Iterator[None]:
    yield
    gc.collect()  # or else a later test would get the warnings about interrupted coroutines


def interrupt() -> None:
    def handler(*_: object) -> None:
        signal.signal(signal.SIGINT, former)
        raise TimeLimit

    former = signal.signal(signal.SIGINT, handler)
    signal.raise_signal(signal.SIGINT)


@pytest.mark.parametrize("fails", [False, True], ids=["returns", "raises"])
def test_a_lock_is_released_wherever_it_is_interrupted(client: quorate.Client, fails: bool) -> None:
    def use() -> None:
        with contextlib.suppress(ZeroDivisionError), lock:
            if fails:
                raise ZeroDivisionError
        gc.collect(0)  # the garbage must have no finalizers, which would swallow an interrupt

    lock = client.lock("block", ttl=TTL_S, wait=HANG_S)
    use()
    for _ in interrupt_everywhere(use):
        assert not lock.held
        use()
    assert not lock.locked()


def test_an_interrupted_acquire_neither_holds_nor_returns_false(client: quorate.Client) -> None:
    lock = client.lock("acquire", ttl=TTL_S)
    assert not lock.locked()
    for _ in interrupt_everywhere(lock.acquire):
        assert not lock.locked()
    lock.release()


def test_a_lock_can_be_requested_before_its_interrupted_release_has_begun(
    client: quorate.Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    def resume_and_wait(call: LoopFuture[Any]) -> None:
        monkeypatch.undo()
        may_resume.set()
        call.wait()

    lock, may_resume = client.lock("again", ttl=TTL_S, wait=HANG_S), threading.Event()
    assert lock.acquire()
    loop_of(client).start().call_soon_threadsafe(may_resume.wait, HANG_S)
    monkeypatch.setattr(LoopFuture, "wait", lambda _: interrupt())
    with pytest.raises(TimeLimit):
        lock.release()
    monkeypatch.setattr(LoopFuture, "wait", resume_and_wait)
    with lock:
        assert lock.held


def test_an_exit_stack_revokes_a_lease_and_leaves_a_group(client: quorate.Client) -> None:
    # While these names exist, garbage collection cannot end the blocks instead.
    lease, group = client.lease(TTL_S), client.join_group("stacked", "ada", ttl=TTL_S)
    with contextlib.ExitStack() as stack:
        client.put("leased", "", lease=stack.enter_context(lease))
        stack.enter_context(group)
    assert client.get("leased") is None
    assert not client.members("stacked")


def test_a_lease_is_revoked_wherever_it_is_interrupted(client: quorate.Client) -> None:
    def use() -> None:
        leases.append(client.lease(TTL_S))
        with leases[-1]:
            pass

    leases: list[Any] = []
    use()
    _tracebacks = list(interrupt_everywhere(use))
    wait_until(lambda: not any(lease.id and lease.time_to_live() for lease in leases))


@pytest.mark.parametrize("messages", [None, str])
@pytest.mark.filterwarnings("ignore:`join_group`:RuntimeWarning")  # interrupted before the block
def test_a_group_is_left_wherever_it_is_interrupted(client: quorate.Client, messages: Any) -> None:
    def use() -> None:
        with client.join_group("group", "ada", messages=messages, ttl=TTL_S):
            pass

    use()
    _tracebacks = list(interrupt_everywhere(use))
    wait_until(lambda: not client.members("group"))


def test_a_block_that_was_entered_by_hand_keeps_its_lock(client: quorate.Client) -> None:
    lock = client.lock("by hand", ttl=TTL_S)
    # As in a `with` statement, one instruction looks up `__exit__` and calls `__enter__`.
    list(map(operator.call, [functools.partial(getattr, lock, "__exit__"), lock.__enter__]))
    assert lock.held
    lock.__exit__(None, None, None)

    with contextlib.ExitStack() as stack:
        stack.enter_context(lock)
        stack.pop_all()
    assert lock.held
    lock.__exit__(None, None, None)
    assert not lock.locked()


def test_each_block_of_a_shared_semaphore_ends_its_own_hold(client: quorate.Client) -> None:
    def suspended() -> Any:
        with semaphore as permit:
            yield permit

    semaphore = client.semaphore("shared", 3, ttl=TTL_S)
    first, second = suspended(), suspended()
    permits = [semaphore.__enter__(), next(first), next(second)]
    first.close()
    assert [permit.held for permit in permits] == [True, False, True]
    semaphore.__exit__(None, None, None)
    assert [permit.held for permit in permits] == [False, False, True]
    second.close()


def test_an_interrupted_call_is_applied_at_most_once(client: quorate.Client) -> None:
    with client.replicated("calls", Bank) as bank, ThreadPoolExecutor(1) as pool:
        balance = 0
        for _ in interrupt_everywhere(lambda: bank.call(Bank.deposit, "a", 1)):
            pool.submit(bank.call, Bank.deposit, "a", 10).result(HANG_S)
            before, balance = balance, bank.read(Bank.balance, "a")
            assert balance - before in (10, 11)


@dataclass
class Note:
    day: date
    text: str


class Diary:
    notes: Any

    @quorate.command
    def write(self, text: str) -> None:
        self.notes[0] = Note(date.min, text * 5000)
        self.notes[1] = Note(date.max, "")

    def search(self) -> list[list[int]]:
        return [[note.day.year] for note in self.notes.values()]


@pytest.mark.parametrize("container", [dict, MutableMapping])
def test_a_local_read_stays_correct_and_cached(client: quorate.Client, container: Any) -> None:
    """A read that is interrupted at any point, also while it decodes, harms no later read.

    A cached note is the same object in each read. Before each interrupt, another text is written,
    so that the interrupted read must decode the note again.
    """
    seen: list[Note] = []

    def years(diary: Diary) -> list[list[int]]:
        seen[:] = diary.notes.values()
        return diary.search()

    def search() -> None:
        assert diary.read_local(years) == [[1], [9999]]

    notes = "notes", container[int, Note], field(default_factory=dict)
    cls = make_dataclass("Notes", [notes], bases=(Diary,))
    with client.replicated(container.__name__, cls) as diary:
        diary.call(Diary.write, "a")
        search()
        diary.call(Diary.write, "b")
        for letter, _ in zip(itertools.cycle("ab"), interrupt_everywhere(search)):
            search(), search()
            earlier = seen[0]
            search()
            assert seen[0] is earlier
            diary.call(Diary.write, letter)


def test_an_interrupt_is_not_retried_after_a_concurrent_write(client: quorate.Client) -> None:
    def read(_bank: Bank) -> None:
        runs.append("read")
        if runs.count("read") == 1:
            pool.submit(bank.call, Bank.deposit, "a", 1).result()
            interrupt()

    @client.atomic
    def transact(transaction: Any) -> None:
        runs.append("transact")
        if runs.count("transact") == 1:
            transaction.get("a", 0), transaction.get("b", 0)
            pool.submit(client.put, "a", "1").result()
            interrupt()

    runs: list[str] = []
    with client.replicated("overlap", Bank) as bank, ThreadPoolExecutor(1) as pool:
        bank.call(Bank.deposit, "a", 1)
        for action in (lambda: bank.read_local(read), transact):
            with pytest.raises(TimeLimit):
                action()


def test_a_failing_read_raises_the_interrupt_but_not_an_earlier_one(client: quorate.Client) -> None:
    def fail() -> None:
        with contextlib.suppress(ZeroDivisionError):
            bank.read_local(lambda _: 1 / 0)

    with client.replicated("failing", Bank) as bank:
        bank.call(Bank.deposit, "a", 1)
        fail()
        assert list(interrupt_everywhere(fail))
        try:
            interrupt()
        except TimeLimit:
            with pytest.raises(ZeroDivisionError):
                bank.read_local(lambda _: 1 / 0)
