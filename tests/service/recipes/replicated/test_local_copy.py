"""Replicated objects on simulated hosts, with each fault at the step where it matters."""

import asyncio
import itertools
from dataclasses import dataclass, field, make_dataclass
from typing import Any

import pytest

import quorate
from quorate import IncompatibleVersion, OutcomeUnknown, Unavailable, UsageError, WritesLost
from quorate.service.api import messages
from quorate.service.recipes.replicated import control, log, snapshotter
from quorate.service.recipes.replicated.definition import definition_of
from quorate.service.recipes.replicated.follower import ObjectFollower, _Resynchronize
from quorate.service.recipes.replicated.journal import CallJournal
from quorate.service.recipes.replicated.log import ObjectLog
from support.service.recipes.bank import Bank
from support.service.recipes.object_faults import (
    balance,
    copy_of,
    delayed,
    deposit,
    offline,
    with_directory,
)
from support.service.recipes.objects import Site, on_site

SNAPSHOT_S = 8
numbers = itertools.count()


@dataclass
class Notes(Bank):
    notes: list[str] = field(default_factory=list)

    @quorate.command
    def note(self, text: Any, fail: bool = False) -> list[str]:
        self.notes.append(text)
        if fail:
            raise ValueError(self.notes)
        return self.notes

    @quorate.command
    def stamp(self) -> None:
        self.notes += [
            f"{quorate.command_time()} {quorate.command_random().random()}" for _ in "ab"
        ]

    @quorate.command
    def use_global(self) -> None:
        self.notes.append(str(next(numbers)))

    @quorate.command
    def exhaust_memory(self) -> None:
        self.notes.append("half")
        raise MemoryError


class Edited(Bank):
    @quorate.command
    def deposit(self, account: str, amount: int) -> int:
        return super().deposit(account, amount - 1)


class Declared(Edited):
    @quorate.command(replaces=definition_of(Bank).commands["deposit"].version)
    def deposit_without_fee(self, account: str, amount: int) -> int:
        return Bank.deposit(self, account, amount)


def notes(state: Notes) -> list[str]:
    return state.notes


@on_site
async def test_concurrent_calls_share_an_entry_and_keep_their_order(site: Site) -> None:
    bank = await site.open()
    results = await asyncio.gather(*(bank.call(Bank.deposit, "a", 1) for _ in range(1200)))
    assert results == list(range(1, 1201))
    assert await site.count("log/entries/") == 2


@on_site
async def test_results_and_exceptions_do_not_alias_the_state(site: Site) -> None:
    one, other = await site.open(Notes), await site.open(Notes)
    (await one.call(Notes.note, "a")).clear()
    (await one.read(notes)).clear()
    with pytest.raises(ValueError, match="'b'") as caught:
        await one.call(Notes.note, "b", fail=True)
    caught.value.args[0].clear()

    def complain(state: Notes) -> None:
        raise ValueError(state.notes)

    with pytest.raises(ValueError, match="'b'") as caught:
        await one.read(complain)
    caught.value.args[0].clear()
    with pytest.raises(quorate.InvalidType, match="dict_keys"):
        await one.read(lambda state: state.balances.keys())
    assert await one.read(notes) == await other.read(notes) == ["a", "b"]


@on_site
async def test_time_and_random_numbers_are_the_same_in_a_later_copy(site: Site) -> None:
    one = await site.open(Notes)
    await asyncio.gather(one.call(Notes.stamp), one.call(Notes.stamp))
    await asyncio.sleep(1)
    stamps = await (await site.open(Notes)).read(notes)
    assert stamps == await one.read(notes)
    assert len(set(stamps)) == 4


@on_site
async def test_a_read_waits_for_a_copy_that_lags(site: Site) -> None:
    async def slowly(apply: Any) -> None:
        await asyncio.sleep(7)
        await apply()

    bank = await site.open()
    site.intercept_once(ObjectFollower, "_apply", slowly)
    call = asyncio.create_task(bank.call(Bank.deposit, "a", 1))
    await asyncio.sleep(0.5)
    assert await bank.read_local(Bank.balance, "a") == 0
    with pytest.raises(Unavailable):
        await bank.read(Bank.balance, "a")
    assert await bank.read(Bank.balance, "a") == 1
    assert isinstance(call.exception(), OutcomeUnknown)


@on_site
async def test_during_an_outage_only_local_reads_work(site: Site) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "a", 1)
    site.world.host("n1").restart_s = None
    site.world.host("n1").crash()
    await asyncio.sleep(1)
    for work in (bank.call(Bank.deposit, "a", 10), bank.read(Bank.balance, "a"), site.open()):
        with pytest.raises(Unavailable):
            await work
    assert await bank.read_local(Bank.balance, "a") == 1
    site.world.host("n1").restart()
    assert await bank.call(Bank.deposit, "a", 1) == 2


@on_site
async def test_opening_fails_if_the_store_falls_silent_before_it_lists_the_log(site: Site) -> None:
    async def respond_and_stop(_read_head: Any) -> tuple[int, None]:
        site.world.host("n1").pause()
        return 0, None

    site.intercept_once(ObjectLog, "read_head", respond_and_stop)
    with pytest.raises(Unavailable):
        await asyncio.wait_for(site.open(), 60)


@on_site
async def test_a_copy_that_nothing_refers_to_is_closed(site: Site) -> None:
    await site.client.put("connected", "")
    tasks = len(asyncio.all_tasks())
    await site.client.replicated("bank", Bank).call(Bank.deposit, "a", 1)
    await asyncio.sleep(1)
    assert len(asyncio.all_tasks()) == tasks
    assert (await site.log.read_manifest()).calls == 1


@on_site
async def test_a_waiter_wakes_when_its_condition_holds(site: Site) -> None:
    one, other = await site.open(), await site.open()
    waiter = asyncio.create_task(other.wait_until(lambda bank: bank.balance("a") // 2))
    await one.call(Bank.deposit, "a", 1)
    with pytest.raises(TimeoutError):
        await other.wait_until(lambda bank: bank.balance("b"), wait=1)
    assert not waiter.done()
    await one.call(Bank.deposit, "a", 5)
    assert await waiter == 3


@on_site
async def test_a_delayed_original_of_a_retried_entry_has_no_effect(site: Site) -> None:
    originals = []

    async def delay(append: Any) -> None:
        originals.append(append)
        raise OutcomeUnknown("no response")

    bank = await site.open()
    site.intercept_once(ObjectLog, "append", delay)
    assert await bank.call(Bank.deposit, "a", 1) == 1
    assert not await originals[0]()
    await asyncio.sleep(SNAPSHOT_S)
    assert await site.count("log/entries/") == 0
    assert not await originals[0]()
    assert await bank.read(Bank.balance, "a") == 1


@on_site
async def test_a_call_that_a_snapshot_may_cover_is_not_sent_again(site: Site) -> None:
    async def fall_behind(_advance: Any) -> None:
        async with site.client.replicated("bank", Bank) as other:
            await other.call(Bank.deposit, "a", 10)
        raise _Resynchronize

    bank = await site.open()
    site.intercept_once(ObjectFollower, "_advance", fall_behind)
    with pytest.raises(OutcomeUnknown, match="snapshot"):
        await bank.call(Bank.deposit, "a", 1)
    assert await bank.read(Bank.balance, "a") == 11


@on_site
async def test_the_log_stays_short_under_load(site: Site) -> None:
    site.patch(log, "SEGMENT_ENTRIES", 3)
    site.patch(snapshotter, "LOG_BYTES_MIN", 4000)
    site.patch(snapshotter, "DELAY_S", 100)
    copies = [await site.open() for _ in range(3)]
    for _ in range(20):
        await asyncio.gather(*(bank.call(Bank.deposit, "a", 1) for bank in copies))
        assert await site.count() < 30
    assert (await site.log.read_manifest()).segment.number > 10
    assert await (await site.open()).read(Bank.balance, "a") == 60


@on_site
async def test_another_copy_replaces_a_writer_that_stops_halfway(site: Site) -> None:
    async def pause_after(write_part: Any) -> bool:
        await write_part()
        await asyncio.sleep(3 * SNAPSHOT_S)
        return True

    site.patch(log, "VALUE_BYTES", 100)
    one, other = await site.open(), await site.open()
    for name in "abcde":
        await one.call(Bank.deposit, name * 50, 1)
    site.intercept_once(ObjectLog, "_write_if", pause_after)
    await asyncio.sleep(SNAPSHOT_S)
    assert (await site.log.read_manifest()).calls == 5
    await other.call(Bank.deposit, "a" * 50, 1)
    await asyncio.sleep(3 * SNAPSHOT_S)
    assert await site.count("snapshots/") == 3
    assert await (await site.open()).read(Bank.balance, "a" * 50) == 2


@on_site
async def test_a_full_store_rejects_calls_and_still_grants_locks(site: Site) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "a", 1)
    await site.client.set_limits(quota_bytes=1)
    with pytest.raises(quorate.StoreFull):
        await bank.call(Bank.deposit, "a", 10)
    async with site.client.lock("cleanup"):
        await asyncio.sleep(SNAPSHOT_S)
    await site.client.set_limits(quota_bytes=1 << 20)
    assert await bank.call(Bank.deposit, "a", 1) == 2


@on_site
async def test_a_copy_that_differs_stops(site: Site) -> None:
    one, other = await site.open(Notes), await site.open(Notes, site.client)
    written = await one.call(Notes.use_global) or await one.read(notes)
    await asyncio.sleep(SNAPSHOT_S)
    for work in (other.read(notes), other.read_local(notes), other.call(Notes.note, "a")):
        with pytest.raises(quorate.Diverged, match="set"):
            await work
    assert not site.client.health().ok
    await other.close()
    assert site.client.health().ok
    async with other:
        assert await other.read(notes) == written


@on_site
async def test_a_read_that_changes_the_state_is_undone(site: Site) -> None:
    bank = await site.open(Notes)
    await bank.call(Notes.note, "a" * 1000)
    for _ in range(2):
        with pytest.raises(UsageError, match="undone"):
            await bank.read(lambda state: state.notes.pop())
    with pytest.raises(UsageError, match="is a command"):
        await bank.read(Notes.note, "b")
    assert await bank.read(notes) == ["a" * 1000]


@on_site
async def test_a_state_that_cannot_be_stored_is_reported_and_stays_in_the_log(site: Site) -> None:
    bank = await site.open(Notes, site.client)
    await bank.call(Notes.note, 7)
    await asyncio.sleep(SNAPSHOT_S)
    assert "notes[0]" in site.client.health().problems[0].cause
    with pytest.raises(quorate.InvalidType, match=r"notes\[0\]"):
        await bank.close()
    assert await (await site.open(Notes)).read(notes) == [7]


@on_site
async def test_an_old_process_works_beside_a_new_one_until_it_meets_a_new_command(
    site: Site,
) -> None:
    old, new = await site.open(), await site.open(Notes)
    for writer in (old, new):
        await writer.call(Bank.deposit, "a", 1)
        await asyncio.sleep(SNAPSHOT_S)
    assert await (await site.open()).read(Bank.balance, "a") == 2
    await new.call(Notes.note, "a")
    for lacks in ("'note'", "Bank.notes"):
        with pytest.raises(IncompatibleVersion, match=lacks):
            await old.read(Bank.balance, "a")
        await asyncio.sleep(SNAPSHOT_S)


@on_site
async def test_an_edited_command_does_not_replay_the_calls_of_a_killed_process(site: Site) -> None:
    await (await site.open(Bank, site.client)).call(Bank.deposit, "a", 10)
    await site.client.close()
    with pytest.raises(IncompatibleVersion, match="replaces="):
        await site.open(Edited)
    old = await site.open()
    async with site.new_client().replicated("bank", Declared) as bank:
        assert await bank.call(Declared.deposit, "a", 10) == 19
    assert await (await site.open(Edited)).read(Bank.balance, "a") == 19
    await asyncio.sleep(1)
    assert await old.read(Bank.balance, "a") == 19


@on_site
async def test_an_operator_skips_a_call_that_stops_every_copy(site: Site) -> None:
    bank = await site.open(Notes)
    await bank.call(Notes.note, "a")
    with pytest.raises(OutcomeUnknown):
        await bank.call(Notes.exhaust_memory)
    await bank.close()
    _, (good, bad) = await control.inspect_object(site.log)
    for call, message in ((good.id, "--force"), ("other.0", "other.0")):
        with pytest.raises(UsageError, match=message):
            await control.skip_call(site.log, call, force=False)
    await control.skip_call(site.log, bad.id, force=False)
    bank = await site.open(Notes)
    assert await bank.read(notes) == ["a"]

    await control.skip_call(site.log, good.id, force=True)
    await asyncio.sleep(0.5)
    with pytest.raises(WritesLost):
        await bank.read(notes)
    assert await bank.read(notes) == []


@on_site
async def test_a_new_store_id_alone_loses_nothing(site: Site) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "a", 1)
    await site.log.core.write(messages.RaiseTokens(1 << 52))
    assert await bank.call(Bank.deposit, "a", 1) == 2
    await site.log.core.write(messages.RaiseTokens((1 << 52) + (1 << 40)))
    assert await bank.read(Bank.balance, "a") == 2


@on_site
async def test_a_deleted_object_stops_its_copies_and_can_be_copied_back(site: Site) -> None:
    bank = await site.open(Notes)
    for text in "abcdef":
        await bank.call(Notes.note, text)
    items = await site.client.range(prefix="quorate/objects/")
    assert not await site.log.restore(items)
    await control.delete_object(site.log)
    assert await site.count() == 0
    with pytest.raises(Unavailable, match="deleted"):
        await bank.call(Notes.note, "g")
    assert await site.log.restore(items)
    assert await (await site.open(Notes)).read(notes) == list("abcdef")

    await site.client.delete(site.log.head_key)  # a deletion that was interrupted
    assert await (await site.open(Notes)).read(notes) == []


@on_site
async def test_namespaces_separate_objects_and_decisions(site: Site) -> None:
    for namespace in "ab":
        client = site.new_client(namespace=namespace)
        assert await (await site.open(Bank, client)).call(Bank.deposit, "a", 1) == 1
        assert await client.propose("x", Bank({namespace: 1})) == Bank({namespace: 1})
        assert await client.propose("x", Bank()) == Bank({namespace: 1})
    with pytest.raises(quorate.InvalidType, match="Bank"):
        await client.propose("x", 1)
    objects = await control.list_objects(site.log.core)
    assert [summary.name for summary in objects] == ["a/bank", "b/bank"]


@on_site
async def test_a_waiter_times_out_although_calls_keep_arriving(site: Site) -> None:
    async def flush_during_a_call(_journal: CallJournal) -> None:
        await deposit(other)
        await asyncio.sleep(0.3)

    other = await site.open()
    async with with_directory(site, site.client) as bank:
        site.patch(CallJournal, "flush", flush_during_a_call)
        with pytest.raises(TimeoutError, match="'bank'"):
            await asyncio.wait_for(bank.wait_until(lambda _: False, wait=0.5), 1.5)


@on_site
async def test_a_copy_that_failed_to_load_is_loaded_again_on_the_next_use(site: Site) -> None:
    async with site.client.replicated("bank", make_dataclass("Other", [])):
        bank = site.client.replicated("bank", Bank)
        with pytest.raises(quorate.InvalidType, match="Other"):
            await bank.read(balance)
    await site.log.delete()
    assert await bank.read(balance) == 0


@on_site
async def test_a_client_that_is_reset_gets_a_new_copy_at_once(site: Site) -> None:
    bank = await site.open(Bank, site.client)
    old = copy_of(bank)
    site.log.core.reset()
    await bank.read_local(balance)
    assert copy_of(bank) is not old


@on_site
async def test_a_closed_copy_has_no_tasks_and_takes_no_calls(site: Site) -> None:
    await site.client.put("connected", "")
    tasks = asyncio.all_tasks()
    async with site.client.replicated("bank", Bank) as bank:
        copy = copy_of(bank)
    assert asyncio.all_tasks() == tasks
    with pytest.raises(Unavailable, match="closed"):
        copy.call(b"")


@on_site
async def test_reading_and_closing_commit_tentative_calls_first(site: Site) -> None:
    async with with_directory(site, site.client) as bank:
        site.intercept_once(ObjectLog, "append", delayed(0.5))
        await bank.call_tentative(Bank.deposit, "a", 1)
        assert await bank.read(balance) == 1
        site.intercept_once(ObjectLog, "append", delayed(0.5))
        await bank.call_tentative(Bank.deposit, "a", 1)
    assert (await site.log.read_manifest()).calls == 2

    async with offline(site) as bank:
        await bank.call_tentative(Bank.deposit, "a", 1)
        began_at = site.world.now
    assert site.world.now - began_at < 1


@on_site
async def test_a_copy_can_be_closed_while_it_loads_or_its_client_closes(site: Site) -> None:
    async def close_client(_finish: Any) -> None:
        await deposit(other)  # which the directory has yet to save
        await asyncio.sleep(0.1)
        await client.close()

    other, client = await site.open(), site.new_client()
    site.intercept_once(ObjectLog, "read_snapshot", delayed(1))
    bank = with_directory(site, client)
    read = asyncio.create_task(bank.read(balance))
    await asyncio.sleep(0.5)
    await bank.close()
    with pytest.raises(Unavailable, match="closed"):
        await read
    async with bank:
        site.intercept_once(snapshotter.Snapshotter, "finish", close_client)
    bank = await site.open(Bank, site.client)
    await asyncio.gather(site.client.close(), bank.close())
