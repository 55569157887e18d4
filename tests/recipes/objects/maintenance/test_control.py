"""What operators see of objects that are missing or damaged."""

import msgspec
import pytest

from quorate import IncompatibleVersion, UsageError
from quorate.recipes.codec.schema import Schema
from quorate.recipes.objects.commit.transactions import ObjectTransaction, Request, SetValue
from quorate.recipes.objects.maintenance import control
from quorate.recipes.objects.schema.stored_schema import SCHEMA_FIELD, StoredSchema
from quorate.recipes.state_machines.log import VALUE_BYTES
from support.recipes.bank import Bank, Counter
from support.recipes.object_faults import store_snapshot
from support.recipes.objects import Site, append_request, on_site


@on_site
async def test_a_missing_object_is_an_error(site: Site) -> None:
    for operation in (control.summarize, control.current_state, control.delete_object):
        with pytest.raises(UsageError, match="'bank'"):
            await operation(site.log)


@on_site
async def test_damaged_and_stray_keys_hide_no_object(site: Site) -> None:
    await site.open()
    for key in ("ba", "other/log/manifest"):
        await site.client.put(f"quorate/objects/{key}", "damaged")
    summaries = await control.list_objects(site.log.core)
    assert [(it.name, bool(it.damage)) for it in summaries] == [("bank", False), ("other", True)]


@on_site
async def test_a_field_that_is_not_json_is_reported_as_damage(site: Site) -> None:
    transaction = ObjectTransaction(1, {}, {"balances": SetValue(b"[" * 5000)})
    await append_request(await site.open(), Request(1, transaction))
    with pytest.raises(IncompatibleVersion, match="backup"):
        await control.current_state(site.log)


@on_site
async def test_the_size_includes_the_log_and_an_unfinished_snapshot(site: Site) -> None:
    await (await site.open()).call(Bank.deposit, "a" * 5000, 1)
    await site.client.put(site.log.snapshots + b"0000000000000001/00000000", bytes(VALUE_BYTES))
    summary = await control.summarize(site.log)
    listed = msgspec.structs.replace(summary, idempotency_bytes=None)
    assert await control.list_objects(site.log.core) == [listed]
    assert (summary.unfinished_bytes, summary.damage) == (VALUE_BYTES, "")
    assert summary.log_bytes > 5000
    assert summary.size_bytes == summary.snapshot_bytes + summary.log_bytes + VALUE_BYTES


@on_site
async def test_each_changed_or_deleted_key_is_reported_as_damage(site: Site) -> None:
    async def damage(*, verifies: bool) -> str:
        (summary,) = await control.list_objects(site.log.core, verifies=verifies)
        assert summary.size_bytes > 0
        return summary.damage

    await (await site.open()).call(Bank.deposit, "a", 1)
    (entry,) = await site.log.read_items(site.log.entries)
    part, copy = await site.log.read_items(site.log.snapshots)
    for key in (part.key, copy.key, site.log.watched + b"manifest"):
        (item,) = await site.log.read_items(key)
        await site.client.delete(key)
        assert "deleted" in await damage(verifies=False)
        await site.client.put(key, item.value)
    await site.client.put(entry.key, b"damaged")
    assert "cannot be decoded" in await damage(verifies=False)
    await site.client.put(entry.key, entry.value)
    assert not await damage(verifies=True)
    await site.client.put(part.key, bytes(len(part.value)))
    assert "changed" in await damage(verifies=True)
    assert not await damage(verifies=False)  # which does not download the snapshot


@on_site
async def test_an_object_is_shown_from_its_snapshot_and_its_log_and_deleted(site: Site) -> None:
    bank = await site.open()
    await bank.call(Bank.deposit, "a", 1)
    await store_snapshot(bank)
    await bank.call(Bank.deposit, "b", 2)
    assert await site.state() == {"balances": {"a": 1, "b": 2}}
    text, _ = await control.state_preview(site.log, 1000)
    assert await control.state_preview(site.log, len(text)) == (text, False)
    assert await control.state_preview(site.log, len(text) - 1) == (text[:-1], True)
    await control.delete_object(site.log)
    assert not await site.log.exists()


@on_site
async def test_a_state_machine_is_verified_but_not_decoded(site: Site) -> None:
    await (await site.open_machine(Counter())).submit(b"1")
    assert not (await control.summarize(site.log)).damage
    with pytest.raises(UsageError, match="only its program"):
        await control.current_state(site.log)


@on_site
async def test_a_listing_replays_only_small_objects_for_the_current_class(site: Site) -> None:
    await site.open()
    await (await site.open(type("Vault", (Bank,), {}))).call(Bank.deposit, "a", 1)
    size_bytes = (await control.summarize(site.log)).size_bytes
    for limit, class_name in ((size_bytes, "Vault"), (size_bytes - 1, "Bank")):
        site.patch(control, "REPLAYED_BYTES_MAX", limit)
        (summary,) = await control.list_with_current_classes(site.log.core)
        assert summary.class_name == class_name


@on_site
async def test_a_schema_without_names_shows_the_class_of_the_manifest(site: Site) -> None:
    writes = {SCHEMA_FIELD: SetValue(StoredSchema([], [], Schema({})).encode())}
    await append_request(await site.open(), Request(1, ObjectTransaction(1, {}, writes)))
    summary = await control.summarize(site.log)
    assert (summary.class_name, summary.idempotency_bytes) == ("Bank", 0)


@on_site
async def test_finishing_an_interrupted_deletion_is_not_an_error(site: Site) -> None:
    await site.client.create_object("bank", Bank())
    await site.client.delete(site.log.head_key)
    await control.delete_object(site.log)
    assert await site.count() == 0
