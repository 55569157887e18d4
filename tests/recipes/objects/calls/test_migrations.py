"""A migration commits once, atomically, and then locks the old release out."""

import asyncio
import gc
import itertools
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID, uuid4

import pytest

import quorate
from quorate import (
    IncompatibleVersion,
    UsageError,
)
from quorate.recipes.objects.calls.migrations import SLICE_ITEMS
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.state_machines.log import MachineLog
from support.recipes.bank import Bank
from support.recipes.object_faults import (
    NewerBank,
    balance,
    delayed,
    deposit,
)
from support.recipes.objects import Site, on_site
from support.recipes.releases import SharedObject, change_nothing, migrated, record, shop


@quorate.schema_changes(former_names=["Bank"])
@dataclass
class Ledger:
    cents: MutableMapping[str, int] = field(default_factory=dict)

    @quorate.command
    def add(self, amount: int) -> int:
        self.cents["a"] = self.cents.get("a", 0) + amount
        return self.cents["a"]


def to_cents(data: dict[str, Any]) -> None:
    data["cents"] = {name: 100 * amount for name, amount in data.pop("balances").items()}


def add_interest(data: dict[str, Any]) -> None:
    data["cents"] = {name: cents + 5 for name, cents in data["cents"].items()}


def cents(ledger: Ledger) -> int:
    return ledger.cents["a"]


@on_site
async def test_each_migration_commits_once_and_old_code_gets_a_clear_error(site: Site) -> None:
    old = await site.open()
    await deposit(old)
    one, other = [await site.open(migrated(Ledger, to_cents)) for _ in range(2)]
    assert await old.read(balance) == 1
    assert await asyncio.gather(one.read(cents), other.read(cents)) == [100, 100]
    assert await asyncio.gather(one.call(Ledger.add, 0), other.call(Ledger.add, 0)) == [100, 100]
    for work in (old.read(balance), deposit(old), site.open()):
        with pytest.raises(IncompatibleVersion, match=r"to_cents.*upgrade"):
            await work
    newest = await site.open(migrated(Ledger, to_cents, add_interest))
    assert await newest.call(Ledger.add, 1) == 106
    assert await site.state() == {"cents": {"a": 106}}


@on_site
async def test_a_migration_commits_once_although_the_first_call_after_it_raises(site: Site) -> None:
    await (await site.open(Ledger)).call(Ledger.add, 1)
    ledger = await site.open(migrated(Ledger, add_interest))
    with pytest.raises(TypeError):
        await ledger.call(Ledger.add, "one")
    assert await ledger.read(cents) == 6


@on_site
async def test_a_new_object_needs_no_migration(site: Site) -> None:
    for count in (1, 2):
        assert await (await site.open(migrated(Ledger, to_cents))).call(Ledger.add, 1) == count


@on_site
async def test_a_call_from_before_a_migration_cannot_commit_after_it(site: Site) -> None:
    old, new = await site.open(), await site.open(migrated(Bank, change_nothing))
    await deposit(old)
    site.intercept_once(MachineLog, "append", delayed(1))
    call = deposit(old)
    await asyncio.sleep(0.1)
    assert await new.call(Bank.deposit, "a", 0) == 1
    with pytest.raises(IncompatibleVersion):
        await call
    assert await new.read(balance) == 1


@on_site
async def test_a_migration_runs_again_for_a_field_that_is_added_in_the_meantime(site: Site) -> None:
    def shout(data: dict[str, Any]) -> None:
        data.update({name: value.upper() for name, value in data.items() if name == "motto"})

    old, new = await site.open(NewerBank), await site.open(migrated(NewerBank, shout))
    await deposit(await site.open())
    site.intercept_once(MachineLog, "append", delayed(1))
    call = asyncio.create_task(new.call(Bank.deposit, "a", 0))
    await asyncio.sleep(0.1)
    await old.call(NewerBank.set_motto, "save")
    await call
    assert (await site.state())["motto"] == "SAVE"


@on_site
async def test_a_faulty_migration_changes_nothing(site: Site) -> None:
    faults = {
        lambda data: data.pop("missing"): "missing",
        lambda data: []: "got list",
        lambda data: data.pop("cents"): "got dict",
        lambda data: data.update(cents={"a": "1"}): r"cents\['a'\] must be int",
        lambda data: data.update(cents=(1, 2)): "only dicts",
        lambda data: data.update(cents=object()): "cannot be encoded",
        lambda data: data.update({"$schema": 0}): r"'\$schema' is not a field",
    }
    old = await site.open()
    await deposit(old)
    for fault, message in faults.items():
        fault.__name__ = "fault"
        new = await site.open(migrated(Ledger, to_cents, fault))
        with pytest.raises((KeyError, UsageError), match=message):
            await new.call(Ledger.add, 1)
    assert await deposit(old) == 2


@pytest.mark.parametrize("name", ["$schema", "balances"])
def test_damaged_data_is_not_migrated(name: str) -> None:
    workspace = Workspace(SharedObject(Bank).document)
    workspace.set_field(name, b"damaged")
    with pytest.raises(quorate.QuorateError, match="malformed"):
        Runner("bank", definition_of(migrated(Ledger, to_cents))).migrate(workspace)


def test_a_migration_may_return_its_argument() -> None:
    def double(data: dict[str, Any]) -> Any:
        data["value"] *= 2
        return data

    assert SharedObject(shop(int, 1)).read(migrated(shop(int, 0), double)) == 2


def test_the_result_is_stored_in_canonical_form() -> None:
    key = UUID(int=0xABC)
    shared = SharedObject(shop(dict[str, int], {str(key).upper(): 1}))
    new = migrated(
        shop(MutableMapping[UUID, int], {}), change_nothing, converts={change_nothing: ["value"]}
    )
    assert shared.read(new, lambda it: it.value[key]) == 1


def test_a_migration_decodes_only_a_few_records_of_a_mapping_at_a_time() -> None:
    """The garbage collector would scan 1,000 live records again and again. Each 100th record counts
    the others as it is freed. The slice that is being decoded exists with the one before it."""
    alive, freed = [], itertools.count()

    def count_others(order: object) -> None:
        if next(freed) % 100 == 0:
            alive.append(sum(type(each) is type(order) for each in gc.get_referrers(type(order))))

    order = record("Order", cents=(int, 0))
    shared = SharedObject(shop(MutableMapping[str, order], {}))
    orders = {str(cents): order(cents) for cents in range(1000)}
    shared.update(shop(MutableMapping[str, order], {}), lambda _: orders)
    counted = record("Order", cents=(int, 0))
    counted.__del__ = count_others
    new = migrated(shop(MutableMapping[str, counted], {}), change_nothing)
    shared.call(new)
    del counted.__del__
    assert len(alive) >= 10
    assert 1 < max(alive) <= 2 * SLICE_ITEMS
    assert shared.read(new, lambda it: [o.cents for o in it.value.values()]) == list(range(1000))


def test_two_spellings_of_a_key_are_rejected_even_if_they_are_far_apart() -> None:
    """The first and the last key are one UUID, and a whole slice lies between them."""
    keys = [str(UUID(int=0xABC + number)) for number in range(SLICE_ITEMS + 1)]
    shared = SharedObject(shop(dict[str, int], dict.fromkeys([*keys, keys[0].upper()], 1)))
    new = migrated(
        shop(MutableMapping[UUID, int], {}), change_nothing, converts={change_nothing: ["value"]}
    )
    with pytest.raises(UsageError, match=r"not committed.*keys"):
        shared.call(new)


def test_each_old_record_gets_its_own_varying_default_once() -> None:
    old, order = record("Order"), record("Order", id=(UUID, uuid4))
    shared = SharedObject(shop(list[old], [old(), old()]))
    new = migrated(shop(list[order], []), change_nothing)
    first, second = shared.read(new)
    assert first != second
    assert shared.read(new) == [first, second]


@pytest.mark.parametrize("is_nested", [False, True])
def test_a_migration_drops_a_field_only_if_it_is_declared_as_removed(is_nested: bool) -> None:
    kinds = [record("Shop", note=(str, "a")), record("Shop"), record("Shop")]
    quorate.schema_changes(removed_fields=["note"])(kinds[-1])
    old, undeclared, declared = (shop(kind, kind()) if is_nested else kind for kind in kinds)
    shared = SharedObject(old)
    shared.call(migrated(undeclared, change_nothing))
    assert b'"a"' in shared.document.json("value" if is_nested else "note")
    shared = SharedObject(old, migrated(declared, change_nothing))
    assert '"a"' not in str(shared.contents())


def test_a_dormant_object_lacks_the_fields_of_releases_that_have_not_called_it() -> None:
    def shout(data: dict[str, Any]) -> None:
        data["motto"] = data["motto"].upper()

    shared = SharedObject(Bank)
    with pytest.raises(KeyError, match="shout of object 'shop'"):
        shared.call(migrated(NewerBank, shout))
    assert shared.read(migrated(NewerBank, change_nothing), lambda it: it.motto) == ""


@pytest.mark.parametrize("annotation", [Any, dict[str, Any] | int])
@pytest.mark.parametrize("key", ["cycle", 1])
def test_a_result_that_is_not_json_is_rejected(annotation: Any, key: Any) -> None:
    def link(data: dict[str, Any]) -> None:
        data["value"][key] = data["value"]

    old = shop(annotation, {})
    with pytest.raises(quorate.InvalidType, match="value"):
        SharedObject(old).call(migrated(old, link))


@pytest.mark.parametrize("is_nested", [False, True])
def test_an_unrelated_migration_does_not_hide_a_rename(is_nested: bool) -> None:
    kinds = [record("Shop", banned=(bool, False)), record("Shop", is_banned=(bool, False))]
    old, new = (shop(kind, kind()) if is_nested else kind for kind in kinds)
    with pytest.raises(IncompatibleVersion, match="renamed_fields"):
        SharedObject(old).call(migrated(new, change_nothing))


@on_site
async def test_a_read_migrates_a_private_copy_once_for_each_state(site: Site) -> None:
    """A script on a branch reads in every way, while the running release goes on depositing. The
    migration runs twice for each state, to show that its result does not vary."""
    runs = []

    def counted(data: dict[str, Any]) -> None:
        runs.append(to_cents(data))

    old = await site.open()
    await deposit(old)
    await asyncio.sleep(1)
    new = await site.open(kind := migrated(Ledger, counted))
    revision, changes = (await site.client.info()).revision, new.changes()
    assert [await new.read(cents), await new.read_local(cents)] == [100, 100]
    assert await new.wait_until(cents) == (await anext(changes)).state.cents["a"] == 100
    assert (len(runs), (await site.client.info()).revision) == (2, revision)

    waiting = asyncio.create_task(new.wait_until(lambda ledger: cents(ledger) == 200))
    await asyncio.sleep(1)
    assert await deposit(old) == 2
    assert await waiting
    assert ((await anext(changes)).state.cents, len(runs)) == ({"a": 200}, 4)

    # The first call commits the migration. The stream starts over, and then has changes again.
    await (await site.open(kind)).call(Ledger.add, 1)
    assert (await anext(changes)).state.cents == {"a": 201}
    await new.call(Ledger.add, 1)
    assert (await anext(changes)).items == {"cents": {"a": 202}}


def inventories(is_nested: bool, **renamed_fields: str) -> list[type]:
    """Return two releases. The second renames `items` to `stock`, and adds `city`."""
    new = record("Inventory", stock=(int, 0), city=(str, ""))
    quorate.schema_changes(renamed_fields=renamed_fields)(new)
    kinds = [record("Inventory", items=(int, 3)), new]
    return [shop(kind, kind()) if is_nested else kind for kind in kinds]


@pytest.mark.parametrize("is_nested", [False, True])
def test_an_undeclared_rename_names_each_field_that_may_be_the_new_one(is_nested: bool) -> None:
    with pytest.raises(quorate.SchemaMismatch, match=r"Inventory.city or Inventory.stock is newer"):
        SharedObject(*inventories(is_nested))


@pytest.mark.parametrize("is_nested", [False, True])
def test_a_former_name_that_is_not_stored_is_pointed_out_in_a_conflict(is_nested: bool) -> None:
    """Without a conflict, the declaration is fine: the object may never have had that field."""
    old, mistyped = inventories(is_nested, itmes="stock")
    with pytest.raises(quorate.SchemaMismatch, match=r"stock is newer.*'itmes'.* not stored"):
        SharedObject(old, mistyped)
    empty = record("Inventory", city=(str, ""))
    assert SharedObject(shop(empty, empty()) if is_nested else empty, mistyped).contents()


@pytest.mark.parametrize("is_nested", [False, True])
def test_a_migration_that_uses_a_new_name_is_told_the_stored_one(is_nested: bool) -> None:
    def copying(source: str, target: str) -> type:
        def double(data: dict[str, Any]) -> None:
            fields = data["value"] if is_nested else data
            fields[target] = 2 * fields[source]

        return migrated(new, double)

    old, new = inventories(is_nested, items="stock")
    shared = SharedObject(old)
    for source, kind in ("stock", KeyError), ("items", UsageError):
        with pytest.raises(kind, match=r"see Inventory.stock under its stored name, 'items'"):
            shared.call(copying(source, "stock"))
    with pytest.raises(KeyError, match="only the fields of those releases"):
        shared.call(copying("city", "items"))
    right = copying("items", "items")
    assert shared.read(right, lambda it: (it.value if is_nested else it).stock) == 6
