"""What the removal of fields deletes. `tests/cli` covers the command as a whole."""

import asyncio
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from typing import Any, NotRequired, TypedDict

import pytest

from quorate import UsageError, command
from quorate.admin.objects.field_removal import plan_removal
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.maintenance import examination
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.objects.single_transaction import commit_once
from quorate.recipes.state_machines import log as log_format
from quorate.recipes.state_machines.listing import ListedObject
from quorate.recipes.state_machines.local_copy import LocalCopy
from support.recipes.bank import Bank
from support.recipes.objects import Site, on_site
from support.recipes.releases import SharedObject, change_nothing, migrated, record, shop


async def plan(site: Site, kind: type, *, is_listed: bool = False) -> Any:
    definition = definition_of(kind)
    return await plan_removal(
        ListedObject(site.log), definition, skips_other_classes=False, is_listed=is_listed
    )


@on_site
async def test_each_unknown_field_is_shown_with_its_own_values(site: Site) -> None:
    class Event(TypedDict):
        ip: NotRequired[str]

    host = record("Host", ip=str)
    newer = record("Log", events=list[Event], host=host, level=int)
    await site.client.create_object("bank", newer([{}, {"ip": "::1"}], host("::2"), 3))
    removal = await plan(site, record("Log", events=list[TypedDict("Event", {})], host=host))
    shown = [(str(loss.field), loss.values, loss.example) for loss in removal.losses]
    assert shown == [("Log.level", 1, "3"), ("Event.ip", 1, '"::1"')]


@on_site
async def test_an_object_without_calls_or_with_due_migrations_loses_nothing(site: Site) -> None:
    bank = await site.open()
    assert await plan(site, Bank) is None
    await bank.call(Bank.deposit, "ada", 1)
    with pytest.raises(UsageError, match="due migration"):
        await plan(site, migrated(record("Bank"), change_nothing))


@on_site
async def test_a_cpu_limit_applies_to_both_the_replay_and_the_search(site: Site) -> None:
    def note_limit(work: Any, limit_s: float) -> Any:
        limits.append(limit_s)
        return work()

    limits: list[float] = []
    await (await site.open()).call(Bank.deposit, "ada", 1)
    site.patch(examination, "call_with_cpu_limit", note_limit)
    await plan(site, Bank)
    assert limits == []
    await plan(site, Bank, is_listed=True)
    assert len(limits) == 2


def test_a_deleted_field_leaves_nothing_in_the_schema() -> None:
    def release(**fields: Any) -> Any:
        address = record("Address", **fields)
        user = record("User", age=(int, 0), address=(address, address))
        return shop(list[user], [user()])

    card = record("Card", number=(int, 0))
    shared = SharedObject(release(card=(card, card)))
    shared.remove_fields(release())
    assert shared.contents() == SharedObject(release()).contents()


@command
def write(self: Any, keys: range) -> None:
    for key in keys:
        self.value[key] = self.note(key)


def notebook(**fields: Any) -> Any:
    note = record("Note", number=int, **fields)
    return type("Shop", (shop(MutableMapping[int, note], {}),), {"note": note, "write": write})


@on_site
async def test_a_removal_keeps_the_calls_of_a_busy_object(site: Site) -> None:
    old = notebook()
    await (await site.open(notebook(is_public=(bool, True)))).call(write, range(50))
    running, count = await site.open(old), 50
    removal = asyncio.create_task((await plan(site, old)).commit())
    while not removal.done():
        await running.call(write, range(count, count + 1))
        count += 1
    await removal
    corrected = await site.open(notebook(is_public=(bool, False)))
    notes = await corrected.read(lambda state: state.value)
    assert [(it.number, it.is_public) for it in notes.values()] == [
        (number, False) for number in range(count)
    ]


@on_site
async def test_a_large_removal_that_is_interrupted_changes_nothing(site: Site) -> None:
    async def submit_and_interrupt(copy: LocalCopy, *arguments: Any) -> Any:
        await submit(copy, *arguments)
        site.patch(LocalCopy, "submit", submit)
        removal.cancel()
        await asyncio.Event().wait()

    old, submit = notebook(), LocalCopy.submit
    await (await site.open(notebook(is_public=(bool, True)))).call(write, range(50))
    corrected = await site.open(notebook(is_public=(bool, False)))
    site.patch(log_format, "VALUE_BYTES", 200)
    site.patch(LocalCopy, "submit", submit_and_interrupt)
    removal = asyncio.create_task((await plan(site, old)).commit())
    await asyncio.wait([removal])
    assert await corrected.read(count_public) == 50
    await (await plan(site, old)).commit()
    assert await corrected.read(count_public) == 0


def count_public(state: Any) -> int:
    return sum(note.is_public for note in state.value.values())


@dataclass
class Tree:
    children: list[Tree] = field(default_factory=list)
    label: str = ""


def test_a_deleted_field_of_the_object_leaves_neither_its_value_nor_its_history() -> None:
    old = record("Shop", tree=(Tree, Tree))
    shared = SharedObject(old, record("Shop", tree=(Tree, Tree), level=(int, 3)))
    shared.remove_fields(old)
    assert shared.contents() == SharedObject(old).contents()


@on_site
async def test_a_removal_skips_a_field_that_an_import_has_left_out(site: Site) -> None:
    await (await site.open(notebook(is_public=(bool, True)))).call(write, range(1))
    await commit_once(site.log, Document(), lambda workspace: workspace.set_field("value", None))
    await (await plan(site, notebook())).commit()
    assert await site.state() == {}
