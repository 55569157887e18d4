"""The sizes and the damage that can be found in an object's keys without running its machine."""

import msgspec
import pytest
from msgspec import msgpack

from quorate.errors import BadMessage
from quorate.recipes.state_machines import inspection, log
from quorate.recipes.state_machines.inspection import StoredObject, read_summary, summary_of
from quorate.store.api.items import Item
from support.recipes.bank import Counter
from support.recipes.object_faults import store_snapshot
from support.recipes.objects import Site, on_site


async def stored_counter(site: Site) -> list[Item]:
    """Store a snapshot of 3 bytes and two later entries, and return all keys."""
    counter = await site.open_machine(Counter())
    await counter.submit(b"100")
    await store_snapshot(counter)
    for command in (b"1", b"2"):
        await counter.submit(command)
    return await site.log.read_items(site.log.prefix)


async def replace_value(site: Site, key: bytes, value: bytes | None) -> list[Item]:
    await (site.client.delete(key) if value is None else site.client.put(key, value))
    return await site.log.read_items(site.log.prefix)


@on_site
async def test_a_summary_separates_the_snapshot_the_log_and_an_unfinished_snapshot(
    site: Site,
) -> None:
    await stored_counter(site)
    unfinished = site.log.snapshots + b"00000000000000ff/00000000"
    items = await replace_value(site, unfinished, bytes(log.VALUE_BYTES))
    entries = await site.log.read_items(site.log.entries)
    log_bytes = sum(len(entry.value) + log.ENTRY_OVERHEAD_BYTES for entry in entries)
    sizes = 3, log_bytes, log.VALUE_BYTES
    expected = inspection.ObjectSummary("bank", "state machine", "Counter", sum(sizes), *sizes)
    assert summary_of(site.log, items) == await read_summary(site.log) == expected
    assert summary_of(site.log, items, omitted_entries=2).log_bytes == 2 * log_bytes
    stored = StoredObject.from_items(site.log, items)
    assert (stored.snapshot, list(stored.commands())) == (b"100", [b"1", b"2"])


@on_site
async def test_the_summary_of_a_sound_object_does_not_download_its_snapshot(site: Site) -> None:
    await stored_counter(site)
    site.patch(inspection, "summary_of", None)
    assert (await read_summary(site.log)).snapshot_bytes == 3


@on_site
async def test_keys_without_a_head_are_no_object(site: Site) -> None:
    await stored_counter(site)
    items = await replace_value(site, site.log.head_key, None)
    assert StoredObject.from_items(site.log, items) is None
    assert summary_of(site.log, items) is None
    assert await read_summary(site.log) is None


@on_site
async def test_each_kind_of_damage_is_named(site: Site) -> None:
    values = {item.key: item.value for item in await stored_counter(site)}
    manifest = await site.manifest()
    part = site.log.parts_folder(manifest.position) + b"00000000"
    entry = (await site.log.read_items(site.log.entries))[0].key
    other = msgpack.encode(msgspec.structs.replace(manifest, class_name="Other"))
    for key, value, damage in (
        (site.log.watched + b"manifest", None, "its manifest was"),
        (site.log.snapshots + b"manifest", None, "its snapshot was deleted"),
        (site.log.snapshots + b"manifest", other, "its manifest was changed"),
        (part, None, "parts of its snapshot"),
        (entry, b"damaged", "cannot be decoded"),
    ):
        items = await replace_value(site, key, value)
        assert damage in summary_of(site.log, items).damage
        if not key.endswith(b"snapshots/manifest"):  # `read_summary` only counts those keys
            assert damage in (await read_summary(site.log)).damage
        with pytest.raises(BadMessage, match=damage):
            StoredObject.from_items(site.log, items)
        await site.client.put(key, values[key])


@on_site
async def test_a_summary_verifies_only_the_beginning_of_a_long_log(site: Site) -> None:
    await stored_counter(site)
    entries = await site.log.read_items(site.log.entries)
    first, last = sorted(entries, key=lambda item: item.create_revision)
    items = await replace_value(site, last.key, b"damaged")
    assert not summary_of(site.log, items, omitted_entries=1).damage
    size = len(first.value) + log.ENTRY_OVERHEAD_BYTES
    for limit, is_found in ((size, True), (size - 1, False)):
        site.patch(inspection, "CHECKED_LOG_BYTES_MAX", limit)
        assert bool(summary_of(site.log, items).damage) == is_found
