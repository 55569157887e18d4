"""Within `fenced`, a write takes effect only while the lock is held, or is rejected."""

import asyncio
import contextlib
import contextvars
import subprocess
import sys
import threading
from collections.abc import Awaitable, Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate import AsyncClient, AsyncLock, Key, LockLost, OutcomeUnknown, UsageError
from quorate.client import deletions
from quorate.client.async_client import core_of
from quorate.recipes.keys import lock_fence
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.lock_fence import active_fences
from quorate.recipes.locks.queue_inspection import evict_holders
from quorate.recipes.objects.commit.committer import BATCH_FENCES_MAX
from quorate.recipes.state_machines.log import MachineLog
from quorate.sql import Coordinator, FileDirectory
from quorate.store.api import messages
from quorate.store.api.errors import WrongStore
from quorate.store.state import transaction
from quorate.testing import singleton_run, stop_run
from support.interrupts import interrupt_everywhere
from support.recipes.bank import Bank, Counter
from support.recipes.objects import Site, on_site
from support.waiting import HANG_S

Write = Callable[[], Awaitable[Any]]


@dataclass
class Box:
    items: list[str] = field(default_factory=list)

    @quorate.command
    def put(self, item: str) -> None:
        self.items.append(item)

    @quorate.command
    def take(self) -> str | None:
        return self.items.pop() if self.items else None


async def held_lock(site: Site, name: str = "held") -> AsyncLock:
    lock = site.client.lock(name, ttl=60)
    await lock.acquire()
    return lock


async def broken_lock(site: Site, name: str = "broken") -> AsyncLock:
    """Return a lock that the store has revoked. Its holder needs 0.5 s to notice that."""
    lock = await held_lock(site, name)
    assert await site.client.break_lock(name)
    assert lock.held
    return lock


async def fenced(lock: AsyncLock, write: Write) -> Any:
    with lock.fenced():
        return await write()


async def all_data(client: AsyncClient) -> list[quorate.Item]:
    items = await client.range(prefix="quorate/objects/")
    return [*items, *await client.range(prefix="quorate/proposals/"), *await client.range("a", "p")]


async def each_kind_of_write(site: Site) -> list[Write]:
    """Return writes that each change the store when they run in this order."""
    client = site.client
    bank, counter = await site.open(client=client), client.state_machine("counter", Counter())
    await counter.submit(b"1")
    await client.create_object("old", Bank())
    for key in "bcde":
        await client.put(key, "1")
    return [
        lambda: client.put("a", "1"),
        lambda: client.put("a", "2", ttl=600),
        lambda: client.swap("b", "2"),
        lambda: client.compare_and_set("c", "1", "2"),
        lambda: client.update("c", lambda n: n + 1, 0),
        lambda: client.txn(then=[Key("a").put("3")]),
        client.atomic(_put_atomically),
        lambda: client.delete("b"),
        lambda: client.pop("c"),
        lambda: client.delete_range(prefix="d"),
        lambda: client.delete_range(prefix=""),
        lambda: client.propose("winner", "ada"),
        lambda: counter.submit(b"1"),
        lambda: bank.call(Bank.deposit, "ada", 1),
        lambda: bank.call_idempotent("key", Bank.deposit, "ada", 1),
        lambda: client.replicated("missing", Bank).call(Bank.deposit, "ada", 1),
        lambda: client.create_object("new", Bank()),
        lambda: client.delete_object("old"),
        lambda: bank.delete(when=lambda _: True),
    ]


async def _put_atomically(t: quorate.AsyncTransaction) -> None:
    t.put("a", await t.get("a", 0) + 1)


@on_site
async def test_each_write_takes_effect_for_a_holder_and_none_for_a_former_one(site: Site) -> None:
    """The former holder still sees `held`, so it is the store that rejects its writes."""
    holder = await held_lock(site)
    for write in await each_kind_of_write(site):
        before, former = await all_data(site.client), await broken_lock(site)
        with pytest.raises(LockLost, match="'broken'"):
            await fenced(former, write)
        assert not former.held
        assert await all_data(site.client) == before
        await fenced(holder, write)
        assert await all_data(site.client) != before


@on_site
async def test_a_fence_does_not_change_the_result_of_a_write(site: Site) -> None:
    client = site.client
    with (await held_lock(site)).fenced():
        revision = await client.put("a", "1", ttl=50)
        assert (await client.swap("a", "2")).mod_revision == revision
        result = await client.txn(Key("a").version == 9, otherwise=[Key("a").get()])
        assert (result.succeeded, result.results[0].items[0].value) == (False, b"2")
        assert await client.compare_and_set("a", "1", "3") == 0
        assert (await client.delete_range(prefix="a"), await client.delete("a")) == (1, 0)


@on_site
async def test_a_write_that_cannot_be_fenced_is_rejected_only_within_the_block(site: Site) -> None:
    client, lock = site.client, await held_lock(site)
    bank, lease = await site.open(client=client), client.lease(60)
    await lease.grant()
    async with client.join_group("group", "me", messages=int) as group:
        harmless: list[Write] = [
            lambda: group.send(1),
            lease.revoke,
            lambda: client.break_lock("x"),
        ]
        others: list[Write] = [
            lambda: bank.call_tentative(Bank.deposit, "ada", 1),
            lambda: client.jobs.pause("job"),
            lambda: client.users.remove("ada"),
            lambda: client.compact(1),
            lambda: client.set_limits(quota_bytes=1),
            lambda: site.new_client(namespace="other").put("a", "1"),
        ]
        for write in harmless + others:
            with pytest.raises(UsageError, match="'held'"):
                await fenced(lock, write)
        for write in harmless:
            await write()


@on_site
async def test_a_block_may_use_leases_locks_and_other_clients_of_its_store(site: Site) -> None:
    client, other = site.client, site.new_client()
    async with client.lock("a") as lock, lock.fenced(), client.lock("b"), client.lease(5) as lease:
        await other.put("key", "1", lease=lease)
    assert await client.get("key") is None
    with pytest.raises(LockLost):
        await fenced(await broken_lock(site), lambda: other.put("key", "2"))


@on_site
async def test_nested_blocks_need_all_of_their_locks(site: Site) -> None:
    outer, inner = await held_lock(site), await broken_lock(site)
    with outer.fenced():
        with pytest.raises(LockLost, match="'broken'"):
            await fenced(inner, lambda: site.client.put("a", "1"))
        await site.client.put("a", "2")
    outer, inner = await broken_lock(site), outer
    with outer.fenced(), inner.fenced(), pytest.raises(LockLost, match="'broken'"):
        await site.client.put("a", "3")
    assert inner.held
    assert (await site.client.get("a")).value == b"2"


@on_site
async def test_a_block_within_an_atomic_function_fences_its_commit(site: Site) -> None:
    lock = await broken_lock(site)

    @site.client.atomic
    async def write(t: quorate.AsyncTransaction) -> None:
        with lock.fenced():
            t.put("a", 1)

    with pytest.raises(LockLost):
        await write()
    assert await site.client.get("a") is None


@on_site
async def test_a_task_keeps_the_fence_of_the_block_that_has_created_it(site: Site) -> None:
    async def write_later() -> None:
        await asyncio.sleep(1)
        await site.client.put("a", "late")

    async with site.client.lock("a") as lock, lock.fenced():
        task = asyncio.create_task(write_later())
    await site.client.put("a", "unfenced")
    with pytest.raises(LockLost):
        await task


@on_site
async def test_only_a_holder_can_enter_the_block(site: Site) -> None:
    """A waiter has a key in the queue too, which must not pass for a hold."""
    await held_lock(site)
    waiter = site.new_client().lock("held")
    waiting = asyncio.create_task(waiter.acquire())
    await asyncio.sleep(1)
    with pytest.raises(LockLost):
        waiter.fenced()
    waiting.cancel()


@on_site
async def test_a_new_store_id_ends_the_hold_although_its_key_exists(site: Site) -> None:
    """A restored backup can contain a former holder's key. `raise-tokens` has the same effect."""
    client = site.client
    box = await site.open(Box, client)
    writes: list[Write] = [
        lambda: client.put("a", "1"),
        client.atomic(_put_atomically),
        lambda: box.call(Box.put, "a"),
        lambda: box.call(Box.take),  # which changes nothing, and so sends no entry
    ]
    for number, write in enumerate(writes):
        lock = await held_lock(site, f"lock {number}")
        await core_of(client).write(messages.RaiseTokens(lock.token + 10**12))
        await asyncio.sleep(1)
        assert lock.held
        with pytest.raises(LockLost):
            await fenced(lock, write)
        assert not lock.held
    assert (await client.get("a"), await box.read(lambda it: it.items)) == (None, [])


@on_site
async def test_a_wrong_store_id_of_the_caller_does_not_end_the_hold(site: Site) -> None:
    lock = await held_lock(site)
    with pytest.raises(WrongStore):
        await fenced(lock, lambda: site.client.put("a", "1", store_id=lock.lineage))
    assert lock.held


@on_site
async def test_a_lost_lock_fails_only_its_own_calls_in_a_batch(site: Site) -> None:
    box, counter = await site.open(Box, site.client), site.client.state_machine("count", Counter())
    await counter.submit(b"0")
    holder = await held_lock(site)
    for write in lambda: box.call(Box.put, "item"), lambda: counter.submit(b"1"):
        calls = fenced(holder, write), fenced(await broken_lock(site), write), write()
        results = await asyncio.gather(*calls, return_exceptions=True)
        assert [isinstance(result, LockLost) for result in results] == [False, True, False]
    assert (await box.read(lambda it: len(it.items)), await counter.submit(b"0")) == (2, b"2")


@on_site
async def test_an_unfenced_call_never_sees_the_call_of_a_former_holder(site: Site) -> None:
    """In one batch, `put` and `take` undo each other, so the store is sent no entry."""
    box = await site.open(Box, site.client)
    await box.call(Box.put, "first")
    await box.call(Box.take)
    stale = fenced(await broken_lock(site), lambda: box.call(Box.put, "stale"))
    put, taken = await asyncio.gather(stale, box.call(Box.take), return_exceptions=True)
    assert (type(put), taken) == (LockLost, None)


@on_site
async def test_a_batch_has_fewer_comparisons_than_etcd_allows(site: Site) -> None:
    """Calls under 40 locks arrive together, and need a second entry for the last 8."""
    box, sizes = await site.open(Box, site.client), []
    locks = [await held_lock(site, f"lock {number}") for number in range(BATCH_FENCES_MAX + 8)]
    append = MachineLog.append_if_held
    site.patch(MachineLog, "append_if_held", lambda *it: sizes.append(len(it[-1])) or append(*it))
    await asyncio.gather(*(fenced(lock, lambda: box.call(Box.put, "a")) for lock in locks))
    assert sizes == [BATCH_FENCES_MAX, 8]


@on_site
async def test_a_call_whose_response_was_lost_is_not_told_that_it_had_no_effect(site: Site) -> None:
    """The entry is logged, its response is lost, and the lock is broken. The retry then fails its
    fence, before the copy's watch has shown the original."""
    bank, lock = await site.open(client=site.client), await held_lock(site)

    async def retried(append: Write) -> bool:
        assert await append()
        await site.new_client().break_lock("held")
        retries.append(await append())
        return retries[0]

    retries: list[bool] = []
    site.intercept_once(MachineLog, "append_if_held", retried)
    assert await fenced(lock, lambda: bank.call(Bank.deposit, "ada", 5)) == 5
    await asyncio.sleep(1)
    assert (retries, await bank.read(Bank.balance, "ada")) == ([False], 5)


@on_site
async def test_a_call_whose_request_was_lost_is_told_that_it_had_no_effect(site: Site) -> None:
    """The retry shows that the original is absent, and the original fails too when it arrives."""
    bank, lock, delayed = await site.open(client=site.client), await held_lock(site), []
    operator = site.new_client()

    async def lost(append: Write) -> bool:
        delayed.append(append)
        await operator.break_lock("held")
        raise OutcomeUnknown("no response")

    site.intercept_once(MachineLog, "append_if_held", lost)
    with pytest.raises(LockLost):
        await fenced(lock, lambda: bank.call(Bank.deposit, "ada", 5))
    with pytest.raises(LockLost):
        await delayed[0]()
    assert await bank.read(Bank.balance, "ada") == 0


@on_site
async def test_resolve_tells_whether_a_write_in_doubt_has_passed_its_fence(site: Site) -> None:
    async def without_response(write: Write) -> None:
        result = await write()
        raise OutcomeUnknown("no response", lambda _timeout: asyncio.sleep(0, result))

    await site.client.put("a", "old")
    outcomes = []
    for make_lock in held_lock, broken_lock:
        lock = await make_lock(site)
        site.intercept_once(ClientCore, "write", without_response)
        with pytest.raises(OutcomeUnknown) as unknown:
            await fenced(lock, lambda: site.client.swap("a", "new"))
        outcomes.append(await site.client.resolve(unknown.value))
    assert (outcomes[0].previous[0].value, outcomes[1]) == (b"old", None)


@on_site
async def test_a_second_resolve_also_tells_of_the_fence_and_hides_the_split(site: Site) -> None:
    """The first `resolve` gets no response either. The range encloses the reserved keys."""

    async def without_two_responses(write: Write) -> None:
        second = OutcomeUnknown("no response", lambda _timeout: asyncio.sleep(0, result))
        result = await write()
        raise OutcomeUnknown("no response", mock.AsyncMock(side_effect=second))

    await site.client.txn(then=[Key("a").put(""), Key("z").put("")])
    outcomes = []
    for make_lock in broken_lock, held_lock:
        lock = await make_lock(site)
        site.intercept_once(ClientCore, "write", without_two_responses)
        with pytest.raises(OutcomeUnknown) as first:
            await fenced(lock, lambda: site.client.delete_range(prefix=""))
        with pytest.raises(OutcomeUnknown) as second:
            await site.client.resolve(first.value)
        outcomes.append(await site.client.resolve(second.value))
    assert (outcomes[0], outcomes[1].deleted, outcomes[1].results) == (None, 2, ())


@on_site
async def test_a_job_whose_write_is_rejected_starts_again_with_a_new_token(site: Site) -> None:
    client, tokens = site.client, []

    @client.singleton("job")
    async def job(run: quorate.SingletonRun) -> None:
        tokens.append(run.token)
        if len(tokens) == 1:
            await client.break_lock("job")
        with run.fenced():
            await client.update("tokens", lambda old: [*old, run.token], [])
        await asyncio.Future()

    async with client.lifespan():
        await asyncio.sleep(30)
    assert len(tokens) == 2
    assert (await client.get("tokens")).value == b"[%d]" % tokens[1]


# The blocking client.


@pytest.fixture
def client(folder: Path) -> Iterator[quorate.Client]:
    with quorate.Client(folder, timeout=HANG_S) as client:
        yield client


def test_a_thread_is_fenced_by_its_own_block(client: quorate.Client) -> None:
    lock = client.lock("a", ttl=HANG_S)
    lock.acquire()
    block = lock.fenced()

    def write(value: str) -> None:
        with block:
            client.put("key", value)

    with ThreadPoolExecutor(1) as pool:
        pool.submit(write, "held").result()
        client.break_lock("a")
        with pytest.raises(LockLost):
            pool.submit(write, "lost").result()
        pool.submit(client.put, "other", "unfenced").result()
    assert client.get("key").value == b"held"
    lock.release()


def test_the_run_of_a_unit_test_fences_without_a_lock_in_the_store(client: quorate.Client) -> None:
    run = singleton_run()
    with run.fenced():
        client.put("key", "held")
        stop_run(run, lose_lock=True)
        with pytest.raises(LockLost):
            client.put("key", "lost")
    assert client.get("key").value == b"held"


def test_a_block_that_ends_in_another_context_says_that_it_has_fenced_nothing() -> None:
    """FastAPI runs a dependency with `yield` like this."""

    def dependency() -> Iterator[None]:
        with singleton_run("job").fenced():
            yield

    steps = dependency()
    contextvars.copy_context().run(next, steps)
    with pytest.raises(UsageError, match="'job'"):
        contextvars.copy_context().run(next, steps)


def test_a_block_that_is_entered_by_hand_leaves_the_enclosing_one_active() -> None:
    block = singleton_run().fenced()
    with block:
        with contextlib.ExitStack() as stack:
            stack.enter_context(block)
        assert len(active_fences()) == 1
    assert not active_fences()


@pytest.mark.filterwarnings("ignore:`fenced`:RuntimeWarning")  # interrupted before the block
def test_an_interrupt_never_leaves_a_fence_behind() -> None:
    """A worker of Celery would otherwise get LockLost from all writes of its later tasks."""
    run = singleton_run()

    def enter_and_leave() -> None:
        with run.fenced():
            pass

    for _ in interrupt_everywhere(enter_and_leave):
        assert not active_fences()


@pytest.mark.parametrize("namespace", ["", "other"])
def test_a_block_does_not_affect_a_two_phase_commit(
    client: quorate.Client, tmp_path: Path, namespace: str
) -> None:
    """A fence that rejected the decision would leave the second file prepared and in doubt."""
    files = FileDirectory(tmp_path / "files")
    with (
        quorate.Client(core_of(client._async).location(), namespace=namespace) as other,
        Coordinator(other, {}, participants={"files": files}) as coordinator,
    ):
        coordinator.install()
        with coordinator.transaction() as transaction:
            transaction.enlist(files).write("first", b"")
        with pytest.raises(LockLost), client.lock("held") as lock, lock.fenced():  # noqa: PT012
            client.put("a", "1")
            lock.release()
            with coordinator.transaction() as transaction:
                transaction.enlist(files).write("second", b"")
            client.put("a", "2")
    assert (tmp_path / "files" / "second").exists()


@pytest.fixture
def small_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a command touch 10 keys instead of 10,000."""
    for module in transaction, deletions:
        monkeypatch.setattr(module, "KEYS_MAX", 10)


async def fill(client: AsyncClient, count: int) -> None:
    for number in range(count):
        await client.put(f"old/{number:02}", "")


@pytest.mark.usefixtures("small_limit")
@on_site
async def test_the_largest_deletion_works_inside_two_fences(site: Site) -> None:
    """A full batch works, as it does outside a fence. Without a limit, a range must fit into one
    revision together with the fences, and is otherwise left whole."""
    client = site.client
    await fill(client, 23)
    with (await held_lock(site)).fenced(), (await held_lock(site, "other")).fenced():
        assert [await client.delete_range(prefix="old/", limit=10) for _ in range(4)] == [
            10,
            10,
            3,
            0,
        ]
        await fill(client, 10)
        for prefix, limit in ("old/", None), ("old/", 11), ("", None):
            with pytest.raises(quorate.InvalidArgument, match="limit"):
                await client.delete_range(prefix=prefix, limit=limit)
        assert await client.delete_range(prefix="old/", limit=2) == 2
        before = (await client.info()).revision
        assert await client.delete_range(prefix="old/") == 8
        assert (await client.info()).revision == before + 1


@pytest.mark.usefixtures("small_limit")
@on_site
async def test_the_largest_deletion_works_around_the_reserved_keys(site: Site) -> None:
    """Nine keys lie before `quorate/` and one after, so the client sends a transaction. A result
    of 9 would end a loop that repeats the deletion while it returns its limit."""
    await fill(site.client, 9)
    await site.client.put("z", "")
    with pytest.raises(quorate.InvalidArgument):  # the split counts as a key
        await site.client.delete_range(prefix="")
    assert await site.client.delete_range(prefix="", limit=10) == 10

    await fill(site.client, 10)
    command = quorate.KeyRange(prefix="").delete(previous=True, limit=10)  # `quorate del`
    result = await deletions.write_sparing_reserved(core_of(site.client), command, None)
    assert len(result.previous) == 10


@pytest.mark.usefixtures("small_limit")
@on_site
async def test_a_lock_that_is_lost_between_the_halves_of_a_deletion_stops_it(site: Site) -> None:
    """LockLost would say that the deletion had no effect."""

    async def break_after_first_half(*arguments: Any) -> Any:
        result = await write(*arguments)
        await evict_holders(core_of(site.client), "held", None)
        return result

    await fill(site.client, 10)
    write = deletions._write
    site.patch(deletions, "_write", break_after_first_half)
    with (await held_lock(site)).fenced(), pytest.raises(OutcomeUnknown):
        await site.client.delete_range(prefix="old/", limit=10)
    assert await site.client.count(prefix="old/") == 5


@pytest.mark.usefixtures("small_limit")
@on_site
async def test_the_largest_transaction_without_conditions_works_inside_a_fence(site: Site) -> None:
    puts = [Key(f"new/{number}").put("") for number in range(9)]
    with pytest.raises(quorate.InvalidArgument):
        await site.client.txn(then=[*puts, Key("one more").put("")])
    outside = await site.client.txn(then=puts)
    with (await held_lock(site)).fenced():
        inside = await site.client.txn(then=puts)
    assert (inside.succeeded, len(inside.results)) == (outside.succeeded, len(outside.results))


@pytest.mark.usefixtures("small_limit")
@on_site
async def test_a_transaction_that_leaves_no_room_for_its_fence_is_told_why(site):
    """With its comparison, the transaction has 10 keys. It cannot be split, as a deletion can."""
    absent, puts = Key("absent").version == 0, [Key(f"new/{n}").put("") for n in range(9)]
    with (await held_lock(site)).fenced():
        with pytest.raises(quorate.InvalidArgument, match="each lock of fenced"):
            await site.client.txn(absent, then=puts)
        assert await site.client.count(prefix="new/") == 0
        assert (await site.client.txn(absent, then=puts[1:])).succeeded


POOLS = """
import asyncio, sys, threading
from concurrent.futures import ThreadPoolExecutor
import quorate

def outcome(write):
    try:
        return write() and "written"
    except quorate.LockLost:
        return "lost"

def put():
    return outcome(lambda: client.put("report", ""))

def put_again(lock):
    with lock.fenced():
        return put()

async def put_in_a_loop(lock):
    return put_again(lock)

async def outlive_block():
    has_ended, has_begun = threading.Event(), threading.Event()

    def wait_and_put():
        has_begun.set()
        has_ended.wait()
        return put()

    async def put_in_task():
        await asyncio.to_thread(has_ended.wait)
        return put()

    with client.lock("report") as lock, lock.fenced():
        work = asyncio.gather(asyncio.to_thread(wait_and_put), put_in_task())
        await asyncio.to_thread(has_begun.wait)  # the pool has started its threads in the block
    has_ended.set()
    return await work

with quorate.Client(sys.argv[1], timeout=600) as client:
    for later in (
        lambda lock: put(),
        lambda lock: outcome(client.atomic(lambda t: t.put("report", "") or True)),
        put_again,
        lambda lock: asyncio.run(put_in_a_loop(lock)),
    ):
        with ThreadPoolExecutor(1) as pool:
            with client.lock("report") as lock, lock.fenced():
                pool.submit(put_again, lock).result()
            with client.lock("report") as lock:
                print(pool.submit(later, lock).result())
    print(*asyncio.run(outlive_block()))
"""


@pytest.mark.parametrize("inherits", [0, 1])
def test_a_pool_forgets_an_ended_block_but_the_work_of_the_block_does_not(tmp_path, inherits):
    """A pool starts its thread inside a block, and is used in four ways after the block. Then a
    task and a call of `to_thread` outlive their block and its lock, and must not write."""
    option = f"thread_inherit_context={inherits}"
    command = [sys.executable, "-X", option, "-c", POOLS, tmp_path / "store"]
    output = subprocess.check_output(command, text=True, timeout=HANG_S)
    assert output.split() == ["written"] * 4 + ["lost"] * 2


def fenced_names() -> list[str]:
    return [fence.name for fence in active_fences()]


def in_thread(context: contextvars.Context, function: Callable[[], Any]) -> Any:
    """Call a function in a thread that starts with this context, as if it had inherited it."""
    future = Future[Any]()

    def run() -> None:
        try:
            future.set_result(function())
        except Exception as error:
            future.set_exception(error)

    thread = threading.Thread(target=run, context=context)
    thread.start()
    thread.join()
    return future.result()


@pytest.mark.parametrize("inherits", [False, True])
def test_an_ended_block_is_dropped_only_where_it_may_have_been_inherited(monkeypatch, inherits):
    """Each copy of the context has the block "live", and the blocks "a" and "b", which have ended.

    A new thread drops both of those. A task keeps them, unless it enters a block of the same lock.
    """

    def enter_again() -> list[str]:
        with singleton_run("a").fenced(), singleton_run("live").fenced():
            return fenced_names()

    monkeypatch.setattr(lock_fence, "THREADS_INHERIT_BLOCKS", inherits)
    with singleton_run("live").fenced():
        with singleton_run("a").fenced(), singleton_run("b").fenced():
            context = contextvars.copy_context()
        every = ["live", "a", "b"]
        assert in_thread(context.copy(), fenced_names) == (["live"] if inherits else every)
        assert context.run(fenced_names) == every
        assert context.run(enter_again) == [*(["live", "b"] if inherits else every), "a", "live"]


def test_a_blocking_call_is_not_fenced_by_a_block_that_its_thread_has_inherited(
    client: quorate.Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The call runs as a task of the client's thread, which would keep the ended block."""
    monkeypatch.setattr(lock_fence, "THREADS_INHERIT_BLOCKS", True)
    run = singleton_run()
    with run.fenced():
        context = contextvars.copy_context()
    stop_run(run, lose_lock=True)
    assert in_thread(context.copy(), lambda: client.put("key", ""))
    monkeypatch.setattr(lock_fence, "THREADS_INHERIT_BLOCKS", False)  # the copy is then deliberate
    with pytest.raises(LockLost):
        in_thread(context, lambda: client.put("key", ""))


def test_blocks_that_are_entered_by_hand_may_end_in_any_order_but_only_in_their_context() -> None:
    first, second = contextlib.ExitStack(), contextlib.ExitStack()
    with second:
        with first:
            first.enter_context(singleton_run("first").fenced())
            second.enter_context(singleton_run("second").fenced())
        assert fenced_names() == ["second"]
    contextvars.copy_context().run(first.enter_context, singleton_run("elsewhere").fenced())
    with pytest.raises(UsageError, match="'elsewhere'"):
        first.close()


@on_site
async def test_an_atomic_function_that_only_reads_needs_no_lock(site: Site) -> None:
    @site.client.atomic
    async def total(t: Any) -> int:
        return await t.get("a", 1) + await t.get("b", 2)

    assert await fenced(await broken_lock(site), total) == 3
