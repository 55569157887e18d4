"""Processes that conflict take turns, and nobody waits long for one that has stopped."""

import asyncio
import contextlib
import itertools
import time
from collections.abc import Callable
from typing import Any
from unittest import mock
from uuid import uuid4

import pytest
from msgspec import msgpack

from quorate import (
    AsyncClient,
    OutcomeUnknown,
    Unavailable,
)
from quorate.recipes.objects.calls import runner
from quorate.recipes.objects.commit import committer, turns
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import (
    WHOLE_OBJECT,
    FieldRead,
    ObjectTransaction,
    Request,
)
from quorate.recipes.state_machines import log
from quorate.recipes.state_machines.log import MachineLog
from support.client.helpers import spy
from support.recipes.bank import Bank
from support.recipes.documents import Script
from support.recipes.object_faults import (
    balance,
    delayed,
    deposit,
    make_distant,
)
from support.recipes.objects import Site, append_request, copy_of, on_site


async def keep_calling(bank: Any, count: int) -> list[int]:
    return [await bank.call(Bank.deposit, "a", 1) for _ in range(count)]


async def take_place(
    site: Site, bank: Any, other: Any, then: Callable[..., Any]
) -> asyncio.Task[int]:
    """Start a call that is rejected once, and pass its second entry to `then`."""

    async def overtake(append: Any) -> bool:
        await deposit(other)
        site.intercept_once(MachineLog, "append", then)
        return await append()

    await bank.call(Bank.deposit, "first", 1)
    await other.read(balance)
    site.intercept_once(MachineLog, "append", overtake)
    call = deposit(bank, 100)
    await asyncio.sleep(0.1)
    assert copy_of(other).document.queue
    return call


@on_site
async def test_a_distant_writer_does_not_starve(site: Site) -> None:
    async def call_until_done(bank: Any) -> None:
        while not call.done():
            await deposit(bank)
            await asyncio.sleep(0.02)

    distant, *near = [await site.open() for _ in range(3)]
    make_distant(site, distant, 0.3)
    call, began_at = deposit(distant, 1000), site.world.now
    await asyncio.gather(*map(call_until_done, near))
    assert await call > 1000
    assert site.world.now - began_at < 2


@on_site
async def test_a_distant_writer_that_uses_another_item_in_each_run_does_not_starve(
    site: Site,
) -> None:
    def copy_next(state: Script) -> None:
        keys.append(str(len(keys)))
        state.items["copy"] = state.items.get(keys[-1])

    keys: list[str] = []
    distant, near = await site.open(Script), await site.open(Script)
    await near.call(Script.run, lambda it: it.items.update(copy=0))
    await distant.read(repr)
    make_distant(site, distant, 0.1)
    call = asyncio.create_task(distant.call(Script.run, copy_next))
    while not call.done():
        await asyncio.sleep(0.02)
        await near.call(Script.run, lambda it: it.items.update({keys[-1]: uuid4()}))
    await call
    assert len(keys) <= turns.EXACT_INTENTS + 3


@on_site
async def test_a_paused_writer_loses_its_place_and_commits_later(site: Site) -> None:
    paused, other = await site.open(), await site.open()
    call = await take_place(site, paused, other, delayed(3))
    assert await asyncio.wait_for(other.call(Bank.deposit, "b", 1), turns.TIMEOUT_MIN_S / 2) == 1
    assert await asyncio.wait_for(deposit(other), 1) == 2
    assert await call == 102


@on_site
async def test_a_dead_writer_with_a_long_timeout_expires_within_one_call(site: Site) -> None:
    site.patch(turns, "TIMEOUT_MIN_S", 100)
    dead, other = await site.open(Bank, site.client), await site.open()
    call = await take_place(site, dead, other, delayed(1000))
    await site.client.close()
    with pytest.raises(OutcomeUnknown):
        await call
    assert await deposit(other) == 2


def new_turns(state: Document) -> turns.Turns:
    waiters = mock.Mock(wait=mock.AsyncMock(return_value=False), clock=float)
    return turns.Turns(state, waiters, mock.MagicMock(), 5)


def behind_others(state: Document, count: int) -> turns.Turns:
    """Return a writer that waits behind the writers 1 to `count`, whose timeouts are 1 s."""
    mine = new_turns(state)
    others = [Request(writer, None, {"count": None}, 1000) for writer in range(1, count + 1)]
    for request in (*others, mine.request(None, {"count": FieldRead(0)})):
        state.apply(msgpack.encode(request))
    assert mine.contested_field({"count": None}) == "count"
    return mine


def test_a_writer_that_has_lost_its_place_asks_for_more_time_until_it_commits() -> None:
    mine, timeouts = new_turns(state := Document()), []
    for _ in range(3):
        request = mine.request(None, {"count": FieldRead(0)})
        timeouts.append(request.timeout_ms)
        state.apply(msgpack.encode(request))
        mine.note_response(0)
        state.queue.clear()
    assert timeouts == [200, 400, 800]
    assert [mine.request(None, None).timeout_ms for _ in range(2)] == [1600, 1600]
    mine.note_outcome(is_committed=True)
    state.apply(msgpack.encode(mine.request(None, {"count": FieldRead(0)})))
    mine.note_response(0)
    assert mine.request(None, None).timeout_ms == 200


@pytest.mark.parametrize(("had_reserved", "timeout_ms"), [(False, 14_400), (True, 28_400)])
def test_a_slow_writer_reserves_more_only_after_it_has_lost_a_reservation(
    had_reserved: bool, timeout_ms: int
) -> None:
    mine, reads = new_turns(state := Document()), {"count": FieldRead(0)}
    mine.running_s = 7
    state.apply(msgpack.encode(mine.request(None, reads, reserves=had_reserved)))
    mine.note_response(0)
    state.queue.clear()
    assert mine.request(None, reads, reserves=True).timeout_ms == timeout_ms


def test_an_intent_covers_more_after_repeated_conflicts() -> None:
    mine, reads = new_turns(Document()), {"items": FieldRead(items={"a": b""})}
    for _ in range(turns.EXACT_INTENTS):
        assert mine.request(None, reads).intent == {"items": {"a"}}
        assert mine.request(ObjectTransaction(1, reads, {}), reads).intent is None
        mine.note_outcome(is_committed=False)
    assert mine.request(ObjectTransaction(1, reads, {}), reads).intent == {"items": None}


def test_a_writer_that_has_read_much_has_a_short_intent(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(turns, "INTENT_BYTES_MAX", 10)
    mine = new_turns(Document())
    reads = {name: FieldRead(items=dict.fromkeys(name, b"")) for name in ("ab", "abc")}
    assert mine.request(None, reads).intent == {"ab": {"a", "b"}, "abc": None}
    assert mine.request(None, reads | {WHOLE_OBJECT: FieldRead(0)}).intent == {WHOLE_OBJECT: None}


@on_site
async def test_busy_writers_need_one_entry_for_each_call_and_leave_the_queue(site: Site) -> None:
    banks = [await site.open() for _ in range(3)]
    results = await asyncio.gather(*(keep_calling(bank, 20) for bank in banks))
    assert sorted(itertools.chain(*results)) == list(range(1, 61))
    assert min(own[-1] for own in results) > 50
    assert await site.count("log/entries/") < 75
    await asyncio.sleep(0.1)
    assert not copy_of(banks[0]).document.queue


@on_site
async def test_constant_conflicts_cause_one_warning(site: Site) -> None:
    warnings: list[str] = []
    site.patch(runner.logger, "warning", lambda text, *args: warnings.append(text % args))
    site.patch(committer, "CONFLICT_WINDOW", 6)
    banks = [await site.open() for _ in range(3)]
    await keep_calling(banks[0], 12)
    assert not warnings
    await asyncio.gather(*(bank.read(balance) for bank in banks))
    await asyncio.gather(*(keep_calling(bank, 15) for bank in banks))
    assert ["other processes on Bank.balances" in text for text in warnings] == [True] * 3


def test_only_a_near_writer_takes_its_next_place_in_advance() -> None:
    state = Document()
    state.apply(msgpack.encode(Request(1, None, intent={"count": None})))
    mine = new_turns(state)
    assert mine.contested_field({"count": None}) == "count"
    assert mine.should_queue_again()
    mine.note_response(2 * turns.NEAR_S)
    assert not mine.should_queue_again()


def test_a_writer_takes_no_place_in_advance_if_its_only_competitor_is_dead() -> None:
    mine = behind_others(Document(), 1)
    assert mine.should_queue_again()
    asyncio.run(mine.wait(lambda: True))
    assert not mine.should_queue_again()


@on_site
async def test_a_writer_keeps_its_place_for_a_call_that_follows_at_once(site: Site) -> None:
    site.patch(turns.Turns, "should_queue_again", lambda _: True)
    site.patch(committer, "NEXT_CALL_S", 1)
    bank = await site.open()
    for _ in range(4):
        await deposit(bank)
        await asyncio.sleep(0.1)
    assert copy_of(bank).document.queue
    assert await site.count("log/entries/") == 4
    await bank.close()
    assert await site.count("log/entries/") == 5  # closing gives up the place


@pytest.mark.parametrize(
    ("field", "delayed_commits", "reported"), [("a", 3, ["a"]), ("a", 2, []), (WHOLE_OBJECT, 4, [])]
)
def test_a_field_is_reported_if_most_transactions_wait(
    monkeypatch: pytest.MonkeyPatch, field: str, delayed_commits: int, reported: list[str]
) -> None:
    monkeypatch.setattr(committer, "CONFLICT_WINDOW", 4)
    fields: list[str] = []
    meter = committer._ContentionMeter(fields.append)
    meter.note_conflict(field)
    for number in range(4):
        meter.note_commit(has_waited=number < delayed_commits)
    assert fields == reported


async def add_dead_writer(bank: Any, writer: int, timeout_s: int, clock_error_s: int = 0) -> None:
    request = Request(writer, None, {WHOLE_OBJECT: None}, 1000 * timeout_s)
    request.sent_at = time.time() + clock_error_s
    await append_request(bank, request)


async def seconds_for_a_call(site: Site, bank: Any) -> int:
    began_at = site.world.now
    await deposit(bank)
    return round(site.world.now - began_at)


@on_site
async def test_dead_writers_expire_together(site: Site) -> None:
    bank = await site.open()
    for writer in range(1, 6):
        await add_dead_writer(bank, writer, 2)
    assert await seconds_for_a_call(site, bank) == 2


@on_site
async def test_a_writer_that_had_to_wait_still_gets_its_own_time(site: Site) -> None:
    bank, other = await site.open(timeout=8), await site.open()
    for writer in (1, 2):
        await add_dead_writer(other, writer, 5)
    call = asyncio.create_task(seconds_for_a_call(site, bank))
    await asyncio.sleep(2)
    await append_request(other, Request(1, None))
    assert await call == 7


@on_site
async def test_the_wait_for_a_dead_writer_has_a_limit_and_ignores_its_clock(site: Site) -> None:
    site.patch(turns, "TIMEOUT_MAX_S", 8)
    await deposit(bank := await site.open(timeout=10))
    for clock_error_s in (-3600, 3600):
        await add_dead_writer(bank, 1, 100_000, clock_error_s)
        assert await seconds_for_a_call(site, bank) == 8


@on_site
async def test_short_programs_alone_expire_a_dead_writer(site: Site) -> None:
    async def run_program() -> int:
        async with site.client.replicated("bank", Bank) as bank:
            return await deposit(bank)

    await add_dead_writer(await site.open(), 1, 8)
    with pytest.raises(Unavailable):
        await run_program()
    assert await run_program() == 1


async def call_slowly_beside_a_writer(site: Site, runs: list[int], data: str = "") -> None:
    def work(state: Script) -> None:
        runs.append(state.count)
        time.sleep(6)
        state.items["slow"] = data

    async def keep_counting() -> None:
        async with AsyncClient() as client, client.replicated("bank", Script) as script:
            while not call.done():
                with contextlib.suppress(Unavailable):
                    await script.call(Script.run, lambda it: setattr(it, "count", it.count + 1))
                await asyncio.sleep(0.5)

    slow = await site.open(Script)
    call = asyncio.create_task(delayed(1)(lambda: slow.call(Script.run, work)))
    await site.world.host("other").run(keep_counting)
    await call


@on_site
async def test_a_call_that_runs_longer_than_all_timeouts_commits_in_its_turn(site: Site) -> None:
    await call_slowly_beside_a_writer(site, runs := [])
    assert len(runs) == 2


@on_site
async def test_a_large_call_with_a_conflict_sends_only_its_first_part(site: Site) -> None:
    site.patch(log, "VALUE_BYTES", 1000)
    with spy(Document, "_add_part") as add_part:
        await call_slowly_beside_a_writer(site, [], "x" * 1500)
    parts = {(call.args[2].version, call.args[2].index) for call in add_part.call_args_list}
    assert sorted(index for _, index in parts) == [0, 0, 1]
    requests = (call.args[1] for call in add_part.call_args_list)
    reserving = {
        (it.transaction.version, it.transaction.index) for it in requests if it.timeout_ms > 6000
    }
    assert [index for _, index in reserving] == [0]  # only in its turn, and not with the last part


@on_site
async def test_a_call_for_which_the_others_do_not_wait_times_out(site: Site) -> None:
    site.patch(turns, "TIMEOUT_MAX_S", 1)
    with pytest.raises(Unavailable, match=f"{committer.UNTIMED_RUNS + 1} times"):
        await call_slowly_beside_a_writer(site, [])


def test_the_size_of_an_intent_does_not_depend_on_the_length_of_the_keys() -> None:
    reads = {str(field): FieldRead(items={"é" * 10_000: b""}) for field in range(100)}
    assert len(msgpack.encode(new_turns(Document()).request(None, reads))) < turns.INTENT_BYTES_MAX


def test_neither_a_renewed_place_nor_the_writers_own_is_abandoned() -> None:
    mine = new_turns(state := Document())
    silent, renewed = (Request(writer, None, {"count": None}) for writer in (1, 2))
    for request in (mine.request(None, {"count": FieldRead(0)}), silent, renewed):
        state.apply(msgpack.encode(request))
    assert mine.abandoned_places() == []
    state.apply(msgpack.encode(renewed))
    mine._waiters.clock = lambda: 2 * turns.ABANDONED_S
    assert mine.abandoned_places() == [silent.writer]


def own_place(handle: Any) -> Any:
    return copy_of(handle).document.queue.get(copy_of(handle)._committer._turns._writer)


@on_site
async def test_the_next_writer_of_a_busy_object_is_woken_at_once(site: Site) -> None:
    bank, other = await site.open(), await site.open()
    await keep_calling(other, 10)
    await add_dead_writer(other, 1, 2)
    call = deposit(bank)
    await asyncio.sleep(0.05)
    await append_request(other, Request(1, None))
    assert await asyncio.wait_for(call, 0.02) == 11


def test_a_writer_sleeps_once_it_knows_the_pace_of_the_queue_and_until_it_is_near() -> None:
    async def next_request(has_moved: Callable[[], bool], _deadline: float) -> bool:
        clock.return_value += 0.01
        state.apply(msgpack.encode(requests.pop(0)))
        return has_moved()

    mine, clock = behind_others(state := Document(), 8), mock.Mock(return_value=0.0)
    mine._waiters.configure_mock(wait=next_request, clock=clock)
    mine.note_response(0.01)
    renewal = Request(1, None, {"count": None}, 1000)
    requests = [renewal, *(Request(writer, None) for writer in range(1, 9))]
    asyncio.run(mine.wait(lambda: True))
    waits = [name for name, _, _ in mine._pacing.method_calls]
    assert waits == 2 * ["demand"] + 4 * ["postponed"] + 3 * ["demand"]


def test_a_writer_that_loses_its_place_stops_waiting_and_expires_nobody() -> None:
    async def lose_place(has_moved: Callable[[], bool], _deadline: float) -> bool:
        del state.queue[mine._writer]
        return has_moved()

    mine = behind_others(state := Document(), 1)
    mine._waiters.wait = lose_place
    asyncio.run(mine.wait(lambda: True))
    assert mine.request(None, None).expired == []
    state.queue.clear()
    assert not mine.is_first


@on_site
async def test_a_sleeping_writer_keeps_its_place_if_all_ahead_leave_at_once(site: Site) -> None:
    bank, other = await site.open(), await site.open()
    ahead = list(range(1, 200))
    for writer in ahead:
        await add_dead_writer(other, writer, 2)
    call = deposit(bank)
    await asyncio.sleep(0.03)
    await append_request(other, Request(1, None))
    await asyncio.sleep(0.005)
    assert copy_of(bank).follower.pacing.is_paced
    await append_request(other, Request(1, None, expired=ahead))
    assert await asyncio.wait_for(call, turns.TIMEOUT_MIN_S) == 1


@on_site
async def test_a_writer_whose_call_has_timed_out_leaves_the_queue(site: Site) -> None:
    await add_dead_writer(bank := await site.open(), 1, 60)
    with pytest.raises(Unavailable):
        await deposit(bank)
    await asyncio.sleep(0.1)
    assert own_place(bank) is None


def count_slowly(state: Script) -> None:
    time.sleep(2)
    state.count += 1


@on_site
async def test_a_slow_writer_that_dies_while_it_waits_holds_up_nobody(site: Site) -> None:
    slow, other = await site.open(Script, site.client), await site.open(Script)
    await add_dead_writer(other, 1, 60)
    call = asyncio.create_task(slow.call(Script.run, count_slowly))
    await asyncio.sleep(3)
    assert own_place(slow) is not None
    await site.client.close()
    with pytest.raises(Unavailable):
        await call
    await append_request(other, Request(1, None))
    await asyncio.wait_for(other.call(Script.run, lambda it: setattr(it, "count", 5)), 0.5)


@on_site
async def test_a_slow_writer_that_has_lost_its_place_reserves_nothing_until_its_turn(
    site: Site,
) -> None:
    async def overtake(append: Any) -> bool:
        intent = {WHOLE_OBJECT: None}
        await append_request(other, Request(2, None, intent, 60_000, expired=[writer]))
        return await append()

    slow, other = await site.open(Script), await site.open(Script)
    writer, work = copy_of(slow)._committer._turns._writer, mock.Mock(wraps=count_slowly)
    await add_dead_writer(other, 1, 60)
    call = asyncio.create_task(slow.call(Script.run, lambda state: work(state)))
    await asyncio.sleep(3)
    site.intercept_once(copy_of(slow).log, "append", overtake)
    await append_request(other, Request(1, None))
    await asyncio.sleep(0.1)
    assert own_place(slow).timeout_ms < 1000
    await append_request(other, Request(2, None))
    await call
    assert work.call_count == 2


@pytest.mark.parametrize(("event", "reservations"), [("cancelled", 0), ("expired", 1)])
def test_a_slow_writer_reserves_time_exactly_if_it_will_run_again(
    monkeypatch: pytest.MonkeyPatch, event: str, reservations: int
) -> None:
    async def work(site: Site) -> None:
        slow, other = await site.open(Script), await site.open(Script)
        await add_dead_writer(other, 1, 60)
        call = asyncio.create_task(slow.call(Script.run, count_slowly))
        await asyncio.sleep(3)
        hand_over = Request(1, None)
        if event == "cancelled":
            call.cancel()
        else:
            hand_over.expired = [copy_of(slow)._committer._turns._writer]

        with spy(turns.Turns, "request") as request:
            await append_request(other, hand_over)
            await asyncio.sleep(3)
        assert sum(it.kwargs.get("reserves", 0) for it in request.call_args_list) == reservations
        assert (call.done(), own_place(slow)) == (True, None)

    on_site(work)(monkeypatch)


@on_site
async def test_a_writer_behind_a_dead_one_does_not_expire_with_it(site: Site) -> None:
    first, second = await site.open(), await site.open()
    await add_dead_writer(first, 1, 2)
    call = deposit(first)
    await asyncio.sleep(0.02)
    make_distant(site, first, 0.1)
    assert [await deposit(second), await call] == [2, 1]


@on_site
async def test_restarting_workers_commit_a_call_that_is_slower_than_their_timeout(
    site: Site,
) -> None:
    def migrate(state: Script) -> None:
        if not state.count:
            time.sleep(7)
            state.count = 1

    async def restart_until_done(delay_s: float) -> None:
        await asyncio.sleep(delay_s)
        while True:
            with contextlib.suppress(Unavailable):
                async with AsyncClient() as client:
                    return await client.replicated("bank", Script).call(Script.run, migrate)

    await add_dead_writer(script := await site.open(Script), 1, 17)
    for delay_s in (0, 4, 8):
        site.world.host(f"worker{delay_s}").run(restart_until_done, delay_s)
    assert await script.wait_until(lambda state: state.count, wait=17 + 2 * 7)
