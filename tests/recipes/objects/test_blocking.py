"""What the blocking client does itself: a local read in the calling thread, and polling."""

import contextvars
import decimal
import functools
import gc
import inspect
import sys
import threading
import traceback
import weakref
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

import quorate
from quorate.client.blocking.client import loop_of
from quorate.client.timeout_guard import rejects_timeout
from quorate.recipes.objects.commit import document
from quorate.testing import temporary_store
from support.recipes.bank import Bank, Counter
from support.waiting import HANG_S, wait_until


@dataclass
class TransferBank(Bank):
    transfers: int = 0

    @quorate.command
    def transfer(self) -> None:
        self.deposit("a", -1)
        self.deposit("b", 1)
        self.transfers += 1


@pytest.fixture(scope="module")
def client() -> Iterator[quorate.Client]:
    with temporary_store(), quorate.Client(timeout=HANG_S) as client:
        yield client


@pytest.fixture
def bank(client: quorate.Client, request: pytest.FixtureRequest) -> Iterator[Any]:
    with client.replicated(request.node.name, TransferBank) as bank:
        bank.call(TransferBank.transfer)
        yield bank


def transfer_in_another_thread(bank: Any) -> None:
    with ThreadPoolExecutor(1) as pool:
        pool.submit(bank.call, TransferBank.transfer).result()


def test_a_local_read_runs_in_the_calling_thread_and_raises_its_own_error(bank: Any) -> None:
    assert bank.read_local(lambda _bank: threading.get_ident()) == threading.get_ident()
    with pytest.raises(KeyError):
        bank.read_local(lambda bank: bank.balances["c"])


@pytest.mark.parametrize("raises", [False, True])
def test_a_local_read_that_a_commit_overlaps_runs_again(bank: Any, raises: bool) -> None:
    """Another thread commits a transfer between two lookups. The first run ends at the second
    lookup, or with its own error, so no run sees books that do not balance."""
    firsts, totals = [], []

    def total(state: Bank) -> int:
        firsts.append(state.balance("a"))
        if len(firsts) == 1:
            transfer_in_another_thread(bank)
            if raises:
                raise ValueError("the error of a run that is discarded")
        totals.append(firsts[-1] + state.balance("b"))
        return totals[-1]

    assert bank.read_local(total) == 0
    assert (firsts, totals) == ([-1, -2], [0])


@pytest.mark.parametrize("read", ["read", "read_local"])
def test_a_read_function_cannot_make_a_call_on_its_own_object(
    client: quorate.Client, bank: Any, request: pytest.FixtureRequest, read: str
) -> None:
    """Each run would repeat the call. Neither a second handle nor a nested read hides that."""
    same = client.replicated(request.node.name, TransferBank)
    other = client.replicated(f"beside {request.node.name}", Bank)
    other.call(Bank.deposit, "a", 1)
    for call in (
        lambda _: bank.call(TransferBank.transfer),
        lambda _: bank.call_idempotent("key", TransferBank.transfer),
        lambda _: bank.call_tentative(TransferBank.transfer),
        lambda _: same.call(TransferBank.transfer),
        lambda _: other.read_local(lambda _: bank.call(TransferBank.transfer)),
        lambda _: [*(bank.call(TransferBank.transfer) for _ in range(1))],
    ):
        with pytest.raises(quorate.UsageError):
            getattr(bank, read)(call)
    assert bank.read(lambda state: state.transfers) == 1


def test_a_read_function_can_read_and_can_make_a_keyed_call_on_another_object(
    client: quorate.Client, bank: Any
) -> None:
    """Neither commits anything to the object that is being read, so the function runs once."""
    with client.replicated("counted", Bank) as other:

        def deposit(_: Bank) -> int:
            return other.call_idempotent("once", Bank.deposit, "a", bank.read(Bank.balance, "b"))

        assert bank.read(deposit) == 1


def test_a_local_read_does_not_begin_during_a_commit(
    bank: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    update, outcomes = document._updated_table, []
    copy = bank._async._handle.copies.get()

    def update_and_read(*args: Any) -> document.StoredField:
        table = update(*args)
        outcomes.append(copy.read_in_any_thread(lambda it: it.balance("b") - it.transfers, (), {}))
        return table

    monkeypatch.setattr(document, "_updated_table", update_and_read)
    bank.call(TransferBank.transfer)
    assert outcomes == [None]


def test_a_local_read_fails_once_the_object_is_deleted_or_closed(client: quorate.Client) -> None:
    with client.replicated("deleted", Bank) as bank:
        bank.call(Bank.deposit, "a", 1)
        client.delete_object("deleted")
        for read in (bank.read, bank.read_local):
            with pytest.raises(quorate.ObjectDeleted):
                read(Bank.balance, "a")
    with pytest.raises(quorate.Unavailable, match="closed"):
        bank.read_local(Bank.balance, "a")


def test_changes_can_be_polled_and_another_thread_can_end_their_loop(bank: Any) -> None:
    with ThreadPoolExecutor(1) as pool, bank.changes() as changes:
        assert next(changes).state.transfers == 1
        assert changes.poll(0.01) is None
        bank.call_idempotent("key", TransferBank.transfer)
        assert changes.poll(HANG_S).fields == {"transfers": 2}
        rest = pool.submit(list, changes)
    assert rest.result() == []


def test_a_read_that_runs_again_gets_fresh_arguments(bank: Any) -> None:
    seen = []

    def consume(state: Bank, numbers: Iterator[int], *, names: list[str]) -> None:
        seen.append((sum(numbers), names.pop()))
        if len(seen) == 1:
            transfer_in_another_thread(bank)

    bank.read_local(consume, iter([1, 2]), names=["a", "b"])
    assert seen == [(3, "b"), (3, "b")]
    for read in bank.read, bank.read_local:
        with pytest.raises(quorate.InvalidType, match="generator"):
            read(consume, (number for number in [1, 2]), names=["a"])


@dataclass
class Oven:
    degrees: int = 20

    @property
    def is_cold(self) -> bool:
        return self.degrees < 50

    @functools.cached_property
    def kelvin(self) -> int:
        return self.degrees + 273

    @quorate.command
    def heat(self) -> None:
        self.ignite()

    def ignite(self) -> None:
        raise LookupError("no gas")


def test_a_property_can_be_read(client: quorate.Client) -> None:
    with client.replicated("oven", Oven) as oven:
        for read in oven.read, oven.read_local, oven.wait_until:
            assert (read(Oven.is_cold), read(Oven.kelvin)) == (True, 293)


def test_a_traceback_has_the_frames_of_the_user_and_few_others(client: quorate.Client) -> None:
    with client.replicated("oven", Oven) as oven:
        for run, function, expected in (
            (oven.call, Oven.heat, ["heat", "ignite"]),
            (functools.partial(oven.call_idempotent, "key"), Oven.heat, ["heat", "ignite"]),
            (oven.read, Oven.ignite, ["ignite"]),
            (oven.read_local, Oven.ignite, ["ignite"]),
            (oven.wait_until, Oven.ignite, ["ignite"]),
        ):
            with pytest.raises(LookupError) as raised:
                run(function)
            _, *frames = traceback.extract_tb(raised.tb)
            assert [frame.name for frame in frames if frame.filename == __file__] == expected
            assert len(frames) - len(expected) <= 4


@pytest.mark.parametrize("needs_request", [False, True])
def test_the_client_keeps_working_during_a_read(
    client: quorate.Client, bank: Any, needs_request: bool
) -> None:
    """The report waits for another thread's request, which needs the loop that renews locks."""

    def report(_bank: Bank) -> int:
        assert threading.current_thread() is caller
        with ThreadPoolExecutor(1) as pool:
            return pool.submit(client.count, prefix="absent").result()

    caller = threading.current_thread()
    bank.read(Bank.balance, "a")
    if needs_request:
        client.put("unrelated", "")
    assert bank.read(report) == 0


def test_a_read_on_the_loop_is_rejected_even_if_it_needs_no_request(
    client: quorate.Client, bank: Any
) -> None:
    """Otherwise, such a condition would pass its tests on a folder, and fail on a cluster."""
    bank.read(Bank.balance, "b")
    with pytest.raises(quorate.UsageError, match="deadlock"):
        bank.wait_until(lambda _bank: bank.read(Bank.balance, "b"))


def test_a_read_sees_the_calls_of_another_client(
    client: quorate.Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After five calls, the store holds back further ones for up to 60 s, unless the reader asks.
    The second read of each pair needs no request, and must work without gevent."""
    monkeypatch.setitem(sys.modules, "gevent", None)
    with quorate.Client(timeout=HANG_S) as other:
        reader = other.replicated("shared", Bank, refresh_interval=60)
        writer = client.replicated("shared", Bank)
        for total in 0, 10, 20:
            assert [reader.read(Bank.balance, "a") for _ in range(2)] == [total, total]
            for _ in range(10):
                writer.call(Bank.deposit, "a", 1)


def test_a_read_waits_for_tentative_calls(client: quorate.Client, tmp_path: Path) -> None:
    """The store's revision has not changed yet when each read begins."""
    with client.replicated("tentative", Bank, offline_directory=tmp_path) as bank:
        for total in range(1, 4):
            bank.call_tentative(Bank.deposit, "a", 1)
            assert bank.read(Bank.balance, "a") == total


def test_blocks_end_if_the_loop_thread_closes_their_generator(client: quorate.Client) -> None:
    """The garbage collector does that with an abandoned stream. The TTLs outlast the test."""

    def export() -> Any:
        with (
            client.lock("export", ttl=600),
            client.lease(600) as lease,
            client.join_group("exporters", "me", ttl=600),
            client.watch(),
            client.replicated("exported", Bank) as bank,
            bank.changes(),
            visits,
        ):
            yield client.put("exporting", "", lease=lease)

    async def collect() -> None:
        rows.close()

    visits = client.state_machine("visits", Counter())
    next(rows := export())
    loop_of(client).call(collect())
    wait_until(lambda: not (client.locks() or client.members("exporters")))
    assert wait_until(lambda: client.get("exporting") is None)
    with pytest.raises(quorate.Unavailable):
        visits.read(bool)


def test_a_copy_does_not_keep_the_context_of_its_first_caller(client: quorate.Client) -> None:
    """A web framework keeps its request in a context variable. The copy outlives that request."""

    def handle() -> Any:
        variable.set(request := threading.Event())
        bank.call(Bank.deposit, "a", 1)
        return weakref.ref(request)

    def is_freed() -> bool:
        bank.call(Bank.deposit, "a", 1)
        gc.collect()
        return request() is None

    client.put("connected", "")
    variable, bank = contextvars.ContextVar[object]("request"), client.replicated("context", Bank)
    request = contextvars.Context().run(handle)
    assert wait_until(is_freed)


@dataclass
class Invoice:
    cents: int = 0

    @quorate.command
    def charge(self, cents: str) -> None:
        self.cents += int(decimal.Decimal(cents).to_integral_value())


def test_a_tentative_call_rounds_like_the_program(client: quorate.Client, tmp_path: Path) -> None:
    """A background task commits the call. By default, Python would round 12.5 cents to 12."""
    with (
        decimal.localcontext(rounding=decimal.ROUND_HALF_UP),
        client.replicated("invoice", Invoice, offline_directory=tmp_path) as invoice,
    ):
        invoice.call_tentative(Invoice.charge, "12.5")
        assert invoice.read(lambda state: state.cents) == 13


def test_the_error_for_a_timeout_names_the_right_arguments(client: Any) -> None:
    """Most methods take `timeout`, so a new user tries it here too."""
    for each in client, quorate.AsyncClient("127.0.0.1:1"):
        for create in each.lock, functools.partial(each.semaphore, permits=2):
            with pytest.raises(TypeError, match=r"wait=.*ttl="):
                create("a", timeout=1)
        with pytest.raises(TypeError, match="wait="):
            each.replicated("a", Bank).wait_until(bool, timeout=1)


def test_a_method_that_rejects_a_timeout_is_otherwise_unchanged() -> None:
    """The error mentions only parameters that the method has, and a traceback has no new frame."""

    def lock(*, ttl: float = 10) -> None:
        raise LookupError

    async def wait_until() -> None: ...

    for method in lock, wait_until:
        guarded: Any = rejects_timeout(method)
        assert inspect.iscoroutinefunction(guarded) == (method is wait_until)
        with pytest.raises(TypeError) as rejected:
            guarded(timeout=1)
        assert ("ttl=" in str(rejected.value)) == (method is lock)
    with pytest.raises(LookupError) as raised:
        rejects_timeout(lock)(ttl=1)
    assert {frame.filename for frame in traceback.extract_tb(raised.tb)} == {__file__}
