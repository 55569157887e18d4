"""A copy of a busy object is woken rarely, and yet nobody who waits for a change is delayed."""

import asyncio
import gc
import math
from collections.abc import Awaitable, Callable
from typing import Any
from unittest import mock

import pytest

from campaigns.postgres.seeded import fail_over
from quorate import AsyncClient, InvalidValue, WritesLost
from quorate.recipes.objects.change_feed import ChangeFeed
from quorate.recipes.state_machines import pacer, snapshotter
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.replication.held_changes import HELD_BYTES_MAX
from quorate.store.replication.watchers import Watchers
from support.client.helpers import spy
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import balance, delayed, deposit, store_snapshot
from support.recipes.objects import Site, copy_of, on_site
from support.recipes.simulated_stores import PACING_STORES, SimulatedStore, simulated_store
from support.simulator import World, simulate
from support.system.simulated_pbft import SimulatedCluster
from support.timers import count_timers
from support.virtual_time import in_virtual_time

INTERVAL_S = 0.5
PROMPT_S = 0.06
"""Enough for a request on any simulated store, and far less than a refresh interval."""


def counted(owner: Any, name: str) -> mock.Mock:
    """Count the calls of a method of one instance."""
    setattr(owner, name, calls := mock.Mock(wraps=getattr(owner, name)))
    return calls


def wake_ups(handle: Any) -> mock.Mock:
    return counted(copy_of(handle).follower.pacing, "note_batch")


def is_paced(handle: Any) -> bool:
    return copy_of(handle).follower.pacing.is_paced


class Pair:
    """A test's process, and another process that deposits when it is told to."""

    def __init__(self, world: World, store: SimulatedStore) -> None:
        self.world = world
        self.store = store
        self.total = 0
        self._wanted = 0

    async def serve(self) -> None:
        async with AsyncClient(self.store.where) as client:
            bank = client.replicated("bank", Bank)
            while True:
                if self.total < self._wanted:
                    self.total = await deposit(bank)
                await asyncio.sleep(0.01)

    async def write(self, count: int = 1) -> None:
        self._wanted += count
        while self.total < self._wanted:
            await asyncio.sleep(0.005)

    async def make_lag(self, bank: Any) -> None:
        await self.write(2 * pacer.BUSY_ENTRIES)
        await bank.read(balance)  # the next refresh is now a whole interval away
        await self.write(2)
        assert is_paced(bank)


def on_each_store(work: Callable[[Pair, AsyncClient, Any], Awaitable[None]]) -> Any:
    async def program(pair: Pair) -> None:
        await pair.write()
        async with AsyncClient(pair.store.where) as client, client.replicated("bank", Bank) as bank:
            await work(pair, client, bank)

    @pytest.mark.parametrize("name", PACING_STORES)
    def test(name: str) -> None:
        async def scenario(world: World) -> None:
            with simulated_store(world, name) as store:
                pair = Pair(world, store)
                world.host("writer").run(pair.serve)
                await world.host("app").run(program, pair)

        simulate(scenario, seeds=1)

    return test


@on_each_store
async def test_an_idle_copy_is_woken_rarely_and_lags_by_at_most_the_interval(
    pair: Pair, client: AsyncClient, bank: Any
) -> None:
    async with client.lock("held"), client.watch("other/") as other:
        await anext(other)
        await pair.make_lag(bank)
        woken, written_at = wake_ups(bank), {}
        for _ in range(80):
            await pair.write()
            written_at[pair.total] = now = pair.world.now
            assert now - written_at.get(await bank.read_local(balance) + 1, now) <= INTERVAL_S
        assert woken.call_count <= 80 / 5


@on_each_store
async def test_no_waiter_waits_for_a_refresh(pair: Pair, client: AsyncClient, bank: Any) -> None:
    await pair.make_lag(bank)
    assert await asyncio.wait_for(bank.read(balance), PROMPT_S) == pair.total

    await pair.make_lag(bank)
    assert await asyncio.wait_for(bank.call(Bank.deposit, "b", 1), PROMPT_S) == 1

    await pair.make_lag(bank)
    goal = pair.total + 3 * pacer.BUSY_ENTRIES
    waiter = asyncio.create_task(bank.wait_until(lambda state: balance(state) == goal))
    await pair.write(goal - pair.total)
    assert await asyncio.wait_for(waiter, PROMPT_S)

    await pair.make_lag(bank)
    async with bank.changes() as changes:
        assert balance((await anext(changes)).state) == pair.total
        for _ in range(2 * pacer.BUSY_ENTRIES):
            await pair.write()
            change = await asyncio.wait_for(anext(changes), PROMPT_S)
            assert change.items == {"balances": {"a": pair.total}}
    await pair.make_lag(bank)


@on_each_store
async def test_an_object_that_has_become_quiet_gets_each_change_at_once(
    pair: Pair, client: AsyncClient, bank: Any
) -> None:
    await pair.make_lag(bank)
    await asyncio.sleep(3 * INTERVAL_S)
    requests = counted(copy_of(bank).log.core, "pace_watch")
    for _ in range(2 * pacer.BUSY_ENTRIES):
        await pair.write()
        await asyncio.sleep(PROMPT_S)
        assert await bank.read_local(balance) == pair.total
        await asyncio.sleep(INTERVAL_S / 2)
    requests.assert_not_called()


@on_each_store
async def test_a_watch_is_paced_again_on_a_new_connection(
    pair: Pair, client: AsyncClient, bank: Any
) -> None:
    await pair.make_lag(bank)
    for host in pair.store.hosts:
        pair.world.link("app", host).reset_connections()
        if isinstance(pair.store.server, SimulatedCluster):  # its feeds outlast a connection
            for feed in pair.store.server.replicator(host).feeds._feeds.values():
                feed.sent += 1  # as if a message had been lost
    await pair.write(30)
    await pair.make_lag(bank)
    woken = wake_ups(bank)
    await pair.write(20)
    assert woken.call_count <= 4
    assert await bank.read(balance) == pair.total


async def keep_busy(bank: Any, calls: int = 2 * pacer.BUSY_ENTRIES) -> None:
    for _ in range(calls):
        await deposit(bank)
        await asyncio.sleep(0.01)


@on_site
async def test_a_single_writer_and_a_copy_without_an_interval_never_pace(site: Site) -> None:
    writer, prompt = await site.open(), await site.open(refresh_interval=0)
    requests = [counted(copy_of(bank).log.core, "pace_watch") for bank in (writer, prompt)]
    await keep_busy(writer, 20)
    assert await prompt.read_local(balance) == 20
    assert [calls.call_count for calls in requests] == [0, 0]
    assert not is_paced(await site.open())  # old entries do not count


@on_site
async def test_a_negative_interval_is_rejected(site: Site) -> None:
    with pytest.raises(InvalidValue, match=r"refresh_interval.*-1"):
        site.client.replicated("bank", Bank, refresh_interval=-1)
    with pytest.raises(InvalidValue, match=r"refresh_interval.*-1"):
        site.client.state_machine("bank", Counter(), refresh_interval=-1)


@on_site
async def test_a_state_machine_in_a_namespace_is_paced(site: Site) -> None:
    writer, idle = [
        await site.open_machine(Counter(), site.new_client(namespace="shop")) for _ in range(2)
    ]
    woken = wake_ups(idle)
    for _ in range(40):
        await writer.submit(b"1")
    assert woken.call_count <= 40 / 4
    assert await asyncio.wait_for(idle.submit(b"1"), PROMPT_S) == b"41"


@on_site
async def test_one_refresh_serves_all_objects_of_a_client(site: Site) -> None:
    other = site.new_client()
    idle = [await site.client.replicated(name, Bank).__aenter__() for name in "abcd"]
    requests = counted(site.log.core, "pace_watch")
    began_at = site.world.now
    await asyncio.gather(*(keep_busy(other.replicated(name, Bank), 60) for name in "abcd"))
    assert all(map(is_paced, idle))
    assert requests.call_count <= len(idle) + (site.world.now - began_at) / (0.8 * INTERVAL_S)


@on_site
async def test_a_forgotten_stream_of_changes_does_not_prevent_pacing(site: Site) -> None:
    writer, idle = await site.open(), await site.open()
    await anext(idle.changes())
    gc.collect()
    await keep_busy(writer)
    assert is_paced(idle)


@on_site
async def test_a_call_catches_up_first_only_on_an_item_that_has_conflicted(site: Site) -> None:
    """The copy lags at each call, because no refresh and no Progress comes in between."""
    site.patch(Watchers, "_schedule_progress", lambda _: None)

    async def reads_and_entries(account: str) -> tuple[int, int]:
        reads, entries = (counted(copy_of(bank).log, name) for name in ("read_head", "append"))
        await asyncio.sleep(0.02)
        await bank.call(Bank.deposit, account, 1)
        return reads.call_count, entries.call_count

    writer, bank = await site.open(), await site.open(refresh_interval=60)
    for account, expected in ("a", (0, 2)), ("a", (1, 1)), ("b", (0, 1)), ("a", (1, 1)):
        await keep_busy(writer)
        assert await reads_and_entries(account) == expected
    assert [await reads_and_entries("a") for _ in range(2)] == [(1, 1), (0, 1)]


@on_site
async def test_a_lagging_copy_does_not_repeat_the_snapshot_of_another(site: Site) -> None:
    writer, idle = await site.open(), await site.open()
    await keep_busy(writer)
    await store_snapshot(writer)
    for name in ("LOG_BYTES_MIN", "BUSY_LOG_BYTES_MIN"):
        site.patch(snapshotter, name, 1)
    entries = counted(copy_of(idle).log, "append")
    assert copy_of(idle)._snapshotter._is_due()
    await copy_of(idle).prepare_to_write()
    entries.assert_not_called()


@on_site
async def test_a_call_that_needs_room_sees_the_snapshot_of_another_at_once(site: Site) -> None:
    writer, waiting = await site.open(), await site.open()
    await keep_busy(writer)
    site.intercept_once(MachineLog, "write_snapshot", delayed(0.1))
    snapshot = asyncio.create_task(store_snapshot(writer))
    await asyncio.sleep(0.02)
    await waiting.read(balance)
    room = asyncio.create_task(copy_of(waiting)._snapshotter.make_room(math.inf))
    await snapshot
    assert await asyncio.wait_for(room, PROMPT_S)


@on_site
async def test_a_congested_client_is_told_that_its_paced_watch_lags(site: Site) -> None:
    writer, idle = await site.open(), await site.open()
    with spy(Watchers, "pace") as pace:
        await keep_busy(writer)
    connection = pace.call_args.args[1]
    connection.congested = True
    total = await deposit(writer)
    await asyncio.sleep(PROMPT_S)
    assert copy_of(idle).follower._watch.is_catching_up
    connection.congested = False
    assert await idle.read(balance) == total


@on_site
async def test_changes_that_are_too_large_to_hold_arrive_at_once(site: Site) -> None:
    writer, idle = await site.open(), await site.open()
    await keep_busy(writer)
    await idle.read(balance)  # the next refresh is now a whole interval away
    assert is_paced(idle)
    account = "x" * HELD_BYTES_MAX
    await writer.call(Bank.deposit, account, 7)
    await asyncio.sleep(PROMPT_S)
    assert await idle.read_local(Bank.balance, account) == 7


@on_site
async def test_a_paced_copy_has_one_timer_and_other_copies_have_none(site: Site) -> None:
    writer, idle = await site.open(), await site.open()
    own = copy_of(idle).follower.pacing
    await keep_busy(writer, pacer.BUSY_ENTRIES - 1)
    assert (own.is_paced, count_timers(own._pacer)) == (False, 0)
    for _ in range(3):
        await deposit(writer)
        await idle.read(balance)
    assert (own.is_paced, count_timers(own._pacer)) == (True, 1)
    await idle.close()
    assert (own.is_paced, count_timers(own._pacer)) == (False, 0)


@on_site
async def test_a_stream_of_changes_prevents_pacing_until_it_is_closed(site: Site) -> None:
    writer, idle = await site.open(), await site.open()
    requests = counted(copy_of(idle).log.core, "pace_watch")
    feed = ChangeFeed(copy_of(idle), has_gap=False)
    await keep_busy(writer, pacer.BUSY_ENTRIES)
    requests.assert_not_called()
    feed.close()
    await keep_busy(writer, pacer.BUSY_ENTRIES)
    assert is_paced(idle)


@on_site
async def test_a_copy_whose_own_calls_keep_it_current_needs_no_refresh(site: Site) -> None:
    writer, bank = await site.open(), await site.open()
    await keep_busy(writer, pacer.BUSY_ENTRIES)
    requests = counted(copy_of(bank).log.core, "pace_watch")
    for _ in range(2):
        await asyncio.sleep(INTERVAL_S / 2)
        await deposit(bank)
    assert is_paced(bank)
    requests.assert_not_called()


@on_site
async def test_a_postponement_causes_one_early_refresh(site: Site) -> None:
    copy = copy_of(await site.open())
    requests = counted(copy.log.core, "pace_watch")
    with copy.follower.pacing.postponed(0.1):
        assert (copy.follower.pacing.is_paced, requests.call_count) == (True, 1)
        await asyncio.sleep(0.2)
    assert requests.call_count == 2


@on_site
async def test_a_postponement_that_has_ended_does_not_hasten_later_refreshes(site: Site) -> None:
    copy = copy_of(bank := await site.open())
    with copy.follower.pacing.postponed(0.1):
        requests = counted(copy.log.core, "pace_watch")
    await deposit(bank)
    await asyncio.sleep(0.2)
    requests.assert_not_called()


@on_site
async def test_calls_on_many_objects_pace_all_copies_that_may_lag(site: Site) -> None:
    other, names = site.new_client(), "abcdefgh"
    idle = [await site.client.replicated(name, Bank).__aenter__() for name in [*names, "quiet"]]
    flag = await site.client.replicated("flag", Bank, refresh_interval=0).__aenter__()
    slow = await site.client.replicated("slow", Bank, refresh_interval=60).__aenter__()
    writers = [await other.replicated(name, Bank).__aenter__() for name in names]
    for writer in 2 * writers:
        await deposit(writer)
    assert all(map(is_paced, [*idle, slow]))
    assert not is_paced(flag)
    assert count_timers(copy_of(slow).follower.pacing._pacer) == 1
    await asyncio.sleep(INTERVAL_S)
    assert [await bank.read_local(balance) for bank in idle] == [2] * len(names) + [0]


@pytest.mark.parametrize("is_lossy", [False, True])
def test_a_copy_behind_a_snapshot_reports_only_a_failover_that_lost_writes(is_lossy: bool) -> None:
    async def write(where: Any) -> None:
        async with AsyncClient(where, timeout=60) as client:
            await deposit(bank := client.replicated("bank", Bank))
            await deposit(bank)
            await store_snapshot(bank)

    async def program(where: Any) -> None:
        async with AsyncClient(where, timeout=60) as client:
            await deposit(bank := client.replicated("bank", Bank))
            copy_of(bank).log.core.end_watch(copy_of(bank).follower._watch)
            steps.append("lagging")
            await reach("compacted")
            if is_lossy:
                with pytest.raises(WritesLost):
                    await bank.read(balance)
            assert await bank.read(balance) == 5 - is_lossy

    async def reach(step: str) -> None:
        while step not in steps:
            await asyncio.sleep(0.1)

    async def scenario(world: World) -> None:
        with simulated_store(world, "postgres") as store:
            await world.host("first").run(write, store.where)
            earlier = store.server.tables.backup()
            reader = world.host("app").run(program, store.where)
            await reach("lagging")
            fail_over(world, store.server, earlier if is_lossy else store.server.tables.backup())
            await world.host("second").run(write, store.where)
            steps.append("compacted")
            await reader

    steps: list[str] = []
    simulate(scenario, seeds=1)


def take_turns(name: str, interval_s: float) -> tuple[float, float, float]:
    """Let 16 processes change one item at full speed, and then one after the other.

    Returns the wake-ups and the seconds for each call of the burst, and the worst latency after it.
    """
    writers, calls, began_at = 16, 6, 5.0
    results: list[tuple[int, float, float]] = []

    async def program(world: World, where: Any, index: int) -> None:
        async with AsyncClient(where) as client:
            bank = client.replicated("bank", Bank, refresh_interval=interval_s)
            await bank.call(Bank.deposit, str(index), 1)
            await asyncio.sleep(began_at - world.now)
            woken = wake_ups(bank)
            for _ in range(calls):
                await deposit(bank)
            burst = woken.call_count, world.now - began_at
            await asyncio.sleep(0.2 + 0.03 * index)
            called_at = world.now
            await deposit(bank)
            results.append((*burst, world.now - called_at))

    async def scenario(world: World) -> None:
        with simulated_store(world, name) as store:
            hosts = [world.host(f"app{index}") for index in range(writers)]
            await asyncio.gather(
                *(host.run(program, world, store.where, index) for index, host in enumerate(hosts))
            )

    simulate(scenario, seeds=1)
    woken, burst_s, later_s = zip(*results, strict=True)
    return sum(woken) / (writers * calls), max(burst_s) / (writers * calls), max(later_s)


@pytest.mark.parametrize("name", ["one replica", "postgres"])
def test_a_hand_over_wakes_few_writers_and_is_not_delayed(name: str) -> None:
    woken, call_s, later_s = take_turns(name, INTERVAL_S)
    all_woken, prompt_call_s, _ = take_turns(name, 0)
    assert woken < 0.6 * all_woken
    assert call_s < 1.1 * prompt_call_s
    assert later_s < 6 * prompt_call_s


class Watched:
    """The pacing of a copy whose watch is a stub. Copies with the same `core` share a pacer."""

    def __init__(self, core: Any, interval_s: float = INTERVAL_S) -> None:
        core.pace_watch.side_effect = lambda watch, is_paced: setattr(watch, "is_paced", is_paced)
        self.pacing = pacer.CopyPacing(core, interval_s)
        self.watch = mock.Mock(is_paced=False)

    def receive(self, entries: int) -> bool:
        """Apply entries of other processes, and return whether the watch is now paced."""
        self.pacing.note_batch(self.watch, entries, asyncio.get_running_loop().time())
        return self.pacing.is_paced


@in_virtual_time
async def test_entries_that_must_arrive_at_once_do_not_make_a_client_busy() -> None:
    core = mock.Mock()
    awaited, prompt, idle = Watched(core), Watched(core, 0), Watched(core)
    with awaited.pacing.demand():
        assert not awaited.receive(pacer.BUSY_ENTRIES)
    assert not prompt.receive(pacer.BUSY_ENTRIES)
    assert not idle.receive(1)


@in_virtual_time
async def test_a_few_entries_keep_a_watch_paced_until_its_transport_ends_that() -> None:
    copy = Watched(mock.Mock())
    assert copy.receive(pacer.BUSY_ENTRIES)
    for _ in range(3):
        await asyncio.sleep(INTERVAL_S)
        assert copy.receive(1)
    copy.watch.is_paced = False
    assert not copy.pacing.is_paced


@in_virtual_time
async def test_other_copies_are_reviewed_once_in_an_interval_and_closed_ones_never() -> None:
    core = mock.Mock()
    closed, busy = Watched(core), Watched(core)
    closed.receive(0)
    closed.pacing.detach()
    with spy(pacer.Pacer, "_review") as review:
        for _ in range(3):
            assert busy.receive(pacer.BUSY_ENTRIES)
    assert (review.call_count, closed.watch.is_paced) == (1, False)


@in_virtual_time
async def test_the_first_refresh_comes_an_interval_after_the_pacing_has_begun() -> None:
    core = mock.Mock()
    paced, awaited = Watched(core), Watched(core)
    for copy in paced, awaited:
        copy.receive(0)
    await asyncio.sleep(10 * INTERVAL_S)
    with awaited.pacing.demand(), paced.pacing.postponed(60):
        for requests in 1, 2:
            await asyncio.sleep(INTERVAL_S / 2)
            assert core.pace_watch.call_count == requests
            awaited.pacing.add_demand(awaited)  # must not delay the refresh of the other copy
