"""What `changes()` yields, and what it holds for a reader that is slow or gone."""

import asyncio
import gc
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from typing import Any

import pytest

import quorate
from quorate import ObjectChange
from quorate.recipes.codec import Codec
from quorate.recipes.objects import change_feed
from quorate.recipes.objects.calls import instance
from quorate.recipes.objects.commit.transactions import (
    DeleteField,
    ObjectTransaction,
    Request,
    UpdateTable,
    Write,
    new_version,
)
from quorate.recipes.state_machines.follower import MachineFollower
from support.client.helpers import spy
from support.recipes.bank import Bank
from support.recipes.object_faults import (
    NewerBank,
    balance,
    deposit,
    deposit_and_snapshot,
    losing_writes,
    raising,
    without_watch,
)
from support.recipes.objects import Site, append_request, copy_of, on_site
from support.recipes.releases import change_nothing, migrated


@dataclass
class Board:
    notes: MutableMapping[int, str] = field(default_factory=dict)
    title: str = ""

    @quorate.command
    def edit(self, removed: list[int], added: dict[int, str], title: str = "") -> None:
        for key in removed:
            del self.notes[key]
        self.notes.update(added)
        self.title = title

    @quorate.command
    def clear(self) -> None:
        self.notes.clear()


def balance_of(amount: int) -> ObjectChange[Bank]:
    return ObjectChange(items={"balances": {"a": amount}})


def after_gap(amount: int) -> ObjectChange[Bank]:
    return ObjectChange(Bank({"a": amount}), has_gap=True)


async def following(site: Site) -> tuple[Any, Any]:
    """Return a bank with a balance of 1, and a stream that has yielded that state."""
    bank = await site.open()
    await deposit(bank)
    changes = bank.changes()
    assert await anext(changes) == ObjectChange(Bank({"a": 1}))
    return bank, changes


@on_site
async def test_each_change_names_the_fields_and_items_that_it_has_changed(site: Site) -> None:
    changes = site.client.replicated("bank", Board).changes()
    assert await anext(changes) == ObjectChange(Board())
    assert not await site.client.object_exists("bank")
    board = await site.open(Board)
    await board.call(Board.edit, [], {1: "a", 2: "b", 3: "c"})
    await board.call(Board.edit, [1], {2: "B", 4: "d"}, "new")
    await board.call(Board.edit, [], {2: "B"}, "new")  # changes nothing
    await board.call(Board.edit, [4], {}, "new")
    await board.call(Board.clear)
    assert [await anext(changes) for _ in range(4)] == [
        ObjectChange(fields={"notes": {1: "a", 2: "b", 3: "c"}, "title": ""}),
        ObjectChange(
            fields={"title": "new"}, deleted={"notes": [1]}, items={"notes": {2: "B", 4: "d"}}
        ),
        ObjectChange(deleted={"notes": [4]}),
        ObjectChange(fields={"notes": {}}),
    ]


@on_site
async def test_a_stream_that_begins_under_load_misses_and_repeats_nothing(site: Site) -> None:
    async def write(bank: Any) -> None:
        for _ in range(15):
            await deposit(bank)

    reader, *writers = [await site.open() for _ in range(3)]
    await deposit(reader)
    writing = asyncio.gather(*map(write, writers))
    await writers[0].wait_until(lambda bank: balance(bank) >= 5)
    changes = reader.changes()
    first = balance((await anext(changes)).state)
    await writing
    assert 5 <= first < 31
    for amount in range(first + 1, 32):
        assert await anext(changes) == balance_of(amount)


@on_site
async def test_the_first_state_has_every_call_that_has_returned(site: Site) -> None:
    bank = await site.open()
    async with without_watch(site, bank):
        await deposit(await site.open())
        first = asyncio.ensure_future(anext(bank.changes()))
        await asyncio.sleep(0.1)
    assert await first == ObjectChange(Bank({"a": 1}))


@on_site
async def test_a_slow_reader_gets_the_state_after_a_gap_and_nothing_is_kept(site: Site) -> None:
    site.patch(change_feed, "BUFFER_BYTES_MAX", 2000)
    bank, changes = await following(site)
    for _ in range(10):
        await deposit(bank)
    assert not changes._feed._buffer
    site.intercept_once(MachineFollower, "catch_up", raising(quorate.Unavailable("outage")))
    assert await anext(changes) == after_gap(11)  # this does not need the store
    for _ in range(5):  # a reader that keeps up never reaches the limit
        for amount in [await deposit(bank), await deposit(bank)]:
            assert await anext(changes) == balance_of(amount)
    await bank.call(Bank.deposit, "b" * 5000, 1)  # one change may exceed the limit
    assert (await anext(changes)).items == {"balances": {"b" * 5000: 1}}


@on_site
async def test_a_copy_that_loads_a_snapshot_reports_a_gap(site: Site) -> None:
    bank, changes = await following(site)
    async with without_watch(site, bank):
        await deposit_and_snapshot(site, 5)
    assert await anext(changes) == after_gap(6)
    await deposit(bank)
    assert await anext(changes) == balance_of(7)


@on_site
async def test_lost_writes_are_a_gap_and_the_callers_still_get_their_error(site: Site) -> None:
    bank, changes = await following(site)
    async with losing_writes(site, bank):
        await deposit(bank)
        assert await anext(changes) == balance_of(2)
    assert await anext(changes) == after_gap(1)
    with pytest.raises(quorate.WritesLost):
        await deposit(bank)


@on_site
async def test_a_migration_ends_the_stream_of_an_old_release(site: Site) -> None:
    def double(data: dict[str, Any]) -> None:
        data["balances"]["a"] *= 2

    _, old = await following(site)
    new = await site.open(migrated(Bank, double))
    assert (await anext(new.changes())).state.balances == {"a": 2}
    await deposit(new)
    with pytest.raises(quorate.IncompatibleVersion):
        await anext(old)


@on_site
async def test_changes_of_unknown_fields_and_idempotency_keys_are_left_out(site: Site) -> None:
    bank, changes = await following(site)
    await (await site.open(NewerBank)).call(NewerBank.set_motto, "save")
    await bank.call_idempotent("key", Bank.deposit, "a", 0)
    await deposit(bank)
    assert await anext(changes) == balance_of(2)


@on_site
async def test_a_cancelled_wait_loses_no_change(site: Site) -> None:
    bank, changes = await following(site)
    waiting = asyncio.ensure_future(anext(changes))
    await asyncio.sleep(0.1)

    class Canceller:
        def on_commit(self, _transaction: object) -> None:
            waiting.cancel()

    copy_of(bank).document.listeners.add(canceller := Canceller())
    await deposit(bank)
    assert waiting.cancelled(), canceller
    assert await anext(changes) == balance_of(2)


@on_site
async def test_a_stream_that_is_closed_or_dropped_stops_listening(site: Site) -> None:
    bank, changes = await following(site)
    dropped, listeners = bank.changes(), copy_of(bank).document.listeners
    await anext(dropped)
    waiting = asyncio.ensure_future(anext(changes, "ended"))
    await asyncio.sleep(0.1)
    assert len(listeners) == 2
    await changes.aclose()
    del dropped
    gc.collect()
    assert (await asyncio.wait_for(waiting, 0.1), len(listeners)) == ("ended", 0)


@on_site
async def test_a_deletion_is_raised_after_the_changes_before_it(site: Site) -> None:
    bank, changes = await following(site)
    await deposit(bank)
    await site.client.delete_object("bank")
    assert await anext(changes) == balance_of(2)
    with pytest.raises(quorate.ObjectDeleted):
        await anext(changes)


async def write(handle: Any, name: str, change: Write) -> None:
    """Commit a change as another release, or an import, would."""
    transaction = ObjectTransaction(new_version(), {}, {name: change})
    await append_request(handle, Request(1, transaction))


@on_site
async def test_large_fields_keys_and_values_all_count_towards_the_limit(site: Site) -> None:
    site.patch(change_feed, "BUFFER_BYTES_MAX", 2000)
    board = await site.open(Board)
    await board.call(Board.edit, [], {0: ""})
    changes = board.changes()
    await anext(changes)
    for added, title in (({10**2000: ""}, ""), ({1: "x" * 2000}, ""), ({}, "x" * 2000)):
        await board.call(Board.edit, [], {2: str(added)[-5:]}, "")
        await board.call(Board.edit, [], added, title)
        assert (await anext(changes)).has_gap


@on_site
async def test_a_record_or_a_deleted_mapping_is_reported_as_a_whole_field(site: Site) -> None:
    @dataclass
    class Hall(Bank):
        board: Board = field(default_factory=Board)

    hall = await site.open(Hall)
    await deposit(hall)
    changes = hall.changes()
    await anext(changes)
    await write(hall, "board", UpdateTable({"title": b'"new"'}))
    await write(hall, "balances", DeleteField())
    assert await anext(changes) == ObjectChange(fields={"board": Board(title="new")})
    assert await anext(changes) == ObjectChange(fields={"balances": {}})


@on_site
async def test_a_change_that_does_not_fit_is_an_error_and_then_a_gap(site: Site) -> None:
    bank, changes = await following(site)
    for json in (b'"text"', b"7"):
        await write(bank, "balances", UpdateTable({"a": json}))
    with pytest.raises(quorate.IncompatibleVersion):
        await anext(changes)
    assert await anext(changes) == after_gap(7)


@on_site
async def test_the_first_call_of_an_object_is_no_gap_but_a_migration_is(site: Site) -> None:
    bank = await site.open()
    changes = bank.changes()
    await anext(changes)
    await write(bank, "$directories", UpdateTable({"a": b"0"}))
    await deposit(bank)
    assert await anext(changes) == ObjectChange(fields={"balances": {"a": 1}})
    await deposit(await site.open(migrated(Bank, change_nothing)))
    with pytest.raises(quorate.IncompatibleVersion):
        await anext(changes)


@on_site
async def test_no_state_is_read_from_a_copy_that_is_loading_or_has_stopped(site: Site) -> None:
    site.patch(change_feed, "BUFFER_BYTES_MAX", 0)
    bank, changes = await following(site)
    for _ in range(2):
        await deposit(bank)
    waiters = copy_of(bank).follower.waiters
    with waiters.paused():
        state = asyncio.ensure_future(anext(changes))
        await asyncio.sleep(0.1)
    waiters.fail(quorate.Diverged("stopped"))
    with pytest.raises(quorate.Diverged):
        await state


@on_site
async def test_an_object_that_an_older_release_creates_is_migrated_for_the_stream(
    site: Site,
) -> None:
    def to_cents(data: Any) -> None:
        data["balances"]["a"] *= 100

    newer = quorate.schema_changes(migrations=[to_cents])(dataclass(type("Bank", (Bank,), {})))
    changes = (await site.open(newer)).changes()
    await anext(changes)
    await deposit(await site.open())
    assert balance((await anext(changes)).state) == 100


@on_site
async def test_the_first_change_decodes_each_item_once_and_copies_nothing(site: Site) -> None:
    """The state has 100 notes and a title."""
    notes = dict.fromkeys(range(100), "text")
    board = await site.open(Board)
    await board.call(Board.edit, [], notes, "title")
    with spy(Codec, "decode") as decoded, spy(instance, "deepcopy") as copied:
        async with board.changes() as changes:
            first = await anext(changes)
    assert (first.state, type(first.state.notes)) == (Board(notes, "title"), dict)
    assert (decoded.call_count, copied.call_count) == (101, 0)
