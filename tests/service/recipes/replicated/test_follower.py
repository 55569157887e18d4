"""A copy that misses changes, meets another store, or is slow, still shows the log's state."""

import asyncio
import contextlib
import time
from collections.abc import Callable
from typing import Any

import pytest

import quorate
from quorate import IncompatibleVersion, Unavailable, WritesLost
from quorate.service.api.items import Change
from quorate.service.recipes.prefix_snapshot import snapshot
from quorate.service.recipes.replicated import control, log
from quorate.service.recipes.replicated.definition import definition_of
from quorate.service.recipes.replicated.follower import SLICE_S, ObjectFollower
from quorate.service.recipes.replicated.log import ObjectLog
from quorate.service.recipes.replicated.machine import ObjectMachine
from support.service.recipes.bank import Bank
from support.service.recipes.object_faults import (
    NewerBank,
    back_up,
    balance,
    change_store_id,
    copy_of,
    delayed,
    deposit,
    deposit_and_snapshot,
    no_idle_snapshots,
    offline,
    raising,
    restore,
    with_directory,
    without_watch,
)
from support.service.recipes.objects import Site, on_site


def before_each(site: Site, method: str, step: Callable[[], object]) -> None:
    real = getattr(ObjectMachine, method)

    def patched(*args: Any, **kwargs: Any) -> Any:
        step()
        return real(*args, **kwargs)

    site.patch(ObjectMachine, method, patched)


async def listing(site: Site) -> Change:
    return await snapshot(site.log.core, site.log.watched, None)


# Reading the whole log again.


@on_site
async def test_calls_and_reads_do_not_list_the_log_and_leave_no_waiters(site: Site) -> None:
    bank = await site.open()
    site.patch(ObjectFollower, "_adopt", None)
    for count in range(1, 4):
        assert await deposit(bank) == await bank.read(balance) == count
    assert len(copy_of(bank).follower._waiters) == 1  # the snapshotter


@on_site
async def test_a_copy_that_is_segments_ahead_of_the_snapshot_keeps_its_state(site: Site) -> None:
    site.patch(log, "SEGMENT_ENTRIES", 1)
    bank, other = await site.open(), await site.open()
    for _ in range(3):
        await deposit(bank)
    async with without_watch(site, bank):
        await deposit(other)
    assert await bank.read(balance) == 4


@on_site
async def test_a_listing_during_a_snapshot_is_no_divergence(site: Site) -> None:
    bank = await site.open()
    site.intercept_once(ObjectLog, "write_snapshot", delayed(1))
    closing = asyncio.create_task(deposit_and_snapshot(site, 1))
    await asyncio.sleep(0.5)
    copy_of(bank).follower.resynchronize()
    await closing
    assert await bank.read(balance) == 1


@on_site
async def test_a_read_is_not_satisfied_by_a_listing_from_before_its_start(site: Site) -> None:
    bank = await site.open()
    site.intercept_once(ObjectFollower, "_adopt", delayed(1))
    copy_of(bank).follower.resynchronize()
    await asyncio.sleep(0.1)
    await deposit(await site.open())
    site.intercept_once(ObjectFollower, "_advance", delayed(0.5))
    assert await bank.read(balance) == 1


@on_site
async def test_a_listing_from_a_replica_that_lags_is_not_adopted(site: Site) -> None:
    async def respond_with_stale(_first_listing: Any) -> Change:
        return stale

    bank = await site.open()
    stale = await listing(site)
    await deposit(bank)
    copy_of(bank).follower._watch._append(stale)
    await asyncio.sleep(0.01)
    assert await bank.read_local(balance) == 1
    await asyncio.sleep(0.5)
    site.intercept_once(ObjectFollower, "_first_listing", respond_with_stale)
    with pytest.raises(Unavailable, match="lags"):
        await site.open()


@on_site
async def test_a_denied_watch_stops_a_copy_until_it_works_but_an_outage_does_not(
    site: Site,
) -> None:
    bank = await site.open(Bank, site.client)
    follower = copy_of(bank).follower
    follower._watch.fail(Unavailable("no leader"))
    await asyncio.sleep(0.01)
    assert await bank.read_local(balance) == 0
    await asyncio.sleep(0.5)
    follower._watch.fail(quorate.PermissionDenied("denied"))
    await asyncio.sleep(0.01)
    with pytest.raises(quorate.PermissionDenied):
        await bank.read_local(balance)
    await asyncio.sleep(3)
    assert await bank.read_local(balance) == 0
    assert site.client.health().ok


# Another store.


@on_site
async def test_a_read_after_a_restore_does_not_compare_the_revisions_of_two_stores(
    site: Site,
) -> None:
    bank = await site.open()
    backup = await back_up(site)
    await deposit(bank)
    async with without_watch(site, bank):
        await restore(site, backup)
        copy_of(bank).follower._revision = 1 << 60  # the old store had come much further
        read = asyncio.create_task(bank.read(balance))
        await asyncio.sleep(0.1)
    with pytest.raises(WritesLost):
        await read
    assert await bank.read(balance) == 0


@on_site
async def test_a_response_from_the_previous_store_does_not_block_a_copy(site: Site) -> None:
    async def respond_as_previous_store(read_head: Any) -> tuple[int, int]:
        store_id, _ = await read_head()
        return store_id - 1, 1 << 60

    site.intercept_once(ObjectLog, "read_head", respond_as_previous_store)
    bank = await site.open()
    site.intercept_once(ObjectLog, "read_head", respond_as_previous_store)
    assert await bank.read(balance) == 0


@on_site
async def test_reads_notice_a_new_store_id_without_any_write(site: Site) -> None:
    bank = await site.open()
    await change_store_id(site)
    site.intercept_once(ObjectFollower, "_adopt", delayed(1))
    first = asyncio.create_task(bank.read(balance))
    await asyncio.sleep(0.5)
    assert await bank.read(balance) == await first == 0


@on_site
async def test_a_later_snapshot_in_another_store_may_lack_a_copys_calls(site: Site) -> None:
    bank = await site.open()
    backup = await back_up(site)
    await deposit(bank)
    async with without_watch(site, bank):
        await restore(site, backup)
        await deposit_and_snapshot(site, 10)
    with pytest.raises(WritesLost):
        await bank.read_local(balance)
    assert await bank.read_local(balance) == 10


# Deletion.


@on_site
async def test_a_copy_notices_a_deletion_that_its_watch_has_missed(site: Site) -> None:
    async def replace() -> None:
        await site.log.delete()
        await site.open()

    for delete, keys in ((site.log.delete, 0), (replace, 3)):
        bank = await site.open()
        async with without_watch(site, bank):
            await delete()
            read = asyncio.create_task(bank.read(balance))
            await asyncio.sleep(0.1)
        with pytest.raises(Unavailable, match="deleted"):
            await read
        assert await site.count() == keys
    bank = await site.open()
    async with without_watch(site, bank):
        await site.client.delete("quorate/objects/bank/log/manifest")
    with pytest.raises(Unavailable, match="deleted"):
        await bank.read(balance)


@on_site
async def test_a_stopped_copy_lists_the_log_only_if_that_may_help(site: Site) -> None:
    no_idle_snapshots(site)
    old, new = await site.open(), await site.open(NewerBank)
    await new.call(NewerBank.set_motto, "save")
    follower = copy_of(old).follower
    watch = follower._watch
    await deposit(new)
    await asyncio.sleep(0.1)
    assert follower._watch is watch
    watch._append(await listing(site))  # as after changes that were compacted
    await asyncio.sleep(0.1)
    assert follower._watch is not watch
    await site.client.delete(site.log.head_key)
    await asyncio.sleep(0.1)
    with pytest.raises(Unavailable, match="deleted"):
        await old.read_local(balance)


# The user's code.


@on_site
async def test_a_copy_that_is_interrupted_serves_nothing(site: Site) -> None:
    for error in (MemoryError(), SystemExit()):
        follower = ObjectFollower(site.log, definition_of(Bank), None)
        site.intercept_once(ObjectFollower, "_follow", raising(error))
        with pytest.raises(SystemExit) if type(error) is SystemExit else contextlib.nullcontext():
            await follower.run()
        with pytest.raises(quorate.Diverged, match=type(error).__name__):
            follower.check()


@on_site
async def test_the_event_loop_runs_between_slow_entries(site: Site) -> None:
    def work() -> None:
        events.append("entry")
        asyncio.get_running_loop().call_soon(events.append, "loop")
        time.sleep(2 * SLICE_S)

    events: list[str] = []
    bank = await site.open()
    for _ in range(3):
        await deposit(bank)
    before_each(site, "apply", work)
    await site.open()
    assert events == ["entry", "loop"] * 3


@on_site
async def test_a_command_that_hangs_is_a_problem_of_health(site: Site) -> None:
    def hang() -> None:
        time.sleep(11)
        problems.extend(site.client.health().problems)  # as another thread would

    problems: list[quorate.HealthProblem] = []
    await deposit(await site.open())
    before_each(site, "apply", hang)
    await site.open(Bank, site.client)
    assert [problem.reason for problem in problems] == ["stalled"]
    assert site.client.health().ok


@on_site
async def test_calls_and_reads_wait_for_a_snapshot_that_outlasts_their_timeout(site: Site) -> None:
    bank = await site.open()
    await deposit(bank)
    before_each(site, "snapshot", lambda: time.sleep(3 * site.log.timeout))
    await asyncio.sleep(3)
    call, read = deposit(bank), asyncio.create_task(bank.read_local(balance))
    await asyncio.sleep(2 * site.log.timeout)
    assert not read.done()
    assert (await read, await call) == (1, 2)


@on_site
async def test_neither_reads_nor_entries_touch_a_state_that_is_being_cloned(site: Site) -> None:
    no_idle_snapshots(site)
    bank, other = await site.open(), await site.open()
    follower = copy_of(bank).follower
    before_each(site, "clone", lambda: time.sleep(1))
    clone = asyncio.create_task(follower.clone_machine())
    await asyncio.sleep(0.1)
    assert await asyncio.wait_for(bank.read_local(balance), 2) == 0
    assert clone.done()

    clone = asyncio.create_task(follower.clone_machine())
    await deposit(other)
    await asyncio.sleep(0.1)
    assert follower.machine.calls == 0
    assert await bank.read(balance) == 1


@on_site
async def test_an_old_process_keeps_the_default_of_a_new_field(site: Site) -> None:
    old = await site.open()
    async with site.client.replicated("bank", NewerBank) as new:
        await deposit(new)
    defaults = (await site.log.read_manifest()).defaults
    await deposit(old)
    await old.close()
    manifest = await site.log.read_manifest()
    assert (manifest.class_name, manifest.defaults) == ("Bank", defaults)


# The state in a directory.


@on_site
async def test_a_directory_forgets_the_calls_that_the_store_has_lost(site: Site) -> None:
    other = await site.open()
    backup = await back_up(site)
    await deposit(other)
    async with with_directory(site, site.client) as bank, without_watch(site, bank):
        await restore(site, backup)
    async with offline(site) as bank:
        assert await bank.read_local(balance) == 0


@on_site
async def test_a_directory_that_the_code_cannot_apply_is_rebuilt_from_the_store(site: Site) -> None:
    no_idle_snapshots(site)
    new = await site.open(NewerBank)
    await deposit(new)
    await asyncio.gather(deposit(new), new.call(NewerBank.set_motto, "save"))
    async with with_directory(site, site.client, NewerBank):
        pass
    with pytest.raises(IncompatibleVersion):
        await site.open()
    _, calls = await control.inspect_object(site.log)
    (motto,) = [call for call in calls if call.command == "set_motto"]
    await control.skip_call(site.log, motto.id, force=False)
    for bank in (with_directory(site, site.client), offline(site)):
        async with bank:
            assert await bank.read_local(balance) == 2


@on_site
async def test_a_directory_may_end_between_a_checkpoint_and_its_snapshot(site: Site) -> None:
    async with with_directory(site, site.client):
        site.intercept_once(ObjectLog, "write_snapshot", delayed(1))
        closing = asyncio.create_task(deposit_and_snapshot(site, 1))
        await asyncio.sleep(0.5)
    await closing
    async with with_directory(site, site.client) as bank:
        assert await bank.read(balance) == 1
