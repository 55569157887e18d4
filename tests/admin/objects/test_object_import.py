"""Exports and imports of objects, beside open copies."""

import asyncio
import json
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import pytest
from msgspec import Raw
from msgspec.structs import replace

from quorate import IncompatibleVersion, ObjectDeleted, StoreFull, UsageError
from quorate.admin.objects.object_export import (
    MachineExport,
    ObjectExport,
    encode_export,
    export_object,
    read_export,
)
from quorate.admin.objects.object_import import ImportEffect, ImportResult, import_object
from quorate.errors import BadMessage
from quorate.recipes.codec.schema import ClassRef, Pairs, Schema
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.schema.stored_schema import StoredSchema
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import MachineLog
from quorate.recipes.state_machines.snapshotter import Snapshotter
from support.client.helpers import spy
from support.recipes.bank import Bank, Counter
from support.recipes.objects import Site, copy_of, on_site
from support.recipes.releases import migrated, record

SCHEMA = StoredSchema(["Bank"], [], Schema({"balances": [Pairs("dict", ["str"], ["int"])]}))
EXPORT = ObjectExport(1, "bank", "Bank", "1", "id", "0", {"balances": Raw(b'{"a":1}')}, SCHEMA, {})


async def exported(site: Site, balances: bytes | None = None) -> ObjectExport:
    export = await export_object(site.log)
    assert isinstance(export, ObjectExport)
    export.check()  # as for a file
    return export if balances is None else replace(export, state={"balances": Raw(balances)})


@on_site
async def test_an_open_copy_sees_the_edited_state_and_keeps_serving(site: Site) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "a", 1)
    export = await exported(site, b'{\n "b": 2, "a": 7}')
    for effect in (ImportEffect.UPDATED, ImportEffect.UNCHANGED):
        assert await import_object(site.log, export, force=False) == ImportResult(effect)
    assert await bank.call(Bank.deposit, "a", 1) == 8
    assert list((await site.state())["balances"].items()) == [("b", 2), ("a", 8)]


@on_site
async def test_only_a_forced_import_overwrites_later_calls_and_it_keeps_their_keys(
    site: Site,
) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "a", 1)
    export = await exported(site)
    await bank.call_idempotent("request", Bank.deposit, "a", 1)
    with pytest.raises(UsageError, match="changed since the export"):
        await import_object(site.log, export, force=False)
    assert await site.state() == {"balances": {"a": 2}}
    await import_object(site.log, export, force=True)
    assert await bank.call_idempotent("request", Bank.deposit, "a", 1) == 2
    assert await site.state() == {"balances": {"a": 1}}


@on_site
async def test_a_call_that_commits_during_the_import_is_not_overwritten(site: Site) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "a", 1)
    export = await exported(site, b'{"a":7}')

    async def call_first(send: Callable[[], Awaitable[bool]]) -> bool:
        await bank.call(Bank.deposit, "b", 2)
        return await send()

    site.intercept_once(Committer, "_send_transaction", call_first)
    with pytest.raises(UsageError, match="changed since the export"):
        await import_object(site.log, export, force=False)
    assert await site.state() == {"balances": {"a": 1, "b": 2}}
    await bank.read(Bank.balance, "a")
    assert not copy_of(bank).document.queue  # later calls do not wait for the import


@on_site
async def test_only_an_import_that_changes_the_object_is_audited(site: Site) -> None:
    await site.open()
    with spy(MachineLog, "mark_imported") as mark_imported:
        for _ in range(2):
            await import_object(site.log, EXPORT, force=True)
            assert mark_imported.call_count == 1


@on_site
async def test_an_import_stores_a_snapshot_that_is_due_and_leaves_no_task(site: Site) -> None:
    await (await site.open(client=site.client)).close()
    site.patch(Snapshotter, "_is_due", lambda it: it._reclaimable_bytes() > 0)
    tasks = asyncio.all_tasks()
    await import_object(site.log, EXPORT, force=True)
    assert (await site.manifest()).position.entries > 0
    await asyncio.sleep(1)
    assert asyncio.all_tasks() <= tasks


@on_site
async def test_an_object_that_is_deleted_during_an_update_stays_deleted(site: Site) -> None:
    async def delete_first(load: Callable[[], Awaitable[None]]) -> None:
        await site.log.delete()
        await load()

    await site.open()
    site.intercept_once(LocalCopy, "load", delete_first)
    with pytest.raises(UsageError, match="bank"):
        await import_object(site.log, EXPORT, force=True)
    assert await site.count() == 0


@on_site
async def test_a_new_object_keeps_the_id_only_in_the_place_of_the_original(site: Site) -> None:
    await (await site.open()).call_idempotent("request", Bank.deposit, "a", 1)
    export = await exported(site)
    changes: list[dict[str, Any]] = [{}, {"store_id": "1"}, {"name": "staging/bank"}]
    for change in changes:
        await site.log.delete()
        result = await import_object(site.log, replace(export, **change), force=False)
        assert result == ImportResult(ImportEffect.CREATED, bool(change))
        assert ((await exported(site)).object_id != export.object_id) == bool(change)
    assert await (await site.open()).call_idempotent("request", Bank.deposit, "a", 1) == 1


@on_site
async def test_an_object_that_a_program_creates_during_the_import_is_kept(site: Site) -> None:
    async def create_after(read_items: Callable[[], Awaitable[object]]) -> object:
        items = await read_items()
        await (await site.open()).call(Bank.deposit, "b", 2)
        return items

    site.intercept_once(MachineLog, "read_items", create_after)
    with pytest.raises(UsageError, match="during the import"):
        await import_object(site.log, EXPORT, force=False)
    assert await site.state() == {"balances": {"b": 2}}


@on_site
async def test_a_state_larger_than_a_request_is_created_and_updated(site: Site) -> None:
    for letter in "ab":
        balances = {letter * 3_000_000: 1}
        export = replace(EXPORT, state={"balances": Raw(json.dumps(balances))})
        await import_object(site.log, export, force=True)
        assert await site.state() == {"balances": balances}


@on_site
async def test_only_a_forced_import_replaces_a_damaged_object(site: Site) -> None:
    await (await site.open()).call(Bank.deposit, "a", 1)
    export = await exported(site)
    await site.client.delete("quorate/objects/bank/snapshots/manifest")
    keys = await site.count()
    with pytest.raises(UsageError, match=r"snapshot was deleted.*--force"):
        await import_object(site.log, export, force=False)
    assert await site.count() == keys
    assert await import_object(site.log, export, force=True) == ImportResult(ImportEffect.REPLACED)
    assert await (await site.open()).call(Bank.deposit, "a", 1) == 2


@on_site
async def test_a_failed_replacement_says_that_the_object_is_gone(site: Site) -> None:
    await site.open()
    await site.client.delete("quorate/objects/bank/snapshots/manifest")

    async def fail(_restore: object) -> bool:
        raise StoreFull("the store is full")

    site.intercept_once(MachineLog, "restore", fail)
    with pytest.raises(UsageError, match=r"was deleted.*full.*import it again"):
        await import_object(site.log, EXPORT, force=True)
    site.intercept_once(MachineLog, "restore", fail)
    with pytest.raises(StoreFull):  # this import has deleted nothing
        await import_object(site.log, EXPORT, force=True)
    assert (await import_object(site.log, EXPORT, force=False)).effect is ImportEffect.CREATED


@on_site
async def test_a_state_machine_is_restored_with_its_log(site: Site) -> None:
    counter = await site.open_machine(Counter())
    for number in range(1, 6):
        await counter.submit(b"%d" % number)
    export = await export_object(site.log)
    assert (await import_object(site.log, export, force=False)).effect is ImportEffect.UNCHANGED
    await counter.submit(b"100")
    with pytest.raises(UsageError, match="changed since the export"):
        await import_object(site.log, export, force=False)
    with pytest.raises(UsageError, match="another name"):
        await import_object(site.log, EXPORT, force=True)
    assert (await import_object(site.log, export, force=True)).effect is ImportEffect.REPLACED
    assert await (await site.open_machine(Counter())).submit(b"0") == b"15"
    with pytest.raises(ObjectDeleted):
        await counter.submit(b"0")


@on_site
async def test_a_paused_copy_cannot_append_to_a_replaced_state_machine(site: Site) -> None:
    async def import_first(append: Callable[[], Awaitable[bool]]) -> bool:
        await import_object(site.log, export, force=True)
        return await append()

    counter = await site.open_machine(Counter())
    await counter.submit(b"1")
    export = await export_object(site.log)
    await counter.submit(b"10")
    site.intercept_once(MachineLog, "append", import_first)
    with pytest.raises(ObjectDeleted):
        await counter.submit(b"100")
    assert await (await site.open_machine(Counter())).submit(b"0") == b"1"


@on_site
async def test_an_imported_object_has_the_schema_of_its_export(site: Site) -> None:
    await import_object(site.log, EXPORT, force=False)
    assert (await exported(site)).all_fields() == EXPORT.all_fields()
    with pytest.raises(IncompatibleVersion, match=r"balances.*int.*str"):
        await site.open(record("Bank", balances=(dict[str, str], dict)))


@on_site
async def test_an_import_is_migrated_only_if_it_was_exported_before_the_migration(
    site: Site,
) -> None:
    def to_cents(data: dict[str, Any]) -> None:
        data["balances"]["a"] *= 100

    await (await site.open()).call(Bank.deposit, "a", 1)
    before = await exported(site)
    bank = await site.open(migrated(Bank, to_cents))
    await bank.call(Bank.deposit, "a", 1)
    for export, balance in ((before, 100), (await exported(site), 101)):
        await import_object(site.log, export, force=True)
        assert await bank.read(Bank.balance, "a") == balance


@on_site
async def test_only_an_export_without_state_has_no_schema(site: Site) -> None:
    await site.open()
    export = await exported(site)
    export.check()
    assert export.all_fields() == {}
    with pytest.raises(BadMessage, match="balances"):
        replace(export, state=EXPORT.state).check()


def test_the_schema_of_a_field_without_a_value_is_checked_too() -> None:
    """No value leads to the missing class, but no program could open the imported object."""
    schema = StoredSchema(["Bank"], [], Schema({"coin": [ClassRef("Coin")]}))
    with pytest.raises(BadMessage, match="'Coin' is not defined"):
        replace(EXPORT, state={}, schema=schema).check()


@on_site
async def test_the_manifest_of_an_imported_object_tells_when_its_keys_expire(site: Site) -> None:
    """A sweep reads only the manifest, so it would never free the keys of an idle object."""
    bank = await site.open()
    await bank.call_idempotent("request", Bank.deposit, "a", 1)
    (expiry,) = copy_of(bank).document.expiries()
    imported = MachineLog(site.log.core, "imported", None)
    await import_object(imported, await exported(site), force=False)
    assert (await imported.read_manifest()).expiries == (expiry,)


@on_site
async def test_a_damaged_schema_is_not_exported(site: Site) -> None:
    copy = copy_of(await site.open())
    await copy._commit(lambda workspace: workspace.set_field("$schema", b"[1]"))
    with pytest.raises(IncompatibleVersion, match="schema"):
        await exported(site)


@on_site
async def test_the_export_of_a_state_machine_must_have_the_keys_of_one(site: Site) -> None:
    await site.open()
    items = await site.log.read_items(site.log.prefix)
    object_keys = {item.key.removeprefix(site.log.prefix).decode(): item.value for item in items}
    for keys in {}, object_keys:
        with pytest.raises(BadMessage, match='"keys"'):
            MachineExport(1, "bank", "Bank", keys).check()


def test_a_file_must_contain_a_json_object(tmp_path: Path) -> None:
    file = tmp_path / "list.json"
    file.write_text("[]")
    with pytest.raises(UsageError, match=file.name):
        read_export(file)


def test_a_file_keeps_the_text_of_numbers_and_the_order_of_keys(tmp_path: Path) -> None:
    value = '{"z":[1.0,1e300,-0.0,0.10000000000000000001],"a":123456789012345678901234567890,"é":1}'
    file = tmp_path / "bank.json"
    schema = StoredSchema(["Bank"], [], Schema({"balances": ["Any"]}))
    state = {"balances": Raw(value.encode())}
    file.write_bytes(encode_export(replace(EXPORT, state=state, schema=schema)))
    export = read_export(file)
    assert isinstance(export, ObjectExport)
    assert export.all_fields() == {"$schema": schema.encode(), "balances": value.encode()}


@pytest.mark.parametrize(
    ("old", "new", "why"),
    [
        ('"a": 1', '"a": 1,', r"line \d+"),
        ('"a": 1', '"a": 1, "a": 2', "'a' occurs twice"),
        ('"a": 1', '"a": NaN', "malformed"),
        pytest.param('"a": 1', '"a": ' + "[" * 100_000, "400 levels", id="nested"),
        ('"format": 1,', "", "not a file of"),
        ('"format": 1', '"format": 2', "must be 1, got 2"),
        ('"state"', '"sate"', "unknown field `sate`"),
        ('"balances"', '"$directories"', r"got .\$directories"),
        ('"balances": {', '"cents": {', "got 'cents'"),
        ('"int"', '{"type": "class", "id": "Coin"}', "Coin"),
        ('"internal": {}', '"internal": {"$schema": {}}', "must not be edited"),
        ('"internal": {}', '"internal": {"$keys": {}}', "must not be edited"),
        ('"internal": {}', '"internal": {"$directories": []}', "must not be edited"),
        ('"internal": {}', '"internal": {"balances": {}}', "must not be edited"),
    ],
)
def test_a_mistake_in_a_file_is_explained(tmp_path: Path, old: str, new: str, why: str) -> None:
    file = tmp_path / "bank.json"
    file.write_text(encode_export(EXPORT).decode().replace(old, new))
    with pytest.raises(UsageError, match=why):
        read_export(file)


@pytest.mark.parametrize("encoding", ["utf-16", "cp1252"])
def test_a_file_must_be_saved_as_utf_8(tmp_path: Path, encoding: str) -> None:
    """Editors on Windows save a file in these encodings, or as UTF-8 with a byte order mark."""
    file = tmp_path / "bank.json"
    text = encode_export(replace(EXPORT, state={"balances": Raw('{"Zoë":1}'.encode())})).decode()
    file.write_text(text, encoding)
    with pytest.raises(UsageError, match="UTF-8"):
        read_export(file)
    file.write_text(text, "utf-8-sig")
    assert "Zoë" in encode_export(read_export(file)).decode()


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be", "utf-32-le"])
def test_another_encoding_is_noticed_without_a_byte_order_mark(
    tmp_path: Path, encoding: str
) -> None:
    """The export has only ASCII characters, so each of its bytes is valid in UTF-8 too."""
    file = tmp_path / "bank.json"
    file.write_text(encode_export(EXPORT).decode("ascii"), encoding)
    with pytest.raises(UsageError, match="UTF-8"):
        read_export(file)


def test_a_value_that_does_not_fit_the_schema_is_rejected(tmp_path: Path) -> None:
    """Every running program would fail on a balance that is text."""
    file = tmp_path / "bank.json"
    file.write_bytes(encode_export(replace(EXPORT, state={"balances": Raw(b'{"a":"1"}')})))
    with pytest.raises(UsageError, match=r"balances\['a'\] must be int"):
        read_export(file)
